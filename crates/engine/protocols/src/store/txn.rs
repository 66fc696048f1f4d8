//! Sharded transactions with two-phase locking, two-phase commit over Raft groups, and clock-based
//! timestamps.
//!
//! The design follows J. Corbett et al., "Spanner" (OSDI 2012), sections 3 and 4. Hybrid logical
//! clocks follow R. Taft et al., "CockroachDB" (SIGMOD 2020), section 3. Each key belongs to one
//! shard, and each shard is a [`crate::store::raft`] group with one server per region.
//!
//! A client sends a whole transaction to the leader of one of its shards, which becomes the
//! coordinator. The coordinator asks the other shards to prepare, chooses a timestamp later than
//! all of theirs, and logs the decision. It responds when the timestamp is certainly in the past
//! (commit wait). A read-only transaction takes no locks and reads all shards at one timestamp.
//!
//! Deviations from Spanner:
//! - Spanner uses leader leases to ensure that no later leader chooses an earlier timestamp. Here a
//!   leader logs a closed timestamp ([`Record::Close`]) before it serves a snapshot at that
//!   timestamp. This costs the round trip that any read needs at a leader without a lease.
//! - Transactions arrive whole, not statement by statement.
//!
//! There is no garbage collection, so any past timestamp can be read. A transaction permanently
//! takes 32 bytes on every server of its shards, and each write takes 24 more. The Raft snapshot
//! doubles these figures. One minute of six clients at ten transactions per second produces 3,600
//! transactions, or less than a megabyte. A store that runs for hours would have to discard the
//! versions that no snapshot can request, and the decisions that all participants have logged.

pub mod invariants;
pub mod latency;

mod client;
mod coordinator;
mod display;
mod locks;
mod message;
mod server;
mod shard;
mod snapshot;
mod stamp;

pub use client::{Client, Workload};
pub use locks::{LockRequest, LockTable};
pub use message::{
    Call, Decision, Message, OPS_MAX, Ops, Reads, Snapshot, Transaction, is_write, key,
};
pub use server::{LeaderState, Server};
pub use shard::{Record, Shard};
pub use stamp::{Clocks, Timestamp};

use crate::store::client::{OpId, Server as _, ServerEvent};
use crate::store::raft::{self, Raft};
use machine::{Effects, Event, Machine, NodeId, Time};
use server::GroupEffects;

/// The destination of a process's effects.
type TxnEffects = Effects<Transactions>;

/// The configuration, the same at every process. The servers come first among the processes,
/// ordered by shard and then by region. The clients follow.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Transactions {
    /// The Raft configuration of each shard, with one server per region.
    pub raft: Raft<Shard>,
    /// The number of shards. Key k belongs to shard k modulo this number.
    pub shards: u8,
    /// The region of each shard's initial leader.
    pub leaders: Vec<u8>,
    /// The source of timestamps.
    pub clocks: Clocks,
    /// True if keys hold lists that writes append to, and false if they hold registers.
    pub lists: bool,
    /// The interval at which a leader resends unanswered messages to other leaders.
    pub retry: Time,
    /// The number of times that a coordinator resends a prepare request before it aborts.
    pub retries: u8,
    /// The interval at which a leader closes a timestamp, so that followers can serve snapshots.
    pub close: Time,
    /// The clients' configuration.
    pub workload: Workload,
}

/// The state of a running process.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum State {
    /// A server of a shard.
    Server(Box<Server>),
    /// A client.
    Client(Client),
}

/// The state that survives a crash: a server's Raft disk or a client's transaction count.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    raft: raft::Disk<Shard>,
    transaction_count: u32,
}

/// The timers of a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// A server's Raft timer.
    Raft(raft::Timer),
    /// A leader resends its unanswered messages.
    Retry,
    /// A server's commit wait has ended.
    CommitWait,
    /// A leader closes the current timestamp.
    Close,
    /// A client starts its next transaction.
    Next,
    /// A client's request timed out.
    ClientTimeout,
}

/// An event that a process reports to observers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Note {
    /// A server's Raft note.
    Raft(raft::Note),
    /// A client started a transaction.
    Invoked {
        /// The id of the transaction.
        id: OpId,
        /// The operations of the transaction.
        ops: Ops,
        /// True if the transaction reads a snapshot without taking locks.
        snapshot: bool,
    },
    /// A transaction ended for its client.
    Returned(OpId, Outcome),
    /// A snapshot read found a value in its uncertainty interval, and restarted at this timestamp.
    Restarted(OpId, Timestamp),
    /// A leader has prepared its part.
    Prepared(OpId, Timestamp),
    /// A coordinator has logged its decision but has not announced it yet.
    Decided(OpId, Decision),
    /// The transaction was wounded because an older transaction needs its locks.
    Wounded(OpId),
}

/// The outcome of a transaction as its client sees it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Outcome {
    /// The transaction committed at this timestamp with these read results.
    Committed(Timestamp, Reads),
    /// The transaction definitely had no effect.
    Aborted,
    /// The transaction may have committed, may commit later, or may never commit.
    Unknown,
}

impl Transactions {
    /// Creates a configuration for regions whose round trips are at most `round_trip`.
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

    /// Returns the number of servers in all shards.
    #[must_use]
    pub fn servers(&self) -> u8 {
        self.shards * self.raft.servers
    }

    /// Returns the total number of servers and clients.
    #[must_use]
    pub fn processes(&self) -> usize {
        usize::from(self.servers()) + usize::from(self.workload.clients)
    }

    /// Returns the region of a process. Clients are assigned to regions in rotation.
    #[must_use]
    pub fn region(&self, node: NodeId) -> u8 {
        let index = node.0.checked_sub(self.servers()).unwrap_or(node.0);
        index % self.raft.servers
    }

    /// Returns the server of a shard in a region.
    #[must_use]
    pub fn server(&self, shard: u8, region: u8) -> NodeId {
        NodeId(shard * self.raft.servers + region)
    }

    /// Returns the shard of a server, or `None` for a client.
    #[must_use]
    pub fn shard(&self, node: NodeId) -> Option<u8> {
        Some(node.0 / self.raft.servers).filter(|shard| *shard < self.shards)
    }

    /// Returns the shard that holds the operation's key.
    #[must_use]
    pub fn shard_of(&self, op: crate::store::client::Op) -> u8 {
        key(op) % self.shards
    }

    /// Returns the part of a transaction that belongs to a shard. It may have no operations.
    fn part(&self, txn: Transaction, shard: u8) -> Transaction {
        let ops = txn.ops.iter().filter(|op| self.shard_of(**op) == shard).copied();
        Transaction { ops: ops.collect(), ..txn }
    }

    /// Returns the shards that the operations access, in ascending order.
    fn shards_of(&self, ops: &Ops) -> impl Iterator<Item = u8> + use<> {
        let (shards, ops) = (self.shards, *ops);
        (0..shards).filter(move |shard| ops.iter().any(|op| key(*op) % shards == *shard))
    }

    /// Merges the read results of each shard into the order of the transaction's operations.
    fn merge_reads(&self, ops: &Ops, parts: &[(u8, Reads)]) -> Reads {
        // Each read takes the next unused result of its shard.
        let mut parts: Vec<_> = parts.iter().map(|(shard, reads)| (*shard, reads.iter())).collect();
        let reads = ops.iter().filter(|op| !is_write(**op)).filter_map(|op| {
            let (_, results) = parts.iter_mut().find(|(shard, _)| *shard == self.shard_of(*op))?;
            results.next().cloned()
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

    fn boot(&self, me: NodeId, disk: Disk, out: &mut TxnEffects) -> State {
        let Some(shard) = self.shard(me) else {
            return State::Client(self.boot_client(disk.transaction_count, out));
        };
        let mut group = GroupEffects::new(self, me, out);
        // Within its Raft group, a server's id is its region.
        let id_in_group = NodeId(self.region(me));
        let raft = self.raft.boot(id_in_group, disk.raft, &mut group);
        if self.first_leader(shard) == me {
            self.raft.campaign_immediately(&raft, &mut group);
        }
        let leaders = (0..self.shards).map(|shard| self.first_leader(shard)).collect();
        State::Server(Box::new(Server::new(me, shard, raft, leaders)))
    }

    fn step(&self, me: NodeId, state: &mut State, event: Event<Self>, out: &mut TxnEffects) {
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
                server.observe_timestamp(now);
                self.on_call(server, (from, by), call, out);
            }
            Event::Timeout(Timer::Retry) => self.on_retry_timeout(server, out),
            Event::Timeout(Timer::Close) => self.close_current_timestamp(server, out),
            // `CommitWait` needs no handler, because it only wakes the server up for `progress`.
            Event::Timeout(_) | Event::Command(_) | Event::Chosen(_) => {}
        }
        self.progress(server, out);
    }

    fn drops_commands(&self, state: &State) -> bool {
        matches!(state, State::Client(client) if client.is_full())
    }

    fn crash(&self, state: State) -> Disk {
        match state {
            State::Server(server) => {
                Disk { raft: self.raft.crash(server.into_raft()), transaction_count: 0 }
            }
            State::Client(client) => {
                Disk { transaction_count: client.transaction_count(), ..Disk::default() }
            }
        }
    }
}
