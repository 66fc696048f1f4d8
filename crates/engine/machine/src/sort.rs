//! One stable O(n log n) sort for the code that pages download.
//!
//! The standard sort is compiled again for every element type and key. Those copies add about 20 KB
//! to the largest diagram page, or 3 %. These functions share one copy by sorting indices. Inner
//! loops and code that no page waits for call the standard sorts directly.

use std::cmp::Ordering;

/// Sorts a list.
pub fn sort<T: Ord>(list: &mut [T]) {
    if !list.is_sorted() {
        rearrange(list, sorted_indices(list.len(), &|a, b| list[a].cmp(&list[b])));
    }
}

/// Sorts a list by a key. Elements with equal keys keep their order.
pub fn sort_by_key<T, K: Ord>(list: &mut [T], key: impl Fn(&T) -> K) {
    rearrange(list, sorted_indices(list.len(), &|a, b| key(&list[a]).cmp(&key(&list[b]))));
}

fn sorted_indices(len: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    let mut indices: Vec<usize> = (0..len).collect();
    indices.sort_by(|a, b| compare(*a, *b));
    indices
}

/// Moves the element at `sources[i]` to position `i`, one cycle of the permutation at a time. A
/// finished position is marked by `sources[i] == i`.
fn rearrange<T>(list: &mut [T], mut sources: Vec<usize>) {
    for start in 0..list.len() {
        let mut index = start;
        while sources[index] != start && sources[index] != index {
            let source = std::mem::replace(&mut sources[index], index);
            list.swap(index, source);
            index = source;
        }
        sources[index] = index;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::cell::Cell;

    #[test]
    fn the_result_is_that_of_the_standard_stable_sort() {
        for length in 0..100_u32 {
            let list: Vec<_> =
                (0..length).map(|index| ((index + length) * 7919 % 31, index)).collect();
            let [mut expected, mut by_key, mut whole] = [list.clone(), list.clone(), list];
            expected.sort_by_key(|(key, _)| *key);
            sort_by_key(&mut by_key, |(key, _)| *key);
            sort(&mut whole);
            assert_eq!([by_key, whole], [expected.clone(), expected]);
        }
    }

    #[test]
    fn two_sorted_halves_do_not_take_quadratic_time() {
        let mut list: Vec<u32> = (0..10_000).chain(0..10_000).collect();
        let keys_read = Cell::new(0);
        sort_by_key(&mut list, |number| {
            keys_read.set(keys_read.get() + 1);
            *number
        });
        assert!(list.is_sorted() && keys_read.get() < 1_000_000, "{keys_read:?}");
    }
}
