//! The end of recovery mode in `modes`, and the promises of a replica that crashes.

use crate::cluster_replay::{fact, is_at};
use crate::first_screen::draw;
use crate::helpers::{amount, run, violated};
use machine::Time;
use sampling::seeds;
use scene::Item;

const SCRIPTED: &str = "modes?part=none&pace=manual&values=ordered&jitter=0%";

/// Returns the time at which a replica last returned to normal mode, unless it ends in another mode.
fn recovered_at(link: &str, node: &str) -> Option<Time> {
    let mut time = None;
    run(link).trace(&mut |event| {
        if let Some(change) = fact(event, "mode").filter(|_| is_at(event, node)) {
            time = (change.field("mode") == Some("target")).then_some(event.at);
        }
    });
    time
}

/// Returns true if `holder` stores x = 2 at the time when `node` returns to normal mode.
fn has_value_on_return(link: &str, node: &str, holder: &str) -> bool {
    let mut figure = run(link);
    figure.seek(recovered_at(link, node).expect(link));
    let scene = draw(&mut figure, 0, (1600.0, 900.0));
    let target = format!("n:{holder}");
    let rect = scene.hits.iter().find(|hit| hit.target.as_str() == target).expect(holder).rect;
    scene.items.iter().any(|item| {
        matches!(item, Item::Text { text, at, .. } if text.ends_with('2') && rect.contains(*at))
    })
}

#[test]
fn a_replica_returns_to_normal_only_after_the_missed_write_has_arrived() {
    for (settings, node, holder) in [
        ("ev=ic1-1@0.7,pDE@1,ic1-1@1.8,h@2.5", "D", "D"),
        ("hold=0&ev=ic1-1@0.7,xD@1,ic1-1@1.8,rD@2.5", "D", "D"),
        // A, B and C own x. B misses a write, and D accepts one on their behalf.
        ("mode=ap&hold=0&ev=ic1-1@0.7,pB@1,ic1-1@1.8,h@2.5", "B", "B"),
        ("mode=ap&wait=40ms&hold=12ms&ev=ic3-1@0.7,pDE@1,ic3-1@1.8,h@2.5", "D", "A"),
    ] {
        let has_value = |seed, switch| {
            let link = format!("{SCRIPTED}&catch-up={switch}&seed={seed}&{settings}");
            has_value_on_return(&link, node, holder)
        };
        for seed in 0..12 {
            assert!(has_value(seed, "on"), "{settings}, seed {seed}");
        }
        assert!((0..12).any(|seed| !has_value(seed, "off")), "a timer suffices for {settings}");
    }
}

#[test]
fn recovery_ends_under_steady_writes_but_not_before_the_hysteresis() {
    for seed in seeds(60) {
        for settings in ["mode=cp", "mode=ap&keys=5", "mode=ap&n=9&part=middle", "part=middle"] {
            let link = format!("modes?catch-up=on&reads=0%&len=5s&seed={seed}&{settings}");
            assert!(recovered_at(&link, "E") >= Some(Time::ms(2_800)), "{link}");
        }
    }
}

#[test]
fn a_replica_that_hears_a_majority_but_no_leader_stays_in_recovery() {
    // The messages of D reach no peer, so no leader learns of its higher term.
    let events = "pD@1,h@2.5,oDA@2.5,oDB@2.5,oDC@2.5,oDE@2.5";
    assert!(recovered_at(&format!("{SCRIPTED}&ev={events}"), "D").is_some());
    assert_eq!(recovered_at(&format!("{SCRIPTED}&catch-up=on&ev={events}"), "D"), None);
}

#[test]
fn a_recovered_ap_replica_reads_from_the_owners_again() {
    for seed in 0..12 {
        let events = "ic1-1@0.7,pDE@1,ic1-1@1.3,ic3-0@1.6,h@2.5";
        let link = format!("{SCRIPTED}&mode=ap&catch-up=on&hold=60ms&seed={seed}&ev={events}");
        let figure = run(&format!("{link},ic3-0@{}", recovered_at(&link, "D").expect(&link)));
        assert_eq!(["reads", "stale"].map(|id| amount(&figure, id) as u32), [2, 1], "{link}");
    }
}

#[test]
fn only_a_failure_at_a_live_replica_breaks_a_promise() {
    for (settings, is_broken) in [
        ("mode=ap&ev=xA@1", false),
        ("mode=ap&pace=manual&ev=ic1-1@1,xA@1.01", false),
        // The retry of a request to a crashed replica is answered in normal mode.
        ("hold=0&timeout=1s&pace=manual&ev=pD@1,xD@1.5,h@1.6,ic3-0@1.7,rD@1.8", false),
        // A runs, but has no second replica for its quorum.
        ("mode=ap&ev=xB@1,xC@1,xD@1,xE@1", true),
    ] {
        let figure = run(&format!("modes?part=none&{settings}"));
        assert_eq!(violated(&figure).contains(&"contract"), is_broken, "{settings}");
    }
    for seed in seeds(60) {
        for faults in ["crash=60", "loss=10%"] {
            let ids = violated(&run(&format!("modes?mode=ap&part=none&{faults}&seed={seed}")));
            assert_eq!(ids.contains(&"contract"), ids.contains(&"available"), "{faults}, {seed}");
        }
    }
}

#[test]
fn a_retry_that_is_answered_in_normal_mode_breaks_no_promise() {
    for seed in 0..20 {
        let figure = run(&format!("modes?loss=20%&seed={seed}"));
        assert!(!violated(&figure).contains(&"contract"), "seed {seed}");
    }
}
