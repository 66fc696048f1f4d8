//! The state graph that a breadth-first search builds.
//!
//! A state is *expanded* once its edges are known. A *level* consists of the states at one distance
//! from the initial states. Edges are stored in flat lists, grouped by source state.
//!
//! A graph keeps either all edges or only *tree edges*, by which a state was first reached. Each
//! tree edge adds one state, so tree edge `i` leads to state `initial + i`.

use crate::model::{Actor, StateInfo};
use crate::table::Table;

/// The states found so far and the edges between them. States are numbered in the order of
/// discovery.
#[derive(Clone, Default)]
pub struct Graph {
    /// The map from a configuration's fingerprint to its state number.
    table: Table,
    /// For each state, the bit set of decided values.
    decided: Vec<u8>,
    /// For each state, the bit set of the properties that hold, and the flag [`MAY_END`].
    holds: Vec<u8>,
    /// The end of each expanded state's range of edges.
    edge_ends: Vec<u32>,
    /// The target of each edge. The list is empty if only tree edges are kept, because their
    /// targets are consecutive states.
    targets: Vec<u32>,
    /// The actor of each edge.
    by: Vec<Actor>,
    /// The action index of each edge, if only tree edges are kept. Otherwise the list is empty.
    action_indices: Vec<u16>,
    /// The number of edges that were dropped because they are not tree edges.
    omitted_edges: u64,
    /// The state count, sampled every [`SAMPLE_INTERVAL`] expansions. See [`Graph::parent`].
    state_count_samples: Vec<u32>,
    /// The first state of each level.
    levels: Vec<u32>,
    /// The number of initial states.
    initial: u32,
}

/// The number of expansions between two samples of the state count.
const SAMPLE_INTERVAL: usize = 64;

/// The bit in `holds` that marks a valid end state.
const MAY_END: u8 = 1 << 7;

/// An action and its target state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Edge {
    /// The index of the action among the actions of its source state.
    pub action: u32,
    /// The actor that takes the action.
    pub by: Actor,
    /// The target state.
    pub to: u32,
}

impl Graph {
    /// Returns the number of states found.
    #[must_use]
    pub fn states(&self) -> u32 {
        self.table.len()
    }

    /// Returns the number of edges found, which is the number of actions of all expanded states.
    #[must_use]
    pub fn edges(&self) -> u64 {
        self.by.len() as u64 + self.omitted_edges
    }

    /// Returns the number of expanded states. States are expanded in numerical order.
    #[must_use]
    pub fn expanded(&self) -> u32 {
        self.edge_ends.len() as u32
    }

    /// Returns true if every state has been expanded.
    #[must_use]
    pub fn is_complete(&self) -> bool {
        self.expanded() == self.states()
    }

    /// Returns the greatest distance of any state from the initial states, in actions.
    #[must_use]
    pub fn depth(&self) -> u32 {
        self.levels.partition_point(|first| *first < self.states()).saturating_sub(1) as u32
    }

    /// Returns the first state at each depth. The last depth may still be empty.
    #[must_use]
    pub fn levels(&self) -> &[u32] {
        &self.levels
    }

    /// Returns the number of initial states. They have the lowest numbers.
    #[must_use]
    pub fn initial(&self) -> u32 {
        self.initial
    }

    /// Returns the state from which `state` was first reached, or `None` for an initial state.
    #[must_use]
    pub fn parent(&self, state: u32) -> Option<u32> {
        // States are numbered in order of discovery and expanded in that order, so the parent is
        // the first state with an edge to `state`. The sampled state counts narrow the scan to one
        // interval.
        let scan_start =
            self.state_count_samples.partition_point(|count| *count <= state) * SAMPLE_INTERVAL;
        let mut parents = scan_start as u32..self.expanded();
        let is_parent = |parent: &u32| self.actions(*parent).any(|edge| edge.to == state);
        if state < self.initial { None } else { parents.find(is_parent) }
    }

    /// Returns the bit set of the values that are decided in `state`.
    #[must_use]
    pub fn decided(&self, state: u32) -> u8 {
        self.decided[state as usize]
    }

    /// Returns the bit set of the properties that hold in `state`.
    #[must_use]
    pub fn holds(&self, state: u32) -> u8 {
        self.holds[state as usize] & !MAY_END
    }

    /// Returns true if a run may end in `state`.
    #[must_use]
    pub fn may_end(&self, state: u32) -> bool {
        self.holds[state as usize] & MAY_END != 0
    }

    /// Iterates over the actions of `state` in order. An unexpanded state has none.
    pub fn actions(&self, state: u32) -> impl DoubleEndedIterator<Item = Edge> + '_ {
        let edge_range = self.edge_range(state);
        let first = edge_range.start;
        // Either `action_indices` or `targets` is empty, and the edge's position gives its value.
        edge_range.map(move |edge| Edge {
            action: self
                .action_indices
                .get(edge)
                .map_or((edge - first) as u32, |index| u32::from(*index)),
            by: self.by[edge],
            to: self.targets.get(edge).copied().unwrap_or(self.initial + edge as u32),
        })
    }

    /// Returns the edge for one action of `state`.
    #[must_use]
    pub fn action(&self, state: u32, action: u32) -> Option<Edge> {
        self.actions(state).find(|edge| edge.action == action)
    }

    /// Returns the memory used by the graph, in bytes.
    #[must_use]
    pub fn bytes(&self) -> usize {
        self.table.bytes()
            + (self.edge_ends.capacity()
                + self.targets.capacity()
                + self.state_count_samples.capacity())
                * size_of::<u32>()
            + self.decided.capacity()
            + self.holds.capacity()
            + self.by.capacity()
            + self.action_indices.capacity() * size_of::<u16>()
    }

    /// Returns the state that has this fingerprint and satisfies `same`, or else a free slot for
    /// it.
    pub(super) fn find(&self, hash: u64, same: impl Fn(u32) -> bool) -> Result<u32, usize> {
        self.table.find(hash, same)
    }

    /// Prefetches the memory that [`Graph::find`] will read for these hashes.
    pub(super) fn prefetch(&self, hashes: &[u64]) {
        self.table.prefetch(hashes);
    }

    /// Adds a state in the slot that [`Graph::find`] returned.
    pub(super) fn add(&mut self, slot: usize, hash: u64) -> u32 {
        self.table.insert(slot, hash);
        // The states of the first level are the initial states.
        self.initial += u32::from(self.levels.len() == 1);
        debug_assert!(self.initial <= self.states(), "initial states are counted as states");
        self.states() - 1
    }

    /// Stores the information about the first state that has none yet, and returns that state's
    /// number.
    pub(super) fn push_info(&mut self, info: StateInfo) -> u32 {
        push(&mut self.decided, info.decided);
        let end_flag = if info.end { MAY_END } else { 0 };
        push(&mut self.holds, (info.holds & !MAY_END) | end_flag);
        debug_assert!(
            self.holds.len() == self.decided.len() && self.holds.len() <= self.states() as usize
        );
        self.holds.len() as u32 - 1
    }

    /// Adds an edge of the state that is being expanded.
    pub(super) fn add_edge(&mut self, to: u32, by: Actor) {
        push(&mut self.targets, to);
        push(&mut self.by, by);
        debug_assert!(to < self.states() && self.by.len() == self.targets.len());
    }

    /// Adds an edge if it is the first to its state, and only counts it otherwise.
    pub(super) fn add_tree_edge(&mut self, to: u32, by: Actor, action: usize) {
        let next_tree_target = self.initial + self.by.len() as u32;
        if to == next_tree_target {
            debug_assert!(action <= usize::from(u16::MAX), "actions are numbered in 16 bits");
            push(&mut self.by, by);
            push(&mut self.action_indices, action as u16);
        } else {
            self.omitted_edges += 1;
        }
    }

    /// Ends the expansion of a state.
    pub(super) fn finish_expansion(&mut self) {
        debug_assert!(self.expanded() < self.states(), "only a discovered state can be expanded");
        debug_assert!(self.edge_ends.last().is_none_or(|end| *end as usize <= self.by.len()));
        push(&mut self.edge_ends, self.by.len() as u32);
        if self.edge_ends.len().is_multiple_of(SAMPLE_INTERVAL) {
            self.state_count_samples.push(self.states());
        }
    }

    /// Starts a new level at the next state.
    pub(super) fn start_level(&mut self) {
        self.levels.push(self.states());
        debug_assert!(self.levels.is_sorted(), "levels are in ascending order");
    }

    fn edge_range(&self, state: u32) -> std::ops::Range<usize> {
        let end =
            |source: usize| self.edge_ends.get(source).map_or(self.by.len(), |end| *end as usize);
        let start = if state == 0 { 0 } else { end(state as usize - 1) };
        if state < self.expanded() { start..end(state as usize) } else { start..start }
    }
}

/// Pushes a value, growing the list by an eighth. Doubling would leave up to half of a large
/// search's memory unused.
fn push<T>(list: &mut Vec<T>, value: T) {
    if list.len() == list.capacity() {
        list.reserve_exact((list.len() / 8).max(64));
    }
    list.push(value);
}
