//! Checks the words that a reader sees against the simulator's own trace: each stated reply, wait,
//! loss, refusal and recovery.
//!
//! Whereas `cause_claims.rs` checks the facts that a text declares, this test reads the text itself,
//! and shares no logic with the diagrams. A [rule](rule::Rule) pairs the pattern of a kind of
//! statement with its condition on the trace. The sentences about a request must all be true of one
//! attempt. After a rewording, adapt the pattern: the test fails if a rule matches nothing.
//!
//! With `--nocapture`, the test prints the most frequent sentences that still lack a rule.

mod checker;
mod losses;
mod pattern;
mod reading;
mod recoveries;
mod replies;
mod requests;
mod rule;
mod run;
pub mod starts;
mod stores;

use self::checker::Checker;
use crate::helpers::{assert_none, entry, selected};

/// The number of drawn runs of each diagram, with all seeds.
const RUNS: u32 = 570;
/// The number of sentences without a rule that the test prints.
const UNCOVERED_MAX: usize = 30;

/// Runs in which the usual sentence would be false.
const HARD_CASES: [&str; 26] = [
    // The write outlasts the run, and each attempt so far has found A down.
    "cap?v=1&part=none&pace=manual&timeout=400ms&tries=5&len=1s&homes=ends&ev=xA@0.03,ic1-1@0.05",
    // The first attempt is lost at random, but A is down anyway.
    "guardian?v=2&on=on&n=3&et=auto&loss=19%&jitter=0%&crash=11&clients=2&pace=manual&timeout=200ms\
     &tries=5&values=ordered&len=3.719s&homes=A.C&ev=tA@0.02,ic1-1@0.488,pA@0.688,tC@0.738,\
     ic1-1@1.519,ic2-0@2.619",
    // Some attempts are lost between A and the storage.
    "guardian?v=2&guard=fencing&n=3&et=auto&lat=15ms&loss=32%&jitter=0%&crash=21&clients=2\
     &pace=manual&timeout=200ms&tries=5&values=ordered&len=3.959s&homes=A.C\
     &ev=tA@0.02,ic1-1@0.45,pA@1.528,tC@1.578,ic1-1@1.678,ic2-0@2.778",
    // A waits for replies throughout, so the lost retries do not matter.
    "guardian?v=2&guard=masking&on=on&et=auto&loss=28%&jitter=0%&clients=2&pace=manual\
     &timeout=200ms&tries=5&values=ordered&len=3.702s&homes=A.C\
     &ev=tA@0.02,ic1-1@0.45,pA@1.352,tC@1.402,ic1-1@1.502,ic2-0@2.602",
    // A gets the first attempt, and is down for the last.
    "guarantees?v=2&example=three-services&lat=93ms&loss=10%&crash=8&len=4.192s\
     &ev=ic1-1@0.632,ic2-0@0.965,ic1-1@1.414,ic2-0@2.492",
    // The answer to the client leaves together with the six copies.
    "quorums?v=2&example=two-quorums&n=7&r=2&w=1",
    // The read finds no value.
    "pacelc?v=2&loss=4%&db=postgres",
    // Each side of the partition has its own stale reads, or its own failures.
    "pacelc?v=2&db=riak",
    "pacelc?v=2&db=etcd",
    // C's confirmation has arrived, so E waits only for B and D.
    "quorums?v=1&wb=never&clients=2&pace=manual&stored=on&filled=on&jitter=15%&thrifty=on\
     &timeout=2200ms&tries=10&len=5s&seed=143&ev=ic2-1@0.4,ic1-0@1&panes=stage&loss=46%&w=4\
     &lat=30ms",
    // The only request for C is lost at random, before the partition matters.
    "pacelc?v=1&jitter=0%&down=3s&fixed-crashes=on&loss-from=2s&rate=8&reads=85%&keys=1&pace=rate\
     &values=increasing&seed=10&short=on&fork=on&in=dub.fra.iad&loss=45%",
    // With majorities, A refuses x = 2 at once, and no server stores it.
    "guardian?v=1&homes=A.E&et=auto&pace=manual&values=ordered&jitter=0%&timeout=200ms&tries=5\
     &ev=tA@0.02,ic1-1@0.45,pAB@0.65,tE@0.66,ic1-1@0.8,ic2-0@1.9&panes=invariant,stage,twin\
     &loss=28%&lat=4.1ms&t=2.30082",
    // The write has reached the storage, and its answer is on the way.
    "guardian?v=1&guard=fencing&t=1.65",
    // The link chooses SWIM, which has no lock service.
    "evidence-cost?v=1&life=10s&harm=200&least=16s&ev=xA@6&panes=stage,chart&kind=swim",
    // No leader is ever elected, so the heal ends nothing.
    "cap?v=1&mode=cp&copies=5&r=1&w=1&tries=5&timeout=400ms&et=auto&prevote=on&hb=70ms\
     &pace=manual&stored=on&clients=2&part=none&sync=0&lat=230ms&seed=899&len=3s&homes=ends\
     &ev=pDE@0.85,ic1-1@0.95,ic2-0@1.25,h@2.2&crash=36",
    // C is elected with an older log, and never gets x = 1.
    "guardian?v=1&guard=up-to-date&n=3&et=auto&pace=manual&values=ordered&jitter=0%&len=2s\
     &ev=pC@0.55,ic1-1@0.6,xB@0.8,h@0.8,ic3-0@1.6",
    // The leader that answers has made the write itself.
    "latency?v=1&level=primary&writes=local&pace=manual&values=ordered&timeout=600ms&tries=5\
     &len=4.5s&sla=200ms&ev=ic1-1@0.6,ic1-1@1,ic3-0@1.1&crash=60",
    // The only undelivered message finds B down.
    "quorums?v=1&wb=never&clients=2&pace=manual&stored=on&filled=on&jitter=15%&thrifty=on\
     &timeout=2200ms&tries=10&len=5s&seed=143&ev=ic2-1@0.4,ic1-0@1&panes=stage&crash=59&lat=75ms\
     &t=3.589871",
    // The network loses nothing, but the gateway's replica is down.
    "guarantees?v=1&chain=gateway:99.9%,cache,store&cache=1500ms&down=1s&timeout=200ms&tries=5\
     &pace=manual&values=ordered&jitter=0%&len=3s&ev=ic1-1@0.6,ic2-0@0.9,ic1-1@1.1,ic2-0@1.3\
     &panes=stage,lanes&crash=47&store=causal&t=2.3",
    // Only the first of five attempts finds A down.
    "guarantees?v=2&cache=226ms&lat=3ms&loss=43%&jitter=0%&crash=12&down=1s&pace=manual\
     &timeout=200ms&tries=5&values=ordered&len=6.255s&chain=gateway:99.9%,cache,store\
     &ev=ic1-1@1.884,ic2-0@3.012,ic1-1@3.477,ic2-0@4.555&panes=stage,lanes",
    // All replicas have restarted, so none has applied x = 2 again, but C has never received it.
    "cap?v=2&mode=cp&n=3&r=1&w=1&et=auto&lat=40ms&part=none&crash=44&clients=2&pace=manual&tries=5\
     &hb=70ms&prevote=on&sync=0ms&len=3.329s&seed=732&homes=ends&stored=on\
     &ev=pC@0.85,ic1-1@0.95,ic2-0@1.25,h@2.529",
    // After the heal, only the stale replica is running.
    "cap?v=2&mode=cp&n=3&r=1&w=1&et=auto&lat=40ms&loss=16%&part=none&crash=53&clients=2&pace=manual\
     &tries=5&hb=70ms&prevote=on&sync=0ms&len=3.72s&seed=732&homes=ends&stored=on\
     &ev=pC@1.57,ic1-1@1.67,ic2-0@1.97,h@2.92",
    // A has become the leader, and answers the retry with its first refusal.
    "guardian?v=2&on=on&n=3&et=auto&loss=39%&jitter=0%&clients=2&pace=manual&timeout=200ms&tries=5\
     &values=ordered&len=3.194s&homes=A.C&ev=tA@0.02,ic1-1@0.45,pA@0.732,tC@0.782,ic1-1@0.882,\
     ic2-0@1.982",
    "cap?v=2&mode=cp&n=3&r=1&w=1&et=auto&lat=40ms&loss=49%&part=none&crash=47&clients=2&pace=manual\
     &tries=5&hb=70ms&prevote=on&sync=0ms&len=6.49s&seed=732&homes=ends&stored=on\
     &ev=pC@1.011,ic1-1@1.111,ic2-0@3.219,h@5.69",
    // The answer's source is unknown, so the caption tells only of its arrival.
    "guarantees?v=2&cache=1.188s&lat=96ms&loss=18%&jitter=0%&crash=17&down=1s&pace=manual\
     &timeout=200ms&tries=5&values=ordered&len=3.872s&chain=gateway:99.9%,cache,store\
     &ev=ic1-1@0.644,ic2-0@1.772,ic1-1@1.972,ic2-0@2.172",
    // The stage also shows the linearizable level, which refuses the read.
    "latency?v=2&level=eventual&writes=local&crash=53&pace=manual&timeout=600ms&tries=5\
     &values=ordered&len=5.051s&ev=ic1-1@0.6,ic1-1@1,ic3-0@1.651",
];

fn check_hard_cases(checker: &mut Checker) {
    for link in HARD_CASES {
        let (id, _) = link.split_once('?').expect(link);
        if sampling::includes_diagram(id) {
            checker.check(starts::opened(entry(id), link));
        }
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_trace_confirms_the_events_that_hard_cases_state() {
    let mut checker = Checker::new();
    check_hard_cases(&mut checker);
    assert_none(&checker.problems());
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn the_trace_confirms_the_events_that_drawn_runs_state() {
    let mut checker = Checker::new();
    check_hard_cases(&mut checker);
    for entry in selected() {
        for seed in 0..sampling::scaled(RUNS) {
            checker.check(starts::drawn(entry, seed));
        }
    }
    for (count, sentence) in checker.uncovered().into_iter().take(UNCOVERED_MAX) {
        println!("no rule for {count} times: {sentence}");
    }
    let mut problems = checker.problems();
    if selected().len() == catalogue::ENTRIES.len() {
        problems.extend(checker.unused_patterns().map(|it| format!("no text matches {it}")));
    }
    assert_none(&problems);
}
