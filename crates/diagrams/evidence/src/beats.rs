//! Finds the key messages of the narration. Only a script logs its messages, so steady traffic has
//! none.
//!
//! The timeline draws the messages between a holder and the storage. With Raft, a majority takes
//! the place of the storage, and the messages of one follower stand for that majority.

use super::params::Params;
use super::target::EvidenceTarget;
use super::values::value;
use consistency::analysis::evidence::{Evidence, Ledger};
use figure::names::node::marked;
use figure::{Cue, CueKind, Narration};
use i18n::tr;
use machine::Time;
use protocols::store::client::Op;
use store_kit::cluster::{ClientOperation, ClusterReport, LoggedMessage, Purpose};

/// Shows the request that reaches the storage at each of `arrivals`, during the cue in which it
/// leaves its holder.
pub fn show_requests(
    params: &Params,
    report: &ClusterReport<'_>,
    arrivals: &[Time],
    cues: &mut [Cue],
) {
    for &at in arrivals {
        let mut earlier = report.record.messages.sent_during(Time::ZERO, at).iter();
        let has_arrived =
            |it: &&LoggedMessage| (it.to, it.arrival()) == (params.storage(), Some(at));
        let Some(request) = earlier.rfind(has_arrived) else { continue };
        let begun = cues.iter_mut().filter(|cue| !cue.is_optional && cue.at <= request.sent);
        let Some(cue) = begun.max_by_key(|cue| cue.at) else { continue };
        let is_buffered = params.buffer > Time::ZERO && matches!(request.purpose, Purpose::Copy(_));
        let resumes = cue.kind == CueKind::Resume && cue.actors == [report.actor(request.from)];
        if is_buffered && resumes && cue.at == request.sent {
            cue.text = tr!(
                "{holder} resumes, and sends its prepared write.",
                holder = marked(request.from)
            );
        }
        *cue = cue.clone().showing(request.key_message());
    }
}

/// Returns the cues in which Raft's leaders collect their votes, and replicate the scripted writes.
pub fn raft_cues(
    report: &ClusterReport<'_>,
    ledger: &Ledger,
    requests: &[&ClientOperation],
) -> Vec<Cue> {
    let mut cues: Vec<Cue> =
        ledger.evidence.iter().filter_map(|it| candidacy(report, it)).collect();
    // A leader can have several leases after one election.
    cues.dedup();
    cues.extend(requests.iter().filter_map(|it| replication(report, it)));
    cues
}

/// Removes the cues of [`raft_cues`], one kind at a time, while the playback is too long for all
/// cues. It would otherwise leave out the latest ones, which report the results of the requests.
pub fn make_room_for_results(cues: &mut Vec<Cue>, end: Time) {
    for kind in [CueKind::Write, CueKind::Candidacy] {
        let played = Narration::new(cues.clone(), end).cues;
        if cues.iter().any(|cue| played.iter().all(|it| it.at != cue.at)) {
            cues.retain(|cue| cue.kind != kind);
        }
    }
}

/// Returns the cue for the request and the last vote that preceded a leader's evidence.
fn candidacy(report: &ClusterReport<'_>, evidence: &Evidence) -> Option<Cue> {
    let log = &report.record.messages;
    let vote = log.sent_during(Time::ZERO, evidence.granted_at).iter().rfind(|it| {
        (it.to, it.purpose, it.loss) == (evidence.holder, Purpose::Vote(true), None)
            && it.ended.is_some_and(|at| at <= evidence.granted_at)
    })?;
    let text = tr!("{holder} asks the other replicas for votes.", holder = marked(vote.to));
    Some(round_trip(report, CueKind::Candidacy, text, [log.cause_of(vote)?, vote]))
}

/// Returns the cue for the first copy of a write that a follower acknowledged.
fn replication(report: &ClusterReport<'_>, write: &ClientOperation) -> Option<Cue> {
    let (log, Op::Write(_, written)) = (&report.record.messages, write.op) else { return None };
    let later = log.sent_during(write.invoked, report.now).iter();
    let acks = later.filter(|it| it.purpose == Purpose::Ack && it.loss.is_none());
    let mut trips = acks.filter_map(|ack| Some([log.cause_of(ack)?, ack]));
    let trip @ [copy, _] = trips.find(|[copy, _]| copy.purpose == Purpose::Copy(written))?;
    let (holder, value) = (marked(copy.from), value(write));
    let text = tr!("{holder} sends {value} to the other replicas.");
    Some(round_trip(report, CueKind::Write, text, trip).optional())
}

/// Returns the cue for a leader's message and the reply to it.
fn round_trip(
    report: &ClusterReport<'_>,
    kind: CueKind,
    text: String,
    messages @ [request, _]: [&LoggedMessage; 2],
) -> Cue {
    Cue::new(kind, request.sent, text)
        .about([report.actor(request.from), EvidenceTarget::Majority.into()])
        .showing(messages.into_iter().filter_map(LoggedMessage::key_message))
}
