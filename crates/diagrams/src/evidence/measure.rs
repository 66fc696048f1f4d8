//! The measure on the sliders: late actions, and the time in which nobody may act.

use super::diagram::Store;
use super::params::{Params, Validator};
use crate::kit::cluster::Run;
use crate::kit::cluster::sample::STEADY_TRAFFIC;
use check::analysis::evidence::Ledger;
use figure::curves::{Measure, Sample, Series, Unit, occurred, percent};
use figure::run::Run as _;
use machine::Time;
use scene::Token;

/// Returns the measure whose values [`sample`] gives.
pub fn measure(params: &Params) -> Measure {
    let late = Series {
        id: "late",
        label: "runs with a late action",
        clause: "{} of runs have a late action",
        unit: Unit::PercentOfRuns,
        colour: Token::Red,
    };
    let (label, clause) = match params.checks {
        Validator::Majority => ("time without a leader", "there is no leader {} of the time"),
        _ => ("time without a lease holder", "nobody holds the lease {} of the time"),
    };
    let vacant = Series { id: "vacant", label, clause, unit: Unit::Percent, colour: Token::Gray };
    Measure::new(STEADY_TRAFFIC, vec![vacant, late])
}

/// Computes a run to its end, and measures it.
pub fn sample(mut run: Run<Store>, length: Time) -> Sample {
    while run.work(u32::MAX) {}
    if run.hit_limit() {
        return Sample::new();
    }
    let ledger = run.record().record.evidence_at(length);
    let vacant = percent(vacant_time(&ledger, length).as_us(), length.as_us());
    vec![vacant, occurred(ledger.late_actions().next().is_some())]
}

/// Returns the time up to `end` in which no replica relied on evidence that was still valid.
pub fn vacant_time(ledger: &Ledger, end: Time) -> Time {
    // Reliances can overlap, so each adds only the part that earlier ones have not covered.
    let (mut held, mut covered_until) = (Time::ZERO, Time::ZERO);
    for reliance in &ledger.reliances {
        let valid_until = ledger.evidence[reliance.evidence].end_time().unwrap_or(end);
        let until = reliance.until.min(valid_until).min(end);
        held += until.saturating_sub(reliance.from.max(covered_until));
        covered_until = covered_until.max(until);
    }
    end.saturating_sub(held)
}
