//! Hashing that gives the same result on every platform.

use std::hash::{Hash, Hasher};
use xxhash_rust::xxh64::Xxh64;

/// xxHash64 that widens `usize` and `isize` to 64 bits and writes integers in little endian, so
/// that `derive(Hash)` gives the same number in wasm as natively.
#[derive(Clone)]
pub struct StableHasher(Xxh64);

impl Default for StableHasher {
    fn default() -> Self {
        Self(Xxh64::new(0))
    }
}

macro_rules! little_endian {
    ($($write:ident($int:ty as $wide:ty)),*) => {$(
        fn $write(&mut self, value: $int) {
            self.0.update(&(value as $wide).to_le_bytes());
        }
    )*};
}

impl Hasher for StableHasher {
    fn write(&mut self, bytes: &[u8]) {
        self.0.update(bytes);
    }

    little_endian!(
        write_u8(u8 as u8),
        write_u16(u16 as u16),
        write_u32(u32 as u32),
        write_u64(u64 as u64),
        write_u128(u128 as u128),
        write_usize(usize as u64),
        write_i8(i8 as i8),
        write_i16(i16 as i16),
        write_i32(i32 as i32),
        write_i64(i64 as i64),
        write_i128(i128 as i128),
        write_isize(isize as i64)
    );

    fn finish(&self) -> u64 {
        self.0.digest()
    }
}

/// Returns the stable hash of one value.
pub fn stable_hash<T: Hash + ?Sized>(value: &T) -> u64 {
    let mut hasher = StableHasher::default();
    value.hash(&mut hasher);
    hasher.finish()
}

/// Returns a stable hash of a short list of words, several times faster than [`stable_hash`]. It
/// uses the 8-byte lanes and the final mixing of xxHash64, and omits the loop for long inputs.
#[must_use]
pub fn hash_words(words: &[u32]) -> u64 {
    // The primes, rotations and shifts are those of xxHash64.
    const P1: u64 = 0x9e37_79b1_85eb_ca87;
    const P2: u64 = 0xc2b2_ae3d_27d4_eb4f;
    const P3: u64 = 0x1656_67b1_9e37_79f9;
    const P4: u64 = 0x85eb_ca77_c2b2_ae63;
    const P5: u64 = 0x27d4_eb2f_1656_67c5;
    let (pairs, rest) = words.as_chunks::<2>();
    let mut hash = P5.wrapping_add(words.len() as u64 * 4);
    for [low, high] in pairs {
        let lane = u64::from(*low) | u64::from(*high) << 32;
        hash ^= lane.wrapping_mul(P2).rotate_left(31).wrapping_mul(P1);
        hash = hash.rotate_left(27).wrapping_mul(P1).wrapping_add(P4);
    }
    for word in rest {
        hash ^= u64::from(*word).wrapping_mul(P1);
        hash = hash.rotate_left(23).wrapping_mul(P2).wrapping_add(P3);
    }
    hash = (hash ^ hash >> 33).wrapping_mul(P2);
    hash = (hash ^ hash >> 29).wrapping_mul(P3);
    hash ^ hash >> 32
}

#[cfg(test)]
mod tests {
    use super::*;

    #[derive(Hash)]
    enum Shape {
        Dot,
        Line(usize, Vec<u8>),
    }

    #[test]
    fn hashes_are_pinned() {
        assert_eq!(stable_hash(&1u64), stable_hash(&1usize));
        assert_eq!(stable_hash(&Shape::Dot), 3_803_688_792_395_291_579);
        assert_eq!(stable_hash(&Shape::Line(7, vec![1, 2])), 7_823_234_300_772_888_892);
    }

    #[test]
    fn short_lists_of_words_hash_as_xxhash64_does() {
        for length in 0..8 {
            let words: Vec<u32> = (1..=length).collect();
            let bytes: Vec<u8> = words.iter().flat_map(|word| word.to_le_bytes()).collect();
            assert_eq!(hash_words(&words), xxhash_rust::xxh64::xxh64(&bytes, 0));
        }
    }
}
