//! The yearly cost of a store at the reader's prices, with its confidence interval.

use super::experiment::{Observation, Shares};
use super::params::Settings;
use consistency::analysis::statistics::{mean, student_t_quantile};
use machine::Time;
use scene::number;

/// A yearly cost in million dollars.
#[derive(Clone, Copy, Debug)]
pub struct Cost {
    /// The mean over the test runs.
    pub mean: f64,
    /// The half-width of the mean's 95 % confidence interval.
    margin: f64,
}

impl Cost {
    /// Estimates the cost from at least two test runs, whose partitions had halves of length
    /// `half`. Returns `None` if a run answered no request before its partition.
    pub fn of(runs: &[Observation], half: Time, settings: &Settings) -> Option<Self> {
        let costs = runs.iter().map(|run| dollars(run, half, settings).map(|cost| cost / 1e6));
        let costs = costs.collect::<Option<Vec<f64>>>()?;
        let (mean, count) = (mean(&costs)?, costs.len());
        let squares: f64 = costs.iter().map(|cost| (cost - mean) * (cost - mean)).sum();
        let standard_error = (squares / (count * (count - 1)) as f64).sqrt();
        Some(Self { mean, margin: student_t_quantile(count - 1) * standard_error })
    }

    /// Returns the number of decimals, at most 3, that reaches the first digit of the margin.
    pub fn decimals(self) -> u32 {
        // A margin of 0.95 or more rounds to at least 1, and likewise for each further decimal.
        [0.95, 0.095, 0.009_5].into_iter().filter(|threshold| self.margin < *threshold).count()
            as u32
    }

    /// Returns the margin as text, such as `± 0.07`.
    pub fn margin_text(self) -> String {
        format!("\u{b1} {}", number::decimal(self.margin, self.decimals()))
    }

    /// Returns the mean and the margin as text, such as `0.82 ± 0.07`.
    pub fn text(self) -> String {
        format!("{} {}", number::decimal(self.mean, self.decimals()), self.margin_text())
    }
}

/// Returns the yearly cost that one test run implies.
///
/// Every client has the same weight, however many requests it completed. The first half of the test
/// partition stands for the start of a real partition, and the second half for the rest of it.
fn dollars(run: &Observation, half: Time, settings: &Settings) -> Option<f64> {
    let latencies: Vec<f64> = run.clients.iter().filter_map(|client| client.latency).collect();
    // The revenue is stored in thousands of dollars, and the loss applies per 0.1 s of latency.
    let latency_cost =
        settings.revenue as f64 * 1_000.0 * settings.revenue_loss.as_f64() * mean(&latencies)?
            / 0.1;
    let price_per_request = |shares: Shares| {
        let thousandths = shares.failed * settings.refusal_price as f64
            + shares.stale * settings.stale_read_price as f64
            + shares.lost * settings.lost_write_price as f64;
        thousandths / 1_000.0
    };
    let onset = settings.partition_duration.min(half).as_s_f64();
    let rest = settings.partition_duration.saturating_sub(half).as_s_f64();
    let halves = run.clients.iter().filter_map(|client| client.halves);
    // For each client, the cost of one partition at a load of one request per second.
    let partition_costs: Vec<f64> = halves
        .map(|[first, second]| price_per_request(first) * onset + price_per_request(second) * rest)
        .collect();
    Some(
        latency_cost
            + (settings.load * settings.partitions_per_year) as f64
                * mean(&partition_costs).unwrap_or(0.0),
    )
}
