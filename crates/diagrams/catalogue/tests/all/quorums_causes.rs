//! The causes that `quorums` states.

use crate::cause_claims::{Claim, check_causes};
use crate::cluster_causes;
use crate::cluster_replay::{Past, ends, fact, has_word, is_at, says};
use crate::random_runs::bounded_run;
use catalogue::quorums::ENTRY;
use figure::TraceKind::{Arrived, Client, Crash, Sent};
use figure::{Cue, TraceEvent};
use std::collections::BTreeSet;

const OPENING: &str = "quorums?wb=never&clients=2&pace=manual&values=ordered&jitter=0%&len=1600ms&\
                       seed=11&ev=ic1-1@0.05,pAB@0.3,ic2-1@0.4,h@0.7,ic1-0@1";

fn cues(link: &str) -> Vec<Cue> {
    bounded_run(&ENTRY, link).narration().cues
}

/// Returns the events from a request's `start` until its client has a result, and its coordinator.
fn request<'a>(trace: Past<'a>, start: &'a TraceEvent) -> Option<(Past<'a>, &'a str)> {
    let later = trace.since(start.at);
    let operation = &start.text[start.text.rfind('(')?..];
    let is_end = |it: &&TraceEvent| it.process == start.process && it.text.ends_with(operation);
    let home = ends(later.of_kind(Sent).find(|it| it.process == start.process)?).1;
    Some((later.until(later.of_kind(Client).rfind(is_end)?.at), home))
}

/// Returns true if a `question` from `home` has reached each other member, and if the reply to that
/// very message has come back.
fn have_replied(during: Past<'_>, home: &str, members: &BTreeSet<&str>, question: &str) -> bool {
    let has_replied = |peer: &str| {
        let mut pairs = during.0.iter().enumerate();
        pairs.any(|(index, asked)| {
            let is_reply = |it: &&TraceEvent| {
                ends(it) == (peer, home) && it.kind == Sent && says(it, &["has ", "stored"])
            };
            asked.kind == Arrived
                && ends(asked) == (home, peer)
                && asked.body() == Some(question)
                && during.0[index..]
                    .iter()
                    .find(is_reply)
                    .is_some_and(|it| during.arrival(it).is_some())
        })
    };
    members.contains(home) && members.iter().all(|peer| *peer == home || has_replied(peer))
}

fn confirms_quorums(claim: &Claim<'_>) -> Option<bool> {
    let past = Past(claim.past());
    let set = |name| claim.field(name).split(',').collect::<BTreeSet<_>>();
    let (readers, writers, value) = (set("peers"), set("write-quorum"), claim.field("value"));
    let suffix = format!("(operation {})", claim.field("operation"));
    let is_start =
        |it: &&TraceEvent| is_at(it, claim.field("client")) && it.text.ends_with(&suffix);
    let (read, reader) = request(past, past.of_kind(Client).find(is_start)?)?;
    let (write, writer) = request(past, past.write_of(value)?)?;
    let result = read.of_kind(Client).rfind(is_start)?;
    let is_returned = fact(result, "read")?.field("value") == Some(value);
    let replies = read.of_kind(Arrived).filter(|it| is_at(it, reader) && says(it, &["has "]));
    // A quorum that is defined by its size has exactly that size.
    let has_size = |members: &BTreeSet<&str>, key| {
        let is_counted = claim.figure.param_value("system").as_deref() == Some("counts");
        !is_counted || claim.figure.param_value(key) == Some(members.len().to_string())
    };
    let is_consistent = if claim.cause.kind.id() == "quorums-overlap" {
        let mut shared = readers.intersection(&writers).peekable();
        let reports =
            |peer: &&str| replies.clone().any(|it| ends(it).0 == *peer && has_word(it, value));
        is_returned && shared.peek().is_some() && shared.all(|it| *it == reader || reports(it))
    } else {
        // A stale read has a reply without the value from each member.
        let lacks =
            |peer: &&str| replies.clone().any(|it| ends(it).0 == *peer && !has_word(it, value));
        readers.is_disjoint(&writers)
            && (is_returned || readers.iter().all(|it| *it == reader || lacks(it)))
    };
    Some(
        is_consistent
            && write.0.last()?.at <= read.0[0].at
            && has_size(&readers, "r")
            && has_size(&writers, "w")
            && have_replied(read, reader, &readers, "query x")
            && have_replied(write, writer, &writers, &format!("store x={value}")),
    )
}

fn confirms(claim: &Claim<'_>) -> Option<bool> {
    match claim.cause.kind.id() {
        "quorums-overlap" | "quorums-disjoint" => Some(confirms_quorums(claim) == Some(true)),
        "reachable" => {
            let past = Past(claim.past());
            let count = claim.figure.param_value("n")?.parse().ok()?;
            let all = ["A", "B", "C", "D", "E", "F", "G", "H", "I", "J", "K", "L"]
                .into_iter()
                .take(count);
            let mut running = past.side(claim.field("node")).unwrap_or_else(|| all.collect());
            running.retain(|server| !past.is_in_state(server, Crash));
            Some(running == claim.field("peers").split(',').collect())
        }
        _ => None,
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_trace_confirms_every_cause() {
    let extra = ["r=2", "r=2&w=2", "w=1", "r=1&w=1"].map(|it| format!("{OPENING}&{it}"));
    let mut extra = extra.each_ref().map(String::as_str).to_vec();
    extra.extend(["quorums?liars=1&adaptive=on", "quorums?r=1&w=1&loss=10%&ev=pAB@1,h@2"]);
    let kinds = ["quorums-overlap", "quorums-disjoint", "reachable", "forged", "missed-write"];
    check_causes(ENTRY.id, &extra, &kinds, &[cluster_causes::confirms, confirms]);
}

#[test]
fn a_crash_that_delays_a_read_is_named_with_the_delay() {
    let link = format!("{}&crash=44", crate::helpers::former_start_link(ENTRY.id));
    let text =
        cues(&link).into_iter().rfind(|cue| cue.text.contains(" gets ")).expect("a read").text;
    let remark = "A was down during an earlier attempt, and the request took 2.24 s.";
    assert!(text.replace('\u{a0}', " ").ends_with(remark), "{text}");
}

#[test]
fn a_read_names_the_quorums_that_really_replied() {
    for (settings, kind, cause, read, write) in [
        ("r=3", "read-result", "quorums-overlap", "A,B,C", "C,D,E"),
        ("r=2", "stale-read", "quorums-disjoint", "A,B", "C,D,E"),
        ("w=2", "lucky-read", "quorums-overlap", "A,B,C", "C,D"),
    ] {
        let cue = cues(&format!("{OPENING}&{settings}")).pop().expect("a cue");
        let fact = &cue.basis.causes[0];
        let quorums = ["peers", "write-quorum"].map(|name| fact.field(name));
        assert_eq!(
            (cue.kind.id(), fact.kind.id(), quorums),
            (kind, cause, [Some(read), Some(write)])
        );
    }
}

#[test]
fn a_stale_read_after_a_lost_disk_is_not_blamed_on_the_quorums() {
    let link = OPENING.replace("h@0.7", "h@0.7,xC@0.8,wC@0.9");
    let cue = cues(&link).pop().expect("a cue");
    assert_eq!(cue.kind.id(), "stale-read");
    assert!(cue.basis.causes.iter().all(|it| !it.kind.id().starts_with("quorums-")), "{cue:?}");
}

#[test]
fn the_opening_has_this_narration() {
    let texts: Vec<_> = cues(OPENING).into_iter().map(|cue| cue.text).collect();
    let expected = [
        "Writes need 3 of the 5 replicas, and reads need 3.",
        "Client 1 writes x = 1.",
        "A first looks up the latest version number.",
        "A stores 1, and sends it to B, C, D and E.",
        "Each confirmation adds a replica to the write quorum.",
        "A partition separates A and B from C, D and E.",
        "Client 2 writes x = 2.",
        "Only C, D and E can answer: enough for a write quorum.",
        "C stores 2, and sends it to A, B, D and E.",
        "Each confirmation adds a replica to the write quorum.",
        "The partition heals.",
        "Client 1 asks A for x.",
        "Each reply adds a replica to the read quorum.",
        "A returns the newest value in its quorum.",
        "Client 1 gets x = 2, because C is in both quorums.",
    ];
    assert_eq!(texts, expected);
}
