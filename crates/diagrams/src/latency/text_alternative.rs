//! The text alternative of the latency chart, as a table.

use super::costs::{Cost, Costs, Strategy};
use super::params::Params;
use figure::TextAlternative;
use machine::Time;
use scene::number;

/// Returns a table with a row for each measured way of reading or writing.
pub fn text_alternative(params: &Params, costs: &Costs) -> TextAlternative {
    let sites = params.texts.sites();
    let time = |time: Time| number::duration(time.as_us());
    let range = |times: Option<(Time, Time)>| {
        times.map_or_else(|| "\u{2013}".to_owned(), |(a, b)| format!("{} to {}", time(a), time(b)))
    };
    let row = |cost: &Cost| {
        let (_, check_description) = &cost.check;
        let verb = if cost.strategy.writes() { "write" } else { "read" };
        vec![
            format!("{verb}, {}", cost.strategy.label()),
            range(cost.own),
            time(cost.predicted),
            cost.at_light_speed.map_or_else(|| "\u{2013}".to_owned(), time),
            range(cost.median_range),
            check_description.clone(),
        ]
    };
    TextAlternative {
        caption: format!(
            "Latency of a client in {}, with the leader in {}",
            sites.own_region_name(),
            sites.region_name(sites.leader)
        ),
        header: [
            "operation",
            "p50 to p99",
            "predicted",
            "light in fibre",
            "medians of all clients",
            "guarantee",
        ]
        .map(str::to_owned)
        .into(),
        rows: Strategy::all().filter_map(|strategy| costs.of(strategy)).map(row).collect(),
    }
}
