//! The processes of the main picture, each with the tally of the messages that it has counted.

use super::{Picture, messages};
use crate::edges::Process;
use crate::protocol::{Protocol, Timer};
use crate::tally::Tally;
use crate::text;
use crate::voting::Voting;
use diagram_kit::agreement::actor;
use diagram_kit::cast::{self, Fill, Node, Side, Value};
use figure::names::node::marked;
use i18n::tr;
use machine::{NodeId, NodeSet};
use scene::label::{extent, is_free};
use scene::{Color, Hit, Point, Rect, Scene, Style, TextStyle, sin_cos};
use std::f32::consts::TAU;

/// The height of a tally, with the gap to its process.
const TALLY_HEIGHT: f32 = 26.0;
/// The room that a tally keeps for its result.
const RESULT_WIDTH: f32 = 83.0;
/// The distance between the dots that replace the slots in a crowded picture.
const DOT_STEP: f32 = 8.0;

/// The positions and the size of the processes.
pub struct Ring {
    /// The centre of each process.
    pub centres: Vec<Point>,
    /// The radius of a process.
    pub radius: f32,
    /// The room for the processes and their labels.
    field: Rect,
    /// True if the processes are too small to be told from tokens. Dots then replace tokens and slots.
    pub is_small: bool,
}

impl Ring {
    /// Places the processes anticlockwise from the top.
    fn new(count: usize, field: Rect, scene: &Scene) -> Self {
        let radii = count as f32 + 7.0;
        let radius_max = (field.h / radii).min(field.w / 12.0);
        let radius = cast::node_radius(scene, radius_max);
        let is_small = count > 3 && !cast::fills_page(scene);
        let margin = if is_small { DOT_STEP + 2.0 } else { TALLY_HEIGHT };
        let room = field.inset(0.0, (radius + margin).min(field.h / 2.0));
        let centres = if count == 3 {
            let bottom = Point::new(room.center().x, room.bottom());
            let spread = (field.w * 0.3).min(room.h * 1.4);
            vec![
                bottom.offset(0.0, -room.h),
                bottom.offset(-spread, 0.0),
                bottom.offset(spread, 0.0),
            ]
        } else {
            let on_ellipse = |index: usize| {
                let (sin, cos) = sin_cos(TAU * index as f32 / count as f32);
                // The ellipse widens towards its bottom, and leaves room for the heading.
                room.center().offset(-sin * field.w * (0.33 - 0.13 * cos), -cos * room.h / 2.0)
            };
            (0..count).map(on_ellipse).collect()
        };
        Self { centres, radius, field, is_small }
    }

    /// Returns true if a rectangle covers no process, and stays clear of the triangle.
    pub fn is_clear(&self, rect: Rect) -> bool {
        self.centres.iter().all(|&centre| rect.distance(centre) >= self.radius)
            && rect.right() <= self.field.right() + 8.0
            && rect.bottom() <= self.field.bottom() + 8.0
    }

    /// Draws a tally above the first process, or below any other.
    fn draw_tally(&self, node: NodeId, tally: &Tally, scene: &mut Scene) {
        let (centre, is_crowded) = (self.centres[node.index()], self.centres.len() > 3);
        let away = |gap: f32| {
            centre.offset(0.0, (self.radius + gap) * if node.0 == 0 { -1.0 } else { 1.0 })
        };
        let (mut at, half) = (away(TALLY_HEIGHT - 10.0), cast::slots_width(tally.needed) / 2.0);
        at.x =
            at.x.min(self.field.right() + 2.0 - half - if is_crowded { 0.0 } else { RESULT_WIDTH });
        let row = Rect::around(at, half, 9.0);
        if self.is_small || !is_free(scene, row) || !self.is_clear(row) {
            return draw_dots(away(7.0), tally, scene);
        }
        let style = TextStyle::new(if cast::fills_page(scene) { 15.0 } else { 13.0 });
        let result = match tally.needed {
            0 => (at, style.middle()),
            _ => (at.offset(half + 4.0, 0.0), style),
        };
        let mut texts = vec![
            (at.offset(-half - 4.0, 0.0), tally.label, style.muted().end()),
            (result.0, &tally.result, result.1.bold()),
        ];
        texts.retain(|&(at, text, style)| {
            let rect = extent(at, text, style);
            !text.is_empty()
                && !is_crowded
                && scene.bounds().covers(rect)
                && is_free(scene, rect.inset(-6.0, 0.0))
        });
        // The plate hides the links behind the tally.
        let plate =
            texts.iter().fold(row, |all, &(at, text, style)| all.union(extent(at, text, style)));
        if plate.w > 0.0 {
            scene.rect(
                plate.inset(-4.0, -3.0),
                6.0,
                Style::fill(Color::Surface).outlined(Color::Line, 1.0),
            );
        }
        cast::slots(
            scene,
            at,
            tally.needed,
            &tally.counted.iter().map(without_name).collect::<Vec<_>>(),
        );
        for (at, text, style) in texts {
            scene.text_middle(at, text, style);
        }
    }
}

/// Replaces an author's name of a value, for which a slot has no room, with the value's colour.
fn without_name(value: &Value) -> Value {
    if cast::half_width(value) <= cast::MESSAGE_RADIUS {
        return value.clone();
    }
    Value { tint: value.tint, ..Value::new("", Fill::Pale) }
}

/// Draws a tally as a row of dots, which fill with the colours of the counted values.
fn draw_dots(centre: Point, tally: &Tally, scene: &mut Scene) {
    for index in 0..tally.needed {
        let at = centre.offset(DOT_STEP * (index as f32 + 0.5 - tally.needed as f32 / 2.0), 0.0);
        let fill =
            tally.counted.get(index).map_or(Color::Surface, |it| it.tint.unwrap_or(Color::Gray));
        scene.circle(at, 3.25, Style::stroke(Color::Gray, 1.0).filled(fill));
    }
}

/// Draws the processes and their messages into `field`.
pub fn draw(picture: &Picture<'_>, field: Rect, scene: &mut Scene) {
    let ring = Ring::new(picture.params.processes as usize, field, scene);
    for (index, &from) in ring.centres.iter().enumerate() {
        for &to in &ring.centres[..index] {
            scene.line(from, to, Style::stroke(Color::Line, 1.0));
        }
    }
    let all = NodeSet::first(ring.centres.len());
    for node in all.iter() {
        let tally = match picture.run.playhead().state(node) {
            Some(state) => picture.report().tally(node, state),
            None => Tally { result: tr!("crashed").to_owned(), ..Tally::default() },
        };
        ring.draw_tally(node, &tally, scene);
    }
    all.iter().for_each(|node| draw_process(picture, &ring, node, scene));
    messages::draw(picture, &ring, scene);
}

fn draw_process(picture: &Picture<'_>, ring: &Ring, node: NodeId, scene: &mut Scene) {
    let (world, now, at) = (picture.run.playhead(), picture.now(), ring.centres[node.index()]);
    let Process { value, status, symbol } = Process::of(picture.run, node);
    let is_waiting = value.fill != Fill::Solid;
    if let Protocol::BenOr(Voting { timeout: Some(timeout), .. }) = picture.run.setup().machine
        && let Some(due) = world.timer(node, Timer::BenOr(())).filter(|_| is_waiting)
    {
        let remaining = 1.0 - cast::progress(due.saturating_sub(timeout), due, now);
        cast::timer(scene, (at, ring.radius), remaining, Color::Gray);
    }
    let (name, was_down) = (&marked(node), picture.has_crashed(node));
    let process = Node { target: actor(node), name, value, status, was_down };
    let body = Rect::around(at, ring.radius, ring.radius);
    cast::node_body(scene, body, &process.value, status);
    let outside = if at.x > ring.centres[0].x + 1.0 { Side::Right } else { Side::Left };
    let outside = if node.0 == 0 && ring.centres.len() > 5 { Side::Below } else { outside };
    let sides = [outside, Side::Above, Side::Right, Side::Left, Side::Below];
    let has_room = |rect: Rect| ring.is_clear(rect.inset(1.0, 1.0));
    if !process.draw_name(scene, body, &sides, picture.play.beat, &has_room) {
        scene.report_dropped(&[name]);
    }
    let description = text::narrator(picture.params, picture.run).describe_process(node);
    scene.add_hit(Hit::new(process.target, description, body).symbol(symbol));
}
