//! The parallel search, on threads that the caller supplies.
//!
//! The frontier passes through a pipeline in batches. One job numbers the successors of a batch in
//! the order of the sequential search. Meanwhile, another job computes the uncached steps of the
//! next batch, and then lets all free threads expand the batch after that. Counts, counterexamples
//! and the point at which the budget ends the search do not depend on the number of threads.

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

/// The size of a job, and below it the size of a batch. Smaller values do not repay the cost of
/// waking threads, and larger values overflow the CPU caches.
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
    next: Candidates,
}

impl<M: SharedModel> Search<M> {
    /// Does the same as [`Search::work`] on several threads.
    pub fn work_on(&mut self, mut states: u32, threads: Threads<'_>) -> Progress {
        if self.found.limits.keep_states {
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
        self.found.bytes_max = self.found.bytes_max.max(self.found.bytes() + buffers);
        self.work(0)
    }

    /// Advances each batch by one pipeline stage. The batch whose successors are recorded is then
    /// refilled. `states` is the number of states that may still be taken from the queue.
    fn advance(&mut self, batches: &mut [Batch; 3], states: &mut u32, threads: Threads<'_>) {
        let ([expanded, partly_expanded, filled], model, found) =
            (batches, &mut self.model, &mut self.found);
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
        expanded.iter().for_each(|chunk| self.inspect_new_states(&chunk.next));
    }
}

impl Chunk {
    /// Takes up to `limit` states from the queue, and returns the number taken.
    fn fill(&mut self, unexpanded: &mut Queue, limit: u32) -> u32 {
        let mut words = Vec::new();
        self.states.clear();
        while self.states.len() < limit as usize && unexpanded.pop(&mut words) {
            self.states.push(&words, Actor::ENVIRONMENT);
        }
        self.states.len() as u32
    }

    fn expand_from_cache(&mut self, model: &impl SharedModel) {
        self.ranges.clear();
        self.next.clear();
        for at in 0..self.states.len() {
            let first = self.next.out.len();
            let cached = model.expand_cached(self.states.state(at), &mut self.next.out);
            self.ranges.push(cached.map(|()| first..self.next.out.len()));
        }
        self.next.hash();
    }

    /// Expands the states whose steps were not all cached.
    fn expand_uncached(&mut self, model: &mut impl SharedModel) {
        assert_eq!(self.ranges.len(), self.states.len(), "every job was run");
        for (at, range) in self.ranges.iter_mut().enumerate().filter(|(_, it)| it.is_none()) {
            let first = self.next.out.len();
            model.expand(self.states.state(at), &mut self.next.out);
            *range = Some(first..self.next.out.len());
        }
        self.next.hash();
    }

    fn record(&mut self, found: &mut SearchState) {
        debug_assert!(self.ranges.iter().all(Option::is_some), "every state was expanded");
        for range in self.ranges.iter().flatten() {
            if !found.is_over_budget() {
                found.record(&mut self.next, range.clone());
            }
        }
    }

    fn bytes(&self) -> usize {
        let words = self.next.hashes.capacity()
            + self.next.new_indices.capacity()
            + self.ranges.capacity() * 3;
        self.states.bytes() + self.next.out.bytes() + words * 8
    }
}
