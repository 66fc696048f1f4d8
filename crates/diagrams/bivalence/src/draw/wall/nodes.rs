//! Draws one run of a wall: as a triangle or a stack of nodes, or as lanes along which it plays.

use crate::draw::cell;
use crate::wall::run::{NODES, Network, WallRun};
use crate::wall::{PaintedWall, text};
use figure::names::node::marked;
use i18n::tr;
use machine::NodeId;
use scene::{Color, Glide, HAIRLINE, Point, Rect, Scene, Style, TEXT, TextStyle, tokens};

/// The radius of a small node.
const RADIUS: f32 = 10.0;
/// The share of a played run in which its messages travel. The decisions appear afterwards.
const TRAVEL: f32 = 0.85;

/// Draws a node with its proposal. A node that crashes is dashed.
fn disc(run: &WallRun, node: NodeId, (at, radius): (Point, f32), scene: &mut Scene) {
    let style = Style::stroke(Color::Ink, radius / 8.0).filled(Color::Surface);
    scene.circle(at, radius, if run.network.crashes(node) { style.dashed() } else { style });
    let style = TextStyle::new(radius.max(13.0)).bold().middle();
    scene.text_middle(at, run.proposals[node.index()].to_string(), style);
}

fn arrow(from: Point, to: Point, (color, width): (Color, f32), scene: &mut Scene) {
    scene.line(from, to.toward(from, 3.0), Style::stroke(color, width));
    scene.arrow_head(from, to, 2.0 + width, Style::fill(color));
}

/// Returns the colour and the width of a small arrow. In a synchronous round, only the messages of a
/// crashing node are in doubt, so all others are faint.
fn small_arrow_style(run: &WallRun, sender: NodeId) -> (Color, f32) {
    match run.network {
        Network::Hears(_) => (Color::Muted, 1.25),
        network if network.crashes(sender) => (Color::Ink, 2.0),
        _ => (Color::Gray, 1.0),
    }
}

/// Returns the place of a node in a stack, which has one row for each node.
pub fn stack_place(area: Rect, node: NodeId) -> Point {
    let inner = area.inset(0.0, RADIUS);
    Point::new(inner.center().x, inner.y + inner.h * f32::from(node.0) / 2.0)
}

/// Draws the nodes of a run below each other, without their names, and an arrow for each message of
/// its first round that arrives. Arrows run down on the right, and up on the left.
pub fn stack(run: &WallRun, area: Rect, scene: &mut Scene) {
    for delivery in run.deliveries.iter().filter(|it| it.round == 0) {
        let (from, to) = (stack_place(area, delivery.from), stack_place(area, delivery.to));
        let (sign, (color, width)) =
            ((to.y - from.y).signum(), small_arrow_style(run, delivery.from));
        let ends = |dx: f32, dy: f32| {
            (from.offset(sign * dx, sign * dy), to.offset(sign * dx, -sign * dy))
        };
        if delivery.from.0.abs_diff(delivery.to.0) == 1 {
            let (start, tip) = ends(3.5, RADIUS + 0.5);
            arrow(start, tip, (color, width), scene);
            continue;
        }
        // The arrow bends around the middle node.
        let ((start, tip), (first, second)) = (ends(9.0, 6.0), ends(16.5, 24.0));
        let path = scene.path().move_to(start).cubic_to(first, second, tip.toward(second, 3.0));
        path.draw(Style::stroke(color, width));
        scene.arrow_head(second, tip, 2.0 + width, Style::fill(color));
    }
    for node in NODES {
        disc(run, node, (stack_place(area, node), RADIUS), scene);
    }
}

/// Draws the nodes of a run, and an arrow for each message of its first round that arrives.
///
/// With a `focus`, the triangle is large. The messages to that node stand out, and the other nodes
/// have an observer's ring. In a row of triangles, only the first needs the nodes' names.
pub fn triangle(
    run: &WallRun,
    area: Rect,
    focus: Option<NodeId>,
    has_names: bool,
    scene: &mut Scene,
) {
    let radius = if focus.is_some() { 17.0 } else { RADIUS };
    let (ring, label) = (if focus.is_some() { 5.0 } else { 0.0 }, 14.0);
    let inner = area.inset(radius + ring + 1.0, radius + ring);
    let bottom = inner.bottom() - label;
    let places = [(inner.center().x, inner.y), (inner.x, bottom), (inner.right(), bottom)];
    let places = places.map(|(x, y)| Point::new(x, y));
    for delivery in run.deliveries.iter().filter(|it| it.round == 0) {
        let (from, to) = (places[delivery.from.index()], places[delivery.to.index()]);
        // Each direction keeps to its own side, so that two opposite arrows do not overlap.
        let side = 0.33 * radius / from.distance(to).max(1.0);
        let shifted = |point: Point| point.offset((to.y - from.y) * side, (from.x - to.x) * side);
        let gap = radius + ring + 1.0;
        let style = if focus == Some(delivery.to) {
            (Color::Ink, 2.6)
        } else {
            small_arrow_style(run, delivery.from)
        };
        arrow(shifted(from.toward(to, gap)), shifted(to.toward(from, gap)), style, scene);
    }
    for (node, at) in NODES.into_iter().zip(places) {
        if focus.is_some_and(|focus| focus != node) {
            scene.circle(at, radius + ring, Style::fill(Color::Yellow));
        }
        disc(run, node, (at, radius), scene);
        if !has_names {
            continue;
        }
        let distance = radius + ring + 9.0;
        let at =
            if node == NODES[0] { at.offset(-distance, 0.0) } else { at.offset(0.0, distance) };
        scene.fit_text(Rect::around(at, 8.0, 8.0), &[&marked(node)], TEXT.muted().middle());
    }
}

/// Plays a run from left to right: the proposals, the messages and the painted decisions.
pub fn lanes(painted: &PaintedWall<'_>, index: usize, area: Rect, glide: Glide, scene: &mut Scene) {
    let (wall, progress) = (painted.wall, (1.0 - glide.change) / TRAVEL);
    let run = &wall.runs[index];
    let (title, area) = area.centered(area.w.min(480.0), area.h).split_left(56.0);
    scene.fit_text(title, &[&tr!("Run {number}", number = index + 1)], TEXT.bold());
    let (start, end) = (area.x + 22.0 + RADIUS, area.right() - 84.0);
    let rounds = f32::from(wall.rounds);
    let place = |node: NodeId, round: u8| {
        let x = start + RADIUS + (end - start - RADIUS) * f32::from(round) / rounds;
        Point::new(x, area.row(node.index(), NODES.len(), 0.0).center().y)
    };
    for node in NODES {
        let y = place(node, 0).y;
        let room = Rect::new(area.x, y - 8.0, 18.0, 16.0);
        scene.fit_text(room, &[&marked(node)], TEXT.muted().middle());
        let room = Rect::new(end + 2.0, y - RADIUS, 82.0, 2.0 * RADIUS);
        if let Some(brick) = wall.brick(index, node) {
            scene.line(place(node, 0), place(node, wall.rounds), HAIRLINE);
            let paint = brick.paint(&painted.painting);
            if progress >= 1.0 {
                cell::shape(scene, room, paint, if paint.is_some() { 0.0 } else { 1.0 });
                let (color, symbol) = cell::look(paint);
                let style = TEXT.bold().middle().color(tokens::text_on(color));
                scene.fit_text(room, &[text::decision(paint), symbol], style);
            }
        } else {
            scene.fit_text(room, &[tr!("crashed")], TEXT.muted().middle());
        }
        disc(run, node, (Point::new(start, y), RADIUS), scene);
    }
    for delivery in &run.deliveries {
        let share = (progress * rounds - f32::from(delivery.round)).min(1.0);
        let (from, to) =
            (place(delivery.from, delivery.round), place(delivery.to, delivery.round + 1));
        if share > 0.05 {
            arrow(from, from.lerp(to, share), (Color::Ink, 1.5), scene);
        }
    }
}
