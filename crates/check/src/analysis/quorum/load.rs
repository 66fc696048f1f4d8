//! How a quorum system's work can be spread best.

use super::simplex::Program;
use machine::{NodeId, NodeSet};

/// How many operations a second a node can do.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Capacity {
    /// If it did nothing but answer reads.
    pub reads: f64,
    /// If it did nothing but store writes.
    pub writes: f64,
}

impl Default for Capacity {
    /// One a second: then load is the busiest node's share of all operations.
    fn default() -> Self {
        Self { reads: 1.0, writes: 1.0 }
    }
}

/// The best way to spread operations over quorums.
#[derive(Clone, Debug, PartialEq)]
pub struct Load {
    /// How busy the busiest node is at one operation a second.
    pub load: f64,
    /// Read quorums with how often each should be used, where that is above 0.
    pub reads: Vec<(NodeSet, f64)>,
    /// Write quorums likewise.
    pub writes: Vec<(NodeSet, f64)>,
}

impl Load {
    /// Operations a second at which the busiest node has no rest.
    #[must_use]
    pub fn capacity(&self) -> f64 {
        1.0 / self.load
    }
}

/// The least load of a system where this share (0 to 1) of operations are reads.
///
/// The linear program: as many operations `t` a second as possible, so that no node is busy for more
/// than the whole of it, and the operations of the read quorums come to the reads' share of `t`,
/// those of the write quorums to the rest.
#[must_use]
pub fn load(
    reads: &[NodeSet],
    writes: &[NodeSet],
    share: f64,
    capacity: impl Fn(NodeId) -> Capacity,
) -> Load {
    let nodes = reads.iter().chain(writes).fold(NodeSet::default(), |all, set| all.union(*set));
    let nodes: Vec<_> = nodes.iter().map(|node| (node, capacity(node))).collect();
    // Factors near 1 keep the arithmetic exact enough, whatever the unit.
    let most = nodes.iter().fold(0.0, |most: f64, (_, of)| most.max(of.reads).max(of.writes));
    let width = 1 + reads.len() + writes.len();
    let busy = |&(node, of): &(NodeId, Capacity)| {
        let uses = |set: &NodeSet, of: f64| if set.contains(node) { most / of } else { 0.0 };
        let reads = reads.iter().map(|set| uses(set, of.reads));
        let writes = writes.iter().map(|set| uses(set, of.writes));
        [0.0].into_iter().chain(reads).chain(writes).chain([1.0]).collect()
    };
    let mut rows: Vec<Vec<f64>> = nodes.iter().map(busy).collect();
    for (share, range) in [(share, 1..1 + reads.len()), (1.0 - share, 1 + reads.len()..width)] {
        let mut row = vec![0.0; width + 1];
        row[0] = share;
        row[range].fill(-1.0);
        rows.push(row);
    }
    let mut gain = vec![0.0; width + 1];
    gain[0] = 1.0;
    rows.push(gain);
    let x = Program { rows }.solve();
    let used = |sets: &[NodeSet], x: &[f64]| {
        let total = x.iter().sum::<f64>();
        let used = sets.iter().zip(x).filter(|(_, x)| **x > 1e-9);
        used.map(|(set, x)| (*set, x / total)).collect()
    };
    let (of_reads, of_writes) = x[1..].split_at(reads.len());
    Load {
        load: 1.0 / (x[0] * most),
        reads: used(reads, of_reads),
        writes: used(writes, of_writes),
    }
}
