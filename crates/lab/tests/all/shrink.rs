//! A minimal counterexample is smaller than the original run and violates the same verdict.

use figure::VerdictStatus;
use lab::open;
use lab::shrink::{Error, Shrinker};
use params::Link;

const PROOF: &str = "cap?mode=ap&pace=manual&clients=2&part=none&sync=0&lat=20ms&len=2s\
                     &ev=ic1-1@0.05,pCD@0.4,ic1-1@0.6,ic2-0@1,h@1.6";

fn shrunk(link: &str, verdict: &str) -> Shrinker {
    let (mut shrink, issues) = Shrinker::new(link, Some(verdict)).expect("something to shrink");
    assert_eq!(issues, []);
    while shrink.work() {}
    shrink
}

fn is_violated(link: &Link, verdict: &str) -> bool {
    let (mut figure, _) = open::link(&link.to_string()).expect("a link");
    while figure.work(100_000) {}
    figure.seek(figure.end());
    let verdicts = figure.report().verdicts;
    verdicts.iter().any(|it| it.id == verdict && it.standing == VerdictStatus::Violated)
}

#[test]
fn each_intervention_that_is_left_is_needed() {
    let shrink = shrunk(PROOF, "linearizable");
    let (link, [was, is]) = (shrink.link(), shrink.sizes());
    assert!(is_violated(&link, "linearizable"), "{link}");
    assert!(is.interventions < was.interventions && is.length < was.length, "{link}");
    let codes: Vec<&str> = link.ev.split(',').collect();
    for left_out in 0..codes.len() {
        let mut codes = codes.clone();
        codes.remove(left_out);
        let less = Link { ev: codes.join(","), ..link.clone() };
        assert!(!is_violated(&less, "linearizable"), "{less} is smaller");
    }
}

#[test]
fn a_cut_and_one_crash_by_hand_are_left_of_many_faults_at_random() {
    let shrink = shrunk("cap?mode=ap&loss=5%&dup=5%&crash=20&len=20s", "available");
    let (link, [was, is]) = (shrink.link(), shrink.sizes());
    assert!(is_violated(&link, "available"), "{link}");
    assert_eq!((was.faults, is.faults), (4, 1), "{link}");
    assert_eq!((was.interventions, is.interventions), (0, 1), "{link}");
    assert!(link.ev.starts_with('x'), "{link}");
}

#[test]
fn where_nothing_is_violated_there_is_nothing_to_shrink() {
    let error = |link, verdict| Shrinker::new(link, verdict).err();
    assert_eq!(error("cap?part=none", None), Some(Error::Sound));
    assert!(matches!(error(PROOF, Some("kept")), Some(Error::Other(..))));
    assert!(matches!(error("nowhere", None), Some(Error::NoDiagram(_))));
}

#[test]
fn messages_that_chance_lost_are_lost_by_hand_and_each_is_needed() {
    let link = "quorums?wb=never&loss=20%&seed=4&len=10s";
    let shrink = shrunk(link, "answers-are-stored");
    let (link, [was, is]) = (shrink.link(), shrink.sizes());
    assert!(is_violated(&link, "answers-are-stored"), "{link}");
    assert_eq!((was.faults, is.faults, was.interventions), (1, 0, 0), "{link}");
    assert!((1..20).contains(&is.interventions), "{link}");
    assert!(link.ev.split(',').all(|code| code.starts_with('d')), "{link}");
}
