//! The measure on the sliders, and the reasons why a slider changes the outcome of a run.

use super::claim::Witness;
use super::diagram::Triangle;
use super::params::Params;
use super::report::{AGREEMENT, ReportInput, TERMINATION, VALIDITY};
use crate::kit::outcomes::{self, RunOutcome};
use figure::curves::sampling::CompletedRun;
use figure::curves::{Measure, Plot, Remark, Sample, Series, Unit, occurred};
use figure::diagram::RunPlan;
use figure::run::Run as _;
use figure::{Cure, Explanation, VerdictStatus};
use machine::Time;
use scene::Token;
use scene::number::duration;

/// The length of a sampled run, in message delays.
const DELAYS: u64 = 60;

/// Returns the measure whose values [`sample`] gives.
pub fn measure(params: &Params) -> Measure {
    let witness = Witness::of(params);
    let share =
        |id, label, clause, colour| Series { id, label, clause, unit: Unit::PercentOfRuns, colour };
    let undecided = share("undecided", "undecided runs", "{} of runs stay undecided", Token::Gray);
    let (violating, [label, clause]) = match witness {
        Witness::AlwaysZero => (
            ["runs with an invalid decision", "{} of all runs decide an invalid value"],
            [
                "tested runs with an invalid decision",
                "{} of the tested runs decide an invalid value",
            ],
        ),
        _ => (
            ["runs that disagree", "{} of all runs disagree"],
            ["tested runs that disagree", "{} of the tested runs disagree"],
        ),
    };
    let conditions = match witness {
        Witness::AfterGst => "After 60 timely message delays",
        _ => "After 60 message delays",
    };
    let mut series = vec![undecided, share("unsafe", label, clause, Token::Red)];
    series.extend(outcomes::series(violating, ["decided runs", "{} decide correctly"]));
    let parts = [
        ("undecided", "undecided"),
        ("violating", "unsafe"),
        ("untested", "not tested"),
        ("safe", "decided"),
    ];
    let remarks = vec![Remark {
        series: "undecided",
        sliders: &["loss", "crashes"],
        text: "A fault can break the adversary's tie. FLP needs only one run that never ends.",
    }];
    Measure { remarks, ..Measure::new(conditions, series, vec![Plot::bands("outcomes", &parts)]) }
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

/// Explains an outcome that differs from the protocol's claim, and offers the setting that restores
/// it. The cause is message loss, too many crashes or too short a run.
pub fn explanation(report: &ReportInput<'_>) -> Option<Explanation> {
    let (params, witness) = (report.params, Witness::of(report.params));
    let verdicts = report.verdicts();
    let holds = |index: usize| verdicts[index].status == VerdictStatus::Holds;
    let is_decided = holds(TERMINATION);
    let is_conclusive = is_decided || verdicts[TERMINATION].status == VerdictStatus::Violated;
    let expected = witness.claim().expected_to_hold;
    if is_conclusive && [AGREEMENT, VALIDITY, TERMINATION].map(holds) == expected {
        return None;
    }
    // The adversary's endless run has no crash. Other examples have one, if crashes are allowed.
    let is_endless = !expected[TERMINATION];
    let expected_crashes = u64::from(params.crash && !is_endless);
    let fewer_crashes = ("crashes", expected_crashes.to_string());
    let (cause, label, setting) =
        if u64::from(params.loss) > 0 && params.crashes <= expected_crashes {
            (
                loss_cause(report, witness, is_decided),
                "Remove the message loss",
                ("loss", "0%".to_owned()),
            )
        } else if params.crashes > expected_crashes {
            let label =
                if expected_crashes == 0 { "Crash no process" } else { "Crash only one process" };
            (crash_cause(params, witness, is_decided)?, label, fewer_crashes)
        } else if !is_conclusive
            && params.length < sampled_length(params)
            && report.run.inputs().is_empty()
        {
            let cause = format!(
                "Each message takes about {}, so this run of {} ends before the outcome is known.",
                duration(params.latency.as_us()),
                duration(params.length.as_us()),
            );
            let length = format!("{}ms", sampled_length(params).as_us() / 1_000);
            (cause, "Lengthen the run", ("len", length))
        } else {
            return None;
        };
    Some(Explanation { cause, cure: Some(Cure { label, settings: vec![setting] }) })
}

fn loss_cause(report: &ReportInput<'_>, witness: Witness, is_decided: bool) -> String {
    let (params, record) = (report.params, &report.run.record().record);
    let is_endless = matches!(witness, Witness::Impossible | Witness::Undecided);
    let loss = Unit::Percent.format(params.loss.as_f64() * 100.0);
    if is_decided && is_endless {
        return format!(
            "With {loss} message loss, the adversary lacks a vote that it needs to prevent the \
             decision. FLP needs only one run that never ends."
        );
    }
    let without_decision = record.undecided(report.now).len() + record.down_at(report.now).len();
    if is_endless && without_decision < params.processes as usize {
        return "Message loss broke the adversary's tie, so some processes decided. The others \
                still wait, because a lost message is never resent."
            .to_owned();
    }
    let effect = match witness {
        Witness::AfterGst => "so Paxos has to retry its ballots",
        _ => "and this protocol never resends one",
    };
    format!(
        "The network loses {loss} of the messages, {effect}. FLP assumes that every message arrives."
    )
}

fn crash_cause(params: &Params, witness: Witness, is_decided: bool) -> Option<String> {
    let Params { crashes, processes, .. } = *params;
    Some(match witness {
        Witness::WaitAll => "Each process waits for every input, so a process that crashes before \
                             sending its input blocks all the others."
            .to_owned(),
        Witness::Impossible | Witness::Undecided if is_decided => {
            "After a crash, the others wait for each other and see the same votes, so this run \
             ends. FLP needs only one run that never ends."
                .to_owned()
        }
        _ if crashes > 1 => {
            format!(
                "{crashes} of {processes} processes crash, but this protocol tolerates only one crash."
            )
        }
        _ => return None,
    })
}
