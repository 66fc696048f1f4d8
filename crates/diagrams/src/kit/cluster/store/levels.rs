//! `ObservableStore` for the Raft-based store with selectable consistency levels.

use super::{Broken, Face, Kept, Kind, Rule, Servers, Watched, What, Write};
use crate::kit::cluster::words;
use check::analysis::evidence::{self, Act, Event};
use machine::NodeId;
use protocols::store::client::{OpId, Outcome};
use protocols::store::levels::{Levels, Peer, State};
use protocols::store::raft::LeaseNote;
use protocols::store::raft::{self, Note, Raft};

/// Raft's part of the servers.
macro_rules! raft {
    ($servers:expr) => {
        &|at| $servers(at).map(State::raft)
    };
}

impl Watched for Levels {
    type Ghost = <Raft as Watched>::Ghost;
    type Goal = <Raft as Watched>::Goal;

    fn rules(&self) -> &'static [Rule] {
        self.raft.rules()
    }

    fn ghost(&self) -> Self::Ghost {
        self.raft.ghost()
    }

    fn observe(
        &self,
        ghost: &mut Self::Ghost,
        servers: &Servers<'_, Self>,
        node: NodeId,
    ) -> Vec<Broken> {
        self.raft.observe(ghost, raft!(servers), node)
    }

    fn goal(&self, servers: &Servers<'_, Self>) -> raft::Index {
        self.raft.goal(raft!(servers))
    }

    fn reached(&self, goal: &raft::Index, servers: &Servers<'_, Self>) -> bool {
        self.raft.reached(goal, raft!(servers))
    }

    fn holds(ghost: &Self::Ghost, kept: Kept<'_, Self>, write: Write) -> bool {
        match kept {
            Kept::Up(state) => Raft::holds(ghost, Kept::Up(state.raft()), write),
            Kept::Down(disk) => Raft::holds(ghost, Kept::Down(disk.raft()), write),
        }
    }

    fn has_leaders(&self) -> bool {
        true
    }

    fn leader(&self, servers: &Servers<'_, Self>) -> Option<NodeId> {
        self.raft.leader(raft!(servers))
    }

    fn face(state: &State) -> Face {
        Raft::face(state.raft())
    }

    fn evidence(node: NodeId, note: &Note) -> Option<Event> {
        let Note::Lease(note) = *note else { return Raft::evidence(node, note) };
        Some(match note {
            LeaseNote::Asked(term, needed) => Event::Asked(term, needed),
            LeaseNote::Promised(term) => Event::Promised(term, node),
            LeaseNote::Released => Event::Released(node),
            LeaseNote::Relies(term) => Event::Relies(term),
            LeaseNote::Renewed(term) => Event::Renewed(term),
            LeaseNote::Stops(term) => Event::Stops(term),
            LeaseNote::Read(term, id) => {
                let of = Some((id.client, id.number));
                Event::Acted(term, Act { kind: evidence::Kind::Read, of, shared: false })
            }
        })
    }

    fn tell(note: &Note) -> Option<What> {
        Raft::tell(note)
    }

    fn kind(peer: &Peer) -> Kind {
        match peer {
            Peer::Raft(message) => Raft::kind(message),
            Peer::Read(..) | Peer::HowFar(_) => Kind::Read,
            Peer::Outcome(..) | Peer::SoFar(..) => Kind::Answer,
        }
    }

    fn operation(peer: &Peer) -> Option<OpId> {
        match peer {
            Peer::Raft(message) => Raft::operation(message),
            Peer::Read(id, _) | Peer::Outcome(id, ..) => Some(*id),
            Peer::HowFar(_) | Peer::SoFar(..) => None,
        }
    }

    fn describe(peer: &Peer) -> String {
        match peer {
            Peer::Raft(message) => Raft::describe(message),
            Peer::Read(_, key) => format!("read {} for a client", words::key(*key)),
            Peer::Outcome(_, Outcome::Written, _) => "written".to_owned(),
            Peer::Outcome(_, outcome, _) => words::outcome(*outcome),
            Peer::HowFar(_) => "asks how far the log is".to_owned(),
            Peer::SoFar(_, index) => format!("committed up to #{index}"),
        }
    }
}
