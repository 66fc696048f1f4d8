//! The summary: the levels on a logarithmic axis, each with the round trips that it waits for.

use super::bars::Bar;
use super::curve::{Curve, ROWS};
use super::diagram::is_scripted;
use super::names;
use super::params::ConsistencyLevel as Level;
use diagram_kit::summary::{self, draw_label};
use figure::Measurement;
use figure::panes::Label;
use i18n::tr;
use machine::Time;
use scene::label::try_fit;
use scene::layout::Span::{Fixed, Share};
use scene::metrics::text_width;
use scene::number::duration;
use scene::{Anchor, Color, HAIRLINE, Point, Rect, Scene, Style};
use store_kit::cluster::{ClusterReport, draw_fault_note};

/// The names of the first level in each of the [`ROWS`].
const NAMES: [Label; 5] = [
    Label { id: "eventual", text: tr!(const "Eventual") },
    Label { id: "causal", text: tr!(const "Causal") },
    Label { id: "bounded", text: tr!(const "Bounded staleness") },
    Label { id: "lease", text: tr!(const "Lease, if clocks hold") },
    Label { id: "linearizable", text: tr!(const "Linearizable by leader check") },
];
const LOCAL: Label = Label { id: "no-trip", text: tr!(const "no round trip") };
const NEARBY: Label = Label { id: "rare-trip", text: tr!(const "usually no round trip") };
const UPDATE: Label = Label { id: "update", text: tr!(const "may wait for an update") };
const ONE_TRIP: Label = Label { id: "one-trip", text: tr!(const "1 round trip") };
const TWO_TRIPS: Label = Label { id: "two-trips", text: tr!(const "2 round trips") };
const TRIPS: Label = Label { id: "some-trips", text: tr!(const "1 or more round trips") };
const AXIS: Label = Label { id: "axis", text: tr!(const "Time of a read (log scale)") };
const STALE: Label = Label { id: "stale", text: tr!(const "May be stale") };
const FRESH: Label = Label { id: "fresh", text: tr!(const "Never stale") };
const FAILED: Label = Label { id: "failed", text: tr!(const "failed") };

/// The labels that an author can rename.
pub const LABELS: &[Label] = &[
    NAMES[0], NAMES[1], NAMES[2], NAMES[3], NAMES[4], LOCAL, NEARBY, UPDATE, ONE_TRIP, TWO_TRIPS,
    TRIPS, AXIS, STALE, FRESH, FAILED,
];

/// Returns the round trips between replicas for which a read waits.
fn round_trips(level: Level) -> Label {
    match level {
        Level::Eventual => LOCAL,
        Level::Bounded => UPDATE,
        Level::Primary | Level::Lease => ONE_TRIP,
        Level::ReadIndex | Level::Log => TWO_TRIPS,
        Level::Register | Level::EPaxos => TRIPS,
        // The levels of the causal row wait only for a replica that is behind their client.
        _ => NEARBY,
    }
}

/// A logarithmic axis between two powers of ten of a microsecond.
struct Axis {
    rect: Rect,
    powers: (u32, u32),
}

impl Axis {
    fn x(&self, milliseconds: f64) -> f32 {
        let (first, last) = (self.powers.0 as f32, self.powers.1 as f32);
        let share = (libm::log10(1000.0 * milliseconds) as f32 - first) / (last - first);
        self.rect.x + self.rect.w * share.clamp(0.0, 1.0)
    }

    fn line(&self, time: Time, style: Style, scene: &mut Scene) {
        let [top, bottom] =
            [self.rect.y, self.rect.bottom()].map(|y| Point::new(self.x(time.as_ms_f64()), y));
        scene.line(top, bottom, style);
    }
}

/// Draws the summary into the present pane.
pub fn draw(curve: &Curve<'_>, report: &ClusterReport<'_>, scene: &mut Scene) {
    let (area, text, settings) = (summary::area(scene), scene.typography(), &curve.params.values);
    let area = draw_fault_note(report, area, scene);
    let line = text.label.font.line_height();
    let [stale, fresh] = [STALE, FRESH].map(|it| it.shown(scene));
    let mut colors = vec![(Color::Green, &*stale), (Color::Blue, &*fresh)];
    colors.retain(|(_, name)| !name.is_empty());
    let room = |is_shown| Fixed(if is_shown { line } else { 0.0 });
    let [top, key] = [settings.latency_target().is_some(), !colors.is_empty()].map(room);
    let [top, body, ticks, title, key] =
        area.rows([top, Share(1.0), Fixed(line), Fixed(line), key], 2.0);
    summary::draw_key(scene, key, &colors);
    let (names, tracks) = body.split_left((area.w * 0.34).max(150.0));
    let levels =
        ROWS.map(|row| if row.contains(&settings.level) { settings.level } else { row[0] });
    let bars = levels.map(|level| final_bar(curve, level));
    scene.is_provisional |= bars.iter().any(|bar| bar.awaits(curve.costs));
    // The axis covers at least 1 ms to 1 s, so that a change of the regions moves the points.
    let times = bars.iter().filter_map(Bar::latency).map(|it| it.as_us().max(2));
    let powers = times.fold((3, 6), |(first, last), time| {
        (time.ilog10().min(first), ((time - 1).ilog10() + 1).max(last))
    });
    let axis = Axis { rect: tracks.inset(20.0, 0.0), powers };
    let step = if axis.rect.w < 46.0 * (powers.1 - powers.0) as f32 { 2 } else { 1 };
    for time in (powers.0..=powers.1).step_by(step).map(|power| Time::us(10_u64.pow(power))) {
        axis.line(time, Style { alpha: 50, ..HAIRLINE }, scene);
        let at = Point::new(axis.x(time.as_ms_f64()), ticks.center().y);
        try_fit(scene, area, at, &[&duration(time.as_us())], text.note);
    }
    draw_label(scene, Rect { y: title.y, h: title.h, ..tracks }, (&AXIS, &[]), text.label);
    if let Some(target) = settings.latency_target() {
        axis.line(target, Style::stroke(Color::Ink, 1.25).dashed(), scene);
        let room = Rect { w: axis.x(target.as_ms_f64()) + 24.0 - top.x, ..top };
        let label = tr!("Target: {time}", time = duration(target.as_us()));
        scene.fit_text(room, &[&label], text.label.end());
    }
    for (index, (level, bar)) in levels.into_iter().zip(bars).enumerate() {
        let [name, row] = [names, body].map(|it| it.row(index, ROWS.len(), 0.0));
        let (trips, style) = (round_trips(level), text.label.anchor(Anchor::Start));
        let lines = if trips.is_hidden(scene) { 1 } else { 2 };
        let name = name.centered(name.w - 12.0, lines as f32 * line);
        let short = if level.is_linearizable() { tr!("Linearizable") } else { "" };
        // An author's name for a row's first level would be wrong for another.
        if level == ROWS[index][0] {
            draw_label(scene, name.row(0, lines, 0.0), (&NAMES[index], &[short]), style.bold());
        } else {
            scene.fit_text(name.row(0, lines, 0.0), &[names::title(level), short], style.bold());
        }
        draw_label(scene, name.row(lines - 1, lines, 0.0), (&trips, &[]), style.muted());
        draw_point(&axis, row, (level, bar), scene);
        if level == settings.level {
            summary::outline_choice(scene, row, 8.0);
        }
        scene.add_hit(bar.hit(curve.params, row));
    }
}

/// Returns a level's bar. Playback rests on a script's last read, which another level may finish later.
fn final_bar(curve: &Curve<'_>, level: Level) -> Bar {
    let is_over = curve.reads.last().is_some_and(|read| read.ended <= curve.now);
    let run = curve.rows.iter().find(|it| it.0 == level && is_over && is_scripted(curve.params));
    Curve { now: run.map_or(curve.now, |(_, run)| run.end), ..*curve }.bar(level)
}

/// Draws a level's point with its time. A failed or unfinished read has no point.
fn draw_point(axis: &Axis, row: Rect, (level, bar): (Level, Bar), scene: &mut Scene) {
    let (measurement, style) = (bar.measurement(), scene.typography().label.bold());
    let x = measurement.position(|it| axis.x(it));
    // A row without a value has its text at the end of the axis, far from the fast reads.
    let at = Point::new(x.unwrap_or(axis.rect.right() + 7.0), row.center().y);
    let (text, style) = match measurement {
        Measurement::Failed => (FAILED.shown(scene), style.color(Color::Red)),
        _ => (measurement.to_string(), style),
    };
    // The text is on the side that has more room.
    let side = if at.x > axis.rect.center().x { -1.0 } else { 1.0 };
    let reach = axis.rect.w / 2.0 + (at.x - axis.rect.center().x).abs() + 4.0;
    let width = text_width(&text, style.font).min(reach).max(1.0);
    let room = Rect::around(at.offset(side * (11.0 + width / 2.0), 0.0), width / 2.0, row.h / 2.0);
    let height = style.font.wrapped_height(&text, width).min(row.h);
    scene.rect(room.centered(width, height).inset(-2.0, 0.0), 0.0, Style::fill(Color::Surface));
    scene.fit_text(room, &[&text], style);
    if x.is_some() {
        let color = if level.is_linearizable() { Color::Blue } else { Color::Green };
        scene.circle(at, 6.0, Style::fill(color));
    }
}
