//! Executes a run on the real state machines.
//!
//! The state graph merges equivalent configurations and renumbers rounds. The process states and
//! messages that the user sees therefore come from this execution.

use super::fault_model::{FaultModel, ProcessState, RunningProcess};
use super::game::{Delivery, PROCESSES, Payload, suspected};
use super::protocol::{Disk, Msg, Protocol, ProtocolView, State};
use super::snapshot::Endpoints;
use machine::{Effect, Effects, Event, Machine, NodeId};
use model_checker::{Disposition, View};
use protocols::consensus::{Bit, Note};
use std::hash::{Hash, Hasher};

/// The coin outcome to pass for a step that is not a delivery, and so has none.
const NO_TOSS: u32 = 0;

/// The state of a process, formatted for display.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ProcessSummary {
    /// The current round, if the protocol has rounds.
    pub round: Option<u32>,
    /// The label of the current phase, such as `round 3, report`.
    pub phase: String,
    /// The preferred value, if the protocol has rounds.
    pub value: Option<Bit>,
    /// The round in which the process adopted that value, if the protocol records it.
    pub since: Option<u32>,
    /// The decided value, if any.
    pub decided: Option<u8>,
    /// True if the process has crashed.
    pub dead: bool,
}

/// A message that has been sent but not yet delivered.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PendingMessage {
    /// The message's number in the order of sending, from 0.
    pub id: u32,
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The message.
    pub payload: Msg,
    /// The step at which the message was sent.
    pub since: u32,
    /// True if the receiver would process the message now rather than in a later phase.
    pub is_ready: bool,
}

impl PendingMessage {
    /// Returns the receiver and the sender.
    pub fn pair(&self) -> Endpoints {
        (self.to, self.from)
    }
}

/// An input that a process's state machine has received.
#[derive(Clone, PartialEq)]
pub enum Observed {
    /// A message, with its sender.
    Message(NodeId, Msg),
    /// The outcome of a coin toss.
    Coin(u32),
    /// The failure detector's commands for one suspicion.
    Suspicion(Vec<u32>),
    /// The clock becomes reliable.
    Clock {
        /// True if the clock reveals a crash, so that the process waits for fewer messages.
        reveals_crash: bool,
    },
}

/// The states of all processes and the messages in flight, at one step of a run.
#[derive(Clone)]
pub struct Execution {
    machine: FaultModel<Protocol>,
    view: ProtocolView,
    states: Vec<ProcessState<Protocol>>,
    /// The messages in flight, oldest first.
    messages: Vec<PendingMessage>,
    next_id: u32,
    notes: Vec<(NodeId, Note)>,
    /// The process whose inputs are recorded, if any.
    observer: Option<NodeId>,
    observed: Vec<Observed>,
}

impl Execution {
    /// Boots all processes.
    pub fn start(machine: FaultModel<Protocol>, view: ProtocolView, nodes: usize) -> Self {
        let mut execution = Self {
            view,
            states: Vec::new(),
            messages: Vec::new(),
            next_id: 0,
            notes: Vec::new(),
            observer: None,
            observed: Vec::new(),
            machine,
        };
        for node in (0..nodes as u8).map(NodeId) {
            let mut out = Effects::default();
            let state = execution.machine.boot(node, Disk::default(), &mut out);
            execution.states.push(state);
            execution.apply_effects(node, out, NO_TOSS, 0);
        }
        execution
    }

    /// Starts to record the inputs of a process, and returns its state.
    pub fn observe(&mut self, node: NodeId) -> ProcessState<Protocol> {
        self.observer = Some(node);
        self.states[node.index()].clone()
    }

    /// Returns the inputs that were recorded since the last call.
    pub fn take_observed(&mut self) -> Vec<Observed> {
        std::mem::take(&mut self.observed)
    }

    fn record(&mut self, node: NodeId, input: impl FnOnce() -> Observed) {
        self.observed.extend((self.observer == Some(node)).then(input));
    }

    /// Returns the index of the message that a delivery of the graph refers to.
    ///
    /// That is the ready message with the delivery's payload, once its round is lowered by `shift`.
    /// If the graph numbers rounds in another way and no payload matches, it is the first ready
    /// message between the same two nodes.
    pub fn find(&self, delivery: &Delivery, shift: u32) -> Option<usize> {
        let same_payload = self.messages.iter().position(|message| {
            let mut shifted = message.payload.clone();
            if shift > 0 {
                self.view.shift(&mut shifted, shift);
            }
            message.pair() == delivery.pair() && Payload::Message(shifted) == delivery.payload
        });
        let first_ready =
            || self.messages.iter().position(|it| it.is_ready && it.pair() == delivery.pair());
        same_payload.filter(|index| self.messages[*index].is_ready).or_else(first_ready)
    }

    /// Makes a process suspect the coordinator that it is waiting for.
    fn suspect(&mut self, me: NodeId, step: u32) {
        let alive = self.states[me.index()].as_ref();
        let commands = alive.map(|alive| self.machine.inner.suspicion(&alive.state));
        self.record(me, || Observed::Suspicion(commands.clone().unwrap_or_default()));
        for code in commands.into_iter().flatten() {
            let mut out = Effects::default();
            self.machine.step(me, &mut self.states[me.index()], Event::Command(code), &mut out);
            self.apply_effects(me, out, NO_TOSS, step);
        }
    }

    /// Applies the effects of a step, marks the ready messages, and drops the obsolete ones.
    /// A coin toss is answered at once with `coin_outcome`, which can cause further effects.
    fn apply_effects(
        &mut self,
        me: NodeId,
        mut out: Effects<FaultModel<Protocol>>,
        coin_outcome: u32,
        step: u32,
    ) {
        let mut effects: Vec<_> = out.drain().collect();
        while !effects.is_empty() {
            for effect in std::mem::take(&mut effects) {
                match effect {
                    Effect::Send { to, msg: payload } => {
                        let (id, from, since) = (self.next_id, me, step);
                        self.messages.push(PendingMessage {
                            id,
                            from,
                            to,
                            payload,
                            since,
                            is_ready: false,
                        });
                        self.next_id += 1;
                    }
                    Effect::Choose { .. } => {
                        self.record(me, || Observed::Coin(coin_outcome));
                        let mut out = Effects::default();
                        let state = &mut self.states[me.index()];
                        self.machine.step(me, state, Event::Chosen(coin_outcome), &mut out);
                        effects.extend(out.drain());
                    }
                    Effect::Note(note) => self.notes.push((me, note)),
                    Effect::SetTimer(..) | Effect::CancelTimer(_) => {}
                }
            }
        }
        self.messages.retain_mut(|message| {
            // During `start`, the receiver may not have booted yet.
            let Some(state) = self.states.get(message.to.index()) else { return true };
            let disposition =
                self.view.disposition(message.to, state, message.from, &message.payload);
            message.is_ready = disposition == Disposition::Now;
            disposition != Disposition::Never
        });
    }

    /// Performs a delivery at `step`. The graph's round numbers are `shift` lower than the
    /// machines'.
    pub fn deliver(&mut self, delivery: &Delivery, shift: u32, step: u32) {
        if delivery.is_clock() {
            let reveals_crash = self.machine.dead.is_some();
            // Only a running process with a clock can notice the stabilization.
            if self.machine.synchronous.is_some() && self.machine.dead != Some(delivery.to) {
                self.record(delivery.to, || Observed::Clock { reveals_crash });
            }
            let state = &mut self.states[delivery.to.index()];
            let mut out = Effects::default();
            return self.machine.step(delivery.to, state, Event::Timeout(()), &mut out);
        }
        self.notes.clear();
        if suspected(delivery.from).is_some() {
            return self.suspect(delivery.to, step);
        }
        let Some(index) = self.find(delivery, shift) else { return };
        let message = self.messages.remove(index);
        self.receive(message, delivery.outcome, step);
    }

    /// Delivers a given message, which may be obsolete.
    pub fn deliver_exactly(&mut self, message: &PendingMessage, coin_outcome: u32, step: u32) {
        self.notes.clear();
        self.messages.retain(|other| other.id != message.id);
        self.receive(message.clone(), coin_outcome, step);
    }

    fn receive(&mut self, message: PendingMessage, coin_outcome: u32, step: u32) {
        let PendingMessage { from, to, payload: msg, .. } = message;
        self.record(to, || Observed::Message(from, msg.clone()));
        let mut out = Effects::default();
        let state = &mut self.states[to.index()];
        self.machine.step(to, state, Event::Message { from, msg }, &mut out);
        self.apply_effects(to, out, coin_outcome, step);
    }

    /// Returns a process, unless it has crashed.
    pub fn process(&self, node: NodeId) -> Option<&RunningProcess<State>> {
        self.states[node.index()].as_ref()
    }

    /// Returns a summary of each process.
    pub fn summaries(&self) -> Vec<ProcessSummary> {
        let summary = |process: &ProcessState<Protocol>| match process {
            Some(alive) => alive.state.summary(alive.synchronous),
            None => ProcessSummary { dead: true, ..ProcessSummary::default() },
        };
        // The dealer of a common coin is a further node, but not a process.
        self.states.iter().take(usize::from(PROCESSES)).map(summary).collect()
    }

    /// Returns the messages that can still be processed, oldest first.
    pub fn messages(&self) -> Vec<PendingMessage> {
        self.messages.clone()
    }

    /// Returns the notes that the processes emitted in the last step.
    pub fn notes(&self) -> &[(NodeId, Note)] {
        &self.notes
    }

    /// Returns a hash of the process states and the messages in flight.
    pub fn hash(&self) -> u64 {
        let mut hasher = machine::StableHasher::default();
        self.states.hash(&mut hasher);
        // No process can observe the order of this list, so it must not affect the hash.
        let mut messages: Vec<_> =
            self.messages.iter().map(|it| (it.from, it.to, &it.payload, it.since)).collect();
        machine::sort(&mut messages);
        messages.hash(&mut hasher);
        hasher.finish()
    }
}
