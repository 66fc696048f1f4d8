//! The results of one design, and the rule by which one design beats another.

use super::params::Axis;
use super::plans::Plan;
use scene::number;

/// The number of axes.
pub const AXES: usize = Axis::ALL.len();

/// The largest relative difference between two means that can count as a tie. Without this limit,
/// a design with a very wide confidence interval would tie with designs that are far better.
const TIE_MAX: f32 = 0.1;

/// The measured results of one design.
#[derive(Clone, Debug, PartialEq)]
pub struct Measurement {
    /// The design.
    pub plan: Plan,
    /// For each [`Axis`], the mean over the runs and its uncertainty. With several runs, the
    /// uncertainty is the half-width of the 95 % confidence interval.
    pub values: [(f32, f32); AXES],
    /// True if the design promises linearizability and the history of every run was linearizable.
    pub linearizable: bool,
}

impl Measurement {
    /// The length of [`Measurement::to_numbers`].
    pub const WIDTH: usize = 2 * AXES + 1;

    /// Returns the mean on an axis.
    pub fn value(&self, axis: Axis) -> f64 {
        self.values[axis as usize].0.into()
    }

    /// Returns the mean on an axis, or `None` if the runs had no request to measure it with.
    pub fn known(&self, axis: Axis) -> Option<f64> {
        // Every request takes some time, so a latency of zero means that there was no request.
        let has_requests = match axis {
            Axis::Read | Axis::Stale => self.value(Axis::Read) > 0.0,
            Axis::Write => self.value(Axis::Write) > 0.0,
            _ => true,
        };
        has_requests.then(|| self.value(axis))
    }

    /// Formats the mean on an axis, without its unit.
    pub fn text(&self, axis: Axis) -> String {
        self.known(axis).map_or_else(|| "\u{2013}".to_owned(), |value| number::decimal(value, 1))
    }

    /// Returns true if this design dominates `other` when only the means are compared.
    pub fn has_better_means(&self, other: &Self, axes: [Axis; 2]) -> bool {
        let compared = axes.map(|axis| self.value(axis).total_cmp(&other.value(axis)));
        compared.iter().all(|it| it.is_le()) && compared.iter().any(|it| it.is_lt())
    }

    /// Returns true if this design is better than `other` on one axis, by more than the uncertainty
    /// of both, and is at least tied on the other axis.
    pub fn beats(&self, other: &Self, axes: [Axis; 2]) -> bool {
        let mut better = false;
        for axis in axes {
            let (mine, theirs) = (self.values[axis as usize], other.values[axis as usize]);
            let (excess, uncertainty) = (mine.0 - theirs.0, mine.1 + theirs.1);
            if excess > uncertainty.min(theirs.0 * TIE_MAX) {
                return false;
            }
            better |= excess < -uncertainty;
        }
        better
    }

    /// Encodes the results, so that a worker can send them to the page.
    pub fn to_numbers(&self) -> impl Iterator<Item = f32> {
        let values = self.values.iter().flat_map(|(mean, half)| [*mean, *half]);
        values.chain([f32::from(u8::from(self.linearizable))])
    }

    /// Decodes the results of `plan` from the output of [`Measurement::to_numbers`].
    pub fn from_numbers(plan: Plan, numbers: &[f32]) -> Self {
        let number = |at: usize| numbers.get(at).copied().unwrap_or_default();
        let values = std::array::from_fn(|axis| (number(2 * axis), number(2 * axis + 1)));
        Self { plan, values, linearizable: number(2 * AXES) > 0.0 }
    }
}
