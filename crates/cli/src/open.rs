//! Opens links and reports their warnings on standard error.

use crate::text;
use anyhow::{Result, anyhow};
use diagrams::ENTRIES;
use figure::{Figure, image};
use lab::UnknownDiagram;
use params::Warning;

/// Opens a link. Invalid link values are reported on standard error.
///
/// # Errors
/// The link names no known diagram.
pub fn link(typed: &str) -> Result<(Box<dyn Figure>, Vec<Warning>)> {
    let (figure, issues) =
        lab::open::link(typed).map_err(|error| explained(&error, Some(&error)))?;
    issues.iter().for_each(note);
    Ok((figure, issues))
}

/// Converts an error, and adds a suggestion if its cause is an unknown diagram id.
pub fn explained(error: &dyn std::error::Error, none: Option<&UnknownDiagram>) -> anyhow::Error {
    let suggestion = match none {
        Some(UnknownDiagram::Unknown(id)) => {
            text::suggestion(id, ENTRIES.iter().map(|entry| entry.id))
        }
        _ => String::new(),
    };
    anyhow!("{error}{suggestion}")
}

/// Computes and checks the whole run. Warns if a limit ends it early, or if it differs from the
/// fingerprint in its link.
pub fn complete(figure: &mut dyn Figure) -> Vec<Warning> {
    let stopped = image::run_to_end(figure);
    let issues: Vec<Warning> =
        stopped.into_iter().chain(figure.replay_warning().cloned()).collect();
    issues.iter().for_each(note);
    issues
}

/// Prints a warning on standard error.
pub fn note(issue: &Warning) {
    text::say(&format!("note: {}\n", issue.message));
}
