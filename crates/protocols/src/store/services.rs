//! An acyclic graph of services: caches, gateways and routers in front of replicated stores.
//!
//! Every server runs one instance of every service, and a request enters at the first. Calls between services
//! stay within the server. Each store is a [`Levels`] with a log of its own, replicated over all servers.
//!
//! A call carries an idempotency key, the client's identity and a session token (Terry et al. 1994, PDIS).

mod call;

use crate::store::client::{Key, Op, OpId, Out, Server, ServerEvent, Session, Turn, Value};
use crate::store::levels::{self, Levels, Seen};
use crate::store::raft;
use call::{Answer, Call, Part};
use machine::{NodeId, Ratio, Time};

/// The most services in a graph.
pub const SERVICES_MAX: usize = 12;
/// The most stores among them.
pub const STORES_MAX: usize = 3;
/// Idempotency keys of one operation: the client's own, and those that gateways make up.
pub const KEYS: u32 = 8;
/// How long a cache with a fallback waits for the service that it calls.
pub const PATIENCE: Time = Time::ms(200);

/// The configuration, the same at every server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Services {
    /// The graph. A service calls only later ones.
    pub graph: Vec<Service>,
    /// The stores that [`Role::Store`] refers to; at least one.
    pub stores: Vec<Levels>,
    /// Whether an acknowledged write replaces the entries of the caches that it passed.
    pub writes_through: bool,
}

/// A node of the graph.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Service {
    /// What it does with a call.
    pub role: Role,
    /// The services that it calls. All but a router call them in parallel and take the first success.
    pub calls: Vec<u8>,
    /// The chance that it works for a request, independent of other services and requests.
    pub up: Ratio,
    /// The [`Flag`]s that are set, as bits.
    pub flags: u8,
}

/// What a service does with a call.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// Passes it on.
    Gateway,
    /// Passes it on to one service, chosen by its register.
    Router,
    /// Repeats the answer to a read for this long.
    Cache(Time),
    /// Executes it in the store with this index.
    Store(u8),
}

/// How a service treats the context of a call.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Flag {
    /// A cache skips entries older than the session token. A store replicates its writers' tokens and hands
    /// them to its readers, so that causes in other stores are waited for (Ferreira Loff et al. 2023, Antipode).
    Token = 1,
    /// A cache answers with an expired entry when its call fails or takes longer than [`PATIENCE`].
    Fallback = 2,
    /// Each attempt of a write gets a new idempotency key.
    Rekey = 4,
    /// The client's identity is dropped.
    Anonymous = 8,
}

impl Service {
    /// Whether a flag is set.
    #[must_use]
    pub fn has(&self, flag: Flag) -> bool {
        self.flags & flag as u8 != 0
    }

    /// The services that it calls for a register.
    #[must_use]
    pub fn callees(&self, key: Key) -> &[u8] {
        if self.role != Role::Router {
            return &self.calls;
        }
        debug_assert!(!self.calls.is_empty(), "only a store calls nobody");
        std::slice::from_ref(&self.calls[usize::from(key) % self.calls.len()])
    }
}

/// A session token: a position in the log of each store.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Token([Seen; STORES_MAX]);

impl Token {
    /// The token without what belongs to one client's snapshots, fit to be shared.
    fn shared(self) -> Self {
        Self(self.0.map(|seen| Seen::at(seen.position())))
    }
}

impl Session for Token {
    fn learn(&mut self, news: Self) {
        for (seen, news) in self.0.iter_mut().zip(&news.0) {
            seen.learn(*news);
        }
        debug_assert!(*self >= news, "a token covers what it has learnt");
    }
}

/// What crosses the boundary between two services.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Capsule {
    /// What is asked for.
    pub op: Op,
    /// The idempotency key: see [`keyed`].
    pub key: OpId,
    /// The session token: how far the client has seen the log of each store.
    pub seen: [raft::Index; STORES_MAX],
    /// Whether the client's identity was dropped on the way.
    pub anonymous: bool,
}

/// The idempotency key under which stores know an operation; 0 is the client's own.
#[must_use]
pub fn keyed(id: OpId, key: u32) -> OpId {
    debug_assert!(id.number > 0 && key < KEYS, "operations share no key");
    OpId { number: (id.number - 1) * KEYS + key + 1, ..id }
}

/// The operation that an idempotency key belongs to.
#[must_use]
pub fn unkeyed(key: OpId) -> OpId {
    OpId { number: key.number.div_ceil(KEYS), ..key }
}

/// A message between two replicas of a store.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Peer {
    /// The store's index.
    pub store: u8,
    /// Its message.
    pub msg: levels::Peer,
    causes: Token,
}

/// The timers of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// A cache's entry expires.
    Expire(u8, Key),
    /// Caches with a fallback stop waiting for this client's read.
    Patience(NodeId),
    /// A store's.
    Store(u8, levels::Timer),
}

/// What a server notes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Note {
    /// This cache answered a read.
    Hit(u8),
    /// This cache answered with an entry that it cannot vouch for.
    Degraded(u8),
    /// This service failed a call.
    Failed(u8),
    /// A store's.
    Store(u8, raft::Note),
}

/// A server while it is up.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct State {
    /// Its replica of each store, with the tokens of that store's writers.
    stores: Vec<(levels::State, Token)>,
    entries: Vec<Entry>,
    /// Unanswered calls, of one request a client.
    calls: Vec<Call>,
    /// A request, and the service for which it is being drawn whether it works.
    drawing: Option<(Call, u8)>,
    /// The last key that was made up, by client.
    minted: Vec<u32>,
    anonymous: Option<OpId>,
}

/// An entry of a cache.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Entry {
    place: (u8, Key),
    answer: Answer,
    expired: bool,
}

impl State {
    /// Its replica of a store.
    #[must_use]
    pub fn store(&self, store: usize) -> &levels::State {
        &self.stores[store].0
    }

    /// Its replicas of all stores.
    pub fn stores(&self) -> impl Iterator<Item = &levels::State> {
        self.stores.iter().map(|store| &store.0)
    }

    /// The unexpired value of a register in a cache.
    #[must_use]
    pub fn cached(&self, service: u8, key: Key) -> Option<Value> {
        self.entry((service, key)).filter(|entry| !entry.expired)?.answer.value()
    }

    /// The context of a call for which one service, or a client, waits at another.
    #[must_use]
    pub fn capsule(&self, caller: Option<u8>, callee: u8) -> Option<Capsule> {
        let mut calls =
            self.calls.iter().filter(|call| (call.caller(), call.service()) == (caller, callee));
        calls.find_map(|call| call.capsule(&self.calls))
    }

    /// The first operation that reached a store without its client's identity.
    #[must_use]
    pub fn anonymous(&self) -> Option<OpId> {
        self.anonymous
    }

    fn entry(&self, place: (u8, Key)) -> Option<Entry> {
        self.entries.iter().find(|entry| entry.place == place).copied()
    }
}

impl Server for Services {
    type State = State;
    type Disk = Vec<(levels::Disk, Token)>;
    type Peer = Peer;
    type Timer = Timer;
    type Note = Note;
    type Session = Token;

    fn boot(&self, me: NodeId, disk: Self::Disk, out: &mut dyn Out<Self>) -> State {
        debug_assert!(self.graph.len() <= SERVICES_MAX, "a path fits a word");
        debug_assert!((1..=STORES_MAX).contains(&self.stores.len()), "a token covers all stores");
        let (mut state, mut disks) = (State::default(), disk.into_iter());
        for (store, levels) in (0..).zip(&self.stores) {
            let (disk, causes) = disks.next().unwrap_or_default();
            let mut part = Part { out, store, causes, answers: Vec::new() };
            state.stores.push((levels.boot(me, disk, &mut part), causes));
        }
        state
    }

    fn step(
        &self,
        me: NodeId,
        state: &mut State,
        event: ServerEvent<Self>,
        out: &mut dyn Out<Self>,
    ) {
        let mut turn = Turn { server: self, me, state, out };
        match event {
            ServerEvent::Request(id, op, token) => turn.request(id, op, token),
            ServerEvent::Chosen(pick) => turn.drawn(pick),
            ServerEvent::Peer(from, Peer { store, msg, causes }) => {
                turn.state.stores[usize::from(store)].1.learn(causes);
                turn.step_store(store, ServerEvent::Peer(from, msg));
            }
            ServerEvent::Timeout(Timer::Store(store, timer)) => {
                turn.step_store(store, ServerEvent::Timeout(timer));
            }
            ServerEvent::Timeout(Timer::Patience(client)) => turn.stop_waiting(client),
            ServerEvent::Timeout(Timer::Expire(cache, key)) => {
                for entry in &mut turn.state.entries {
                    entry.expired |= entry.place == (cache, key);
                }
            }
        }
    }

    fn crash(&self, state: State) -> Self::Disk {
        let mut disks = Vec::new();
        for (state, causes) in state.stores {
            disks.push((self.stores[disks.len()].crash(state), causes));
        }
        disks
    }
}

fn is_read(op: Op) -> bool {
    matches!(op, Op::Read(_))
}
