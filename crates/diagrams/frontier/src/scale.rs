//! The ranges of the chart's axes, which hold still while the reader compares designs.
//!
//! The *usual end* of an axis depends only on the users' regions and the network. An axis is longer
//! only if an important design needs it.

use super::params::{Axis, Params};
use store_kit::geography::UNSCALED;

/// The end of an axis of configured percentages, which leaves room beyond 100 %.
const PERCENT_END: f64 = 112.0;
/// The room beyond the last design, as a multiple of its value, at which an axis must grow, and
/// which it then gets.
const HEADROOM_MIN: f64 = 1.04;
const HEADROOM: f64 = 1.15;

/// Returns the end of an axis that must reach the value `largest`.
pub fn end(params: &Params, axis: Axis, largest: f64) -> f64 {
    let usual = usual_end(params, axis);
    if largest * HEADROOM_MIN <= usual { usual } else { largest * HEADROOM }
}

fn usual_end(params: &Params, axis: Axis) -> f64 {
    // A request needs a few of these delays, so the frontier is near the middle of the chart.
    let delay = params.texts.sites().max_client_delay().as_ms_f64().max(1.0);
    // The axes follow the latency slider only in doublings, so that the slider moves the dots.
    let factor = params.values.network.scale as f64 / UNSCALED as f64;
    let step = [0.5, 1.0, 2.0].into_iter().find(|step| factor <= 1.25 * step).unwrap_or(4.0);
    let delay = delay * step / factor;
    match axis {
        Axis::Read => 3.2 * delay,
        Axis::Write | Axis::Stale => 4.2 * delay,
        Axis::FailureRate => 60.0,
        Axis::Load => 12.0,
        Axis::WriteQuorum | Axis::ReadQuorum | Axis::Honest => PERCENT_END,
    }
}
