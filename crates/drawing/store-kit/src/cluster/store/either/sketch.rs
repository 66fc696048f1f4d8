//! The sketch of the enums of several stores.

use crate::cluster::sketch::nodes::NodeState;
use crate::cluster::sketch::payload::{Kind, Payload};
use crate::cluster::sketch::stores::SketchedStore;
use machine::{NodeId, Time};
use protocols::store::any::{Either, OneOfFive, OneOfFour, OneOfSix};

/// Implements the trait for an enum of stores. All values in a run have the same variant.
macro_rules! impl_sketched_store {
    ($wrapper:ident; $($variant:ident $store:ident),+) => {
        impl<$($store: SketchedStore),+> SketchedStore for $wrapper<$($store),+> {
            fn payload(&self, from: NodeId, to: NodeId, message: &Self::Peer) -> Payload {
                match (self, message) {
                    $((Self::$variant(store), $wrapper::$variant(it)) => store.payload(from, to, it),)+
                    _ => Kind::Gossip.routine(),
                }
            }

            fn node_state(&self, node: NodeId, state: &Self::State) -> NodeState {
                match (self, state) {
                    $((Self::$variant(store), $wrapper::$variant(it)) => store.node_state(node, it),)+
                    _ => NodeState::default(),
                }
            }

            fn service_name(&self, node: NodeId) -> Option<&'static str> {
                match self { $(Self::$variant(store) => store.service_name(node),)+ }
            }

            fn has_warm_up(&self) -> bool {
                match self { $(Self::$variant(store) => store.has_warm_up(),)+ }
            }

            fn reads_clock(&self) -> bool {
                match self { $(Self::$variant(store) => store.reads_clock(),)+ }
            }

            fn program(&self, observer: NodeId) -> Self {
                match self { $(Self::$variant(store) => Self::$variant(store.program(observer)),)+ }
            }

            fn tuned_timeout(&self, timer: Self::Timer) -> Option<Time> {
                match (self, timer) {
                    $((Self::$variant(store), $wrapper::$variant(it)) => store.tuned_timeout(it),)+
                    _ => None,
                }
            }
        }
    };
}

impl_sketched_store!(Either; Left L, Right R);
impl_sketched_store!(OneOfFour; First A, Second B, Third C, Fourth D);
impl_sketched_store!(OneOfFive; First A, Second B, Third C, Fourth D, Fifth E);
impl_sketched_store!(OneOfSix; First A, Second B, Third C, Fourth D, Fifth E, Sixth F);
