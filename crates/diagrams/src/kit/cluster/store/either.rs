//! `ObservableStore` for the enums of several stores, so that a diagram can offer a choice of
//! store.

use super::{Broken, Face, Kept, Kind, Rule, Servers, Watched, What, Write};
use check::analysis::evidence::Event;
use machine::{NodeId, Time};
use protocols::store::any::{Either, OneOfFive, OneOfThree};
use protocols::store::client::OpId;

/// The servers, all of which are of this side.
macro_rules! those {
    ($name:ident, $side:ident, $servers:expr) => {
        &|at| match $servers(at) {
            Some($name::$side(state)) => Some(state),
            _ => None,
        }
    };
}

macro_rules! watched {
    ($name:ident<$($of:ident),+>; $($side:ident $mine:ident),+) => {
        impl<$($of: Watched),+> Watched for $name<$($of),+> {
            type Ghost = $name<$($of::Ghost),+>;
            type Goal = $name<$($of::Goal),+>;

            fn rules(&self) -> &'static [Rule] {
                match self {
                    $(Self::$side(it) => it.rules(),)+
                }
            }

            fn ghost(&self) -> Self::Ghost {
                match self {
                    $(Self::$side(it) => $name::$side(it.ghost()),)+
                }
            }

            fn observe(
                &self,
                ghost: &mut Self::Ghost,
                servers: &Servers<'_, Self>,
                node: NodeId,
            ) -> Vec<Broken> {
                match (self, ghost) {
                    $((Self::$side(store), $name::$side(ghost)) => {
                        store.observe(ghost, those!($name, $side, servers), node)
                    })+
                    _ => Vec::new(),
                }
            }

            fn goal(&self, servers: &Servers<'_, Self>) -> Self::Goal {
                match self {
                    $(Self::$side(store) => {
                        $name::$side(store.goal(those!($name, $side, servers)))
                    })+
                }
            }

            fn reached(&self, goal: &Self::Goal, servers: &Servers<'_, Self>) -> bool {
                match (self, goal) {
                    $((Self::$side(store), $name::$side(goal)) => {
                        store.reached(goal, those!($name, $side, servers))
                    })+
                    _ => false,
                }
            }

            fn holds(ghost: &Self::Ghost, kept: Kept<'_, Self>, write: Write) -> bool {
                match (ghost, kept) {
                    $(($name::$side(ghost), Kept::Up($name::$side(state))) => {
                        $mine::holds(ghost, Kept::Up(state), write)
                    }
                    ($name::$side(ghost), Kept::Down($name::$side(disk))) => {
                        $mine::holds(ghost, Kept::Down(disk), write)
                    })+
                    _ => false,
                }
            }

            fn has_leaders(&self) -> bool {
                match self {
                    $(Self::$side(it) => it.has_leaders(),)+
                }
            }

            fn leader(&self, servers: &Servers<'_, Self>) -> Option<NodeId> {
                match self {
                    $(Self::$side(store) => store.leader(those!($name, $side, servers)),)+
                }
            }

            fn discards(&self) -> bool {
                match self {
                    $(Self::$side(it) => it.discards(),)+
                }
            }

            fn alarm(&self) -> Option<(Self::Timer, Time)> {
                match self {
                    $(Self::$side(store) => {
                        store.alarm().map(|(timer, most)| ($name::$side(timer), most))
                    })+
                }
            }

            fn log(state: &Self::State) -> Option<(u32, u32)> {
                match state {
                    $($name::$side(it) => $mine::log(it),)+
                }
            }

            fn detail(state: &Self::State) -> String {
                match state {
                    $($name::$side(it) => $mine::detail(it),)+
                }
            }

            fn face(state: &Self::State) -> Face {
                match state {
                    $($name::$side(it) => $mine::face(it),)+
                }
            }

            fn evidence(node: NodeId, note: &Self::Note) -> Option<Event> {
                match note {
                    $($name::$side(it) => $mine::evidence(node, it),)+
                }
            }

            fn tell(note: &Self::Note) -> Option<What> {
                match note {
                    $($name::$side(it) => $mine::tell(it),)+
                }
            }

            fn kind(peer: &Self::Peer) -> Kind {
                match peer {
                    $($name::$side(it) => $mine::kind(it),)+
                }
            }

            fn operation(peer: &Self::Peer) -> Option<OpId> {
                match peer {
                    $($name::$side(it) => $mine::operation(it),)+
                }
            }

            fn describe(peer: &Self::Peer) -> String {
                match peer {
                    $($name::$side(it) => $mine::describe(it),)+
                }
            }
        }
    };
}

watched!(Either<L, R>; Left L, Right R);
watched!(OneOfThree<A, B, C>; First A, Second B, Third C);
watched!(OneOfFive<A, B, C, D, E>; First A, Second B, Third C, Fourth D, Fifth E);
