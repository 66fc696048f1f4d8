//! Challenge files: those of the page `try/`, from `content/challenges/`, and a teacher's own.
//!
//! `keys` checks the keys of a file and the types of their values. `file` fills in the defaults,
//! and finds the line of each mistake that [`Challenge::mistakes`] reports.

mod file;
mod keys;

use crate::story::{self, Problem};
use challenge_format::Challenge;
use po_files::content::{in_process_language, translate_source};
use std::sync::LazyLock;
use toml::de::DeTable;

macro_rules! challenge {
    ($name:literal) => {
        ($name, include_str!(concat!("../../../../content/challenges/", $name)))
    };
}

/// The challenges, in the order of their tabs.
pub static CHALLENGES: LazyLock<[Challenge; 7]> = LazyLock::new(|| {
    [
        challenge!("cap.toml"),
        challenge!("flp.toml"),
        challenge!("register.toml"),
        challenge!("converge.toml"),
        challenge!("rounds.toml"),
        challenge!("consensus.toml"),
        challenge!("gossip.toml"),
    ]
    .map(|(name, text)| {
        match in_process_language(|| file::read(&translate_source(text), &[])) {
            Ok(challenge) => Challenge { is_built_in: true, ..challenge },
            Err(problems) => panic!("content/challenges/{name}: {problems:?}"),
        }
    })
});

/// Returns the built-in challenge with this id.
#[must_use]
pub fn built_in(id: &str) -> Option<&'static Challenge> {
    CHALLENGES.iter().find(|challenge| challenge.id == id)
}

/// Reads a challenge file. An unchanged copy of a built-in file gives that built-in challenge.
///
/// # Errors
/// Returns at least one problem, in the order of their lines.
pub fn parse(text: &str) -> Result<Challenge, Vec<Problem>> {
    file::read(text, &*CHALLENGES)
}

/// Returns the likely mistakes in the file that has given `challenge`, in the order of their lines.
/// `script_error` returns the reason why a script cannot run.
#[must_use]
pub fn warnings(
    text: &str,
    challenge: &Challenge,
    script_error: impl Fn(&str) -> Option<String>,
) -> Vec<Problem> {
    let text = text.trim_start_matches('\u{feff}');
    let Ok(table) = DeTable::parse(text) else { return Vec::new() };
    let mut warnings = story::warnings::control_characters(text);
    let starts = challenge.starts.iter().enumerate();
    let starts = starts.map(|(index, start)| (format!("starts.{index}.script"), &start.script));
    let solution = challenge.solution.iter().map(|script| ("solution".to_owned(), script));
    for (path, script) in starts.chain(solution) {
        let Some(error) = script_error(script) else { continue };
        let message = match script.trim().lines().collect::<Vec<_>>()[..] {
            [line] if line.ends_with(".rhai") => {
                "this is the name of a file; put the script's code here instead".to_owned()
            }
            _ => format!("this script has an error in its {error}"),
        };
        let line = story::line_at(text, file::offset(table.get_ref(), &path));
        warnings.push(Problem::warning(line, message));
    }
    warnings.sort_by_key(|warning| warning.line);
    warnings
}
