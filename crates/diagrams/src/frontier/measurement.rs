//! The results of one design, and the rule by which one design beats another.

use super::params::Axis;
use super::plans::Plan;
use scene::number;

/// The number of axes.
pub const AXES: usize = Axis::ALL.len();

/// The largest relative difference between two means that can count as a tie. Without this limit,
/// a design with a very wide confidence interval would tie with designs that are far better.
const TIE_MAX: f32 = 0.1;

/// The degree to which the runs determine a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Coverage {
    /// The runs lack the requests that the value needs.
    Missing,
    /// A request got no answer, so the value is only a lower bound.
    LowerBound,
    /// The value is measured.
    Complete,
}

/// The measured results of one design.
#[derive(Clone, Debug, PartialEq)]
pub struct Measurement {
    /// The design.
    pub plan: Plan,
    /// For each [`Axis`], the mean over the runs and its uncertainty. With several runs, the
    /// uncertainty is the half-width of the 95 % confidence interval.
    pub values: [(f32, f32); AXES],
    /// For each [`Axis`], the degree to which the runs determine the value.
    pub coverage: [Coverage; AXES],
    /// True if the design promises linearizability and the history of every run was linearizable.
    pub linearizable: bool,
}

impl Measurement {
    /// The length of [`Measurement::to_numbers`].
    pub const WIDTH: usize = 2 * AXES + 1;

    /// Returns the mean on an axis. It has no meaning if the value is missing.
    pub fn value(&self, axis: Axis) -> f64 {
        self.values[axis as usize].0.into()
    }

    /// Returns the mean on an axis, or `None` if it is missing or only a lower bound.
    pub fn exact(&self, axis: Axis) -> Option<f64> {
        (self.coverage[axis as usize] == Coverage::Complete).then(|| self.value(axis))
    }

    /// Returns the mean or its lower bound, or `None` if the value is missing.
    pub fn value_or_bound(&self, axis: Axis) -> Option<f64> {
        (self.coverage[axis as usize] != Coverage::Missing).then(|| self.value(axis))
    }

    /// Returns true if the value on an axis is only a lower bound.
    pub fn is_lower_bound(&self, axis: Axis) -> bool {
        self.coverage[axis as usize] == Coverage::LowerBound
    }

    /// Returns true if the design has a value or a lower bound on both axes.
    pub fn is_plottable(&self, axes: [Axis; 2]) -> bool {
        axes.into_iter().all(|axis| self.value_or_bound(axis).is_some())
    }

    /// Formats the mean on an axis, without its unit.
    pub fn text(&self, axis: Axis) -> String {
        let sign = if self.is_lower_bound(axis) { "≥ " } else { "" };
        let text = |value| format!("{sign}{}", number::decimal(value, 1));
        self.value_or_bound(axis).map_or_else(|| "\u{2013}".to_owned(), text)
    }

    /// Returns true if this design dominates `other` when only the means are compared.
    pub fn has_better_means(&self, other: &Self, axes: [Axis; 2]) -> bool {
        let compared = axes.map(|axis| self.value(axis).total_cmp(&other.value(axis)));
        compared.iter().all(|ordering| ordering.is_le())
            && compared.iter().any(|ordering| ordering.is_lt())
    }

    /// Returns true if this design has better means than `other`, by more than a tie.
    pub fn looks_better(&self, other: &Self, axes: [Axis; 2]) -> bool {
        let is_far = |axis| self.value(axis) < other.value(axis) * f64::from(1.0 - TIE_MAX);
        self.has_better_means(other, axes) && axes.into_iter().any(is_far)
    }

    /// Returns true if this design is better than `other` on one axis, by more than the uncertainty
    /// of both, and is at least tied on the other axis.
    pub fn beats(&self, other: &Self, axes: [Axis; 2]) -> bool {
        let mut better = false;
        for axis in axes {
            let (mean, own_uncertainty) = self.values[axis as usize];
            let (other_mean, other_uncertainty) = other.values[axis as usize];
            let (excess, uncertainty) = (mean - other_mean, own_uncertainty + other_uncertainty);
            if excess > uncertainty.min(other_mean * TIE_MAX) {
                return false;
            }
            better |= excess < -uncertainty;
        }
        better
    }

    /// Encodes the results, so that a worker can send them to the page.
    pub fn to_numbers(&self) -> impl Iterator<Item = f32> {
        let values = self.values.iter().flat_map(|(mean, uncertainty)| [*mean, *uncertainty]);
        // The last number has one bit for linearizability, and then two bits for each axis.
        let coverage = self.coverage.iter().rfold(0, |bits, axis| bits << 2 | *axis as u32);
        values.chain([(coverage << 1 | u32::from(self.linearizable)) as f32])
    }

    /// Decodes the results of `plan` from the output of [`Measurement::to_numbers`].
    pub fn from_numbers(plan: Plan, numbers: &[f32]) -> Self {
        let number = |index: usize| numbers.get(index).copied().unwrap_or_default();
        let values = std::array::from_fn(|axis| (number(2 * axis), number(2 * axis + 1)));
        let flags = number(2 * AXES) as u32;
        let coverage = std::array::from_fn(|axis| match flags >> (2 * axis + 1) & 3 {
            1 => Coverage::LowerBound,
            2 => Coverage::Complete,
            _ => Coverage::Missing,
        });
        Self { plan, values, coverage, linearizable: flags & 1 == 1 }
    }
}
