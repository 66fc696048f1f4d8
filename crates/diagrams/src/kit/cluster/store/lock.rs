//! `ObservableStore` for replicas that serve requests under a leased lock. The servers are the
//! replicas, the lock service and the storage.
//!
//! A lease's *epoch* is its fencing token. The holder sends `Act` to the storage, either with a
//! write or, for a read, with `None` to have only its token checked.

use super::{
    EventKind, InvariantViolation, MessageKind, ObservableStore, Role, SHOWN_KEY, ServerData,
    ServerView, Servers, Write,
};
use crate::kit::cluster::text;
use check::analysis::evidence::{self, Event};
use machine::{NodeId, NodeSet};
use protocols::store::client::{Op, OpId, Outcome};
use protocols::store::lock::{Disk, HolderAction, Lock, Note, PeerMessage, State};

/// Returns the evidence checker's kind for a holder's action, and the operation that it serves.
fn classify_action(action: HolderAction) -> (evidence::ActionKind, Option<OpId>) {
    match action {
        HolderAction::Load => (evidence::ActionKind::Load, None),
        HolderAction::Read(id) => (evidence::ActionKind::Read, Some(id)),
        HolderAction::Write(id) => (evidence::ActionKind::Write, Some(id)),
    }
}

impl ObservableStore for Lock {
    type Ghost = ();
    type Goal = ();

    fn ghost(&self) {}

    fn check_invariants(
        &self,
        (): &mut (),
        _: &Servers<'_, Self>,
        _: NodeId,
    ) -> Vec<InvariantViolation> {
        Vec::new()
    }

    fn convergence_goal(&self, _: &Servers<'_, Self>) {}

    /// Always returns true, because the single storage server has no replica to catch up with.
    fn has_converged(&self, (): &(), _: &Servers<'_, Self>) -> bool {
        true
    }

    /// Returns true if the storage has executed the write, even if it was overwritten later.
    fn holds_write((): &(), data: ServerData<'_, Self>, (id, ..): Write) -> bool {
        match data {
            ServerData::Up(State::Storage(storage)) | ServerData::Down(Disk::Storage(storage)) => {
                storage.has_executed(id)
            }
            _ => false,
        }
    }

    /// Returns the holder according to the lock service, or else a replica that believes that it
    /// holds the lock.
    fn leader(&self, servers: &Servers<'_, Self>) -> Option<NodeId> {
        let service = servers(self.service());
        let holder = service.and_then(|state| match state {
            State::Service(service) => service.holder(),
            _ => None,
        });
        holder.or_else(|| {
            let mut replicas = NodeSet::first(self.replicas.into()).iter();
            replicas.find(|node| {
                servers(*node).is_some_and(|state| Self::server_view(state).role == Role::Leader)
            })
        })
    }

    fn server_view(state: &State) -> ServerView {
        match state {
            State::Replica(replica) => {
                let lease = replica.lease();
                let role = if lease.is_some() { Role::Leader } else { Role::Follower };
                let cached = replica.versioned_value(SHOWN_KEY);
                let version =
                    lease.map_or_else(String::new, |lease| format!("token {}", lease.epoch));
                let value = cached.unwrap_or_default().value;
                let version_help = "the fencing token of its lease on the lock";
                ServerView {
                    role,
                    has_value: cached.is_some(),
                    value,
                    siblings: 1,
                    version,
                    short_version: lease.map_or_else(String::new, |lease| lease.epoch.to_string()),
                    version_help,
                    special_role: "",
                }
            }
            State::Service(_) => ServerView {
                version: "lock".to_owned(),
                version_help: "it grants the lock as a lease",
                special_role: "lock service",
                ..ServerView::default()
            },
            State::Storage(storage) => {
                let (value, version) =
                    (storage.versioned_value(SHOWN_KEY).value, "storage".to_owned());
                let version_help = "it stores the data, and checks tokens only if fencing is on";
                ServerView {
                    role: Role::Peer,
                    has_value: true,
                    value,
                    siblings: 1,
                    version,
                    version_help,
                    special_role: "storage",
                    ..ServerView::default()
                }
            }
        }
    }

    fn describe_state(state: &State) -> String {
        match state {
            State::Replica(replica) => replica.lease().map_or_else(
                || "It forwards requests to the holder of the lock.".to_owned(),
                |lease| format!("It believes that it holds the lock, with token {}.", lease.epoch),
            ),
            State::Service(service) => service.holder().map_or_else(
                || "The lock is free.".to_owned(),
                |holder| {
                    format!("It has granted the lock to {holder}, with token {}.", service.epoch())
                },
            ),
            State::Storage(storage) => {
                format!("The highest token it has seen is {}.", storage.highest_token())
            }
        }
    }

    fn evidence(node: NodeId, note: &Note) -> Option<Event> {
        Some(match *note {
            Note::Granted(epoch, to) => Event::Granted(epoch, to, node),
            Note::Ended(epoch) => Event::Ended(epoch),
            Note::Returned(epoch) => Event::Returned(epoch),
            Note::StartedRelying(epoch) => Event::StartedRelying(epoch),
            Note::StoppedRelying(epoch) => Event::StoppedRelying(epoch),
            Note::Acted { epoch, act, is_local } => {
                let (kind, operation) = classify_action(act);
                let operation = operation.map(|id| (id.client, id.number));
                Event::Acted(epoch, evidence::Action { kind, operation, shared: !is_local })
            }
            Note::Fenced(epoch, _) => Event::Refused(epoch),
        })
    }

    fn event_kind(note: &Note) -> Option<EventKind> {
        Some(EventKind::Notable(match note {
            Note::Ended(epoch) => format!("lets the lease with token {epoch} expire"),
            Note::Returned(epoch) => {
                format!("learns that the lock with token {epoch} was released")
            }
            Note::StartedRelying(epoch) => format!("acquires the lock with token {epoch}"),
            Note::StoppedRelying(epoch) => format!("gives up the lock with token {epoch}"),
            Note::Fenced(epoch, id) => return Some(EventKind::Fenced(*epoch, *id)),
            Note::Granted(..) | Note::Acted { .. } => return None,
        }))
    }

    #[cfg(feature = "files")]
    fn fact(note: &Note) -> Option<figure::Fact> {
        crate::kit::facts::lock(note)
    }

    /// Chooses the kind by its symbol: lock traffic looks like heartbeats and votes, and storage
    /// traffic looks like replication.
    fn message_kind(message: &PeerMessage) -> MessageKind {
        match message {
            PeerMessage::Acquire(_) => MessageKind::Heartbeat,
            PeerMessage::Grant(..) | PeerMessage::Deny(..) | PeerMessage::Return(_) => {
                MessageKind::Vote
            }
            PeerMessage::Recall(_) | PeerMessage::Load(_) | PeerMessage::Act(_, _, None) => {
                MessageKind::Query
            }
            PeerMessage::Act(..) => MessageKind::Append,
            PeerMessage::Loaded(..) | PeerMessage::Done(..) | PeerMessage::Fenced(..) => {
                MessageKind::Ack
            }
            PeerMessage::Forward(_, Op::Read(_)) => MessageKind::Read,
            PeerMessage::Forward(..) => MessageKind::Write,
            PeerMessage::Outcome(..) => MessageKind::Response,
        }
    }

    fn operation(message: &PeerMessage) -> Option<OpId> {
        match message {
            PeerMessage::Act(_, id, _)
            | PeerMessage::Done(id, _)
            | PeerMessage::Fenced(id, _)
            | PeerMessage::Forward(id, _)
            | PeerMessage::Outcome(id, _) => Some(*id),
            _ => None,
        }
    }

    fn message_label(message: &PeerMessage) -> String {
        match message {
            PeerMessage::Acquire(_) => "request the lock".to_owned(),
            PeerMessage::Grant(epoch, _) => format!("granted (token {epoch})"),
            PeerMessage::Deny(..) => "denied".to_owned(),
            PeerMessage::Recall(_) => "release the lock".to_owned(),
            PeerMessage::Return(_) => "released".to_owned(),
            PeerMessage::Load(epoch) => format!("read all (token {epoch})"),
            PeerMessage::Loaded(..) => "all values".to_owned(),
            PeerMessage::Act(epoch, _, Some((key, value))) => {
                format!("write {} (token {epoch})", text::assignment(*key, *value))
            }
            PeerMessage::Act(epoch, ..) => format!("check token {epoch}"),
            PeerMessage::Done(..) => "done".to_owned(),
            PeerMessage::Fenced(..) => "refused: old token".to_owned(),
            PeerMessage::Forward(_, op) => text::request_label(*op),
            PeerMessage::Outcome(_, outcome) => text::outcome_label(*outcome),
        }
    }

    fn describe_message(message: &PeerMessage) -> String {
        match message {
            PeerMessage::Acquire(_) => "request the lock".to_owned(),
            PeerMessage::Grant(epoch, _) => format!("lock granted with token {epoch}"),
            PeerMessage::Deny(holder, _) => format!("denied: {holder} holds the lock"),
            PeerMessage::Recall(_) => "release the lock".to_owned(),
            PeerMessage::Return(epoch) => format!("lock with token {epoch} released"),
            PeerMessage::Load(epoch) => format!("read all, with token {epoch}"),
            PeerMessage::Loaded(..) => "all stored values".to_owned(),
            PeerMessage::Act(epoch, _, Some((key, value))) => {
                format!("write {}, with token {epoch}", text::register(*key, *value))
            }
            PeerMessage::Act(epoch, ..) => format!("is token {epoch} still the highest?"),
            PeerMessage::Done(..) => "done".to_owned(),
            PeerMessage::Fenced(_, highest) => format!("refused: already saw token {highest}"),
            PeerMessage::Forward(_, op) => format!("{} for a client", text::op(*op)),
            PeerMessage::Outcome(_, Outcome::Written) => "written".to_owned(),
            PeerMessage::Outcome(_, outcome) => text::outcome(*outcome),
        }
    }
}
