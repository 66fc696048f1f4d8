//! Clients of a replicated store, and the interface between clients and servers.
//!
//! A store implements [`Server`], and [`System`] adds the clients of a [`Workload`]. A client's
//! *home replica* is the server to which it normally sends its requests. The *driver* is the
//! simulator, model checker or script that runs the system.

pub(crate) mod admission;
mod display;
mod requests;

use super::reason::{Obstacle, Reason};
use machine::{ClockReading, Effects, ElectionTimer, Event, Machine, NodeId, Ratio, Time};
use std::hash::Hash;
use std::ops::RangeInclusive;

pub use machine::OpId;

/// The key of a register.
pub type Key = u8;
/// The value of a register. Writers never write the same value twice; 0 means "never written".
pub type Value = u32;

/// An operation that a client requests from a store.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Op {
    /// Read a register.
    Read(Key),
    /// Write a register.
    Write(Key, Value),
}

impl Op {
    /// Returns the key that the operation reads or writes.
    #[must_use]
    pub const fn key(self) -> Key {
        match self {
            Self::Read(key) | Self::Write(key, _) => key,
        }
    }
}

/// The outcome of one attempt at an operation, as reported by the server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Outcome {
    /// The write is acknowledged.
    Written,
    /// The value read (0 if never written) and the number of siblings that it was chosen from (1 if
    /// there was no conflict).
    Read(Value, u8),
    /// The operation was definitely not executed, for example because the server has no leader or
    /// no quorum.
    Refused,
    /// The operation may or may not have been executed, for example because the server timed out
    /// waiting for a quorum.
    Unknown,
}

/// A session token: a summary of the state that a client has observed. The client sends it with
/// each request, so that a server can detect that it lags behind the client (Terry et al. 1994,
/// "Session guarantees", PDIS).
pub trait Session: Clone + Default + Eq + Hash + Ord {
    /// Merges the token from a response into this token.
    fn merge(&mut self, other: Self);
}

/// The empty token, for stores without session guarantees.
impl Session for () {
    fn merge(&mut self, (): ()) {}
}

/// A message in a system of servers and clients. `P` is the type of messages between servers, and
/// `C` is the session token.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum WireMessage<P, C = ()> {
    /// A request from a client to a server.
    Request(OpId, Op, C),
    /// A response from a server to a client.
    Response(OpId, Outcome, C),
    /// A message between servers.
    Peer(P),
}

/// An event in a client's history, reported to observers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClientNote {
    /// The client began an operation.
    Invoked(OpId, Op),
    /// The operation ended. The outcome is also `Unknown` if every attempt timed out.
    Returned(OpId, Outcome),
}

/// A server of a replicated store. It is like a [`Machine`] without the clients, which [`System`]
/// adds.
///
/// A server writes its effects directly to the system's list through [`ServerEffects`], so that a
/// step never copies an effect.
pub trait Server: Clone {
    /// The state of a running server. See [`Machine::State`].
    type State: Clone + Eq + Hash;
    /// The state that survives a crash. See [`Machine::Disk`].
    type Disk: Clone + Eq + Hash + Default;
    /// A message between servers.
    type Peer: Clone + Eq + Hash + Ord;
    /// The identifier of a timer. See [`Machine::Timer`].
    type Timer: Copy + Eq + Hash + Ord;
    /// An event reported to observers. See [`Machine::Note`].
    type Note: Clone;
    /// The session token that clients carry.
    type Session: Session;

    /// True if the server reads a clock. See [`Machine::READS_CLOCK`].
    const READS_CLOCK: bool = false;

    /// Returns the server to which a client sends an operation. The default is the client's home
    /// replica.
    fn route(&self, home: NodeId, _id: OpId) -> NodeId {
        home
    }

    /// Returns true if clients may send requests to `node`. A lock service, for example, takes none.
    fn serves_clients(&self, _node: NodeId) -> bool {
        true
    }

    /// Returns a server's election timer. See [`Machine::election_timer_of`].
    fn election_timer_of(&self, _state: &Self::State) -> Option<ElectionTimer<Self::Timer>> {
        None
    }

    /// Starts a server from its disk. See [`Machine::boot`].
    fn boot(&self, me: NodeId, disk: Self::Disk, out: &mut dyn ServerEffects<Self>) -> Self::State;

    /// Handles one event. See [`Machine::step`].
    fn step(
        &self,
        me: NodeId,
        state: &mut Self::State,
        event: ServerEvent<Self>,
        out: &mut dyn ServerEffects<Self>,
    );

    /// Returns true if `node` accepts the external command with this code. By default a server
    /// accepts no commands.
    fn accepts_command(&self, _node: NodeId, _code: u32) -> bool {
        false
    }
    /// Handles an external command that the server [accepts](Self::accepts_command).
    fn handle_command(
        &self,
        _state: &mut Self::State,
        _code: u32,
        _out: &mut dyn ServerEffects<Self>,
    ) {
    }

    /// Returns the condition for which a request is waiting at this server, if it is waiting.
    fn obstacle(&self, _state: &Self::State, _id: OpId) -> Option<Obstacle> {
        None
    }

    /// Returns the state that survives a crash. See [`Machine::crash`].
    fn crash(&self, state: Self::State) -> Self::Disk;
}

/// The context of one step of a server. A protocol implements its event handlers as methods of this
/// type.
pub(crate) struct StepContext<'a, S: Server> {
    pub server: &'a S,
    pub me: NodeId,
    pub state: &'a mut S::State,
    pub out: &'a mut dyn ServerEffects<S>,
}

/// Returns the server for a client that moves to the next server in the ring after each operation.
pub(crate) fn next_home(home: NodeId, id: OpId, servers: u8) -> NodeId {
    let earlier_ops = id.number - 1;
    NodeId(((u32::from(home.0) + earlier_ops) % u32::from(servers)) as u8)
}

/// An input event of a server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ServerEvent<S: Server> {
    /// A client request with the client's session token. The server replies with a
    /// [`WireMessage::Response`] to [`OpId::client`].
    Request(OpId, Op, S::Session),
    /// A message from another server.
    Peer(NodeId, S::Peer),
    /// A timer expired.
    Timeout(S::Timer),
    /// The result of a nondeterministic choice.
    Chosen(u32),
}

/// The destination of the effects of a server `S`: either its system, or another server that wraps
/// it.
pub trait ServerEffects<S: Server> {
    /// Returns the reading of the local clock. See [`Effects::clock`].
    fn clock(&self) -> ClockReading {
        debug_assert!(!S::READS_CLOCK, "the driver of this server provides no clock");
        ClockReading::default()
    }
    /// Sends a message to another server.
    fn send(&mut self, to: NodeId, peer: S::Peer);
    /// Sends a response and a session token to a client.
    fn respond(&mut self, id: OpId, outcome: Outcome, session: S::Session);
    /// Sets a timer. See [`Effects::set_timer`].
    fn set_timer(&mut self, timer: S::Timer, after: RangeInclusive<Time>);
    /// Cancels a timer. See [`Effects::cancel_timer`].
    fn cancel_timer(&mut self, timer: S::Timer);
    /// Requests a nondeterministic choice. See [`Effects::choose`].
    fn choose(&mut self, of: u32);
    /// Reports an event to observers. See [`Effects::note`].
    fn note(&mut self, note: S::Note);
    /// Reports the reason for a decision to observers. By default, the reason is dropped.
    fn explain(&mut self, _reason: Reason) {}
}

/// Each method calls an inherent method of [`Effects`], which takes precedence over a trait method
/// of the same name, so none of them recurses.
impl<S: Server> ServerEffects<S> for Effects<System<S>> {
    fn clock(&self) -> ClockReading {
        self.clock()
    }

    fn send(&mut self, to: NodeId, peer: S::Peer) {
        self.send(to, WireMessage::Peer(peer));
    }

    fn respond(&mut self, id: OpId, outcome: Outcome, session: S::Session) {
        self.send(id.client, WireMessage::Response(id, outcome, session));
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

    fn explain(&mut self, reason: Reason) {
        self.note(Note::Reason(reason));
    }
}

/// Servers and clients combined into one [`Machine`], so that a driver needs no notion of a client.
/// The servers are the processes `0..workload.servers`, and the clients follow.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct System<S> {
    /// The servers' configuration.
    pub server: S,
    /// The clients' configuration.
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
    /// The disk of a process that never ran, or that lost its disk.
    #[default]
    Empty,
    /// A server's disk.
    Server(D),
    /// A client's operation count and session token. The count prevents the reuse of operation ids
    /// and values after a crash.
    Client(u32, C),
}

/// A timer of a [`System`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer<T> {
    /// A server's timer.
    Server(T),
    /// A client's timer.
    Client(ClientTimer),
}

/// A note of a [`System`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Note<N> {
    /// A server's note.
    Server(N),
    /// A client's note.
    Client(ClientNote),
    /// The reason for a server's decision. It is no event of its own, so traces leave it out.
    Reason(Reason),
}

/// The timers of a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ClientTimer {
    /// The next operation is due.
    Next,
    /// The pending attempt timed out.
    Timeout,
}

/// The number and the behavior of the clients.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Workload {
    /// The number of servers. They come first among the processes.
    pub servers: u8,
    /// The number of clients.
    pub clients: u8,
    /// The number of registers. Clients use the keys `0..keys`.
    pub keys: u8,
    /// The fraction of operations that are reads.
    pub read_share: Ratio,
    /// The rule for starting the next operation.
    pub pace: Pace,
    /// The initial delay of a client, which gives the servers time to start.
    pub begin: Time,
    /// The timeout of one attempt.
    pub timeout: Time,
    /// The number of attempts before a client gives up an operation.
    pub attempts: u8,
    /// The home replica of each client. Clients beyond the end of the list are spread evenly over
    /// the servers.
    pub homes: Vec<NodeId>,
    /// The operations that write the values 1, 2, 3 and so on. Other writes get larger values.
    pub ordered_writes: Vec<OpId>,
    /// True if all writes get the values 1, 2, 3 and so on, in the order in which they start. Only
    /// the simulator supports this. See [`Effects::next_serial`].
    pub increasing_values: bool,
}

/// The rule for when a client starts its next operation. A client never has two operations in
/// progress.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Pace {
    /// A closed loop: the next operation starts a think time after the previous one ends.
    Closed {
        /// The range of the think time.
        think: RangeInclusive<Time>,
    },
    /// Operations start at a rate that is independent of the servers. A tick is skipped if the
    /// client is busy.
    Rate {
        /// The mean time between ticks. Each interval is uniform between 0.5 and 1.5 times the
        /// mean.
        interval: Time,
    },
    /// Operations start only on an external command.
    Manual,
}

/// The state of a client. A client sends one operation at a time to one server.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct ClientState<C = ()> {
    /// The sequence number of the latest operation, or 0 before the first.
    number: u32,
    pending: Option<PendingOp>,
    /// The codes of the commands that arrived while an operation was pending, oldest first.
    queue: Vec<u32>,
    session: C,
}

/// The operation for which a client awaits a response.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct PendingOp {
    op: Op,
    /// The number of earlier attempts.
    attempt: u8,
    /// The server to which the command was addressed, if any.
    server: Option<NodeId>,
}

/// The maximum number of commands that a busy client queues. Further commands are dropped.
pub const QUEUE_MAX: usize = 8;

impl<C> ClientState<C> {
    /// Returns the pending operation and its number of retries.
    #[must_use]
    pub fn pending(&self) -> Option<(Op, u8)> {
        self.pending.map(|pending| (pending.op, pending.attempt))
    }

    /// Returns the number of operations that the client has started.
    #[must_use]
    pub fn op_count(&self) -> u32 {
        self.number
    }

    /// Returns the client's session token.
    #[must_use]
    pub fn session(&self) -> &C {
        &self.session
    }
}

impl Workload {
    /// Creates a workload whose clients use one register and act only on external commands.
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
            ordered_writes: Vec::new(),
            increasing_values: false,
        }
    }

    /// Returns the home replica of the client `me`.
    #[must_use]
    pub fn home(&self, me: NodeId) -> NodeId {
        let client = u16::from(me.0.saturating_sub(self.servers));
        if let Some(home) = self.homes.get(usize::from(client)) {
            return *home;
        }
        NodeId((client * u16::from(self.servers) / u16::from(self.clients.max(1))) as u8)
    }

    /// Returns the total number of servers and clients.
    #[must_use]
    pub fn processes(&self) -> usize {
        usize::from(self.servers) + usize::from(self.clients)
    }
}

impl<S: Server> Machine for System<S> {
    const READS_CLOCK: bool = S::READS_CLOCK;

    type State = Process<S::State, S::Session>;
    type Disk = ProcessDisk<S::Disk, S::Session>;
    type Msg = WireMessage<S::Peer, S::Session>;
    type Timer = Timer<S::Timer>;
    type Note = Note<S::Note>;

    fn boot(&self, me: NodeId, disk: Self::Disk, out: &mut Effects<Self>) -> Self::State {
        if me.0 < self.workload.servers {
            let disk = if let ProcessDisk::Server(disk) = disk { disk } else { S::Disk::default() };
            Process::Server(self.server.boot(me, disk, out))
        } else {
            let disk = if let ProcessDisk::Client(number, session) = disk {
                (number, session)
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
            Event::Message { from, msg: WireMessage::Peer(msg) } => ServerEvent::Peer(from, msg),
            Event::Message { msg: WireMessage::Request(id, op, session), .. } => {
                ServerEvent::Request(id, op, session)
            }
            Event::Timeout(Timer::Server(timer)) => ServerEvent::Timeout(timer),
            Event::Chosen(choice) => ServerEvent::Chosen(choice),
            Event::Command(code) => {
                if self.server.accepts_command(me, code) {
                    self.server.handle_command(server, code, out);
                }
                return;
            }
            // Responses and client timers occur only at clients.
            Event::Message { .. } | Event::Timeout(_) => return,
        };
        self.server.step(me, server, event, out);
    }

    fn election_timer_of(&self, state: &Self::State) -> Option<ElectionTimer<Self::Timer>> {
        let Process::Server(server) = state else { return None };
        Some(self.server.election_timer_of(server)?.map(Timer::Server))
    }

    fn drops_commands(&self, state: &Self::State) -> bool {
        matches!(state, Process::Client(it) if it.pending.is_some() && it.queue.len() >= QUEUE_MAX)
    }

    fn crash(&self, state: Self::State) -> Self::Disk {
        match state {
            Process::Server(server) => ProcessDisk::Server(self.server.crash(server)),
            Process::Client(client) => ProcessDisk::Client(client.number, client.session),
        }
    }
}

#[cfg(test)]
mod tests;
