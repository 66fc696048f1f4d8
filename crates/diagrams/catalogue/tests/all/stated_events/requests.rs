//! The rules for refusals, timeouts and retries.

use super::pattern::items;
use super::reading::Place;
use super::rule::Condition::{Detail, EarlierAttempt, Event, Subject};
use super::rule::{Claim, Rule};
use super::run::Fate::{self, Answered, Pending, Refused, TimedOut};
use super::run::{Attempt, Request};
use figure::TraceKind;

pub const RULES: &[Rule] = &[
    Rule(
        "{party}'s (request to |){op}{any} (is|was) refused",
        Subject(|it, request| is_named(it, request) && is_refused(it, request)),
    ),
    Rule(
        "{party}'s {op} (times out|timed out after {any})",
        Subject(|it, request| is_named(it, request) && ends(it, request, TimedOut)),
    ),
    Rule(
        "{party}'s request to {op} {any} (got no answer|was not confirmed) in time",
        Subject(|it, request| is_named(it, request) && ends(it, request, TimedOut)),
    ),
    Rule(
        "{party}'s {op} (failed|is not confirmed|is unconfirmed)",
        Subject(|it, request| is_named(it, request) && request.has_failed(it.now)),
    ),
    Rule(
        "{party}'s {op} is still waiting after {any}",
        Subject(|it, request| is_named(it, request) && request.fate(it.now) == Pending),
    ),
    Rule(
        "{party}'s write of {data} is confirmed after {any}",
        Subject(|it, request| {
            it.names(0, &request.client)
                && request.writes(&it.data(1))
                && ends(it, request, Answered)
        }),
    ),
    Rule(
        "The write of {data} at {node} was refused",
        Subject(|it, request| request.writes(&it.data(0)) && ends(it, request, Refused)),
    ),
    Rule(
        "The write of {data} at {node} was not confirmed",
        Subject(|it, request| request.writes(&it.data(0)) && ends(it, request, TimedOut)),
    ),
    Rule(
        "A {op} at {node} was refused",
        Subject(|it, request| is_sent_to(it, request) && ends(it, request, Refused)),
    ),
    Rule(
        "A {op} at {node} timed out",
        Subject(|it, request| is_sent_to(it, request) && ends(it, request, TimedOut)),
    ),
    Rule(
        "The {op} from {any} (is|was) refused",
        Subject(|it, request| it.is_op(0, request) && ends(it, request, Refused)),
    ),
    Rule(
        "The {op} from {any} (times|timed) out",
        Subject(|it, request| it.is_op(0, request) && ends(it, request, TimedOut)),
    ),
    Rule("The (first |)request (is|was) refused", Subject(is_refused)),
    Rule(
        "The (first |)request (times|timed) out",
        Subject(|it, request| ends(it, request, TimedOut)),
    ),
    Rule(
        "(the write is not confirmed|The first write failed)",
        Subject(|it, request| request.data.is_some() && request.has_failed(it.now)),
    ),
    Rule("An earlier attempt failed", EarlierAttempt),
    Rule(
        "The retry failed too",
        Detail(|it, attempt| {
            // A request is not said to have missed its server, if another attempt has reached it.
            let all = it.run.attempts(attempt.request, it.now);
            let loss = |it: &Attempt<'_>| it.message.loss.filter(|_| it.message.ended <= it.until);
            let is_alike = all.iter().all(|other| loss(other).is_some() == loss(attempt).is_some());
            let misses = "(The network lost the request from Client {any}\
                          |{node} was down, and did not receive the request)";
            let is_general = is_alike || it.beside(misses).is_none();
            attempt.is_retry && attempt.request.has_failed(it.now) && is_general
        }),
    ),
    Rule(
        "{party} (waits|has no answer yet), and retries",
        Event(|it| {
            let mut open = it.requests().iter().filter(|request| request.ended > it.now);
            open.any(|request| {
                let attempts = it.run.attempts(request, request.ended);
                it.names(0, &request.client)
                    && attempts.iter().any(|retry| retry.is_retry && retry.message.sent >= it.now)
            })
        }),
    ),
    Rule(
        "{party} retries, and {node} asks {any}",
        Subject(|it, request| {
            let attempts = it.run.attempts(request, it.now);
            it.names(0, &request.client)
                && attempts.iter().any(|retry| retry.is_retry && it.names(1, &retry.message.to))
        }),
    ),
    Rule(
        "{node} (did not know of a leader|needed a leader, but none had been elected yet)",
        Detail(|it, attempt| {
            let has_led = |at| it.run.past(at).leads(it.text(0));
            has_reached(it, attempt) && !(has_led(attempt.message.sent) && has_led(attempt.until))
        }),
    ),
    Rule(
        "{node} crashed before it answered",
        Detail(|it, attempt| {
            has_reached(it, attempt)
                && it.run.was_down(it.text(0), attempt.message.sent, attempt.until)
        }),
    ),
    Rule(
        "Its side of the partition {any} is not a majority",
        Detail(|it, attempt| {
            let named: Vec<_> = items(it.text(0).trim_matches(['(', ')'])).collect();
            let past = it.run.past(attempt.until);
            let changes = past.since(attempt.message.sent).of_kind(TraceKind::Network);
            let mut times = changes.map(|change| change.at).chain([attempt.message.sent]);
            times.any(|at| past.until(at).side(named[0]).is_some_and(|it| it.iter().eq(&named)))
        }),
    ),
    Rule(
        "{n} of {n} requests (was|were) refused(|, but {any})",
        Event(|it| has_share(it, &[Refused])),
    ),
    Rule(
        "{n} of {n} requests (was|were) refused or timed out(|, but {any})",
        Event(|it| has_share(it, &[Refused, TimedOut])),
    ),
    Rule(
        "(It answered|No read was stale, and) {n} of {n} requests(| were answered)",
        Event(|it| has_share(it, &[Answered])),
    ),
    Rule(
        "During the partition, {n} of {n} requests failed{any}",
        Event(|it| {
            let begun = it.requests().iter().filter(|r| it.run.is_partitioned(r.invoked));
            begun.filter(|request| request.has_failed(it.now)).count() == it.number(0)
        }),
    ),
    Rule(
        "{n} (request is|requests are) still waiting",
        Event(|it| it.requests().iter().filter(|r| r.ended > it.now).count() >= it.number(0)),
    ),
    Rule(
        "(refused|In degraded mode, it then refused a request|It had already refused a request before then)",
        Event(|it| {
            // This stage also has the stopwatch of another level, whose run has no trace here.
            let is_race =
                (it.figure.entry().id, it.passage.place) == ("latency", Place::Pane("stage"));
            is_race || it.messages().any(|message| message.starts_with(&["refused"]))
        }),
    ),
    Rule("{op} refused", Event(|it| has_any(it, Refused))),
    Rule("{op} timed out", Event(|it| has_any(it, TimedOut))),
    Rule("no answer", Event(|it| it.requests().iter().any(|r| r.fate(it.now) == TimedOut))),
];

/// Returns true if the first two holes name a request's client and its operation.
fn is_named(claim: &Claim<'_>, request: &Request) -> bool {
    claim.names(0, &request.client) && claim.is_op(1, request)
}

/// Returns true if the first two holes name a request's operation and its server.
fn is_sent_to(claim: &Claim<'_>, request: &Request) -> bool {
    let attempts = claim.run.attempts(request, claim.now);
    claim.is_op(0, request) && attempts.iter().any(|it| claim.names(1, &it.message.to))
}

fn ends(claim: &Claim<'_>, request: &Request, fate: Fate) -> bool {
    request.fate(claim.now) == fate && claim.is_timely(request.ended)
}

/// Returns true if a refusal of a request has reached its client, or is on its way.
fn is_refused(claim: &Claim<'_>, request: &Request) -> bool {
    let mut sent = claim.run.sent(request.invoked, claim.now);
    claim.now <= request.ended && sent.any(|it| it.to == request.client && it.body == "refused")
        || ends(claim, request, Refused)
}

/// Returns true if a request with the operation in the first hole has had this fate.
fn has_any(claim: &Claim<'_>, fate: Fate) -> bool {
    claim.requests().iter().any(|it| claim.is_op(0, it) && it.fate(claim.now) == fate)
}

/// Returns true if a request has arrived at the server in the first hole, since the subject began.
fn has_reached(claim: &Claim<'_>, attempt: &Attempt<'_>) -> bool {
    let mut messages = claim.run.sent(attempt.request.invoked, attempt.until);
    messages.any(|it| it.is_request() && claim.names(0, &it.to) && it.has_arrived(attempt.until))
}

/// Returns true if the first two holes count the requests with one of the `fates`, and all of them.
/// Both may omit the first request, which is a write that prepares a script.
fn has_share(claim: &Claim<'_>, fates: &[Fate]) -> bool {
    let all = claim.requests();
    all.len().checked_sub(claim.number(1)).filter(|omitted| *omitted <= 1).is_some_and(|omitted| {
        let counted = all[omitted..].iter().filter(|it| fates.contains(&it.fate(claim.now)));
        counted.count() == claim.number(0)
    })
}
