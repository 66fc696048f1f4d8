//! Computes the resilience, availability, load and latency of a quorum system from its minimal
//! quorums.
//!
//! Load follows M. Naor and A. Wool (SIAM J. Comput. 27(2), 1998). The extension to mixed reads and
//! writes and to node capacities follows M. Whittaker et al. ("Read-Write Quorum Systems Made
//! Practical", PaPoC 2021).

mod load;
mod simplex;

pub use load::{AccessStrategy, Capacity, optimal_strategy};

use machine::{NodeId, NodeSet};

/// The maximum number of nodes in an [`Availability`] table, which enumerates all their subsets.
pub const NODES_MAX: usize = 20;

/// A table that records, for every set of live nodes, whether the set contains a quorum.
pub struct Availability {
    nodes: Vec<NodeId>,
    /// The table, indexed by a bit set in which bit `i` represents `nodes[i]`.
    has_quorum: Vec<bool>,
}

impl Availability {
    /// Builds the table for these quorums over these nodes. Returns `None` if there are more than
    /// [`NODES_MAX`] nodes.
    #[must_use]
    pub fn new(quorums: &[NodeSet], nodes: NodeSet) -> Option<Self> {
        let nodes: Vec<_> = nodes.iter().collect();
        if nodes.len() > NODES_MAX {
            return None;
        }
        let mut has_quorum = vec![false; 1 << nodes.len()];
        for quorum in quorums {
            let members = (0..nodes.len()).filter(|&index| quorum.contains(nodes[index]));
            let set: usize = members.map(|index| 1 << index).sum();
            has_quorum[set] = true;
        }
        // Every superset of a quorum contains a quorum.
        for index in 0..nodes.len() {
            let node_bit = 1 << index;
            for set in (0..has_quorum.len()).filter(|set| set & node_bit != 0) {
                has_quorum[set] |= has_quorum[set & !node_bit];
            }
        }
        Some(Self { nodes, has_quorum })
    }

    /// Returns the table of the sets that contain a quorum of both tables, which must have the same
    /// nodes.
    #[must_use]
    pub fn and(&self, other: &Self) -> Self {
        let has_quorum = self.has_quorum.iter().zip(&other.has_quorum).map(|(a, b)| a & b);
        Self { nodes: self.nodes.clone(), has_quorum: has_quorum.collect() }
    }

    /// Returns the largest number of nodes that can fail, in any combination, and still leave a
    /// quorum.
    #[must_use]
    pub fn resilience(&self) -> u32 {
        let unavailable = (0..self.has_quorum.len()).filter(|&set| !self.has_quorum[set]);
        let most_live_without_quorum = unavailable.map(usize::count_ones).max().unwrap_or(0);
        (self.nodes.len() as u32 - most_live_without_quorum).saturating_sub(1)
    }

    /// Returns the probability that no quorum is up. Nodes fail independently, each with the
    /// probability that `fails` returns for it.
    #[must_use]
    pub fn failure_probability(&self, fails: impl Fn(NodeId) -> f64) -> f64 {
        let unavailable = self.has_quorum.iter().map(|has_quorum| f64::from(u8::from(!has_quorum)));
        let mut probability: Vec<f64> = unavailable.collect();
        // Condition on one node at a time. The last node is up in the upper half of the table.
        for &node in self.nodes.iter().rev() {
            let half = probability.len() / 2;
            let p_down = fails(node);
            for set in 0..half {
                probability[set] =
                    p_down * probability[set] + (1.0 - p_down) * probability[set + half];
            }
            probability.truncate(half);
        }
        probability[0]
    }
}

/// Returns the quorum whose farthest node is nearest, and the distance to that node.
#[must_use]
pub fn fastest_quorum(
    quorums: &[NodeSet],
    distance: impl Fn(NodeId) -> u64,
) -> Option<(NodeSet, u64)> {
    let farthest = |quorum: &NodeSet| quorum.iter().map(&distance).max().unwrap_or(0);
    let quorums = quorums.iter().map(|quorum| (*quorum, farthest(quorum)));
    quorums.min_by_key(|(_, distance)| *distance)
}

#[cfg(test)]
mod tests;
