//! The durations in the picture of a figure that has a latency slider.

use crate::sliders::{moved, opened};
use figure::Figure;

const FIRST_BOOK: &str = "cap?nodes=2&r=1&w=1&detail=brief; Alice writes 1 at A; \
    hold messages from A to B; Alice writes 2 at A; Bob reads at B; expect Bob reads 1";
const OWN_WRITE: &str = "pacelc?store=timeline&n=2&stored=on&detail=brief; \
    hold messages from A to B; Maya writes 2 at A; Maya reads at B; expect Maya reads 1; release";
const PAXOS: &str = "flp-triangle?protocol=paxos&n=3; hold messages from A to C; A proposes red; \
    until B receives an accept from A; A crashes; C proposes blue; expect C decides red";
const COMMIT: &str = "layers?show=commit&participants=2; A starts the transaction; \
    expect B decides commit";
const RAFT: &str = "cap?mode=cp&n=3&detail=brief; A times out; start the picture; C crashes; \
    Alice writes 1 at A; Bob reads at A; expect Bob reads 1";

/// Returns the words of the sequence and of the sketch.
fn words(figure: &Figure) -> [String; 2] {
    let sheet = figure.sheet().expect("a sketch");
    [sheet.sequence_description(sheet.end()), sheet.description(sheet.end())]
        .map(|text| text.replace('\u{a0}', " "))
}

fn heights(figure: &Figure) -> [Option<f32>; 2] {
    let view = figure.entry().view_index(Some("sequence")).expect("a sequence");
    [350.0, 640.0].map(|width| figure.needed_height(view, width))
}

#[test]
fn only_a_latency_slider_adds_durations() {
    let mut figure = opened(FIRST_BOOK);
    let plain = words(&figure);
    figure.set_controls(&["r", "scale"]);
    assert_eq!(words(&figure), plain);
    figure.set_controls(&["lat", "r"]);
    let [sequence, sketch] = words(&figure);
    assert!(sequence.contains("writes 2 in 4 ms") && sequence.contains("reads 1: stale (4 ms)"));
    assert!(sketch.contains("wrote 2 in 4 ms"), "{sketch}");

    // The decision takes a prepare, a vote and its own message, of 20 ms each.
    let mut figure = opened(COMMIT);
    figure.set_controls(&["lat"]);
    assert!(words(&figure)[0].contains("B: commit, after 60 ms"), "{:?}", words(&figure));
}

#[test]
fn a_latency_slider_changes_the_words_but_not_the_height() {
    let slow = ["10ms", "90ms", "200ms"];
    let cases = [
        (FIRST_BOOK, "lat", ["10ms", "100ms", "500ms"]),
        (OWN_WRITE, "scale", ["25", "200", "400"]),
        (PAXOS, "lat", slow),
        (COMMIT, "lat", slow),
        (RAFT, "lat", slow),
    ];
    for (text, key, values) in cases {
        let mut figure = opened(text);
        figure.set_controls(&[key]);
        let (mut before, opening_heights) = (words(&figure), heights(&figure));
        for value in values {
            assert_eq!(moved(&mut figure, key, value), None);
            let after = words(&figure);
            assert!(after[0] != before[0] && after[1] != before[1], "{value}: {after:?}");
            assert_eq!(heights(&figure), opening_heights, "{value}: {text}");
            before = after;
        }
    }
}
