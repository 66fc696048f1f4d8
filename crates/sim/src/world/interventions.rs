//! Applies interventions and random crashes to a world.

use super::{DeferredEvent, Observer, ProcessState, QueueEntry, SimEvent, World};
use crate::clock::ClockSpeed;
use crate::{Intervention, LossReason, MsgId, Setup};
use machine::{Event, Machine, NodeId};

impl<M: Machine> World<M> {
    /// Applies an intervention, or reports that it had no effect. Returns true if the connectivity
    /// changed, which the caller must report.
    pub(super) fn intervene(
        &mut self,
        setup: &Setup<M>,
        what: &Intervention,
        watch: &mut dyn Observer<M>,
    ) -> bool {
        let done = match what {
            Intervention::Crash(node) => self.crash(setup, *node, watch),
            Intervention::Restart { node, wiped } => self.restart(setup, *node, *wiped, watch),
            Intervention::Pause(node) => self.pause(*node, watch),
            Intervention::Resume(node) => self.resume(setup, *node, watch),
            Intervention::Pace { node, percent } => self.pace(*node, *percent),
            Intervention::Command { node, code } => self.command(setup, *node, *code, watch),
            Intervention::Drop(id) => self.drop_message(*id, watch),
            Intervention::Delay { id, by } => self.queue.reschedule(*id, |flight| flight.due + *by),
            Intervention::Deliver(id) => {
                let now = self.now;
                self.queue.reschedule(*id, |_| now)
            }
            wiring => {
                wiring.rewire(&mut self.cuts, |side| setup.with_colocated(side));
                return true;
            }
        };
        if !done {
            watch.on_event(self.now, &SimEvent::Missed(what));
        }
        false
    }

    fn pause(&mut self, node: NodeId, watch: &mut dyn Observer<M>) -> bool {
        let place = &mut self.nodes[node.index()];
        if place.paused || matches!(place.life, ProcessState::Down(_)) {
            return false;
        }
        debug_assert!(place.held.is_empty(), "something waits for {node}, which is not paused");
        place.paused = true;
        watch.on_event(self.now, &SimEvent::Paused(node));
        true
    }

    /// A process goes on, and handles at once what has been waiting for it, in order.
    fn resume(&mut self, setup: &Setup<M>, node: NodeId, watch: &mut dyn Observer<M>) -> bool {
        let place = &mut self.nodes[node.index()];
        if !place.paused {
            return false;
        }
        place.paused = false;
        watch.on_event(self.now, &SimEvent::Resumed(node));
        // One by one: what it does with a message may take back a timeout that waits behind it.
        while let Some(held) = self.nodes[node.index()].held.pop_front() {
            let event = match held {
                DeferredEvent::Message(flight) => {
                    Event::Message { from: flight.from, msg: flight.msg }
                }
                DeferredEvent::Timeout(name) => Event::Timeout(name),
                DeferredEvent::Command(code) => Event::Command(code),
            };
            self.step(setup, node, event, watch);
        }
        debug_assert!(self.nodes[node.index()].held.is_empty(), "what waited has been handled");
        true
    }

    /// Timers that run take what is left of them at the new speed.
    fn pace(&mut self, node: NodeId, percent: u16) -> bool {
        let (now, place) = (self.now, &mut self.nodes[node.index()]);
        let before = u64::from(place.pace.percent);
        place.pace = ClockSpeed { percent, since: now, ran: place.pace.ran(now) };
        for at in 0..place.timers.len() {
            let timer = &self.nodes[node.index()].timers[at];
            if let (name, Some((due, _))) = (timer.name, timer.due) {
                self.set_timer(node, name, now + (due - now) * before / u64::from(percent));
            }
        }
        true
    }

    fn command(
        &mut self,
        setup: &Setup<M>,
        node: NodeId,
        code: u32,
        watch: &mut dyn Observer<M>,
    ) -> bool {
        let place = &mut self.nodes[node.index()];
        if matches!(place.life, ProcessState::Down(_)) {
            return false;
        }
        if place.paused {
            place.held.push_back(DeferredEvent::Command(code));
        } else {
            self.step(setup, node, Event::Command(code), watch);
        }
        true
    }

    fn drop_message(&mut self, id: MsgId, watch: &mut dyn Observer<M>) -> bool {
        let Some(flight) = self.queue.remove(id) else { return false };
        watch.on_event(self.now, &SimEvent::Lost(&flight, LossReason::Dropped));
        true
    }

    /// Schedules the next random crash, if the run has random crashes.
    pub(super) fn await_next_crash(&mut self, setup: &Setup<M>) {
        if let Some(crashes) = &setup.crashes {
            let time = self.now + self.rng.exponential(crashes.every);
            let turn = (time, self.next_order());
            self.queue.push(turn, QueueEntry::Crash);
        }
    }

    /// Crashes a random process, and schedules its restart and the next crash.
    pub(super) fn crash_somebody(&mut self, setup: &Setup<M>, watch: &mut dyn Observer<M>) {
        let Some(crashes) = &setup.crashes else { return };
        let victim = self.rng.below(crashes.among.len().max(1) as u32) as usize;
        debug_assert!(victim < crashes.among.len().max(1));
        if let Some(node) = crashes.among.iter().nth(victim)
            && self.crash(setup, node, watch)
        {
            let time = self.now + self.rng.time(&crashes.down);
            let turn = (time, self.next_order());
            self.nodes[node.index()].repair = Some(turn);
            self.queue.push(turn, QueueEntry::Repair(node));
        }
        self.await_next_crash(setup);
    }

    /// Crashes a process. Returns false if it is already down.
    pub(super) fn crash(
        &mut self,
        setup: &Setup<M>,
        node: NodeId,
        watch: &mut dyn Observer<M>,
    ) -> bool {
        let place = &mut self.nodes[node.index()];
        let ProcessState::Up(_) = &place.life else { return false };
        let life = std::mem::replace(&mut place.life, ProcessState::Down(M::Disk::default()));
        if let ProcessState::Up(state) = life {
            place.life = ProcessState::Down(setup.machine.crash(state));
        }
        place.held.clear();
        place.paused = false;
        place.repair = None;
        for timer in &mut place.timers {
            timer.due = None;
        }
        watch.on_event(self.now, &SimEvent::Crashed(node));
        watch.on_step(self, node);
        true
    }

    /// Restarts a process. Returns false if it is already running.
    pub(super) fn restart(
        &mut self,
        setup: &Setup<M>,
        node: NodeId,
        wiped: bool,
        watch: &mut dyn Observer<M>,
    ) -> bool {
        let ProcessState::Down(disk) = &mut self.nodes[node.index()].life else { return false };
        let disk = if wiped { M::Disk::default() } else { std::mem::take(disk) };
        let place = &self.nodes[node.index()];
        debug_assert!(
            !place.paused && place.held.is_empty(),
            "nothing waits for {node}, which is down"
        );
        debug_assert!(
            place.timers.iter().all(|timer| timer.due.is_none()),
            "a crash ends all timers"
        );
        watch.on_event(self.now, &SimEvent::Restarted(node, wiped));
        self.boot(setup, node, disk, watch);
        true
    }
}
