//! Quorum systems, which define the sets of nodes that form a quorum.
//!
//! Every system is a monotone expression over nodes, built from weighted threshold gates. `a*b`
//! needs both votes, `a+b` needs one, and `2 of (a, b, c)` needs two. Any superset of a quorum is
//! also a quorum.
//!
//! A store is safe if every read quorum intersects every write quorum. Consensus is safe if every
//! phase 1 quorum intersects every phase 2 quorum (Flexible Paxos: Howard, Malkhi and Spiegelman,
//! OPODIS 2016). For thresholds, the condition is `q1 + q2 > n`. In general, the least demanding
//! system that intersects a given system is its [`dual`](QuorumSystem::dual).

mod parse;
mod text;

pub use parse::{DEPTH_MAX, ExpressionError, Problem, VOTES_MAX};

use machine::{NodeId, NodeSet};

/// A quorum system, represented as a monotone expression over nodes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct QuorumSystem(Gate);

#[derive(Clone, Debug, PartialEq, Eq)]
enum Gate {
    Node(NodeId),
    /// A threshold and a list of weighted inputs. The threshold and every weight are at least 1.
    Votes(u32, Vec<(u32, Gate)>),
}

/// The maximum number of minimal quorums that are listed.
pub const LISTED_MAX: usize = 25_000;

/// A read quorum and a write quorum, such as the pair with the smallest intersection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct QuorumPair {
    /// The read quorum.
    pub read: NodeSet,
    /// The write quorum.
    pub write: NodeSet,
}

impl QuorumPair {
    /// Returns the nodes in both quorums. The set is empty if the quorums are disjoint.
    #[must_use]
    pub fn intersection(&self) -> NodeSet {
        self.read.intersection(self.write)
    }
}

impl QuorumSystem {
    /// Returns the system whose quorums are any `threshold` of the first `nodes` nodes.
    #[must_use]
    pub fn at_least(threshold: u8, nodes: u8) -> Self {
        Self::votes(u32::from(threshold), &vec![1; usize::from(nodes)])
    }

    /// Returns the system whose quorums are more than half of the first `nodes` nodes.
    #[must_use]
    pub fn majority(nodes: u8) -> Self {
        Self::at_least(nodes / 2 + 1, nodes)
    }

    /// Returns the weighted voting system in which node `i` has `votes[i]` votes and a quorum needs
    /// at least `threshold` votes. [Gifford 1979]
    #[must_use]
    pub fn votes(threshold: u32, votes: &[u32]) -> Self {
        let node = |(index, votes): (usize, &u32)| (*votes, Gate::Node(NodeId(index as u8)));
        Self(gate(threshold, votes.iter().enumerate().filter(|(_, votes)| **votes > 0).map(node)))
    }

    /// Returns the grid system, in which a quorum is a whole row and a whole column. Nodes fill the
    /// grid row by row. [Cheung 1992, Naor 1998]
    #[must_use]
    pub fn grid(rows: u8, columns: u8) -> Self {
        let node = |row: u8, column: u8| Gate::Node(NodeId(row * columns + column));
        let row = |row| all((0..columns).map(|column| node(row, column)));
        let column = |column| all((0..rows).map(|row| node(row, column)));
        Self(all([any((0..rows).map(row)), any((0..columns).map(column))]))
    }

    /// Returns the hierarchical system of `groups` groups with `size` nodes each. A quorum is a
    /// majority of the nodes in each of a majority of the groups. [Kumar 1991]
    #[must_use]
    pub fn hierarchy(groups: u8, size: u8) -> Self {
        let member = |group: u8, index: u8| (1, Gate::Node(NodeId(group * size + index)));
        let group =
            |group| gate(u32::from(size / 2 + 1), (0..size).map(|index| member(group, index)));
        Self(gate(u32::from(groups / 2 + 1), (0..groups).map(|index| (1, group(index)))))
    }

    /// Returns the dissemination system for signed values, with at most `faulty` Byzantine nodes.
    /// Any two quorums share at least one correct node. It requires `nodes > 3 * faulty`.
    /// [Malkhi 1998, dissemination]
    #[must_use]
    pub fn dissemination(nodes: u8, faulty: u8) -> Self {
        // Two quorums of size q share 2q - n nodes, so q is (n + f + 1) / 2, rounded up.
        Self::at_least((nodes + faulty + 2) / 2, nodes)
    }

    /// Returns the masking system for unsigned values, with at most `faulty` Byzantine nodes. In
    /// the intersection of any two quorums, correct nodes outnumber Byzantine nodes. It requires
    /// `nodes > 4 * faulty`. [Malkhi 1998, masking]
    #[must_use]
    pub fn masking(nodes: u8, faulty: u8) -> Self {
        // The intersection needs 2f + 1 nodes, so the size is (n + 2f + 1) / 2, rounded up.
        Self::at_least((nodes + 2 * faulty + 2) / 2, nodes)
    }

    /// Returns true if these nodes form a quorum.
    #[must_use]
    pub fn is_quorum(&self, nodes: NodeSet) -> bool {
        self.0.holds(nodes)
    }

    /// Returns the nodes that appear in the expression.
    #[must_use]
    pub fn nodes(&self) -> NodeSet {
        self.0.nodes()
    }

    /// Returns the dual system, whose quorums are all sets that intersect every quorum of this
    /// system. No intersecting system is less demanding.
    #[must_use]
    pub fn dual(&self) -> Self {
        Self(self.0.dual())
    }

    /// Returns the minimal quorums, smallest first, or `None` if there are more than 25,000. A
    /// quorum is minimal if no node can be removed from it.
    #[must_use]
    pub fn minimal_quorums(&self) -> Option<Vec<NodeSet>> {
        self.0.minimal()
    }

    /// Returns the read quorum and the write quorum that share the fewest nodes, or `None` if there
    /// are too many quorums to compare.
    #[must_use]
    pub fn smallest_intersection(reads: &Self, writes: &Self) -> Option<QuorumPair> {
        let nodes = reads.nodes().union(writes.nodes()).len();
        let (reads, writes) = (reads.minimal_quorums()?, writes.minimal_quorums()?);
        let smallest_write = writes.iter().map(|write| write.len()).min()?;
        let shared = |pair: &QuorumPair| pair.intersection().len();
        let mut best: Option<QuorumPair> = None;
        for read in reads {
            // Two sets share at least the nodes that would not fit side by side.
            let least = (read.len() + smallest_write).saturating_sub(nodes);
            if best.as_ref().is_none_or(|best| least < shared(best)) {
                let pairs = writes.iter().map(|&write| QuorumPair { read, write });
                best = best.into_iter().chain(pairs).min_by_key(shared);
            }
        }
        best
    }
}

fn gate(threshold: u32, inputs: impl IntoIterator<Item = (u32, Gate)>) -> Gate {
    let inputs: Vec<_> = inputs.into_iter().collect();
    debug_assert!(threshold >= 1, "the empty set would be a quorum");
    debug_assert!(inputs.iter().all(|(votes, _)| *votes >= 1), "a node without a vote");
    debug_assert!(total_votes(&inputs) >= threshold, "no quorum at all");
    Gate::Votes(threshold, inputs)
}

fn all(inputs: impl IntoIterator<Item = Gate>) -> Gate {
    let inputs: Vec<_> = inputs.into_iter().map(|gate| (1, gate)).collect();
    gate(inputs.len() as u32, inputs)
}

fn any(inputs: impl IntoIterator<Item = Gate>) -> Gate {
    gate(1, inputs.into_iter().map(|gate| (1, gate)))
}

fn total_votes(inputs: &[(u32, Gate)]) -> u32 {
    inputs.iter().map(|(votes, _)| votes).sum()
}

impl Gate {
    fn holds(&self, nodes: NodeSet) -> bool {
        match self {
            Self::Node(node) => nodes.contains(*node),
            Self::Votes(threshold, inputs) => {
                let satisfied = inputs.iter().filter(|(_, gate)| gate.holds(nodes));
                satisfied.map(|(votes, _)| votes).sum::<u32>() >= *threshold
            }
        }
    }

    fn nodes(&self) -> NodeSet {
        match self {
            Self::Node(node) => [*node].into_iter().collect(),
            Self::Votes(_, inputs) => {
                inputs.iter().fold(NodeSet::default(), |nodes, (_, gate)| nodes.union(gate.nodes()))
            }
        }
    }

    /// Returns the dual gate, which holds for a set exactly if this gate fails for the set's
    /// complement.
    fn dual(&self) -> Self {
        match self {
            Self::Node(_) => self.clone(),
            Self::Votes(threshold, inputs) => {
                let duals = inputs.iter().map(|(votes, gate)| (*votes, gate.dual()));
                gate(total_votes(inputs) + 1 - threshold, duals)
            }
        }
    }

    /// Returns the minimal quorums, or `None` if there are too many. Each is built from a
    /// *coalition*, a set of inputs that reaches the threshold, with one quorum of each input.
    fn minimal(&self) -> Option<Vec<NodeSet>> {
        let (threshold, inputs) = match self {
            Self::Node(_) => return Some(vec![self.nodes()]),
            Self::Votes(threshold, inputs) => (threshold, inputs),
        };
        let mut input_quorums = Vec::with_capacity(inputs.len());
        for (votes, gate) in inputs {
            input_quorums.push((*votes, gate.minimal()?));
        }
        // Sort by descending weight. The input that completes a coalition is then its lightest, so
        // every member is needed.
        machine::sort_by_key(&mut input_quorums, |(votes, _)| u32::MAX - votes);
        let mut found = Vec::new();
        coalitions(&input_quorums, *threshold, NodeSet::default(), &mut found);
        if found.len() > LISTED_MAX {
            return None;
        }
        machine::sort_by_key(&mut found, |set| (set.len(), *set));
        let total_input_nodes = inputs.iter().map(|(_, gate)| gate.nodes().len()).sum::<usize>();
        // Only inputs that share nodes can make one result contain another.
        let inputs_are_disjoint = total_input_nodes == self.nodes().len();
        Some(if inputs_are_disjoint { found } else { without_supersets(&found) })
    }
}

/// Appends the nodes of every minimal coalition that adds `missing_votes` to the nodes `chosen` so
/// far. Each input has its weight and its quorums. Stops once `found` exceeds [`LISTED_MAX`].
fn coalitions(
    input_quorums: &[(u32, Vec<NodeSet>)],
    missing_votes: u32,
    chosen: NodeSet,
    found: &mut Vec<NodeSet>,
) {
    for (index, (votes, sets)) in input_quorums.iter().enumerate() {
        if input_quorums[index..].iter().map(|(votes, _)| votes).sum::<u32>() < missing_votes {
            return;
        }
        for &set in sets {
            if found.len() > LISTED_MAX {
                return;
            }
            let chosen = chosen.union(set);
            if *votes >= missing_votes {
                found.push(chosen);
            } else {
                coalitions(&input_quorums[index + 1..], missing_votes - votes, chosen, found);
            }
        }
    }
}

/// Returns the sets that contain no other set. `sets` must be sorted by size.
fn without_supersets(sets: &[NodeSet]) -> Vec<NodeSet> {
    let mut kept: Vec<NodeSet> = Vec::new();
    for &set in sets {
        if !kept.iter().any(|smaller| smaller.minus(set).is_empty()) {
            kept.push(set);
        }
    }
    kept
}

#[cfg(test)]
mod tests;
