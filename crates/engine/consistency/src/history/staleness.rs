//! Measures the staleness of the reads in a history.

use crate::history::model::RegisterOp;
use crate::history::{Op, OpStatus};
use machine::Time;

/// The staleness of the value that one read returned.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReadStaleness {
    /// The index of the read among the given operations.
    pub read: usize,
    /// The number of newer acknowledged writes, which is 0 for a fresh read. A write to the same
    /// key counts if it began after the write of the value read had returned, and returned before
    /// the read began.
    pub versions: u32,
    /// The time from the acknowledgement of the first newer write to the start of the read.
    pub lag: Time,
}

/// Returns the staleness of each successful read, in order of invocation.
///
/// The operations must be in order of invocation. A value is attributed to its last write that
/// began before the read returned. A value without such a write, such as the initial value, is
/// older than all writes. A value whose write never returned is never stale. `call` and `ret` need
/// to be comparable only between operations on the same key.
///
/// ```
/// use consistency::history::staleness::staleness;
/// use consistency::History;
/// use consistency::RegisterOp::{Read, Write};
/// use machine::Time;
/// let mut history = History::default();
/// for (at, value) in [(0, 1), (20, 2), (40, 3)] {
///     let write = history.invoke(Time(at), 0, 0, Write(value));
///     history.ok(write, Time(at + 10), Write(value));
/// }
/// let read = history.invoke(Time(100), 1, 0, Read(0));
/// history.ok(read, Time(110), Read(1));
/// let stale = staleness(history.ops())[0];
/// assert_eq!((stale.versions, stale.lag), (2, Time(70))); // 2 was acknowledged at 30
/// ```
pub fn staleness<'a>(ops: impl IntoIterator<Item = &'a Op<RegisterOp>>) -> Vec<ReadStaleness> {
    let ops: Vec<&Op<RegisterOp>> = ops.into_iter().collect();
    let writes = WriteIndex::of(&ops);
    let succeeded = |op: &Op<RegisterOp>| op.end == OpStatus::Ok;
    let reads = ops.iter().enumerate().filter(|(_, op)| succeeded(op));
    reads
        .filter_map(|(read, op)| match op.data {
            RegisterOp::Read(value) => {
                let (versions, lag) = writes.newer(op, value);
                Some(ReadStaleness { read, versions, lag })
            }
            RegisterOp::Write(_) | RegisterOp::Cas(..) | RegisterOp::RefusedCas(_) => None,
        })
        .collect()
}

/// The writes of a history, sorted for binary search.
struct WriteIndex<'a> {
    /// The writes that returned, sorted by key and then by return.
    returned: Vec<&'a Op<RegisterOp>>,
    /// The key, value and operation of each write, sorted by key, value and invocation.
    by_value: Vec<(u32, u32, &'a Op<RegisterOp>)>,
}

impl<'a> WriteIndex<'a> {
    fn of(ops: &[&'a Op<RegisterOp>]) -> Self {
        let mut by_value: Vec<(u32, u32, &Op<RegisterOp>)> = ops
            .iter()
            .filter(|op| op.end != OpStatus::Failed)
            .filter_map(|&op| match op.data {
                RegisterOp::Read(_) | RegisterOp::RefusedCas(_) => None,
                RegisterOp::Write(value) | RegisterOp::Cas(_, value) => Some((op.key, value, op)),
            })
            .collect();
        machine::sort_by_key(&mut by_value, |&(key, value, op)| (key, value, op.call));
        let mut returned: Vec<&Op<RegisterOp>> =
            by_value.iter().map(|&(.., op)| op).filter(|op| op.end == OpStatus::Ok).collect();
        machine::sort_by_key(&mut returned, |op| (op.key, op.ret));
        Self { returned, by_value }
    }

    /// Returns the first event after the return of the write that `read` observed. Writes that
    /// begin there or later are newer. If `value` has no write, this is event 0.
    fn first_event_after_source(&self, read: &Op<RegisterOp>, value: u32) -> u32 {
        let seen = (read.key, value, read.ret);
        let after = self.by_value.partition_point(|&(key, value, op)| (key, value, op.call) < seen);
        let last = after.checked_sub(1).map(|index| self.by_value[index]);
        let last = last.filter(|&(key, written, _)| (key, written) == (read.key, value));
        last.map_or(0, |(.., op)| op.ret.saturating_add(1))
    }

    /// Returns [`ReadStaleness::versions`] and [`ReadStaleness::lag`] for a read of `value`.
    fn newer(&self, read: &Op<RegisterOp>, value: u32) -> (u32, Time) {
        let from = self.first_event_after_source(read, value);
        let start = self.returned.partition_point(|op| (op.key, op.ret) < (read.key, from));
        let before = |op: &&&Op<RegisterOp>| op.key == read.key && op.precedes(read);
        let mut newer =
            self.returned[start..].iter().take_while(before).filter(|op| op.call >= from);
        let Some(first) = newer.next() else { return (0, Time::ZERO) };
        let since = first.ended.unwrap_or(first.invoked);
        (1 + newer.count() as u32, read.invoked.saturating_sub(since))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::History;
    use RegisterOp::{Read, Write};

    fn record(history: &mut History<RegisterOp>, from: u64, to: u64, data: RegisterOp) {
        let op = history.invoke(Time(from), 0, 0, data);
        history.ok(op, Time(to), data);
    }

    #[test]
    fn a_read_of_the_initial_value_lags_behind_every_write() {
        let mut history = History::default();
        record(&mut history, 0, 10, Write(1));
        record(&mut history, 20, 30, Write(2));
        record(&mut history, 35, 40, Read(0));
        record(&mut history, 45, 50, Read(2));
        let stale = staleness(history.ops());
        assert_eq!(stale[0], ReadStaleness { read: 2, versions: 2, lag: Time(25) });
        assert_eq!(stale[1], ReadStaleness { read: 3, versions: 0, lag: Time::ZERO });
    }

    #[test]
    fn a_concurrent_write_makes_no_read_stale() {
        let mut history = History::default();
        let (one, two) =
            (history.invoke(Time(0), 0, 0, Write(1)), history.invoke(Time(1), 1, 0, Write(2)));
        history.ok(one, Time(10), Write(1));
        history.ok(two, Time(11), Write(2));
        let lost = history.invoke(Time(20), 1, 0, Write(3));
        record(&mut history, 30, 40, Read(1));
        record(&mut history, 41, 42, Read(3));
        history.info(lost, Time(50));
        record(&mut history, 60, 70, Write(4));
        record(&mut history, 80, 90, Read(3));
        assert!(staleness(history.ops()).iter().all(|stale| stale.versions == 0));
    }
}
