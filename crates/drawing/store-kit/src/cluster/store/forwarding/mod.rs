//! `ObservableStore` for an enum that `one_of!` has declared, so that a diagram can offer a choice
//! of store. The macros expand in the diagram's crate, and import their names from this module.
//!
//! Every method forwards to the selected store. It names the trait, because a store may have an
//! inherent method of the same name. All values in a run have the same variant, so the wildcard
//! arms, which match a mix of variants, only return a neutral result.

mod sketch;

pub use super::{
    Design, InvariantInfo, LogView, MessageKind, ObservableStore, ServerData, ServerView, Servers,
    Write,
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

            /// Evaluates a call on the content of a variant. `S` is the store of that variant.
            macro_rules! select {
                ($wrapper:ident($value:ident) => $call:expr) => {
                    match $value {
                        $($wrapper::$variant($value) => {
                            type S = $store;
                            $call
                        })+
                    }
                };
            }

            impl Traced for $name {
                fn trace_message(message: &StoreMsg) -> String {
                    select!(StoreMsg(message) => <S as Traced>::trace_message(message))
                }

                fn trace_note(node: NodeId, note: &StoreNote) -> Option<String> {
                    select!(StoreNote(note) => <S as Traced>::trace_note(node, note))
                }
            }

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

                fn design(&self) -> Design {
                    match self {
                        $(Self::$variant(store) => ObservableStore::design(store),)+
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

                #[allow(unreachable_code, reason = "a store without timers has the timer `!`")]
                fn election_timer(&self) -> Option<(StoreTimer, Time)> {
                    match self {
                        $(Self::$variant(store) => {
                            let (timer, longest) = ObservableStore::election_timer(store)?;
                            Some((StoreTimer::$variant(timer), longest))
                        })+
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
                    select!(StoreState(state) => <S as ObservableStore>::sibling_values(state))
                }

                fn describe_state(state: &StoreState) -> String {
                    select!(StoreState(state) => <S as ObservableStore>::describe_state(state))
                }

                fn server_view(state: &StoreState) -> ServerView {
                    select!(StoreState(state) => <S as ObservableStore>::server_view(state))
                }

                fn evidence(node: NodeId, note: &StoreNote) -> Option<Event> {
                    select!(StoreNote(note) => <S as ObservableStore>::evidence(node, note))
                }

                fn siblings(note: &StoreNote) -> Option<(OpId, [Value; 4])> {
                    select!(StoreNote(note) => <S as ObservableStore>::siblings(note))
                }

                fn event_kind(note: &StoreNote) -> Option<StoreEvent> {
                    select!(StoreNote(note) => <S as ObservableStore>::event_kind(note))
                }

                fn fact(note: &StoreNote) -> Option<Fact> {
                    select!(StoreNote(note) => <S as ObservableStore>::fact(note))
                }

                fn appends_write(message: &StoreMsg) -> bool {
                    select!(StoreMsg(message) => <S as ObservableStore>::appends_write(message))
                }

                fn message_kind(message: &StoreMsg) -> MessageKind {
                    select!(StoreMsg(message) => <S as ObservableStore>::message_kind(message))
                }

                fn operation(message: &StoreMsg) -> Option<OpId> {
                    select!(StoreMsg(message) => <S as ObservableStore>::operation(message))
                }

                fn relayed_operation(message: &StoreMsg) -> Option<OpId> {
                    select!(StoreMsg(message) => <S as ObservableStore>::relayed_operation(message))
                }

                fn message_label(message: &StoreMsg) -> String {
                    select!(StoreMsg(message) => <S as ObservableStore>::message_label(message))
                }

                fn describe_message(message: &StoreMsg) -> String {
                    select!(StoreMsg(message) => <S as ObservableStore>::describe_message(message))
                }
            }
        };
    };
}
