//! The result of a search or of a replayed link, for the page and the command.
//!
//! A reader writes a protocol (the *script*) for a challenge, and the *adversary* searches for a
//! run that violates one of the challenge's goals. Winning and losing are from the reader's view.

use crate::moves::Move;
use crate::recording::Moment;
use crate::replay::{Outcome, Replay};
use crate::script::{ScriptError, warnings};
use crate::step::Step;
use crate::world::Violation;
use challenge_format::{Challenge, Goal};
use i18n::tr;
use serde::Serialize;

/// The runs that a search has examined.
#[derive(Clone, Debug, Default)]
pub struct Coverage {
    /// The number of states that the model checker has expanded.
    pub states: u32,
    /// The number of independent seeded runs.
    pub runs: u32,
    /// The number of runs of the guided search.
    pub guided_runs: u32,
    /// The sentence that sums up `complete`.
    pub reach: String,
    /// The bounds within which every run has been examined.
    pub complete: Vec<String>,
    /// The bounds whose search the model checker has given up.
    pub unfinished: Vec<String>,
    /// The habits of the script that have enlarged the first of those searches.
    pub advice: Vec<String>,
    /// True if some fair run has neither met the goals nor repeated a state.
    pub has_stalled: bool,
    /// The number of runs without a verdict, in which the adversary's delays have made the script
    /// exceed a limit.
    pub abandoned_runs: u32,
    /// True if the whole budget is used, and the model checker has covered its smallest bounds.
    pub is_finished: bool,
}

/// The outcome for the reader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "ChallengeStatus"))]
pub enum Status {
    /// The whole search has finished, and no run breaks the script.
    Won,
    /// A run breaks the script.
    Lost,
    /// The search has found no such run, but it could not finish.
    Unknown,
    /// The script has a mistake, or exceeds a limit.
    Invalid,
}

/// One goal of the challenge.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct GoalResult {
    /// The goal.
    pub id: Goal,
    /// Its name.
    pub label: &'static str,
    /// The index of the run that violates it, if one was found.
    pub run: Option<usize>,
    /// False if no search has tested the goal, as in a replayed link.
    pub is_searched: bool,
}

/// The way in which a run ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum RunKind {
    /// The run violates a goal.
    Violation,
    /// The run leads to an error of the script.
    Error,
    /// The run makes no progress. It is evidence of a livelock, and not a proof.
    Stall,
    /// The run has broken nothing so far.
    Played,
}

/// A run of the script.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct RunReport {
    /// The way in which the run ends.
    pub kind: RunKind,
    /// The reason why the run is lost, or the state that it has reached.
    pub cause: String,
    /// The line that is responsible, or 0 if the run violates nothing.
    pub line: u32,
    /// If two nodes disagree, the step after which the other value could be decided.
    pub turning_point: Option<usize>,
    /// The step of the impossibility proof that the run has followed.
    pub proof: Option<&'static str>,
    /// The fragment, with its `#`, that replays the run on the page `try/`.
    pub link: String,
    /// The start, and the system after each step.
    pub moments: Vec<Moment>,
    /// The steps, as the link writes them.
    pub steps: Vec<String>,
    /// The number of the first step of the repeating part, counted from 1.
    pub repeats_from: Option<usize>,
    /// The legal steps after the last one. There are none after a violation or an error.
    pub moves: Vec<Move>,
}

impl RunReport {
    fn of(replay: &Replay) -> Self {
        Self {
            kind: match replay.outcome {
                Outcome::Violated(Violation::Error(_)) => RunKind::Error,
                Outcome::Violated(_) => RunKind::Violation,
                Outcome::Stalled { .. } => RunKind::Stall,
                Outcome::Played => RunKind::Played,
            },
            cause: replay.cause.clone(),
            line: replay.line,
            turning_point: replay.turning_point,
            proof: replay.proof,
            link: replay.link.to_string(),
            moments: replay.moments.clone(),
            steps: replay.recording.run.steps.iter().map(Step::to_string).collect(),
            repeats_from: replay.repeats_from(),
            moves: replay.moves.clone(),
        }
    }
}

/// The result of an attempt at a challenge.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "ChallengeReport"))]
pub struct Report {
    /// The challenge.
    pub challenge: String,
    /// The outcome.
    pub status: Status,
    /// The outcome in a few words.
    pub title: String,
    /// The meaning of the outcome.
    pub summary: String,
    /// The goals.
    pub goals: Vec<GoalResult>,
    /// The shortest run that was found for each violated goal, or else a stalled run.
    pub runs: Vec<RunReport>,
    /// The mistake in the script.
    pub error: Option<ScriptError>,
    /// The parts of the script that are legal, but probably mistakes.
    pub warnings: Vec<ScriptError>,
    /// The bounds within which every run was examined.
    pub complete: Vec<String>,
    /// The bounds whose search the model checker has given up.
    pub unfinished: Vec<String>,
    /// The habits of the script that enlarge the search.
    pub advice: Vec<String>,
    /// The number of states that the model checker has searched.
    pub states: u32,
    /// The number of seeded runs.
    pub seeded_runs: u32,
}

impl Report {
    /// Returns the result for a script that does not compile.
    #[must_use]
    pub fn of_error(challenge: &Challenge, error: ScriptError) -> Self {
        Self::of_search(challenge, &[], Coverage::default()).with_error(error)
    }

    /// Returns the result for the run of a link.
    #[must_use]
    pub fn of_replay(replay: &Replay) -> Self {
        let replays = std::slice::from_ref(replay);
        let mut report = Self::of_search(&replay.link.challenge, replays, Coverage::default());
        report.goals.iter_mut().for_each(|goal| goal.is_searched = false);
        if report.status == Status::Lost {
            tr!("The run in this link was replayed and checked.").clone_into(&mut report.summary);
        }
        report
    }

    /// Returns the result for the replays of a search's counterexamples. A run that ends in an
    /// error of the script must come first.
    pub(crate) fn of_search(challenge: &Challenge, replays: &[Replay], coverage: Coverage) -> Self {
        let (status, title, summary) = outcome(challenge, replays.first(), &coverage);
        let goal = |id: Goal| {
            let run = replays.iter().position(|replay| replay.goal() == Some(id));
            GoalResult { id, label: id.label(), run, is_searched: true }
        };
        let report = Self {
            challenge: challenge.id.clone(),
            status,
            title,
            summary,
            goals: challenge.model().goals.iter().map(goal).collect(),
            runs: replays.iter().map(RunReport::of).collect(),
            error: None,
            warnings: Vec::new(),
            complete: coverage.complete,
            unfinished: coverage.unfinished,
            advice: coverage.advice,
            states: coverage.states,
            seeded_runs: coverage.runs + coverage.guided_runs,
        };
        let Some(replay) = replays.first() else { return report };
        let report = report.with_warnings(challenge, &replay.link.script);
        match replay.violation() {
            Some(Violation::Error(error)) => report.with_error(error.clone()),
            _ => report,
        }
    }

    /// Adds the warnings about the script. A report with a run has them already.
    #[must_use]
    pub fn with_warnings(self, challenge: &Challenge, source: &str) -> Self {
        Self { warnings: warnings(source, challenge.model()), ..self }
    }

    fn with_error(mut self, error: ScriptError) -> Self {
        // An error ends the search.
        self.goals.iter_mut().for_each(|goal| goal.is_searched = false);
        let (title, summary) =
            (tr!("Error in line {line}", line = error.line), error.message.clone());
        Self { status: Status::Invalid, title, summary, error: Some(error), ..self }
    }
}

/// Returns the status, the title and the summary of a report.
fn outcome(
    challenge: &Challenge,
    replay: Option<&Replay>,
    coverage: &Coverage,
) -> (Status, String, String) {
    let states = tr!("{count} state" | "{count} states" % coverage.states);
    let sampled = coverage.runs + coverage.guided_runs;
    let runs = tr!("{count} random run" | "{count} random runs" % sampled);
    if let Some(replay) = replay {
        let count = replay.recording.end();
        return match &replay.outcome {
            Outcome::Violated(_) => (
                Status::Lost,
                tr!("The adversary wins in {count} step"
                    | "The adversary wins in {count} steps" % count),
                tr!("This is the shortest such run that it found in {states} and {runs}."),
            ),
            Outcome::Stalled { evidence, .. } => (
                Status::Unknown,
                tr!("Unknown: a run stalls, which is evidence but not a proof").to_owned(),
                stall_summary(count, evidence.repetitions),
            ),
            Outcome::Played => (
                Status::Unknown,
                tr!("No violation after {count} step" | "No violation after {count} steps" % count),
                tr!("This is not a win: one run says nothing about the other runs.").to_owned(),
            ),
        };
    }
    let reason = if coverage.has_stalled {
        tr!("Some fair runs had not met a goal when the search stopped following them.")
    } else if coverage.abandoned_runs > coverage.runs / 2 {
        tr!("In most runs, the adversary's delays made the script exceed a limit.")
    } else if challenge.model().theorem().is_some() {
        tr!("The theorem says that such a run exists, but it may be too long for this search.")
    } else if !coverage.is_finished {
        tr!("The search ended before it had covered its bounds.")
    } else {
        let sample = tr!("Beyond that, the adversary tried {count} sample run."
            | "Beyond that, the adversary tried {count} sample runs." % sampled);
        let finding = tr!("No run broke the protocol, which is evidence but not a proof.");
        let summary = [finding, &coverage.reach, &sample].join(" ");
        return (Status::Won, tr!("You win").to_owned(), summary);
    };
    (
        Status::Unknown,
        tr!("Unknown: no run found within the budget").to_owned(),
        format!("{} {reason}", tr!("This is not a win.")),
    )
}

fn stall_summary(steps: usize, repetitions: usize) -> String {
    let finding = match repetitions {
        0 => tr!(
            "A goal is still not met in step {steps}, and no repeating part was found. That is \
             weak evidence of a livelock, and not a proof: the search cannot rule out later \
             progress."
        ),
        _ => tr!(
            "The adversary repeated the last part of this run another {repetitions} times, and a \
             goal was still not met. That is evidence of a livelock, but not a proof: the search \
             cannot rule out later progress."
        ),
    };
    format!("{} {finding}", tr!("This is not a win."))
}
