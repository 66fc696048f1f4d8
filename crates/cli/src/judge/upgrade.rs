//! Warns users who upgrade from version 0.1.0 when the same arguments now check another property.

use super::Args;
use consistency::history::transactions::IsolationLevel::{Causal, CausalWithoutSessions};
use consistency::import::ModelName;
use history_report::CheckedHistory;

const SET_WARNING: &str = "\
this history was checked as an eventually consistent set, but version 0.1.0 checked it as a \
linearizable set. Add --model set for that answer, or --model g-set to keep this answer without \
the warning.";

const CAUSAL_WARNING: &str = "\
the level causal includes the order of each process, and this history satisfies only the causal \
level of version 0.1.0, which did not. For that answer, use --isolation causal-without-sessions, \
or that key of models in JSON.";

/// Returns a warning if version 0.1.0 gave another exit status or verdict for the same arguments.
pub fn warning(args: &Args, model: ModelName, result: &CheckedHistory<'_>) -> Option<&'static str> {
    // The models `set` and `g-set` name their verdicts differently, so the output differs even if
    // the exit status is the same.
    let inferred_g_set = args.model == ModelName::Auto && model == ModelName::GSet;
    if inferred_g_set && result.limit() != Some("empty") {
        return Some(SET_WARNING);
    }
    let levels = &result.report.models;
    let status =
        |wanted| levels.iter().find(|(level, _)| *level == wanted).map(|(_, status)| *status);
    let may_rely_on_causal = args.json || args.isolation == Some(Causal);
    let only_old_level_holds = status(CausalWithoutSessions) == Some(consistency::Status::Holds)
        && status(Causal) == Some(consistency::Status::Violated);
    let chose_old_level = args.isolation == Some(CausalWithoutSessions);
    (may_rely_on_causal && only_old_level_holds && !chose_old_level).then_some(CAUSAL_WARNING)
}
