//! Process ids and sets of processes.

use std::fmt;

/// The maximum number of processes in a system. A [`NodeSet`] has 128 bits.
pub const NODES_MAX: usize = 128;

/// The id of a process. Servers come first (0, 1, ...), then clients.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct NodeId(pub u8);

impl NodeId {
    /// Returns the index of this process in a list of all processes.
    #[must_use]
    #[inline]
    pub fn index(self) -> usize {
        usize::from(self.0)
    }
}

/// Formats ids as `A` to `Z`, then `A1` to `Z1`, and so on.
impl fmt::Display for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let letter = char::from(b'A' + self.0 % 26);
        match self.0 / 26 {
            0 => write!(f, "{letter}"),
            round => write!(f, "{letter}{round}"),
        }
    }
}

/// A set of processes. Bit `i` is set if process `i` is a member.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct NodeSet(u128);

impl NodeSet {
    /// Returns the set of the processes `0..count`.
    #[must_use]
    pub fn first(count: usize) -> Self {
        debug_assert!(count <= NODES_MAX);
        if count >= NODES_MAX { Self(u128::MAX) } else { Self((1 << count) - 1) }
    }

    /// Returns the number of processes in the set.
    #[must_use]
    pub fn len(self) -> usize {
        self.0.count_ones() as usize
    }

    /// Returns true if the set is empty.
    #[must_use]
    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// Returns true if the set contains `node`.
    #[must_use]
    pub fn contains(self, node: NodeId) -> bool {
        // Shift a 64-bit word: a 128-bit shift is a function call in wasm, and every message passes
        // through here.
        let word = if node.0 < 64 { self.0 } else { self.0 >> 64 } as u64;
        let bit = node.0 % 64;
        (word >> bit) & 1 == 1
    }

    /// Adds `node`. Returns true if it was not in the set.
    pub fn insert(&mut self, node: NodeId) -> bool {
        let new = !self.contains(node);
        self.0 |= 1 << node.0;
        new
    }

    /// Removes `node`.
    pub fn remove(&mut self, node: NodeId) {
        self.0 &= !(1 << node.0);
    }

    /// Returns the set without `node`.
    #[must_use]
    pub fn without(mut self, node: NodeId) -> Self {
        self.remove(node);
        self
    }

    /// Returns the processes that are in either set.
    #[must_use]
    pub fn union(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    /// Returns the processes that are in both sets.
    #[must_use]
    pub fn intersection(self, other: Self) -> Self {
        Self(self.0 & other.0)
    }

    /// Returns the processes that are in `self` and not in `other`.
    #[must_use]
    pub fn minus(self, other: Self) -> Self {
        Self(self.0 & !other.0)
    }

    /// Iterates over the processes in ascending order.
    pub fn iter(self) -> impl Iterator<Item = NodeId> {
        let mut rest = self.0;
        std::iter::from_fn(move || {
            let lowest = rest.trailing_zeros();
            rest &= rest.wrapping_sub(1); // Clears the lowest set bit.
            (lowest < u128::BITS).then_some(NodeId(lowest as u8))
        })
    }
}

/// Formats the set as ids separated by spaces: `A B C`.
impl fmt::Display for NodeSet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.iter().enumerate().try_for_each(|(index, node)| {
            f.write_str(if index > 0 { " " } else { "" })?;
            node.fmt(f)
        })
    }
}

impl FromIterator<NodeId> for NodeSet {
    fn from_iter<I: IntoIterator<Item = NodeId>>(nodes: I) -> Self {
        let mut set = Self::default();
        for node in nodes {
            set.insert(node);
        }
        set
    }
}

impl fmt::Debug for NodeSet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_set().entries(self.iter()).finish()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_go_past_the_alphabet() {
        let names: Vec<String> = [0, 25, 26, 27, 52, 100].map(|i| NodeId(i).to_string()).into();
        assert_eq!(names, ["A", "Z", "A1", "B1", "A2", "W3"]);
    }

    #[test]
    fn a_set_iterates_over_its_members() {
        let set: NodeSet = [127, 0, 64].map(NodeId).into_iter().collect();
        assert_eq!(set.iter().collect::<Vec<_>>(), [0, 64, 127].map(NodeId));
        assert_eq!(NodeSet::first(3).minus(set).len(), 2);
        assert_eq!(NodeSet::first(128).len(), 128);
    }
}
