//! Parsing and formatting of values for links, typed input and display, using only integers.
//!
//! Values are fixed-point numbers: 1.5 with three *decimals* is stored as 1500. *Normalized* text
//! is the output of [`normalize`].

use crate::{AUTO, Kind, LARGEST, Opt, Spec, Warning};
use i18n::{english, tr, translate};

/// The decimals of a duration, which is stored in microseconds, when it is written in each unit.
const MILLISECOND_DECIMALS: u32 = 3;
pub(crate) const SECOND_DECIMALS: u32 = 6;
/// A share is stored in parts per million, and written in percent.
const PERCENT_DECIMALS: u32 = 4;
/// A rate is stored in thousandths.
const RATE_DECIMALS: u32 = 3;
/// A factor is a rate in percent, divided by 100.
const FACTOR_DECIMALS: u32 = RATE_DECIMALS + 2;

/// The text of the value [`AUTO`]. Readers type it, so it is the same in every language.
pub const AUTO_TEXT: &str = "auto";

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
    /// value, and unparsable text yields `fallback`. Both cases also return a warning.
    #[must_use]
    pub fn parse(&self, text: &str, fallback: u64) -> (u64, Option<Warning>) {
        let error = match self.parse_strict(text) {
            Ok(value) => return (value, None),
            Err(error) => error,
        };
        let value = match error {
            InvalidValue::Malformed => fallback,
            InvalidValue::TooSmall(value)
            | InvalidValue::TooLarge(value)
            | InvalidValue::TooPrecise(value) => value,
        };
        let message = self.describe_correction(text, error, value);
        (value, Some(Warning::adjustment(self.id, message)))
    }

    /// Parses a value like [`Spec::parse`], but never substitutes another value.
    ///
    /// # Errors
    /// Fails if the text is not an allowed value.
    pub fn parse_strict(&self, text: &str) -> Result<u64, InvalidValue> {
        if self.takes_servers
            && let Some(list) = crate::ServerList::parse(text)
        {
            return Ok(list.value());
        }
        let text = normalize(text);
        if self.takes_auto && text == AUTO_TEXT {
            return Ok(AUTO);
        }
        let number = self.parse_unclamped(&text).ok_or(InvalidValue::Malformed)?;
        let value = self.clamp(number.value.max(self.link_min));
        if number.negative || number.value < value {
            Err(InvalidValue::TooSmall(value))
        } else if number.value > self.link_max {
            Err(InvalidValue::TooLarge(value))
        } else if !number.exact {
            Err(InvalidValue::TooPrecise(value))
        } else {
            Ok(value)
        }
    }

    /// Formats a value for a link. [`Spec::parse`] reads the result back exactly.
    #[must_use]
    pub fn text(&self, value: u64) -> String {
        if let Some(list) = self.servers(value) {
            return list.to_string();
        }
        match self.kind {
            _ if self.is_auto(value) => AUTO_TEXT.to_owned(),
            Kind::Count { .. } | Kind::Seed => value.to_string(),
            Kind::Duration => {
                let (decimals, unit) = duration_unit(value);
                format_decimal(value, decimals) + unit
            }
            Kind::Share => format_decimal(value, PERCENT_DECIMALS) + "%",
            Kind::Rate { .. } => format_decimal(value, RATE_DECIMALS),
            Kind::Switch => if value == 0 { "off" } else { "on" }.to_string(),
            Kind::Choice(options) => {
                option_at(options, value).map_or("", |option| option.id).to_string()
            }
        }
    }

    /// Formats a value for display: "20 ms", "2 %", "5 servers". [`Spec::parse`] also accepts this
    /// form: a number in the reader's language, and a switch or a choice in English.
    #[must_use]
    pub fn display(&self, value: u64) -> String {
        if let Some(list) = self.servers(value) {
            return list.to_string();
        }
        match self.kind {
            _ if self.is_auto(value) => AUTO_TEXT.to_owned(),
            Kind::Count { .. } => with_unit(value.to_string(), &self.unit_for(value)),
            Kind::Duration => {
                let (decimals, unit) = duration_unit(value);
                with_unit(format_decimal(value, decimals), if unit == "us" { "µs" } else { unit })
            }
            Kind::Share => format_decimal(value, PERCENT_DECIMALS) + " %",
            Kind::Rate { .. } if self.factor => format_decimal(value, FACTOR_DECIMALS) + "×",
            Kind::Rate { unit } => with_unit(format_decimal(value, RATE_DECIMALS), translate(unit)),
            Kind::Switch if value == 0 => tr!("switch" => "off").to_owned(),
            Kind::Switch => tr!("switch" => "on").to_owned(),
            Kind::Seed => self.text(value),
            Kind::Choice(options) => {
                option_at(options, value).map_or("", |option| translate(option.label)).to_string()
            }
        }
    }

    /// Returns the unit that a bare number is read in, or an empty string if there is none.
    #[must_use]
    pub fn unit(&self) -> String {
        match self.kind {
            // The noun alone may also be a label, which some languages word differently.
            Kind::Count { .. } | Kind::Rate { .. } => self.unit_for(2),
            Kind::Duration => "ms".to_owned(),
            Kind::Share => "%".to_owned(),
            Kind::Switch | Kind::Choice(_) | Kind::Seed => String::new(),
        }
    }

    /// Parses normalized text as a value of this parameter's kind, without checking its range.
    fn parse_unclamped(&self, text: &str) -> Option<Number> {
        match self.kind {
            Kind::Count { .. } => parse_fixed_point(self.without_unit(text), 0),
            Kind::Duration => parse_duration(text, MILLISECOND_DECIMALS),
            Kind::Share => {
                parse_fixed_point(text.strip_suffix('%').unwrap_or(text), PERCENT_DECIMALS)
            }
            Kind::Rate { .. } => match text.strip_suffix(['×', 'x']).filter(|_| self.factor) {
                Some(factor) => parse_fixed_point(factor, FACTOR_DECIMALS),
                None => parse_fixed_point(self.without_unit(text), RATE_DECIMALS),
            },
            Kind::Switch => parse_switch(text).map(u64::from).map(Number::exactly),
            Kind::Choice(options) => {
                let is_named = |option: &Opt| option.id == text || normalize(option.label) == text;
                options.iter().position(is_named).map(|index| Number::exactly(index as u64))
            }
            Kind::Seed => parse_fixed_point(text, 0),
        }
    }

    /// Returns the form of the unit that follows the number `count`.
    fn unit_for(&self, count: u64) -> String {
        i18n::format(self.unit_key, count, &[])
    }

    /// Removes the unit from normalized text. A link has English units in every language.
    fn without_unit<'a>(&self, text: &'a str) -> &'a str {
        let (key, plural, singular) = (self.unit_key, self.unit_for(2), self.unit_for(1));
        let forms = [english(key, 2), english(key, 1), &plural, &singular];
        forms.iter().find_map(|unit| text.strip_suffix(normalize(unit).as_str())).unwrap_or(text)
    }
}

/// Parses a command-line duration and returns it in microseconds. The accepted forms are `250us`,
/// `20ms`, `1.5s`, `2min` and a bare number of seconds.
///
/// # Errors
/// Fails if the text is not a duration, is negative, or exceeds [`LARGEST`] microseconds.
pub fn parse_duration_us(text: &str) -> Result<u64, String> {
    parse_duration(&normalize(text), SECOND_DECIMALS)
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
    let has_short_first_group = (1..=3).contains(&first.len()) && digits(first) == first.len();
    let mut groups = groups.peekable();
    let has_groups_of_three = groups.peek().is_some() && groups.all(|group| digits(group) == 3);
    has_short_first_group && has_groups_of_three && !first.starts_with('0')
}

/// Parses normalized text as a switch. Empty text, which is a bare key in a link, means on.
pub(crate) fn parse_switch(text: &str) -> Option<bool> {
    match text {
        "" | "on" | "1" | "true" | "yes" => Some(true),
        "off" | "0" | "false" | "no" => Some(false),
        _ => None,
    }
}

/// Parses normalized text as microseconds. `default_decimals` selects the unit of a bare number.
pub(crate) fn parse_duration(text: &str, default_decimals: u32) -> Option<Number> {
    if let Some(count) = text.strip_suffix("min") {
        let minutes = parse_fixed_point(count, SECOND_DECIMALS)?;
        return Some(Number { value: minutes.value.saturating_mul(60), ..minutes });
    }
    // Accept both the micro sign and the Greek letter mu. `s` is last, because it ends every unit.
    let units = [
        ("us", 0),
        ("\u{b5}s", 0),
        ("\u{3bc}s", 0),
        ("ms", MILLISECOND_DECIMALS),
        ("s", SECOND_DECIMALS),
    ];
    for (unit, decimals) in units {
        if let Some(count) = text.strip_suffix(unit) {
            return parse_fixed_point(count, decimals);
        }
    }
    parse_fixed_point(text, default_decimals)
}

/// Parses normalized text such as `12`, `-0.5` or `2e3` into units of 10^-`decimals`.
fn parse_fixed_point(text: &str, decimals: u32) -> Option<Number> {
    let after_minus = text.strip_prefix('-');
    let digits = after_minus.or(text.strip_prefix('+')).unwrap_or(text);
    let (digits, exponent) = digits.split_once('e').unwrap_or((digits, "0"));
    // The exponent shifts the decimal point. Cap the shift at 1,000 digits, which is more than
    // enough to overflow.
    let decimals = decimals.checked_add_signed(exponent.parse().ok()?)?.min(1_000);
    let (whole, fraction) = digits.split_once('.').unwrap_or((digits, ""));
    let mut bytes = whole.bytes().chain(fraction.bytes());
    if (whole.is_empty() && fraction.is_empty()) || !bytes.all(|b| b.is_ascii_digit()) {
        return None;
    }
    let mut value = 0u64;
    let mut fraction = fraction.bytes().map(|b| u64::from(b - b'0'));
    let whole = whole.bytes().map(|b| u64::from(b - b'0'));
    // Take exactly `decimals` digits of the fraction, padded with zeros. The rest is rounded.
    for digit in whole.chain((0..decimals).map(|_| fraction.next().unwrap_or(0))) {
        value = value.saturating_mul(10).saturating_add(digit);
    }
    let first_dropped = fraction.next().unwrap_or(0);
    let exact = first_dropped == 0 && fraction.all(|digit| digit == 0);
    value = value.saturating_add(u64::from(first_dropped >= 5));
    let negative = after_minus.is_some() && (value > 0 || !exact);
    Some(Number { value: if negative { 0 } else { value }, negative, exact })
}

/// Formats `value`, which is in units of 10^-`decimals`, without trailing zeros.
pub(crate) fn format_decimal(value: u64, decimals: u32) -> String {
    let scale = 10u64.pow(decimals);
    let mut text = (value / scale).to_string();
    let fraction = value % scale;
    if fraction > 0 {
        // A temporary leading 1 preserves the zeros after the decimal point.
        let digits = (scale + fraction).to_string();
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

/// Returns the decimals and the symbol of the unit in which a duration is written.
fn duration_unit(us: u64) -> (u32, &'static str) {
    match us {
        1..1_000 => (0, "us"),
        0 | 1_000..1_000_000 => (MILLISECOND_DECIMALS, "ms"),
        1_000_000.. => (SECOND_DECIMALS, "s"),
    }
}

fn with_unit(mut number: String, unit: &str) -> String {
    if !unit.is_empty() {
        number.push(' ');
        number.push_str(unit);
    }
    number
}

fn option_at(options: &[Opt], value: u64) -> Option<&Opt> {
    options.get(usize::try_from(value).ok()?)
}
