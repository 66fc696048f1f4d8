//! The sentences that narrate the run of the user's design: its [followed request](FollowedRequest)
//! and its faults.

use super::diagram::Frontier;
use super::followed_request::FollowedRequest;
use super::store::StoreKind;
use diagram_kit::parts::text::series;
use figure::run::Run as _;
use figure::{Cue, CueKind, sentences};
use i18n::tr;
use machine::{NodeId, Time};
use protocols::store::client::Outcome;
use scene::number::duration;
use sim::LossReason;
use store_kit::cluster::{ClusterAt, LoggedMessage, Narrator, Purpose};
use store_kit::geography::Sites;

/// The largest number of receivers that a sentence names.
const NAMED_MAX: usize = 3;

/// Returns the cues. Playback skips the steady traffic before the first fault or the followed
/// request.
pub fn narrate(
    at: ClusterAt<'_, Frontier>,
    followed_request: Option<&FollowedRequest>,
) -> Vec<Cue> {
    let (sites, report) = (at.params.texts.sites(), &at.report);
    let narrator = Narrator::new(at.run, report);
    let mut cues = narrator.faults();
    if !cues.is_empty() || !at.run.inputs().is_empty() {
        // Other requests do not interrupt the followed request, unless the reader starts one.
        let interrupts = |cue: &Cue, followed_request: &FollowedRequest| match cue.kind {
            CueKind::Read | CueKind::Write => cue.at == followed_request.request.invoked,
            _ => (followed_request.request.invoked..=followed_request.ended).contains(&cue.at),
        };
        let requests = narrator.requests().into_iter();
        cues.extend(requests.filter(|cue| followed_request.is_none_or(|it| !interrupts(cue, it))));
    }
    if let Some(followed_request) = followed_request {
        cues.extend(journey(at, followed_request));
        cues.push(result(at, followed_request));
    }
    if let Some(first) = cues.iter_mut().min_by_key(|cue| cue.at) {
        first.starts_episode = true;
    }
    let first_request = report.operations().first().map_or(Time::ZERO, |it| it.invoked);
    cues.extend(narrator.elections().into_iter().filter(|cue| cue.at > first_request));
    let (replicas, users) = (sites.servers.len(), sites.clients.len());
    let text = sentences(
        &tr!("Your design has one replica." | "Your design has {count} replicas." % replicas),
        &tr!("It serves users in one region." | "It serves users in {count} regions." % users),
    );
    let actors = (0..replicas + users).map(|node| report.actor(NodeId(node as u8)));
    cues.push(Cue::new(CueKind::Introduction, Time::ZERO, text).about(actors));
    cues
}

/// Returns the sentence with which a followed request starts.
pub fn opening(sites: &Sites, followed_request: &FollowedRequest) -> String {
    let region = sites.region_name_of(followed_request.request.id.client);
    match (followed_request.is_write(), followed_request.has_failed(followed_request.ended)) {
        (false, false) => tr!("The slowest read so far starts in {region}."),
        (true, false) => tr!("The slowest write so far starts in {region}."),
        (false, true) => tr!("A user in {region} starts a read."),
        (true, true) => tr!("A user in {region} starts a write."),
    }
}

/// Returns the sentence with which a followed request ends.
pub fn ending(followed_request: &FollowedRequest) -> String {
    let time = duration(followed_request.waited(followed_request.ended).as_us());
    match followed_request.request.outcome {
        Some(Outcome::Read(..)) => tr!("This read took {time}."),
        Some(Outcome::Written) => tr!("This write took {time}."),
        Some(Outcome::Refused) => tr!("The request is refused.").to_owned(),
        _ => tr!("The request times out.").to_owned(),
    }
}

/// Returns a cue for each leg of a followed request, and for each message that it loses.
fn journey(at: ClusterAt<'_, Frontier>, followed_request: &FollowedRequest) -> Vec<Cue> {
    let (sites, report, client) =
        (at.params.texts.sites(), &at.report, followed_request.request.id.client);
    let (kind, name) = match followed_request.is_write() {
        true => (CueKind::SlowestWrite, tr!("slowest write")),
        false => (CueKind::SlowestRead, tr!("slowest read")),
    };
    let first = Cue::new(kind, followed_request.request.invoked, opening(sites, followed_request));
    let (mut cues, mut cue) = (Vec::new(), first.named(name).about([report.actor(client)]));
    for leg in followed_request.messages.chunk_by(|a, b| (a.from, a.sent) == (b.from, b.sent)) {
        let text = describe_leg(at, followed_request, leg);
        if leg[0].sent > cue.at && text != cue.text {
            let next = Cue::new(CueKind::ReadMessage, leg[0].sent, text);
            cues.push(std::mem::replace(&mut cue, next));
        }
        let actors = leg.iter().flat_map(|it| [it.from, it.to]).map(|it| report.actor(it));
        cue = cue.about(actors).showing(leg.iter().filter_map(LoggedMessage::key_message));
    }
    cues.push(cue.until(followed_request.ended));
    for lost in &followed_request.messages {
        let (Some(reason), Some(ended)) = (lost.loss, lost.ended) else { continue };
        let to = sites.region_name_of(lost.to);
        let text = match reason {
            LossReason::Down => tr!("The message finds {to} down. The user keeps waiting."),
            LossReason::Random
            | LossReason::Cut
            | LossReason::Dropped
            | LossReason::Full
            | LossReason::Queue => tr!("The message to {to} is lost. The user keeps waiting."),
        };
        let cue = Cue::new(CueKind::PacketLost, ended, text).until(followed_request.ended);
        cues.push(cue.about([lost.to, client].map(|it| report.actor(it))));
    }
    cues
}

/// Describes the messages that one replica sends together.
fn describe_leg(
    at: ClusterAt<'_, Frontier>,
    followed_request: &FollowedRequest,
    leg: &[LoggedMessage],
) -> String {
    let (sites, first, client) =
        (at.params.texts.sites(), &leg[0], followed_request.request.id.client);
    let [from, to] = [first.from, first.to].map(|node| sites.region_name_of(node));
    let is_for_leader = at.report.leader_before(first.sent) == Some(first.to);
    let checks_leader = at.params.values.store == StoreKind::Log && !followed_request.is_write();
    match first.purpose {
        _ if first.from == client => tr!("The user sends the request again.").to_owned(),
        _ if leg.iter().any(|it| it.to == client) => tr!("The replica in {from} answers the user."),
        Purpose::Response(_) => tr!("The answer travels from {from} back to {to}."),
        _ if followed_request.is_reply(first) => tr!("{to} waits for enough replies."),
        Purpose::Query | Purpose::Write(_) if is_for_leader => {
            tr!("{from} forwards the request to the leader in {to}.")
        }
        Purpose::Confirmation | Purpose::Heartbeat if checks_leader => {
            tr!("{from} checks that it is still the leader.")
        }
        Purpose::Copy(_) => tr!("{from} sends a value for other replicas to store."),
        _ if leg.len() > NAMED_MAX => tr!("{from} contacts other replicas."),
        _ => {
            let others =
                series(leg.iter().map(|it| sites.region_name_of(it.to).to_owned()).collect());
            tr!("{from} contacts {others}.")
        }
    }
}

/// Returns the cue for the outcome of a followed request.
fn result(at: ClusterAt<'_, Frontier>, followed_request: &FollowedRequest) -> Cue {
    let (settings, request) = (&at.params.values, &followed_request.request);
    let cue = |kind, text: String| {
        Cue::new(kind, followed_request.ended, text)
            .about([at.report.actor(request.id.client)])
            .outcome()
    };
    if followed_request.has_failed(followed_request.ended) {
        return cue(CueKind::RequestFailed, ending(followed_request))
            .because(at.report.cause(request));
    }
    let mean = match settings.axes().contains(&followed_request.axis()) {
        true => tr!("The diamond shows a separate run."
            | "The diamond averages {count} runs." % settings.runs),
        false => String::new(),
    };
    let kind = if followed_request.is_write() { CueKind::WriteResult } else { CueKind::ReadResult };
    cue(kind, sentences(&ending(followed_request), &mean)).named(tr!("message" => "answer"))
}
