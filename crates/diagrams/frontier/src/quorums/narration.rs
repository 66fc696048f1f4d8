//! The sentences that narrate the story and its faults. They name each replica by its city.

use super::story::{self, START, Sizes, Story, is_write};
use crate::diagram::Frontier;
use figure::{Cue, CueKind};
use i18n::tr;
use machine::Time;
use protocols::store::client::{Op, Outcome};
use scene::number::duration;
use sim::LossReason;
use store_kit::cluster::{ClientOperation, ClusterAt, EventKind, LoggedMessage, Narrator, text};

/// Returns the cues. Playback skips the initial write.
pub fn narrate(at: ClusterAt<'_, Frontier>) -> Vec<Cue> {
    let (report, story) = (&at.report, Story::of(&at.report));
    let narrator = Narrator::new(at.run, report);
    let mut cues = narrator.faults();
    cues.retain(|cue| !matches!(cue.kind, CueKind::Crash | CueKind::Restart));
    cues.extend(crashes(at));
    let requests = [story.write, story.read];
    let is_added = |it: &&ClientOperation| !it.is_initial && !requests.contains(&Some(it));
    cues.extend(report.operations().iter().filter(is_added).flat_map(|it| narrator.request(it)));
    let text = tr!("Five replicas store the value 1.");
    cues.push(Cue::new(CueKind::Introduction, Time::ZERO, text));
    for request in requests.into_iter().flatten() {
        cues.push(opening(at, request));
        cues.extend(setbacks(at, request));
        cues.extend(ending(at, request));
    }
    cues
}

fn crashes(at: ClusterAt<'_, Frontier>) -> impl Iterator<Item = Cue> {
    at.report.record.events.iter().filter(|it| it.node.0 < story::REPLICAS).filter_map(
        move |event| {
            let city = at.params.texts.sites().region_name_of(event.node);
            let cue =
                |kind, text| Cue::new(kind, event.at, text).about([at.report.actor(event.node)]);
            let cue = match event.kind {
                EventKind::Crashed => cue(CueKind::Crash, tr!("The replica in {city} crashes.")),
                EventKind::Restarted(_) => {
                    cue(CueKind::Restart, tr!("The replica in {city} restarts."))
                }
                _ => return None,
            };
            // Random crashes can be too many for one playback.
            let is_own = figure::run::Run::inputs(at.run).iter().any(|it| it.at == event.at);
            Some(if is_own { cue } else { cue.optional() })
        },
    )
}

/// Returns the messages of a request that were sent from `from` until just before `to`.
fn messages<'a>(
    at: ClusterAt<'a, Frontier>,
    request: &ClientOperation,
    (from, to): (Time, Time),
) -> impl Iterator<Item = &'a LoggedMessage> + Clone {
    let sent = at.report.record.messages.sent_during(from, to).iter();
    sent.filter(move |it| it.operation == Some(request.id) && it.sent < to)
}

/// Returns the period of each attempt of a request.
fn attempts(at: ClusterAt<'_, Frontier>, request: &ClientOperation) -> Vec<(Time, Time)> {
    let sent = messages(at, request, (request.invoked, Time::MAX));
    let starts = sent.filter(|it| it.from == request.id.client).map(|it| it.sent);
    let end = request.ended.unwrap_or(at.report.now);
    starts.clone().zip(starts.skip(1).chain([end])).collect()
}

/// Returns a cue that follows the messages of one attempt.
fn showing(
    cue: Cue,
    at: ClusterAt<'_, Frontier>,
    request: &ClientOperation,
    period: (Time, Time),
) -> Cue {
    let keys = messages(at, request, period).filter_map(LoggedMessage::key_message);
    cue.about([at.report.actor(request.id.client)]).showing(keys.filter(|it| it.ended <= period.1))
}

fn opening(at: ClusterAt<'_, Frontier>, request: &ClientOperation) -> Cue {
    let sizes = Sizes::of(&at.params.values);
    let mut cue = if let Op::Write(_, value) = request.op {
        let text = tr!(
            "A user in Seattle writes {value}, and waits until {count} replica has stored it."
                | "A user in Seattle writes {value}, and waits until {count} replicas have stored it."
                    % usize::from(sizes.write),
            value = text::value(value)
        );
        Cue::new(CueKind::Write, request.invoked, text).named(tr!("request" => "write"))
    } else {
        let text = tr!(
            "At once, a user in Frankfurt reads, and waits until {count} replica has answered."
                | "At once, a user in Frankfurt reads, and waits until {count} replicas have answered."
                    % usize::from(sizes.read)
        );
        Cue::new(CueKind::Read, request.invoked, text).named(tr!("request" => "read"))
    };
    cue.starts_episode = request.invoked == START;
    let first = attempts(at, request).first().copied().unwrap_or_default();
    showing(cue, at, request, first)
}

/// Returns cues for the first lost message of each attempt that fails, and for the next attempt.
fn setbacks(at: ClusterAt<'_, Frontier>, request: &ClientOperation) -> Vec<Cue> {
    let (sites, mut cues) = (at.params.texts.sites(), Vec::new());
    for (index, pair) in attempts(at, request).windows(2).enumerate() {
        let lost = messages(at, request, pair[0]).filter(|it| it.loss.is_some());
        let loss = lost.min_by_key(|it| it.due).map(|lost| {
            let [from, to] = [lost.from, lost.to].map(|node| sites.region_name_of(node));
            let text = match lost.loss {
                Some(LossReason::Down) => {
                    tr!("The message finds {to} down. The user keeps waiting.")
                }
                _ if from == to => tr!("A message within {to} is lost. The user keeps waiting."),
                _ => tr!("The message from {from} to {to} is lost. The user keeps waiting."),
            };
            Cue::new(CueKind::PacketLost, lost.due, text).about([at.report.actor(lost.to)])
        });
        let text = tr!("The user sends the request again.");
        let retry =
            showing(Cue::new(CueKind::ClientsRetrying, pair[1].0, text), at, request, pair[1]);
        let both = loss.into_iter().chain([retry]);
        cues.extend(both.map(|cue| if index == 0 { cue } else { cue.optional() }));
    }
    cues
}

fn ending(at: ClusterAt<'_, Frontier>, request: &ClientOperation) -> Option<Cue> {
    let ended = request.ended?;
    let time = duration(story::waited(request, ended).as_us());
    let (kind, text) = match request.outcome? {
        Outcome::Written => (CueKind::WriteResult, tr!("The write is confirmed after {time}.")),
        Outcome::Read(value, _) if request.stale.is_some() => (
            CueKind::StaleRead,
            tr!(
                "After {time}, the read returns {value}, which is stale.",
                value = text::value(value)
            ),
        ),
        Outcome::Read(value, _) => (
            CueKind::ReadResult,
            tr!("After {time}, the read returns {value}.", value = text::value(value)),
        ),
        Outcome::Refused | Outcome::Unknown => {
            (CueKind::RequestTimedOut, tr!("The user gives up after {time}."))
        }
    };
    let cue = Cue::new(kind, ended, text).about([at.report.actor(request.id.client)]);
    let is_last = !is_write(request) || !request.answered_by(ended);
    Some(if is_last { cue.outcome() } else { cue })
}
