//! Parsing and formatting of values for links, typed input and display, using only integers.

use crate::{Kind, LARGEST, Spec, Warning};

/// The reason why a text is not an allowed value of a parameter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum InvalidValue {
    /// The text is not a value of the parameter's kind.
    Malformed,
    /// The value is below the minimum. The field is the nearest allowed value.
    TooSmall(u64),
    /// The value is above the maximum. The field is the nearest allowed value.
    TooLarge(u64),
    /// The value has too many decimals. The field is the rounded value.
    TooPrecise(u64),
}

impl Spec {
    /// Parses a value from a link or from typed text.
    ///
    /// Spaces and case are ignored, and `2e3` means 2000. A comma is a decimal point unless it
    /// separates thousands, as in `1,000`. A value that is not allowed becomes the nearest allowed
    /// value, and unparsable text yields `now`. Both cases also return a warning.
    #[must_use]
    pub fn parse(&self, text: &str, now: u64) -> (u64, Option<Warning>) {
        let error = match self.parse_strict(text) {
            Ok(value) => return (value, None),
            Err(error) => error,
        };
        let (value, correction) = match error {
            InvalidValue::Malformed => (now, "stays"),
            InvalidValue::TooSmall(value) | InvalidValue::TooLarge(value) => (value, "was set to"),
            InvalidValue::TooPrecise(value) => (value, "was rounded to"),
        };
        let problem = self.describe_invalid(text, error);
        let message = format!("{problem}; it {correction} {}.", self.display(value));
        (value, Some(Warning { key: self.id.to_string(), message }))
    }

    /// Parses a value like [`Spec::parse`], but never substitutes another value.
    ///
    /// # Errors
    /// Fails if the text is not an allowed value.
    pub fn parse_strict(&self, text: &str) -> Result<u64, InvalidValue> {
        let number = self.number(&normalize(text)).ok_or(InvalidValue::Malformed)?;
        let value = self.clamp(number.value);
        if number.negative || number.value < self.min {
            Err(InvalidValue::TooSmall(value))
        } else if number.value > self.link_max {
            Err(InvalidValue::TooLarge(value))
        } else if !number.exact {
            Err(InvalidValue::TooPrecise(value))
        } else {
            Ok(value)
        }
    }

    /// Describes the error in `text`: `replicas: "200" is above the maximum`.
    #[must_use]
    pub fn describe_invalid(&self, text: &str, error: InvalidValue) -> String {
        let problem = match error {
            InvalidValue::Malformed => &format!("not {}", self.expected_input()),
            InvalidValue::TooSmall(_) => "below the minimum",
            InvalidValue::TooLarge(_) => "above the maximum",
            InvalidValue::TooPrecise(_) => "too precise",
        };
        format!("{}: {} is {problem}", self.label, quote(text))
    }

    /// Formats a value for a link. [`Spec::parse`] reads the result back exactly.
    #[must_use]
    pub fn text(&self, value: u64) -> String {
        match self.kind {
            Kind::Count { .. } | Kind::Seed => value.to_string(),
            Kind::Duration => {
                let (decimals, unit) = magnitude(value);
                decimal(value, decimals) + unit
            }
            Kind::Share => decimal(value, 4) + "%",
            Kind::Rate { .. } => decimal(value, 3),
            Kind::Switch => if value == 0 { "off" } else { "on" }.to_string(),
            Kind::Choice(options) => {
                index(value).and_then(|at| options.get(at)).map_or("", |o| o.id).to_string()
            }
        }
    }

    /// Formats a value for display: "20 ms", "2 %", "5 servers". [`Spec::parse`] also accepts this
    /// form.
    #[must_use]
    pub fn display(&self, value: u64) -> String {
        match self.kind {
            Kind::Count { unit } => {
                let one = (value == 1).then(|| singular(unit));
                with_unit(value.to_string(), one.as_deref().unwrap_or(unit))
            }
            Kind::Duration => {
                let (decimals, unit) = magnitude(value);
                with_unit(decimal(value, decimals), if unit == "us" { "µs" } else { unit })
            }
            Kind::Share => decimal(value, 4) + " %",
            Kind::Rate { .. } if self.factor => decimal(value, 5) + "×",
            Kind::Rate { unit } => with_unit(decimal(value, 3), unit),
            Kind::Switch | Kind::Seed => self.text(value),
            Kind::Choice(options) => {
                index(value).and_then(|at| options.get(at)).map_or("", |o| o.label).to_string()
            }
        }
    }

    /// Returns the unit that a bare number is read in, or an empty string if there is none.
    #[must_use]
    pub const fn unit(&self) -> &'static str {
        match self.kind {
            Kind::Count { unit } | Kind::Rate { unit } => unit,
            Kind::Duration => "ms",
            Kind::Share => "%",
            Kind::Switch | Kind::Choice(_) | Kind::Seed => "",
        }
    }

    fn number(&self, text: &str) -> Option<Number> {
        match self.kind {
            Kind::Count { unit } => number(without_unit(text, unit), 0),
            Kind::Duration => duration(text, 3),
            Kind::Share => number(text.strip_suffix('%').unwrap_or(text), 4),
            Kind::Rate { unit } => match text.strip_suffix(['×', 'x']).filter(|_| self.factor) {
                Some(factor) => number(factor, 5),
                None => number(without_unit(text, unit), 3),
            },
            Kind::Switch => switch(text).map(u64::from).map(Number::exactly),
            Kind::Choice(options) => {
                let named = |o: &crate::Opt| o.id == text || normalize(o.label) == text;
                options.iter().zip(0..).find(|(o, _)| named(o)).map(|(_, at)| Number::exactly(at))
            }
            Kind::Seed => number(text, 0),
        }
    }

    /// Describes the expected input, for use in a warning.
    fn expected_input(&self) -> String {
        let what = match self.kind {
            Kind::Count { .. } | Kind::Seed => "a whole number",
            Kind::Duration => "a duration like 250us, 20ms or 1.5s",
            Kind::Share => "a percentage like 2%",
            Kind::Rate { .. } if self.factor => "a factor like 2x",
            Kind::Rate { .. } => "a number like 0.5",
            Kind::Switch => "on or off",
            Kind::Choice(options) => {
                let ids: Vec<_> = options.iter().map(|option| option.id).collect();
                return "one of ".to_string() + &ids.join(", ");
            }
        };
        what.to_string()
    }
}

/// Parses a command-line duration and returns it in microseconds. The accepted forms are `250us`,
/// `20ms`, `1.5s`, `2min` and a bare number of seconds.
///
/// # Errors
/// Fails if the text is not a duration, is negative, or exceeds [`LARGEST`] microseconds.
pub fn parse_duration_us(text: &str) -> Result<u64, String> {
    duration(&normalize(text), 6)
        .filter(|number| !number.negative && number.value <= LARGEST)
        .map(|number| number.value)
        .ok_or_else(|| "expected a duration such as 20s, 1.5s, 200ms or 2min".to_owned())
}

/// A parsed decimal number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Number {
    /// The value in the smallest unit. It is 0 for a negative number and saturates at `u64::MAX`.
    pub(crate) value: u64,
    /// True if the number was negative.
    pub(crate) negative: bool,
    /// False if digits beyond the smallest unit were rounded away.
    pub(crate) exact: bool,
}

impl Number {
    fn exactly(value: u64) -> Self {
        Self { value, negative: false, exact: true }
    }
}

/// Normalizes input: removes whitespace and thousands separators, converts to lowercase, and
/// replaces a decimal comma with a point.
pub(crate) fn normalize(text: &str) -> String {
    let kept = text.chars().filter(|c| !c.is_whitespace());
    let kept: String = kept.map(|c| c.to_ascii_lowercase()).collect();
    if has_thousands(&kept) { kept.replace(',', "") } else { kept.replace(',', ".") }
}

/// Returns true if the commas in a number are thousands separators: `1,000`, `12,500s`.
fn has_thousands(text: &str) -> bool {
    let mut groups = text.trim_start_matches('-').split(',');
    let digits = |group: &str| group.bytes().take_while(u8::is_ascii_digit).count();
    let first = groups.next().unwrap_or_default();
    let starts = (1..=3).contains(&first.len()) && digits(first) == first.len();
    let mut groups = groups.peekable();
    let parts = groups.peek().is_some() && groups.all(|group| digits(group) == 3);
    starts && parts && !first.starts_with('0')
}

/// Parses normalized text as a switch. Empty text, which is a bare key in a link, means on.
pub(crate) fn switch(text: &str) -> Option<bool> {
    match text {
        "" | "on" | "1" | "true" | "yes" => Some(true),
        "off" | "0" | "false" | "no" => Some(false),
        _ => None,
    }
}

/// Parses normalized text as microseconds. A number without a unit counts 10^`bare` microseconds.
pub(crate) fn duration(text: &str, bare: u32) -> Option<Number> {
    if let Some(count) = text.strip_suffix("min") {
        let minutes = number(count, 6)?;
        return Some(Number { value: minutes.value.saturating_mul(60), ..minutes });
    }
    // Accept both the micro sign and the Greek letter mu.
    for (unit, decimals) in [("us", 0), ("\u{b5}s", 0), ("\u{3bc}s", 0), ("ms", 3), ("s", 6)] {
        if let Some(count) = text.strip_suffix(unit) {
            return number(count, decimals);
        }
    }
    number(text, bare)
}

/// Parses normalized text such as `12`, `-0.5` or `2e3` into units of 10^-`decimals`.
fn number(text: &str, decimals: u32) -> Option<Number> {
    let minus = text.strip_prefix('-');
    let digits = minus.or(text.strip_prefix('+')).unwrap_or(text);
    let (digits, exponent) = digits.split_once('e').unwrap_or((digits, "0"));
    // The exponent shifts the decimal point. Cap the shift at 1,000 digits, which is more than
    // enough to overflow.
    let decimals = decimals.checked_add_signed(exponent.parse().ok()?)?.min(1_000);
    let (whole, fraction) = digits.split_once('.').unwrap_or((digits, ""));
    let mut all = whole.bytes().chain(fraction.bytes());
    if (whole.is_empty() && fraction.is_empty()) || !all.all(|b| b.is_ascii_digit()) {
        return None;
    }
    let mut value = 0u64;
    let mut fraction = fraction.bytes().map(|b| u64::from(b - b'0'));
    let whole = whole.bytes().map(|b| u64::from(b - b'0'));
    for digit in whole.chain((0..decimals).map(|_| fraction.next().unwrap_or(0))) {
        value = value.saturating_mul(10).saturating_add(digit);
    }
    let first = fraction.next().unwrap_or(0);
    let exact = first == 0 && fraction.all(|digit| digit == 0);
    value = value.saturating_add(u64::from(first >= 5));
    let negative = minus.is_some() && (value > 0 || !exact);
    Some(Number { value: if negative { 0 } else { value }, negative, exact })
}

/// Formats `value`, which is in units of 10^-`decimals`, without trailing zeros.
pub(crate) fn decimal(value: u64, decimals: u32) -> String {
    let one = 10u64.pow(decimals);
    let mut text = (value / one).to_string();
    let rest = value % one;
    if rest > 0 {
        // A temporary leading 1 preserves the zeros after the decimal point.
        let digits = (one + rest).to_string();
        text.push('.');
        text.push_str(digits.strip_prefix('1').unwrap_or("").trim_end_matches('0'));
    }
    text
}

/// Quotes user input for a message, truncated to 40 characters.
pub(crate) fn quote(text: &str) -> String {
    let mut quoted = String::from("\"");
    let mut chars = text.trim().chars();
    quoted.extend(chars.by_ref().take(40));
    if chars.next().is_some() {
        quoted.push('…');
    }
    quoted.push('"');
    quoted
}

/// Returns the unit for displaying a duration, preceded by the base-10 logarithm of its length in
/// microseconds.
fn magnitude(us: u64) -> (u32, &'static str) {
    match us {
        1..1_000 => (0, "us"),
        0 | 1_000..1_000_000 => (3, "ms"),
        1_000_000.. => (6, "s"),
    }
}

fn singular(unit: &str) -> String {
    match unit.strip_suffix("ies") {
        Some(stem) => [stem, "y"].concat(),
        None => unit.strip_suffix('s').unwrap_or(unit).to_owned(),
    }
}

fn with_unit(mut number: String, unit: &str) -> String {
    if !unit.is_empty() {
        number.push(' ');
        number.push_str(unit);
    }
    number
}

fn without_unit<'a>(text: &'a str, unit: &str) -> &'a str {
    let unit = normalize(unit);
    let number = text.strip_suffix(unit.as_str()).or(text.strip_suffix(singular(&unit).as_str()));
    number.unwrap_or(text)
}

fn index(value: u64) -> Option<usize> {
    usize::try_from(value).ok()
}
