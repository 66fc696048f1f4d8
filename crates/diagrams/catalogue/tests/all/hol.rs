//! The sliders, the result and the packets of the `hol` diagram.

use crate::first_screen::{SIZES, draw};
use crate::helpers::{amount, run};
use crate::lessons;
use crate::slider_helpers::{means, sampled_run};
use figure::{Frame, Tone};
use machine::Time;
use scene::{Item, Point, Scene};
use scene_checks::Validate;

#[test]
fn the_curves_show_the_mean_delays_of_the_figure() {
    let (values, shown) = sampled_run("hol?loss=10%");
    for (value, id) in values.into_iter().zip(["tcp-mean", "quic-mean"]) {
        assert!((value - amount(&shown, id)).abs() < 0.01, "{id}");
    }
    let (low, high) = (means("hol?loss=2%"), means("hol?loss=20%"));
    assert!(low[1] < low[0] && low[0] < high[0], "{low:?} {high:?}");
}

#[test]
fn the_result_agrees_with_the_stalls() {
    let mut burst = run("hol?loss=0%&ev=d20@0,d21@0,d22@0,d23@0,d24@0");
    burst.seek(Time::ms(750));
    assert_eq!(burst.report().headline.title, "Stalled by missing packets");
    assert_eq!(run("hol?loss=0%").report().headline.tone, Tone::Measured);
}

#[test]
fn a_click_drops_a_packet_at_once() {
    let (mut figure, mut scene) = (run("hol?loss=0%"), Scene::default());
    figure.seek(Time::ms(750));
    figure.draw(Frame { width: 902.0, height: 460.0, view: 0, zoom: 1.0 }, &mut scene);
    let packet = scene.hits.iter().find(|hit| hit.label.contains("acket 21")).expect("a packet");
    let direct = figure.menu(&packet.target).into_iter().find(|item| item.direct);
    assert_eq!(direct.expect("an action").label, "Drop packet 21");
}

#[test]
fn every_preset_draws_in_every_view_at_every_moment() {
    for preset in &lessons::of(catalogue::hol::ENTRY.id).examples {
        let (link, _) = params::Link::parse_stored(&format!("hol?{}", preset.query()));
        let mut figure = catalogue::hol::ENTRY.open(&link);
        assert_eq!(figure.warnings(), [], "{}", preset.id);
        let end = figure.end().as_us();
        for (tenth, view) in (0..=10).flat_map(|tenth| [(tenth, 0), (tenth, 1)]) {
            figure.seek(Time::us(end * tenth / 10));
            let mut scene = Scene::default();
            let frame =
                Frame { width: 390.0 + 60.0 * tenth as f32, height: 472.0, view, zoom: 1.0 };
            figure.draw(frame, &mut scene);
            assert_eq!(scene.validate(), Ok(()), "{} at {}", preset.id, figure.now());
        }
    }
}

#[test]
fn the_narration_of_a_stall_has_no_count_that_could_become_outdated() {
    let cues = run("hol?loss=12%").narration().cues;
    assert!(cues.iter().any(|cue| cue.kind.id() == "quic-stall"));
    assert!(cues.iter().all(|cue| !cue.text.contains("of 4 streams")), "{cues:?}");
}

#[test]
fn a_setting_that_changes_the_lesson_is_explained() {
    for (id, value, phrase) in [("d", "1", "is resent before"), ("k", "1", "one stream")] {
        let mut figure = run("hol?loss=0%&ev=d20@0");
        figure.adjust(id, value);
        while figure.work(10_000) {}
        let cause = figure.report().explanation.expect(id).cause;
        assert!(cause.contains(phrase), "{cause}");
    }
}

#[test]
fn the_packet_that_stalls_the_streams_is_named_even_in_a_low_picture() {
    for streams in [1, 4, 12] {
        let mut figure = run(&format!("hol?loss=0%&ev=d20@0&k={streams}"));
        figure.seek(Time::ms(750));
        for size in SIZES.into_iter().chain([(698.0, 280.0)]) {
            let items = format!("{:?}", draw(&mut figure, 0, size).items);
            assert!(items.contains("packet 21 is lost"), "{streams} streams at {size:?}");
        }
    }
}

#[test]
fn a_change_rests_on_the_whole_stall_and_only_the_caption_counts_its_streams() {
    for (id, value, stalled) in [("k", "7", 7), ("d", "60", 4), ("mode", "window", 4)] {
        let mut figure = run("hol?loss=0%&ev=d20@0");
        figure.adjust(id, value);
        let caption = figure.report().caption.expect(id);
        assert!(caption.starts_with("Packet 21 ") && caption.contains("stalls 1 of"), "{caption}");
        assert!(caption.contains(&format!("stalls {stalled} of")), "{caption}");
        let items = format!("{:?}", draw(&mut figure, 0, (902.0, 460.0)).items);
        // Each transport names its loss, and TCP has one status for all the streams behind it.
        let statuses = ["stalled: needs", "stalled behind"].map(|it| items.matches(it).count());
        assert_eq!(statuses, [2, 1], "{id}");
        assert!(!items.contains(" streams"), "{id}");
    }
}

#[test]
fn held_packets_are_delivered_when_the_gap_is_filled() {
    let mut figure = run("hol?loss=0%&ev=d20@0");
    for size in SIZES {
        let mut places = |ms, prefix: &str, symbol: &str| -> Vec<f32> {
            figure.seek(Time::ms(ms));
            let hits = draw(&mut figure, 0, size).hits.into_iter();
            hits.filter(|it| it.symbol == symbol && it.target.as_str().starts_with(prefix))
                .map(|it| it.rect.x)
                .collect()
        };
        // TCP holds eleven packets of four streams, and QUIC two of one stream.
        assert_eq!([754, 756].map(|ms| places(ms, "p:", "waits").len()), [13, 0]);
        let leaving = [754, 770, 820, 836].map(|ms| places(ms, "d:", "given"));
        assert_eq!(leaving.each_ref().map(Vec::len), [0, 5, 5, 0]);
        assert!(leaving[1].iter().zip(&leaving[2]).all(|(early, late)| early + 20.0 < *late));
    }
}

/// Returns the places of a text in the main picture at a time, with those of TCP first.
fn places_of(query: &str, ms: u64, wanted: &str) -> Vec<Point> {
    let mut figure = run(&format!("hol?loss=0%&{query}"));
    figure.seek(Time::ms(ms));
    let place = |item: &Item| match item {
        Item::Text { at, text, .. } if text == wanted => Some(*at),
        _ => None,
    };
    draw(&mut figure, 0, (902.0, 460.0)).items.iter().filter_map(place).collect()
}

#[test]
fn a_loss_its_held_packets_and_its_retransmission_stay_in_order_under_one_number() {
    for (query, ms) in [("ev=d20@0", 790), ("ev=d20@0", 820), ("ev=d20@0&mode=window", 1_230)] {
        let [lost, next, later] = ["21", "25", "29"].map(|it| places_of(query, ms, it));
        let row = [lost[0], next[0], later[0], lost[1]];
        assert!(row.is_sorted_by(|a, b| a.x < b.x && (a.y - b.y).abs() < 1.0), "{query}: {row:?}");
    }
}

#[test]
fn a_loss_is_named_beside_its_own_row_or_with_its_stream() {
    let [name, packet] = ["packet 4 is lost", "4"].map(|it| places_of("ev=d3@0", 300, it)[0]);
    assert!(name.y > packet.y && name.distance(packet) < 45.0, "{name:?} {packet:?}");
    assert_eq!(places_of("ev=d2@0", 300, "stream 3: packet 3 is lost").len(), 1);
    assert_eq!(places_of("ev=d3@0,d4@0", 300, "packet 4 is lost").len(), 1);
}

#[test]
fn the_picture_ends_on_the_last_stall_at_its_usual_scale() {
    let mut figure = run("hol?loss=0%&ev=d20@0");
    for size in SIZES {
        let [stalled, done] = [Time::ms(750), figure.end()].map(|at| {
            figure.seek(at);
            let hits = draw(&mut figure, 0, size).hits;
            hits.iter().find(|hit| hit.symbol == "lost").expect("the lost packet").rect.w
        });
        assert!((stalled - done).abs() < 0.1, "{size:?}: {stalled}, {done}");
    }
}
