//! A search through short runs for those that go wrong.

use super::store::{Cluster, Watched};
use super::trial::{Heard, Trial};
use crate::kit::batch::{Batch, Beside};

/// Runs under way, and those among them whose history was not linearizable.
pub struct Search<K, S: Watched> {
    batch: Batch<K, Cluster<S>, Heard>,
    tried: Vec<K>,
    found: Vec<K>,
}

impl<K: Copy, S: Watched> Search<K, S> {
    /// None of them begun.
    pub fn of(runs: impl IntoIterator<Item = Trial<K, S>>) -> Self {
        Self { batch: Batch::new(runs), tried: Vec::new(), found: Vec::new() }
    }

    /// Searches on, for about so many events; true while there is more to do.
    pub fn work(&mut self, events: u32) -> bool {
        if let Some(Beside { key, record, .. }) = self.batch.work(events) {
            self.found.extend(record.contradicted_at().map(|_| key));
            self.tried.push(key);
        }
        self.batch.left() > 0
    }

    /// Whether all are known.
    pub fn is_done(&self) -> bool {
        self.batch.left() == 0
    }

    /// How many of those chosen went wrong, of how many.
    pub fn wrong(&self, chosen: impl Fn(K) -> bool) -> (u64, u64) {
        let wrong = self.found.iter().filter(|key| chosen(**key)).count();
        (wrong as u64, self.tried.iter().filter(|key| chosen(**key)).count() as u64)
    }
}
