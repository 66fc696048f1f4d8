//! Two compact containers: lists that share one allocation, and a hash table of integers.

use super::meter::Meter;
use machine::Limit;

/// The absence of an index, such as the writer of a key's initial version.
pub(super) const NONE: u32 = u32::MAX;

/// The number of items that a simple loop handles between two calls to the meter.
const CHUNK: usize = 1_024;

/// A list of numbers for each index.
#[derive(Default)]
pub(super) struct Lists {
    /// List `i` is `items[starts[i]..starts[i + 1]]`.
    starts: Vec<u32>,
    items: Vec<u32>,
}

impl Lists {
    /// Groups pairs of index and item by their index, and keeps the order of the items.
    ///
    /// With a `count` of 3, `[(2, 7), (0, 8), (2, 9)]` gives the lists `[8]`, `[]` and `[7, 9]`.
    pub(super) async fn group(
        count: usize,
        pairs: &[(u32, u32)],
        meter: &Meter,
    ) -> Result<Self, Limit> {
        // A counting sort. Counts are stored two places ahead, so that after summing, entry `i + 1`
        // is the start of list `i`. Filling that list advances the entry to the start of the next.
        let mut starts = vec![0; count + 2];
        for chunk in pairs.chunks(CHUNK) {
            chunk.iter().for_each(|&(index, _)| starts[index as usize + 2] += 1);
            meter.spend(chunk.len() / 2).await?;
        }
        for index in 2..starts.len() {
            starts[index] += starts[index - 1];
        }
        let mut items = vec![0; pairs.len()];
        for chunk in pairs.chunks(CHUNK) {
            for &(index, item) in chunk {
                let cursor = &mut starts[index as usize + 1];
                items[*cursor as usize] = item;
                *cursor += 1;
            }
            meter.spend(chunk.len() / 2).await?;
        }
        starts.pop();
        Ok(Self { starts, items })
    }

    #[inline]
    pub(super) fn get(&self, index: u32) -> &[u32] {
        &self.items[self.starts[index as usize] as usize..self.starts[index as usize + 1] as usize]
    }

    /// Returns all items, in the order of their lists.
    pub(super) fn into_items(self) -> Vec<u32> {
        self.items
    }

    /// Returns the number of lists.
    pub(super) fn count(&self) -> usize {
        self.starts.len() - 1
    }

    /// Returns the number of items in all lists.
    pub(super) fn items(&self) -> usize {
        self.items.len()
    }
}

/// A map from pairs of numbers to indices, with linear probing. It cannot be iterated, so its order
/// cannot reach a result.
pub(crate) struct PairMap {
    /// At most two thirds of the slots are in use, so probing always reaches a free one.
    slots: Vec<Entry>,
    len: usize,
}

#[derive(Clone, Copy)]
struct Entry {
    key: (u32, u32),
    /// The key's index, or [`NONE`] in a free slot.
    index: u32,
}

fn slots_needed(entries: usize) -> usize {
    entries + entries / 2 + 2
}

impl Default for PairMap {
    fn default() -> Self {
        Self::with_capacity(4)
    }
}

impl PairMap {
    pub(crate) fn with_capacity(capacity: usize) -> Self {
        let free = Entry { key: (NONE, NONE), index: NONE };
        Self { slots: vec![free; slots_needed(capacity)], len: 0 }
    }

    /// Returns the slot that holds a key, or the free slot where it belongs.
    #[inline]
    fn slot(&self, (a, b): (u32, u32)) -> usize {
        let mixed = (u64::from(a) << 32 | u64::from(b)).wrapping_mul(0x9e37_79b9_7f4a_7c15);
        let hash = (mixed ^ mixed >> 32).wrapping_mul(0xbf58_476d_1ce4_e5b9) >> 32;
        // Scale the 32-bit hash to the length of the table, without a division.
        let mut slot = ((hash * self.slots.len() as u64) >> 32) as usize;
        while self.slots[slot].index != NONE && self.slots[slot].key != (a, b) {
            slot = if slot + 1 == self.slots.len() { 0 } else { slot + 1 };
        }
        slot
    }

    #[inline]
    pub(crate) fn get(&self, key: (u32, u32)) -> Option<u32> {
        Some(self.slots[self.slot(key)].index).filter(|&index| index != NONE)
    }

    /// Sets the index of a key, and returns the index that it had.
    pub(crate) fn insert(&mut self, key: (u32, u32), index: u32) -> Option<u32> {
        if slots_needed(self.len) > self.slots.len() {
            let old = std::mem::replace(&mut self.slots, Self::with_capacity(2 * self.len).slots);
            for entry in old.into_iter().filter(|entry| entry.index != NONE) {
                let slot = self.slot(entry.key);
                self.slots[slot] = entry;
            }
        }
        let slot = self.slot(key);
        let old = std::mem::replace(&mut self.slots[slot], Entry { key, index }).index;
        self.len += usize::from(old == NONE);
        (old != NONE).then_some(old)
    }
}
