//! Transactions and the messages of the transaction protocol.

use super::{Shard, Timestamp};
use crate::store::client::{Key, Op, OpId, Value};
use crate::store::raft;
use machine::{NodeId, Time};
use std::ops::Deref;

/// The maximum number of operations in a transaction, as in Jepsen's workloads.
pub const OPS_MAX: usize = 4;

/// The operations of a transaction, in order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Ops {
    len: u8,
    /// The slots from `len` on hold a fixed filler, so the derived comparisons are correct.
    list: [Op; OPS_MAX],
}

impl FromIterator<Op> for Ops {
    /// Collects at most [`OPS_MAX`] operations and drops the rest.
    fn from_iter<I: IntoIterator<Item = Op>>(ops: I) -> Self {
        let mut all = Self { len: 0, list: [Op::Read(0); OPS_MAX] };
        for (slot, op) in all.list.iter_mut().zip(ops) {
            *slot = op;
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
    /// Returns true if the two lists share a key that at least one of them writes.
    #[must_use]
    pub fn conflict(&self, other: &Self) -> bool {
        let conflict = |a: &Op, b: &Op| key(*a) == key(*b) && (is_write(*a) || is_write(*b));
        self.iter().any(|a| other.iter().any(|b| conflict(a, b)))
    }
}

/// Returns the key of an operation.
#[must_use]
pub fn key(op: Op) -> Key {
    let (Op::Read(key) | Op::Write(key, _)) = op;
    key
}

/// Returns true if the operation is a write.
#[must_use]
pub fn is_write(op: Op) -> bool {
    matches!(op, Op::Write(..))
}

/// A transaction, or the part of it that belongs to one shard.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Transaction {
    /// The time of the first attempt, on the client's clock. Older transactions have priority.
    pub age: Time,
    /// The id of the transaction.
    pub id: OpId,
    /// The shard that coordinates the transaction.
    pub coordinator: u8,
    /// The operations, in order.
    pub ops: Ops,
}

/// The results of a transaction's reads, in order. Each result is a whole list, or at most one
/// value for a register.
pub type Reads = Vec<Vec<Value>>;

/// The coordinator's decision on a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Decision {
    /// The transaction committed at this timestamp.
    Committed(Timestamp),
    /// The transaction aborted and will never take effect.
    Aborted,
}

/// A message between processes.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// A Raft message between the servers of one shard.
    Raft(raft::Message<Shard>),
    /// A message of the transaction protocol.
    Call {
        /// The original sender. A follower forwards the call to its leader, at most once.
        by: NodeId,
        /// The sender's hybrid logical clock, or zero if such clocks are not in use.
        now: Timestamp,
        /// The payload.
        call: Call,
    },
}

/// The payload of a message between clients and shards, or between shard leaders.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Call {
    /// A client asks the coordinator to run a transaction.
    Begin(Transaction),
    /// The coordinator asks a participant to prepare its part.
    Prepare(Transaction),
    /// A participant's vote to commit. It is resent until the participant learns the decision.
    Prepared {
        /// The id of the transaction.
        id: OpId,
        /// The prepare timestamp. The commit timestamp must be later.
        at: Timestamp,
        /// The results of the participant's reads.
        reads: Reads,
    },
    /// A participant asks the coordinator to abort. Either an older transaction needs the locks, or
    /// the part can no longer be prepared.
    Wound(OpId),
    /// The coordinator sends its decision to a participant.
    Decided(OpId, Decision),
    /// The coordinator sends its decision to the client, with the read results if it still has
    /// them.
    Ended(OpId, Decision, Option<Reads>),
    /// A client requests a snapshot read.
    Read(Snapshot),
    /// A shard returns the results of a snapshot read at this timestamp.
    Values(OpId, Timestamp, Reads),
    /// A shard asks the client to restart at this timestamp. It has a value with that timestamp,
    /// which may have been written before the snapshot began.
    Restart(OpId, Timestamp),
}

/// The part of a read-only transaction that belongs to one shard.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Snapshot {
    /// The id of the transaction.
    pub id: OpId,
    /// The reads on this shard.
    pub ops: Ops,
    /// The timestamp to read at.
    pub at: Timestamp,
    /// The end of the uncertainty interval. A value with a timestamp up to this one may have been
    /// written before the transaction began.
    pub uncertain: Timestamp,
    /// True if only the leader may answer. Otherwise any replica that has closed the timestamp may.
    pub fresh: bool,
}
