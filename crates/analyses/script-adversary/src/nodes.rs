//! Names and sets of nodes.

use challenge_format::NODES_MAX;

/// Returns the name of a node in pictures and sentences: `A`, `B`, `C` and so on.
pub fn node_name(node: u8) -> char {
    char::from(b'A' + node)
}

/// A set of nodes, with one bit for each.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct NodeSet(pub u8);

impl NodeSet {
    pub fn of(node: u8) -> Self {
        Self(1 << node)
    }

    /// Returns the set of the first `count` nodes.
    pub fn all(count: u8) -> Self {
        Self((1 << count) - 1)
    }

    pub fn contains(self, node: u8) -> bool {
        self.0 & 1 << node != 0
    }

    pub fn with(self, node: u8) -> Self {
        Self(self.0 | 1 << node)
    }

    pub fn without(self, node: u8) -> Self {
        Self(self.0 & !(1 << node))
    }

    pub fn len(self) -> u8 {
        self.0.count_ones() as u8
    }

    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    pub fn iter(self) -> impl Iterator<Item = u8> {
        (0..NODES_MAX as u8).filter(move |node| self.contains(*node))
    }
}
