//! The `evidence-cost` diagram measures all kinds of evidence under the same conditions.

use crate::first_screen::{SIZES, draw};
use crate::helpers::{achieved, amount, finish, measured, run};
use crate::lessons;
use crate::slider_helpers::{adjusted, apply_cure, means};
use figure::{Figure, Frame};
use scene::{Item, Point, Scene};
use scene_checks::{Legibility, Validate};

fn assert_near(found: f64, expected: f64, tolerance: f64, context: &str) {
    assert!((found / expected - 1.0).abs() <= tolerance, "{context}: {found}, not {expected}");
}

/// Returns a function that selects a kind of evidence and reads one of its metrics.
fn by_kind(query: &str) -> impl FnMut(&str, &str) -> f64 + use<> {
    let mut figure = measured(&format!("evidence-cost?{query}"));
    move |kind, metric| {
        assert_eq!(figure.apply_action(&figure::Action::Set(format!("kind={kind}"))), Ok(()));
        finish(&mut figure);
        amount(&figure, metric)
    }
}

fn drawn(figure: &mut Figure, view: &str) -> Scene {
    let view = figure.entry().view_index(Some(view)).expect("a view");
    let mut scene = Scene::default();
    figure.draw(Frame { width: 915.0, height: 472.0, view, zoom: 1.0 }, &mut scene);
    scene
}

#[test]
fn the_rate_of_a_lease_is_the_traffic_of_the_lock_service_in_the_trace() {
    for renewals in [2, 3] {
        let figure = measured(&format!("evidence-cost?renewals={renewals}"));
        // Three lease periods of the holder, which last 980 ms each.
        let window = machine::Time::ms(400)..machine::Time::ms(400 + 3 * 980);
        let (mut messages, mut by_holder) = (0_u32, 0);
        figure.trace(&mut |event| {
            let route = event.text.strip_prefix("sent ").and_then(|text| text.split(' ').next());
            if let Some(route) = route.filter(|_| window.contains(&event.at)) {
                messages += u32::from(route.contains('F'));
                by_holder += u32::from(route == "A->F");
            }
        });
        assert_eq!(by_holder, 3 * renewals);
        assert_near(amount(&figure, "rate"), f64::from(messages) / 2.94, 0.005, "rate");
    }
}

/// The messages of one round among seven replicas follow from each protocol's definition.
#[test]
fn every_kind_sends_one_round_of_messages_per_renewal() {
    let rounds =
        [("all", 42), ("ring", 7), ("swim", 14), ("lease", 14), ("reads", 84), ("certificate", 18)];
    for renewals in [2, 3] {
        let mut metric = by_kind(&format!("n=7&renewals={renewals}"));
        for (kind, round) in rounds {
            // A holder shortens its lease by 2 % to allow for clock drift.
            let lifetime = if kind == "lease" { 0.98 } else { 1.0 };
            assert_near(metric(kind, "rate"), f64::from(renewals * round) / lifetime, 0.01, kind);
        }
    }
}

/// The evidence outlives the crash by its lifetime, minus half a renewal interval, plus the delay
/// of the messages that renewed it. A heartbeat monitor's clock adds up to one tick of 16 ms.
#[test]
fn the_crash_is_halfway_between_two_renewals() {
    for seed in 1..=3 {
        let mut metric = by_kind(&format!("jitter=0%&seed={seed}"));
        for (kind, hops) in [("all", 1.0), ("lease", 2.0), ("certificate", 3.0)] {
            assert_near(metric(kind, "dead"), 750.0 + 20.0 * hops, 0.03, kind);
        }
    }
}

#[test]
fn a_timeout_below_a_round_trip_is_marked_and_does_not_affect_the_cheapest_lifetime() {
    let mut short = measured("evidence-cost?kind=swim&renewals=3&life=100ms");
    let cost = short.report().metrics.remove(0);
    assert!(cost.amount.is_none() && cost.note.starts_with("unusable"), "{cost:?}");
    let hits = drawn(&mut short, "cost").hits;
    let marked = |start: &str| {
        let hit = hits.iter().find(|hit| hit.label.starts_with(start));
        hit.expect(start).label.contains("unusable")
    };
    let lifetimes = ["100 ms", "300 ms", "1 s"];
    assert_eq!(
        lifetimes.map(|life| marked(&format!("SWIM probes, lifetime {life}"))),
        [true, true, false]
    );
    let long = measured("evidence-cost?kind=swim&renewals=3&life=3s");
    assert_near(amount(&short, "best"), amount(&long, "best"), 0.0, "best");

    // Costly crashes favour a short lifetime. The probe timeout is a sixth of it, and needs 50 ms.
    let urgent = measured("evidence-cost?kind=swim&harm=100000&crashes=10000");
    assert_near(amount(&urgent, "best"), 0.31, 0.001, "best");
}

#[test]
fn the_cheapest_lifetime_costs_less_than_half_or_twice_that_lifetime() {
    let figure = measured("evidence-cost");
    let texts: Vec<_> = figure.report().metrics[..4].iter().map(figure::Metric::text).collect();
    assert_eq!(texts[..3], ["650", "10", "20"]);
    let cost = |life| amount(&measured(&format!("evidence-cost?life={life}s")), "cost");
    let least = cost(10);
    assert!(least < cost(5) && least < cost(20));
}

#[test]
fn the_main_picture_is_complete_before_any_background_work() {
    let mut figure = run("evidence-cost?kind=reads&life=2s");
    let shown = |figure: &mut Figure| (drawn(figure, "trade-off").items, figure.report().headline);
    let before = shown(&mut figure);
    finish(&mut figure);
    assert_eq!(shown(&mut figure), before);
}

#[test]
fn the_main_picture_is_legible_with_extreme_settings() {
    for query in
        ["loss=100%", "lat=10s", "life=600s", "harm=100000&crashes=10000", "harm=1&price=1000"]
    {
        let scene = drawn(&mut run(&format!("evidence-cost?rate=0.1&{query}")), "trade-off");
        assert_eq!((scene.validate(), scene.illegible_texts(13.0)), (Ok(()), vec![]), "{query}");
    }
}

#[test]
fn the_hints_solve_the_tasks_and_the_first_example_does_not() {
    let first = run(&lessons::of("evidence-cost").first_example().link);
    for (task, query) in
        [("least", "harm=5000&life=450ms"), ("quick", "life=300ms"), ("long", "harm=10&crashes=1")]
    {
        assert!(achieved(&run(&format!("evidence-cost?{query}")), task), "{task}");
        assert!(!achieved(&first, task), "{task}");
    }
}

#[test]
fn the_labels_of_real_systems_stay_in_place_while_the_curves_are_measured() {
    let positions = |figure: &mut Figure| {
        let scene = drawn(figure, "systems");
        ["etcd", "Kubernetes", "Spanner"].map(|name| -> Point {
            let position = scene.items.iter().find_map(|item| match item {
                Item::Text { at, text, .. } if text == name => Some(*at),
                _ => None,
            });
            position.expect(name)
        })
    };
    let mut figure = run("evidence-cost");
    let before = positions(&mut figure);
    finish(&mut figure);
    assert_eq!(positions(&mut figure), before);
}

#[test]
fn every_increase_in_loss_raises_the_cost_and_the_seed_changes_nothing() {
    for kind in ["all", "ring", "swim", "lease", "reads", "certificate"] {
        let cost =
            |query| amount(&run(&format!("evidence-cost?kind={kind}&life=3s&{query}")), "cost");
        let costs = ["loss=0%", "loss=1%", "loss=10%", "loss=50%"].map(cost);
        assert!(costs.is_sorted_by(|a, b| a < b), "{kind}: {costs:?}");
        assert_near(cost("seed=99"), costs[0], 0.0, kind);
    }
}

#[test]
fn the_cheapest_lifetime_has_one_price() {
    for (harm, life) in [(200, "2.3"), (100_000, "0.11")] {
        let mut figure = run(&format!("evidence-cost?harm={harm}"));
        let hits = ["trade-off", "methods"].map(|view| drawn(&mut figure, view).hits).concat();
        let selected = run(&format!("evidence-cost?harm={harm}&life={life}s")).report().headline;
        let price =
            selected.sentence.split("about ").nth(1).and_then(|rest| rest.split(" a year").next());
        let price = price.expect("a price");
        for label in [
            format!("Cheapest: {life} s, about {price} a year"),
            format!("Lowest yearly cost with leases: {price} at {life} s"),
        ] {
            assert!(hits.iter().any(|hit| hit.label == label), "{label}");
        }
    }
}

#[test]
fn the_curve_has_the_cost_that_the_figure_shows() {
    for link in ["evidence-cost?life=10s&harm=200", "evidence-cost?kind=swim&loss=5%"] {
        let shown: String =
            run(link).report().metrics[0].text().matches(char::is_numeric).collect();
        assert_near(means(link)[0], shown.parse().expect("a number"), 1e-9, link);
    }
}

#[test]
fn late_replies_do_not_change_the_message_rate_of_a_lease() {
    // Five replicas each send a request and get a reply every 49 ms.
    for latency in 20..=24 {
        let figure = adjusted("evidence-cost?life=100ms", &format!("lat={latency}ms"));
        let rate = amount(&figure, "rate");
        assert!((rate / 204.0 - 1.0).abs() < 0.005, "{rate} messages a second at {latency} ms");
    }
}

#[test]
fn loss_and_latency_have_an_explanation_and_a_cure() {
    let mut lossy = adjusted("evidence-cost?life=10s&harm=200", "loss=10%");
    let before = amount(&lossy, "cost");
    apply_cure(&mut lossy, "false suspicions cost");
    assert!(amount(&lossy, "cost") < before / 10.0);
    let mut slow = adjusted("evidence-cost?life=300ms&harm=200", "lat=200ms");
    apply_cure(&mut slow, "round trip can take 400 ms");
    assert_eq!(slow.report().headline.title, "Near the lowest cost");
}

#[test]
fn the_examples_keep_their_crash_at_every_lifetime_and_offer_no_unseen_nodes() {
    for example in &lessons::of("evidence-cost").examples {
        let figure = adjusted(&example.link, "life=100ms&lat=1ms");
        assert_eq!(run(&figure.link(false).to_string()).warnings(), []);
        assert_eq!(
            (figure.interventions().len(), figure.menu(&scene::Target::default())),
            (1, vec![])
        );
    }
}

#[test]
fn the_chart_explains_missing_curves_and_a_minimum_at_its_end() {
    let shows = |query: &str, fragment: &str| {
        let mut figure = run(&format!("evidence-cost?life=10s&{query}"));
        let texts = crate::first_screen::main_texts(&mut figure);
        texts.iter().any(|text| text.contains(fragment))
    };
    assert!(shows("harm=200&lat=500ms", "1 s and less"));
    assert!(!shows("harm=200", "No curve"));
    assert!(shows("harm=100000&lat=10ms", "shortest lifetime tried"));
}

#[test]
fn the_result_names_the_loss_if_no_lifetime_would_save_much() {
    let result =
        |query: &str| run(&format!("evidence-cost?kind=ring&harm=200&{query}")).report().headline;
    let lossy = result("life=10s&lat=110ms&loss=47%");
    assert_eq!(lossy.title, "Message loss drives the cost");
    assert_eq!(
        lossy.sentence.replace('\u{a0}', " "),
        "A lifetime of 10 s costs about $24 million a year. Even the cheapest lifetime costs $23 \
         million."
    );
    // A longer lifetime makes the suspicions rarer, which here saves most of the cost.
    assert_eq!(result("life=100ms&lat=1ms&loss=1%&alarm=100").title, "Lifetime too short");
    assert_eq!(result("life=30s").title, "Lifetime too long");
}

#[test]
fn no_method_hides_another_in_the_charts_of_the_downtime_and_the_rate() {
    let mut figure = measured("evidence-cost?life=10s");
    for id in ["dead", "cost"] {
        let view = figure.entry().views.iter().position(|it| it.id == id).expect(id);
        let scene = draw(&mut figure, view, SIZES[0]);
        let points = scene.hits.iter().filter(|hit| hit.target.as_str().starts_with("cost"));
        let points = Vec::from_iter(points.map(|hit| hit.rect.center()));
        assert_eq!(points.len(), 6 * 6);
        for (index, point) in points.iter().enumerate() {
            assert!(points[..index].iter().all(|other| other.distance(*point) > 10.0), "{point:?}");
        }
    }
}
