//! Chooses the messages that a sketch shows, by the same rules for every store.
//!
//! - An essential message is visible, unless it is a retransmission or answers a hidden message.
//! - Any message with an *effect* is visible. It changes its receiver's look, brings it a new
//!   value, or ends a request. A node therefore never changes through a hidden message.
//! - If a node acts on an earlier message, that message has an effect too.
//! - The *cause* of a visible message, whose arrival made its sender send it, is visible too,
//!   if it [`explains`] that message.
//! - A rejection that makes a leader try again, or an ack that makes it send further writes, is
//!   visible together with its own causes, unless the sketch leaves out the repair of logs.
//! - A comparison of Merkle trees is visible from its root on, if it ends in a visible repair.
//!
//! `detail=all` adds every other message, except *routine heartbeats*: the heartbeats and lease
//! renewals that have no effect and that nobody rejects, with their acknowledgements.

use super::detail::Detail;
use super::payload::{Kind, Payload};
use super::stores::{GRANTED, LOG_DIFFERS};
use crate::cluster::store::NEVER_WRITTEN;
use machine::NodeId;
use protocols::store::client::{Op, OpId, Outcome, Value};
use sim::MsgId;
use std::collections::BTreeSet;

/// The longest chain of messages that are visible only as causes. It covers one round trip.
const CAUSES_MAX: u8 = 2;

/// Returns false if a cause only tells its receiver which data another replica lacks.
fn explains(cause: Kind, consequence: Kind) -> bool {
    match cause {
        Kind::Gossip | Kind::Repair(_) | Kind::Handoff(_) => false,
        Kind::Ack | Kind::Fetch | Kind::Rejection(_) => matches!(consequence, Kind::Response(_)),
        _ => true,
    }
}

/// Returns true if a follower's reply makes its leader send the entries that it lacks.
fn continues_repair(cause: Kind, consequence: Kind) -> bool {
    cause == LOG_DIFFERS || matches!((cause, consequence), (Kind::Ack, Kind::Copy(_)))
}

/// One sent message.
pub struct Transmission {
    pub id: MsgId,
    pub from: NodeId,
    pub to: NodeId,
    pub payload: Payload,
    /// The request that the message serves.
    pub operation: Option<OpId>,
    /// The index of the message's cause.
    pub cause: Option<usize>,
    pub is_lost: bool,
    pub has_effect: bool,
    /// True once the receiver has handled the message.
    pub is_handled: bool,
    /// True if the store calls the message a heartbeat, even if a read waits for its answer.
    pub is_heartbeat: bool,
}

/// All messages of a run.
#[derive(Default)]
pub struct Traffic {
    /// The messages, in the order of their ids.
    pub messages: Vec<Transmission>,
    /// The values that each node has been asked to store.
    received: BTreeSet<(NodeId, Value)>,
}

impl Traffic {
    pub fn index(&self, id: MsgId) -> Option<usize> {
        self.messages.binary_search_by_key(&id, |it| it.id).ok()
    }

    /// Adds a message, whose meaning may depend on its request `op` and on its cause.
    pub fn add(&mut self, mut message: Transmission, op: Option<Op>) {
        let (payload, cause) = (&mut message.payload, message.cause.map(|it| &self.messages[it]));
        payload.kind = payload.kind.within(op);
        match (payload.kind, cause.map(|it| it.payload.kind)) {
            (Kind::Copy(value), Some(Kind::Gossip | Kind::Repair(_))) => {
                (payload.kind, payload.is_essential) = (Kind::Repair(value), false);
            }
            (Kind::Heartbeat, Some(Kind::Query)) => {
                *payload = Kind::Confirmation.essential().tagged(payload.tag);
                message.operation = cause.and_then(|it| it.operation);
            }
            _ => {}
        }
        self.messages.push(message);
    }

    /// Records that the receiver of a message handles it.
    pub fn deliver(&mut self, index: usize) {
        let message = &mut self.messages[index];
        message.is_handled = true;
        let is_answer = matches!(message.payload.kind, Kind::Found(_) | Kind::Response(_));
        if let Some(value) = message.payload.kind.value().filter(|_| !is_answer) {
            message.has_effect |=
                value != NEVER_WRITTEN && self.received.insert((message.to, value));
        }
    }

    /// Makes sure that one of the handled messages to `node` that `matches` is visible. Returns the
    /// index of the latest one that has an effect.
    pub fn reveal(&mut self, node: NodeId, matches: &dyn Fn(Payload) -> bool) -> Option<usize> {
        let fits = |it: &Transmission| {
            it.is_handled && it.to == node && it.from != node && matches(it.payload)
        };
        let visible = self.messages.iter().rposition(|it| it.has_effect && fits(it));
        let index = visible.or_else(|| self.messages.iter().rposition(fits))?;
        self.messages[index].has_effect = true;
        Some(index)
    }

    /// Shows the last message that the sender of the message `reply` has had from its receiver.
    pub fn reveal_request(&mut self, reply: usize) {
        let Some(&Transmission { from, to, .. }) = self.messages.get(reply) else { return };
        let mut earlier = self.messages[..reply].iter_mut();
        if let Some(request) = earlier.rfind(|it| it.is_handled && (it.to, it.from) == (from, to)) {
            request.has_effect = true;
        }
    }

    /// Hides each confirmation of a leadership that has let a read succeed. A round stays whole if
    /// one of its messages has an effect, because the read would otherwise seem not to await a reply.
    pub fn hide_successful_confirmations(&mut self) {
        for index in 0..self.messages.len() {
            let Transmission { payload, cause, .. } = self.messages[index];
            let is_confirmation = |it: &Transmission| it.payload.kind == Kind::Confirmation;
            if matches!(payload.kind, Kind::Response(Outcome::Read(..)))
                && let Some(asked) = cause.and_then(|ack| self.messages[ack].cause)
                && is_confirmation(&self.messages[asked])
            {
                let query = self.messages[asked].cause;
                let mut round = self.messages.iter().filter(|it| it.cause == query);
                if round.any(|it| is_confirmation(it) && it.has_effect) {
                    continue;
                }
                self.messages[index].cause = query;
                for it in self.messages.iter_mut().filter(|it| it.cause == query) {
                    it.payload.is_essential &= !is_confirmation(it);
                }
            }
        }
    }

    /// Returns the visible messages, in the order of their ids.
    pub fn visible(&self, detail: Detail) -> Vec<(MsgId, Payload)> {
        let mut is_shown = self.explanatory(detail);
        if detail.level.has_all_messages() {
            self.add_all_but_heartbeats(&mut is_shown);
        }
        let shown = self.messages.iter().zip(is_shown).filter(|(_, is_shown)| *is_shown);
        shown.map(|(it, _)| (it.id, it.payload)).collect()
    }

    fn add_all_but_heartbeats(&self, is_shown: &mut [bool]) {
        for (index, it) in self.messages.iter().enumerate() {
            let kind = it.payload.kind;
            let asked = it.cause.filter(|cause| self.messages[*cause].from == it.to);
            let is_routine = match asked {
                _ if it.is_heartbeat => kind != Kind::Confirmation,
                Some(cause) if matches!(kind, Kind::Rejection(_)) => {
                    is_shown[cause] = true;
                    false
                }
                Some(cause) if [Kind::Ack, Kind::Fetch, GRANTED].contains(&kind) => {
                    !is_shown[cause]
                }
                _ => false,
            };
            is_shown[index] |= !is_routine;
        }
    }

    /// Returns true for each message that explains the run.
    fn explanatory(&self, detail: Detail) -> Vec<bool> {
        // The number of further causes to show for each visible message.
        let mut reach: Vec<Option<u8>> = Vec::new();
        let mut sent = BTreeSet::new();
        for it in &self.messages {
            let expects_reply =
                |cause: usize| reach[cause].is_some() && self.messages[cause].payload.is_essential;
            let mut is_first =
                |payload, operation| sent.insert((it.from, it.to, payload, operation));
            let is_needed = match it.payload.kind {
                _ if !it.payload.is_essential => false,
                kind if kind.is_reply() => it.cause.is_some_and(expects_reply),
                // An isolated candidate repeats its request in ever higher terms.
                Kind::Ballot if it.is_lost => is_first(it.payload.tagged(None), None),
                // A batch of entries names no request, and the value identifies the write anyway.
                Kind::Copy(_) => is_first(it.payload.tagged(None), None),
                _ => is_first(it.payload, it.operation),
            };
            reach.push((is_needed || it.has_effect).then_some(CAUSES_MAX));
        }
        for (index, it) in self.messages.iter().enumerate().rev() {
            let (Some(cause), Some(further)) = (it.cause, reach[index]) else { continue };
            let [kind, cause_kind] = [it, &self.messages[cause]].map(|it| it.payload.kind);
            if detail.shows_log_repair() && continues_repair(cause_kind, kind) {
                reach[cause] = Some(CAUSES_MAX);
            }
            if further == 0 {
                continue;
            }
            let compares =
                |index: usize| matches!(self.messages[index].payload.kind, Kind::Comparison(_));
            if compares(cause) || self.messages[cause].cause.is_some_and(compares) {
                reach[cause] = Some(CAUSES_MAX);
            } else if explains(cause_kind, kind) {
                reach[cause] = reach[cause].max(Some(further - 1));
            }
        }
        reach.iter().map(Option::is_some).collect()
    }
}
