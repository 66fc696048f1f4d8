//! Interning of values as small integers, and memoization by key.

use crate::table::Table;
use machine::stable_hash;
use std::hash::Hash;

/// A set of values, numbered in the order of their first insertion.
#[derive(Clone)]
pub struct Interner<T> {
    values: Vec<T>,
    table: Table,
}

impl<T> Default for Interner<T> {
    fn default() -> Self {
        Self { values: Vec::new(), table: Table::default() }
    }
}

impl<T: Eq + Hash> Interner<T> {
    /// Interns a value. Returns its number, and true if the value is new.
    pub fn number(&mut self, value: T) -> (u32, bool) {
        let hash = stable_hash(&value);
        match self.table.find(hash, |index| self.values[index as usize] == value) {
            Ok(number) => (number, false),
            Err(slot) => {
                debug_assert_eq!(
                    self.values.len(),
                    self.table.len() as usize,
                    "one number per value"
                );
                self.values.push(value);
                (self.table.insert(slot, hash), true)
            }
        }
    }

    /// Returns the number of a value that has been interned.
    pub fn get(&self, value: &T) -> Option<u32> {
        self.table.find(stable_hash(value), |index| self.values[index as usize] == *value).ok()
    }

    /// Returns the value with this number.
    pub fn value(&self, number: u32) -> &T {
        &self.values[number as usize]
    }
}

/// A cache of results with 64-bit keys. It stores no keys: [`mix`] is a bijection, so equal hashes
/// imply equal keys.
#[derive(Clone)]
pub struct Memo<T> {
    table: Table,
    results: Vec<T>,
}

impl<T> Default for Memo<T> {
    fn default() -> Self {
        Self { table: Table::default(), results: Vec::new() }
    }
}

impl<T: Copy> Memo<T> {
    pub fn get(&self, key: u64) -> Option<T> {
        let found = self.table.find(mix(key), |_| true);
        found.ok().map(|index| self.results[index as usize])
    }

    pub fn insert(&mut self, key: u64, result: T) {
        if let Err(slot) = self.table.find(mix(key), |_| true) {
            debug_assert_eq!(self.results.len(), self.table.len() as usize, "one result per key");
            self.results.push(result);
            self.table.insert(slot, mix(key));
        }
    }
}

/// Mixes the bits of a key bijectively (the finalizer of splitmix64; Steele, Lea and Flood 2014).
fn mix(key: u64) -> u64 {
    let key = (key ^ key >> 30).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let key = (key ^ key >> 27).wrapping_mul(0x94d0_49bb_1331_11eb);
    key ^ key >> 31
}
