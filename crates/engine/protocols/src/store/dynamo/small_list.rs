//! A list that stores a small number of items inline.

use std::cmp::Ordering;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::ops::Deref;

/// A list that stores up to `N` items inline and moves to the heap beyond that, so that a message
/// rarely needs an allocation. Comparison and hashing depend only on the items.
#[derive(Clone)]
pub(super) enum SmallList<T, const N: usize> {
    /// The length and an array whose first items are in use.
    Inline(u8, [T; N]),
    /// A list that has grown beyond `N` items.
    Heap(Vec<T>),
}

impl<T: Copy + Default, const N: usize> SmallList<T, N> {
    /// Adds `item` at the end.
    pub(super) fn push(&mut self, item: T) {
        let before = self.len();
        match self {
            Self::Inline(len, items) if usize::from(*len) < N => {
                items[usize::from(*len)] = item;
                *len += 1;
            }
            Self::Inline(_, items) => {
                let mut list = Vec::with_capacity(N + 2);
                list.extend_from_slice(&items[..]);
                list.push(item);
                *self = Self::Heap(list);
            }
            Self::Heap(list) => list.push(item),
        }
        debug_assert_eq!(self.len(), before + 1);
    }

    /// Returns the items as a mutable slice.
    pub(super) fn as_mut_slice(&mut self) -> &mut [T] {
        match self {
            Self::Inline(len, items) => &mut items[..usize::from(*len)],
            Self::Heap(list) => list,
        }
    }
}

impl<T: Copy + Default, const N: usize> Default for SmallList<T, N> {
    fn default() -> Self {
        Self::Inline(0, [T::default(); N])
    }
}

impl<T, const N: usize> Deref for SmallList<T, N> {
    type Target = [T];

    fn deref(&self) -> &[T] {
        match self {
            Self::Inline(len, items) => &items[..usize::from(*len)],
            Self::Heap(list) => list,
        }
    }
}

impl<T: Copy + Default, const N: usize> FromIterator<T> for SmallList<T, N> {
    fn from_iter<I: IntoIterator<Item = T>>(items: I) -> Self {
        let mut list = Self::default();
        for item in items {
            list.push(item);
        }
        list
    }
}

impl<T: PartialEq, const N: usize> PartialEq for SmallList<T, N> {
    fn eq(&self, other: &Self) -> bool {
        self[..] == other[..]
    }
}

impl<T: Eq, const N: usize> Eq for SmallList<T, N> {}

impl<T: Ord, const N: usize> PartialOrd for SmallList<T, N> {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl<T: Ord, const N: usize> Ord for SmallList<T, N> {
    fn cmp(&self, other: &Self) -> Ordering {
        self[..].cmp(&other[..])
    }
}

impl<T: Hash, const N: usize> Hash for SmallList<T, N> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self[..].hash(hasher);
    }
}

impl<T: fmt::Debug, const N: usize> fmt::Debug for SmallList<T, N> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self[..].fmt(f)
    }
}
