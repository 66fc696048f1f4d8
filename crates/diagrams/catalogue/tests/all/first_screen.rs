//! The rules for a diagram's page: its tabs, visible controls and a short result.

use crate::helpers::{assert_none, finish, open, selected, visible_controls};
use crate::lessons;
use figure::{Figure, Frame, Headline, PaneTab, Tone};
use params::{Kind, Link, Spec};
use scene::{DrawnNetwork, Scene};
use scene_checks::{Legibility, Validate};

/// The picture's size in a page 1280 pixels wide, in a 700-pixel column, and in a 360-pixel column.
pub const SIZES: [(f32, f32); 3] = [(902.0, 460.0), (698.0, 360.0), (358.0, 330.0)];

/// The size of a picture with panes on a desktop page and on a phone page.
pub const PAGE_SIZES: [(f32, f32); 2] = [(866.0, 460.0), (358.0, 300.0)];

/// The smallest text in the main picture and in the other views, in pixels.
const MAIN_TEXT: f32 = 13.0;
const OTHER_TEXT: f32 = 11.0;

/// The longest title and sentence that fit the result's box, in characters.
const TITLE_MAX: usize = 28;
const SENTENCE_MAX: usize = 105;

pub fn draw(figure: &mut Figure, view: usize, (width, height): (f32, f32)) -> Scene {
    let mut scene = Scene::default();
    figure.draw(Frame { width, height, view, zoom: 1.0 }, &mut scene);
    scene
}

/// Draws a view once for each tab of its panes, or else once. The open tab stays open.
pub fn draw_tabs(figure: &mut Figure, view: usize, size: (f32, f32)) -> Vec<Scene> {
    in_each_tab(figure, view, size, draw)
}

/// Returns the networks that a view shows.
pub fn networks(
    figure: &mut Figure,
    view: usize,
    (width, height): (f32, f32),
) -> Vec<DrawnNetwork> {
    let networks = std::cell::RefCell::default();
    let play = scene::Playback { networks: Some(&networks), ..scene::Playback::PAUSED };
    figure.draw_with(Frame { width, height, view, zoom: 1.0 }, play, &mut Scene::default());
    networks.into_inner()
}

/// Returns the networks in all tabs of the main picture.
pub fn networks_in_tabs(figure: &mut Figure, size: (f32, f32)) -> Vec<DrawnNetwork> {
    in_each_tab(figure, 0, size, networks).concat()
}

fn in_each_tab<T>(
    figure: &mut Figure,
    view: usize,
    size @ (width, height): (f32, f32),
    draw: fn(&mut Figure, usize, (f32, f32)) -> T,
) -> Vec<T> {
    let tabs = figure.pane_tabs(Frame { width, height, view, zoom: 1.0 });
    let Some(open) = tabs.iter().find(|tab| tab.is_open) else {
        return vec![draw(figure, view, size)];
    };
    let draw_tab = |tab: &PaneTab| {
        figure.open_pane(tab.panes[0]);
        draw(figure, view, size)
    };
    let scenes = tabs.iter().map(draw_tab).collect();
    figure.open_pane(open.panes[0]);
    scenes
}

/// Draws a view in every tab at each of the [`SIZES`], and names each scene for messages.
pub fn draw_everywhere(figure: &mut Figure, view: usize) -> Vec<(String, Scene)> {
    SIZES.into_iter().flat_map(|size| named_tabs(figure, view, size)).collect()
}

/// Like [`draw_tabs`], with a name for each scene.
pub fn named_tabs(figure: &mut Figure, view: usize, size: (f32, f32)) -> Vec<(String, Scene)> {
    let id = figure.entry().view_ids().nth(view).expect("a view");
    let named = |scene: Scene| match pane_ids(&scene).as_str() {
        "" => (format!("{id} at {size:?}"), scene),
        panes => (format!("{id} ({panes}) at {size:?}"), scene),
    };
    draw_tabs(figure, view, size).into_iter().map(named).collect()
}

/// Returns the ids of a scene's panes, as the link key `panes` has them.
pub fn pane_ids(scene: &Scene) -> String {
    scene.panes.iter().map(|pane| pane.id).collect::<Vec<_>>().join(",")
}

/// Returns the problems of one view at the playhead, at every size and in every tab.
pub fn picture_problems(figure: &mut Figure, view: usize) -> Vec<String> {
    let entry = figure.entry();
    let is_main = view == 0 || entry.is_many_runs(view);
    let mut problems = Vec::new();
    for (name, scene) in draw_everywhere(figure, view) {
        let found = scene.illegible_texts(if is_main { MAIN_TEXT } else { OTHER_TEXT });
        let found = found.into_iter().chain(scene.validate().err());
        problems.extend(found.map(|problem| format!("{name}: {problem}")));
    }
    problems
}

/// Returns a message if a result does not fit its box.
pub fn result_problem(result: &Headline) -> Option<String> {
    let fits = |text: &str, max| (1..=max).contains(&text.chars().count());
    let is_short = fits(&result.title, TITLE_MAX) && fits(&result.sentence, SENTENCE_MAX);
    (!is_short).then(|| format!("the result does not fit its box: {result:?}"))
}

#[test]
fn at_most_six_controls_are_visible_besides_those_of_a_chosen_product() {
    let is_general = |spec: &&Spec| spec.when.iter().chain(spec.or_when).all(|(id, _)| *id != "db");
    for entry in selected() {
        for example in &lessons::of(entry.id).examples {
            let count =
                visible_controls(&open(&example.link)).into_iter().filter(is_general).count();
            assert!((1..=6).contains(&count), "{} shows {count} controls", example.link);
        }
    }
}

#[test]
fn timed_networks_show_latency_loss_and_crashes() {
    for entry in selected() {
        let expected: &[&str] = match entry.id {
            // `bivalence` has no time, and `layers` opens on a map that runs no protocol.
            "bivalence" | "layers" => &[],
            // Its two endpoints never crash.
            "hol" => &["latency in packets per round trip", "message loss"],
            _ => &["latency", "message loss", "node crashes"],
        };
        let figure = open(&lessons::of(entry.id).first_example().link);
        let labels: Vec<_> = visible_controls(&figure).iter().map(|spec| spec.label).collect();
        assert!(labels.ends_with(expected), "{}: {labels:?}", entry.id);
    }
}

/// Returns the values that a reader is likely to try first: each option, or points along a slider.
fn likely_values(spec: &Spec) -> Vec<u64> {
    match spec.kind {
        Kind::Choice(_) | Kind::Switch => (spec.min..=spec.max).collect(),
        _ => [2, 1, 3].map(|quarter| spec.min + (spec.max - spec.min) * quarter / 4).to_vec(),
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn an_untouched_page_has_a_result_that_each_visible_control_affects() {
    let mut problems = Vec::new();
    for entry in selected() {
        let example = lessons::of(entry.id).first_example();
        // Auxiliary runs are left out, because the reader must see an effect at once.
        let shown = |change: Option<(&str, String)>| {
            let mut figure = entry.open(&Link::parse_stored(&example.link).0);
            if let Some((id, value)) = change {
                drop(figure.set_param(id, &value));
            }
            while figure.work(10_000) {}
            figure.seek(example.at);
            (draw(&mut figure, 0, SIZES[0]).items, figure.report().headline)
        };
        let untouched = shown(None);
        let mut figure = open(&example.link);
        for spec in visible_controls(&figure) {
            let has_effect = |value| shown(Some((spec.id, spec.text(value)))) != untouched;
            if !likely_values(spec).into_iter().any(has_effect) {
                problems.push(format!("{}: {} changes nothing visible", entry.id, spec.id));
            }
        }
        finish(&mut figure);
        figure.seek(example.at);
        let result = figure.report().headline;
        if result.tone == Tone::Waiting
            || !result.sentence.contains(|character: char| character.is_numeric())
        {
            problems.push(format!("{} opens without a measured result: {result:?}", entry.id));
        }
    }
    assert_none(&problems);
}

#[test]
fn a_diagram_has_at_most_three_tabs() {
    const TABS: [(&str, &[&str]); 15] = [
        ("flp-triangle", &["Triangle", "Messages"]),
        ("bivalence", &["Overview"]),
        ("cap", &["Cluster"]),
        ("pacelc", &["Your store", "Map"]),
        ("evidence", &["Timeline"]),
        ("guarantees", &["Guarantees"]),
        ("guardian", &["Overview"]),
        ("hol", &["Streams"]),
        ("modes", &["Modes", "Timeline"]),
        ("latency", &["Trade-off", "All levels"]),
        ("quorums", &["Quorums", "Staleness"]),
        ("partitions", &["Faults", "Suspicions"]),
        ("evidence-cost", &["Yearly cost", "Real systems"]),
        ("layers", &["Overview", "Full map"]),
        ("frontier", &["Frontier"]),
    ];
    for entry in selected() {
        let others = entry.tabs().skip(1).filter(|view| view.tab);
        let labels: Vec<_> = entry.views[..1].iter().chain(others).map(|view| view.label).collect();
        let expected = TABS.iter().find(|(id, _)| *id == entry.id).map(|(_, labels)| *labels);
        assert_eq!(Some(labels.as_slice()), expected, "{}", entry.id);
    }
}

/// Returns the texts of the main picture on a wide page.
pub fn main_texts(figure: &mut Figure) -> Vec<String> {
    let text = |item| match item {
        scene::Item::Text { text, .. } => Some(text),
        _ => None,
    };
    draw(figure, 0, SIZES[0]).items.into_iter().filter_map(text).collect()
}
