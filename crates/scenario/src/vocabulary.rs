//! The words that an editor completes and colours.

use crate::forms::{self, FORMS};
use crate::parse;
use crate::roles::Role;
use crate::statement::{Line, Request};
use crate::stores::{self, DIAGRAMS, Entries};
use machine::NodeId;
use params::Link;
use serde::Serialize;

/// The fixed words of scenarios, and the names in one text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Vocabulary {
    /// The forms of the statements.
    pub forms: Vec<FormHelp>,
    /// The words that identify statements, such as `writes`.
    pub keywords: Vec<String>,
    /// The other fixed words, such as `at` and `updates`.
    pub words: Vec<String>,
    /// The ids of the diagrams that take scenarios.
    pub diagrams: Vec<String>,
    /// The letters of the link's servers.
    pub servers: Vec<String>,
    /// The phrases that can replace a server's letter, such as `the leader`.
    pub roles: Vec<String>,
    /// The text's clients.
    pub clients: Vec<String>,
    /// The text's keys.
    pub keys: Vec<String>,
    /// The text's written values.
    pub values: Vec<String>,
}

/// A statement's form with its translated description.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct FormHelp {
    /// The syntax, with placeholders in capitals and optional parts in brackets.
    pub syntax: &'static str,
    /// A valid line.
    pub example: &'static str,
    /// The description.
    pub help: &'static str,
}

/// Returns the vocabulary of a text that may be unfinished. Invalid lines are skipped.
#[must_use]
pub fn vocabulary(text: &str, entries: Entries<'_>) -> Vocabulary {
    let (link, lines) = parse::unfinished(text, entries);
    let servers = server_count(&link, entries).unwrap_or(0);
    let names = |name_in: fn(&Request) -> Option<&str>| {
        let mut names = Vec::new();
        for name in lines.iter().filter_map(Line::request).filter_map(name_in).map(parse::spelled) {
            if !names.contains(&name) {
                names.push(name);
            }
        }
        names
    };
    let owned = |words: &[&str]| words.iter().map(|it| (*it).to_owned()).collect();
    let help = FORMS.map(|it| FormHelp { syntax: it.syntax, example: it.example, help: it.help() });
    Vocabulary {
        forms: help.into(),
        keywords: owned(&forms::keywords()),
        words: owned(&forms::words()),
        diagrams: owned(&DIAGRAMS),
        servers: (0..servers).map(|index| NodeId(index).to_string()).collect(),
        roles: owned(&Role::ALL.map(Role::phrase)),
        clients: names(|it| Some(&it.client)),
        keys: names(|it| it.key.as_deref()),
        values: names(|it| it.value.as_deref()),
    }
}

fn server_count(link: &Link, entries: Entries<'_>) -> Option<u8> {
    Some(stores::entry(link, entries)?.open(link).stepper()?.layout().names.servers)
}
