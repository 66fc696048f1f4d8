//! A hash index from hashes to numbers. It uses open addressing with linear probing over buckets.

/// A hash index of the numbers `0..len`. The caller stores the values that the numbers identify.
#[derive(Clone, Default)]
pub struct Table {
    buckets: Vec<Bucket>,
    len: u32,
}

const SLOTS: usize = 5;

/// A bucket that has the size of a cache line and holds full hashes, so a lookup waits for memory
/// once.
#[derive(Clone, Copy, Default)]
#[repr(C)]
struct Bucket {
    hashes: [u64; SLOTS],
    len: u32,
    numbers: [u32; SLOTS],
}

impl Bucket {
    fn has_room(&self) -> bool {
        (self.len as usize) < SLOTS
    }

    fn push(&mut self, hash: u64, number: u32) {
        debug_assert!(self.has_room());
        (self.hashes[self.len as usize], self.numbers[self.len as usize]) = (hash, number);
        self.len += 1;
    }
}

impl Table {
    /// Returns the number of entries.
    pub fn len(&self) -> u32 {
        self.len
    }

    /// Returns the entry that has this hash and satisfies `same`, or else a free slot for it, as
    /// the index of its bucket.
    pub fn find(&self, hash: u64, same: impl Fn(u32) -> bool) -> Result<u32, usize> {
        let mut index = self.home(hash);
        while let Some(bucket) = self.buckets.get(index) {
            // Collect the matches in a bit mask, because a branch per slot would often be
            // mispredicted.
            let mut matches =
                bucket.hashes.iter().rfold(0, |all, stored| all << 1 | u32::from(*stored == hash));
            matches &= (1 << bucket.len) - 1; // Ignores the unused slots.
            while matches != 0 {
                let number = bucket.numbers[matches.trailing_zeros() as usize];
                if same(number) {
                    return Ok(number);
                }
                matches &= matches - 1; // Clears the lowest set bit.
            }
            // Entries are never removed, so none has overflowed from a bucket that has room.
            if bucket.has_room() {
                break;
            }
            index = if index + 1 == self.buckets.len() { 0 } else { index + 1 };
        }
        Err(index)
    }

    /// Prefetches the two buckets in which most lookups of each hash end. The reads overlap, so
    /// they wait for memory once instead of once per lookup.
    pub fn prefetch(&self, hashes: &[u64]) {
        let read = |index: usize| self.buckets.get(index).map_or(0, |bucket| bucket.len);
        let homes = hashes.iter().map(|hash| self.home(*hash));
        std::hint::black_box(homes.fold(0, |all, home| all ^ read(home) ^ read(home + 1)));
    }

    /// Inserts `hash` at the `slot` that [`Table::find`] returned, and returns the new entry's
    /// number.
    pub fn insert(&mut self, slot: usize, hash: u64) -> u32 {
        // The table is at most four fifths full, so every probe reaches a bucket with room.
        let max_len = self.buckets.len() * (SLOTS - 1);
        if (self.len as usize) < max_len {
            self.buckets[slot].push(hash, self.len);
        } else {
            self.grow(hash);
        }
        self.len += 1;
        self.len - 1
    }

    /// Returns the memory used, in bytes.
    pub fn bytes(&self) -> usize {
        self.buckets.capacity() * size_of::<Bucket>()
    }

    /// Grows the table in place by half, and inserts a new hash. Home buckets keep their order and
    /// only move up, so one backward pass moves all entries except a few at both ends.
    #[cold]
    fn grow(&mut self, new_hash: u64) {
        let old_len = self.buckets.len();
        let mut deferred = vec![(new_hash, self.len)];
        let added = (old_len / 2).max(8);
        self.buckets.reserve_exact(added);
        self.buckets.resize(old_len + added, Bucket::default());
        for index in (0..old_len).rev() {
            let old = std::mem::take(&mut self.buckets[index]);
            for (&hash, &number) in old.hashes[..old.len as usize].iter().zip(&old.numbers) {
                let home = self.home(hash);
                match self.buckets[home..].iter_mut().find(|bucket| bucket.has_room()) {
                    Some(bucket) if home >= index => bucket.push(hash, number),
                    // The probe would wrap around, or start among buckets that have yet to move.
                    _ => deferred.push((hash, number)),
                }
            }
        }
        debug_assert!((self.len as usize) < self.buckets.len() * SLOTS, "a slot stays free");
        for (hash, number) in deferred {
            if let Err(free) = self.find(hash, |_| false) {
                self.buckets[free].push(hash, number);
            }
        }
    }

    /// Returns the first bucket to probe: the low 32 bits of the hash, scaled to the number of
    /// buckets.
    fn home(&self, hash: u64) -> usize {
        ((u64::from(hash as u32) * self.buckets.len() as u64) >> 32) as usize
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn growth_keeps_entries_that_cluster_at_both_ends() {
        let hash = |index: u32| {
            [u64::from(index) << 16, !u64::from(index), machine::hash_words(&[index])]
                [index as usize % 3]
        };
        let mut table = Table::default();
        for index in 0..600 {
            let slot = table.find(hash(index), |_| true).expect_err("it is new");
            assert_eq!(table.insert(slot, hash(index)), index);
            assert!(
                (0..=index).all(|old| table.find(hash(old), |_| true) == Ok(old)),
                "after {index}"
            );
        }
    }
}
