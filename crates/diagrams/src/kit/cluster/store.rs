//! What diagrams over a cluster ask of a replicated store, whichever it is.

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

/// A write: its operation, its key, its value.
pub type Write = (OpId, Key, Value);

/// A store that can be watched: what its servers look like, say and hold, and what must be true of them.
pub trait Watched: Server + 'static {
    /// History variables of the invariants; bounded, and cloned with every checkpoint.
    type Ghost: Clone;
    /// What all replicas must have reached to have converged.
    type Goal: Clone;

    /// The invariants, in the order of their paper.
    fn rules(&self) -> &'static [Rule] {
        &[]
    }
    /// No history yet.
    fn ghost(&self) -> Self::Ghost;
    /// Checks the invariants after a step of `node`: all that are broken now.
    fn observe(
        &self,
        ghost: &mut Self::Ghost,
        servers: &Servers<'_, Self>,
        node: NodeId,
    ) -> Vec<Broken>;

    /// What everybody must reach from here.
    fn goal(&self, servers: &Servers<'_, Self>) -> Self::Goal;
    /// Whether everybody has.
    fn reached(&self, goal: &Self::Goal, servers: &Servers<'_, Self>) -> bool;
    /// Whether a server still holds that write, or one that has replaced it knowingly.
    fn holds(ghost: &Self::Ghost, kept: Kept<'_, Self>, write: Write) -> bool;

    /// Whether servers elect leaders.
    fn has_leaders(&self) -> bool {
        false
    }
    /// Who leads, if anybody does.
    fn leader(&self, servers: &Servers<'_, Self>) -> Option<NodeId> {
        let _ = servers;
        None
    }
    /// Whether it discards one of two concurrent writes by design.
    fn discards(&self) -> bool {
        false
    }
    /// The timer that runs out while a server hears of no leader, and the longest it is set for.
    fn alarm(&self) -> Option<(Self::Timer, Time)> {
        None
    }

    /// What a server looks like.
    fn face(state: &Self::State) -> Face;
    /// How many entries its log has, and how many of them are committed, if it keeps one.
    fn log(state: &Self::State) -> Option<(u32, u32)> {
        let _ = state;
        None
    }
    /// What else it knows, in sentences; it may be nothing.
    fn detail(state: &Self::State) -> String {
        let _ = state;
        String::new()
    }
    /// What a server's note says of leases or votes, if anything.
    fn evidence(node: NodeId, note: &Self::Note) -> Option<Event> {
        let _ = (node, note);
        None
    }
    /// What a server's note means to a reader, if anything.
    fn tell(note: &Self::Note) -> Option<What>;
    /// The kind of a message between servers.
    fn kind(peer: &Self::Peer) -> Kind;
    /// What it says, in a few words.
    fn describe(peer: &Self::Peer) -> String;
    /// The client's operation that it is for, if it is for one alone.
    fn operation(peer: &Self::Peer) -> Option<OpId> {
        let _ = peer;
        None
    }
}

/// The servers of one moment: the state of each that is up.
pub type Servers<'a, S> = dyn Fn(NodeId) -> Option<&'a <S as Server>::State> + 'a;

/// What a server holds.
pub enum Kept<'a, S: Server> {
    /// It is up.
    Up(&'a S::State),
    /// It is down: its disk.
    Down(&'a S::Disk),
}

/// A part a server plays.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Role {
    /// A peer among peers.
    #[default]
    Peer,
    /// It follows a leader.
    Follower,
    /// It stands for election.
    Candidate,
    /// It leads.
    Leader,
}

/// Kinds of message, each with a mark of its own.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    /// A client's read, or a read of a copy.
    Read,
    /// A client's write, or a write of a copy.
    Write,
    /// The answer to either.
    Answer,
    /// A request for a vote.
    Ask,
    /// A vote, or a refusal.
    Vote,
    /// New entries of the log.
    Append,
    /// Their acknowledgement.
    Ack,
    /// A sign of life.
    Heartbeat,
    /// Replicas comparing notes behind the clients' backs.
    Gossip,
}

impl Kind {
    /// All of them.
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

/// A server as the picture shows it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Face {
    /// The part it plays.
    pub role: Role,
    /// Whether it holds a copy of the first register at all.
    pub holds: bool,
    /// The value of the first register, 0 if never written.
    pub value: Value,
    /// How many values it holds at once.
    pub siblings: u8,
    /// Its version, in the protocol's own notation.
    pub version: String,
    /// What that stands for.
    pub about: &'static str,
    /// What a server is that is no replica.
    pub apart: &'static str,
}

/// An invariant, as its chip shows it.
#[derive(Clone, Copy, Debug)]
pub struct Rule {
    /// Stable id.
    pub id: &'static str,
    /// Its name in its paper.
    pub name: &'static str,
    /// What it says.
    pub sentence: &'static str,
}

impl Rule {
    const fn of<F>(invariant: &Invariant<F>) -> Self {
        Self { id: invariant.id, name: invariant.name, sentence: invariant.sentence }
    }
}

/// What such a diagram runs: a store and its clients.
pub type Cluster<S> = System<S>;
/// A moment of its run.
pub type World<S> = sim::World<Cluster<S>>;
/// A message of its run.
pub type Msg<S> = <Cluster<S> as Machine>::Msg;

/// The state of a server of `world`, if it is up.
pub fn server<S: Server>(world: &World<S>, at: NodeId) -> Option<&S::State> {
    match world.state(at) {
        Some(Process::Server(state)) => Some(state),
        _ => None,
    }
}

/// Whether a server, up or down, still holds that write or one that has replaced it knowingly.
pub fn holds<S: Watched>(ghost: &S::Ghost, life: &Life<Cluster<S>>, write: Write) -> bool {
    match life {
        Life::Up(Process::Server(state)) => S::holds(ghost, Kept::Up(state), write),
        Life::Down(ProcessDisk::Server(disk)) => S::holds(ghost, Kept::Down(disk), write),
        _ => false,
    }
}

/// The kind of any message of a system.
pub fn kind<S: Watched>(msg: &Msg<S>) -> Kind {
    match msg {
        Wire::Request(_, Op::Read(_), _) => Kind::Read,
        Wire::Request(_, Op::Write(..), _) => Kind::Write,
        Wire::Response(..) => Kind::Answer,
        Wire::Peer(peer) => S::kind(peer),
    }
}
