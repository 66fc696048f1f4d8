//! Estimates how soon a read sees a write when quorums need not overlap.
//!
//! Monte Carlo trials use the delays of production stores, in which a write keeps spreading after
//! it is acknowledged. A closed form covers a *frozen* write, which stays on its W replicas.

use super::params::{DelayProfile, QuorumKind, Settings};
use super::staleness_chart::StalenessChart;
use consistency::analysis::pbs::{DelaySampler, LatencyFit, QuorumSizes, Trials};
use figure::Metric;
use i18n::tr;
use scene::{Rect, Scene, TextStyle};
use sim::Rng;

/// The number of Monte Carlo trials for a curve.
const TRIALS: usize = 20_000;
/// The share of fresh reads at which a write counts as visible.
const VISIBLE_SHARE: f64 = 0.999;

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
                tr!("stale reads if a write reaches only W replicas"),
                frozen_stale_percent,
            )
            .decimals(1)
            .unit("%"),
            Metric::new("missed", tr!("stale reads immediately after a write"), missed_percent)
                .decimals(1)
                .unit("%"),
            Metric::ms("visible", tr!("time until 99.9 % of reads are fresh"), visible_after_us)
                .decimals(1),
        ]
    }

    /// Draws the share of stale reads over the time since the write.
    pub fn draw(&self, settings: &Settings, area: Rect, scene: &mut Scene) {
        let Some(((sizes, delay_profile, _), trials)) =
            trial_key(settings).zip(self.trials.as_ref())
        else {
            let text = tr!("This chart needs quorums of any R and any W replicas.");
            scene.fit_text(area.inset(16.0, 0.0), &[text], TextStyle::new(14.0).muted().middle());
            return;
        };
        let baseline = self.baseline.as_ref().unwrap_or(trials);
        StalenessChart { sizes, delay_profile, trials, baseline }.draw(area, scene);
    }
}
