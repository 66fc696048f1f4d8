//! The probability that a run is still undecided, computed exactly and measured over many runs.
//!
//! *Stabilization* (`gst`, the global stabilization time) is the delivery from which clocks or
//! failure detectors are reliable. If the protocol has neither, the curves count rounds instead.

use super::params::{Params, Player};
use super::play;
use super::reachable::Reachable;
use super::state_graph::StateGraph;
use super::text;
use i18n::tr;
use machine::stable_hash;
use model_checker::valency::Scheduler;

/// The number of random runs that are measured.
pub const RUNS: usize = 400;
/// The number of rounds that the curves cover.
const ROUNDS: u32 = 8;
/// The length of a measured run. Eight rounds of two or three phases need no more deliveries.
const LENGTH: u64 = 200;
/// An upper bound on the deliveries from stabilization to a decision, for clocks and detectors.
const STABILIZED_MAX: u32 = 200;
/// The measurement of a run without a decision, which is later than any real decision.
const NEVER: u32 = u32::MAX;

/// The probability that a run is undecided after 0, 1, 2, ... rounds or deliveries.
#[derive(Clone, Debug, PartialEq)]
pub struct UndecidedCurves {
    /// The unit that indexes the curves.
    pub unit: CurveUnit,
    /// The exact probabilities under a random scheduler.
    pub random: Vec<f64>,
    /// The exact probabilities under an adversary that sees everything, including coin tosses, and
    /// only tries to delay the decision.
    pub adversary: Vec<f64>,
    /// For each random run, the round or delivery of its first decision, or [`NEVER`].
    measured: Vec<u32>,
}

/// The unit on the horizontal axis of the probability curves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CurveUnit {
    /// Rounds of the slowest process, counted from the start.
    Rounds,
    /// Deliveries since the clocks or failure detectors became reliable. The adversary's curve
    /// assumes that this happens in the configuration that suits the adversary best.
    SinceStabilization,
}

impl UndecidedCurves {
    /// Computes the exact curves for the run's inputs, without measuring any runs. Returns `None`
    /// if the protocol has no rounds.
    pub fn of(
        state_graph: &mut StateGraph,
        reachable: &Reachable,
        params: &Params,
    ) -> Option<Self> {
        let start = state_graph.start(params.inputs as u32);
        let (unit, (random, adversary)) = match params.stabilization_step() {
            _ if !params.has_rounds() => return None,
            None => (CurveUnit::Rounds, by_rounds(state_graph, start)?),
            Some(gst) => (
                CurveUnit::SinceStabilization,
                since_stabilization(state_graph, (reachable, start), gst)?,
            ),
        };
        Some(Self { unit, random, adversary, measured: Vec::new() })
    }

    /// Measures up to `runs` more runs on the real state machines. Returns true if more remain.
    pub fn measure(&mut self, state_graph: &mut StateGraph, params: &Params, runs: usize) -> bool {
        let from = self.measured.len();
        let gst = params.stabilization_step();
        for index in from..(from + runs).min(RUNS) {
            let seed = stable_hash(&(params.seed, index));
            let length = gst.map_or(LENGTH, |gst| u64::from(gst + STABILIZED_MAX));
            let params = Params { player: Player::Random, seed, length, ..params.clone() };
            let run = play::play(state_graph, &params, &[], &[]);
            let decided = run.decided_at(state_graph);
            self.measured.push(match (decided, gst) {
                (None, _) => NEVER,
                (Some(step), Some(gst)) => step.saturating_sub(gst),
                // The round that the slowest process was in just before the deciding delivery.
                (Some(step), None) => run.rounds(state_graph, step.saturating_sub(1)) + 1,
            });
        }
        self.measured.len() < RUNS
    }

    /// Returns the number of measured runs.
    #[must_use]
    pub fn runs(&self) -> usize {
        self.measured.len()
    }

    /// Returns the number of measured runs that were undecided after `after` rounds or deliveries.
    #[must_use]
    pub fn undecided(&self, after: usize) -> usize {
        self.measured.iter().filter(|decided_at| **decided_at as usize > after).count()
    }

    /// Returns the table row for `after` rounds or deliveries.
    #[must_use]
    pub fn row(&self, after: usize) -> Vec<String> {
        let label = match self.unit {
            CurveUnit::Rounds => {
                tr!("undecided after {count} round" | "undecided after {count} rounds" % after)
            }
            CurveUnit::SinceStabilization => {
                let deliveries = text::deliveries(after as u32);
                tr!("undecided {deliveries} after stabilization")
            }
        };
        vec![
            label,
            tr!("random order {share}", share = text::percent(self.random[after])),
            tr!("adversary {share}", share = text::percent(self.adversary[after])),
            tr!("measured {count} of {runs}", count = self.undecided(after), runs = self.runs()),
        ]
    }

    /// Returns the worst-case and the longest measured time to a decision, if every schedule
    /// decides.
    #[must_use]
    pub fn at_most(&self) -> Option<(usize, u32)> {
        let worst_case = self.adversary.iter().position(|probability| *probability == 0.0)?;
        Some((worst_case, self.measured.iter().copied().max().unwrap_or(0)))
    }
}

/// The exact curves for the random scheduler and for the adversary, in that order.
type ExactCurves = (Vec<f64>, Vec<f64>);

fn by_rounds(state_graph: &mut StateGraph, start: u32) -> Option<ExactCurves> {
    let completed_rounds: Vec<u32> = (0..state_graph.search().graph().states())
        .map(|state| state_graph.completed_rounds(state))
        .collect();
    let graph = state_graph.search().graph();
    let exact = |by| {
        graph.undecided_after_rounds((start, ROUNDS), by, |state| completed_rounds[state as usize])
    };
    Some((exact(Scheduler::Random)?, exact(Scheduler::Adversary)?))
}

/// Computes the curves from stabilization until every run has decided.
fn since_stabilization(
    state_graph: &StateGraph,
    (reachable, start): (&Reachable, u32),
    gst: u32,
) -> Option<ExactCurves> {
    let graph = state_graph.search().graph();
    // The adversary's curve is the maximum over all states in which stabilization could happen.
    // After n calls of `advance`, `undecided` has each state's probability for n more deliveries.
    let mut undecided = graph.undecided(Scheduler::Adversary)?;
    let is_before_stabilization =
        |state: &u32| state_graph.clocks(*state) == state_graph.clocks(start);
    let states = reachable.states.iter().copied().filter(is_before_stabilization);
    let stabilized_states: Vec<u32> = states.map(|state| state_graph.stabilized(state)).collect();
    let mut adversary = Vec::new();
    while adversary.last() != Some(&0.0) && adversary.len() <= STABILIZED_MAX as usize {
        let probabilities = undecided.probabilities();
        adversary.push(
            stabilized_states.iter().map(|end| probabilities[*end as usize]).fold(0.0, f64::max),
        );
        undecided.advance();
    }
    // The random curve follows `gst` random deliveries from the start, and stabilizes there.
    let mut distribution = StateDistribution::at(state_graph, start);
    (0..gst).for_each(|_| distribution.advance());
    distribution.stabilize();
    let mut random = vec![distribution.undecided()];
    while random.len() < adversary.len() {
        distribution.advance();
        random.push(distribution.undecided());
    }
    Some((random, adversary))
}

/// The probability of each state under a random scheduler.
struct StateDistribution<'a> {
    state_graph: &'a StateGraph,
    shares: Vec<f64>,
}

impl<'a> StateDistribution<'a> {
    fn at(state_graph: &'a StateGraph, start: u32) -> Self {
        let mut shares = vec![0.0; state_graph.search().graph().states() as usize];
        shares[start as usize] = 1.0;
        Self { state_graph, shares }
    }

    /// Advances the distribution by one delivery. All moves are equally likely, and so are the
    /// outcomes of a move's coin toss.
    fn advance(&mut self) {
        let mut next = vec![0.0; self.shares.len()];
        for (state, share) in self.shares.iter().enumerate().filter(|(_, share)| **share > 0.0) {
            let edges: Vec<_> = self.state_graph.deliveries(state as u32).collect();
            // An `is_outcome` edge is a further coin outcome of the move before it.
            let moves = edges.iter().filter(|edge| !edge.by.is_outcome()).count();
            if self.state_graph.decided(state as u32) != 0 || moves == 0 {
                next[state] += share; // A decided or blocked state is absorbing.
                continue;
            }
            for outcomes in edges.chunk_by(|_, next| next.by.is_outcome()) {
                let edge_share = share / (moves * outcomes.len()) as f64;
                outcomes.iter().for_each(|edge| next[edge.to as usize] += edge_share);
            }
        }
        self.shares = next;
    }

    /// Makes the clocks or failure detectors reliable in every state.
    fn stabilize(&mut self) {
        let shares = std::mem::take(&mut self.shares);
        self.shares = vec![0.0; shares.len()];
        for (state, share) in shares.into_iter().enumerate() {
            self.shares[self.state_graph.stabilized(state as u32) as usize] += share;
        }
    }

    fn undecided(&self) -> f64 {
        let undecided_share = |(state, share): (usize, &f64)| {
            if self.state_graph.decided(state as u32) == 0 { *share } else { 0.0 }
        };
        self.shares.iter().enumerate().map(undecided_share).sum()
    }
}
