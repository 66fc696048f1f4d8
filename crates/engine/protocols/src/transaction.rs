//! Transactions on two shards, at four isolation levels. Each client runs one transaction.
//!
//! - Read committed: a client buffers its writes, and each shard publishes its part on arrival.
//! - Read atomic is RAMP-Fast (Bailis et al. 2014). A client prepares all its writes before it
//!   publishes any. A reader that sees only some of them fetches the others in a second round.
//! - The two strong levels follow FoundationDB (Zhou et al. 2021). A *sequencer* assigns read and
//!   commit versions. A *resolver* aborts a transaction if a key has changed between the two. It
//!   checks the written keys for snapshot isolation, and the read keys for serializability.
//!
//! Process k is the shard of key k. The sequencer and the resolver follow if the level has them, and
//! then the clients. All state is durable, and clients repeat their unanswered requests.

mod client;
mod servers;

use crate::store::client::Key;
pub use client::Client;
use machine::{Effects, Event, Machine, NodeId, Time};
pub use servers::{Resolver, Sequencer, Shard};

/// The keys x and y.
pub const KEYS: [Key; 2] = [0, 1];
/// The process that assigns versions.
pub const SEQUENCER: NodeId = NodeId(2);
/// The process that detects conflicts and logs the commits.
pub const RESOLVER: NodeId = NodeId(3);

/// Keys with their values.
pub type Items = Vec<(Key, u32)>;

/// An isolation level. The variants go from weak to strong.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Isolation {
    /// A transaction reads only committed values.
    ReadCommitted,
    /// A transaction sees all writes of another, or none.
    ReadAtomic,
    /// A transaction reads one snapshot, and the first of two concurrent writers of a key wins.
    Snapshot,
    /// Transactions appear to run one after another.
    Serializable,
}

impl Isolation {
    /// Returns the number of processes that are not clients.
    #[must_use]
    pub fn servers(self) -> u8 {
        if self >= Self::Snapshot { 4 } else { 2 }
    }
}

/// The logic of a transaction. Both keys start at 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Program {
    /// Sets both keys to 1.
    WriteBoth,
    /// Reads both keys.
    ReadBoth,
    /// Adds an amount to x.
    Add(u32),
    /// Sets this key to 1 if the other key is 0.
    Claim(Key),
}

impl Program {
    fn reads(self) -> Vec<Key> {
        match self {
            Self::WriteBoth => Vec::new(),
            Self::ReadBoth => KEYS.into(),
            Self::Add(_) => vec![0],
            Self::Claim(key) => vec![1 - key],
        }
    }

    fn writes(self, read: &[(Key, u32)]) -> Items {
        match (self, read) {
            (Self::WriteBoth, _) => KEYS.map(|key| (key, 1)).into(),
            (Self::Add(amount), &[(key, value)]) => vec![(key, value + amount)],
            (Self::Claim(key), [(_, 0)]) => vec![(key, 1)],
            _ => Vec::new(),
        }
    }
}

/// One version of a key. The default is the initial version.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Version {
    /// The writer's timestamp or commit version.
    pub number: u32,
    /// The value.
    pub value: u32,
    /// True if the writer also wrote the other key. This is RAMP's metadata.
    pub has_sibling: bool,
}

/// A transaction that asks to commit.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct CommitRequest {
    client: NodeId,
    read_version: u32,
    reads: Vec<Key>,
    writes: Items,
}

/// A message.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// Asks the sequencer for a read version.
    Begin,
    /// The latest resolved version.
    ReadVersion(u32),
    /// Asks a shard for its latest published version.
    ReadLatest,
    /// Asks a shard for one version, even if it is only prepared.
    Fetch(u32),
    /// Asks a shard for its value in a snapshot.
    ReadAt(u32),
    /// The reply to any read.
    Value(Version),
    /// Stores a version without publishing it.
    Prepare(Version),
    /// Acknowledges `Prepare`.
    Prepared,
    /// Makes a version visible.
    Publish(Version),
    /// Acknowledges `Publish`.
    Published,
    /// Asks the sequencer to commit.
    Commit(CommitRequest),
    /// Asks for a decision on the last request. The earlier ones fill any gap that a loss has left.
    Resolve(Vec<CommitRequest>),
    /// A commit version, with the key of its conflict if it aborts.
    Resolved(u32, Option<Key>),
    /// Asks the resolver to repeat `Apply`.
    Pull,
    /// A commit version, and all versions of the receiver's key up to it.
    Apply(u32, Vec<Version>),
}

/// An event at a client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Note {
    /// The transaction begins.
    Began,
    /// The reads have missed a write to this key, and need a second round.
    Missed(Key),
    /// The reads return.
    Read(Items),
    /// The client asks to commit these writes.
    Writing(Items),
    /// The transaction has committed.
    Committed,
    /// The resolver has found a conflict on this key.
    Aborted(Key),
}

/// The state of a process.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum State {
    /// A shard.
    Shard(Shard),
    /// The sequencer.
    Sequencer(Sequencer),
    /// The resolver.
    Resolver(Resolver),
    /// A client.
    Client(Client),
}

/// The store and its clients.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Transactions {
    /// The isolation level.
    pub isolation: Isolation,
    /// The start time and the program of each client.
    pub clients: Vec<(Time, Program)>,
    /// The time that a client takes between its reads and its writes.
    pub think: Time,
    /// The time after which a client repeats its requests.
    pub retry: Time,
}

impl Transactions {
    fn client(&self, node: NodeId) -> (Time, Program) {
        self.clients[usize::from(node.0 - self.isolation.servers())]
    }
}

impl Machine for Transactions {
    type State = State;
    type Disk = Option<State>;
    type Msg = Message;
    type Timer = ();
    type Note = Note;

    fn boot(&self, me: NodeId, disk: Option<State>, out: &mut Effects<Self>) -> State {
        let initial = match me {
            _ if me.0 >= self.isolation.servers() => {
                let (start, _) = self.client(me);
                out.set_timer((), start..=start);
                State::Client(Client::default())
            }
            SEQUENCER => State::Sequencer(Sequencer::default()),
            RESOLVER => State::Resolver(Resolver::default()),
            _ => State::Shard(Shard::default()),
        };
        disk.unwrap_or(initial)
    }

    fn step(&self, me: NodeId, state: &mut State, event: Event<Self>, out: &mut Effects<Self>) {
        match (state, event) {
            (State::Client(it), event) => it.step(self, me, &event, out),
            (State::Shard(it), Event::Message { from, msg }) => it.receive(from, msg, out),
            (State::Sequencer(it), Event::Message { from, msg }) => it.receive(from, msg, out),
            (State::Resolver(it), Event::Message { from, msg }) => {
                it.receive(self.isolation, from, msg, out);
            }
            _ => {}
        }
    }

    fn crash(&self, state: State) -> Option<State> {
        Some(state)
    }
}
