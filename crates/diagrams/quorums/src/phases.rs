//! Narrates the *phases* of a scripted request, such as its copies and their confirmations. Each
//! phase begins when the first of its messages is sent.

use super::gathering::{Gathering, is_write};
use super::params::Settings;
use super::replies;
use figure::{Cue, CueKind};
use i18n::tr;
use machine::NodeSet;
use protocols::store::client::Outcome;
use store_kit::cluster::{ClientOperation, ClusterReport, LoggedMessage, Purpose, text};

/// Returns the messages that the reader should follow, in the order of sending.
fn key_messages<'a>(
    report: &ClusterReport<'a>,
    gathering: &Gathering<'a>,
) -> Vec<&'a LoggedMessage> {
    let request = gathering.request;
    let mut messages = report.request_messages(request);
    messages.extend(gathering.replies.iter().filter_map(|it| gathering.message_of(it)));
    machine::sort_by_key(&mut messages, |it| it.id);
    messages.dedup();
    // The first retry explains why the request goes on after a loss.
    let retry = gathering.messages.iter().find(|it| is_retry(request, it));
    if let Some(retry) = retry
        && let Err(index) = messages.binary_search_by_key(&retry.id, |it| it.id)
    {
        messages.insert(index, retry);
    }
    messages
}

/// Adds the phases of a request to its `cues`, and gives each cue its key messages.
pub fn narrate<'a>(
    settings: &Settings,
    report: &ClusterReport<'a>,
    gathering: &Gathering<'a>,
    cues: &mut Vec<Cue>,
) {
    let (request, mut messages) = (gathering.request, key_messages(report, gathering));
    for message in &messages {
        let is_free = cues.iter().all(|cue| cue.at != message.sent);
        let previous = cues.iter().filter(|cue| cue.at < message.sent).max_by_key(|cue| cue.at);
        let is_announced = is_retry(request, message)
            && previous.is_some_and(|cue| cue.kind == CueKind::ClientsRetrying)
            && queried_after(message, &gathering.messages).is_empty();
        if let Some(text) = sentence(settings, report, request, message, &gathering.messages)
            && is_free
            && !is_announced
            && cues.iter().rev().take(2).all(|cue| cue.text != text)
        {
            cues.push(Cue::new(CueKind::Gathering, message.sent, text));
        }
    }
    machine::sort_by_key(cues, |cue| cue.at);
    let mut later = Vec::new();
    while let Some(cue) = cues.pop() {
        let own = messages.split_off(messages.partition_point(|it| it.sent < cue.at));
        let actors: NodeSet =
            own.iter().flat_map(|it| [it.from, it.to]).chain([report.receiver(request)]).collect();
        let cue = cue
            .about(actors.iter().map(|it| report.actor(it)))
            .until(request.ended.unwrap_or(request.invoked));
        later.push(cue.showing(own.into_iter().filter_map(LoggedMessage::key_message)));
    }
    cues.extend(later.into_iter().rev());
}

fn is_retry(request: &ClientOperation, message: &LoggedMessage) -> bool {
    message.from == request.id.client && message.sent > request.invoked
}

/// Returns the replicas that the coordinator queries when a client's message arrives.
fn queried_after(message: &LoggedMessage, all: &[&LoggedMessage]) -> NodeSet {
    let effects = all.iter().filter(|it| it.cause == Some(message.id));
    effects.filter(|it| it.purpose == Purpose::Query).map(|it| it.to).collect()
}

/// Returns the sentence of the phase to which one of a request's messages belongs.
fn sentence(
    settings: &Settings,
    report: &ClusterReport<'_>,
    request: &ClientOperation,
    message: &LoggedMessage,
    all: &[&LoggedMessage],
) -> Option<String> {
    let name = report.name(message.from);
    // With a write quorum of one, the answer to the client leaves together with the copies.
    let phase = |it: &LoggedMessage| (it.from, it.sent, it.purpose);
    let together = all.iter().filter(|it| phase(it) == phase(message));
    let receivers: NodeSet = together.map(|it| it.to).collect();
    let queried = queried_after(message, all);
    Some(match (message.purpose, is_write(request)) {
        _ if is_retry(request, message) && !queried.is_empty() => tr!(
            "{name} retries, and {replica} asks {names}.",
            replica = report.name(message.to),
            names = report.group(queried)
        ),
        _ if is_retry(request, message) => tr!("{name} has no answer yet, and retries."),
        (Purpose::Query, true) => tr!("{name} first looks up the latest version number."),
        (Purpose::Copy(value), true)
            if all.iter().any(|it| it.purpose == message.purpose && it.sent < message.sent) =>
        {
            tr!("After a retry, {name} sends {value} again.", value = text::value(value))
        }
        (Purpose::Copy(value), true)
            if !settings.single_writer && all.iter().all(|it| it.purpose != Purpose::Query) =>
        {
            tr!(
                "{name} checks only its own version, and sends {value} to {names}.",
                value = text::value(value),
                names = report.group(receivers)
            )
        }
        (Purpose::Copy(value), true) => tr!(
            "{name} stores {value}, and sends it to {names}.",
            value = text::value(value),
            names = report.group(receivers)
        ),
        (Purpose::Copy(value), false) => {
            tr!("{name} writes {value} back before it answers.", value = text::value(value))
        }
        _ if message.loss.is_some() => return None,
        (Purpose::Ack, true) => {
            tr!("Each confirmation adds a replica to the write quorum.").to_owned()
        }
        (Purpose::Found(_), false) => {
            tr!("Each reply adds a replica to the read quorum.").to_owned()
        }
        // A read has a recorded quorum only if it has chosen the newest reply.
        (Purpose::Response(Outcome::Read(..)), _) if replies::quorum(report, request).is_some() => {
            tr!("{name} returns the newest value in its quorum.")
        }
        _ => return None,
    })
}
