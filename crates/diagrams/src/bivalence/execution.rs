//! Executes a run on the real state machines.
//!
//! The state graph merges equivalent configurations and renumbers rounds. The process states and
//! messages that the user sees therefore come from this execution.

use super::fault_model::{FaultModel, FaultModelView, ProcessState};
use super::game::{Delivery, PROCESSES, suspected};
use super::protocol::{Disk, Msg, Protocol, ProtocolView};
use explore::{Disposition, View};
use machine::{Effect, Effects, Event, Machine, NodeId};
use protocols::consensus::{Consensus, Note, bit_symbol};
use std::hash::{Hash, Hasher};

/// The state of a process, formatted for display.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ProcessSummary {
    /// The current phase, such as `round 3, report`.
    pub phase: String,
    /// The last message sent, such as `R(3, 1)`.
    pub sent: String,
    /// The current value, such as `x = 1`.
    pub value: String,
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
    /// The message as text.
    pub payload: String,
    /// The step at which the message was sent.
    pub since: u32,
    /// True if the receiver would process the message now rather than in a later phase.
    pub is_ready: bool,
}

/// The states of all processes and the messages in flight, at one step of a run.
#[derive(Clone)]
pub struct Execution {
    machine: FaultModel<Protocol>,
    view: FaultModelView<ProtocolView>,
    states: Vec<ProcessState<Protocol>>,
    sent: Vec<Option<Msg>>,
    /// The messages in flight, as sender, receiver, message and `(since, id)`. See
    /// [`PendingMessage::since`] and [`PendingMessage::id`].
    messages: Vec<(NodeId, NodeId, Msg, (u32, u32))>,
    count: u32,
    notes: Vec<(NodeId, Note)>,
}

impl Execution {
    /// Boots all processes.
    pub fn start(
        machine: FaultModel<Protocol>,
        view: FaultModelView<ProtocolView>,
        nodes: usize,
    ) -> Self {
        let mut run = Self {
            view,
            states: Vec::new(),
            sent: vec![None; nodes],
            messages: Vec::new(),
            count: 0,
            notes: Vec::new(),
            machine,
        };
        for node in (0..nodes as u8).map(NodeId) {
            let mut out = Effects::default();
            let state = run.machine.boot(node, Disk::default(), &mut out);
            run.states.push(state);
            run.apply_effects(node, out, (0, 0));
        }
        run
    }

    /// Returns the index of the message that a delivery refers to. If no text matches because the
    /// graph numbers rounds differently, returns the message that the receiver would process now.
    pub fn find(&self, delivery: &Delivery, shift: u32) -> Option<usize> {
        let own = |(from, to): (&NodeId, &NodeId)| (*from, *to) == (delivery.from, delivery.to);
        let matching = self.messages.iter().position(|(from, to, msg, _)| {
            let mut shifted = msg.clone();
            if shift > 0 {
                self.view.shift(&mut shifted, shift);
            }
            own((from, to)) && self.view.describe_message(&shifted) == delivery.payload
        });
        let is_ready = |to: &NodeId, from, msg: &Msg| {
            self.view.disposition(*to, &self.states[to.index()], from, msg) == Disposition::Now
        };
        matching
            .filter(|at| {
                let (from, to, msg, _) = &self.messages[*at];
                is_ready(to, *from, msg)
            })
            .or_else(|| {
                self.messages
                    .iter()
                    .position(|(from, to, msg, _)| own((from, to)) && is_ready(to, *from, msg))
            })
    }

    /// Makes a process suspect the coordinator that it is waiting for.
    fn suspect(&mut self, me: NodeId, step: u32) {
        let alive = self.states[me.index()].as_ref();
        let commands = alive.map(|alive| self.machine.inner.suspicion(&alive.state));
        for code in commands.into_iter().flatten() {
            let mut out = Effects::default();
            self.machine.step(me, &mut self.states[me.index()], Event::Command(code), &mut out);
            self.apply_effects(me, out, (0, step));
        }
    }

    /// Applies the effects of a step, and drops obsolete messages, whose delivery changes nothing.
    fn apply_effects(
        &mut self,
        me: NodeId,
        mut out: Effects<FaultModel<Protocol>>,
        at: (u32, u32),
    ) {
        let (outcome, step) = at;
        let mut effects: Vec<_> = out.drain().collect();
        while !effects.is_empty() {
            for effect in std::mem::take(&mut effects) {
                match effect {
                    Effect::Send { to, msg } => {
                        self.sent[me.index()] = Some(msg.clone());
                        self.messages.push((me, to, msg, (step, self.count)));
                        self.count += 1;
                    }
                    Effect::Choose { .. } => {
                        let mut out = Effects::default();
                        let state = &mut self.states[me.index()];
                        self.machine.step(me, state, Event::Chosen(outcome), &mut out);
                        effects.extend(out.drain());
                    }
                    Effect::Note(note) => self.notes.push((me, note)),
                    Effect::SetTimer(..) | Effect::CancelTimer(_) => {}
                }
            }
        }
        let (view, states) = (&self.view, &self.states);
        self.messages.retain(|(from, to, msg, _)| {
            let state = states.get(to.index());
            state.is_none_or(|state| view.disposition(*to, state, *from, msg) != Disposition::Never)
        });
    }

    /// Performs a delivery at `step`. The graph's round numbers are `shift` lower than the
    /// machines'.
    pub fn deliver(&mut self, delivery: &Delivery, shift: u32, step: u32) {
        if delivery.is_clock() {
            let state = &mut self.states[delivery.to.index()];
            let mut out = Effects::default();
            return self.machine.step(delivery.to, state, Event::Timeout(()), &mut out);
        }
        self.notes.clear();
        if suspected(delivery.from).is_some() {
            return self.suspect(delivery.to, step);
        }
        let Some(at) = self.find(delivery, shift) else { return };
        let (from, to, msg, _) = self.messages.remove(at);
        let mut out = Effects::default();
        let state = &mut self.states[to.index()];
        self.machine.step(to, state, Event::Message { from, msg }, &mut out);
        self.apply_effects(to, out, (delivery.outcome, step));
    }

    /// Returns a summary of each process.
    pub fn summaries(&self) -> Vec<ProcessSummary> {
        let summary = |(alive, sent): (&ProcessState<Protocol>, &Option<Msg>)| {
            let Some(alive) = alive else {
                return ProcessSummary { dead: true, ..ProcessSummary::default() };
            };
            let (mut phase, value) = alive.state.show();
            if alive.synchronous {
                phase.push_str(alive.state.stabilized_suffix());
            }
            let sent = sent
                .as_ref()
                .map_or_else(String::new, |msg| display_text(&self.view.describe_message(msg)));
            ProcessSummary {
                phase,
                sent,
                value,
                decided: Protocol::decision(&alive.state),
                dead: false,
            }
        };
        self.states.iter().zip(&self.sent).take(usize::from(PROCESSES)).map(summary).collect()
    }

    /// Returns the messages that can still be processed, oldest first.
    pub fn messages(&self) -> Vec<PendingMessage> {
        let message =
            |(from, to, msg, (since, id)): &(NodeId, NodeId, Msg, (u32, u32))| PendingMessage {
                id: *id,
                from: *from,
                to: *to,
                payload: display_text(&self.view.describe_message(msg)),
                since: *since,
                is_ready: self.view.disposition(*to, &self.states[to.index()], *from, msg)
                    == Disposition::Now,
            };
        self.messages.iter().map(message).collect()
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
            self.messages.iter().map(|it| (it.0, it.1, &it.2, it.3.0)).collect();
        machine::sort(&mut messages);
        messages.hash(&mut hasher);
        hasher.finish()
    }
}

/// Formats a message for display, with ⊥ for an empty proposal.
fn display_text(text: &str) -> String {
    text.replace("none", &bit_symbol(None).to_string())
}
