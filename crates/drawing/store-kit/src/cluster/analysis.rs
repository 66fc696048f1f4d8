//! Incremental analysis of a run's client history: linearizability, staleness and availability.
//!
//! A *witness* is a set of operations that proves a violation. *Siblings* are concurrent values
//! that one read returns together. As in Jepsen, an operation ends with `ok`, with `fail` if it had
//! no effect, or with `info` if its effect is unknown.

mod inversions;
mod tally;

use super::record::Record;
use super::stale_reads::{aborted_writes, stale_reads};
use super::store::{NEVER_WRITTEN, SHOWN_KEY};
use super::text;
use consistency::history::session::{Guarantee, SessionChecker, Verdict};
use consistency::history::staleness::ReadStaleness;
use consistency::{History, Op as HistoryOp, RegisterChecker, RegisterOp};
use i18n::tr;
use machine::Progress;
use machine::Time;
use protocols::store::client::{ClientNote, Key, Op, OpId, Outcome, Value};
use protocols::store::reason::Reason;
use protocols::store::register::FORGED;
use scene::number;

pub use tally::{PartitionSide, Tally};

/// One operation, as its client observed it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientOperation {
    /// The operation's id.
    pub id: OpId,
    /// The requested read or write.
    pub op: Op,
    /// The invocation time.
    pub invoked: Time,
    /// The time at which the operation ended, if it has ended.
    pub ended: Option<Time>,
    /// The outcome, if the operation has ended.
    pub outcome: Option<Outcome>,
    /// Up to four values of a read that returned siblings. Unused entries are [`NEVER_WRITTEN`].
    pub siblings: [Value; 4],
    /// True if the request or its response was lost between client and server. Such a loss does not
    /// count against the store.
    pub lost_in_network: bool,
    /// The staleness of the value that a read returned, if a newer write had been acknowledged.
    pub stale: Option<ReadStaleness>,
    /// The index of a read that had returned a newer value before this read began, which is a
    /// *new-old inversion*. A stale read has none.
    pub inversion: Option<usize>,
    /// The time at which a replica first showed a write's value, if that was before the answer.
    pub stored: Option<Time>,
    /// True for the write that stores the value with which a script's episode starts.
    pub is_initial: bool,
}

impl ClientOperation {
    /// Returns true if the operation is a stale read, or the later read of a new-old inversion.
    pub fn is_old_read(&self) -> bool {
        self.stale.is_some() || self.inversion.is_some()
    }

    /// Returns true if the operation is a read that has returned a Byzantine replica's value.
    pub fn returns_forgery(&self) -> bool {
        matches!(self.outcome, Some(Outcome::Read(value, _)) if value == FORGED.value)
    }

    /// Returns the outcome if the operation had ended by `now`.
    pub fn ended_by(&self, now: Time) -> Option<Outcome> {
        self.outcome.filter(|_| self.ended.is_some_and(|ended| ended <= now))
    }

    /// Returns true if a replica had stored a write's value by `now`.
    pub fn is_stored_by(&self, now: Time) -> bool {
        self.stored.is_some_and(|at| at <= now) || self.ended_by(now) == Some(Outcome::Written)
    }

    /// Returns true if the operation is the initial write and succeeds, so that pictures omit it.
    pub fn is_preparation(&self) -> bool {
        self.is_initial && self.outcome == Some(Outcome::Written)
    }

    /// Returns true if the operation had succeeded by `now`.
    pub fn answered_by(&self, now: Time) -> bool {
        matches!(self.ended_by(now), Some(Outcome::Written | Outcome::Read(..)))
    }
}

/// Returns the *newest value* as of `now`, which pictures draw with a solid fill. It is the value
/// of the last write to the shown key that a replica has stored, and that has not been refused.
/// The value with which an episode starts is never the newest.
pub fn newest_value(operations: &[ClientOperation], now: Time) -> Option<Value> {
    let begun = &operations[..operations.partition_point(|operation| operation.invoked <= now)];
    let stored = begun.iter().filter(|it| it.is_stored_by(now) && !it.is_initial);
    stored.rev().find_map(|operation| match operation.op {
        Op::Write(SHOWN_KEY, value) if operation.ended_by(now) != Some(Outcome::Refused) => {
            Some(value)
        }
        _ => None,
    })
}

/// A violation of a consistency guarantee or an invariant, with its witness.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PropertyViolation {
    /// The time at which the run first violated the property.
    pub violated_at: Time,
    /// The operations of the witness, as indices into [`HistoryAnalysis::operations`].
    pub ops: Vec<u32>,
    /// The explanation, such as which operation began only after another had returned.
    pub why: String,
}

impl PropertyViolation {
    /// Returns the indices of two operations in the witness. The second completed the violation,
    /// and the first is the last one that had returned when the second began.
    pub fn ordered_pair(&self, all: &[ClientOperation]) -> Option<(usize, usize)> {
        let ops = self.ops.iter().map(|op| *op as usize);
        let answered = ops.filter(|op| all[*op].answered_by(self.violated_at));
        let later = answered.clone().max_by_key(|op| all[*op].ended)?;
        let before = answered.filter(|op| *op != later && all[*op].answered_by(all[later].invoked));
        Some((before.max_by_key(|op| all[*op].ended)?, later))
    }
}

/// The analysis of a client history, which is updated while the run is simulated.
#[derive(Default)]
pub struct HistoryAnalysis {
    checker: RegisterChecker,
    /// The operations in order of invocation. The checker uses the same indices.
    operations: Vec<ClientOperation>,
    /// The number of history events consumed.
    consumed: usize,
    /// The number of the record's `first_stores` that were consumed.
    consumed_stores: usize,
    /// The record's rewind count when those events were consumed.
    rewinds: u32,
    /// The first violation of linearizability.
    violation: Option<PropertyViolation>,
    /// The linearization point of each operation.
    points: Vec<Option<Time>>,
    /// The sorted indices of the writes that were abandoned and never committed.
    aborted: Vec<usize>,
    /// True if the results cover every consumed event.
    is_up_to_date: bool,
    /// The number of servers.
    servers: u32,
}

/// The number of search steps in one call of [`HistoryAnalysis::work`].
const SEARCH_STEPS: u64 = 4_000;

/// The smallest number of new operations for which intermediate results are collected.
const NEW_OPERATIONS_MIN: usize = 32;

/// Returns an operation as the checkers take it. A read's value is a placeholder until it returns.
pub fn register_op(op: Op) -> RegisterOp {
    match op {
        Op::Read(_) => RegisterOp::Read(0),
        Op::Write(_, value) => RegisterOp::Write(value),
    }
}

impl HistoryAnalysis {
    /// Creates an empty analysis for a run with `servers` servers.
    pub fn new(servers: u32) -> Self {
        Self { servers, ..Self::default() }
    }

    /// Consumes the newly recorded events and does a bounded amount of checking. Returns true if
    /// work remains. Until the record is `complete`, the results are updated only occasionally.
    pub fn work(&mut self, record: &Record, complete: bool) -> bool {
        // A rewind may have removed consumed events, so the analysis starts again.
        if self.rewinds != record.rewinds {
            *self = Self { rewinds: record.rewinds, ..Self::new(self.servers) };
        }
        let new_events = &record.history[self.consumed..];
        if !new_events.is_empty() {
            self.is_up_to_date = false;
        }
        for (index, (at, note)) in (self.consumed as u32..).zip(new_events) {
            self.consume(*at, *note, record);
            if let ClientNote::Returned(id, _) = note
                && record.lost_in_network.binary_search(&index).is_ok()
                && let Some(operation) =
                    self.operations.iter_mut().rfind(|operation| operation.id == *id)
            {
                operation.lost_in_network = true;
            }
        }
        self.consumed = record.history.len();
        for (at, id) in &record.first_stores[self.consumed_stores..] {
            if let Some(write) = self.operations.iter_mut().rfind(|it| it.id == *id) {
                write.stored = Some(*at);
            }
        }
        self.consumed_stores = record.first_stores.len();
        if self.is_up_to_date {
            return false;
        }
        // Collecting the results takes a pass over all operations, so wait until they have doubled.
        let last_collected = self.points.len();
        let collect_at = 2 * last_collected + NEW_OPERATIONS_MIN;
        if self.checker.advance(SEARCH_STEPS) == Progress::Done
            && (complete || self.operations.len() >= collect_at)
        {
            self.collect_results(record);
        }
        !self.is_up_to_date
    }

    /// Returns all operations so far, in order of invocation.
    pub fn operations(&self) -> &[ClientOperation] {
        &self.operations
    }

    /// Returns the outcome as it was checked. For a read that returned several siblings, this has
    /// the value whose write began last.
    pub fn checked_outcome(&self, id: OpId, outcome: Outcome) -> Outcome {
        match outcome {
            Outcome::Read(_, siblings) if siblings > 1 => {
                let operation = self.operations.iter().rev().find(|operation| operation.id == id);
                operation.and_then(|operation| operation.outcome).unwrap_or(outcome)
            }
            _ => outcome,
        }
    }

    /// Returns a linearization point for each operation, if the whole history is linearizable.
    pub fn points(&self) -> &[Option<Time>] {
        &self.points
    }

    /// Returns the time up to which the history has been checked.
    pub fn checked_until(&self) -> Time {
        if self.is_up_to_date { Time::MAX } else { self.checker.checked_until() }
    }

    /// Returns the limit that ended the search for some key, if the budget was exhausted.
    pub fn limit(&self) -> Option<machine::Limit> {
        self.checker.limit().filter(|_| self.is_up_to_date)
    }

    /// Returns the linearizability violation, if one was found and had occurred by `now`.
    pub fn violation_at(&self, now: Time) -> Option<&PropertyViolation> {
        self.violation.as_ref().filter(|violation| violation.violated_at <= now)
    }

    /// Returns a violation of a session guarantee in the whole recorded history, if there is one.
    pub fn guarantee_violation(&self, guarantee: Guarantee) -> Option<PropertyViolation> {
        let history = self.history();
        let Verdict::Violated(witness) = SessionChecker::new(history.ops()).check(guarantee) else {
            return None;
        };
        Some(self.explain(witness))
    }

    /// Adds an explanation to a witness that was found in [`HistoryAnalysis::history`].
    pub fn explain(&self, witness: consistency::Witness) -> PropertyViolation {
        let describe = |op: &u32| {
            let op = self.checker.op(*op);
            self.describe(op.key as Key, op)
        };
        let steps = witness.ops.iter().map(describe);
        let why = steps.reduce(|earlier, later| tr!("{earlier}, then {later}")).unwrap_or_default();
        PropertyViolation { violated_at: witness.violated_at, ops: witness.ops, why }
    }

    /// Returns all operations as one history, in the order of [`HistoryAnalysis::operations`].
    pub fn history(&self) -> History<RegisterOp> {
        let operations = self.operations.iter().enumerate();
        let ends = operations.clone().filter_map(|(index, op)| Some((op.ended?, false, index)));
        let begins = operations.map(|(index, op)| (op.invoked, true, index));
        // At equal times, returns (false) sort before invocations (true).
        let mut events: Vec<(Time, bool, usize)> = ends.chain(begins).collect();
        machine::sort(&mut events);
        let mut history = History::default();
        for (at, is_invocation, index) in events {
            let (operation, op) = (&self.operations[index], index as u32);
            let (client, request) = (operation.id.client.0.into(), register_op(operation.op));
            if is_invocation {
                history.invoke(at, client, operation.op.key().into(), request);
                continue;
            }
            match (operation.op, operation.outcome) {
                (Op::Write(..), Some(Outcome::Written)) => history.ok(op, at, request),
                (_, Some(Outcome::Read(value, _))) => history.ok(op, at, RegisterOp::Read(value)),
                (_, Some(Outcome::Refused)) => history.fail(op, at),
                _ => history.info(op, at),
            }
        }
        history
    }

    /// Returns true if `value` is a stale value of the first register. It is stale if a write that
    /// began after `value` was acknowledged had itself been acknowledged by `now`. An aborted
    /// write counts from its start.
    pub fn is_stale(&self, value: Value, now: Time) -> bool {
        let invoked_count = self.operations.partition_point(|operation| operation.invoked <= now);
        let newest_first = self.operations[..invoked_count].iter().enumerate().rev();
        // Search backwards, because the write of `value` is usually recent.
        let mut latest_acknowledged_start = Time::ZERO;
        for (index, write) in
            newest_first.filter(|(_, operation)| matches!(operation.op, Op::Write(SHOWN_KEY, _)))
        {
            if write.op == Op::Write(SHOWN_KEY, value) {
                if self.aborted.binary_search(&index).is_ok() {
                    return write.invoked < latest_acknowledged_start;
                }
                return write.answered_by(now)
                    && write.ended.is_some_and(|ended| ended < latest_acknowledged_start);
            }
            if write.answered_by(now) {
                latest_acknowledged_start = latest_acknowledged_start.max(write.invoked);
            }
        }
        // No write has this value, so it is the initial one. Any acknowledged write outdates it.
        latest_acknowledged_start > Time::ZERO
    }

    fn consume(&mut self, at: Time, note: ClientNote, record: &Record) {
        match note {
            ClientNote::Invoked(id, op) => {
                self.checker.invoke(at, id.client.0.into(), op.key().into(), register_op(op));
                self.operations.push(ClientOperation {
                    id,
                    op,
                    invoked: at,
                    ended: None,
                    outcome: None,
                    siblings: [NEVER_WRITTEN; 4],
                    lost_in_network: false,
                    stale: None,
                    inversion: None,
                    stored: None,
                    is_initial: self.operations.is_empty() && record.initial_write == Some(at),
                });
            }
            ClientNote::Returned(id, Outcome::Read(value, siblings)) if siblings > 1 => {
                let recorded = record.siblings.iter().rfind(|(op, _)| *op == id);
                let values = recorded.map_or([NEVER_WRITTEN; 4], |(_, values)| *values);
                if let Some(operation) = self.operations.iter_mut().rfind(|it| it.id == id) {
                    operation.siblings = values;
                }
                let value = self.newest_sibling(values).unwrap_or(value);
                self.consume_return(at, id, Outcome::Read(value, siblings));
            }
            ClientNote::Returned(id, outcome) => self.consume_return(at, id, outcome),
        }
    }

    /// Returns the sibling whose write began last. A read that returned several values has seen
    /// them all, so it is checked against that sibling and not the one that the client kept.
    fn newest_sibling(&self, values: [Value; 4]) -> Option<Value> {
        let written_sibling = |operation: &ClientOperation| match operation.op {
            Op::Write(_, value) if values.contains(&value) => Some(value),
            _ => None,
        };
        self.operations.iter().rev().find_map(written_sibling)
    }

    fn consume_return(&mut self, at: Time, id: OpId, outcome: Outcome) {
        let Some(index) = self.operations.iter().rposition(|operation| operation.id == id) else {
            return;
        };
        let operation = &mut self.operations[index];
        (operation.ended, operation.outcome) = (Some(at), Some(outcome));
        let op = index as u32;
        match (operation.op, outcome) {
            (Op::Write(_key, value), Outcome::Written) => {
                self.checker.ok(op, at, RegisterOp::Write(value));
            }
            (Op::Read(_key), Outcome::Read(value, _)) => {
                self.checker.ok(op, at, RegisterOp::Read(value));
            }
            (_, Outcome::Refused) => self.checker.fail(op, at),
            _ => self.checker.info(op, at),
        }
    }

    /// Describes an operation with its client and start time: `Client 1's read x=4 (1.20 s)`.
    fn describe(&self, key: Key, op: &HistoryOp<RegisterOp>) -> String {
        let request = match op.data {
            RegisterOp::Write(value) => text::request(Op::Write(key, value)),
            RegisterOp::Read(value) => {
                tr!("result" => "read {value}", value = text::register(key, value))
            }
            // The simulated clients never issue a compare-and-set.
            RegisterOp::Cas(..) | RegisterOp::RefusedCas(_) => text::request(Op::Read(key)),
        };
        // Clients have the process ids after the servers, and are numbered from 1.
        let client = tr!("Client {number}", number = op.process + 1 - self.servers);
        tr!("{client}'s {request} ({at} s)", at = number::seconds(op.invoked.as_us(), 2))
    }

    /// Stores the checker's first violation and linearization points, and marks the stale reads.
    fn collect_results(&mut self, record: &Record) {
        self.is_up_to_date = true;
        let first = self.checker.violations().into_iter().next();
        self.violation = first.map(|violation| {
            let ops: Vec<&HistoryOp<RegisterOp>> =
                violation.witness.ops.iter().map(|&op| self.checker.op(op)).collect();
            let key = violation.key as Key;
            let why = consistency::history::witness::explain(&ops, &|op| self.describe(key, op));
            PropertyViolation {
                violated_at: violation.witness.violated_at,
                ops: violation.witness.ops,
                why,
            }
        });
        self.points = vec![None; self.operations.len()];
        for point in self.checker.points() {
            self.points[point.op as usize] = Some(point.at);
        }
        self.mark_stale_reads(record);
        self.mark_inversions(record);
    }

    /// Marks the stale reads afresh, because a write that seemed aborted may have been committed.
    fn mark_stale_reads(&mut self, record: &Record) {
        let committed = record.reasons.iter().filter_map(|(.., reason)| match reason {
            Reason::Executed(id, _) => Some(*id),
            _ => None,
        });
        let abandoned = self.operations.iter().enumerate().filter_map(|(index, it)| {
            matches!((it.op, it.outcome), (Op::Write(..), Some(Outcome::Unknown)))
                .then_some((index, it.id))
        });
        self.aborted = aborted_writes(abandoned, committed.collect());
        self.operations.iter_mut().for_each(|operation| operation.stale = None);
        let ops: Vec<_> = (0..self.operations.len()).map(|op| self.checker.op(op as u32)).collect();
        for stale in stale_reads(&ops, &self.aborted) {
            if !self.reads_deletion(stale.read, record) {
                self.operations[stale.read].stale = Some(stale);
            }
        }
    }

    /// Returns true if the read with this index found its key empty, and the key had expired since
    /// the last write that the read must reflect. Such a read is correct.
    fn reads_deletion(&self, index: usize, record: &Record) -> bool {
        let read = &self.operations[index];
        let (Some(Outcome::Read(NEVER_WRITTEN, _)), Some(ended)) = (read.outcome, read.ended)
        else {
            return false;
        };
        let key = read.op.key();
        let last_write = self.operations[..index].iter().rfind(|write| {
            matches!(write.op, Op::Write(written, _) if written == key)
                && write.answered_by(read.invoked)
        });
        last_write.is_some_and(|write| record.expiry(key, write.invoked, ended).is_some())
    }
}
