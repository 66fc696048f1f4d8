//! Draws the clients, the queue and the server above two charts: request rates and queue length.
//!
//! The charts plot the run's *samples*, which are snapshots at regular intervals, up to the
//! playhead. Each curve ends in a label with its current value. Shaded *bands* mark the outages and
//! the periods in which the circuit breaker is open.

use super::params::{Load, QueueOrder};
use super::run::LoadRun;
use super::sample::{self, Sample, Total, per_second};
use crate::kit::parts::label::first_fit;
use crate::kit::parts::symbols::arrow;
use crate::modes::target::ModesTarget;
use figure::RunTarget;
use machine::{Ratio, Time};
use scene::layout::Lanes;
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token, number};

const TEXT: TextStyle = TextStyle::new(13.0);
const AXIS: Style = Style::stroke(Token::Muted, 1.25);
/// The distance between two lines of text.
const LINE_HEIGHT: f32 = 16.0;
/// The largest number of points on a curve.
const POINTS_MAX: usize = 300;
/// The width below which the curves have short labels.
const NARROW_WIDTH: f32 = 560.0;
/// The height of the row with the clients, the queue and the server.
const SYSTEM_HEIGHT: f32 = 56.0;
/// The width of the numbers on a vertical axis.
const AXIS_WIDTH: f32 = 46.0;
/// The space above the first chart and below the second.
const CHART_MARGIN: f32 = 26.0;
const CHART_GAP: f32 = 32.0;
const TIME_TICK_SPACING: f32 = 56.0;
const VALUE_TICK_SPACING: f32 = 26.0;

/// A quantity that a chart plots.
struct Curve {
    id: &'static str,
    /// The label on a wide and on a narrow picture.
    names: [&'static str; 2],
    token: Token,
    style: Style,
    /// Returns the value at the last of the samples.
    value: fn(&[Sample], &Load) -> f64,
}

/// The first curve applies only to a server with contention.
const RATES: &[Curve] = &[
    Curve {
        id: "contended",
        names: ["with contention", "actual"],
        token: Token::Purple,
        style: Style::stroke(Token::Purple, 2.0).dashed(),
        value: sample::effective_capacity,
    },
    Curve {
        id: "capacity",
        names: ["capacity", "capacity"],
        token: Token::Ink,
        style: Style::stroke(Token::Ink, 1.25).dashed(),
        value: |samples, _| per_second(samples[samples.len() - 1].conditions.capacity),
    },
    Curve {
        id: "sent",
        names: ["sent, with retries", "sent"],
        token: Token::Red,
        style: Style::stroke(Token::Red, 2.0),
        value: |samples, _| sample::rate(samples, Total::Sent),
    },
    Curve {
        id: "new",
        names: ["new requests", "new"],
        token: Token::Muted,
        style: Style::stroke(Token::Muted, 1.25),
        value: |samples, _| sample::rate(samples, Total::Requests),
    },
    Curve {
        id: "goodput",
        names: ["goodput", "goodput"],
        token: Token::Blue,
        style: Style::stroke(Token::Blue, 3.0),
        value: |samples, _| sample::rate(samples, Total::Succeeded),
    },
];

/// The first curve applies only to a server that takes the oldest request first.
const QUEUE: &[Curve] = &[
    Curve {
        id: "timeout",
        names: ["late if longer than", "late above"],
        token: Token::Ink,
        style: Style::stroke(Token::Ink, 1.25).dashed(),
        value: |samples, params| samples[samples.len() - 1].longest_timely_queue(params),
    },
    Curve {
        id: "queue",
        names: ["queue", "queue"],
        token: Token::Purple,
        style: Style::stroke(Token::Purple, 2.5),
        value: |samples, _| samples[samples.len() - 1].queued as f64,
    },
];

/// Draws the run up to `now`. The system has one picture, so other views repeat it with a note.
pub fn draw(run: &LoadRun, now: Time, is_main_view: bool, scene: &mut Scene) {
    let mut area = scene.bounds();
    scene.rect(area, 0.0, Style::fill(Token::Surface));
    if !is_main_view {
        let at = Point::new(12.0, 14.0);
        first_fit(scene, area, at, &["The busy server has only this view."], TEXT.muted());
        (_, area) = area.split_top(20.0);
    }
    let (system, charts) = area.split_top(SYSTEM_HEIGHT);
    draw_system(run, run.sample(now), system.inset(12.0, 9.0), scene);

    let is_narrow = area.w < NARROW_WIDTH;
    let labels_width = if is_narrow { 110.0 } else { 156.0 };
    let width = (area.w - AXIS_WIDTH - labels_width).max(1.0);
    let height = (charts.h - (2.0 * CHART_MARGIN + CHART_GAP)).max(2.0);
    let rates = Rect::new(AXIS_WIDTH, charts.y + CHART_MARGIN, width, height * 0.68);
    let queue = Rect::new(AXIS_WIDTH, rates.bottom() + CHART_GAP, width, height * 0.32);
    let lanes = Lanes { rect: queue, count: 1, from_us: 0, to_us: run.params().length.as_us() };
    let chart = Chart { run, now, lanes, is_narrow };
    chart.draw_bands(rates, scene);
    let has_contention = run.params().contention != Ratio::ZERO;
    let curves = if has_contention { RATES } else { &RATES[1..] };
    chart.draw(rates, "Requests per second (goodput: answered in time)", curves, scene);
    let (title, curves) = match run.params().order {
        QueueOrder::Oldest => ("Requests in the queue", QUEUE),
        QueueOrder::Newest => ("Requests in the queue (newest served first)", &QUEUE[1..]),
    };
    chart.draw(queue, title, curves, scene);
    scene.time_axis = Some((0, chart.lanes.to_us));
    for tick in chart.lanes.ticks(TIME_TICK_SPACING) {
        let at = Point::new(tick.x, queue.bottom());
        scene.line(at, at.offset(0.0, 4.0), AXIS);
        first_fit(scene, area, at.offset(0.0, 15.0), &[&tick.label], TEXT.muted().middle());
    }
}

/// Draws the clients, the queue as a gauge, and the server, from left to right.
fn draw_system(run: &LoadRun, last: &Sample, area: Rect, scene: &mut Scene) {
    let width = (area.w * 0.3).min(150.0);
    let (clients, server) =
        (Rect { w: width, ..area }, Rect { x: area.right() - width, w: width, ..area });
    let state = if last.conditions.down { "server, down" } else { "server" };
    let senders = match run.params().has_fixed_population() {
        true => format!("{} of {} wait", last.unfinished(), run.params().population),
        false => "clients".to_owned(),
    };
    for (rect, name, role) in [(clients, "c1", &*senders), (server, "A", state)] {
        let short = if name == "c1" { "clients" } else { role };
        scene.rect(rect, 6.0, Style::stroke(Token::Ink, 1.25));
        first_fit(scene, rect, rect.center().offset(0.0, -8.0), &[name], TEXT.bold().middle());
        first_fit(
            scene,
            rect,
            rect.center().offset(0.0, 8.0),
            &[role, short],
            TEXT.muted().middle(),
        );
        scene.add_hit(Hit::new(RunTarget::Process(name), format!("{name}: {role}"), rect));
    }
    let y = area.y + 10.0;
    let arrow_width = (area.w * 0.08).min(48.0);
    let left = clients.right() + arrow_width;
    let gauge = Rect::new(left, y - 8.0, server.x - 4.0 - left, 16.0);
    let (from, to) = (Point::new(clients.right() + 2.0, y), Point::new(left - 2.0, y));
    if last.conditions.outage {
        scene.line(from, to, Style::stroke(Token::Red, 2.0).dotted());
    } else {
        arrow(scene, from, to);
    }
    let (queued, limit) = (last.queued, run.params().queue);
    let filled_width = gauge.w * queued as f32 / limit as f32;
    let filled = Rect { x: gauge.right() - filled_width, w: filled_width, ..gauge };
    scene.rect(filled, 0.0, Style::fill(Token::Purple));
    scene.rect(gauge, 0.0, AXIS);
    let short = format!("{queued} of {limit}");
    let long = format!("queue: {short}");
    let between_boxes = area.inset(width, -4.0);
    first_fit(
        scene,
        between_boxes,
        gauge.center().offset(0.0, 20.0),
        &[&long, &short],
        TEXT.middle(),
    );
    scene.add_hit(Hit::pointer_only(ModesTarget::Queue, long, gauge));
}

/// The data and the time axis that both charts share.
struct Chart<'a> {
    run: &'a LoadRun,
    now: Time,
    lanes: Lanes,
    is_narrow: bool,
}

impl Chart<'_> {
    fn x(&self, at: Time) -> f32 {
        self.lanes.x(at.min(self.now).as_us())
    }

    /// Shades each outage across both charts, and each period with an open breaker in `rates`.
    fn draw_bands(&self, rates: Rect, scene: &mut Scene) {
        let samples = self.run.samples(self.now);
        for is_outage in [true, false] {
            let applies = |sample: &Sample| {
                if is_outage { !sample.conditions.is_reachable() } else { sample.breaker_open }
            };
            // Each stretch of consecutive samples to which the condition applies is one band.
            let mut start = 0;
            while let Some(offset) = samples[start..].iter().position(applies) {
                start += offset;
                let length = samples[start..].iter().take_while(|sample| applies(sample)).count();
                let left = self.x(samples[start].at);
                start += length;
                let right = self.x(samples.get(start).map_or(self.now, |sample| sample.at));
                let y = rates.y + 9.0;
                let mut band = Rect { x: left, w: (right - left).max(1.0), ..rates };
                let (name, token, at, style) = if is_outage {
                    band.h = self.lanes.rect.bottom() - rates.y;
                    ("outage", Token::Gray, Point::new(band.center().x, y), TEXT.middle())
                } else {
                    ("breaker open", Token::Yellow, Point::new(left + 8.0, y + LINE_HEIGHT), TEXT)
                };
                scene.rect(band, 0.0, Style::fill(token).alpha(60));
                // The labels of the curves follow the playhead, and need the space to its right.
                let label_bounds = Rect { w: self.x(self.now) + 4.0 - rates.x, ..rates };
                first_fit(scene, label_bounds, at, &[name], style.bold());
                let target = if is_outage { ModesTarget::Outage } else { ModesTarget::Breaker };
                scene.add_hit(Hit::pointer_only(target, name, band));
            }
        }
    }

    /// Draws one chart. Its scale covers the whole run, so it stays fixed during playback.
    fn draw(&self, rect: Rect, title: &str, curves: &[Curve], scene: &mut Scene) {
        let (whole_run, samples) = (self.run.samples(Time::MAX), self.run.samples(self.now));
        let step = whole_run.len().div_ceil(POINTS_MAX);
        let params = self.run.params();
        let mut largest = 10.0_f64;
        for curve in curves {
            for last in (0..whole_run.len()).step_by(step) {
                largest = largest.max((curve.value)(&whole_run[..=last], params));
            }
        }
        // The labels of the bands need the top of the chart.
        let headroom_share = 1.25 * LINE_HEIGHT / rect.h.max(100.0);
        let axis_max = largest * f64::from(1.0 + headroom_share);
        let y = |value: f64| rect.bottom() - rect.h * (value / axis_max).min(1.0) as f32;
        let bounds = scene.bounds();
        let corner = Point::new(rect.x, rect.bottom());
        first_fit(scene, bounds, Point::new(12.0, rect.y - 13.0), &[title], TEXT.bold());
        scene.line(Point::new(rect.x, rect.y), corner, AXIS);
        scene.line(corner, corner.offset(rect.w, 0.0), AXIS);
        let tick = tick_step(
            axis_max * f64::from(VALUE_TICK_SPACING) / f64::from(rect.h.max(VALUE_TICK_SPACING)),
        );
        for value in (0..=(axis_max / tick) as u32).map(|index| f64::from(index) * tick) {
            let at = Point::new(rect.x - 6.0, y(value));
            first_fit(scene, bounds, at, &[&number::decimal(value, 0)], TEXT.muted().end());
        }

        // Each curve with the height of its end, sorted from top to bottom.
        let mut labels: Vec<(f32, &Curve)> = Vec::new();
        for curve in curves {
            let point = |last: usize| {
                Point::new(self.x(samples[last].at), y((curve.value)(&samples[..=last], params)))
            };
            let end = point(samples.len() - 1);
            let earlier = (1..samples.len()).step_by(step).map(point);
            scene.path().polyline(earlier.chain([end])).draw(curve.style);
            let rank = labels.partition_point(|(other_y, _)| *other_y < end.y);
            labels.insert(rank, (end.y, curve));
        }
        // The labels are placed from top to bottom. Each is as near to the end of its curve as the
        // label above it and the space for the remaining labels allow.
        let mut label_y = f32::MIN;
        for (index, (curve_y, curve)) in labels.iter().enumerate() {
            let space_below = (labels.len() - 1 - index) as f32 * LINE_HEIGHT;
            let (y_min, y_max) = (label_y + LINE_HEIGHT, rect.bottom() - 8.0 - space_below);
            label_y = curve_y.min(y_max).max(y_min);
            let value = number::decimal((curve.value)(samples, params), 0);
            let [long, short] = curve.names.map(|name| format!("{name} {value}"));
            let wordings: &[&str] =
                if self.is_narrow { &[&short, &value] } else { &[&long, &short, &value] };
            let at = Point::new(self.x(self.now) + 8.0, label_y);
            let style = TEXT.token(curve.token);
            if let Some(label_rect) = first_fit(scene, bounds, at, wordings, style.bold()) {
                scene.add_hit(Hit::pointer_only(ModesTarget::Curve(curve.id), &*long, label_rect));
            }
        }
    }
}

/// Returns the smallest of 1, 2, 5, 10, 20 and so on that is at least `minimum`.
fn tick_step(minimum: f64) -> f64 {
    let (mut step, mut index) = (1.0, 0);
    while step < minimum {
        step *= [2.0, 2.5, 2.0][index % 3];
        index += 1;
    }
    step
}
