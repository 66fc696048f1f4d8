//! Narrates the *phases* of a scripted request, such as its copies and their confirmations. Each
//! phase begins when the first of its messages is sent.

use super::gathering::{Gathering, is_write};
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
    messages.extend(gathering.replies.iter().filter_map(|it| it.message));
    machine::sort_by_key(&mut messages, |it| it.id);
    messages.dedup();
    // A write's search for the latest version is routine, except for the losses that delay it.
    let is_after_search =
        |it: &&&LoggedMessage| matches!(it.purpose, Purpose::Copy(_) | Purpose::Response(_));
    if is_write(request)
        && let Some(next) = gathering.messages.iter().find(is_after_search)
    {
        let is_delayed =
            gathering.messages.iter().any(|it| is_retry(request, it) && it.sent <= next.sent);
        messages.retain(|it| {
            !matches!(it.purpose, Purpose::Query | Purpose::Found(_))
                || (is_delayed && it.loss.is_some())
        });
    }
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
pub fn narrate<'a>(report: &ClusterReport<'a>, gathering: &Gathering<'a>, cues: &mut Vec<Cue>) {
    let (request, mut messages) = (gathering.request, key_messages(report, gathering));
    for message in &messages {
        let is_free = cues.iter().all(|cue| cue.at != message.sent);
        if let Some(text) = sentence(report, request, message, &gathering.messages)
            && is_free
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

/// Returns the sentence of the phase to which one of a request's messages belongs.
fn sentence(
    report: &ClusterReport<'_>,
    request: &ClientOperation,
    message: &LoggedMessage,
    all: &[&LoggedMessage],
) -> Option<String> {
    let name = report.name(message.from);
    let together = all.iter().filter(|it| (it.from, it.sent) == (message.from, message.sent));
    let receivers: NodeSet = together.map(|it| it.to).collect();
    Some(match (message.purpose, is_write(request)) {
        _ if is_retry(request, message) => tr!("{name} has no answer yet, and retries."),
        (Purpose::Query | Purpose::Found(_), true) => {
            tr!("The write must first find the latest version.").to_owned()
        }
        (Purpose::Copy(value), true)
            if all.iter().any(|it| it.purpose == message.purpose && it.sent < message.sent) =>
        {
            tr!("After a retry, {name} sends {value} again.", value = text::value(value))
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
