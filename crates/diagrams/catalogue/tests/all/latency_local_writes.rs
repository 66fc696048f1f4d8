//! The weak levels of `latency` with local writes.

use crate::helpers::{amount, opening, run, violated};
use figure::{Access, HistoryEventKind};
use sampling::seeds;
use scene::Target;

const WEAK: [&str; 4] = ["eventual", "monotonic", "ryw", "causal"];
const SCRIPTED: &str = "latency?writes=local&pace=manual&values=ordered&len=6s";

#[test]
fn only_the_weak_levels_write_during_a_partition() {
    for level in WEAK {
        let figure = run(&format!("{SCRIPTED}&level={level}&ev=pC@1,ic3-1@3"));
        assert_eq!(violated(&figure), [""; 0], "{level}");
        for id in ["write", "write-form"] {
            assert!((amount(&figure, id) - 1.0).abs() < 1e-6, "{level}: {id}");
        }
    }
    let figure = run(&format!("{SCRIPTED}&level=sequential&ev=pC@1,ic3-1@3"));
    assert_eq!(violated(&figure), ["available"]);
}

#[test]
fn the_opening_answers_its_read_at_every_level() {
    let specs = catalogue::latency::ENTRY.specs;
    let spec = specs.iter().find(|spec| spec.id == "level").expect("the level");
    for level in (spec.min..=spec.max).map(|value| spec.text(value)) {
        let mut figure = opening("latency");
        figure.adjust("level", &level);
        while figure.work(10_000) {}
        let is_weak = WEAK.contains(&level.as_str());
        assert!(amount(&figure, "reads") > 0.0, "{level}");
        assert_eq!(amount(&figure, "write-form") < 2.0, is_weak, "{level}");
        assert!(!is_weak || amount(&figure, "stale") > 0.0, "{level}");
    }
}

#[test]
fn moving_clients_keep_their_guarantee_under_faults() {
    for seed in seeds(40) {
        for level in &WEAK[1..] {
            for faults in ["loss=10%&jitter=50%", "part=minority&at=2s&for=1s", "crash=40"] {
                let traffic = "move=on&keys=3&rate=50&timeout=100ms&net=continent&len=4s";
                let link =
                    format!("latency?writes=local&level={level}&{traffic}&{faults}&seed={seed}");
                let figure = run(&link);
                assert!(amount(&figure, "reads") > 30.0, "{link}");
                assert!(!violated(&figure).contains(&"promise"), "{link}");
            }
        }
    }
}

#[test]
fn a_client_that_moves_away_from_its_write_waits_only_if_its_level_requires_it() {
    for (level, waits) in WEAK.into_iter().zip([false, false, true, true]) {
        // Only A has the write, and the read goes to B.
        let events = "xB@1,xC@1,ic1-1@1.1,xA@1.2,rB@1.8,ic1-0@2";
        let figure = run(&format!("{SCRIPTED}&level={level}&move=on&ev={events}"));
        assert_eq!(amount(&figure, "reads") < 1.0, waits, "{level}");
    }
}

#[test]
fn writes_that_depend_on_each_other_arrive_after_a_partition() {
    // The last x depends on the first y, and the last y on the last x.
    let events = "pC@1,ic1-3@1.1,ic1-1@1.2,ic1-3@1.3,h@2,ic3-0@3,ic3-2@3.1";
    let figure = run(&format!("{SCRIPTED}&level=causal&keys=2&ev={events}"));
    let history = figure.history();
    let reads = history.iter().filter(|it| (it.kind, it.f) == (HistoryEventKind::Ok, Access::Read));
    assert_eq!((reads.count(), violated(&figure)), (2, vec![]));
}

#[test]
fn a_local_write_is_lost_to_a_concurrent_write_or_with_its_only_disk() {
    for (events, is_lost) in [
        ("ic1-1@1,ic3-1@2,ic2-1@3", false),
        ("ic1-1@1,ic3-1@1.05", true),
        ("pC@1,ic3-1@2,xC@3,rC@4", false),
        ("pC@1,ic3-1@2,xC@3,wC@4", true),
    ] {
        let figure = run(&format!("{SCRIPTED}&level=causal&ev={events}"));
        assert_eq!(violated(&figure).contains(&"no-lost-write"), is_lost, "{events}");
    }
}

#[test]
fn selecting_a_way_of_writing_runs_it() {
    let mut figure = run("latency?len=3s");
    for (way, latency) in [("way:local-write", 1.0), ("way:majority", 295.0)] {
        let action = figure.menu(&Target::parse(way)).remove(0).action;
        figure.apply_action(&action).expect("a choice");
        while figure.work(10_000) {}
        assert!((amount(&figure, "write-form") - latency).abs() < 1e-6, "{way}");
    }
}

#[test]
fn the_rival_of_a_local_read_does_not_cross_a_partition() {
    let cues = run("latency?level=causal&writes=local&part=minority").narration().cues;
    let during = || cues.iter().filter(|cue| (3.0..6.0).contains(&cue.at.as_s_f64()));
    assert!(during().any(|cue| cue.kind.id() == "race"), "{cues:?}");
    let mut causes = during().flat_map(|cue| &cue.basis.causes);
    assert!(causes.all(|cause| cause.kind.id() != "leader-check"), "{cues:?}");
}

#[test]
fn the_narration_names_the_server_that_a_moving_client_asks() {
    for writes in ["raft", "local"] {
        let figure = run(&format!(
            "latency?level=eventual&writes={writes}&move=on&pace=manual&len=3s&\
             ev=ic1-0@1,ic1-0@1.5,ic1-0@2"
        ));
        for (ms, server) in [(1_000, "A"), (1_500, "B"), (2_000, "C")] {
            let narration = figure.narration();
            let cue = narration.cue_at(machine::Time::ms(ms)).expect("a cue");
            assert_eq!(cue.text, format!("Client 1 asks {server} for x."));
        }
    }
}
