//! The ranges of the chart's axes, which hold still while the reader compares designs.
//!
//! The *usual end* of an axis depends only on the users' regions and the network. An axis is longer
//! only if an important design needs it, and keeps its length after a change as long as it can.

use super::params::{Axis, Params};

/// The end of an axis of configured percentages, which leaves room beyond 100 %.
const PERCENT_END: f64 = 112.0;
/// The room beyond the last design, as a multiple of its value, at which an axis must grow, and
/// which it then gets.
const HEADROOM_MIN: f64 = 1.04;
const HEADROOM: f64 = 1.15;
/// The factor by which an axis may be too long before it shrinks.
const EXCESS_MAX: f64 = 2.0;

/// The ends of the axes, now and before the last change of settings.
#[derive(Default)]
pub struct Scale {
    /// The parameters and the ends of the last picture.
    drawn: Option<(Params, [f64; 2])>,
    /// The ends before the last change, unless that change chose other axes.
    held: Option<[f64; 2]>,
}

impl Scale {
    /// Returns the ends of axes that must reach the values `largest`.
    pub fn ends(&mut self, params: &Params, largest: [f64; 2]) -> [f64; 2] {
        let axes = params.values.axes();
        let mut drawn = self.drawn.take();
        if let Some((before, ends)) = drawn.take_if(|(before, _)| before != params) {
            self.held = (before.values.axes() == axes).then_some(ends);
        }
        let ends = [0, 1].map(|index| {
            let (usual, needed) = (usual_end(params, axes[index]), largest[index] * HEADROOM_MIN);
            let fitted = if needed <= usual { usual } else { largest[index] * HEADROOM };
            let held = self.held.map(|ends| ends[index]);
            held.filter(|end| (needed..=fitted * EXCESS_MAX).contains(end)).unwrap_or(fitted)
        });
        self.drawn = Some((drawn.map_or_else(|| params.clone(), |(params, _)| params), ends));
        ends
    }
}

fn usual_end(params: &Params, axis: Axis) -> f64 {
    // A request needs a few of these delays, so the frontier is near the middle of the chart.
    let delay = params.texts.sites().max_client_delay().as_ms_f64().max(1.0);
    match axis {
        Axis::Read => 3.2 * delay,
        Axis::Write | Axis::Stale => 4.2 * delay,
        Axis::FailureRate => 60.0,
        Axis::Load => 12.0,
        Axis::WriteQuorum | Axis::ReadQuorum | Axis::Honest => PERCENT_END,
    }
}
