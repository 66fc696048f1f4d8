//! The arrow of a message.

use crate::item::{Color, Point, Scene, Shape, Style};

/// The distance between a lost message's cross and its receiver, in lane heights.
pub const LOSS_GAP: f32 = 0.36;
/// The length above which an arrow gets a head.
const HEADED_LENGTH_MIN: f32 = 6.0;
/// The number of straight pieces in an arc.
const ARC_SEGMENTS: u8 = 12;

/// The course of a message, and the part of it that is drawn.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Arrow {
    /// The start.
    pub from: Point,
    /// The end of the whole course.
    pub to: Point,
    /// The height of its arc above the straight line.
    pub rise: f32,
    /// The share of the course that the message has travelled.
    pub share: f32,
    /// The style of the line.
    pub line: Style,
    /// True if the arrow ends in a cross.
    pub is_lost: bool,
}

impl Arrow {
    /// Returns the point at a share of the drawn part. The tip is at 1.
    #[must_use]
    pub fn point(&self, share: f32) -> Point {
        let t = share * self.share;
        self.from.lerp(self.to, t).offset(0.0, -4.0 * self.rise * t * (1.0 - t))
    }

    pub(super) fn draw_line(&self, scene: &mut Scene) {
        if self.rise > 0.0 {
            let point = |index| self.point(f32::from(index) / f32::from(ARC_SEGMENTS));
            scene.path().polyline((0..=ARC_SEGMENTS).map(point)).draw(self.line);
        } else {
            scene.line(self.from, self.point(1.0), self.line);
        }
    }

    pub(super) fn draw_end(&self, scene: &mut Scene) {
        // The head of an arc follows its last part.
        let from = self.point(if self.rise > 0.0 { 0.7 } else { 0.0 });
        draw_arrow_end(scene, (from, self.point(1.0)), self.line, self.is_lost);
    }
}

/// Draws the end of a message's `line`: a cross if the message is lost, and otherwise an arrowhead.
pub fn draw_arrow_end(scene: &mut Scene, (from, tip): (Point, Point), line: Style, is_lost: bool) {
    if is_lost {
        draw_loss(scene, tip);
    } else if from.distance(tip) > HEADED_LENGTH_MIN {
        let style = Style::fill(line.stroke.unwrap_or(Color::Ink)).alpha(line.alpha);
        scene.arrow_head(from, tip, 3.0 + line.width / 2.0, style);
    }
}

/// Draws the cross of a lost message.
pub fn draw_loss(scene: &mut Scene, at: Point) {
    scene.mark(at, Shape::Cross, 4.0, Style::stroke(Color::Red, 2.0));
}
