//! The same search on several threads, which the caller supplies.
//!
//! Each thread expands a part of the frontier and looks up the successors, reading the model and the graph. One
//! thread then numbers the new states in the order of the sequential search. Counts, witnesses and the point at which
//! a budget ends the search are therefore the same for any number of threads.

use super::Search;
use crate::explore::By;
use crate::explore::graph::Graph;
use crate::explore::model::{Shared, Successors};
use crate::explore::queue::Queue;
use crate::verdict::Progress;
use machine::hash_words;
use std::ops::Range;

/// Work for one thread.
pub type Job<'a> = Box<dyn FnOnce() + Send + 'a>;

/// The threads that a search may use.
#[derive(Clone, Copy)]
pub struct Threads {
    /// How many there are.
    pub count: usize,
    /// Runs the jobs at the same time, and returns when all have ended.
    pub run: fn(Vec<Job<'_>>),
}

/// How many states a thread takes at once: fewer do not pay for starting it, more leave its cache.
const PART: Range<u32> = 128..4_096;

/// How many look-ups wait for memory together.
const TOGETHER: usize = 64;

/// One thread's states, and what it found. Aligned so that no two threads write to one cache line.
#[derive(Default)]
#[repr(align(128))]
struct Part {
    states: Successors,
    /// For each state, where its successors are in `out`; none if the model has to work out a step first.
    ranges: Vec<Option<Range<u32>>>,
    out: Successors,
    hashes: Vec<u64>,
    /// For each successor its number, if the graph had it already.
    numbers: Vec<Option<u32>>,
}

impl<M: Shared> Search<M> {
    /// Does what [`Search::work`] does, on several threads.
    pub fn work_on(&mut self, states: u32, threads: Threads) -> Progress {
        if threads.count < 2 || self.limits.keep {
            return self.work(states);
        }
        let mut parts: Vec<Part> = (0..threads.count).map(|_| Part::default()).collect();
        let end = self.graph.expanded().saturating_add(states);
        while self.graph.expanded() < end && self.work(0) == Progress::Working {
            let ready = self.frontier().min(end - self.graph.expanded());
            let count = threads.count.min((ready / PART.start) as usize);
            if count < 2 {
                self.work(ready);
            } else {
                self.share(&mut parts[..count], PART.end.min(ready / count as u32), threads);
            }
        }
        let buffers: usize = parts.iter().map(Part::bytes).sum();
        self.bytes_max = self.bytes_max.max(self.bytes_now() + buffers);
        self.work(0)
    }

    /// Expands `each` states for every part.
    fn share(&mut self, parts: &mut [Part], each: u32, threads: Threads) {
        let (model, graph) = (&self.model, &self.graph);
        let mut jobs: Vec<Job<'_>> = Vec::new();
        for part in &mut *parts {
            part.fill(&mut self.waiting, each);
            jobs.push(Box::new(move || part.expand(model, graph)));
        }
        (threads.run)(jobs);
        for part in parts {
            self.merge(part);
        }
    }

    fn merge(&mut self, part: &Part) {
        assert_eq!(part.ranges.len(), part.states.len(), "every job was run");
        for (at, range) in part.ranges.iter().enumerate() {
            if self.is_cut() {
                return;
            }
            let Some(range) = range else {
                self.out.clear();
                self.model.expand(part.states.state(at), &mut self.out);
                self.record();
                continue;
            };
            for (action, at) in (range.start as usize..range.end as usize).enumerate() {
                if at % TOGETHER == 0 {
                    self.graph.touch(&part.hashes[at..part.hashes.len().min(at + TOGETHER)]);
                }
                let known = part.numbers[at];
                let to = known.unwrap_or_else(|| self.find(part.out.state(at), part.hashes[at]));
                self.link(to, part.out.by(at), action);
            }
            self.close(range.is_empty());
        }
    }
}

impl Part {
    fn fill(&mut self, waiting: &mut Queue, states: u32) {
        let mut words = Vec::new();
        self.states.clear();
        self.ranges.clear();
        for _ in 0..states {
            let is_there = waiting.pop(&mut words);
            debug_assert!(is_there, "what is not expanded waits");
            self.states.push(&words, By::ENVIRONMENT);
        }
    }

    fn expand(&mut self, model: &impl Shared, graph: &Graph) {
        self.out.clear();
        for at in 0..self.states.len() {
            let first = self.out.len() as u32;
            let known = model.recall(self.states.state(at), &mut self.out);
            self.ranges.push(known.map(|()| first..self.out.len() as u32));
        }
        self.hashes.clear();
        self.hashes.extend((0..self.out.len()).map(|at| hash_words(self.out.state(at))));
        self.numbers.clear();
        for hashes in self.hashes.chunks(TOGETHER) {
            graph.touch(hashes);
            self.numbers.extend(hashes.iter().map(|hash| graph.find(*hash, |_| true).ok()));
        }
        debug_assert_eq!(self.numbers.len(), self.out.len(), "each successor was looked up");
    }

    fn bytes(&self) -> usize {
        let found = (self.hashes.capacity() + self.numbers.capacity()) * 8;
        self.states.bytes() + self.out.bytes() + self.ranges.capacity() * 12 + found
    }
}
