//! Draws the strip above the cost curve, which plays the selected measurement. Its `network` has
//! the nodes and their messages. Its timeline turns the messages and the wait into yearly costs.

mod network;

use super::excerpt::Trial;
use super::narration::{MeasuredRun, short_duration};
use super::reason::lifetime;
use super::target::CostTarget;
use super::trade_off::draw_selected;
use diagram_kit::cast::{self, progress};
use i18n::tr;
use machine::Time;
use scene::{Color, Hit, Playback, Point, Rect, Scene, Shape, Style, TextStyle};

/// The height of a line of small text.
const LINE: f32 = 17.0;
const SMALL: TextStyle = TextStyle::new(13.0);
/// The largest height of the strip.
const HEIGHT_MAX: f32 = 200.0;
/// The height of the timeline and its labels below the network.
const NARROW_TIMELINE_HEIGHT: f32 = 14.0 + 2.0 * LINE;

/// Draws the mark of the crash.
pub fn draw_crash(scene: &mut Scene, at: Point) {
    scene.mark(at, Shape::Cross, 5.0, Style::stroke(Color::Ink, 2.5));
}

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
    let area = area.centered(area.w, area.h.min(HEIGHT_MAX));
    let (nodes, timeline) = if area.is_narrow() {
        let (nodes, rest) = area.split_top((area.h - NARROW_TIMELINE_HEIGHT - 4.0).max(0.0));
        (nodes, rest.inset(8.0, 2.0))
    } else {
        let (nodes, rest) = area.split_left(area.w * 0.59);
        let rest = rest.inset(12.0, (rest.h - 112.0).max(0.0) / 2.0);
        let (title, rest) = rest.split_top(2.0 * LINE);
        draw_title(measured_run, title, scene);
        (nodes, rest)
    };
    let (line, labels) = timeline.split_top(if area.is_narrow() { 14.0 } else { 24.0 });
    let now = measured_run.run.time(playhead);
    draw_timeline(measured_run, now, line, scene);
    draw_costs(measured_run, now, (timeline, labels), scene);
    network::draw(measured_run, playhead, nodes, play, scene);
}

/// Names the run beside the mark of the selected lifetime, below the result of any trial.
fn draw_title(measured_run: MeasuredRun<'_>, mut room: Rect, scene: &mut Scene) {
    if let Some(Trial { lost, sent, .. }) = measured_run.run.trial {
        let wordings = [tr!("{lost} of {sent} messages lost in a trial"), tr!("{lost} lost")];
        let (first, second) = room.split_top(LINE);
        scene.fit_text(first, &wordings.each_ref().map(String::as_str), SMALL.color(Color::Red));
        room = second;
    }
    let wordings = [&*tr!("Lifetime: {lifetime}", lifetime = lifetime(measured_run.params))];
    let (mark, rest) = room.split_left(18.0);
    draw_selected(scene, mark.center().offset(-3.0, 0.0), 5.0);
    scene.fit_text(rest, &wordings, SMALL.muted());
    let tooltip = tr!("The event log belongs to another run, in which clients use a lease.");
    scene.add_hit(Hit::pointer_only(CostTarget::Title, tooltip, room));
}

/// Draws a tick for the messages of each instant before the crash, and a bar for the wait.
fn draw_timeline(measured_run: MeasuredRun<'_>, now: Time, room: Rect, scene: &mut Scene) {
    let run = measured_run.run;
    let at = |time| {
        Point::new(
            room.x + 2.0 + (room.w - 4.0) * progress(run.start, run.end, time),
            room.center().y,
        )
    };
    scene.line(at(run.start), at(run.end), Style::stroke(Color::Line, 1.25));
    let until = now.min(run.crash);
    scene.line(at(run.start), at(until), Style::stroke(Color::Blue, 2.0));
    let (mut last, reach) = (f32::MIN, room.h * 0.36);
    for tick in run.flights.iter().take_while(|it| it.sent <= until).map(|it| at(it.sent)) {
        if tick.x >= last + 4.0 {
            last = tick.x;
            scene.rect(Rect::around(tick, 1.5, reach), 0.0, Style::fill(Color::Blue));
        }
    }
    if now >= run.crash {
        let crash = at(run.crash);
        let bar = Rect::new(crash.x, crash.y - 4.0, at(now).x - crash.x, 8.0);
        scene.rect(bar, 0.0, Style::fill(Color::Red));
        scene.circle(crash, 6.5, Style::fill(Color::Surface));
        draw_crash(scene, crash);
    }
}

/// Writes each measured quantity and its yearly cost into `labels`, once the run has produced it.
fn draw_costs(
    measured_run: MeasuredRun<'_>,
    now: Time,
    (whole, labels): (Rect, Rect),
    scene: &mut Scene,
) {
    let MeasuredRun { params, cost, run } = measured_run;
    let wait = short_duration(now.saturating_sub(run.crash));
    let (renewals, has_suspicions) = measured_run.renewal_cost();
    let messages = match has_suspicions {
        false => measured_run.message_count(),
        true => {
            [tr!("Messages, false suspicions"), tr!("With false suspicions"), tr!("Suspicions")]
                .map(str::to_owned)
        }
    };
    let is_renewed = now >= run.start + run.interval / 5;
    let crashes = params.crashes;
    let waits = [
        tr!("{wait} wait × {count} crash" | "{wait} wait × {count} crashes" % crashes),
        tr!("{wait} × {count} crash" | "{wait} × {count} crashes" % crashes),
        format!("{wait} × {crashes}"),
    ];
    let is_over = now >= run.end && cost.downtime.is_some();
    let parts = [
        (Color::Blue, is_renewed.then_some(messages), Some(renewals)),
        (Color::Red, is_over.then_some(waits), measured_run.wait_cost()),
    ];
    let names = [tr!("Messages before the crash"), tr!("Wait after the crash")];
    for (index, (color, quantity, price)) in parts.into_iter().enumerate() {
        let hit =
            Hit::pointer_only(CostTarget::Sketch(index), names[index], whole.column(index, 2, 0.0));
        scene.add_hit(hit.symbol("sketch"));
        let Some(quantity) = quantity else { continue };
        let mut style = if index == 0 { SMALL } else { SMALL.end() }.color(color);
        let (first, rest) = labels.column(index, 2, 6.0).split_top(LINE);
        scene.fit_text(first, &quantity.each_ref().map(String::as_str), style);
        if let Some(cost) = price {
            if cast::fills_page(scene) && rest.h > LINE {
                style.font.size = 15.0;
            }
            let room = Rect { h: rest.h.min(22.0), ..rest };
            scene.fit_text(
                room,
                &[&tr!("about {cost} a year"), &tr!("{cost} a year"), &cost],
                style.bold(),
            );
        }
    }
}
