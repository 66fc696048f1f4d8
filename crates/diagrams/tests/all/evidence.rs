//! The `evidence`, `evidence-cost` and `modes` diagrams agree with the literature.

use crate::reader::{achieved, amount, labels, measured, run, violated};
use scene::Target;

const PAUSE: &str =
    "pace=manual&jitter=0%&len=3500ms&ev=ic1-1@0.3,pA@0.8,zA@0.8,ic3-1@2.3,ic1-0@2.5,aA@2.8";

#[test]
fn a_paused_leader_reads_on_an_expired_lease_unless_a_majority_checks() {
    let figure = run(&format!("evidence?check=leader&{PAUSE}"));
    assert_eq!(violated(figure.as_ref()), ["in-time", "linearizable", "one-holder"]);
    let mut figure = run(&format!("evidence?check=majority&{PAUSE}"));
    assert!(violated(figure.as_ref()).iter().all(|id| *id == "available"));
    assert_eq!(labels(figure.as_mut(), "superseded"), ["Votes for A, term 1, superseded"]);
}

#[test]
fn a_leader_lease_is_never_used_late_within_the_drift_that_is_assumed() {
    let late = |rho: u32| {
        let is_late = |seed: &u64| {
            let faults = "drift=20%&part=leader&loss=5%&crash=20&reads=90%&len=5s";
            let figure = run(&format!(
                "evidence?check=leader&rho={rho}%&n={}&{faults}&seed={seed}",
                3 + seed % 3
            ));
            violated(figure.as_ref()).iter().any(|id| *id != "available")
        };
        (0..100).filter(is_late).count()
    };
    assert_eq!(late(20), 0);
    assert!(late(1) > 10);
}

#[test]
fn drift_gives_two_holders_just_beyond_the_bound_and_not_at_it() {
    let at = |drift| run(&format!("evidence?drift={drift}%&lat=1ms&lease=5s&len=12s&ev=kAD@1"));
    assert!(achieved(at("1.1").as_ref(), "drift"));
    assert!(!violated(at("1").as_ref()).contains(&"one-holder"));
}

#[test]
fn a_lease_is_revoked_by_hand_and_a_late_read_says_what_it_missed() {
    let mut figure = run("evidence?len=2s&ev=iD-0@0.8");
    assert_eq!(labels(figure.as_mut(), "revoked"), ["Lease of A, token 1, revoked"]);
    let said = figure.describe(&Target::parse("lease:0")).expect("the lease");
    assert!(said.contains("granted by D") && said.contains("is transferable"), "{said}");
    let why = run(&format!("evidence?{PAUSE}")).report().verdicts.remove(0).why;
    assert!(why.ends_with("that it ignored: 1."), "{why}");
}

#[test]
fn an_impossible_lease_and_a_drift_beyond_range_are_named() {
    for (query, key, words) in
        [("lease=1s&renew=2s", "renew", "ends before it is renewed"), ("drift=99%", "drift", "90")]
    {
        let figure = run(&format!("evidence?len=1s&{query}"));
        let [issue] = figure.warnings() else { panic!("{query}: {:?}", figure.warnings()) };
        assert!(issue.key == key && issue.message.contains(words), "{issue:?}");
    }
}

/// Three rounds a second among seven: 2n(n - 1) messages each, or 3(n - 1).
#[test]
fn quorum_reads_cost_the_square_of_what_certificates_do() {
    for (kind, round) in [("reads", 84.0), ("certificate", 18.0)] {
        let figure = measured(&format!("evidence-cost?kind={kind}&n=7"));
        let (rate, dead) = (amount(figure.as_ref(), "rate"), amount(figure.as_ref(), "dead"));
        assert!((rate / (3.0 * round) - 1.0).abs() < 0.03, "{kind}: {rate}");
        assert!((830.0..1_250.0).contains(&dead), "{kind}: {dead}");
    }
}

#[test]
fn a_cut_is_noticed_within_patience_and_delay_and_its_end_within_a_beat_and_delay() {
    for seed in 0..120 {
        let (part, wait) = (["minority", "leader", "middle"][seed % 3], 100 + 5 * seed);
        let link = format!("modes?part={part}&wait={wait}ms&seed={seed}");
        let mut figure = run(&link);
        let longest = amount(figure.as_ref(), "longest");
        assert!(longest <= amount(figure.as_ref(), "bound"), "{link}");
        assert!(longest >= wait as f64 * 0.000_5, "{link}: nobody knows of a cut at once");
        // A minority answers nothing, and no term has two leaders.
        assert!(violated(figure.as_ref()).iter().all(|id| *id == "available"), "{link}");
        let wrong = amount(figure.as_ref(), "wrong");
        figure.seek(machine::Time::ms(2_500 + wait as u64 / 4 + 26));
        assert!(amount(figure.as_ref(), "wrong") >= wrong, "{link}: wrong long after healing");
    }
}

#[test]
fn the_floor_is_where_no_side_has_a_majority() {
    for (part, who) in [("middle", 5), ("minority", 0)] {
        let bars = labels(run(&format!("modes?part={part}")).as_mut(), "floor");
        assert_eq!(bars.iter().filter(|bar| bar.contains("was in")).count(), who, "{part}");
    }
}

#[test]
fn a_link_that_flaps_faster_than_the_patience_is_never_noticed() {
    let flaps: Vec<_> = (10..38)
        .step_by(2)
        .map(|at| format!("pDE@{0}.{1},h@{0}.{2}", at / 10, at % 10, at % 10 + 1))
        .collect();
    let figure = run(&format!("modes?wait=300ms&hold=0&part=none&ev={}", flaps.join(",")));
    assert!(amount(figure.as_ref(), "fallen") <= 0.0);
    assert!((amount(figure.as_ref(), "wrong") - 2.8).abs() < 1e-6, "two replicas, in every cut");
}

#[test]
fn each_task_of_modes_takes_what_its_hint_says() {
    let flapping = "part=none&ev=pDE@1,h@1.3,pDE@1.6,h@1.9,pDE@2.2,h@2.5";
    for (task, before, change) in [
        ("both", "seed=7", "wait=1s"),
        ("time", "part=none", "lat=200ms"),
        ("recover", "seed=7", "mode=ap"),
    ] {
        assert!(!achieved(run(&format!("modes?{before}")).as_ref(), task), "{task}");
        assert!(achieved(run(&format!("modes?{before}&{change}")).as_ref(), task), "{task}");
    }
    for (hold, calm) in [("0", false), ("600ms", true)] {
        assert_eq!(achieved(run(&format!("modes?hold={hold}&{flapping}")).as_ref(), "calm"), calm);
    }
}

#[test]
fn breakers_stay_open_as_long_as_their_libraries_say() {
    for (id, rest) in [("hystrix", 5), ("resilience4j", 60)] {
        let preset =
            diagrams::modes::ENTRY.presets.iter().find(|preset| preset.id == id).expect(id);
        let mut said = run(&format!("modes?{}", preset.query)).take_log_lines();
        said.retain(|line| line.words.starts_with("service 1 in front of C"));
        let [opens, tries, closes] = &said[..] else { panic!("{id}: {said:?}") };
        assert_eq!(tries.at - opens.at, machine::Time::s(rest));
        assert!(
            closes.words.ends_with("calls it again") && closes.at < preset.steps[0].at,
            "{said:?}"
        );
    }
}

#[test]
fn budget_and_admission_bound_the_load_and_keep_histories_linearizable() {
    let storm = |more: &str| run(&format!("modes?part=none&timeout=30ms&tries=5&{more}"));
    for (budget, shares) in [(100, 1.0..4.0), (10, 0.05..0.1)] {
        let figure = storm(&format!("budget={budget}%"));
        let asked = ["reads", "writes", "refused", "astray"].map(|id| amount(figure.as_ref(), id));
        let share = amount(figure.as_ref(), "retried") / asked.iter().sum::<f64>();
        assert!(shares.contains(&share), "{budget} %: {share}");
    }
    assert!(amount(storm("n=3&clients=6&admit=2").as_ref(), "shed") <= 0.0);
    for seed in 0..20 {
        let figure = storm(&format!("n=3&clients=6&admit=1&budget=50%&dup=20%&len=2s&seed={seed}"));
        assert!(amount(figure.as_ref(), "shed") > 0.0);
        assert!(!violated(figure.as_ref()).contains(&"linearizable"), "seed {seed}");
    }
}
