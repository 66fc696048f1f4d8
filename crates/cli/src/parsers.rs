//! Parsers for the option values that several commands share.

use clap::builder::{PossibleValuesParser, TypedValueParser};
use machine::Time;

/// The requested length of a run, as a duration or a bare number.
#[derive(Clone, Copy)]
pub enum RunLength {
    /// `20s`.
    Time(Time),
    /// `24`: steps where the diagram counts them, and seconds elsewhere.
    Bare(u64),
}

/// Parses the length of a run.
///
/// # Errors
/// The text is neither a number nor a duration.
pub fn run_length(input: &str) -> Result<RunLength, String> {
    input.parse().map(RunLength::Bare).or_else(|_| duration(input).map(RunLength::Time))
}

/// Parses a duration: `250us`, `20ms`, `1.5s`, `2min`, or `20` for 20 seconds.
///
/// # Errors
/// The text is not a duration.
pub fn duration(input: &str) -> Result<Time, String> {
    params::parse_duration_us(input).map(Time::us)
}

/// A clap parser that accepts one of the given words and returns its value.
pub fn one_of<T: Copy + Send + Sync + 'static>(
    choices: &'static [(&'static str, T)],
) -> impl TypedValueParser<Value = T> {
    let value =
        |input: String| choices.iter().find(|(name, _)| *name == input).map(|(_, value)| *value);
    let parser = PossibleValuesParser::new(choices.iter().map(|(name, _)| *name));
    parser.try_map(move |input| value(input).ok_or("not an allowed value"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_parse_in_every_unit_and_invalid_ones_are_rejected() {
        let us = |input| duration(input).map(Time::as_us).ok();
        let parsed = ["20s", "1.5s", "200 ms", "250us", "2min", ".5s", "20", "1.5"].map(us);
        let expected =
            [20_000_000, 1_500_000, 200_000, 250, 120_000_000, 500_000, 20_000_000, 1_500_000];
        assert_eq!(parsed, expected.map(Some));
        for input in ["", "s", "-1s", "inf", "NaN", "1.2.3", "9".repeat(30).as_str()] {
            assert_eq!(us(input), None, "{input}");
        }
    }
}
