//! The result of a search or of a replayed link, for the page and the command.
//!
//! A reader writes a protocol (the *script*) for a challenge, and the *adversary* searches for a
//! run that violates one of the challenge's goals. Winning and losing are from the reader's view.

use crate::explanation;
use crate::replay::{Moment, Replay};
use crate::script::ScriptError;
use crate::world::Violation;
use challenges::{Challenge, Goal};
use i18n::tr;
use serde::Serialize;

/// The runs that a search has examined.
#[derive(Clone, Debug, Default)]
pub struct Coverage {
    /// The number of states that the model checker has expanded.
    pub states: u32,
    /// The number of seeded runs.
    pub runs: u32,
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
}

/// A run that breaks the script, or that leads to an error.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct RunReport {
    /// The reason why the run is lost.
    pub cause: String,
    /// The line that is responsible.
    pub line: u32,
    /// The step of the impossibility proof that the run has followed.
    pub proof: Option<&'static str>,
    /// The fragment, with its `#`, that replays the run on the page `try/`.
    pub link: String,
    /// The start, and the system after each step.
    pub moments: Vec<Moment>,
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
    /// The shortest run that was found for each violated goal.
    pub runs: Vec<RunReport>,
    /// The mistake in the script.
    pub error: Option<ScriptError>,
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
            GoalResult { id, label: id.label(), run }
        };
        let run = |replay: &Replay| RunReport {
            cause: replay.cause.clone(),
            line: replay.line,
            proof: explanation::proof_step(challenge.model(), &replay.violation),
            link: replay.link.to_string(),
            moments: replay.moments.clone(),
        };
        let report = Self {
            challenge: challenge.id.clone(),
            status,
            title,
            summary,
            goals: challenge.model().goals.iter().map(goal).collect(),
            runs: replays.iter().map(run).collect(),
            error: None,
            complete: coverage.complete,
            unfinished: coverage.unfinished,
            advice: coverage.advice,
            states: coverage.states,
            seeded_runs: coverage.runs,
        };
        match replays.first().map(|replay| &replay.violation) {
            Some(Violation::Error(error)) => report.with_error(error.clone()),
            _ => report,
        }
    }

    fn with_error(self, error: ScriptError) -> Self {
        let (title, summary) =
            (tr!("Error in line {line}", line = error.line), error.message.clone());
        Self { status: Status::Invalid, title, summary, error: Some(error), ..self }
    }
}

/// Returns the status, the title and the summary of a report.
fn outcome(
    challenge: &Challenge,
    counterexample: Option<&Replay>,
    coverage: &Coverage,
) -> (Status, String, String) {
    let states = tr!("{count} state" | "{count} states" % coverage.states);
    let runs = tr!("{count} random run" | "{count} random runs" % coverage.runs);
    if let Some(replay) = counterexample {
        let count = replay.steps.len();
        let title =
            tr!("The adversary wins in {count} step"
                | "The adversary wins in {count} steps" % count);
        return (
            Status::Lost,
            title,
            tr!("This is the shortest such run that it found in {states} and {runs}."),
        );
    }
    let reason = if coverage.has_stalled {
        tr!("Some fair runs never met the goal, and never repeated a state.").to_owned()
    } else if coverage.abandoned_runs > coverage.runs / 2 {
        tr!("Most runs have made the script exceed a limit before they could be checked.")
            .to_owned()
    } else if challenge.model().theorem().is_some() {
        tr!("The theorem says that such a run exists, but it may be too long for this search.")
            .to_owned()
    } else if !coverage.is_finished {
        tr!("The search ended before it had covered its bounds.").to_owned()
    } else {
        let summary = tr!(
            "No run breaks the protocol in {states} and {runs}. This is strong evidence, but not \
             a proof: a mistake that needs a rare order of events can escape the search."
        );
        return (Status::Won, tr!("You win").to_owned(), summary);
    };
    (
        Status::Unknown,
        tr!("Unknown: no run found within the budget").to_owned(),
        format!("{} {reason}", tr!("This is not a win.")),
    )
}
