//! The summary: the levels on a logarithmic axis, each with the round trips that it waits for.

use super::bars::{Bar, Source};
use super::curve::{Curve, ROWS};
use super::names;
use super::params::ConsistencyLevel as Level;
use diagram_kit::summary::{self, draw_wordings, mark_this_run, this_run_size};
use figure::Measurement;
use figure::panes::Label;
use i18n::tr;
use machine::Time;
use scene::label::{extent, try_fit};
use scene::layout::Span::{Fixed, Share};
use scene::number::duration;
use scene::{Anchor, Color, HAIRLINE, Point, Rect, Scene, Style};
use store_kit::cluster::{ClusterReport, draw_fault_note};

/// The labels that an author can rename, in the order of [`ROWS`].
pub const LABELS: &[Label] = &[
    Label { id: "eventual", text: tr!(const "Eventual") },
    Label { id: "causal", text: tr!(const "Causal") },
    Label { id: "bounded", text: tr!(const "Bounded staleness") },
    Label { id: "lease", text: tr!(const "Linearizable by lease") },
    Label { id: "linearizable", text: tr!(const "Linearizable by leader check") },
];

/// Returns the round trips between replicas for which a read waits.
fn round_trips(level: Level) -> &'static str {
    match level {
        Level::Eventual => tr!("no round trip"),
        Level::Bounded => tr!("may wait for an update"),
        Level::Primary | Level::Lease => tr!("1 round trip"),
        Level::ReadIndex | Level::Log => tr!("2 round trips"),
        Level::Register | Level::EPaxos => tr!("1 or more round trips"),
        Level::MonotonicReads
        | Level::ReadYourWrites
        | Level::Prefix
        | Level::Causal
        | Level::Snapshot
        | Level::Sequential => tr!("usually no round trip"),
    }
}

/// A logarithmic axis from 1 ms to a power of ten.
struct Axis {
    rect: Rect,
    decades: u32,
}

impl Axis {
    fn x(&self, milliseconds: f64) -> f32 {
        let share = libm::log10(milliseconds.max(1.0)) / f64::from(self.decades);
        self.rect.x + self.rect.w * share.min(1.0) as f32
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
    // A thumbnail has no key and no round trips.
    let has_notes = !Label::THIS_RUN.is_hidden(scene);
    let note = Fixed(if has_notes { line } else { 0.0 });
    let [top, body, ticks, title, key] =
        area.rows([Fixed(line), Share(1.0), Fixed(line), Fixed(line), note], 2.0);
    let colors = [(Color::Green, tr!("May be stale")), (Color::Blue, tr!("Never stale"))];
    if has_notes {
        summary::draw_key(scene, key, &colors);
    }
    let (names, tracks) = body.split_left((area.w * 0.34).max(140.0));
    let levels =
        ROWS.map(|row| if row.contains(&settings.level) { settings.level } else { row[0] });
    let bars = levels.map(|level| curve.bar(level));
    scene.is_provisional |= bars.iter().any(|bar| bar.awaits(curve.costs));
    let longest = bars.iter().filter_map(Bar::latency).max().unwrap_or_default();
    let decades = (3..6).find(|power| longest <= Time::ms(10_u64.pow(*power))).unwrap_or(6);
    let axis = Axis { rect: tracks.inset(18.0, 0.0), decades };
    for time in (0..=decades).map(|power| Time::ms(10_u64.pow(power))) {
        axis.line(time, Style { alpha: 50, ..HAIRLINE }, scene);
        let at = Point::new(axis.x(time.as_ms_f64()), ticks.center().y);
        try_fit(scene, area, at, &[&duration(time.as_us())], text.note);
    }
    let wordings = [tr!("Time of a read (log scale)"), tr!("Time of a read")];
    scene.fit_text(Rect { y: title.y, h: title.h, ..tracks }, &wordings, text.label);
    if let Some(target) = settings.latency_target() {
        axis.line(target, Style::stroke(Color::Ink, 1.25).dashed(), scene);
        let room = Rect { w: axis.x(target.as_ms_f64()) + 24.0 - top.x, ..top };
        let label = tr!("Target: {time}", time = duration(target.as_us()));
        scene.fit_text(room, &[&label], text.label.end());
    }
    for (index, (level, bar)) in levels.into_iter().zip(bars).enumerate() {
        let [name, row] = [names, body].map(|it| it.row(index, ROWS.len(), 0.0));
        let [first, second] = name.centered(name.w, 2.0 * line).rows([Share(1.0); 2], 0.0);
        let first = if has_notes { first } else { name.centered(name.w, line) };
        let short = if level.is_linearizable() { tr!("Linearizable") } else { "" };
        let style = text.label.anchor(Anchor::Start);
        draw_wordings(scene, first, (&LABELS[index], &[names::title(level), short]), style.bold());
        if has_notes {
            scene.fit_text(second, &[round_trips(level)], style.muted());
        }
        draw_point(&axis, row, (level, bar), level == settings.level, scene);
        scene.add_hit(bar.hit(curve.params, row));
    }
}

/// Draws a level's point with its time, or says that it has none.
fn draw_point(
    axis: &Axis,
    row: Rect,
    (level, bar): (Level, Bar),
    is_selected: bool,
    scene: &mut Scene,
) {
    // A read that is still waiting takes at least the time that has passed.
    let waited = bar.elapsed.filter(|it| bar.source == Source::Underway && *it > Time::ZERO);
    let measurement = waited.map_or(bar.measurement(), |it| Measurement::duration(it).at_least());
    let (x, label) = (measurement.position(|it| axis.x(it)), measurement.to_string());
    // A row without a value has its text at the end of the axis, far from the fast reads.
    let at = Point::new(x.unwrap_or(axis.rect.right() + 11.0), row.center().y);
    let mut style = scene.typography().label.bold();
    if x.is_some() {
        let color = if level.is_linearizable() { Color::Blue } else { Color::Green };
        scene.circle(at, 6.0, Style::fill(color));
    } else if measurement == Measurement::Failed {
        style = style.color(Color::Red);
    }
    // The texts are on the side that has more room.
    let side = if at.x > axis.rect.center().x { -1.0 } else { 1.0 };
    let anchor = if side < 0.0 { Anchor::End } else { Anchor::Start };
    let (start, style) = (at.offset(11.0 * side, 0.0), style.anchor(anchor));
    let mut bounds = extent(start, &label, style);
    // A long text that has room on neither side is centred above its point.
    let room = Rect { y: row.y, h: row.h, ..axis.rect.inset(-16.0, 0.0) };
    if bounds.x < room.x || bounds.right() > room.right() {
        let center = room.inset(bounds.w / 2.0, 0.0).nearest(at).offset(0.0, -bounds.h);
        scene.text_middle(center, label, style.middle());
        bounds.w = 0.0;
    } else {
        scene.rect(bounds.inset(-2.0, -1.0), 0.0, Style::fill(Color::Surface));
        scene.text_middle(start, label, style);
    }
    if is_selected {
        let half = this_run_size(scene).0 / 2.0;
        let beside = start.offset((bounds.w + 6.0 + half) * side, 0.0);
        let below = room.inset(half, 0.0).nearest(at.offset(0.0, bounds.h + 3.0));
        let has_room = room.covers(Rect::around(beside, half, 0.0));
        mark_this_run(scene, if has_room { beside } else { below });
    }
}
