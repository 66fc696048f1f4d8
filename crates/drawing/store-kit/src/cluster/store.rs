//! The interface through which diagrams observe a replicated store.
//!
//! Each store has one folder. Its `mod.rs` implements [`ObservableStore`], its `trace.rs`
//! implements `Traced`, and its `sketch.rs`, if it has a sketch, implements `Payloads` and
//! `SketchedStore`.

mod dynamo;
mod elected;
mod epaxos;
pub mod forwarding;
mod isr;
mod lazy;
mod levels;
mod lock;
mod modes;
mod pbft;
mod pnuts;
mod raft;
mod register;
mod services;
mod supervised;
mod write_region;

use super::record::{InvariantViolation, Notice, StoreEvent};
use super::sketch::payload::Payloads;
use super::trace::Traced;
use consistency::analysis::evidence::Event;
use machine::{Machine, NodeId, NodeSet, Time};
use protocols::invariant::Invariant;
use protocols::store::client::{
    Key, Op, OpId, Process, ProcessDisk, Server, System, Value, WireMessage,
};
use sim::ProcessState;

/// The key of the first register, x. Pictures show only this register's value.
pub const SHOWN_KEY: Key = 0;

/// The value of a register before its first write.
pub const NEVER_WRITTEN: Value = 0;

/// A write, as its operation id, key and value.
pub type Write = (OpId, Key, Value);

/// A replicated store that a diagram can display and check. The trait describes the store's servers
/// and messages, and defines its invariants, convergence and durability.
pub trait ObservableStore: Payloads + Traced + 'static {
    /// The history (ghost) variables of the invariants. They must be bounded in size, because every
    /// checkpoint clones them.
    type Ghost: Clone;
    /// The state that all replicas must reach to have converged.
    type Goal: Clone;

    /// Returns the invariants, in the order of the paper that defines them.
    fn invariants(&self) -> &'static [InvariantInfo] {
        &[]
    }
    /// Returns the initial history variables.
    fn ghost(&self) -> Self::Ghost;
    /// Updates the history variables after a step of `node`, and returns all invariants that are
    /// now violated.
    fn check_invariants(
        &self,
        ghost: &mut Self::Ghost,
        servers: &Servers<'_, Self>,
        node: NodeId,
    ) -> Vec<InvariantViolation> {
        let _ = (ghost, servers, node);
        Vec::new()
    }

    /// Returns the goal that replicas must reach to converge from their current states.
    fn convergence_goal(&self, servers: &Servers<'_, Self>) -> Self::Goal;
    /// Returns true if the replicas have reached `goal`.
    fn has_converged(&self, goal: &Self::Goal, servers: &Servers<'_, Self>) -> bool;
    /// Returns true if a server still holds `write`, or a later write that was made with knowledge
    /// of it.
    fn holds_write(ghost: &Self::Ghost, data: ServerData<'_, Self>, write: Write) -> bool;

    /// Returns the current leader, if there is one.
    fn leader(&self, _servers: &Servers<'_, Self>) -> Option<NodeId> {
        None
    }
    /// Returns the properties that follow from the store's settings.
    fn design(&self) -> Design {
        Design::default()
    }
    /// Returns the timer that expires when a server hears from no leader, and its longest timeout.
    fn election_timer(&self) -> Option<(Self::Timer, Time)> {
        None
    }

    /// Returns the displayed state of a server.
    fn server_view(state: &Self::State) -> ServerView;
    /// Returns the end of a server's log, if the server keeps a log.
    fn log_view(&self, _state: &Self::State) -> Option<LogView> {
        None
    }
    /// Returns the end of the log on the disk of a server that is down, if it has a log.
    fn stored_log(_disk: &Self::Disk) -> Option<LogView> {
        None
    }
    /// Returns the concurrent values of the first register, if a server can hold several.
    fn sibling_values(_state: &Self::State) -> Vec<Value> {
        Vec::new()
    }
    /// Describes the rest of a server's state in sentences. The text may be empty.
    fn describe_state(_state: &Self::State) -> String {
        String::new()
    }
    /// Converts a server's note to a lease or vote event, if it is one.
    fn evidence(_node: NodeId, _note: &Self::Note) -> Option<Event> {
        None
    }
    /// Converts a server's note to an event for the record, or returns `None` to ignore it.
    fn event_kind(note: &Self::Note) -> Option<StoreEvent>;
    /// Returns the read and its conflicting values, if a server's note reports such values.
    fn siblings(_note: &Self::Note) -> Option<(OpId, [Value; 4])> {
        None
    }
    /// Converts a server's note to a fact that authors can expect, if it has one.
    fn fact(_note: &Self::Note) -> Option<figure::Fact> {
        None
    }
    /// Returns the kind of a message between servers.
    fn message_kind(message: &Self::Peer) -> MessageKind;
    /// Returns true if a message is one of plain Raft's appends, and carries a client's write.
    fn appends_write(_message: &Self::Peer) -> bool {
        false
    }
    /// Describes a message between servers in a few words, for the page.
    fn describe_message(message: &Self::Peer) -> String;
    /// Returns the label of a message between servers in a picture, such as
    /// `append x = 3` or `Vote for me (term 4)`.
    fn message_label(message: &Self::Peer) -> String;
    /// Returns the client operation that a message serves, if it serves exactly one.
    fn operation(_message: &Self::Peer) -> Option<OpId> {
        None
    }
    /// Returns the client operation whose request or answer a message passes on to one server. The
    /// messages of a quorum do not count, because the operation can succeed without some of them.
    fn relayed_operation(message: &Self::Peer) -> Option<OpId> {
        use MessageKind::{Read, Response, Write};
        Self::operation(message)
            .filter(|_| matches!(Self::message_kind(message), Read | Write | Response))
    }
}

/// The properties of a store that are the same throughout a run.
#[derive(Clone, Copy, Debug, Default)]
pub struct Design {
    /// True if the servers elect leaders.
    pub has_leaders: bool,
    /// True if the replicas keep logs.
    pub has_logs: bool,
    /// True if the store discards one of two concurrent writes by design.
    pub discards_concurrent_writes: bool,
    /// True if each key belongs to only some of the servers, so that only those converge.
    pub has_key_owners: bool,
    /// The servers that store the first key, if there are others that never do.
    pub exclusive_owners: Option<NodeSet>,
    /// The server that only coordinates the others, and so is not a replica.
    pub controller: Option<NodeId>,
    /// True if a Byzantine server answers reads with forged values.
    pub has_forger: bool,
}

/// A function that returns the current state of a server, or `None` if the server is down.
pub type Servers<'a, S> = dyn Fn(NodeId) -> Option<&'a <S as Server>::State> + 'a;

/// The data that a server holds.
pub enum ServerData<'a, S: Server> {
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
    /// A server that asks whether it would win the election of this term, without entering it.
    PreCandidate(u32),
    /// A candidate in an election.
    Candidate,
    /// A leader.
    Leader,
}

impl Role {
    /// Returns true if the server asks for votes or for pre-votes.
    #[must_use]
    pub fn is_campaigning(self) -> bool {
        matches!(self, Self::PreCandidate(_) | Self::Candidate)
    }
}

/// The kinds of message. Each kind has its own symbol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum MessageKind {
    /// A client's read, or a read from a replica.
    Read,
    /// A client's write, or a write to a replica.
    Write,
    /// The response to a read or a write.
    Response,
    /// A request for a vote, or a similar query.
    Query,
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

/// The displayed state of a server.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ServerView {
    /// The server's role.
    pub role: Role,
    /// True if the server holds a copy of the first register.
    pub has_value: bool,
    /// The value of the first register, or [`NEVER_WRITTEN`].
    pub value: Value,
    /// The number of concurrent values (siblings) that the server holds.
    pub siblings: u8,
    /// The version of the value, in the protocol's own notation. A server without a value may give
    /// its state instead, such as `decided 1`.
    pub version: String,
    /// True if `version` is only a notation, such as a version vector, and so needs a label.
    pub version_needs_label: bool,
    /// A shorter form of that state, such as `1`. Empty if there is none.
    pub short_version: String,
    /// An explanation of `version`.
    pub version_help: &'static str,
    /// The function of a server that is not a replica, such as "lock service". Empty for a replica.
    pub special_role: &'static str,
}

impl ServerView {
    /// Returns the view of a peer that holds one value.
    fn holding(value: Value) -> Self {
        Self { has_value: true, value, siblings: 1, ..Self::default() }
    }
}

/// The displayed end of a replica's log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogView {
    /// The protocol's word for a leader's period of office: `term` or `epoch`.
    pub term_name: &'static str,
    /// The replica's current term.
    pub term: u32,
    /// The index of the last entry. The first entry has index 1.
    pub last: u32,
    /// The index of the last entry that the replica knows to be committed.
    pub commit: u32,
    /// The latest entries, oldest first. There are at most [`Self::ENTRIES_MAX`].
    pub entries: Vec<LogEntry>,
    /// The votes that a candidate has, or the copies of a leader's uncommitted last entry, and the
    /// number that is needed.
    pub quorum: Option<(usize, usize)>,
    /// The indices of the uncommitted entries that repeat an earlier write, and will not be applied.
    pub duplicates: Vec<u32>,
}

impl LogView {
    /// The largest number of entries that a view holds.
    pub const ENTRIES_MAX: u32 = 12;

    /// Returns the value that a register will have once the uncommitted entries are applied, unless
    /// none of them writes to it.
    pub fn uncommitted(&self, key: Key) -> Option<Value> {
        let open = self.entries.iter().rev().take_while(|it| it.index > self.commit);
        open.filter(|it| !self.duplicates.contains(&it.index)).find_map(|it| match it.content {
            EntryContent::Write(written, value) if written == key => Some(value),
            _ => None,
        })
    }
}

/// One entry of a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LogEntry {
    /// The position in the log.
    pub index: u32,
    /// The term of the leader that created the entry.
    pub term: u32,
    /// The content.
    pub content: EntryContent,
}

/// The content of a log entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EntryContent {
    /// The write of a value to a register.
    Write(Key, Value),
    /// A change to the membership of this server.
    Membership(NodeId),
    /// Nothing, as in the entry with which a Raft leader begins its term.
    Empty,
}

/// The id and the text of an invariant, as its verdict shows them.
#[derive(Clone, Copy, Debug)]
pub struct InvariantInfo {
    /// The stable id.
    pub id: &'static str,
    /// The key of the name of the invariant in its paper.
    pub name: &'static str,
    /// The key of the statement of the invariant.
    pub sentence: &'static str,
}

impl InvariantInfo {
    /// Describes a protocol's invariant with the keys of two messages.
    const fn of<F>(invariant: &Invariant<F>, name: &'static str, sentence: &'static str) -> Self {
        Self { id: invariant.id, name, sentence }
    }
}

/// The simulated system: a store and its clients.
pub type Cluster<S> = System<S>;
/// The simulator's state for a cluster.
pub type World<S> = sim::World<Cluster<S>>;
/// A message in a cluster.
pub type Msg<S> = <Cluster<S> as Machine>::Msg;

/// Returns the state of server `node`, if it is up.
pub fn server<S: Server>(world: &World<S>, node: NodeId) -> Option<&S::State> {
    match world.state(node) {
        Some(Process::Server(state)) => Some(state),
        _ => None,
    }
}

/// Returns true if a server, up or down, still holds `write` or a later write that was made with
/// knowledge of it.
pub fn holds_write<S: ObservableStore>(
    ghost: &S::Ghost,
    process: &ProcessState<Cluster<S>>,
    write: Write,
) -> bool {
    match process {
        ProcessState::Up(Process::Server(state)) => {
            S::holds_write(ghost, ServerData::Up(state), write)
        }
        ProcessState::Down(ProcessDisk::Server(disk)) => {
            S::holds_write(ghost, ServerData::Down(disk), write)
        }
        _ => false,
    }
}

/// Returns the kind of any message in a cluster.
pub fn kind<S: ObservableStore>(msg: &Msg<S>) -> MessageKind {
    match msg {
        WireMessage::Request(_, Op::Read(_), _) => MessageKind::Read,
        WireMessage::Request(_, Op::Write(..), _) => MessageKind::Write,
        WireMessage::Response(..) => MessageKind::Response,
        WireMessage::Peer(message) => S::message_kind(message),
    }
}

/// Returns the id of the legend symbol for a kind of message.
pub fn message_symbol(kind: MessageKind) -> &'static str {
    match kind {
        MessageKind::Read => "read",
        MessageKind::Write => "write",
        MessageKind::Response => "answer",
        MessageKind::Query => "ask",
        MessageKind::Vote => "vote",
        MessageKind::Append => "append",
        MessageKind::Ack => "ack",
        MessageKind::Heartbeat => "heartbeat",
        MessageKind::Gossip => "gossip",
    }
}
