//! A replicated growable array (RGA): a list that all replicas may edit concurrently.
//!
//! Follows H.-G. Roh, M. Jeon, J.-S. Kim and J. Lee, "Replicated abstract data types: Building
//! blocks for collaborative applications" (JPDC 71(3), 2011). An element is inserted after another
//! element, not at an index. Its timestamp is higher than any that its writer has seen. Elements
//! inserted at the same place are ordered by timestamp, highest first. A removed element remains as
//! a tombstone, because other replicas may still insert after it.
//!
//! Deviation from the paper: Lamport timestamps replace its four-part vectors.

use super::Join;
use machine::NodeId;
use std::fmt::{Display, Formatter, Result};

/// The unique id of an element, ordered by timestamp and then by writer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Id {
    timestamp: u32,
    writer: NodeId,
}

/// The id of the virtual head, after which the first element is inserted.
const START: Id = Id { timestamp: 0, writer: NodeId(0) };

/// An element, or its tombstone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Element {
    id: Id,
    /// The predecessor at the time of insertion.
    after: Id,
    letter: char,
    removed: bool,
}

/// All elements ever inserted, including tombstones, in list order.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct List(Vec<Element>);

impl List {
    /// Inserts a letter after the last one that the same process inserted, or else at the front.
    pub fn write(&mut self, me: NodeId, letter: char) {
        self.apply(self.prepare_insert(me, letter));
    }

    /// Returns the element that [`Self::write`] would insert.
    pub(super) fn prepare_insert(&self, me: NodeId, letter: char) -> Element {
        let own_ids = self.0.iter().map(|entry| entry.id).filter(|id| id.writer == me);
        let after = own_ids.max().unwrap_or(START);
        let highest = self.0.iter().map(|entry| entry.id.timestamp).max().unwrap_or(0);
        debug_assert!(after.timestamp <= highest, "an element is newer than its predecessor");
        Element { id: Id { timestamp: highest + 1, writer: me }, after, letter, removed: false }
    }

    /// Returns the tombstone that removes the first letter.
    pub(super) fn prepare_remove_first(&self) -> Option<Element> {
        self.0.iter().find(|entry| !entry.removed).map(|entry| Element { removed: true, ..*entry })
    }

    /// Merges one element or tombstone into the list.
    pub(super) fn apply(&mut self, element: Element) {
        self.join(&Self(vec![element]));
        debug_assert!(self.index_of(element.id).is_some());
    }

    fn index_of(&self, id: Id) -> Option<usize> {
        self.0.iter().position(|entry| entry.id == id)
    }

    /// Inserts an element after its predecessor, skipping the following elements that have higher
    /// ids. That also skips everything inserted after those elements, whose ids are higher still.
    /// Concurrent insertions therefore have the same order at every replica.
    fn insert(&mut self, new: Element) {
        let start = self.index_of(new.after).map_or(0, |index| index + 1);
        debug_assert!(start > 0 || new.after == START, "the predecessor is missing");
        let higher = self.0[start..].iter().take_while(|entry| entry.id > new.id);
        let index = start + higher.count();
        self.0.insert(index, new);
    }

    /// Merges `other` into this list. Removals are copied, and `insert` places each unknown
    /// element, given its index in `other`. In list order, a predecessor is always merged first.
    fn merge_with(&mut self, other: &Self, insert: impl Fn(&mut Self, usize, Element)) {
        for (position, theirs) in other.0.iter().enumerate() {
            match self.index_of(theirs.id) {
                Some(index) => self.0[index].removed |= theirs.removed,
                None => insert(self, position, *theirs),
            }
        }
    }

    /// Merges incorrectly, by inserting each new element at the index that it has in `other`.
    /// Replicas that merge this way can diverge.
    pub fn merge_by_position(&mut self, other: &Self) {
        self.merge_with(other, |mine, index, new| mine.0.insert(index.min(mine.0.len()), new));
    }
}

/// Takes the union of the elements. Each element stays behind the one that it was inserted after.
impl Join for List {
    fn join(&mut self, other: &Self) {
        self.merge_with(other, |mine, _, new| mine.insert(new));
    }
}

/// The letters that have not been removed: `abcd`.
impl Display for List {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        self.0
            .iter()
            .filter(|entry| !entry.removed)
            .try_for_each(|entry| write!(f, "{}", entry.letter))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns two replicas, in which A and B have each written a word at the front.
    fn words() -> [List; 2] {
        let mut lists = [List::default(), List::default()];
        for (list, (me, word)) in lists.iter_mut().zip([(NodeId(0), "ab"), (NodeId(1), "xyz")]) {
            word.chars().for_each(|letter| list.write(me, letter));
        }
        lists
    }

    #[test]
    fn concurrent_words_do_not_interleave() {
        let [mut a, mut b] = words();
        a.join(&b);
        b.join(&words()[0]);
        assert_eq!([a.to_string(), b.to_string()], ["xyzab"; 2]);
        a.apply(a.prepare_remove_first().expect("a letter"));
        a.join(&b);
        assert_eq!(a.to_string(), "yzab", "a removed letter stays removed");
        b.write(NodeId(1), '!');
        b.join(&a);
        assert_eq!(b.to_string(), "yz!ab");
    }

    #[test]
    fn merging_by_position_diverges() {
        let [mut a, mut b] = words();
        a.merge_by_position(&b);
        b.merge_by_position(&words()[0]);
        assert_eq!([a.to_string(), b.to_string()], ["xyzab", "abxyz"]);
    }
}
