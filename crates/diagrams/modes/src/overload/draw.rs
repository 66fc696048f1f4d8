//! Draws the loop of clients, queue and server, above a chart of the request rates.
//!
//! The chart plots the run's *samples*, which are snapshots at regular intervals, up to the
//! playhead. Each curve ends in a label with its current value. Shaded *bands* mark the periods in
//! which requests cannot reach the server.

use super::params::{Load, QueueOrder};
use super::run::LoadRun;
use super::sample::{self, Sample, Total, per_second};
use crate::target::ModesTarget;
use diagram_kit::bars::{self, AXIS_HEIGHT};
use diagram_kit::parts::label::{labelled_box, try_fit};
use diagram_kit::state_diagram::draw_arrow;
use figure::RunTarget;
use figure::names::node::marked;
use i18n::{tr, translate};
use machine::{Ratio, Time};
use scene::chart::Axis;
use scene::layout::Lanes;
use scene::layout::Span::{Fixed, Share};
use scene::{Beat, Color, Hit, Point, Rect, Scene, Style, TextStyle, number};

const TEXT: TextStyle = TextStyle::new(13.0);
/// The largest number of points on a curve.
const POINTS_MAX: usize = 300;
/// The smallest distance between two values on the vertical axis.
const VALUE_TICK_SPACING: f32 = 36.0;

/// A quantity that the chart plots.
struct Curve {
    id: &'static str,
    /// The label on a wide and on a narrow picture.
    names: [&'static str; 2],
    color: Color,
    style: Style,
    /// Returns the value at the last of the samples.
    value: fn(&[Sample], &Load) -> f64,
}

const SENT: Curve = Curve {
    id: "sent",
    names: [tr!(const "sent, with retries"), tr!(const "sent")],
    color: Color::Red,
    style: Style::stroke(Color::Red, 1.75),
    value: |samples, _| sample::rate(samples, Total::Sent),
};
const NEW: Curve = Curve {
    id: "new",
    names: [tr!(const "new requests"), tr!(const "new")],
    color: Color::Muted,
    style: Style::stroke(Color::Muted, 1.25),
    value: |samples, _| sample::rate(samples, Total::Requests),
};
const GOODPUT: Curve = Curve {
    id: "goodput",
    names: [tr!(const "answered in time (goodput)"), tr!(const "answered in time")],
    color: Color::Blue,
    style: Style::stroke(Color::Blue, 3.0),
    value: |samples, _| sample::rate(samples, Total::Succeeded),
};

const CURVES: &[Curve] = &[
    Curve {
        id: "contended",
        names: [tr!(const "capacity with contention"), tr!(const "actual capacity")],
        color: Color::Purple,
        style: Style::stroke(Color::Purple, 2.0).dashed(),
        value: sample::effective_capacity,
    },
    Curve {
        id: "capacity",
        names: [tr!(const "capacity"), tr!(const "capacity")],
        color: Color::Ink,
        style: Style::stroke(Color::Ink, 1.25).dashed(),
        value: |samples, _| per_second(samples[samples.len() - 1].conditions.capacity),
    },
    SENT,
    NEW,
    GOODPUT,
];

/// A kind of band: its wordings, its colour, its target, and the samples that it covers.
type Band = ([&'static str; 2], Color, ModesTarget<'static>, fn(&Sample) -> bool);

const BANDS: [Band; 4] = [
    ([tr!(const "network outage"), tr!(const "outage")], Color::Gray, ModesTarget::Outage, |it| {
        it.conditions.outage
    }),
    ([tr!(const "server down"), tr!(const "down")], Color::Gray, ModesTarget::Outage, |it| {
        it.conditions.down
    }),
    (
        [tr!(const "requests paused"), tr!(const "paused")],
        Color::Yellow,
        ModesTarget::Pause,
        |it| it.conditions.load == 0,
    ),
    (
        [tr!(const "breaker open"), tr!(const "breaker")],
        Color::Yellow,
        ModesTarget::Breaker,
        |it| it.breaker_open,
    ),
];

/// Draws the run up to `now`. The system has one picture, so other views repeat it with a note.
pub fn draw(run: &LoadRun, now: Time, is_main_view: bool, beat: &Beat, scene: &mut Scene) {
    let bounds = scene.bounds();
    scene.rect(bounds, 0.0, Style::fill(Color::Surface));
    let text = bars::label_style(scene);
    let (margin, labels_width) =
        if bounds.is_narrow() { (4.0, 92.0) } else { (16.0, 11.0 * text.font.size) };
    let line = text.font.line_height();
    let [system, title, chart, _] = bounds
        .inset(margin, 2.0)
        .rows([Fixed(6.2 * line), Fixed(line), Share(1.0), Fixed(AXIS_HEIGHT - 6.0)], 4.0);
    draw_system(run, now, system.inset(0.0, 6.0), beat, scene);
    let heading = scene.fit_text(title, &[tr!("Requests per second")], text.bold());
    if !is_main_view && !scene.print {
        let (_, room) = title.split_left(heading.w + 8.0);
        scene.fit_text(
            room,
            &[tr!("The busy server has only this view."), tr!("(only view)")],
            TEXT.muted().end(),
        );
    }
    let [_, rect, _] = chart.columns([Fixed(36.0), Share(1.0), Fixed(labels_width)], 0.0);
    let lanes = Lanes { rect, count: 1, from_us: 0, to_us: run.params().length.as_us() };
    let chart = Chart::new(run, now, lanes);
    chart.draw_axes(scene);
    BANDS.iter().for_each(|band| chart.draw_bands(band, scene));
    chart.draw_curves(scene);
    chart.label_curves(labels_width - 4.0, text, scene);
    chart.label_storm(text, scene);
}

/// Draws the clients, the queue and the server from left to right, and the answers on their way
/// back.
fn draw_system(run: &LoadRun, now: Time, area: Rect, beat: &Beat, scene: &mut Scene) {
    let samples = run.samples(now);
    let (last, params, text) =
        (&samples[samples.len() - 1], run.params(), bars::label_style(scene));
    let (box_width, gap) =
        if area.is_narrow() { (62.0, 20.0) } else { (9.5 * text.font.size, 36.0) };
    let [row, way_back] = area.rows([Share(1.0), Fixed(text.font.line_height() + 12.0)], 0.0);
    let [clients, queue, server] =
        row.columns([Fixed(box_width), Share(1.0), Fixed(box_width)], gap);
    let waiting = tr!(
        "{count} of {total} waits" | "{count} of {total} wait" % last.unfinished(),
        total = params.population
    );
    let senders = if params.has_fixed_population() { &*waiting } else { tr!("Clients") };
    let state = if last.conditions.down { tr!("Server, down") } else { tr!("Server") };
    for (rect, name, roles, is_down) in [
        (clients, "c1", [senders, tr!("Clients")], false),
        (server, "A", [state, tr!("Server")], last.conditions.down),
    ] {
        let (rect, ink) =
            (rect.centered(rect.w, 48.0), if is_down { Color::Gray } else { Color::Ink });
        let outline = Style::stroke(ink, 1.5).filled(Color::Surface);
        let body = if is_down { outline.dashed() } else { outline };
        let shown = marked(name);
        labelled_box(
            scene,
            rect,
            body,
            &[(&roles, text.bold().color(ink)), (&[&shown], TEXT.muted())],
        );
        scene.add_hit(Hit::new(
            RunTarget::Process(name),
            tr!("{name}: {role}", name = shown, role = roles[0]),
            rect,
        ));
    }
    let y = row.center().y;
    for (from, to) in [(clients.right(), queue.x), (queue.right(), server.x)] {
        let color = if last.conditions.is_reachable() { Color::Ink } else { Color::Line };
        draw_arrow(scene, &[Point::new(from, y), Point::new(to, y)], color);
    }
    let gauge = draw_queue(samples, params, queue, scene);
    super::waiting::draw(run, now, gauge, beat, scene);

    let wordings = describe_answers(samples, params);
    let is_failing = last.is_failing() && last.conditions.load > 0;
    let style = if is_failing { text.bold().color(Color::Red) } else { text };
    let [tail, tip] = [server, clients].map(|rect| Point::new(rect.center().x, y + 24.0));
    let [a, b] = [tail, tip].map(|end| Point::new(end.x, way_back.bottom()));
    draw_arrow(scene, &[tail, a, b, tip], style.color);
    let (_, room) =
        Rect { x: b.x, w: (a.x - b.x).max(0.0), ..way_back }.inset(8.0, 2.0).split_top(8.0);
    scene.fit_text(room, &wordings, style.middle());
    let rect = Rect::around(tail, 4.0, 0.0).union(Rect::around(b, 4.0, 1.0));
    scene.hits.insert(0, Hit::pointer_only(ModesTarget::Answers, wordings[0], rect));
}

/// Returns a long and a short label for the answers of the last second.
fn describe_answers(samples: &[Sample], params: &Load) -> [&'static str; 2] {
    let last = &samples[samples.len() - 1];
    let has = |total| sample::has_recent(samples, total);
    let is_late = last.has_backlog(params) && has(Total::Late);
    match (last.is_failing(), last.conditions.is_reachable(), has(Total::Retried)) {
        _ if last.conditions.load == 0 => [tr!("no new requests are sent"), tr!("no new requests")],
        (_, false, true) => {
            [tr!("no answers arrive, so the clients retry"), tr!("no answers: clients retry")]
        }
        (false, true, _) if has(Total::Succeeded) => {
            [tr!("answers arrive in time"), tr!("answers in time")]
        }
        (false, true, _) => [tr!("no recent answer in time"), tr!("no answers")],
        (_, false, false) => [tr!("no answers arrive"), tr!("no answers")],
        _ if !is_late => [tr!("many requests fail"), tr!("failures")],
        (.., true) => {
            [tr!("answers come too late, so the clients retry"), tr!("too late, so clients retry")]
        }
        (.., false) => [tr!("answers come too late"), tr!("too late")],
    }
}

/// Draws the queue as a gauge that fills from the server's side. The requests that will wait for
/// longer than their timeout are red, and so is the whole backlog once every answer is late. Returns
/// the gauge's rectangle.
fn draw_queue(samples: &[Sample], params: &Load, area: Rect, scene: &mut Scene) -> Rect {
    let (last, has) = (&samples[samples.len() - 1], |total| sample::has_recent(samples, total));
    let line = Fixed(TEXT.font.line_height());
    let [title, gauge, note] = area.centered(area.w, 62.0).rows([line, Share(1.0), line], 2.0);
    let (queued, limit) = (last.queued, params.queue);
    let front = |count: f64| {
        let w = gauge.w * (count / limit as f64).min(1.0) as f32;
        Rect { x: gauge.right() - w, w, ..gauge }
    };
    scene.rect(front(queued as f64), 0.0, Style::fill(Color::Blue));
    let timely = last.longest_timely_queue(params);
    if params.order == QueueOrder::Newest {
        scene.fit_text(
            note,
            &[tr!("the newest request is served first"), tr!("newest first")],
            TEXT.muted().middle(),
        );
    } else if timely < limit as f64 {
        let (edge, tail) = (front(timely).x, front(queued as f64).x);
        let is_all_late = last.has_backlog(params) && has(Total::Late) && !has(Total::Succeeded);
        let head = if is_all_late { gauge.right() } else { edge };
        scene.rect(
            Rect { x: tail, w: (head - tail).max(0.0), ..gauge },
            0.0,
            Style::fill(Color::Red),
        );
        let (top, bottom) = (Point::new(edge, gauge.y), Point::new(edge, gauge.bottom() + 3.0));
        scene.line(top, bottom, Style::stroke(Color::Ink, 1.5));
        let count = number::decimal(timely, 0);
        let long = tr!("a queue of over {count} outlasts the timeout");
        let rect =
            scene.fit_text(note, &[&long, &tr!("too late beyond {count}")], TEXT.muted().middle());
        scene.add_hit(Hit::pointer_only(ModesTarget::Curve("timeout"), long, rect));
    }
    scene.rect(gauge, 0.0, Style::stroke(Color::Ink, 1.25));
    let label = tr!("Queue: {queued} of {limit}");
    let rect = scene.fit_text(title, &[&label], TEXT.bold().middle()).union(gauge);
    for target in [ModesTarget::Curve("queue"), ModesTarget::Queue] {
        scene.add_hit(Hit::pointer_only(target, &*label, rect));
    }
    gauge
}

/// The chart of the request rates.
struct Chart<'a> {
    params: &'a Load,
    /// The samples up to the playhead.
    samples: &'a [Sample],
    curves: Vec<&'static Curve>,
    lanes: Lanes,
    /// The number of samples between two points of a curve.
    step: usize,
    /// The vertical axis. It covers the whole run, so it stays fixed during playback.
    axis: Axis,
}

impl<'a> Chart<'a> {
    fn new(run: &'a LoadRun, now: Time, lanes: Lanes) -> Self {
        let (whole_run, params) = (run.samples(Time::MAX), run.params());
        let end = &whole_run[whole_run.len() - 1];
        let applies = |curve: &&Curve| match curve.id {
            "contended" => params.contention != Ratio::ZERO,
            "sent" => params.retries > 0 || end.total(Total::Stopped) > 0,
            _ => true,
        };
        let curves: Vec<_> = CURVES.iter().filter(applies).collect();
        let step = whole_run.len().div_ceil(POINTS_MAX);
        let values = (0..whole_run.len())
            .step_by(step)
            .flat_map(|last| curves.iter().map(move |it| (it.value)(&whole_run[..=last], params)));
        // The labels of the bands need one or two lines at the top of the chart.
        let kinds = BANDS.iter().filter(|(.., applies)| whole_run.iter().any(applies)).count();
        let headroom = if kinds > 1 { 38.0 } else { 20.0 } / lanes.rect.h.max(100.0);
        let axis_max = values.fold(10.0, f64::max) / f64::from(1.0 - headroom);
        let steps_max = ((lanes.rect.h / VALUE_TICK_SPACING) as usize).min(axis_max as usize);
        let axis = Axis::window("", (0.0, axis_max), steps_max);
        Self { params, samples: run.samples(now), curves, lanes, step, axis }
    }

    fn y(&self, value: f64) -> f32 {
        self.lanes.rect.bottom() - self.lanes.rect.h * self.axis.share(value) as f32
    }

    /// Returns a curve's point at the sample with the index `last`.
    fn point(&self, curve: &Curve, last: usize) -> Point {
        let value = (curve.value)(&self.samples[..=last], self.params);
        Point::new(self.lanes.x(self.samples[last].at.as_us()), self.y(value))
    }

    fn points(&self, curve: &Curve) -> Vec<Point> {
        let indices = (1..self.samples.len()).step_by(self.step).chain([self.samples.len() - 1]);
        indices.map(|last| self.point(curve, last)).collect()
    }

    fn draw_axes(&self, scene: &mut Scene) {
        bars::draw_axis(scene, &self.lanes);
        for tick in self.axis.ticks() {
            let at = Point::new(self.lanes.rect.x - 6.0, self.y(tick.value));
            try_fit(scene, scene.bounds(), at, &[&tick.label], TEXT.muted().end());
        }
    }

    /// Shades each stretch of consecutive samples that a kind of band covers.
    fn draw_bands(&self, &(wordings, color, target, applies): &Band, scene: &mut Scene) {
        let wordings = wordings.map(translate);
        let stretches = self.samples.chunk_by(|a, b| applies(a) == applies(b));
        for stretch in stretches.filter(|stretch| applies(&stretch[0])) {
            let (from, to) = (stretch[0].at, stretch[stretch.len() - 1].at + sample::INTERVAL);
            let Some(band) = bars::span(&self.lanes, self.lanes.rect, from, to) else { continue };
            scene.rect(band, 0.0, Style::fill(color).alpha(50));
            // A band that overlaps an earlier one has its label on the second line.
            [9.0, 25.0].into_iter().find_map(|dy| {
                let (at, style) = (Point::new(band.center().x, band.y + dy), TEXT.bold().middle());
                try_fit(scene, band, at, &wordings, style)
                    .or_else(|| try_fit(scene, band.inset(-20.0, 0.0), at, &wordings[1..], style))
            });
            scene.add_hit(Hit::pointer_only(target, wordings[0], band));
        }
    }

    /// Draws the curves, and shades the retries and the goodput.
    fn draw_curves(&self, scene: &mut Scene) {
        let [sent, new, goodput] = [SENT, NEW, GOODPUT].map(|curve| self.points(&curve));
        // A circuit breaker can hold back new requests, so that fewer are sent.
        let upper = sent.iter().zip(&new).map(|(sent, new)| Point::new(sent.x, sent.y.min(new.y)));
        let retries = upper.chain(new.iter().rev().copied());
        scene.path().polyline(retries).close().draw(Style::fill(Color::Red).alpha(44));
        let base =
            [goodput[goodput.len() - 1], goodput[0]].map(|end| Point::new(end.x, self.y(0.0)));
        let area = goodput.iter().copied().chain(base);
        scene.path().polyline(area).close().draw(Style::fill(Color::Blue).alpha(44));
        for &curve in &self.curves {
            scene.path().polyline(self.points(curve)).draw(curve.style);
        }
    }

    /// Names the retries and their effect, if requests still fail after an outage.
    fn label_storm(&self, text: TextStyle, scene: &mut Scene) -> Option<Rect> {
        let last = &self.samples[self.samples.len() - 1];
        let ended =
            last.outage_end.filter(|_| last.conditions.is_reachable() && last.is_failing())?;
        (last.conditions.load > 0).then_some(())?;
        let first = self.samples.iter().find(|sample| sample.at >= ended + Time::s(2))?;
        let seconds = (last.at - first.at).max(sample::INTERVAL).as_s_f64();
        let [sent, new, succeeded] = [Total::Sent, Total::Requests, Total::Succeeded]
            .map(|total| self.y((last.total(total) - first.total(total)) as f64 / seconds));
        let capacity = self.y(per_second(last.conditions.capacity));
        let span = bars::span(&self.lanes, self.lanes.rect, first.at, last.at)?;
        let [retries, failures] = [(sent, new.min(capacity)), (new.max(capacity), succeeded)]
            .map(|(y, bottom)| Rect { y, h: (bottom - y).max(0.0), ..span }.inset(0.0, 6.0));
        let style = text.bold().color(Color::Red).middle();
        let is_cause = !sample::is_overloaded(self.samples, self.params)
            && last.has_backlog(self.params)
            && sample::rate(self.samples, Total::Sent)
                >= sample::effective_capacity(self.samples, self.params);
        let wordings =
            [if is_cause { tr!("retries keep the server overloaded") } else { "" }, tr!("retries")];
        try_fit(scene, retries, retries.center(), &wordings, style)?;
        let wordings = [tr!("the outage is over, but no request succeeds"), tr!("none succeeds")];
        let has_none = last.total(Total::Succeeded) == first.total(Total::Succeeded);
        has_none.then(|| try_fit(scene, failures, failures.center(), &wordings, text.middle()))?
    }

    /// Writes each curve's current value next to its end. The labels are placed from top to bottom,
    /// each as near to its curve as the label above it and the room for the others allow.
    fn label_curves(&self, width: f32, text: TextStyle, scene: &mut Scene) {
        let mut labels: Vec<(Point, &Curve, String, f32)> = Vec::new();
        for &curve in &self.curves {
            let end = self.point(curve, self.samples.len() - 1);
            let value = number::decimal((curve.value)(self.samples, self.params), 0);
            let name = translate(curve.names[usize::from(scene.is_narrow())]);
            let label = tr!("value of a curve" => "{value} {name}");
            let height = text.bold().font.wrapped_height(&label, width);
            let rank = labels.partition_point(|(other, ..)| other.y < end.y);
            labels.insert(rank, (end, curve, label, height));
        }
        let mut needed: f32 = labels.iter().map(|(.., height)| height).sum();
        let mut top = self.lanes.rect.y;
        for (end, curve, label, height) in labels {
            top = (end.y - height / 2.0).min(self.lanes.rect.bottom() - needed).max(top);
            let room = Rect::new(end.x + 6.0, top, width, height);
            let rect = scene.fit_text(room, &[&label], text.bold().color(curve.color));
            scene.add_hit(Hit::pointer_only(ModesTarget::Curve(curve.id), label, rect));
            (top, needed) = (top + height, needed - height);
        }
    }
}
