//! The measure on the sliders.

use super::costs::{self, Costs};
use super::params::Params;
use super::suspicions;
use figure::curves::{Measure, Plot, Sample, Series, Unit};
use i18n::tr;
use scene::Color;

/// Returns the measure whose values [`sample`] gives.
pub fn measure() -> Measure {
    let cost = Series {
        id: "cost",
        label: tr!(const "yearly cost"),
        unit: Unit::Dollars,
        colour: Color::Blue,
    };
    let plot = Plot::lines(tr!(const "yearly cost"), &[("cost", tr!(const "cost"))]);
    Measure {
        is_random: false,
        unnamed_faults: &["ev"],
        ..Measure::new(tr!(const "With these settings"), vec![cost], vec![plot])
    }
}

/// Returns the yearly cost, rounded as the figure shows it. It does not depend on the seed. The
/// curve ends at the loss rate beyond which the cost is no guide.
pub fn sample(params: &Params) -> Sample {
    thread_local! {
        /// Most sampled settings differ only in a price or the seed, and share their measurements.
        static COSTS: Costs = Costs::default();
    }
    vec![
        COSTS
            .with(|costs| costs.selected(params))
            .total(params)
            .filter(|_| suspicions::excessive_share(params).is_none())
            .map(|total| costs::rounded(total).0),
    ]
}
