//! Converts a run of a system into a list of events.

use super::steps::{Envelope, RawAction};
use super::{Action, System};
use crate::event::{Event, EventKind, MessageInfo};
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
        let mut sent = vec![0; words.len() - 1 - self.nodes];
        for &action in actions {
            let mut event = self.event(&words, action, &sent);
            let (next, old_indices) = self.successor(&words, action);
            let now = events.len() + 1;
            sent = old_indices.into_iter().map(|at| at.map_or(now, |at| sent[at])).collect();
            let [old_result, new_result] =
                [&words, &next].map(|words| self.result(words, event.node));
            event.result = if new_result == old_result { None } else { new_result };
            events.push(event);
            words = next;
        }
        events
    }

    /// Returns the event of one action. `sent` has the send time of each message in flight, counted
    /// in events.
    pub(super) fn event(&mut self, words: &[u32], action: u32, sent: &[usize]) -> Event {
        let resolved = self.action(words, action);
        let (raw, next) = (self.actions[action as usize], self.actions.get(action as usize + 1));
        let has_more_outcomes = matches!(next, Some(RawAction::Deliver { outcome: 1.., .. }));
        let index = self.message_index(words, raw);
        let message_info = |from, msg| {
            let sent = index.and_then(|at| sent.get(at)).copied().unwrap_or_default();
            MessageInfo { from, sent, payload: self.view().describe_message(&msg) }
        };
        let (node, kind) = match resolved {
            Action::Deliver { from, to, msg, outcome } => {
                let drawn = (outcome > 0 || has_more_outcomes).then_some(outcome);
                (to, EventKind::Arrival(message_info(from, msg), drawn))
            }
            Action::Lose { from, to, msg } => (to, EventKind::Loss(message_info(from, msg))),
            Action::Timeout { node, timer, .. } => {
                let (prefix, suffix) = self.view().describe_timeout(node, &timer);
                (node, EventKind::Timeout(prefix, suffix))
            }
            Action::Crash(node) => (node, EventKind::Crash),
            Action::Absent(node) => (node, EventKind::Absence),
            Action::Recover { node, .. } => (node, EventKind::Recovery),
        };
        Event { node, kind, result: None }
    }

    /// Describes the result that a process has reached in a configuration, if any.
    fn result(&self, words: &[u32], node: NodeId) -> Option<String> {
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
        let taken = self.message_index(words, self.actions[action as usize]);
        let mut before = words[1 + self.nodes..].to_vec();
        if by.rounds() > 0 {
            self.steps.shift(&mut [], &mut before, by.rounds());
        }
        let mut unmatched: Vec<usize> = (0..before.len()).filter(|at| Some(*at) != taken).collect();
        let endpoints = |message: u32| {
            let Envelope { from, to, .. } = self.steps.envelope(message);
            (*from, *to)
        };
        let old_indices = next[1 + self.nodes..].iter().map(|&message| {
            // Compaction may have swapped payloads, so a message can also be matched by its sender
            // and receiver. This excludes messages from the acting process, which may be new.
            let is_from_actor = by.acting_process() == Some(endpoints(message).0.0);
            let same = |at: &usize| before[*at] == message;
            let has_same_endpoints =
                |at: &usize| !is_from_actor && endpoints(before[*at]) == endpoints(message);
            let found = unmatched
                .iter()
                .position(same)
                .or_else(|| unmatched.iter().position(has_same_endpoints));
            found.map(|found| unmatched.remove(found))
        });
        let old_indices = old_indices.collect();
        (next, old_indices)
    }
}
