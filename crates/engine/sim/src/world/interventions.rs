//! Applies interventions and random crashes to a world.

use super::{DeferredEvent, Observer, ProcessState, QueueEntry, QueueKey, SimEvent, World};
use crate::clock::ClockSpeed;
use crate::{Intervention, LossReason, MsgId, Setup};
use machine::{ElectionTimer, Event, Machine, NodeId, Time};

impl<M: Machine> World<M> {
    /// Applies an intervention, or reports that it had no effect. Returns true if the connectivity
    /// changed, which the caller must report.
    pub(super) fn intervene(
        &mut self,
        setup: &Setup<M>,
        intervention: &Intervention,
        observer: &mut dyn Observer<M>,
    ) -> bool {
        // Each handler returns false if it had no effect.
        let applied = match intervention {
            Intervention::Crash(node) => self.crash(setup, *node, observer),
            Intervention::Restart { node, wiped } => self.restart(setup, *node, *wiped, observer),
            Intervention::Pause(node) => self.pause(*node, observer),
            Intervention::Resume(node) => self.resume(setup, *node, observer),
            Intervention::ClockRate { node, percent } => self.set_clock_speed(*node, *percent),
            Intervention::Command { node, code } => self.command(setup, *node, *code, observer),
            Intervention::Drop(id) => self.drop_message(*id, observer),
            Intervention::Delay { id, by } => {
                let is_held = self.queue.messages().any(|it| it.id == *id && it.is_held());
                !is_held && self.queue.reschedule(*id, |flight| flight.due + *by)
            }
            Intervention::Deliver(id) => {
                let now = self.now;
                self.queue.reschedule(*id, |_| now)
            }
            Intervention::Hold(from, to) => self.hold(*from, *to, observer),
            Intervention::Release(from, to) => self.release(*from, *to, observer),
            Intervention::Timeout(node) => self.fire_election_timer(setup, *node, observer),
            link_change => {
                link_change.apply_to_links(&mut self.blocked, |side| setup.with_colocated(side));
                return true;
            }
        };
        if !applied {
            observer.on_event(self.now, &SimEvent::Ineffective(intervention));
        }
        false
    }

    /// Returns true if [`Intervention::Timeout`] would have an effect on a process now.
    pub fn can_time_out(&self, setup: &Setup<M>, node: NodeId) -> bool {
        self.election_timer(setup, node).is_some_and(|timer| !timer.guards_lease)
    }

    fn election_timer(&self, setup: &Setup<M>, node: NodeId) -> Option<ElectionTimer<M::Timer>> {
        setup.machine.election_timer_of(self.state(node)?)
    }

    /// Returns true if the timer with this index, which is due, is an election timeout. A timer
    /// without a duration is not: with it, a store appoints its first leader.
    pub(super) fn is_election_timeout(
        &self,
        setup: &Setup<M>,
        node: NodeId,
        index: u16,
        (due, _): QueueKey,
    ) -> bool {
        let timer = &self.nodes[node.index()].timers[usize::from(index)];
        due > timer.set_at
            && self.election_timer(setup, node).is_some_and(|it| it.name == timer.name)
    }

    fn fire_election_timer(
        &mut self,
        setup: &Setup<M>,
        node: NodeId,
        observer: &mut dyn Observer<M>,
    ) -> bool {
        let Some(timer) = self.election_timer(setup, node).filter(|it| !it.guards_lease) else {
            return false;
        };
        self.cancel_timer(node, timer.name);
        self.on_timeout(setup, node, timer.name, observer);
        true
    }

    /// Returns the link whose delay a message has. A client is as near to a server that one of its
    /// commands has named as it is to its own.
    pub(super) fn link_for_delay(
        &self,
        setup: &Setup<M>,
        (from, to): (NodeId, NodeId),
    ) -> (NodeId, NodeId) {
        let near = |client: NodeId, server| match self.visits.contains(&(client, server)) {
            true => setup.colocated_with.get(client.index()).copied().unwrap_or(server),
            false => server,
        };
        (near(to, from), near(from, to))
    }

    fn pause(&mut self, node: NodeId, observer: &mut dyn Observer<M>) -> bool {
        let process = &mut self.nodes[node.index()];
        if process.paused || matches!(process.state, ProcessState::Down(_)) {
            return false;
        }
        debug_assert!(process.deferred.is_empty(), "running {node} has deferred events");
        process.paused = true;
        observer.on_event(self.now, &SimEvent::Paused(node));
        true
    }

    /// Resumes a paused process, which immediately handles its deferred events in order.
    fn resume(&mut self, setup: &Setup<M>, node: NodeId, observer: &mut dyn Observer<M>) -> bool {
        let process = &mut self.nodes[node.index()];
        if !process.paused {
            return false;
        }
        process.paused = false;
        observer.on_event(self.now, &SimEvent::Resumed(node));
        // Pop one event at a time, because handling it may cancel a deferred timeout behind it.
        while let Some(deferred) = self.nodes[node.index()].deferred.pop_front() {
            let event = match deferred {
                DeferredEvent::Message(flight) => {
                    Event::Message { from: flight.from, msg: flight.msg }
                }
                DeferredEvent::Timeout(name) => Event::Timeout(name),
                DeferredEvent::Command(code) => Event::Command(code),
            };
            self.step(setup, node, event, observer);
        }
        debug_assert!(self.nodes[node.index()].deferred.is_empty(), "deferred events remain");
        true
    }

    /// Changes the speed of a process's clock, and rescales the remaining time of its running
    /// timers.
    fn set_clock_speed(&mut self, node: NodeId, percent: u16) -> bool {
        let now = self.now;
        let process = &mut self.nodes[node.index()];
        let old_percent = u64::from(process.clock_speed.percent);
        process.clock_speed =
            ClockSpeed { percent, since: now, elapsed: process.clock_speed.elapsed(now) };
        for index in 0..process.timers.len() {
            let timer = &self.nodes[node.index()].timers[index];
            if let Some((due, _)) = timer.due {
                let remaining = (due - now) * old_percent / u64::from(percent);
                self.set_timer(node, timer.name, now + remaining);
            }
        }
        true
    }

    fn command(
        &mut self,
        setup: &Setup<M>,
        node: NodeId,
        code: u32,
        observer: &mut dyn Observer<M>,
    ) -> bool {
        let process = &mut self.nodes[node.index()];
        if matches!(process.state, ProcessState::Down(_)) {
            return false;
        }
        let visit = machine::command::split(code).1.map(|server| (node, server));
        let visit = visit.filter(|visit| !self.visits.contains(visit));
        self.visits.extend(visit);
        if process.paused {
            process.deferred.push_back(DeferredEvent::Command(code));
        } else {
            self.step(setup, node, Event::Command(code), observer);
        }
        true
    }

    fn drop_message(&mut self, id: MsgId, observer: &mut dyn Observer<M>) -> bool {
        let Some(flight) = self.queue.remove(id) else { return false };
        observer.on_event(self.now, &SimEvent::Lost(&flight, LossReason::Dropped));
        true
    }

    /// Schedules the next random crash, if the run has random crashes.
    pub(super) fn schedule_random_crash(&mut self, setup: &Setup<M>) {
        if let Some(crashes) = &setup.crashes {
            let time = match &setup.paired_faults {
                Some(period) => {
                    crashes.next_fixed(setup.seed, period.start.max(self.now)..period.end)
                }
                None if setup.has_fixed_crashes => {
                    crashes.next_fixed(setup.seed, self.now..Time::MAX)
                }
                None => Some(self.now + self.rng.exponential(crashes.mean_interval)),
            };
            let Some(time) = time else { return };
            let key = (time, self.next_sequence());
            self.queue.push(key, QueueEntry::Crash);
        }
    }

    /// Returns true if a message that is sent now on `link` is lost at random.
    pub(super) fn draw_loss(&mut self, setup: &Setup<M>, link: (NodeId, NodeId)) -> bool {
        let probability = setup.network.loss(link, self.now);
        let Some(period) = &setup.paired_faults else { return self.rng.bernoulli(probability) };
        let message = (setup.seed, link.0.0, link.1.0, self.now.as_us());
        period.contains(&self.now)
            && crate::Rng::new(machine::stable_hash(&message)).bernoulli(probability)
    }

    /// Crashes a random process, and schedules its restart and the next crash.
    pub(super) fn crash_random_node(&mut self, setup: &Setup<M>, observer: &mut dyn Observer<M>) {
        let Some(crashes) = &setup.crashes else { return };
        let mut fixed = crate::Rng::new(setup.seed ^ self.now.as_us());
        let is_fixed = setup.has_fixed_crashes || setup.paired_faults.is_some();
        let rng = if is_fixed { &mut fixed } else { &mut self.rng };
        let victim = rng.below(crashes.among.len().max(1) as u32) as usize;
        debug_assert!(victim < crashes.among.len().max(1));
        if let Some(node) = crashes.among.iter().nth(victim)
            && self.crash(setup, node, observer)
        {
            let time = self.now + self.rng.time(&crashes.downtime);
            let key = (time, self.next_sequence());
            self.nodes[node.index()].scheduled_restart = Some(key);
            self.queue.push(key, QueueEntry::Repair(node));
        }
        self.schedule_random_crash(setup);
    }

    /// Crashes a process. Returns false if it is already down.
    pub(super) fn crash(
        &mut self,
        setup: &Setup<M>,
        node: NodeId,
        observer: &mut dyn Observer<M>,
    ) -> bool {
        let process = &mut self.nodes[node.index()];
        let ProcessState::Up(_) = &process.state else { return false };
        // `Machine::crash` consumes the state, so an empty disk takes its place for a moment.
        let previous =
            std::mem::replace(&mut process.state, ProcessState::Down(M::Disk::default()));
        if let ProcessState::Up(state) = previous {
            process.state = ProcessState::Down(setup.machine.crash(state));
        }
        process.deferred.clear();
        process.paused = false;
        process.scheduled_restart = None;
        for timer in &mut process.timers {
            timer.due = None;
        }
        observer.on_event(self.now, &SimEvent::Crashed(node));
        observer.on_step(self, node);
        true
    }

    /// Restarts a process. Returns false if it is already running.
    pub(super) fn restart(
        &mut self,
        setup: &Setup<M>,
        node: NodeId,
        wiped: bool,
        observer: &mut dyn Observer<M>,
    ) -> bool {
        let ProcessState::Down(disk) = &mut self.nodes[node.index()].state else { return false };
        let disk = if wiped { M::Disk::default() } else { std::mem::take(disk) };
        let process = &self.nodes[node.index()];
        debug_assert!(
            !process.paused && process.deferred.is_empty(),
            "crashed {node} is paused or has deferred events"
        );
        debug_assert!(
            process.timers.iter().all(|timer| timer.due.is_none()),
            "a crash ends all timers"
        );
        observer.on_event(self.now, &SimEvent::Restarted(node, wiped));
        self.boot(setup, node, disk, observer);
        true
    }
}
