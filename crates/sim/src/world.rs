//! The state of a simulation, and the event loop that advances it.

mod interventions;

use crate::bottleneck::LinkState;
use crate::clock::ClockSpeed;
use crate::queue::{Queue, QueueEntry, QueueKey};
use crate::{BlockedLinks, InFlightMessage, Intervention, LossReason, MsgId, Rng, Setup};
use machine::{Effect, Effects, Event, Machine, NodeId, NodeSet, Time};
use std::collections::VecDeque;
use std::hash::{Hash, Hasher};

/// The complete state of a run at one instant. A clone serves as a checkpoint.
#[derive(Clone)]
pub struct World<M: Machine> {
    now: Time,
    events: u64,
    order: u32,
    digest: u64,
    rng: Rng,
    wires: Vec<LinkState>,
    queue: Queue<M::Msg>,
    cuts: BlockedLinks,
    nodes: Vec<Node<M>>,
    planned: usize,
    inputs: usize,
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

/// An event that the simulator reports to its observer.
pub enum SimEvent<'a, M: Machine> {
    /// A message was sent. It may already be marked for loss.
    Sent(&'a InFlightMessage<M::Msg>),
    /// A message arrived, or is held for a paused process.
    Arrived(&'a InFlightMessage<M::Msg>),
    /// A message was lost.
    Lost(&'a InFlightMessage<M::Msg>, LossReason),
    /// A timer expired. The last field is the time at which it was last set.
    TimedOut(NodeId, M::Timer, Time),
    /// A process emitted a note.
    Noted(NodeId, &'a M::Note),
    /// A process crashed.
    Crashed(NodeId),
    /// A process restarted. The flag is true if its disk was wiped.
    Restarted(NodeId, bool),
    /// A process was paused.
    Paused(NodeId),
    /// A process was resumed.
    Resumed(NodeId),
    /// The connectivity changed. The field holds the links that are now blocked.
    Rewired(&'a BlockedLinks),
    /// An intervention had no effect, because its message was not in flight or its process was in
    /// the wrong state.
    Missed(&'a Intervention),
}

/// A read-only observer of a run.
pub trait Observer<M: Machine> {
    /// Receives an event that happened at time `at`.
    fn on_event(&mut self, at: Time, what: &SimEvent<'_, M>);
    /// Receives the world after a process has finished a step, started or crashed.
    fn on_step(&mut self, _world: &World<M>, _node: NodeId) {}
}

/// An observer that ignores all events.
impl<M: Machine> Observer<M> for () {
    fn on_event(&mut self, _at: Time, _what: &SimEvent<'_, M>) {}
}

#[derive(Clone)]
struct Node<M: Machine> {
    life: ProcessState<M>,
    timers: Vec<Timer<M::Timer>>,
    paused: bool,
    pace: ClockSpeed,
    held: VecDeque<DeferredEvent<M>>,
    /// The scheduled restart after a random crash.
    repair: Option<QueueKey>,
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
    set: Time,
    due: Option<QueueKey>,
    queued: Option<QueueKey>,
}

impl<M: Machine> World<M> {
    /// Creates the initial state of a run, in which every process has started.
    pub fn new(setup: &Setup<M>, watch: &mut dyn Observer<M>) -> Self {
        let down = Node {
            life: ProcessState::Down(M::Disk::default()),
            timers: Vec::new(),
            paused: false,
            pace: ClockSpeed::default(),
            held: VecDeque::new(),
            repair: None,
        };
        let mut world = Self {
            now: Time::ZERO,
            events: 0,
            order: 0,
            digest: setup.seed,
            rng: Rng::new(setup.seed),
            wires: vec![LinkState::new(setup.seed); setup.bottlenecks.len()],
            queue: Queue::new(),
            cuts: BlockedLinks::none(setup.nodes),
            nodes: vec![down; setup.nodes],
            planned: 0,
            inputs: 0,
            effects: Effects::default(),
        };
        for node in NodeSet::first(setup.nodes).iter() {
            world.boot(setup, node, M::Disk::default(), watch);
        }
        world.await_next_crash(setup);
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
        &self.nodes[node.index()].life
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

    /// Returns true if the process is paused.
    pub fn paused(&self, node: NodeId) -> bool {
        self.nodes[node.index()].paused
    }

    /// Returns the links that are currently blocked.
    pub fn blocked_links(&self) -> &BlockedLinks {
        &self.cuts
    }

    /// Iterates over the messages in flight, in no particular order.
    pub fn in_flight_messages(&self) -> impl Iterator<Item = &InFlightMessage<M::Msg>> {
        self.queue.flights()
    }

    /// Estimates the memory that a clone takes, in messages.
    pub(crate) fn weight(&self) -> usize {
        self.queue.in_flight() + 16 * self.nodes.len()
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
        (self.now, self.events, self.digest, &self.cuts).hash(&mut hasher);
        for node in &self.nodes {
            node.life.hash(&mut hasher);
        }
        hasher.finish()
    }

    /// Processes the next event that is due by `until`. If there is none, advances time to `until`
    /// and returns false. Also returns false at the event limit. Events come before interventions
    /// that have the same time.
    pub fn next(&mut self, setup: &Setup<M>, until: Time, watch: &mut dyn Observer<M>) -> bool {
        loop {
            let (due, script_due) = (self.queue.next_time(), self.script_due(setup));
            if self.exhausted(setup) {
                return false;
            }
            if due.min(script_due) > until {
                self.now = self.now.max(until);
                return false;
            }
            let happened = if due > script_due {
                self.play_script(setup, script_due, watch);
                true
            } else {
                self.pop(setup, watch)
            };
            if happened {
                self.events += 1;
                return true;
            }
        }
    }

    /// Processes all events that are due by `until`.
    pub fn run(&mut self, setup: &Setup<M>, until: Time, watch: &mut dyn Observer<M>) {
        while self.next(setup, until, watch) {}
    }

    /// Handles the next entry of the queue; false if it was stale.
    fn pop(&mut self, setup: &Setup<M>, watch: &mut dyn Observer<M>) -> bool {
        let Some((turn, due)) = self.queue.pop() else { return false };
        match due {
            QueueEntry::Message(slot) => {
                let Some(flight) = self.queue.land(slot, turn) else { return false };
                self.tick(turn);
                self.arrive(setup, flight, watch);
            }
            QueueEntry::Timer(node, timer) => {
                let Some(name) = self.ring(node, usize::from(timer), turn) else { return false };
                self.tick(turn);
                self.time_out(setup, node, name, watch);
            }
            QueueEntry::Crash => {
                self.tick(turn);
                self.crash_somebody(setup, watch);
            }
            QueueEntry::Repair(node) => {
                if self.nodes[node.index()].repair != Some(turn) {
                    return false;
                }
                self.tick(turn);
                self.restart(setup, node, false, watch);
            }
        }
        true
    }

    /// Moves the clock and folds the event into the run's digest.
    fn tick(&mut self, (time, order): QueueKey) {
        debug_assert!(time >= self.now, "time ran backwards");
        self.now = time;
        self.digest = (self.digest.rotate_left(5) ^ time.as_us() ^ u64::from(order) << 40)
            .wrapping_mul(0x517c_c1b7_2722_0a95);
    }

    fn arrive(
        &mut self,
        setup: &Setup<M>,
        flight: InFlightMessage<M::Msg>,
        watch: &mut dyn Observer<M>,
    ) {
        debug_assert_eq!(flight.due, self.now, "a message arrives when it is due");
        let cut = self.cuts.is_blocked(flight.from, flight.to).then_some(LossReason::Cut);
        let node = &mut self.nodes[flight.to.index()];
        let down = matches!(node.life, ProcessState::Down(_)).then_some(LossReason::Down);
        let full = (node.held.len() >= setup.limits.backlog).then_some(LossReason::Full);
        if let Some(loss) = flight.doomed.or(cut).or(down).or(full) {
            watch.on_event(self.now, &SimEvent::Lost(&flight, loss));
            return;
        }
        watch.on_event(self.now, &SimEvent::Arrived(&flight));
        if node.paused {
            node.held.push_back(DeferredEvent::Message(flight));
            return;
        }
        let event = Event::Message { from: flight.from, msg: flight.msg };
        self.step(setup, flight.to, event, watch);
    }

    fn time_out(
        &mut self,
        setup: &Setup<M>,
        node: NodeId,
        name: M::Timer,
        watch: &mut dyn Observer<M>,
    ) {
        if self.nodes[node.index()].paused {
            self.nodes[node.index()].held.push_back(DeferredEvent::Timeout(name));
            return;
        }
        debug_assert!(self.state(node).is_some(), "a timer of {node}, which is down, ran out");
        let timer = self.nodes[node.index()].timers.iter().find(|timer| timer.name == name);
        watch.on_event(
            self.now,
            &SimEvent::TimedOut(node, name, timer.map_or(self.now, |it| it.set)),
        );
        self.step(setup, node, Event::Timeout(name), watch);
    }

    fn step(&mut self, setup: &Setup<M>, me: NodeId, event: Event<M>, watch: &mut dyn Observer<M>) {
        setup.show_clock(me, self.nodes[me.index()].pace.ran(self.now), &mut self.effects);
        let ProcessState::Up(state) = &mut self.nodes[me.index()].life else { return };
        setup.machine.step(me, state, event, &mut self.effects);
        self.carry_out(setup, me, watch);
        watch.on_step(self, me);
    }

    fn boot(&mut self, setup: &Setup<M>, me: NodeId, disk: M::Disk, watch: &mut dyn Observer<M>) {
        debug_assert!(self.state(me).is_none(), "{me} starts while it runs");
        setup.show_clock(me, self.nodes[me.index()].pace.ran(self.now), &mut self.effects);
        let state = setup.machine.boot(me, disk, &mut self.effects);
        self.nodes[me.index()].life = ProcessState::Up(state);
        self.carry_out(setup, me, watch);
        watch.on_step(self, me);
    }

    /// Carries out what a step asked for; a choice is made at once and is a step of its own.
    fn carry_out(&mut self, setup: &Setup<M>, me: NodeId, watch: &mut dyn Observer<M>) {
        let mut effects = self.effects.take();
        let mut choices = Vec::new();
        for effect in effects.drain(..) {
            match effect {
                Effect::Send { to, msg } => self.send(setup, (me, to), msg, watch),
                Effect::SetTimer(name, after) => {
                    let span = self.rng.time(&after);
                    let wait = setup.clocks.get(me.index()).map_or(span, |clock| clock.wait(span));
                    let percent = u64::from(self.nodes[me.index()].pace.percent);
                    self.set_timer(me, name, self.now + wait * 100 / percent);
                }
                Effect::CancelTimer(name) => self.cancel_timer(me, name),
                Effect::Choose { of } => choices.push(self.rng.below(of.max(1))),
                Effect::Note(note) => watch.on_event(self.now, &SimEvent::Noted(me, &note)),
            }
        }
        self.effects.reuse(effects);
        for chosen in choices {
            self.step(setup, me, Event::Chosen(chosen), watch);
        }
    }

    fn send(
        &mut self,
        setup: &Setup<M>,
        (from, to): (NodeId, NodeId),
        msg: M::Msg,
        watch: &mut dyn Observer<M>,
    ) {
        debug_assert!(to.index() < self.nodes.len(), "{to} is not in the system");
        if self.rng.bernoulli(setup.network.duplication) {
            self.launch(setup, (from, to), msg.clone(), watch);
        }
        self.launch(setup, (from, to), msg, watch);
    }

    /// Puts one copy of a message in flight. One that is lost dies half-way, where it can be seen.
    fn launch(
        &mut self,
        setup: &Setup<M>,
        (from, to): (NodeId, NodeId),
        msg: M::Msg,
        watch: &mut dyn Observer<M>,
    ) {
        let nodes = self.nodes.len();
        let delay = setup.network.draw((from, to), nodes, self.now, &mut self.rng);
        let chance = setup.network.loss((from, to), self.now);
        let lost = self.rng.bernoulli(chance).then_some(LossReason::Chance);
        let bottleneck = setup
            .bottlenecks
            .iter()
            .position(|bottleneck| (bottleneck.from, bottleneck.to) == (from, to));
        let (leaves, dropped) = bottleneck.map_or((Time::ZERO, None), |index| {
            self.wires[index].take(&setup.bottlenecks[index], self.now, &msg)
        });
        let doomed = self.cuts.is_blocked(from, to).then_some(LossReason::Cut).or(dropped).or(lost);
        let flown = if doomed.is_some() { Time::us(delay.as_us() / 2) } else { delay };
        let way = if doomed == Some(LossReason::Queue) { Time::ZERO } else { leaves + flown };
        let id = MsgId(self.next_order());
        let flight =
            InFlightMessage { id, from, to, sent: self.now, due: self.now + way, doomed, msg };
        watch.on_event(self.now, &SimEvent::Sent(&flight));
        if self.queue.in_flight() >= setup.limits.in_flight {
            watch.on_event(self.now, &SimEvent::Lost(&flight, LossReason::Full));
        } else {
            self.queue.launch(flight);
        }
    }

    fn next_order(&mut self) -> u32 {
        self.order += 1;
        self.order
    }

    fn set_timer(&mut self, node: NodeId, name: M::Timer, time: Time) {
        debug_assert!(time >= self.now, "no timer runs out in the past");
        let turn = (time, self.next_order());
        self.take_back(node, name);
        let timers = &mut self.nodes[node.index()].timers;
        let same = timers.iter().position(|timer| timer.name == name);
        let idle = || timers.iter().position(|timer| timer.due.is_none() && timer.queued.is_none());
        let index = same.or_else(idle).unwrap_or(timers.len());
        if index == timers.len() {
            timers.push(Timer { name, set: self.now, due: None, queued: None });
        }
        let timer = &mut timers[index];
        (timer.name, timer.set) = (name, self.now);
        timer.due = Some(turn);
        if timer.queued.is_none_or(|queued| queued > turn) {
            timer.queued = Some(turn);
            self.queue.push(turn, QueueEntry::Timer(node, index as u16));
        }
    }

    /// A timeout that waits for a paused process is taken back with its timer.
    fn take_back(&mut self, node: NodeId, name: M::Timer) {
        let held = &mut self.nodes[node.index()].held;
        if !held.is_empty() {
            held.retain(|held| !matches!(held, DeferredEvent::Timeout(other) if *other == name));
        }
    }

    fn cancel_timer(&mut self, node: NodeId, name: M::Timer) {
        self.take_back(node, name);
        let timers = &mut self.nodes[node.index()].timers;
        if let Some(timer) = timers.iter_mut().find(|timer| timer.name == name) {
            timer.due = None;
        }
    }

    /// A timer's entry has come up: its name if it runs out now.
    fn ring(&mut self, node: NodeId, index: usize, turn: QueueKey) -> Option<M::Timer> {
        let timer = &mut self.nodes[node.index()].timers[index];
        if timer.queued != Some(turn) {
            return None;
        }
        timer.queued = None;
        let due = timer.due?;
        debug_assert!(due >= turn, "a timer comes up in time");
        if due > turn {
            timer.queued = Some(due);
            self.queue.push(due, QueueEntry::Timer(node, index as u16));
            return None;
        }
        timer.due = None;
        Some(timer.name)
    }

    /// When the plan, or else the reader, does something next.
    fn script_due(&self, setup: &Setup<M>) -> Time {
        let planned = setup.plan.get(self.planned).map_or(Time::MAX, |planned| planned.at);
        let input = setup.inputs.get(self.inputs).map_or(Time::MAX, |input| input.at);
        planned.min(input)
    }

    /// Does what the plan, or else the reader, has for this moment.
    fn play_script(&mut self, setup: &Setup<M>, at: Time, watch: &mut dyn Observer<M>) {
        self.tick((at.max(self.now), 0));
        let planned = setup.plan.get(self.planned).filter(|planned| planned.at == at);
        let rewired = if let Some(planned) = planned {
            self.planned += 1;
            let mut rewired = false;
            for intervention in (planned.what)(self, setup) {
                rewired |= self.intervene(setup, &intervention, watch);
            }
            rewired
        } else if let Some(input) = setup.inputs.get(self.inputs) {
            self.inputs += 1;
            self.intervene(setup, &input.what, watch)
        } else {
            false
        };
        if rewired {
            watch.on_event(self.now, &SimEvent::Rewired(&self.cuts));
        }
    }
}
