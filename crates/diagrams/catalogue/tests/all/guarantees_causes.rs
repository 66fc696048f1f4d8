//! The causes that `guarantees` states.

use crate::cause_claims::{Claim, check_causes};
use crate::cluster_causes;
use crate::cluster_replay::{Past, ends, fact, is_at, says};
use crate::random_runs::bounded_run;
use catalogue::guarantees::ENTRY;
use figure::TraceKind::{Arrived, Client, Sent, Server};
use figure::{Cue, TraceEvent};

/// Client 1 writes through A, and Client 2 reads through B.
const TWO_REPLICAS: &str = "guarantees?writes=through&pace=manual&values=ordered&jitter=0%&len=3s&\
                            ev=ic1-1@0.6,ic2-0@0.9,ic1-1@1.1,ic2-0@1.3";

fn cues(link: &str) -> Vec<Cue> {
    bounded_run(&ENTRY, link).narration().cues
}

/// Checks a cause against the lines that the client's replica logged in the step of its reply.
fn confirms_reply(claim: &Claim<'_>) -> Option<bool> {
    let (trace, client, node) = (Past(claim.trace), claim.field("client"), claim.field("node"));
    let suffix = format!("(operation {})", claim.field("operation"));
    let mut own =
        trace.of_kind(Client).filter(|it| is_at(it, client) && it.text.ends_with(&suffix));
    let (start, end) = (own.next()?, own.next()?);
    let during = trace.since(start.at).until(end.at);
    let is_reply = |it: &TraceEvent| {
        it.kind == Sent
            && ends(it) == (node, client)
            && during.arrival(it).is_some_and(|it| it.at == end.at)
    };
    let index = during.0.iter().rposition(is_reply)?;
    let reply = &during.0[index];
    // A step starts with an arrival or a timeout, and then only logs lines and sends messages.
    let is_effect = |it: &&TraceEvent| matches!(it.kind, Sent | Server) || it.loss_reason.is_some();
    let before = during.0[..index].iter().rev().take_while(is_effect);
    let step: Vec<_> = before.chain(during.0[index..].iter().take_while(is_effect)).collect();
    let service = claim.field("service");
    let has_logged =
        |line: String| step.iter().any(|it| it.text == format!("server {node} {line}"));
    let is_hit = has_logged(format!("answers from cache {service}"));
    let holds = match claim.cause.kind.id() {
        "cache-hit" => is_hit && says(reply, &["read "]),
        "cache-fallback" => {
            has_logged(format!("answers from cache {service}: degraded, may be stale"))
        }
        "service-error" => {
            let error = format!("an error from service {service}");
            step.iter().any(|it| it.text.ends_with(&error)) && says(reply, &["refused", "unknown"])
        }
        "cache-miss" => {
            // The client may send its next request at the very time at which this one ends.
            let is_attempt = |it: &&TraceEvent| is_at(it, client) && it.at < end.at;
            let attempts = during.of_kind(Sent).filter(is_attempt).count();
            let is_cached = step.iter().any(|it| it.text.contains("answers from cache"));
            attempts == 1 && !is_cached && fact(end, "read").is_some()
        }
        _ => {
            let write = format!("={}", claim.field("newer"));
            let is_write = |it: &&TraceEvent| {
                says(it, &["w "]) && ends(it).0.starts_with('c') && it.text.ends_with(&write)
            };
            let receivers: Vec<_> =
                trace.of_kind(Arrived).filter(is_write).map(|it| ends(it).1).collect();
            is_hit && receivers.contains(&claim.field("peers")) && !receivers.contains(&node)
        }
    };
    Some(holds && reply.at.to_string() == claim.field("at"))
}

/// A client's request, as the trace has it.
struct Request<'a> {
    client: &'a str,
    number: u32,
    is_write: bool,
    key: &'a str,
    value: &'a str,
}

fn request<'a>(trace: &'a [TraceEvent], name: &'a str) -> Option<Request<'a>> {
    let (client, number) = name.split_once(':')?;
    let suffix = format!("(operation {number})");
    let mut own = trace
        .iter()
        .filter(|it| it.kind == Client && is_at(it, client) && it.text.ends_with(&suffix));
    let start = own.next()?;
    let write = fact(start, "write-start");
    let key = write.or_else(|| fact(start, "read-start"))?.field("key")?;
    let value = write.or_else(|| fact(own.next()?, "read"))?.field("value")?;
    Some(Request { client, number: number.parse().ok()?, is_write: write.is_some(), key, value })
}

/// Checks that no request of a witness can come first, because each has to follow another.
fn confirms_order(claim: &Claim<'_>) -> Option<bool> {
    if claim.cause.kind.id() != "no-single-order" {
        return None;
    }
    let names = claim.field("operations").split(',');
    let requests: Vec<_> = names.map(|name| request(claim.past(), name).expect(name)).collect();
    let precedes = |a: &Request<'_>, b: &Request<'_>| {
        let is_tied = match claim.field("axis") {
            "order" => a.number < b.number,
            _ => a.number != b.number && a.number.div_ceil(2) == b.number.div_ceil(2),
        };
        // A write replaces another value, and a read returns the value of a write.
        let depends =
            if b.is_write { a.value != b.value } else { a.is_write && a.value == b.value };
        (a.client == b.client && is_tied) || (a.key == b.key && depends)
    };
    Some(requests.iter().all(|b| requests.iter().any(|a| precedes(a, b))))
}

#[test]
fn a_cycle_is_blamed_on_the_missing_order_and_not_on_staleness() {
    for (level, script, observations) in [
        (
            "sequential",
            "ic1-1@0.6,ic2-3@0.6,ic1-2@0.645,ic2-0@0.645",
            "Client 1 wrote x = 1, and then found y empty. Client 2 wrote y = 2, and then found \
             x empty.",
        ),
        (
            "serializable",
            "ic1-0@0.5,ic2-2@0.5,ic1-1@0.6,ic2-3@0.6,ic1-0@0.645,ic2-2@0.645,ic1-2@0.652,ic2-0@0.652",
            "In one transaction, Client 1 read x = 1 and found y empty. In one transaction, \
             Client 2 read y = 2 and found x empty.",
        ),
    ] {
        let settings = "keys=2&pace=manual&values=ordered&jitter=0%&len=3s";
        let link = format!("guarantees?chain=router:2:3,{level},{level}&{settings}&ev={script}");
        let reason = bounded_run(&ENTRY, &link).reason().expect("a reason");
        assert_eq!(reason.kind, "no-single-order");
        assert!(reason.text.starts_with(observations), "{}", reason.text);
    }
}

const KINDS: [&str; 5] =
    ["cache-hit", "cache-miss", "cache-fallback", "service-error", "other-replica"];

fn confirms(claim: &Claim<'_>) -> Option<bool> {
    KINDS.contains(&claim.cause.kind.id()).then(|| confirms_reply(claim) == Some(true))
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_trace_confirms_every_cause() {
    let extra = [
        TWO_REPLICAS,
        "guarantees?chain=router:2:3,sequential,sequential&keys=2&rate=40",
        "guarantees?pace=manual&chain=cache:token,store&ev=ic1-1@0.6,ic1-0@0.9,ic1-1@1.1,ic1-0@1.3",
        "guarantees?part=oneway&loss=5%&crash=30",
        "guarantees?chain=gateway:rekey:70%,cache:fallback,router:4:5,causal:80%,bounded&keys=2",
        "guarantees?chain=gateway:2:3,cache:60%:4,gateway:60%,store&clients=6&ev=zA@1,aA@1.5",
    ];
    check_causes(ENTRY.id, &extra, &KINDS, &[cluster_causes::confirms, confirms, confirms_order]);
}

#[test]
fn the_caches_of_two_replicas_are_told_apart() {
    let texts: Vec<_> = cues(TWO_REPLICAS).into_iter().map(|cue| cue.text).collect();
    let expected = [
        "The store holds x = 1. Client 2 reads x. The cache passes the read on to the store.",
        "The store returns x = 1, and the cache keeps it for up to 500 ms.",
        "Client 1 writes x = 2, which updates the cache, but only on its own replica.",
        "Client 2 reads x, and gets only as far as the cache.",
        "The cache returns its copy, x = 1.",
        "Client 2's read is stale. The store guarantees recency, but the cache weakens it.",
    ];
    assert_eq!(texts, expected);
    let causes = bounded_run(&ENTRY, TWO_REPLICAS).reason().expect("a reason").basis.causes;
    let causes: Vec<_> =
        causes.iter().map(|it| (it.kind.id(), it.field("node"), it.field("peers"))).collect();
    assert_eq!(causes, [("cache-hit", Some("B"), None), ("other-replica", Some("B"), Some("A"))]);
}

#[test]
fn a_write_does_not_update_a_cache_that_checks_tokens() {
    let cues = cues(&format!("{TWO_REPLICAS}&chain=cache:token,store"));
    let has = |kind| cues.iter().any(|cue| cue.kind.id() == kind);
    assert!(has("write-around") && !has("write-through"), "{cues:?}");
}

#[test]
fn a_write_that_a_service_fails_is_not_said_to_time_out() {
    let cue = cues("guarantees?chain=gateway:0%,store&pace=manual&tries=1&ev=ic1-1@0.6")
        .pop()
        .expect("a cue");
    assert_eq!((cue.kind.id(), cue.basis.causes[0].kind.id()), ("request-failed", "service-error"));
}
