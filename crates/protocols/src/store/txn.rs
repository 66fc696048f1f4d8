//! Transactions over shards: two-phase locking at the leaders, two-phase commit over Raft groups, and
//! timestamps by clocks.
//!
//! After J. Corbett et al., "Spanner" (OSDI 2012), sections 3 and 4, and for hybrid logical clocks after
//! R. Taft et al., "CockroachDB" (SIGMOD 2020), section 3. A key belongs to one shard, a shard to one
//! [`crate::store::raft`] group with a server in each region. A client sends a whole transaction to the leader
//! of one of its shards, the coordinator; that has the others prepare their parts, chooses a timestamp later
//! than all of theirs, logs the decision, and answers when the timestamp is past by every clock. A
//! read-only transaction takes no locks: it reads all shards as of one timestamp.
//!
//! What differs from Spanner: its leaders hold leases and know by them that no later leader will choose an
//! earlier timestamp. Here the log says so: a leader closes a timestamp ([`Record::Close`]) before it
//! answers a snapshot at it, which costs the round trip that a leader without a lease owes to any read.
//! Transactions come whole, not statement by statement.
//!
//! Nothing is forgotten, so that any moment of the past can be read: for good a transaction takes
//! 32 bytes at every server of its shards, and each of its writes 24 more; with the log's snapshot twice that.
//! A minute of six clients at ten a second is 3,600 transactions: less than a megabyte. A store that runs for
//! hours would have to drop versions that no snapshot can ask for any more, and decisions that all shards of a
//! transaction have logged.

pub mod invariants;
pub mod latency;

mod client;
mod coordinate;
mod display;
mod lead;
mod locks;
mod message;
mod shard;
mod snapshot;
mod stamp;

pub use client::{Client, Workload};
pub use coordinate::Coordination;
pub use lead::{Lead, Server};
pub use locks::{Claim, Locks};
pub use message::{
    Call, Decision, Message, OPS_MAX, Ops, Reads, Snapshot, Transaction, key, writes,
};
pub use shard::{Record, Shard};
pub use stamp::{Clocks, Stamp};

use crate::store::client::{OpId, Server as _, ServerEvent};
use crate::store::raft::{self, Raft};
use lead::Group;
use machine::{Effects, Event, Machine, NodeId, Time};

/// Where effects go.
type Out = Effects<Transactions>;

/// The configuration, the same at every process: the servers of the first shard come first, one in each
/// region, then those of the others, then the clients.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Transactions {
    /// A shard's servers, one in each region.
    pub raft: Raft<Shard>,
    /// How many shards there are: key k belongs to shard k mod so many.
    pub shards: u8,
    /// For each shard the region whose server leads first.
    pub leaders: Vec<u8>,
    /// Where timestamps come from.
    pub clocks: Clocks,
    /// Whether keys hold lists, which writes append to, or registers.
    pub lists: bool,
    /// How long a leader waits for another before it says the same again.
    pub retry: Time,
    /// How often it says so to those that have not prepared before it aborts.
    pub retries: u8,
    /// How often a leader closes the present for snapshots at other replicas.
    pub close: Time,
    /// What the clients do.
    pub workload: Workload,
}

/// A process while it is up.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum State {
    /// A server of a shard.
    Server(Box<Server>),
    /// A client.
    Client(Client),
}

/// What survives a crash: a server's log, a client's count of transactions.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    raft: raft::Disk<Shard>,
    number: u32,
}

/// A timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// Of a server of a Raft group.
    Raft(raft::Timer),
    /// A leader: say again what was not answered.
    Retry,
    /// A leader: a timestamp is past now.
    Past,
    /// A leader: close the present.
    Close,
    /// A client: begin the next transaction.
    Next,
    /// A client: no answer has come.
    Patience,
}

/// What a process says about itself.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Note {
    /// Of a server of a Raft group.
    Raft(raft::Note),
    /// A client begins a transaction; a read-only one reads a snapshot, without locks.
    Invoked {
        /// Which.
        id: OpId,
        /// What it does.
        ops: Ops,
        /// Whether it reads a snapshot.
        snapshot: bool,
    },
    /// A client knows how it ended.
    Returned(OpId, Outcome),
    /// A client's snapshot met a value that may be older than itself, and starts again at this timestamp.
    Restarted(OpId, Stamp),
    /// A leader has prepared its part.
    Prepared(OpId, Stamp),
    /// A coordinator has decided, and nobody knows yet.
    Decided(OpId, Decision),
    /// An older transaction needs locks of this one.
    Wounded(OpId),
}

/// How a transaction ended for its client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Outcome {
    /// It took effect at this timestamp and read this.
    Committed(Stamp, Reads),
    /// It certainly did not.
    Aborted,
    /// It may take effect at any time, may have, or never will.
    Unknown,
}

impl Transactions {
    /// So many shards over so many regions, up to `round_trip` apart.
    #[must_use]
    pub fn new(shards: u8, regions: u8, round_trip: Time) -> Self {
        Self {
            raft: Raft::wide_area(regions, round_trip),
            shards,
            leaders: (0..shards).map(|shard| shard % regions).collect(),
            clocks: Clocks::TrueTime { commit_wait: true },
            lists: true,
            retry: Time::ms(100) + round_trip * 2,
            retries: 5,
            close: Time::ms(100),
            workload: Workload::new(),
        }
    }

    /// How many servers there are.
    #[must_use]
    pub fn servers(&self) -> u8 {
        self.shards * self.raft.servers
    }

    /// How many processes there are, servers and clients.
    #[must_use]
    pub fn processes(&self) -> usize {
        usize::from(self.servers()) + usize::from(self.workload.clients)
    }

    /// The region that a process is in: clients are spread over all.
    #[must_use]
    pub fn region(&self, node: NodeId) -> u8 {
        let place = node.0.checked_sub(self.servers()).unwrap_or(node.0);
        place % self.raft.servers
    }

    /// For each process one that is in its region: a partition parts regions.
    #[must_use]
    pub fn places(&self) -> Vec<NodeId> {
        let nodes = (0..self.processes()).map(|node| NodeId(node as u8));
        nodes.map(|node| self.server(0, self.region(node))).collect()
    }

    /// The server of a shard in a region.
    #[must_use]
    pub fn server(&self, shard: u8, region: u8) -> NodeId {
        NodeId(shard * self.raft.servers + region)
    }

    /// The shard of a server; none for a client.
    #[must_use]
    pub fn shard(&self, node: NodeId) -> Option<u8> {
        Some(node.0 / self.raft.servers).filter(|shard| *shard < self.shards)
    }

    /// The shard of a key.
    #[must_use]
    pub fn shard_of(&self, op: crate::store::client::Op) -> u8 {
        key(op) % self.shards
    }

    /// The part of a transaction that a shard has; no operations if it has none.
    fn part(&self, all: Transaction, shard: u8) -> Transaction {
        let ops = all.ops.iter().filter(|op| self.shard_of(**op) == shard).copied();
        Transaction { ops: ops.collect(), ..all }
    }

    /// The shards of some operations, in order.
    fn shards_of(&self, ops: &Ops) -> impl Iterator<Item = u8> + use<> {
        let (shards, ops) = (self.shards, *ops);
        (0..shards).filter(move |shard| ops.iter().any(|op| key(*op) % shards == *shard))
    }

    /// What a transaction read, in its own order, from what each of its shards has read in that order.
    fn gather(&self, ops: &Ops, parts: &[(u8, Reads)]) -> Reads {
        let mut parts: Vec<_> = parts.iter().map(|(shard, reads)| (*shard, reads.iter())).collect();
        let reads = ops.iter().filter(|op| !writes(**op)).filter_map(|op| {
            let mut of_shard = parts.iter_mut().filter(|(shard, _)| *shard == self.shard_of(*op));
            of_shard.next()?.1.next().cloned()
        });
        reads.collect()
    }
}

impl Machine for Transactions {
    type State = State;
    type Disk = Disk;
    type Msg = Message;
    type Timer = Timer;
    type Note = Note;

    const READS_CLOCK: bool = true;

    fn boot(&self, me: NodeId, disk: Disk, out: &mut Out) -> State {
        let Some(shard) = self.shard(me) else {
            return State::Client(self.boot_client(disk.number, out));
        };
        let (mut group, local) = (Group::new(self, me, out), NodeId(self.region(me)));
        let raft = self.raft.boot(local, disk.raft, &mut group);
        if self.first_leader(shard) == me {
            self.raft.stand_at_once(&raft, &mut group);
        }
        let leaders = (0..self.shards).map(|shard| self.first_leader(shard)).collect();
        State::Server(Box::new(Server::new(me, shard, raft, leaders)))
    }

    fn step(&self, me: NodeId, state: &mut State, event: Event<Self>, out: &mut Out) {
        let server = match state {
            State::Server(server) => server,
            State::Client(client) => return self.step_client(me, client, event, out),
        };
        match event {
            Event::Message { from, msg: Message::Raft(msg) } => {
                let from = NodeId(self.region(from));
                self.step_raft(server, ServerEvent::Peer(from, msg), out);
            }
            Event::Timeout(Timer::Raft(timer)) => {
                self.step_raft(server, ServerEvent::Timeout(timer), out);
            }
            Event::Message { from, msg: Message::Call { by, now, call } } => {
                server.hear(now);
                self.called(server, (from, by), call, out);
            }
            Event::Timeout(Timer::Retry) => self.say_again(server, out),
            Event::Timeout(Timer::Close) => self.close_present(server, out),
            Event::Timeout(_) | Event::Command(_) | Event::Chosen(_) => {}
        }
        self.progress(server, out);
    }

    fn crash(&self, state: State) -> Disk {
        match state {
            State::Server(server) => Disk { raft: self.raft.crash(server.into_raft()), number: 0 },
            State::Client(client) => Disk { number: client.begun(), ..Disk::default() },
        }
    }
}
