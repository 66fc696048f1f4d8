//! The triangle of safety, liveness and asynchrony, with the run inside it. Each edge gives up the
//! opposite corner. The theorem's two other assumptions, one crash and determinism, are outside.
//!
//! The *knob* marks the reader's choice. It is at the top right if all corners are kept,
//! and otherwise on an edge.

use super::{EDGE, Picture, corners, glyph, processes};
use crate::claim::{Assumption, Witness};
use crate::finding::Finding;
use crate::params::Params;
use crate::report::ReportInput;
use crate::target::TriangleTarget;
use diagram_kit::parts::label::try_fit;
use i18n::tr;
use machine::Time;
use scene::layout::Span::{Fixed, Share};
use scene::number::duration;
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token};

/// The greatest distance from which a dragged knob snaps to a position.
const SNAP_DISTANCE: f32 = 56.0;
/// The radius of the knob.
const KNOB_RADIUS: f32 = 10.0;
/// The height from which a wide triangle uses larger boxes and text.
const LARGE_HEIGHT: f32 = 400.0;
/// The height of an assumption's box.
const ASSUMPTION_HEIGHT: f32 = 21.0;
/// The size of the bar that divides the run into round trips.
const BAR_WIDTH: f32 = 160.0;
const BAR_HEIGHT: f32 = 6.0;
/// The narrowest round trip that the bar separates from the next one.
const ROUND_TRIP_WIDTH_MIN: f32 = 2.5;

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
const CORNERS: [Assumption; 3] = [Assumption::Safety, Assumption::Liveness, Assumption::Asynchrony];
/// Indices into [`CORNERS`].
const TOP: usize = 0;
const LEFT: usize = 1;
const RIGHT: usize = 2;

const CENTRE: KnobPosition = KnobPosition(0b111);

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
    fn without(corner: usize) -> Self {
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

/// Draws the triangle into `area`.
pub fn draw(picture: &Picture<'_>, area: Rect, scene: &mut Scene) -> TriangleLayout {
    let drawing = Drawing::new(picture.params, area);
    let [top_left, left, right, top_right] = drawing.outline;
    scene.path().polyline(drawing.outline).close().draw(Style::fill(Token::Gray).alpha(14));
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
    let (top, bottom) = (drawing.boxes[TOP].bottom(), drawing.boxes[LEFT].y);
    let field = Rect::new(left.x, top, right.x - left.x, (bottom - top).max(0.0));
    drawing.draw_run_label(picture, scene);
    drawing.draw_round_trips(picture.now(), scene);
    let field = field.inset(0.0, if drawing.is_narrow() { 4.0 } else { field.h * 0.03 });
    let knobs = spots.map(|at| Rect::around(at, KNOB_RADIUS + 1.0, KNOB_RADIUS + 1.0));
    let at = picture.dragged_knob.unwrap_or(knob);
    let is_impossible = Witness::of(picture.params) == Witness::Impossible;
    let draw_knob = |scene: &mut Scene| {
        if !is_impossible && picture.report().voids_guarantees() {
            glyph::plain_knob(scene, at, KNOB_RADIUS);
        } else {
            glyph::knob(scene, at, (KNOB_RADIUS, is_impossible));
        }
    };
    // The messages pass in front of the knob, unless the reader holds it.
    draw_knob(scene);
    processes::draw(picture, field, knobs, scene);
    if picture.dragged_knob.is_some() {
        draw_knob(scene);
    }
    let label = tr!("Your choice: drag it to an edge, or back to “All three”");
    scene.add_hit(
        Hit::pointer_only(TriangleTarget::Knob, label, Rect::around(at, 13.0, 13.0)).symbol("knob"),
    );
    TriangleLayout { positions, knob }
}

struct Drawing<'a> {
    params: &'a Params,
    area: Rect,
    /// The rooms of the label “All three”, of the assumptions, and of the run's label.
    claim: Rect,
    assumptions: Rect,
    run_label: Rect,
    /// The boxes of the corners, in the order of [`CORNERS`].
    boxes: [Rect; 3],
    /// The outline, anticlockwise from the top left. The top box hides its blunt tip.
    outline: [Point; 4],
    /// The style of ordinary text.
    text: TextStyle,
}

impl<'a> Drawing<'a> {
    fn new(params: &'a Params, area: Rect) -> Self {
        let (width, height, text_size, tip) = match area.is_narrow() {
            true => (122.0, 42.0, 13.0, 44.0),
            false if area.h < LARGE_HEIGHT => (190.0, 46.0, 13.0, 48.0),
            false => (206.0, 54.0, 14.0, 46.0),
        };
        let (margin, header) = if area.is_narrow() { (6.0, 28.0) } else { (10.0, 0.0) };
        let area = area.centered(area.h * 2.0, area.h).inset(margin, 6.0);
        let (header, figure) = area.split_top(header);
        let [top, _, bottom] = figure.rows([Fixed(height), Share(1.0), Fixed(height)], 0.0);
        let assumptions = match area.is_narrow() {
            true => Rect { h: ASSUMPTION_HEIGHT, ..header },
            false => Rect { w: 160.0, h: 3.0 * ASSUMPTION_HEIGHT + 8.0, ..figure },
        };
        let [left, _, right] = bottom.columns([Fixed(width), Share(1.0), Fixed(width)], 0.0);
        let (apex, base_y) = (Point::new(top.center().x, top.bottom() - 4.0), bottom.y + 9.0);
        let inset = if area.is_narrow() { 4.0 } else { area.w * 0.06 };
        let outline = [
            apex.offset(-tip, 0.0),
            Point::new(area.x + inset, base_y),
            Point::new(area.right() - inset, base_y),
            apex.offset(tip, 0.0),
        ];
        let [before, top, claim] =
            top.columns([Share(1.0), Fixed(width.max(140.0)), Share(1.0)], 4.0);
        let [claim, run_label] =
            if area.is_narrow() { [claim, before] } else { claim.rows([Share(1.0); 2], 0.0) };
        let boxes = [top, left, right];
        Self {
            params,
            area,
            claim,
            assumptions,
            run_label,
            boxes,
            outline,
            text: TextStyle::new(text_size),
        }
    }

    fn is_narrow(&self) -> bool {
        self.area.is_narrow()
    }

    /// Draws the edge opposite a corner. Returns the position of the knob on the edge.
    fn draw_edge(&self, scene: &mut Scene, corner: usize, (from, to): (Point, Point)) -> Point {
        let is_chosen = !CORNERS[corner].holds(self.params);
        scene.line(from, to, if is_chosen { Style::stroke(Token::Ink, 3.5) } else { EDGE });
        // A narrow picture has room for a label only beside the upper part of a slope.
        let slope_share = ((self.area.w - 140.0) / 760.0).clamp(0.28, 0.45);
        let share = if corner == TOP { 0.5 } else { slope_share };
        let (position, at) = (KnobPosition::without(corner), from.lerp(to, share));
        let rect = Rect::around(at, 3.0, 3.0);
        let hit = Hit::pointer_only(TriangleTarget::Position(position.0), position.label(), rect);
        scene.add_hit(hit.along(from, to).symbol("edge"));

        let (line_height, gap) = (self.text.font.line_height(), KNOB_RADIUS + 3.0);
        let (height, [_, left_box, right_box]) = (2.0 * line_height, self.boxes);
        // A label beside a slope ends level with the knob, so that it stays clear of the slope.
        let beside = Rect::new(self.area.x, at.y - height, 0.0, height);
        let side_width = (self.area.w / 2.0 - (at.x - self.area.center().x).abs() - gap).max(0.0);
        let style = if is_chosen { self.text.bold() } else { self.text.muted() };
        let (room, style) = match corner {
            TOP => {
                let below = Rect::new(left_box.right(), at.y + gap - 2.0, 0.0, line_height);
                (Rect { w: right_box.x - below.x, ..below }, style.middle())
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
        let (_, room) = self.claim.split_left(2.0 * KNOB_RADIUS + 6.0);
        let rect = scene.fit_text(room, &wordings, style.end());
        scene.add_hit(Hit::pointer_only(TriangleTarget::Claim, wordings[0], rect).symbol(symbol));
        Point::new(rect.x - KNOB_RADIUS - 6.0, room.center().y)
    }

    /// Names the adversary's current round, or else the protocol.
    fn draw_run_label(&self, picture: &Picture<'_>, scene: &mut Scene) {
        let (witness, record) = (Witness::of(self.params), picture.record());
        let round = record.rounds(picture.now()).unwrap_or(1);
        let label = if witness.is_tied() { &tr!("Round {round}") } else { witness.protocol_name() };
        let style = if self.is_narrow() { self.text } else { self.text.end() };
        scene.fit_text(self.run_label, &[label], style.muted());
    }

    /// Draws the whole run as a bar of round trips below its label, and marks the current one. A
    /// higher latency gives fewer and longer parts.
    fn draw_round_trips(&self, now: Time, scene: &mut Scene) {
        let (label, trip, length) = (self.run_label, self.params.latency * 2, self.params.length);
        let width = label.w.min(BAR_WIDTH);
        let x = if self.is_narrow() { label.x } else { label.right() - width };
        let bar = Rect::new(x, label.bottom(), width, BAR_HEIGHT);
        let x_at = |at: Time| x + width * at.min(length).as_us() as f32 / length.as_us() as f32;
        let last = length.as_us().saturating_sub(1) / trip.as_us();
        let current = (now.as_us() / trip.as_us()).min(last);
        let (from, to) = (x_at(trip * current), x_at(trip * (current + 1)));
        scene.rect(bar, 0.0, Style::fill(Token::Gray).alpha(70));
        scene.rect(Rect { x: from, w: (to - from).max(0.5), ..bar }, 0.0, Style::fill(Token::Ink));
        for index in (1..=last).take_while(|_| x_at(trip) - x >= ROUND_TRIP_WIDTH_MIN) {
            let gap = Rect { x: x_at(trip * index) - 0.5, w: 1.0, ..bar };
            scene.rect(gap, 0.0, Style::fill(Token::Surface));
        }
        let (time, style) = (duration(trip.as_us()), TextStyle::new(13.0).muted());
        let (x, style) = if self.is_narrow() { (x, style) } else { (bar.right(), style.end()) };
        let room = Rect { h: 26.0, ..bar }.inset(-1.0, 0.0);
        let at = Point::new(x, bar.bottom() + 10.0);
        try_fit(scene, room, at, &[&tr!("Round trip: {time}"), &time], style);
    }

    /// Draws the two assumptions that are not corners: in a row above a narrow triangle, and
    /// otherwise in the top left corner.
    fn draw_assumptions(&self, scene: &mut Scene) {
        let [heading, crash, determinism] = if self.is_narrow() {
            self.assumptions.columns([Share(0.19), Share(0.47), Share(0.34)], 4.0)
        } else {
            self.assumptions.rows([Share(1.0); 3], 4.0)
        };
        let style = TextStyle::new(13.0).muted();
        scene.fit_text(heading, &[tr!("Assuming"), tr!("If")], style);
        for (assumption, rect, opposite) in [
            (Assumption::Crash, crash, tr!("no process crashes")),
            (Assumption::Determinism, determinism, tr!("coin tosses")),
        ] {
            let is_kept = assumption.holds(self.params);
            let (text, style, token) = match is_kept {
                true => (assumption.short_meaning(), style, Token::Gray),
                false => (opposite, style.bold().token(Token::Ink), Token::Ink),
            };
            corners::draw_box(self.params, assumption, (rect, token), scene);
            scene.fit_text(rect.inset(3.0, 0.0), &[text], style.middle());
        }
    }
}
