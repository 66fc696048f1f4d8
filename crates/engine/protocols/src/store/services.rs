//! An acyclic graph of services: caches, gateways and routers in front of replicated stores.
//!
//! Every server runs one instance of every service, and a request enters at the first. Calls
//! between services stay within the server. Each store is a [`Levels`] with a log of its own,
//! replicated over all servers.
//!
//! A call carries an idempotency key, the client's identity and a session token (Terry et al. 1994,
//! PDIS). The *causes* of a store are the merged tokens of its writers: the log positions on which
//! its data depends. See [`Flag::Token`].

mod call;

use crate::store::client::{
    Key, Op, OpId, Server, ServerEffects, ServerEvent, Session, StepContext, Value,
};
use crate::store::levels::{self, Levels, SessionToken};
use crate::store::raft;
use crate::store::reason::Obstacle;
use call::{Call, EffectsAdapter, Response};
use machine::{ElectionTimer, NodeId, Ratio, Time};

/// The maximum number of services in a graph.
pub const SERVICES_MAX: usize = 12;
/// The maximum number of stores in a graph.
pub const STORES_MAX: usize = 3;
/// The number of idempotency keys per operation: the client's own key and those that gateways
/// generate.
pub const KEYS: u32 = 8;
/// The timeout after which a cache with a fallback stops waiting for the service that it calls.
pub const FALLBACK_TIMEOUT: Time = Time::ms(200);

/// The configuration, the same at every server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Services {
    /// The services of the graph. A service calls only services with a higher index.
    pub graph: Vec<Service>,
    /// The stores that [`Role::Store`] refers to; at least one.
    pub stores: Vec<Levels>,
    /// True if caches are write-through: an acknowledged write updates the caches on its path.
    pub writes_through: bool,
    /// The clients whose requests enter at another service than the first, each with that service.
    pub direct_callers: Vec<(NodeId, u8)>,
}

/// A node of the graph.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Service {
    /// The role of the service.
    pub role: Role,
    /// The services that this one calls. Every role except a router calls them in parallel and
    /// takes the first success.
    pub calls: Vec<u8>,
    /// The probability that the service is up for a request, independent of other services and
    /// requests.
    pub up: Ratio,
    /// The [`Flag`]s that are set, as bits.
    pub flags: u8,
    /// The time from which this service rejects the clients' credentials, by its server's clock.
    pub expiry: Option<Time>,
    /// True if a store's snapshot covers only the key that a transaction reads first. That gives
    /// read atomic, provided that a transaction has at most two reads or one write.
    pub is_read_atomic: bool,
}

/// The way in which a service handles a call.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// Forwards the call.
    Gateway,
    /// Forwards the call to one service, chosen by key.
    Router,
    /// Caches the results of reads for this time to live.
    Cache(Time),
    /// Executes the call in the store with this index.
    Store(u8),
}

/// An option that changes how a service treats a call and its context.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Flag {
    /// A cache skips entries older than the session token. A store replicates the tokens of its
    /// writers and passes them to its readers, so that readers wait for causal dependencies in
    /// other stores (Ferreira Loff et al. 2023, Antipode).
    Token = 1,
    /// A cache answers with an expired entry when its call fails or takes longer than
    /// [`FALLBACK_TIMEOUT`].
    Fallback = 2,
    /// Each attempt of a write gets a new idempotency key.
    Rekey = 4,
    /// The client's identity is dropped.
    Anonymous = 8,
}

impl Service {
    /// Returns true if the flag is set.
    #[must_use]
    pub fn has(&self, flag: Flag) -> bool {
        self.flags & flag as u8 != 0
    }

    /// Returns the services that this one calls for a key.
    #[must_use]
    pub fn callees(&self, key: Key) -> &[u8] {
        if self.role != Role::Router {
            return &self.calls;
        }
        debug_assert!(!self.calls.is_empty(), "a router needs a callee");
        std::slice::from_ref(&self.calls[usize::from(key) % self.calls.len()])
    }
}

/// A session token: a position in the log of each store.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Token([SessionToken; STORES_MAX]);

impl Token {
    /// Returns the token without its client's snapshot numbers, so that it can be shared.
    fn shared(self) -> Self {
        Self(self.0.map(|seen| SessionToken::at(seen.position())))
    }
}

impl Session for Token {
    fn merge(&mut self, other: Self) {
        for (seen, other) in self.0.iter_mut().zip(&other.0) {
            seen.merge(*other);
        }
        debug_assert!(*self >= other, "a token covers every merged token");
    }
}

/// Returns one of an operation's [`KEYS`] idempotency keys, which are numbered consecutively. Index
/// 0 is the client's own key. Stores use the result as the operation's id.
#[must_use]
pub fn idempotency_key(id: OpId, index: u32) -> OpId {
    debug_assert!(id.number > 0 && index < KEYS, "operations share no key");
    OpId { number: (id.number - 1) * KEYS + index + 1, ..id }
}

/// Returns the id of the operation that an idempotency key belongs to.
#[must_use]
pub fn operation_id(key: OpId) -> OpId {
    OpId { number: key.number.div_ceil(KEYS), ..key }
}

/// A message between two replicas of a store.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PeerMessage {
    /// The store's index.
    pub store: u8,
    /// The store's message.
    pub msg: levels::PeerMessage,
    causes: Token,
}

/// The timers of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// A cache's entry expires.
    Expire(u8, Key),
    /// Caches with a fallback stop waiting for this client's read.
    Fallback(NodeId),
    /// A timer of the store with this index.
    Store(u8, levels::Timer),
}

/// An event that a server reports to observers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Note {
    /// This cache answered a read.
    Hit(u8),
    /// This cache answered with a fallback entry that may be stale.
    Degraded(u8),
    /// This service failed a call.
    Failed(u8),
    /// A note of the store with this index.
    Store(u8, raft::Note),
}

/// The state of a running server.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct State {
    stores: Vec<StoreReplica>,
    /// The entries of all caches.
    entries: Vec<Entry>,
    /// The unanswered calls. They belong to at most one request per client.
    calls: Vec<Call>,
    /// A request that awaits a random choice, and the service whose availability is being chosen.
    awaiting_draw: Option<(Call, u8)>,
    /// The last generated idempotency key, indexed by client.
    generated_keys: Vec<u32>,
    /// The first operation that reached a store without its client's identity.
    anonymous: Option<OpId>,
}

/// The local replica of a store.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct StoreReplica {
    state: levels::State,
    causes: Token,
}

/// An entry of a cache.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Entry {
    /// The index of the cache in the graph, and the cached key.
    cache_key: (u8, Key),
    response: Response,
    expired: bool,
}

impl State {
    /// Returns the local replica of a store.
    #[must_use]
    pub fn store(&self, store: usize) -> &levels::State {
        &self.stores[store].state
    }

    /// Returns the local replicas of all stores.
    pub fn stores(&self) -> impl Iterator<Item = &levels::State> {
        self.stores.iter().map(|replica| &replica.state)
    }

    /// Returns the value of a key in a cache, unless it is missing or expired.
    #[must_use]
    pub fn cached(&self, service: u8, key: Key) -> Option<Value> {
        self.entry((service, key)).filter(|entry| !entry.expired)?.response.value()
    }

    /// Returns the value of a key in a cache, if its lifetime has ended.
    #[must_use]
    pub fn expired(&self, service: u8, key: Key) -> Option<Value> {
        self.entry((service, key)).filter(|entry| entry.expired)?.response.value()
    }

    /// Returns the first operation that reached a store without its client's identity.
    #[must_use]
    pub fn anonymous(&self) -> Option<OpId> {
        self.anonymous
    }

    fn entry(&self, cache_key: (u8, Key)) -> Option<Entry> {
        self.entries.iter().find(|entry| entry.cache_key == cache_key).copied()
    }
}

impl Server for Services {
    type State = State;
    type Disk = Vec<(levels::Disk, Token)>;
    type Peer = PeerMessage;
    type Timer = Timer;
    type Note = Note;
    type Session = Token;

    const READS_CLOCK: bool = true;

    fn boot(&self, me: NodeId, disk: Self::Disk, out: &mut dyn ServerEffects<Self>) -> State {
        debug_assert!(self.graph.len() <= SERVICES_MAX, "a call path must fit in 64 bits");
        debug_assert!((1..=STORES_MAX).contains(&self.stores.len()), "a token covers all stores");
        let mut state = State::default();
        let mut disks = disk.into_iter();
        for (store, levels) in (0..).zip(&self.stores) {
            let (disk, causes) = disks.next().unwrap_or_default();
            let mut adapter =
                EffectsAdapter { services: self, out, store, causes, responses: Vec::new() };
            state.stores.push(StoreReplica { state: levels.boot(me, disk, &mut adapter), causes });
        }
        state
    }

    fn step(
        &self,
        me: NodeId,
        state: &mut State,
        event: ServerEvent<Self>,
        out: &mut dyn ServerEffects<Self>,
    ) {
        let mut context = StepContext { server: self, me, state, out };
        match event {
            ServerEvent::Request(id, op, token) => context.on_request(id, op, token),
            ServerEvent::Chosen(draw) => context.on_availability_drawn(draw),
            ServerEvent::Peer(from, PeerMessage { store, msg, causes }) => {
                context.state.stores[usize::from(store)].causes.merge(causes);
                context.step_store(store, ServerEvent::Peer(from, msg));
            }
            ServerEvent::Timeout(Timer::Store(store, timer)) => {
                context.step_store(store, ServerEvent::Timeout(timer));
            }
            ServerEvent::Timeout(Timer::Fallback(client)) => context.on_fallback_timeout(client),
            ServerEvent::Timeout(Timer::Expire(cache, key)) => {
                for entry in &mut context.state.entries {
                    entry.expired |= entry.cache_key == (cache, key);
                }
            }
        }
    }

    fn election_timer_of(&self, state: &Self::State) -> Option<ElectionTimer<Self::Timer>> {
        // A server has a replica of every store. The first one that is no leader times out.
        (0..).zip(self.stores.iter().zip(state.stores())).find_map(|(index, (store, replica))| {
            Some(store.election_timer_of(replica)?.map(|timer| Timer::Store(index, timer)))
        })
    }

    fn obstacle(&self, state: &State, id: OpId) -> Option<Obstacle> {
        state.calls.iter().find_map(|call| call.obstacle(self, state, id))
    }

    fn crash(&self, state: State) -> Self::Disk {
        let mut disks = Vec::new();
        for (levels, StoreReplica { state, causes }) in self.stores.iter().zip(state.stores) {
            disks.push((levels.crash(state), causes));
        }
        disks
    }
}

fn is_read(op: Op) -> bool {
    matches!(op, Op::Read(_))
}
