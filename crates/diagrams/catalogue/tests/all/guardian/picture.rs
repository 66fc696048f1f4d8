//! The main picture of `guardian`: its cluster, its chain and the other run's ghost.

use super::{SPLIT, START, attempt, example_link};
use crate::agreeing_texts::picture;
use crate::first_screen::{SIZES, draw};
use crate::helpers::{opening, run};
use crate::lessons;
use catalogue::guardian::ENTRY;
use figure::Figure;
use machine::Time;
use scene::{Color, Item, Style};

#[test]
fn a_replica_changes_its_fill_only_when_a_message_reaches_it() {
    let outline = Style::stroke(Color::Blue, 1.5);
    // The write reaches A at 802 ms and B at 822 ms. Only the run without majorities commits it.
    for (ms, off, on) in [
        (801, [0, 0], [0, 0]),
        (810, [1, 0], [1, 0]),
        (830, [2, 0], [2, 0]),
        (843, [1, 1], [2, 0]),
        (1944, [0, 2], [2, 0]),
    ] {
        for (switch, pale_and_solid) in [("off", off), ("on", on)] {
            let mut figure = run(&format!("{SPLIT},ic2-0@1.9&on={switch}"));
            figure.seek(Time::ms(ms));
            let items = draw(&mut figure, 0, SIZES[0]).items;
            let count = |fill| {
                items.iter().filter(|it| matches!(it, Item::Rect { style, rect, .. } if *style == outline.filled(fill) && rect.h > 40.0)).count()
            };
            assert_eq!([Color::Day, Color::Blue].map(count), pale_and_solid, "{switch}, {ms} ms");
        }
    }
}

#[test]
fn the_story_tells_its_two_leaders_apart() {
    let mut figure = opening("guardian");
    assert_eq!(figure.narration().cues[1].text, "C is elected leader, but A does not know that.");
    let hits = draw(&mut figure, 0, SIZES[0]).hits;
    for label in ["Replica A, old leader", "Replica C, new leader"] {
        assert!(hits.iter().any(|hit| hit.label.starts_with(label)), "{label}");
    }
}

#[test]
fn the_violation_appears_with_the_read() {
    let (mut figure, answer) = (opening("guardian"), Time::ms(1_904));
    let badge = Style::fill(Color::Red);
    for cue in figure.narration().cues {
        figure.seek(cue.at);
        let is_reported = figure.report().headline.tone == figure::Tone::Violated;
        let items = draw(&mut figure, 0, SIZES[0]).items;
        let is_drawn =
            items.iter().any(|it| matches!(it, Item::Circle { style, .. } if *style == badge));
        assert_eq!([is_reported, is_drawn], [cue.at >= answer; 2], "{}", cue.text);
        assert!(!picture(&mut figure, "comparison").contains("violated"));
    }
    let headline = figure.report().headline;
    assert_eq!(headline.lines(), ("A read missed a write", Some("Invariant violated")));
}

#[test]
fn without_a_wrong_read_conflicting_logs_are_the_violation() {
    let mut figure = run(SPLIT);
    assert_eq!(figure.report().headline.lines().0, "The servers' logs conflict");
    assert!(!picture(&mut figure, "comparison").contains("No read misses"));
}

#[test]
fn an_action_that_is_taken_anyway_leaves_a_slot_empty() {
    let hits = draw(&mut opening("guardian"), 0, SIZES[0]).hits;
    let slots = hits.iter().filter(|it| it.target.as_str() == "evidence" && !it.symbol.is_empty());
    assert_eq!(Vec::from_iter(slots.map(|it| it.symbol)), ["evidence", "missing"]);
}

#[test]
fn the_evidence_is_green_and_the_action_cyan_only_if_they_are_valid() {
    use Color::{Cyan, Gray, Green, Red};
    for (id, on, ms, expected) in [
        (START, "off", 1_944, [Gray, Red]),
        (START, "on", 1_944, [Gray, Gray]),
        (START, "on", 470, [Gray, Gray]),
        (START, "on", 540, [Green, Cyan]),
        ("flush", "off", 1_490, [Gray, Red]),
        ("commit-wait", "on", 101, [Gray, Gray]),
    ] {
        let link = format!("{}&on={on}", example_link(id));
        let mut figure = run(&link);
        figure.seek(Time::ms(ms));
        let scene = draw(&mut figure, 0, SIZES[0]);
        let outline = |target| {
            let card = scene.hits.iter().find(|it| it.target.as_str() == target)?.rect;
            scene.items.iter().find_map(|item| match item {
                Item::Rect { rect, style, .. } if *rect == card => style.stroke,
                _ => None,
            })
        };
        assert_eq!(["chain:3", "chain:4"].map(outline), expected.map(Some), "{link} at {ms} ms");
    }
}

#[test]
fn an_unconfirmed_write_keeps_its_evidence_at_every_latency() {
    for latency in ["1ms", "21ms", "200ms"] {
        let shown = ["off", "on"].map(|on| {
            let mut figure = run(&format!("{}&on={on}", example_link(START)));
            crate::controls::apply(&mut figure, &("lat", latency.to_owned()));
            attempt(&mut figure)
        });
        let expected = ["taken anyway. A confirms x = 2", "outcome unknown. x = 2 not confirmed"];
        assert_eq!(
            shown,
            expected.map(|it| format!("1 of 2 required servers | {it}")),
            "{latency}"
        );
    }
}

/// Returns the text of the other run's ghost.
pub fn ghost(figure: &mut Figure) -> Option<String> {
    let hits = draw(figure, 0, SIZES[0]).hits;
    let hit = hits.iter().find(|it| it.target.as_str() == "switch")?;
    Some(hit.label.replace(scene::id_marks::MARKS, "").replace('\u{a0}', " "))
}

#[test]
fn the_other_run_leaves_its_outcome_once_the_runs_differ() {
    for (id, on, ms, expected) in [
        (START, "off", 790, None),
        (START, "off", 810, Some("If switched on: x = 2 not confirmed")),
        (START, "off", 1_910, Some("If switched on: x = 2 not confirmed")),
        (START, "on", 810, Some("If switched off: A confirms x = 2")),
        (START, "on", 1_944, Some("If switched off: a client read a stale value")),
        ("flush", "off", 1_490, Some("If switched on: Client 3 gets x = 1")),
    ] {
        let link = format!("{}&on={on}", example_link(id));
        let mut figure = run(&link);
        figure.seek(Time::ms(ms));
        assert_eq!(ghost(&mut figure).as_deref(), expected, "{link} at {ms} ms");
    }
    for example in &lessons::of(ENTRY.id).examples {
        let mut figure = run(&example.link);
        figure.seek(example.at);
        assert!(ghost(&mut figure).is_some(), "{}", example.id);
    }
}

#[test]
fn the_messages_and_the_ghost_are_drawn_at_every_size_before_any_auxiliary_work() {
    let mut figure = run(&example_link("fencing"));
    for size in SIZES {
        figure.seek(Time::ms(2_010));
        let (hits, beat) = (draw(&mut figure, 0, size).hits, figure.beat(false));
        assert!(hits.iter().any(|it| beat.key_messages.contains(&it.target)), "{size:?}");
        figure.seek(Time::ms(2_850));
        let hits = draw(&mut figure, 0, size).hits;
        assert!(hits.iter().any(|it| it.target.as_str() == "switch"), "{size:?}");
    }
}
