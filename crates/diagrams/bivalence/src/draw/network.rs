//! The processes of the main picture, in a triangle, each with its tally. The dealer of a common
//! coin is in the middle.

mod messages;

pub use messages::ring;

use super::Picture;
use crate::game::{PROCESSES, name};
use crate::params::{CoinRule, Protocol};
use crate::tally::{Tally, digit};
use crate::target::BivalenceTarget;
use crate::text;
use diagram_kit::cast::{self, Fill, Line, MESSAGE_RADIUS, Node, Side, Status, Value};
use diagram_kit::network::lane;
use i18n::tr;
use machine::NodeId;
use scene::metrics::text_width;
use scene::{Color, Hit, Point, Rect, Scene, Style, TEXT, TextStyle};

/// The height of a tally, with the gap to its process.
const TALLY_HEIGHT: f32 = 29.0;
/// The height below which the first process has its tally beside it.
const LOW: f32 = 270.0;
const DEALER: NodeId = NodeId(PROCESSES);
const DEALER_RADIUS: f32 = 17.0;

/// The positions and the size of the processes.
struct Triangle {
    area: Rect,
    /// The centres of the processes, and then the middle.
    centres: [Point; 4],
    radius: f32,
    /// The height of the row below the lower processes, for names that are too long for their sides.
    name_row: f32,
}

impl Triangle {
    fn new(area: Rect, scene: &Scene) -> Self {
        let radius = cast::node_radius(scene, area.h / 8.0);
        let area = area.centered(area.w, area.h.min(area.w * 1.1));
        let top = area.y + radius + if area.h < LOW { 1.0 } else { TALLY_HEIGHT };
        let has_long_name = scene.names.iter().any(|(_, name)| text_width(name, TEXT.font) > 20.0);
        let name_row = if has_long_name { 19.0 } else { 0.0 };
        let base = Point::new(area.center().x, area.bottom() - radius - name_row - TALLY_HEIGHT);
        let (apex, spread) = (Point::new(base.x, top), (area.w / 2.0 - radius - 30.0).max(1.0));
        let [left, right] = [-spread, spread].map(|dx| base.offset(dx, 0.0));
        Self { area, centres: [apex, left, right, apex.lerp(base, 0.64)], radius, name_row }
    }

    /// Returns the way of a token's centre. Each direction of a link has its own side.
    fn lane(&self, from: NodeId, to: NodeId) -> Line {
        let link = (self.centres[from.index()], self.centres[to.index()]);
        let reach = |node| if node == DEALER { DEALER_RADIUS } else { self.radius } + 5.0;
        let side = if from.max(to) == DEALER { 0.0 } else { MESSAGE_RADIUS + 1.0 };
        lane(link, (reach(from), reach(to)), side)
    }

    /// Returns the room for the tally of a process.
    fn tally_room(&self, node: NodeId) -> Rect {
        let (area, at) = (self.area, self.centres[node.index()]);
        let row = |dy: f32| Rect { y: at.y + dy - 12.0, h: 24.0, ..area };
        let reach = self.radius + TALLY_HEIGHT - 12.0;
        match node.0 {
            0 if area.h < LOW => row(12.0 - self.radius).split_left(area.w / 2.0 + self.radius).1,
            0 => row(-reach).inset(area.w * 0.22, 0.0),
            1 => row(reach + self.name_row).split_left(area.w / 2.0).0,
            _ => row(reach + self.name_row).split_left(area.w / 2.0).1,
        }
        .inset(1.0, 0.0)
    }

    /// Draws a tally on a backdrop. In a narrow room, its result takes the place of its label.
    fn draw_tally(&self, scene: &mut Scene, node: NodeId, tally: &Tally) {
        let (room, slots) = (self.tally_room(node), cast::slots_width(tally.needed));
        let style = TextStyle::new(if cast::fills_page(scene) { 15.0 } else { 13.0 }).middle();
        let free = (room.w - slots - 4.0).max(0.0);
        let width = |text: &str, style: TextStyle| {
            if text.is_empty() { 0.0 } else { (text_width(text, style.font) + 6.0).min(free) }
        };
        let result = width(&tally.result, style.bold());
        let label = Some(width(&tally.label, style)).filter(|it| it + result <= free);
        let before = label.unwrap_or(0.0) + 2.0;
        let w = before + slots + result + 2.0;
        let x = (self.centres[node.index()].x - w / 2.0).min(room.right() - w).max(room.x);
        let backdrop = Rect { x, w, ..room };
        scene.rect(backdrop, 6.0, Style::fill(Color::Surface).outlined(Color::Line, 1.0));
        let (left, rest) = backdrop.split_left(before);
        let (middle, right) = rest.split_left(slots);
        cast::slots(scene, middle.center(), tally.needed, &tally.counted);
        if label.is_some() && !tally.label.is_empty() {
            scene.fit_text(left, &[&tally.label], style.muted());
        }
        if !tally.result.is_empty() {
            scene.fit_text(right, &[&tally.result], style.bold());
        }
    }
}

/// Writes the round into the top left corner of `area`. The other corner has the rule by which a
/// "?" can force 0.
fn draw_round(picture: &Picture<'_>, area: Rect, scene: &mut Scene) {
    let Picture { run, params, motion, .. } = *picture;
    let Some(round) = run.slowest_round(motion.step) else { return };
    let share = if area.h < LOW { 0.28 } else { 0.22 };
    let room = Rect::new(area.x + 2.0, area.y + 4.0, area.w * share - 2.0, 50.0);
    let wordings = [&*tr!("Round {round}: still no decision"), &tr!("Round {round}")];
    let is_overdue = round > 1 && picture.status(motion.shown).decided == 0;
    scene.fit_text_top(room, &wordings[usize::from(!is_overdue)..], TEXT.bold());
    if params.defaults_to_zero() && area.h >= LOW && !scene.is_narrow() {
        let room = Rect::new(area.x + area.w * 0.66, area.y + TALLY_HEIGHT, area.w * 0.33, 90.0);
        let rule = tr!("Each decides once two reports name a value. After two “?”, it votes 0.");
        scene.fit_text_top(room, &[rule], TEXT.muted().end());
    }
}

/// Draws the processes and their messages into `area`.
pub fn draw(picture: &Picture<'_>, area: Rect, scene: &mut Scene) {
    let Picture { run, params, motion, .. } = *picture;
    let triangle = Triangle::new(area, scene);
    let has_dealer = params.protocol == Protocol::BenOr
        && matches!(params.toss, CoinRule::Common | CoinRule::Early);
    let centres = &triangle.centres[..usize::from(PROCESSES) + usize::from(has_dealer)];
    for (index, &from) in centres.iter().enumerate() {
        for &to in &centres[..index] {
            scene.line(from, to, Style::stroke(Color::Line, 1.0));
        }
    }
    draw_round(picture, triangle.area, scene);
    for (index, summary) in (0..).zip(run.executions[motion.shown as usize].summaries()) {
        let (node, process) = (NodeId(index), name(NodeId(index)));
        triangle.draw_tally(scene, node, &Tally::of(run, params, node, motion));
        let value = match summary.decided {
            Some(value) => digit(value, Fill::Solid),
            None => digit(summary.value.unwrap_or(run.input(node)), Fill::Hollow),
        };
        let status = if summary.dead { Status::Crashed } else { Status::Running };
        let target = BivalenceTarget::Process(index);
        let side = match index {
            1.. if triangle.name_row > 0.0 => Side::Below,
            2 => Side::Right,
            _ => Side::Left,
        };
        let body = Node { target: target.into(), name: &process, value, status, was_down: false }
            .draw(scene, centres[node.index()], triangle.radius, side, picture.play.beat);
        let label = tr!("State of {process}: {state}.", state = text::process_state(&summary));
        scene.add_hit(Hit::pointer_only(target, label, body));
    }
    if let Some(&at) = centres.get(DEALER.index()) {
        let value = Value::new(name(DEALER), Fill::Hollow);
        let body = Rect::around(at, cast::half_width(&value), DEALER_RADIUS);
        cast::token(scene, body, &value);
        scene.add_hit(Hit::pointer_only(BivalenceTarget::Process(DEALER.0), value.text, body));
    }
    messages::draw(picture, &triangle, scene);
}
