//! The chart of stale reads over the time since a write, for the chosen quorums and for the
//! smallest ones, R = W = 1.
//!
//! The time axis is so long that the curves have fallen within its first third. The room to their
//! right holds the note of the smallest quorums. The axis lies below 0 %, and the note of the chosen
//! quorums is in that gap, so that a curve without stale reads does not look like the axis.

use super::params::DelayProfile;
use super::target::{FrozenSample, QuorumTarget};
use consistency::analysis::pbs::{QuorumSizes, Trials};
use diagram_kit::parts::label::try_fit;
use diagram_kit::plot::Plot;
use i18n::tr;
use scene::chart::{Axis, format_short};
use scene::layout::Span::{Fixed, Share};
use scene::{Color, Hit, Point, Rect, Scene, Style, TextStyle, number};

/// The number of segments in a curve, and in the distance between two points with a tooltip.
const SEGMENTS: u32 = 96;
const SEGMENTS_PER_TOOLTIP: u32 = 4;
/// The share of the time axis within which the curves fall to a quarter.
const FALL_SHARE: f64 = 0.3;
/// The share of stale reads that a note reports as the end of a curve.
const RARE: f64 = 0.01;
/// The heights of the heading, and of the line that names the source of the delays.
const HEADING_HEIGHT: f32 = 28.0;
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
        let frame = Plot::new(self.draw_captions(area, scene));
        let gap = (2.0 * frame.text.font.line_height() + 10.0).min(frame.rect.h * 0.25);
        let (data, below_zero) = frame.rect.split_top(frame.rect.h - gap);
        let plot = Plot { text: frame.text, ..Plot::over(data) };
        let start = stale_percent(self.baseline, 0.0);
        let end = self.duration();
        let (time, stale) =
            (Axis::linear("", (0.0, end), 6), Axis::linear("", (0.0, start.max(1.0)), 5));
        let (end, top) = (time.range().end, stale.range().end);
        let title =
            if area.w < TITLE_WIDTH_MIN { "ms" } else { tr!("Time since the write finished (ms)") };
        frame.draw_axes(scene, title, tr!("Stale reads"));
        for tick in time.ticks() {
            frame.draw_tick(scene, true, time.share(tick.value), tick.label.clone());
        }
        for tick in stale.ticks() {
            plot.draw_tick(scene, false, stale.share(tick.value), format!("{} %", tick.label));
        }
        let point = |trials: &Trials, share: f64| {
            plot.point(share, stale_percent(trials, share * end) / top)
        };
        let draw_curve = |scene: &mut Scene, trials, color| {
            let curve = (0..=SEGMENTS).map(|it| point(trials, f64::from(it) / f64::from(SEGMENTS)));
            let under = curve.clone().chain([plot.point(1.0, 0.0), plot.point(0.0, 0.0)]);
            scene.path().polyline(under).close().draw(Style::fill(color).alpha(30));
            scene.path().polyline(curve).draw(Style::stroke(color, 3.0));
        };
        let QuorumSizes { n, r, w } = self.sizes;
        // The chosen quorums may be the smallest ones, which overlap only in a single replica.
        let has_two_curves = r + w > n.min(2);
        if has_two_curves {
            let (color, result) = if r + w > n {
                (
                    Color::Blue,
                    [tr!("The quorums overlap, so no read is stale."), tr!("No read is stale.")]
                        .map(str::to_owned),
                )
            } else {
                let share = percent(stale_percent(self.trials, 0.0));
                (
                    Color::Red,
                    [tr!("{share} % are stale right after the write."), tr!("{share} % at first")],
                )
            };
            draw_curve(scene, self.trials, color);
            let (_, room) = below_zero.inset(10.0, 0.0).split_top(5.0);
            draw_note(scene, room, self.sizes, [&result[0], &result[1]], plot.text.color(color));
        }
        if n > 1 {
            let color = if has_two_curves && r + w <= n { Color::Muted } else { Color::Red };
            draw_curve(scene, self.baseline, color);
            // The note is beside the curve, which is at half its height at the note's lower edge.
            let halved = self.baseline.t_visibility(1.0 - start / 200.0) / end;
            let corner = plot.point(halved + 0.06, (0.68 * start / top).max(0.5));
            let room = Rect::new(corner.x, corner.y, area.right() - corner.x - 4.0, data.h * 0.35);
            let texts = [tr!("Fastest, but overlap is not certain."), tr!("Fastest")];
            draw_note(scene, room, QuorumSizes { n, r: 1, w: 1 }, texts, plot.text.color(color));
            let rare = self.baseline.t_visibility(1.0 - RARE);
            self.mark_ends(
                scene,
                &plot,
                [0.0, rare / end].map(|it| point(self.baseline, it)),
                color,
            );
        }
        self.add_hits(scene, end, &|share| point(self.trials, share));
    }

    /// Returns the shortest length of the time axis, in milliseconds.
    fn duration(&self) -> f64 {
        let fallen = self.baseline.t_visibility(1.0 - stale_percent(self.baseline, 0.0) / 400.0);
        self.baseline.t_visibility(1.0 - RARE).max(fallen / FALL_SHARE).max(1.0)
    }

    /// Writes the finding and the source of the delays, and returns the room between them.
    fn draw_captions(&self, area: Rect, scene: &mut Scene) -> Rect {
        let has_heading = area.covers(scene.bounds());
        let heading = Fixed(if has_heading { HEADING_HEIGHT } else { 0.0 });
        let [heading, chart, source] = area.rows([heading, Share(1.0), Fixed(SOURCE_HEIGHT)], 0.0);
        if has_heading {
            let texts = [
                tr!("Without overlapping quorums, a read soon after a write can be stale"),
                tr!("Without overlap, a read can be stale"),
            ];
            let style = TextStyle::new(if scene.is_narrow() { 14.0 } else { 17.0 }).bold().middle();
            scene.fit_text(heading.split_top(6.0).1.inset(6.0, 0.0), &texts, style);
        }
        let profile = self.delay_profile.label();
        let long = tr!(
            "Simulated with delays that Bailis et al. (2012) fitted to a real store: {profile}"
        );
        let texts =
            [&*long, tr!("Simulated with delays from Bailis et al. (2012)"), tr!("Simulated")];
        scene.fit_text_top(source.inset(8.0, 0.0), &texts, TextStyle::new(13.0).muted().middle());
        chart
    }

    /// Marks where the curve of the smallest quorums starts, and where its stale reads become rare.
    fn mark_ends(&self, scene: &mut Scene, plot: &Plot, [first, rare]: [Point; 2], color: Color) {
        let (start, style) = (stale_percent(self.baseline, 0.0), plot.text.color(color));
        let (bounds, share) = (plot.rect.inset(-16.0, -16.0), percent(start));
        let texts = [&*tr!("{share} % are stale right after the write"), &*format!("{share} %")];
        scene.circle(first, 5.0, Style::fill(color));
        try_fit(scene, bounds, first.offset(12.0, -3.0), &texts, style);
        let time = number::duration((self.baseline.t_visibility(1.0 - RARE) * 1e3) as u64);
        let (dx, style) =
            if rare.x > plot.rect.center().x { (16.0, style.end()) } else { (0.0, style) };
        let text = tr!("1 % after {time}");
        if start > 100.0 * RARE
            && try_fit(scene, bounds, rare.offset(dx, -24.0), &[&text], style).is_some()
        {
            scene.line(rare, rare.offset(0.0, -14.0), Style::stroke(color, 1.25));
            scene.circle(rare, 5.0, Style::fill(color));
        }
    }

    /// Adds tooltips along the chosen curve. `point` maps a share of the time `end` to that curve.
    fn add_hits(&self, scene: &mut Scene, end: f64, point: &dyn Fn(f64) -> Point) {
        for index in 0..=SEGMENTS / SEGMENTS_PER_TOOLTIP {
            let share = f64::from(index * SEGMENTS_PER_TOOLTIP) / f64::from(SEGMENTS);
            let [stale, elapsed] =
                [stale_percent(self.trials, share * end), share * end].map(format_short);
            let label = tr!("{stale} % of reads {elapsed} ms after a write are stale");
            let bounds = Rect::around(point(share), 6.0, 6.0);
            scene.add_hit(Hit::pointer_only(QuorumTarget::Freshness(index), label, bounds));
        }
        let bounds = Rect::around(point(0.0), 6.0, 6.0);
        let frozen = 100.0 * self.sizes.stale_probability(1);
        let label = tr!(
            "{first} % of reads are stale at first, and {frozen} % would be if the write never \
             spread",
            first = format_short(stale_percent(self.trials, 0.0)),
            frozen = format_short(frozen)
        );
        for index in (0..2).filter(|_| frozen > 0.0) {
            let target = QuorumTarget::FrozenFreshness(FrozenSample(index));
            scene.add_hit(Hit::pointer_only(target, &label, bounds));
        }
    }
}

/// Formats a percentage, with a decimal if it is small.
fn percent(value: f64) -> String {
    number::decimal(value, u32::from(value < 10.0))
}

/// Writes the quorum sizes into `room`, and one wording of their `result` below them.
fn draw_note(
    scene: &mut Scene,
    room: Rect,
    sizes: QuorumSizes,
    result: [&str; 2],
    style: TextStyle,
) {
    let QuorumSizes { n, r, w } = sizes;
    let titles = [&*tr!("Read {r} and write {w} of {n} replicas"), &*format!("R = {r}, W = {w}")];
    let (first, below) = room.split_top(style.font.line_height());
    scene.fit_text_top(first, &titles, style.bold());
    scene.fit_text_top(below, &result, style.color(Color::Ink));
}
