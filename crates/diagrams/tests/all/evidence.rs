//! The `evidence` and `modes` diagrams agree with the literature.

use crate::reader::{achieved, amount, labels, run, violated};
use scene::Target;

const PAUSE: &str =
    "pace=manual&jitter=0%&len=3500ms&ev=ic1-1@0.3,pA@0.8,zA@0.8,ic3-1@2.3,ic1-0@2.5,aA@2.8";

fn example(id: &str) -> String {
    let preset =
        lessons::of(diagrams::evidence::ENTRY.id).examples.iter().find(|preset| preset.id == id);
    format!("evidence?{}", preset.expect(id).query())
}

#[test]
fn a_late_write_is_accepted_despite_a_running_clock_unless_it_is_fenced() {
    let link = example("late-write");
    assert!(link.contains("clock=monotonic"));
    let mut figure = run(&link);
    assert_eq!(violated(figure.as_ref()), ["in-time", "linearizable", "one-holder", "ascending"]);
    let late = labels(figure.as_mut(), "late");
    assert!(matches!(&late[..], [only] if only.starts_with("A write was stored")), "{late:?}");

    assert_eq!(example("fenced-write"), link.replace('?', "?check=storage&"));
    let figure = run(&example("fenced-write"));
    assert_eq!(violated(figure.as_ref()), ["one-holder", "available"]);
    assert_eq!(amount(figure.as_ref(), "fenced") as u32, 1);

    let unpaused = run(&link.replace("pause=2s&", ""));
    assert_eq!(violated(unpaused.as_ref()), [""; 0]);
}

#[test]
fn the_scheduled_pause_equals_a_manual_pause_and_is_harmful_only_if_it_outlasts_the_lease() {
    let link = example("late-write");
    let manual = link.replace("pause=2s&", "").replace(",ic3-1@2,", ",zA@0.8,ic3-1@2,aA@2.8,");
    assert_eq!(run(&link).report().headline, run(&manual).report().headline);
    for (settings, late) in [("pause=2s", 1), ("pause=500ms", 0), ("pause=2s&lease=3s", 0)] {
        let figure = run(&link.replace("pause=2s", settings));
        assert_eq!(amount(figure.as_ref(), "late") as u32, late, "{settings}");
    }
}

#[test]
fn a_running_clock_prevents_the_stale_read_that_a_stopped_clock_allows() {
    assert_eq!(example("monotonic"), example("paused").replace('?', "?clock=monotonic&"));
    let [stopped, running] = ["paused", "monotonic"].map(|id| violated(run(&example(id)).as_ref()));
    assert_eq!(stopped, ["in-time", "linearizable", "one-holder"]);
    assert_eq!(running, ["one-holder", "available"]);
}

/// The pause starts at a different point of the renewal cycle for each seed.
#[test]
fn under_random_pauses_a_running_clock_protects_reads_and_only_fencing_protects_writes() {
    let failures = |settings: &str, verdict| {
        let fails = |seed: &u64| {
            let pause = 500 + 13 * seed;
            let [pause, resume] = [pause, pause + 900 + 20 * seed].map(|ms| ms as f64 / 1e3);
            let link = format!(
                "evidence?{settings}&drift=1%&timeout=3s&len=4s&seed={seed}&ev=zA@{pause},aA@{resume}"
            );
            violated(run(&link).as_ref()).contains(&verdict)
        };
        (0..40).filter(fails).count()
    };
    assert!(failures("reads=100%", "in-time") > 20);
    assert_eq!(failures("reads=100%&clock=monotonic", "in-time"), 0);
    assert!(failures("clock=monotonic&buffer=100ms", "linearizable") > 5);
    assert_eq!(failures("clock=monotonic&buffer=100ms&check=storage", "linearizable"), 0);
}

#[test]
fn verdicts_wait_until_the_run_has_tested_them() {
    let mut figure = run(&example("fenced-write"));
    let mut waiting = |ms| {
        figure.seek(machine::Time::ms(ms));
        let verdicts = figure.report().verdicts.into_iter().filter(|it| it.waiting);
        let own = ["in-time", "one-holder", "ascending"];
        verdicts.map(|it| it.id).filter(|id| own.contains(id)).collect::<Vec<_>>()
    };
    assert_eq!(waiting(10), ["in-time", "one-holder", "ascending"]);
    assert_eq!(waiting(500), ["ascending"]);
    assert_eq!(waiting(2_200), [""; 0]);
}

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
    assert!(why.ends_with("that this action ignored: 1."), "{why}");
}

#[test]
fn an_impossible_lease_and_a_drift_beyond_range_are_named() {
    for (query, key, words) in [
        ("lease=1s&renew=2s", "renew", "could expire before it is renewed"),
        ("drift=99%", "drift", "90"),
    ] {
        let figure = run(&format!("evidence?len=1s&{query}"));
        let [issue] = figure.warnings() else { panic!("{query}: {:?}", figure.warnings()) };
        assert!(issue.key == key && issue.message.contains(words), "{issue:?}");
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
        let preset = lessons::of(diagrams::modes::ENTRY.id)
            .examples
            .iter()
            .find(|preset| preset.id == id)
            .expect(id);
        let mut said = run(&format!("modes?{}", preset.query())).take_log_lines();
        said.retain(|line| line.words.starts_with("service 1 in front of C"));
        let [opens, tries, closes] = &said[..] else { panic!("{id}: {said:?}") };
        assert_eq!(tries.at - opens.at, machine::Time::s(rest));
        assert!(
            closes.words.ends_with("resumes its calls")
                && closes.at
                    < preset.opening_and_steps().iter().map(|step| step.at).min().expect("a step"),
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
