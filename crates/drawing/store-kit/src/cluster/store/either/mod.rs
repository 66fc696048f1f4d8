//! `ObservableStore` for the enums of several stores, so that a diagram can offer a choice of
//! store.
//!
//! Every method forwards to the chosen store. The same enum wraps that store's states, messages and
//! other associated types. All values in a run have the same variant, so the wildcard arms, which
//! match a mix of variants, only return a neutral result.

mod sketch;
#[cfg(feature = "stepping")]
mod trace;

use super::{
    EventKind, InvariantInfo, InvariantViolation, LogView, MessageKind, ObservableStore,
    ServerData, ServerView, Servers, Write,
};
use consistency::analysis::evidence::Event;
use machine::{NodeId, Time};
use protocols::store::any::{Either, OneOfFive, OneOfFour, OneOfSix, OneOfThree};
use protocols::store::client::{OpId, Value};

/// Narrows a [`Servers`] function to the state inside the given variant.
macro_rules! unwrap_servers {
    ($wrapper:ident, $variant:ident, $servers:expr) => {
        &|node| match $servers(node) {
            Some($wrapper::$variant(state)) => Some(state),
            _ => None,
        }
    };
}

/// Implements the trait for an enum, given its type parameters and each variant's store type.
macro_rules! impl_observable_store {
    ($wrapper:ident<$($param:ident),+>; $($variant:ident $store_type:ident),+) => {
        impl<$($param: ObservableStore),+> ObservableStore for $wrapper<$($param),+> {
            type Ghost = $wrapper<$($param::Ghost),+>;
            type Goal = $wrapper<$($param::Goal),+>;

            fn invariants(&self) -> &'static [InvariantInfo] {
                match self {
                    $(Self::$variant(store) => store.invariants(),)+
                }
            }

            fn ghost(&self) -> Self::Ghost {
                match self {
                    $(Self::$variant(store) => $wrapper::$variant(store.ghost()),)+
                }
            }

            fn check_invariants(
                &self,
                ghost: &mut Self::Ghost,
                servers: &Servers<'_, Self>,
                node: NodeId,
            ) -> Vec<InvariantViolation> {
                match (self, ghost) {
                    $((Self::$variant(store), $wrapper::$variant(ghost)) => {
                        let servers = unwrap_servers!($wrapper, $variant, servers);
                        store.check_invariants(ghost, servers, node)
                    })+
                    _ => Vec::new(),
                }
            }

            fn convergence_goal(&self, servers: &Servers<'_, Self>) -> Self::Goal {
                match self {
                    $(Self::$variant(store) => {
                        let servers = unwrap_servers!($wrapper, $variant, servers);
                        $wrapper::$variant(store.convergence_goal(servers))
                    })+
                }
            }

            fn has_converged(&self, goal: &Self::Goal, servers: &Servers<'_, Self>) -> bool {
                match (self, goal) {
                    $((Self::$variant(store), $wrapper::$variant(goal)) => {
                        store.has_converged(goal, unwrap_servers!($wrapper, $variant, servers))
                    })+
                    _ => false,
                }
            }

            fn holds_write(ghost: &Self::Ghost, data: ServerData<'_, Self>, write: Write) -> bool {
                match (ghost, data) {
                    $(($wrapper::$variant(ghost), ServerData::Up($wrapper::$variant(state))) => {
                        $store_type::holds_write(ghost, ServerData::Up(state), write)
                    }
                    ($wrapper::$variant(ghost), ServerData::Down($wrapper::$variant(disk))) => {
                        $store_type::holds_write(ghost, ServerData::Down(disk), write)
                    })+
                    _ => false,
                }
            }

            fn has_leaders(&self) -> bool {
                match self {
                    $(Self::$variant(store) => store.has_leaders(),)+
                }
            }

            fn leader(&self, servers: &Servers<'_, Self>) -> Option<NodeId> {
                match self {
                    $(Self::$variant(store) => {
                        store.leader(unwrap_servers!($wrapper, $variant, servers))
                    })+
                }
            }

            fn discards_concurrent_writes(&self) -> bool {
                match self {
                    $(Self::$variant(store) => store.discards_concurrent_writes(),)+
                }
            }

            fn has_key_owners(&self) -> bool {
                match self {
                    $(Self::$variant(store) => store.has_key_owners(),)+
                }
            }

            fn has_forger(&self) -> bool {
                match self {
                    $(Self::$variant(store) => store.has_forger(),)+
                }
            }

            fn election_timer(&self) -> Option<(Self::Timer, Time)> {
                match self {
                    $(Self::$variant(store) => {
                        let (timer, longest) = store.election_timer()?;
                        Some(($wrapper::$variant(timer), longest))
                    })+
                }
            }

            fn has_logs(&self) -> bool {
                match self {
                    $(Self::$variant(store) => store.has_logs(),)+
                }
            }

            fn stored_log(disk: &Self::Disk) -> Option<LogView> {
                match disk {
                    $($wrapper::$variant(disk) => $store_type::stored_log(disk),)+
                }
            }

            fn log_view(&self, state: &Self::State) -> Option<LogView> {
                match (self, state) {
                    $((Self::$variant(store), $wrapper::$variant(state)) => store.log_view(state),)+
                    _ => None,
                }
            }

            fn sibling_values(state: &Self::State) -> Vec<Value> {
                match state {
                    $($wrapper::$variant(state) => $store_type::sibling_values(state),)+
                }
            }

            fn describe_state(state: &Self::State) -> String {
                match state {
                    $($wrapper::$variant(state) => $store_type::describe_state(state),)+
                }
            }

            fn server_view(state: &Self::State) -> ServerView {
                match state {
                    $($wrapper::$variant(state) => $store_type::server_view(state),)+
                }
            }

            fn evidence(node: NodeId, note: &Self::Note) -> Option<Event> {
                match note {
                    $($wrapper::$variant(note) => $store_type::evidence(node, note),)+
                }
            }

            fn siblings(note: &Self::Note) -> Option<(OpId, [Value; 4])> {
                match note {
                    $($wrapper::$variant(note) => $store_type::siblings(note),)+
                }
            }

            fn event_kind(note: &Self::Note) -> Option<EventKind> {
                match note {
                    $($wrapper::$variant(note) => $store_type::event_kind(note),)+
                }
            }

            #[cfg(feature = "stepping")]
            fn fact(note: &Self::Note) -> Option<figure::Fact> {
                match note {
                    $($wrapper::$variant(note) => $store_type::fact(note),)+
                }
            }

            fn appends_write(message: &Self::Peer) -> bool {
                match message {
                    $($wrapper::$variant(message) => $store_type::appends_write(message),)+
                }
            }

            fn message_kind(message: &Self::Peer) -> MessageKind {
                match message {
                    $($wrapper::$variant(message) => $store_type::message_kind(message),)+
                }
            }

            fn operation(message: &Self::Peer) -> Option<OpId> {
                match message {
                    $($wrapper::$variant(message) => $store_type::operation(message),)+
                }
            }

            fn relayed_operation(message: &Self::Peer) -> Option<OpId> {
                match message {
                    $($wrapper::$variant(message) => $store_type::relayed_operation(message),)+
                }
            }

            fn message_label(message: &Self::Peer) -> String {
                match message {
                    $($wrapper::$variant(message) => $store_type::message_label(message),)+
                }
            }

            fn describe_message(message: &Self::Peer) -> String {
                match message {
                    $($wrapper::$variant(message) => $store_type::describe_message(message),)+
                }
            }
        }
    };
}

impl_observable_store!(Either<L, R>; Left L, Right R);
impl_observable_store!(OneOfThree<A, B, C>; First A, Second B, Third C);
impl_observable_store!(OneOfFour<A, B, C, D>; First A, Second B, Third C, Fourth D);
impl_observable_store!(OneOfFive<A, B, C, D, E>; First A, Second B, Third C, Fourth D, Fifth E);
impl_observable_store!(OneOfSix<A, B, C, D, E, F>; First A, Second B, Third C, Fourth D, Fifth E, Sixth F);
