//! The replicated state of a shard: the versions of its keys and the status of its transactions.
//!
//! Every server of the shard builds this state by applying the [`Record`]s of its Raft log. A
//! *part* is the share of a transaction on this shard.

use super::Timestamp;
use super::message::{Decision, Ops, Reads, Transaction, key};
use crate::consensus::two_phase_commit::Phase;
use crate::store::client::{Key, Op, OpId, Value};
use crate::store::raft::{LogCommand, StateMachine};

/// A record in the log of a shard. Only the first decision for a transaction takes effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Record {
    /// The shard has acquired the locks for its part, and awaits the coordinator's decision.
    Prepare(Transaction, Timestamp),
    /// The part committed at this timestamp.
    Commit(Transaction, Timestamp),
    /// The transaction aborted.
    Abort(OpId),
    /// A closed timestamp. Every timestamp that the shard assigns later is higher.
    Close {
        /// The snapshot that caused the record, or an id with the leader as client for a periodic
        /// close.
        by: OpId,
        /// The timestamp.
        at: Timestamp,
    },
}

impl LogCommand for Record {
    fn id(&self) -> OpId {
        match self {
            Self::Prepare(part, _) | Self::Commit(part, _) => part.id,
            Self::Abort(id) | Self::Close { by: id, .. } => *id,
        }
    }

    fn digest_input(&self) -> [u64; 2] {
        [machine::stable_hash(self), 0]
    }
}

/// The replicated state of a shard. It keeps every version and every decision, so that any past
/// timestamp can be read and every retry gets the same answer.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Shard {
    /// For each key, in order of their timestamps, the elements of a list or the values of a
    /// register.
    versions: Vec<Vec<(Timestamp, Value)>>,
    prepared: Vec<(Transaction, Timestamp)>,
    decisions: Vec<(OpId, Decision)>,
    closed: Timestamp,
    newest: Timestamp,
}

const _: () = assert!(
    size_of::<(OpId, Decision)>() == 32 && size_of::<(Timestamp, Value)>() == 24,
    "update the sizes in the docs of `txn`"
);

impl Shard {
    /// Returns the prepared parts that await a decision, with their prepare timestamps.
    #[must_use]
    pub fn prepared(&self) -> &[(Transaction, Timestamp)] {
        &self.prepared
    }

    /// Returns the decided transactions, sorted by id.
    #[must_use]
    pub fn decisions(&self) -> &[(OpId, Decision)] {
        &self.decisions
    }

    /// Returns the decision for a transaction, if the shard has logged one.
    #[must_use]
    pub fn decision(&self, id: OpId) -> Option<Decision> {
        let found = self.decisions.binary_search_by_key(&id, |(id, _)| *id).ok()?;
        Some(self.decisions[found].1)
    }

    /// Returns the shard's two-phase commit phase for a transaction.
    #[must_use]
    pub fn phase(&self, id: OpId) -> Phase {
        match self.decision(id) {
            Some(Decision::Committed(_)) => Phase::Committed,
            Some(Decision::Aborted) => Phase::Aborted,
            None if self.prepared.iter().any(|(part, _)| part.id == id) => Phase::Prepared,
            None => Phase::Working,
        }
    }

    /// Returns the closed timestamp. Only transactions that are already prepared can still commit
    /// at or below it.
    #[must_use]
    pub fn closed(&self) -> Timestamp {
        self.closed
    }

    /// Returns the latest timestamp of any record.
    #[must_use]
    pub fn newest(&self) -> Timestamp {
        self.newest
    }

    /// Returns an exclusive upper bound on the keys that have versions.
    #[must_use]
    pub fn keys(&self) -> Key {
        self.versions.len() as Key
    }

    /// Returns all versions of a key in timestamp order.
    #[must_use]
    pub fn versions(&self, key: Key) -> &[(Timestamp, Value)] {
        self.versions.get(usize::from(key)).map_or(&[], Vec::as_slice)
    }

    /// Returns the results of the reads in `ops`. Each read sees the versions up to `at` and the
    /// earlier writes in `ops`. It returns the whole list if `lists` is true, and otherwise only
    /// the last value.
    #[must_use]
    pub fn read(&self, ops: &Ops, at: Timestamp, lists: bool) -> Reads {
        let read = |(index, op): (usize, &Op)| {
            let Op::Read(read_key) = *op else { return None };
            let past = self.versions(read_key).iter().take_while(|(stamp, _)| *stamp <= at);
            let own = ops[..index].iter().filter_map(|op| match *op {
                Op::Write(key, value) if key == read_key => Some(value),
                _ => None,
            });
            let mut values: Vec<Value> = past.map(|(_, value)| *value).chain(own).collect();
            if !lists {
                values.drain(..values.len().saturating_sub(1));
            }
            Some(values)
        };
        ops.iter().enumerate().filter_map(read).collect()
    }

    /// Returns the latest timestamp up to `limit` among the versions of the keys in `ops`.
    #[must_use]
    pub fn latest(&self, ops: &Ops, limit: Timestamp) -> Timestamp {
        let of_key = |op: &Op| {
            let versions = self.versions(key(*op)).iter().rev();
            versions.map(|(stamp, _)| *stamp).find(|stamp| *stamp <= limit)
        };
        ops.iter().filter_map(of_key).max().unwrap_or_default()
    }

    fn decide(&mut self, id: OpId, decision: Decision) {
        if let Err(index) = self.decisions.binary_search_by_key(&id, |(id, _)| *id) {
            self.decisions.insert(index, (id, decision));
        }
        self.prepared.retain(|(part, _)| part.id != id);
        debug_assert!(self.decision(id).is_some());
    }

    /// Adds a version for each write in `ops`.
    fn install(&mut self, ops: &Ops, at: Timestamp) {
        for op in ops.iter() {
            let Op::Write(key, value) = *op else { continue };
            let key = usize::from(key);
            if key >= self.versions.len() {
                self.versions.resize(key + 1, Vec::new());
            }
            let versions = &mut self.versions[key];
            debug_assert!(
                versions.last().is_none_or(|(last, _)| *last <= at),
                "timestamps follow the order of locks"
            );
            versions.push((at, value));
        }
    }
}

impl StateMachine for Shard {
    type Command = Record;

    fn apply(&mut self, record: &Record) {
        let undecided = self.decision(record.id()).is_none();
        match *record {
            Record::Close { at, .. } => self.closed = self.closed.max(at),
            Record::Prepare(part, at) if undecided => {
                // A repeated record must not prepare the part twice.
                if self.phase(part.id) == Phase::Working {
                    self.prepared.push((part, at));
                }
            }
            Record::Commit(part, at) if undecided => {
                self.install(&part.ops, at);
                self.decide(part.id, Decision::Committed(at));
            }
            Record::Abort(id) if undecided => self.decide(id, Decision::Aborted),
            Record::Prepare(..) | Record::Commit(..) | Record::Abort(_) => {}
        }
        if let Record::Prepare(_, at) | Record::Commit(_, at) | Record::Close { at, .. } = *record {
            self.newest = self.newest.max(at);
        }
    }

    /// Returns `None`, because every write must belong to a transaction.
    fn write(_: OpId, _: Key, _: Value) -> Option<Record> {
        None
    }

    fn get(&self, key: Key) -> Value {
        self.versions(key).last().map_or(0, |(_, value)| *value)
    }
}
