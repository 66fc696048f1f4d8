//! The terms and the time format that the event log and the tooltips use for a run.

use super::claim::Witness;
use super::params::Params;
use super::protocol::Protocol;
use super::run::Run;
use diagram_kit::agreement::{DecisionTerm, Narrator};
use i18n::tr;
use machine::Time;
use scene::number;

/// Returns the narrator of a run.
pub fn narrator<'a>(params: &Params, run: &'a Run) -> Narrator<'a, Protocol> {
    Narrator {
        run,
        round_term: Witness::of(params).round_term(),
        decision_term: DecisionTerm::Decides,
        shows_values: true,
        format_time: ms,
    }
}

/// Joins a title and the sentences that follow it.
pub fn titled(title: &str, sentences: &str) -> String {
    tr!("{title}. {sentences}")
}

/// Formats a time in milliseconds.
pub fn ms(at: Time) -> String {
    format!("{} ms", number::decimal(at.as_us() as f64 / 1_000.0, 1))
}
