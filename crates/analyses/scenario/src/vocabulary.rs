//! The words that an editor completes and colours.

use crate::forms::{self, FORMS};
use crate::parse;
use crate::protocol::{self, COMMIT_LINK, OUTCOMES, PAXOS_LINK};
use crate::roles::Role;
use crate::settings;
use crate::statement::Line;
use crate::stores::{self, DIAGRAMS, Entries};
use figure::stepper::{Layout, Protocol};
use machine::NodeId;
use params::Link;
use serde::Serialize;

/// The events of `until EVENT`. Only a store has the first two.
const EVENTS: [&str; 3] =
    ["SERVER leads", "SERVER acquires the lock", "SERVER receives a|an KIND from SERVER"];

/// The fixed words of scenarios, and the names in one text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Vocabulary {
    /// The forms of the statements that the link's protocol has, or that a store has.
    pub forms: Vec<FormHelp>,
    /// The singular and the plural for each kind of message of that protocol.
    pub kinds: Vec<[&'static str; 2]>,
    /// The events that `until EVENT` can wait for in that protocol, in the syntax of the forms.
    pub events: Vec<&'static str>,
    /// The words that identify statements, such as `writes`.
    pub keywords: Vec<String>,
    /// The other fixed words, such as `at` and `updates`.
    pub words: Vec<String>,
    /// The shortest first line for each diagram that takes scenarios.
    pub diagrams: Vec<String>,
    /// The letters of the link's servers.
    pub servers: Vec<String>,
    /// The phrases that can replace a server's letter, such as `the leader`.
    pub roles: Vec<String>,
    /// The text's clients.
    pub clients: Vec<String>,
    /// The text's keys.
    pub keys: Vec<String>,
    /// The text's written or proposed values, or the decisions of two-phase commit.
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
    let layout = layout(&link, entries);
    let (protocol, servers) =
        layout.map_or((Protocol::Store, 0), |it| (it.protocol, it.names.servers));
    let is_store = protocol == Protocol::Store;
    let names = |name_in: fn(&Line) -> Option<&str>| {
        let mut names = Vec::new();
        for name in lines.iter().filter_map(name_in).map(parse::spelled) {
            if !names.contains(&name) {
                names.push(name);
            }
        }
        names
    };
    let owned = |words: &[&str]| words.iter().map(|it| (*it).to_owned()).collect();
    let forms = FORMS.iter().filter(|it| it.scope.contains(&protocol));
    let help = forms.map(|it| FormHelp {
        syntax: it.syntax,
        example: it.example_in(protocol),
        help: it.help(),
    });
    let roles = Role::ALL.map(Role::phrase);
    Vocabulary {
        forms: help.collect(),
        kinds: protocol::kinds(protocol).collect(),
        events: EVENTS[if is_store { 0 } else { 2 }..].to_vec(),
        keywords: owned(&forms::keywords()),
        words: owned(&forms::words()),
        diagrams: owned(&DIAGRAMS.map(first_line)),
        servers: (0..servers).map(|index| NodeId(index).to_string()).collect(),
        roles: owned(if is_store { &roles } else { &[] }),
        clients: names(|it| Some(&it.request()?.client)),
        keys: names(|it| it.request()?.key.as_deref()),
        values: match protocol {
            Protocol::TwoPhaseCommit => owned(&OUTCOMES),
            _ => names(Line::new_value),
        },
    }
}

fn first_line(diagram: &'static str) -> &'static str {
    [PAXOS_LINK, COMMIT_LINK].into_iter().find(|it| it.starts_with(diagram)).unwrap_or(diagram)
}

fn layout(link: &Link, entries: Entries<'_>) -> Option<Layout> {
    let entry = stores::entry(link, entries)?;
    let link = stores::without_example(link.clone(), entry);
    Some(entry.open(&settings::with_manual_start(link, entry)).stepper()?.layout())
}
