//! The set of configurations that a search has visited. A configuration is a set of linearized
//! operations together with the state that they led to.

use std::hash::{Hash, Hasher};

/// The content of a free slot.
const FREE: u128 = 0;
const SLOTS_MIN: usize = 64;

/// A set of 128-bit fingerprints in an open-addressing hash table.
///
/// Only the fingerprint of a configuration is stored (hash compaction: Stern and Dill 1995), so a
/// step costs the same in a long history as in a short one. Among a million configurations, the
/// probability of a collision is below 10^-26.
#[derive(Clone, Debug, Default)]
pub(crate) struct FingerprintSet {
    slots: Vec<u128>,
    len: usize,
}

impl FingerprintSet {
    /// Adds a fingerprint, and returns true if it is new.
    pub(crate) fn insert(&mut self, fingerprint: u128) -> bool {
        if self.is_full() {
            self.grow();
        }
        let fingerprint = storable(fingerprint);
        let slot = find_slot(&self.slots, fingerprint);
        let is_new = self.slots[slot] == FREE;
        self.slots[slot] = fingerprint;
        self.len += usize::from(is_new);
        debug_assert!(self.len < self.slots.len(), "a slot is free");
        is_new
    }

    /// Returns true if the set contains the fingerprint.
    pub(crate) fn contains(&self, fingerprint: u128) -> bool {
        !self.slots.is_empty() && self.slots[find_slot(&self.slots, storable(fingerprint))] != FREE
    }

    /// Returns the number of fingerprints.
    pub(crate) fn len(&self) -> usize {
        self.len
    }

    /// Returns the size of the table in bytes.
    pub(crate) fn bytes(&self) -> usize {
        self.slots.len() * size_of::<u128>()
    }

    /// Returns the peak memory of the next insertion in bytes. While the table grows, the old and
    /// the new table both exist.
    pub(crate) fn bytes_during_insert(&self) -> usize {
        if self.is_full() { 3 * self.bytes() } else { self.bytes() }
    }

    fn is_full(&self) -> bool {
        self.len * 4 >= self.slots.len() * 3
    }

    fn grow(&mut self) {
        let mut slots = vec![FREE; (self.slots.len() * 2).max(SLOTS_MIN)];
        for &fingerprint in self.slots.iter().filter(|&&fingerprint| fingerprint != FREE) {
            let slot = find_slot(&slots, fingerprint);
            slots[slot] = fingerprint;
        }
        self.slots = slots;
        debug_assert!(self.slots.len().is_power_of_two(), "slots are found by a mask");
    }
}

/// Replaces the one fingerprint that would look like a free slot.
fn storable(fingerprint: u128) -> u128 {
    fingerprint.max(FREE + 1)
}

/// Returns the slot that holds `fingerprint`, or the free slot where it belongs. The length of
/// the table must be a power of two.
fn find_slot(slots: &[u128], fingerprint: u128) -> usize {
    let mask = slots.len() - 1;
    let mut slot = fingerprint as usize & mask;
    while slots[slot] != FREE && slots[slot] != fingerprint {
        slot = (slot + 1) & mask;
    }
    slot
}

/// Returns the fingerprint of an operation. The fingerprint of a set of operations is the sum of
/// those of its members.
pub(crate) fn op_fingerprint(op: u32) -> u128 {
    let mut mixer = Mixer::default();
    mixer.write_u32(op);
    mixer.fingerprint()
}

/// Returns the fingerprint of a configuration, given its state and the fingerprint of the
/// operations that led to it.
pub(crate) fn config_fingerprint<S: Hash>(state: &S, ops: u128) -> u128 {
    let mut mixer = Mixer(ops as u64, (ops >> 64) as u64);
    state.hash(&mut mixer);
    mixer.fingerprint()
}

/// A hasher made of two lanes of the splitmix64 finalizer (Steele, Lea and Flood 2014) with
/// different constants.
#[derive(Default)]
struct Mixer(u64, u64);

impl Mixer {
    fn fingerprint(&self) -> u128 {
        u128::from(self.0) << 64 | u128::from(self.1)
    }
}

impl Hasher for Mixer {
    fn write(&mut self, bytes: &[u8]) {
        for chunk in bytes.chunks(8) {
            let mut word = [0; 8];
            word[..chunk.len()].copy_from_slice(chunk);
            self.write_u64(u64::from_le_bytes(word));
        }
        self.write_u64(bytes.len() as u64);
    }

    fn write_u8(&mut self, value: u8) {
        self.write_u64(value.into());
    }

    fn write_u32(&mut self, value: u32) {
        self.write_u64(value.into());
    }

    fn write_u64(&mut self, value: u64) {
        self.0 = mix(self.0 ^ value.wrapping_add(0x9e37_79b9_7f4a_7c15));
        self.1 = mix(self.1.rotate_left(32) ^ value.wrapping_mul(0xd6e8_feb8_6659_fd93) ^ self.0);
    }

    fn finish(&self) -> u64 {
        self.0
    }
}

fn mix(mut z: u64) -> u64 {
    z = (z ^ z >> 30).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    z = (z ^ z >> 27).wrapping_mul(0x94d0_49bb_1331_11eb);
    z ^ z >> 31
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_set_contains_the_inserted_fingerprints() {
        let mut seen = FingerprintSet::default();
        for op in 0..10_000 {
            assert!(seen.insert(config_fingerprint(&op, op_fingerprint(op))));
        }
        assert!((0..10_000).all(|op| !seen.insert(config_fingerprint(&op, op_fingerprint(op)))));
        assert_eq!(seen.len(), 10_000);
    }

    #[test]
    fn the_order_of_operations_does_not_count_but_the_state_does() {
        let (ab, ba) = (
            op_fingerprint(1).wrapping_add(op_fingerprint(2)),
            op_fingerprint(2).wrapping_add(op_fingerprint(1)),
        );
        assert_eq!(config_fingerprint(&7, ab), config_fingerprint(&7, ba));
        assert_ne!(config_fingerprint(&7, ab), config_fingerprint(&8, ab));
        assert_ne!(config_fingerprint(&7, ab), config_fingerprint(&7, op_fingerprint(3)));
    }
}
