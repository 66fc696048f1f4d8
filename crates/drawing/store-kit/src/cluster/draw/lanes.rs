//! The view "Messages" of a cluster. It selects the lanes, messages and bands that `lanes_view`
//! draws.
//!
//! Each process has a horizontal *lane*. A *band* is a labelled period on a lane: a server's role,
//! an outage, or a client's request. Routine messages, such as heartbeats, are only counted.

use super::strip::{bar_symbol, shade_partitions};
use super::{ViewInput, message_style};
use crate::cluster::record::{EventKind, StoreEvent};
use crate::cluster::{MessageKind, text};
use diagram_kit::lanes;
use diagram_kit::lanes_view::{Band, LanesView, Message};
use diagram_kit::parts::label::try_fit;
use diagram_kit::parts::text::{name, replica};
use diagram_kit::target::ClusterTarget;
use figure::RunTarget;
use i18n::tr;
use machine::{NodeId, Time};
use protocols::store::client::Outcome;
use scene::layout::Lanes;
use scene::space_time::{self, OUTAGE, Rank};
use scene::{Color, Hit, Point, Rect, Scene, Style, TEXT};

/// With more processes, clients have no lanes of their own.
const LANES_MAX: usize = 16;
/// The largest number of requests that get a band.
const REQUESTS_MAX: usize = 200;
/// The width of the lanes at which they show the whole of their default window.
const FULL_WIDTH: f32 = 760.0;
/// The share of the default window that even the narrowest lanes show.
const WINDOW_SHARE_MIN: f32 = 0.55;
/// The margin left of the lanes, and the margins on both sides together.
const MARGIN_LEFT: f32 = 70.0;
const MARGINS: f32 = MARGIN_LEFT + 12.0;
/// The position and the width of a lane's name within the left margin.
const NAME_INDENT: f32 = 8.0;
const NAME_WIDTH: f32 = 56.0;
const AXIS_HEIGHT: f32 = 26.0;
/// The height of the row above the lanes that labels the partitions.
const LABEL_HEIGHT: f32 = 20.0;

/// Draws the view `lanes` into `area`.
pub fn draw(input: &ViewInput<'_>, area: Rect, scene: &mut Scene) {
    let margin_top = if area.covers(scene.bounds()) { 24.0 } else { 46.0 };
    let height = area.h - margin_top - AXIS_HEIGHT;
    let rect = Rect::new(area.x + MARGIN_LEFT, area.y + margin_top, area.w - MARGINS, height);
    super::draw_heading(scene, area, tr!("MESSAGES"));
    let (snapshot, order) = (input.snapshot, lane_order(input, scene.print));
    let mut lane_of = vec![None; snapshot.nodes.len()];
    for (lane, node) in order.iter().enumerate() {
        lane_of[node.index()] = Some(lane);
    }
    let all = messages(input);
    let (from, to) = window(input, &all, rect.w);
    let visible =
        all.into_iter().filter(|(message, _)| message.until >= from && message.sent <= to);
    let (routine, shown): (Vec<_>, Vec<_>) = visible.partition(|(_, is_routine)| *is_routine);
    let messages: Vec<Message> = shown.into_iter().map(|(message, _)| message).collect();
    let lanes = Lanes { rect, count: order.len(), from_us: from.as_us(), to_us: to.as_us() };
    let mut bands = role_bands(input, from);
    bands.append(&mut request_bands(input, (from, to)));
    let drawing = LanesView { lanes, lane_of, now: snapshot.at, messages, bands };

    draw_partitions(input, &lanes, scene);
    lanes::draw_axis(scene, &lanes, area, None);
    lanes::limit_axis(scene, input.messages_since);
    for (lane, &node) in order.iter().enumerate() {
        let is_client = node.index() >= snapshot.servers;
        let name = if is_client { text::client(input.names, node) } else { input.names.name(node) };
        let name_box = (lane, area.x + NAME_INDENT, NAME_WIDTH);
        let bounds = space_time::draw_lane(scene, &lanes, name_box, &name, is_client);
        let (label, symbol) = if is_client { (name, "client") } else { (replica(node), "replica") };
        let target = super::target(input.names, node);
        scene.add_hit(Hit::pointer_only(target, label, bounds).symbol(symbol));
    }
    let arrows = drawing.draw_arrows_and_bands(scene);
    drawing.draw_omissions(scene, routine.len());
    // A repair follows the messages of its read closely, so their labels would leave it no room.
    let comes_first = |message: &Message| {
        input.is_scripted
            && !snapshot.has_logs
            && message.style == message_style(MessageKind::Append)
    };
    // The band of a client's request already describes its two messages, but not a cache's part.
    arrows.draw_labels(scene, Vec::new(), &|message| {
        let (sender, receiver) = message.ends;
        if sender.index() < snapshot.servers && receiver.index() < snapshot.servers {
            let rank = if comes_first(message) { Rank::Preferred } else { Rank::Minor };
            (rank, (input.label)(message.id))
        } else if input.cache_hit_time(receiver, message.sent) == Some(message.sent) {
            (Rank::Preferred, tr!("from the cache").to_owned())
        } else {
            (Rank::Minor, String::new())
        }
    });
}

/// Returns the process of each lane. Clients are above or below the replicas, whichever is closer
/// to their home replica, so that the messages between replicas cross no client's lane.
fn lane_order(input: &ViewInput<'_>, is_print: bool) -> Vec<NodeId> {
    // The lane of a client that a script never uses is only there to be clicked.
    let is_shown = |client: &usize| {
        let mut operations = input.analysis.operations().iter();
        !(is_print && input.is_scripted) || operations.any(|it| it.id.client.index() == *client)
    };
    let (nodes, servers) = (&input.snapshot.nodes, input.snapshot.servers);
    let shown = if nodes.len() <= LANES_MAX { nodes.len() } else { servers };
    let (above, below): (Vec<usize>, Vec<usize>) = (servers..shown)
        .filter(is_shown)
        .partition(|&client| nodes[client].home.index() < servers / 2);
    above.into_iter().chain(0..servers).chain(below).map(|index| NodeId(index as u8)).collect()
}

/// Returns every message that the snapshot has, with a flag that is true for a routine message:
/// a heartbeat, gossip, or the acknowledgement of a heartbeat.
fn messages(input: &ViewInput<'_>) -> Vec<(Message, bool)> {
    let snapshot = input.snapshot;
    let all = snapshot.ended_messages.iter().chain(&snapshot.in_flight).map(|it| {
        let (id, ends, sent, kind) = (it.id, it.ends, it.sent, it.kind);
        let (until, lost) = (it.ended, it.loss.is_some());
        let is_routine = snapshot.is_routine(kind, ends, sent);
        (Message { id, ends, sent, until, lost, style: message_style(kind) }, is_routine)
    });
    all.collect()
}

/// Returns the visible period. It follows the playhead, but waits during a quiet stretch, so that
/// the latest messages stay in view. A span that the reader has chosen always follows the playhead.
fn window(input: &ViewInput<'_>, messages: &[(Message, bool)], width: f32) -> (Time, Time) {
    let now = input.snapshot.at;
    if input.zoomed {
        return lanes::span(now, input.message_window);
    }
    let share = (width / FULL_WIDTH).clamp(WINDOW_SHARE_MIN, 1.0);
    let span = Time::us((input.message_window.as_us() as f32 * share) as u64);
    let arrivals =
        messages.iter().filter(|(_, is_routine)| !is_routine).map(|(message, _)| message.until);
    let history = &input.record.history;
    let last_event = input.record.events_until(now).last().map(|event| event.at);
    let last_request =
        history[..history.partition_point(|(at, _)| *at <= now)].last().map(|(at, _)| *at);
    let last_activity = arrivals.chain(last_event).chain(last_request).max();
    // The window can wait only while the run still keeps the messages in it.
    let wait_at = last_activity.filter(|at| at.saturating_sub(span) >= input.messages_since);
    let margin = span / 5;
    lanes::span(wait_at.map_or(now, |at| now.min(at + margin)), span)
}

/// Returns a band for each period since `from` in which a replica is a candidate or a leader, and
/// in which a process is down or paused.
fn role_bands(input: &ViewInput<'_>, from: Time) -> Vec<Band> {
    let now = input.snapshot.at;
    // For each process, the start of its unfinished band and the event that gave it that role.
    let mut open: Vec<Option<(Time, &EventKind)>> = vec![None; input.snapshot.nodes.len()];
    // The band that each pause has interrupted. Its role continues when the process resumes.
    let mut before_pause = open.clone();
    let mut bands = Vec::new();
    for event in input.record.events_until(now) {
        let index = event.node.index();
        let next_role = match event.kind {
            EventKind::Noted(StoreEvent::StartedElection(_) | StoreEvent::BecameLeader(_))
            | EventKind::Crashed => Some(&event.kind),
            EventKind::Paused => {
                before_pause[index] = open[index];
                Some(&event.kind)
            }
            EventKind::Resumed => before_pause[index].take().map(|(_, role)| role),
            EventKind::Noted(StoreEvent::SteppedDown | StoreEvent::Deposed(..))
            | EventKind::Restarted(_) => None,
            // A candidate that starts a pre-vote has given its election up.
            EventKind::Noted(StoreEvent::Notable(it)) if it.kind == figure::CueKind::PreVote => {
                None
            }
            _ => continue,
        };
        // Close this process's band, and the bands of the candidates that the event defeats.
        for (node, period) in open.iter_mut().enumerate() {
            let ended =
                period.take_if(|(_, role)| node == index || ends_election(&event.kind, role));
            if let Some((start, role)) = ended.filter(|_| event.at >= from) {
                bands.push(role_band(input, NodeId(node as u8), (start, event.at), role));
            }
        }
        open[index] = next_role.map(|role| (event.at, role));
    }
    for (index, open) in open.into_iter().enumerate() {
        let node = NodeId(index as u8);
        bands.extend(open.map(|(start, role)| role_band(input, node, (start, now), role)));
    }
    bands
}

/// Returns true if `role` is a candidacy that another server's `event` makes hopeless. The record
/// does not say when the candidate learns of that event.
fn ends_election(event: &EventKind, role: &EventKind) -> bool {
    let Some(StoreEvent::StartedElection(term)) = role.note() else { return false };
    match event.note() {
        Some(StoreEvent::BecameLeader(won)) => won >= term,
        Some(StoreEvent::StartedElection(later)) => later > term,
        _ => false,
    }
}

fn role_band(input: &ViewInput<'_>, node: NodeId, span: (Time, Time), role: &EventKind) -> Band {
    let (symbol, long, short, outline) = match *role {
        EventKind::Noted(StoreEvent::BecameLeader(term)) => (
            "leader",
            Some(tr!("leader in term {term}")),
            tr!("leader"),
            Style::stroke(Color::Blue, 1.25),
        ),
        EventKind::Noted(StoreEvent::StartedElection(term)) => {
            let long = Some(tr!("candidate in term {term}"));
            ("candidate", long, tr!("candidate"), Style::stroke(Color::Orange, 1.25))
        }
        EventKind::Paused => ("paused", None, tr!("paused"), Style::stroke(Color::Gray, 1.25)),
        _ => ("crashed", None, tr!("crashed"), OUTAGE),
    };
    let texts = long.into_iter().chain([short.to_owned()]).collect();
    let label = text::describe_event(input.names, node, role);
    let hit = Hit::pointer_only(ClusterTarget::Event, label, Rect::default()).symbol(symbol);
    Band { node, period: span, texts, outline, hit }
}

/// Returns a band for each request in the window, from its invocation to its response.
fn request_bands(input: &ViewInput<'_>, (from, to): (Time, Time)) -> Vec<Band> {
    let (all, now) = (input.analysis.operations(), input.snapshot.at);
    let begun = all[..all.partition_point(|op| op.invoked <= to.min(now))].iter().enumerate();
    let latest = begun.rev().take(REQUESTS_MAX);
    let bands = latest.filter(|(_, op)| op.ended.is_none_or(|at| at >= from)).map(|(index, op)| {
        let (outcome, texts) = (op.ended_by(now), text::operation_labels(op, now));
        let outline = match outcome {
            None => Style::stroke(Color::Cyan, 1.25).dashed(),
            Some(Outcome::Refused | Outcome::Unknown) => Style::stroke(Color::Red, 2.0),
            Some(_) if op.is_old_read() => Style::stroke(Color::Red, 2.0),
            Some(_) => Style::stroke(Color::Cyan, 1.25),
        };
        let hit = Hit::pointer_only(RunTarget::Operation(index), &texts[0], Rect::default());
        let hit = hit.symbol(bar_symbol(op.op, outcome, false));
        let period = (op.invoked, op.ended.map_or(now, |at| at.min(now)));
        Band { node: op.id.client, period, texts: texts.into(), outline, hit }
    });
    bands.collect()
}

/// Shades each period of partition, and names the replicas that it cuts off.
fn draw_partitions(input: &ViewInput<'_>, lanes: &Lanes, scene: &mut Scene) {
    let rect = lanes.rect;
    for (change, hit) in shade_partitions(input, lanes, rect, scene) {
        let shade = hit.rect;
        // The first component is the largest. All others count as cut off from it.
        let cut_off = change.components.iter().skip(1).flat_map(|side| side.iter());
        let names: Vec<String> = cut_off.map(|node| name(input.names, node)).collect();
        let long = match names.len() {
            1..=3 => tr!("partition: {replicas} cut off", replicas = names.join(", ")),
            _ => String::new(),
        };
        let above = Rect::new(rect.x, rect.y - LABEL_HEIGHT, rect.w, LABEL_HEIGHT);
        let (at, style) = (Point::new(shade.x + 2.0, rect.y - 9.0), TEXT.bold().color(Color::Red));
        let bounds = try_fit(scene, above, at, &[&long, tr!("partition")], style);
        scene.add_hit(Hit { rect: bounds.unwrap_or(Rect { h: 3.0, ..shade }), ..hit });
    }
}
