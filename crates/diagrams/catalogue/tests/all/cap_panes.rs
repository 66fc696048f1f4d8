//! The panes of the CAP diagram: its stage, its timeline and its summary.

use crate::agreeing_texts::after_change;
use crate::first_screen::draw;
use crate::helpers::{finish, intervene, opening, run, violated};
use crate::helpers::{texts, word_count};
use crate::lessons;
use figure::Figure;
use machine::Time;
use scene::{Color, Item, Rect, Scene, Style};
use scene_checks::Legibility;

const DESKTOP: (f32, f32) = (866.0, 460.0);
const PHONE: (f32, f32) = (358.0, 300.0);

fn area_of(scene: &Scene, target: &str) -> Rect {
    scene.hits.iter().rfind(|hit| hit.target.as_str() == target).expect(target).rect
}

fn summary(figure: &mut Figure, size: (f32, f32)) -> Scene {
    figure.set_panes("summary").expect("the pane");
    draw(figure, 0, size)
}

/// Returns the accessible names of the CP zone and the AP zone, which state their outcomes.
fn zones(figure: &mut Figure) -> Vec<String> {
    let hits = summary(figure, DESKTOP).hits.into_iter();
    hits.map(|hit| hit.label.replace('\u{a0}', " ")).collect()
}

#[test]
fn the_start_and_the_first_step_have_few_words_and_the_same_places() {
    let example = lessons::of("cap").first_example();
    assert!(word_count(&draw(&mut opening("cap"), 0, DESKTOP)) <= 35);
    for size in [DESKTOP, PHONE] {
        let [first, second] = [0, 1].map(|index| {
            let step = &example.steps()[index];
            let mut figure = run(&step.link);
            figure.seek(step.at);
            draw(&mut figure, 0, size)
        });
        assert!(word_count(&first) <= 10, "{:?}", texts(&first));
        for target in ["n:A", "n:B", "n:C", "n:c1", "n:c2"] {
            assert_eq!(area_of(&first, target), area_of(&second, target), "{target}");
        }
    }
}

#[test]
fn each_zone_has_the_outcomes_of_its_own_run_and_the_chosen_one_is_marked() {
    for mode in ["ap", "cp"] {
        let mut figure = after_change("cap", "mode", mode);
        let expected = [
            "Consistency (CP), Majority: wrote 2, Minority: read refused",
            "Availability (AP), Majority: wrote 2, Minority: got 1: stale",
        ];
        assert_eq!(zones(&mut figure), expected, "{mode}");
        figure.set_controls(&["mode"]);
        let scene = summary(&mut figure, DESKTOP);
        let zone = area_of(&scene, &format!("zone:{mode}"));
        let mark = Item::Rect { rect: zone, radius: 10.0, style: Style::stroke(Color::Ink, 2.5) };
        assert!(scene.items.contains(&mark), "{mode}");
    }
}

#[test]
fn the_summary_shows_no_outcome_before_its_time() {
    let mut figure = opening("cap");
    figure.seek(Time::ms(1_000));
    let expected = [
        "Consistency (CP), Majority: writing 2…, Minority: no requests yet",
        "Availability (AP), Majority: wrote 2, Minority: no requests yet",
    ];
    assert_eq!(zones(&mut figure), expected);
}

#[test]
fn the_start_keeps_its_outcome_under_extreme_latency_heavy_loss_and_crashes() {
    for (key, value) in [("lat", "1ms"), ("lat", "500ms"), ("loss", "42%"), ("crash", "60")] {
        for (mode, title) in [("ap", "Not linearizable"), ("cp", "Not available")] {
            let mut figure = after_change("cap", "mode", mode);
            assert_eq!(figure.adjust(key, value).warning, None);
            finish(&mut figure);
            assert!(figure.report().headline.title.starts_with(title), "{}", figure.link(true));
        }
    }
}

#[test]
fn an_early_heal_prevents_the_stale_read() {
    let mut figure = opening("cap");
    figure.seek(Time::ms(1_050));
    figure.apply_action(&intervene("h")).expect("the heal");
    finish(&mut figure);
    assert_eq!(violated(&figure), [""; 0]);
    figure.seek(figure.end());
    assert!(zones(&mut figure).iter().all(|zone| zone.ends_with("Minority: no requests")));
}

#[test]
fn the_summary_claims_only_what_a_run_has() {
    for (query, expected) in [
        ("part=none&mode=cp", "No partition: "),
        ("part=bridge", "Partial partition: "),
        ("nodes=2&pace=manual", "One side: no requests, The rest: no requests"),
        ("pace=manual&clients=2&homes=ends&ev=ic1-1@1.2", "Minority: no requests"),
    ] {
        let zones = zones(&mut run(&format!("cap?{query}")));
        assert!(zones.len() == 2 && zones.iter().all(|it| it.contains(expected)), "{zones:?}");
    }
}

#[test]
fn the_summary_answers_to_the_sliders_and_stays_legible() {
    let calm = texts(&summary(&mut opening("cap"), DESKTOP));
    for (key, value) in [("lat", "1ms"), ("lat", "500ms"), ("loss", "43%"), ("crash", "60")] {
        let mut figure = after_change("cap", key, value);
        assert_ne!(texts(&summary(&mut figure, DESKTOP)), calm, "{key}={value}");
        for size in [DESKTOP, PHONE, (700.0, 400.0)] {
            let scene = summary(&mut figure, size);
            assert_eq!(scene.illegible_texts(13.0), [""; 0], "{key}={value} at {size:?}");
        }
    }
}

#[test]
fn an_author_renames_the_summarys_labels() {
    let mut figure = run("cap?names=cp:C+P,ap-products:Riak");
    let texts = texts(&summary(&mut figure, PHONE));
    assert!(texts.contains(&"Riak".to_owned()), "{texts:?}");
    assert!(!texts.iter().any(|it| it.contains("Cassandra") || it.contains("(CP)")), "{texts:?}");
}

#[test]
fn losses_neither_pile_up_nor_outlast_the_heal() {
    let mut figure = after_change("cap", "loss", "43%");
    let heal = figure.interventions().last().expect("the heal").at;
    let mut count_at = |at| {
        figure.seek(at);
        draw(&mut figure, 0, DESKTOP).hits.iter().filter(|hit| hit.symbol == "lost").count()
    };
    let most = (0..100).map(|step| count_at(heal * step / 100)).max();
    assert!(most.is_some_and(|count| (1..=3).contains(&count)), "{most:?}");
    assert_eq!(count_at(heal), 0);
}

#[test]
fn many_clients_get_a_taller_timeline() {
    let height = |clients: u8| {
        let scene = draw(&mut run(&format!("cap?clients={clients}&len=1s")), 0, DESKTOP);
        scene.pane("timeline").expect("the timeline").h
    };
    assert!(height(6) > height(2) + 60.0);
}
