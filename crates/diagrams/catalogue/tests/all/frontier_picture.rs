//! The maps of the search in `frontier`, and the request that ties them to its chart.

use crate::agreeing_texts::picture;
use crate::first_screen::{SIZES, draw, draw_tabs, picture_problems};
use crate::helpers::{amount, assert_none, finish, run};
use crate::resting::label_problems;
use figure::{Figure, Frame};
use machine::Time;
use scene::metrics::text_width;
use scene::{Color, Item, Playback, Point, Rect, Scene, Target};

/// Opens a search without measuring its designs.
fn opening() -> Figure {
    let mut figure =
        run("frontier?y=lost&net=continents&users=iad.dub.lon&in=iad.sea.dub&lead=sea");
    figure.seek(Time::s(3));
    figure
}

fn start() -> Figure {
    let mut figure = opening();
    finish(&mut figure);
    figure.seek(Time::s(3));
    figure
}

fn position(scene: &Scene, label: &str) -> Point {
    scene.hits.iter().find(|hit| hit.label.starts_with(label)).expect(label).rect.center()
}

/// Returns the end of the bar that is level with a design's mark.
fn bar_end(scene: &Scene, mark: Point) -> f32 {
    let end = scene.items.iter().find_map(|item| match item {
        Item::Line { from, to, style } if style.stroke == Some(Color::Orange) => {
            [from, to].iter().all(|it| (it.y - mark.y).abs() < 0.01).then_some(to.x)
        }
        _ => None,
    });
    end.expect("a bar")
}

#[test]
fn two_reads_start_together_and_each_bar_ends_at_its_design() {
    let mut figure = start();
    let scene = draw(&mut figure, 0, SIZES[0]);
    let marks = ["Your design:", "Better than yours"].map(|label| position(&scene, label));
    for mark in marks {
        assert!((bar_end(&scene, mark) - mark.x).abs() < 12.0, "{mark:?}");
    }
    figure.seek(figure.episode_start() + Time::ms(40));
    let scene = draw(&mut figure, 0, SIZES[0]);
    let [own, better] = marks.map(|mark| bar_end(&scene, mark));
    assert!((own - better).abs() < 0.01 && own < marks[1].x, "{own} {better}");
    assert_eq!(picture(&mut figure, "designs").matches("this read: 40 ms").count(), 2);
}

#[test]
fn dragging_the_leader_or_a_replica_moves_the_diamond() {
    let mut figure = start();
    let mut drag = |from: &str, to: &str| {
        let scene = draw(&mut figure, 0, SIZES[0]);
        let action = figure.gesture_action(&[from, to].map(|label| position(&scene, label)));
        figure.apply_action(&action.expect("a move")).expect("valid settings");
        finish(&mut figure);
        let scene = draw(&mut figure, 0, SIZES[0]);
        assert_ne!(position(&scene, "Your design:"), position(&scene, "Previous design:"));
        (amount(&figure, "own-read"), figure.link(false).to_string())
    };
    let (read, link) = drag("Replica B", "Replica A");
    assert!(read < 100.0 && link.contains("in=iad.sea.dub&users"), "{read} {link}");
    let (_, link) = drag("Replica B", "London: no replica");
    assert!(link.contains("in=iad.lon.dub&users"), "{link}");
}

#[test]
fn pointing_at_a_dot_shows_its_placement() {
    let mut figure = start();
    let hits = draw(&mut figure, 0, SIZES[0]).hits;
    let dot = hits.iter().rfind(|hit| hit.target.as_str().starts_with("design:")).expect("a dot");
    assert!(!dot.focusable && !figure.menu(&dot.target).is_empty());
    let spanner = hits.iter().find(|hit| hit.label.contains("Spanner")).expect("a model");
    figure.set_highlights(vec![spanner.target.clone()]);
    for size in SIZES {
        let hits: Vec<_> =
            draw_tabs(&mut figure, 0, size).into_iter().flat_map(|it| it.hits).collect();
        let map = hits.iter().find(|hit| hit.target == Target::parse("rival-map")).expect("a map");
        assert!(map.label.contains("Frankfurt") && spanner.label.contains(&map.label));
    }
}

#[test]
fn a_lost_read_stays_marked_at_the_result() {
    let mut figure = opening();
    figure.adjust("loss", "0.5%");
    let has_cross =
        |figure: &mut Figure| draw(figure, 0, SIZES[0]).hits.iter().any(|hit| hit.symbol == "lost");
    assert!(figure.report().caption.is_some() && has_cross(&mut figure));
    assert!(picture(&mut figure, "designs").contains("no answer after 1"));
    figure.seek(figure.episode_start());
    assert!(!has_cross(&mut figure));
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
fn the_map_is_legible_with_many_replicas_with_faults_and_without_coordinates() {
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
fn at_rest_the_maps_have_the_numbers_of_the_result() {
    let mut figure = start();
    assert!(figure.report().caption.expect("a caption").contains("from 151 to 82.2"));
    let texts = picture(&mut figure, "designs");
    let times: Vec<_> = texts.lines().filter(|it| it.ends_with(" ms")).collect();
    assert_eq!(times, ["in the chart: 151 ms", "in the chart: 82.2 ms"]);
}

#[test]
fn the_summary_names_its_bound_and_moves_the_design_with_the_latency() {
    let mut figure = start();
    figure.set_panes("summary").expect("a summary");
    let mut draw_at = |scale| {
        figure.adjust("scale", scale);
        finish(&mut figure);
        (picture(&mut figure, "designs"), position(&draw(&mut figure, 0, SIZES[0]), "this run"))
    };
    let [(texts, usual), (_, slower)] = ["100%", "60%"].map(&mut draw_at);
    assert!(texts.contains("read + write under 35 ms") && texts.contains("Trivial"), "{texts}");
    assert_ne!(usual, slower);
}

#[test]
fn the_caption_reports_that_the_diamond_omits_a_late_timeout() {
    let mut figure = opening();
    figure.adjust("loss", "0.5%");
    while figure.report().explanation.is_none() && figure.work_auxiliary(100_000) {}
    assert!(picture(&mut figure, "designs").contains("no answer after 1"));
    let caption = figure.report().caption.expect("a caption");
    assert!(caption.contains("misses the slow request"), "{caption}");
}

#[test]
fn a_map_cites_the_chart_only_for_a_time_that_has_an_axis() {
    let mut figure = start();
    figure.adjust("x", "stored");
    finish(&mut figure);
    figure.seek(Time::s(3));
    let texts = picture(&mut figure, "designs");
    assert!(texts.contains("this read: ") && !texts.contains("in the chart"), "{texts}");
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
    for panes in ["chart", "stage", "rival", "summary", "chart,stage"] {
        figure.set_panes(panes).expect("known panes");
        assert_none(&picture_problems(&mut figure, 0));
    }
}
