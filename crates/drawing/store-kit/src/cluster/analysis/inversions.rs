//! Finds the *new-old inversions* of a history: a read returns an older value than a read that had
//! finished before it began. Such a read need not be stale, because the newer write may be unfinished.

use super::HistoryAnalysis;
use crate::cluster::record::Record;
use crate::cluster::store::NEVER_WRITTEN;
use protocols::store::client::{Key, Op, Outcome, Value};

/// A read that returned the initial value or a written one. Both fields are indices of operations.
#[derive(Clone, Copy)]
struct Read {
    index: usize,
    /// The write of the value. The initial value has none.
    write: Option<usize>,
}

impl HistoryAnalysis {
    /// Sets the inversion of each read, after the stale reads have been marked.
    pub(super) fn mark_inversions(&mut self, record: &Record) {
        self.operations.iter_mut().for_each(|operation| operation.inversion = None);
        let Some(violation) = &self.violation else { return };
        // The checker numbers the events of each key separately.
        let key = |read: &Read| self.operations[read.index].op.key();
        let mut reads = self.answered_reads();
        machine::sort_by_key(&mut reads, |read| (key(read), read.index));
        let by_key = reads.chunk_by(|a, b| key(a) == key(b));
        let pairs: Vec<_> = by_key.flat_map(|reads| self.inverted_pairs(reads)).collect();
        // Concurrent writes have no order of their own, but a witness shows which one came last.
        let find = |index| reads.iter().copied().find(|read| read.index == index);
        let witness = violation.ordered_pair(&self.operations);
        let witness = witness.and_then(|(earlier, later)| find(earlier).zip(find(later)));
        for (earlier, later) in pairs.into_iter().chain(witness) {
            let Some(newer) = earlier.write.filter(|_| earlier.write != later.write) else {
                continue;
            };
            let written = self.operations[newer].invoked;
            let read = &mut self.operations[later.index];
            let has_expired = later.write.is_none()
                && read.ended.is_some_and(|at| record.expiry(read.op.key(), written, at).is_some());
            if read.stale.is_none() && !has_expired {
                read.inversion = Some(earlier.index);
            }
        }
    }

    /// Returns the reads in order of invocation, without those of forged values.
    fn answered_reads(&self) -> Vec<Read> {
        let all = self.operations.iter().enumerate();
        let writes = all.clone().filter_map(|(index, it)| match it.op {
            Op::Write(key, value) => Some(((key, value), index)),
            Op::Read(_) => None,
        });
        let mut writes: Vec<((Key, Value), usize)> = writes.collect();
        machine::sort(&mut writes);
        let reads = all.filter_map(|(index, it)| {
            let Outcome::Read(value, _) = it.outcome? else { return None };
            let rank = writes.binary_search_by_key(&(it.op.key(), value), |(data, _)| *data);
            let write = rank.ok().map(|rank| writes[rank].1);
            (write.is_some() || value == NEVER_WRITTEN).then_some(Read { index, write })
        });
        reads.collect()
    }

    /// Returns the earlier and the later read of each inversion among the reads of one key. A value
    /// is certainly the older one if it was acknowledged or read before the other's write began.
    fn inverted_pairs(&self, reads: &[Read]) -> Vec<(Read, Read)> {
        let op = |index: usize| self.checker.op(index as u32);
        // For each write, the first event of the history by which it had taken effect.
        let mut effective: Vec<u32> = (0..self.operations.len()).map(|it| op(it).ret).collect();
        let mut by_return = reads.to_vec();
        machine::sort_by_key(&mut by_return, |read| op(read.index).ret);
        let mut returns = by_return.into_iter().peekable();
        // The finished read whose write began last.
        let mut newest = None::<Read>;
        let mut pairs = Vec::new();
        for &later in reads {
            while let Some(read) = returns.next_if(|it| op(it.index).precedes(op(later.index))) {
                let Some(write) = read.write else { continue };
                effective[write] = effective[write].min(op(read.index).ret);
                if newest.is_none_or(|it| it.write <= read.write) {
                    newest = Some(read);
                }
            }
            if let Some(earlier) = newest
                && let Some(newer) = earlier.write
                && later.write.is_none_or(|older| effective[older] < op(newer).call)
            {
                pairs.push((earlier, later));
            }
        }
        pairs
    }
}
