//! Finds the outcome of a script in any of its runs.
//!
//! A script is an *experiment*: it sets up a situation, and then tests the store. The *outcome* is
//! the moment that shows the result of that test. It is defined by the events that precede it in
//! the opened run, so it can be found again under other settings.

use super::instance::Instance;
use super::stretch::{Stretched, end_of};
use crate::milestone::{Milestone, MilestoneId, MilestoneResult, find};
use crate::{Tone, VerdictStatus};
use machine::Time;

/// The time by which the playhead passes an event, so that the picture shows its effect.
const MARGIN: Time = Time::ms(10);

/// The outcome in the opened run, with the events that lead to it.
#[derive(Clone)]
pub struct Experiment {
    at: Time,
    /// The responses and the ends of pauses up to the outcome.
    milestones: Vec<Milestone>,
}

/// The results of a run at its outcome.
pub struct TestResult {
    /// The time of the outcome.
    pub at: Time,
    /// The experiment's milestones in this run, as far as the run has reached them.
    milestones: Vec<Option<Milestone>>,
    /// The id of the property that the main result reports as violated.
    pub violation: Option<&'static str>,
}

/// Returns the id of the property that the main result at `at` reports as violated.
fn violation(run: &dyn Instance, at: Time) -> Option<&'static str> {
    let headline = run.outcome(at).headline();
    headline.verdict.filter(|_| headline.tone == Tone::Violated)
}

/// Returns the time at which the property `id` is first violated in the whole run.
fn violation_time(run: &dyn Instance, id: &str) -> Option<Time> {
    let mut verdicts = run.account(end_of(run)).verdicts().into_iter();
    verdicts.find(|it| it.id == id && it.status == VerdictStatus::Violated)?.since
}

/// Returns the earliest time at which the opened run has made its point: after the violation that
/// its final result reports, or else after its last response.
fn earliest_outcome(run: &dyn Instance) -> Time {
    let end = end_of(run);
    let violated_at = run.outcome(end).headline().verdict.and_then(|id| violation_time(run, id));
    let responses = run.milestones(end).into_iter().filter(is_response);
    let decided = violated_at.or_else(|| responses.map(|it| it.at).max());
    decided.map_or(Time::ZERO, |at| end.min(at + MARGIN))
}

/// Returns the moment of the finding up to the time `at`, or else that of the whole run's finding.
pub fn resting_time(run: &dyn Instance, at: Time) -> Option<Time> {
    let end = end_of(run);
    let moment = |at| run.outcome(at).moment().map(|moment| moment.min(end));
    let mut time = moment(at).or_else(|| moment(end))?;
    // Another finding may take over while the picture completes this one.
    while let Some(later) = moment(time).filter(|later| *later > time) {
        time = later;
    }
    Some(time)
}

fn is_response(milestone: &Milestone) -> bool {
    matches!(milestone.id, MilestoneId::Response(..))
}

impl Experiment {
    /// Defines the outcome of the opened run as the reader's `chosen` time, unless the run makes its
    /// point only later.
    pub fn of(opened: &dyn Instance, chosen: Time) -> Self {
        let has_result = violation(opened, chosen).is_some();
        let at = if has_result { chosen } else { chosen.max(earliest_outcome(opened)) };
        let mut milestones = opened.milestones(at);
        milestones.retain(|it| is_response(it) || matches!(it.id, MilestoneId::Resume(_)));
        Self { at, milestones }
    }

    /// Returns the outcome in a completely computed run of the script `script`.
    pub fn outcome_in(&self, run: &dyn Instance, script: &Stretched) -> TestResult {
        let end = end_of(run);
        let reached = run.milestones(end);
        let milestones: Vec<_> =
            self.milestones.iter().map(|it| find(&reached, it.id).copied()).collect();
        let (last_step, mut at, before_next_step) = script.locate(self.at);
        for (original, reached_at) in self.times(&milestones, end) {
            let distance = self.at - original;
            at = at.max(reached_at + distance.min(MARGIN));
            if original >= last_step {
                at = at.max(before_next_step.min(reached_at + distance));
            }
        }
        let at = at.min(end);
        TestResult { at, milestones, violation: violation(run, at) }
    }

    /// Returns the original time of each milestone, with its time in a run that ends at `end`. A
    /// request that never ends counts as ending with the run.
    fn times(&self, reached: &[Option<Milestone>], end: Time) -> Vec<(Time, Time)> {
        let times = |(original, reached): (&Milestone, &Option<Milestone>)| {
            let at = reached.map(|it| it.at).or(is_response(original).then_some(end))?;
            Some((original.at, at))
        };
        self.milestones.iter().zip(reached).filter_map(times).collect()
    }
}

impl TestResult {
    /// Returns true if this outcome has the violation of the `intended` one, so that the narration
    /// still tells the point. Failed requests are no such point, because a fault can cause them too.
    pub fn keeps_point(&self, intended: &Self) -> bool {
        use MilestoneResult::{Refused, TimedOut};
        let mut results = intended.milestones.iter().flatten().map(|it| it.result);
        let has_failure = results.any(|result| matches!(result, Refused | TimedOut));
        self.violation.is_some() && self.violation == intended.violation && !has_failure
    }

    /// Compares this outcome of `run` with the `intended` one. Returns the time from which the two
    /// differ, if they do. If the intended violation merely comes later, the outcome moves there.
    pub fn compare(&mut self, run: &dyn Instance, intended: &Self) -> Option<Time> {
        let result = |milestone: &Option<Milestone>| milestone.map(|it| it.result);
        let pairs = self.milestones.iter().zip(&intended.milestones);
        let different = pairs.filter(|(own, intended)| result(own) != result(intended));
        let first_difference = different.map(|(own, _)| own.map_or(self.at, |it| it.at)).min();
        let missing = intended.violation.filter(|_| self.violation.is_none());
        let Some(id) = missing.filter(|_| first_difference.is_none()) else {
            return first_difference;
        };
        let Some(late) = violation_time(run, id) else { return Some(self.at) };
        self.at = self.at.max(end_of(run).min(late + MARGIN));
        self.violation = violation(run, self.at);
        None
    }
}
