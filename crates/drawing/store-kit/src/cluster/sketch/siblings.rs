//! Concurrent values in a store with version vectors, where a later write need not replace an
//! earlier one.

use super::nodes::KEYS;
use crate::cluster::store::NEVER_WRITTEN;
use machine::Time;
use protocols::store::client::{Key, Value};
use protocols::store::dynamo::{Sibling, Versions};
use std::collections::{BTreeMap, BTreeSet};

/// The largest number of siblings that a message names.
const NAMED_MAX: usize = 8;

/// The concurrent values that one message carries. A message with a single value has none.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Siblings {
    values: [Value; NAMED_MAX],
    named: u8,
    /// True if the message has more siblings than it names.
    pub has_more: bool,
}

impl Siblings {
    /// Creates the list from the known `values` of `count` siblings.
    pub fn new(values: impl Iterator<Item = Value>, count: u8) -> Self {
        let mut list = Self::default();
        if count > 1 {
            for value in values.filter(|it| *it != NEVER_WRITTEN).take(NAMED_MAX) {
                list.values[usize::from(list.named)] = value;
                list.named += 1;
            }
            list.has_more = list.named < count;
        }
        list
    }

    pub fn values(&self) -> &[Value] {
        &self.values[..usize::from(self.named)]
    }
}

/// The times at which the values of a run are superseded.
#[derive(Default)]
pub struct Succession {
    /// For each register, the values that no write has superseded yet.
    newest: [Vec<Sibling>; KEYS.len()],
    /// For each stored value, the time at which a replica first stores a write that has seen it.
    pub superseded_at: BTreeMap<Value, Time>,
    /// The registers that have had several newest values at once.
    pub concurrent_keys: BTreeSet<Key>,
    /// The values that have been among several newest values.
    pub concurrent_values: BTreeSet<Value>,
}

impl Succession {
    /// Records a replica's versions of each register.
    pub fn observe(&mut self, now: Time, registers: &[Versions]) {
        for ((key, newest), versions) in KEYS.into_iter().zip(&mut self.newest).zip(registers) {
            newest.retain(|it| {
                let is_superseded =
                    versions.context().covers(it.dot) && !versions.siblings().contains(it);
                if is_superseded {
                    self.superseded_at.insert(it.value, now);
                }
                !is_superseded
            });
            for sibling in versions.siblings() {
                self.superseded_at.entry(sibling.value).or_insert_with(|| {
                    newest.push(*sibling);
                    Time::MAX
                });
            }
            if newest.len() > 1 {
                self.concurrent_keys.insert(key);
                self.concurrent_values.extend(newest.iter().map(|it| it.value));
            }
        }
    }
}
