//! Estimates how soon a read sees a write when quorums need not overlap.
//!
//! Monte Carlo trials use the delays of production stores, in which a write keeps spreading after
//! it is acknowledged. A closed form covers a *frozen* write, which stays on its W replicas.

use super::params::{DelayProfile, QuorumKind, Settings};
use super::target::{FrozenSample, QuorumTarget};
use check::analysis::pbs::{DelaySampler, LatencyFit, QuorumSizes, Trials};
use check::analysis::statistics::wilson_interval;
use figure::Metric;
use scene::chart::{Axis, LineChart, Sample, Series, SeriesStyle, format_short};
use scene::{Rect, Scene, Shape, Token};
use sim::Rng;

/// The number of Monte Carlo trials for a curve.
const TRIALS: usize = 20_000;
/// The number of segments in a curve.
const SEGMENTS: u32 = 24;
/// The share of fresh reads at which a write counts as visible.
const VISIBLE_SHARE: f64 = 0.999;
/// The smallest height at which the chart shows its note.
const NOTE_HEIGHT_MIN: f32 = 260.0;

/// The quorum sizes, the delay profile and the seed of some trials.
type TrialKey = (QuorumSizes, DelayProfile, u64);

/// The Monte Carlo trials, cached with the quorum sizes, delay profile and seed that produced them.
#[derive(Default)]
pub struct Staleness {
    key: Option<TrialKey>,
    trials: Option<Trials>,
    /// The trials for R = W = 1, which the chart shows for comparison.
    baseline: Option<Trials>,
}

/// Returns the inputs of the trials, or `None` if the quorums are not defined by their sizes.
fn trial_key(settings: &Settings) -> Option<TrialKey> {
    let [n, r, w] =
        [settings.replicas, settings.read_quorum, settings.write_quorum].map(|count| count as u32);
    (settings.system == QuorumKind::Counts).then_some((
        QuorumSizes { n, r, w },
        settings.delay_profile,
        settings.seed,
    ))
}

fn run_trials((sizes, delay_profile, seed): TrialKey) -> Trials {
    let delays = DelaySampler::new(match delay_profile {
        DelayProfile::Ssd => LatencyFit::LnkdSsd,
        DelayProfile::Disk => LatencyFit::LnkdDisk,
        DelayProfile::Yammer => LatencyFit::Ymmr,
        DelayProfile::Wan => LatencyFit::Wan,
    });
    let mut rng = Rng::new(seed);
    let draw = &mut |legs: &mut [_]| delays.draw(legs, &mut || rng.bits() as u32);
    Trials::run(sizes, TRIALS, draw)
}

/// Returns point `index` of the curve of fresh reads, whose time axis ends at `end` milliseconds.
fn freshness_sample(trials: &Trials, end: f64, index: u32) -> Sample {
    let elapsed = end * f64::from(index) / f64::from(SEGMENTS);
    let fresh = trials.fresh_probability(elapsed);
    let (low, high) = wilson_interval((fresh * TRIALS as f64) as usize, TRIALS);
    Sample {
        band: Some((100.0 * low, 100.0 * high)),
        label: format!(
            "{} % of reads {} ms after a write see it",
            format_short(100.0 * fresh),
            format_short(elapsed)
        ),
        target: QuorumTarget::Freshness(index).into(),
        ..Sample::at(elapsed, 100.0 * fresh)
    }
}

impl Staleness {
    /// Runs the trials, unless the cached trials belong to these settings.
    pub fn work(&mut self, settings: &Settings) {
        if self.key == trial_key(settings) {
            return;
        }
        let baseline_key = |key: Option<TrialKey>| {
            key.map(|(sizes, delay_profile, seed)| {
                (QuorumSizes { r: 1, w: 1, ..sizes }, delay_profile, seed)
            })
        };
        if baseline_key(self.key) != baseline_key(trial_key(settings)) {
            self.baseline = baseline_key(trial_key(settings)).map(run_trials);
        }
        self.key = trial_key(settings);
        self.trials = self.key.map(run_trials);
    }

    /// Returns the probability of a stale read, and the time until almost all reads are fresh.
    pub fn metrics(&self, settings: &Settings) -> Vec<Metric> {
        let Some((sizes, ..)) = trial_key(settings) else { return Vec::new() };
        let frozen_stale_percent = Some(100.0 * sizes.stale_probability(1));
        let trials = self.trials.as_ref().filter(|_| self.key == trial_key(settings));
        let missed_percent = trials.map(|trials| 100.0 * (1.0 - trials.fresh_probability(0.0)));
        let visible_after_us = trials.map(|trials| 1e3 * trials.t_visibility(VISIBLE_SHARE));
        vec![
            Metric::new(
                "frozen",
                "stale reads if a write reaches only W replicas",
                frozen_stale_percent,
            )
            .decimals(1)
            .unit("%"),
            Metric::new("missed", "stale reads immediately after a write", missed_percent)
                .decimals(1)
                .unit("%"),
            Metric::ms("visible", "time until 99.9 % of reads are fresh", visible_after_us)
                .decimals(1),
        ]
    }

    /// Draws the share of fresh reads over the time since the write.
    pub fn draw(&self, settings: &Settings, area: Rect, scene: &mut Scene) {
        scene.heading(area, "Reads that see a write (%)");
        let Some(((sizes, delay_profile, _), trials)) =
            trial_key(settings).zip(self.trials.as_ref())
        else {
            let style = scene::TextStyle::new(13.0).muted();
            let text = "This chart needs quorums of any R and any W replicas.";
            return scene.text(scene::Point::new(area.x + 16.0, area.y + 52.0), text, style);
        };
        let baseline = self.baseline.as_ref().unwrap_or(trials);
        let end = baseline.t_visibility(VISIBLE_SHARE).max(1.0);
        let QuorumSizes { n, r, w } = sizes;
        let sample = |index| freshness_sample(trials, end, index);
        let frozen_fresh_percent = 100.0 * (1.0 - sizes.stale_probability(1));
        let frozen_sample = |index: u32, elapsed: f64| Sample {
            label: format!(
                "{} % of reads would see a write that never spreads",
                format_short(frozen_fresh_percent)
            ),
            target: QuorumTarget::FrozenFreshness(FrozenSample(index)).into(),
            ..Sample::at(elapsed, frozen_fresh_percent)
        };
        let baseline_sample = |index: u32| {
            let elapsed = end * f64::from(index) / f64::from(SEGMENTS);
            Sample::at(elapsed, 100.0 * baseline.fresh_probability(elapsed))
        };
        let mut series = vec![Series {
            name: format!("R = {r}, W = {w}"),
            trace: SeriesStyle::Curve,
            shape: Shape::Circle,
            token: Token::Blue,
            samples: (0..=SEGMENTS).map(sample).collect(),
        }];
        if (r, w) != (1, 1) {
            series.push(Series {
                name: "R = 1, W = 1".to_owned(),
                trace: SeriesStyle::Curve,
                shape: Shape::Square,
                token: Token::Orange,
                samples: (0..=SEGMENTS).map(baseline_sample).collect(),
            });
        }
        // Overlapping quorums never miss a write, even a frozen one, so they need no such line.
        if r + w <= n {
            series.push(Series {
                name: "if only W replicas had the write".to_owned(),
                trace: SeriesStyle::Expected,
                shape: Shape::Diamond,
                token: Token::Gray,
                samples: vec![frozen_sample(0, 0.0), frozen_sample(1, end)],
            });
        }
        let x = Axis::linear("time since the write was acknowledged (ms)", (0.0, end), 6);
        let y = Axis::linear("", (0.0, 100.0), 4);
        let note = format!("{n} replicas; measured delays: {}", delay_profile.label());
        let note = if area.h < NOTE_HEIGHT_MIN { "" } else { &note };
        // The chart reserves room for a title, so it can overlap the heading.
        let rect = Rect::new(area.x + 14.0, area.y + 14.0, area.w - 28.0, area.h - 20.0);
        LineChart { x: &x, y: &y, note, series: &series, rules: &[] }.draw(scene, rect);
    }
}
