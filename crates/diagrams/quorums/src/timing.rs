//! Draws what takes time in the main picture: each client's latest request, and the crashes.

use super::diagram::Register;
use machine::Time;
use scene::layout::Lanes;
use scene::layout::Span::{Fixed, Share};
use scene::{Color, Rect, Scene, Style};
use store_kit::cluster::{ClientOperation, DrawContext};
use store_kit::crash_lane;

/// The duration that fills half of a client's bar. Longer ones approach its full width, so the bar
/// changes visibly over the whole range of latencies.
const HALF_BAR: Time = Time::ms(250);
/// The shortest duration that the picture reports. A quick request needs no explanation.
pub const NOTABLE: Time = Time::ms(100);
const BAR_HEIGHT: f32 = 3.0;
/// The width of the name of the lane of crashes.
const HEAD_WIDTH: f32 = 60.0;
/// The longest period in that lane.
const WINDOW_MAX: Time = Time::s(10);

/// Returns the time that a request has taken by `now`.
pub fn duration(request: &ClientOperation, now: Time) -> Time {
    request.ended.map_or(now, |ended| ended.min(now)).saturating_sub(request.invoked)
}

/// Draws the duration of a request as a bar below its `note`, in the colour of that note.
pub fn draw_duration(took: Time, note: Rect, scene: &mut Scene) {
    let share = (took.as_s_f64() / (took + HALF_BAR).as_s_f64()) as f32;
    let track = Rect { y: note.bottom() + 2.0, h: BAR_HEIGHT, ..note };
    scene.rect(track, 1.0, Style::fill(Color::Line).alpha(110));
    scene.rect(Rect { w: track.w * share, ..track }, 1.0, Style::fill(Color::Muted));
}

/// Draws the lane of random crashes at the bottom of `area`, if they are switched on. Returns the
/// rest of the area.
pub fn draw_crashes(context: &DrawContext<'_, Register>, area: Rect, scene: &mut Scene) -> Rect {
    let settings = &context.params.values;
    if settings.faults.crashes == 0 {
        return area;
    }
    let report = context.monitor.report(context.run, context.monitor.snapshot().at);
    let [rest, row] = area.rows([Share(1.0), Fixed(crash_lane::HEIGHT)], 4.0);
    let (head, rect) = row.split_left(HEAD_WIDTH);
    let window = settings.length.min(WINDOW_MAX);
    let (from, to) = (report.now.saturating_sub(window), report.now.max(window));
    let lane = Lanes { rect, count: 1, from_us: from.as_us(), to_us: to.as_us() };
    crash_lane::draw(&report, &lane, head, scene);
    rest
}
