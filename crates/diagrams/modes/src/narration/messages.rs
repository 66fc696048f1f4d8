//! Chooses the key messages of the cues: one heartbeat at a time, and the main hops of a request.

use figure::{Cue, CueKind, KeyMessage};
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use protocols::store::modes::Mode;
use sim::LossReason;
use store_kit::cluster::{ClientOperation, ClusterReport, LoggedMessage, Purpose};

/// Returns the first heartbeat that travels within a period and that `is_key` accepts.
fn heartbeat(
    report: &ClusterReport<'_>,
    (from, to): (Time, Time),
    is_key: &dyn Fn(&LoggedMessage) -> bool,
) -> Option<KeyMessage> {
    let sent = report.record.messages.sent_during(from, to).iter();
    let heartbeats = sent.filter(|it| it.purpose == Purpose::Heartbeat && is_key(it));
    heartbeats.filter_map(LoggedMessage::key_message).find(|it| it.ended <= to)
}

/// Returns a heartbeat that reaches the first replica to degrade, from a peer that it will miss.
pub fn first_heartbeat(report: &ClusterReport<'_>, period: (Time, Time)) -> Option<KeyMessage> {
    let (server, heard) =
        report.mode_changes().next().map_or((NodeId(0), NodeSet::default()), |it| (it.1, it.3));
    heartbeat(report, period, &|it| {
        it.to == server && !heard.contains(it.from) && it.loss.is_none()
    })
}

/// Returns the first heartbeat that a partition keeps from a minority.
pub fn blocked_heartbeat(report: &ClusterReport<'_>, period: (Time, Time)) -> Option<KeyMessage> {
    heartbeat(report, period, &|it| {
        it.loss == Some(LossReason::Cut)
            && 2 * report.side_of(it.to, it.sent).len() <= report.servers()
    })
}

/// Makes a heal show the heartbeat that ends degraded mode. The copies of the missed writes belong
/// to the recovery in `changes` that follows by the time `until`.
pub fn heal(report: &ClusterReport<'_>, mut cue: Cue, until: Time, changes: &mut [Cue]) -> Cue {
    let period = cue.at..=until;
    let is_effect = |it: &&mut Cue| it.kind == CueKind::Recovery && period.contains(&it.at);
    let Some(recovery) = changes.iter_mut().find(is_effect) else { return cue };
    *recovery = recovery.clone().showing(std::mem::take(&mut cue.key_messages));
    let change = report.mode_changes().find(|it| it.2 == Mode::Recovery && period.contains(&it.0));
    let decisive = change.and_then(|(at, server, ..)| {
        heartbeat(report, (cue.at, at), &|it| {
            (it.to, it.ended, it.loss) == (server, Some(at), None)
        })
    });
    Cue { text: tr!("The partition heals.").to_owned(), ..cue }.showing(decisive)
}

/// Returns the key messages of a request. A successful request does without its acknowledgements
/// and its blocked messages, because the episode is about the modes. A stale read keeps them.
pub fn of_request(report: &ClusterReport<'_>, request: &ClientOperation) -> Vec<KeyMessage> {
    let is_brief = request.answered_by(report.now) && !request.is_old_read();
    let is_detail = |it: &LoggedMessage| match it.loss {
        None => matches!(it.purpose, Purpose::Ack),
        Some(reason) => reason == LossReason::Cut,
    };
    let messages = report.request_messages(request).into_iter();
    messages
        .filter(|it| !(is_brief && is_detail(it)))
        .filter_map(LoggedMessage::key_message)
        .collect()
}
