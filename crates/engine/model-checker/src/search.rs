//! The breadth-first search.
//!
//! A *configuration* is the list of 32-bit words that the model works with. A *state* is the number
//! that the search gives to a distinct configuration. *Expanding* a state adds its successors to
//! the graph.

pub(super) mod parallel;
mod state;

use crate::graph::Graph;
use crate::model::{Model, PropertyKind, Successors};
use machine::hash_words;
use machine::{Limit, Progress};
use state::{Candidates, SearchState};

/// The budget and storage mode of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// The maximum number of states. A state with about ten actions takes less than 100 bytes.
    pub states: u32,
    /// True to store every configuration. The search then compares configurations exactly, and
    /// [`Search::state`] is a lookup. Otherwise it compares 64-bit fingerprints, and
    /// [`Search::state`] replays the path. Among a million states, two fingerprints collide with a
    /// probability of 3 in 10^8.
    pub keep_states: bool,
}

impl Default for Limits {
    fn default() -> Self {
        Self { states: 2_000_000, keep_states: false }
    }
}

impl Limits {
    /// Returns limits that store every configuration, for a small graph that a reader navigates.
    #[must_use]
    pub fn keeping_states(states: u32) -> Self {
        Self { states, keep_states: true }
    }
}

/// The states that violate one invariant.
#[derive(Clone, Copy, Default)]
pub(super) struct Violations {
    pub first: Option<u32>,
    pub count: u32,
}

/// A breadth-first search that the caller advances in slices, by calling [`Search::work`].
#[derive(Clone)]
pub struct Search<M> {
    model: M,
    found: SearchState,
    starts: Vec<u32>,
    /// A reused buffer for the configuration that is being expanded.
    words: Vec<u32>,
    /// A reused buffer for its successors.
    candidates: Candidates,
    /// One entry for each bit of [`crate::StateInfo::holds`].
    pub(super) violations: [Violations; 8],
}

impl<M: Model> Search<M> {
    /// Creates a search and adds the model's initial configurations to the graph.
    pub fn new(mut model: M, limits: Limits) -> Self {
        let mut found = SearchState { limits, ..SearchState::default() };
        let mut candidates = Candidates::default();
        model.initial(&mut candidates.out);
        candidates.hash();
        // Level 0 holds the initial states, and level 1 will hold their successors.
        found.graph.start_level();
        let starts =
            (0..candidates.out.len()).map(|index| found.intern(&mut candidates, index)).collect();
        found.graph.start_level();
        let mut search = Self {
            model,
            found,
            starts,
            words: Vec::new(),
            candidates: Candidates::default(),
            violations: Default::default(),
        };
        search.inspect_new_states(&candidates);
        search
    }

    /// Keeps only the edge by which each state was found, if all properties are invariants
    /// ([`PropertyKind::Always`]). These edges suffice for shortest counterexamples. Valencies
    /// cannot be computed from such a graph.
    #[must_use]
    pub fn tree_only(mut self) -> Self {
        debug_assert_eq!(self.found.graph.expanded(), 0, "no edge was kept yet");
        self.found.tree_edges_only =
            self.model.properties().iter().all(|property| property.kind == PropertyKind::Always);
        self
    }

    /// Expands up to `states` more states. The search is done when all states are expanded or the
    /// budget is spent.
    pub fn work(&mut self, states: u32) -> Progress {
        for _ in 0..states {
            let state = self.found.graph.expanded();
            if self.found.graph.is_complete() || self.found.is_over_budget() {
                return Progress::Done;
            }
            self.expand(state);
            debug_assert_eq!(
                self.found.graph.expanded(),
                state + 1,
                "states are expanded one at a time"
            );
        }
        if self.found.graph.is_complete() || self.found.is_over_budget() {
            Progress::Done
        } else {
            Progress::Working
        }
    }

    /// Runs the search until it is complete or the budget is spent.
    #[must_use]
    pub fn run_to_end(mut self) -> Self {
        const STATES_PER_SLICE: u32 = 1 << 16;
        while self.work(STATES_PER_SLICE) == Progress::Working {}
        self
    }

    /// Returns the graph found so far.
    #[must_use]
    pub fn graph(&self) -> &Graph {
        &self.found.graph
    }

    /// Returns the state number of each initial configuration, in the order in which the model
    /// pushed them. Equal configurations have the same number.
    #[must_use]
    pub fn starts(&self) -> &[u32] {
        &self.starts
    }

    /// Returns the model.
    #[must_use]
    pub fn model(&self) -> &M {
        &self.model
    }

    /// Returns the model mutably, for queries that update its cache.
    pub fn model_mut(&mut self) -> &mut M {
        &mut self.model
    }

    /// Returns the reason why the graph is incomplete, or `None` if it is complete.
    #[must_use]
    pub fn limit(&self) -> Option<Limit> {
        if self.found.graph.is_complete() {
            None
        } else if self.found.is_over_budget() {
            Some(Limit::Memory)
        } else {
            Some(Limit::Slice)
        }
    }

    /// Returns the number of states that were found but not yet expanded.
    #[must_use]
    pub fn frontier(&self) -> u32 {
        self.found.graph.states() - self.found.graph.expanded()
    }

    /// Returns the number of deadlocks: expanded states that have no action and are not valid end
    /// states.
    #[must_use]
    pub fn deadlocks(&self) -> u32 {
        self.found.deadlocks
    }

    /// Returns the peak memory use so far, in bytes.
    #[must_use]
    pub fn bytes(&self) -> usize {
        self.found.peak_bytes.max(self.found.bytes())
    }

    /// Returns the encoded configuration of a state.
    pub fn state(&mut self, state: u32) -> Vec<u32> {
        if self.found.limits.keep_states {
            return self.found.configurations.state(state as usize).to_vec();
        }
        // Only a fingerprint was stored. Walk up to an initial state, and replay the path from it.
        let mut path = vec![state];
        while let Some(parent) = self.found.graph.parent(path[path.len() - 1]) {
            path.push(parent);
        }
        let start = path.pop().expect("the state itself, or an ancestor");
        let mut out = Successors::default();
        self.model.initial(&mut out);
        let start_index = self.starts.iter().position(|state| *state == start);
        let mut words = out.state(start_index.expect("an initial state")).to_vec();
        let mut from = start;
        while let Some(to) = path.pop() {
            let edge = self
                .found
                .graph
                .actions(from)
                .find(|edge| edge.to == to)
                .expect("an edge from the parent");
            out.clear();
            self.model.expand(&words, &mut out);
            words = out.state(edge.action as usize).to_vec();
            debug_assert_eq!(self.number(&words), Some(to), "the replay follows the recorded path");
            from = to;
        }
        words
    }

    /// Describes an action of a state as text.
    pub fn describe(&mut self, state: u32, action: u32) -> String {
        let words = self.state(state);
        self.model.describe(&words, action)
    }

    /// Returns the state number of a configuration, if it has been found.
    #[must_use]
    pub fn number(&self, words: &[u32]) -> Option<u32> {
        self.found.find(words, hash_words(words)).ok()
    }

    fn expand(&mut self, state: u32) {
        let mut candidates = std::mem::take(&mut self.candidates);
        candidates.clear();
        if self.found.limits.keep_states {
            self.model.expand(self.found.configurations.state(state as usize), &mut candidates.out);
        } else {
            let was_queued = self.found.unexpanded.pop(&mut self.words);
            debug_assert!(was_queued, "every unexpanded state is queued");
            self.model.expand(&self.words, &mut candidates.out);
        }
        candidates.hash();
        let all = 0..candidates.out.len();
        self.found.record(&mut candidates, all);
        self.inspect_new_states(&candidates);
        self.candidates = candidates;
    }

    /// Evaluates the properties in the candidates that are new states, and records violated
    /// invariants.
    fn inspect_new_states(&mut self, candidates: &Candidates) {
        let kinds = self.model.properties().iter().map(|property| property.kind);
        let invariant_mask =
            kinds.rfold(0, |bits, kind| bits << 1 | u8::from(kind == PropertyKind::Always));
        for &index in &candidates.new_indices {
            let info = self.model.inspect(candidates.out.state(index));
            let number = self.found.graph.push_info(info);
            debug_assert_eq!(self.found.graph.decided(number), info.decided);
            let mut violated = invariant_mask & !info.holds;
            while violated != 0 {
                let property = violated.trailing_zeros() as usize;
                let Violations { first, count } = &mut self.violations[property];
                first.get_or_insert(number);
                *count += 1;
                violated &= violated - 1; // Clears the lowest set bit.
            }
        }
    }
}
