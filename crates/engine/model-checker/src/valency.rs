//! Valency: the decisions that are still reachable from a configuration (Fischer, Lynch and
//! Paterson 1985, section 3).
//!
//! A configuration is 0-valent if only 0 can be decided from it, 1-valent if only 1 can, and
//! bivalent if both can. Valency is a statement about all futures. If some futures were not
//! searched, a configuration is bivalent when both values were found to be reachable, and its
//! valency is unknown otherwise.
//!
//! ```
//! use model_checker::{Actor, Limits, StateInfo, Model, Search, Successors};
//! use model_checker::valency::{Valencies, Valency};
//!
//! /// The scheduler lets one of two processes go first, and that process's input is decided.
//! struct FirstWins;
//! impl Model for FirstWins {
//!     fn initial(&mut self, out: &mut Successors) {
//!         out.push(&[2], Actor::ENVIRONMENT);
//!     }
//!     fn expand(&mut self, state: &[u32], out: &mut Successors) {
//!         for value in (0..2).filter(|_| state == [2]) {
//!             out.push(&[value], Actor::process(value as u8));
//!         }
//!     }
//!     fn inspect(&mut self, state: &[u32]) -> StateInfo {
//!         StateInfo { decided: if state == [2] { 0 } else { 1 << state[0] }, end: true, holds: 0 }
//!     }
//!     fn processes(&self) -> u8 {
//!         2
//!     }
//!     fn describe(&mut self, _state: &[u32], action: u32) -> String {
//!         format!("{action} goes first")
//!     }
//! }
//!
//! let search = Search::new(FirstWins, Limits::default()).run_to_end();
//! let graph = search.graph();
//! let valencies = Valencies::of(graph);
//! assert_eq!(valencies.of_state(0), Valency::Bivalent);
//! let effects: Vec<Valency> = graph.actions(0).map(|edge| valencies.of_state(edge.to)).collect();
//! assert_eq!(effects, [Valency::Zero, Valency::One]);
//! assert_eq!(valencies.to_decision(graph, 0, 1).map(|path| path.steps.len()), Some(1));
//! ```

mod lemma;
mod probability;

pub use lemma::BivalentExtension;
pub use probability::{Scheduler, UndecidedProbability};

use serde::Serialize;

use crate::{Edge, FairCycles, Graph, Schedule};

/// The decision values, 0 and 1, that are still reachable from a configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "lowercase")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum Valency {
    /// Only 0 is reachable.
    Zero,
    /// Only 1 is reachable.
    One,
    /// Both values are reachable.
    Bivalent,
    /// No decision is reachable.
    Undecidable,
    /// Not all futures were searched.
    Unknown,
}

/// The number of states of each valency.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Counts {
    /// The number of 0-valent states.
    pub zero: u32,
    /// The number of 1-valent states.
    pub one: u32,
    /// The number of bivalent states.
    pub bivalent: u32,
    /// The number of states from which no decision is reachable.
    pub undecidable: u32,
    /// The number of states whose valency is unknown.
    pub unknown: u32,
}

/// The valency of every state of a graph.
#[derive(Clone)]
pub struct Valencies {
    /// For each state, the flags [`ZERO`] and [`ONE`] of the reachable values, and [`INCOMPLETE`].
    reach: Vec<u8>,
    counts: Counts,
}

const ZERO: u8 = 1 << 0;
const ONE: u8 = 1 << 1;
const BOTH: u8 = ZERO | ONE;
/// The flag for a state that can reach an unexpanded state, from which any value may be reachable.
const INCOMPLETE: u8 = 1 << 2;

impl Valencies {
    /// Computes the valencies of a graph by propagating its decisions backward.
    #[must_use]
    pub fn of(graph: &Graph) -> Self {
        let own_flags = |state: u32| {
            let incomplete = if state >= graph.expanded() { INCOMPLETE } else { 0 };
            (graph.decided(state) & BOTH) | incomplete
        };
        let mut reach: Vec<u8> = (0..graph.states()).map(own_flags).collect();
        // Most edges lead to a state that was found later, so sweeping from the last state to the
        // first converges in few passes and needs no reversed edges.
        let mut changed = true;
        while changed {
            changed = false;
            for state in (0..graph.expanded()).rev() {
                let before = reach[state as usize];
                let after =
                    graph.actions(state).fold(before, |all, edge| all | reach[edge.to as usize]);
                reach[state as usize] = after;
                changed |= after != before;
            }
        }
        let mut counts = Counts::default();
        for reached in &reach {
            *counts.count_mut(valency(*reached)) += 1;
        }
        Self { reach, counts }
    }

    /// Returns the valency of a state.
    #[must_use]
    pub fn of_state(&self, state: u32) -> Valency {
        valency(self.reach[state as usize])
    }

    /// Returns the number of states of each valency.
    #[must_use]
    pub fn counts(&self) -> Counts {
        self.counts
    }

    /// Returns true if both values can be decided from `state`.
    #[must_use]
    pub fn is_bivalent(&self, state: u32) -> bool {
        self.of_state(state) == Valency::Bivalent
    }

    /// Returns the bit set of the decisions that the search has found to be reachable from `state`.
    #[must_use]
    pub fn reachable(&self, state: u32) -> u8 {
        self.reach[state as usize] & BOTH
    }

    /// Returns a shortest schedule from `state` to a state where `value` is decided.
    #[must_use]
    pub fn to_decision(&self, graph: &Graph, state: u32, value: u8) -> Option<Schedule> {
        let can_decide = |state: u32| self.reach[state as usize] >> value & 1 == 1;
        if !can_decide(state) {
            return None;
        }
        graph.shortest_path(state, can_decide, |state| graph.decided(state) >> value & 1 == 1)
    }

    /// Returns a shortest schedule from a bivalent state that ends with a move of `process` and
    /// stays bivalent throughout.
    #[must_use]
    pub fn bivalent_move(&self, graph: &Graph, state: u32, process: u8) -> Option<Schedule> {
        let is_bivalent_move = |_: u32, edge: Edge| {
            edge.by.acting_process() == Some(process) && self.is_bivalent(edge.to)
        };
        graph.shortest_path_to_edge(state, |state| self.is_bivalent(state), is_bivalent_move)
    }

    /// Returns an infinite run from `state` that stays bivalent and in which every process moves
    /// infinitely often. The run is a shortest path to a cycle, followed by the cycle.
    ///
    /// FLP also requires that every message arrives. In a protocol of phases, such as Ben-Or's, a
    /// process that keeps moving leaves every phase. The unread messages of that phase can then
    /// arrive without effect, so no message is delayed forever.
    #[must_use]
    pub fn bivalent_lasso(&self, graph: &Graph, state: u32, processes: u8) -> Option<Schedule> {
        let cycles = FairCycles::new(graph, processes, |state| self.is_bivalent(state));
        let everyone = (1u32 << processes) - 1;
        let goal =
            |state: u32| cycles.movers(state).is_some_and(|movers| movers & everyone == everyone);
        let path = graph.shortest_path(state, |state| self.is_bivalent(state), goal)?;
        self.is_bivalent(state).then(|| cycles.lasso(path))
    }

    /// Returns all bivalent states.
    #[must_use]
    pub fn bivalent(&self) -> Vec<u32> {
        (0..self.reach.len() as u32).filter(|state| self.is_bivalent(*state)).collect()
    }

    /// Counts the states that lie on a cycle of bivalent states in which all processes move.
    #[must_use]
    pub fn count_fair_cycle_states(&self, graph: &Graph, processes: u8) -> u32 {
        let cycles = FairCycles::new(graph, processes, |state| self.is_bivalent(state));
        let everyone = (1u32 << processes) - 1;
        let is_on_fair_cycle =
            |state: &u32| cycles.movers(*state).is_some_and(|movers| movers & everyone == everyone);
        (0..graph.states()).filter(is_on_fair_cycle).count() as u32
    }
}

impl Counts {
    fn count_mut(&mut self, valency: Valency) -> &mut u32 {
        match valency {
            Valency::Zero => &mut self.zero,
            Valency::One => &mut self.one,
            Valency::Bivalent => &mut self.bivalent,
            Valency::Undecidable => &mut self.undecidable,
            Valency::Unknown => &mut self.unknown,
        }
    }
}

fn valency(reached: u8) -> Valency {
    match reached & BOTH {
        BOTH => Valency::Bivalent,
        _ if reached & INCOMPLETE != 0 => Valency::Unknown,
        ONE => Valency::One,
        ZERO => Valency::Zero,
        _ => Valency::Undecidable,
    }
}
