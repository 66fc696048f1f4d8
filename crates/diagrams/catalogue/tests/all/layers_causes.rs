//! The causes that `layers` states: on the map against its settings, and on the workbench against
//! the trace.

use crate::cause_claims::{Claim, check_causes};
use crate::helpers::{open, run, violated};
use crate::random_runs::bounded_run;
use catalogue::layers::map::{Assumption, map_node};
use figure::{Figure, Tone, TraceEvent, TraceKind};
use std::collections::BTreeSet;

fn setting(claim: &Claim<'_>, key: &str) -> String {
    claim.figure.param_value(key).unwrap_or_default()
}

fn number(claim: &Claim<'_>, key: &str) -> u8 {
    setting(claim, key).parse().unwrap()
}

fn selects_weaker_problem(claim: &Claim<'_>) -> bool {
    ["weaker", "close", "broadcast", "register"].contains(&&*setting(claim, "at"))
}

/// Evaluates the conditions of a limit, as the literature states them.
fn limit_applies(claim: &Claim<'_>, id: &str) -> Option<bool> {
    let [delays, crash, byzantine, sign, det, loss] =
        ["async", "crash", "lie", "sign", "det", "loss"].map(|key| setting(claim, key) == "on");
    Some(match id {
        "flp" => delays && det && (crash || byzantine) && !selects_weaker_problem(claim),
        "f-rounds" => !delays && det && (crash || byzantine),
        "messages" => byzantine && det,
        "liars" => byzantine && (!sign || delays || loss),
        "silence" => crash && (delays || loss),
        "generals" | "cap" => loss,
        "waiting" | "light" | "pacelc" | "calm" => true,
        _ => return None,
    })
}

/// The item needs the assumption, and the settings do not make it.
fn assumption_is_missing(claim: &Claim<'_>) -> bool {
    let (item, key, needs) = (claim.field("item"), claim.field("key"), claim.field("needs"));
    let is_on = |key| setting(claim, key) == "on";
    let (assumption, is_missing) = match key {
        "at" => return item == "flp" && selects_weaker_problem(claim),
        "faulty" => {
            let assumed = match &*setting(claim, "faulty") {
                _ if !is_on("most") => 1,
                "usual" if !is_on("lie") => 2,
                "usual" | "third" => 3,
                "quarter" => 4,
                "fifth" => 5,
                _ => 10,
            };
            let parts = needs.parse().unwrap();
            (Assumption::FaultyBelow(parts), assumed < parts && (is_on("crash") || is_on("lie")))
        }
        _ => {
            let assumption = match key {
                "async" => Assumption::Asynchrony,
                "crash" => Assumption::Crashes,
                "lie" => Assumption::Byzantine,
                "sign" => Assumption::Signatures,
                "det" => Assumption::Determinism,
                "loss" => Assumption::Losses,
                _ => Assumption::Clocks,
            };
            (assumption, setting(claim, key) != needs)
        }
    };
    let alternatives = map_node(item).unwrap().needs;
    let is_needed = alternatives.iter().any(|all| all.contains(&(assumption, needs != "off")));
    is_missing && is_needed && limit_applies(claim, item) != Some(true)
}

/// The setting is unsafe, and a control run with safe settings keeps the violated property, or does
/// not stall. If the run is merely unfinished, a longer control run finishes.
fn setting_is_unsafe(claim: &Claim<'_>) -> bool {
    let ratio = match &*setting(claim, "show") {
        "signed" => 1,
        "close" => 5,
        "rabin" => 10,
        _ => 3,
    };
    let size =
        if ["oral", "signed"].contains(&&*setting(claim, "show")) { "generals" } else { "n" };
    let tolerated = ((number(claim, size) - 1) / ratio).min(number(claim, "f")).to_string();
    let gst = if size == "generals" { "0".into() } else { setting(claim, "gst") };
    let rounds = setting(claim, if setting(claim, "show") == "flood" { "n" } else { "rounds" });
    let safe = [
        ("quorum", "enough"),
        ("join", "on"),
        ("pay", "escrow"),
        ("short", "off"),
        ("justify", "on"),
        ("bound", "on"),
        ("f", &tolerated),
        ("gst", &gst),
        ("rounds", &rounds),
    ];
    let mut control = open(&claim.figure.link(false).to_string());
    safe.iter().for_each(|(key, value)| drop(control.set_param(key, value)));
    let is_unfinished = claim.figure.report().headline.title == "Not finished";
    if is_unfinished {
        drop(control.set_param("len", "200"));
    }
    let control = bounded_run(control.entry(), &control.link(false).to_string());
    let key = claim.field("key");
    safe.iter().any(|(it, value)| *it == key && setting(claim, key) != *value)
        && match violated(claim.figure).first() {
            Some(id) => !violated(&control).contains(id),
            None if is_unfinished => control.report().headline.tone == Tone::Holds,
            None => has_stalled(claim.figure) && !has_stalled(&control),
        }
}

fn has_stalled(figure: &Figure) -> bool {
    figure.report().headline.title == "Stalled"
}

fn is_at(event: &TraceEvent, kind: TraceKind, process: &str) -> bool {
    event.kind == kind && event.process.as_deref() == Some(process)
}

/// Returns the senders of the messages of two-phase commit that have this payload.
fn senders<'a>(events: &'a [TraceEvent], kind: TraceKind, payload: &str) -> BTreeSet<&'a str> {
    let matching = events.iter().filter(|it| it.kind == kind && it.body() == Some(payload));
    matching.filter_map(|event| Some(&*event.message.as_ref()?.from)).collect()
}

/// Returns the index of the event in which a process decides.
fn decision(events: &[TraceEvent], process: &str) -> Option<usize> {
    events.iter().position(|event| {
        event.process.as_deref() == Some(process)
            && event.details.iter().any(|it| it.kind.id() == "decide")
    })
}

/// The process's last step before its decision was a timeout, and it still lacked a message.
fn timed_out(claim: &Claim<'_>) -> bool {
    let node = claim.field("node");
    let Some(index) = decision(claim.past(), node) else { return false };
    let before = &claim.past()[..index];
    // A paused process handles a timeout later than it expires.
    let has_timeout = before.iter().any(|event| is_at(event, TraceKind::Timeout, node));
    let votes = senders(before, TraceKind::Sent, "vote yes");
    let no_votes = match setting(claim, "start") == "manual" {
        // A no vote may be lost, wait at a paused coordinator, or go to another process.
        true if before
            .last()
            .is_some_and(|it| it.process.as_deref() == Some(node) && is_suspicion(it)) =>
        {
            BTreeSet::new()
        }
        true => return false,
        false => senders(before, TraceKind::Sent, "vote no"),
    };
    has_timeout && no_votes.is_empty() && !votes.contains(node)
}

/// Each participant has voted yes and not decided, and the fault is in effect.
fn coordinator_is_unreachable(claim: &Claim<'_>) -> bool {
    let past = claim.past();
    let last = |kinds: &[TraceKind]| {
        let found = past.iter().rfind(|event| kinds.iter().any(|kind| is_at(event, *kind, "A")));
        found.map(|event| event.kind)
    };
    let is_in_effect = match claim.field("fault") {
        "crash" => last(&[TraceKind::Crash, TraceKind::Restart]) == Some(TraceKind::Crash),
        "pause" => {
            last(&[TraceKind::Pause, TraceKind::Resume, TraceKind::Crash]) == Some(TraceKind::Pause)
        }
        _ => past.iter().rfind(|it| it.kind == TraceKind::Network).is_some_and(is_partition),
    };
    let voters = senders(past, TraceKind::Sent, "vote yes");
    let mut nodes = claim.field("nodes").split(',');
    is_in_effect && nodes.all(|node| voters.contains(node) && decision(past, node).is_none())
}

fn is_suspicion(event: &TraceEvent) -> bool {
    event.details.iter().any(|fact| fact.kind.id() == "suspected")
}

fn is_partition(event: &TraceEvent) -> bool {
    event.details.iter().any(|fact| fact.kind.id() == "partition")
}

/// Returns the processes whose vote for `value` has reached `node`, which also counts its own.
fn voters<'a>(claim: &'a Claim<'_>, node: &str, value: u8) -> BTreeSet<&'a str> {
    let own = claim
        .past()
        .iter()
        .filter(|it| is_at(it, TraceKind::Arrived, node) || is_at(it, TraceKind::Sent, node));
    let votes = own.filter(|it| it.body() == Some(&value.to_string()));
    votes.filter_map(|it| Some(&*it.message.as_ref()?.from)).collect()
}

fn confirms(claim: &Claim<'_>) -> Option<bool> {
    let past = claim.past();
    Some(match claim.cause.kind.id() {
        "assumptions-met" => limit_applies(claim, claim.field("item")) == Some(true),
        "assumption-missing" => assumption_is_missing(claim),
        "unsafe-setting" => setting_is_unsafe(claim),
        "byzantine" => {
            let nodes: BTreeSet<_> = claim.field("nodes").split(',').collect();
            // A Byzantine process never reports a decision.
            nodes.len() == usize::from(number(claim, "f"))
                && nodes.iter().all(|node| decision(claim.trace, node).is_none())
        }
        "no-quorum" => {
            let node = claim.field("node");
            let counts = [0, 1].map(|value| voters(claim, node, value).len());
            counts == ["zeros", "ones"].map(|it| claim.field(it).parse::<usize>().unwrap())
                && counts.iter().all(|count| count + 1 < number(claim, "voters").into())
                && decision(claim.trace, node).is_none()
        }
        "no-message-in-flight" => {
            let kinds = [TraceKind::Sent, TraceKind::Arrived, TraceKind::Timeout];
            claim.trace.iter().all(|it| it.at <= claim.at || !kinds.contains(&it.kind))
                && claim.field("nodes").split(',').all(|node| decision(claim.trace, node).is_none())
        }
        "double-vote" | "quorums-disjoint" => {
            let shared =
                &voters(claim, claim.field("zero"), 0) & &voters(claim, claim.field("one"), 1);
            shared.into_iter().eq(claim.cause.field("node"))
        }
        "paused" => claim.field("nodes").split(',').all(|node| {
            let kinds = [TraceKind::Pause, TraceKind::Resume, TraceKind::Crash];
            let last = past.iter().rfind(|it| kinds.iter().any(|kind| is_at(it, *kind, node)));
            last.is_some_and(|it| it.kind == TraceKind::Pause) && decision(past, node).is_none()
        }),
        "all-voted-yes" => {
            let participants = match setting(claim, "start") == "manual" {
                true => number(claim, "participants"),
                false => number(claim, "n") - 1,
            };
            senders(past, TraceKind::Arrived, "vote yes").len() == usize::from(participants)
        }
        "coordinator-restarted" => decision(past, "A")
            .is_some_and(|index| is_at(&past[index - 1], TraceKind::Restart, "A")),
        "voted-no" => {
            let voters = senders(past, TraceKind::Sent, "vote no");
            claim.field("nodes").split(',').all(|node| voters.contains(node))
        }
        "timed-out" => timed_out(claim),
        "coordinator-unreachable" => coordinator_is_unreachable(claim),
        _ => return None,
    })
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_trace_confirms_every_cause() {
    let extra = [
        "layers?show=signed&gst=10&seed=2",
        "layers?at=weaker",
        "layers?show=vote&voters=2&slow=9",
        "layers?show=vote&voters=4&zeros=2",
        "layers?show=vote&dead=c",
        "layers?show=vote&byz=b",
        "layers?show=vote&zeros=3&ev=pA@0.1,zB@0.2,aB@5",
        "layers?from=liars&lie=on&async=off",
        "layers?show=pbft&f=2",
        "layers?show=flood&bad=2&rounds=2&early=off",
        "layers?show=cachin&justify=off",
        "layers?show=cachin&justify=off&seed=5",
        "layers?show=coin&sched=adversary",
        "layers?show=cachin&f=2&how=silent",
        "layers?show=oral&generals=4&loyal=off&short=on",
        "layers?show=pbft&len=20&drop=10%25&down=1&ev=pB@1,zC@2",
        "layers?show=data&seed=597&ev=zB@4,oAB@5,h@8",
        "layers?show=pbft&ev=xA@0,xB@0,xC@0,xD@0",
        "layers?show=commit&ev=pA@1.5&len=30",
        "layers?show=commit&ev=zA@1.5&len=30",
        "layers?show=commit&ev=pD@0.1",
        "layers?show=commit&ev=oCA@0,h@1",
        "layers?show=commit&ev=oDA@1.5",
        "layers?show=commit&veto=1&wait=2&gst=9",
        "layers?show=commit&start=manual&ev=iA-1@0",
        "layers?show=commit&start=manual&ev=iA-1@0,d0@0.01",
        "layers?show=cachin&ev=qBC@0,qBD@0,qAC@0",
        "layers?show=cachin&ev=pB@0",
        "layers?show=commit&start=manual&ev=iA-1@0,xA@0.03,tB@0.1,rA@0.2",
        "layers?show=commit&start=manual&ev=oCA@0,iC-0@0,iA-1@0,tA@0.1",
        "layers?show=commit&start=manual&ev=qAC@0,iA-1@0,tC@0.1,uAC@0.2",
    ];
    let kinds = [
        "assumptions-met",
        "assumption-missing",
        "unsafe-setting",
        "byzantine",
        "crashed",
        "no-quorum",
        "no-message-in-flight",
        "double-vote",
        "quorums-disjoint",
        "paused",
        "all-voted-yes",
        "voted-no",
        "timed-out",
        "coordinator-unreachable",
        "coordinator-restarted",
        "messages-lost",
        "messages-held",
        "partitioned",
    ];
    check_causes("layers", &extra, &kinds, &[confirms, crate::agreement_causes::confirms]);
}

#[test]
fn a_no_vote_after_a_timeout_is_not_the_cause_of_the_abort() {
    // D is paused until after the coordinator's timeout, and only then votes no.
    let figure = run("layers?show=commit&veto=1&wait=3&ev=zD@0.5,aD@3.5");
    let causes = figure.reason().unwrap().basis.causes;
    assert_eq!(causes.iter().map(|it| it.kind.id()).collect::<Vec<_>>(), ["timed-out"]);
    assert!(!figure.report().headline.sentence.contains("voted no"));
}

#[test]
fn the_narration_keeps_crashes_that_its_claims_depend_on() {
    for (link, text) in [
        ("layers?show=commit&seed=494&ev=xA@1,pC@2,h@3", "The coordinator has crashed."),
        ("layers?show=pbft&seed=52&ev=xC@1.5", "Every running honest process"),
    ] {
        let cues = run(link).narration().cues;
        assert!(cues.iter().any(|cue| cue.text.contains(text)), "{cues:?}");
    }
}

#[test]
fn a_violation_is_not_blamed_on_byzantine_nodes_that_the_protocol_tolerates() {
    let causes = run("layers?show=pbft&quorum=small").reason().unwrap().basis.causes;
    assert_eq!(causes.iter().map(|it| it.field("key")).collect::<Vec<_>>(), [Some("quorum")]);
}

#[test]
fn asynchrony_costs_a_partially_synchronous_protocol_only_its_progress() {
    let why =
        |query| run(&format!("layers?det=off&loss=off{query}")).reason().expect("a reason").text;
    let stalls = "With Raft, safety still holds, but progress needs eventually bounded delays.";
    assert!(why("").ends_with(stalls), "{}", why(""));
    assert!(!why("&lie=on").contains(stalls));
    let is_partial = |id| map_node(id).expect(id).is_partially_synchronous();
    assert!(["raft", "paxos", "pbft", "hotstuff"].into_iter().all(is_partial));
    assert!(!is_partial("flood-min"));
}

#[test]
fn the_caption_explains_the_chosen_limit() {
    let caption = run("layers?from=generals&async=off").report().caption.expect("a caption");
    assert!(caption.contains("“Two generals” applies") && !caption.contains("PBFT"), "{caption}");
}

#[test]
fn a_silent_leader_is_blamed_only_where_longer_turns_let_hotstuff_decide() {
    for (faults, is_broken) in
        [("f=1", true), ("f=0&ev=xB@0", true), ("n=5", false), ("f=2", false)]
    {
        let link = |views| format!("layers?show=hotstuff&how=silent&wait=2&{faults}&views={views}");
        let why = run(&link("chained")).reason().expect("a reason").text;
        assert_eq!(why.contains("four working leaders in a row"), is_broken, "{faults}: {why}");
        assert!(!is_broken || run(&link("lasting")).report().headline.title == "Agreement reached");
    }
}

#[test]
fn a_slow_vote_is_narrated_before_the_decision() {
    let cues = run("layers?show=vote&voters=2&slow=9").narration().cues;
    assert!(cues[1].text.starts_with("A has sent “vote 0”."), "{cues:?}");
    assert!(cues[1].at < machine::Time::ms(500));
}

#[test]
fn a_failed_vote_is_explained_by_the_counted_votes() {
    for (query, expected) in [
        ("voters=4&zeros=2", "split 2 to 2, but a decision needs 3 equal votes"),
        ("voters=4&zeros=2", "A, B, C and D never decide"),
        ("byz=b", "B voted both ways: it sent 0 to A and 1 to C."),
        ("voters=2&slow=9", "The quorums of A and B share no process."),
        ("voters=4&zeros=0&ev=zA@0.1", "A is still paused."),
    ] {
        let why = run(&format!("layers?show=vote&{query}")).reason().expect(query).text;
        assert!(why.contains(expected), "{query}: {why}");
    }
}

#[test]
fn a_run_that_can_never_finish_has_stalled_and_names_the_unsafe_setting() {
    for (query, ending) in [
        ("cachin&justify=off", "so the false votes of A were counted."),
        ("cachin&f=2&how=silent", "2 processes are Byzantine, but the protocol tolerates 1."),
        ("coin&f=2&how=silent", "2 processes are Byzantine, but the protocol tolerates 1."),
        // The partition could explain this stall too.
        ("cachin&justify=off&ev=pB@0", "A partition has blocked messages to B."),
    ] {
        let figure = run(&format!("layers?show={query}"));
        let why = figure.reason().expect(query).text;
        assert!(has_stalled(&figure) && why.ends_with(ending), "{query}: {why}");
    }
}

#[test]
fn a_livelock_names_the_missing_rule() {
    for (query, ending) in [
        ("cachin&justify=off&seed=5", "so the false votes of A were counted."),
        ("coin&sched=adversary", "the adversary can use the coin to keep the votes split."),
        // With justified votes, these processes would not have finished yet either.
        ("cachin&justify=off&seed=5&len=10", "have not finished."),
    ] {
        let why = run(&format!("layers?show={query}")).reason().expect(query).text;
        assert!(why.contains("not finished") && why.ends_with(ending), "{query}: {why}");
    }
}

#[test]
fn a_run_that_could_continue_has_not_stalled() {
    for query in
        ["cachin&f=2&how=silent&ev=zB@0.1", "cachin&ev=qBC@0,qBD@0,qAC@0", "pbft&f=2&how=silent"]
    {
        let why = run(&format!("layers?show={query}")).reason().expect(query).text;
        assert!(why.contains("not finished"), "{query}: {why}");
    }
}

#[test]
fn a_missing_round_is_not_blamed_on_the_number_of_generals() {
    for army in ["generals=3", "generals=4", "generals=5&f=2"] {
        let reason =
            run(&format!("layers?show=oral&{army}&loyal=off&short=on")).reason().expect(army);
        let keys: Vec<_> = reason.basis.causes.iter().map(|it| it.field("key")).collect();
        assert_eq!(keys, [Some("short")], "{army}");
    }
}
