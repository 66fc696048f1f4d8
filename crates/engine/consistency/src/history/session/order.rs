//! The source of each value, the order of writes, and indexes for lookups in that order.
//!
//! The *source* of a read is the write whose value it returned, and a write is its own source.
//! `call` and `ret` are the positions of an operation's invocation and return among all events.

use super::SessionChecker;
use crate::history::model::RegisterOp;
use crate::history::{Op, OpStatus};

/// The source of an operation's value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Source {
    /// The initial value.
    Initial,
    /// The write with this index.
    Write(u32),
    /// No write of the value had begun.
    Unwritten,
    /// The source is unknown, or the operation did not take effect.
    Unknown,
}

/// The position of a write in the order of writes. The write is older than every write whose
/// interval begins after this one ends.
#[derive(Clone, Copy, Debug)]
pub(super) struct WriteInterval {
    pub(super) begin: u64,
    pub(super) end: u64,
    /// The operation that determines the end: the write itself, or a read of its value.
    pub(super) ended_by: u32,
}

/// Returns the source of each operation's value.
pub(super) fn sources(ops: &[&Op<RegisterOp>]) -> Vec<Source> {
    let mut writes: Vec<(u32, u32, u32)> = Vec::new();
    for (index, op) in ops.iter().enumerate().filter(|(_, op)| op.end != OpStatus::Failed) {
        if let RegisterOp::Write(value) | RegisterOp::Cas(_, value) = op.data {
            writes.push((op.key, value, index as u32));
        }
    }
    machine::sort(&mut writes);
    let source_of_read = |op: &Op<RegisterOp>, value: u32| {
        let first = writes.partition_point(|&(key, written, _)| (key, written) < (op.key, value));
        let mut same = writes[first..]
            .iter()
            .take_while(|&&(key, written, _)| (key, written) == (op.key, value));
        match (same.next(), same.next()) {
            (None, _) if value == 0 => Source::Initial,
            // The value was written twice.
            (Some(_), Some(_)) => Source::Unknown,
            (Some(&(.., write)), None) if ops[write as usize].call < op.ret => Source::Write(write),
            (None | Some(_), None) | (None, Some(_)) => Source::Unwritten,
        }
    };
    let source = |(index, op): (usize, &&Op<RegisterOp>)| match (op.end, op.data) {
        (OpStatus::Ok, RegisterOp::Read(value)) => source_of_read(op, value),
        (OpStatus::Failed, _) | (_, RegisterOp::Read(_) | RegisterOp::RefusedCas(_)) => {
            Source::Unknown
        }
        (_, RegisterOp::Write(_) | RegisterOp::Cas(..)) => Source::Write(index as u32),
    };
    ops.iter().enumerate().map(source).collect()
}

/// Returns the interval of each write. A write has taken effect once its value is read, even if it
/// has not returned.
pub(super) fn write_intervals(ops: &[&Op<RegisterOp>], source: &[Source]) -> Vec<WriteInterval> {
    let interval = |(op, operation): (usize, &&Op<RegisterOp>)| WriteInterval {
        begin: operation.call.into(),
        end: operation.ret.into(),
        ended_by: op as u32,
    };
    let mut write_intervals: Vec<WriteInterval> = ops.iter().enumerate().map(interval).collect();
    for (op, source) in source.iter().enumerate() {
        if let Source::Write(write) = *source
            && let interval = &mut write_intervals[write as usize]
            && u64::from(ops[op].ret) < interval.end
        {
            (interval.end, interval.ended_by) = (ops[op].ret.into(), op as u32);
        }
    }
    write_intervals
}

/// A session's read or write of a key, where the write that produced the value is known.
#[derive(Clone, Copy)]
pub(super) struct Access {
    pub(super) session: u32,
    pub(super) key: u32,
    pub(super) ret: u32,
    pub(super) op: u32,
    /// The start of that write's interval in the order of writes.
    pub(super) begin: u64,
}

/// Accesses sorted by session, key and return.
#[derive(Default)]
pub(super) struct AccessIndex {
    accesses: Vec<Access>,
    /// A running maximum: for each access, the index of the one with the greatest `begin` so far in
    /// its session and key.
    newest: Vec<u32>,
}

impl AccessIndex {
    pub(super) fn of(mut accesses: Vec<Access>) -> Self {
        machine::sort_by_key(&mut accesses, |access| (access.session, access.key, access.ret));
        let mut newest: Vec<u32> = Vec::with_capacity(accesses.len());
        for (index, access) in accesses.iter().enumerate() {
            let before = newest.last().copied().filter(|&before| {
                let before = &accesses[before as usize];
                (before.session, before.key) == (access.session, access.key)
                    && before.begin >= access.begin
            });
            newest.push(before.unwrap_or(index as u32));
        }
        Self { accesses, newest }
    }

    /// Returns the access with the newest write among those that returned before event `until`.
    pub(super) fn newest(&self, session: u32, key: u32, until: u32) -> Option<&Access> {
        let end = self.accesses.partition_point(|access| {
            (access.session, access.key, access.ret) < (session, key, until)
        });
        let newest = &self.accesses[self.newest[end.checked_sub(1)?] as usize];
        ((newest.session, newest.key) == (session, key)).then_some(newest)
    }

    /// Returns a session's accesses that returned at or after event `from` and before event
    /// `until`. The index must have a single key.
    pub(super) fn between(&self, session: u32, from: u32, until: u32) -> &[Access] {
        let position = |event| {
            self.accesses.partition_point(|access| (access.session, access.ret) < (session, event))
        };
        &self.accesses[position(from)..position(until.max(from))]
    }
}

/// The writes of each key, sorted by the start of their interval. Each entry stores the write that
/// ends first from that entry onward.
pub(super) struct WritesByStart {
    writes: Vec<WriteEntry>,
}

#[derive(Clone, Copy)]
struct WriteEntry {
    key: u32,
    begin: u64,
    /// The earliest end among this write and the later writes to the key.
    earliest_end: u64,
    /// The write that has that end.
    first_to_end: u32,
}

impl WritesByStart {
    pub(super) fn of(sessions: &SessionChecker<'_>) -> Self {
        let is_write = |op: &usize| sessions.source[*op] == Source::Write(*op as u32);
        let write = |op: usize| {
            let WriteInterval { begin, end, .. } = sessions.interval[op];
            WriteEntry {
                key: sessions.ops[op].key,
                begin,
                earliest_end: end,
                first_to_end: op as u32,
            }
        };
        let mut writes: Vec<_> = (0..sessions.ops.len()).filter(is_write).map(write).collect();
        machine::sort_by_key(&mut writes, |write| (write.key, write.begin));
        for index in (1..writes.len()).rev() {
            let next = writes[index];
            let write = &mut writes[index - 1];
            if next.key == write.key && next.earliest_end < write.earliest_end {
                write.earliest_end = next.earliest_end;
                write.first_to_end = next.first_to_end;
            }
        }
        Self { writes }
    }

    /// Returns the write that ends first among the writes to `key` that begin after `after`, or
    /// among all of them if `after` is `None`.
    pub(super) fn first_to_end(&self, key: u32, after: Option<u64>) -> Option<u32> {
        let index =
            self.writes.partition_point(|write| (write.key, Some(write.begin)) <= (key, after));
        self.writes.get(index).filter(|write| write.key == key).map(|write| write.first_to_end)
    }
}
