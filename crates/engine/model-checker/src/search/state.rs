//! The part of a search that does not use the model. One thread can update it while other threads
//! read the model.
//!
//! A *configuration* is a list of words from the model, and a *state* is its number in the graph.
//! A *level* consists of the states at one distance from the initial states.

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
    pub tree_edges_only: bool,
    /// The configuration of every state, if `limits.keep_states` is set. The actors are unused.
    pub configurations: Successors,
    /// The configurations that wait to be expanded, if `limits.keep_states` is not set.
    pub unexpanded: Queue,
    pub deadlocks: u32,
    /// The highest memory use measured so far.
    pub peak_bytes: usize,
}

/// Successors that have not been added to the graph yet.
#[derive(Clone, Default)]
pub struct Candidates {
    /// The buffer into which the model pushes the successors.
    pub out: Successors,
    /// The fingerprint of each successor.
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
        self.hashes.extend(new.map(|index| machine::hash_words(self.out.state(index))));
    }
}

/// The number of lookups that are prefetched together.
const PREFETCH_BATCH: usize = 64;

/// The graph indexes its edges with 32 bits, so a search stops well before they overflow.
const EDGES_MAX: u64 = u32::MAX as u64 / 2;

impl SearchState {
    /// Adds the candidates in `indices` as the successors of the next unexpanded state.
    pub fn record(&mut self, candidates: &mut Candidates, indices: Range<usize>) {
        debug_assert_eq!(candidates.hashes.len(), candidates.out.len(), "all are hashed");
        for (action, index) in indices.clone().enumerate() {
            if index % PREFETCH_BATCH == 0 {
                let batch_end = candidates.hashes.len().min(index + PREFETCH_BATCH);
                self.graph.prefetch(&candidates.hashes[index..batch_end]);
            }
            let to = self.intern(candidates, index);
            let by = candidates.out.actor(index);
            if self.tree_edges_only {
                self.graph.add_tree_edge(to, by, action);
            } else {
                self.graph.add_edge(to, by);
            }
        }
        self.finish_expansion(indices.is_empty());
    }

    /// Returns the state number of a candidate, and stores the candidate if it is new.
    #[inline(always)]
    pub fn intern(&mut self, candidates: &mut Candidates, index: usize) -> u32 {
        let (words, hash) = (candidates.out.state(index), candidates.hashes[index]);
        let slot = match self.find(words, hash) {
            Ok(number) => return number,
            Err(slot) => slot,
        };
        candidates.new_indices.push(index);
        if self.limits.keep_states {
            debug_assert_eq!(
                self.configurations.len(),
                self.graph.states() as usize,
                "all are kept"
            );
            self.configurations.push(words, Actor::ENVIRONMENT);
        } else {
            self.unexpanded.push(words);
        }
        self.graph.add(slot, hash)
    }

    /// Returns the state number of a configuration, or else a free slot in the graph's hash table.
    ///
    /// If configurations are not stored, equal 64-bit hashes count as equal configurations. This
    /// saves memory, at the small risk of a collision that [`Limits::keep_states`] quantifies.
    pub fn find(&self, words: &[u32], hash: u64) -> Result<u32, usize> {
        self.graph.find(hash, |state| {
            !self.limits.keep_states || self.configurations.state(state as usize) == words
        })
    }

    pub fn is_over_budget(&self) -> bool {
        self.graph.states() >= self.limits.states || self.graph.edges() > EDGES_MAX
    }

    pub fn bytes(&self) -> usize {
        self.graph.bytes() + self.unexpanded.bytes() + self.configurations.bytes()
    }

    /// Ends the expansion of a state. Starts a new level if the state was the last of its level,
    /// and counts the state if it is a deadlock.
    fn finish_expansion(&mut self, has_no_actions: bool) {
        let state = self.graph.expanded();
        self.graph.finish_expansion();
        // `levels` lists the first state of each level. The newest level is complete once all
        // states before it are expanded.
        let is_level_complete = self.graph.levels().last() == Some(&self.graph.expanded());
        if is_level_complete {
            self.peak_bytes = self.peak_bytes.max(self.bytes());
            if !self.graph.is_complete() {
                self.graph.start_level();
            }
        }
        if has_no_actions && !self.graph.may_end(state) {
            self.deadlocks += 1;
            debug_assert!(
                self.deadlocks <= self.graph.expanded(),
                "only an expanded state can be a deadlock"
            );
        }
    }
}
