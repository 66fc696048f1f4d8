//! The causes that `cap` states.

use crate::cause_claims::check_causes;
use crate::cluster_causes::confirms;
use crate::random_runs::bounded_run;
use figure::Cue;

/// The side of B and D has lost its third replica to a crash.
const CRASHED_SIDE: &str = "cap?mode=cp&part=none&seed=39&ev=pAE@1.7,xC@2.2";
const ONE_WAY: &str = "cap?mode=cp&part=oneway";
const RAFT_WRITE: &str = "cap?mode=cp&part=none&seed=32&clients=2&pace=manual&values=ordered&\
                          jitter=0%&et=500ms&hb=100ms&lat=40ms&len=3s&homes=ends&\
                          ev=pDE@0.95,ic1-1@1,xA@1.2,h@1.3,ic2-0@2.4";

fn cues(link: &str) -> Vec<Cue> {
    bounded_run(&catalogue::cap::ENTRY, link).narration().cues
}

fn kinds(causes: &[figure::Fact]) -> Vec<&'static str> {
    causes.iter().map(|cause| cause.kind.id()).collect()
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_trace_confirms_every_cause() {
    let extra =
        ["cap?mode=cp", "cap?merge=lww", "cap?sloppy=off", "cap?lat=500ms", CRASHED_SIDE, ONE_WAY];
    let kinds = [
        "no-leader",
        "no-majority",
        "no-quorum",
        "higher-term",
        "log-behind",
        "majority-stored",
        "missed-write",
        "partitioned",
        "too-few-replies",
    ];
    check_causes("cap", &extra, &kinds, &[confirms]);
}

#[test]
fn a_refusal_just_after_an_election_is_not_blamed_on_missing_replies() {
    let reason = bounded_run(&catalogue::cap::ENTRY, "cap?mode=cp").reason().expect("a reason");
    assert_eq!((reason.kind, kinds(&reason.basis.causes)), ("request-refused", vec!["no-leader"]));
}

#[test]
fn a_crashed_replica_does_not_count_toward_its_side() {
    let reason = bounded_run(&catalogue::cap::ENTRY, CRASHED_SIDE).reason().expect("a reason");
    assert_eq!(kinds(&reason.basis.causes), ["no-leader", "no-majority"]);
    assert_eq!(reason.basis.causes[1].field("peers"), Some("B,D"));
}

#[test]
fn replicas_that_replaced_a_write_with_a_sibling_are_not_said_to_have_missed_it() {
    // A and B both store 871. A then replaces it with 1070, which is concurrent with the old 940.
    let link = "cap?lat=24ms&loss=1%&shape=exp&jitter=100%&part=none&rate=40&reads=70%&clients=6\
                &repair=off&sloppy=off&sync=0ms&len=10s&seed=499&ev=xD@6.166";
    let reason = bounded_run(&catalogue::cap::ENTRY, link).reason().expect("a reason");
    assert_eq!(reason.basis.causes[0].field("newer"), Some("871"));
    assert_eq!(kinds(&reason.basis.causes), ["answered-by"]);
}

#[test]
fn the_cause_of_a_failed_retry_names_the_retry() {
    let cues = cues("cap?part=none&pace=manual&len=2s&homes=ends&ev=xA@0.03,ic1-1@0.05");
    let failure = cues.iter().find(|cue| cue.kind.id() == "request-timed-out").expect("a timeout");
    assert!(failure.text.contains("The retry failed too. A was down"), "{}", failure.text);
}

#[test]
fn a_one_way_fault_is_narrated_as_one() {
    let kinds: Vec<_> = cues(ONE_WAY).iter().map(|cue| cue.kind.id()).collect();
    assert!(kinds.contains(&"one-way-partition") && !kinds.contains(&"partition"), "{kinds:?}");
}

#[test]
fn a_heal_before_any_write_has_no_cue_about_catching_up() {
    let cues = cues("cap?mode=cp&part=none&pace=manual&len=2s&ev=pB@0.8,h@1.2");
    assert!(cues.iter().all(|cue| cue.kind.id() != "converged"));
}

#[test]
fn one_write_through_raft_has_this_narration() {
    let texts: Vec<_> = cues(RAFT_WRITE).into_iter().map(|cue| cue.text).collect();
    let expected = [
        "5 replicas start without a leader.",
        "A wins a majority of the votes, and leads term 1.",
        "A partition separates D and E from A, B and C.",
        "Client 1 writes x = 1, which can reach only A, B and C.",
        "Leader A commits x = 1, because a majority has stored it: A, B and C.",
        "Leader A crashes.",
        "The partition heals.",
        "B and C refuse to vote for E, because the log of E is less up to date.",
        "B wins a majority of the votes, and leads term 3.",
        "The running replicas have caught up.",
        "Client 2 asks E for x.",
        "Client 2 gets x = 1.",
    ];
    assert_eq!(texts, expected);
}

#[test]
fn only_the_owners_of_a_key_are_said_to_have_its_writes() {
    let link =
        "cap?r=1&part=none&pace=manual&len=2s&ev=pDE@0.1,ic3-0@0.2,ic1-1@0.5,h@1,ic3-0@1.001";
    for (copies, has_fallbacks) in [(3, true), (5, false)] {
        let cues = cues(&format!("{link}&copies={copies}"));
        let cue = cues.iter().find(|cue| cue.kind.id() == "converged").expect("a cue");
        assert_eq!(cue.text.contains("Other replicas may lack them"), has_fallbacks, "{cue:?}");
    }
}

#[test]
fn a_write_is_not_said_to_reach_a_crashed_replica() {
    for (crash, expected) in [
        ("A", "Client 1 writes x = 1 through replica A."),
        ("B", "Client 1 writes x = 1, which can reach only A and C."),
    ] {
        let cues = cues(&format!(
            "cap?copies=5&r=1&w=1&pace=manual&values=ordered&part=none&ev=pDE@0.5,x{crash}@0.6,ic1-1@0.7"
        ));
        assert!(cues.iter().any(|cue| cue.text == expected), "{cues:?}");
    }
}

#[test]
fn the_narration_of_a_read_names_all_its_siblings() {
    for store in
        ["cap?nodes=2&r=1&w=1&clients=2", "pacelc?store=dynamo&keys=1", "pacelc?db=riak&keys=1"]
    {
        let figure = crate::helpers::run(&format!(
            "{store}&pace=manual&values=ordered&part=none&ev=ic1-1@1,ic2-1@1,ic1-0@2"
        ));
        let (cues, why) = (figure.narration().cues, figure.reason().expect("a reason").text);
        let expected = "Client 1 gets 2 conflicting values: x = 1 | 2.";
        assert!(cues.iter().any(|cue| cue.text == expected), "{store}: {cues:?}");
        assert!(!why.contains("One copy of the data"), "{store}: {why}");
    }
}

#[test]
fn every_text_about_a_stale_read_names_all_its_siblings() {
    let mut figure = bounded_run(
        &catalogue::cap::ENTRY,
        "cap?nodes=2&r=1&w=1&clients=2&pace=manual&values=ordered&part=none\
         &ev=ic1-1@1,ic2-1@1,pB@1.4,ic1-1@1.5,ic2-0@2",
    );
    let (report, why) = (figure.report(), figure.reason().expect("a reason").text);
    let picture = crate::agreeing_texts::picture(&mut figure, "cluster");
    let cue = figure.narration().cues.pop().expect("a cue").text;
    for text in [report.headline.sentence, cue, why, picture] {
        assert!(text.contains("x = 1 | 2"), "{text}");
    }
}
