//! A message: a *token* with a short trail. The token is a value in a circle, or a word in a pill.

use super::{Fill, Line, Value, aside, disc};
use machine::Time;
use scene::label::is_free;
use scene::metrics::text_width;
use scene::{Beat, Color, Point, Rect, Scene, Shape, Style, Target, TextStyle};

/// Half the height of a token.
pub const MESSAGE_RADIUS: f32 = 11.5;
/// The radius of a token that has no text or no room for it, and that of a faint dot.
const DOT_RADIUS: f32 = 5.5;
const FAINT_RADIUS: f32 = 3.0;
const TEXT: TextStyle = TextStyle::new(13.0).middle().bold();
const TRAIL_LENGTH: f32 = 22.0;
/// The distance between a token and the end of its path, which has room for a cross.
const END_GAP: f32 = 7.0;
/// The sideways shifts with which a token avoids a text, in order of preference.
const SHIFTS: [f32; 9] = [0.0, 6.0, -6.0, 12.0, -12.0, 18.0, -18.0, 24.0, -24.0];

/// A message to draw.
pub struct Message {
    /// The target by which a cue names the message as a key message.
    pub target: Target,
    /// The value that the message carries, or a word such as "read". Without a text, it is a dot.
    pub value: Value,
}

impl Message {
    /// Draws the message after a share of its path, which runs between the outlines of two actors.
    /// Returns the rectangle for its hit region.
    ///
    /// The message is a faint dot while the caption is about other messages. A token avoids the
    /// texts that are already in the scene, so draw the messages last.
    pub fn draw(&self, scene: &mut Scene, path: Line, progress: f32, beat: &Beat) -> Rect {
        if beat.is_faint(&self.target) {
            return faint_dot(scene, path.0.lerp(path.1, progress));
        }
        self.draw_token(scene, path, progress)
    }

    /// Draws the message where it was lost, before a cross at the end of its path. Returns the
    /// rectangle of both.
    pub fn draw_lost(&self, scene: &mut Scene, path: Line) -> Rect {
        let ((start, end), body) = (path, self.draw_token(scene, path, 1.0));
        // On a short path, the token reaches the end, so the cross moves ahead.
        let mut ahead = (0..12_u8).map(|step| end.toward(start, -2.0 * f32::from(step)));
        body.union(cross(scene, ahead.find(|at| body.distance(*at) >= 3.0).unwrap_or(end)))
    }

    fn draw_token(&self, scene: &mut Scene, path @ (start, end): Line, progress: f32) -> Rect {
        let (half, length) = (half_width(&self.value), start.distance(end).max(0.01));
        // The distance from the token's centre to its outline, along the path.
        let reach = MESSAGE_RADIUS + (half - MESSAGE_RADIUS) * (end.x - start.x).abs() / length;
        // On a short path, the token overlaps its actors, so that it still moves.
        let [first, last] = [reach, reach + END_GAP].map(|margin| margin.min(length / 4.0));
        let covered = first + (length - first - last) * progress;
        let at = start.toward(end, covered);
        let is_clear = |body: &Rect| scene.bounds().covers(*body) && is_free(scene, *body);
        let place = |dx: f32, dy: f32| {
            SHIFTS.iter().map(|by| Rect::around(aside(at, path, *by), dx, dy)).find(is_clear)
        };
        let labelled = place(half, MESSAGE_RADIUS).filter(|_| !self.value.text.is_empty());
        let Some(body) = labelled.or_else(|| place(DOT_RADIUS, DOT_RADIUS)) else {
            return faint_dot(scene, at);
        };
        let behind = covered.min(TRAIL_LENGTH + if labelled.is_some() { reach } else { 0.0 });
        trail(scene, (body.center(), at.toward(start, behind)), &self.value);
        token(scene, body, &self.value);
        body
    }
}

/// Returns half the width of the token of a value or a word.
pub fn half_width(value: &Value) -> f32 {
    (text_width(&value.text, TEXT.font) / 2.0 + 5.0).max(MESSAGE_RADIUS)
}

/// Draws a token that fills `body`. A low token has no text.
pub fn token(scene: &mut Scene, body: Rect, value: &Value) {
    let ink = disc(scene, body, value);
    if body.h > MESSAGE_RADIUS && !value.text.is_empty() {
        scene.text_middle(body.center(), &value.text, TEXT.color(ink));
    }
}

/// Draws the streak behind a token, which shows its direction.
pub fn trail(scene: &mut Scene, (from, to): Line, value: &Value) {
    let color = if value.fill == Fill::Hollow { Color::Gray } else { value.color() };
    scene.line(from, to, Style::stroke(color, 7.0).alpha(64));
}

/// Draws a routine message, and returns the rectangle for its hit region.
pub fn faint_dot(scene: &mut Scene, at: Point) -> Rect {
    scene.mark(at, Shape::Circle, FAINT_RADIUS, Style::fill(Color::Muted).alpha(100));
    Rect::around(at, END_GAP, END_GAP)
}

/// Draws the cross at which a message is lost, and returns the rectangle for its hit region.
pub fn cross(scene: &mut Scene, at: Point) -> Rect {
    scene.mark(at, Shape::Cross, 4.5, Style::stroke(Color::Red, 2.75));
    Rect::around(at, END_GAP, END_GAP)
}

/// Returns the fraction of the period from `start` to `end` that has passed at `now`.
pub fn progress(start: Time, end: Time, now: Time) -> f32 {
    if now >= end {
        return 1.0;
    }
    now.saturating_sub(start).as_us() as f32 / end.saturating_sub(start).as_us().max(1) as f32
}
