//! Compiles a *scenario*, which says in one sentence per line what clients, servers and the network
//! do, to an ordinary link.
//!
//! [`parse()`] turns the text into [statements](Statement). [`compile`] then performs them in one
//! simulated run, which supplies the times and the message numbers. A link can
//! [carry its text](with_text), which a figure has [performed again](performer) after each change.
//!
//! A text can have two *readings*. In the *apparent* one, names that look the same are one name, and
//! the first line means what was typed. In the *literal* one, every code point counts. The literal
//! reading applies only if it fares better, so that the texts of release 0.6.0 keep passing.
//!
//! This crate does no I/O and never decides from a diagram's wording. It runs only the diagrams that
//! its caller passes, so that a WebAssembly module can have the compiler and a single diagram.

mod cast;
mod characters;
mod claims;
mod compiled;
mod deviation;
mod directory;
mod error;
mod forms;
mod normalization;
mod parse;
mod performance;
mod protocol;
mod repetition;
mod resolve;
mod roles;
mod settings;
mod statement;
mod stores;
mod vocabulary;
mod warning;

pub use compiled::{Compiled, CompiledLine, ExpectationResult};
pub use error::ScenarioError;
pub use figure::stepper::{MessageClass, Protocol, Reply};
pub use forms::{FORMS, Form};
#[cfg(target_arch = "wasm32")]
pub use normalization::{Normalizer, set_normalizer};
pub use parse::{BYTES_MAX, STATEMENTS_MAX, diagram, is_statement, parse};
pub use performance::{Decision, Operation, Performance};
pub use repetition::performer;
pub use roles::{Role, Roles};
pub use statement::{Action, Claim, Event, Line, Messages, Request, Scenario, Statement};
pub use stores::{DIAGRAMS, Entries};
pub use vocabulary::{FormHelp, Vocabulary, vocabulary};
pub use warning::ScenarioWarning;

use resolve::{Extent, Losses};
use settings::Settings;
use warning::Reading;

/// Compiles a scenario. A false expectation still gives a link: see [`Compiled::unmet`].
///
/// # Errors
/// Fails at the first line that is invalid, or that cannot happen in the run.
pub fn compile(text: &str, entries: Entries<'_>) -> Result<Compiled, ScenarioError> {
    perform(text, entries).map(|performance| performance.compiled)
}

/// Compiles a scenario, and also returns the history of its run.
///
/// # Errors
/// Fails like [`compile`].
pub fn perform(text: &str, entries: Entries<'_>) -> Result<Performance, ScenarioError> {
    read_and_perform(text, entries).map(|(_, performance)| performance)
}

/// Returns a compiled link that also carries its text, without blank lines and comment lines. Returns
/// `None` if that link would be too long.
#[must_use]
pub fn with_text(link: &str, text: &str) -> Option<String> {
    let scenario = Some(params::ScenarioText::new(parse::without_comment_lines(text)));
    let query = params::Link { scenario, ..params::Link::default() }.query();
    // The link is not parsed, because that would drop the keys that only a page reads.
    let (_, pair) = query.split_once('&')?;
    Some(format!("{}&{pair}", link.trim_end_matches('&'))).filter(|it| it.len() <= params::LENGTH)
}

/// Like [`with_text`], and adds the key `fp`, whose checksum shows a later edit of the link.
#[must_use]
pub fn permalink(link: &str, text: &str, entries: Entries<'_>) -> Option<String> {
    let address = with_text(link, text)?;
    let (link, _) = params::Link::parse(&address);
    let mut figure = stores::entry(&link, entries)?.open(&link);
    while figure.work(figure::image::SLICE) {}
    let query = params::Link { fingerprint: figure.permalink(false).fingerprint, ..link }.query();
    let (_, pair) = query.rsplit_once('&')?;
    Some(format!("{address}&{pair}")).filter(|it| it.len() <= params::LENGTH)
}

/// Makes this program perform the scenario of each [edited](params::Link::is_edited) link that it opens.
pub fn perform_edited_links() {
    figure::performer::COMPILER.get_or_init(|| performer);
}

/// Returns a text that an earlier release has stored, with `v=1` in its first line unless that line
/// has a version. The text then runs as it did in that release.
#[must_use]
pub fn stored_text(text: &str) -> String {
    params::ScenarioText::stored(text)
}

/// Performs a text in the reading that fares best, and returns that reading too.
fn read_and_perform(
    text: &str,
    entries: Entries<'_>,
) -> Result<(Scenario, Performance), ScenarioError> {
    let mut ambiguities = Vec::new();
    let parsed = parse::apparent(text, entries, &mut ambiguities);
    let mut reading = Reading::Apparent;
    let mut outcome = match &parsed {
        Ok((scenario, None)) => perform_parsed(scenario, entries),
        // The link comes first, because it decides which statements make sense.
        Ok((scenario, Some(error))) => Settings::check(scenario, entries).and(Err(error.clone())),
        Err(error) => Err(error.clone()),
    };
    let grade = |outcome: &Result<(_, Performance), _>| {
        outcome.as_ref().ok().map(|(_, it)| it.compiled.unmet().next().is_none())
    };
    if grade(&outcome) != Some(true)
        && let Some(literal) = parse::literal(text)
        && !parsed.is_ok_and(|(apparent, _)| apparent == literal)
    {
        let other = perform_parsed(&literal, entries);
        if grade(&other) > grade(&outcome) {
            (outcome, reading) = (other, Reading::Literal);
        }
    }
    let mut warnings = warning::warnings(ambiguities, reading);
    machine::sort_by_key(&mut warnings, |warning| warning.line);
    match &mut outcome {
        Ok((_, performance)) => {
            let all = &mut performance.compiled.warnings;
            all.splice(..0, warnings);
            machine::sort_by_key(all, |warning| warning.line);
        }
        Err(error) => error.warnings = warnings,
    }
    outcome
}

fn perform_parsed(
    scenario: &Scenario,
    entries: Entries<'_>,
) -> Result<(Scenario, Performance), ScenarioError> {
    let performance = resolve::resolve(scenario, entries, Extent::AsWritten, Losses::AsWritten);
    let performance = performance.map_err(|error| {
        let line = scenario.statements.iter().find(|line| line.number == error.line);
        error.with_comment(line.map_or("", |line| &line.comment))
    })?;
    Ok((scenario.clone(), performance))
}
