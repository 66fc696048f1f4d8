//! Opens links and reports their warnings on standard error.

use crate::{terminal, text};
use anyhow::{Result, anyhow};
use catalogue::ENTRIES;
use figure::{Figure, image};
use lab::UnknownDiagram;
use params::Warning;

/// Opens a link. Invalid link values are reported on standard error.
///
/// # Errors
/// The link names no known diagram.
pub fn link(link: &str) -> Result<(Figure, Vec<Warning>)> {
    let (figure, warnings) =
        lab::open::link(link).map_err(|error| with_suggestion(&error, Some(&error)))?;
    warnings.iter().for_each(print_warning);
    Ok((figure, warnings))
}

/// Converts an error, and adds a suggestion if its cause is an unknown diagram id.
pub fn with_suggestion(
    error: &dyn std::error::Error,
    unknown: Option<&UnknownDiagram>,
) -> anyhow::Error {
    let suggestion = match unknown {
        Some(UnknownDiagram::Unknown(id)) => {
            text::suggestion(id, ENTRIES.iter().map(|entry| entry.id))
        }
        _ => String::new(),
    };
    anyhow!("{error}{suggestion}")
}

/// Computes and checks the whole run. Prints and returns the warnings that this reveals, such as an
/// intervention without effect.
pub fn complete(figure: &mut Figure) -> Vec<Warning> {
    complete_for_view(figure, None)
}

/// Like [`complete`], but computes the auxiliary runs only if `view` can show their results.
pub fn complete_for_view(figure: &mut Figure, view: Option<usize>) -> Vec<Warning> {
    let limit_warning = image::run_for_view(figure, view);
    let warnings: Vec<Warning> = limit_warning.into_iter().chain(figure.take_warnings()).collect();
    warnings.iter().for_each(print_warning);
    warnings
}

/// Prints the warnings of a run, for a command that does not need the auxiliary runs. The run is
/// computed until it ends, or until `is_interrupted` returns true.
pub fn check(figure: &mut Figure, is_interrupted: impl Fn() -> bool) {
    while !is_interrupted() && figure.work(image::SLICE) {}
    figure.take_warnings().iter().for_each(print_warning);
}

/// Prints a warning on standard error.
pub fn print_warning(warning: &Warning) {
    terminal::print_stderr(&format!("note: {}\n", warning.message));
}
