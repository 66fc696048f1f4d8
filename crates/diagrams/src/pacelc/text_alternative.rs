//! The text alternative of the decision tree: a table of each store's behaviour.

use super::measurements::{self, Measurement, Measurements};
use super::params::Params;
use figure::TextAlternative;
use machine::Time;
use scene::number;

/// A share in percent.
pub fn percent(share: f64) -> String {
    format!("{} %", number::decimal(share * 100.0, 0))
}

/// A row for each store that is measured.
pub fn text_alternative(params: &Params, leaves: &Measurements) -> TextAlternative {
    let row = |found: &Measurement| {
        let wait = found.waits.map(|[half, slow, _]| [half, slow].map(Time::as_us));
        let wait = wait.map_or_else(
            || "\u{2013}".to_owned(),
            |[half, slow]| format!("{} to {}", number::duration(half), number::duration(slow)),
        );
        let both = |share: fn((f64, f64)) -> f64| {
            let [larger, smaller] = found.sides.map(|side| percent(share(side.shares())));
            format!("{smaller}, {larger}")
        };
        vec![
            found.store.label().to_owned(),
            measurements::name(found.leaf()).to_owned(),
            wait,
            both(|(refused, _)| refused),
            both(|(_, stale)| stale),
            found.linearizable.as_str().to_owned(),
            format!("{} million $", number::decimal(found.cost(&params.set) / 1e6, 2)),
        ]
    };
    TextAlternative {
        caption: "What each store did under the same cut".to_owned(),
        head: [
            "store",
            "behaved as",
            "answers took, p50 to p99",
            "refused, smaller side and larger",
            "stale, smaller side and larger",
            "linearizable",
            "cost a year",
        ]
        .map(str::to_owned)
        .into(),
        rows: leaves.found.iter().map(row).collect(),
    }
}
