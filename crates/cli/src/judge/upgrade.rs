//! The warnings for a check that version 0.1.0 answered differently, although it was not wrong.

use super::Args;
use check::history::transactions::IsolationLevel::{Causal, CausalWithoutSessions};
use check::import::ModelName;
use histories::CheckedHistory;

const SET: &str = "\
this history was checked as an eventually consistent set, but version 0.1.0 checked it as a \
linearizable set. Add --model set for that answer, or --model g-set to keep this answer without \
the warning.";

const CAUSAL: &str = "\
the level causal includes the order of each process, and this history satisfies only the causal \
level of version 0.1.0, which did not. For that answer, use --isolation causal-without-sessions, \
or that key of models in JSON.";

/// Returns a warning if version 0.1.0 gave another exit status or verdict for the same arguments.
pub fn warning(args: &Args, model: ModelName, result: &CheckedHistory<'_>) -> Option<&'static str> {
    // The two models name their verdicts differently, so the output differs even if the exit status
    // is the same.
    if args.model == ModelName::Auto && model == ModelName::GSet && result.limit() != Some("empty")
    {
        return Some(SET);
    }
    let levels = &result.report.models;
    let status =
        |wanted| levels.iter().find(|(level, _)| *level == wanted).map(|(_, status)| *status);
    let is_reported = args.json || args.isolation == Some(Causal);
    let differs = status(CausalWithoutSessions) == Some(check::Status::Holds)
        && status(Causal) == Some(check::Status::Violated);
    (is_reported && differs && args.isolation != Some(CausalWithoutSessions)).then_some(CAUSAL)
}
