//! The measure on the sliders: the share of runs that violate the invariant, without and with the
//! mechanism.
//!
//! Most mechanisms matter only if a fault hits the right replica at the right time, and the seed
//! decides which replica that is. The sampled runs therefore use the search's settings and its fault
//! injector, with the reader's network.

use super::nemesis;
use super::params::{Guard, Params};
use super::seed_search::SeedSearch;
use figure::curves::{Measure, Sample, Series, Unit, occurred};
use scene::Token;
use sim::Input;

/// Returns the measure whose values [`sample`] gives.
pub fn measure() -> Measure {
    let without = Series {
        id: "without",
        label: "violating runs without the mechanism",
        clause: "{} violate the invariant without the mechanism",
        unit: Unit::PercentOfRuns,
        colour: Token::Red,
    };
    let with = Series {
        id: "with",
        label: "violating runs with the mechanism",
        clause: "{} with it",
        colour: Token::Blue,
        ..without
    };
    Measure { conditions: "Under targeted faults", series: vec![without, with], stacked: false }
}

/// Replaces the scenario with that of the search, and keeps the settings of the visible sliders.
pub fn make_steady(params: &mut Params, inputs: &mut Vec<Input>) {
    let mut harsh = SeedSearch::new(params.guard).harsh;
    (harsh.network.latency, harsh.network.loss) = (params.network.latency, params.network.loss);
    (harsh.faults.crashes, harsh.faults.down) = (params.faults.crashes, params.faults.down);
    if params.guard == Guard::Pbft {
        (harsh.replicas, harsh.liars, harsh.quorum) =
            (params.replicas, params.liars, params.quorum);
    }
    *params = harsh;
    inputs.clear();
}

/// Attacks the store without and with the mechanism.
pub fn sample(params: &Params) -> Sample {
    let violates = |on| nemesis::attack(&Params { on, ..params.clone() }).1.is_some();
    [false, true].map(|on| occurred(violates(on))).to_vec()
}

/// Adds the requests and the faults of the attack on the store that lacks the mechanism.
pub fn prepare_sampled_run(shown: &Params, params: &mut Params, inputs: &mut Vec<Input>) {
    (*inputs, _) = nemesis::attack(params);
    inputs.retain(|input| input.at <= params.length);
    (params.on, params.seeds) = (shown.on, shown.seeds);
}
