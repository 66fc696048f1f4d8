//! `Server` for an enum of stores.

/// Implements `Server` for an enum that [`one_of!`](crate::one_of!) has declared, and declares the
/// types that only stores need.
///
/// Each call names the trait, because a store may have an inherent method of the same name.
#[doc(hidden)]
#[macro_export]
macro_rules! forward_server {
    ($name:ident { $($variant:ident($store:ty),)+ }) => {
        /// An event that a server reports to observers.
        #[derive(Clone)]
        #[allow(missing_docs)]
        pub enum StoreNote { $($variant(<$store as $crate::store::client::Server>::Note)),+ }

        /// A session token for each store. Only that of the selected store is ever filled.
        #[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
        #[allow(non_snake_case)]
        pub struct StoreSession {
            $($variant: <$store as $crate::store::client::Server>::Session),+
        }

        // The block keeps the imports and the adapter out of the caller's module.
        #[allow(unreachable_code, reason = "a store without timers has the timer `!`")]
        const _: () = {
            use machine::{ClockReading, ElectionTimer, NodeId, Time};
            use std::ops::RangeInclusive;
            use $crate::store::client::{OpId, Outcome, Server, ServerEffects, ServerEvent, Session};
            use $crate::store::reason::{Obstacle, Reason};

            impl Session for StoreSession {
                fn merge(&mut self, other: Self) {
                    $(Session::merge(&mut self.$variant, other.$variant);)+
                }
            }

            impl Server for $name {
                type State = StoreState;
                type Disk = StoreDisk;
                type Peer = StoreMsg;
                type Timer = StoreTimer;
                type Note = StoreNote;
                type Session = StoreSession;

                const READS_CLOCK: bool = $(<$store as Server>::READS_CLOCK)||+;

                fn route(&self, home: NodeId, id: OpId) -> NodeId {
                    match self {
                        $(Self::$variant(store) => Server::route(store, home, id),)+
                    }
                }

                fn boot(
                    &self,
                    me: NodeId,
                    disk: StoreDisk,
                    out: &mut dyn ServerEffects<Self>,
                ) -> StoreState {
                    match self {
                        $(Self::$variant(store) => {
                            // On a first boot, the disk is `Empty`.
                            let disk = match disk {
                                StoreDisk::$variant(disk) => disk,
                                _ => Default::default(),
                            };
                            let out = &mut Adapter(out);
                            StoreState::$variant(<$store as Server>::boot(store, me, disk, out))
                        })+
                    }
                }

                fn step(
                    &self,
                    me: NodeId,
                    state: &mut StoreState,
                    event: ServerEvent<Self>,
                    out: &mut dyn ServerEffects<Self>,
                ) {
                    match (self, state) {
                        $((Self::$variant(store), StoreState::$variant(state)) => {
                            let event = match event {
                                ServerEvent::Request(id, op, session) => {
                                    ServerEvent::Request(id, op, session.$variant)
                                }
                                ServerEvent::Peer(from, StoreMsg::$variant(peer)) => {
                                    ServerEvent::Peer(from, peer)
                                }
                                ServerEvent::Timeout(StoreTimer::$variant(timer)) => {
                                    ServerEvent::Timeout(timer)
                                }
                                ServerEvent::Chosen(choice) => ServerEvent::Chosen(choice),
                                _ => return,
                            };
                            <$store as Server>::step(store, me, state, event, &mut Adapter(out));
                        })+
                        _ => {}
                    }
                }

                fn accepts_command(&self, node: NodeId, code: u32) -> bool {
                    match self {
                        $(Self::$variant(store) => Server::accepts_command(store, node, code),)+
                    }
                }

                fn handle_command(
                    &self,
                    state: &mut StoreState,
                    code: u32,
                    out: &mut dyn ServerEffects<Self>,
                ) {
                    match (self, state) {
                        $((Self::$variant(store), StoreState::$variant(state)) => {
                            Server::handle_command(store, state, code, &mut Adapter(out));
                        })+
                        _ => debug_assert!(false, "all servers must run the same store"),
                    }
                }

                fn election_timer_of(
                    &self,
                    state: &StoreState,
                ) -> Option<ElectionTimer<StoreTimer>> {
                    match (self, state) {
                        $((Self::$variant(store), StoreState::$variant(state)) => {
                            Some(Server::election_timer_of(store, state)?.map(StoreTimer::$variant))
                        })+
                        _ => None,
                    }
                }

                fn serves_clients(&self, node: NodeId) -> bool {
                    match self {
                        $(Self::$variant(store) => Server::serves_clients(store, node),)+
                    }
                }

                fn obstacle(&self, state: &StoreState, id: OpId) -> Option<Obstacle> {
                    match (self, state) {
                        $((Self::$variant(store), StoreState::$variant(state)) => {
                            Server::obstacle(store, state, id)
                        })+
                        _ => None,
                    }
                }

                fn crash(&self, state: StoreState) -> StoreDisk {
                    match (self, state) {
                        $((Self::$variant(store), StoreState::$variant(state)) => {
                            StoreDisk::$variant(Server::crash(store, state))
                        })+
                        _ => StoreDisk::Empty,
                    }
                }
            }

            /// Wraps the effects of the selected store in its variant, and passes them on.
            struct Adapter<'a>(&'a mut dyn ServerEffects<$name>);

            $(impl ServerEffects<$store> for Adapter<'_> {
                fn clock(&self) -> ClockReading {
                    self.0.clock()
                }

                fn send(&mut self, to: NodeId, peer: <$store as Server>::Peer) {
                    self.0.send(to, StoreMsg::$variant(peer));
                }

                fn respond(
                    &mut self,
                    id: OpId,
                    outcome: Outcome,
                    token: <$store as Server>::Session,
                ) {
                    let tokens = StoreSession { $variant: token, ..Default::default() };
                    self.0.respond(id, outcome, tokens);
                }

                fn set_timer(
                    &mut self,
                    timer: <$store as Server>::Timer,
                    after: RangeInclusive<Time>,
                ) {
                    self.0.set_timer(StoreTimer::$variant(timer), after);
                }

                fn cancel_timer(&mut self, timer: <$store as Server>::Timer) {
                    self.0.cancel_timer(StoreTimer::$variant(timer));
                }

                fn choose(&mut self, of: u32) {
                    self.0.choose(of);
                }

                fn note(&mut self, note: <$store as Server>::Note) {
                    self.0.note(StoreNote::$variant(note));
                }

                fn explain(&mut self, reason: Reason) {
                    self.0.explain(reason);
                }
            })+
        };
    };
}
