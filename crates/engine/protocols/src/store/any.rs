//! Enums that select one of several stores at run time, so that a program needs only one
//! instantiation of the simulator for all of them.
//!
//! The same enum wraps the stores and their associated types. For example, `Either<Raft, Dynamo>`
//! is a [`Server`] whose state is `Either<Raft::State, Dynamo::State>`. It unwraps each event and
//! passes it to the selected store, and an adapter wraps that store's effects again. All servers
//! run the same store, so the variants of a server, its state and its events always match.
//!
//! Rust has no variadic generics, so a macro declares one enum for each number of stores.

use crate::store::client::{OpId, Outcome, Server, ServerEffects, ServerEvent, Session};
use crate::store::dynamo::Dynamo;
use crate::store::raft::Raft;
use crate::store::reason::{Obstacle, Reason};
use machine::{ClockReading, ElectionTimer, NodeId, Time};
use std::hash::{Hash, Hasher};
use std::ops::RangeInclusive;

/// Raft or Dynamo.
pub type Store = Either<Raft, Dynamo>;

/// Declares an enum of stores, and implements [`Server`] for it. See the end of the file for uses.
///
/// - `stores` lists all type parameters as one token tree. Each variant's adapter needs the whole
///   list, and a macro cannot repeat `$store` inside a repetition over `$store`.
/// - `sessions` is a tuple, or a tuple struct, of the stores' session tokens.
/// - `default` is the variant of an empty disk.
/// - `session` is the position of the store's token in the tuple of session tokens.
/// - `adapter` names the struct that `effects_adapter!` declares for the store.
macro_rules! one_of {
    (
        $(#[$doc:meta])*
        enum $name:ident {
            $($variant:ident($store:ident) {
                session: $session_index:tt, adapter: $adapter:ident
            },)+
        }
        stores: $all_stores:tt,
        sessions: $sessions:ty,
        default: $default_variant:ident($default_store:ident),
    ) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum $name<$($store),+> {
            $(
                /// The value for one of the stores.
                $variant($store),
            )+
        }

        /// Hashes only the inner value, so that wrapping a store does not change the hash of a run.
        impl<$($store: Hash),+> Hash for $name<$($store),+> {
            fn hash<H: Hasher>(&self, hasher: &mut H) {
                match self {
                    $(Self::$variant(inner) => inner.hash(hasher),)+
                }
            }
        }

        /// Uses the first variant, because an empty disk does not identify its store.
        impl<$($store),+> Default for $name<$($store),+> where $default_store: Default {
            fn default() -> Self {
                Self::$default_variant($default_store::default())
            }
        }

        /// Keeps a separate session for each store.
        impl<$($store: Session),+> Session for ($($store),+) {
            fn merge(&mut self, other: Self) {
                $(self.$session_index.merge(other.$session_index);)+
            }
        }

        impl<$($store: Server),+> Server for $name<$($store),+> {
            type State = $name<$($store::State),+>;
            type Disk = $name<$($store::Disk),+>;
            type Peer = $name<$($store::Peer),+>;
            type Timer = $name<$($store::Timer),+>;
            type Note = $name<$($store::Note),+>;
            type Session = $sessions;

            const READS_CLOCK: bool = $($store::READS_CLOCK)||+;

            fn route(&self, home: NodeId, id: OpId) -> NodeId {
                match self {
                    $(Self::$variant(store) => store.route(home, id),)+
                }
            }

            fn boot(
                &self,
                me: NodeId,
                disk: Self::Disk,
                out: &mut dyn ServerEffects<Self>,
            ) -> Self::State {
                match self {
                    $(Self::$variant(store) => {
                        let disk = match disk {
                            $name::$variant(disk) => disk,
                            // An empty disk has the default variant, whichever store runs.
                            _ => Default::default(),
                        };
                        $name::$variant(store.boot(me, disk, &mut $adapter(out)))
                    })+
                }
            }

            fn step(
                &self,
                me: NodeId,
                state: &mut Self::State,
                event: ServerEvent<Self>,
                out: &mut dyn ServerEffects<Self>,
            ) {
                match (self, state) {
                    $((Self::$variant(store), $name::$variant(state)) => {
                        let event = match event {
                            ServerEvent::Request(id, op, session) => {
                                ServerEvent::Request(id, op, session.$session_index)
                            }
                            ServerEvent::Peer(from, $name::$variant(peer)) => {
                                ServerEvent::Peer(from, peer)
                            }
                            ServerEvent::Timeout($name::$variant(timer)) => {
                                ServerEvent::Timeout(timer)
                            }
                            ServerEvent::Chosen(choice) => ServerEvent::Chosen(choice),
                            // All servers run the same store, so no other variant occurs.
                            _ => return,
                        };
                        store.step(me, state, event, &mut $adapter(out));
                    })+
                    // The state always has the variant of its store.
                    _ => {}
                }
            }

            fn accepts_command(&self, node: NodeId, code: u32) -> bool {
                match self {
                    $(Self::$variant(store) => store.accepts_command(node, code),)+
                }
            }

            fn handle_command(
                &self,
                state: &mut Self::State,
                code: u32,
                out: &mut dyn ServerEffects<Self>,
            ) {
                match (self, state) {
                    $((Self::$variant(store), $name::$variant(state)) => {
                        store.handle_command(state, code, &mut $adapter(out));
                    })+
                    _ => debug_assert!(false, "all servers must run the same store"),
                }
            }

            fn election_timer_of(&self, state: &Self::State) -> Option<ElectionTimer<Self::Timer>> {
                match (self, state) {
                    $((Self::$variant(store), $name::$variant(state)) => {
                        Some(store.election_timer_of(state)?.map($name::$variant))
                    })+
                    _ => None,
                }
            }

            fn serves_clients(&self, node: NodeId) -> bool {
                match self {
                    $(Self::$variant(store) => store.serves_clients(node),)+
                }
            }

            fn obstacle(&self, state: &Self::State, id: OpId) -> Option<Obstacle> {
                match (self, state) {
                    $((Self::$variant(store), $name::$variant(state)) => store.obstacle(state, id),)+
                    _ => None,
                }
            }

            fn crash(&self, state: Self::State) -> Self::Disk {
                match (self, state) {
                    $((Self::$variant(store), $name::$variant(state)) => {
                        $name::$variant(store.crash(state))
                    })+
                    // The state always has the variant of its store.
                    _ => $name::default(),
                }
            }
        }

        $(effects_adapter! {
            $adapter for $name::$variant($store), session: $session_index, stores: $all_stores
        })+
    };
}

/// Declares `$adapter`, which wraps the effects of `$store` in `$variant` and passes them on.
macro_rules! effects_adapter {
    (
        $adapter:ident for $name:ident::$variant:ident($store:ident),
        session: $session_index:tt,
        stores: [$($param:ident),+]
    ) => {
        struct $adapter<'a, $($param: Server),+>(&'a mut dyn ServerEffects<$name<$($param),+>>);

        impl<$($param: Server),+> ServerEffects<$store> for $adapter<'_, $($param),+> {
            fn clock(&self) -> ClockReading {
                self.0.clock()
            }

            fn send(&mut self, to: NodeId, peer: $store::Peer) {
                self.0.send(to, $name::$variant(peer));
            }

            fn respond(&mut self, id: OpId, outcome: Outcome, session: $store::Session) {
                let mut sessions = <$name<$($param),+> as Server>::Session::default();
                sessions.$session_index = session;
                self.0.respond(id, outcome, sessions);
            }

            fn set_timer(&mut self, timer: $store::Timer, after: RangeInclusive<Time>) {
                self.0.set_timer($name::$variant(timer), after);
            }

            fn cancel_timer(&mut self, timer: $store::Timer) {
                self.0.cancel_timer($name::$variant(timer));
            }

            fn choose(&mut self, of: u32) {
                self.0.choose(of);
            }

            fn note(&mut self, note: $store::Note) {
                self.0.note($name::$variant(note));
            }

            fn explain(&mut self, reason: Reason) {
                self.0.explain(reason);
            }
        }
    };
}

one_of! {
    /// One of two stores, or one of their states, messages or other associated types. All servers
    /// of a system run the same store.
    enum Either {
        Left(L) { session: 0, adapter: LeftEffects },
        Right(R) { session: 1, adapter: RightEffects },
    }
    stores: [L, R],
    sessions: (L::Session, R::Session),
    default: Left(L),
}

one_of! {
    /// One of three, like [`Either`].
    enum OneOfThree {
        First(A) { session: 0, adapter: FirstOfThree },
        Second(B) { session: 1, adapter: SecondOfThree },
        Third(C) { session: 2, adapter: ThirdOfThree },
    }
    stores: [A, B, C],
    sessions: (A::Session, B::Session, C::Session),
    default: First(A),
}

one_of! {
    /// One of four, like [`Either`].
    enum OneOfFour {
        First(A) { session: 0, adapter: FirstOfFour },
        Second(B) { session: 1, adapter: SecondOfFour },
        Third(C) { session: 2, adapter: ThirdOfFour },
        Fourth(D) { session: 3, adapter: FourthOfFour },
    }
    stores: [A, B, C, D],
    sessions: (A::Session, B::Session, C::Session, D::Session),
    default: First(A),
}

one_of! {
    /// One of five, like [`Either`].
    enum OneOfFive {
        First(A) { session: 0, adapter: FirstOfFive },
        Second(B) { session: 1, adapter: SecondOfFive },
        Third(C) { session: 2, adapter: ThirdOfFive },
        Fourth(D) { session: 3, adapter: FourthOfFive },
        Fifth(E) { session: 4, adapter: FifthOfFive },
    }
    stores: [A, B, C, D, E],
    sessions: (A::Session, B::Session, C::Session, D::Session, E::Session),
    default: First(A),
}

one_of! {
    /// One of six, like [`Either`]. A run of one of the first four stores has the same hash as with
    /// [`OneOfFour`].
    enum OneOfSix {
        First(A) { session: 0, adapter: FirstOfSix },
        Second(B) { session: 1, adapter: SecondOfSix },
        Third(C) { session: 2, adapter: ThirdOfSix },
        Fourth(D) { session: 3, adapter: FourthOfSix },
        Fifth(E) { session: 4, adapter: FifthOfSix },
        Sixth(F) { session: 5, adapter: SixthOfSix },
    }
    stores: [A, B, C, D, E, F],
    sessions: SixSessions<A::Session, B::Session, C::Session, D::Session, E::Session, F::Session>,
    default: First(A),
}

/// The session tokens of the stores in a [`OneOfSix`].
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct SixSessions<A, B, C, D, E, F>(pub A, pub B, pub C, pub D, pub E, pub F);

/// Leaves out the last two tokens while they are empty, because the hashes of released runs must
/// not change.
impl<A: Hash, B: Hash, C: Hash, D: Hash, E: Session, F: Session> Hash
    for SixSessions<A, B, C, D, E, F>
{
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (&self.0, &self.1, &self.2, &self.3).hash(hasher);
        if self.4 != E::default() || self.5 != F::default() {
            (&self.4, &self.5).hash(hasher);
        }
    }
}

impl<A: Session, B: Session, C: Session, D: Session, E: Session, F: Session> Session
    for SixSessions<A, B, C, D, E, F>
{
    fn merge(&mut self, other: Self) {
        self.0.merge(other.0);
        self.1.merge(other.1);
        self.2.merge(other.2);
        self.3.merge(other.3);
        self.4.merge(other.4);
        self.5.merge(other.5);
    }
}
