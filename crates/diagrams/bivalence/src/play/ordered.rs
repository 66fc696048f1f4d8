//! Follows an author's order of deliveries.
//!
//! The state graph omits ignored messages, and for protocols with rounds it ends at the first
//! decision. An order can make such deliveries too. They run on the real state machines, and leave
//! the run in the same state of the graph.

use super::{COIN_SALT, Chooser, Run, RunBuilder};
use crate::execution::PendingMessage;
use crate::game::{Delivery, Payload};
use crate::order::Item;
use i18n::tr;
use machine::{NodeId, stable_hash};

/// The results of an order, apart from its deliveries.
#[derive(Default)]
pub struct Annotations {
    /// The step at which a sketch starts.
    pub start: u32,
    /// True if a sketch shows only the delivered messages, and no rounds.
    pub is_brief: bool,
    /// Each silenced process, with the step at which its silence begins.
    pub silences: Vec<(NodeId, u32)>,
    /// The ids of the messages that have letters, with those letters.
    letters: Vec<(u32, char)>,
    /// The sentence that explains why an item was impossible.
    pub rejection: Option<String>,
}

impl Annotations {
    /// Returns true if the author has given any message a letter.
    pub fn has_letters(&self) -> bool {
        !self.letters.is_empty()
    }

    /// Returns the author's letter for a message.
    pub fn letter(&self, message: &PendingMessage) -> Option<char> {
        self.letters.iter().find(|(id, _)| *id == message.id).map(|(_, letter)| *letter)
    }
}

impl Run {
    /// Returns true if a process is silent after `step` deliveries. A silence lasts until a message
    /// from or to the process arrives.
    pub fn is_silent(&self, node: NodeId, step: u32) -> bool {
        self.annotations.silences.iter().any(|&(silent, since)| {
            let turns = self.turns.get(since as usize..step as usize).filter(|_| silent == node);
            turns.is_some_and(|turns| {
                turns.iter().all(|turn| turn.delivery.from != node && turn.delivery.to != node)
            })
        })
    }

    /// Returns the latest undelivered message between two processes that another has overtaken.
    fn overtaken(&self, from: NodeId, to: NodeId) -> Option<PendingMessage> {
        let delivered = (0..self.len()).filter_map(|step| self.message(step));
        let pending = self.executions.last()?.messages();
        let others: Vec<u32> = delivered.chain(pending).map(|message| message.id).collect();
        let mut sent = self.executions.iter().flat_map(super::Execution::messages);
        sent.rfind(|it| (it.from, it.to) == (from, to) && !others.contains(&it.id))
    }
}

impl RunBuilder<'_> {
    /// Applies the order's next items, as long as they deliver nothing.
    pub(super) fn annotate(&mut self) {
        let step = self.run.len();
        while let [(item, _), later @ ..] = self.order {
            match item {
                Item::Start => self.run.annotations.start = step,
                Item::Brief => self.run.annotations.is_brief = true,
                Item::Silence(node) => self.run.annotations.silences.push((*node, step)),
                Item::Deliver { .. } | Item::Rest => return,
            }
            self.order = later;
        }
    }

    /// Makes at most one delivery of the order. Returns false if the order has ended.
    pub(super) fn follow_order(&mut self) -> bool {
        let [(item, code), later @ ..] = self.order else { return false };
        let step = self.run.len();
        let Item::Deliver { from, to, letter, is_late } = *item else {
            if step >= self.until || !self.deliver_oldest() {
                self.order = later;
            }
            return true;
        };
        let message =
            if is_late { self.run.overtaken(from, to) } else { self.run.ready(step, (to, from)) };
        if let Some(message) = message.filter(|message| self.deliver_message(message, is_late)) {
            self.run.annotations.letters.extend(letter.map(|letter| (message.id, letter)));
            self.order = later;
        } else {
            self.reject(code);
        }
        true
    }

    /// Delivers the oldest message between processes that are not silent. Returns false if there is
    /// none, or if all of these processes have decided.
    fn deliver_oldest(&mut self) -> bool {
        let step = self.run.len();
        let is_silent = |node| self.run.is_silent(node, step);
        let processes = self.run.executions[step as usize].summaries().into_iter().zip(0..);
        let undecided = processes.filter(|(it, _)| !it.dead && it.decided.is_none());
        let waiting: Vec<NodeId> =
            undecided.map(|(_, index)| NodeId(index)).filter(|node| !is_silent(*node)).collect();
        let mut ready = self.run.in_transit(step);
        ready.retain(|it| it.is_ready && !is_silent(it.from) && !is_silent(it.to));
        // A process that has decided takes a step only if the others depend on it.
        machine::sort_by_key(&mut ready, |message| (!waiting.contains(&message.to), message.id));
        if waiting.is_empty() || ready.is_empty() {
            return false;
        }
        if !ready.iter().any(|message| self.deliver_message(message, false)) {
            self.reject("rest");
        }
        true
    }

    /// Ends the run at an impossible item.
    fn reject(&mut self, code: &str) {
        let step = self.run.len();
        self.run.annotations.rejection =
            Some(tr!("order: {code} is not possible as delivery {number}.", number = step + 1));
        (self.order, self.until) = (&[], step);
    }

    /// Delivers a message. Returns false if the game's bound on rounds forbids that.
    fn deliver_message(&mut self, message: &PendingMessage, is_late: bool) -> bool {
        let (state, payload) = (self.state(), Payload::Message(message.payload.clone()));
        let outcome = (stable_hash(&(self.seed, self.run.len(), COIN_SALT)) % 2) as u32;
        let delivery = Delivery { to: message.to, from: message.from, outcome, payload };
        match self.state_graph.find(state, delivery.pair()).filter(|_| !is_late) {
            Some(found) => self.deliver(&found, Chooser::Order),
            None if is_late || self.state_graph.decided(state) != 0 => {
                let message = PendingMessage { is_ready: !is_late, ..message.clone() };
                self.push_turn(delivery, (state, 0), Chooser::Order, Some(message));
            }
            None => return false,
        }
        true
    }
}
