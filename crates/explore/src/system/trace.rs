//! Converts a run of a system into a list of events.

use super::steps::{Envelope, RawAction};
use super::{Action, System};
use crate::event::{Event, EventKind, MessageInfo};
use crate::model::{Model, Successors};
use crate::view::View;
use machine::{Machine, NodeId};

impl<M: Machine, V: View<M>> System<M, V> {
    /// Returns the results that hold at `start`, followed by the event of each action.
    pub(super) fn tell_run(&mut self, start: &[u32], actions: &[u32]) -> Vec<Event> {
        let nodes = (0..self.nodes as u8).map(NodeId);
        let begin = |node| {
            let result = Some(self.result(start, node)?);
            Some(Event { node, what: EventKind::Result, result })
        };
        let mut events: Vec<Event> = nodes.filter_map(begin).collect();
        let mut words = start.to_vec();
        // For each message on its way, after how many events it was sent.
        let mut sent = vec![0; words.len() - 1 - self.nodes];
        for &action in actions {
            let mut event = self.event(&words, action, &sent);
            let (next, places) = self.follow(&words, action);
            let now = events.len() + 1;
            sent = places.into_iter().map(|at| at.map_or(now, |at| sent[at])).collect();
            let [was, is] = [&words, &next].map(|words| self.result(words, event.node));
            event.result = if is == was { None } else { is };
            events.push(event);
            words = next;
        }
        events
    }

    /// Returns the event of one action. `sent` has the send time of each message in flight, counted
    /// in events.
    pub(super) fn event(&mut self, words: &[u32], action: u32, sent: &[usize]) -> Event {
        let told = self.action(words, action);
        let (raw, next) = (self.actions[action as usize], self.actions.get(action as usize + 1));
        let has_others = matches!(next, Some(RawAction::Deliver { outcome: 1.., .. }));
        let place = self.place(words, raw);
        let letter = |from, msg| {
            let sent = place.and_then(|at| sent.get(at)).copied().unwrap_or_default();
            MessageInfo { from, sent, says: self.view().describe_message(&msg) }
        };
        let (node, what) = match told {
            Action::Deliver { from, to, msg, outcome } => {
                let drawn = (outcome > 0 || has_others).then_some(outcome);
                (to, EventKind::Arrival(letter(from, msg), drawn))
            }
            Action::Lose { from, to, msg } => (to, EventKind::Loss(letter(from, msg))),
            Action::Timeout { node, timer, .. } => {
                let (whose, does) = self.view().describe_timeout(node, &timer);
                (node, EventKind::Timeout(whose, does))
            }
            Action::Crash(node) => (node, EventKind::Crash),
            Action::Absent(node) => (node, EventKind::Absence),
            Action::Recover { node, .. } => (node, EventKind::Recovery),
        };
        Event { node, what, result: None }
    }

    /// What a process has come to in a configuration.
    fn result(&self, words: &[u32], node: NodeId) -> Option<String> {
        self.view().result(node, self.steps.process(words[1 + node.index()]).state()?)
    }

    /// The place of the message that an action takes, among those on their way.
    fn place(&self, words: &[u32], raw: RawAction) -> Option<usize> {
        let (RawAction::Deliver { message, .. } | RawAction::Lose { message }) = raw else {
            return None;
        };
        words[1 + self.nodes..].iter().position(|other| *other == message)
    }

    /// The configuration after an action, and of each message in it the place that it had before; none
    /// if it was sent now.
    fn follow(&mut self, words: &[u32], action: u32) -> (Vec<u32>, Vec<Option<usize>>) {
        let mut out = Successors::default();
        self.expand(words, &mut out);
        let (next, by) = (out.state(action as usize).to_vec(), out.actor(action as usize));
        let taken = self.place(words, self.actions[action as usize]);
        let mut before = words[1 + self.nodes..].to_vec();
        if by.rounds() > 0 {
            self.steps.shift(&mut [], &mut before, by.rounds());
        }
        let mut left: Vec<usize> = (0..before.len()).filter(|at| Some(*at) != taken).collect();
        let ends = |message: u32| {
            let Envelope { from, to, .. } = self.steps.envelope(message);
            (*from, *to)
        };
        let places = next[1 + self.nodes..].iter().map(|&message| {
            // Where a configuration was squeezed, a message may say what another one said. Only who moves
            // sends.
            let moves = by.mover() == Some(ends(message).0.0);
            let same = |at: &usize| before[*at] == message;
            let alike = |at: &usize| !moves && ends(before[*at]) == ends(message);
            let found = left.iter().position(same).or_else(|| left.iter().position(alike));
            found.map(|found| left.remove(found))
        });
        let places = places.collect();
        (next, places)
    }
}
