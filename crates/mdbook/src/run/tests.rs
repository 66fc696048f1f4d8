//! The variants of a block's run are the runs that a reader gets on the diagram's page.

use super::{Runs, open};
use crate::block::Block;
use figure::Figure;
use figure::curves::grid;
use figure::image::{self, PrintOptions};
use params::Link;

fn runs(body: &str) -> (Block, Runs) {
    let block = Block::read(body, 1).expect("a block");
    let runs = Runs::of(&block).expect("a run");
    (block, runs)
}

/// Returns true if the summary of `cap` has a majority that writes under CP.
fn cp_majority_writes(figure: &mut Figure) -> bool {
    image::run_to_end(figure);
    figure.seek(figure.end());
    let picture = image::render_print(figure, &PrintOptions::for_view(0, ""));
    picture.contains("Consistency (CP), Majority: wrote 2")
}

#[test]
fn the_summary_of_cap_has_a_majority_that_writes_at_every_latency() {
    let (block, runs) = runs("cap?panes=summary\nbare\nparams = latency\nperform");
    let entry = runs.first.figure.entry();
    let latency = entry.controls_named("latency")[0];
    let mut stops = grid::values(latency);
    stops.extend([80, 100, 120, 150, 250].map(params::ms));
    for value in stops {
        let text = latency.text(value);
        let mut page = open(entry, &Link::parse("cap?panes=summary").0);
        page.adjust(latency.id, &text);
        let mut book = runs.variant(&format!("lat={text}"), &block).expect(&text).first.figure;
        assert_eq!(book.link(false), page.link(false));
        assert!(cp_majority_writes(&mut book), "the majority fails at {text}");
        page.adjust("mode", "cp");
        assert!(cp_majority_writes(&mut page), "the page's majority fails at {text}");
    }
}

#[test]
fn another_subject_opens_its_example_only_in_a_figure_that_shows_an_example() {
    let link_of = |body| runs(body).1.first.figure.link(false);
    let changed = |body| {
        let (block, runs) = runs(body);
        runs.variant("guard=vote", &block).expect("a variant").first.figure.link(false)
    };
    assert_eq!(changed("guardian\nperform"), link_of("guardian?guard=vote"));
    assert_ne!(link_of("guardian?guard=vote").ev, "");
    assert_eq!(changed("guardian?example=none\nperform").ev, "");
}
