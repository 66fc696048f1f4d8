//! The real incidents in `content/incidents/`. Each is a story file with the table `[incident]`.

use crate::story::{self, Account, Story};
use po_files::content::{in_process_language, translate_source};
use std::sync::LazyLock;

/// The id and the text of each file in `content/incidents/`.
const FILES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/incidents.rs"));

static INCIDENTS: LazyLock<Vec<Incident>> = LazyLock::new(|| {
    let read = |&(id, text): &(&'static str, &str)| {
        in_process_language(|| Incident::parse(id, &translate_source(text)))
            .unwrap_or_else(|message| panic!("content/incidents/{id}.toml:{message}"))
    };
    let mut incidents: Vec<_> = FILES.iter().map(read).collect();
    incidents.sort_by_key(|incident| incident.account.date);
    incidents
});

/// A real event, with a simulation of its failure and a simulation of its fix.
#[derive(Debug)]
pub struct Incident {
    /// The name of the file, without its extension.
    pub id: &'static str,
    /// The facts and their sources.
    pub account: Account,
    /// The story of the failure.
    pub failure: Story,
    /// The story of the same faults with the fix applied.
    pub fix: Story,
}

impl Incident {
    /// Parses a file. An error is `LINE: MESSAGE`, with line 1 for a problem of the whole file.
    fn parse(id: &'static str, text: &str) -> Result<Self, String> {
        let (stories, account) = story::parse_with_account(text).map_err(|it| it.to_string())?;
        let account = account.ok_or("1: the table [incident] is missing")?;
        match <[Story; 2]>::try_from(stories) {
            Ok([failure, fix]) if failure.id == "failure" && fix.id == "fix" => {
                Ok(Self { id, account, failure, fix })
            }
            _ => Err("1: an incident has two stories, with the ids failure and fix".to_owned()),
        }
    }

    /// Returns the story of the failure and the story of the fix.
    #[must_use]
    pub fn stories(&self) -> [&Story; 2] {
        [&self.failure, &self.fix]
    }
}

/// Returns all incidents, from the oldest to the newest.
///
/// # Panics
/// A file is malformed. The tests rule that out.
#[must_use]
pub fn all() -> &'static [Incident] {
    &INCIDENTS
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_malformed_incident_is_rejected() {
        let (id, text) = FILES[0];
        let stories = &text[text.find("[[examples]]").expect("a story")..];
        for (text, message) in [
            (stories.to_owned(), "the table [incident] is missing"),
            (text.replace("id = \"fix\"", "id = \"cure\""), "with the ids failure and fix"),
            (text.replace("\nomitted =", "\nignored ="), "unknown field `ignored`"),
            (text.replace("\ndate = \"", "\ndate = \"in "), "is not a date"),
        ] {
            let error = Incident::parse(id, &text).expect_err(message);
            assert!(error.contains(message), "{error}");
        }
    }
}
