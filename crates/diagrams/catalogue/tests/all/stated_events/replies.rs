//! The rules for replies, and for the waits and blocked actions that their absence causes.

use super::rule::Condition::{Detail, Event};
use super::rule::{Claim, Rule};
use super::run::{Attempt, Fate, Message, Request};
use machine::Time;
use std::collections::BTreeSet;

/// The beginnings of the replies that count toward a quorum.
const CONFIRMATIONS: [&str; 2] = ["stored", "log matches"];
/// The beginnings of the messages that a coordinator sends for one phase of one request.
const QUESTIONS: [&str; 4] = ["query ", "get ", "store ", "put "];

pub const RULES: &[Rule] = &[
    Rule("{node} had too few replies, and was waiting for {nodes}", Detail(is_waiting)),
    Rule(
        "{node} has too few replies, and is waiting for {nodes}",
        Detail(|it, attempt| attempt.request.ended > it.now && is_waiting(it, attempt)),
    ),
    Rule(
        "The (request|answer) was still on its way from {party} to {party}",
        Detail(|it, attempt| {
            it.run.sent(attempt.request.invoked, attempt.until).any(|message| {
                it.names(0, &message.from)
                    && it.names(1, &message.to)
                    && message.ended >= attempt.until
            })
        }),
    ),
    Rule(
        "Evidence at {node}: {n} of {n} required server(|s)",
        Event(|it| it.number(1) <= supporters(it)),
    ),
    Rule(
        "{node} confirms with only {n} of {n} copies",
        Event(|it| {
            let written = it.requests().iter().filter_map(|request| request.data.as_deref());
            written.map(|data| holders(it, it.text(0), data)).any(|count| count >= it.number(1))
        }),
    ),
    Rule(
        "{node} confirms {data}",
        Event(|it| {
            write_of(it, &it.data(1)).is_some_and(|write| {
                let mut sent = it.run.sent(write.invoked, it.now);
                sent.any(|message| it.names(0, &message.from) && message.body == "written")
            })
        }),
    ),
    Rule(
        "{data} not confirmed",
        Event(|it| {
            let Some(write) = write_of(it, &it.data(0)) else { return false };
            // A write whose only attempt succeeds may be waiting, but nothing has blocked it.
            let succeeds = write.fate(Time::MAX) == Fate::Answered
                && it.run.attempts(write, write.ended).len() == 1;
            !succeeds || it.now < write.ended && it.beside("Blocked").is_none()
        }),
    ),
    Rule(
        "The answer came from {node}(|, which {any})",
        Event(|it| it.messages().any(|m| it.names(0, &m.from) && m.starts_with(&["read "]))),
    ),
];

/// Returns true if the server in the first hole lacks a reply from each server in the second.
fn is_waiting(claim: &Claim<'_>, attempt: &Attempt<'_>) -> bool {
    let (run, server, until) = (claim.run, claim.text(0), attempt.until);
    // A server may ask again for a retry, so only its messages since the request's arrival count.
    let arrivals = run.sent(attempt.message.sent, until).filter(|it| {
        it.to == server && it.has_arrived(until) && it.body.starts_with(&attempt.message.body)
    });
    let since = arrivals.map(|it| it.ended).max().unwrap_or(attempt.message.sent);
    let asked = || run.sent(since, until).filter(|it| it.from == server && !it.is_request());
    let is_copy =
        |it: &&Message| attempt.request.data.as_ref().is_some_and(|data| it.carries(data));
    let has_copied = asked().any(|it| is_copy(&it));
    claim.nodes(1).all(|peer| {
        let to_peer = || asked().filter(|it| it.to == peer);
        if has_copied {
            let mut replies = to_peer().filter(is_copy).filter_map(|it| run.reply(it, until));
            return peer != server && !replies.any(|it| it.starts_with(&CONFIRMATIONS));
        }
        let questions = || to_peer().filter(|it| it.starts_with(&QUESTIONS));
        let is_open = |question: &Message| run.reply(question, until).is_none();
        peer != server && (questions().next().is_none() || questions().any(is_open))
    })
}

fn write_of<'a>(claim: &'a Claim<'_>, data: &str) -> Option<&'a Request> {
    claim.requests().iter().rfind(|it| it.writes(data))
}

/// Returns the write that the action beside an evidence box names.
fn shown_write(claim: &Claim<'_>) -> Option<String> {
    let mut holes = claim.beside("({data} not confirmed|{node} confirms {data})")?;
    Some(holes.pop()?.replace(' ', ""))
}

/// Counts the servers that have supported the action beside the evidence box of a server.
fn supporters(claim: &Claim<'_>) -> usize {
    let server = claim.text(0);
    if let Some(data) = shown_write(claim) {
        return holders(claim, server, &data);
    }
    let is_election = claim.beside("{node} (is not elected|wins term {n})").is_some();
    let replies = claim.messages().filter(|it| {
        let counts = !it.is_request() && (!is_election || it.starts_with(&["vote granted"]));
        it.to == server && it.has_arrived(claim.now) && counts
    });
    1 + replies.map(|it| &it.from).collect::<BTreeSet<_>>().len()
}

/// Counts the servers of which `server` knows that they have stored a write, including itself.
fn holders(claim: &Claim<'_>, server: &str, data: &str) -> usize {
    let copies = || claim.messages().filter(|it| it.carries(data) && !it.is_request());
    let is_confirmed = |copy: &&Message| {
        let mut later = claim.run.sent(copy.ended, claim.now);
        copy.has_arrived(claim.now)
            && later.any(|it| {
                (&*it.from, &*it.to) == (&*copy.to, server)
                    && it.has_arrived(claim.now)
                    && it.starts_with(&CONFIRMATIONS)
            })
    };
    let peers: BTreeSet<_> = copies().filter(is_confirmed).map(|it| &it.to).collect();
    // A leader that is still waiting for earlier entries may have sent no copy yet.
    let has_accepted = |request: &Message| {
        let mut sent = claim.run.sent(request.ended, request.ended);
        !sent.any(|it| it.from == server && (it.body == "refused" || it.is_request()))
    };
    let is_holder = claim.messages().any(|it| {
        it.to == server && it.carries(data) && it.has_arrived(claim.now) && has_accepted(it)
    });
    peers.len() + usize::from(is_holder)
}
