//! Merkle trees over keys. Two servers use them to find the keys on which they differ without
//! sending the other keys (Merkle 1987; DeCandia et al. 2007, sec. 4.7).

use crate::store::client::Key;
use machine::stable_hash;

/// The level of the leaves: the root is level 0, each leaf is one key.
pub const LEAVES: u8 = 2;
/// The number of key bits that each level consumes. A key has eight bits.
pub(super) const BITS_PER_LEVEL: u32 = 4;

/// The identifier of a tree node. It covers the keys whose leading bits equal `index`, with four
/// bits per level.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Branch {
    /// 0 at the root, [`LEAVES`] at the leaves.
    pub level: u8,
    /// The leading bits; at a leaf, the key.
    pub index: u8,
}

impl Branch {
    /// The root, which covers all keys.
    pub const ROOT: Self = Self { level: 0, index: 0 };

    /// Returns the 16 children of an inner node.
    pub fn children(self) -> impl Iterator<Item = Self> {
        (0..1 << BITS_PER_LEVEL).map(move |low| Self {
            level: self.level + 1,
            index: self.index << BITS_PER_LEVEL | low,
        })
    }

    fn contains(self, key: Key) -> bool {
        let low_bits = BITS_PER_LEVEL * u32::from(LEAVES - self.level);
        u32::from(key) >> low_bits == u32::from(self.index)
    }
}

/// A Merkle tree, stored as the hashes of its leaves. Inner nodes are computed on demand, because a
/// tree has at most 256 keys and writes are far more frequent than comparisons.
#[derive(Clone, Debug, Default)]
pub struct Tree {
    /// Each key with the hash of its versions, sorted by key.
    leaves: Vec<(Key, u64)>,
}

impl Tree {
    /// Returns the hash of a node, or 0 if the node has no keys. An inner node hashes the hashes of
    /// its children.
    #[must_use]
    pub fn hash(&self, branch: Branch) -> u64 {
        if branch.level == LEAVES {
            let found = self.leaves.binary_search_by_key(&branch.index, |(key, _)| *key);
            return found.map_or(0, |index| self.leaves[index].1);
        }
        if !self.leaves.iter().any(|(key, _)| branch.contains(*key)) {
            return 0;
        }
        let mut child_hashes = [0; 1 << BITS_PER_LEVEL];
        for (slot, child) in child_hashes.iter_mut().zip(branch.children()) {
            *slot = self.hash(child);
        }
        stable_hash(&child_hashes)
    }

    /// Returns the nodes in `theirs` whose hashes differ in this tree.
    pub fn differing(&self, theirs: &[(Branch, u64)]) -> impl Iterator<Item = Branch> {
        theirs
            .iter()
            .filter(|(branch, hash)| self.hash(*branch) != *hash)
            .map(|(branch, _)| *branch)
    }

    /// Returns the children of the differing nodes with their hashes, for the next step of a
    /// comparison.
    pub fn expand(&self, differing: impl Iterator<Item = Branch>) -> Box<[(Branch, u64)]> {
        let children = differing.flat_map(Branch::children);
        children.map(|child| (child, self.hash(child))).collect()
    }
}

/// Builds a tree from keys in ascending order, each with the hash of its versions.
impl FromIterator<(Key, u64)> for Tree {
    fn from_iter<I: IntoIterator<Item = (Key, u64)>>(leaves: I) -> Self {
        let leaves: Vec<_> = leaves.into_iter().collect();
        debug_assert!(leaves.is_sorted_by(|a, b| a.0 < b.0), "keys ascend");
        Self { leaves }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use std::collections::BTreeMap;

    /// Runs the comparison, and returns the differing keys and the number of hashes sent.
    fn compare(mine: &Tree, theirs: &Tree) -> (Vec<Key>, usize) {
        let (mut sent, mut here, mut there) = (0, mine, theirs);
        let mut hashes: Box<[(Branch, u64)]> = Box::new([(Branch::ROOT, there.hash(Branch::ROOT))]);
        for _ in 0..LEAVES {
            sent += hashes.len();
            let differing: Vec<_> = here.differing(&hashes).collect();
            hashes = here.expand(differing.into_iter());
            (here, there) = (there, here);
        }
        (here.differing(&hashes).map(|leaf| leaf.index).collect(), sent + hashes.len())
    }

    proptest! {
        #[test]
        fn a_comparison_finds_what_brute_force_finds(
            mine in prop::collection::btree_map(any::<Key>(), 1..4u64, 0..64),
            changes in prop::collection::vec((any::<Key>(), 0..4u64), 0..8),
        ) {
            let mut theirs = mine.clone();
            for (key, hash) in changes {
                if hash == 0 { theirs.remove(&key) } else { theirs.insert(key, hash) };
            }
            let differ = |key: &Key| mine.get(key) != theirs.get(key);
            let expected: Vec<_> = (0..=Key::MAX).filter(differ).collect();
            let tree = |leaves: &BTreeMap<Key, u64>| leaves.iter().map(|(k, h)| (*k, *h)).collect();
            let (found, sent) = compare(&tree(&mine), &tree(&theirs));
            prop_assert_eq!(&found, &expected);
            prop_assert!(sent <= 1 + 16 + 16 * expected.len(), "one bucket for each key at most");
        }
    }

    #[test]
    fn equal_trees_exchange_their_roots_only() {
        let tree: Tree = (0..64).map(|key| (key, u64::from(key) + 1)).collect();
        assert_eq!(compare(&tree, &tree.clone()), (vec![], 1));
    }
}
