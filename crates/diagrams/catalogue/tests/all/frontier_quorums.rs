//! The start of `frontier`: 25 quorum sizes, each a run with one write and then one read.

use crate::first_screen::{PAGE_SIZES, SIZES, draw, picture_problems};
use crate::helpers::{
    amount, assert_none, entry, finish, intervene, opening, run, status, texts, word_count,
};
use figure::{Figure, VerdictStatus};
use machine::Time;
use params::Link;
use scene::Scene;

fn designs() -> impl Iterator<Item = (u8, u8)> {
    (1..=5).flat_map(|w| (1..=5).map(move |r| (w, r)))
}

/// Opens a typed link, which changes the start.
fn typed(query: &str) -> Figure {
    let mut figure = entry("frontier").open(&Link::parse(&format!("frontier?{query}")).0);
    while figure.work(10_000) {}
    figure.seek(figure.end());
    figure
}

fn picture(figure: &mut Figure) -> Scene {
    draw(figure, 0, SIZES[0])
}

fn width(figure: &mut Figure, target: &str) -> f32 {
    let hits = picture(figure).hits;
    hits.iter().find(|it| it.target.as_str() == target).map_or(0.0, |it| it.rect.w)
}

#[test]
fn the_frontier_has_the_five_designs_whose_quorums_just_overlap() {
    for (w, r) in designs() {
        let mut figure = typed(&format!("w={w}&r={r}"));
        let report = figure.report();
        let title = match w + r {
            ..6 => "Not linearizable",
            6 => "On the frontier",
            _ => "Behind the frontier",
        };
        assert_eq!(report.headline.title, title, "{w} {r}");
        assert_eq!(status(&report, "frontier") == VerdictStatus::Holds, w + r == 6, "{w} {r}");
        // The table comes from the chart's runs, and the metrics from the reader's own.
        let row = figure.text_alternative().rows.remove(0);
        let times = ["own-write", "own-read"].map(|id| format!("{}\u{a0}ms", amount(&figure, id)));
        assert_eq!(
            row[1..3].join(" ").replace('\u{a0}', " "),
            times.join(" ").replace('\u{a0}', " ")
        );
        assert_none(&picture_problems(&mut figure, 0));
    }
}

#[test]
fn only_designs_with_a_stale_read_are_in_the_red_corner() {
    let is_in_corner = |(w, r): &(u8, u8)| {
        let figure = typed(&format!("w={w}&r={r}"));
        let is_inside = amount(&figure, "own-read") + amount(&figure, "own-write") < 75.0;
        assert_eq!(crate::helpers::achieved(&figure, "corner"), is_inside, "{w} {r}");
        is_inside
    };
    assert_eq!(Vec::from_iter(designs().filter(is_in_corner)), [(1, 1), (1, 2), (1, 3), (2, 1)]);
}

#[test]
fn the_opening_is_one_short_picture_without_auxiliary_runs() {
    let mut figure = opening("frontier");
    assert!(!figure.work_auxiliary(1) && figure.work_items().is_none());
    for size in PAGE_SIZES {
        let scene = draw(&mut figure, 0, size);
        assert!(scene.panes.len() == 1 && !scene.is_provisional && word_count(&scene) <= 35);
    }
}

#[test]
fn a_click_selects_each_design_even_on_a_phone() {
    for (w, r) in designs().filter(|it| *it != (5, 4)) {
        let mut figure = opening("frontier");
        let scene = draw(&mut figure, 0, PAGE_SIZES[1]);
        let dot = scene.hits.iter().find(|it| it.target.as_str() == format!("design:{w}{r}"));
        let hit = scene.hit_test(dot.expect("a dot").rect.center(), 0.0).expect("a hit");
        let action = figure.menu(&hit.target).remove(0).action;
        figure.apply_action(&action).expect("valid settings");
        assert_eq!(
            ["w", "r"].map(|id| figure.param_value(id)),
            [w, r].map(|it| Some(it.to_string()))
        );
    }
}

#[test]
fn each_box_grows_until_its_request_ends() {
    let mut figure = opening("frontier");
    for (target, times) in
        [("write-quorum", [1_010, 1_080, 1_151]), ("read-quorum", [1_155, 1_190, 1_241])]
    {
        let widths = times.map(|ms| {
            figure.seek(Time::ms(ms));
            width(&mut figure, target)
        });
        assert!(0.0 < widths[0] && widths[0] < widths[1] && widths[1] < widths[2], "{widths:?}");
        figure.seek(figure.end());
        assert!((width(&mut figure, target) - widths[2]).abs() < 0.01, "{target}");
    }
}

#[test]
fn faults_slow_only_the_readers_design() {
    let table = typed("").text_alternative();
    for (query, note) in [
        ("loss=5%", "message loss: write"),
        ("loss=30%", "message loss: write"),
        ("crash=10", "With crashes"),
        ("crash=120", "With crashes"),
    ] {
        let mut figure = typed(query);
        assert_eq!(figure.report().headline.title, "Faults slowed a request", "{query}");
        assert_eq!(figure.text_alternative(), table, "{query}");
        let texts = texts(&picture(&mut figure));
        assert!(texts.iter().any(|it| it.contains(note)), "{query}: {texts:?}");
    }
}

#[test]
fn the_read_waits_for_a_write_that_an_intervention_delays() {
    let mut figure = opening("frontier");
    figure.seek(Time::ms(1_010));
    figure.apply_action(&intervene("xB")).expect("a crash");
    finish(&mut figure);
    assert_eq!(figure.report().headline.title, "A request got no answer");
    assert!(width(&mut figure, "read-quorum") < 0.01, "the write was never confirmed");
    figure.adjust("w", "2");
    finish(&mut figure);
    // The retry reaches Dublin, and the read then needs a retry to replace Virginia too.
    assert!(amount(&figure, "own-write") > 250.0 && amount(&figure, "stale") < 1.0);
    assert_eq!(run(&figure.link(false).to_string()).hash(), figure.hash());
}

#[test]
fn another_store_or_a_setting_of_the_search_opens_the_search() {
    for (query, store) in [("store=one", "one"), ("y=lost", "lease"), ("in=iad.dub.lon", "lease")] {
        let mut figure = typed(query);
        assert_eq!(figure.param_value("store").as_deref(), Some(store), "{query}");
        assert!(figure.work_items().is_some() && figure.warnings().is_empty(), "{query}");
        figure.adjust("store", "quorums");
        finish(&mut figure);
        assert_eq!(figure.hash(), typed("").hash(), "{query}");
    }
}

#[test]
fn the_fault_sliders_of_the_search_end_earlier() {
    let mut figure = typed("loss=20%");
    let index = figure.entry().specs.iter().position(|it| it.id == "loss").expect("a slider");
    assert_eq!(figure.slider_end(index), params::percent(30));
    figure.adjust("store", "lease");
    assert_eq!(figure.slider_end(index), params::percent(1));
    assert_eq!(figure.param_value("loss").as_deref(), Some("1%"));
}

#[test]
fn a_phone_shows_both_quorum_sizes() {
    for (w, r) in [(1, 1), (3, 3), (5, 4)] {
        let scene = draw(&mut typed(&format!("w={w}&r={r}")), 0, PAGE_SIZES[1]);
        let shown: Vec<_> = texts(&scene).iter().map(|text| text.replace(' ', "")).collect();
        assert!(
            shown.contains(&format!("W={w}")) && shown.contains(&format!("R={r}")),
            "{shown:?}"
        );
    }
}
