//! Finds the access strategy that minimizes the load of a quorum system.

use super::simplex::LinearProgram;
use machine::{NodeId, NodeSet};

// These limits keep the linear program well conditioned when capacities are very unequal.
/// The largest unit of throughput, relative to the estimated throughput.
const UNIT_RATIO_MAX: f64 = 1e3;
/// A node that is this many times faster than the system is never the busiest.
const FAST_NODE_RATIO: f64 = 1e6;
/// A quorum this slow, relative to the fastest, adds nothing visible to the throughput.
const SLOW_QUORUM_RATIO: f64 = 1e-7;
/// A quorum whose rate in the solution is at most this counts as unused.
const NEGLIGIBLE_RATE: f64 = 1e-9;

/// The throughput of a node, in operations per second.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Capacity {
    /// The throughput if the node serves only reads.
    pub reads: f64,
    /// The throughput if the node serves only writes.
    pub writes: f64,
}

impl Default for Capacity {
    /// Returns one operation per second. With this capacity, the load is the fraction of all
    /// operations that reach the busiest node.
    fn default() -> Self {
        Self { reads: 1.0, writes: 1.0 }
    }
}

/// An optimal distribution of operations over quorums, and the resulting load.
#[derive(Clone, Debug, PartialEq)]
pub struct AccessStrategy {
    /// The utilization of the busiest node when the system serves one operation per second.
    pub load: f64,
    /// The read quorums that are used, each with the probability of choosing it.
    pub reads: Vec<(NodeSet, f64)>,
    /// The write quorums that are used, each with the probability of choosing it.
    pub writes: Vec<(NodeSet, f64)>,
}

impl AccessStrategy {
    /// Returns the number of operations per second at which the busiest node is saturated.
    #[must_use]
    pub fn capacity(&self) -> f64 {
        1.0 / self.load
    }
}

/// Returns the strategy with the lowest load when the fraction `read_share` (0 to 1) of operations
/// are reads.
///
/// The linear program maximizes the throughput `t`. No node's utilization may exceed 1. The read
/// quorums together must serve `read_share * t` operations, and the write quorums the rest. The
/// columns are `t`, the rate of each read quorum, the rate of each write quorum, and the bound.
#[must_use]
pub fn optimal_strategy(
    reads: &[NodeSet],
    writes: &[NodeSet],
    read_share: f64,
    capacity: impl Fn(NodeId) -> Capacity,
) -> AccessStrategy {
    let nodes = reads.iter().chain(writes).fold(NodeSet::default(), |all, set| all.union(*set));
    let nodes: Vec<_> = nodes.iter().map(|node| (node, capacity(node))).collect();
    // A quorum is as fast as its slowest node.
    let speeds = |quorums: &[NodeSet], select: fn(Capacity) -> f64| -> Vec<f64> {
        let slowest =
            |set: &NodeSet| set.iter().map(|node| select(capacity(node))).fold(f64::MAX, f64::min);
        quorums.iter().map(slowest).collect()
    };
    let read_speeds = speeds(reads, |node| node.reads);
    let write_speeds = speeds(writes, |node| node.writes);
    let best_read = read_speeds.iter().copied().fold(0.0, f64::max);
    let best_write = write_speeds.iter().copied().fold(0.0, f64::max);

    // The solver needs a throughput that is not tiny, so rates are multiples of `unit` operations
    // per second. The best single quorums estimate the throughput.
    let estimate = (best_read / read_share).min(best_write / (1.0 - read_share));
    let fastest =
        nodes.iter().fold(0.0, |max: f64, (_, node)| max.max(node.reads).max(node.writes));
    let unit = fastest.min(UNIT_RATIO_MAX * estimate);

    let variables = 1 + reads.len() + writes.len();
    let read_columns = 1..1 + reads.len();
    let write_columns = read_columns.end..variables;
    let node_constraint = |&(node, capacity): &(NodeId, Capacity)| {
        let utilization = |quorum: &NodeSet, speed: f64| {
            let is_loaded = quorum.contains(node) && speed / FAST_NODE_RATIO < estimate;
            if is_loaded { unit / speed } else { 0.0 }
        };
        let reads = reads.iter().map(|quorum| utilization(quorum, capacity.reads));
        let writes = writes.iter().map(|quorum| utilization(quorum, capacity.writes));
        [0.0].into_iter().chain(reads).chain(writes).chain([1.0]).collect()
    };
    let mut rows: Vec<Vec<f64>> = nodes.iter().map(node_constraint).collect();
    for (share, columns) in [(read_share, read_columns), (1.0 - read_share, write_columns)] {
        // share * t - (the sum of the quorums' rates) <= 0
        let mut row = vec![0.0; variables + 1];
        row[0] = share;
        row[columns].fill(-1.0);
        rows.push(row);
    }
    // Clearing a column takes its quorum out of the problem.
    let relative_reads = read_speeds.iter().map(|speed| speed / best_read);
    let relative_writes = write_speeds.iter().map(|speed| speed / best_write);
    for (column, relative_speed) in (1..).zip(relative_reads.chain(relative_writes)) {
        let is_unused = if column <= reads.len() { read_share <= 0.0 } else { read_share >= 1.0 };
        if relative_speed < SLOW_QUORUM_RATIO || is_unused {
            rows.iter_mut().for_each(|row| row[column] = 0.0);
        }
    }
    let mut objective = vec![0.0; variables + 1];
    objective[0] = 1.0;
    rows.push(objective);

    let solution = LinearProgram { rows }.solve();
    let throughput = solution[0] * unit;
    let (read_rates, write_rates) = solution[1..].split_at(reads.len());
    AccessStrategy {
        load: 1.0 / throughput,
        reads: distribution(reads, read_rates),
        writes: distribution(writes, write_rates),
    }
}

/// Returns the quorums that are used, each with its fraction of the total rate.
fn distribution(quorums: &[NodeSet], rates: &[f64]) -> Vec<(NodeSet, f64)> {
    let total = rates.iter().filter(|rate| **rate > NEGLIGIBLE_RATE).sum::<f64>();
    let used = quorums.iter().zip(rates).filter(|(_, rate)| **rate > NEGLIGIBLE_RATE);
    used.map(|(quorum, rate)| (*quorum, rate / total)).collect()
}
