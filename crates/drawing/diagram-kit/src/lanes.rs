//! The layout of horizontal lanes over a window of time, with their axis and playhead.

use super::parts::label::try_fit;
use figure::RunTarget;
use i18n::tr;
use machine::Time;
use scene::layout::Lanes;
use scene::metrics::text_width;
use scene::{Color, Hit, Point, Rect, Scene, Shape, Style, TextStyle, number};

pub use scene::HAIRLINE;
pub use scene::space_time::draw_arrow_end;

/// The style of one kind of message: its legend symbol, its line and its mark.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct MessageStyle {
    /// The id of the legend symbol, as in [`scene::Hit::symbol`].
    pub symbol: &'static str,
    /// The style of the line.
    pub line: Style,
    /// The shape, size and style of the mark that stands for the message on a link.
    pub head: (Shape, f32, Style),
}

impl MessageStyle {
    /// Draws a sample for the legend.
    pub fn sample(self, scene: &mut Scene) {
        let (from, to) = (Point::new(2.0, 4.0), Point::new(24.0, 13.0));
        scene.line(from, to, self.line);
        draw_arrow_end(scene, (from, to), self.line, false);
        let (shape, size, style) = self.head;
        scene.mark(from.lerp(to, 0.15), shape, size, style);
    }
}

/// The style of the playhead.
pub const PLAYHEAD: Style = Style::stroke(Color::Ink, 1.5).dashed();

/// The id of the legend symbol for a lost message.
pub const LOST: &str = "lost";

/// The smallest distance between the ticks of an axis of times.
const TIME_TICK_SPACING: f32 = 64.0;

/// Draws a time axis under `lanes`, with its labels between the sides of `area`. With `step`, the
/// axis counts steps, which are that many pixels apart, and has no unit.
pub fn draw_axis(scene: &mut Scene, lanes: &Lanes, area: Rect, step: Option<f32>) {
    let (rect, y, style) = (lanes.rect, lanes.rect.bottom(), TextStyle::new(13.0).middle().muted());
    scene.time_axis = Some((lanes.from_us, lanes.to_us));
    scene.line(Point::new(rect.x, y), Point::new(rect.right(), y), HAIRLINE);
    // Even a short axis has room for about three ticks.
    for tick in lanes.ticks(step.unwrap_or(TIME_TICK_SPACING.min(rect.w * 0.3))) {
        let label = if step.is_some() { number::seconds(tick.at_us, 0) } else { tick.label };
        scene.line(Point::new(tick.x, y), Point::new(tick.x, y + 4.0), HAIRLINE);
        let half = text_width(&label, style.font) / 2.0 + 2.0;
        let x = tick.x.max(area.x + half).min(area.right() - half);
        try_fit(scene, scene.bounds(), Point::new(x, y + 13.0), &[&label], style);
    }
}

/// Draws the playhead across the lanes.
pub fn playhead(scene: &mut Scene, lanes: &Lanes, now: Time) {
    if now > Time::ZERO {
        let (rect, x) = (lanes.rect, lanes.x(now.as_us()));
        let (top, bottom) = (Point::new(x, rect.y), Point::new(x, rect.bottom()));
        scene.line(top, bottom, PLAYHEAD);
        let hit = Hit::pointer_only(
            RunTarget::Playhead,
            tr!("current time"),
            Rect::around(top, 3.0, 3.0),
        );
        scene.add_hit(hit.along(top, bottom).symbol("playhead"));
    }
}

/// Returns the longest useful argument for [`span`] in a run of this length. Near the end of the
/// run it exceeds the length, so that the window still includes the start.
pub fn longest_span(length: Time, now: Time) -> Time {
    // Only nine tenths of a window lie before `now`, so reaching time 0 takes 10/9 of `now`.
    length.max(now + now / 9)
}

/// Reports that the scene's time axis is complete only from `since`, because the run has discarded
/// the messages before that time.
pub fn limit_axis(scene: &mut Scene, since: Time) {
    scene.time_axis = scene.time_axis.map(|(from, to)| (from.max(since.as_us()), to));
}

/// Returns the time window of length `span` that is visible at `now`. A tenth of the window lies
/// after `now`, or more at the start of a run.
pub fn span(now: Time, span: Time) -> (Time, Time) {
    let ahead = Time::us(span.as_us() / 10);
    let to = now.max(Time::us(span.as_us() - ahead.as_us())) + ahead;
    (to.saturating_sub(span), to)
}
