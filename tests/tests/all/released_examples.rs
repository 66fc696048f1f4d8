//! The link of every released example keeps its opening moment, and so does that of every opening.

use catalogue::ENTRIES;
use content::lessons::{self, Texts, released};
use machine::Time;
use params::Link;
use serde_json::json;
use std::collections::BTreeMap;
use suite::interface::recorded_entries;
use suite::runs::open;

/// The first example of version 0.2.0. Version 0.3.0 added a key to its link.
const STALE_READ: &str = "cap?v=1&mode=ap&copies=5&pace=manual&clients=2&part=none&sync=0&lat=40ms&len=3s\
                          &ev=ic1-1@0.6,pCD@0.85,ic1-1@0.95,ic2-0@1.25,h@2.2";

#[test]
fn no_released_example_is_removed_from_the_record() {
    let mut counts = BTreeMap::new();
    for example in ENTRIES.iter().flat_map(|entry| released::examples(entry.id)) {
        *counts.entry(example.release).or_insert(0) += 1;
    }
    // A link that several of these releases had is recorded once, under the latest.
    for (release, count) in [
        ("0.1.0", 18),
        ("0.2.0", 38),
        ("0.3.0", 152),
        ("0.4.0", 26),
        ("0.5.0", 26),
        ("0.6.0", 28),
        ("0.7.0", 12),
        ("0.8.0", 5),
    ] {
        assert_eq!(counts[release], count, "{release}");
    }
}

#[test]
fn every_released_example_keeps_its_opening_moment() {
    for entry in ENTRIES {
        for example in released::examples(entry.id) {
            assert!(entry.view_index(example.view).is_ok(), "{example:?}");
            let Some(at) = example.at else { continue };
            // Opening a link can be slow, and is not needed if the example is unchanged.
            let current = lessons::of(entry.id).examples.iter().find(|it| it.link == example.link);
            let opening = || lessons::opening_time(&open(&Link::stored_text(example.link)));
            assert_eq!(
                current.map_or_else(opening, |current| current.at),
                at,
                "{} was released with this moment, so another moment needs another link",
                example.link
            );
        }
    }
}

#[test]
fn a_page_gets_the_opening_moment_of_a_retired_example() {
    let figure = open(STALE_READ);
    assert_eq!(lessons::opening_time(&figure), Time::ms(1_420));
    let texts = json!(Texts::of(figure.entry(), BTreeMap::new()).for_embedding());
    assert_eq!(texts["openings"][figure.link(false).to_string()], 1_420_000);
}

/// The upgrade step for a figure with the switch `opening` is to give it the recorded link.
#[test]
fn every_released_opening_opens_at_its_moment() {
    let openings = recorded_entries("openings");
    assert!(openings.len() >= 15, "an opening was removed from the record");
    for (id, link) in &openings {
        let link = &Link::stored_text(link.as_str().expect("a link"));
        let (figure, (released, _)) = (open(link), Link::parse(link));
        assert_eq!((figure.entry().id, figure.warnings()), (id.as_str(), &[][..]), "{link}");
        assert!(figure.example().is_none(), "{link}");
        assert_eq!(
            (figure.opened().moment, &figure.opened().view),
            (released.moment, &released.view)
        );
    }
}
