//! The state graph of a game, with the values that can still be decided from each state.
//!
//! States are numbered. An edge with an acting process is a *delivery*. An edge without one makes a
//! *clock* reliable; the term covers failure detectors too. A delivery that tosses a coin has one
//! edge for each outcome. Those edges are adjacent, and all but the first are `is_outcome`.

use super::game::{Delivery, Game};
use super::snapshot::Endpoints;
use machine::Progress;
use model_checker::valency::{BivalentExtension, Scheduler, Valencies, Valency};
use model_checker::{Edge, Graph, Limits, Schedule, Search, Step};

/// An upper bound on the size of every game's graph.
const STATES_MAX: u32 = 400_000;
/// The number of states that [`StateGraph::nearest`] expands, which bounds the time of a frame.
const NEARBY_MAX: usize = 300;
/// The bit set that contains the values 0 and 1.
const BOTH_VALUES: u8 = 0b11;

/// The adversary's lookahead against random coins, in deliveries.
const LOOKAHEAD: u32 = 48;

/// A game's state graph and its valencies, which are computed once the search is complete.
pub struct StateGraph {
    search: Search<Box<dyn Game>>,
    valencies: Option<Valencies>,
    /// For games with clocks: the values that deliveries alone can lead to from each state, as a
    /// bit set. Empty for other games.
    decidable: Vec<u8>,
    /// The adversary's score for each state. With coins, it is the probability of being undecided
    /// [`LOOKAHEAD`] deliveries later. With clocks and no coins, it is the largest number of
    /// deliveries, up to [`LOOKAHEAD`], for which the run can stay undecided while no clock changes.
    scores: Vec<f64>,
}

/// A delivery that is possible in a state, with its successor states.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Move {
    /// The delivery.
    pub delivery: Delivery,
    /// One edge for each outcome of the coin, or a single edge if no coin is tossed.
    pub edges: Vec<Edge>,
}

impl Move {
    /// Returns the edge for an outcome of the coin.
    #[must_use]
    pub fn edge(&self, outcome: u32) -> Edge {
        self.edges[outcome as usize % self.edges.len()]
    }
}

impl StateGraph {
    /// Creates the graph of a game, without starting the search.
    pub fn new(game: Box<dyn Game>) -> Self {
        let search = Search::new(game, Limits::keeping_states(STATES_MAX));
        Self { search, valencies: None, decidable: Vec::new(), scores: Vec::new() }
    }

    /// Searches up to `states` more states. Returns true if more remain.
    pub fn work(&mut self, states: u32) -> bool {
        if self.valencies.is_some() {
            return false;
        }
        if self.search.work(states) == Progress::Working {
            return true;
        }
        self.valencies = Some(Valencies::of(self.search.graph()));
        if self.has_clocks() {
            self.decidable = decidable_by_deliveries(self.search.graph());
        }
        if self.tosses_coins() {
            self.scores = undecided_probabilities(self.search.graph());
        } else if self.has_clocks() {
            self.scores = longest_undecided(self.search.graph());
        }
        false
    }

    /// Returns the search.
    #[must_use]
    pub fn search(&self) -> &Search<Box<dyn Game>> {
        &self.search
    }

    /// Returns the edges of the deliveries in a state, without those of the clocks.
    pub fn deliveries(&self, state: u32) -> impl Iterator<Item = Edge> {
        deliveries(self.search.graph(), state)
    }

    /// Returns the game.
    #[must_use]
    pub fn game(&self) -> &dyn Game {
        self.search.model().as_ref()
    }

    /// Returns the initial state for an input vector. Vectors that differ only in the input of a
    /// crashed process share a state.
    #[must_use]
    pub fn start(&self, inputs: u32) -> u32 {
        self.search.starts()[inputs as usize]
    }

    /// Returns the valency of a state. Clocks or failure detectors may become reliable at any time,
    /// because no process knows the stabilization time.
    #[must_use]
    pub fn valency(&self, state: u32) -> Valency {
        self.valencies.as_ref().map_or(Valency::Unknown, |valencies| valencies.of_state(state))
    }

    /// Returns the valencies of all states, over all behaviours of the clocks.
    #[must_use]
    pub fn valencies(&self) -> Option<&Valencies> {
        self.valencies.as_ref()
    }

    /// Returns the valency after a delivery, over all outcomes of the coin.
    #[must_use]
    pub fn valency_after(&self, candidate: &Move) -> Valency {
        let outcomes = candidate.edges.iter().map(|edge| self.valency(edge.to));
        outcomes
            .reduce(|all, next| if all == next { all } else { union(all, next) })
            .unwrap_or(Valency::Unknown)
    }

    /// Returns the values decided in a state, as a bit set.
    #[must_use]
    pub fn decided(&self, state: u32) -> u8 {
        self.search.graph().decided(state)
    }

    /// Returns the number of rounds that all processes have completed, not counting rounds that the
    /// graph has already subtracted.
    pub fn completed_rounds(&mut self, state: u32) -> u32 {
        let encoded = self.search.state(state);
        self.search.model_mut().completed_rounds(&encoded)
    }

    /// Returns the possible deliveries in a state, sorted by receiver and sender.
    pub fn moves(&mut self, state: u32) -> Vec<Move> {
        let encoded = self.search.state(state);
        let edges: Vec<Edge> = self.deliveries(state).collect();
        let to_move = |edges: &[Edge]| {
            let delivery = self.search.model_mut().delivery(&encoded, edges[0].action);
            Move { delivery, edges: edges.to_vec() }
        };
        let mut moves: Vec<Move> =
            edges.chunk_by(|_, next| next.by.is_outcome()).map(to_move).collect();
        machine::sort_by_key(&mut moves, |candidate| candidate.delivery.pair());
        // Of several messages to the dealer of the common coin, the earliest goes first.
        moves.dedup_by_key(|candidate| candidate.delivery.pair());
        moves
    }

    /// Returns the shortest schedule of deliveries from a bivalent state that stays bivalent and
    /// ends with a step of `process`.
    #[must_use]
    pub fn bivalent_move(&self, state: u32, process: u8) -> Option<Schedule> {
        let (valencies, graph) = (self.valencies.as_ref()?, self.search.graph());
        if !self.has_clocks() {
            return valencies.bivalent_move(graph, state, process);
        }
        // The adversary cannot make a clock reliable, so deliveries alone must keep both values.
        let clocks = self.clocks(state);
        let stays_bivalent =
            |to: u32| self.decidable[to as usize] == BOTH_VALUES && self.clocks(to) == clocks;
        graph.shortest_path_to_edge(state, stays_bivalent, |_, edge| {
            edge.by.acting_process() == Some(process) && stays_bivalent(edge.to)
        })
    }

    /// Returns the fewest deliveries that lead from a bivalent state to a state with `valency`, and
    /// that state. The search gives up after [`NEARBY_MAX`] states.
    #[must_use]
    pub fn nearest(&self, state: u32, valency: Valency) -> Option<(u32, u32)> {
        // Breadth-first search. Nothing leaves the queue, so it is also the set of visited states.
        let mut queue = vec![(0, state)];
        for index in 0..NEARBY_MAX {
            let (length, from) = *queue.get(index)?;
            for edge in self.deliveries(from) {
                let found = self.valency(edge.to);
                if found == valency {
                    return Some((length + 1, edge.to));
                }
                if found == Valency::Bivalent && queue.iter().all(|(_, seen)| *seen != edge.to) {
                    queue.push((length + 1, edge.to));
                }
            }
        }
        None
    }

    /// Returns true if the game has clocks or failure detectors that can become reliable.
    #[must_use]
    pub fn has_clocks(&self) -> bool {
        let initial_state = 0;
        self.clocks(initial_state) > 0
    }

    /// Returns the number of clocks or failure detectors that are not yet reliable.
    #[must_use]
    pub fn clocks(&self, state: u32) -> usize {
        let actions = self.search.graph().actions(state);
        actions.filter(|edge| edge.by.acting_process().is_none()).count()
    }

    /// Returns the state that results when all clocks become reliable.
    #[must_use]
    pub fn stabilized(&self, mut state: u32) -> u32 {
        let graph = self.search.graph();
        // The loop ends, because a reliable clock never becomes unreliable again.
        while let Some(edge) = graph.actions(state).find(|edge| edge.by.acting_process().is_none())
        {
            state = edge.to;
        }
        state
    }

    /// Returns true if any delivery tosses a coin.
    #[must_use]
    pub fn tosses_coins(&self) -> bool {
        let graph = self.search.graph();
        (0..graph.expanded()).any(|state| graph.actions(state).any(|edge| edge.by.is_outcome()))
    }

    /// Returns the adversary's score for a state: the probability of staying undecided against an
    /// omniscient adversary, or the time for which the run can stay undecided. Without coins and
    /// clocks, the score is 1 for an undecided state and otherwise 0.
    #[must_use]
    pub fn adversary_score(&self, state: u32) -> f64 {
        let default_score = f64::from(u8::from(self.decided(state) == 0));
        self.scores.get(state as usize).copied().unwrap_or(default_score)
    }

    /// Returns the deliveries that must precede `event` for the run to stay bivalent (Lemma 3).
    pub fn bivalent_extension(&mut self, state: u32, event: u32) -> Option<BivalentExtension> {
        self.valencies.as_ref()?.bivalent_extension(&mut self.search, state, event)
    }

    /// Returns the delivery that a step of a schedule performs.
    pub fn delivery(&mut self, from: u32, step: Step) -> Delivery {
        let encoded = self.search.state(from);
        self.search.model_mut().delivery(&encoded, step.action)
    }

    /// Returns the move in `state` that has this receiver and this sender.
    pub fn find(&mut self, state: u32, pair: Endpoints) -> Option<Move> {
        self.moves(state).into_iter().find(|candidate| candidate.delivery.pair() == pair)
    }
}

fn deliveries(graph: &Graph, state: u32) -> impl Iterator<Item = Edge> {
    graph.actions(state).filter(|edge| edge.by.acting_process().is_some())
}

/// Returns the number of deliveries for which each state can stay undecided, up to [`LOOKAHEAD`].
fn longest_undecided(graph: &Graph) -> Vec<f64> {
    let mut longest = vec![0.0; graph.states() as usize];
    for _ in 0..LOOKAHEAD {
        let after = |state: u32| {
            let edges = deliveries(graph, state);
            let longest_next = edges.map(|edge| longest[edge.to as usize]).reduce(f64::max);
            if graph.decided(state) != 0 {
                0.0
            } else {
                // A state without deliveries is blocked, and stays undecided forever.
                longest_next.map_or(f64::from(LOOKAHEAD), |longest_next| longest_next + 1.0)
            }
        };
        longest = (0..graph.states()).map(after).collect();
    }
    longest
}

/// Returns the values that deliveries alone can lead to from each state, as bit sets.
fn decidable_by_deliveries(graph: &Graph) -> Vec<u8> {
    let mut decidable: Vec<u8> =
        (0..graph.states()).map(|state| graph.decided(state) & BOTH_VALUES).collect();
    // Propagate the decisions backwards along the deliveries, up to a fixed point.
    let mut changed = true;
    while changed {
        changed = false;
        for state in (0..graph.expanded()).rev() {
            let before = decidable[state as usize];
            let after = deliveries(graph, state)
                .fold(before, |all, edge| all | decidable[edge.to as usize]);
            changed |= after != before;
            decidable[state as usize] = after;
        }
    }
    decidable
}

/// Returns the union of two different valencies.
fn union(a: Valency, b: Valency) -> Valency {
    match (a, b) {
        (Valency::Unknown, _) | (_, Valency::Unknown) => Valency::Unknown,
        (Valency::Undecidable, other) | (other, Valency::Undecidable) => other,
        _ => Valency::Bivalent,
    }
}

/// Returns each state's probability of being undecided after [`LOOKAHEAD`] adversarial deliveries.
fn undecided_probabilities(graph: &Graph) -> Vec<f64> {
    let mut undecided = graph.undecided(Scheduler::Adversary).expect("the graph is complete");
    (0..LOOKAHEAD).for_each(|_| undecided.advance());
    undecided.probabilities().to_vec()
}

#[cfg(test)]
mod tests;
