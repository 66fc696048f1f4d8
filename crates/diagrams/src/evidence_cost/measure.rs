//! The measure on the sliders, and the reasons why latency or message loss changes the cost.

use super::costs::{self, Cost, Costs, dollars};
use super::params::Params;
use super::suspicions;
use figure::curves::{Measure, Plot, Sample, Series, Unit};
use figure::{Cure, Explanation};
use i18n::tr;
use machine::Ratio;
use scene::Token;
use scene::number::duration;

/// The largest number of renewals per lifetime.
const RENEWALS_MAX: u64 = 7;
/// The longest lifetime that a link can set, in seconds.
const LINK_LIFETIME_MAX: f64 = 600.0;

/// Returns the measure whose values [`sample`] gives.
pub fn measure() -> Measure {
    let cost = Series {
        id: "cost",
        label: tr!(const "yearly cost"),
        unit: Unit::Dollars,
        colour: Token::Blue,
    };
    let plot = Plot::lines(tr!(const "yearly cost"), &[("cost", tr!(const "cost"))]);
    Measure {
        is_random: false,
        ..Measure::new(tr!(const "With these settings"), vec![cost], vec![plot])
    }
}

/// Returns the yearly cost, rounded as the figure shows it. It does not depend on the seed. The
/// curve ends at the loss rate beyond which the cost would fall again.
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

/// Explains an unusable lifetime, or a cost of which false suspicions are a large part.
pub fn explanation(params: &Params, costs: &Costs) -> Option<Explanation> {
    let selected = costs.selected(params);
    if !selected.usable {
        let cause = tr!(
            "One round trip takes {trip}, so a lifetime of {lifetime} leaves too little time for \
             the reply to a renewal.",
            trip = duration(params.network.latency.as_us() * 2),
            lifetime = duration(params.lifetime.as_us()),
        );
        return Some(Explanation { cause, cure: use_cheapest(params, costs) });
    }
    let total = selected.total(params)?;
    let suspicion_cost = selected.suspicion_cost(params);
    if suspicion_cost < total / 4.0 {
        return None;
    }
    let mut lossless = params.clone();
    lossless.network.loss = Ratio::ZERO;
    if selected.suspicion_cost(&lossless) > suspicion_cost / 2.0 {
        let cause = tr!(
            "Message delays vary, so some renewals arrive too late. At ${price} each, false \
             suspicions cost {cost} a year.",
            price = params.suspicion_price,
            cost = dollars(suspicion_cost),
        );
        let cure = use_cheapest(params, costs).filter(|_| !costs.is_near_cheapest(params));
        return Some(Explanation { cause, cure });
    }
    let cause = tr!(
        "At {loss} message loss, renewals fail and a live node is suspected. At ${price} each, \
         these false suspicions cost {cost} a year.",
        loss = Unit::Percent.format(params.network.loss.as_f64() * 100.0),
        price = params.suspicion_price,
        cost = dollars(suspicion_cost),
    );
    let cure = better_renewals(params, selected, total).map(|renewals| Cure {
        label: tr!("Add renewals per lifetime"),
        settings: vec![("renewals", renewals.to_string())],
    });
    Some(Explanation { cause, cure })
}

/// Offers the cheapest lifetime, if a link can set it.
fn use_cheapest(params: &Params, costs: &Costs) -> Option<Cure> {
    let (_, Cost { lifetime, .. }) = costs.cheapest(params, params.kind)?;
    (lifetime.as_s_f64() <= LINK_LIFETIME_MAX).then(|| Cure {
        label: tr!("Use the cheapest lifetime"),
        settings: vec![("life", format!("{}ms", lifetime.as_us() / 1_000))],
    })
}

/// Returns the number of renewals per lifetime that would cost least, if it saves a tenth or more.
fn better_renewals(params: &Params, selected: Cost, total: f64) -> Option<u64> {
    let estimate = |renewals: u64| {
        let changed = Params { renewals, ..params.clone() };
        let rate = selected.rate * renewals as f64 / params.renewals as f64;
        // A crash comes half an interval after a renewal, so more frequent renewals add at most
        // half of the current interval to the downtime.
        let downtime =
            selected.downtime.map(|downtime| downtime + params.lifetime / (params.renewals * 2));
        let usable = super::runs::is_usable(&changed, selected.kind);
        Some((renewals, Cost { rate, downtime, usable, ..selected }.total(&changed)?))
    };
    let estimates = (params.renewals + 1..=RENEWALS_MAX).filter_map(estimate);
    let (renewals, lowest_total) = estimates.min_by(|(_, a), (_, b)| a.total_cmp(b))?;
    (lowest_total < total * 0.9).then_some(renewals)
}
