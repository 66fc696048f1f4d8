//! The live part of the main picture: the selected pair of nodes, the messages between them, and
//! the other nodes of the cluster.

use super::Picture;
use crate::cluster::Msg;
use crate::ground_truth::LinkState;
use crate::params::HeartbeatChoice;
use crate::report::ReportInput;
use crate::target::DetectorTarget;
use crate::text;
use diagram_kit::cast::progress;
use diagram_kit::parts::replica::{self, Look, Replica};
use diagram_kit::parts::text::list;
use figure::{RunTarget, ServerPair};
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use protocols::detector::estimate::Method;
use protocols::detector::monitor;
use scene::layout::Span::{Fixed, Share};
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token};

/// The distance of each direction of the link from the line between the nodes.
const DIRECTION_OFFSET: f32 = 6.0;
/// The height of a line of text.
const LINE: f32 = 16.0;
/// The height of the row that the other nodes have in a narrow picture.
const OTHERS_HEIGHT: f32 = 26.0;
const TEXT: TextStyle = TextStyle::new(13.0).middle();

/// Returns the height of the row for the other nodes, or zero if the picture needs no such row.
pub fn others_height(picture: &Picture<'_>, area: Rect) -> f32 {
    if area.is_narrow() && picture.params.nodes() > 2 { OTHERS_HEIGHT } else { 0.0 }
}

/// Draws the other nodes, the monitoring node and the monitored node, from the left of `area`. A
/// narrow picture has the other nodes in a row below.
pub fn draw(picture: &Picture<'_>, area: Rect, scene: &mut Scene) {
    let (by, of) = picture.params.pair();
    let (area, below) = area.split_top(area.h - others_height(picture, area));
    let (slot, others_width) = if area.is_narrow() { (84.0, 0.0) } else { (110.0, 190.0) };
    let has_others = picture.params.nodes() > 2;
    // Two nodes alone keep the order that they have in the sketch.
    let (by, of) = if has_others { (by, of) } else { (by.min(of), by.max(of)) };
    let others_width = if has_others { others_width } else { 0.0 };
    let columns = [Fixed(others_width), Fixed(slot), Share(1.0), Fixed(slot)];
    let [others, left, _, right] = area.columns(columns, 0.0);
    let suspects = picture.suspects(picture.params.method());
    let radius = replica::radius(scene, (area.h - LINE - 2.0) / 2.0);
    let [left, right] = [((by, of), left), ((of, by), right)].map(|((node, other), slot)| {
        let [body, status] = slot.rows([Share(1.0), Fixed(LINE)], 2.0);
        picture.draw_node(node, (body.center(), radius), scene);
        draw_opinion(picture, (node, other), suspects[node.index()], status, scene);
        body.center()
    });
    let link = Rect::around(
        left.lerp(right, 0.5),
        (right.x - left.x) / 2.0 - radius - 3.0,
        DIRECTION_OFFSET,
    );
    let target = RunTarget::Link(ServerPair(by.min(of), by.max(of)));
    let label = link_label((by, of));
    scene.add_hit(Hit::pointer_only(target, label, link.inset(0.0, -LINE)));
    let (start, end) = (Point::new(link.x, link.y), Point::new(link.right(), link.y));
    for (nodes, ends, label_y) in [
        ((by, of), (start, end), link.y - LINE - 4.0),
        ((of, by), (end.offset(0.0, link.h), start.offset(0.0, link.h)), link.bottom() + 4.0),
    ] {
        draw_direction(picture, nodes, ends, Rect { y: label_y, h: LINE, ..link }, scene);
        draw_messages(picture, nodes, ends, scene);
    }
    if !has_others {
        return;
    }
    let [body, status] = if area.is_narrow() {
        let width = (picture.params.nodes() - 2) as f32 * OTHERS_HEIGHT;
        below.inset(0.0, 1.0).columns([Fixed(width), Share(1.0)], 6.0)
    } else {
        others.rows([Share(1.0), Fixed(LINE)], 2.0)
    };
    draw_others(picture, body, (!area.is_narrow()).then(|| left.offset(-radius - 3.0, 0.0)), scene);
    name_other_suspects(picture, &suspects, status, scene);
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
    let rect = scene.fit_text(room, &[&text], TEXT);
    scene.add_hit(Hit::pointer_only(
        DetectorTarget::Suspicion(ServerPair(node, other)),
        text,
        rect,
    ));
}

/// Draws the rest of the cluster. If the monitoring node is beside it and hears none of its nodes,
/// a broken arrow points to that node's `edge`.
fn draw_others(picture: &Picture<'_>, body: Rect, edge: Option<Point>, scene: &mut Scene) {
    let ((by, of), down) = (picture.params.pair(), picture.truth.down(picture.now()));
    let others =
        NodeSet::first(picture.params.nodes() as usize).minus([by, of].into_iter().collect());
    let count = others.iter().count();
    // More than four nodes take two rows.
    let columns = if count > 4 && edge.is_some() { count.div_ceil(2) } else { count };
    let grid =
        Rect { x: body.x, ..body.centered(body.w.min(columns as f32 * 34.0), body.h.min(48.0)) };
    let is_cut = |node| link_state(picture, (node, by)) == LinkState::Dead;
    let unheard = others.minus(down).iter().next().filter(|_| others.iter().all(is_cut));
    if let Some((node, edge)) = unheard.zip(edge) {
        let from = Point::new(grid.right() + 4.0, edge.y);
        let room = Rect::around(from.lerp(edge, 0.5).offset(0.0, -LINE), 24.0, LINE / 2.0);
        draw_direction(picture, (node, by), (from, edge), room, scene);
        let (target, label) = (ServerPair(by.min(node), by.max(node)), link_label((by, node)));
        scene.add_hit(Hit::pointer_only(RunTarget::Link(target), label, room).along(from, edge));
    }
    for (index, node) in others.iter().enumerate() {
        let row = grid.row(index / columns, count.div_ceil(columns), 2.0);
        let cell = row.column(index % columns, columns, 3.0);
        let (look, symbol) = match down.contains(node) {
            true => (Look::Crashed, "crashed"),
            false => (Look::Hollow, "process"),
        };
        let (name, radius) = (node.to_string(), (cell.w.min(cell.h) / 2.0).min(15.0));
        let rect = Replica { name: &name, details: &[], look }.draw(scene, cell.center(), radius);
        let label = tr!("Node {node}", node = text::id(node));
        let hit = Hit::pointer_only(RunTarget::Process(&name), label, rect);
        scene.add_hit(hit.symbol(symbol));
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

/// Draws and labels one direction of the link. A broken one ends halfway, where its messages are
/// lost.
fn draw_direction(
    picture: &Picture<'_>,
    nodes: (NodeId, NodeId),
    (from, to): (Point, Point),
    room: Rect,
    scene: &mut Scene,
) {
    let ((sender, receiver), params, now) = (nodes, picture.params, picture.now());
    let (state, line) = (link_state(picture, nodes), Style::stroke(Token::Ink, 1.5));
    // SWIM sends probes, and a ring sends heartbeats over only some of the links.
    let has_heartbeats = params.method() != Method::Swim && params.topology == HeartbeatChoice::All;
    let down = picture.truth.down(now);
    let is_silent = down.contains(sender) || picture.run.playhead().paused(sender);
    let (wordings, token) = match state {
        _ if is_silent => ([tr!("nothing is sent"), tr!("silence")], Token::Muted),
        LinkState::Dead if has_heartbeats => ([tr!("heartbeats lost"), tr!("lost")], Token::Red),
        LinkState::Dead => ([tr!("messages are lost"), tr!("lost")], Token::Red),
        _ if picture.run.playhead().is_holding(sender, receiver) => {
            ([tr!("messages are held"), tr!("held")], Token::Ink)
        }
        LinkState::Poor => ([tr!("messages are late or lost"), tr!("late or lost")], Token::Ink),
        _ if !has_heartbeats || down.contains(receiver) => {
            ([tr!("the link works"), tr!("link" => "works")], Token::Muted)
        }
        _ => ([tr!("heartbeats arrive"), tr!("heartbeats")], Token::Muted),
    };
    let style = if token == Token::Red { TEXT.bold() } else { TEXT };
    scene.fit_text(room, &wordings, style.token(token));
    if state == LinkState::Dead {
        let middle = from.lerp(to, 0.5);
        scene.line(from, middle.toward(from, 8.0), line);
        scene.mark(middle, Shape::Cross, 5.5, Style::stroke(Token::Red, 3.0));
    } else {
        let line = if is_silent { line.alpha(60) } else { line };
        scene.line(
            from,
            to.toward(from, 4.0),
            if state == LinkState::Poor { line.dashed() } else { line },
        );
        scene.arrow_head(from, to, 5.0, Style::fill(Token::Ink).alpha(line.alpha));
    }
}

/// Draws the selected detector's messages that travel in one direction.
fn draw_messages(
    picture: &Picture<'_>,
    nodes: (NodeId, NodeId),
    (from, to): (Point, Point),
    scene: &mut Scene,
) {
    let is_swim = picture.params.method() == Method::Swim;
    let flights = picture.run.playhead().in_flight_messages();
    for flight in flights.filter(|flight| (flight.from, flight.to) == nodes) {
        let Msg::Detector(msg) = &flight.msg else { continue };
        if matches!(msg, monitor::Msg::Swim(_)) != is_swim {
            continue;
        }
        let (end, token) = match flight.loss {
            Some(_) => (from.lerp(to, 0.5), Token::Red),
            None => (to, Token::Ink),
        };
        let at = from.lerp(
            end.toward(from, 12.0),
            progress(flight.sent, flight.apparent_due(picture.now()), picture.now()),
        );
        scene.circle(at, 4.0, Style::fill(token));
        let (from, to) = text::ids(nodes);
        let label = tr!("Message from {from} to {to}");
        let rect = Rect::around(at, 6.0, 6.0);
        scene.add_hit(Hit::pointer_only(RunTarget::Message(flight.id.0), label, rect));
    }
}
