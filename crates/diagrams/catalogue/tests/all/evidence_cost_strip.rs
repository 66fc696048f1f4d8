//! The strip of `evidence-cost` plays the run from which the selected point is measured.

use crate::first_screen::{SIZES, draw, main_texts, picture_problems};
use crate::helpers::{amount, assert_none, finish, opening, run};
use crate::resting::label_problems;
use figure::{CueKind, Figure};
use machine::Time;
use scene::Item;

const KINDS: [&str; 6] = ["all", "ring", "swim", "lease", "reads", "certificate"];

fn computed(query: &str) -> Figure {
    run(&format!("evidence-cost?harm=200&rate=0.1&{query}"))
}

fn time_of(figure: &Figure, kind: CueKind) -> Time {
    figure.narration().cues.iter().find(|cue| cue.kind == kind).expect("a cue").at
}

fn shows(figure: &mut Figure, at: Time, fragment: &str) -> bool {
    figure.seek(at);
    main_texts(figure).iter().any(|text| text.replace('\u{a0}', " ").contains(fragment))
}

#[test]
fn the_played_wait_is_the_measured_downtime_of_every_method() {
    for kind in KINDS {
        let figure = computed(&format!("kind={kind}&life=3s"));
        let wait = time_of(&figure, CueKind::Done) - time_of(&figure, CueKind::Crash);
        assert!((wait.as_ms_f64() - amount(&figure, "dead")).abs() < 1.0, "{kind}: {wait}");
    }
}

#[test]
fn the_wait_gets_its_price_when_the_new_lease_arrives() {
    let mut figure = computed("life=10s&crashes=20");
    let end = time_of(&figure, CueKind::Done);
    for text in ["waited 7.6 s", "7.6 s wait × 20 crashes", "$510 a year"] {
        let shown = [end - Time::us(1), end].map(|at| shows(&mut figure, at, text));
        assert_eq!(shown, [false, true], "{text}");
    }
}

#[test]
fn lost_renewals_play_first_and_do_not_leave_the_crashed_node() {
    for (loss, is_marked, cost) in
        [("0%", false, "$64 a year"), ("25%", true, "$22 million a year")]
    {
        let mut figure = computed(&format!("life=10s&loss={loss}"));
        assert!(shows(&mut figure, Time::s(20), cost), "{loss}");
        assert_eq!(shows(&mut figure, Time::s(20), "With false suspicions"), is_marked);
        for (at, is_drawn) in [(Time::ms(19), is_marked), (Time::s(20), false)] {
            figure.seek(at);
            let hits = draw(&mut figure, 0, SIZES[0]).hits;
            assert_eq!(
                hits.iter().any(|it| it.target.as_str().starts_with("trial-loss")),
                is_drawn
            );
        }
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn every_method_ends_within_the_run_and_stays_legible() {
    let mut problems = Vec::new();
    for kind in KINDS {
        for query in ["n=9&life=30s", "n=3&life=100ms&lat=500ms", "n=4&loss=50%", "n=3&lat=1ms"] {
            let mut figure = computed(&format!("kind={kind}&{query}"));
            for at in [Time::ms(10), time_of(&figure, CueKind::Done)] {
                figure.seek(at);
                let found =
                    [picture_problems(&mut figure, 0), label_problems(&mut figure)].concat();
                problems.extend(found.iter().map(|it| format!("{kind}, {query}, {at} s: {it}")));
            }
        }
    }
    assert_none(&problems);
}

#[test]
fn the_two_costs_add_up_to_the_rounded_total() {
    let mut figure = computed("life=10s");
    for text in ["$64 a year", "$1260 a year", "about $1300"] {
        assert!(shows(&mut figure, Time::s(20), text), "{text}");
    }
    assert!(figure.reason().expect("a reason").text.contains("costs $1260"));
}

#[test]
fn an_interval_has_a_request_and_a_reply_for_each_replica() {
    for (replicas, text) in [(5, "10 messages every 4.9 s"), (7, "14 messages every 4.9 s")] {
        assert!(shows(&mut computed(&format!("life=10s&n={replicas}")), Time::s(20), text));
    }
}

#[test]
fn the_table_ends_with_the_measured_run() {
    let row = computed("life=10s").text_alternative().rows.pop().expect("a row").join(" ");
    for text in ["A renews", "4 other replicas poll", "A crashes", "takes over after 7.6"] {
        assert!(row.contains(text), "{row}");
    }
}

#[test]
fn the_column_of_costs_is_drawn_with_its_label_nearby() {
    for size in SIZES.into_iter().chain([(368.0, 330.0)]) {
        let mut figure = opening("evidence-cost");
        finish(&mut figure);
        let items = draw(&mut figure, 0, size).items;
        let column = items.iter().find_map(|item| match item {
            Item::Rect { rect, .. } if rect.w < 10.0 && rect.h > 40.0 => Some(*rect),
            _ => None,
        });
        let column = column.expect("a column");
        let is_label = |item: &Item| match item {
            Item::Text { at, text, .. } if text.replace('\u{a0}', " ").ends_with("10 s") => {
                at.y < column.bottom() && (at.x - column.x).abs() < 0.2 * size.0
            }
            _ => false,
        };
        assert!(items.iter().any(is_label), "{size:?}");
    }
}

#[test]
fn heavy_loss_plays_a_lease_that_lapses_without_a_crash() {
    let mut figure = crate::agreeing_texts::after_change("evidence-cost", "loss", "20%");
    let trial = figure.narration().cues.remove(0);
    assert!(trial.text.contains("lease lapses without a crash"), "{}", trial.text);
    let shows_lapse = [trial.at, trial.until * 3 / 4, trial.until].map(|at| {
        figure.seek(at);
        main_texts(&mut figure).join(" ").contains("lapsed")
    });
    assert_eq!(shows_lapse, [false, true, false]);
}
