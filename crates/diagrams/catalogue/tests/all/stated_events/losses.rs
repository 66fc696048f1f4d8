//! The rules for lost messages, and for the faults that lose them.

use super::rule::Condition::{Detail, Event, Fault};
use super::rule::{Claim, Rule};
use super::run::{Attempt, Message};
use figure::TraceKind::{Crash, Network};
use machine::Time;
use sim::LossReason::{self, Cut, Down, Dropped, Full, Queue, Random};
use std::collections::BTreeSet;
use std::ops::RangeInclusive;

/// The reasons for which the network itself loses a message.
const NETWORK: &[LossReason] = &[Random, Dropped, Full, Queue];
/// Those reasons, and a link that is cut. A message that finds its receiver down has not been lost.
const ON_THE_WAY: &[LossReason] = &[Random, Dropped, Full, Queue, Cut];

pub const RULES: &[Rule] = &[
    Rule(
        "The network lost the (request|answer) from {party} to {party}",
        Detail(|it, attempt| loses_hop(it, attempt, NETWORK)),
    ),
    Rule(
        "The partition blocked the (request|answer) from {party} to {party}",
        Detail(|it, attempt| loses_hop(it, attempt, &[Cut])),
    ),
    Rule(
        "{node} was down, and did not receive the (request|answer)",
        Detail(|it, attempt| {
            let missed = it.messages().filter(|m| it.names(0, &m.to) && m.loss.is_some());
            missed
                .map(|m| m.ended)
                .any(|at| attempt.covers(at) && it.run.was_down(it.text(0), at, at))
        }),
    ),
    Rule(
        "The refusal was lost",
        Detail(|it, attempt| {
            let mut sent = it.run.sent(attempt.request.invoked, attempt.until);
            sent.any(|message| message.body.starts_with("refused") && is_lost(message, ON_THE_WAY))
        }),
    ),
    Rule(
        "Messages to or from {nodes} were lost",
        Fault(|it, from, until| silences(it, from..=until, NETWORK)),
    ),
    Rule(
        "The partition blocked messages to or from {nodes}",
        Fault(|it, from, until| silences(it, from..=until, &[Cut])),
    ),
    Rule(
        "{nodes} (was|were) down",
        Fault(|it, from, until| it.nodes(0).all(|node| it.run.was_down(node, from, until))),
    ),
    Rule(
        "Only {nodes} (is|are) running, which is not a majority",
        Fault(|it, from, until| {
            let servers = it.run.servers().into_iter();
            let mut others = servers.filter(|server| it.nodes(0).all(|node| node != *server));
            others.all(|server| it.run.was_down(server, from, until))
        }),
    ),
    Rule(
        "(The network was losing messages at random|Message loss made requests fail\
         |The network loses {any} of all messages, so requests time out or are refused)",
        Event(|it| links(it, &[Random]) > 0),
    ),
    Rule(
        "(Requests also fail at {nodes}, which the partition cuts off\
         |The partition cuts off {nodes}, so requests fail there)",
        Event(|it| it.nodes(0).all(|node| fails_by_partition(it, node))),
    ),
    Rule(
        "The write {data} could not cross the partition",
        Event(|it| {
            let write = it.requests().iter().rfind(|request| request.writes(&it.data(0)));
            write.is_some_and(|write| {
                let mut changes = it.run.past(it.now).since(write.invoked).of_kind(Network);
                it.run.is_partitioned(write.invoked) || changes.next().is_some()
            })
        }),
    ),
    Rule(
        "The request is lost",
        Event(|it| lost(it, ON_THE_WAY).any(|m| m.is_request() && m.ended == it.now)),
    ),
    Rule(
        "The answer is lost",
        Event(|it| lost(it, ON_THE_WAY).any(|m| !m.is_request() && m.ended == it.now)),
    ),
    Rule(
        "(The message|One message|A message) (from|to|of) {any} is lost{any}",
        Event(|it| lost(it, ON_THE_WAY).any(|message| message.ended >= it.now)),
    ),
    Rule(
        "The network loses {node}'s {any} to {node}",
        Event(|it| {
            let mut all = it.run.messages.iter().filter(|message| is_lost(message, NETWORK));
            all.any(|message| it.names(0, &message.from) && it.names(2, &message.to))
        }),
    ),
    Rule(
        "(Packet|{any}packet) {n} {any}is lost",
        Event(|it| {
            let packet = format!("packet {} ", it.text(it.holes.len() - 2));
            lost(it, NETWORK).any(|message| message.starts_with(&[&packet]))
        }),
    ),
    Rule("Loss on {n} link(|s)", Event(|it| links(it, NETWORK) >= it.number(0))),
    Rule(
        "(lost|lost, retried|message lost|lost renewal|lost request|lost write)",
        // In the chain of `guardian`, the word is the last line of a wrapped invariant.
        Event(|it| {
            let mut lines = it.passage.sentences.array_windows();
            lines.any(|[first, last]| first == "No confirmed write is" && last == "lost")
                || links(it, ON_THE_WAY) > 0
        }),
    ),
    Rule(
        "(blocked|blocked, retried|Blocked on {n} link|Blocked on {n} links|The partition blocked {any})",
        Event(|it| links(it, &[Cut]) > 0),
    ),
    Rule(
        "(A message of your read finds a replica down\
         |The message from {any} finds {any} down)",
        Event(|it| links(it, &[Down]) > 0),
    ),
    Rule(
        "(Lost so far:|The network has lost) {n} message(|s)",
        // A message that ends at once has never left its crashing sender.
        Event(|it| {
            lost(it, NETWORK).filter(|m| m.sent < m.ended && m.ended <= it.now).count()
                == it.number(0)
        }),
    ),
    Rule(
        "The network had lost {n} message(|s) between {node} and {any}",
        Event(|it| {
            let own = lost(it, ON_THE_WAY).filter(|m| it.names(1, &m.from) || it.names(1, &m.to));
            own.count() >= it.number(0)
        }),
    ),
    Rule(
        "({n} heartbeats were lost at random|The link had lost {n} heartbeats by then)",
        Event(|it| lost(it, ON_THE_WAY).count() >= it.number(0)),
    ),
    Rule(
        "(was down|Random crashes made requests fail)",
        Event(|it| it.run.past(it.now).of_kind(Crash).count() > 0),
    ),
    Rule("(replica |){node} is down", Event(|it| it.run.was_down(it.text(0), it.now, it.now))),
    Rule("replica {node} was down", Event(|it| it.run.was_down(it.text(0), Time::ZERO, it.now))),
    Rule(
        "(|Leader |Node ){node} crashes(|, and sends nothing more| and falls silent)",
        Event(|it| it.happens(Crash, it.text(0), "")),
    ),
    Rule(
        "({nodes} crashed|{nodes} have crashed|Node {nodes} is really down)",
        Event(|it| it.nodes(0).all(|node| it.run.was_down(node, Time::ZERO, it.now))),
    ),
    Rule(
        "A partition separates {nodes} from {nodes}",
        Event(|it| {
            let side = |node| it.run.past(it.now).side(node).unwrap_or_default();
            [0, 1].into_iter().all(|hole| it.nodes(hole).all(|n| it.nodes(hole).eq(side(n))))
        }),
    ),
];

fn is_lost(message: &Message, reasons: &[LossReason]) -> bool {
    message.loss.is_some_and(|reason| reasons.contains(&reason))
}

/// Returns the messages that have been sent so far, and are lost for one of the `reasons`.
fn lost<'a>(claim: &'a Claim<'_>, reasons: &'a [LossReason]) -> impl Iterator<Item = &'a Message> {
    claim.messages().filter(|it| is_lost(it, reasons))
}

/// Counts the links on which such messages travel.
fn links(claim: &Claim<'_>, reasons: &[LossReason]) -> usize {
    let ends = lost(claim, reasons).map(|it| BTreeSet::from([&it.from, &it.to]));
    ends.collect::<BTreeSet<_>>().len()
}

/// Returns true if an attempt loses a message between the parties in the first two holes.
fn loses_hop(claim: &Claim<'_>, attempt: &Attempt<'_>, reasons: &[LossReason]) -> bool {
    let is_own = |id: &str| !id.starts_with('c') || id == attempt.request.client;
    lost(claim, reasons).any(|it| {
        let has_ends = claim.names(0, &it.from) && claim.names(1, &it.to);
        has_ends && is_own(&it.from) && is_own(&it.to) && attempt.covers(it.ended)
    })
}

/// Returns true if each server in the first hole has lost a message, to it or from it, at these times.
fn silences(claim: &Claim<'_>, times: RangeInclusive<Time>, reasons: &[LossReason]) -> bool {
    let losses = || lost(claim, reasons).filter(|it| times.contains(&it.ended));
    claim.nodes(0).all(|node| losses().any(|it| it.from == node || it.to == node))
}

/// Returns true if a request has reached `node` during a partition, and has failed.
fn fails_by_partition(claim: &Claim<'_>, node: &str) -> bool {
    let failed = claim.requests().iter().filter(|it| it.has_failed(claim.now));
    failed.flat_map(|it| claim.run.attempts(it, claim.now)).any(
        |Attempt { message, until, .. }| {
            let is_cut = claim.run.is_partitioned(message.sent) || claim.run.is_partitioned(until);
            message.to == node && is_cut && message.loss.is_none_or(|reason| reason == Cut)
        },
    )
}
