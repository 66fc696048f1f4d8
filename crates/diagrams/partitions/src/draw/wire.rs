//! The live part of the main picture: the selected pair of nodes, the messages between them, and
//! the other nodes of the cluster.

use super::{Picture, messages, status_symbol};
use crate::cause::has_heartbeats;
use crate::ground_truth::{Degradation, LinkState};
use crate::params::HeartbeatChoice;
use crate::report::ReportInput;
use crate::target::DetectorTarget;
use crate::text;
use diagram_kit::cast::{Side, Value, node_body, node_radius, timer};
use diagram_kit::network::Network;
use diagram_kit::parts::text::list;
use figure::{RunTarget, ServerPair};
use i18n::tr;
use machine::{NodeId, NodeSet, Ratio, Time};
use protocols::detector::estimate::Method;
use scene::label::try_fit;
use scene::layout::Span::{Fixed, Share};
use scene::{Color, Hit, Point, Rect, Scene, TextStyle};

/// The distance from the link to the end of a partition's zigzag.
const ZIGZAG_REACH: f32 = 16.0;
/// The space around a node for its timer.
const TIMER_ROOM: f32 = 7.0;
/// The smallest height that has room for the names above the nodes.
const NAMES_ABOVE_MIN: f32 = 90.0;
/// The width of one of the other nodes with its name, and the largest width of all of them.
const OTHER_WIDTH: f32 = 40.0;
const OTHERS_WIDTH_MAX: f32 = 150.0;
/// The height of a line of text.
const LINE: f32 = 16.0;
/// The height of the row that the other nodes have in a narrow picture.
const OTHERS_HEIGHT: f32 = 26.0;
/// The distance of a label from the line between the nodes, which leaves room for the messages.
const LABEL_OFFSET: f32 = ZIGZAG_REACH + LINE / 2.0 + 1.0;
const TEXT: TextStyle = TextStyle::new(13.0).middle();

/// Draws the other nodes, the monitoring node and the monitored node, from the left of `area`. A
/// narrow picture has the other nodes in a row below.
pub fn draw(picture: &Picture<'_>, area: Rect, scene: &mut Scene) {
    let (by, of) = picture.params.pair();
    let has_row = scene.is_narrow() && picture.params.nodes() > 2;
    let (area, below) = area.split_top(area.h - if has_row { OTHERS_HEIGHT } else { 0.0 });
    let (slot, others_width) = if scene.is_narrow() { (84.0, 0.0) } else { (110.0, 190.0) };
    let has_others = picture.params.nodes() > 2;
    // Two nodes alone keep the order that they have in the sketch.
    let (by, of) = if has_others { (by, of) } else { (by.min(of), by.max(of)) };
    let others_width = if has_others { others_width } else { 0.0 };
    let columns = [Fixed(others_width), Fixed(slot), Share(1.0), Fixed(slot)];
    let [others, left, between, right] = area.columns(columns, 0.0);
    let suspects = picture.suspects(picture.params.method());
    let (name_height, sides) = match area.h >= NAMES_ABOVE_MIN {
        true => (LINE, [Side::Above; 2]),
        false => (0.0, [Side::Left, Side::Right]),
    };
    let rows = |slot: Rect| slot.rows([Fixed(name_height), Share(1.0), Fixed(LINE)], 1.0);
    let radius = node_radius(scene, rows(area)[1].h / 2.0 - TIMER_ROOM);
    let [left, right] = [((by, of), left), ((of, by), right)].map(|((node, other), slot)| {
        let [_, body, status] = rows(slot);
        draw_opinion(picture, (node, other), suspects[node.index()], status, scene);
        body.center()
    });
    let label = Rect { y: left.y + LABEL_OFFSET - LINE / 2.0, h: LINE, ..between };
    let (monitor, monitored) = picture.params.pair();
    draw_link_label(picture, (monitored, monitor), label, scene);
    if has_others {
        let [body, status] = if scene.is_narrow() {
            let width = ((picture.params.nodes() - 2) as f32 * OTHER_WIDTH).min(0.68 * below.w);
            below.inset(0.0, 1.0).columns([Fixed(width), Share(1.0)], 6.0)
        } else {
            let [_, body, status] = rows(others);
            [Rect { w: OTHERS_WIDTH_MAX, ..body }, status]
        };
        name_other_suspects(picture, &suspects, status, scene);
        draw_others(picture, body, scene);
    }
    let actors = [(by, left, sides[0]), (of, right, sides[1])]
        .map(|(id, at, side)| picture.actor(id, (at, radius), side));
    let top = (left.y - ZIGZAG_REACH - LINE).max(area.y);
    let network = Network {
        now: picture.now(),
        area: Rect { y: top, h: left.y + ZIGZAG_REACH - top, ..area },
        actors: actors.into(),
        links: vec![(by, of)],
        is_blocked: &|from, to| link_state(picture, (from, to)) == LinkState::Dead,
        // Only losses in the present state of the link are listed, so no earlier change matters.
        changed_at: Time::ZERO,
        messages: [(by, of), (of, by)].map(|ends| messages::transits(picture, ends)).concat(),
        token: &|id| messages::token(picture, id, (left, right)),
        names_partition: false,
        is_main_run: true,
        play: picture.play,
    };
    let link = Rect::around(left.lerp(right, 0.5), (right.x - left.x) / 2.0 - radius, ZIGZAG_REACH);
    let target = RunTarget::Link(ServerPair(by.min(of), by.max(of)));
    scene.add_hit(Hit::pointer_only(target, link_label((by, of)), link));
    network.draw(scene, &mut |scene| {
        draw_timer(picture, (by, of), (left, radius), scene);
        draw_timer(picture, (of, by), (right, radius), scene);
    });
    // A label below the link describes its state, so the legend has no symbols for it.
    let is_link = |hit: &&mut Hit| ["link", "cut", "one-way", "lost"].contains(&hit.symbol);
    scene.hits.iter_mut().filter(is_link).for_each(|hit| hit.symbol = "");
}

/// Draws the time that remains until `by` suspects `of`, as a ring that each heartbeat refills.
fn draw_timer(
    picture: &Picture<'_>,
    (by, of): (NodeId, NodeId),
    (at, radius): (Point, f32),
    scene: &mut Scene,
) {
    let params = picture.params;
    let state = picture.run.playhead().state(by).filter(|_| has_heartbeats(params, (by, of)));
    let Some(state) = state else { return };
    let level = state.detectors.level_milli(&params.detectors(), params.method(), of);
    let remaining = 1.0 - level as f32 / 1e3;
    if remaining > 0.0 {
        timer(scene, (at, radius), remaining, Color::Green);
    }
    if (by, of) == params.pair() && !scene.is_narrow() {
        let label = if remaining > 0.0 { tr!("time left") } else { tr!("timed out") };
        let start = at.offset(radius * 0.7 + TIMER_ROOM, -(radius + TIMER_ROOM).max(LABEL_OFFSET));
        try_fit(scene, scene.bounds(), start, &[label], TextStyle::new(13.0).muted());
    }
}

/// Returns the state of a link. A change at the very end of the run is not on the timeline, and
/// does not count.
fn link_state(picture: &Picture<'_>, link: (NodeId, NodeId)) -> LinkState {
    picture.truth.link_state(link, picture.now().min(picture.params.length - Time::us(1)))
}

fn link_label(pair: (NodeId, NodeId)) -> String {
    let (first, second) = text::ids(pair);
    tr!("Link between {first} and {second}")
}

/// Writes whether a node that is up trusts the other node.
fn draw_opinion(
    picture: &Picture<'_>,
    (node, other): (NodeId, NodeId),
    suspects: NodeSet,
    room: Rect,
    scene: &mut Scene,
) {
    if picture.truth.down(picture.now()).contains(node) {
        return;
    }
    let (by, of) = text::ids((node, other));
    let text = match suspects.contains(other) {
        true => tr!("{by} suspects {of}"),
        false => tr!("{by} trusts {of}"),
    };
    let is_wrong = suspects.minus(picture.truth.down(picture.now())).contains(other);
    let rect = scene.fit_text(room, &[&text], if is_wrong { TEXT.color(Color::Red) } else { TEXT });
    scene.add_hit(Hit::pointer_only(
        DetectorTarget::Suspicion(ServerPair(node, other)),
        text,
        rect,
    ));
}

/// Draws the rest of the cluster.
fn draw_others(picture: &Picture<'_>, body: Rect, scene: &mut Scene) {
    let (by, of) = picture.params.pair();
    let others =
        NodeSet::first(picture.params.nodes() as usize).minus([by, of].into_iter().collect());
    let count = others.iter().count();
    let grid = Rect { w: body.w.min(count as f32 * OTHER_WIDTH), ..body };
    for (index, node) in others.iter().enumerate() {
        let (cell, name) = (grid.column(index, count, 2.0), text::id(node));
        let (at, radius, side) = match scene.is_narrow() {
            false => (cell.center(), (cell.w / 2.0).min(12.0), Side::Above),
            true => (cell.center().offset(6.0, 0.0), (cell.w / 2.0 - 9.0).max(4.0), Side::Left),
        };
        let (actor, rect) = (picture.node(node, &name), Rect::around(at, radius, radius));
        node_body(scene, rect, &Value::default(), actor.status);
        actor.draw_name(scene, rect, &[side], picture.play.beat, &|text| text.w <= cell.w);
        let hit = Hit::pointer_only(
            actor.target,
            tr!("Node {node}", node = name),
            cell.centered(cell.w, 24.0),
        );
        scene.add_hit(hit.symbol(status_symbol(actor.status)));
    }
}

/// Names the other live nodes that the monitoring node suspects. If the result is about another
/// node's suspicion that the picture would not show, it names that node's suspects instead.
fn name_other_suspects(picture: &Picture<'_>, suspects: &[NodeSet], room: Rect, scene: &mut Scene) {
    let (&Picture { params, truth, .. }, now) = (picture, picture.now());
    let (monitor, monitored) = params.pair();
    let input = ReportInput { params, record: truth.record, truth, now };
    let reported = input.suspicion_of_live_node().filter(|it| it.pair() != (monitored, monitor));
    let by = reported.map_or(monitor, |it| it.by);
    let live = suspects[by.index()].minus(truth.down(now));
    let victims = if by == monitor { live.without(monitored) } else { live };
    if victims.is_empty() {
        return;
    }
    let (by, names, count) = (text::id(by), list(params.names(), victims), victims.len());
    let long = if victims == live {
        tr!("{by} suspects {names}")
    } else {
        tr!("{by} also suspects {names}")
    };
    scene.fit_text(room, &[&long, &tr!("{count} suspected")], TextStyle::new(13.0));
}

/// Describes one direction of the link.
fn draw_link_label(picture: &Picture<'_>, nodes: (NodeId, NodeId), room: Rect, scene: &mut Scene) {
    let ((sender, receiver), params, now) = (nodes, picture.params, picture.now());
    let state = link_state(picture, nodes);
    // SWIM sends probes, and a ring sends heartbeats over only some of the links.
    let has_heartbeats = params.method() != Method::Swim && params.topology == HeartbeatChoice::All;
    let down = picture.truth.down(now);
    let is_silent = down.contains(sender) || picture.run.playhead().paused(sender);
    let node = text::id(sender);
    let silence = [tr!("{node} sends nothing"), tr!("{node} is silent")];
    let (wordings, color) = match state {
        _ if is_silent => (silence.each_ref().map(String::as_str), Color::Muted),
        LinkState::Dead if has_heartbeats => ([tr!("heartbeats lost"), tr!("lost")], Color::Red),
        LinkState::Dead => ([tr!("messages are lost"), tr!("lost")], Color::Red),
        _ if picture.run.playhead().is_holding(sender, receiver) => {
            ([tr!("messages are held"), tr!("held")], Color::Ink)
        }
        LinkState::Poor => match Degradation::of(params) {
            Degradation::Loss => {
                ([tr!("some messages are lost"), tr!("some are lost")], Color::Ink)
            }
            Degradation::Delay => ([tr!("messages are late"), tr!("slow link")], Color::Ink),
            Degradation::Both => {
                ([tr!("messages are late or lost"), tr!("late or lost")], Color::Ink)
            }
        },
        _ if !has_heartbeats || down.contains(receiver) => {
            ([tr!("the link works"), tr!("link" => "works")], Color::Muted)
        }
        _ if params.background_loss > Ratio::ZERO => {
            ([tr!("some heartbeats are lost"), tr!("heartbeats")], Color::Ink)
        }
        _ => ([tr!("heartbeats arrive"), tr!("heartbeats")], Color::Muted),
    };
    let style = if color == Color::Red { TEXT.bold() } else { TEXT };
    scene.fit_text(room, &wordings, style.color(color));
}
