//! The `pacelc` diagram: measured classes, the two switches, product mechanisms and costs.

use crate::helpers::{achieved, amount, finish, measured, run, violated};
use figure::{Figure, Frame, Metric, Verdict};
use machine::Time;
use scene::{Scene, Target};
use scene_checks::Legibility;

/// The links of the four switch positions, with the class of each.
const SWITCHES: [(&str, &str); 4] = [
    ("p=consistent&e=consistent", "PC/EC"),
    ("p=consistent&e=fast", "PC/EL"),
    ("p=available&e=consistent", "PA/EC"),
    ("p=available&e=fast", "PA/EL"),
];

fn class_verdict(figure: &Figure) -> Verdict {
    figure.report().verdicts.into_iter().find(|verdict| verdict.id == "class").expect("a class")
}

/// Opens a link, and measures only the selected store.
pub fn classified(query: &str) -> Figure {
    let mut figure = run(&format!("pacelc?{query}"));
    while class_verdict(&figure).label == "class: being measured" {
        figure.work_auxiliary(100_000);
    }
    figure
}

pub fn assert_class(query: &str, class: &str) {
    let found = class_verdict(&classified(query));
    assert_eq!(found.label, format!("behaved as {class}"), "{query}: {}", found.explanation);
    assert!(!found.waiting, "{query}");
}

fn cost(query: &str) -> Metric {
    classified(query)
        .report()
        .metrics
        .into_iter()
        .find(|metric| metric.id == "cost")
        .expect("a cost")
}

fn dollars(query: &str) -> f64 {
    cost(query).amount.expect(query).get() * 1e6
}

fn choices(figure: &Figure) -> String {
    ["p", "e", "store"].map(|id| figure.param_value(id).expect(id)).join(" ")
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn each_switch_position_runs_a_store_of_that_class() {
    for net in ["zone", "region", "continent", "continents", "planet"] {
        for seed in 1..=3 {
            for (switches, class) in SWITCHES {
                assert_class(&format!("{switches}&net={net}&seed={seed}"), class);
            }
        }
    }
}

#[test]
fn each_store_behaves_as_its_class() {
    let classes = [
        ("log lease cassandra-quorum kafka spanner", "PC/EC"),
        ("bounded follower session timeline cosmos strict", "PC/EL"),
        ("downgrade leader", "PA/EC"),
        ("cassandra-one dynamo sloppy one", "PA/EL"),
    ];
    for (stores, class) in classes {
        stores.split(' ').for_each(|store| assert_class(&format!("store={store}"), class));
    }
}

#[test]
fn a_leader_that_acknowledges_alone_is_never_partition_consistent() {
    for query in ["seed=1", "seed=2", "lead=iad", "net=zone", "net=planet", "at=30s"] {
        assert_class(&format!("store=leader&{query}"), "PA/EC");
    }
}

#[test]
fn a_partition_that_tests_nothing_gives_no_class_and_no_cost() {
    // One replica of three cannot form a sloppy quorum, and one replica alone has no minority.
    for query in ["store=sloppy&net=planet", "store=dynamo&net=planet", "in=dub", "reads=100%"] {
        let found = class_verdict(&classified(query));
        assert_eq!((found.label.as_str(), found.waiting), ("class not tested", true), "{query}");
        assert_eq!(cost(query).amount, None, "{query}");
    }
}

#[test]
fn the_switches_and_the_store_follow_each_other() {
    let steps = [
        (("p", "consistent"), "consistent fast bounded"),
        (("e", "consistent"), "consistent consistent log"),
        (("store", "one"), "available fast one"),
        (("e", "consistent"), "available consistent downgrade"),
        (("store", "leader"), "available consistent leader"),
        (("e", "fast"), "available fast cassandra-one"),
        (("store", "log"), "consistent consistent log"),
    ];
    let mut figure = run("pacelc?store=one");
    assert_eq!(choices(&figure), "available fast one");
    for ((id, value), expected) in steps {
        assert_eq!(figure.set_param(id, value), Ok(()));
        let link = figure.link(false).to_string();
        let reopened = run(&link);
        assert_eq!([choices(&figure), choices(&reopened)], [expected; 2], "{link}");
        assert!(reopened.warnings().is_empty() && figure.fits_in_link(), "{link}");
    }
}

#[test]
fn a_switch_that_contradicts_the_store_is_reported() {
    for (query, keys, expected) in [
        ("store=one&p=consistent", "p", "available fast one"),
        ("store=log&p=available&e=fast", "p e", "consistent consistent log"),
        ("store=one&p=available", "", "available fast one"),
    ] {
        let figure = run(&format!("pacelc?{query}"));
        let warned: Vec<&str> =
            figure.warnings().iter().map(|warning| warning.key.as_str()).collect();
        assert_eq!(warned.join(" "), keys, "{query}");
        assert_eq!(choices(&figure), expected, "{query}");
    }
}

#[test]
fn a_strict_quorum_with_repair_is_linearizable_with_exact_clocks() {
    assert!(amount(&run("pacelc?store=strict"), "stale") > 0.0);
    for seed in 1..=6 {
        let figure = run(&format!("pacelc?store=cassandra-quorum&rate=20&keys=1&seed={seed}"));
        assert!(amount(&figure, "reads") > 100.0, "seed {seed}");
        assert_eq!(violated(&figure), ["available"], "seed {seed}");
    }
}

#[test]
fn siblings_keep_the_writes_that_timestamps_discard() {
    assert_eq!(violated(&run("pacelc?store=dynamo")), ["linearizable"]);
    for store in ["cassandra-one", "downgrade"] {
        let figure = run(&format!("pacelc?store={store}"));
        assert_eq!(violated(&figure), ["linearizable", "no-lost-write"], "{store}");
    }
}

#[test]
fn a_downgrading_quorum_has_no_anomaly_without_a_partition() {
    let figure = run("pacelc?store=downgrade&rate=20&keys=1&at=30s");
    assert!(amount(&figure, "writes") > 100.0);
    assert_eq!(violated(&figure), [""; 0]);
}

#[test]
fn the_class_of_the_in_sync_log_follows_its_settings() {
    assert_class("store=kafka&acks=1", "PA/EL");
    for query in ["net=zone", "net=continent", "net=planet", "lead=iad", "lead=fra"] {
        assert_class(&format!("store=kafka&{query}"), "PC/EC");
    }
}

#[test]
fn an_in_sync_log_with_too_few_replicas_acknowledges_no_write() {
    for query in ["in=dub", "in=dub.lon", "min-isr=5"] {
        let figure = run(&format!("pacelc?store=kafka&{query}"));
        assert!(amount(&figure, "writes") < 1.0, "{query}");
        assert!(figure.warnings().iter().any(|warning| warning.key == "min-isr"), "{query}");
    }
    assert!(run("pacelc?store=kafka&min-isr=4").warnings().is_empty());
}

#[test]
fn the_switches_show_the_class_of_an_in_sync_log_that_acknowledges_alone() {
    assert_eq!(choices(&run("pacelc?store=kafka&acks=1")), "available fast kafka");
    assert_eq!(choices(&run("pacelc?store=kafka")), "consistent consistent kafka");
}

#[test]
fn the_cluster_view_marks_the_in_sync_set() {
    let mut figure = run("pacelc?store=kafka");
    let view = figure.entry().view_index(Some("cluster")).expect("a view");
    for (seconds, members) in [(3, 4), (7, 2), (11, 4)] {
        let mut scene = Scene::default();
        figure.seek(Time::s(seconds));
        figure.draw(Frame { width: 902.0, height: 460.0, view, zoom: 1.0 }, &mut scene);
        let marks = scene.hits.iter().filter(|hit| hit.symbol == "in-sync").count();
        assert_eq!(marks, members + 1, "one badge for each member and the caption, at {seconds} s");
    }
}

#[test]
fn no_mark_of_the_in_sync_set_covers_a_text_of_the_kafka_incident() {
    let incident =
        content::incidents::all().iter().find(|it| it.id == "kafka-2013").expect("Kafka");
    let mut covered = Vec::new();
    for story in incident.stories() {
        let played = story.play(&[&catalogue::pacelc::ENTRY], |step| {
            for (width, height) in [(902.0, 460.0), (640.0, 450.0), (358.0, 400.0)] {
                let mut scene = Scene::default();
                step.figure.draw(Frame { width, height, view: step.view, zoom: 1.0 }, &mut scene);
                let problems = scene.covered_texts();
                for mark in scene.hits.iter().filter(|hit| hit.symbol == "in-sync") {
                    let center = mark.rect.center();
                    let place = format!("({:.0}, {:.0})", center.x, center.y);
                    let own = problems.iter().filter(|it| it.ends_with(&place));
                    covered.extend(own.map(|it| format!("step {}, {width} px: {it}", step.number)));
                }
            }
        });
        played.expect("a valid story");
    }
    assert_eq!(covered, [""; 0]);
}

#[test]
fn leases_and_local_commits_avoid_the_round_trip_to_a_majority() {
    let median = |query: &str| amount(&run(&format!("pacelc?users=dub&{query}")), "p50");
    assert!(median("store=lease&reads=100%") < 2.0 && median("store=log&reads=100%") > 10.0);
    assert!(median("store=cosmos&reads=0%") < 2.0 && median("store=session&reads=0%") > 10.0);
}

#[test]
fn only_stores_that_lose_writes_pay_for_them() {
    let only_losses = |store| dollars(&format!("store={store}&slow=0%&refusal=0&wrong=0"));
    for store in ["leader", "cassandra-one", "downgrade"] {
        assert!(only_losses(store) > 1_000.0, "{store}");
    }
    for store in ["log", "cassandra-quorum", "dynamo", "timeline", "kafka"] {
        assert!(only_losses(store) <= 0.0, "{store}");
    }
}

#[test]
fn every_region_offers_the_same_load() {
    // Two of five regions are refused: 40 % of 7.2 million requests, at one dollar each.
    let refused = dollars("slow=0%&refusal=1") / 7.2e6;
    assert!((0.40..0.41).contains(&refused), "{refused}");
}

#[test]
fn the_cost_has_no_more_digits_than_its_margin() {
    for (switches, _) in SWITCHES {
        let cost = cost(switches);
        let margin = cost.note.strip_prefix("\u{b1} ").expect("a margin");
        let decimals = margin.split_once('.').map_or(0, |(_, decimals)| decimals.len());
        assert_eq!(decimals, cost.decimals as usize, "{switches}");
        let digits = margin.trim_start_matches(['0', '.']);
        assert_eq!(digits.len(), 1, "{switches}: {} {}", cost.text(), cost.note);
    }
}

#[test]
fn the_hint_for_the_cheapest_class_works() {
    let mut figure = measured("pacelc");
    assert!(!achieved(&figure, "cheapest"));
    for id in ["wrong", "lost-write"] {
        figure.set_param(id, "0").expect(id);
    }
    finish(&mut figure);
    assert!(achieved(&figure, "cheapest"));
}

/// Returns the tooltip of a leaf at the playhead, without the sentence about its source.
fn leaf(figure: &mut Figure, id: &str) -> String {
    let mut scene = Scene::default();
    figure.draw(Frame { width: 902.0, height: 460.0, view: 0, zoom: 1.0 }, &mut scene);
    let target = Target::parse(&format!("leaf:{id}"));
    let hit = scene.hits.iter().find(|hit| hit.target == target).expect(id);
    hit.label.split_once(". ").expect("two sentences").0.to_owned()
}

#[test]
fn a_leaf_that_is_not_chosen_predicts_the_run_that_chooses_it() {
    for faults in ["loss=0%", "loss=5%&crash=20&scale=150"] {
        let mut figure = classified(faults);
        for (id, choice) in [("pa", "p=available"), ("el", "e=fast")] {
            let mut chosen = run(&format!("pacelc?{choice}&{faults}"));
            figure.seek(Time::s(7));
            chosen.seek(Time::s(7));
            let expected = leaf(&mut chosen, id);
            assert!(expected.contains(" answered reads are stale"), "{expected}");
            assert_eq!(leaf(&mut figure, id), expected, "{faults}");
        }
    }
}

#[test]
fn work_items_give_the_same_results_and_late_results_are_ignored() {
    let mut worker = run("pacelc");
    let items = worker.work_items().expect("work items");
    let pending = items.next_pending(usize::MAX);
    let results = items.run(&pending);
    for (link, remaining) in
        [("pacelc", 0), ("pacelc?loss=5%", 4), ("pacelc?scale=50", pending.len())]
    {
        let mut figure = run(link);
        let items = figure.work_items().expect("work items");
        items.add_results(&results);
        assert_eq!(items.next_pending(usize::MAX).len(), remaining, "{link}");
        if remaining == 0 {
            let mut live = measured(link);
            assert_eq!(figure.text_alternative().rows, live.text_alternative().rows);
            let costs = [&figure, &live].map(|figure| amount(figure, "cost").to_bits());
            assert_eq!(costs[0], costs[1]);
            assert_eq!(leaf(&mut figure, "pa"), leaf(&mut live, "pa"));
        }
    }
}

#[test]
fn the_latency_slider_scales_the_test_runs() {
    let waiting = |scale: u32| dollars(&format!("cuts=0&scale={scale}"));
    let ratio = waiting(200) / waiting(100);
    assert!((1.8..2.2).contains(&ratio), "{ratio}");
}

#[test]
fn an_unclean_election_makes_kafka_available_instead_of_consistent() {
    assert_class("store=kafka&min-isr=1&unclean=on", "PA/EC");
    assert_class("store=kafka", "PC/EC");
}

#[test]
fn a_write_is_lost_once_a_leader_without_it_is_elected() {
    let script = "pace=manual&at=60s&keys=1&ev=xB@0.5,xD@0.5,xE@0.5,ic1-1@3,xA@4,rB@4.5,ic2-0@8";
    for (settings, is_lost) in [("min-isr=1&unclean=on", true), ("min-isr=1", false)] {
        let figure = run(&format!("pacelc?store=kafka&{settings}&{script}"));
        assert_eq!(violated(&figure).contains(&"no-lost-write"), is_lost, "{settings}");
    }
}

#[test]
fn the_result_names_an_anomaly_that_no_stale_read_shows() {
    let figure = run("pacelc?p=available&rate=8&keys=1&loss=40%");
    let headline = figure.report().headline;
    assert_eq!(headline.tone, figure::Tone::Violated, "{headline:?}");
    assert!(violated(&figure).contains(&headline.verdict.expect("a verdict")));
}
