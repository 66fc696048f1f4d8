//! The main picture of Paxos without a leader.
//!
//! Each process is a column, with its promised ballot and its accepted value. A bracket joins the
//! majority that has promised one ballot, and another the majority that has chosen a value, so the
//! reader sees where the two overlap.

mod exchanges;
mod links;

use super::{Picture, glyph};
use crate::competition::{self, Chosen, MIDDLE};
use crate::target::TriangleTarget;
use crate::{manual, text};
use diagram_kit::agreement::actor;
use diagram_kit::agreement::glyph::styles;
use diagram_kit::agreement::notation::{bit, circle};
use diagram_kit::cast::{self, Fill, Node, Side, Status, Value};
use diagram_kit::parts::label::labelled_box;
use figure::RunTarget;
use figure::names::node::marked;
use i18n::tr;
use machine::{NodeId, NodeSet};
use protocols::consensus::Consensus as _;
use protocols::consensus::paxos::{Ballot, Paxos, State};
use scene::layout::Span::{Fixed, Share};
use scene::{Color, Hit, Point, Rect, Scene, Style, TextStyle};

/// The largest width of the picture, and of a box with a promise or a value.
const WIDTH_MAX: f32 = 840.0;
const BOX_WIDTH_MAX: f32 = 170.0;
/// The height of a bracket with its label.
const BRACKET_HEIGHT: f32 = 27.0;

/// The rows of the picture, from top to bottom.
struct Layout {
    /// The number of processes.
    count: usize,
    /// The link between the two proposers of a competition, or the note about cut links.
    outer_link: Rect,
    /// The other messages. In a wide picture of a competition, they run between the circles.
    arrows: Rect,
    circles: Rect,
    roles: Rect,
    /// The boxes of the promises and of the accepted values. Their brackets hang below them.
    boxes: [Rect; 2],
    radius: f32,
    text: TextStyle,
}

impl Layout {
    /// Returns the centre of a process's circle.
    fn centre(&self, node: NodeId) -> Point {
        self.column(self.circles, node).center()
    }

    fn box_of(&self, row: usize, node: NodeId) -> Rect {
        let room = self.column(self.boxes[row], node);
        room.centered((room.w - 6.0).min(BOX_WIDTH_MAX), room.h)
    }

    fn column(&self, row: Rect, node: NodeId) -> Rect {
        row.column(node.index(), self.count, 0.0)
    }
}

/// Draws the picture into `area`.
pub fn draw(picture: &Picture<'_>, area: Rect, scene: &mut Scene) {
    let is_narrow = area.is_narrow();
    let area = area.centered(area.w.min(WIDTH_MAX), area.h).inset(4.0, 4.0);
    let radius = cast::node_radius(scene, if is_narrow { 18.0 } else { 36.0 });
    let (arrows, size, box_height) = if is_narrow { (64.0, 13.0, 38.0) } else { (0.0, 14.0, 46.0) };
    let (count, is_manual) =
        (picture.params.processes as usize, picture.report().witness().is_manual());
    let (outer_link, arrows) = if is_manual { (20.0, exchanges::HEIGHT) } else { (32.0, arrows) };
    let boxes = Fixed(box_height + BRACKET_HEIGHT);
    let (margin, gap) = (Share(1.0), Share(0.6));
    let [_, outer_link, arrows, circles, roles, _, promises, _, values, _] = area.rows(
        [
            margin,
            Fixed(outer_link),
            Fixed(arrows),
            Fixed(2.0 * radius),
            Fixed(if is_narrow { 34.0 } else { 44.0 }),
            gap,
            boxes,
            gap,
            boxes,
            margin,
        ],
        0.0,
    );
    // The names of the processes are above their roles.
    let (_, roles) = roles.split_top(roles.h - if is_narrow { 16.0 } else { 22.0 });
    let boxes = [promises, values].map(|row| Rect { h: box_height, ..row });
    let text = TextStyle::new(size).middle();
    let layout = Layout { count, outer_link, arrows, circles, roles, boxes, radius, text };

    let choice = competition::conflicting_choices(picture.run, picture.now())
        .map(|[_, second]| second)
        .or_else(|| competition::chosen(picture.run, picture.now()));
    for node in NodeSet::first(count).iter() {
        draw_process(picture, &layout, node, choice, scene);
    }
    if let Some((ballot, members)) = promising_majority(picture) {
        let labels = [&*tr!("a majority has promised ballot {ballot}"), tr!("majority")];
        draw_majority(&layout, (0, Color::Ink), members, &labels, scene);
    }
    if let Some(Chosen { ballot, value, acceptors, .. }) = choice {
        let value = bit(value);
        let long = tr!("a majority accepted {value} in ballot {ballot}, so {value} is chosen");
        let labels = [&*long, &tr!("majority: {value} is chosen")];
        draw_majority(&layout, (1, Color::Ink), acceptors, &labels, scene);
    }
    (if is_manual { exchanges::draw } else { links::draw })(picture, &layout, scene);
}

/// Returns the state of a process at the playhead, or its last state before it crashed.
fn state<'a>(picture: &Picture<'a>, node: NodeId) -> Option<&'a State> {
    let steps = competition::steps_until(picture.run, picture.now());
    let last = || steps.iter().rfind(|step| step.node == node).map(|step| &step.state);
    competition::paxos_state(picture.run.playhead().state(node).or_else(last)?)
}

/// Returns the ballot that is the latest promise of a majority, with that majority.
fn promising_majority(picture: &Picture<'_>) -> Option<(Ballot, NodeSet)> {
    let promised = |node| state(picture, node).map_or(0, State::promised);
    let all = NodeSet::first(picture.params.processes as usize);
    all.iter().map(promised).find_map(|ballot| {
        let members: NodeSet = all.iter().filter(|node| promised(*node) == ballot).collect();
        (ballot > 0 && members.len() > all.len() / 2).then_some((ballot, members))
    })
}

/// Draws the column of a process: its circle, its role, its promise and its accepted value.
fn draw_process(
    picture: &Picture<'_>,
    layout: &Layout,
    node: NodeId,
    choice: Option<Chosen>,
    scene: &mut Scene,
) {
    let (record, id) = (picture.record(), node.to_string());
    let is_down = picture.run.playhead().state(node).is_none();
    let decision = state(picture, node).and_then(Paxos::decision);
    let input = record.proposals[node.index()];
    let wanted = input.or_else(|| manual::proposal(picture.run, node, picture.now()));
    let roles = match wanted.map(bit) {
        _ if picture.run.playhead().paused(node) => [tr!("paused").to_owned(), String::new()],
        Some(_) if node == MIDDLE && input.is_some() => {
            [tr!("only answers").to_owned(), String::new()]
        }
        Some(value) => [tr!("proposer, wants {value}"), tr!("wants {value}")],
        None => Default::default(),
    };
    scene.fit_text(layout.column(layout.roles, node), &[&roles[0], &roles[1]], layout.text.muted());

    let (value, status, symbol) = match decision {
        _ if is_down => (Value::default(), Status::Crashed, "crash"),
        Some(value) => (circle(value, Fill::Solid), Status::Running, "decision"),
        None => {
            let vote = state(picture, node).and_then(State::vote);
            (vote.map_or_default(|(_, value)| circle(value, Fill::Pale)), Status::Running, "value")
        }
    };
    let (name, was_down) = (&marked(node), picture.has_crashed(node));
    let process = Node { target: actor(node), name, value, status, was_down };
    let body = Rect::around(layout.centre(node), layout.radius, layout.radius);
    cast::node_body(scene, body, &process.value, status);
    // The other sides belong to the messages.
    let has_room = |rect: Rect| rect.center().y < layout.roles.y;
    if !process.draw_name(scene, body, &[Side::Below], picture.play.beat, &has_room) {
        scene.report_dropped(&[name]);
    }
    let description = text::narrator(picture.params, picture.run).describe_process(node);
    scene.add_hit(Hit::new(process.target, &description, body).symbol(symbol));

    let Some(state) = state(picture, node) else { return };
    let number = state.promised();
    let promise = (number > 0).then(|| [tr!("ballot {number}"), number.to_string()]);
    let vote = state.vote().map(|(ballot, value)| {
        let value = bit(value);
        [tr!("{value} in ballot {ballot}"), tr!("{value} from {ballot}")]
    });
    let has_chosen = choice
        .zip(state.vote())
        .is_some_and(|(it, (ballot, value))| ballot >= it.ballot && value == it.value);
    let rows = [
        (tr!("Paxos state" => "promised"), promise, false),
        (tr!("Paxos state" => "accepted"), vote, has_chosen),
    ];
    for (row, (name, content, is_solid)) in rows.into_iter().enumerate() {
        let (body, ink) = match is_down {
            true => (Style::stroke(Color::Gray, 1.5).filled(Color::Surface).dashed(), Color::Gray),
            false => {
                styles(choice.filter(|_| is_solid).map(|it| circle(it.value, Fill::Solid).color()))
            }
        };
        let plain =
            layout.text.color(if ink == Color::Ink && !is_solid { Color::Muted } else { ink });
        let (content, style) = match &content {
            Some([long, short]) => ([long.as_str(), short], layout.text.color(ink).bold()),
            None => ([tr!("nothing"); 2], plain),
        };
        let rect = layout.box_of(row, node);
        labelled_box(scene, rect, body, &[(&[name], plain), (&content, style)]);
        scene.add_hit(Hit::pointer_only(RunTarget::Process(&id), &description, rect));
    }
}

/// Draws the bracket of a majority below a row of boxes.
fn draw_majority(
    layout: &Layout,
    (row, color): (usize, Color),
    members: NodeSet,
    labels: &[&str],
    scene: &mut Scene,
) {
    let boxes: Vec<Rect> = members.iter().map(|node| layout.box_of(row, node)).collect();
    let (Some(first), Some(last)) = (boxes.first(), boxes.last()) else { return };
    let ticks: Vec<f32> = boxes.iter().map(|rect| rect.center().x).collect();
    glyph::bracket(scene, &ticks, first.bottom(), color);
    let area = Rect::new(first.x, first.bottom(), last.right() - first.x, BRACKET_HEIGHT - 2.0);
    let (_, room) = area.split_top(9.0);
    scene.fit_text(room, labels, layout.text.bold().color(color));
    let hit = Hit::pointer_only(TriangleTarget::Majority(row as u8 + 1), labels[0], area);
    scene.add_hit(hit.symbol("majority"));
}
