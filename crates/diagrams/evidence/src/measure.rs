//! The measure on the sliders: late actions, and the time in which nobody may act.

use super::diagram::Evidence;
use super::params::{HolderClock, Params, Validator};
use consistency::analysis::evidence::Ledger;
use diagram_kit::outcomes::{self, RunOutcome};
use figure::curves::{Measure, Plot, Remark, Sample, Series, Unit, percent};
use figure::run::Run as _;
use i18n::tr;
use machine::{Ratio, Time};
use scene::Color;
use sim::Input;
use store_kit::cluster::ClusterDiagram as _;
use store_kit::cluster::sample::STEADY_TRAFFIC;

/// The reason why runs with fencing can still have a late action.
const BEFORE_NEW_TOKEN: &str =
    tr!(const "Fencing admits a late action until the new holder's token reaches the storage.");

/// Returns the measure whose values [`sample`] gives.
pub fn measure(params: &Params) -> Measure {
    let late = Series {
        id: "late",
        label: tr!(const "tested runs with a late action"),
        unit: Unit::PercentOfRuns,
        colour: Color::Red,
    };
    let label = match params.checks {
        Validator::Majority => {
            tr!(const "time without a leader")
        }
        Validator::Holder | Validator::Storage | Validator::Leader => {
            tr!(const "time without a lease holder")
        }
    };
    let vacant = Series { id: "vacant", label, unit: Unit::Percent, colour: Color::Gray };
    let bands =
        outcomes::series(tr!(const "runs with a late action"), tr!(const "runs that prevent it"));
    let (untested, note) = match params.checks {
        Validator::Majority => {
            let note =
                tr!(const "An old leader is one that has been replaced without noticing it.");
            (tr!(const "no old leader"), note)
        }
        Validator::Leader => (
            tr!(const "no late attempt"),
            tr!(const "These runs add steady reads. An old leader that receives one can answer it \
                       late."),
        ),
        Validator::Storage => (tr!(const "no late attempt"), BEFORE_NEW_TOKEN),
        Validator::Holder => (
            tr!(const "no late attempt"),
            tr!(const "In a late attempt, a holder acts after its lease has expired."),
        ),
    };
    let parts = [
        ("violating", tr!(const "late action")),
        ("untested", untested),
        ("safe", tr!(const "prevented")),
    ];
    let plots = vec![
        Plot::bands(tr!(const "outcomes"), &parts).note(note),
        Plot::lines(label, &[("vacant", label)]),
    ];
    let mut remarks = vec![Remark {
        series: "violating",
        sliders: &["lat", "loss", "crash"],
        text: tr!(const "Faults are no cure. They only keep a former holder from trying to act."),
    }];
    if params.checks == Validator::Storage {
        let sliders = &["pause", "lease", "lat"];
        remarks.insert(0, Remark { series: "violating", sliders, text: BEFORE_NEW_TOKEN });
    }
    let series = [vacant, late].into_iter().chain(bands).collect();
    let workload = tr!(const "Other runs with steady traffic");
    Measure { workload, remarks, ..Measure::new(STEADY_TRAFFIC, series, plots) }
}

/// Computes a run to its end, and measures it.
pub fn sample(params: &Params, inputs: &[Input], events: u64) -> Sample {
    let length = params.length;
    let ledger_of = |params: &Params| {
        let mut run = Evidence::build_run(params, inputs.to_vec(), events);
        while run.work(u32::MAX) {}
        (!run.hit_limit()).then(|| run.record().record.evidence_at(length))
    };
    let has_late_action = |ledger: &Ledger| ledger.late_actions().next().is_some();
    let Some(ledger) = ledger_of(params) else { return Sample::new() };
    let is_late = has_late_action(&ledger);
    let is_tested = if params.checks == Validator::Majority {
        let (_, after_end) = ledger.reliance_time(None, length);
        after_end > Time::ZERO
    } else {
        let control = Some(undefended(params)).filter(|control| !is_late && control != params);
        !ledger.refused.is_empty()
            || control
                .and_then(|control| ledger_of(&control))
                .is_some_and(|it| has_late_action(&it))
    };
    let outcome = RunOutcome::of(is_late, is_tested);
    let vacant = percent(vacant_time(&ledger, length).as_us(), length.as_us());
    [vacant, outcome.if_tested(is_late)].into_iter().chain(outcome.values()).collect()
}

/// Returns the settings of a control run, in which a threat does lead to a late action.
fn undefended(params: &Params) -> Params {
    Params {
        checks: if params.is_raft() { params.checks } else { Validator::Holder },
        // With a write buffer, the threat is the buffered write, against which no clock helps.
        clock: if params.buffer > Time::ZERO { params.clock } else { HolderClock::Ticks },
        assumed: if params.drift > Ratio::ZERO { Ratio::ZERO } else { params.assumed },
        ..params.clone()
    }
}

/// Returns the time up to `end` in which no replica relied on evidence that was still valid.
fn vacant_time(ledger: &Ledger, end: Time) -> Time {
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
