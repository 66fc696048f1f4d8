//! Sets of mostly consecutive numbers, stored as ranges, as acknowledgements use them.

use std::ops::Range;

/// A set of numbers, stored as ascending half-open ranges that neither overlap nor touch.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RangeSet(Vec<(u32, u32)>);

impl RangeSet {
    /// Adds a range, and returns true if any of its numbers was new.
    pub fn insert(&mut self, span: Range<u32>) -> bool {
        if span.is_empty() {
            return false;
        }
        // The ranges `first..past` overlap or touch `span`, and merge with it.
        let first = self.0.partition_point(|&(_, end)| end < span.start);
        let past = self.0.partition_point(|&(start, _)| start <= span.end);
        let Some(touched) = self.0.get(first..past).filter(|touched| !touched.is_empty()) else {
            self.0.insert(first, (span.start, span.end));
            return true;
        };
        let (lowest_start, _) = touched[0];
        let (_, highest_end) = touched[touched.len() - 1];
        let merged = (lowest_start.min(span.start), highest_end.max(span.end));
        let has_grown = touched.len() > 1 || merged != touched[0];
        self.0.drain(first + 1..past);
        self.0[first] = merged;
        debug_assert!(self.0.is_sorted_by(|a, b| a.1 < b.0), "ranges are sorted and do not touch");
        has_grown
    }

    /// Returns true if the set contains the number.
    #[must_use]
    pub fn contains(&self, number: u32) -> bool {
        self.range_end(number).is_some()
    }

    /// Returns the exclusive end of the range that contains `number`, if there is one.
    #[must_use]
    pub fn range_end(&self, number: u32) -> Option<u32> {
        let index = self.0.partition_point(|&(_, end)| end <= number);
        self.0.get(index).filter(|(start, _)| *start <= number).map(|(_, end)| *end)
    }

    /// Returns the parts of `span` that are not in the set.
    pub fn gaps(&self, span: Range<u32>) -> impl Iterator<Item = Range<u32>> {
        let first = self.0.partition_point(|&(_, end)| end <= span.start);
        let mut rest = self.0[first..].iter();
        let mut from = span.start;
        std::iter::from_fn(move || {
            while from < span.end {
                // After the last range, an empty one at the end of `span` closes the final gap.
                let &(start, end) = rest.next().unwrap_or(&(span.end, span.end));
                let gap = from..start.min(span.end);
                from = end;
                if !gap.is_empty() {
                    return Some(gap);
                }
            }
            None
        })
    }

    /// Returns the smallest number that is not in the set.
    #[must_use]
    pub fn first_missing(&self) -> u32 {
        self.0.first().filter(|(start, _)| *start == 0).map_or(0, |(_, end)| *end)
    }

    /// Returns one past the greatest number in the set, or 0 if the set is empty.
    #[must_use]
    pub fn end(&self) -> u32 {
        self.0.last().map_or(0, |(_, end)| *end)
    }

    /// Returns the `n`-th greatest number in the set, counting from 1.
    #[must_use]
    pub fn from_top(&self, n: u32) -> Option<u32> {
        let mut left = n;
        for &(start, end) in self.0.iter().rev() {
            if end - start >= left {
                return Some(end - left);
            }
            left -= end - start;
        }
        None
    }

    /// Returns the size of the set.
    #[must_use]
    pub fn count(&self) -> u32 {
        self.iter().map(|span| span.end - span.start).sum()
    }

    /// Returns the ranges in ascending order.
    pub fn iter(&self) -> impl Iterator<Item = Range<u32>> {
        self.0.iter().map(|&(start, end)| start..end)
    }

    /// Returns the ranges as (start, end) pairs in ascending order.
    #[must_use]
    pub fn as_slice(&self) -> &[(u32, u32)] {
        &self.0
    }
}

impl FromIterator<Range<u32>> for RangeSet {
    fn from_iter<T: IntoIterator<Item = Range<u32>>>(spans: T) -> Self {
        let mut all = Self::default();
        spans.into_iter().for_each(|span| _ = all.insert(span));
        all
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use std::collections::BTreeSet;

    proptest! {
        #[test]
        fn behaves_like_a_btree_set(ranges in prop::collection::vec((0u32..60, 0u32..8), 0..30)) {
            let (mut spans, mut set) = (RangeSet::default(), BTreeSet::new());
            for (start, length) in ranges {
                let before = set.len();
                set.extend(start..start + length);
                prop_assert_eq!(spans.insert(start..start + length), set.len() > before);
            }
            let members: Vec<u32> = spans.iter().flatten().collect();
            prop_assert_eq!(spans.count() as usize, set.len());
            prop_assert_eq!(members, set.iter().copied().collect::<Vec<_>>());
            prop_assert!(spans.as_slice().windows(2).all(|pair| pair[0].1 < pair[1].0));
            prop_assert_eq!(spans.first_missing(), (0..).find(|n| !set.contains(n)).unwrap_or(0));
            prop_assert!((0..80).all(|n| spans.contains(n) == set.contains(&n)));
            let gaps: Vec<u32> = spans.gaps(3..50).flatten().collect();
            prop_assert_eq!(gaps, (3..50).filter(|n| !set.contains(n)).collect::<Vec<_>>());
            let run = |n: u32| (n..).find(|next| !set.contains(next)).filter(|end| *end > n);
            prop_assert!((0..80).all(|n| spans.range_end(n) == run(n)));
            prop_assert_eq!(spans.from_top(3), set.iter().rev().nth(2).copied());
        }
    }
}
