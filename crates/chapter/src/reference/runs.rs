//! The runs that the reference links to, each with its expected results.
//!
//! A run's first expectation is on the verdict or metric that its description names. Each further
//! claim in the description has an expectation of its own.

mod consensus;
mod latency;
mod mechanisms;
mod network;
mod stores;

pub use consensus::*;
pub use latency::*;
pub use mechanisms::*;
pub use network::*;
pub use stores::*;

use super::{Expectation, Run};

const fn run(words: &'static str, shows: Expectation, link: &'static str) -> Run {
    Run { words, link, shows, also: &[], reason: "", view: None }
}

/// Returns a run whose verdict is expected to hold.
pub const fn holds(words: &'static str, verdict: &'static str, link: &'static str) -> Run {
    run(words, Expectation::Holds(verdict), link)
}

/// Returns a run whose verdict is expected to be violated.
pub const fn violated(words: &'static str, verdict: &'static str, link: &'static str) -> Run {
    run(words, Expectation::Violated(verdict), link)
}

/// Returns a run whose verdict is expected to have a specific label.
pub const fn says(
    words: &'static str,
    (verdict, label): (&'static str, &'static str),
    link: &'static str,
) -> Run {
    run(words, Expectation::Says(verdict, label), link)
}

/// Returns a run whose metric is expected to have a specific text.
pub const fn reads(
    words: &'static str,
    (metric, text): (&'static str, &'static str),
    link: &'static str,
) -> Run {
    run(words, Expectation::Reads(metric, text), link)
}
