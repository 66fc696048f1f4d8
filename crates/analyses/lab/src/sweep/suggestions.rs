//! Suggested parameter values for a sweep.

use params::{Kind, Scale, Spec};
use serde::Serialize;

/// A parameter that can be varied, with suggested values.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "Offer"))]
pub struct SuggestedParam {
    /// The parameter's id.
    pub id: &'static str,
    /// The parameter's label.
    pub label: &'static str,
    /// The parameter's unit.
    pub unit: String,
    /// The suggested values, separated by commas.
    pub values: String,
}

/// The number of values that are suggested for a long range.
const VALUE_COUNT: u64 = 5;

/// The largest number of steps in a range for which every value is suggested.
const SHORT_RANGE_STEPS: u64 = 8;

/// Returns suggested values for a parameter, in link syntax. A choice or a short range gives all
/// its values. Any other range gives up to five values, spread over the scale of its control.
#[must_use]
pub fn suggested_values(spec: &Spec) -> Vec<String> {
    let raw: Vec<u64> = match spec.kind {
        Kind::Switch => vec![0, 1],
        Kind::Choice(options) => (0..options.len() as u64).collect(),
        Kind::Seed => Vec::new(),
        _ if spec.scale == Scale::Linear
            && spec.max - spec.min <= SHORT_RANGE_STEPS * spec.step =>
        {
            (spec.min..=spec.max).step_by(spec.step as usize).collect()
        }
        _ => (0..VALUE_COUNT).map(|index| spaced_value(spec, index)).collect(),
    };
    let mut texts = Vec::new();
    for value in raw {
        let text = spec.text(value);
        if !texts.contains(&text) {
            texts.push(text);
        }
    }
    texts
}

/// Returns the value at `index` among [`VALUE_COUNT`] values that are evenly spaced on the
/// parameter's scale.
fn spaced_value(spec: &Spec, index: u64) -> u64 {
    let last = VALUE_COUNT - 1;
    if index == 0 {
        return spec.min;
    }
    if index == last {
        return spec.max;
    }
    let value = match spec.scale {
        Scale::Linear => {
            let steps = ((spec.max - spec.min) / spec.step).max(1);
            // Adding half of the divisor rounds the quotient.
            let nearest_step = (steps * index + last / 2) / last;
            spec.min + nearest_step * spec.step
        }
        Scale::Log => {
            let (low, share) = (spec.min.max(1) as f64, index as f64 / last as f64);
            round_to_one_digit(low * libm::pow(spec.max as f64 / low, share))
        }
    };
    spec.clamp(value).min(spec.max)
}

/// Rounds to one significant digit.
fn round_to_one_digit(value: f64) -> u64 {
    let power = libm::pow(10.0, libm::log10(value).floor().max(0.0));
    ((value / power).round() * power) as u64
}

#[cfg(test)]
mod tests {
    use super::suggested_values;
    use params::{Kind, Opt, Spec, ms, percent};

    #[test]
    fn values_are_spread_over_the_scale() {
        let spec = |kind, default| Spec::new("x", "Help.", kind, default);
        let timeout = spec(Kind::Duration, ms(150)).range(ms(10)..=ms(5000)).log();
        assert_eq!(suggested_values(&timeout), ["10ms", "50ms", "200ms", "1s", "5s"]);
        let loss = spec(Kind::Share, 0);
        assert_eq!(suggested_values(&loss), ["0%", "25%", "50%", "75%", "100%"]);
        assert_eq!(suggested_values(&loss.range(0..=percent(10))), ["0%", "3%", "5%", "8%", "10%"]);
        let nodes = spec(Kind::Count { unit: "servers" }, 5);
        assert_eq!(suggested_values(&nodes.range(3..=9).step(2)), ["3", "5", "7", "9"]);
        assert_eq!(suggested_values(&nodes.range(3..=9)), ["3", "4", "5", "6", "7", "8", "9"]);
        assert_eq!(suggested_values(&nodes.range(1..=2)), ["1", "2"]);
    }

    #[test]
    fn all_options_of_a_choice_are_suggested() {
        const OPTIONS: &[Opt] = &[
            Opt { id: "cp", label: "consistent", help: "" },
            Opt { id: "ap", label: "available", help: "" },
        ];
        let suggest = |kind| suggested_values(&Spec::new("x", "Help.", kind, 0));
        assert_eq!(suggest(Kind::Choice(OPTIONS)), ["cp", "ap"]);
        assert_eq!(suggest(Kind::Switch), ["off", "on"]);
        assert!(suggest(Kind::Seed).is_empty());
    }

    #[test]
    fn every_suggested_value_is_valid() {
        for spec in catalogue::ENTRIES.iter().flat_map(|entry| entry.specs) {
            for text in suggested_values(spec) {
                let (value, warning) = spec.parse(&text, spec.default);
                assert_eq!((spec.text(value), warning), (text, None), "{}", spec.id);
            }
        }
    }
}
