//! Guarantees in a chain of services: the lattice, the counterexamples, random chains, and editing.

use crate::lessons;
use catalogue::guarantees::lattice::{Axis, FRESH, RANGE, TRANSACTION, Vector, within};
use catalogue::guarantees::{Composition, ENTRY, Graph, Params};
use figure::Figure;
use figure::{Action, Frame, Verdict, VerdictStatus};
use machine::Time;
use params::{Link, Parameters};
use proptest::prelude::*;
use sampling::{all_seeds, seeds};
use scene::{Item, Scene, Target};
use scene_checks::{Legibility, Validate};
use sim::Rng;

fn finish(figure: &mut Figure) {
    while figure.work(100_000) {}
    figure.seek(figure.end());
}

fn run(query: &str) -> Figure {
    let mut figure = ENTRY.open(&Link::parse_stored(&format!("guarantees?{query}")).0);
    finish(&mut figure);
    figure
}

fn example_query(id: &str) -> &'static str {
    lessons::of(ENTRY.id)
        .examples
        .iter()
        .find(|example| example.id == id)
        .expect("an example")
        .query()
}

fn verdict(figure: &Figure, id: &str) -> Verdict {
    figure.report().verdicts.into_iter().find(|verdict| verdict.id == id).expect("a verdict")
}

fn composed(query: &str) -> Composition {
    Graph::of(&Params::from_pairs(&Link::parse_stored(query).0.pairs).0).compose(0)
}

fn vectors() -> impl Strategy<Value = Vector> {
    let recency = prop_oneof![Just(0), FRESH - 2..=FRESH];
    (0..4_u32, 0..4_u32, 0..4_u32, recency, 0..2_u32, 0..2_u32, 999_998..=1_000_000_u32)
        .prop_map(|values| Vector(values.into()))
}

/// Returns true if `a` promises no more than `b` on every axis.
fn at_most(a: Vector, b: Vector) -> bool {
    Axis::ALL.iter().all(|&axis| axis.at_most(a[axis], b[axis]))
}

proptest! {
    #[test]
    fn vectors_are_a_lattice(a in vectors(), b in vectors(), c in vectors()) {
        for op in [Vector::meet, Vector::join] {
            prop_assert_eq!(op(a, a), a);
            prop_assert_eq!(op(a, b), op(b, a));
            prop_assert_eq!(op(op(a, b), c), op(a, op(b, c)));
        }
        prop_assert_eq!((a.meet(a.join(b)), a.join(a.meet(b)), a.meet(Vector::TOP)), (a, a, a));
        // Random vectors are rarely comparable, so meets are tried too.
        for low in [a, c, c.meet(a), c.meet(a).meet(b)] {
            prop_assert_eq!(at_most(low, a), low.meet(a) == low);
            prop_assert_eq!(at_most(low, a) && at_most(a, low), low == a);
            prop_assert_eq!(at_most(low, a) && at_most(low, b), at_most(low, a.meet(b)));
        }
    }
}

#[test]
fn ranges_and_transactions_meet_in_objects() {
    assert!(!Axis::Scope.at_most(RANGE, TRANSACTION) && !Axis::Scope.at_most(TRANSACTION, RANGE));
    assert_eq!(composed("chain=router:2:3,causal,serializable&keys=2").upper_bound[Axis::Scope], 0);
}

#[test]
fn staleness_adds_and_availability_multiplies() {
    assert_eq!(composed(example_query("ages")).vector[Axis::Recency], within(Time::ms(1_800)));
    assert_eq!(composed(example_query("series")).vector[Axis::Availability], 990_045);
    assert_eq!(composed(example_query("parallel")).vector[Axis::Availability], 999_999);
    // Both paths need the store: (1 - 0.5 * 0.5) * 0.8.
    let shared =
        "chain=gateway:2:3,gateway:50%:4,gateway:50%,eventual:80%&rate=100&reads=100%&len=9s";
    assert_eq!(composed(shared).vector[Axis::Availability], 600_000);
    let amount = |query: &str, id: &str| {
        let readout = run(query).report().metrics;
        readout
            .iter()
            .find(|metric| metric.id == id)
            .and_then(|metric| metric.amount)
            .expect("a metric")
            .get()
    };
    for (query, id, expected) in [
        (shared, "served", 57.0..63.0),
        (example_query("series"), "served", 98.3..99.7),
        (example_query("parallel"), "served", 99.99..100.01),
        (example_query("ages"), "oldest", 1.6..1.8),
    ] {
        assert!(expected.contains(&amount(query, id)), "{query}: {}", amount(query, id));
    }
}

/// Each violation is found on its axis, and the menu of that axis opens the example. The same requests
/// pass once the cause is removed.
#[test]
fn checkers_find_each_counterexample() {
    for (id, axis, repaired) in [
        ("serializable", Axis::Visibility, "serializable"),
        ("sequential", Axis::Order, "sequential"),
        ("ages", Axis::Recency, "bounded"),
        ("causal", Axis::Order, "router:2:3,causal:token,causal:token"),
        ("retry", Axis::Idempotence, "gateway,store"),
        ("series", Axis::Availability, "eventual:99.9%"),
        ("identity", Axis::Auth, "gateway,store"),
        ("dual", Axis::Order, "gateway,store"),
    ] {
        let mut figure = run(example_query(id));
        let found = verdict(&figure, "ceiling");
        assert!(
            found.explanation.starts_with(&format!("Violation of {}", axis.label())),
            "{id}: {found:?}"
        );
        assert!(verdict(&figure, "composed").holds_or_waits(), "{id}");
        let lane = format!("row:{}", axis as u8);
        assert_eq!(figure.menu(&Target::parse(&lane))[0].action, Action::Example(id.to_owned()));
        let is_focusable = |figure: &mut Figure| {
            drawn(figure).hits.iter().any(|hit| hit.target.as_str() == lane && hit.focusable)
        };
        assert!(is_focusable(&mut figure), "{id}");
        figure.set_param("chain", repaired).expect("a chain");
        finish(&mut figure);
        assert!(verdict(&figure, "ceiling").holds_or_waits(), "{repaired}");
        assert_eq!(figure.menu(&Target::parse(&lane)), []);
        assert!(!is_focusable(&mut figure), "{repaired}");
    }
    for (chain, status) in [
        ("causal", VerdictStatus::Holds),
        ("cache,causal", VerdictStatus::Violated),
        ("cache:token,causal", VerdictStatus::Holds),
    ] {
        let figure = run(&format!("chain={chain}&{}", example_query("cache")));
        assert_eq!(verdict(&figure, "own-writes").status, status, "{chain}");
    }
}

fn pick<'a>(rng: &mut Rng, options: &[&'a str]) -> &'a str {
    options[rng.below(options.len() as u32) as usize]
}

/// Returns a chain of up to four services in front of up to three stores. The stores usually share
/// one consistency level.
fn random_chain(rng: &mut Rng) -> String {
    let levels = [
        "linearizable",
        "serializable",
        "sequential",
        "causal",
        "causal:token",
        "sequential:token",
        "bounded:60ms",
        "eventual",
    ];
    let usual = ["router", "router", "gateway", "cache:30ms", "cache:70ms:token"];
    let rare = ["gateway:rekey", "router:anonymous", "cache:20ms:fallback"];
    let (front_services, level) = (1 + rng.below(4), pick(rng, &levels));
    let count = front_services + 1 + rng.below(3);
    let service = |number: u32| {
        let mut text = match (number <= front_services, rng.below(8)) {
            (true, 0) => pick(rng, &rare),
            (true, _) => pick(rng, &usual),
            (false, 0) => pick(rng, &levels),
            (false, _) => level,
        }
        .to_owned();
        if number <= front_services && (text == "router" || rng.below(4) == 0) {
            text += &format!(":{}:{}", number + 1, count - rng.below(count - number) / 2);
        }
        text + pick(rng, &["", "", "", "", "", ":80%"])
    };
    (1..=count).map(service).collect::<Vec<_>>().join(",")
}

/// The composed vector never exceeds the upper bound that the weakest service sets. No run is
/// staler, less available or less ordered than the vector. Runs do violate the upper bound.
#[test]
#[ignore = "slow: cargo xtask test"]
fn ten_thousand_random_chains_keep_their_composed_vector() {
    let mut violations = [0; 7];
    for seed in seeds(10_000) {
        let rng = &mut Rng::new(seed);
        let chain = random_chain(rng);
        let faults = [
            "",
            "",
            "&writes=through",
            "&loss=8%&dup=5%&timeout=40ms",
            "&ev=kAB@0.45,h@0.55",
            "&ev=xB@0.5,rB@0.52&timeout=40ms",
        ];
        let faults = pick(rng, &faults);
        let query = format!("chain={chain}&keys=2&lat=4ms&rate=30&len=1s&seed={seed}{faults}");
        let composition = composed(&query);
        assert!(at_most(composition.vector, composition.upper_bound), "{query}");
        let verdicts = run(&query).report().verdicts;
        assert_eq!(
            (verdicts[1].id, verdicts[1].status),
            ("composed", VerdictStatus::Holds),
            "{query}: {}",
            verdicts[1].explanation
        );
        for axis in Axis::ALL {
            if verdicts[0].explanation.starts_with(&format!("Violation of {}", axis.label())) {
                assert!(
                    composition.examples[axis as usize].is_some(),
                    "{query}: no counterexample"
                );
                violations[axis as usize] += 1;
            }
        }
    }
    println!("first violations of the upper bound, by axis: {violations:?}");
    // One axis is violated too rarely to appear in the sample.
    let missed_axes = violations[1..].iter().filter(|runs| **runs == 0).count();
    assert!(missed_axes <= usize::from(!all_seeds()), "{violations:?}");
}

#[test]
fn an_invalid_chain_is_replaced_by_the_nearest_valid_chain_with_a_warning() {
    for (chain, warning, nearest) in [
        ("cache,gateway:1:3,store", "from 2 to 1 closes a cycle", Some("cache,gateway,store")),
        ("cache,gateway:1", "closes a cycle", Some("cache,gateway,store")),
        ("cache:1,causal", "from 1 to 1 closes a cycle", Some("cache,causal")),
        ("proxy,store", "unknown kind", Some("gateway,store")),
        ("cache:0:9:rekey,store", "Service 1", Some("cache,store")),
        ("store,cache:1", "no request reaches", Some("store")),
        ("router:2:3:4:5,store,store,store,store", "3 stores", None),
        (&"cache,".repeat(300), "12 services", None),
    ] {
        let figure = run(&format!("chain={chain}&len=1s"));
        assert!(figure.warnings()[0].message.contains(warning), "{chain}: {:?}", figure.warnings());
        assert_eq!(figure.param_value("chain").as_deref(), nearest);
    }
}

fn drawn(figure: &mut Figure) -> Scene {
    crate::first_screen::draw(figure, 0, (902.0, 460.0))
}

/// Draws the main picture, checks that it is legible, and returns the labels of its lanes.
fn main_picture(figure: &mut Figure, (width, height): (f32, f32)) -> Vec<String> {
    let mut scene = Scene::default();
    figure.draw(Frame { width, height, view: 0, zoom: 1.0 }, &mut scene);
    assert_eq!((scene.validate(), scene.illegible_texts(13.0)), (Ok(()), Vec::new()));
    let lanes = scene.hits.into_iter().filter(|hit| hit.target.as_str().starts_with("row:"));
    lanes.map(|hit| hit.label).collect()
}

#[test]
fn a_lane_names_each_change_of_its_guarantee() {
    const LINEARIZABLE: &str = "Like a single copy";
    for (example, axis, expected) in [
        ("three-services", "Order", &[LINEARIZABLE, "Lost: No order is guaranteed"][..]),
        ("three-services", "Scope", &["Across all keys", "Lost: No order across keys"]),
        ("three-services", "Visibility", &[]),
        ("three-services", "Idempotence", &[]),
        ("ages", "Recency", &["Up to 1 s stale", "Weakened: 1.8 s in total"]),
        (
            "serializable",
            "Visibility",
            &["Serializable transactions", "Lost: Does not span stores"],
        ),
        ("local", "Order", &[]),
        ("retry", "Idempotence", &["A retry takes effect once", "Lost: A retry can run twice"]),
    ] {
        let mut labels = main_picture(&mut run(example_query(example)), (902.0, 460.0));
        labels.retain(|label| label.starts_with(axis));
        let expected: Vec<_> = expected.iter().map(|text| format!("{axis}. {text}.")).collect();
        assert_eq!(labels, expected, "{example}");
    }
}

/// Returns the texts of a view from top to bottom.
fn texts(figure: &mut Figure, view: usize, size: (f32, f32)) -> Vec<String> {
    let items = crate::first_screen::draw(figure, view, size).items;
    let text =
        |item| if let Item::Text { at, text, .. } = item { Some((at.y, text)) } else { None };
    let mut texts: Vec<_> = items.into_iter().filter_map(text).collect();
    texts.sort_by(|a, b| a.0.total_cmp(&b.0));
    texts.into_iter().map(|(_, text)| text).collect()
}

#[test]
fn a_phone_has_a_lane_for_each_changed_guarantee_and_one_line_for_the_others() {
    for (example, lanes, kept, result) in [
        (
            "three-services",
            &["order", "recency", "scope", "availability"][..],
            "idempotence",
            "2 of 6",
        ),
        ("parallel", &["order", "recency", "scope", "availability"], "idempotence", "2 of 6"),
        ("local", &[], "order", "6 of 6"),
    ] {
        let mut figure = run(example_query(example));
        let axis_of = |text: &String| {
            Axis::ALL.map(Axis::label).into_iter().find(|it| text.to_lowercase().starts_with(it))
        };
        let texts = texts(&mut figure, 0, (360.0, 330.0));
        let end = texts.iter().position(|it| it.starts_with(&format!("Kept: {kept}")));
        let shown: Vec<_> = texts[..end.expect(example)].iter().filter_map(axis_of).collect();
        assert_eq!(shown, lanes, "{example}");
        assert_eq!(figure.report().headline.title, format!("{result} guarantees survive"));
    }
}

#[test]
fn a_lane_reports_a_violation_that_its_bands_do_not_predict() {
    let crash = "chain=store&pace=manual&tries=1&len=3s&ev=ic1-1@0.6,xB@1,ic2-0@1.1";
    for (query, violations) in [(crash, 1), (example_query("three-services"), 0)] {
        let texts = texts(&mut run(query), 0, (902.0, 460.0));
        assert_eq!(texts.iter().filter(|it| it.ends_with("failed")).count(), violations, "{query}");
    }
}

#[test]
fn the_main_picture_inserts_and_removes_services() {
    let mut figure = run(example_query("three-services"));
    for (button, label, chain) in [
        ("insert:0", "Insert a cache", "cache,gateway:99.9%,cache,store"),
        ("part:2", "Remove cache 2", "cache,gateway:99.9%,store"),
        ("insert:2", "Insert a gateway", "cache,gateway:99.9%,gateway,store"),
    ] {
        let hits = drawn(&mut figure).hits;
        let hit =
            |target: &str| hits.iter().find(|hit| hit.target.as_str() == target).expect(target);
        assert!(hit("part:1").rect.x < hit("part:0").rect.x, "the clients are on the right");
        assert!(hit(button).focusable, "{button}");
        let item = figure.menu(&Target::parse(button)).into_iter().find(|item| item.label == label);
        figure.apply_action(&item.expect(label).action).expect(label);
        assert_eq!(figure.param_value("chain").as_deref(), Some(chain));
    }
}

#[test]
fn every_counterexample_that_the_rules_name_is_in_the_lesson() {
    let mut named = std::collections::BTreeSet::new();
    for seed in 0..2_000 {
        let chain = random_chain(&mut Rng::new(seed));
        named.extend(composed(&format!("chain={chain}&keys=2")).examples.into_iter().flatten());
    }
    assert_eq!(named.len(), 8, "{named:?}");
    for id in named {
        assert!(composed(example_query(id)).examples.contains(&Some(id)), "{id}");
    }
}

#[test]
fn the_figure_adds_and_removes_a_service() {
    let mut figure = run(example_query("three-services"));
    assert!(figure.report().tasks.iter().all(|(_, done)| !done));
    for (label, chain) in [
        ("Remove the gateway", "cache,store"),
        ("Add a cache", "cache,cache,store"),
        ("Remove cache 1", "cache,store"),
        ("Remove the cache", "store"),
    ] {
        let item = figure.menu(&Target::parse("")).into_iter().find(|item| item.label == label);
        figure.apply_action(&item.expect(label).action).expect(label);
        assert_eq!(figure.param_value("chain").as_deref(), Some(chain));
    }
}

proptest! {
    #[test]
    fn any_chain_runs_and_its_link_round_trips(chain in "((cache|router|gateway|causal|x)(:[0-7]){0,3},){0,7}store") {
        let mut figure = run(&format!("chain={chain}&len=1s"));
        for size in [(902.0, 460.0), (368.0, 330.0), (290.0, 160.0)] {
            main_picture(&mut figure, size);
        }
        let reopened = ENTRY.open(&figure.link(false));
        prop_assert_eq!((reopened.warnings(), reopened.link(false)), (&[][..], figure.link(false)));
    }
}

#[test]
fn services_are_added_connected_and_removed_through_their_menus() {
    let mut figure = run("");
    let item = |figure: &Figure, service: &str, label: &str| {
        figure.menu(&Target::parse(service)).into_iter().find(|item| item.label == label)
    };
    for (service, label, chain) in [
        ("part:0", "Add a gateway in front of cache 1", "gateway,cache,store"),
        ("part:0", "Connect to store 1", "gateway:2:3,cache,store"),
        ("part:1", "Remove cache 1", "gateway,store"),
        ("part:1", "Add a shard beside store 1", "gateway,router:3:4,store,store"),
        ("part:2", "Add a cache in front of store 1", "gateway,router:3:5,cache,store,store"),
        ("part:2", "Remove cache 1", "gateway,router:3:4,store,store"),
        ("part:0", "Remove gateway 1", "router:2:3,store,store"),
    ] {
        assert!(
            drawn(&mut figure).hits.iter().any(|hit| hit.target.as_str() == service),
            "{label}"
        );
        let action = item(&figure, service, label).expect(label).action;
        figure.apply_action(&action).expect(label);
        assert_eq!(figure.param_value("chain").as_deref(), Some(chain));
    }
    // These edits would close a cycle, or leave a path without a store or a store without a caller.
    for (chain, service, label) in [
        ("gateway:2:3,cache,store", "part:1", "Connect to gateway 1"),
        ("gateway,store", "part:1", "Remove store 1"),
        ("router:2:3,store,store", "part:0", "Remove router 1"),
    ] {
        assert_eq!(item(&run(&format!("chain={chain}&len=1s")), service, label), None, "{chain}");
    }
}

#[test]
fn tasks_are_solved_through_menus() {
    let remove = "Remove cache 1";
    for (task, start, labels) in [
        ("lose", "chain=store", &["Add a cache in front of store 1"][..]),
        ("regain", "", &["Upgrade with session tokens"]),
        (
            "serializable",
            "rate=100&clients=8",
            &[remove, "Make it serializable", "Add a shard beside store 1"],
        ),
        ("nines", "", &[remove, "Make it 99.9% available", "Add a parallel copy of store 1"]),
    ] {
        let mut figure = run(start);
        for label in labels {
            assert!(figure.report().tasks.contains(&(task, false)), "{task} before {label}");
            // Several services can offer an item, and the tasks mean the first of the chain.
            let mut hits = drawn(&mut figure).hits;
            hits.sort_by_key(|hit| hit.target.to_string());
            let item = hits
                .iter()
                .flat_map(|hit| figure.menu(&hit.target))
                .find(|item| item.label == *label);
            figure.apply_action(&item.expect(label).action).expect(label);
            finish(&mut figure);
        }
        assert!(figure.report().tasks.contains(&(task, true)), "{task}");
    }
}

#[test]
fn a_weaker_store_never_seems_to_keep_more_guarantees() {
    let survivors = |store: &str| {
        let mut figure = crate::helpers::opening(ENTRY.id);
        assert_eq!(figure.adjust("store", store).warning, None);
        finish(&mut figure);
        let title = figure.report().headline.title;
        let counts: Vec<u32> = title.split(' ').filter_map(|word| word.parse().ok()).collect();
        <[u32; 2]>::try_from(counts).expect(&title)
    };
    let ([strong, lanes], [weak, weak_lanes]) = (survivors("strong"), survivors("eventual"));
    assert!(weak <= strong && weak_lanes == lanes, "{weak} of {weak_lanes}, {strong} of {lanes}");
}

#[test]
fn the_caption_follows_the_change_and_names_no_replica() {
    use crate::agreeing_texts::after_change;
    for (key, value, expected) in [
        ("cache", "2.5s", "because the cache keeps each value for 2.5"),
        ("cache", "100ms", "No cache had a valid copy left"),
        ("cache", "0", "No cache answers the read"),
        ("store", "eventual", "stale even without a cache"),
    ] {
        let text = after_change(ENTRY.id, key, value).report().caption.expect(key);
        assert!(text.contains(expected), "{key}={value}: {text}");
    }
}

/// Moves a control in the opening's scene, with clients that wait a second for each attempt.
fn with_long_timeout(key: &str, value: &str) -> Figure {
    let mut figure = crate::helpers::opening(ENTRY.id);
    for (id, text) in [("cache", "3s"), ("down", "100ms"), ("timeout", "1s")] {
        figure.set_param(id, text).expect("a valid value");
    }
    figure.adjust(key, value);
    while figure.work(10_000) {}
    figure
}

#[test]
fn a_linearizable_store_shows_a_write_that_the_readers_replica_lacks() {
    let mut figure = with_long_timeout("lat", "500ms");
    let texts = crate::agreeing_texts::picture(&mut figure, "guarantees");
    assert!(texts.contains("linearizable\n2") && texts.contains("got 1: stale"), "{texts}");
}

#[test]
fn the_caption_about_crashes_names_the_replicas() {
    let opening = &lessons::of(ENTRY.id).first_example().link;
    let mut figure = crate::helpers::open(&format!("{opening}&timeout=1s&tries=1"));
    figure.adjust("crash", "30");
    crate::helpers::finish(&mut figure);
    let cause = crate::agreeing_texts::explanation(&figure);
    assert!(cause.starts_with("Replicas now crash"), "{cause}");
}

#[test]
fn the_caption_and_the_reason_are_about_one_failed_request() {
    let figure = with_long_timeout("crash", "30");
    for text in
        [figure.report().caption.expect("a caption"), figure.reason().expect("a reason").text]
    {
        assert!(text.contains("B did not know of a leader"), "{text}");
    }
}
