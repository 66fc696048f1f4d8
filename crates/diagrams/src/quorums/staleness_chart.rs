//! The chart of stale reads over the time since a write, for the chosen quorums and for the
//! smallest ones, R = W = 1.
//!
//! The time axis is so long that the curves have fallen within its first third. The room to their
//! right holds a note for each curve.

use super::params::DelayProfile;
use super::target::{FrozenSample, QuorumTarget};
use crate::kit::plot::Plot;
use check::analysis::pbs::{QuorumSizes, Trials};
use scene::chart::{Axis, format_short};
use scene::layout::Span::{Fixed, Share};
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token, number};

/// The number of segments in a curve, and in the distance between two points with a tooltip.
const SEGMENTS: u32 = 96;
const SEGMENTS_PER_TOOLTIP: u32 = 4;
/// The share of the time axis within which the curves fall to a quarter.
const FALL_SHARE: f64 = 0.3;
/// The share of stale reads that a note reports as the end of a curve.
const RARE: f64 = 0.01;
/// The height of the line that names the source of the delays.
const SOURCE_HEIGHT: f32 = 20.0;

/// The smallest width of a chart with the full title of its time axis.
const TITLE_WIDTH_MIN: f32 = 300.0;

/// The data of the chart.
pub struct StalenessChart<'a> {
    pub sizes: QuorumSizes,
    pub delay_profile: DelayProfile,
    /// The trials for `sizes`, and those for R = W = 1.
    pub trials: &'a Trials,
    pub baseline: &'a Trials,
}

/// Returns the percentage of reads that are stale `elapsed` milliseconds after a write.
fn stale_percent(trials: &Trials, elapsed: f64) -> f64 {
    100.0 * (1.0 - trials.fresh_probability(elapsed))
}

impl StalenessChart<'_> {
    /// Draws the chart into `area`.
    pub fn draw(&self, area: Rect, scene: &mut Scene) {
        let [chart, source] = area.rows([Share(1.0), Fixed(SOURCE_HEIGHT)], 0.0);
        let plot = Plot::new(chart);
        let start = stale_percent(self.baseline, 0.0);
        let fallen = self.baseline.t_visibility(1.0 - start / 400.0);
        let end = self.baseline.t_visibility(1.0 - RARE).max(fallen / FALL_SHARE).max(1.0);
        let (x, y) = (Axis::linear("", (0.0, end), 6), Axis::linear("", (0.0, start.max(1.0)), 5));
        let last_tick = |axis: &Axis| axis.ticks().last().map_or(1.0, |tick| tick.value);
        let (end, top) = (last_tick(&x).max(end), last_tick(&y).max(start));
        let title =
            if area.w < TITLE_WIDTH_MIN { "ms" } else { "Time since the write finished (ms)" };
        plot.draw_axes(scene, title, "Stale reads");
        x.ticks()
            .iter()
            .for_each(|it| plot.draw_tick(scene, true, it.value / end, it.label.clone()));
        for tick in y.ticks() {
            plot.draw_tick(scene, false, tick.value / top, format!("{} %", tick.label));
        }
        let point = |trials: &Trials, share: f64| {
            plot.point(share, stale_percent(trials, share * end) / top)
        };
        let smallest = QuorumSizes { r: 1, w: 1, ..self.sizes };
        // The upper note is beside the curve, which is at half its height at the note's lower edge.
        let halved = self.baseline.t_visibility(1.0 - start / 200.0) / end;
        let lower_left = if scene.is_narrow() { FALL_SHARE + 0.05 } else { 0.5 };
        let notes =
            [(halved + 0.04, 0.9, 0.54), (lower_left, 0.5, 0.16)].map(|(left, high, low)| {
                let [from, to] = [plot.point(left, high), plot.point(1.0, low)];
                Rect::new(from.x, from.y, to.x - from.x, to.y - from.y)
            });
        let curves = [(smallest, self.baseline), (self.sizes, self.trials)];
        // The chosen quorums may be the smallest ones.
        let curves = &curves[usize::from(self.sizes == smallest)..];
        for (row, &(sizes, trials)) in curves.iter().enumerate() {
            let is_chosen = sizes == self.sizes;
            let token = match is_chosen {
                _ if sizes.r + sizes.w > sizes.n => Token::Blue,
                false if self.sizes.r + self.sizes.w <= sizes.n => Token::Muted,
                _ => Token::Red,
            };
            let curve = (0..=SEGMENTS).map(|it| point(trials, f64::from(it) / f64::from(SEGMENTS)));
            let under = curve.clone().chain([plot.point(1.0, 0.0), plot.point(0.0, 0.0)]);
            scene.path().polyline(under).close().draw(Style::fill(token).alpha(30));
            scene
                .path()
                .polyline(curve)
                .draw(Style::stroke(token, if is_chosen { 4.0 } else { 2.5 }));
            let note = draw_note(scene, notes[row], (sizes, trials), plot.text.token(token));
            // A line leads to the curve, at a point where the two curves are easy to tell apart.
            let share = match (row, token) {
                (0, _) => halved * 0.25,
                (_, Token::Blue) => f64::from((note.center().x - plot.rect.x) / plot.rect.w),
                _ => halved,
            };
            let to = point(trials, share);
            scene.line(note.inset(-4.0, -3.0).nearest(to), to, Style::stroke(token, 1.25));
            scene.circle(to, 4.5, Style::fill(token));
        }
        self.add_hits(scene, end, &|share| point(self.trials, share));
        let (n, profile) = (self.sizes.n, self.delay_profile.label());
        let texts = [
            &*format!("N = {n} replicas. Measured delays: {profile}"),
            &*format!("N = {n}. Delays: {profile}"),
        ];
        scene.fit_text_top(source.inset(8.0, 0.0), &texts, TextStyle::new(13.0).muted().middle());
    }

    /// Adds tooltips along the chosen curve. `point` maps a share of the time `end` to that curve.
    fn add_hits(&self, scene: &mut Scene, end: f64, point: &dyn Fn(f64) -> Point) {
        for index in 0..=SEGMENTS / SEGMENTS_PER_TOOLTIP {
            let share = f64::from(index * SEGMENTS_PER_TOOLTIP) / f64::from(SEGMENTS);
            let [stale, elapsed] =
                [stale_percent(self.trials, share * end), share * end].map(format_short);
            let label = format!("{stale} % of reads {elapsed} ms after a write are stale");
            let bounds = Rect::around(point(share), 6.0, 6.0);
            scene.add_hit(Hit::pointer_only(QuorumTarget::Freshness(index), label, bounds));
        }
        let bounds = Rect::around(point(0.0), 6.0, 6.0);
        let frozen = 100.0 * self.sizes.stale_probability(1);
        let label = format!(
            "{} % of reads are stale at first, and {} % would be if the write never spread",
            format_short(stale_percent(self.trials, 0.0)),
            format_short(frozen)
        );
        for index in (0..2).filter(|_| frozen > 0.0) {
            let target = QuorumTarget::FrozenFreshness(FrozenSample(index));
            scene.add_hit(Hit::pointer_only(target, &label, bounds));
        }
    }
}

/// Writes the quorum sizes and their result into `room`, and returns their rectangle.
fn draw_note(
    scene: &mut Scene,
    room: Rect,
    (QuorumSizes { n, r, w }, trials): (QuorumSizes, &Trials),
    style: TextStyle,
) -> Rect {
    let (first, sizes) = (stale_percent(trials, 0.0), format!("R = {r}, W = {w}"));
    let percent = number::decimal(first, u32::from(first < 10.0));
    let short = format!("{percent} % are stale at first.");
    let short = if r + w > n { "Never stale.".to_owned() } else { short };
    let (title, result) = if r + w > n {
        (format!("{sizes}: the quorums overlap"), "No read is ever stale.".to_owned())
    } else {
        let time = number::duration((trials.t_visibility(1.0 - RARE) * 1e3) as u64);
        let long =
            format!("{percent} % of reads are stale right after a write, and 1 % after {time}.");
        let result = if first > 100.0 * RARE { long } else { short.clone() };
        (format!("{sizes}: the quorums need not overlap"), result)
    };
    let (title_room, _) = room.split_top((room.h / 2.0).max(style.font.line_height()));
    let title = scene.fit_text_top(title_room, &[&title, &sizes], style.bold());
    let (_, below) = room.split_top(title.h + 2.0);
    title.union(scene.fit_text_top(below, &[&result, &short], style.token(Token::Ink)))
}
