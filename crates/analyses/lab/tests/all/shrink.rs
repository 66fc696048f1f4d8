//! A minimal counterexample is smaller than the original run and violates the same verdict.

use figure::VerdictStatus;
use figure::export::LossReason;
use lab::open;
use lab::shrink::{Error, Shrinker};
use params::Link;

const PROOF: &str = "cap?mode=ap&pace=manual&clients=2&part=none&sync=0&lat=20ms&len=2s\
                     &ev=ic1-1@0.05,pCD@0.4,ic1-1@0.6,ic2-0@1,h@1.6";

fn shrunk(link: &str, verdict: &str) -> Shrinker {
    let (mut shrinker, warnings) = Shrinker::new(link, Some(verdict)).expect("something to shrink");
    assert_eq!(warnings, []);
    while shrinker.work() {}
    shrinker
}

fn is_violated(link: &Link, verdict: &str) -> bool {
    let (mut figure, _) = open::link(&link.to_string()).expect("a link");
    while figure.work(100_000) {}
    figure.seek(figure.end());
    let verdicts = figure.report().verdicts;
    verdicts.iter().any(|found| found.id == verdict && found.status == VerdictStatus::Violated)
}

#[test]
fn every_remaining_intervention_is_necessary() {
    let shrinker = shrunk(PROOF, "linearizable");
    let (link, [before, after]) = (shrinker.link(), shrinker.sizes());
    assert!(is_violated(&link, "linearizable"), "{link}");
    assert!(after.interventions < before.interventions && after.length < before.length, "{link}");
    let link = open::link(&link.to_string()).expect("a link").0.link(false);
    let codes: Vec<&str> = link.ev.split(',').collect();
    for removed in 0..codes.len() {
        let mut codes = codes.clone();
        codes.remove(removed);
        let reduced = Link { ev: codes.join(","), ..link.clone() };
        assert!(!is_violated(&reduced, "linearizable"), "{reduced} is smaller");
    }
}

#[test]
fn random_faults_shrink_to_a_partition_and_one_crash() {
    let shrinker = shrunk("cap?v=1&mode=ap&loss=5%&dup=5%&crash=20&len=20s", "available");
    let (link, [before, after]) = (shrinker.link(), shrinker.sizes());
    assert!(is_violated(&link, "available"), "{link}");
    assert_eq!((before.faults, after.faults), (4, 1), "{link}");
    assert_eq!((before.interventions, after.interventions), (0, 1), "{link}");
    assert!(link.ev.starts_with('x'), "{link}");
}

#[test]
fn shrinking_fails_without_a_violation() {
    let error = |link, verdict| Shrinker::new(link, verdict).err();
    assert_eq!(error("cap?v=1&part=none", None), Some(Error::NoViolation));
    assert!(matches!(error(PROOF, Some("kept")), Some(Error::NotViolated(..))));
    assert!(matches!(error("nowhere", None), Some(Error::NoDiagram(_))));
}

#[test]
fn traces_distinguish_random_losses_from_other_losses() {
    for (link, other) in [
        ("cap?len=4s&loss=5%&ev=pCD@0.4", LossReason::Cut),
        ("hol?loss=10%&ev=d3@0", LossReason::Dropped),
    ] {
        let (mut figure, _) = open::link(link).expect("a link");
        while figure.work(100_000) {}
        let mut reasons = Vec::new();
        figure.trace(&mut |event| {
            let is_random = event.loss_reason == Some(LossReason::Random);
            assert_eq!(is_random, event.text.ends_with("(by chance)"), "{}", event.text);
            reasons.extend(event.loss_reason);
        });
        assert!(reasons.contains(&LossReason::Random) && reasons.contains(&other), "{link}");
    }
}

#[test]
fn random_losses_become_a_few_explicit_drops() {
    let link = "quorums?v=1&wb=never&loss=20%&seed=4&len=10s";
    let shrinker = shrunk(link, "answers-are-stored");
    let (link, [before, after]) = (shrinker.link(), shrinker.sizes());
    assert!(is_violated(&link, "answers-are-stored"), "{link}");
    assert_eq!((before.faults, after.faults, before.interventions), (1, 0, 0), "{link}");
    assert!((1..20).contains(&after.interventions), "{link}");
    assert!(link.ev.split(',').all(|code| code.starts_with('d')), "{link}");
}
