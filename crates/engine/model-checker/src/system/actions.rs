//! Enumerates the actions of a configuration: deliveries, timeouts, crashes and losses.
//!
//! In a configuration, `words[0]` counts the faults so far. One word per process follows, and then
//! the sorted messages in flight. A step has several *outcomes* if it makes random choices. Each
//! action adds its successor to `out` and itself to `self.actions`, in the same order.

use super::steps::{CachedStep, ProcessKey, RawAction, WordKind};
use super::{Change, System};
use crate::model::{ActionStatus, Actor, Model, Successors};
use crate::view::{Disposition, View};
use machine::{Machine, NodeId, NodeSet};

/// The bit offset of the loss count in a configuration's first word. The lower bits count crashes.
pub(super) const LOSS_COUNT_SHIFT: u32 = 8;
pub(super) const CRASH_COUNT_MASK: u32 = (1 << LOSS_COUNT_SHIFT) - 1;

impl<M: Machine, V: View<M>> System<M, V> {
    /// Returns the bit set of decided values.
    pub(super) fn decided(&self, words: &[u32]) -> u8 {
        let processes = &words[1..=self.nodes];
        processes.iter().fold(0, |all, process| all | self.steps.info(*process).decided)
    }

    /// Starts all processes, and pushes every combination of their outcomes.
    pub(super) fn boot_all(&mut self, machine: u8, out: &mut Successors) {
        let process_key = |node: usize| ProcessKey { node: NodeId(node as u8), machine };
        let boots = (0..self.nodes).map(|node| self.steps.boot(process_key(node)));
        let boots: Vec<CachedStep> = boots.collect();
        // Each combination has the words so far, starting with zero faults, and the sent messages.
        let mut combinations: Vec<(Vec<u32>, Vec<u32>)> = vec![(vec![0], Vec::new())];
        for boot in boots {
            let mut next = Vec::new();
            for (words, sent) in &combinations {
                for index in 0.. {
                    let Some(outcome) = self.steps.outcome(boot, index) else { break };
                    let words = [words, [outcome.process].as_slice()].concat();
                    next.push((words, [sent, self.steps.sent(outcome)].concat()));
                }
            }
            combinations = next;
        }
        debug_assert!(combinations.iter().all(|(words, _)| words.len() == 1 + self.nodes));
        for (words, sent) in combinations {
            // This change leaves process 0 as it is, and only adds the messages.
            let node = NodeId(0);
            let (fault_counts, process) = (0, words[1]);
            let by = Actor::ENVIRONMENT;
            self.push(
                out,
                Change {
                    words: &words,
                    fault_counts,
                    node,
                    process,
                    consumed: None,
                    sent: &sent,
                    by,
                },
            );
        }
    }

    pub(super) fn deliveries(&mut self, words: &[u32], out: &mut Successors) {
        let first_message = 1 + self.nodes;
        for index in 0..words.len() - first_message {
            let message = words[first_message + index];
            if index > 0 && words[first_message + index - 1] == message {
                continue; // Duplicate messages give the same action.
            }
            let to = self.steps.receiver(message);
            debug_assert!(to.index() < self.nodes, "{to} is not in the system");
            let cached = self.steps.deliver(words[1 + to.index()], message);
            if cached.disposition == Disposition::Now {
                let raw = |outcome| RawAction::Deliver { message, outcome };
                self.outcomes(words, out, (to, cached, Some(index)), raw);
            }
        }
    }

    pub(super) fn timeouts(&mut self, words: &[u32], out: &mut Successors) {
        for node in 0..self.nodes {
            let process = words[1 + node];
            for timer in self.steps.timers(process) {
                if !self.may_time_out(words, node, timer) {
                    continue;
                }
                let cached = self.steps.time_out(process, timer);
                let node = NodeId(node as u8);
                let raw = |outcome| RawAction::Timeout { node, timer, outcome };
                self.outcomes(words, out, (node, cached, None), raw);
            }
        }
    }

    fn may_time_out(&self, words: &[u32], node: usize, timer: u32) -> bool {
        let (all, timer) = (self.processes(words), self.steps.timer(timer));
        let state = all[node].state();
        state.is_some_and(|state| self.view().may_time_out(NodeId(node as u8), state, timer, &all))
    }

    /// Pushes the restart of each crashed process and the crash of each running one, as far as the
    /// allowed faults permit.
    pub(super) fn crashes(&mut self, words: &[u32], out: &mut Successors) {
        for node in self.faults.among.intersection(NodeSet::first(self.nodes)).iter() {
            let process = words[1 + node.index()];
            if !self.steps.info(process).is_up {
                if self.faults.recover {
                    let cached = self.steps.recover(process);
                    let raw = |outcome| RawAction::Recover { node, outcome };
                    self.outcomes(words, out, (node, cached, None), raw);
                }
            } else if words[0] & CRASH_COUNT_MASK < u32::from(self.faults.crashes) {
                let boot_messages = self
                    .steps
                    .undelivered_boot_messages(process, &words[1 + self.nodes..])
                    .map(<[u32]>::to_vec);
                let process = self.steps.crash(process);
                debug_assert!(
                    words[0] & CRASH_COUNT_MASK < CRASH_COUNT_MASK,
                    "crashes are counted in eight bits"
                );
                let (fault_counts, by) = (words[0] + 1, Actor::ENVIRONMENT);
                self.actions.push(RawAction::Crash { node });
                let crash =
                    Change { words, fault_counts, node, process, consumed: None, sent: &[], by };
                self.push(out, crash);
                // A process that nobody has heard from may also have been down from the start.
                if let Some(sent) = boot_messages.filter(|sent| !sent.is_empty()) {
                    let (front, messages) = words.split_at(1 + self.nodes);
                    let others = messages.iter().filter(|message| !sent.contains(message));
                    let words: Vec<u32> = front.iter().chain(others).copied().collect();
                    self.actions.push(RawAction::Absent { node });
                    self.push(out, Change { words: &words, ..crash });
                }
            }
        }
    }

    pub(super) fn losses(&mut self, words: &[u32], out: &mut Successors) {
        if words[0] >> LOSS_COUNT_SHIFT >= u32::from(self.faults.losses) {
            return;
        }
        let first_message = 1 + self.nodes;
        for index in 0..words.len() - first_message {
            let message = words[first_message + index];
            if index > 0 && words[first_message + index - 1] == message {
                continue;
            }
            let node = self.steps.receiver(message);
            debug_assert!(node.index() < self.nodes, "{node} is not in the system");
            let fault_counts = words[0] + (1 << LOSS_COUNT_SHIFT);
            let process = words[1 + node.index()];
            let by = Actor::ENVIRONMENT;
            self.actions.push(RawAction::Lose { message });
            self.push(
                out,
                Change { words, fault_counts, node, process, consumed: Some(index), sent: &[], by },
            );
        }
    }

    /// Pushes one successor for each outcome of a step. `consumed` is the index of the delivered
    /// message, and `raw` builds the action from the index of an outcome.
    fn outcomes(
        &mut self,
        words: &[u32],
        out: &mut Successors,
        (node, cached, consumed): (NodeId, CachedStep, Option<usize>),
        raw: impl Fn(u32) -> RawAction,
    ) {
        for index in 0.. {
            let Some(outcome) = self.steps.outcome(cached, index) else { break };
            let by = Actor::process(node.0);
            let by = if index > 0 { by.alternative() } else { by };
            self.actions.push(raw(index));
            let mut sent = std::mem::take(&mut self.sent);
            sent.clear();
            sent.extend_from_slice(self.steps.sent(outcome));
            let (fault_counts, process) = (words[0], outcome.process);
            self.push(
                out,
                Change { words, fault_counts, node, process, consumed, sent: &sent, by },
            );
            self.sent = sent;
        }
    }

    /// Returns the status of the delivery `pending` if the action `taken` happens first. Both are
    /// indices among the actions of `words`.
    pub(super) fn delivery_status(
        &mut self,
        words: &[u32],
        taken: u32,
        pending: u32,
    ) -> ActionStatus {
        let mut out = Successors::default();
        self.expand(words, &mut out);
        let RawAction::Deliver { message, .. } = self.actions[pending as usize] else {
            return ActionStatus::Unknown;
        };
        if let RawAction::Deliver { message: delivered, .. } = self.actions[taken as usize]
            && delivered == message
        {
            return ActionStatus::Unknown;
        }
        // The successor's round numbers may have been lowered, which renumbers the message.
        let rounds = out.actor(taken as usize).rounds();
        let shifted = self.steps.shifted(message, WordKind::Message, rounds);
        let next = out.state(taken as usize).to_vec();
        if !next[1 + self.nodes..].contains(&shifted) {
            return ActionStatus::Void;
        }
        out.clear();
        self.expand(&next, &mut out);
        let is_same_delivery =
            |raw: &RawAction| *raw == RawAction::Deliver { message: shifted, outcome: 0 };
        match self.actions.iter().position(is_same_delivery) {
            Some(action) => ActionStatus::Pending(action as u32),
            None => ActionStatus::Unknown,
        }
    }
}
