//! `ObservableStore` for an enum that `one_of!` has declared, so that a diagram can offer a choice
//! of store. The macros expand in the diagram's crate, and import their names from this module.
//!
//! Every method forwards to the selected store. It names the trait, because a store may have an
//! inherent method of the same name. All values in a run have the same variant, so the wildcard
//! arms, which match a mix of variants, only return a neutral result.

mod sketch;
mod trace;

pub use super::{
    InvariantInfo, LogView, MessageKind, ObservableStore, ServerData, ServerView, Servers, Write,
};
pub use crate::cluster::record::{InvariantViolation, StoreEvent};
pub use crate::cluster::sketch::nodes::NodeState;
pub use crate::cluster::sketch::payload::{Kind, Payload, Payloads};
pub use crate::cluster::sketch::stores::SketchedStore;
pub use consistency::analysis::evidence::Event;
pub use machine::{NodeId, Time};
pub use protocols::store::client::{Key, OpId, Value};
pub use {crate::cluster::trace::Traced, figure::Fact};

/// Narrows a [`Servers`] function to the state inside the given variant.
#[doc(hidden)]
#[macro_export]
macro_rules! unwrap_servers {
    ($variant:ident, $servers:expr) => {
        &|node| match $servers(node) {
            Some(StoreState::$variant(state)) => Some(state),
            _ => None,
        }
    };
}

/// Implements `ObservableStore` and `Traced` for an enum of stores. List it after `with` in
/// `one_of!`.
#[macro_export]
macro_rules! forward_observable_store {
    ($name:ident { $($variant:ident($store:ty),)+ }) => {
        const _: () = {
            use $crate::cluster::forwarding::*;

            #[derive(Clone)]
            pub enum Ghost { $($variant(<$store as ObservableStore>::Ghost)),+ }

            #[derive(Clone)]
            pub enum Goal { $($variant(<$store as ObservableStore>::Goal)),+ }

            $crate::forward_traced!($name { $($variant($store),)+ });

            impl Payloads for $name {
                fn payload(&self, from: NodeId, to: NodeId, message: &StoreMsg) -> Payload {
                    match (self, message) {
                        $((Self::$variant(store), StoreMsg::$variant(message)) => {
                            Payloads::payload(store, from, to, message)
                        })+
                        _ => Kind::Gossip.routine(),
                    }
                }
            }

            impl ObservableStore for $name {
                type Ghost = Ghost;
                type Goal = Goal;

                fn invariants(&self) -> &'static [InvariantInfo] {
                    match self {
                        $(Self::$variant(store) => ObservableStore::invariants(store),)+
                    }
                }

                fn ghost(&self) -> Ghost {
                    match self {
                        $(Self::$variant(store) => Ghost::$variant(ObservableStore::ghost(store)),)+
                    }
                }

                fn check_invariants(
                    &self,
                    ghost: &mut Ghost,
                    servers: &Servers<'_, Self>,
                    node: NodeId,
                ) -> Vec<InvariantViolation> {
                    match (self, ghost) {
                        $((Self::$variant(store), Ghost::$variant(ghost)) => {
                            let servers = $crate::unwrap_servers!($variant, servers);
                            ObservableStore::check_invariants(store, ghost, servers, node)
                        })+
                        _ => Vec::new(),
                    }
                }

                fn convergence_goal(&self, servers: &Servers<'_, Self>) -> Goal {
                    match self {
                        $(Self::$variant(store) => {
                            let servers = $crate::unwrap_servers!($variant, servers);
                            Goal::$variant(ObservableStore::convergence_goal(store, servers))
                        })+
                    }
                }

                fn has_converged(&self, goal: &Goal, servers: &Servers<'_, Self>) -> bool {
                    match (self, goal) {
                        $((Self::$variant(store), Goal::$variant(goal)) => {
                            let servers = $crate::unwrap_servers!($variant, servers);
                            ObservableStore::has_converged(store, goal, servers)
                        })+
                        _ => false,
                    }
                }

                fn holds_write(ghost: &Ghost, data: ServerData<'_, Self>, write: Write) -> bool {
                    match (ghost, data) {
                        $((Ghost::$variant(ghost), ServerData::Up(StoreState::$variant(state))) => {
                            let data = ServerData::Up(state);
                            <$store as ObservableStore>::holds_write(ghost, data, write)
                        }
                        (Ghost::$variant(ghost), ServerData::Down(StoreDisk::$variant(disk))) => {
                            let data = ServerData::Down(disk);
                            <$store as ObservableStore>::holds_write(ghost, data, write)
                        })+
                        _ => false,
                    }
                }

                fn has_leaders(&self) -> bool {
                    match self {
                        $(Self::$variant(store) => ObservableStore::has_leaders(store),)+
                    }
                }

                fn leader(&self, servers: &Servers<'_, Self>) -> Option<NodeId> {
                    match self {
                        $(Self::$variant(store) => {
                            let servers = $crate::unwrap_servers!($variant, servers);
                            ObservableStore::leader(store, servers)
                        })+
                    }
                }

                fn discards_concurrent_writes(&self) -> bool {
                    match self {
                        $(Self::$variant(store) => {
                            ObservableStore::discards_concurrent_writes(store)
                        })+
                    }
                }

                fn exclusive_owners(&self) -> Option<machine::NodeSet> {
                    match self {
                        $(Self::$variant(store) => ObservableStore::exclusive_owners(store),)+
                    }
                }

                fn controller(&self) -> Option<machine::NodeId> {
                    match self {
                        $(Self::$variant(store) => ObservableStore::controller(store),)+
                    }
                }

                fn has_key_owners(&self) -> bool {
                    match self {
                        $(Self::$variant(store) => ObservableStore::has_key_owners(store),)+
                    }
                }

                fn has_forger(&self) -> bool {
                    match self {
                        $(Self::$variant(store) => ObservableStore::has_forger(store),)+
                    }
                }

                #[allow(unreachable_code, reason = "a store without timers has the timer `!`")]
                fn election_timer(&self) -> Option<(StoreTimer, Time)> {
                    match self {
                        $(Self::$variant(store) => {
                            let (timer, longest) = ObservableStore::election_timer(store)?;
                            Some((StoreTimer::$variant(timer), longest))
                        })+
                    }
                }

                fn has_logs(&self) -> bool {
                    match self {
                        $(Self::$variant(store) => ObservableStore::has_logs(store),)+
                    }
                }

                fn stored_log(disk: &StoreDisk) -> Option<LogView> {
                    match disk {
                        $(StoreDisk::$variant(disk) => {
                            <$store as ObservableStore>::stored_log(disk)
                        })+
                        StoreDisk::Empty => None,
                    }
                }

                fn log_view(&self, state: &StoreState) -> Option<LogView> {
                    match (self, state) {
                        $((Self::$variant(store), StoreState::$variant(state)) => {
                            ObservableStore::log_view(store, state)
                        })+
                        _ => None,
                    }
                }

                fn sibling_values(state: &StoreState) -> Vec<Value> {
                    match state {
                        $(StoreState::$variant(state) => {
                            <$store as ObservableStore>::sibling_values(state)
                        })+
                    }
                }

                fn describe_state(state: &StoreState) -> String {
                    match state {
                        $(StoreState::$variant(state) => {
                            <$store as ObservableStore>::describe_state(state)
                        })+
                    }
                }

                fn server_view(state: &StoreState) -> ServerView {
                    match state {
                        $(StoreState::$variant(state) => {
                            <$store as ObservableStore>::server_view(state)
                        })+
                    }
                }

                fn evidence(node: NodeId, note: &StoreNote) -> Option<Event> {
                    match note {
                        $(StoreNote::$variant(note) => {
                            <$store as ObservableStore>::evidence(node, note)
                        })+
                    }
                }

                fn siblings(note: &StoreNote) -> Option<(OpId, [Value; 4])> {
                    match note {
                        $(StoreNote::$variant(note) => {
                            <$store as ObservableStore>::siblings(note)
                        })+
                    }
                }

                fn event_kind(note: &StoreNote) -> Option<StoreEvent> {
                    match note {
                        $(StoreNote::$variant(note) => {
                            <$store as ObservableStore>::event_kind(note)
                        })+
                    }
                }

                fn fact(note: &StoreNote) -> Option<Fact> {
                    match note {
                        $(StoreNote::$variant(note) => {
                            <$store as ObservableStore>::fact(note)
                        })+
                    }
                }

                fn appends_write(message: &StoreMsg) -> bool {
                    match message {
                        $(StoreMsg::$variant(message) => {
                            <$store as ObservableStore>::appends_write(message)
                        })+
                    }
                }

                fn message_kind(message: &StoreMsg) -> MessageKind {
                    match message {
                        $(StoreMsg::$variant(message) => {
                            <$store as ObservableStore>::message_kind(message)
                        })+
                    }
                }

                fn operation(message: &StoreMsg) -> Option<OpId> {
                    match message {
                        $(StoreMsg::$variant(message) => {
                            <$store as ObservableStore>::operation(message)
                        })+
                    }
                }

                fn relayed_operation(message: &StoreMsg) -> Option<OpId> {
                    match message {
                        $(StoreMsg::$variant(message) => {
                            <$store as ObservableStore>::relayed_operation(message)
                        })+
                    }
                }

                fn message_label(message: &StoreMsg) -> String {
                    match message {
                        $(StoreMsg::$variant(message) => {
                            <$store as ObservableStore>::message_label(message)
                        })+
                    }
                }

                fn describe_message(message: &StoreMsg) -> String {
                    match message {
                        $(StoreMsg::$variant(message) => {
                            <$store as ObservableStore>::describe_message(message)
                        })+
                    }
                }
            }
        };
    };
}
