//! The services, messages and faults in the main picture of `guarantees`.

use crate::agreeing_texts::after_change;
use crate::first_screen::{SIZES, draw, main_texts};
use crate::helpers::{finish, opening, run};
use crate::lessons;
use crate::slider_helpers::means;
use figure::{CueKind, Figure};
use machine::Time;
use scene::{Color, Item, Rect, Scene};

const ID: &str = "guarantees";

fn area(scene: &Scene, target: &str) -> Rect {
    scene.hits.iter().find(|hit| hit.target.as_str() == target).expect(target).rect
}

/// Returns the number inside a service at a time in microseconds, and true if its fill is solid.
fn held(figure: &mut Figure, service: &str, us: u64) -> Option<(u32, bool)> {
    figure.seek(Time::us(us));
    let scene = draw(figure, 0, SIZES[0]);
    let x = area(&scene, service).center().x;
    scene.items.iter().find_map(|item| match item {
        Item::Text { at, text, color, .. } if (at.x - x).abs() < 1.0 => {
            Some((text.parse().ok()?, *color == scene::tokens::text_on(Color::Blue)))
        }
        _ => None,
    })
}

#[test]
fn a_cache_changes_when_the_reply_reaches_it() {
    // The reply leaves the store at 982 ms, and takes 2 ms for its three links.
    let mut figure = opening(ID);
    assert_eq!(
        [982_300, 983_000].map(|us| held(&mut figure, "part:1", us)),
        [None, Some((1, false))]
    );
    let link = &lessons::of(ID).example("through").expect("an example").link;
    let mut figure = run(&format!("{link}&cache=1s"));
    let values = [1_142_500, 1_143_500].map(|us| held(&mut figure, "part:0", us));
    assert_eq!(values, [Some((1, false)), Some((2, true))]);
}

#[test]
fn a_value_stays_solid_until_the_store_has_the_next_one() {
    let mut figure = run("guarantees?pace=manual&values=ordered&jitter=0%&ev=ic1-1@0.6,ic1-1@1.1");
    let values = [1_101_000, 1_120_000, 1_143_000].map(|us| held(&mut figure, "part:1", us));
    assert_eq!(values, [1, 1, 2].map(|value| Some((value, true))));
}

#[test]
fn the_story_starts_with_a_read_and_calls_a_value_stale_after_its_arrival() {
    let narration = opening(ID).narration();
    let verdict = narration.cues.iter().find(|cue| cue.kind == CueKind::StaleRead).expect("a cue");
    assert_eq!([narration.episode_start(), verdict.at], [900, 1_304].map(Time::ms));
}

#[test]
fn a_band_ends_below_the_service_that_ends_it() {
    for size in SIZES {
        let scene = draw(&mut opening(ID), 0, size);
        for (lane, service) in [("Order", "part:1"), ("Availability", "part:0")] {
            let band = scene.hits.iter().find(|hit| hit.label.starts_with(lane)).expect(lane);
            assert!((band.rect.right() - area(&scene, service).center().x).abs() < 1.0, "{lane}");
        }
    }
}

#[test]
fn each_failure_slider_leaves_its_mark_at_the_result() {
    let has = |mut figure: Figure, mark: &str| {
        main_texts(&mut figure).iter().any(|text| text.replace('\u{a0}', " ") == mark)
    };
    for (key, value, mark) in [
        ("loss", "25%", "lost, retried"),
        ("loss", "25%", "message lost"),
        ("crash", "42", "was down"),
        ("lat", "10ms", "wrote 2 in 22 ms"),
    ] {
        assert!(has(after_change(ID, key, value), mark) && !has(opening(ID), mark), "{mark}");
    }
}

#[test]
fn the_staleness_is_stated_as_a_lower_bound() {
    let mut figure = opening(ID);
    assert!(figure.report().headline.sentence.contains("overwritten at least"));
    figure.set_panes("summary").expect("a pane");
    assert!(main_texts(&mut figure).iter().any(|it| it.contains('≥') && it.ends_with("stale")));
}

#[test]
fn each_replica_shows_its_value() {
    let mut figure = opening(ID);
    let mut hits = draw(&mut figure, 0, SIZES[0]).hits;
    hits.retain(|hit| ["A", "B", "C"].contains(&hit.label.as_str()));
    assert_eq!(hits.len(), 3);
    for hit in hits {
        // The write reaches the followers at 1,122 ms, and is committed 20 ms later.
        let values =
            [1_101_000, 1_130_000, 1_450_000].map(|us| held(&mut figure, hit.target.as_str(), us));
        assert_eq!(values, [(1, false), (2, false), (2, true)].map(Some));
    }
}

#[test]
fn the_table_has_the_values_and_the_stale_read() {
    let rows = opening(ID).text_alternative().rows;
    let states: Vec<_> = rows.iter().map(|row| row[row.len() - 1].replace('\u{a0}', " ")).collect();
    assert_eq!(states, ["", "x = 1, expires in 1.03 s", "x = 2", "wrote 2", "got 1: stale"]);
}

#[test]
fn a_store_that_promises_less_does_not_look_better() {
    for (store, missing) in [("strong", 0), ("causal", 1), ("eventual", 3)] {
        let mut figure = opening(ID);
        figure.adjust("store", store);
        finish(&mut figure);
        let result = figure.report().headline;
        assert_eq!(
            (&*result.title, result.tone),
            ("2 of 6 guarantees survive", figure::Tone::Violated)
        );
        let picture =
            crate::agreeing_texts::picture(&mut figure, catalogue::guarantees::ENTRY.views[0].id);
        assert_eq!(picture.matches("never promised").count(), missing, "{store}: {picture}");
    }
}

#[test]
fn a_read_of_a_register_that_was_never_written_is_described_in_words() {
    let script = "pace=manual&values=ordered&jitter=0%&len=3s&ev=ic2-0@0.6,ic1-1@0.9,ic2-0@1.3";
    for (chain, expected) in
        [("store", "replies that x is empty"), ("cache,store", "finds x empty")]
    {
        let mut figure = run(&format!("{ID}?chain={chain}&cache=1.5s&{script}"));
        let mut texts = Vec::from_iter(figure.report().caption);
        texts.extend(figure.reason().map(|reason| reason.text));
        texts.extend(figure.report().verdicts.into_iter().map(|verdict| verdict.explanation));
        for ms in 600..1_400 {
            texts.extend(figure.narration().cue_at(Time::ms(ms)).map(|cue| cue.text.clone()));
        }
        for ms in (600..1_400).step_by(20) {
            figure.seek(Time::ms(ms));
            texts.extend(main_texts(&mut figure));
        }
        texts.dedup();
        let text = texts.join("\n").replace('\u{a0}', " ");
        assert!(text.contains(expected) && !text.contains("= empty"), "{chain}: {text}");
    }
    let caption = after_change(ID, "crash", "30").report().caption.expect("a caption");
    assert!(caption.starts_with("Client 2 finds x empty after the write"), "{caption}");
}

#[test]
fn a_longer_cache_lifetime_gives_more_stale_reads_up_to_the_sliders_end() {
    let stale = ["2.5s", "3.5s", "5s"].map(|it| means(&format!("{ID}?pace=manual&cache={it}"))[1]);
    assert!(stale[0] + 1.0 < stale[1] && stale[1] + 1.0 < stale[2], "{stale:?}");
}

#[test]
fn a_request_to_a_crashed_replica_is_not_called_lost_and_its_failure_names_its_client() {
    let mut figure =
        run("guarantees?v=1&chain=gateway:99.9%25,cache,store&cache=1500ms&down=1s&timeout=200ms\
         &tries=5&pace=manual&values=ordered&jitter=0%25&len=3s&panes=stage&crash=47&store=causal\
         &ev=ic1-1@0.6,ic2-0@0.9,ic1-1@1.1,ic2-0@1.3");
    figure.seek(Time::ms(2_300));
    let texts = crate::helpers::texts(&draw(&mut figure, 0, SIZES[0]));
    assert!(texts.iter().any(|it| it.ends_with("B was down")), "{texts:?}");
    assert!(!texts.iter().any(|it| it.starts_with("lost")), "{texts:?}");
    let cues = figure.narration().cues;
    for start in ["Client 1's write is refused.", "Client 2's read times out."] {
        assert!(cues.iter().any(|cue| cue.text.starts_with(start)), "{start}: {cues:?}");
    }
}

#[test]
fn a_service_that_is_drawn_as_crashed_names_its_replica() {
    let mut figure = run("guarantees?pace=manual&jitter=0%&ev=ic1-1@0.6,ic2-0@0.9,xB@1.2");
    figure.seek(Time::ms(1_300));
    for size in SIZES {
        let texts = crate::helpers::texts(&draw(&mut figure, 0, size));
        assert!(texts.iter().any(|it| it.ends_with("B is down")), "{size:?}: {texts:?}");
    }
}

#[test]
fn only_its_empty_lane_mentions_a_guarantee_that_no_store_offers() {
    for (store, absent) in [("strong", "visibility"), ("eventual", "recency")] {
        let mut figure = after_change(ID, "store", store);
        let mut texts = figure.text_alternative().rows.concat();
        texts.push(figure.report().headline.sentence);
        for panes in ["", "summary"] {
            figure.set_panes(panes).expect("a pane");
            texts.extend(main_texts(&mut figure));
            texts.extend(draw(&mut figure, 0, SIZES[0]).hits.into_iter().map(|hit| hit.label));
        }
        let is_empty_lane = |text: &str| ["Recency", "Recency: never promised"].contains(&text);
        texts.retain(|text| !is_empty_lane(text));
        assert!(!texts.join(" ").to_lowercase().contains(absent), "{store}: {texts:?}");
    }
}
