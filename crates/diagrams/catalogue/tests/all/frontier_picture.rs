//! The pictures of the search in `frontier`.

use crate::agreeing_texts::picture;
use crate::first_screen::{SIZES, draw, picture_problems};
use crate::helpers::{amount, assert_none, finish, open, run};
use crate::resting::label_problems;
use figure::{Figure, Frame};
use machine::Time;
use scene::metrics::text_width;
use scene::{Item, Playback, Point, Rect, Scene, Target};

const OUTAGE: &str = "frontier?v=1&y=lost&net=continents&users=iad.dub.lon&in=iad.sea.dub&lead=sea";

fn start() -> Figure {
    let mut figure = run(OUTAGE);
    finish(&mut figure);
    figure.seek(Time::s(3));
    figure
}

fn position(scene: &Scene, label: &str) -> Point {
    scene.hits.iter().find(|hit| hit.label.starts_with(label)).expect(label).rect.center()
}

#[test]
fn the_search_and_its_retired_panes_open_on_the_chart_alone() {
    for panes in ["", "&panes=stage", "&panes=rival", "&panes=chart,stage"] {
        let figure = open(&format!("{OUTAGE}{panes}"));
        assert_eq!(figure.warnings(), [], "{panes}");
        assert_eq!(Vec::from_iter(figure.panes().iter().map(|it| it.id)), ["chart"], "{panes}");
    }
}

#[test]
fn moving_the_leader_or_a_replica_moves_the_diamond() {
    let mut figure = start();
    let mut choose = |label: &str| {
        let regions = (0..5).map(|it| Target::parse(&format!("r:{it}")));
        let item = regions.flat_map(|it| figure.menu(&it)).find(|it| it.label == label);
        figure.apply_action(&item.expect(label).action).expect("valid settings");
        finish(&mut figure);
        let scene = draw(&mut figure, 0, SIZES[0]);
        assert_ne!(position(&scene, "Your design:"), position(&scene, "Previous design:"));
        (amount(&figure, "own-read"), figure.link(false).to_string())
    };
    let (read, link) = choose("Move the leader to Virginia");
    assert!(read < 100.0 && link.contains("in=iad.sea.dub&users"), "{read} {link}");
    let (_, link) = choose("Move the Seattle replica to London");
    assert!(link.contains("in=iad.lon.dub&users"), "{link}");
}

#[test]
fn a_dot_names_its_placement_and_can_be_chosen() {
    let mut figure = start();
    let hits = draw(&mut figure, 0, SIZES[0]).hits;
    let dot = hits.iter().rfind(|hit| hit.target.as_str().starts_with("design:")).expect("a dot");
    assert!(!dot.focusable && !figure.menu(&dot.target).is_empty());
    assert!(dot.label.contains("; "), "the regions follow the store: {}", dot.label);
}

#[test]
fn a_frame_of_a_playback_equals_the_paused_picture() {
    let mut figure = start();
    let play = Playback { is_playing: true, ..Playback::PAUSED };
    let mut frames = Scene::default();
    for (ms, (width, height)) in [(20, SIZES[0]), (60, SIZES[0]), (100, SIZES[2])] {
        figure.seek(figure.episode_start() + Time::ms(ms));
        for _ in 0..2 {
            figure.draw_with(Frame { width, height, view: 0, zoom: 1.0 }, play, &mut frames);
        }
        let paused = draw(&mut figure, 0, (width, height));
        assert!(frames.items == paused.items && frames.hits == paused.hits, "{ms} ms");
    }
}

#[test]
fn the_chart_is_legible_with_many_replicas_with_faults_and_without_coordinates() {
    for query in [
        "in=iad.sea.dub.lon.fra.sin.tyo&users=iad.sea.dub.lon.fra.sin.tyo&store=register",
        "part=minority&crash=30&loss=1%",
        "net=own&rtt=P,Q,10,R,20,30",
        "net=zone&reads=0%",
    ] {
        let mut figure = run(&format!("frontier?{query}"));
        assert_none(&[picture_problems(&mut figure, 0), label_problems(&mut figure)].concat());
    }
}

#[test]
fn the_summary_names_its_bound_and_moves_the_design_with_the_latency() {
    let mut figure = start();
    figure.set_panes("summary").expect("a summary");
    figure.set_controls(&["scale"]);
    let mut draw_at = |scale| {
        figure.adjust("scale", scale);
        finish(&mut figure);
        (picture(&mut figure, "designs"), position(&draw(&mut figure, 0, SIZES[0]), "Your design"))
    };
    let [(texts, usual), (_, slower)] = ["100%", "60%"].map(&mut draw_at);
    assert!(texts.contains("read + write under 35 ms") && texts.contains("Trivial"), "{texts}");
    assert_ne!(usual, slower);
}

#[test]
fn the_key_of_the_map_explains_the_number_in_the_replicas() {
    let texts = picture(&mut start(), "map");
    let value = texts.lines().find_map(|line| line.strip_prefix("new value: x = ")).expect(&texts);
    assert!(texts.lines().any(|line| line == value), "{texts}");
}

#[test]
fn each_name_among_all_designs_is_nearest_to_its_own_mark() {
    let mut figure = start();
    let view = figure.entry().views.iter().position(|it| it.id == "products").expect("the view");
    let scene = draw(&mut figure, view, (902.0, 440.0));
    let marks =
        Vec::from_iter(scene.hits.iter().filter(|it| ["named", "yours"].contains(&it.symbol)));
    for name in ["Your design", "Spanner", "Flexible Paxos", "Dynamo"] {
        let label = scene.items.iter().find_map(|item| match item {
            Item::Text { at, text, font, .. } if text.starts_with(name) => {
                Some(Rect::around(*at, text_width(text, *font) / 2.0, 0.0))
            }
            _ => None,
        });
        let label = label.expect(name);
        let nearest = marks.iter().min_by_key(|it| label.distance(it.rect.center()) as u32);
        let own = marks.iter().find(|it| it.label.contains(name)).expect(name);
        let nearest = nearest.expect("a mark");
        assert!(
            nearest.rect.center().distance(own.rect.center()) < 12.0,
            "{name}: {}",
            nearest.label
        );
    }
}

#[test]
fn each_pane_of_the_search_is_legible() {
    let mut figure = start();
    for panes in ["chart", "summary", "chart,summary"] {
        figure.set_panes(panes).expect("known panes");
        assert_none(&picture_problems(&mut figure, 0));
    }
}
