//! Finds the stale reads of a simulated store, including the reads of aborted writes.
//!
//! A history alone cannot show that the value of an unacknowledged write is old, because that write
//! may take effect at any later time. The simulator knows more. A write is *aborted* if its client
//! has given up and the store's log has never committed it. Every write that began later is newer.

use consistency::history::staleness::{ReadStaleness, staleness};
use consistency::{Op, RegisterOp};
use protocols::store::client::OpId;

/// Returns the sorted indices of the aborted writes among the `abandoned` ones, whose clients have
/// given up. A store without a log reports no `committed` writes, and aborts none.
pub fn aborted_writes(
    abandoned: impl Iterator<Item = (usize, OpId)>,
    mut committed: Vec<OpId>,
) -> Vec<usize> {
    machine::sort(&mut committed);
    let is_aborted = |id: &OpId| !committed.is_empty() && committed.binary_search(id).is_err();
    let mut aborted: Vec<usize> =
        abandoned.filter(|(_, id)| is_aborted(id)).map(|(index, _)| index).collect();
    machine::sort(&mut aborted);
    aborted
}

/// Returns the stale reads among `ops`, given the indices of the [`aborted_writes`].
pub fn stale_reads(ops: &[&Op<RegisterOp>], aborted: &[usize]) -> Vec<ReadStaleness> {
    // An aborted write ends as it begins. It stays unacknowledged, so no read has to reflect it.
    let ended: Vec<_> =
        aborted.iter().map(|&index| Op { ret: ops[index].call, ..*ops[index] }).collect();
    let op = |index| aborted.binary_search(&index).map_or(ops[index], |rank| &ended[rank]);
    let mut reads = staleness((0..ops.len()).map(op));
    reads.retain(|read| read.versions > 0);
    reads
}
