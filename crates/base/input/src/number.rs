//! Reads cells as numbers or durations, with a decimal point or a decimal comma.
//!
//! `1,250` has two readings. A [`Notation`] looks at all cells of a table first, because another
//! cell, such as `40.5`, usually decides between them.
//!
//! ```
//! use input::number::{Notation, Unit};
//!
//! let notation = Notation::of(["1,250", "40.5 ms"], None);
//! let number = notation.read("1,250").unwrap();
//! assert_eq!(number.duration(Unit::Millisecond, Unit::Microsecond), Some(1_250_000));
//! ```

use crate::separator::Separator;
use i18n::tr;

/// A unit of time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    /// `ns`.
    Nanosecond,
    /// `us` or `µs`.
    Microsecond,
    /// `ms`.
    Millisecond,
    /// `s`.
    Second,
}

/// Words after which a lone `s` or `us` is a unit, and not a plural or a country.
const QUANTITIES: [&str; 16] = [
    "unit",
    "units",
    "time",
    "timestamp",
    "rtt",
    "latency",
    "delay",
    "duration",
    "elapsed",
    "ping",
    "avg",
    "mean",
    "median",
    "min",
    "max",
    "average",
];

/// The word for seconds in English and in other languages with the Latin alphabet.
const SECONDS: [&str; 10] = [
    "second", "seconds", "sekunde", "sekunden", "sekunder", "seconde", "secondes", "seconden",
    "secondi", "segundos",
];

/// The columns that curl, nginx and hey write in seconds.
const COLUMNS_IN_SECONDS: [&str; 8] = [
    "time_total",
    "time_connect",
    "time_starttransfer",
    "request_time",
    "upstream_response_time",
    "upstream_connect_time",
    "upstream_header_time",
    "dns+dialup",
];

/// Returns true if the last word of a name, such as `AvgLatency`, is one of the [`QUANTITIES`].
fn is_quantity(name: &str) -> bool {
    crate::words(name).last().is_some_and(|word| QUANTITIES.contains(&word.as_str()))
}

/// Rewrites a name such as `rttUs` or `AvgRttUs` so that it ends with `_us`. Any other label, such
/// as `EastUs`, stays as it is.
fn snake_case(label: &str) -> String {
    let is_name = label.ends_with(char::is_lowercase) && label.chars().all(char::is_alphanumeric);
    let is_suffix =
        |offset: &usize| label.starts_with(char::is_lowercase) || is_quantity(&label[..*offset]);
    match label.rfind(char::is_uppercase).filter(|offset| is_name && is_suffix(offset)) {
        Some(offset) => format!("{}_{}", &label[..offset], label[offset..].to_ascii_lowercase()),
        None => label.to_owned(),
    }
}

/// A word of a label that spells a unit, with the text around it.
struct UnitWord<'a> {
    word: &'a str,
    unit: Unit,
    previous_word: &'a str,
    before: &'a str,
    after: &'a str,
}

impl UnitWord<'_> {
    /// Returns true if the word states the unit of the table. A word that has other meanings needs
    /// more evidence from its context.
    fn states_unit(&self) -> bool {
        let Self { word, unit, previous_word, before, after } = *self;
        // A label with its own value, such as `Timeout (s): 60`, is not about the table.
        let value = after.trim_start_matches([')', ']']).strip_prefix([':', '=', ',', ';', '\t']);
        if value.is_some_and(|value| is_number(value.trim_matches([' ', ',', ';']))) {
            return false;
        }
        let ends_phrase =
            after.is_empty() || after == "." || after.starts_with([')', ']', ',', ';']);
        let follows_number = previous_word.starts_with(|c: char| c.is_ascii_digit());
        let follows_quantity = is_quantity(previous_word);
        // "In" is `en` in French and Spanish, and `em` in Portuguese.
        let follows_in = ["in", "en", "em"].iter().any(|it| it.eq_ignore_ascii_case(previous_word));
        let is_introduced = follows_in || before.ends_with(['(', '[']);
        let is_suffix = before.ends_with('_') || before.is_empty();
        match word {
            // `RTT US`, but not the country in `Latency US`.
            "US" => ends_phrase && follows_quantity && !before.contains(char::is_lowercase),
            // `rtt_us`, but not `us-east-1`.
            "us" => ends_phrase && (follows_quantity || is_introduced || is_suffix),
            // `Total (s)`, but not the plural in `Region(s)`.
            "s" | "S" => {
                let in_brackets = before.ends_with(" (") || before.ends_with('[') || before == "(";
                ends_phrase
                    && (follows_quantity || in_brackets || is_suffix || before.ends_with(" in "))
            }
            // `Results, seconds`, but not `requests/second`.
            _ if unit == Unit::Second => {
                let follows_punctuation = before.trim_end().ends_with([',', ':', '/', '-']);
                let is_appended = ends_phrase && (is_suffix || follows_punctuation);
                is_introduced || follows_quantity || (is_appended && word != "second")
            }
            // Any other unit counts, except in an amount such as `every 100 ms`.
            _ => is_introduced || !follows_number,
        }
    }
}

impl Unit {
    /// Parses a unit's symbol or name, in any letter case.
    pub fn parse(word: &str) -> Option<Self> {
        // No unit has a longer name.
        if word.len() > "milissegundos".len() {
            return None;
        }
        let word = word.to_ascii_lowercase();
        Some(match word.as_str() {
            "ns" | "nsec" | "nsecs" | "nanos" => Self::Nanosecond,
            "us" | "µs" | "μs" | "usec" | "usecs" | "µsec" | "micros" => Self::Microsecond,
            "ms" | "msec" | "msecs" | "millis" => Self::Millisecond,
            "s" | "sec" | "secs" => Self::Second,
            _ => match SECONDS.iter().find_map(|name| word.strip_suffix(name))? {
                "" => Self::Second,
                "milli" | "mili" | "milis" => Self::Millisecond,
                "micro" | "mikro" => Self::Microsecond,
                "nano" => Self::Nanosecond,
                _ => return None,
            },
        })
    }

    /// Finds the unit in a header cell or a title: `rtt_us`, `rttUs`, `Latency (s)`,
    /// `Times in seconds`. `us-east-1`, `US regions`, `a ping every 5 seconds` and
    /// `Duration (s): 60` name no unit.
    pub fn in_label(label: &str) -> Option<Self> {
        if COLUMNS_IN_SECONDS.iter().any(|name| name.eq_ignore_ascii_case(label)) {
            return Some(Self::Second);
        }
        let label = &snake_case(label);
        let mut words = label.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
        let mut last_seen = "";
        words.find_map(|word| {
            let previous_word = std::mem::replace(&mut last_seen, word);
            let unit = Self::parse(word)?;
            let range = label.substr_range(word)?;
            let (before, after) = (&label[..range.start], &label[range.end..]);
            UnitWord { word, unit, previous_word, before, after }.states_unit().then_some(unit)
        })
    }

    /// Returns the unit's symbol.
    pub const fn symbol(self) -> &'static str {
        match self {
            Self::Nanosecond => "ns",
            Self::Microsecond => "µs",
            Self::Millisecond => "ms",
            Self::Second => "s",
        }
    }

    /// The unit in nanoseconds, as a power of ten.
    const fn exponent(self) -> i32 {
        match self {
            Self::Nanosecond => 0,
            Self::Microsecond => 3,
            Self::Millisecond => 6,
            Self::Second => 9,
        }
    }
}

/// The sign between the whole part of a number and its fraction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Decimal {
    /// `1,250.5`.
    Point,
    /// `1.250,5`.
    Comma,
}

/// An exact decimal number, `digits` × 10^`exponent`, with the unit that its cell names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Number {
    digits: u64,
    exponent: i32,
    /// True if the number is below zero.
    pub is_negative: bool,
    /// The unit after the number.
    pub unit: Option<Unit>,
}

impl Number {
    /// Reads a cell whose decimal sign is known. Thousands may be separated by the other sign, a
    /// space or an apostrophe. An exponent and a unit of time may follow.
    pub fn parse(cell: &str, decimal: Decimal) -> Option<Self> {
        let cell = cell.trim();
        let after_minus = cell.strip_prefix(['-', '−']);
        let cell = after_minus.or(cell.strip_prefix('+')).unwrap_or(cell);
        let (body, unit) = cell.split_at(cell.trim_end_matches(char::is_alphabetic).len());
        let unit = if unit.is_empty() { None } else { Some(Unit::parse(unit)?) };
        let body = body.trim_end();
        let (body, mut exponent) = match body.split_once(['e', 'E']) {
            Some((body, exponent)) => (body, i32::from(exponent.parse::<i16>().ok()?)),
            None => (body, 0),
        };
        let decimal_sign = if decimal == Decimal::Point { '.' } else { ',' };
        let (whole, fraction) = body.split_once(decimal_sign).unwrap_or((body, ""));
        let is_valid = is_digits(fraction) && (is_digits(whole) || is_grouped(whole));
        if !is_valid || (whole.is_empty() && fraction.is_empty()) {
            return None;
        }
        exponent -= i32::try_from(fraction.len()).ok()?;
        let mut digits = 0_u64;
        for digit in whole.bytes().chain(fraction.bytes()).filter(u8::is_ascii_digit) {
            if digits < u64::MAX / 10 {
                digits = digits * 10 + u64::from(digit - b'0');
            } else {
                // The digit does not fit, so only its magnitude is kept.
                exponent += 1;
            }
        }
        Some(Self { digits, exponent, is_negative: after_minus.is_some() && digits > 0, unit })
    }

    /// Returns true if the number is 0.
    pub const fn is_zero(self) -> bool {
        self.digits == 0
    }

    /// Returns the number as a duration, rounded to a whole count of `to`. A number without a unit
    /// is in `default`. Returns `None` if the number is negative or too large.
    pub fn duration(self, default: Unit, to: Unit) -> Option<u64> {
        let shift = self.exponent + self.unit.unwrap_or(default).exponent() - to.exponent();
        let factor = 10_u64.checked_pow(shift.unsigned_abs());
        if self.is_negative {
            None
        } else if self.is_zero() {
            Some(0)
        } else if shift >= 0 {
            self.digits.checked_mul(factor?)
        } else {
            // A divisor that overflows rounds every number to zero.
            let Some(divisor) = factor else { return Some(0) };
            let rounds_up = self.digits % divisor >= divisor / 2;
            Some(self.digits / divisor + u64::from(rounds_up))
        }
    }
}

fn is_digits(text: &str) -> bool {
    text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Returns true for digits in groups of three, such as `12 500 000`.
fn is_grouped(whole: &str) -> bool {
    let Some(separator) = whole.chars().find(|c| !c.is_ascii_digit()) else { return false };
    let mut groups = whole.split(separator);
    let first = groups.next().unwrap_or_default();
    (separator.is_whitespace() || matches!(separator, '.' | ',' | '\'' | '’'))
        && (1..=3).contains(&first.len())
        && !first.starts_with('0')
        && groups.all(|group| group.len() == 3 && is_digits(group))
}

/// Returns true if the cell is a number, with either decimal sign and with or without a unit.
pub fn is_number(cell: &str) -> bool {
    Number::parse(cell, Decimal::Point).or_else(|| Number::parse(cell, Decimal::Comma)).is_some()
}

/// Returns true if the cell is empty, or holds a placeholder such as a dash or `n/a`.
pub fn is_missing(cell: &str) -> bool {
    let placeholders = ["n/a", "#n/a", "na", "nan", "null", "none", "nil"];
    cell.chars().all(|c| matches!(c, '-' | '–' | '—' | '−' | '·' | '×') || c.is_whitespace())
        || placeholders.iter().any(|word| word.eq_ignore_ascii_case(cell))
}

/// The reason why a cell cannot be read. The message continues a sentence that quotes the cell.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NumberError {
    /// The cell is not a number.
    Invalid,
    /// The cell has two readings, such as `1,250`, and the other cells do not decide.
    Ambiguous,
}

/// Explains why a cell is [ambiguous](NumberError::Ambiguous), and how to correct it.
pub fn ambiguity_message(cell: &str) -> String {
    tr!(
        "\"{cell}\" could have a decimal sign or a thousands separator; remove the separator, or \
         add a 0 after the decimals",
        cell = crate::quote(cell)
    )
}

/// The number format of a set of cells.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Notation {
    /// The decimal sign for cells with two readings, if it is known.
    pub decimal: Option<Decimal>,
    /// True if some cells need a decimal point and others need a decimal comma.
    pub is_mixed: bool,
    /// True if no cell proves the decimal sign, so that it follows from the usual conventions.
    pub is_assumed: bool,
}

impl Notation {
    /// Decides the decimal sign from all `cells`, and from the table's separator if it has one.
    /// Cells that are not numbers are ignored.
    ///
    /// A cell with only one reading decides. Without such a cell, the sign is the point in a
    /// comma-separated table whose numbers have no commas. It is also the point if every number has
    /// a point and three decimals, as `ping` prints them. The same holds for the comma in a
    /// semicolon-separated table.
    pub fn of<S: AsRef<str>>(
        cells: impl IntoIterator<Item = S>,
        separator: Option<Separator>,
    ) -> Self {
        // `40.5` needs a decimal point, whereas `1.250` may have one. Commas are alike.
        let [mut needs_point, mut needs_comma, mut maybe_point, mut maybe_comma, mut has_integer] =
            [false; 5];
        for cell in cells {
            let cell = cell.as_ref();
            match [Decimal::Point, Decimal::Comma].map(|decimal| Number::parse(cell, decimal)) {
                [Some(_), None] => needs_point = true,
                [None, Some(_)] => needs_comma = true,
                [Some(with_point), Some(with_comma)] if with_point == with_comma => {
                    has_integer |= !with_point.is_zero();
                }
                [Some(_), Some(_)] if cell.contains('.') => maybe_point = true,
                [Some(_), Some(_)] => maybe_comma = true,
                [None, None] => {}
            }
        }
        let assumes_point =
            maybe_point && !maybe_comma && (!has_integer || separator == Some(Separator::Comma));
        let assumes_comma =
            maybe_comma && !maybe_point && !has_integer && separator == Some(Separator::Semicolon);
        let decimal = match (needs_point, needs_comma) {
            (true, false) => Some(Decimal::Point),
            (false, true) => Some(Decimal::Comma),
            (false, false) if assumes_point => Some(Decimal::Point),
            (false, false) if assumes_comma => Some(Decimal::Comma),
            _ => None,
        };
        Self {
            decimal,
            is_mixed: needs_point && needs_comma,
            is_assumed: decimal.is_some() && !needs_point && !needs_comma,
        }
    }

    /// Reads one cell.
    ///
    /// # Errors
    /// The cell is not a number, or it has two readings and the decimal sign is unknown.
    pub fn read(self, cell: &str) -> Result<Number, NumberError> {
        if let Some(number) = self.decimal.and_then(|decimal| Number::parse(cell, decimal)) {
            return Ok(number);
        }
        match [Decimal::Point, Decimal::Comma].map(|decimal| Number::parse(cell, decimal)) {
            [Some(with_point), Some(with_comma)] if with_point != with_comma => {
                Err(NumberError::Ambiguous)
            }
            [with_point, with_comma] => with_point.or(with_comma).ok_or(NumberError::Invalid),
        }
    }
}
