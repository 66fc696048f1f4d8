//! Finds the four anomalies in a client history, whether simulated or real.
//!
//! Each write has its own value, and 0 means that a key has none. A value is *older* than a write if
//! its own write ended before that write began. A write with an unknown outcome may take effect at
//! any later time, so it ends only when a read returns its value. A *final read* begins after
//! recovery.

use consistency::RegisterOp::{Read, Write};
use consistency::history::staleness::staleness;
use consistency::history::{NEVER, OpStatus};
use consistency::{History, Op, RegisterOp};
use database_format::Question;
use figure::stepper::Reply;
use machine::Time;
use scenario::Operation;

/// The operations that prove an anomaly, by their indices in the history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Anomaly {
    /// A confirmed write is absent after recovery.
    Lost {
        /// The write.
        write: usize,
        /// A final read, which returns an older value.
        final_read: usize,
    },
    /// A read misses a write that was confirmed before the read began.
    Missed {
        /// The write.
        write: usize,
        /// The read, which returns an older value.
        read: usize,
    },
    /// A read returns a write that is absent after recovery.
    Undone {
        /// The write.
        write: usize,
        /// The read that returns the write.
        read: usize,
        /// A final read, which returns an older value.
        final_read: usize,
    },
}

/// Converts requests, in the order of their invocations, to a history with the same indices.
#[must_use]
pub fn client_history(operations: &[Operation]) -> History<RegisterOp> {
    let mut events = Vec::new();
    for (index, operation) in operations.iter().enumerate() {
        events.push((operation.invoked, index, false));
        events.extend(operation.ended.map(|at| (at, index, true)));
    }
    machine::sort(&mut events);
    let mut history = History::default();
    for (at, index, is_end) in events {
        let (operation, id) = (&operations[index], index as u32);
        if !is_end {
            let request = operation.value.map_or(Read(0), Write);
            history.invoke(at, operation.client.0.into(), operation.key, request);
            continue;
        }
        match (operation.reply, value_read(operation)) {
            (_, Some(value)) => history.ok(id, at, Read(value)),
            (Some(Reply::Written), _) => history.returned(id, at),
            (Some(Reply::Refused), _) => history.fail(id, at),
            _ => history.info(id, at),
        }
    }
    history
}

/// Returns the result of a successful read. A read of siblings has seen them all, so it counts as a
/// read of the sibling whose write began last.
pub fn value_read(operation: &Operation) -> Option<u32> {
    match operation.reply? {
        Reply::Read(value) => Some(value),
        Reply::Siblings => operation.siblings.iter().copied().max(),
        Reply::Written | Reply::Refused | Reply::Unknown => None,
    }
}

/// Returns an anomaly of the kind that a question asks for, with the latest write that proves it.
/// `recovered` is the time from which reads are final. Without it, no write is lost and no read is
/// undone.
#[must_use]
pub fn find_anomaly(
    question: Question,
    history: &History<RegisterOp>,
    recovered: Option<Time>,
) -> Option<Anomaly> {
    let ops = &with_observed_ends(history.ops())[..];
    match question {
        Question::LostWrite => confirmed_writes(ops).rev().find_map(|write| {
            Some(Anomaly::Lost { write, final_read: proof_of_absence(ops, write, recovered?)? })
        }),
        Question::UndoneRead => (0..ops.len()).find_map(|read| {
            let write = source(ops, &ops[read])?;
            let final_read = proof_of_absence(ops, write, recovered?)?;
            Some(Anomaly::Undone { write, read, final_read })
        }),
        Question::StaleRead => missed_write(ops, false),
        Question::OwnWrite => missed_write(ops, true),
        Question::CutOff | Question::Latency => None,
    }
}

/// Ends each write without a confirmation at the first read that returns its value.
fn with_observed_ends(ops: &[Op<RegisterOp>]) -> Vec<Op<RegisterOp>> {
    let mut ended = ops.to_vec();
    for read in ops {
        if let Some(write) = source(ops, read).filter(|write| ops[*write].ret == NEVER) {
            ended[write].ret = ended[write].ret.min(read.ret);
            // A leaderless store can keep a write for which it has reported an error.
            ended[write].end = OpStatus::Unknown;
        }
    }
    ended
}

fn confirmed_writes(ops: &[Op<RegisterOp>]) -> impl DoubleEndedIterator<Item = usize> {
    (0..ops.len()).filter(|it| matches!((ops[*it].data, ops[*it].end), (Write(_), OpStatus::Ok)))
}

fn result(op: &Op<RegisterOp>) -> Option<u32> {
    if let (Read(value), OpStatus::Ok) = (op.data, op.end) { Some(value) } else { None }
}

/// Returns the write whose value a successful read has returned.
fn source(ops: &[Op<RegisterOp>], read: &Op<RegisterOp>) -> Option<usize> {
    let value = result(read)?;
    ops.iter().position(|op| op.key == read.key && op.data == Write(value))
}

fn returns_older_value(ops: &[Op<RegisterOp>], read: usize, write: usize) -> bool {
    source(ops, &ops[read]).is_none_or(|source| ops[source].precedes(&ops[write]))
}

fn missed_write(ops: &[Op<RegisterOp>], is_own: bool) -> Option<Anomaly> {
    staleness(ops).iter().filter(|it| it.versions > 0).map(|it| it.read).find_map(|read| {
        let write = confirmed_writes(ops).rfind(|&write| {
            ops[write].key == ops[read].key
                && (!is_own || ops[write].process == ops[read].process)
                && ops[write].precedes(&ops[read])
                && returns_older_value(ops, read, write)
        })?;
        Some(Anomaly::Missed { write, read })
    })
}

/// Returns a final read that began after a write had ended, if all such reads return older values.
fn proof_of_absence(ops: &[Op<RegisterOp>], write: usize, recovered: Time) -> Option<usize> {
    let mut final_reads = (0..ops.len()).filter(|&read| {
        let (read, write) = (&ops[read], &ops[write]);
        result(read).is_some()
            && read.key == write.key
            && read.invoked >= recovered
            && write.precedes(read)
    });
    let first = final_reads.clone().next();
    first.filter(|_| final_reads.all(|read| returns_older_value(ops, read, write)))
}
