//! Scenarios from their text to the run of their link.

mod all_messages;
mod broken_stories;
mod characters;
mod colours;
mod consensus;
mod durations;
mod errors;
mod examples;
mod exercises;
mod explanations;
mod labels;
mod log_boxes;
mod log_panel;
mod marks;
mod notes;
mod performance;
mod pictures;
mod properties;
mod reactions;
mod reading;
mod replication;
mod roles;
mod sequences;
mod sliders;
mod statements;
mod states;
mod stored;
mod versions;
mod violations;
mod waits;

use figure::Figure;
use params::Link;
use scenario::{Compiled, ScenarioError};

/// Computes the run of a link, which must have no warning.
#[track_caller]
fn replay(address: &str) -> Figure {
    let (link, warnings) = Link::parse(address);
    let entry = catalogue::ENTRIES.iter().find(|it| it.id == link.diagram).expect("a diagram");
    let mut figure = entry.open(&link);
    while figure.work(4_096) {}
    assert_eq!([&warnings[..], figure.warnings()].concat(), [], "{address}");
    figure
}

/// Compiles and replays a valid scenario. A semicolon and a space stand for a line break.
#[track_caller]
fn compiled(text: &str) -> Compiled {
    let compiled = scenario::compile(&text.replace("; ", "\n"), catalogue::ENTRIES);
    let compiled = compiled.unwrap_or_else(|error| panic!("{error}\n{text}"));
    replay(&compiled.link);
    compiled
}

/// Compiles a scenario that must meet its expectations.
#[track_caller]
fn met(text: &str) -> Compiled {
    let compiled = compiled(text);
    assert_eq!(compiled.unmet().next(), None, "{text}\n{}", compiled.link);
    compiled
}

#[track_caller]
fn link(text: &str) -> Link {
    Link::parse(&met(text).link).0
}

#[track_caller]
fn error(text: &str) -> ScenarioError {
    scenario::compile(&text.replace("; ", "\n"), catalogue::ENTRIES).expect_err(text)
}

/// Performs a scenario that must meet its expectations.
#[track_caller]
fn performed(text: &str) -> scenario::Performance {
    met(text);
    scenario::perform(&text.replace("; ", "\n"), catalogue::ENTRIES).expect(text)
}
