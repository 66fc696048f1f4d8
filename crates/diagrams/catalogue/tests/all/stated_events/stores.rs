//! The rules that tie a store's captions to their events: requests, copies, answers and counts.

use super::pattern::{Pattern, items};
use super::reading::Place;
use super::rule::Condition::{Attempts, Event};
use super::rule::{Claim, Rule};
use super::run::{Attempt, Fate, Message, Request};
use crate::cluster_replay::fact;
use figure::TraceKind::{self, Client};
use sim::LossReason::{Cut, Down};
use std::collections::BTreeSet;

pub const RULES: &[Rule] = &[
    Rule("{n} attempts failed: {any}", Attempts(counts_attempts)),
    Rule(
        "{party} writes {data}(|, which {any}| through replica {node}| to {any})",
        Event(|it| starting(it).any(|request| request.writes(&it.data(1)))),
    ),
    Rule(
        "{party} asks {node} for (x|y|z)",
        Event(|it| {
            let mut attempts = starting(it).flat_map(|request| it.run.attempts(request, it.now));
            attempts.any(|first| first.request.data.is_none() && it.names(1, &first.message.to))
        }),
    ),
    Rule(
        "{party} gets (|the old value ){data}(|, because {any}| by luck: {any})",
        Event(|it| has_read(it, Some(0), &|value| it.data(1).ends_with(&format!("={value}")))),
    ),
    Rule(
        "The read from {any} returns (a fresh|an old) value after {any}",
        Event(|it| has_read(it, None, &|value| value != "none")),
    ),
    Rule(
        "The read from {any} finds no value after {any}",
        Event(|it| has_read(it, None, &|value| value == "none")),
    ),
    Rule("{node} stores {n}, and sends it to {any}", Event(sends_copies)),
    Rule("{node} checks only its own version, and sends {n} to {any}", Event(sends_copies)),
    Rule(
        "Failures in the partition: {n} of {n} {any}, {n} of {n} {any}",
        Event(|it| {
            let (minority, majority) = sides(it);
            let share = |side: Vec<&Request>| {
                [side.iter().filter(|request| request.has_failed(it.now)).count(), side.len()]
            };
            [share(minority), share(majority)].concat() == [0, 1, 3, 4].map(|hole| it.number(hole))
        }),
    ),
    Rule(
        "Stale reads in the partition: {n} of {n} {any}, {n} of {n} {any}",
        Event(|it| {
            let is_answered_read =
                |read: &&Request| read.data.is_none() && read.fate(it.now) == Fate::Answered;
            let reads = <[_; 2]>::from(sides(it))
                .map(|side| side.into_iter().filter(is_answered_read).count());
            reads == [it.number(1), it.number(4)]
        }),
    ),
];

/// Returns the requests that the client in the first hole begins at a time that suits the sentence.
fn starting<'a>(claim: &'a Claim<'_>) -> impl Iterator<Item = &'a Request> {
    claim.requests().iter().filter(|it| claim.names(0, &it.client) && claim.is_timely(it.invoked))
}

/// Returns true if a fitting value reaches a client, which the hole `client` may name.
fn has_read(claim: &Claim<'_>, client: Option<usize>, fits: &dyn Fn(&str) -> bool) -> bool {
    // A pane may show the answer of a second run.
    let is_traced = !matches!(claim.passage.place, Place::Pane(_));
    !is_traced
        || claim.run.past(claim.now).of_kind(Client).any(|event| {
            let process = event.process.as_deref().unwrap_or_default();
            claim.is_timely(event.at)
                && client.is_none_or(|hole| claim.names(hole, process))
                && fact(event, "read").and_then(|it| it.field("value")).is_some_and(fits)
        })
}

/// Returns true if a server sends a value now, to exactly the replicas that the last hole lists or counts.
fn sends_copies(claim: &Claim<'_>) -> bool {
    let body = format!("store x={}", claim.text(1));
    let sent = claim.run.sent(claim.now, claim.now);
    let copies = sent.filter(|it| claim.names(0, &it.from) && it.body == body);
    let receivers: BTreeSet<_> = copies.map(|it| &*it.to).collect();
    match claim.text(2).strip_suffix(" replicas") {
        Some(count) => count.parse() == Ok(receivers.len()),
        None => receivers == claim.nodes(2).collect(),
    }
}

/// Returns the requests that have begun in a partition: on a minority side, and on the majority side.
fn sides<'a>(claim: &'a Claim<'_>) -> (Vec<&'a Request>, Vec<&'a Request>) {
    let begun = claim.requests().iter().filter(|it| claim.run.is_partitioned(it.invoked));
    let servers = claim.run.servers().len();
    begun.partition(|request| {
        let home = &claim.run.attempts(request, claim.now)[0].message.to;
        claim.run.past(request.invoked).side(home).is_some_and(|side| 2 * side.len() <= servers)
    })
}

/// Returns true if the first hole has the number of a request's failed attempts, and the second has
/// their endings, each with a count that the trace allows.
fn counts_attempts(claim: &Claim<'_>, request: &Request) -> bool {
    let mut attempts = claim.run.attempts(request, claim.now);
    if !request.has_failed(claim.now) {
        attempts.pop();
    }
    let ending = Pattern::new("{any} [{n}]");
    let list = claim.text(1).replace('(', "[").replace(')', "]");
    let endings: Vec<_> = items(&list).map(|it| ending.holes(it).expect(it)).collect();
    let count = |holes: &Vec<String>| holes[1].parse::<usize>().expect("a number");
    let is_possible = |holes: &Vec<String>| {
        attempts.iter().filter(|it| can_end(claim, it, &holes[0])).count() >= count(holes)
    };
    attempts.len() == claim.number(0)
        && endings.iter().map(count).sum::<usize>() == attempts.len()
        && endings.iter().all(is_possible)
}

/// Returns true if an attempt has the event that an ending names.
fn can_end(claim: &Claim<'_>, attempt: &Attempt<'_>, ending: &str) -> bool {
    let during = || claim.run.sent(attempt.request.invoked, attempt.until);
    let losses = || during().filter(|it| it.loss.is_some() && attempt.covers(it.ended));
    let is_random = |it: &&Message| !matches!(it.loss, Some(Cut | Down));
    let events = claim.run.past(attempt.until);
    let is_own = |it: &&Message| it.from == attempt.request.client && it.has_arrived(attempt.until);
    match ending {
        // Servers also pass requests and answers to each other.
        "request lost" => losses().filter(is_random).any(|it| !it.to.starts_with('c')),
        "answer lost" => losses().filter(is_random).any(|it| !it.from.starts_with('c')),
        "blocked by the partition" => losses().any(|it| it.loss == Some(Cut)),
        "replica down" => losses().any(|it| claim.run.was_down(&it.to, it.ended, it.ended)),
        "crash before the answer" => {
            events.since(attempt.message.sent).of_kind(TraceKind::Crash).next().is_some()
        }
        "replica paused" => events.of_kind(TraceKind::Pause).next().is_some(),
        "still in flight" => during().any(|it| it.ended >= attempt.until),
        // A server may still hold an earlier attempt.
        "no leader" | "too few replies" | "degraded mode" | "not served" => {
            during().any(|it| is_own(&it))
        }
        _ => panic!("{ending} is no ending"),
    }
}
