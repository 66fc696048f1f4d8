//! The interface through which diagrams observe a replicated store. Each submodule implements it
//! for one store or wrapper.

mod around;
mod dynamo;
mod either;
mod lazy;
mod levels;
mod lock;
mod pbft;
mod raft;
mod register;
mod services;
mod timeline;

use super::record::{Broken, What};
use check::analysis::evidence::Event;
use machine::{Machine, NodeId, Time};
use protocols::invariant::Invariant;
use protocols::store::client::{Key, Op, OpId, Process, ProcessDisk, Server, System, Value, Wire};
use sim::Life;

/// A write, as its operation id, key and value.
pub type Write = (OpId, Key, Value);

/// A replicated store that a diagram can display and check. The trait describes the store's servers
/// and messages, and defines its invariants, convergence and durability.
pub trait Watched: Server + 'static {
    /// The history (ghost) variables of the invariants. They must be bounded in size, because every
    /// checkpoint clones them.
    type Ghost: Clone;
    /// The state that all replicas must reach to have converged.
    type Goal: Clone;

    /// Returns the invariants, in the order of the paper that defines them.
    fn rules(&self) -> &'static [Rule] {
        &[]
    }
    /// Returns the initial history variables.
    fn ghost(&self) -> Self::Ghost;
    /// Updates the history variables after a step of `node`, and returns all invariants that are
    /// now violated.
    fn observe(
        &self,
        ghost: &mut Self::Ghost,
        servers: &Servers<'_, Self>,
        node: NodeId,
    ) -> Vec<Broken>;

    /// Returns the goal that replicas must reach to converge from their current states.
    fn goal(&self, servers: &Servers<'_, Self>) -> Self::Goal;
    /// Returns true if the replicas have reached `goal`.
    fn reached(&self, goal: &Self::Goal, servers: &Servers<'_, Self>) -> bool;
    /// Returns true if a server still holds `write`, or a later write that was made with knowledge
    /// of it.
    fn holds(ghost: &Self::Ghost, kept: Kept<'_, Self>, write: Write) -> bool;

    /// Returns true if the servers elect leaders.
    fn has_leaders(&self) -> bool {
        false
    }
    /// Returns the current leader, if there is one.
    fn leader(&self, servers: &Servers<'_, Self>) -> Option<NodeId> {
        let _ = servers;
        None
    }
    /// Returns true if the store discards one of two concurrent writes by design.
    fn discards(&self) -> bool {
        false
    }
    /// Returns the timer that expires when a server hears from no leader, and its longest timeout.
    fn alarm(&self) -> Option<(Self::Timer, Time)> {
        None
    }

    /// Returns the displayed state of a server.
    fn face(state: &Self::State) -> Face;
    /// Returns the number of entries in a server's log and the number that are committed, if the
    /// server keeps a log.
    fn log(state: &Self::State) -> Option<(u32, u32)> {
        let _ = state;
        None
    }
    /// Describes the rest of a server's state in sentences. The text may be empty.
    fn detail(state: &Self::State) -> String {
        let _ = state;
        String::new()
    }
    /// Converts a server's note to a lease or vote event, if it is one.
    fn evidence(node: NodeId, note: &Self::Note) -> Option<Event> {
        let _ = (node, note);
        None
    }
    /// Converts a server's note to an event for the record, or returns `None` to ignore it.
    fn tell(note: &Self::Note) -> Option<What>;
    /// Returns the kind of a message between servers.
    fn kind(peer: &Self::Peer) -> Kind;
    /// Describes a message between servers in a few words.
    fn describe(peer: &Self::Peer) -> String;
    /// Returns the client operation that a message serves, if it serves exactly one.
    fn operation(peer: &Self::Peer) -> Option<OpId> {
        let _ = peer;
        None
    }
}

/// A function that returns the current state of a server, or `None` if the server is down.
pub type Servers<'a, S> = dyn Fn(NodeId) -> Option<&'a <S as Server>::State> + 'a;

/// The data that a server holds.
pub enum Kept<'a, S: Server> {
    /// The state of a server that is up.
    Up(&'a S::State),
    /// The disk of a server that is down.
    Down(&'a S::Disk),
}

/// The role of a server.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Role {
    /// A server without a special role.
    #[default]
    Peer,
    /// A follower of a leader.
    Follower,
    /// A candidate in an election.
    Candidate,
    /// A leader.
    Leader,
}

/// The kinds of message. Each kind has its own symbol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    /// A client's read, or a read from a replica.
    Read,
    /// A client's write, or a write to a replica.
    Write,
    /// The response to a read or a write.
    Answer,
    /// A request for a vote, or a similar query.
    Ask,
    /// A vote or a refusal.
    Vote,
    /// New log entries or values for a replica.
    Append,
    /// The acknowledgement of new entries or values.
    Ack,
    /// A heartbeat.
    Heartbeat,
    /// Background synchronization between replicas (anti-entropy).
    Gossip,
}

impl Kind {
    /// All kinds, in drawing order.
    pub const ALL: [Self; 9] = [
        Self::Heartbeat,
        Self::Gossip,
        Self::Ask,
        Self::Vote,
        Self::Append,
        Self::Ack,
        Self::Read,
        Self::Write,
        Self::Answer,
    ];
}

/// The displayed state of a server.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Face {
    /// The server's role.
    pub role: Role,
    /// True if the server holds a copy of the first register.
    pub holds: bool,
    /// The value of the first register, or 0 if it was never written.
    pub value: Value,
    /// The number of concurrent values (siblings) that the server holds.
    pub siblings: u8,
    /// The version of the value, in the protocol's own notation.
    pub version: String,
    /// An explanation of that notation.
    pub about: &'static str,
    /// The function of a server that is not a replica, such as "lock service". Empty for a replica.
    pub apart: &'static str,
}

/// The id and the text of an invariant, as its verdict shows them.
#[derive(Clone, Copy, Debug)]
pub struct Rule {
    /// The stable id.
    pub id: &'static str,
    /// The name of the invariant in its paper.
    pub name: &'static str,
    /// The statement of the invariant.
    pub sentence: &'static str,
}

impl Rule {
    const fn of<F>(invariant: &Invariant<F>) -> Self {
        Self { id: invariant.id, name: invariant.name, sentence: invariant.sentence }
    }
}

/// The simulated system: a store and its clients.
pub type Cluster<S> = System<S>;
/// The simulator's state for a cluster.
pub type World<S> = sim::World<Cluster<S>>;
/// A message in a cluster.
pub type Msg<S> = <Cluster<S> as Machine>::Msg;

/// Returns the state of server `at`, if it is up.
pub fn server<S: Server>(world: &World<S>, at: NodeId) -> Option<&S::State> {
    match world.state(at) {
        Some(Process::Server(state)) => Some(state),
        _ => None,
    }
}

/// Returns true if a server, up or down, still holds `write` or a later write that was made with
/// knowledge of it.
pub fn holds<S: Watched>(ghost: &S::Ghost, life: &Life<Cluster<S>>, write: Write) -> bool {
    match life {
        Life::Up(Process::Server(state)) => S::holds(ghost, Kept::Up(state), write),
        Life::Down(ProcessDisk::Server(disk)) => S::holds(ghost, Kept::Down(disk), write),
        _ => false,
    }
}

/// Returns the kind of any message in a cluster.
pub fn kind<S: Watched>(msg: &Msg<S>) -> Kind {
    match msg {
        Wire::Request(_, Op::Read(_), _) => Kind::Read,
        Wire::Request(_, Op::Write(..), _) => Kind::Write,
        Wire::Response(..) => Kind::Answer,
        Wire::Peer(peer) => S::kind(peer),
    }
}
