//! The route between two actors: a straight line, or an arc that clears the actors between them.

use crate::cast::{self, Line, Message};
use scene::label::is_free;
use scene::{Color, Point, Rect, Scene, Style};

/// The number of straight segments in which a route is drawn.
const SEGMENTS: u8 = 24;
/// The length of the chord that replaces an arc behind a token.
const CHORD: f32 = 44.0;

/// The route of a link or of a message.
#[derive(Clone, Copy)]
pub struct Route {
    /// The ends at the sender and at the receiver.
    pub ends: Line,
    /// The vertical distance from the ends of an arc to its middle. A straight route has none.
    depth: f32,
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
        Self { ends, depth, is_flat, stop: 1.0 }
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
        let bulge = 1.0 - if self.is_flat { square * square } else { square };
        self.ends.0.lerp(self.ends.1, share).offset(0.0, self.depth * bulge)
    }

    /// Returns the share of the route that is about `length` pixels long.
    pub(super) fn share_of(self, length: f32) -> f32 {
        length / ((self.ends.0.distance(self.ends.1) + self.depth.abs()) * self.stop).max(1.0)
    }

    /// Returns a straight line along the route that ends at `share`.
    pub(super) fn chord(self, share: f32) -> Line {
        let from = if self.depth == 0.0 { 0.0 } else { (share - self.share_of(CHORD)).max(0.0) };
        (self.point(from), self.point(share))
    }

    /// Returns a straight line that covers the route, or the middle of an arc.
    pub(super) fn main_part(self) -> Line {
        if self.depth == 0.0 { self.ends } else { (self.point(0.44), self.point(0.58)) }
    }

    pub(super) fn draw(self, scene: &mut Scene, style: Style) {
        if self.depth == 0.0 {
            scene.line(self.ends.0, self.point(1.0), style);
        } else {
            self.draw_around_texts(scene, style);
        }
    }

    fn draw_around_texts(self, scene: &mut Scene, style: Style) {
        let point = |step: &u8| self.point(f32::from(*step) / f32::from(SEGMENTS));
        let is_clear = |step: &u8| is_free(scene, Rect::around(point(step), 1.0, 1.0));
        let clear: Vec<u8> = (0..=SEGMENTS).filter(is_clear).collect();
        for part in clear.chunk_by(|a, b| a + 1 == *b).filter(|part| part.len() > 1) {
            scene.path().polyline(part.iter().map(point)).draw(style);
        }
    }

    /// Draws a share of the route as an arrow, which gets its head when it is complete.
    pub fn draw_arrow(self, scene: &mut Scene, share: f32, color: Color, width: f32) {
        let size = 4.0 + width;
        let neck = (1.0 - self.share_of(size)).max(0.0);
        self.shortened(share * neck).draw_around_texts(scene, Style::stroke(color, width));
        if share >= 1.0 && is_free(scene, Rect::around(self.point(neck), size - 2.5, size - 3.0)) {
            scene.arrow_head(self.point(neck), self.ends.1, size, Style::fill(color));
        }
    }

    pub(super) fn draw_message(self, scene: &mut Scene, message: &Message, share: f32) -> Rect {
        if self.depth == 0.0 {
            return message.draw(scene, self.chord(1.0), share);
        }
        let margin = self.share_of(cast::half_width(&message.value)).min(0.25);
        let (behind, at) = self.chord(margin + (1.0 - 2.0 * margin) * share);
        // A token avoids texts at right angles to its path, which on a short arc could set it back.
        let behind = if self.share_of(CHORD) > 0.5 { Point::new(behind.x, at.y) } else { behind };
        message.draw(scene, (behind, behind.lerp(at, 2.0)), 0.5)
    }

    /// Draws a message that was lost where the route stops.
    pub(super) fn draw_lost(self, scene: &mut Scene, message: &Message) -> Rect {
        let (behind, end) = self.chord(1.0);
        let start = if self.depth == 0.0 { behind } else { end.lerp(behind, 4.0) };
        message.draw_lost(scene, (start, end))
    }

    /// Draws the way of a lost message along an arc, which has no link to show it.
    pub(super) fn draw_lost_way(self, scene: &mut Scene) {
        if self.depth != 0.0 {
            self.draw_around_texts(scene, scene::HAIRLINE);
        }
    }
}
