//! Transactions, and what is said about them.

use super::{Shard, Stamp};
use crate::store::client::{Key, Op, OpId, Value};
use crate::store::raft;
use machine::{NodeId, Time};
use std::ops::Deref;

/// The most operations of a transaction, as in Jepsen's workloads.
pub const OPS_MAX: usize = 4;

/// The operations of a transaction, in order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Ops {
    len: u8,
    list: [Op; OPS_MAX],
}

impl FromIterator<Op> for Ops {
    /// At most [`OPS_MAX`] of them.
    fn from_iter<I: IntoIterator<Item = Op>>(ops: I) -> Self {
        let mut all = Self { len: 0, list: [Op::Read(0); OPS_MAX] };
        for (place, op) in all.list.iter_mut().zip(ops) {
            *place = op;
            all.len += 1;
        }
        all
    }
}

impl Deref for Ops {
    type Target = [Op];

    fn deref(&self) -> &[Op] {
        &self.list[..usize::from(self.len)]
    }
}

impl Ops {
    /// Whether one cannot run beside the other: they share a key, and one writes it.
    #[must_use]
    pub fn conflict(&self, other: &Self) -> bool {
        let conflict = |a: &Op, b: &Op| key(*a) == key(*b) && (writes(*a) || writes(*b));
        self.iter().any(|a| other.iter().any(|b| conflict(a, b)))
    }
}

/// What an operation is about.
#[must_use]
pub fn key(op: Op) -> Key {
    let (Op::Read(key) | Op::Write(key, _)) = op;
    key
}

/// Whether an operation changes its key.
#[must_use]
pub fn writes(op: Op) -> bool {
    matches!(op, Op::Write(..))
}

/// A transaction, or the part of it that one shard has.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Transaction {
    /// When its client first tried it, by the client's clock: who is older has precedence.
    pub age: Time,
    /// Whose it is, and which of theirs.
    pub id: OpId,
    /// The shard that decides.
    pub coordinator: u8,
    /// What it does.
    pub ops: Ops,
}

/// For each read of a transaction, in order, what it read: a whole list, or the value of a register,
/// if it has one.
pub type Reads = Vec<Vec<Value>>;

/// How a transaction ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Decision {
    /// It took effect at this timestamp.
    Committed(Stamp),
    /// It did not, and never will.
    Aborted,
}

/// A message.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// Between the servers of one shard.
    Raft(raft::Message<Shard>),
    /// About transactions.
    Call {
        /// Who said it first: a server that does not lead its shard passes it on, once.
        by: NodeId,
        /// Its hybrid logical clock, if it has one.
        now: Stamp,
        /// What it says.
        call: Call,
    },
}

/// What clients and leaders of shards say to each other.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Call {
    /// From a client to the coordinator: run this.
    Begin(Transaction),
    /// From the coordinator to a participant: prepare your part.
    Prepare(Transaction),
    /// Back: it is prepared, and read this. Said again until the participant hears the decision.
    Prepared {
        /// Which.
        id: OpId,
        /// The participant's timestamp: the transaction's must be later.
        at: Stamp,
        /// What its part read.
        reads: Reads,
    },
    /// From a participant to the coordinator: an older transaction needs its locks, or it cannot be
    /// prepared any more.
    Wound(OpId),
    /// From the coordinator to a participant.
    Decided(OpId, Decision),
    /// From the coordinator to the client, with what was read, if that is still known.
    Ended(OpId, Decision, Option<Reads>),
    /// From a client: read this as of a timestamp.
    Read(Snapshot),
    /// Back: what the shard read as of that timestamp.
    Values(OpId, Stamp, Reads),
    /// Back: there is a value of this timestamp, and it may have been there when the client began.
    Restart(OpId, Stamp),
}

/// The part that one shard has in a read-only transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Snapshot {
    /// Whose it is, and which of theirs.
    pub id: OpId,
    /// Its reads.
    pub ops: Ops,
    /// The timestamp as of which they read.
    pub at: Stamp,
    /// Up to where values may be older than the transaction, whatever their timestamps say.
    pub uncertain: Stamp,
    /// Whether only the leader may answer; else any replica that has all up to the timestamp.
    pub fresh: bool,
}
