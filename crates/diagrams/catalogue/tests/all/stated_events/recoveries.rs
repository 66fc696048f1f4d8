//! The rules for recoveries, for changes of a server's state or belief, for the arrival of values,
//! and for the system that a narration is about.

use super::reading::Place;
use super::rule::Condition::{Event, System};
use super::rule::{Claim, Rule};
use super::run::{Fate, Message, Request};
use figure::TraceKind::{Crash, Network, Pause, Restart, Resume, Server, Suspected, Trusted};

/// The beginnings of the messages that copy values without naming them in the trace.
const BULK_COPIES: [&str; 3] = ["snapshot", "exchange", "log up to"];

pub const RULES: &[Rule] = &[
    Rule("{any} until the heal", Event(has_recovered)),
    Rule("The running replicas have caught up", Event(have_caught_up)),
    Rule("The {any} is fresh: {data} had {any} to arrive", Event(has_travelled)),
    Rule(
        "The partition heals{any}",
        Event(|it| {
            let change = it.run.past(it.now).of_kind(Network).next_back();
            change.is_some_and(|change| it.is_timely(change.at)) && !it.run.is_partitioned(it.now)
        }),
    ),
    Rule(
        "(|Node ){node} restarts(| from its disk)",
        Event(|it| it.happens(Restart, it.text(0), "")),
    ),
    Rule(
        "{node} (is elected leader|wins a majority of the votes, and leads term {n})",
        Event(|it| it.happens(Server, it.text(0), "leads term")),
    ),
    Rule("{node} steps down{any}", Event(|it| it.happens(Server, it.text(0), "steps down"))),
    Rule(
        "No leader has been elected",
        Event(|it| !it.run.past(it.now).of_kind(Server).any(|it| it.text.contains("leads term"))),
    ),
    Rule(
        "{nodes} (has|have) caught up, and (leaves|leave) recovery",
        Event(|it| have_logged(it, "works as usual")),
    ),
    Rule(
        "{nodes} (hears a majority, and starts|hear a majority, and start|starts) recovery",
        Event(|it| have_logged(it, "recovers")),
    ),
    Rule(
        "{nodes} (times|time) out, and (enters|enter) degraded mode",
        Event(|it| have_logged(it, "takes itself for a minority")),
    ),
    Rule(
        "{node} is granted a lease of {any}",
        Event(|it| just_sent(it).any(|m| it.names(0, &m.to) && m.starts_with(&["lock granted"]))),
    ),
    Rule(
        "A majority elects {node} for term {n}",
        Event(|it| it.happens(Server, it.text(0), &format!("leads term {}", it.text(1)))),
    ),
    Rule(
        "The storage accepts {data} from {node}{any}",
        Event(|it| {
            let mut writes =
                it.messages().filter(|m| it.names(1, &m.from) && m.carries(&it.data(0)));
            writes.any(|message| message.has_arrived(it.now))
        }),
    ),
    Rule(
        "(|Node ){node} (pauses, so it cannot renew its lease|pauses and falls silent)",
        Event(|it| it.happens(Pause, it.text(0), "")),
    ),
    Rule("(|Node ){node} resumes(|, and {any})", Event(|it| it.happens(Resume, it.text(0), ""))),
    Rule("(After {any} of silence,|Node) {node} suspects that {node} has crashed", Event(suspects)),
    Rule(
        "Node {node} (hears of {node} again, and stops suspecting it|stops suspecting {node})",
        Event(|it| it.happens(Trusted, it.text(0), &format!("trusts {}", it.text(1)))),
    ),
    Rule(
        "But {node} is up",
        Event(|it| it.passage.place != Place::Cue || !it.run.was_down(it.text(0), it.now, it.now)),
    ),
    Rule("{any} lock (service|with token|until){any}", System(has_lock_service)),
];

/// Returns true if the network has healed, and since then a request or an election has succeeded, or
/// each running server has exchanged a message in a cluster that has a leader.
fn has_recovered(claim: &Claim<'_>) -> bool {
    let past = claim.run.past(claim.now);
    let Some(heal) = past.of_kind(Network).next_back() else { return false };
    let is_later_success =
        |it: &Request| it.fate(claim.now) == Fate::Answered && it.ended > heal.at;
    let has_rejoined = |server: &str| {
        let mut later = claim.run.sent(heal.at, claim.now);
        past.is_in_state(server, Crash)
            || later.any(|it| (it.from == server || it.to == server) && it.has_arrived(claim.now))
    };
    let has_leader = past.of_kind(Server).any(|it| it.text.contains("leads term"));
    !claim.run.is_partitioned(claim.now)
        && (claim.requests().iter().any(is_later_success)
            || has_leader && claim.run.servers().into_iter().all(has_rejoined)
            || past.since(heal.at).of_kind(Server).any(|it| it.text.contains("leads term")))
}

/// Returns true if each running server has received the last write that was confirmed before the
/// heal, or a write that may have replaced it.
fn have_caught_up(claim: &Claim<'_>) -> bool {
    let past = claim.run.past(claim.now);
    let Some(heal) = past.of_kind(Network).next_back() else { return false };
    let writes = || claim.requests().iter().filter(|it| it.data.is_some());
    let Some(last) = writes().rfind(|it| it.fate(heal.at) == Fate::Answered) else { return false };
    let rivals = writes().filter(|it| it.fate(last.invoked) != Fate::Answered);
    let values: Vec<_> = rivals.filter_map(|it| it.data.as_deref()).collect();
    let has_write = |server: &str| {
        claim
            .messages()
            .filter(|it| it.to == server && it.has_arrived(claim.now))
            .any(|it| it.starts_with(&BULK_COPIES) || values.iter().any(|data| it.carries(data)))
    };
    claim
        .run
        .servers()
        .into_iter()
        .all(|server| past.is_in_state(server, Crash) || has_write(server))
}

/// Returns true if another server has sent a copy of the value to the server that answers the read.
fn has_travelled(claim: &Claim<'_>) -> bool {
    let data = claim.data(1);
    let Some(read) = claim.requests().iter().rfind(|it| it.data.is_none()) else { return false };
    let answer = format!("read {}", &data[2..]);
    let mut answers = claim.run.sent(read.invoked, read.ended).filter(|it| it.body == answer);
    answers.next().is_some_and(|answer| {
        let mut copies = claim.messages().filter(|it| it.carries(&data) && !it.is_request());
        copies.any(|it| it.to == answer.from && it.has_arrived(read.ended))
    })
}

/// Returns true if each server in the first hole has logged a change of its mode.
fn have_logged(claim: &Claim<'_>, words: &str) -> bool {
    claim.nodes(0).all(|node| claim.run.past(claim.now).has_logged(node, words))
}

/// Returns true unless a narration tells of a lock service, although the link has chosen a system
/// without one.
fn has_lock_service(claim: &Claim<'_>) -> bool {
    let is_narration = matches!(claim.passage.place, Place::Cue | Place::Transcript);
    let has_lock = || claim.run.messages.iter().any(|it| it.body == "request the lock");
    !is_narration || has_lock() && claim.figure.param_value("kind").is_none_or(|it| it == "lease")
}

/// Returns the messages that are sent at the time of the sentence.
fn just_sent<'a>(claim: &'a Claim<'_>) -> impl Iterator<Item = &'a Message> {
    claim.run.sent(claim.now, claim.now)
}

/// Returns true if the node in the last hole but one begins to suspect the node in the last hole.
fn suspects(claim: &Claim<'_>) -> bool {
    let [.., by, of] = claim.holes else { return false };
    claim.happens(Suspected, by, &format!("suspects {of}"))
}
