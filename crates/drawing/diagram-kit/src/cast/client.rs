//! A client: a person, with its last outcome above and its name below.

use super::node::CRASHED;
use super::{Status, fills_page, name_style};
use scene::label::try_fit;
use scene::metrics::text_width;
use scene::{Beat, Color, Point, Rect, Scene, Style, Target, TextStyle};

/// The height of the outcome, and of the name.
const LINE_HEIGHT: f32 = 19.0;
/// Half the height of the largest person.
const SIZE_MAX: f32 = 21.0;
/// The smallest height that has room for a person between two lines of text.
const STACKED_HEIGHT_MIN: f32 = 56.0;
/// The smallest height that has room for two lines of text.
const TWO_LINE_HEIGHT: f32 = 30.0;
const SMALL: TextStyle = TextStyle::new(13.0).middle();

/// A client to draw.
pub struct Client<'a> {
    /// The target by which a cue names the client as its actor.
    pub target: Target,
    /// The wordings of its name, longest first.
    pub names: &'a [&'a str],
    /// The wordings of its last outcome, longest first, such as "got 1: stale". There may be none.
    pub outcome: &'a [&'a str],
    /// The colour of the outcome.
    pub color: Color,
    /// The client's condition.
    pub status: Status,
}

impl Client<'_> {
    /// The height of a client of full size, with both of its texts.
    pub const HEIGHT: f32 = 2.0 * (LINE_HEIGHT + SIZE_MAX) + 4.0;

    /// Returns the area at which the links of a client in `room` end: the person, or the whole of
    /// a low room, in which the texts are beside the person.
    pub fn body(room: Rect) -> Rect {
        if room.h < STACKED_HEIGHT_MIN {
            return room;
        }
        let size = (room.h / 2.0 - LINE_HEIGHT - 1.0).min(SIZE_MAX).min(room.w / 2.0);
        Rect::around(room.center(), size, size)
    }

    /// Returns the end of the link from a client in `room` to `other`. A steep link starts beyond
    /// the client's texts.
    pub fn port(room: Rect, other: Point) -> Point {
        let (body, center) = (Self::body(room), room.center());
        let is_steep = (other.y - center.y).abs() > (other.x - center.x).abs();
        if is_steep {
            Rect { y: room.y, h: room.h, ..body }
        } else {
            Rect { y: center.y, h: 0.0, ..body }
        }
        .nearest(other)
    }

    /// Draws the client into `room`. A client among many shows only the texts that fit, and a small
    /// square has only the person.
    pub fn draw(&self, scene: &mut Scene, room: Rect, beat: &Beat) {
        if room.h < STACKED_HEIGHT_MIN && (room.w - room.h).abs() < 0.01 {
            return person(scene, room.center(), room.h / 2.0, self.status);
        }
        let mut name = name_style(scene, beat, &self.target);
        let mut outcome = SMALL.bold().color(self.color);
        let (text_room, reach) = if room.h >= STACKED_HEIGHT_MIN {
            let size = Self::body(room).h / 2.0;
            person(scene, room.center(), size, self.status);
            if fills_page(scene) && room.w >= 110.0 {
                outcome.font.size = 16.0;
            }
            (room, size + LINE_HEIGHT / 2.0 + 1.0)
        } else if room.h >= TWO_LINE_HEIGHT && !self.fits_beside_person(room) {
            return self.draw_narrow(scene, room, outcome);
        } else {
            let size = (room.h / 2.0 - 1.0).clamp(1.0, 11.0).min(room.w / 8.0);
            let (left, rest) = room.split_left(2.0 * size);
            person(scene, left.center(), size, self.status);
            name.font.size = 13.0;
            (rest, if room.h >= TWO_LINE_HEIGHT { 7.5 } else { 0.0 })
        };
        let (center, bounds) = (text_room.center(), text_room.inset(0.0, -2.0));
        try_fit(scene, bounds, center.offset(0.0, reach), self.names, name);
        try_fit(scene, bounds, center.offset(0.0, -reach), self.outcome, outcome);
    }

    fn fits_beside_person(&self, room: Rect) -> bool {
        self.names.first().is_none_or(|name| text_width(name, SMALL.font) <= 0.75 * room.w)
    }

    /// Draws the person above its name. A failure takes the place of the person.
    fn draw_narrow(&self, scene: &mut Scene, room: Rect, outcome: TextStyle) {
        let (top, bottom) = room.split_top(room.h - SMALL.font.line_height());
        try_fit(scene, room, bottom.center(), self.names, SMALL.muted());
        if self.color != Color::Red
            || try_fit(scene, room, top.center(), self.outcome, outcome).is_none()
        {
            person(scene, top.center(), top.h.min(top.w) / 2.0, self.status);
        }
    }
}

/// Draws the symbol of a client, which extends `size` pixels above and below `center`.
pub fn person(scene: &mut Scene, center: Point, size: f32, status: Status) {
    let running = Style::stroke(Color::Ink, 1.5).filled(Color::Surface);
    let style = if status == Status::Crashed { CRASHED } else { running };
    let at = |x: f32, y: f32| center.offset(x * size, y * size);
    scene.circle(at(0.0, -0.5), 0.46 * size, style);
    let body = scene.path().move_to(at(-0.82, 1.0));
    body.cubic_to(at(-0.78, -0.15), at(0.78, -0.15), at(0.82, 1.0)).close().draw(style);
}
