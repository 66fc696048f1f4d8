//! The vertical scale of a panel in the view "Many runs".

use scene::chart::{Axis, Tick, format_short};

/// The largest ratio of the highest value to the median on a linear scale. Beyond it, half of the
/// values would lie within a few pixels of zero.
const SPREAD_MAX: f64 = 50.0;
/// The factor between the outermost values and the ends of a logarithmic scale.
const LOG_MARGIN: f64 = 1.5;

/// A mapping from values to heights.
pub struct Scale {
    /// The value at the lower edge. It is zero unless the scale is logarithmic.
    bottom: f64,
    top: f64,
    /// The labelled values, in order.
    pub ticks: Vec<Tick>,
}

impl Scale {
    /// Creates a linear scale from zero to a round number that is at least `largest`.
    pub fn linear(largest: f64, ticks_max: usize) -> Self {
        let axis = Axis::linear("", (0.0, largest), ticks_max);
        Self { bottom: 0.0, top: axis.range().end, ticks: axis.ticks().to_vec() }
    }

    /// Creates a scale for `values`. It is logarithmic if a few of them would flatten the others,
    /// and if none is zero.
    pub fn fitting(values: &[f64], ticks_max: usize) -> Self {
        let largest = values.iter().copied().fold(0.0, f64::max);
        let smallest = values.iter().copied().fold(largest, f64::min);
        let flattened = values.iter().filter(|value| **value * SPREAD_MAX < largest).count();
        if smallest <= 0.0 || 2 * flattened <= values.len() {
            return Self::linear(largest, ticks_max);
        }
        let (bottom, top) = (smallest / LOG_MARGIN, largest * LOG_MARGIN);
        let exponents = libm::log10(bottom).ceil() as i32..=libm::log10(top).floor() as i32;
        let stride = exponents.clone().count().div_ceil(ticks_max + 1).max(1);
        let powers = exponents.step_by(stride).map(|it| libm::pow(10.0, f64::from(it)));
        let ticks = powers.map(|value| Tick { value, label: format_short(value) }).collect();
        Self { bottom, top, ticks }
    }

    pub fn is_logarithmic(&self) -> bool {
        self.bottom > 0.0
    }

    /// Returns the height of a value, as a share of the plot's height.
    pub fn share(&self, value: f64) -> f32 {
        let share = if self.is_logarithmic() {
            libm::log10((value / self.bottom).max(1.0)) / libm::log10(self.top / self.bottom)
        } else {
            value / self.top
        };
        share.min(1.0) as f32
    }
}
