//! `ObservableStore` for a graph of services. The views show the first store, but all stores are
//! checked. Each store is a [`Levels`]: Raft with a consistency level for reads. Most methods
//! delegate to it. This file adds two invariants: no write is executed twice, and every call
//! reaches its store with the client's identity.
//!
//! A store identifies a write by an *idempotency key*, which has the type `OpId`. One operation has
//! up to `KEYS` of them: the client's own, and those that gateways generate. `operation_id` maps a
//! key back to its operation. A client's keys are numbered in the order of its operations, so the
//! keys of one operation are consecutive.

mod trace;

use super::{
    Design, InvariantInfo, InvariantViolation, LogView, MessageKind, Notice, ObservableStore,
    ServerData, ServerView, Servers, StoreEvent, Write,
};
use crate::cluster::sketch::payload::Payloads;
use crate::cluster::text;
use figure::CueKind;
use i18n::tr;
use machine::NodeId;
use protocols::store::client::{Op, OpId};
use protocols::store::levels::Levels;
use protocols::store::raft::{self, Index};
use protocols::store::services::{
    KEYS, Note, PeerMessage, STORES_MAX, Services, State, idempotency_key, operation_id,
};

/// Narrows a [`Servers`] function to each server's state for the store with this index.
macro_rules! store {
    ($servers:expr, $index:expr) => {
        &|node| $servers(node).map(|state| state.store($index))
    };
}

/// The history variables of one store.
#[derive(Clone, Default)]
pub struct Ghost {
    raft: <Levels as ObservableStore>::Ghost,
    /// The index up to which the committed log has been read.
    scanned_until: Index,
    /// The number of the highest idempotency key that was executed, by client, or 0 if none was.
    last_executed_by_client: Vec<u32>,
}

impl Ghost {
    /// Reads the newly committed entries. Returns a write that was executed again under another
    /// idempotency key, if there is one.
    fn find_duplicate_write(&mut self, raft: &raft::State) -> Option<Op> {
        let mut repeated = None;
        while self.scanned_until < raft.commit_index() {
            self.scanned_until += 1;
            let Some(write) = raft.log().entry(self.scanned_until).and_then(|it| it.command) else {
                continue;
            };
            let client = write.id.client.index();
            self.last_executed_by_client
                .resize(self.last_executed_by_client.len().max(client + 1), 0);
            let last_executed = OpId { number: self.last_executed_by_client[client], ..write.id };
            // Raft executes a write only if its idempotency key exceeds all that it has executed
            // for this client. A retry under a higher one therefore passes as a new write.
            let is_executed = last_executed < write.id;
            if is_executed && operation_id(last_executed) == operation_id(write.id) {
                let register = write.key;
                repeated = Some(Op::Write(register, write.value));
            }
            self.last_executed_by_client[client] = last_executed.number.max(write.id.number);
        }
        repeated
    }
}

impl Payloads for Services {}

impl ObservableStore for Services {
    type Ghost = [Ghost; STORES_MAX];
    type Goal = [Index; STORES_MAX];

    fn invariants(&self) -> &'static [InvariantInfo] {
        self.stores[0].invariants()
    }

    fn ghost(&self) -> Self::Ghost {
        Default::default()
    }

    fn check_invariants(
        &self,
        ghost: &mut Self::Ghost,
        servers: &Servers<'_, Self>,
        node: NodeId,
    ) -> Vec<InvariantViolation> {
        let mut violations = Vec::new();
        let state = servers(node);
        for (index, store) in self.stores.iter().enumerate() {
            let ghost = &mut ghost[index];
            violations.append(&mut store.check_invariants(
                &mut ghost.raft,
                store!(servers, index),
                node,
            ));
            if let Some(op) =
                state.and_then(|state| ghost.find_duplicate_write(state.store(index).raft()))
            {
                violations.push(InvariantViolation {
                    id: "idempotence",
                    why: tr!("{request} was executed twice", request = text::op(op)),
                });
            }
        }
        let op_without_identity = state.and_then(State::anonymous);
        if op_without_identity.is_some() {
            violations.push(InvariantViolation {
                id: "auth",
                why: tr!("a store received a call without the client's identity").to_owned(),
            });
        }
        violations
    }

    fn convergence_goal(&self, servers: &Servers<'_, Self>) -> Self::Goal {
        std::array::from_fn(|index| {
            self.stores.get(index).map_or(0, |store| store.convergence_goal(store!(servers, index)))
        })
    }

    fn has_converged(&self, goal: &Self::Goal, servers: &Servers<'_, Self>) -> bool {
        self.stores
            .iter()
            .enumerate()
            .all(|(index, store)| store.has_converged(&goal[index], store!(servers, index)))
    }

    fn holds_write(_: &Self::Ghost, data: ServerData<'_, Self>, (op, ..): Write) -> bool {
        // Most writes have the first idempotency key, so all stores are searched for it first.
        (0..KEYS).map(|index| idempotency_key(op, index)).any(|command_id| match data {
            ServerData::Up(state) => {
                state.stores().any(|store| store.raft().disk().contains_command(command_id))
            }
            ServerData::Down(disks) => {
                disks.iter().any(|(disk, _)| disk.raft().contains_command(command_id))
            }
        })
    }

    fn design(&self) -> Design {
        self.stores[0].design()
    }

    fn leader(&self, servers: &Servers<'_, Self>) -> Option<NodeId> {
        self.stores[0].leader(store!(servers, 0))
    }

    fn stored_log(disk: &Self::Disk) -> Option<LogView> {
        disk.first().and_then(|(disk, _)| Levels::stored_log(disk))
    }

    fn log_view(&self, state: &Self::State) -> Option<LogView> {
        self.stores[0].log_view(state.store(0))
    }

    fn server_view(state: &State) -> ServerView {
        Levels::server_view(state.store(0))
    }

    fn event_kind(note: &Note) -> Option<StoreEvent> {
        let notice =
            |kind, index: &u8, wording| Notice::new(kind, [u32::from(*index) + 1, 0], wording);
        Some(match note {
            Note::Store(0, note) => return Levels::event_kind(note),
            Note::Store(..) => return None,
            Note::Hit(index) => {
                StoreEvent::Routine(notice(CueKind::CacheHit, index, |name, [number, _]| {
                    tr!("{name} answers from cache {number}")
                }))
            }
            Note::Failed(index) => {
                StoreEvent::Routine(notice(CueKind::ServiceError, index, |name, [number, _]| {
                    tr!("{name} receives an error from service {number}")
                }))
            }
            Note::Degraded(index) => {
                StoreEvent::Notable(notice(CueKind::CacheFallback, index, |name, [number, _]| {
                    tr!("{name} answers from cache {number}: degraded, may be stale")
                }))
            }
        })
    }

    fn fact(note: &Note) -> Option<figure::Fact> {
        let Note::Store(0, note) = note else { return None };
        Levels::fact(note)
    }

    fn message_kind(message: &PeerMessage) -> MessageKind {
        Levels::message_kind(&message.msg)
    }

    fn operation(message: &PeerMessage) -> Option<OpId> {
        Levels::operation(&message.msg).map(operation_id)
    }

    fn message_label(message: &PeerMessage) -> String {
        Levels::message_label(&message.msg)
    }

    fn describe_message(message: &PeerMessage) -> String {
        let description = Levels::describe_message(&message.msg);
        match message.store {
            0 => description,
            1 => tr!("{description} (second store)"),
            _ => tr!("{description} (third store)"),
        }
    }
}
