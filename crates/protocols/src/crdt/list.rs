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

/// The unique id of an element: its timestamp and its writer.
type Id = (u32, NodeId);

/// What the first element is put after.
const START: Id = (0, NodeId(0));

/// An element, or its tombstone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Element {
    id: Id,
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
        self.put(self.written(me, letter));
    }

    /// Removes the first letter.
    pub fn remove_first(&mut self) {
        self.first_removed().into_iter().for_each(|gone| self.put(gone));
    }

    /// The element that [`Self::write`] adds.
    pub(super) fn written(&self, me: NodeId, letter: char) -> Element {
        let own = self.0.iter().map(|one| one.id).filter(|id| id.1 == me);
        let after = own.max().unwrap_or(START);
        let highest = self.0.iter().map(|one| one.id.0).max().unwrap_or(0);
        debug_assert!(after.0 <= highest, "an element is higher than what it is put after");
        Element { id: (highest + 1, me), after, letter, removed: false }
    }

    /// The tombstone of the first letter.
    pub(super) fn first_removed(&self) -> Option<Element> {
        self.0.iter().find(|one| !one.removed).map(|one| Element { removed: true, ..*one })
    }

    /// Takes in one element or tombstone.
    pub(super) fn put(&mut self, element: Element) {
        self.join(&Self(vec![element]));
        debug_assert!(self.place(element.id).is_some());
    }

    fn place(&self, id: Id) -> Option<usize> {
        self.0.iter().position(|one| one.id == id)
    }

    /// Puts an element after its own, and after what has a higher number there.
    fn insert(&mut self, new: Element) {
        let start = self.place(new.after).map_or(0, |at| at + 1);
        debug_assert!(start > 0 || new.after == START, "causes come first");
        let higher = self.0[start..].iter().take_while(|one| one.id > new.id);
        let at = start + higher.count();
        self.0.insert(at, new);
    }

    /// Takes in what another one has, each new element where `put` puts it.
    fn take(&mut self, other: &Self, put: impl Fn(&mut Self, usize, Element)) {
        for (position, theirs) in other.0.iter().enumerate() {
            match self.place(theirs.id) {
                Some(at) => self.0[at].removed |= theirs.removed,
                None => put(self, position, *theirs),
            }
        }
    }

    /// Merges incorrectly, by inserting each new element at the index that it has in `other`.
    /// Replicas that merge this way can diverge.
    pub fn merge_by_position(&mut self, other: &Self) {
        self.take(other, |mine, at, new| mine.0.insert(at.min(mine.0.len()), new));
    }
}

/// Takes the union of the elements. Each element stays behind the one that it was inserted after.
impl Join for List {
    fn join(&mut self, other: &Self) {
        self.take(other, |mine, _, new| mine.insert(new));
    }
}

/// The letters that have not been removed: `abcd`.
impl Display for List {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        self.0.iter().filter(|one| !one.removed).try_for_each(|one| write!(f, "{}", one.letter))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Two lists, in which A and B have each written a word at the front.
    fn words() -> [List; 2] {
        let mut lists = [List::default(), List::default()];
        for (list, (me, word)) in lists.iter_mut().zip([(NodeId(0), "ab"), (NodeId(1), "xyz")]) {
            word.chars().for_each(|letter| list.write(me, letter));
        }
        lists
    }

    #[test]
    fn words_that_are_written_at_one_place_stay_whole() {
        let [mut a, mut b] = words();
        a.join(&b);
        b.join(&words()[0]);
        assert_eq!([a.to_string(), b.to_string()], ["xyzab"; 2]);
        a.remove_first();
        a.join(&b);
        assert_eq!(a.to_string(), "yzab", "what is removed does not come back");
        b.write(NodeId(1), '!');
        b.join(&a);
        assert_eq!(b.to_string(), "yz!ab");
    }

    #[test]
    fn positions_mix_them_up() {
        let [mut a, mut b] = words();
        a.merge_by_position(&b);
        b.merge_by_position(&words()[0]);
        assert_eq!([a.to_string(), b.to_string()], ["xyzab", "abxyz"]);
    }
}
