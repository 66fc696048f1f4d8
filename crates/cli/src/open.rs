//! From a link to the run it means.

use crate::text;
use anyhow::{Result, anyhow};
use diagrams::ENTRIES;
use figure::{Figure, still};
use lab::NoDiagram;
use params::Issue;

/// Opens a link; what of it could not be taken as it stood is said on standard error.
///
/// # Errors
/// It names no diagram that there is.
pub fn link(typed: &str) -> Result<(Box<dyn Figure>, Vec<Issue>)> {
    let (figure, issues) =
        lab::open::link(typed).map_err(|error| explained(&error, Some(&error)))?;
    issues.iter().for_each(note);
    Ok((figure, issues))
}

/// An error, with what may have been meant if it is that there is no such diagram.
pub fn explained(error: &dyn std::error::Error, none: Option<&NoDiagram>) -> anyhow::Error {
    let meant = match none {
        Some(NoDiagram::Unknown(id)) => text::meant(id, ENTRIES.iter().map(|entry| entry.id)),
        _ => String::new(),
    };
    anyhow!("{error}{meant}")
}

/// Computes and checks the whole run. Warns if a limit ends it early, or if it differs from the
/// fingerprint in its link.
pub fn complete(figure: &mut dyn Figure) -> Vec<Issue> {
    let stopped = still::complete(figure);
    let issues: Vec<Issue> = stopped.into_iter().chain(figure.replay_warning().cloned()).collect();
    issues.iter().for_each(note);
    issues
}

/// Says what was changed.
pub fn note(issue: &Issue) {
    text::say(&format!("note: {}\n", issue.message));
}
