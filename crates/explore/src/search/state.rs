//! The part of a search that does not use the model. One thread can update it while other threads
//! read the model.

use super::Limits;
use crate::graph::Graph;
use crate::model::{Actor, Successors};
use crate::queue::Queue;
use std::ops::Range;

/// The states and edges found so far.
#[derive(Clone, Default)]
pub struct SearchState {
    pub limits: Limits,
    pub graph: Graph,
    /// True if only the first edge to each state is kept.
    pub is_tree: bool,
    /// All configurations, if the limits keep them. Otherwise `unexpanded` queues those that still
    /// have to be expanded.
    pub kept: Successors,
    pub unexpanded: Queue,
    pub deadlocks: u32,
    pub first_deadlock: Option<u32>,
    pub bytes_max: usize,
}

/// Successors that have not been added to the graph yet.
#[derive(Clone, Default)]
pub struct Candidates {
    pub out: Successors,
    pub hashes: Vec<u64>,
    /// The indices of the candidates that turned out to be new states.
    pub new_indices: Vec<usize>,
}

impl Candidates {
    pub fn clear(&mut self) {
        self.out.clear();
        self.hashes.clear();
        self.new_indices.clear();
    }

    /// Hashes the candidates that have no hash yet.
    pub fn hash(&mut self) {
        debug_assert!(self.hashes.len() <= self.out.len(), "at most one hash per successor");
        let new = self.hashes.len()..self.out.len();
        self.hashes.extend(new.map(|at| machine::hash_words(self.out.state(at))));
    }
}

/// The number of lookups that are prefetched together.
const PREFETCH_BATCH: usize = 64;

impl SearchState {
    /// Adds the candidates in `indices` as the successors of the next unexpanded state.
    pub fn record(&mut self, candidates: &mut Candidates, indices: Range<usize>) {
        debug_assert_eq!(candidates.hashes.len(), candidates.out.len(), "all are hashed");
        for (action, at) in indices.clone().enumerate() {
            if at % PREFETCH_BATCH == 0 {
                self.graph.prefetch(
                    &candidates.hashes[at..candidates.hashes.len().min(at + PREFETCH_BATCH)],
                );
            }
            let (to, by) = (self.intern(candidates, at), candidates.out.actor(at));
            if self.is_tree {
                self.graph.add_tree_edge(to, by, action);
            } else {
                self.graph.add_edge(to, by);
            }
        }
        self.finish_expansion(indices.is_empty());
    }

    /// Returns the state number of a candidate, and stores the candidate if it is new.
    #[inline(always)]
    pub fn intern(&mut self, candidates: &mut Candidates, at: usize) -> u32 {
        let (words, hash) = (candidates.out.state(at), candidates.hashes[at]);
        let slot = match self.find(words, hash) {
            Ok(number) => return number,
            Err(slot) => slot,
        };
        candidates.new_indices.push(at);
        if self.limits.keep_states {
            debug_assert_eq!(self.kept.len(), self.graph.states() as usize, "all are kept");
            self.kept.push(words, Actor::ENVIRONMENT);
        } else {
            self.unexpanded.push(words);
        }
        self.graph.add(slot, hash)
    }

    /// Returns the state number of a configuration, or else a free slot for it.
    pub fn find(&self, words: &[u32], hash: u64) -> Result<u32, usize> {
        self.graph
            .find(hash, |at| !self.limits.keep_states || self.kept.state(at as usize) == words)
    }

    pub fn is_over_budget(&self) -> bool {
        self.graph.states() >= self.limits.states || self.graph.edges() > u64::from(u32::MAX) / 2
    }

    pub fn bytes(&self) -> usize {
        self.graph.bytes() + self.unexpanded.bytes() + self.kept.bytes()
    }

    /// Ends the expansion of a state, and starts a new level if the state was the last of its
    /// level.
    fn finish_expansion(&mut self, has_no_actions: bool) {
        let state = self.graph.expanded();
        self.graph.finish_expansion();
        if self.graph.levels().last() == Some(&self.graph.expanded()) {
            self.bytes_max = self.bytes_max.max(self.bytes());
            if !self.graph.is_complete() {
                self.graph.start_level();
            }
        }
        if has_no_actions && !self.graph.may_end(state) {
            self.first_deadlock.get_or_insert(state);
            self.deadlocks += 1;
            debug_assert!(
                self.deadlocks <= self.graph.expanded(),
                "only an expanded state can be a deadlock"
            );
        }
    }
}
