//! The sentences that narrate the run of the user's design: its [story](Story) and its faults.

use super::diagram::Frontier;
use super::store::StoreKind;
use super::story::Story;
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

/// Returns the cues. Playback skips the steady traffic before the first fault or the story.
pub fn narrate(at: ClusterAt<'_, Frontier>, story: Option<&Story>) -> Vec<Cue> {
    let (sites, report) = (at.params.texts.sites(), &at.report);
    let narrator = Narrator::new(at.run, report);
    let mut cues = narrator.faults();
    if !cues.is_empty() || !at.run.inputs().is_empty() {
        // Other requests do not interrupt the story, unless the reader starts one.
        let interrupts = |cue: &Cue, story: &Story| match cue.kind {
            CueKind::Read | CueKind::Write => cue.at == story.request.invoked,
            _ => (story.request.invoked..=story.ended).contains(&cue.at),
        };
        let requests = narrator.requests().into_iter();
        cues.extend(requests.filter(|cue| story.is_none_or(|it| !interrupts(cue, it))));
    }
    if let Some(story) = story {
        cues.extend(journey(at, story));
        cues.push(result(at, story));
    }
    if let Some(first) = cues.iter_mut().min_by_key(|cue| cue.at) {
        first.starts_story = true;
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

/// Returns the sentence with which a story starts.
pub fn opening(sites: &Sites, story: &Story) -> String {
    let region = sites.region_name_of(story.request.id.client);
    match (story.is_write(), story.has_failed(story.ended)) {
        (false, false) => tr!("The slowest read so far starts in {region}."),
        (true, false) => tr!("The slowest write so far starts in {region}."),
        (false, true) => tr!("A user in {region} starts a read."),
        (true, true) => tr!("A user in {region} starts a write."),
    }
}

/// Returns the sentence with which a story ends.
pub fn ending(story: &Story) -> String {
    let time = duration(story.waited(story.ended).as_us());
    match story.request.outcome {
        Some(Outcome::Read(..)) => tr!("This read took {time}."),
        Some(Outcome::Written) => tr!("This write took {time}."),
        Some(Outcome::Refused) => tr!("The request is refused.").to_owned(),
        _ => tr!("The request times out.").to_owned(),
    }
}

/// Returns a cue for each leg of a story, and for each message that it loses.
fn journey(at: ClusterAt<'_, Frontier>, story: &Story) -> Vec<Cue> {
    let (sites, report, client) = (at.params.texts.sites(), &at.report, story.request.id.client);
    let (kind, name) = match story.is_write() {
        true => (CueKind::SlowestWrite, tr!("slowest write")),
        false => (CueKind::SlowestRead, tr!("slowest read")),
    };
    let first = Cue::new(kind, story.request.invoked, opening(sites, story));
    let (mut cues, mut cue) = (Vec::new(), first.named(name).about([report.actor(client)]));
    for leg in story.messages.chunk_by(|a, b| (a.from, a.sent) == (b.from, b.sent)) {
        let text = describe_leg(at, story, leg);
        if leg[0].sent > cue.at && text != cue.text {
            let next = Cue::new(CueKind::ReadMessage, leg[0].sent, text);
            cues.push(std::mem::replace(&mut cue, next));
        }
        let actors = leg.iter().flat_map(|it| [it.from, it.to]).map(|it| report.actor(it));
        cue = cue.about(actors).showing(leg.iter().filter_map(LoggedMessage::key_message));
    }
    cues.push(cue.until(story.ended));
    for lost in &story.messages {
        let (Some(reason), Some(ended)) = (lost.loss, lost.ended) else { continue };
        let to = sites.region_name_of(lost.to);
        let text = match reason {
            LossReason::Down => tr!("The message finds {to} down. The user keeps waiting."),
            _ => tr!("The message to {to} is lost. The user keeps waiting."),
        };
        let cue = Cue::new(CueKind::PacketLost, ended, text).until(story.ended);
        cues.push(cue.about([lost.to, client].map(|it| report.actor(it))));
    }
    cues
}

/// Describes the messages that one replica sends together.
fn describe_leg(at: ClusterAt<'_, Frontier>, story: &Story, leg: &[LoggedMessage]) -> String {
    let (sites, first, client) = (at.params.texts.sites(), &leg[0], story.request.id.client);
    let [from, to] = [first.from, first.to].map(|node| sites.region_name_of(node));
    let is_for_leader = at.report.leader_before(first.sent) == Some(first.to);
    let checks_leader = at.params.values.store == StoreKind::Log && !story.is_write();
    match first.purpose {
        _ if first.from == client => tr!("The user sends the request again.").to_owned(),
        _ if leg.iter().any(|it| it.to == client) => tr!("The replica in {from} answers the user."),
        Purpose::Response(_) => tr!("The answer travels from {from} back to {to}."),
        _ if story.is_reply(first) => tr!("{to} waits for enough replies."),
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

/// Returns the cue for the outcome of a story.
fn result(at: ClusterAt<'_, Frontier>, story: &Story) -> Cue {
    let (settings, request) = (&at.params.values, &story.request);
    let cue = |kind, text: String| {
        Cue::new(kind, story.ended, text).about([at.report.actor(request.id.client)]).outcome()
    };
    if story.has_failed(story.ended) {
        return cue(CueKind::RequestFailed, ending(story)).because(at.report.cause(request));
    }
    let mean = match settings.axes().contains(&story.axis()) {
        true => tr!("The diamond shows a separate run."
            | "The diamond averages {count} runs." % settings.runs),
        false => String::new(),
    };
    let kind = if story.is_write() { CueKind::WriteResult } else { CueKind::ReadResult };
    cue(kind, sentences(&ending(story), &mean)).named(tr!("message" => "answer"))
}
