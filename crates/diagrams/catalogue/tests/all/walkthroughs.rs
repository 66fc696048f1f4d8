//! The verdicts and metrics that a reader finds at given moments of examples and changed runs.

use crate::helpers::{amount, measured};
use crate::lessons;
use figure::Figure;
use machine::Time;

fn at(link: &str, milliseconds: u64) -> Figure {
    let mut figure = measured(link);
    figure.seek(Time::ms(milliseconds));
    figure
}

fn example_at(diagram: &str, id: &str, milliseconds: u64) -> Figure {
    at(&lessons::of(diagram).example(id).expect(id).link, milliseconds)
}

#[track_caller]
fn assert_verdict(figure: &Figure, label: &str) {
    let verdicts = figure.report().verdicts;
    assert!(verdicts.iter().any(|verdict| verdict.label == label), "{label}: {verdicts:?}");
}

/// Returns the displayed value of the metric with this label.
fn shown(figure: &Figure, label: &str) -> Option<String> {
    figure.report().metrics.iter().find(|metric| metric.label == label).map(figure::Metric::text)
}

#[test]
fn each_example_of_partitions_shows_the_fault_in_its_title() {
    let example = |id, milliseconds| example_at("partitions", id, milliseconds);
    let healthy = example("healthy", 8_000);
    assert_verdict(&healthy, "no live node is suspected now");
    assert!(amount(&healthy, "mistakes") < 1.0);
    for id in ["degraded", "flapping", "asymmetric", "full", "partial"] {
        assert!(amount(&example(id, 10_000), "mistakes") >= 1.0, "{id}");
    }
    // A receives nothing, so it falsely suspects every node. No node suspects A.
    let one_way = example("asymmetric", 5_000);
    assert_verdict(&one_way, "a live node is suspected now");
    let mut rows = one_way.text_alternative().rows;
    rows.retain(|row| row.iter().any(|cell| cell == "suspected, up but partitioned"));
    assert!(rows.len() >= 4 && rows.iter().all(|row| row[0] == "A"), "{rows:?}");

    let elections = amount(&example("churn", 12_000), "elections");
    let with_pre_vote = example("prevote", 12_000);
    assert!(elections > 5.0 && amount(&with_pre_vote, "elections") < elections / 2.0);
    assert_verdict(&with_pre_vote, "one leader kept");
}

#[test]
fn a_long_election_timeout_keeps_a_leader_through_flapping() {
    let flapping = "partitions?way=both&flap=on&raft=on";
    assert!(amount(&at(flapping, 11_000), "elections") > 1.0);
    assert_verdict(&at(&format!("{flapping}&per=500ms&et=2s"), 11_000), "one leader kept");
}

#[test]
fn each_example_of_hol_shows_the_effect_in_its_title() {
    let example = |id, milliseconds| example_at("hol", id, milliseconds);
    assert_verdict(&example("shared", 700), "TCP: streams block each other");
    assert_verdict(&example("qpack", 300), "QUIC: streams block each other");
    assert_verdict(&example("single", 700), "TCP: no stream blocks another");
    let last_lost = example("late", 1_600);
    assert!(amount(&last_lost, "quic-done") < 1.5);
    let is_tcp_done = |it: &figure::Metric| it.id == "tcp-done" && it.amount.is_some();
    assert!(!last_lost.report().metrics.iter().any(is_tcp_done));
    let goodput = shown(&example("mathis", 4_000), "goodput, Mathis formula").expect("a metric");
    assert!(goodput.parse::<f64>().is_ok_and(|rate| rate > 100.0), "{goodput}");
}

#[test]
fn processes_decide_with_a_common_coin_or_once_the_detector_is_accurate() {
    let detector = "bivalence?protocol=chandra-toueg&inputs=101&accurate=12&len=60";
    assert_verdict(&at(detector, 11_000), "undecided");
    for figure in [at(detector, 28_000), measured("bivalence?coin=common&len=200")] {
        let verdicts = figure.report().verdicts;
        assert!(verdicts.iter().any(|it| ["decided 0", "decided 1"].contains(&&*it.label)));
        assert_verdict(&figure, "agreement");
    }
}

#[test]
fn with_clocks_the_worst_time_to_decide_is_reported() {
    let worst = shown(&at("bivalence?clocks=on", 0), "time to decide, worst case");
    assert_eq!(worst.as_deref(), Some("20"));
}

#[test]
fn a_paused_raft_leader_reads_by_its_lease_until_a_majority_checks() {
    let script =
        "pace=manual&jitter=0%&len=4s&ev=ic1-1@0.3,pA@0.7,zA@0.8,ic3-1@2.3,ic1-0@2.5,aA@2.8";
    let checked_by = |check| at(&format!("evidence?check={check}&{script}"), 3_500);
    assert_verdict(&checked_by("leader"), "action on an expired lease");
    assert_verdict(&checked_by("leader"), "not linearizable");
    assert_verdict(&checked_by("majority"), "no action on expired evidence");
}

#[test]
fn partitioned_replicas_enter_degraded_mode_after_their_timeout() {
    let figure = at("modes?wait=1s&part=minority&at=1s&for=2s&len=6s", 2_900);
    assert_eq!(shown(&figure, "changes to degraded mode").as_deref(), Some("2"));
}

#[test]
fn too_many_byzantine_replicas_can_forge_a_value() {
    let script = "pace=manual&jitter=0%&len=1s&ev=ic1-1@0.05,kBC@0.25,ic2-0@0.3";
    let figure = at(&format!("quorums?system=masking&liars=2&{script}"), 900);
    assert_verdict(&figure, "a forged value was accepted");
}
