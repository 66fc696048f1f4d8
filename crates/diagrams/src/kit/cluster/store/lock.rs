//! `ObservableStore` for replicas that serve requests under a leased lock. The servers are the
//! replicas, the lock service and the storage.

use super::{Broken, Face, Kept, Kind, Role, Servers, Watched, What, Write};
use crate::kit::cluster::words;
use check::analysis::evidence::{self, Event};
use machine::{NodeId, NodeSet};
use protocols::store::client::{Op, OpId, Outcome};
use protocols::store::lock::{Act, Disk, Lock, Note, Peer, State};

/// An act, as its judge wants it.
fn judged(act: Act) -> (evidence::Kind, Option<OpId>) {
    match act {
        Act::Load => (evidence::Kind::Load, None),
        Act::Read(id) => (evidence::Kind::Read, Some(id)),
        Act::Write(id) => (evidence::Kind::Write, Some(id)),
    }
}

impl Watched for Lock {
    type Ghost = ();
    type Goal = ();

    fn ghost(&self) {}

    fn observe(&self, (): &mut (), _: &Servers<'_, Self>, _: NodeId) -> Vec<Broken> {
        Vec::new()
    }

    fn goal(&self, _: &Servers<'_, Self>) {}

    /// Always returns true, because the single storage server has no replica to catch up with.
    fn reached(&self, (): &(), _: &Servers<'_, Self>) -> bool {
        true
    }

    /// Returns true if the storage has executed the write, even if it was overwritten later.
    fn holds((): &(), kept: Kept<'_, Self>, (id, ..): Write) -> bool {
        match kept {
            Kept::Up(State::Storage(storage)) | Kept::Down(Disk::Storage(storage)) => {
                storage.has_done(id)
            }
            _ => false,
        }
    }

    fn leader(&self, servers: &Servers<'_, Self>) -> Option<NodeId> {
        let service = servers(self.service());
        let holder = service.and_then(|state| match state {
            State::Service(service) => service.holder(),
            _ => None,
        });
        holder.or_else(|| {
            let mut replicas = NodeSet::first(self.replicas.into()).iter();
            replicas
                .find(|at| servers(*at).is_some_and(|state| Self::face(state).role == Role::Leader))
        })
    }

    fn face(state: &State) -> Face {
        match state {
            State::Replica(replica) => {
                let lease = replica.lease();
                let role = if lease.is_some() { Role::Leader } else { Role::Follower };
                let copy = replica.copy(0);
                let version =
                    lease.map_or_else(String::new, |lease| format!("token {}", lease.epoch));
                let value = copy.unwrap_or_default().value;
                let about = "the number of the lease by which it holds the lock";
                Face { role, holds: copy.is_some(), value, siblings: 1, version, about, apart: "" }
            }
            State::Service(_) => Face {
                version: "lock".to_owned(),
                about: "it hands out the lock, by leases",
                apart: "lock service",
                ..Face::default()
            },
            State::Storage(storage) => {
                let (value, version) = (storage.copy(0).value, "storage".to_owned());
                let about = "it refuses whoever comes with an older token";
                let apart = "storage";
                Face { role: Role::Peer, holds: true, value, siblings: 1, version, about, apart }
            }
        }
    }

    fn detail(state: &State) -> String {
        match state {
            State::Replica(replica) => replica.lease().map_or_else(
                || "It passes requests on to the holder of the lock.".to_owned(),
                |lease| format!("It takes the lock for its own, by token {}.", lease.epoch),
            ),
            State::Service(service) => service.holder().map_or_else(
                || "It has promised the lock to nobody.".to_owned(),
                |holder| {
                    format!("It has promised the lock to {holder}, with token {}.", service.epoch())
                },
            ),
            State::Storage(storage) => {
                format!("The highest token it has seen is {}.", storage.highest())
            }
        }
    }

    fn evidence(node: NodeId, note: &Note) -> Option<Event> {
        Some(match *note {
            Note::Granted(epoch, to) => Event::Granted(epoch, to, node),
            Note::Ended(epoch) => Event::Ended(epoch),
            Note::Returned(epoch) => Event::Returned(epoch),
            Note::Relies(epoch) => Event::Relies(epoch),
            Note::Stops(epoch) => Event::Stops(epoch),
            Note::Acted { epoch, act, alone } => {
                let (kind, of) = judged(act);
                let of = of.map(|id| (id.client, id.number));
                Event::Acted(epoch, evidence::Act { kind, of, shared: !alone })
            }
            Note::Fenced(epoch, _) => Event::Refused(epoch),
        })
    }

    fn tell(note: &Note) -> Option<What> {
        Some(What::Said(match note {
            Note::Ended(epoch) => format!("lets the lease of token {epoch} end"),
            Note::Returned(epoch) => format!("has the lock of token {epoch} back"),
            Note::Relies(epoch) => format!("has the lock, with token {epoch}"),
            Note::Stops(epoch) => format!("gives the lock up, with token {epoch}"),
            Note::Fenced(epoch, _) => format!("refuses token {epoch}: it has seen a higher one"),
            Note::Granted(..) | Note::Acted { .. } => return None,
        }))
    }

    fn kind(peer: &Peer) -> Kind {
        match peer {
            Peer::Ask(_) => Kind::Heartbeat,
            Peer::Grant(..) | Peer::Deny(..) | Peer::Return(_) => Kind::Vote,
            Peer::Recall(_) | Peer::Load(_) | Peer::Act(_, _, None) => Kind::Ask,
            Peer::Act(..) => Kind::Append,
            Peer::Loaded(..) | Peer::Done(..) | Peer::Fenced(..) => Kind::Ack,
            Peer::Forward(_, Op::Read(_)) => Kind::Read,
            Peer::Forward(..) => Kind::Write,
            Peer::Outcome(..) => Kind::Answer,
        }
    }

    fn operation(peer: &Peer) -> Option<OpId> {
        match peer {
            Peer::Act(_, id, _)
            | Peer::Done(id, _)
            | Peer::Fenced(id, _)
            | Peer::Forward(id, _)
            | Peer::Outcome(id, _) => Some(*id),
            _ => None,
        }
    }

    fn describe(peer: &Peer) -> String {
        match peer {
            Peer::Ask(_) => "asks for the lock".to_owned(),
            Peer::Grant(epoch, _) => format!("you have the lock, with token {epoch}"),
            Peer::Deny(holder, _) => format!("{holder} has the lock"),
            Peer::Recall(_) => "give the lock back".to_owned(),
            Peer::Return(epoch) => format!("gives back token {epoch}"),
            Peer::Load(epoch) => format!("read all, with token {epoch}"),
            Peer::Loaded(..) => "all that is stored".to_owned(),
            Peer::Act(epoch, _, Some((key, value))) => {
                format!("write {}, with token {epoch}", words::register(*key, *value))
            }
            Peer::Act(epoch, ..) => format!("is token {epoch} still the highest?"),
            Peer::Done(..) => "done".to_owned(),
            Peer::Fenced(_, highest) => format!("refused: token {highest} was here"),
            Peer::Forward(_, op) => format!("{} for a client", words::op(*op)),
            Peer::Outcome(_, Outcome::Written) => "written".to_owned(),
            Peer::Outcome(_, outcome) => words::outcome(*outcome),
        }
    }
}
