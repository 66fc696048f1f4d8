//! After a change, a figure shows the earlier outcome, and reports faults that did not matter.

use crate::agreeing_texts::after_change;
use crate::first_screen::{draw, main_texts};
use crate::helpers::{finish, opening, run};
use figure::{Figure, Frame};
use scene::{Item, Scene};

const SIZE: (f32, f32) = (902.0, 460.0);

/// Moves a control after the picture was drawn, and returns the labels of the ghosts.
fn ghosts_after(figure: &mut Figure, id: &str, value: &str) -> Vec<String> {
    draw(figure, 0, SIZE);
    figure.adjust(id, value);
    while figure.work(10_000) {}
    let texts = main_texts(figure).into_iter().map(|text| text.replace('\u{a0}', " "));
    texts.filter_map(|text| Some(text.strip_prefix("before: ")?.to_owned())).collect()
}

#[test]
fn a_drag_keeps_the_ghost_and_the_scale_from_before_its_start() {
    let target = |figure: &mut Figure| {
        let hits = draw(figure, 0, SIZE).hits;
        hits.iter().find(|hit| hit.symbol == "sla").expect("the target").rect.center().x as i32
    };
    let mut figure = crate::latency::start_with_levels();
    let mut places = vec![target(&mut figure)];
    for scale in ["150", "175", "300", "150"] {
        let ghosts = ghosts_after(&mut figure, "scale", scale);
        assert_eq!(ghosts.last().map(String::as_str), Some("295 ms"), "{scale}");
        places.push(target(&mut figure));
    }
    let changes: Vec<bool> = places.windows(2).map(|pair| pair[0] != pair[1]).collect();
    assert_eq!(changes, [true, false, true, false]);
    assert!(ghosts_after(&mut figure, "scale", "100").is_empty());
}

#[test]
fn an_export_is_the_picture_of_its_link() {
    let mut figure = crate::latency::start_with_levels();
    assert!(!ghosts_after(&mut figure, "scale", "150").is_empty());
    let (mut export, mut linked) = (Scene::default(), run(&figure.link(false).to_string()));
    linked.seek(figure.now());
    figure
        .draw_for_export(Frame { width: SIZE.0, height: SIZE.1, view: 0, zoom: 1.0 }, &mut export);
    assert!(export.items == draw(&mut linked, 0, SIZE).items);
    assert!(export.items != draw(&mut figure, 0, SIZE).items, "the page keeps its ghosts");
}

#[test]
fn the_bar_of_pacelc_follows_the_latency() {
    let longest = |figure: &mut Figure| {
        finish(figure);
        let bar = |item| match item {
            Item::Rect { rect, style, .. } if style == scene::Style::fill(scene::Color::Orange) => {
                rect.w
            }
            _ => 0.0,
        };
        draw(figure, 0, SIZE).items.into_iter().map(bar).fold(0.0, f32::max)
    };
    let mut figure = opening("pacelc");
    let before = longest(&mut figure);
    assert!(!ghosts_after(&mut figure, "scale", "50").is_empty());
    assert!((0.4..0.6).contains(&(longest(&mut figure) / before)));
    ghosts_after(&mut figure, "scale", "400");
    assert!((3.8..4.2).contains(&(longest(&mut figure) / before)));
}

#[test]
fn each_choice_names_the_result_that_it_replaced() {
    let mut figure = opening("cap");
    assert_eq!(figure.report().earlier_result, None);
    for mode in ["cp", "ap"] {
        let expected = format!("Before your change: {}", figure.report().headline.lines().0);
        ghosts_after(&mut figure, "mode", mode);
        assert_eq!(figure.report().earlier_result, Some(expected));
    }
    figure.remove_intervention(0);
    finish(&mut figure);
    assert_eq!(figure.report().earlier_result, None);
}

#[test]
fn faults_are_harmless_only_if_the_result_is_as_without_them() {
    for id in ["guarantees", "latency"] {
        let (calm, mut harmless) = (opening(id).report(), Vec::new());
        assert_eq!(calm.harmless_faults, None);
        for loss in ["1%", "2%", "5%", "10%", "50%"] {
            let report = after_change(id, "loss", loss).report();
            let has_same_title = report.headline.title == calm.headline.title;
            assert!(report.harmless_faults.is_none() || has_same_title, "{id}, {loss}");
            harmless.push(report.harmless_faults);
        }
        assert!(
            harmless.iter().flatten().any(|it| it.contains("lost at random, but")),
            "{id}: {harmless:?}"
        );
        assert_eq!(harmless[4], None, "{id}");
    }
}

#[test]
fn a_loss_that_delayed_the_read_stays_on_the_map() {
    let mut figure = after_change("latency", "loss", "30%");
    assert_eq!(figure.report().harmless_faults, None);
    assert!(draw(&mut figure, 0, SIZE).hits.iter().any(|hit| hit.symbol == "lost"));
}

#[test]
fn a_bar_has_its_latency_only_after_its_read_has_returned() {
    let mut figure = crate::latency::start_with_levels();
    let shown = [1_050, 1_300, 1_400].map(|ms| {
        figure.seek(machine::Time::ms(ms));
        main_texts(&mut figure).iter().any(|text| text.starts_with("295"))
    });
    assert_eq!(shown, [false, false, true]);
}
