//! A search through short runs for histories that are not linearizable.

use super::store::{Cluster, ObservableStore};
use super::trial::{HistoryRecorder, Trial};
use diagram_kit::batch::{AuxiliaryRun, Batch};

/// A batch of runs, with the keys of the finished runs and of those that were not linearizable.
pub struct ViolationSearch<K, S: ObservableStore> {
    batch: Batch<K, Cluster<S>, HistoryRecorder>,
    finished: Vec<K>,
    violating: Vec<K>,
}

impl<K: Copy, S: ObservableStore> ViolationSearch<K, S> {
    /// Creates a search without starting any run.
    pub fn new(runs: impl IntoIterator<Item = Trial<K, S>>) -> Self {
        Self { batch: Batch::new(runs), finished: Vec::new(), violating: Vec::new() }
    }

    /// Simulates at most `events` events, and checks the current run if it ends. Returns true if
    /// runs remain.
    pub fn work(&mut self, events: u32) -> bool {
        if let Some(AuxiliaryRun { key, record, .. }) = self.batch.work(events) {
            self.violating.extend(record.violation_time().map(|_| key));
            self.finished.push(key);
        }
        self.batch.remaining() > 0
    }

    /// Returns true if all runs have been checked.
    pub fn is_done(&self) -> bool {
        self.batch.remaining() == 0
    }

    /// Counts the finished runs that `filter` selects. Returns the number that were not
    /// linearizable, and the total.
    pub fn violation_counts(&self, filter: impl Fn(K) -> bool) -> (u64, u64) {
        let violations = self.violating.iter().filter(|key| filter(**key)).count();
        (violations as u64, self.finished.iter().filter(|key| filter(**key)).count() as u64)
    }
}
