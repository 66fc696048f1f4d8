//! `ObservableStore` for replicas that serve requests under a leased lock. The servers are the
//! replicas, the lock service and the storage.
//!
//! A lease's *epoch* is its fencing token. The holder sends `Act` to the storage, either with a
//! write or, for a read, with `None` to have only its token checked.

mod sketch;
mod trace;

use super::{
    MessageKind, Notice, ObservableStore, Role, SHOWN_KEY, ServerData, ServerView, Servers,
    StoreEvent, Write,
};
use crate::cluster::text;
use consistency::analysis::evidence::{self, Event};
use figure::CueKind;
use i18n::tr;
use machine::{NodeId, NodeSet};
use protocols::store::client::{Op, OpId};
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
                let version = lease
                    .map_or_else(String::new, |lease| tr!("token {epoch}", epoch = lease.epoch));
                let value = cached.unwrap_or_default().value;
                let version_help = tr!("the fencing token of its lease on the lock");
                ServerView {
                    role,
                    has_value: cached.is_some(),
                    value,
                    siblings: 1,
                    version,
                    short_version: lease.map_or_else(String::new, |lease| lease.epoch.to_string()),
                    version_help,
                    ..ServerView::default()
                }
            }
            State::Service(_) => ServerView {
                version: tr!("lock").to_owned(),
                version_help: tr!("it grants the lock as a lease"),
                special_role: tr!("lock service"),
                ..ServerView::default()
            },
            State::Storage(storage) => {
                let (value, version) =
                    (storage.versioned_value(SHOWN_KEY).value, tr!("storage").to_owned());
                let version_help =
                    tr!("it stores the data, and checks tokens only if fencing is on");
                ServerView {
                    version,
                    version_help,
                    special_role: tr!("storage"),
                    ..ServerView::holding(value)
                }
            }
        }
    }

    fn describe_state(state: &State) -> String {
        match state {
            State::Replica(replica) => replica.lease().map_or_else(
                || tr!("It forwards requests to the holder of the lock.").to_owned(),
                |lease| {
                    tr!(
                        "It believes that it holds the lock, with token {epoch}.",
                        epoch = lease.epoch
                    )
                },
            ),
            State::Service(service) => service.holder().map_or_else(
                || tr!("The lock is free.").to_owned(),
                |holder| {
                    let (holder, epoch) = (text::server(holder.0), service.epoch());
                    tr!("It has granted the lock to {holder}, with token {epoch}.")
                },
            ),
            State::Storage(storage) => {
                tr!("The highest token it has seen is {epoch}.", epoch = storage.highest_token())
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

    fn event_kind(note: &Note) -> Option<StoreEvent> {
        let notice = |kind, epoch, wording| Notice::new(kind, [epoch, 0], wording);
        Some(StoreEvent::Notable(match *note {
            Note::Ended(epoch) => notice(CueKind::LockExpire, epoch, |name, [epoch, _]| {
                tr!("{name} lets the lease with token {epoch} expire")
            }),
            Note::Returned(epoch) => notice(CueKind::LockReturn, epoch, |name, [epoch, _]| {
                tr!("{name} learns that the lock with token {epoch} was released")
            }),
            Note::StartedRelying(epoch) => {
                notice(CueKind::LockAcquire, epoch, |name, [epoch, _]| {
                    tr!("{name} acquires the lock with token {epoch}")
                })
            }
            Note::StoppedRelying(epoch) => {
                notice(CueKind::LockRelease, epoch, |name, [epoch, _]| {
                    tr!("{name} gives up the lock with token {epoch}")
                })
            }
            Note::Fenced(epoch, id) => return Some(StoreEvent::Fenced(epoch, id)),
            Note::Granted(..) | Note::Acted { .. } => return None,
        }))
    }

    fn fact(note: &Note) -> Option<figure::Fact> {
        diagram_kit::facts::lock(note)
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

    fn relayed_operation(message: &PeerMessage) -> Option<OpId> {
        Self::operation(message)
    }

    fn message_label(message: &PeerMessage) -> String {
        match message {
            PeerMessage::Acquire(_) => tr!("request the lock").to_owned(),
            PeerMessage::Grant(epoch, _) => tr!("granted (token {epoch})"),
            PeerMessage::Deny(..) => tr!("denied").to_owned(),
            PeerMessage::Recall(_) => tr!("release the lock").to_owned(),
            PeerMessage::Return(_) => tr!("released").to_owned(),
            PeerMessage::Load(epoch) => tr!("read all (token {epoch})"),
            PeerMessage::Loaded(..) => tr!("all values").to_owned(),
            PeerMessage::Act(epoch, _, Some((key, value))) => {
                tr!("write {value} (token {epoch})", value = text::assignment(*key, *value))
            }
            PeerMessage::Act(epoch, ..) => tr!("check token {epoch}"),
            PeerMessage::Done(..) => tr!("done").to_owned(),
            PeerMessage::Fenced(..) => tr!("refused: old token").to_owned(),
            PeerMessage::Forward(_, op) => text::request_label(*op),
            PeerMessage::Outcome(_, outcome) => text::outcome_label(*outcome),
        }
    }

    fn describe_message(message: &PeerMessage) -> String {
        match message {
            PeerMessage::Acquire(_) => tr!("request the lock").to_owned(),
            PeerMessage::Grant(epoch, _) => tr!("lock granted with token {epoch}"),
            PeerMessage::Deny(holder, _) => {
                tr!("denied: {holder} holds the lock", holder = text::server(holder.0))
            }
            PeerMessage::Recall(_) => tr!("release the lock").to_owned(),
            PeerMessage::Return(epoch) => tr!("lock with token {epoch} released"),
            PeerMessage::Load(epoch) => tr!("read all, with token {epoch}"),
            PeerMessage::Loaded(..) => tr!("all stored values").to_owned(),
            PeerMessage::Act(epoch, _, Some((key, value))) => {
                tr!("write {value}, with token {epoch}", value = text::register(*key, *value))
            }
            PeerMessage::Act(epoch, ..) => tr!("is token {epoch} still the highest?"),
            PeerMessage::Done(..) => tr!("done").to_owned(),
            PeerMessage::Fenced(_, highest) => tr!("refused: already saw token {highest}"),
            PeerMessage::Forward(_, op) => text::forwarded(*op),
            PeerMessage::Outcome(_, outcome) => text::outcome(*outcome),
        }
    }
}
