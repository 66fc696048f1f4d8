//! Expected values of metrics.

use super::Unmet;
use figure::Metric;
use figure::metric::Amount;
use scene::number::{self, THIN_SPACE};

/// The largest number of decimal places that a comparison can have.
const DECIMALS_MAX: usize = 6;

/// Compares a metric with a bound (`> 0`), a value (`= 2.5`) or a displayed text (`2.5 ms`).
/// Returns `None` if the metric matches.
pub fn unmet(metric: &Metric, expected: &str) -> Option<Unmet> {
    let (is_met, is_warning) = match expected.split_at_checked(1) {
        Some(("=", value)) => (has_value(metric, value.trim()), false),
        Some((operator @ (">" | "<"), bound)) => {
            let meets = |amount: Option<Amount>| {
                let pair = amount.zip(parse_number(bound.trim()));
                pair.is_some_and(|(amount, bound)| {
                    if operator == ">" { amount.get() > bound } else { amount.get() < bound }
                })
            };
            // If only the rounded value meets the bound, the caption still agrees with the picture.
            (meets(metric.amount), meets(metric.rounded))
        }
        _ => {
            let value = expected.split(' ').next().unwrap_or_default();
            let has_number = value == metric.text() || has_value(metric, value);
            // If the number is right, only the wording differs, which is a warning.
            (displayed(metric) == expected, has_number)
        }
    };
    let (id, found, exact) = (metric.id, displayed(metric), as_fact(metric));
    let message = format!("metric {id}: expected {expected}, found {found} (as a fact: {exact:?})");
    (!is_met).then_some(Unmet { message, is_warning })
}

/// Returns the expectation of the metric's value, with as many decimals as its display.
pub fn as_fact(metric: &Metric) -> String {
    let text = |amount: Amount| plain(&number::decimal(amount.get(), metric.decimals));
    format!("= {}", metric.amount.map_or_else(|| "none".to_owned(), text))
}

fn displayed(metric: &Metric) -> String {
    format!("{} {}", metric.text(), metric.unit).trim_end().to_owned()
}

/// Returns true if the metric's value rounds to `text`, at the number of decimals in `text`.
fn has_value(metric: &Metric, text: &str) -> bool {
    // A metric without a value is displayed as an en dash.
    let Some(amount) = metric.amount else { return ["none", "\u{2013}"].contains(&text) };
    let decimals = text.split_once('.').map_or(0, |(_, digits)| digits.len()).min(DECIMALS_MAX);
    let rounded = |value| number::decimal(value, decimals as u32);
    parse_number(text).is_some_and(|value| rounded(value) == rounded(amount.get()))
}

fn parse_number(text: &str) -> Option<f64> {
    plain(text).parse().ok().filter(|value: &f64| value.is_finite())
}

/// Removes the digit grouping from a displayed number, and makes its minus sign ASCII.
fn plain(text: &str) -> String {
    text.replace(THIN_SPACE, "").replace('\u{2212}', "-")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_different_number_is_an_error_and_different_wording_is_a_warning() {
        let (met, wording, fact) = (None, Some(true), Some(false));
        let latency = Metric::ms("p50", "", Some(12_450.0)).decimals(1);
        let cost = Metric::new("cost", "", Some(12_740.2)).displayed_as((13_000.0, 0)).unit("$");
        let nothing = Metric::ms("p50", "", None);
        for (metric, expected, outcome) in [
            (&latency, "12.5 ms", met),
            (&latency, "= 12", met),
            (&latency, "= 12.45", met),
            (&latency, "> 12.4", met),
            (&latency, "< 12.5", met),
            (&latency, "12.5 milliseconds", wording),
            (&latency, "12 ms", wording),
            (&latency, "12.4 ms", fact),
            (&latency, "= 12.0", fact),
            (&latency, "= none", fact),
            (&latency, "> 12.45", fact),
            (&latency, "< many", fact),
            (&cost, "13\u{202f}000 $", met),
            (&cost, "= 12740", met),
            (&cost, "13\u{202f}000 dollars", wording),
            (&cost, "> 12900", wording),
            (&cost, "> 13000", fact),
            (&nothing, "= none", met),
            (&nothing, "\u{2013} s", wording),
            (&nothing, "0 ms", fact),
        ] {
            assert_eq!(unmet(metric, expected).map(|it| it.is_warning), outcome, "{expected}");
        }
    }
}
