//! The pane "All branches": the run's path through the tree of schedules, from the top down.
//!
//! Each row holds one configuration of the run (a [`Level`]), among its *siblings*: the
//! configurations to which the other possible deliveries would have led. The last row holds the
//! *pending* deliveries, which can happen next. The *valency meter*, at the top right, has one
//! small mark for each configuration so far.

use super::{MARGIN, Picture, TreeRegion, glyph, heading};
use crate::game::event;
use crate::play::{Chooser, ScheduleInput, UserChoice};
use crate::snapshot::{Branch, Level};
use crate::target::{BivalenceTarget, Deliverable};
use crate::text;
use figure::RunTarget;
use i18n::tr;
use model_checker::valency::Valency;
use scene::{Color, Hit, Point, Rect, Scene, Style, TEXT, TextStyle, metrics};

/// The text style of a delivery's label.
const NAME: TextStyle = TEXT.bold();

/// The space above the first row and below the last row.
const TOP_MARGIN: f32 = 64.0;
const BOTTOM_MARGIN: f32 = 44.0;

/// The largest distances between rows, and between the branches of a row.
const ROW_HEIGHT_MAX: f32 = 92.0;
const COLUMN_WIDTH_MAX: f32 = 82.0;

/// The alpha of an alternative that is not bivalent.
const FADED: u8 = 130;

/// The line style of a delivery that can happen next.
pub const PENDING: Style = Style::stroke(Color::Gray, 1.25).dashed();

/// The smallest width that is reserved at each side for the labels of deliveries.
const LABEL_WIDTH_MIN: f32 = 50.0;
/// The smallest row height at which a chosen delivery has a label.
const LABELLED_ROW_MIN: f32 = 34.0;
/// The total side margins of the row of pending deliveries.
const PENDING_MARGINS: f32 = 24.0;
/// The gap between the current configuration and the ring around it.
const RING_GAP: f32 = 7.0;
/// The view's width above which captions appear left of the tree, and the width of a caption.
const CAPTIONED_WIDTH: f32 = 380.0;
const CAPTION_WIDTH: f32 = 96.0;
/// The distance between two marks of the valency meter.
const METER_PITCH: f32 = 10.0;

/// Returns the line style of a delivery that the given scheduler chose.
pub fn taken_style(chooser: Chooser) -> Style {
    Style::stroke(if chooser == Chooser::Random { Color::Gray } else { Color::Red }, 2.25)
}

/// The positions and sizes of the tree's rows.
struct TreeLayout {
    area: Rect,
    top: f32,
    row_height: f32,
    path_radius: f32,
    sibling_radius: f32,
    /// The total width reserved at both sides for the labels of deliveries.
    labels_width: f32,
}

impl TreeLayout {
    fn new(area: Rect, levels: &[Level]) -> Self {
        let top = area.y + TOP_MARGIN;
        let row_height = ((area.h - TOP_MARGIN - BOTTOM_MARGIN) / levels.len().max(1) as f32)
            .min(ROW_HEIGHT_MAX);
        let path_radius = (row_height * 0.24).min(17.0);
        let taken =
            levels.iter().filter_map(|level| level.taken.map(|(index, _)| &level.branches[index]));
        let widths = taken.map(|branch| metrics::text_width(&taken_name(branch), NAME.font));
        let labels_width = 2.0 * widths.fold(LABEL_WIDTH_MIN, f32::max);
        let sibling_radius = (row_height * 0.17).min(11.0);
        Self { area, top, row_height, path_radius, sibling_radius, labels_width }
    }

    fn y(&self, row: usize) -> f32 {
        self.top + self.row_height * row as f32
    }

    /// Returns the x coordinate of branch `index` of `count`, leaving room for labels at both
    /// sides.
    fn x(&self, index: usize, count: usize) -> f32 {
        self.spread(index, count, self.labels_width)
    }

    /// Returns the x coordinate of item `index` of `count`, with total side margins of `margins`.
    fn spread(&self, index: usize, count: usize, margins: f32) -> f32 {
        let pitch = ((self.area.w - margins) / count.max(1) as f32).min(COLUMN_WIDTH_MAX);
        self.area.center().x + (index as f32 - (count as f32 - 1.0) / 2.0) * pitch
    }
}

/// Draws the tree into `area`. Returns its position.
pub fn draw(picture: &Picture<'_>, area: Rect, scene: &mut Scene) -> TreeRegion {
    heading(scene, area, tr!("All branches"));
    let levels = &picture.snapshot.levels;
    let layout = TreeLayout::new(area, levels);
    // The position of each level. Its x follows from the branch that the previous level took.
    let mut positions = vec![Point::new(area.center().x, layout.y(0))];
    for (row, level) in levels.iter().enumerate() {
        let position = level.taken.map(|(index, _)| {
            let count = if picture.siblings { level.branches.len() } else { 1 };
            let index = if picture.siblings { index } else { 0 };
            Point::new(layout.x(index, count), layout.y(row + 1))
        });
        positions.extend(position);
    }
    scene.clip(area, |scene| {
        // Pending deliveries come first among the hits, so that the number keys reach them.
        if let (Some(now), Some(at)) = (levels.last(), positions.last()) {
            draw_pending(picture, scene, (&layout, levels.len()), (now, *at));
        }
        for row in (0..levels.len()).rev() {
            draw_level(picture, scene, &layout, (row, &positions));
        }
        draw_earlier_stub(picture, scene, positions[0], layout.path_radius);
    });
    draw_captions(picture, scene, &layout, &positions);
    TreeRegion { area, row_height: layout.row_height }
}

/// Draws the stub that represents the deliveries before the first visible level.
fn draw_earlier_stub(picture: &Picture<'_>, scene: &mut Scene, first: Point, radius: f32) {
    let hidden = picture.snapshot.levels.first().map_or(0, |level| level.step);
    if hidden == 0 {
        return;
    }
    let stub_length = 14.0;
    let top = first.offset(0.0, -radius - stub_length);
    scene.line(top, first.offset(0.0, -radius), Style::stroke(Color::Red, 2.25).dashed());
    let text = tr!("{count} earlier delivery" | "{count} earlier" % hidden);
    scene.text_middle(top.offset(10.0, 2.0), text, TextStyle::new(11.0).muted());
    // The hit region covers the stub and its label.
    let rect = Rect::around(top.offset(30.0, 0.0), 44.0, 11.0);
    let target = BivalenceTarget::Configuration(hidden - 1);
    scene.add_hit(Hit::new(target, tr!("Back to delivery {step}", step = hidden - 1), rect));
}

fn draw_level(
    picture: &Picture<'_>,
    scene: &mut Scene,
    layout: &TreeLayout,
    (row, positions): (usize, &[Point]),
) {
    let (level, position) = (&picture.snapshot.levels[row], positions[row]);
    if let Some((chosen, chooser)) = level.taken {
        for (index, branch) in level.branches.iter().enumerate() {
            if index != chosen && picture.siblings {
                let to = Point::new(layout.x(index, level.branches.len()), layout.y(row + 1));
                draw_sibling(scene, layout, (position, to), (level, branch));
            }
        }
        let to = positions[row + 1];
        let style = taken_style(chooser);
        let tip = to.offset(0.0, -layout.path_radius - 4.0);
        curve(scene, position.offset(0.0, layout.path_radius), tip, style);
        scene.arrow_head(tip.offset(0.0, -8.0), tip, 5.0, style);
        label_taken(scene, layout, (position, to), (&level.branches[chosen], chooser));
        let symbol = if chooser == Chooser::Random { "drawn" } else { "taken" };
        let hit = Hit::pointer_only(
            BivalenceTarget::Turn(level.step + 1),
            taken_name(&level.branches[chosen]),
            Rect::around(tip, 4.0, 4.0),
        );
        scene.add_hit(hit.symbol(symbol).along(position, tip));
    }
    let is_current = row + 1 == picture.snapshot.levels.len();
    if is_current {
        let ring_radius = layout.path_radius * glyph::DIAMOND_SCALE + RING_GAP;
        scene.circle(position, ring_radius, Style::stroke(Color::Ink, 1.75));
        let hit = Hit::pointer_only(
            RunTarget::Playhead,
            tr!("Current configuration"),
            Rect::around(position, ring_radius, ring_radius),
        );
        scene.add_hit(hit.symbol("now"));
    }
    glyph::draw(scene, position, level.status, layout.path_radius);
    let target = BivalenceTarget::Configuration(level.step);
    let label = text::after(level.step, &text::status(level.status));
    let reach = layout.path_radius + 4.0;
    scene.add_hit(Hit::new(target, label, Rect::around(position, reach, reach)));
}

/// Labels the arrow of the chosen delivery.
fn label_taken(
    scene: &mut Scene,
    layout: &TreeLayout,
    (from, to): (Point, Point),
    (branch, chooser): (&Branch, Chooser),
) {
    let color = if chooser == Chooser::Random { Color::Muted } else { Color::Red };
    let text_style = NAME.color(color);
    // Put the label on the side away from the arrow.
    let points_left = to.x < from.x;
    let text_style = if points_left { text_style.end() } else { text_style };
    let dx = if points_left { -layout.path_radius - 6.0 } else { layout.path_radius + 6.0 };
    if layout.row_height >= LABELLED_ROW_MIN {
        scene.text_middle(to.offset(dx, -layout.path_radius - 9.0), taken_name(branch), text_style);
    }
}

fn taken_name(branch: &Branch) -> String {
    let name = event(branch.delivery.to, branch.delivery.from);
    if branch.tossed { tr!("{name}, coin") } else { name }
}

fn draw_sibling(
    scene: &mut Scene,
    layout: &TreeLayout,
    (from, to): (Point, Point),
    (level, branch): (&Level, &Branch),
) {
    let end = to.offset(0.0, -layout.sibling_radius - 2.0);
    curve(scene, from.offset(0.0, layout.path_radius), end, Style::stroke(Color::Line, 1.25));
    // A bivalent alternative would have served the adversary equally well. The others are faded.
    let alpha = if branch.status.valency == Valency::Bivalent { glyph::OPAQUE } else { FADED };
    glyph::draw_with_alpha(scene, to, branch.status, layout.sibling_radius, alpha);
    let (receiver, sender) = branch.pair();
    let input = ScheduleInput { at: level.step, choice: UserChoice::Deliver(receiver, sender) };
    let label = tr!(
        "{name} instead of delivery {step}: {status}",
        name = event(receiver, sender),
        step = level.step + 1,
        status = text::status(branch.status)
    );
    let rect = Rect::around(to, layout.sibling_radius + 4.0, layout.sibling_radius + 4.0);
    scene.add_hit(Hit::pointer_only(BivalenceTarget::Alternative(input), label, rect));
}

fn draw_pending(
    picture: &Picture<'_>,
    scene: &mut Scene,
    (layout, row): (&TreeLayout, usize),
    (now, from): (&Level, Point),
) {
    let count = now.branches.len();
    for (index, branch) in now.branches.iter().enumerate() {
        let to = Point::new(layout.spread(index, count, PENDING_MARGINS), layout.y(row));
        let end = to.offset(0.0, -layout.sibling_radius - 5.0);
        let start = from.offset(0.0, layout.path_radius * glyph::DIAMOND_SCALE + RING_GAP);
        curve(scene, start, end, PENDING);
        let picked =
            picture.snapshot.delay.as_ref().is_some_and(|delay| delay.pair == branch.pair());
        if picked {
            let ring = Style::stroke(Color::Ink, 1.0).dotted();
            let ring_radius = layout.sibling_radius * glyph::DIAMOND_SCALE + 5.0;
            scene.circle(to, ring_radius, ring);
            let rect = Rect::around(to, ring_radius, ring_radius);
            let label = tr!("The delivery that Proof steps explains.");
            scene.add_hit(
                Hit::pointer_only(BivalenceTarget::Explained, label, rect).symbol("picked"),
            );
        }
        let radius = layout.sibling_radius.max(glyph::LABELLED_SIZE);
        glyph::draw(scene, to, branch.status, radius);
        let (receiver, sender) = branch.pair();
        let name = event(receiver, sender);
        let below = to.offset(0.0, radius * glyph::DIAMOND_SCALE + 12.0);
        let width = ((layout.area.w - PENDING_MARGINS) / count as f32).min(COLUMN_WIDTH_MAX);
        draw_name(scene, below, (&name, width));
        let target = BivalenceTarget::Pending(Deliverable(receiver, sender));
        let label = text::pending(branch);
        for (from, to) in hit_segments(start, end) {
            let hit = Hit::pointer_only(target, &*label, Rect::around(to, 4.0, 4.0));
            scene.add_hit(hit.symbol("pending").along(from, to));
        }
        // The hit region covers the symbol and the name below it.
        let rect = Rect::around(to.offset(0.0, 9.0), (width / 2.0 - 1.0).min(30.0), 26.0);
        scene.add_hit(Hit::new(target, label, rect));
    }
}

/// Draws an event's name, on two lines if it does not fit the given width.
fn draw_name(scene: &mut Scene, at: Point, (name, width): (&str, f32)) {
    let text_style = TextStyle::new(11.0).middle();
    // The lower bound keeps a name in a narrow column from taking a third line.
    let width = (width - 4.0).max(metrics::text_width(name, text_style.font) * 0.85);
    let lines = metrics::wrap(name, text_style.font, width);
    let line_height = 12.0;
    for (line, text) in lines.into_iter().enumerate() {
        scene.text_middle(at.offset(0.0, line_height * line as f32), text, text_style);
    }
}

/// Draws a branch of the tree.
fn curve(scene: &mut Scene, from: Point, to: Point, style: Style) {
    let (first, second) = control_points(from, to);
    scene.path().move_to(from).cubic_to(first, second, to).draw(style);
}

/// Returns the Bézier control points of a branch, which leaves and arrives vertically.
fn control_points(from: Point, to: Point) -> (Point, Point) {
    let reach = (to.y - from.y) * 0.62;
    (from.offset(0.0, reach), to.offset(0.0, -reach * 0.7))
}

/// Approximates a branch by three straight segments, for hit testing.
fn hit_segments(from: Point, to: Point) -> [(Point, Point); 3] {
    let (first, second) = control_points(from, to);
    // De Casteljau's algorithm for a point on the curve.
    let at = |share: f32| {
        let (a, b, c) =
            (from.lerp(first, share), first.lerp(second, share), second.lerp(to, share));
        a.lerp(b, share).lerp(b.lerp(c, share), share)
    };
    let middle = [0.35, 0.65].map(at);
    [(from, middle[0]), (middle[0], middle[1]), (middle[1], to)]
}

/// Draws the captions of the initial and current configurations, and the valency meter.
fn draw_captions(
    picture: &Picture<'_>,
    scene: &mut Scene,
    layout: &TreeLayout,
    positions: &[Point],
) {
    let snapshot = picture.snapshot;
    let (area, wide) = (layout.area, layout.area.w > CAPTIONED_WIDTH);
    draw_meter(picture, scene, area);
    let Some(now) = snapshot.levels.last() else { return };
    let x = area.x + MARGIN;
    let (clearance, title_rise, detail_drop) = (20.0, 8.0, 9.0);
    // A caption must fit to the left of the row's leftmost configuration.
    let has_room = |row: usize| {
        let count = row.checked_sub(1).map_or(1, |before| snapshot.levels[before].branches.len());
        let shown = if picture.siblings { count } else { 1 };
        wide && layout.x(0, shown) - clearance > x + CAPTION_WIDTH
    };
    let caption = |scene: &mut Scene, row: usize, title: &str, detail: &str| {
        scene.text_middle(Point::new(x, positions[row].y - title_rise), title, TEXT.bold());
        scene.text_middle(Point::new(x, positions[row].y + detail_drop), detail, TEXT.muted());
    };
    if snapshot.levels[0].step == 0 && has_room(0) {
        let inputs = tr!("inputs {inputs}", inputs = text::inputs(picture.run.inputs));
        caption(scene, 0, &inputs, text::possible_decisions(snapshot.levels[0].status.valency));
    }
    let row = snapshot.levels.len() - 1;
    let pending = match now.branches.len() {
        0 => tr!("no delivery possible").to_owned(),
        count => tr!("{count} delivery possible" | "{count} possible" % count),
    };
    if row > 0 && has_room(row) {
        let text = if picture.is_users_turn { tr!("your turn") } else { tr!("run" => "now") };
        caption(scene, row, text, &pending);
    } else if now.branches.is_empty() {
        let below = positions[row].offset(0.0, layout.path_radius + 26.0);
        scene.text_middle(below, pending, TEXT.muted().middle());
    }
}

/// Draws a small mark for every configuration so far, with the latest on the right.
fn draw_meter(picture: &Picture<'_>, scene: &mut Scene, area: Rect) {
    let trail = &picture.snapshot.trail;
    let (reserved_for_text, y) = (190.0, area.y + 21.0);
    let capacity = ((area.w - reserved_for_text) / METER_PITCH).max(4.0) as usize;
    let right = area.right() - 18.0;
    let shown = trail.len().min(capacity);
    for (age, valency) in trail.iter().rev().take(shown).enumerate() {
        let at = Point::new(right - age as f32 * METER_PITCH, y);
        glyph::dot(scene, at, *valency, 3.6);
    }
    let bivalent = trail.iter().filter(|valency| **valency == Valency::Bivalent).count();
    let text = tr!("{bivalent} bivalent");
    let at = Point::new(right - shown as f32 * METER_PITCH + 2.0, y);
    let label = tr!("Bivalent configurations so far: {bivalent} of {all}", all = trail.len());
    // The hit region covers the count and the marks to its right.
    let rect = Rect::new(at.x - 60.0, at.y - 9.0, right - at.x + 68.0, 18.0);
    scene.add_hit(Hit::pointer_only(BivalenceTarget::Trail, label, rect));
    scene.text_middle(at, text, TextStyle::new(11.0).muted().end());
}
