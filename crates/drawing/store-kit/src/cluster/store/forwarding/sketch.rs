//! `SketchedStore` for an enum of stores.

/// Implements `SketchedStore` for an enum of stores. List it after `with` in `one_of!`.
#[macro_export]
macro_rules! forward_sketched_store {
    ($name:ident { $($variant:ident($store:ty),)+ }) => {
        const _: () = {
            use $crate::cluster::forwarding::*;

            impl SketchedStore for $name {
                fn node_state(&self, node: NodeId, state: &StoreState) -> NodeState {
                    match (self, state) {
                        $((Self::$variant(store), StoreState::$variant(state)) => {
                            SketchedStore::node_state(store, node, state)
                        })+
                        _ => NodeState::default(),
                    }
                }

                fn held_values(&self, node: NodeId, state: &StoreState, key: Key) -> Vec<Value> {
                    match (self, state) {
                        $((Self::$variant(store), StoreState::$variant(state)) => {
                            SketchedStore::held_values(store, node, state, key)
                        })+
                        _ => Vec::new(),
                    }
                }

                fn service_name(&self, node: NodeId) -> Option<&'static str> {
                    match self {
                        $(Self::$variant(store) => SketchedStore::service_name(store, node),)+
                    }
                }

                fn has_warm_up(&self) -> bool {
                    match self {
                        $(Self::$variant(store) => SketchedStore::has_warm_up(store),)+
                    }
                }

                fn reads_clock(&self) -> bool {
                    match self {
                        $(Self::$variant(store) => SketchedStore::reads_clock(store),)+
                    }
                }

                fn program(&self, observer: NodeId) -> Self {
                    match self {
                        $(Self::$variant(store) => {
                            Self::$variant(SketchedStore::program(store, observer))
                        })+
                    }
                }

                #[allow(unreachable_code, reason = "a store without timers has the timer `!`")]
                fn tuned_timeout(&self, timer: StoreTimer) -> Option<Time> {
                    match (self, timer) {
                        $((Self::$variant(store), StoreTimer::$variant(timer)) => {
                            SketchedStore::tuned_timeout(store, timer)
                        })+
                        _ => None,
                    }
                }
            }
        };
    };
}
