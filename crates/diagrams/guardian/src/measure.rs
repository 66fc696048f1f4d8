//! The measure on the sliders: the share of runs that violate the invariant, without and with the
//! mechanism. A run tests the mechanism only if it violates the invariant without it.
//!
//! Most mechanisms matter only if a fault hits the right replica at the right time, and the seed
//! decides which replica that is. The sampled runs therefore use the search's settings and its
//! fault injector, with the reader's network.

use super::params::{Guard, Params};
use super::seed_search::SeedSearch;
use super::{chain, nemesis};
use diagram_kit::outcomes::{self, RunOutcome};
use figure::curves::{Measure, Plot, Sample, Series, Unit, occurred};
use i18n::tr;
use machine::Time;
use scene::Color;
use sim::Input;

/// A sample has far fewer runs than the search, so its runs are longer by this factor.
const LENGTH_FACTOR: u64 = 4;

/// Returns the measure whose values [`sample`] gives.
pub fn measure(guard: Guard) -> Measure {
    let without = Series {
        id: "without",
        label: tr!(const "violating runs without the mechanism"),
        unit: Unit::PercentOfRuns,
        colour: Color::Red,
    };
    let with = Series {
        id: "with",
        label: tr!(const "tested runs that violate with the mechanism"),
        colour: Color::Blue,
        ..without
    };
    let bands = outcomes::series(
        tr!(const "violated despite the mechanism"),
        tr!(const "violated only without the mechanism"),
    );
    let parts = [
        ("violating", tr!(const "violated")),
        ("untested", tr!(const "not tested")),
        ("safe", tr!(const "prevented")),
    ];
    let series = [without, with].into_iter().chain(bands).collect();
    let measure = Measure::new(
        tr!(const "Under targeted faults"),
        series,
        vec![Plot::bands(tr!(const "outcomes"), &parts)],
    );
    Measure { injected_fault: injected_fault(guard), ..measure }
}

/// Returns the name of the fault with which the sampled runs attack a mechanism.
fn injected_fault(guard: Guard) -> Option<&'static str> {
    use nemesis::{Fault, Nemesis, Trigger};
    let Nemesis { trigger, fault, .. } = chain::of(guard).nemesis;
    Some(match (guard, trigger, fault) {
        (Guard::Masking | Guard::Pbft, Trigger::Never, _) => tr!(const "Byzantine replicas"),
        (Guard::CommitWait, Trigger::Never, _) => tr!(const "clock skew"),
        (_, Trigger::Never, _) => return None,
        (.., Fault::Crash | Fault::Outage) => tr!(const "scheduled crashes"),
        (.., Fault::Isolate | Fault::CutLink | Fault::Remove) => tr!(const "network partitions"),
    })
}

/// Replaces the scenario with that of the search, and keeps the settings of the visible sliders.
pub fn make_steady(params: &mut Params, inputs: &mut Vec<Input>) {
    let mut stress = SeedSearch::new(params.guard).stress;
    // Settings for a faster network than the default one are slowed down to suit that default.
    let slowdown =
        (Params::default().network.latency.as_us() / stress.network.latency.as_us()).max(1);
    (stress.election, stress.clients.timeout) =
        (stress.election * slowdown, stress.clients.timeout * slowdown);
    stress.clients.rate /= slowdown;
    // The search's own short timeout provokes elections, so it stays while the network is fast.
    let is_raised = params.network.election_timeout(params.election) > Params::default().election;
    if params.election.as_us() == params::AUTO && is_raised {
        stress.election = params.election;
    }
    (stress.network.latency, stress.network.loss) = (params.network.latency, params.network.loss);
    (stress.faults.crashes, stress.faults.down) = (params.faults.crashes, params.faults.down);
    if params.guard == Guard::Pbft {
        (stress.replicas, stress.byzantine_count, stress.quorum) =
            (params.replicas, params.byzantine_count, params.quorum);
    }
    stress.adaptive_forgery = params.adaptive_forgery;
    stress.joint_merge = params.joint_merge;
    stress.length = stress.length * slowdown * LENGTH_FACTOR;
    *params = stress;
    inputs.clear();
}

/// Attacks the store without and with the mechanism.
pub fn sample(params: &Params) -> Sample {
    let violates = |on| {
        let (_, violated_at) = nemesis::attack(&Params { on, ..params.clone() });
        violated_at.is_some()
    };
    let [without, with] = [false, true].map(violates);
    let outcome = RunOutcome::of(with, without);
    [occurred(without), outcome.if_tested(with)].into_iter().chain(outcome.values()).collect()
}

/// Adds the requests and the faults of the attack on the store that lacks the mechanism.
pub fn prepare_sampled_run(shown: &Params, params: &mut Params, inputs: &mut Vec<Input>) {
    let (attack, violation) = nemesis::attack(params);
    if let Some(at) = violation {
        // The figure shows the attack up to its success, and a little of what follows.
        params.length = params.length.min(Time::s(at.as_us() / 1_000_000 + 2));
    }
    *inputs = attack;
    inputs.retain(|input| input.at <= violation.unwrap_or(params.length));
    (params.on, params.seeds) = (shown.on, shown.seeds);
}
