//! Shared statistics: means, confidence intervals, percentiles, and the staleness of reads.

mod stale;
mod statistics;

pub use stale::{ReadStaleness, staleness};
pub use statistics::{
    SampleStatistics, Summary, mean, percentile, student_t_quantile, wilson_interval,
};
