//! The marks in the summaries of `guarantees`, `layers` and `evidence-cost`.

use super::check_marks;
use crate::first_screen::draw;
use crate::helpers::{measured, opening, texts};
use catalogue::layers::map::NODES;
use figure::Figure;
use scene::{Item, Scene};
use std::collections::BTreeSet;

fn summary(figure: &mut Figure, controls: &[&str]) -> Scene {
    figure.set_panes("summary").expect("a summary");
    figure.set_controls(controls);
    draw(figure, 0, (700.0, 400.0))
}

fn assert_both(id: &str, seen: &BTreeSet<bool>) {
    assert!(seen.len() == 2 || !sampling::includes_diagram(id), "{id} reaches only {seen:?}");
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn guarantees_reports_a_stale_read_only_if_the_run_has_one() {
    let mut seen = BTreeSet::new();
    check_marks("guarantees", |figure, scene| {
        let oldest = figure.report().metrics.into_iter().find(|it| it.id == "oldest");
        let is_stale = oldest.and_then(|it| it.amount).is_some_and(|it| it.get() > 0.0);
        let texts = texts(scene);
        let is_marked = texts.iter().any(|it| it.contains('≥'));
        // The store, the cache, the gateway and their meet each have a cell.
        let promises_fresh = texts.iter().filter(|it| *it == "fresh").count() == 4;
        seen.insert(is_marked);
        let is_wrong = is_marked != is_stale || (promises_fresh && is_stale);
        Vec::from_iter(is_wrong.then(|| format!("stale: {is_stale}, but {texts:?}")))
    });
    assert_both("guarantees", &seen);
}

#[test]
fn the_cache_and_the_gateway_weaken_different_rows() {
    let texts = texts(&summary(&mut opening("guarantees"), &[])).join("|");
    for column in ["Cache|one key|none|≤ 1.5 s stale|yes|yes|100%", "fresh|yes|yes|99.9%"] {
        assert!(texts.contains(column), "{texts}");
    }
}

#[test]
fn the_last_column_adds_staleness_and_omits_a_parallel_availability() {
    let text = |link| texts(&summary(&mut measured(link), &[])).join("|");
    assert!(text("guarantees?cache=800ms&behind=1s").contains("≤ 1.8 s stale"));
    let parallel = text("guarantees?chain=gateway:2:3,gateway:99%25:4,gateway:99%25,store&len=1s");
    assert!(!parallel.contains("Availability"), "{parallel}");
}

/// Returns the ids of the nodes that the summary of `layers` outlines, starting with the limit.
fn outlined(scene: &Scene) -> Vec<&'static str> {
    let ids = scene.hits.iter().filter_map(|hit| hit.target.as_str().rsplit(':').next());
    ids.filter_map(|id| Some(NODES.iter().find(|it| it.id == id)?.id)).collect()
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn layers_joins_only_nodes_that_apply() {
    let mut seen = BTreeSet::new();
    check_marks("layers", |figure, scene| {
        let rows = figure.text_alternative().rows;
        let applies =
            |id: &str| NODES.iter().zip(&rows).any(|(it, row)| it.id == id && row[2] == "yes");
        let nodes = outlined(scene);
        let is_lifted = texts(scene).iter().any(|it| it.contains("does not apply"));
        seen.insert(is_lifted);
        let wrong = nodes[1..].iter().filter(|id| !applies(id));
        let wrong = wrong.chain((is_lifted == applies(nodes[0])).then_some(&nodes[0]));
        wrong.map(|id| format!("{id} has the wrong mark")).collect()
    });
    assert_both("layers", &seen);
}

#[test]
fn layers_joins_an_authors_items_by_their_words_and_adds_none() {
    let names = "limit-examples:FLP and CAP|Light,pattern-examples:Choose CP or AP|Apply timeouts,\
                 protocol-examples:Raft (consensus)|Gossip";
    let mut figure = measured(&format!("layers?from=cap&async=off&names={names}"));
    let scene = summary(&mut figure, &["from"]);
    assert_eq!(outlined(&scene), ["cap", "refuse", "answer", "raft"]);
    assert!(!texts(&scene).concat().contains("Dynamo"));
    assert_eq!(outlined(&summary(&mut figure, &[])), [""; 0]);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn evidence_cost_has_a_point_only_for_a_usable_lifetime() {
    let mut seen = BTreeSet::new();
    let mut check = |figure: &mut Figure, scene: &Scene| {
        let is_usable = !figure.report().headline.title.contains("Too short for this latency");
        let has_point = scene.hits.iter().any(|it| it.target.as_str() == "yours");
        let has_reason = texts(scene).concat().contains("too short");
        seen.insert(has_point);
        let is_wrong = has_point != is_usable || has_reason == is_usable;
        Vec::from_iter(is_wrong.then(|| format!("usable: {is_usable}, point: {has_point}")))
    };
    check_marks("evidence-cost", &mut check);
    let mut figure = measured("evidence-cost?life=100ms&lat=200ms");
    let scene = summary(&mut figure, &["life"]);
    assert_eq!(check(&mut figure, &scene), [""; 0]);
    assert_both("evidence-cost", &seen);
}

#[test]
fn ten_times_the_lifetime_is_always_the_same_step_up() {
    let height = |life| {
        let scene = summary(&mut measured(&format!("evidence-cost?life={life}")), &[]);
        let hit = scene.hits.iter().find(|it| it.target.as_str() == "yours").expect("a point");
        let center = hit.rect.center();
        let is_point =
            |it: &Item| matches!(it, Item::Circle { center: at, .. } if at.distance(center) < 0.1);
        assert!(scene.items.iter().any(is_point));
        center.y
    };
    let [short, middle, long] = ["300ms", "3s", "30s"].map(height);
    assert!(short > middle && ((short - middle) - (middle - long)).abs() < 0.1);
}
