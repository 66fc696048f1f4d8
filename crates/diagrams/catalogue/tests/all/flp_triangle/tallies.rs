//! The votes that each process of the FLP triangle has counted, and the marks of its faults.

use crate::first_screen::{SIZES, draw, main_texts};
use crate::helpers::run;
use machine::Time;
use scene::Item;

/// Returns the texts of the three tallies at a time, each from left to right.
fn tallies(query: &str, ms: u64) -> [String; 3] {
    let mut figure = run(&format!("flp-triangle?len=500ms&{query}"));
    figure.seek(Time::ms(ms));
    let scene = draw(&mut figure, 0, (902.0, 460.0));
    [("n:A", -1.0), ("n:B", 1.0), ("n:C", 1.0)].map(|(node, side)| {
        let body = scene.hits.iter().find(|it| it.target.as_str() == node).expect(node).rect;
        let row =
            scene::Rect::around(body.center().offset(0.0, side * (body.h / 2.0 + 16.0)), 60.0, 9.0);
        let texts = scene.items.iter().filter_map(|item| match item {
            Item::Text { at, text, .. } if row.contains(*at) => Some((at.x, text.as_str())),
            _ => None,
        });
        let mut texts: Vec<_> = texts.collect();
        texts.sort_by(|a, b| a.0.total_cmp(&b.0));
        texts.iter().map(|it| it.1).collect::<Vec<_>>().join(" ")
    })
}

#[test]
fn a_slot_fills_only_when_its_message_arrives() {
    for (ms, expected) in [
        (19, ["votes 1", "votes 1", "votes 0"]),
        (21, ["votes 1 1 majority", "votes 1 0 no majority", "votes 0 1 no majority"]),
        (39, ["reports 1", "reports ?", "reports ?"]),
        (41, ["reports 1 ? adopts 1", "reports ? 1 adopts 1", "reports ? ? default: 0"]),
    ] {
        assert_eq!(tallies("n=3", ms), expected, "{ms} ms");
        assert_eq!(tallies("n=3", ms + 80), expected, "two rounds after {ms} ms");
    }
}

#[test]
fn a_late_vote_counts_only_if_its_receiver_still_waits() {
    assert_eq!(tallies("same=on&give=safe", 35)[1], "votes 1 1 decided 1");
    assert_eq!(tallies("same=on&give=async", 35)[1], "votes 1 0 1");
    for (give, is_late) in [("none", true), ("async", false)] {
        let mut figure = run(&format!("flp-triangle?len=200ms&same=on&give={give}"));
        figure.seek(Time::ms(23));
        assert_eq!(main_texts(&mut figure).iter().any(|it| it == "too late"), is_late, "{give}");
    }
}

#[test]
fn a_decision_keeps_the_messages_that_caused_it() {
    assert_eq!(tallies("det=off&who=none", 100), ["reports 1 1 decided 1"; 3]);
    assert_eq!(
        tallies("async=off&who=none", 430),
        ["votes 1 1 decided 1", "decided 1", "decided 1"]
    );
}

#[test]
fn losses_and_crashes_stay_marked_at_the_result() {
    let mut figure = run("flp-triangle?len=800ms&loss=25%");
    for size in SIZES {
        let hits = draw(&mut figure, 0, size).hits;
        assert_eq!(hits.iter().filter(|it| it.label == "message lost").count(), 4);
    }
    let texts = main_texts(&mut run("flp-triangle?async=off&who=none&ev=xC@0.01,rC@0.05"));
    assert!(texts.iter().any(|it| it == "was down"), "{texts:?}");
}

/// Returns the caption and the texts of the main picture at a time.
fn frame(query: &str, ms: u64) -> (String, Vec<String>) {
    let mut figure = run(&format!("flp-triangle?len=800ms&{query}"));
    let caption = figure.narration().cue_at(Time::ms(ms)).expect("a cue").text.clone();
    figure.seek(Time::ms(ms));
    (caption, main_texts(&mut figure))
}

#[test]
fn paxos_shows_a_delay_before_the_bound_and_then_the_deciding_vote() {
    for (ms, start, is_delayed) in [
        (10, "3 processes", false),
        (90, "The network delays B's “promised” to A.", true),
        (330, "Nothing is decided yet. A starts a higher ballot.", false),
        (375, "B sends “accepted 1”", false),
    ] {
        let (caption, texts) = frame("async=off&who=none", ms);
        assert!(caption.starts_with(start), "{caption}");
        assert_eq!(texts.iter().any(|it| it == "delayed"), is_delayed, "{ms} ms");
    }
}

#[test]
fn a_lost_report_explains_the_fallback_and_keeps_its_cross() {
    let [loss, fallback] = [31, 51].map(|ms| frame("loss=25%", ms).0);
    assert!(loss.starts_with("The network loses A's") && loss.ends_with("to B."), "{loss}");
    assert_eq!(fallback, "B hears of no majority in time, and falls back to 0.");
    let mut figure = run("flp-triangle?len=800ms&loss=25%");
    let crosses = [14, 16, 105, 130].map(|ms| {
        figure.seek(Time::ms(ms));
        let hits = draw(&mut figure, 0, (902.0, 460.0)).hits;
        hits.iter().filter(|it| it.label == "message lost").count()
    });
    assert_eq!(crosses, [0, 1, 4, 4]);
}

#[test]
fn the_heading_counts_the_rounds_without_a_decision() {
    assert!(frame("n=3", 617).1.iter().any(|it| it == "Round 16: still no decision"));
    assert!(!frame("crashes=1", 800).1.concat().contains("still no decision"));
}

#[test]
fn a_pale_value_has_its_meaning_in_words() {
    assert!(frame("n=3", 35).1.iter().any(|it| it == "report 1"));
    assert_eq!(tallies("async=off&who=none", 375)[1], "accepted 1");
}
