//! Narrates the demonstration of the main picture.
//!
//! Each period of the demonstration has one *cue*, which names a box of the map and the event in
//! its protocol's run. A *wave* is a group of messages that are sent at the same time.

use super::demonstration::Act;
use super::finding::Finding;
use super::focus::Settings;
use super::map::{Layer, MapNode};
use super::path::is_unneeded;
use super::preview::{ISOLATED, Preview};
use super::route::Route;
use super::summary::{summary, title};
use figure::sketch::{Ending, Message, Status};
use figure::{Cue, CueKind, KeyMessage, sentences};
use i18n::tr;
use layers_shared::target::LayersTarget;
use machine::Time;

/// The largest numbers of waves in one cue, and of messages in one wave, that a reader can follow.
const WAVES_MAX: usize = 8;
const WAVE_SIZE_MAX: usize = 4;

/// Returns a cue for each period of a route's demonstration.
pub fn route_cues(params: &Settings, route: &Route) -> Vec<Cue> {
    let (demonstration, mut cues, mut at) = (route.demonstration(params), Vec::new(), Time::ZERO);
    while let Some((act, node)) = demonstration.act_at(at).zip(demonstration.node_at(at)) {
        let (sketch, until) = (&act.preview.sketch, at + demonstration.period);
        let [first, next] = [at, until].map(|t| sketch.messages.partition_point(|it| it.sent < t));
        let messages = key_messages(&sketch.messages[first..next]);
        let event = store_event(&act.preview, &messages);
        let cue = match node.layer {
            Layer::Limit => {
                // Of the limits, only CAP is about the write's way to the reader.
                let event = event.filter(|_| node.id == "cap");
                limit_cue(params, node, event.or_else(|| equivocation(&act.preview, &messages)))
            }
            Layer::Pattern => pattern_cue(params, act, at, event),
            Layer::Implementation => {
                let name = node.label();
                let text = sentences(&tr!("One example is “{name}”."), &act.preview.ending);
                Cue::new(CueKind::Protocol, at, text).named(name)
            }
        };
        let key = |it: &&Message| KeyMessage {
            target: it.target.clone(),
            sent: it.sent,
            ended: it.ended,
        };
        let senders = messages.iter().map(|it| sketch.actors[it.from].target.clone());
        let cue = cue.about([LayersTarget::Node(node.id)]).about(senders);
        cues.push(cue.showing(messages.iter().map(key)).until(until));
        at = until;
    }
    if cues.is_empty() {
        let node = route.nodes[0];
        let cue = match node.layer {
            Layer::Limit => limit_cue(params, node, None),
            Layer::Pattern => Cue::new(CueKind::Pattern, at, introduction(node)),
            Layer::Implementation => Cue::new(CueKind::Protocol, at, introduction(node)),
        };
        cues.push(cue.about([LayersTarget::Node(node.id)]).until(route.end()));
    }
    cues
}

fn introduction(node: &MapNode) -> String {
    tr!("{title}. {summary}.", title = title(node), summary = summary(node))
}

/// Returns an even selection of the waves. A large wave keeps the messages to one receiver.
fn key_messages(messages: &[Message]) -> Vec<&Message> {
    let (waves, mut chosen) = (|| messages.chunk_by(|a, b| a.sent == b.sent), Vec::new());
    for wave in waves().step_by(waves().count().div_ceil(WAVES_MAX).max(1)) {
        let receiver = wave.iter().map(|it| it.to).max();
        let is_chosen = |it: &&Message| wave.len() <= WAVE_SIZE_MAX || Some(it.to) == receiver;
        chosen.extend(wave.iter().filter(is_chosen).take(WAVE_SIZE_MAX));
    }
    chosen
}

/// Describes the first of a store's messages that concerns the reader's replica.
fn store_event(preview: &Preview, messages: &[&Message]) -> Option<String> {
    preview.written?;
    let actors = &preview.sketch.actors;
    let message = messages.iter().find(|it| [it.from, it.to].contains(&ISOLATED))?;
    let node = &actors[ISOLATED].name;
    Some(match (message.ending, message.from) {
        (Ending::Lost(_), ISOLATED) => {
            tr!("{node} tries to become leader, but cannot reach a majority.")
        }
        (Ending::Lost(_), _) => tr!("The write cannot reach {node}."),
        (_, from) if actors[from].home.is_some() => tr!("A client reads from {node}."),
        _ => tr!("The write reaches {node}."),
    })
}

/// Names a Byzantine node that sends different values in the first wave.
fn equivocation(preview: &Preview, messages: &[&Message]) -> Option<String> {
    let first = messages.first()?;
    let sender = &preview.sketch.actors[first.from];
    let differs =
        |it: &&Message| (it.from, it.sent) == (first.from, first.sent) && it.value != first.value;
    (sender.look(first.sent)?.status == Status::Byzantine && messages.iter().any(differs))
        .then(|| tr!("{node} sends conflicting values.", node = sender.name))
}

fn limit_cue(params: &Settings, limit: &MapNode, event: Option<String>) -> Cue {
    let finding = Finding::of(params, limit);
    let kind = match finding {
        Finding::Applies(_) => CueKind::LimitApplies,
        Finding::Lifted(_) => CueKind::LimitLifted,
    };
    let text = event
        .map_or_else(|| finding.statement(limit), |it| sentences(&finding.premise(limit), &it));
    Cue::new(kind, Time::ZERO, text).stating(finding.fact(limit)).named(tr!("limit"))
}

fn pattern_cue(params: &Settings, act: &Act, at: Time, event: Option<String>) -> Cue {
    let [limit, pattern, _] = act.branch;
    let name = pattern.label();
    let choice = if is_unneeded(params, limit, pattern) {
        tr!("Nothing forces the pattern “{name}”.")
    } else if act.preview.sketch.start == Time::ZERO {
        tr!("One pattern is “{name}”.")
    } else {
        tr!("Another pattern is “{name}”. A new run begins.")
    };
    let detail = event.unwrap_or_else(|| tr!("{summary}.", summary = summary(pattern)));
    Cue::new(CueKind::Pattern, at, sentences(&choice, &detail))
}
