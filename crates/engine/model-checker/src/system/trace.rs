//! Converts a run of a system into a list of events.
//!
//! A configuration (`words`) has one word of fault counts, one word per process, and then the
//! messages in flight. It stores no send times, so this module follows each message from one
//! configuration to the next.

use super::steps::{Envelope, RawAction};
use super::{Action, System};
use crate::event::{Event, EventKind, MessageInfo, ProcessResult};
use crate::model::{Model, Successors};
use crate::view::View;
use machine::{Machine, NodeId};

impl<M: Machine, V: View<M>> System<M, V> {
    /// Returns the results that hold at `start`, followed by the event of each action.
    pub(super) fn trace_events(&mut self, start: &[u32], actions: &[u32]) -> Vec<Event> {
        let nodes = (0..self.nodes as u8).map(NodeId);
        let initial_result = |node| {
            let result = Some(self.result(start, node)?);
            Some(Event { node, kind: EventKind::Result, result })
        };
        let mut events: Vec<Event> = nodes.filter_map(initial_result).collect();
        let mut words = start.to_vec();
        // The send time of each message in flight, counted in events.
        let mut send_times = vec![0; words.len() - 1 - self.nodes];
        for &action in actions {
            let mut event = self.event(&words, action, &send_times);
            let (next, old_indices) = self.successor(&words, action);
            let now = events.len() + 1;
            send_times = old_indices
                .into_iter()
                .map(|index| index.map_or(now, |index| send_times[index]))
                .collect();
            let [old_result, new_result] =
                [&words, &next].map(|words| self.result(words, event.node));
            event.result = if new_result == old_result { None } else { new_result };
            events.push(event);
            words = next;
        }
        events
    }

    /// Returns the event of one action. `send_times` has the send time of each message in flight,
    /// counted in events.
    pub(super) fn event(&mut self, words: &[u32], action: u32, send_times: &[usize]) -> Event {
        let resolved = self.action(words, action);
        let raw = self.actions[action as usize];
        // The outcomes of one random choice are consecutive actions, numbered from 0.
        let next = self.actions.get(action as usize + 1);
        let has_more_outcomes = matches!(next, Some(RawAction::Deliver { outcome: 1.., .. }));
        let index = self.message_index(words, raw);
        let message_info = |from, msg| {
            let sent = index.and_then(|index| send_times.get(index)).copied().unwrap_or_default();
            MessageInfo { from, sent, payload: self.view().describe_message(&msg) }
        };
        let (node, kind) = match resolved {
            Action::Deliver { from, to, msg, outcome } => {
                let drawn = (outcome > 0 || has_more_outcomes).then_some(outcome);
                (to, EventKind::Arrival(message_info(from, msg), drawn))
            }
            Action::Lose { from, to, msg } => (to, EventKind::Loss(message_info(from, msg))),
            Action::Timeout { node, timer, .. } => {
                (node, EventKind::Timeout(self.view().timeout_kind(node, &timer)))
            }
            Action::Crash(node) => (node, EventKind::Crash),
            Action::Absent(node) => (node, EventKind::Absence),
            Action::Recover { node, .. } => (node, EventKind::Recovery),
        };
        Event { node, kind, result: None }
    }

    /// Returns the result that a process has reached in a configuration, if any.
    fn result(&self, words: &[u32], node: NodeId) -> Option<ProcessResult> {
        self.view().result(node, self.steps.process(words[1 + node.index()]).state()?)
    }

    /// Returns the index of the in-flight message that an action delivers or loses.
    fn message_index(&self, words: &[u32], raw: RawAction) -> Option<usize> {
        let (RawAction::Deliver { message, .. } | RawAction::Lose { message }) = raw else {
            return None;
        };
        words[1 + self.nodes..].iter().position(|other| *other == message)
    }

    /// Returns the configuration after an action, and the previous index of each of its messages.
    /// The index is `None` for a message that the action sent.
    fn successor(&mut self, words: &[u32], action: u32) -> (Vec<u32>, Vec<Option<usize>>) {
        let mut out = Successors::default();
        self.expand(words, &mut out);
        let (next, by) = (out.state(action as usize).to_vec(), out.actor(action as usize));
        let consumed = self.message_index(words, self.actions[action as usize]);
        let mut old_messages = words[1 + self.nodes..].to_vec();
        // Lower the old messages' round numbers as in the successor, so that they compare equal.
        if by.rounds() > 0 {
            self.steps.shift(&mut [], &mut old_messages, by.rounds());
        }
        let mut unmatched: Vec<usize> =
            (0..old_messages.len()).filter(|index| Some(*index) != consumed).collect();
        let endpoints = |message: u32| {
            let Envelope { from, to, .. } = self.steps.envelope(message);
            (*from, *to)
        };
        let old_indices = next[1 + self.nodes..].iter().map(|&message| {
            // Compaction may have swapped payloads, so a message can also be matched by its sender
            // and receiver. This excludes messages from the acting process, which may be new.
            let (sender, _) = endpoints(message);
            let is_from_actor = by.acting_process() == Some(sender.0);
            let is_identical = |index: &usize| old_messages[*index] == message;
            let has_same_endpoints = |index: &usize| {
                !is_from_actor && endpoints(old_messages[*index]) == endpoints(message)
            };
            let found = unmatched
                .iter()
                .position(is_identical)
                .or_else(|| unmatched.iter().position(has_same_endpoints));
            found.map(|found| unmatched.remove(found))
        });
        let old_indices = old_indices.collect();
        (next, old_indices)
    }
}
