//! The marks of `cap`, `pacelc`, `quorums` and `latency`.

use super::check_marks;
use crate::agreeing_texts::{after_change, with_change};
use crate::first_screen::draw;
use crate::helpers::{amount, finish, run, texts, violated};
use figure::{Access, Figure, HistoryEvent, HistoryEventKind};
use scene::{Color, Item, Point, Rect, Scene, Style};
use std::collections::BTreeSet;

const SIZE: (f32, f32) = (700.0, 400.0);

/// Returns the places that have the outline of the reader's choice.
fn outlines(scene: &Scene) -> Vec<Rect> {
    let outline = |item: &Item| match item {
        Item::Rect { rect, style, .. } if *style == Style::stroke(Color::Ink, 2.5) => Some(*rect),
        _ => None,
    };
    scene.items.iter().filter_map(outline).collect()
}

fn place(scene: &Scene, target: &str) -> Rect {
    scene.hits.iter().find(|hit| hit.target.as_str() == target).expect(target).rect
}

/// Returns the texts in a place, as one line.
fn text_in(scene: &Scene, place: Rect) -> String {
    let inside = crate::view_checks::texts(scene).filter(|it| place.contains(it.2.center()));
    inside.map(|it| it.1).collect::<Vec<_>>().join(" ").replace('\u{a0}', " ")
}

fn points(scene: &Scene, place: Rect) -> Vec<Point> {
    let center = |item: &Item| match item {
        Item::Circle { center, .. } if place.contains(*center) => Some(*center),
        _ => None,
    };
    scene.items.iter().filter_map(center).collect()
}

/// Returns the reads or the writes that have succeeded by the playhead.
fn answered(figure: &Figure, access: Access) -> Vec<HistoryEvent> {
    let mut history = figure.history();
    history.retain(|it| it.f == access && it.kind == HistoryEventKind::Ok && it.at <= figure.now());
    history
}

/// Returns the names of the rules that are broken.
fn broken<const N: usize>(rules: [(bool, &str); N], text: &str) -> Vec<String> {
    rules.iter().filter(|it| !it.0).map(|it| format!("{}: {text}", it.1)).collect()
}

/// Returns true if the history has each value that follows "wrote" or "got" in a text.
fn has_the_values(figure: &Figure, text: &str) -> bool {
    [("wrote ", Access::Write), ("got ", Access::Read)].into_iter().all(|(verb, access)| {
        let rests = text.split(verb).skip(1);
        let mut values = rests.filter_map(|it| it.split([' ', ':']).next()?.parse::<u32>().ok());
        values.all(|value| answered(figure, access).iter().any(|it| it.value == Some(value)))
    })
}

fn assert_reached(id: &str, cases: &BTreeSet<bool>) {
    assert!(cases.len() == 2 || !sampling::includes_diagram(id), "{id} reaches only {cases:?}");
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn cap_outlines_the_chosen_store_and_shows_its_history() {
    let mut cases = BTreeSet::new();
    check_marks("cap", |figure, scene| {
        let zone = place(scene, &format!("zone:{}", figure.param_value("mode").expect("a mode")));
        let (text, cp) = (text_in(scene, zone), text_in(scene, place(scene, "zone:cp")));
        let is_stale = text.contains(": stale");
        cases.insert(is_stale);
        let rules = [
            (outlines(scene) == [zone], "another zone is outlined"),
            (has_the_values(figure, &text), "the history lacks a value"),
            (is_stale == (amount(figure, "stale") > 0.0), "the metric has other stale reads"),
            (!cp.contains(": stale"), "the consistent store is stale"),
        ];
        broken(rules, &text)
    });
    assert_reached("cap", &cases);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_consistent_majority_writes_at_every_latency() {
    for mode in ["ap", "cp"] {
        for latency in [1, 5, 20, 40, 41, 60, 80, 100, 120, 150, 200, 250, 350, 500] {
            let start = after_change("cap", "mode", mode);
            let mut figure = with_change(start, "lat", &format!("{latency}ms"));
            figure.set_panes("summary").expect("a summary");
            let scene = draw(&mut figure, 0, SIZE);
            let text = text_in(&scene, place(&scene, "zone:cp"));
            // A minority that still trusts its leader passes the read on, and gets no answer.
            let has_failed =
                text.contains("Minority read refused") || text.contains("Minority no answer");
            let is_right = text.contains("Majority wrote 2") && has_failed;
            assert!(is_right, "{mode} at {latency} ms: {text}");
        }
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn pacelc_outlines_the_chosen_leaves_and_names_their_class() {
    let mut cases = BTreeSet::new();
    check_marks("pacelc", |figure, scene| {
        let is_consistent = |id| figure.param_value(id).is_some_and(|it| it == "consistent");
        let first = if is_consistent("p") { "pc" } else { "pa" };
        let second = if is_consistent("e") { "ec" } else { "el" };
        let leaves = [first, second].map(|id| place(scene, &format!("leaf:{id}")));
        let (class, text) = (format!("{first}/{second}").to_uppercase(), text_in(scene, leaves[0]));
        let is_stale = text.contains(": stale");
        cases.insert(is_stale);
        let rules = [
            (outlines(scene) == leaves, "other leaves are outlined"),
            (texts(scene).contains(&class), "the class is missing"),
            (has_the_values(figure, &text), "the history lacks a value"),
            (!is_stale || violated(figure).contains(&"linearizable"), "no read was stale"),
            (!is_stale || !text.contains("Consistent (PC)"), "a stale store is called consistent"),
        ];
        broken(rules, &text)
    });
    assert_reached("pacelc", &cases);
}

#[test]
fn a_renamed_leaf_of_pacelc_loses_its_name_if_the_run_contradicts_it() {
    let is_named = |keys: &str| {
        let mut figure = run(&format!("pacelc?p=available&panes=summary&names=pa:Up{keys}"));
        finish(&mut figure);
        texts(&draw(&mut figure, 0, SIZE)).contains(&"Up".to_owned())
    };
    assert!(is_named("") && !is_named("&loss=50%"));
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn quorums_claims_an_overlap_only_if_it_is_guaranteed() {
    let mut cases = BTreeSet::new();
    check_marks("quorums", |figure, scene| {
        let (text, must_overlap) = (texts(scene).join(" "), amount(figure, "shared") > 0.0);
        let (overlaps, is_stale) = (text.contains("At least one"), text.contains(": stale"));
        let may_miss = text.contains("No replica is in both") || text.contains("others need not");
        cases.insert(overlaps);
        let rules = [
            (!overlaps || must_overlap, "the quorums need not overlap"),
            (!may_miss || !must_overlap, "the quorums must overlap"),
            (!overlaps || !text.contains("Too few"), "a quorum is incomplete"),
            (!overlaps || !is_stale, "the read has missed the write"),
            (!is_stale || amount(figure, "stale") > 0.0, "no read was stale"),
            (has_the_values(figure, &text), "the history lacks a value"),
        ];
        broken(rules, &text)
    });
    assert_reached("quorums", &cases);
}

#[test]
fn a_run_whose_only_request_is_a_read_has_no_write_quorum() {
    let mut figure = run("quorums?pace=manual&panes=summary&ev=xC@0.1,xD@0.1,xE@0.1,ic1-0@0.2");
    let text = texts(&draw(&mut figure, 0, SIZE)).join(" ");
    assert!(
        text.contains("Too few replies for a read") && !text.contains("Write quorum"),
        "{text}"
    );
}

#[test]
fn a_renamed_overlap_does_not_stay_under_disjoint_quorums() {
    const RULE: &str = "ANY two quorums MUST overlap";
    for (size, expected) in
        [(3, [RULE, "got 2"]), (2, ["No replica is in both quorums.", "got 1: stale"])]
    {
        let start = "quorums?v=2&example=two-quorums&panes=summary";
        let mut figure = run(&format!("{start}&r={size}&names=overlap:{RULE}"));
        let texts = texts(&draw(&mut figure, 0, SIZE));
        let has = |text: &str| texts.iter().any(|it| it == text);
        assert!(has("wrote 2") && expected.into_iter().all(has), "{texts:?}");
        assert_eq!(has(RULE), size == 3);
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn latency_gives_the_chosen_level_a_point_only_if_its_read_was_answered() {
    let mut cases = BTreeSet::new();
    check_marks("latency", |figure, scene| {
        let [row] = outlines(scene)[..] else { return vec!["no row is outlined".to_owned()] };
        let (has_point, text) = (!points(scene, row).is_empty(), text_in(scene, row));
        cases.insert(has_point);
        let rules = [
            (has_point != answered(figure, Access::Read).is_empty(), "the history disagrees"),
            (!has_point || !text.contains("failed"), "a failed read has a point"),
        ];
        broken(rules, &text)
    });
    assert_reached("latency", &cases);
}

#[test]
fn reads_below_a_millisecond_have_their_own_positions() {
    let scene = draw(&mut run("latency?panes=summary&net=zone"), 0, SIZE);
    let points = points(&scene, scene.bounds());
    // The rows are in the order eventual, causal, bounded, lease and leader check.
    let [eventual, lease, check] = [0, 3, 4].map(|row| points[points.len() - 5 + row].x);
    assert!(eventual + 20.0 < lease && lease + 20.0 < check, "{points:?}");
}
