//! The results of one design on every axis, and the comparison of two designs on two axes.
//!
//! A *design* is a store configuration with the regions of its replicas. An *axis* is a quantity
//! such as the read latency, and lower values are better. There are three comparisons:
//!
//! - [`Measurement::beats`] allows for the uncertainty of the means. Only this comparison can put
//!   the user's design behind the Pareto frontier.
//! - [`Measurement::dominates_on_means`] ignores the uncertainty. It selects the candidates for the
//!   frontier that the chart draws.
//! - [`Measurement::dominates_widely_on_means`] also ignores it, but requires a large difference.
//!   If this holds although `beats` does not, the runs are too noisy to rank the design.

use super::params::Axis;
use super::plans::Plan;

/// The number of axes.
pub const AXES: usize = Axis::ALL.len();

/// The largest relative difference between two means that can count as a tie. Without this limit,
/// a design with a very wide confidence interval would tie with designs that are far better.
const TIE_MAX: f32 = 0.1;

// The last number of an encoded measurement holds flags: the lowest bit for linearizability, and
// above it the `Coverage` of each axis in turn.
const LINEARIZABLE_BITS: usize = 1;
const COVERAGE_BITS: usize = 2;
const COVERAGE_MASK: u32 = (1 << COVERAGE_BITS) - 1;

/// The degree to which the runs determine a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Coverage {
    /// The runs lack the requests that the value needs.
    Missing = 0,
    /// A request got no answer, so the value is only a lower bound.
    LowerBound = 1,
    /// The value is measured.
    Complete = 2,
}

/// The result of comparing a design with another on one axis, from the best to the worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Comparison {
    /// The mean is lower by more than the uncertainty of both designs.
    ClearlyBetter,
    /// The mean is not higher.
    NoWorse,
    /// The mean is higher, but within the uncertainty and within [`TIE_MAX`].
    Tied,
    /// The mean is higher than a tie allows.
    Worse,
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
        let (mean, _) = self.values[axis as usize];
        mean.into()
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

    /// Returns the mean on an axis as texts show it, without its unit.
    pub fn shown(&self, axis: Axis) -> figure::Measurement {
        let mean = figure::Measurement::number(self.value(axis));
        match self.coverage[axis as usize] {
            Coverage::Missing => figure::Measurement::Unfinished,
            Coverage::LowerBound => mean.at_least(),
            Coverage::Complete => mean,
        }
    }

    /// Formats the mean on an axis, without its unit.
    pub fn text(&self, axis: Axis) -> String {
        self.shown(axis).to_string()
    }

    /// Returns true if this design's mean is lower than `other`'s on one axis, and higher on
    /// neither.
    pub fn dominates_on_means(&self, other: &Self, axes: [Axis; 2]) -> bool {
        let compared = axes.map(|axis| self.value(axis).total_cmp(&other.value(axis)));
        compared.iter().all(|ordering| ordering.is_le())
            && compared.iter().any(|ordering| ordering.is_lt())
    }

    /// Returns true if this design dominates on the means, on one axis by more than [`TIE_MAX`].
    pub fn dominates_widely_on_means(&self, other: &Self, axes: [Axis; 2]) -> bool {
        let is_far_lower = |axis| self.value(axis) < other.value(axis) * f64::from(1.0 - TIE_MAX);
        self.dominates_on_means(other, axes) && axes.into_iter().any(is_far_lower)
    }

    /// Returns true if this design is better than `other` on one axis, by more than the uncertainty
    /// of both, and is at least tied on the other axis.
    pub fn beats(&self, other: &Self, axes: [Axis; 2]) -> bool {
        let [x, y] = axes.map(|axis| self.compare(other, axis));
        x.min(y) == Comparison::ClearlyBetter && x.max(y) != Comparison::Worse
    }

    /// Compares this design with `other` on one axis.
    pub fn compare(&self, other: &Self, axis: Axis) -> Comparison {
        let (mean, own_uncertainty) = self.values[axis as usize];
        let (other_mean, other_uncertainty) = other.values[axis as usize];
        let (excess, uncertainty) = (mean - other_mean, own_uncertainty + other_uncertainty);
        if excess < -uncertainty {
            Comparison::ClearlyBetter
        } else if excess <= 0.0 {
            Comparison::NoWorse
        } else if excess <= uncertainty.min(other_mean * TIE_MAX) {
            Comparison::Tied
        } else {
            Comparison::Worse
        }
    }

    /// Encodes the results, so that a worker can send them to the page.
    pub fn to_numbers(&self) -> impl Iterator<Item = f32> {
        let values = self.values.iter().flat_map(|(mean, uncertainty)| [*mean, *uncertainty]);
        let coverage_bits = self
            .coverage
            .iter()
            .rfold(0, |bits, coverage| bits << COVERAGE_BITS | *coverage as u32);
        let flags = coverage_bits << LINEARIZABLE_BITS | u32::from(self.linearizable);
        values.chain([flags as f32])
    }

    /// Decodes the results of `plan` from the output of [`Measurement::to_numbers`].
    pub fn from_numbers(plan: Plan, numbers: &[f32]) -> Self {
        let number = |index: usize| numbers.get(index).copied().unwrap_or_default();
        let values = std::array::from_fn(|axis| (number(2 * axis), number(2 * axis + 1)));
        let flags = number(2 * AXES) as u32;
        let coverage_bits = flags >> LINEARIZABLE_BITS;
        let coverage = std::array::from_fn(|axis| {
            match (coverage_bits >> (COVERAGE_BITS * axis)) & COVERAGE_MASK {
                1 => Coverage::LowerBound,
                2 => Coverage::Complete,
                _ => Coverage::Missing,
            }
        });
        Self { plan, values, coverage, linearizable: flags & 1 == 1 }
    }
}
