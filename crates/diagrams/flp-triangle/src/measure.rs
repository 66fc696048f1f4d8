//! The measure on the sliders.

use super::claim::Witness;
use super::diagram::Triangle;
use super::params::Params;
use super::report::{AGREEMENT, ReportInput, TERMINATION, VALIDITY};
use diagram_kit::outcomes::{self, RunOutcome};
use figure::VerdictStatus;
use figure::curves::sampling::CompletedRun;
use figure::curves::{Measure, Plot, Remark, Sample, Series, Unit, occurred};
use figure::diagram::RunPlan;
use i18n::tr;
use machine::Time;
use scene::Color;

/// The length of a sampled run, in message delays.
const DELAYS: u64 = 60;

/// Returns the measure whose values [`sample`] gives.
pub fn measure(params: &Params) -> Measure {
    let witness = Witness::of(params);
    let share = |id, label, colour| Series { id, label, unit: Unit::PercentOfRuns, colour };
    let undecided = share("undecided", tr!(const "undecided runs"), Color::Gray);
    let (violating, tested) = match witness {
        Witness::AlwaysZero => (
            tr!(const "runs with an invalid decision"),
            tr!(const "tested runs with an invalid decision"),
        ),
        _ => (tr!(const "runs that disagree"), tr!(const "tested runs that disagree")),
    };
    let conditions = match witness {
        Witness::AfterGst => tr!(const "After 60 timely message delays"),
        _ if witness.is_manual() => tr!(const "With the same interventions at the same times"),
        _ => tr!(const "After 60 message delays"),
    };
    let mut series = vec![undecided, share("unsafe", tested, Color::Red)];
    series.extend(outcomes::series(violating, tr!(const "decided runs")));
    let parts = [
        ("undecided", tr!(const "undecided")),
        ("violating", tr!(const "unsafe")),
        ("untested", tr!(const "not tested")),
        ("safe", tr!(const "decided")),
    ];
    let mut remarks = vec![Remark {
        series: "undecided",
        sliders: &["loss", "crashes"],
        text: tr!(
            const "A fault can break the adversary's tie. FLP needs only one run that never ends."
        ),
    }];
    remarks.retain(|_| !witness.is_manual());
    Measure {
        remarks,
        ..Measure::new(conditions, series, vec![Plot::bands(tr!(const "outcomes"), &parts)])
    }
}

/// Returns the length that gives a protocol equally many steps at every latency.
pub fn sampled_length(params: &Params) -> Time {
    let unstable = if Witness::of(params) == Witness::AfterGst { params.gst } else { Time::ZERO };
    (unstable + params.latency * DELAYS).clamp(Time::ms(200), Time::s(60))
}

/// Computes a run, and classifies it by its verdicts. An unsafe run does not count as undecided.
/// If the protocol is known to be unsafe, a correct decision only means that it was not tested.
pub fn sample(plan: RunPlan<'_, Triangle>) -> Sample {
    let Some(completed) = CompletedRun::of(plan) else { return Sample::new() };
    let at = completed.at_end();
    let verdicts = ReportInput { params: at.params, run: at.run, now: at.now }.verdicts();
    let is_violated = |index: usize| verdicts[index].status == VerdictStatus::Violated;
    let is_unsafe = is_violated(AGREEMENT) || is_violated(VALIDITY);
    let is_decided = verdicts[TERMINATION].status == VerdictStatus::Holds;
    let expected = Witness::of(at.params).claim().expected_to_hold;
    let is_undecided = !is_unsafe && !is_decided;
    let is_tested = is_undecided || expected[AGREEMENT] && expected[VALIDITY];
    let outcome = RunOutcome::of(is_unsafe, is_tested);
    let bands = if is_undecided { [occurred(false); 3] } else { outcome.values() };
    [occurred(is_undecided), outcome.if_tested(is_unsafe)].into_iter().chain(bands).collect()
}
