//! Bars that span periods of time, and the time axis below them.

use super::parts::label::try_fit;
use machine::Time;
use scene::layout::Lanes;
use scene::{Color, Font, Rect, Scene, Style, TextStyle};

/// The height that [`draw_axis`] needs below the lanes.
pub const AXIS_HEIGHT: f32 = 26.0;
/// The smallest width of a picture with large text.
const LARGE_WIDTH: f32 = 760.0;
/// The smallest height of a tall picture.
const TALL_HEIGHT: f32 = 400.0;

/// Returns the style of a picture's labels, which are larger on a wide page.
pub fn label_style(scene: &Scene) -> TextStyle {
    TextStyle::new(if scene.width < LARGE_WIDTH { 13.0 } else { 15.0 })
}

/// Returns true if a picture is high enough for a further line of explanation.
pub fn is_tall(scene: &Scene) -> bool {
    scene.height >= TALL_HEIGHT
}

/// Returns the part of `row` between two times, or `None` if that period is out of view.
pub fn span(lanes: &Lanes, row: Rect, from: Time, to: Time) -> Option<Rect> {
    let left = lanes.x(from.as_us().max(lanes.from_us));
    let right = lanes.x(to.as_us().min(lanes.to_us));
    (left < right).then_some(Rect { x: left, w: right - left, ..row })
}

/// Returns the corner radius of a bar or a box.
pub fn corner_radius(rect: Rect) -> f32 {
    (rect.h / 6.0).min(rect.w / 2.0).min(10.0)
}

/// Returns a light fill, on which ink text is legible in both themes.
pub fn tint(color: Color) -> Style {
    Style::fill(color).alpha(match color {
        Color::Yellow => 56,
        Color::Green => 48,
        _ => 26,
    })
}

/// Draws a tinted box with an outline.
pub fn draw_box(scene: &mut Scene, rect: Rect, color: Color) {
    // Yellow is too pale for a line.
    let outline = if color == Color::Yellow { Color::Muted } else { color };
    scene.rect(rect, corner_radius(rect), tint(color));
    scene.rect(rect, corner_radius(rect), Style::stroke(outline, 1.25));
}

/// Draws a box up to `now_x`, and only a dashed outline for the part that lies in the future.
pub fn draw_scheduled_box(scene: &mut Scene, rect: Rect, color: Color, now_x: f32) {
    let outer = rect.inset(-1.0, -1.0);
    let (past, future) = outer.split_left((now_x - outer.x).max(0.0).min(outer.w));
    // A PNG shows the content of an empty clip at a wrong position.
    if past.w > 0.0 {
        scene.clip(past, |scene| draw_box(scene, rect, color));
    }
    if future.w > 0.0 {
        scene.clip(future, |scene| {
            scene.rect(rect, corner_radius(rect), Style::stroke(color, 1.25).dashed());
        });
    }
}

/// Writes the first of `wordings` that fits into a bar, and returns false if none does. A bar grows
/// from nothing during playback, so it must be able to do without its label.
pub fn label(scene: &mut Scene, bar: Rect, wordings: &[&str], style: TextStyle) -> bool {
    let styles = [style, TextStyle { font: Font { size: 13.0, ..style.font }, ..style }];
    let room = bar.inset(3.0, 0.0);
    styles.iter().any(|it| try_fit(scene, room, bar.center(), wordings, it.middle()).is_some())
}

/// Draws the time axis below the lanes.
pub fn draw_axis(scene: &mut Scene, lanes: &Lanes) {
    super::lanes::draw_axis(scene, lanes, scene.bounds(), None);
}
