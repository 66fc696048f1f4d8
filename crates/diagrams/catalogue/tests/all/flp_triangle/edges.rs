//! The triangle's edges, each of which shows a real run.

use super::run;
use crate::agreeing_texts::after_change;
use crate::first_screen::{PAGE_SIZES, SIZES, draw};
use crate::helpers::{finish, opening, texts};
use figure::{Figure, Frame};
use machine::Time;
use scene::{Item, Rect, Scene, Target};
use scene_checks::Legibility;

/// The target of each edge, and the value of `give` that chooses it.
const EDGES: [(&str, &str); 3] = [("s:6", "safe"), ("s:5", "live"), ("s:3", "async")];

fn triangle(figure: &mut Figure) -> Scene {
    figure.set_panes("summary").expect("a pane");
    draw(figure, 0, SIZES[0])
}

fn card(scene: &Scene, edge: &str) -> Rect {
    let is_card = |hit: &&scene::Hit| hit.target.as_str() == edge && hit.line.is_none();
    scene.hits.iter().find(is_card).expect(edge).rect
}

/// Returns the lowest text on an edge's card.
fn outcome(figure: &mut Figure, edge: &str) -> String {
    let scene = triangle(figure);
    let texts = scene.items.iter().filter_map(|item| match item {
        Item::Text { at, text, .. } if card(&scene, edge).contains(*at) => Some((at.y, text)),
        _ => None,
    });
    texts.max_by(|a, b| a.0.total_cmp(&b.0)).expect("a text").1.replace('\u{a0}', " ")
}

#[test]
fn the_start_shows_the_outcome_of_every_edge() {
    let mut figure = opening("flp-triangle");
    let outcomes = EDGES.map(|(edge, _)| outcome(&mut figure, edge));
    assert_eq!(outcomes, ["they disagree", "round 10, still tied", "all decide 0 in 50 ms"]);
}

#[test]
fn an_edge_shows_the_end_of_the_run_that_its_click_opens() {
    let networks = ["lat=70ms", "crashes=1", "crashes=2", "loss=15%", "loss=40%", "ev=xB@0.03"];
    for (network, seed) in networks.into_iter().flat_map(|it| (0..4).map(move |seed| (it, seed))) {
        for (edge, give) in EDGES {
            let link = format!("flp-triangle?voters=on&len=206ms&det=off&{network}&seed={seed}");
            let mut figure = run(&link);
            let promised = outcome(&mut figure, edge);
            let action = figure.menu(&Target::parse(edge)).remove(0).action;
            figure.apply_action(&action).expect("an edge");
            finish(&mut figure);
            figure.seek(figure.end());
            assert_eq!(figure.param_value("give").as_deref(), Some(give), "{link}");
            let shown = outcome(&mut figure, edge);
            let is_tied = promised == "never decides" && shown.ends_with("still tied");
            assert!(is_tied || promised == shown, "{link}, {give}: {promised}, then {shown}");
        }
    }
}

#[test]
fn the_chosen_edge_gives_the_verdict_of_any_protocol() {
    for (query, edge, expected) in [
        ("", "s:5", "never decides"),
        ("safe=off", "s:6", "they disagree"),
        ("safe=off&lose=validity", "s:6", "not valid"),
        ("async=off&time=always", "s:3", "the rest decide 0 in 50 ms"),
        ("down=2", "s:5", "stalled"),
    ] {
        assert_eq!(outcome(&mut run(&format!("flp-triangle?{query}")), edge), expected, "{query}");
    }
}

#[test]
fn the_votes_travel_only_on_the_chosen_edge() {
    for (edge, give) in EDGES {
        let mut figure = after_change("flp-triangle", "give", give);
        let [early, late] = [4, 12].map(|ms| {
            figure.seek(Time::ms(ms));
            let scene = triangle(&mut figure);
            let votes = scene.hits.iter().filter(|hit| hit.target.as_str().starts_with("m:"));
            let places: Vec<_> = votes.map(|hit| hit.rect.center()).collect();
            assert!(places.iter().all(|at| card(&scene, edge).contains(*at)), "{give}");
            places
        });
        assert_eq!((early.len(), late.len()), (12, 12), "{give}");
        assert!(early.iter().zip(&late).all(|(a, b)| a.distance(*b) > 10.0), "{give}");
    }
}

#[test]
fn a_slow_network_leaves_every_edge_time_to_decide() {
    let mut figure = after_change("flp-triangle", "lat", "200ms");
    assert_eq!(outcome(&mut figure, "s:3"), "all decide 0 in 500 ms");
}

#[test]
fn a_stall_after_message_loss_is_called_outside_the_model() {
    let mut figure = after_change("flp-triangle", "loss", "30%");
    let result = figure.report().headline;
    assert_eq!(result.lines(), ("Stalled", Some("Outside FLP's model")));
    for size in PAGE_SIZES {
        let drawn = texts(&draw(&mut figure, 0, size)).join(" ");
        assert!(drawn.contains("% message loss is outside FLP's model"), "{drawn}");
    }
}

#[test]
fn one_crash_is_within_the_model_even_if_it_stalls_the_protocol() {
    let result = run("flp-triangle?voters=on&give=crash&crashes=1").report().headline;
    assert_eq!(result.lines(), ("Stalled", Some("No consensus")));
}

#[test]
fn the_card_below_the_triangle_claims_no_guarantee_outside_the_model() {
    let (possible, void) = ("all three: possible", "No guarantee");
    for (query, shown, absent) in [
        ("det=off", possible, void),
        ("crash=off", possible, void),
        ("voters=on&give=det", possible, void),
        ("det=off&who=none&seed=20&loss=36%25", void, possible),
        ("det=off&n=5&ev=xA@0.001,xB@0.001", void, possible),
        ("det=off&crashes=2", void, possible),
        ("crash=off&down=1", void, possible),
    ] {
        let drawn = texts(&triangle(&mut run(&format!("flp-triangle?{query}")))).join(" ");
        assert!(drawn.contains(shown) && !drawn.contains(absent), "{query}: {drawn}");
    }
}

#[test]
fn the_voters_triangle_is_legible_with_every_choice_and_fault() {
    for give in ["none", "safe", "async", "det", "crash"] {
        for faults in ["crashes=0", "crashes=1", "crashes=2", "loss=10%", "loss=50%"] {
            let mut figure = run(&format!("flp-triangle?voters=on&len=206ms&give={give}&{faults}"));
            let sizes = || SIZES.into_iter().chain(PAGE_SIZES);
            for (ms, size) in
                [3, 16, 22, 26, 206].into_iter().flat_map(|ms| sizes().map(move |it| (ms, it)))
            {
                figure.seek(Time::ms(ms));
                let scene = draw(&mut figure, 0, size);
                let problems = (scene.illegible_texts(13.0), scene.unfitted);
                assert_eq!(problems, (vec![], vec![]), "{give}, {faults}, {ms} ms, {size:?}");
            }
        }
    }
}

#[test]
fn the_first_tab_is_named_after_its_picture() {
    for (query, labels) in
        [("voters=on", ["Triangle", "Votes"]), ("paxos=duel", ["Votes", "Triangle"])]
    {
        let mut figure = run(&format!("flp-triangle?{query}"));
        figure.offer_other_panes(true);
        let tabs = figure.pane_tabs(Frame { width: 880.0, height: 480.0, view: 0, zoom: 1.0 });
        assert_eq!(Vec::from_iter(tabs.iter().map(|tab| tab.label)), labels, "{query}");
    }
}
