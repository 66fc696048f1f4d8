//! Clients of a replicated store, and the words in which they speak to any of its servers.

mod ask;
mod display;
pub(crate) mod gate;

use machine::{Effects, Event, Machine, NodeId, Ratio, Reading, Time};
use std::hash::Hash;
use std::ops::RangeInclusive;

/// The key of a register.
pub type Key = u8;
/// The value of a register. Writers never write the same value twice; 0 means "never written".
pub type Value = u32;

/// One operation of one client; a retry keeps it, so that a server can tell it from a new one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct OpId {
    /// Whose.
    pub client: NodeId,
    /// The client's own count, from 1.
    pub number: u32,
}

/// What a client asks of a store.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Op {
    /// Read a register.
    Read(Key),
    /// Write a register.
    Write(Key, Value),
}

impl Op {
    /// The register.
    #[must_use]
    pub const fn key(self) -> Key {
        match self {
            Self::Read(key) | Self::Write(key, _) => key,
        }
    }
}

/// How an attempt ended, as its server says.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Outcome {
    /// The write is acknowledged.
    Written,
    /// The value read, 0 if never written, and how many siblings it was chosen from (1: none).
    Read(Value, u8),
    /// Certainly not executed: the server has no leader or no quorum and says so.
    Refused,
    /// May or may not have been executed: the server gave up waiting for its quorum.
    Unknown,
}

/// What a client has seen of a store. It carries that from each answer to its next requests, so that a
/// server that lags behind can tell (Terry et al. 1994, "Session guarantees", PDIS).
pub trait Session: Clone + Default + Eq + Hash + Ord {
    /// Adds what an answer told.
    fn learn(&mut self, news: Self);
}

/// Of a store whose clients carry nothing.
impl Session for () {
    fn learn(&mut self, (): ()) {}
}

/// A message of a system of servers and clients; `P` is what servers say to each other, `C` what
/// clients have seen.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Wire<P, C = ()> {
    /// From a client to a server.
    Request(OpId, Op, C),
    /// And back.
    Response(OpId, Outcome, C),
    /// Between servers.
    Peer(P),
}

/// What a client tells whoever watches: its history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClientNote {
    /// The client began an operation.
    Invoked(OpId, Op),
    /// It ended; `Unknown` also when every attempt went unanswered.
    Returned(OpId, Outcome),
}

/// A replicated store's server: a [`Machine`] but for the clients, which [`System`] adds.
///
/// It writes its effects straight into the system's list ([`Out`]), so that no step copies one.
pub trait Server: Clone {
    /// As [`Machine::State`].
    type State: Clone + Eq + Hash;
    /// As [`Machine::Disk`].
    type Disk: Clone + Eq + Hash + Default;
    /// What servers say to each other.
    type Peer: Clone + Eq + Hash + Ord;
    /// As [`Machine::Timer`].
    type Timer: Copy + Eq + Hash + Ord;
    /// As [`Machine::Note`].
    type Note: Clone;
    /// What a client has seen.
    type Session: Session;

    /// As [`Machine::READS_CLOCK`].
    const READS_CLOCK: bool = false;

    /// The server that a client asks for an operation: the one it is at home at, unless clients of
    /// this store move.
    fn route(&self, home: NodeId, _id: OpId) -> NodeId {
        home
    }

    /// As [`Machine::boot`].
    fn boot(&self, me: NodeId, disk: Self::Disk, out: &mut dyn Out<Self>) -> Self::State;

    /// As [`Machine::step`].
    fn step(
        &self,
        me: NodeId,
        state: &mut Self::State,
        event: ServerEvent<Self>,
        out: &mut dyn Out<Self>,
    );

    /// What a server can be asked for from outside, by its code; nothing of most.
    fn takes(&self, _node: NodeId, _code: u32) -> bool {
        false
    }
    /// A server is asked for what it [takes](Self::takes).
    fn command(&self, _state: &mut Self::State, _out: &mut dyn Out<Self>) {}

    /// As [`Machine::crash`].
    fn crash(&self, state: Self::State) -> Self::Disk;
}

/// One step of a server: the steps of a protocol are its methods.
pub(crate) struct Turn<'a, S: Server> {
    pub server: &'a S,
    pub me: NodeId,
    pub state: &'a mut S::State,
    pub out: &'a mut dyn Out<S>,
}

/// The server that a client asks which goes on to the next one round the ring after each operation.
pub(crate) fn next_home(home: NodeId, id: OpId, servers: u8) -> NodeId {
    NodeId(((u32::from(home.0) + id.number - 1) % u32::from(servers)) as u8)
}

/// What happens to a server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ServerEvent<S: Server> {
    /// A client that has seen this much asks for an operation; the answer is a [`Wire::Response`] to
    /// [`OpId::client`].
    Request(OpId, Op, S::Session),
    /// Another server says something.
    Peer(NodeId, S::Peer),
    /// A timer has run out.
    Timeout(S::Timer),
    /// The answer to a choice.
    Chosen(u32),
}

/// What takes in the effects of a server `S`: those of its system, or of one that it is a part of.
pub trait Out<S: Server> {
    /// As [`Effects::clock`].
    fn clock(&self) -> Reading {
        debug_assert!(!S::READS_CLOCK, "whoever drives this server shows it no clock");
        Reading::default()
    }
    /// Says something to another server.
    fn send(&mut self, to: NodeId, peer: S::Peer);
    /// Answers a client, and tells it what it has seen by that.
    fn answer(&mut self, id: OpId, outcome: Outcome, seen: S::Session);
    /// As [`Effects::set_timer`].
    fn set_timer(&mut self, timer: S::Timer, after: RangeInclusive<Time>);
    /// As [`Effects::cancel_timer`].
    fn cancel_timer(&mut self, timer: S::Timer);
    /// As [`Effects::choose`].
    fn choose(&mut self, of: u32);
    /// As [`Effects::note`].
    fn note(&mut self, note: S::Note);
}

impl<S: Server> Out<S> for Effects<System<S>> {
    fn clock(&self) -> Reading {
        self.clock()
    }

    fn send(&mut self, to: NodeId, peer: S::Peer) {
        self.send(to, Wire::Peer(peer));
    }

    fn answer(&mut self, id: OpId, outcome: Outcome, seen: S::Session) {
        self.send(id.client, Wire::Response(id, outcome, seen));
    }

    fn set_timer(&mut self, timer: S::Timer, after: RangeInclusive<Time>) {
        self.set_timer(Timer::Server(timer), after);
    }

    fn cancel_timer(&mut self, timer: S::Timer) {
        self.cancel_timer(Timer::Server(timer));
    }

    fn choose(&mut self, of: u32) {
        self.choose(of);
    }

    fn note(&mut self, note: S::Note) {
        self.note(Note::Server(note));
    }
}

/// Servers `0..workload.servers`, then the clients, as one [`Machine`]: whoever drives it needs no
/// notion of a client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct System<S> {
    /// The servers' configuration.
    pub server: S,
    /// What the clients do.
    pub workload: Workload,
}

/// A process of a [`System`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Process<S, C = ()> {
    /// A server.
    Server(S),
    /// A client.
    Client(ClientState<C>),
}

/// The disk of a process of a [`System`].
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub enum ProcessDisk<D, C = ()> {
    /// Of a process that never ran, or that lost its disk.
    #[default]
    Empty,
    /// A server's.
    Server(D),
    /// A client's: its count of operations, so that no operation and no value comes twice, and what it
    /// has seen.
    Client(u32, C),
}

/// A timer of a [`System`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer<T> {
    /// A server's.
    Server(T),
    /// A client's.
    Client(ClientTimer),
}

/// A note of a [`System`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Note<N> {
    /// A server's.
    Server(N),
    /// A client's.
    Client(ClientNote),
}

/// The timers of a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ClientTimer {
    /// It is time for the next operation.
    Next,
    /// The pending attempt has waited long enough.
    Patience,
}

/// What the clients do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Workload {
    /// How many servers there are; they come first among the processes.
    pub servers: u8,
    /// How many clients there are.
    pub clients: u8,
    /// How many registers they use: keys `0..keys`.
    pub keys: u8,
    /// How many of the operations are reads.
    pub read_share: Ratio,
    /// When the next operation comes.
    pub pace: Pace,
    /// How long a client waits at its start, so that the servers can make ready.
    pub begin: Time,
    /// How long an attempt waits for its answer.
    pub timeout: Time,
    /// How often an operation is tried before the client gives up.
    pub attempts: u8,
    /// The home replica of each client; of those beyond, spread evenly round the ring of servers.
    pub homes: Vec<NodeId>,
}

/// When a client begins its next operation. It never has two at a time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Pace {
    /// So long after the last one ended.
    Closed {
        /// The time between.
        think: RangeInclusive<Time>,
    },
    /// At a rate of its own, whatever the servers do; a tick that finds it busy is skipped.
    Rate {
        /// The mean time between two ticks, drawn uniformly from half to one and a half of it.
        interval: Time,
    },
    /// Only when told to by a command.
    Manual,
}

/// A client. It asks one server at a time for one operation.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct ClientState<C = ()> {
    number: u32,
    pending: Option<Pending>,
    queue: Vec<u32>,
    seen: C,
}

/// The operation a client waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Pending {
    op: Op,
    attempt: u8,
}

/// How many commands a busy client keeps for later; more are dropped.
pub const QUEUE_MAX: usize = 8;

impl<C> ClientState<C> {
    /// The operation it waits for, and how often it was sent again.
    #[must_use]
    pub fn pending(&self) -> Option<(Op, u8)> {
        self.pending.map(|pending| (pending.op, pending.attempt))
    }

    /// How many operations it has begun.
    #[must_use]
    pub fn begun(&self) -> u32 {
        self.number
    }

    /// What it has seen of the store.
    #[must_use]
    pub fn seen(&self) -> &C {
        &self.seen
    }
}

impl Workload {
    /// So many clients that ask for one register, and only when told to.
    #[must_use]
    pub fn new(servers: u8, clients: u8) -> Self {
        Self {
            servers,
            clients,
            keys: 1,
            read_share: Ratio::percent(50),
            pace: Pace::Manual,
            begin: Time::ZERO,
            timeout: Time::s(1),
            attempts: 3,
            homes: Vec::new(),
        }
    }

    /// The home replica of the client `me`.
    #[must_use]
    pub fn home(&self, me: NodeId) -> NodeId {
        let client = u16::from(me.0.saturating_sub(self.servers));
        if let Some(home) = self.homes.get(usize::from(client)) {
            return *home;
        }
        NodeId((client * u16::from(self.servers) / u16::from(self.clients.max(1))) as u8)
    }

    /// How many processes there are, servers and clients.
    #[must_use]
    pub fn processes(&self) -> usize {
        usize::from(self.servers) + usize::from(self.clients)
    }
}

impl<S: Server> Machine for System<S> {
    const READS_CLOCK: bool = S::READS_CLOCK;

    type State = Process<S::State, S::Session>;
    type Disk = ProcessDisk<S::Disk, S::Session>;
    type Msg = Wire<S::Peer, S::Session>;
    type Timer = Timer<S::Timer>;
    type Note = Note<S::Note>;

    fn boot(&self, me: NodeId, disk: Self::Disk, out: &mut Effects<Self>) -> Self::State {
        if me.0 < self.workload.servers {
            let disk = if let ProcessDisk::Server(disk) = disk { disk } else { S::Disk::default() };
            Process::Server(self.server.boot(me, disk, out))
        } else {
            let disk = if let ProcessDisk::Client(number, seen) = disk {
                (number, seen)
            } else {
                Default::default()
            };
            Process::Client(self.boot_client(disk, out))
        }
    }

    fn step(
        &self,
        me: NodeId,
        state: &mut Self::State,
        event: Event<Self>,
        out: &mut Effects<Self>,
    ) {
        let server = match state {
            Process::Server(server) => server,
            Process::Client(client) => return self.step_client(me, client, event, out),
        };
        let event = match event {
            Event::Message { from, msg: Wire::Peer(msg) } => ServerEvent::Peer(from, msg),
            Event::Message { msg: Wire::Request(id, op, seen), .. } => {
                ServerEvent::Request(id, op, seen)
            }
            Event::Timeout(Timer::Server(timer)) => ServerEvent::Timeout(timer),
            Event::Chosen(pick) => ServerEvent::Chosen(pick),
            Event::Command(code) => {
                if self.server.takes(me, code) {
                    self.server.command(server, out);
                }
                return;
            }
            Event::Message { .. } | Event::Timeout(_) => return,
        };
        self.server.step(me, server, event, out);
    }

    fn crash(&self, state: Self::State) -> Self::Disk {
        match state {
            Process::Server(server) => ProcessDisk::Server(self.server.crash(server)),
            Process::Client(client) => ProcessDisk::Client(client.number, client.seen),
        }
    }
}

#[cfg(test)]
mod tests;
