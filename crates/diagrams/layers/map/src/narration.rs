//! Narrates the demonstration of the main picture.
//!
//! Each period of the demonstration has one *cue*, which names a box of the map and the event in
//! its protocol's run. A *wave* is a group of messages that are sent at the same time.

use super::demonstration::{Act, Demonstration};
use super::finding::Finding;
use super::focus::Settings;
use super::map::{Layer, MapNode};
use super::path::is_unneeded;
use super::preview::{ISOLATED, Preview};
use super::route::Route;
use super::summary::{summary, title};
use diagram_kit::parts::text::series;
use figure::sketch::{Message, Status};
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
        let messages = key_messages(&act.preview, &sketch.messages[first..next]);
        let cue = match node.layer {
            Layer::Limit => limit_cue(params, node),
            Layer::Pattern => pattern_cue(params, act, at, cues.len() == 1),
            Layer::Implementation if at == sketch.start => {
                let (name, run) = (node.label(), &act.preview);
                let event = store_event(run, &messages).or_else(|| equivocation(run, &messages));
                let role = tr!("{name} implements this pattern.");
                Cue::new(CueKind::Protocol, at, sentences(&role, &event.unwrap_or_default()))
                    .named(name)
            }
            Layer::Implementation => Cue::new(CueKind::Protocol, at, &act.preview.ending),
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
    if cues.is_empty() && route.end() > Time::ZERO && !demonstration.followed.is_empty() {
        cues.extend(layer_cues(params, demonstration));
    } else if cues.is_empty() {
        let node = route.nodes[0];
        let cue = match node.layer {
            Layer::Limit => limit_cue(params, node),
            Layer::Pattern => Cue::new(CueKind::Pattern, at, introduction(node)),
            Layer::Implementation => Cue::new(CueKind::Protocol, at, introduction(node)),
        };
        cues.push(cue.about([LayersTarget::Node(node.id)]).until(route.end()));
    }
    cues
}

/// Returns a cue for each layer of a demonstration that has no run.
fn layer_cues(params: &Settings, demonstration: &Demonstration) -> [Cue; 3] {
    [0, 1, 2].map(|layer| {
        let mut nodes: Vec<_> = demonstration.followed.iter().map(|it| it[layer]).collect();
        nodes.dedup_by_key(|node| node.id);
        let names = series(nodes.iter().map(|it| tr!("“{name}”", name = it.label())).collect());
        let at = demonstration.period * layer as u64;
        let cue = match nodes[0].layer {
            Layer::Limit => limit_cue(params, demonstration.branches[0][0]),
            Layer::Pattern => {
                let text = tr!("You can respond with the design pattern {names}."
                    | "You can respond with the design patterns {names}." % nodes.len());
                Cue::new(CueKind::Pattern, at, text).named(tr!("patterns"))
            }
            Layer::Implementation => {
                let text = tr!("Each pattern has protocols that implement it, such as {names}.");
                Cue::new(CueKind::Protocol, at, text).named(tr!("protocols"))
            }
        };
        let actors = nodes.iter().map(|node| LayersTarget::Node(node.id));
        cue.about(actors).until(at + demonstration.period)
    })
}

fn introduction(node: &MapNode) -> String {
    tr!("{title}. {summary}.", title = title(node), summary = summary(node))
}

/// Returns an even selection of the waves. A large wave keeps the messages to one receiver. Of a
/// store's messages, only the requests and those that concern the reader's replica matter.
fn key_messages<'a>(preview: &Preview, messages: &'a [Message]) -> Vec<&'a Message> {
    if preview.is_store {
        let is_client = |actor: usize| preview.sketch.actors[actor].home.is_some();
        let is_answer = |it: &Message| it.from == ISOLATED && is_client(it.to);
        let matters = |it: &&Message| is_client(it.from) || it.to == ISOLATED || is_answer(it);
        return messages.iter().filter(matters).take(WAVES_MAX).collect();
    }
    let (waves, mut chosen) = (|| messages.chunk_by(|a, b| a.sent == b.sent), Vec::new());
    for wave in waves().step_by(waves().count().div_ceil(WAVES_MAX).max(1)) {
        let receiver = wave.iter().map(|it| it.to).max();
        let is_chosen = |it: &&Message| wave.len() <= WAVE_SIZE_MAX || Some(it.to) == receiver;
        chosen.extend(wave.iter().filter(is_chosen).take(WAVE_SIZE_MAX));
    }
    chosen
}

/// Says whether a store's write reaches the reader's replica.
fn store_event(preview: &Preview, messages: &[&Message]) -> Option<String> {
    let message = messages.iter().find(|it| preview.is_store && it.to == ISOLATED)?;
    let node = &preview.sketch.actors[ISOLATED].name;
    Some(match message.ending.is_lost() {
        true => tr!("The write cannot reach {node}."),
        false => tr!("The write reaches {node}."),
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

fn limit_cue(params: &Settings, limit: &MapNode) -> Cue {
    let finding = Finding::of(params, limit);
    let kind = match finding {
        Finding::Applies(_) => CueKind::LimitApplies,
        Finding::Lifted(_) => CueKind::LimitLifted,
    };
    let text = finding.statement(limit);
    Cue::new(kind, Time::ZERO, text).stating(finding.fact(limit)).named(tr!("limit"))
}

fn pattern_cue(params: &Settings, act: &Act, at: Time, is_first: bool) -> Cue {
    let [limit, pattern, _] = act.branch;
    let name = pattern.label();
    let choice = if is_unneeded(params, limit, pattern) {
        tr!("Nothing forces the pattern “{name}”.")
    } else if is_first {
        tr!("One pattern is “{name}”.")
    } else {
        tr!("Another pattern is “{name}”.")
    };
    let detail = tr!("{summary}.", summary = summary(pattern));
    Cue::new(CueKind::Pattern, at, sentences(&choice, &detail))
}
