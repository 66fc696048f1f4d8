//! The triangle of safety, liveness and asynchrony. Each edge gives up the opposite corner. The
//! theorem's two other assumptions, one crash and determinism, are below it.
//!
//! The *knob* marks the reader's choice. It is in the middle if all corners are kept, and otherwise
//! on an edge. A *compact* triangle is too low for that, and has its middle position at the top right.

use super::{EDGE, Picture, corners, glyph};
use crate::claim::{Assumption, Witness};
use crate::finding::Finding;
use crate::params::Params;
use crate::report::ReportInput;
use crate::target::TriangleTarget;
use i18n::tr;
use scene::layout::Span::{Fixed, Share};
use scene::{Color, Hit, Point, Rect, Scene, Style, TextStyle};

/// The greatest distance from which a dragged knob snaps to a position.
const SNAP_DISTANCE: f32 = 56.0;
/// The radius of the knob.
const KNOB_RADIUS: f32 = 10.0;
/// The width from which a triangle uses larger boxes and text.
const LARGE_WIDTH: f32 = 400.0;
/// The height of the title, unless the triangle is compact.
pub const TITLE_HEIGHT: f32 = 30.0;
/// The height of an assumption's box.
const ASSUMPTION_HEIGHT: f32 = 21.0;

/// The positions of the knob and of its possible destinations, as last drawn.
#[derive(Clone, Default)]
pub struct TriangleLayout {
    /// Each position that the knob can take, with its coordinates.
    pub positions: Vec<(KnobPosition, Point)>,
    /// The coordinates of the knob.
    pub knob: Point,
}

/// A position of the knob: the set of corners that are kept, as bits in the order of [`CORNERS`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct KnobPosition(pub u8);

/// The top, left and right corners.
pub const CORNERS: [Assumption; 3] =
    [Assumption::Safety, Assumption::Liveness, Assumption::Asynchrony];
/// Indices into [`CORNERS`].
const TOP: usize = 0;
const LEFT: usize = 1;
const RIGHT: usize = 2;

/// The position that keeps all three corners.
pub const CENTRE: KnobPosition = KnobPosition(0b111);

impl KnobPosition {
    /// Returns the parameters for this position, which keeps both of the other assumptions.
    pub fn of(self, params: &Params) -> Params {
        let mut params = Params { crash: true, deterministic: true, ..params.clone() };
        for (bit, corner) in CORNERS.into_iter().enumerate() {
            corner.set_kept(&mut params, (self.0 >> bit) & 1 == 1);
        }
        params
    }

    /// Returns the label of the action that moves the knob here.
    pub fn label(self) -> &'static str {
        match self.0 {
            0b111 => tr!("Keep all three corners"),
            0b011 => tr!("Give up asynchrony"),
            0b101 => tr!("Give up liveness"),
            0b110 => tr!("Give up safety"),
            _ => tr!("Give up several corners"),
        }
    }

    /// Returns the position on the edge opposite a corner.
    pub fn without(corner: usize) -> Self {
        Self(CENTRE.0 & !(1 << corner))
    }
}

impl TriangleLayout {
    /// Returns the position nearest to a point, if one is within reach.
    pub fn nearest(&self, to: Point) -> Option<KnobPosition> {
        let near = self.positions.iter().filter(|(_, at)| at.distance(to) < SNAP_DISTANCE);
        let nearest = near.min_by(|(_, a), (_, b)| a.distance(to).total_cmp(&b.distance(to)));
        nearest.map(|(position, _)| *position)
    }
}

/// Draws the triangle into `area`, without its knob.
pub fn draw(
    picture: &Picture<'_>,
    area: Rect,
    is_compact: bool,
    scene: &mut Scene,
) -> TriangleLayout {
    let drawing = Drawing::new(picture.params, area, is_compact);
    let [top_left, left, right, top_right] = drawing.outline;
    scene.rect(area, 8.0, Style::fill(Color::Gray).alpha(20));
    scene.path().polyline(drawing.outline).close().draw(Style::fill(Color::Surface));
    let style = if is_compact { drawing.text } else { TextStyle::new(16.0).middle() };
    scene.fit_text(drawing.title, &[tr!("Properties of the whole run")], style.bold());
    let edges = [(left, right), (top_right, right), (top_left, left)];
    let spots = [TOP, LEFT, RIGHT].map(|corner| drawing.draw_edge(scene, corner, edges[corner]));
    let centre = drawing.draw_claim(&picture.report(), scene);
    corners::draw(picture, drawing.boxes, drawing.text, scene);
    drawing.draw_assumptions(scene);
    let mut positions = vec![(CENTRE, centre)];
    positions
        .extend([TOP, LEFT, RIGHT].map(|corner| (KnobPosition::without(corner), spots[corner])));
    // If several corners are given up, the knob shows the last, which `Witness::of` prefers too.
    let dropped = CORNERS.iter().rposition(|corner| !corner.holds(picture.params));
    // `positions` has the centre first, and then the edge opposite each corner.
    let (current, knob) = positions[dropped.map_or(0, |corner| corner + 1)];
    let is_interactive = !scene.print;
    for &(position, at) in positions.iter().filter(|(it, _)| is_interactive && *it != current) {
        glyph::position(scene, at);
        let rect = Rect::around(at, 14.0, 14.0);
        let hit = Hit::new(TriangleTarget::Position(position.0), position.label(), rect);
        scene.add_hit(hit.symbol("spot"));
    }
    TriangleLayout { positions, knob }
}

/// Draws the knob at its position, or where the reader holds it.
pub fn draw_knob(picture: &Picture<'_>, layout: &TriangleLayout, scene: &mut Scene) {
    let at = picture.dragged_knob.unwrap_or(layout.knob);
    let is_impossible = Witness::of(picture.params) == Witness::Impossible;
    if !is_impossible && picture.report().voids_guarantees() {
        glyph::plain_knob(scene, at, KNOB_RADIUS);
    } else {
        glyph::knob(scene, at, (KNOB_RADIUS, is_impossible));
    }
    let label = tr!("Your choice: drag it to an edge, or back to “All three”");
    scene.add_hit(
        Hit::pointer_only(TriangleTarget::Knob, label, Rect::around(at, 13.0, 13.0)).symbol("knob"),
    );
}

struct Drawing<'a> {
    params: &'a Params,
    area: Rect,
    /// The rooms of the label “All three”, of the assumptions, and of the title.
    claim: Rect,
    assumptions: Rect,
    title: Rect,
    is_compact: bool,
    /// The boxes of the corners, in the order of [`CORNERS`].
    boxes: [Rect; 3],
    /// The outline, anticlockwise from the top left. The top box hides its blunt tip.
    outline: [Point; 4],
    /// The style of ordinary text.
    text: TextStyle,
}

impl<'a> Drawing<'a> {
    fn new(params: &'a Params, area: Rect, is_compact: bool) -> Self {
        let (width, height, text_size, gap) = match is_compact {
            true => (122.0, 36.0, 13.0, 3.0),
            false if area.w < LARGE_WIDTH => ((area.w / 2.0 - 19.0).max(0.0), 46.0, 13.0, 6.0),
            false => (190.0, 54.0, 14.0, 10.0),
        };
        let (header, figure) =
            area.inset(gap, 2.0).split_top(if is_compact { 0.0 } else { TITLE_HEIGHT });
        let area = if is_compact { figure } else { figure.inset(0.0, gap) };
        let rows = [Fixed(height), Share(1.0), Fixed(height), Fixed(gap), Fixed(ASSUMPTION_HEIGHT)];
        let [top, middle, bottom, _, assumptions] = area.rows(rows, 0.0);
        let [left, _, right] = bottom.columns([Fixed(width), Share(1.0), Fixed(width)], 0.0);
        let (apex, base_y) = (Point::new(top.center().x, top.bottom() - 4.0), bottom.y + 9.0);
        let (tip, inset) = if is_compact { (10.0, width * 0.8) } else { (10.0, 14.0) };
        let outline = [
            apex.offset(-tip, 0.0),
            Point::new(area.x + inset, base_y),
            Point::new(area.right() - inset, base_y),
            apex.offset(tip, 0.0),
        ];
        let [before, top, after] = top.columns([Share(1.0), Fixed(width), Share(1.0)], 4.0);
        let centre =
            Rect::around(middle.center().offset(0.0, middle.h * 0.17), area.w * 0.26, 19.0);
        let (title, claim) = if is_compact { (before, after) } else { (header, centre) };
        let (boxes, text) = ([top, left, right], TextStyle::new(text_size));
        Self { params, area, claim, assumptions, title, is_compact, boxes, outline, text }
    }

    /// Draws the edge opposite a corner. Returns the position of the knob on the edge.
    fn draw_edge(&self, scene: &mut Scene, corner: usize, (from, to): (Point, Point)) -> Point {
        let is_chosen = !CORNERS[corner].holds(self.params);
        scene.line(from, to, if is_chosen { Style::stroke(Color::Ink, 3.5) } else { EDGE });
        // A slim triangle has room for a label only beside the upper part of a slope.
        let slope_share = if self.is_compact { 0.44 } else { (self.area.w / 900.0).min(0.44) };
        let share = if corner == TOP { 0.5 } else { slope_share };
        let (position, at) = (KnobPosition::without(corner), from.lerp(to, share));
        let rect = Rect::around(at, 3.0, 3.0);
        let hit = Hit::pointer_only(TriangleTarget::Position(position.0), position.label(), rect);
        scene.add_hit(hit.along(from, to).symbol("edge"));

        let (line_height, gap) = (self.text.font.line_height(), KNOB_RADIUS + 3.0);
        // A label beside a steep slope ends level with the knob, so that it stays clear of the slope.
        let (lines, rise) = if self.is_compact { (1.0, 0.55) } else { (2.0, 2.0) };
        let beside = Rect::new(self.area.x, at.y - rise * line_height, 0.0, lines * line_height);
        let side_width = (self.area.w / 2.0 - (at.x - self.area.center().x).abs() - gap).max(0.0);
        let style = if is_chosen { self.text.bold() } else { self.text.muted() };
        let (room, style) = match corner {
            TOP => {
                let between = self.boxes[RIGHT].x - self.boxes[LEFT].right();
                let (dy, width) =
                    if self.is_compact { (19.0, between) } else { (-22.0, self.claim.w) };
                (Rect::around(at.offset(0.0, dy), width / 2.0, line_height / 2.0), style.middle())
            }
            LEFT => (Rect { x: at.x + gap, w: side_width, ..beside }, style),
            _ => (Rect { w: side_width, ..beside }, style.end()),
        };
        scene.fit_text(room, &[position.label(), CORNERS[corner].absence_label()], style);
        at
    }

    /// Labels the knob's position that keeps all three corners, and returns that position.
    fn draw_claim(&self, report: &ReportInput<'_>, scene: &mut Scene) -> Point {
        let is_impossible = self.params.deterministic && self.params.crash;
        let is_void = report.voids_guarantees();
        let wordings = if Finding::of(report).is_lucky(self.params) {
            [
                tr!("All three in this run, but not in every run"),
                tr!("Not always all three"),
                tr!("Not in every run"),
            ]
        } else if is_impossible {
            [tr!("All three corners: impossible"), tr!("All three: impossible"), tr!("All three")]
        } else if is_void {
            [
                tr!("All three: no guarantee with these faults"),
                tr!("All three: no guarantee"),
                tr!("No guarantee"),
            ]
        } else {
            [tr!("All three corners: possible"), tr!("All three: possible"), tr!("All three")]
        };
        let is_chosen = CORNERS.iter().all(|corner| corner.holds(self.params));
        let symbol = match (is_impossible, is_void, is_chosen) {
            (true, ..) => "impossible",
            (_, false, _) => "possible",
            (.., true) => "knob",
            (.., false) => "spot",
        };
        let style = if is_chosen { self.text.bold() } else { self.text.muted() };
        let (rect, knob) = if self.is_compact {
            let (_, room) = self.claim.split_left(2.0 * KNOB_RADIUS + 4.0);
            let rect = scene.fit_text(room, &wordings, style.end());
            (rect, Point::new(rect.x - KNOB_RADIUS - 4.0, room.center().y))
        } else {
            let rect = scene.fit_text_top(self.claim, &wordings, style.middle());
            (rect, Point::new(self.claim.center().x, self.claim.y - KNOB_RADIUS - 5.0))
        };
        scene.add_hit(Hit::pointer_only(TriangleTarget::Claim, wordings[0], rect).symbol(symbol));
        knob
    }

    /// Draws the two assumptions that are not corners.
    fn draw_assumptions(&self, scene: &mut Scene) {
        let heading_share = if self.area.w < 315.0 { 0.08 } else { 0.19 };
        let [heading, crash, determinism] =
            self.assumptions.columns([Share(heading_share), Share(0.47), Share(0.34)], 4.0);
        let style = TextStyle::new(13.0).muted();
        scene.fit_text(heading, &[tr!("Assuming"), tr!("If")], style);
        for (assumption, rect, opposite) in [
            (Assumption::Crash, crash, tr!("no process crashes")),
            (Assumption::Determinism, determinism, tr!("coin tosses")),
        ] {
            let is_kept = assumption.holds(self.params);
            let (text, style, color) = match is_kept {
                true => (assumption.short_meaning(), style, Color::Gray),
                false => (opposite, style.bold().color(Color::Ink), Color::Ink),
            };
            corners::draw_box(self.params, assumption, (rect, color), scene);
            scene.fit_text(rect.inset(3.0, 0.0), &[text], style.middle());
        }
    }
}
