//! "Why?" finds the faults behind a result by repeating the run without them.

use crate::helpers::{assert_none, finish, measured, open, opening, run, selected, violated};
use figure::{FaultReport, FaultTest, Figure};
use machine::Time;

const DISK_LOSS: &str =
    "quorums?thrifty=on&clients=2&pace=manual&ev=ic2-1@0.4,xC@0.8,wC@0.9,ic1-0@1";
const TWO_NODES: &str = "cap?nodes=2&stored=on&clients=2&pace=manual&part=none&r=1&w=1";

fn report_of(figure: &Figure) -> FaultReport {
    figure.fault_test().map_or_default(FaultTest::finish)
}

fn blamed(report: &FaultReport) -> Vec<&'static str> {
    report.removals.iter().map(|removal| removal.fault).collect()
}

fn sufficient(report: &FaultReport) -> Vec<String> {
    report.sufficient.iter().map(|it| it.text.replace('\u{a0}', " ")).collect()
}

/// Returns the title of the result that a link opens with.
fn title_at(link: &str) -> String {
    result_at(link).title
}

/// Returns the result with which a link opens.
fn result_at(link: &str) -> figure::Headline {
    let mut figure = open(link);
    while figure.work(10_000) || figure.work_auxiliary(10_000) {}
    figure.report().headline
}

#[test]
fn a_disk_loss_is_named_instead_of_its_crash() {
    let report = report_of(&run(DISK_LOSS));
    let [removal] = &report.removals[..] else { panic!("{report:?}") };
    assert_eq!(removal.text, "Without C's disk loss: Reads see completed writes.");
    assert!(removal.link.contains("xC@0.8,rC@0.9"), "{}", removal.link);
    assert_eq!(title_at(&removal.link), "Reads see completed writes");
    assert_eq!((removal.seeds_with, removal.seeds_without, report.untested), (20, 0, 0));

    let named = report_of(&run(&format!("{DISK_LOSS}&names=C:Oslo")));
    assert!(named.removals[0].text.starts_with("Without Oslo's disk loss"), "{named:?}");
}

#[test]
fn a_removal_reports_the_property_of_the_result() {
    let answered = "Every finished request that reached a live replica was answered in time";
    for (link, expected) in [
        ("cap?v=2&example=three-replicas&mode=cp", answered),
        ("pacelc?v=2&example=same-write", answered),
        ("modes?v=2&example=silence", answered),
        ("quorums?r=5&pace=manual&ev=xE@0.1,ic1-0@0.5", answered),
        ("cap?v=2&example=three-replicas", "No read was stale."),
        ("pacelc?v=2&example=same-write&p=available", "No read was stale."),
    ] {
        let report = report_of(&run(link));
        let (_, result) = report.removals[0].text.split_once(": ").expect("a result");
        assert!(result.starts_with(expected), "{link}: {result}");
    }
}

#[test]
fn each_kind_of_fault_is_found() {
    for (link, fault) in [
        ("partitions?kind=healthy&det=fixed&len=4s&ev=gA-1000@2", "clock-change"),
        ("partitions?kind=healthy&det=fixed&len=4s&ev=zA@1,aA@3", "pause"),
        ("partitions?kind=full&det=fixed&len=6s", "network-fault"),
        (
            "cap?copies=5&r=5&w=5&sloppy=off&pace=manual&part=none&ev=ic1-1@0.1,pE@0.5,ic1-0@1",
            "partition",
        ),
        ("cap?mode=cp", "partition"),
        ("cap?mode=cp&part=none&loss=45%", "loss"),
        ("quorums?r=5&pace=manual&ev=xE@0.1,ic1-0@0.5", "crash"),
    ] {
        let report = report_of(&run(link));
        assert_eq!(blamed(&report), [fault], "{link}: {report:?}");
    }
}

#[test]
fn a_result_with_an_unchanged_title_is_described_by_its_sentence() {
    let figure = run(&format!("{}&crash=50", opening("guarantees").link(false)));
    let removal = &report_of(&figure).removals[0];
    assert_eq!(title_at(&removal.link), figure.report().headline.title);
    assert!(removal.text.starts_with("Without random crashes: A client"), "{removal:?}");
}

#[test]
fn faults_that_each_suffice_do_not_hide_each_other() {
    let report = report_of(&run("quorums?r=5&pace=manual&ev=xD@0.1,pE@0.2,ic1-0@0.5"));
    assert_eq!(
        sufficient(&report),
        ["D's crash alone gives this result.", "The partition alone gives this result."]
    );
    assert_eq!((blamed(&report), report.notes.len()), (vec!["all"], 0));
    let [crash, partition] = [0, 1].map(|index| &report.sufficient[index].link);
    assert!(crash.contains("xD") && !crash.contains("pE"), "{crash}");
    assert!(partition.contains("pE") && !partition.contains("xD"), "{partition}");
    assert_eq!([title_at(crash), title_at(partition)], ["Not available"; 2]);
}

#[test]
fn a_late_cut_does_not_hide_the_scheduled_partition() {
    let report = report_of(&run("cap?mode=cp&ev=kAB@3"));
    assert_eq!(sufficient(&report)[0], "The partition alone gives this result.");
    assert!(report.notes.is_empty(), "{report:?}");
}

#[test]
fn only_a_fault_that_suffices_is_said_to() {
    let failed_read =
        |settings| report_of(&run(&format!("quorums?pace=manual&{settings},ic1-0@0.5")));
    // Any two of the three crashes prevent a quorum of four.
    let report = failed_read("r=4&ev=xC@0.1,xD@0.1,xE@0.1");
    assert_eq!(
        (blamed(&report), sufficient(&report).len(), report.notes.len()),
        (vec!["all"], 0, 0)
    );
    let report = failed_read("r=5&ev=xB@0.1,rB@0.2,xD@0.3,xE@0.3");
    assert_eq!(
        sufficient(&report),
        ["D's crash alone gives this result.", "E's crash alone gives this result."]
    );
}

#[test]
fn a_cut_is_not_called_the_partition() {
    for (ev, label) in [
        ("kAB@0.1", "Without the cut between A and B:"),
        ("oAB@0.1", "Without the one-way cut from A to B:"),
        ("kAB@0.1,oCA@0.1", "Without the link cuts:"),
        ("kAB@0.1,pC@0.1", "Without the partition:"),
    ] {
        let report = report_of(&run(&format!("quorums?r=5&pace=manual&ev={ev},ic1-0@0.5")));
        assert!(report.removals[0].text.starts_with(label), "{report:?}");
        assert_eq!(blamed(&report), ["partition"]);
    }
}

#[test]
fn a_dropped_packet_and_the_loss_rate_are_both_tested() {
    let report = report_of(&run("hol?loss=0%&ev=d20@0"));
    assert_eq!(report.removals[0].text, "Without the drop of packet 21: No stream stalled.");
    let report = report_of(&run("hol?loss=20%&ev=d20@0"));
    let faults: Vec<_> = report.sufficient.iter().map(|it| it.fault).collect();
    assert_eq!((faults, report.untested, report.notes.len()), (vec!["drop", "loss"], 0, 0));
    assert!(
        sufficient(&report)[0]
            .starts_with("The drop of packet 21 alone gives a similar result: So far, 20.0")
    );
}

#[test]
fn a_fault_that_only_raises_the_number_of_a_result_is_named() {
    let slow_read = "quorums?thrifty=on&pace=manual&ev=ic1-1@0.05,xB@0.5,ic1-0@1";
    let cost = "evidence-cost?life=540ms&harm=200&least=16s&ev=xA@6&loss=1%";
    for (link, fault) in [(slow_read, "crash"), (cost, "loss")] {
        let figure = run(link);
        let report = report_of(&figure);
        assert_eq!((blamed(&report), report.notes.len()), (vec![fault], 0), "{link}");
        assert_eq!(title_at(&report.removals[0].link), figure.report().headline.title);
    }
    let unused_replica = report_of(&run(&slow_read.replace("xB", "xE")));
    assert_eq!(unused_replica, FaultReport::default());
}

#[test]
fn a_rank_has_no_note_about_faults_but_reports_failed_requests() {
    let link = "frontier?y=lost&net=continents&users=iad.dub.lon&in=iad.sea.dub&lead=sea&runs=1";
    let violation = "This run also violates availability.";
    assert!(!measured(link).report().headline.sentence.contains(violation));
    let figure = measured(&format!("{link}&ev=kBC@4.57"));
    assert!(figure.report().headline.sentence.ends_with(violation));
    assert_eq!(report_of(&figure), FaultReport { untested: 1, ..FaultReport::default() });
}

#[test]
fn a_harmless_early_crash_in_a_lossy_run_is_not_blamed() {
    let mut changed_by_chance = 0;
    for seed in 1..=20 {
        let link = |crash| {
            format!(
                "cap?mode=cp&n=3&pace=manual&part=none&loss=20%&tries=1&len=4s&seed={seed}\
                 &ev={crash}ic1-1@2,ic2-0@3"
            )
        };
        let figure = run(&link("xC@0.05,rC@0.1,"));
        let without = run(&link(""));
        changed_by_chance +=
            u32::from(figure.report().headline.title != without.report().headline.title);
        let report = report_of(&figure);
        assert!(!blamed(&report).contains(&"crash"), "seed {seed}: {report:?}");
    }
    assert!(changed_by_chance >= 3, "single runs must mislead: {changed_by_chance}");
}

#[test]
fn a_later_fault_does_not_hide_the_cause_at_the_playhead() {
    let ev = "pB@0.2,ic1-1@0.3,ic2-0@0.5,h@0.8,pB@2,ic1-1@2.1,ic2-0@2.3";
    let mut figure = run(&format!("{TWO_NODES}&ev={ev}"));
    let report = report_of(&figure);
    assert_eq!(blamed(&report), ["all"]);
    let texts = sufficient(&report);
    assert!(texts.len() == 2 && texts[1].starts_with("The partition (at 2"), "{texts:?}");
    figure.seek(Time::ms(700));
    assert_eq!(blamed(&report_of(&figure)), ["partition"]);
    figure.seek(Time::ms(100));
    assert!(figure.fault_test().is_none());
}

#[test]
fn a_fault_before_a_numbered_message_is_reported_as_untested() {
    let report = report_of(&run(&format!("{DISK_LOSS},l20-5@1.001")));
    assert_eq!((blamed(&report), report.untested), (vec![], 2));
    assert!(report.notes[0].contains("by number"), "{report:?}");
}

#[test]
fn faults_beyond_the_limit_are_reported_as_untested() {
    let pauses: String = (10..25).map(|it| format!(",zE@0.{it},aE@0.{it}5")).collect();
    let report = report_of(&run(&format!("{DISK_LOSS}{pauses}")));
    assert_eq!((blamed(&report), report.untested), (vec!["disk-loss"], 5));
    assert!(report.notes[0].starts_with("5 faults were not tested"), "{report:?}");
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn the_test_of_a_long_run_stops_at_its_budget() {
    let report = report_of(&run("cap?mode=cp&rate=100&len=300s"));
    assert_eq!((blamed(&report), report.untested), (vec![], 1));
    assert!(report.notes[0].contains("too long"), "{report:?}");
}

#[test]
fn every_declared_fault_has_a_valid_value_that_removes_it() {
    for entry in selected() {
        let spec = |key| entry.specs.iter().find(|spec| spec.id == key).expect(key);
        for fault in entry.faults {
            assert_eq!(open(entry.id).set_param(fault.key, fault.off), Ok(()), "{}", entry.id);
            assert!(fault.start.is_none_or(|key| spec(key).kind == params::Kind::Duration));
        }
    }
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn in_every_opening_a_removal_links_to_the_result_that_it_names() {
    let mut problems = Vec::new();
    for entry in selected() {
        let mut figure = opening(entry.id);
        let opened_at = figure.now();
        finish(&mut figure);
        figure.seek(opened_at);
        for removal in report_of(&figure).removals {
            let mut linked = open(&removal.link);
            while linked.work(10_000) || linked.work_auxiliary(10_000) {}
            let (result, verdicts) = (linked.report().headline, linked.verdicts_at(linked.now()));
            let title = result.lines().0;
            let is_named = removal.text.contains(title)
                || verdicts.iter().any(|it| removal.text.contains(&it.explanation));
            if !is_named || title == figure.report().headline.lines().0 {
                problems.push(format!("{removal:?} opens with {title:?}"));
            }
        }
    }
    assert_none(&problems);
}

#[test]
fn a_failure_behind_a_graver_result_counts() {
    let pacelc = "pacelc?p=available&jitter=0%&loss=28%&rate=8&reads=85%&keys=1&pace=rate&values=increasing&t=7.9";
    let mut figure = run(pacelc);
    figure.seek(Time::ms(7_900));
    assert_eq!(figure.report().headline.title, "Requests get no answer");
    let report = report_of(&figure);
    assert_eq!((blamed(&report), report.notes.len()), (vec!["loss"], 0), "{report:?}");
    assert_eq!((report.removals[0].seeds_with, report.removals[0].seeds_without), (20, 0));
}

#[test]
fn the_number_of_seeds_with_a_failure_is_that_of_its_verdict() {
    let link =
        |seed| format!("cap?r=1&w=2&sloppy=off&part=none&loss=20%&tries=1&len=3s&seed={seed}");
    let is_unavailable = |seed: &u64| violated(&run(&link(*seed))).contains(&"available");
    let has_title = |seed: &u64| run(&link(*seed)).report().headline.title == "Not available";
    let seed = (0..40).find(has_title).expect("a run without a stale read");
    let others = || (1..=20).map(|it| seed ^ it);
    let failures = others().filter(is_unavailable).count();
    assert!(others().filter(has_title).count() < failures, "a graver result must hide some");
    assert_eq!(report_of(&run(&link(seed))).removals[0].seeds_with as usize, failures);
}
