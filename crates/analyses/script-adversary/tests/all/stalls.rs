//! Runs that make no progress, although no configuration recurs.

use crate::replays::{assert_legible, play, replay};
use crate::{challenge, start};
use content::challenges::CHALLENGES;
use machine::Progress;
use script_adversary::{Attack, Replay, Report, RunKind, ScriptLink, Status, Valency};

const PAXOS: &str = include_str!("../scripts/review/paxos-flp.rhai");
const BEN_OR: &str = include_str!("../scripts/review/ben-or-own-coin.rhai");
const BACKOFF: &str = include_str!("../scripts/review/cap-backoff.rhai");
const COUNTS_RETRIES: &str = include_str!("../scripts/review/cap-counts-retries.rhai");

/// The number of turns within which the search finds a request that is retried forever.
const TURNS: usize = 4_000;

/// Returns the report of a search of at most `turns` turns, after checking its stalled run.
fn stalled(id: &str, script: &str, turns: usize) -> Report {
    let mut attack = Attack::new(challenge(id), script).expect("a script");
    _ = (0..turns).find(|_| attack.work() == Progress::Done);
    let (report, replays) = attack.finish();
    assert_eq!((report.status, report.runs.len()), (Status::Unknown, 1), "{}", report.summary);
    let run = &report.runs[0];
    assert_eq!((run.kind, run.line, &report.error), (RunKind::Stall, 0, &None));
    assert!(report.goals.iter().all(|goal| goal.run.is_none()));
    for text in [&report.title, &report.summary, &run.cause] {
        assert!(text.contains("evidence") && text.contains("not a proof"), "{text}");
    }
    let link = ScriptLink::parse(&run.link, &*CHALLENGES).expect("a link");
    let again = Report::of_replay(&Replay::of_link(&link).expect("the same run"));
    let repeated = &again.runs[0];
    assert_eq!((&again.summary, repeated.kind), (&report.summary, RunKind::Stall));
    assert_eq!((&repeated.moments, &repeated.cause), (&run.moments, &run.cause));
    assert_eq!(repeated.repeats_from, run.repeats_from);
    assert_legible(&replays[0]);
    report
}

fn stall_link(id: &str, script: &str, run: &str, period: usize) -> Option<Replay> {
    let (challenge, script) = (challenge(id).clone(), script.to_owned());
    Replay::of_link(&ScriptLink { challenge, script, run: run.to_owned(), stall: Some(period) })
}

#[test]
fn a_request_that_is_retried_forever_is_shown_once() {
    for script in [BACKOFF, COUNTS_RETRIES] {
        let run = &stalled("cap", script, TURNS).runs[0];
        assert_eq!(run.repeats_from, Some(run.steps.len()));
        assert!(run.cause.contains("has not answered"), "{}", run.cause);
        assert!(run.proof.is_some_and(|proof| proof.contains("CAP")));
        assert!(run.moments.iter().all(|moment| moment.valency.is_none()));
    }
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn a_safe_consensus_protocol_stays_bivalent() {
    for script in [PAXOS, BEN_OR] {
        let run = &stalled("flp", script, usize::MAX).runs[0];
        assert!(run.moments.iter().all(|it| it.valency == Some(Valency::Both)), "{}", run.cause);
        assert!(run.cause.starts_with("No node has decided."), "{}", run.cause);
        assert!(run.moments.iter().any(|it| it.sentence.contains("the adversary holds back")));
        assert!(run.proof.is_some_and(|proof| proof.contains("bivalent")));
    }
}

#[test]
fn equal_inputs_are_not_called_bivalent() {
    let script = start("flp", "wait-for-majority");
    let replay = stall_link("flp", script, "p0-0.p1-1.p2-1.d2-1", 0).expect("a waiting node");
    let valencies: Vec<_> = replay.moments.iter().map(|moment| moment.valency).collect();
    assert_eq!(valencies[3..], [Some(Valency::Both), Some(Valency::One)]);
    let replay = stall_link("flp", script, "p0-0.p1-0.p2-0", 0).expect("a waiting node");
    let valencies: Vec<_> = replay.moments.iter().map(|moment| moment.valency).collect();
    assert_eq!(valencies, [None, None, None, Some(Valency::Zero)]);
    assert!(!replay.cause.contains("both"), "{}", replay.cause);
}

#[test]
fn a_calm_network_without_a_decision_stalls() {
    let script = "fn start() { #{ count: 0 } } fn on_propose(value) { set_timer(0, 5); }
        fn on_timer(name) { this.count += 1; set_timer(0, 5); }";
    let run = "p0-0.p1-0.p2-0.g.t5.d1-0.d2-0.d3-0";
    let replay = stall_link("consensus", script, run, 4).expect("a period");
    let expected = "A has not decided, although the network is calm. The adversary repeated steps \
                    5 to 8 another 20 times";
    assert!(replay.cause.starts_with(expected), "{}", replay.cause);
    assert!(replay.moments.iter().all(|moment| moment.valency.is_none()));
    assert!(stall_link("consensus", script, run, 3).is_none(), "no time passes in those steps");
}

#[test]
fn replicas_that_stay_apart_stall() {
    let script = "fn start() { #{ x: 0, count: 0 } }
        fn on_write(request, value) { this.x = value; reply(request); set_timer(0, 5); }
        fn on_read(request) { reply(request, this.x); }
        fn on_timer(name) { this.count += 1; set_timer(0, 5); }";
    let replay = stall_link("converge", script, "w0-1-1.d1-0", 1).expect("a period");
    let expected = "The replicas have not converged: reads at A and B can still differ.";
    assert!(replay.cause.starts_with(expected), "{}", replay.cause);
    assert_legible(&replay);
}

#[test]
fn a_run_without_a_period_is_not_called_fair() {
    let script = start("cap", "local-reads");
    let waiting = stall_link("cap", script, "w0-1-1", 0).expect("a waiting node");
    let report = Report::of_replay(&waiting);
    assert!(report.summary.contains("weak evidence"), "{}", report.summary);
    assert!(waiting.cause.contains("from before step 1 is still pending"), "{}", waiting.cause);
    assert_eq!((report.runs[0].repeats_from, report.runs[0].proof), (None, None));
    // A link cannot claim a stall in which nobody waits, or a period that does not repeat.
    assert!(stall_link("cap", script, "r0-1", 0).is_none());
    assert!(stall_link("cap", script, "w0-1-1.d1-0", 1).is_none());
    assert_eq!(play(&replay(challenge("cap"), script, "w0-1-1")).kind, RunKind::Played);
}
