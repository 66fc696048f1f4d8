//! The evidence under a lease: the holder's fencing token, and the storage's check of it.

use super::{Attempts, Collector, Event, Piece, Remark, Worth};
use crate::config::{StoreMsg, StoreNote};
use crate::params::Params;
use i18n::tr;
use machine::NodeId;
use protocols::store::lock::{Epoch, HolderAction, Note, PeerMessage};

/// Collects the token of each request.
pub struct Tokens {
    is_checked: bool,
    /// The highest token that has reached the storage.
    highest: Epoch,
    /// The token that each replica has last sent to the storage.
    sent: Vec<Epoch>,
}

impl Tokens {
    pub fn new(params: &Params) -> Self {
        Self { is_checked: params.on, highest: 0, sent: vec![0; params.replicas as usize] }
    }
}

impl Collector for Tokens {
    fn observe(&mut self, attempts: &mut Attempts, node: NodeId, event: Event<'_>) {
        let highest = self.highest;
        let (id, token, worth, remark) = match event {
            Event::Request(id, op)
            | Event::Received(_, &StoreMsg::Lock(PeerMessage::Forward(id, op))) => {
                attempts.serve(node, (id, op), 1).lack = Some(Remark::NoToken(node));
                return;
            }
            Event::Sent(&StoreMsg::Lock(PeerMessage::Outcome(id, outcome))) => {
                return attempts.answer(id, outcome);
            }
            Event::Sent(&StoreMsg::Lock(PeerMessage::Act(token, id, _))) => {
                self.sent[node.index()] = token;
                (id, token, Worth::Invalid, Remark::TokenInFlight)
            }
            // The storage reports no event for a repeated write.
            Event::Received(_, &StoreMsg::Lock(PeerMessage::Done(id, _))) if self.is_checked => {
                (id, self.sent[node.index()], Worth::Valid, Remark::TokenAccepted)
            }
            Event::Noted(&StoreNote::Lock(Note::Fenced(token, id))) => {
                (id, token, Worth::Invalid, Remark::TokenRejected(highest))
            }
            Event::Noted(&StoreNote::Lock(Note::Acted { epoch, act, is_local })) => {
                self.highest = if is_local { highest } else { highest.max(epoch) };
                let (HolderAction::Read(id) | HolderAction::Write(id)) = act else { return };
                let (worth, remark) = match (self.is_checked, epoch < highest) {
                    (true, _) => (Worth::Valid, Remark::TokenAccepted),
                    (_, true) => (Worth::Invalid, Remark::OldTokenUnchecked(highest)),
                    _ => (Worth::Invalid, Remark::TokenUnchecked),
                };
                (id, epoch, worth, remark)
            }
            _ => return,
        };
        let piece = Piece::new(attempts.now, 0, tr!("token {token}")).noted(worth, remark);
        if let Some(attempt) = attempts.serving(id) {
            (attempt.is_harmless, attempt.topic) = (token >= highest, (token, highest));
            attempt.add(piece);
        }
    }
}
