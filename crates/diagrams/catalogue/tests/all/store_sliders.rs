//! The pictures and captions of the store diagrams after a reader has moved a slider.

use crate::helpers::{amount, former_start, measured, opening, run};
use figure::{Figure, Frame};
use machine::Time;
use scene::{Item, Scene};

fn moved(mut figure: Figure, settings: &str) -> Figure {
    for (id, value) in settings.split('&').filter_map(|pair| pair.split_once('=')) {
        figure.adjust(id, value);
        while figure.work(10_000) {}
    }
    figure
}

fn caption(figure: &Figure) -> String {
    figure.report().caption.expect("a caption").replace('\u{a0}', " ")
}

fn draw(figure: &mut Figure, view: Option<&str>) -> Scene {
    let view = figure.entry().view_index(view).expect("a view");
    let mut scene = Scene::default();
    figure.draw(Frame { width: 902.0, height: 460.0, view, zoom: 1.0 }, &mut scene);
    scene
}

/// Returns the items of the main picture without its texts.
fn shapes(figure: &mut Figure) -> Vec<Item> {
    let mut items = draw(figure, None).items;
    items.retain(|item| !matches!(item, Item::Text { .. }));
    items
}

#[test]
fn an_automatic_election_timeout_is_150_ms_or_five_latencies() {
    for link in ["cap?mode=cp&len=3s", "guardian?len=3s"] {
        let fingerprint = |query: &str| run(&format!("{link}&{query}")).fingerprint();
        assert_eq!(fingerprint("et=auto"), fingerprint(""));
        assert_eq!(fingerprint("et=auto&lat=40ms"), fingerprint("lat=40ms"));
        assert_eq!(fingerprint("et=auto&lat=60ms"), fingerprint("et=300ms&lat=60ms"));
        assert_ne!(fingerprint("et=auto&lat=60ms"), fingerprint("lat=60ms"));
    }
}

#[test]
fn only_the_word_auto_selects_the_automatic_timeout() {
    for (text, value) in [("auto", "auto"), (" Auto", "auto"), ("0", "20ms"), ("-1", "20ms")] {
        let figure = run(&format!("cap?len=1s&et={text}"));
        assert_eq!(figure.param_value("et").as_deref(), Some(value));
        assert_eq!(figure.warnings().is_empty(), value == "auto");
    }
    assert_eq!(run("cap?len=1s&hb=auto").warnings().len(), 1);
}

#[test]
fn a_consistent_store_works_between_continents() {
    for latency in ["80ms", "120ms", "180ms"] {
        let cap = moved(opening("cap"), &format!("mode=cp&lat={latency}"));
        let text = caption(&cap);
        assert!(text.contains("is not a majority"), "{text}");
        assert!(amount(&cap, "writes") > 1.5, "{latency}");
        let guardian = moved(opening("guardian"), &format!("lat={latency}"));
        assert!(caption(&guardian).contains("a client read a stale value"), "{latency}");
    }
}

#[test]
fn a_caption_names_the_timeout_that_is_too_short() {
    for (id, settings, cause) in [
        ("cap", "et=150ms&mode=cp&lat=120ms", "a candidate gives up after 150 ms to 300 ms"),
        ("cap", "mode=cp&lat=500ms", "a client waits only 200 ms"),
        ("evidence", "check=leader&lat=500ms", "the election timeout follows the lease of 1 s"),
        ("guarantees", "lat=500ms", "a client waits only 200 ms"),
        ("evidence", "check=majority&lat=500ms", "the election timeout follows the lease of 1 s"),
    ] {
        let text = caption(&moved(former_start(id), settings));
        assert!(text.contains(cause), "{id} at {settings}: {text}");
    }
}

#[test]
fn durations_and_crashes_are_drawn() {
    for (id, stops) in [
        ("quorums", ["lat=1ms", "lat=110ms", "lat=500ms"]),
        ("quorums", ["crash=0", "crash=30", "crash=60"]),
        ("evidence", ["crash=0", "crash=30", "crash=60"]),
    ] {
        let pictures = stops.map(|stop| shapes(&mut moved(opening(id), stop)));
        assert!(pictures[0] != pictures[1] && pictures[1] != pictures[2], "{id} at {stops:?}");
    }
}

#[test]
fn an_empty_register_has_no_old_value() {
    let text = caption(&moved(former_start("cap"), "lat=500ms"));
    assert!(text.starts_with("Client 2 finds no value in x"), "{text}");
}

#[test]
fn the_partition_is_not_blamed_for_a_write_that_failed_before_it() {
    let text = caption(&moved(former_start("cap"), "mode=cp&loss=50%"));
    assert!(text.starts_with("The network loses 50 % of all messages"), "{text}");
}

#[test]
fn a_cached_copy_has_no_duration_until_it_is_gone() {
    let mut figure = run(
        "guarantees?cache=1.5s&pace=manual&values=ordered&jitter=0&len=3s&ev=ic1-1@0.5,ic1-0@0.8,ic1-0@2.6",
    );
    for (at, label) in [(2_000, "x = 1, still cached"), (3_000, "x = 1 for 1.5 s")] {
        figure.seek(Time::ms(at));
        let is_label = |item: &Item| matches!(item, Item::Text { text, .. } if text.replace('\u{a0}', " ") == label);
        assert!(draw(&mut figure, Some("ages")).items.iter().any(is_label), "{label}");
    }
}

#[test]
fn a_level_keeps_its_latency_when_it_is_selected() {
    let [other, selected] = ["index", "bounded"].map(|level| {
        let mut figure = measured(&format!(
            "latency?level={level}&writes=local&pace=manual&values=ordered&len=2s\
             &panes=levels&ev=ic1-1@0.6,ic1-1@1,ic3-0@1.1"
        ));
        let hits = draw(&mut figure, Some("curve")).hits;
        let bar = hits.iter().find(|hit| hit.target.as_str() == "way:bounded").expect("a bar");
        bar.label.split(',').next().expect("a latency").to_owned()
    });
    assert_eq!(other, selected);
}
