//! Draws the strip above the cost curve, which plays the selected measurement. Its `network` has
//! the nodes and their messages. The line below it turns the messages and the wait into yearly costs.

mod network;

use super::narration::{MeasuredRun, short_duration};
use super::target::CostTarget;
use diagram_kit::cast::progress;
use i18n::tr;
use machine::Time;
use scene::{Color, Hit, Playback, Rect, Scene, TextStyle};

const SMALL: TextStyle = TextStyle::new(13.0);
/// The largest size of the strip.
const SIZE_MAX: (f32, f32) = (720.0, 220.0);
/// The height of the line of costs.
const COSTS_HEIGHT: f32 = 20.0;

/// Returns the shares of the renewals and of the wait that the playhead has passed.
pub fn shares(measured_run: MeasuredRun<'_>, playhead: Time) -> [f32; 2] {
    let (run, now) = (measured_run.run, measured_run.run.time(playhead));
    [progress(run.start, run.crash, now), progress(run.crash, run.end, now)]
}

/// Draws the strip at a time of the playhead.
pub fn draw(
    measured_run: MeasuredRun<'_>,
    playhead: Time,
    area: Rect,
    play: Playback<'_>,
    scene: &mut Scene,
) {
    let area = area.centered(SIZE_MAX.0, SIZE_MAX.1);
    let (nodes, costs) = area.split_top((area.h - COSTS_HEIGHT).max(0.0));
    draw_costs(measured_run, measured_run.run.time(playhead), costs, scene);
    network::draw(measured_run, playhead, nodes, play, scene);
}

/// Writes each measured quantity with its yearly cost, once the run has produced it.
fn draw_costs(measured_run: MeasuredRun<'_>, now: Time, line: Rect, scene: &mut Scene) {
    let MeasuredRun { params, cost: measured, run } = measured_run;
    let renewals = (now >= run.start + run.interval / 5).then(|| {
        let (cost, has_suspicions) = measured_run.renewal_cost();
        let (count, interval) = (measured_run.message_count(), short_duration(run.interval));
        let [long, short] = if has_suspicions {
            [tr!("With false suspicions: {cost} a year"), tr!("Suspicions: {cost}")]
        } else {
            let long = tr!("{count} message every {interval}: {cost} a year"
                | "{count} messages every {interval}: {cost} a year" % count);
            [long, tr!("Messages: {cost} a year")]
        };
        [long, short, tr!("{cost} a year")]
    });
    let is_over = now >= run.end && measured.downtime.is_some();
    let waits = measured_run.wait_cost().filter(|_| is_over).map(|cost| {
        let wait = short_duration(run.end - run.crash);
        let long = tr!("{wait} wait × {count} crash: {cost} a year"
            | "{wait} wait × {count} crashes: {cost} a year" % params.crashes);
        [long, tr!("Downtime: {cost} a year"), tr!("{cost} a year")]
    });
    let parts = [
        (Color::Blue, renewals, tr!("Messages before the crash")),
        (Color::Red, waits, tr!("Wait after the crash")),
    ];
    let style = TextStyle::new(if line.is_narrow() { 13.0 } else { 15.0 }).bold().middle();
    for (index, (color, wordings, name)) in parts.into_iter().enumerate() {
        let room = line.column(index, 2, 6.0);
        scene.add_hit(Hit::pointer_only(CostTarget::Sketch(index), name, room));
        if let Some(wordings) = wordings {
            scene.fit_text(room, &wordings.each_ref().map(String::as_str), style.color(color));
        }
    }
}
