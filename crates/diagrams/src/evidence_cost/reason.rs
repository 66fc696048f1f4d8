//! Answers "Why?" about the yearly cost.

use super::costs::{Costs, dollars};
use super::params::Params;
use super::target::CostTarget;
use figure::Reason;
use scene::number;

/// Formats the selected lifetime so that no line break separates its number from its unit.
pub fn lifetime(params: &Params) -> String {
    number::duration(params.lifetime.as_us()).replace(' ', "\u{a0}")
}

/// Splits the yearly cost into its two parts. A lifetime without a cost has no answer, because its
/// result already gives the cause.
pub fn reason(params: &Params, costs: &Costs) -> Option<Reason> {
    let selected = costs.selected(params);
    let [renewals, downtime] = selected.yearly(params)?;
    let text = format!(
        "With a lifetime of {}, renewals cost {} a year, and waiting {} after each crash costs {}. \
         Changing the lifetime lowers one cost and raises the other, so their sum is lowest where \
         they are about equal.",
        lifetime(params),
        dollars(renewals),
        selected.downtime_text().replace(' ', "\u{a0}"),
        dollars(downtime),
    );
    Some(Reason::new(text, vec![CostTarget::Selected.into(), CostTarget::Cheapest.into()]))
}
