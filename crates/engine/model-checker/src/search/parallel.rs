//! The parallel search, on threads that the caller supplies.
//!
//! Unexpanded states pass through a pipeline in batches. Each batch goes through three stages:
//!
//! 1. All free threads expand its states from the model's cache, which they only read.
//! 2. One thread expands the states that missed the cache, which needs the model mutably.
//! 3. One thread records the successors in the order of the sequential search, and refills the
//!    batch. This needs no model, so it runs while two other batches are in stages 1 and 2.
//!
//! Counts, counterexamples and the point at which the budget ends the search do not depend on the
//! number of threads.

use super::Search;
use super::state::{Candidates, SearchState};
use crate::model::{Actor, SharedModel, Successors};
use crate::queue::Queue;
use machine::Progress;
use std::ops::Range;

/// A unit of work for one thread.
pub type Job<'a> = Box<dyn FnOnce() + Send + 'a>;

/// A function that runs jobs on the caller's threads and returns when all have finished. A job may
/// call the function again.
pub type Threads<'a> = &'a (dyn Fn(Vec<Job<'_>>) + Sync);

// Smaller jobs and batches do not repay the cost of waking threads, and larger ones overflow the
// CPU caches.
const STATES_PER_JOB: u32 = 256;
const JOBS_PER_BATCH: usize = 12;

type Batch = Box<[Chunk; JOBS_PER_BATCH]>;

/// The states of one job and their successors. The alignment prevents false sharing between
/// threads.
#[derive(Default)]
#[repr(align(128))]
struct Chunk {
    states: Successors,
    /// For each state, the range of its successors, or `None` if the model must first compute a
    /// step.
    ranges: Vec<Option<Range<usize>>>,
    candidates: Candidates,
}

impl<M: SharedModel> Search<M> {
    /// Does the same as [`Search::work`] on several threads.
    pub fn work_on(&mut self, mut states: u32, threads: Threads<'_>) -> Progress {
        if self.found.limits.keep_states {
            // Batches are filled from the queue, which this mode does not use.
            return self.work(states);
        }
        let mut batches: [Batch; 3] = Default::default();
        while !self.found.is_over_budget() {
            self.advance(&mut batches, &mut states, threads);
            batches.rotate_left(1);
            if batches.iter().flat_map(|batch| batch.iter()).all(|chunk| chunk.states.is_empty()) {
                break;
            }
        }
        let buffers: usize = batches.iter().flat_map(|batch| batch.iter()).map(Chunk::bytes).sum();
        self.found.peak_bytes = self.found.peak_bytes.max(self.found.bytes() + buffers);
        // This expands nothing, and only reports the progress.
        self.work(0)
    }

    /// Advances each batch by one pipeline stage. The batch whose successors are recorded is then
    /// refilled. `states` is the number of states that may still be taken from the queue.
    fn advance(&mut self, batches: &mut [Batch; 3], states: &mut u32, threads: Threads<'_>) {
        let [expanded, partly_expanded, filled] = batches;
        let Self { model, found, .. } = self;
        let record_and_refill = || {
            expanded.iter_mut().for_each(|chunk| chunk.record(found));
            for chunk in expanded.iter_mut() {
                *states -= chunk.fill(&mut found.unexpanded, STATES_PER_JOB.min(*states));
            }
        };
        let expand = || {
            partly_expanded.iter_mut().for_each(|chunk| chunk.expand_uncached(model));
            let model = &*model;
            threads(
                filled
                    .iter_mut()
                    .map(|chunk| Box::new(|| chunk.expand_from_cache(model)) as Job<'_>)
                    .collect(),
            );
        };
        threads(vec![Box::new(record_and_refill), Box::new(expand)]);
        // Refilling replaced only `states`, so the recorded candidates are still there.
        expanded.iter().for_each(|chunk| self.inspect_new_states(&chunk.candidates));
    }
}

impl Chunk {
    /// Takes up to `limit` states from the queue, and returns the number taken.
    fn fill(&mut self, unexpanded: &mut Queue, limit: u32) -> u32 {
        let mut words = Vec::new();
        self.states.clear();
        while self.states.len() < limit as usize && unexpanded.pop(&mut words) {
            // The actor is a placeholder that is never read.
            self.states.push(&words, Actor::ENVIRONMENT);
        }
        self.states.len() as u32
    }

    fn expand_from_cache(&mut self, model: &impl SharedModel) {
        self.ranges.clear();
        self.candidates.clear();
        for index in 0..self.states.len() {
            let first = self.candidates.out.len();
            let cached = model.expand_cached(self.states.state(index), &mut self.candidates.out);
            self.ranges.push(cached.map(|()| first..self.candidates.out.len()));
        }
        self.candidates.hash();
    }

    /// Expands the states whose steps were not all cached.
    fn expand_uncached(&mut self, model: &mut impl SharedModel) {
        assert_eq!(self.ranges.len(), self.states.len(), "every job was run");
        for (index, range) in
            self.ranges.iter_mut().enumerate().filter(|(_, range)| range.is_none())
        {
            let first = self.candidates.out.len();
            model.expand(self.states.state(index), &mut self.candidates.out);
            *range = Some(first..self.candidates.out.len());
        }
        self.candidates.hash();
    }

    fn record(&mut self, found: &mut SearchState) {
        debug_assert!(self.ranges.iter().all(Option::is_some), "every state was expanded");
        for range in self.ranges.iter().flatten() {
            if !found.is_over_budget() {
                found.record(&mut self.candidates, range.clone());
            }
        }
    }

    fn bytes(&self) -> usize {
        // These are 8-byte machine words. An optional range takes three.
        let words = self.candidates.hashes.capacity()
            + self.candidates.new_indices.capacity()
            + self.ranges.capacity() * 3;
        self.states.bytes() + self.candidates.out.bytes() + words * 8
    }
}
