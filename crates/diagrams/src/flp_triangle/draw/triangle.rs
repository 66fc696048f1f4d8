//! The triangle of safety, liveness and asynchrony. Each edge gives up the opposite corner. The
//! theorem's two other assumptions, one crash and determinism, appear below the triangle.
//!
//! The *knob* marks the reader's choice. It is at the centre if all corners are kept, and otherwise
//! in the middle of an edge.

use super::{EDGE, LINE_GAP, Picture, WRAP_WIDTH_MIN, glyph, inside, write_lines};
use crate::flp_triangle::claim::{Assumption, Witness};
use crate::flp_triangle::params::Params;
use crate::flp_triangle::target::TriangleTarget;
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token, metrics};

/// The greatest distance from which a dragged knob snaps to a position.
const SNAP_DISTANCE: f32 = 56.0;

/// The height below which the triangle leaves out its explanations.
const FLAT_HEIGHT: f32 = 240.0;

/// The height from which the bottom edge has room for its explanation.
const TALL_HEIGHT: f32 = 290.0;

/// The size from which the triangle uses larger boxes and text.
const LARGE_WIDTH: f32 = 460.0;
const LARGE_HEIGHT: f32 = 380.0;
/// The width from which the triangle uses its largest boxes and text.
const LARGEST_WIDTH: f32 = 540.0;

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
            0b111 => "Keep all three corners",
            0b011 => "Give up asynchrony",
            0b101 => "Give up liveness",
            0b110 => "Give up safety",
            _ => "Give up several corners",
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
    let large = area.w >= LARGE_WIDTH && area.h >= LARGE_HEIGHT;
    let (half_box, text_size) = match large {
        true if area.w >= LARGEST_WIDTH => ((80.0, 27.0), 15.0),
        true => ((78.0, 26.0), 14.0),
        false => ((61.0, 20.0), 13.0),
    };
    let (half_box_width, half_box_height) = half_box;
    let top = Point::new(area.center().x, area.y + half_box_height + 2.0);
    let explanation_height = if area.h >= TALL_HEIGHT { 18.0 } else { 0.0 };
    let footer_height = if large { 82.0 } else { 62.0 } + explanation_height;
    let height = (area.bottom() - footer_height - top.y).max(40.0);
    let half_base_max = height * if area.h < FLAT_HEIGHT { 1.1 } else { 0.9 };
    let fitting_half_base = area.w / 2.0 - half_box_width - 2.0;
    let half_base = fitting_half_base.min(half_base_max).max(20.0);
    let corners = [top, top.offset(-half_base, height), top.offset(half_base, height)];
    let drawing = Drawing { params: picture.params, corners, area, half_box, text_size, large };
    let centre = top.offset(0.0, height * 2.0 / 3.0);
    let mut positions = vec![(CENTRE, centre)];
    scene.path().polyline(corners).close().draw(inside());
    for corner in [TOP, LEFT, RIGHT] {
        positions.push((KnobPosition::without(corner), drawing.draw_edge(scene, corner)));
    }
    drawing.draw_centre(scene, centre);
    drawing.draw_corners(scene);
    drawing.draw_assumptions(scene);
    // If several corners are given up, the knob shows the last, which `Witness::of` prefers too.
    let dropped = CORNERS.iter().rposition(|corner| !corner.holds(picture.params));
    // `positions` has the centre first, and then the edge opposite each corner.
    let (current, knob) = positions[dropped.map_or(0, |corner| corner + 1)];
    let is_interactive = !scene.print;
    for (position, at) in
        positions.iter().filter(|(position, _)| is_interactive && *position != current)
    {
        let hit = Hit::new(
            TriangleTarget::Position(position.0),
            position.label(),
            Rect::around(*at, 14.0, 14.0),
        );
        scene.add_hit(hit.symbol("spot"));
    }
    let (at, radius) = (picture.dragged_knob.unwrap_or(knob), if large { 17.0 } else { 12.0 });
    glyph::knob(scene, at, (radius, Witness::of(picture.params) == Witness::Impossible));
    let label = "Your choice: drag it to an edge or to the centre";
    let hit = Hit::pointer_only(TriangleTarget::Knob, label, Rect::around(at, 16.0, 16.0));
    scene.add_hit(hit.symbol("knob"));
    TriangleLayout { positions, knob }
}

struct Drawing<'a> {
    params: &'a Params,
    /// The coordinates of the corners, in the order of [`CORNERS`].
    corners: [Point; 3],
    area: Rect,
    /// Half the width and half the height of a corner's box.
    half_box: (f32, f32),
    /// The size of ordinary text.
    text_size: f32,
    large: bool,
}

impl Drawing<'_> {
    /// Draws the edge opposite a corner, with the result of giving that corner up. Returns the
    /// middle of the edge.
    fn draw_edge(&self, scene: &mut Scene, corner: usize) -> Point {
        let [a, b] = [1, 2].map(|next| self.corners[(corner + next) % 3]);
        let chosen = !CORNERS[corner].holds(self.params);
        scene.line(a, b, if chosen { Style::stroke(Token::Ink, 5.0) } else { EDGE });
        let (position, at) = (KnobPosition::without(corner), a.lerp(b, 0.5));
        if !scene.print {
            glyph::position(scene, at);
        }
        let rect = Rect::around(at, 3.0, 3.0);
        let hit = Hit::pointer_only(TriangleTarget::Position(position.0), position.label(), rect);
        scene.add_hit(hit.along(a, b).symbol("edge"));
        let outcome = [
            "all decide, but may disagree",
            "never wrong, but may never decide",
            "all agree, if delays have a limit",
        ][corner];
        let outcome = if self.area.h >= FLAT_HEIGHT { outcome } else { "" };
        let (plain, gap) = (TextStyle::new(self.text_size), if self.large { 26.0 } else { 20.0 });
        let right_edge_x = self.corners[TOP].lerp(self.corners[RIGHT], 0.5).x;
        let text_width = self.area.right() - right_edge_x - gap + 4.0;
        let is_bottom_edge = corner == TOP;
        if is_bottom_edge {
            let start = at.offset(0.0, gap + 4.0);
            let y = write_lines(scene, start, position.label(), plain.bold().middle(), self.area.w);
            if self.area.h >= TALL_HEIGHT {
                scene.text_middle(Point::new(at.x, y), outcome, plain.muted().middle());
            }
            return at;
        }
        // The text ends level with the middle of the edge, so that it stays clear of the slope.
        let is_right_edge = corner == LEFT;
        let (shift, style) =
            if is_right_edge { (gap - 4.0, plain) } else { (4.0 - gap, plain.end()) };
        let line_count = |text, style: TextStyle| {
            metrics::wrap(text, style.font, text_width.max(WRAP_WIDTH_MIN)).len()
        };
        let lines = line_count(position.label(), style.bold()) + line_count(outcome, style);
        let start = at.offset(shift, 8.0 - lines as f32 * (self.text_size + LINE_GAP));
        let y = write_lines(scene, start, position.label(), style.bold(), text_width);
        write_lines(scene, Point::new(start.x, y), outcome, style.muted(), text_width);
        at
    }

    /// States whether a protocol can have all three corners.
    fn draw_centre(&self, scene: &mut Scene, at: Point) {
        let (title, detail, symbol) = if !self.params.deterministic {
            ("Possible", "with coin tosses", "possible")
        } else if !self.params.crash {
            ("Possible", "without crashes", "possible")
        } else {
            ("Impossible", "to guarantee all three", "impossible")
        };
        let (shape, token) = match symbol {
            "possible" => (Shape::Check, Token::Ink),
            _ => (Shape::Cross, Token::Red),
        };
        scene.mark(at, shape, 6.0, Style::stroke(token, 3.0));
        let (size, gap) = if self.large { (20.0, 34.0) } else { (14.0, 23.0) };
        let style = TextStyle::new(size).bold().middle().token(token);
        scene.text_middle(at.offset(0.0, -gap), title, style);
        if self.area.h >= FLAT_HEIGHT {
            scene.text_middle(at.offset(0.0, gap), detail, TextStyle::new(self.text_size).middle());
        }
        let rect = Rect::around(at, 56.0, gap + 10.0);
        let label = format!("{title} {detail}");
        scene.add_hit(Hit::pointer_only(TriangleTarget::Claim, label, rect).symbol(symbol));
    }

    fn draw_corners(&self, scene: &mut Scene) {
        let tokens = [Token::Blue, Token::Green, Token::Orange];
        for ((corner, at), token) in CORNERS.into_iter().zip(self.corners).zip(tokens) {
            let kept = corner.holds(self.params);
            self.draw_box(scene, corner, Rect::around(at, self.half_box.0, self.half_box.1), token);
            let (size, gap) = if self.large { (18.0, 10.0) } else { (14.0, 8.0) };
            let ink = if kept { Token::Ink } else { Token::Muted };
            let name = TextStyle::new(size).bold().middle().token(ink);
            scene.text_middle(at.offset(0.0, -gap), corner.label(), name);
            let short_meaning = if kept { corner.short_meaning() } else { "given up" };
            let style = TextStyle::new(self.text_size).middle().token(ink);
            scene.text_middle(at.offset(0.0, gap + 1.0), short_meaning, style);
        }
    }

    /// Draws the row of the two assumptions that are not corners.
    fn draw_assumptions(&self, scene: &mut Scene) {
        let style = TextStyle::new(self.text_size);
        let (padding, box_gap, box_height) = (7.0, 6.0, 22.0);
        let items = [Assumption::Crash, Assumption::Determinism].map(|assumption| {
            let text = match (assumption, assumption.holds(self.params)) {
                (_, true) => assumption.short_meaning(),
                (Assumption::Crash, false) => "no crashes",
                (_, false) => "coin tosses allowed",
            };
            (assumption, text, metrics::text_width(text, style.font) + 2.0 * padding)
        });
        let prefix_width = metrics::text_width("Assuming", style.font) + 8.0;
        let [crash_width, determinism_width] = items.map(|(.., width)| width);
        let boxes_width = crash_width + determinism_width + box_gap;
        let prefix_width =
            if prefix_width + boxes_width <= self.area.w { prefix_width } else { 0.0 };
        let x = self.area.center().x - (prefix_width + boxes_width) / 2.0;
        let bottom_offset = if self.large { 16.0 } else { 12.0 };
        let mut at = Point::new(x, self.area.bottom() - bottom_offset);
        if prefix_width > 0.0 {
            scene.text_middle(at, "Assuming", style.muted());
        }
        at.x += prefix_width;
        for (assumption, text, width) in items {
            self.draw_box(
                scene,
                assumption,
                Rect::new(at.x, at.y - box_height / 2.0, width, box_height),
                Token::Gray,
            );
            scene.text_middle(at.offset(padding, 0.0), text, style);
            at.x += width + box_gap;
        }
    }

    fn draw_box(&self, scene: &mut Scene, assumption: Assumption, rect: Rect, token: Token) {
        let kept = assumption.holds(self.params);
        glyph::property(scene, rect, (kept, token));
        let (state, symbol) = if kept { ("kept", "assumed") } else { ("given up", "dropped") };
        let label = format!("{}, {}: {state}", assumption.label(), assumption.short_meaning());
        scene.add_hit(Hit::new(TriangleTarget::Assumption(assumption), label, rect).symbol(symbol));
    }
}
