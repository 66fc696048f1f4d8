//! The evidence in the protocols without a trusted leader: the replies to a register's read, and
//! the votes in PBFT.

use super::{Act, Attempts, Collector, Event, Piece, Remark, Worth};
use crate::config::{StoreMsg, StoreNote, StoreState};
use crate::params::{Guard, Params};
use machine::{NodeId, NodeSet};
use protocols::byzantine::pbft::{Message, View};
use protocols::byzantine::{max_faulty, quorum};
use protocols::consensus;
use protocols::quorum::QuorumSystem;
use protocols::store::client::{Op, OpId};
use protocols::store::register::{Note, PeerMessage, VersionedValue};

/// The topic of a read that has begun to write its value back.
const WRITING_BACK: (u32, u32) = (1, 0);
/// The view under which reports of a decision are counted. They belong to no real view.
const REPORTS: View = View::MAX;

/// Collects the replies to each read of a register.
pub struct Reads {
    /// True if every reply counts. Otherwise, only copies of the newest value do.
    is_masking: bool,
    needed: usize,
    /// The replies to each client's latest read.
    replies: Vec<(OpId, NodeId, VersionedValue)>,
}

impl Reads {
    pub fn new(params: &Params) -> Self {
        let (n, is_masking) = (params.replicas as u8, params.guard == Guard::Masking);
        let system =
            if is_masking { QuorumSystem::masking(n, 1) } else { QuorumSystem::majority(n) };
        let needed = (1..=n.into()).find(|size| system.is_quorum(NodeSet::first(*size)));
        Self { is_masking, needed: needed.unwrap_or(n.into()), replies: Vec::new() }
    }

    /// Adds a reply. A newer value devalues the earlier replies.
    fn add_reply(&mut self, attempts: &mut Attempts, reply: (OpId, NodeId, VersionedValue)) {
        let ((id, ..), now) = (reply, attempts.now);
        let Some(attempt) = attempts.serving(id).filter(|it| it.topic != WRITING_BACK) else {
            return;
        };
        self.replies.retain(|it| it.0.client != id.client || it.0 == id && it.1 != reply.1);
        self.replies.push(reply);
        let replies = self.replies.iter().filter(|(read, ..)| *read == id);
        let newest = replies.clone().map(|(.., copy)| *copy).max();
        attempt.is_harmless = self.is_masking && !newest.is_some_and(VersionedValue::is_forged);
        let forgeries = replies.clone().filter(|(.., copy)| copy.is_forged()).count();
        for &(_, from, copy) in replies {
            let piece = Piece::reply(now, from);
            attempt.add(if copy.is_forged() && forgeries == 1 {
                piece.noted(Worth::Forged, Remark::SoleForgery(from, copy.value))
            } else if copy.is_forged() {
                piece.noted(Worth::Forged, Remark::SpreadForgery(copy.value))
            } else if !self.is_masking && Some(copy) < newest {
                piece.noted(Worth::Invalid, Remark::OlderCopy(from))
            } else {
                piece
            });
        }
    }
}

impl Collector for Reads {
    fn observe(&mut self, attempts: &mut Attempts, node: NodeId, event: Event<'_>) {
        let now = attempts.now;
        match event {
            Event::Request(id, op @ Op::Read(_)) if attempts.serving(id).is_none() => {
                attempts.serve(node, (id, op), self.needed);
            }
            // The server's own copy is the first reply.
            Event::Stepped(StoreState::Abd(state)) => {
                let new = attempts.open(node).find(|attempt| attempt.pieces.is_empty());
                if let Some((Some(id), Act::Answer(op))) = new.map(|it| (it.request, it.act)) {
                    self.add_reply(attempts, (id, node, state.versioned_value(op.key())));
                }
            }
            Event::Received(from, &StoreMsg::Abd(PeerMessage::Answer { op, copy })) => {
                self.add_reply(attempts, (op, from, copy));
            }
            Event::Noted(&StoreNote::Abd(Note::WritesBack { op: id, .. })) if !self.is_masking => {
                if let Some(Act::Answer(op)) = attempts.serving(id).map(|attempt| attempt.act) {
                    let attempt = attempts.serve(node, (id, op), self.needed);
                    attempt.topic = WRITING_BACK;
                    attempt.add(Piece::reply(now, node));
                }
            }
            Event::Received(from, &StoreMsg::Abd(PeerMessage::Stored { op, .. })) => {
                let attempt = attempts.serving(op).filter(|it| it.topic == WRITING_BACK);
                attempt.into_iter().for_each(|attempt| attempt.add(Piece::reply(now, from)));
            }
            _ => {}
        }
    }
}

/// Collects the votes that each honest replica of PBFT has for a value in a view.
pub struct Votes {
    replicas: usize,
    /// The replicas that are Byzantine, or have decided.
    ignored: NodeSet,
}

impl Votes {
    pub fn new(params: &Params, byzantine: NodeSet) -> Self {
        Self { replicas: params.replicas as usize, ignored: byzantine }
    }
}

impl Collector for Votes {
    fn observe(&mut self, attempts: &mut Attempts, node: NodeId, event: Event<'_>) {
        let now = attempts.now;
        let (voter, view, value) = match event {
            _ if self.ignored.contains(node) => return,
            Event::Sent(&StoreMsg::Pbft(Message::Commit(view, value))) => (node, view, value),
            Event::Received(from, &StoreMsg::Pbft(Message::Commit(view, value))) => {
                (from, view, value)
            }
            Event::Received(from, &StoreMsg::Pbft(Message::Decided(value))) => {
                (from, REPORTS, value)
            }
            Event::Noted(&StoreNote::Pbft(consensus::Note::Decided(value))) => {
                let tallies = attempts.open(node).filter(|it| it.topic.1 == u32::from(value));
                let best = tallies.max_by_key(|it| (!it.lacks_evidence(now), it.pieces.len()));
                let Some((needed, votes)) = best.map(|it| (it.needed, it.pieces.clone())) else {
                    return;
                };
                self.ignored.insert(node);
                let decision = attempts.begin(node, Act::Decide, needed);
                (decision.pieces, decision.result) = (votes, value.into());
                decision.end = Some((now, true));
                return;
            }
            _ => return,
        };
        let topic = (view, value.into());
        if !attempts.open(node).any(|tally| tally.topic == topic) {
            // One of f + 1 reports of a decision is honest.
            let needed =
                if view == REPORTS { max_faulty(self.replicas) + 1 } else { quorum(self.replicas) };
            attempts.begin(node, Act::Decide, needed).topic = topic;
        }
        let tally = attempts.open(node).find(|tally| tally.topic == topic);
        tally.into_iter().for_each(|tally| tally.add(Piece::reply(now, voter)));
    }
}
