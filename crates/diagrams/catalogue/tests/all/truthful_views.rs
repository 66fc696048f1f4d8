//! The views behind the main picture show its colours and its causes, and hide no result.

use crate::first_screen::SIZES;
use crate::helpers::{former_start, measured, opening, run};
use figure::sketch::Fill;
use figure::{Figure, Frame, ValueRole};
use machine::Time;
use scene::{Color, Item, Scene};

fn view(figure: &mut Figure, id: &str, (width, height): (f32, f32)) -> Scene {
    let (mut scene, view) = (Scene::default(), figure.entry().view_index(Some(id)).expect(id));
    figure.draw(Frame { width, height, view, zoom: 1.0 }, &mut scene);
    scene
}

fn texts(scene: &Scene) -> Vec<&str> {
    let items = scene.items.iter();
    items
        .filter_map(|it| if let Item::Text { text, .. } = it { Some(&**text) } else { None })
        .collect()
}

/// Returns the value and the colour of each node in the sketch. A hollow node has no colour.
/// A pale node is left out, because its value is not confirmed.
fn sketched_values(figure: &Figure, now: Time) -> Vec<(String, Option<Color>)> {
    let (_, sketch) = &figure.sheet().expect("a sketch").runs[0];
    let nodes = sketch.actors.iter().filter(|actor| actor.home.is_none());
    let values = nodes.map(|node| &node.look(now).expect("a look").value);
    let values = values.filter(|it| it.fill != Fill::Pale);
    values.map(|it| (it.text.clone(), (it.fill != Fill::Hollow).then(|| it.color()))).collect()
}

#[test]
fn the_sketch_of_pacelc_has_a_blue_majority_and_a_hollow_minority() {
    let blue = Some(Color::Blue);
    for (figure, expected) in [
        (opening("pacelc"), &[blue, blue, None][..]),
        (former_start("pacelc"), &[blue, blue, blue, None, None]),
    ] {
        let colours = sketched_values(&figure, figure.now()).into_iter().map(|(_, colour)| colour);
        assert_eq!(colours.collect::<Vec<_>>(), expected);
    }
}

#[test]
fn only_the_newest_value_of_a_long_run_is_blue() {
    // A store that keeps siblings has several newest values.
    let mut figure = run("cap?mode=ap&merge=lww&keys=1&part=minority&len=2s");
    let mut counts = [0, 0];
    for now in (500..2_000).step_by(50).map(Time::ms) {
        figure.seek(now);
        let values = figure.report().values;
        let newest = values.iter().find(|it| it.role == ValueRole::Newest).expect("a write");
        for (value, colour) in sketched_values(&figure, now) {
            let is_newest = newest.text == format!("x = {value}");
            assert_eq!(colour, is_newest.then_some(Color::Blue), "{value} at {now} s");
            counts[usize::from(is_newest)] += 1;
        }
    }
    assert!(counts.iter().all(|count| *count > 10), "{counts:?}");
}

#[test]
fn a_stale_read_from_a_cache_has_its_cause_in_the_messages() {
    let mut figure = opening("guarantees");
    for size in SIZES {
        let lanes = view(&mut figure, "lanes", size);
        assert!(texts(&lanes).contains(&"from the cache"), "{size:?}: {:?}", texts(&lanes));
    }
    // The first read has missed the cache, and has filled it.
    figure.seek(Time::ms(1_000));
    assert!(!texts(&view(&mut figure, "lanes", SIZES[0])).contains(&"from the cache"));
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_cheapest_lifetime_is_visible_beside_a_ruinous_one() {
    let mut figure = opening("evidence-cost");
    let entry = figure.entry();
    figure.curves().expect("a curve").complete(entry);
    let scene = view(&mut figure, "runs", SIZES[0]);
    let dots = scene.hits.iter().filter(|hit| hit.label.starts_with("Run 1,"));
    let depths: Vec<f32> = dots.map(|hit| hit.rect.center().y).collect();
    let deepest = depths.iter().copied().fold(0.0, f32::max);
    // The first lifetime is the ruinous one.
    for end in [depths[1], depths[depths.len() - 1]] {
        assert!(deepest - end > 40.0, "{depths:?}");
    }
    assert!(texts(&scene).contains(&"yearly cost ($, log scale)"), "{:?}", texts(&scene));
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_selected_series_is_painted_last_and_thickest() {
    for (link, id, color) in [
        ("partitions?det=fixed", "detectors", Color::Ink),
        ("partitions?det=jk", "detectors", Color::Blue),
    ] {
        let scene = view(&mut measured(link), id, SIZES[0]);
        let (mut lines, mut is_series) = (Vec::new(), false);
        for item in &scene.items {
            match item {
                Item::Series(_) | Item::EndSeries => is_series = *item != Item::EndSeries,
                Item::Path { style, .. } if is_series => lines.push(*style),
                _ => {}
            }
        }
        let (last, earlier) = lines.split_last().expect("lines");
        assert_eq!(last.stroke, Some(color), "{link}, {id}");
        let others: Vec<_> = earlier.iter().filter(|it| it.stroke != Some(color)).collect();
        assert!(others.len() >= 5 && others.iter().all(|it| 2.0 * it.width < last.width), "{link}");
    }
}
