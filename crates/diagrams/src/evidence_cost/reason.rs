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

/// Splits the yearly cost into its parts. A lifetime without a cost has no answer, because its
/// result already gives the cause.
pub fn reason(params: &Params, costs: &Costs) -> Option<Reason> {
    let selected = costs.selected(params);
    let [_, downtime] = selected.yearly(params)?;
    let (lifetime, wait) = (lifetime(params), selected.downtime_text().replace(' ', "\u{a0}"));
    let [messages, suspicions, downtime] =
        [selected.message_cost(params), selected.suspicion_cost(params), downtime].map(dollars);
    let text = if selected.suspicion_cost(params) > 0.0 {
        format!(
            "With a lifetime of {lifetime}, renewals cost {messages} a year, false suspicions cost \
             {suspicions}, and waiting {wait} after each crash costs {downtime}. A longer lifetime \
             lowers the first two costs and raises the third."
        )
    } else {
        format!(
            "With a lifetime of {lifetime}, renewals cost {messages} a year, and waiting {wait} \
             after each crash costs {downtime}. Changing the lifetime lowers one cost and raises \
             the other, so their sum is lowest where they are about equal."
        )
    };
    Some(Reason::new(text, vec![CostTarget::Selected.into(), CostTarget::Cheapest.into()]))
}
