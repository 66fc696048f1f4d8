//! `ObservableStore` for a graph of services. The views show the first store, but all stores are
//! checked.

use super::{Broken, Face, Kept, Kind, Rule, Servers, Watched, What, Write};
use crate::kit::cluster::words;
use machine::NodeId;
use protocols::store::client::{Op, OpId};
use protocols::store::levels::Levels;
use protocols::store::raft::{self, Index};
use protocols::store::services::{KEYS, Note, Peer, STORES_MAX, Services, State, keyed, unkeyed};

/// One store's part of the servers.
macro_rules! store {
    ($servers:expr, $index:expr) => {
        &|at| $servers(at).map(|state| state.store($index))
    };
}

/// The history variables of one store.
#[derive(Clone, Default)]
pub struct Ghost {
    raft: <Levels as Watched>::Ghost,
    /// The index up to which the committed log has been read.
    read: Index,
    /// The last idempotency key that was executed, by client.
    executed: Vec<u32>,
}

impl Ghost {
    /// Reads newly committed entries; returns a write that was executed under a second key.
    fn repeated(&mut self, raft: &raft::State) -> Option<Op> {
        let mut repeated = None;
        while self.read < raft.commit_index() {
            self.read += 1;
            let Some(write) = raft.log().entry(self.read).and_then(|it| it.command) else {
                continue;
            };
            let client = write.id.client.index();
            self.executed.resize(self.executed.len().max(client + 1), 0);
            let last = OpId { number: self.executed[client], ..write.id };
            if last < write.id && unkeyed(last) == unkeyed(write.id) {
                repeated = Some(Op::Write(write.key, write.value));
            }
            self.executed[client] = last.number.max(write.id.number);
        }
        repeated
    }
}

impl Watched for Services {
    type Ghost = [Ghost; STORES_MAX];
    type Goal = [Index; STORES_MAX];

    fn rules(&self) -> &'static [Rule] {
        self.stores[0].rules()
    }

    fn ghost(&self) -> Self::Ghost {
        Default::default()
    }

    fn observe(
        &self,
        ghost: &mut Self::Ghost,
        servers: &Servers<'_, Self>,
        node: NodeId,
    ) -> Vec<Broken> {
        let (mut broken, state) = (Vec::new(), servers(node));
        for (index, store) in self.stores.iter().enumerate() {
            let ghost = &mut ghost[index];
            broken.append(&mut store.observe(&mut ghost.raft, store!(servers, index), node));
            if let Some(op) = state.and_then(|state| ghost.repeated(state.store(index).raft())) {
                broken
                    .push(Broken { id: "idempotence", why: words::op(op) + " was executed twice" });
            }
        }
        if state.and_then(State::anonymous).is_some() {
            broken
                .push(Broken { id: "auth", why: "a store got a call without identity".to_owned() });
        }
        broken
    }

    fn goal(&self, servers: &Servers<'_, Self>) -> Self::Goal {
        std::array::from_fn(|at| self.stores.get(at).map_or(0, |it| it.goal(store!(servers, at))))
    }

    fn reached(&self, goal: &Self::Goal, servers: &Servers<'_, Self>) -> bool {
        self.stores.iter().enumerate().all(|(at, it)| it.reached(&goal[at], store!(servers, at)))
    }

    fn holds(_: &Self::Ghost, kept: Kept<'_, Self>, (id, ..): Write) -> bool {
        // Most writes have the first idempotency key, so every store is searched for that key first.
        (0..KEYS).map(|key| keyed(id, key)).any(|id| match kept {
            Kept::Up(state) => state.stores().any(|store| store.raft().disk().holds(id)),
            Kept::Down(disks) => disks.iter().any(|(disk, _)| disk.raft().holds(id)),
        })
    }

    fn has_leaders(&self) -> bool {
        true
    }

    fn leader(&self, servers: &Servers<'_, Self>) -> Option<NodeId> {
        self.stores[0].leader(store!(servers, 0))
    }

    fn face(state: &State) -> Face {
        Levels::face(state.store(0))
    }

    fn tell(note: &Note) -> Option<What> {
        Some(match note {
            Note::Store(0, note) => return Levels::tell(note),
            Note::Store(..) => return None,
            Note::Hit(at) => What::Tended(format!("answers from cache {}", at + 1)),
            Note::Failed(at) => What::Tended(format!("gets an error from service {}", at + 1)),
            Note::Degraded(at) => {
                What::Said(format!("answers from cache {}: degraded, may be stale", at + 1))
            }
        })
    }

    fn kind(peer: &Peer) -> Kind {
        Levels::kind(&peer.msg)
    }

    fn operation(peer: &Peer) -> Option<OpId> {
        Levels::operation(&peer.msg).map(unkeyed)
    }

    fn describe(peer: &Peer) -> String {
        Levels::describe(&peer.msg)
            + ["", " (second store)", " (third store)"][usize::from(peer.store)]
    }
}
