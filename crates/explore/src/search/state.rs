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
    /// All configurations, if the limits keep them. Otherwise `waiting` holds the unexpanded ones.
    pub kept: Successors,
    pub waiting: Queue,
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
    pub fresh: Vec<usize>,
}

impl Candidates {
    pub fn clear(&mut self) {
        self.out.clear();
        self.hashes.clear();
        self.fresh.clear();
    }

    /// Hashes the candidates that have no hash yet.
    pub fn hash(&mut self) {
        debug_assert!(self.hashes.len() <= self.out.len(), "a hash a successor");
        let new = self.hashes.len()..self.out.len();
        self.hashes.extend(new.map(|at| machine::hash_words(self.out.state(at))));
    }
}

/// The number of lookups that are prefetched together.
const TOGETHER: usize = 64;

impl SearchState {
    /// Adds the candidates in `places` as the successors of the next unexpanded state.
    pub fn record(&mut self, all: &mut Candidates, places: Range<usize>) {
        debug_assert_eq!(all.hashes.len(), all.out.len(), "all are hashed");
        for (action, at) in places.clone().enumerate() {
            if at % TOGETHER == 0 {
                self.graph.touch(&all.hashes[at..all.hashes.len().min(at + TOGETHER)]);
            }
            let (to, by) = (self.enter(all, at), all.out.actor(at));
            if self.is_tree {
                self.graph.link_first(to, by, action);
            } else {
                self.graph.link(to, by);
            }
        }
        self.close(places.is_empty());
    }

    /// Returns the state number of a candidate, and stores the candidate if it is new.
    #[inline(always)]
    pub fn enter(&mut self, all: &mut Candidates, at: usize) -> u32 {
        let (words, hash) = (all.out.state(at), all.hashes[at]);
        let slot = match self.find(words, hash) {
            Ok(number) => return number,
            Err(slot) => slot,
        };
        all.fresh.push(at);
        if self.limits.keep {
            debug_assert_eq!(self.kept.len(), self.graph.states() as usize, "all are kept");
            self.kept.push(words, Actor::ENVIRONMENT);
        } else {
            self.waiting.push(words);
        }
        self.graph.add(slot, hash)
    }

    /// Returns the state number of a configuration, or else a free slot for it.
    pub fn find(&self, words: &[u32], hash: u64) -> Result<u32, usize> {
        self.graph.find(hash, |at| !self.limits.keep || self.kept.state(at as usize) == words)
    }

    pub fn is_cut(&self) -> bool {
        self.graph.states() >= self.limits.states || self.graph.edges() > u64::from(u32::MAX) / 2
    }

    pub fn bytes(&self) -> usize {
        self.graph.bytes() + self.waiting.bytes() + self.kept.bytes()
    }

    /// Ends the expansion of a state, and of its level if it is the last.
    fn close(&mut self, is_stuck: bool) {
        let state = self.graph.expanded();
        self.graph.close();
        if self.graph.levels().last() == Some(&self.graph.expanded()) {
            self.bytes_max = self.bytes_max.max(self.bytes());
            if !self.graph.is_complete() {
                self.graph.level();
            }
        }
        if is_stuck && !self.graph.may_end(state) {
            self.first_deadlock.get_or_insert(state);
            self.deadlocks += 1;
            debug_assert!(
                self.deadlocks <= self.graph.expanded(),
                "only what is expanded is stuck"
            );
        }
    }
}
