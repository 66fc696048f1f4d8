//! A Fenwick tree that finds the latest invocation among the first N clusters of a key. A cluster
//! is a write with the reads of its value. Nodes keep a runner-up, so that a query can exclude one
//! cluster.

/// For a growing list of clusters, the operation that each invoked last.
///
/// Operations are numbered in order of invocation, so the latest operation has the largest id.
#[derive(Default)]
pub(super) struct LatestInvocations {
    /// Node `i - 1` covers the positions from `i - lowest_bit(i)` to `i - 1`.
    nodes: Vec<Node>,
}

/// The two latest operations of different clusters in a range, each as its id plus one. Zero means
/// that there is no such operation.
#[derive(Clone, Copy)]
struct Node {
    latest: u32,
    /// The position of the cluster of `latest`.
    position: u32,
    second: u32,
}

impl Node {
    fn absorb(&mut self, other: Self) {
        if other.position == self.position {
            self.latest = self.latest.max(other.latest);
        } else if other.latest > self.latest {
            *self = Self { second: other.second.max(self.latest), ..other };
        } else {
            self.second = self.second.max(other.latest);
        }
    }
}

impl LatestInvocations {
    pub(super) fn len(&self) -> u32 {
        self.nodes.len() as u32
    }

    /// Appends a cluster whose latest operation is `op`.
    pub(super) fn push(&mut self, op: u32) {
        let mut node = Node { latest: op + 1, position: self.len(), second: 0 };
        let index = self.nodes.len() + 1;
        for level in 0..index.trailing_zeros() {
            node.absorb(self.nodes[index - (1 << level) - 1]);
        }
        self.nodes.push(node);
    }

    /// Records a later operation of the cluster at `position`.
    pub(super) fn raise(&mut self, position: u32, op: u32) {
        let mut index = position as usize;
        while let Some(node) = self.nodes.get_mut(index) {
            node.absorb(Node { latest: op + 1, position, second: 0 });
            index |= index + 1;
        }
    }

    /// Returns the latest operation of the first `count` clusters, except the one at `excluded`.
    pub(super) fn latest(&self, count: u32, excluded: u32) -> Option<u32> {
        let (mut index, mut latest) = (count as usize, 0);
        while index > 0 {
            let node = self.nodes[index - 1];
            latest = latest.max(if node.position == excluded { node.second } else { node.latest });
            index &= index - 1;
        }
        latest.checked_sub(1)
    }
}
