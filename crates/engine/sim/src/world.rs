//! The state of a simulation, and the event loop that advances it.
//!
//! [`World::next`] takes the earliest queue entry or intervention, advances virtual time to it,
//! steps the process concerned and applies its effects. Cancelling an event leaves its entry in the
//! queue. Such a *stale* entry is skipped later, and does not count as an event.

mod holds;
mod interventions;

use crate::bottleneck::LinkState;
use crate::clock::ClockSpeed;
use crate::queue::{Queue, QueueEntry, QueueKey};
use crate::{BlockedLinks, InFlightMessage, LossReason, MsgId, Observer, Rng, Setup, SimEvent};
use machine::{Effect, Effects, Event, Machine, NodeId, NodeSet, Time};
use std::collections::VecDeque;
use std::hash::{Hash, Hasher};

/// The complete state of a run at one instant. A clone serves as a checkpoint.
#[derive(Clone)]
pub struct World<M: Machine> {
    now: Time,
    events: u64,
    /// The last sequence number that was assigned to a message or a queue entry.
    sequence: u32,
    /// A running hash of the time and sequence number of every event.
    digest: u64,
    rng: Rng,
    /// The state of each link in [`Setup::bottlenecks`].
    bottlenecks: Vec<LinkState>,
    queue: Queue<M::Msg>,
    blocked: BlockedLinks,
    /// The sender and the receiver of each link that holds back its messages.
    held_links: Vec<(NodeId, NodeId)>,
    /// Each client with each server to which one of its commands was addressed.
    visits: Vec<(NodeId, NodeId)>,
    nodes: Vec<Node<M>>,
    /// The index of the next intervention in [`Setup::plan`].
    next_planned: usize,
    /// The index of the next intervention in [`Setup::inputs`].
    next_input: usize,
    /// A buffer that all steps reuse. It is empty between steps.
    effects: Effects<M>,
}

/// The state of a process that is either running or crashed.
#[derive(Clone)]
pub enum ProcessState<M: Machine> {
    /// A running process, with its state.
    Up(M::State),
    /// A crashed process, with its disk.
    Down(M::Disk),
}

impl<M: Machine> Hash for ProcessState<M> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        match self {
            Self::Up(state) => (0u8, state).hash(hasher),
            Self::Down(disk) => (1u8, disk).hash(hasher),
        }
    }
}

#[derive(Clone)]
struct Node<M: Machine> {
    state: ProcessState<M>,
    timers: Vec<Timer<M::Timer>>,
    paused: bool,
    clock_speed: ClockSpeed,
    deferred: VecDeque<DeferredEvent<M>>,
    /// The scheduled restart after a random crash.
    scheduled_restart: Option<QueueKey>,
}

/// An event that waits until a paused process resumes.
#[derive(Clone)]
enum DeferredEvent<M: Machine> {
    Message(InFlightMessage<M::Msg>),
    Timeout(M::Timer),
    Command(u32),
}

/// A timer of a process. Postponing it changes only `due`: the queue entry fires early, sees the
/// new deadline and is queued again. A timer that is reset on every message is therefore cheap.
#[derive(Clone)]
struct Timer<Name> {
    name: Name,
    /// The time at which the timer was last set.
    set_at: Time,
    /// The deadline, or `None` if the timer is not running.
    due: Option<QueueKey>,
    /// The key of the timer's valid queue entry. Entries with other keys are stale.
    queued: Option<QueueKey>,
}

impl<M: Machine> World<M> {
    /// Creates the initial state of a run, in which every process has started.
    pub fn new(setup: &Setup<M>, observer: &mut dyn Observer<M>) -> Self {
        let down = Node {
            state: ProcessState::Down(M::Disk::default()),
            timers: Vec::new(),
            paused: false,
            clock_speed: ClockSpeed::default(),
            deferred: VecDeque::new(),
            scheduled_restart: None,
        };
        let mut world = Self {
            now: Time::ZERO,
            events: 0,
            sequence: 0,
            digest: setup.seed,
            rng: Rng::new(setup.seed),
            bottlenecks: vec![LinkState::new(setup.seed); setup.bottlenecks.len()],
            queue: Queue::new(),
            blocked: BlockedLinks::none(setup.nodes),
            held_links: Vec::new(),
            visits: Vec::new(),
            nodes: vec![down; setup.nodes],
            next_planned: 0,
            next_input: 0,
            effects: Effects::default(),
        };
        for node in NodeSet::first(setup.nodes).iter() {
            world.boot(setup, node, M::Disk::default(), observer);
        }
        world.schedule_random_crash(setup);
        world
    }

    /// Returns the current virtual time.
    pub fn now(&self) -> Time {
        self.now
    }

    /// Returns the number of events processed so far.
    pub fn events(&self) -> u64 {
        self.events
    }

    /// Returns the number of processes.
    pub fn size(&self) -> usize {
        self.nodes.len()
    }

    /// Returns the state of a running process, or the disk of a crashed process.
    pub fn process_state(&self, node: NodeId) -> &ProcessState<M> {
        &self.nodes[node.index()].state
    }

    /// Returns true if the run has reached its event limit, which stops virtual time.
    pub fn exhausted(&self, setup: &Setup<M>) -> bool {
        self.events >= setup.limits.events
    }

    /// Returns the state of a process, or `None` if it is down.
    pub fn state(&self, node: NodeId) -> Option<&M::State> {
        match self.process_state(node) {
            ProcessState::Up(state) => Some(state),
            ProcessState::Down(_) => None,
        }
    }

    /// Returns the speed that an intervention has set for the process's clock, in percent.
    pub fn clock_percent(&self, node: NodeId) -> u16 {
        self.nodes[node.index()].clock_speed.percent
    }

    /// Returns true if the process is paused.
    pub fn paused(&self, node: NodeId) -> bool {
        self.nodes[node.index()].paused
    }

    /// Returns the links that are currently blocked.
    pub fn blocked_links(&self) -> &BlockedLinks {
        &self.blocked
    }

    /// Iterates over the messages in flight, in no particular order.
    pub fn in_flight_messages(&self) -> impl Iterator<Item = &InFlightMessage<M::Msg>> {
        self.queue.messages()
    }

    /// Estimates the memory that a clone takes, in messages.
    pub(crate) fn estimated_size(&self) -> usize {
        const MESSAGES_PER_NODE: usize = 16;
        self.queue.in_flight() + MESSAGES_PER_NODE * self.nodes.len()
    }

    /// Returns the number of messages in flight.
    pub fn in_flight(&self) -> usize {
        self.queue.in_flight()
    }

    /// Returns the expiry time of a process's timer, or `None` if it is not running.
    pub fn timer(&self, node: NodeId, name: M::Timer) -> Option<Time> {
        let timers = &self.nodes[node.index()].timers;
        timers.iter().find(|timer| timer.name == name)?.due.map(|(time, _)| time)
    }

    /// Returns a hash of the run so far. It covers the timing of every event and the resulting
    /// states.
    pub fn hash(&self) -> u64 {
        let mut hasher = machine::StableHasher::default();
        (self.now, self.events, self.digest, &self.blocked).hash(&mut hasher);
        for node in &self.nodes {
            node.state.hash(&mut hasher);
        }
        hasher.finish()
    }

    /// Processes the next event that is due by `until`. If there is none, advances time to `until`
    /// and returns false. Also returns false at the event limit. Events come before interventions
    /// that have the same time.
    pub fn next(&mut self, setup: &Setup<M>, until: Time, observer: &mut dyn Observer<M>) -> bool {
        loop {
            let entry_due = self.queue.next_time();
            let intervention_due = self.next_intervention_time(setup);
            if self.exhausted(setup) {
                return false;
            }
            if entry_due.min(intervention_due) > until {
                self.now = self.now.max(until);
                return false;
            }
            let happened = if entry_due > intervention_due {
                self.apply_next_intervention(setup, intervention_due, observer);
                true
            } else {
                self.process_entry(setup, observer)
            };
            if happened {
                self.events += 1;
                return true;
            }
        }
    }

    /// Processes all events that are due by `until`.
    pub fn run(&mut self, setup: &Setup<M>, until: Time, observer: &mut dyn Observer<M>) {
        while self.next(setup, until, observer) {}
    }

    /// Handles the next entry of the queue. Returns false if the entry was stale.
    fn process_entry(&mut self, setup: &Setup<M>, observer: &mut dyn Observer<M>) -> bool {
        let Some((key, entry)) = self.queue.pop() else { return false };
        match entry {
            QueueEntry::Message(slot) => {
                let Some(flight) = self.queue.take_message(slot, key) else { return false };
                self.advance_to(key);
                self.deliver(setup, flight, observer);
            }
            QueueEntry::Timer(node, timer) => {
                let Some(name) = self.expire_timer(node, usize::from(timer), key) else {
                    return false;
                };
                if setup.has_manual_elections && self.is_election_timeout(setup, node, timer, key) {
                    return false;
                }
                self.advance_to(key);
                self.on_timeout(setup, node, name, observer);
            }
            QueueEntry::Crash => {
                self.advance_to(key);
                self.crash_random_node(setup, observer);
            }
            QueueEntry::Repair(node) => {
                if self.nodes[node.index()].scheduled_restart != Some(key) {
                    return false;
                }
                self.advance_to(key);
                self.restart(setup, node, false, observer);
            }
        }
        true
    }

    /// Advances virtual time to an event, and folds the event into the run's digest.
    fn advance_to(&mut self, (time, sequence): QueueKey) {
        debug_assert!(time >= self.now, "time ran backwards");
        self.now = time;
        // One round of FxHash. The shift puts the sequence number above the bits that times use.
        let word = time.as_us() ^ (u64::from(sequence) << 40);
        self.digest = (self.digest.rotate_left(5) ^ word).wrapping_mul(0x517c_c1b7_2722_0a95);
    }

    /// Delivers a message, defers it if the receiver is paused, or reports its loss.
    fn deliver(
        &mut self,
        setup: &Setup<M>,
        flight: InFlightMessage<M::Msg>,
        observer: &mut dyn Observer<M>,
    ) {
        debug_assert_eq!(flight.due, self.now, "a message arrives when it is due");
        let cut = self.blocked.is_blocked(flight.from, flight.to).then_some(LossReason::Cut);
        let node = &mut self.nodes[flight.to.index()];
        let down = matches!(node.state, ProcessState::Down(_)).then_some(LossReason::Down);
        let full = (node.deferred.len() >= setup.limits.backlog).then_some(LossReason::Full);
        if let Some(loss) = flight.loss.or(cut).or(down).or(full) {
            observer.on_event(self.now, &SimEvent::Lost(&flight, loss));
            return;
        }
        observer.on_event(self.now, &SimEvent::Arrived(&flight));
        if node.paused {
            node.deferred.push_back(DeferredEvent::Message(flight));
            return;
        }
        let event = Event::Message { from: flight.from, msg: flight.msg };
        self.step(setup, flight.to, event, observer);
    }

    fn on_timeout(
        &mut self,
        setup: &Setup<M>,
        node: NodeId,
        name: M::Timer,
        observer: &mut dyn Observer<M>,
    ) {
        if self.nodes[node.index()].paused {
            self.nodes[node.index()].deferred.push_back(DeferredEvent::Timeout(name));
            return;
        }
        debug_assert!(self.state(node).is_some(), "a timer of crashed process {node} expired");
        let timer = self.nodes[node.index()].timers.iter().find(|timer| timer.name == name);
        observer.on_event(
            self.now,
            &SimEvent::TimedOut(node, name, timer.map_or(self.now, |timer| timer.set_at)),
        );
        self.step(setup, node, Event::Timeout(name), observer);
    }

    fn step(
        &mut self,
        setup: &Setup<M>,
        me: NodeId,
        event: Event<M>,
        observer: &mut dyn Observer<M>,
    ) {
        setup.set_clock_reading(
            me,
            self.nodes[me.index()].clock_speed.elapsed(self.now),
            &mut self.effects,
        );
        let ProcessState::Up(state) = &mut self.nodes[me.index()].state else { return };
        observer.on_input(self.now, me, &event, M::READS_CLOCK.then(|| self.effects.clock()));
        if matches!(event, Event::Command(_)) && setup.machine.drops_commands(state) {
            observer.on_dropped_command(self.now);
        }
        setup.machine.step(me, state, event, &mut self.effects);
        self.apply_effects(setup, me, observer);
        observer.on_step(self, me);
    }

    fn boot(
        &mut self,
        setup: &Setup<M>,
        me: NodeId,
        disk: M::Disk,
        observer: &mut dyn Observer<M>,
    ) {
        debug_assert!(self.state(me).is_none(), "{me} is already running");
        setup.set_clock_reading(
            me,
            self.nodes[me.index()].clock_speed.elapsed(self.now),
            &mut self.effects,
        );
        let state = setup.machine.boot(me, disk, &mut self.effects);
        observer.on_boot(self.now, me, &state, M::READS_CLOCK.then(|| self.effects.clock()));
        self.nodes[me.index()].state = ProcessState::Up(state);
        self.apply_effects(setup, me, observer);
        observer.on_step(self, me);
    }

    /// Applies the effects of a step. Each random choice is drawn immediately, and its result is
    /// delivered in a separate step.
    fn apply_effects(&mut self, setup: &Setup<M>, me: NodeId, observer: &mut dyn Observer<M>) {
        let mut effects = self.effects.take();
        let mut choices = Vec::new();
        for effect in effects.drain(..) {
            match effect {
                Effect::Send { to, msg } => self.send(setup, (me, to), msg, observer),
                Effect::SetTimer(name, after) => {
                    // The duration is on the process's clock. Its drift and speed give true time.
                    let span = self.rng.time(&after);
                    let wait = setup.clocks.get(me.index()).map_or(span, |clock| clock.wait(span));
                    let percent = u64::from(self.nodes[me.index()].clock_speed.percent);
                    self.set_timer(me, name, self.now + wait * 100 / percent);
                }
                Effect::CancelTimer(name) => self.cancel_timer(me, name),
                Effect::Choose { of } => choices.push(self.rng.below(of.max(1))),
                Effect::Note(note) => observer.on_event(self.now, &SimEvent::Noted(me, &note)),
            }
        }
        self.effects.reuse(effects);
        for chosen in choices {
            self.step(setup, me, Event::Chosen(chosen), observer);
        }
    }

    fn send(
        &mut self,
        setup: &Setup<M>,
        (from, to): (NodeId, NodeId),
        msg: M::Msg,
        observer: &mut dyn Observer<M>,
    ) {
        debug_assert!(to.index() < self.nodes.len(), "{to} is not in the system");
        if self.rng.bernoulli(setup.network.duplication) {
            self.transmit(setup, (from, to), msg.clone(), observer);
        }
        self.transmit(setup, (from, to), msg, observer);
    }

    /// Puts one copy of a message in flight. A lost message travels for half of its delay, so that
    /// a diagram can show the loss.
    fn transmit(
        &mut self,
        setup: &Setup<M>,
        (from, to): (NodeId, NodeId),
        msg: M::Msg,
        observer: &mut dyn Observer<M>,
    ) {
        let nodes = self.nodes.len();
        let link = self.link_for_delay(setup, (from, to));
        let delay = setup.network.draw(link, nodes, self.now, &mut self.rng);
        let random_loss = self.draw_loss(setup, (from, to)).then_some(LossReason::Random);
        let bottleneck = setup
            .bottlenecks
            .iter()
            .position(|bottleneck| (bottleneck.from, bottleneck.to) == (from, to));
        let (link_delay, bottleneck_loss) = bottleneck.map_or((Time::ZERO, None), |index| {
            self.bottlenecks[index].enqueue(&setup.bottlenecks[index], self.now, &msg)
        });
        let cut = self.blocked.is_blocked(from, to).then_some(LossReason::Cut);
        let loss = cut.or(bottleneck_loss).or(random_loss);
        let propagation = if loss.is_some() { Time::us(delay.as_us() / 2) } else { delay };
        let total_delay =
            if loss == Some(LossReason::Queue) { Time::ZERO } else { link_delay + propagation };
        let id = MsgId(self.next_sequence());
        let mut flight = InFlightMessage {
            id,
            from,
            to,
            sent: self.now,
            due: self.now + total_delay,
            loss,
            msg,
            wait: None,
        };
        observer.on_event(self.now, &SimEvent::Sent(&flight));
        if self.queue.in_flight() >= setup.limits.in_flight {
            observer.on_event(self.now, &SimEvent::Lost(&flight, LossReason::Full));
        } else {
            if self.is_holding(from, to) && flight.hold(self.now) {
                observer.on_event(self.now, &SimEvent::Held(&flight));
            }
            self.queue.push_message(flight);
        }
    }

    fn next_sequence(&mut self) -> u32 {
        self.sequence += 1;
        self.sequence
    }

    fn set_timer(&mut self, node: NodeId, name: M::Timer, time: Time) {
        debug_assert!(time >= self.now, "a timer's deadline is in the past");
        let key = (time, self.next_sequence());
        self.drop_deferred_timeout(node, name);
        let timers = &mut self.nodes[node.index()].timers;
        // Queue entries refer to timers by index, so a slot is reused but never removed.
        let same = timers.iter().position(|timer| timer.name == name);
        let idle = || timers.iter().position(|timer| timer.due.is_none() && timer.queued.is_none());
        let index = same.or_else(idle).unwrap_or(timers.len());
        if index == timers.len() {
            timers.push(Timer { name, set_at: self.now, due: None, queued: None });
        }
        let timer = &mut timers[index];
        (timer.name, timer.set_at) = (name, self.now);
        timer.due = Some(key);
        // An earlier entry is enough, because `expire_timer` queues it again for the new deadline.
        if timer.queued.is_none_or(|queued| queued > key) {
            timer.queued = Some(key);
            self.queue.push(key, QueueEntry::Timer(node, index as u16));
        }
    }

    /// Discards a timeout that is deferred for a paused process, because its timer is being reset
    /// or cancelled.
    fn drop_deferred_timeout(&mut self, node: NodeId, name: M::Timer) {
        let deferred = &mut self.nodes[node.index()].deferred;
        if !deferred.is_empty() {
            deferred.retain(
                |deferred| !matches!(deferred, DeferredEvent::Timeout(other) if *other == name),
            );
        }
    }

    fn cancel_timer(&mut self, node: NodeId, name: M::Timer) {
        self.drop_deferred_timeout(node, name);
        let timers = &mut self.nodes[node.index()].timers;
        if let Some(timer) = timers.iter_mut().find(|timer| timer.name == name) {
            timer.due = None;
        }
    }

    /// Handles a timer's queue entry. Returns the timer's name if it expires now, or `None` if the
    /// entry is stale or the timer was cancelled or postponed.
    fn expire_timer(&mut self, node: NodeId, index: usize, key: QueueKey) -> Option<M::Timer> {
        let timer = &mut self.nodes[node.index()].timers[index];
        if timer.queued != Some(key) {
            return None;
        }
        timer.queued = None;
        let due = timer.due?;
        debug_assert!(due >= key, "a timer's entry was popped after its deadline");
        if due > key {
            timer.queued = Some(due);
            self.queue.push(due, QueueEntry::Timer(node, index as u16));
            return None;
        }
        timer.due = None;
        Some(timer.name)
    }

    /// Returns the time of the next intervention, whether planned or made by the reader.
    fn next_intervention_time(&self, setup: &Setup<M>) -> Time {
        let planned = setup.plan.get(self.next_planned).map_or(Time::MAX, |planned| planned.at);
        let input = setup.inputs.get(self.next_input).map_or(Time::MAX, |input| input.at);
        planned.min(input)
    }

    /// Applies the next intervention that is due at `at`. Planned interventions come before the
    /// reader's inputs.
    fn apply_next_intervention(
        &mut self,
        setup: &Setup<M>,
        at: Time,
        observer: &mut dyn Observer<M>,
    ) {
        // An intervention is not queued, so it has no sequence number.
        self.advance_to((at.max(self.now), 0));
        let planned = setup.plan.get(self.next_planned).filter(|planned| planned.at == at);
        let links_changed = if let Some(planned) = planned {
            self.next_planned += 1;
            let mut links_changed = false;
            for intervention in (planned.choose)(self, setup) {
                links_changed |= self.intervene(setup, &intervention, observer);
            }
            links_changed
        } else if let Some(input) = setup.inputs.get(self.next_input) {
            self.next_input += 1;
            self.intervene(setup, &input.intervention, observer)
        } else {
            false
        };
        if links_changed {
            observer.on_event(self.now, &SimEvent::ConnectivityChanged(&self.blocked));
        }
    }
}
