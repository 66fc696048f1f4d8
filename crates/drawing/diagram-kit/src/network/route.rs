//! The route between two actors: a straight line, or an arc that clears the actors between them.

use crate::cast::{self, Line, Message};
use scene::label::is_free;
use scene::{Beat, Color, Point, Rect, Scene, Style};

/// The number of straight segments in which a route is drawn.
const SEGMENTS: u8 = 24;
/// The length of the chord that replaces an arc behind a token.
const CHORD: f32 = 44.0;
/// The share of an arc above which that chord makes the arc count as short.
const SHORT_ARC_CHORD: f32 = 0.5;
/// The shares of an arc between which it is almost straight.
const ARC_MIDDLE: (f32, f32) = (0.44, 0.58);
/// The largest share at each end of an arc that a token's centre stays out of.
const MARGIN_MAX: f32 = 0.25;
/// The number of chords in the straight path that gives a lost token on an arc its room.
const LOST_PATH_CHORDS: f32 = 4.0;
/// Half the size of the area around a point of a route that must be clear of texts.
const TEXT_CLEARANCE: f32 = 1.0;
/// The size of an arrow's head, besides the width of its shaft.
const HEAD_SIZE: f32 = 4.0;
/// The horizontal and vertical distances by which the corners of a head may reach into a text.
const HEAD_SLACK: (f32, f32) = (2.5, 3.0);

/// Returns the *lane* of one direction of a link between two centres. It starts and ends at the
/// distances `gaps` from them, and is `right` pixels to the right of the link.
#[must_use]
pub fn lane(link @ (from, to): Line, gaps: (f32, f32), right: f32) -> Line {
    let ends = [from.toward(to, gaps.0), to.toward(from, gaps.1)];
    ends.map(|end| cast::aside(end, link, right)).into()
}

/// The route of a link or of a message.
#[derive(Clone, Copy)]
pub struct Route {
    /// The ends at the sender and at the receiver.
    pub ends: Line,
    /// The offset of an arc's middle from the line between its ends. A straight route has none.
    bulge: Point,
    /// True for a long arc, which is a quartic curve so that it clears the nodes on its way.
    is_flat: bool,
    /// The share of the way after which the route stops.
    stop: f32,
}

impl Route {
    /// Returns a straight route.
    #[must_use]
    pub fn straight(ends: Line) -> Self {
        Self::arc(ends, 0.0, false)
    }

    /// Returns an arc whose middle is `depth` below its ends. A flat arc keeps that depth for longer.
    #[must_use]
    pub fn arc(ends: Line, depth: f32, is_flat: bool) -> Self {
        Self { ends, bulge: Point::new(0.0, depth), is_flat, stop: 1.0 }
    }

    /// Returns an arc whose middle is `right` pixels to the right of the line between its ends.
    pub(crate) fn bent(ends: Line, right: f32) -> Self {
        Self { bulge: cast::aside(Point::default(), ends, right), ..Self::straight(ends) }
    }

    pub(crate) fn is_straight(self) -> bool {
        self.bulge == Point::default()
    }

    /// Returns the distance between the ends.
    pub(crate) fn span(self) -> f32 {
        self.ends.0.distance(self.ends.1).max(0.01)
    }

    /// Returns the point that is `along` pixels from the start, and `right` pixels to the side.
    pub(crate) fn at(self, along: f32, right: f32) -> Point {
        cast::aside(self.point(along / self.span()), self.ends, right)
    }

    /// Returns points from one end to the other, about `spacing` pixels apart.
    pub(crate) fn points(self, spacing: f32) -> impl Iterator<Item = Point> {
        let steps = (self.span() / spacing).max(1.0) as u16;
        (0..=steps).map(move |step| self.point(f32::from(step) / f32::from(steps)))
    }

    /// Returns the first part of the route, with a share of its length.
    pub(super) fn shortened(self, share: f32) -> Self {
        Self { stop: self.stop * share, ..self }
    }

    pub(super) fn reversed(self) -> Self {
        Self { ends: (self.ends.1, self.ends.0), ..self }
    }

    /// Returns a parallel route at a distance.
    pub(super) fn aside(self, distance: f32) -> Self {
        let ends = [self.ends.0, self.ends.1].map(|point| cast::aside(point, self.ends, distance));
        Self { ends: ends.into(), ..self }
    }

    pub(super) fn point(self, share: f32) -> Point {
        let share = share * self.stop;
        let square = (2.0 * share - 1.0) * (2.0 * share - 1.0);
        let height = 1.0 - if self.is_flat { square * square } else { square };
        self.ends.0.lerp(self.ends.1, share).offset(self.bulge.x * height, self.bulge.y * height)
    }

    /// Returns the share of the route that is about `length` pixels long.
    pub(super) fn share_of(self, length: f32) -> f32 {
        let depth = self.bulge.distance(Point::default());
        length / ((self.span() + depth) * self.stop).max(1.0)
    }

    /// Returns a straight line along the route that ends at `share`.
    pub(super) fn chord(self, share: f32) -> Line {
        let from = if self.is_straight() { 0.0 } else { (share - self.share_of(CHORD)).max(0.0) };
        (self.point(from), self.point(share))
    }

    /// Returns a straight line that covers the route, or the middle of an arc.
    pub(super) fn main_part(self) -> Line {
        let (start, end) = ARC_MIDDLE;
        if self.is_straight() { self.ends } else { (self.point(start), self.point(end)) }
    }

    pub(super) fn draw(self, scene: &mut Scene, style: Style) {
        if self.is_straight() {
            scene.line(self.ends.0, self.point(1.0), style);
        } else {
            self.draw_around_texts(scene, style);
        }
    }

    fn draw_around_texts(self, scene: &mut Scene, style: Style) {
        let point = |step: &u8| self.point(f32::from(*step) / f32::from(SEGMENTS));
        let is_clear =
            |step: &u8| is_free(scene, Rect::around(point(step), TEXT_CLEARANCE, TEXT_CLEARANCE));
        let clear: Vec<u8> = (0..=SEGMENTS).filter(is_clear).collect();
        for part in clear.chunk_by(|a, b| a + 1 == *b).filter(|part| part.len() > 1) {
            scene.path().polyline(part.iter().map(point)).draw(style);
        }
    }

    /// Draws a share of the route as an arrow, which gets its head when it is complete.
    pub fn draw_arrow(self, scene: &mut Scene, share: f32, color: Color, width: f32) {
        let size = HEAD_SIZE + width;
        let neck = (1.0 - self.share_of(size)).max(0.0);
        self.shortened(share * neck).draw_around_texts(scene, Style::stroke(color, width));
        let head = Rect::around(self.point(neck), size - HEAD_SLACK.0, size - HEAD_SLACK.1);
        if share >= 1.0 && is_free(scene, head) {
            scene.arrow_head(self.point(neck), self.ends.1, size, Style::fill(color));
        }
    }

    pub(super) fn draw_message(
        self,
        scene: &mut Scene,
        message: &Message,
        share: f32,
        beat: &Beat,
    ) -> Rect {
        if self.is_straight() {
            return message.draw(scene, self.chord(1.0), share, beat);
        }
        let margin = self.share_of(cast::half_width(&message.value)).min(MARGIN_MAX);
        let (behind, at) = self.chord(margin + (1.0 - 2.0 * margin) * share);
        // A token avoids texts at right angles to its path, which on a short arc could set it back.
        let is_short = self.share_of(CHORD) > SHORT_ARC_CHORD;
        let behind = if is_short { Point::new(behind.x, at.y) } else { behind };
        // The token is in the middle of a straight path that continues the chord.
        message.draw(scene, (behind, behind.lerp(at, 2.0)), 0.5, beat)
    }

    /// Draws a message that was lost where the route stops.
    pub(super) fn draw_lost(self, scene: &mut Scene, message: &Message) -> Rect {
        let (behind, end) = self.chord(1.0);
        let start = if self.is_straight() { behind } else { end.lerp(behind, LOST_PATH_CHORDS) };
        message.draw_lost(scene, (start, end))
    }

    /// Draws the way of a lost message along an arc, which has no link to show it.
    pub(super) fn draw_lost_way(self, scene: &mut Scene) {
        if !self.is_straight() {
            self.draw_around_texts(scene, scene::HAIRLINE);
        }
    }
}
