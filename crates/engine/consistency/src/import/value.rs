//! A borrowed view of a packed value. Reading a value through it allocates nothing.

use super::Datum;
use super::packed::{self, Items};
use std::borrow::Cow;
use std::fmt;

/// An EDN or JSON value in a parsed history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Value<'a> {
    /// `nil` or `null`.
    Nil,
    /// An integer of at most 18 digits in its usual notation.
    Integer(i64),
    /// A string.
    Text(&'a str),
    /// A keyword, without its colon.
    Keyword(&'a str),
    /// Any other number, a boolean, a character or a symbol, as written.
    Symbol(&'a str),
    /// A vector or a list.
    Seq(Items<'a>),
    /// A set, whose order means nothing.
    Set(Items<'a>),
    /// A map. Its keys and values alternate; see [`Items::pairs`].
    Map(Items<'a>),
}

impl<'a> Value<'a> {
    /// Returns the text of a keyword, symbol or string. `:write`, `write` and `"write"` give the
    /// same text. An integer has none.
    #[must_use]
    pub fn as_str(self) -> Option<&'a str> {
        match self {
            Self::Text(word) | Self::Keyword(word) | Self::Symbol(word) => Some(word),
            _ => None,
        }
    }

    /// Returns the text of a keyword, symbol or string, or the digits of an integer.
    #[must_use]
    pub fn word(self) -> Option<Cow<'a, str>> {
        match self {
            Self::Integer(number) => Some(number.to_string().into()),
            other => other.as_str().map(Cow::Borrowed),
        }
    }

    /// Returns the integer that this value is in any notation, such as `3`, `3N` or `3.0`.
    #[must_use]
    pub fn integer(self) -> Option<i64> {
        match self {
            Self::Integer(number) => Some(number),
            Self::Symbol(word) => shortest_number(word)?.parse().ok(),
            _ => None,
        }
    }

    /// Returns the value under `key`, if this is a map that has the key.
    #[must_use]
    pub fn get(self, key: &str) -> Option<Self> {
        let Self::Map(items) = self else { return None };
        let is_key = |name: Self| name.word().is_some_and(|name| name == key);
        items.pairs().find(|(name, _)| is_key(*name)).map(|(_, value)| value)
    }

    /// Returns a canonical form for comparing values. `:a`, `a` and `"a"` have the same form, and
    /// so do all notations of one number. A string differs from the number or boolean that it
    /// spells.
    #[must_use]
    pub fn canonical(self) -> Cow<'a, str> {
        match self {
            Self::Symbol(word) => shortest_number(word).map_or(word.into(), Cow::Owned),
            Self::Text(word) | Self::Keyword(word) if needs_quotes(word) => {
                format!("{word:?}").into()
            }
            Self::Text(word) | Self::Keyword(word) => word.into(),
            other => other.to_string().into(),
        }
    }

    /// Returns the value as the name of a key, which is the same for a keyword, a symbol and a
    /// string. A name with a line break or another control character is quoted and escaped.
    #[must_use]
    pub fn key_name(self) -> Cow<'a, str> {
        let name = self.as_str().filter(|name| !name.contains(char::is_control));
        name.map_or_else(|| self.to_string().into(), Cow::Borrowed)
    }

    /// Returns an owned copy.
    #[must_use]
    pub fn to_datum(self) -> Datum {
        match self {
            Self::Nil => Datum::Nil,
            Self::Integer(number) => Datum::Symbol(number.to_string()),
            Self::Text(word) => Datum::Text(word.to_owned()),
            Self::Keyword(word) => Datum::Keyword(word.to_owned()),
            Self::Symbol(word) => Datum::Symbol(word.to_owned()),
            Self::Seq(items) => Datum::Seq(items.map(Self::to_datum).collect()),
            Self::Set(items) => Datum::Set(items.map(Self::to_datum).collect()),
            Self::Map(items) => {
                Datum::Map(items.pairs().map(|(k, v)| (k.to_datum(), v.to_datum())).collect())
            }
        }
    }

    /// Returns the value at the start of `bytes`.
    pub(super) fn at(mut bytes: &'a [u8]) -> Self {
        packed::unpack(&mut bytes)
    }
}

/// Returns true if a string without its quotes would look like a number, a boolean or another
/// string, or would break a line of output.
fn needs_quotes(word: &str) -> bool {
    word.trim_start_matches(['+', '-']).starts_with(|c: char| c.is_ascii_digit() || c == '"')
        || matches!(word, "true" | "false")
        || word.contains(char::is_control)
}

/// Returns a number in its shortest form: `3` for `+3`, `3N`, `3.0`, `3e0` and `3M`.
fn shortest_number(word: &str) -> Option<String> {
    let digits = word.strip_suffix(['N', 'M']).unwrap_or(word);
    let digits = digits.strip_prefix('+').unwrap_or(digits);
    if !digits.trim_start_matches('-').starts_with(|first: char| first.is_ascii_digit()) {
        return None;
    }
    let whole = digits.parse::<i128>().ok().map(|whole| whole.to_string());
    whole.or_else(|| digits.parse::<f64>().ok().map(|number| number.to_string()))
}

/// Formats the value as EDN. A set is written as a vector, as in the released JSON output.
impl fmt::Display for Value<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Self::Nil => f.write_str("nil"),
            Self::Integer(number) => write!(f, "{number}"),
            Self::Text(text) => write!(f, "{text:?}"),
            Self::Keyword(word) => write!(f, ":{word}"),
            Self::Symbol(word) => f.write_str(word),
            Self::Seq(items) | Self::Set(items) => {
                f.write_str("[")?;
                for (index, item) in items.enumerate() {
                    write!(f, "{}{item}", if index == 0 { "" } else { " " })?;
                }
                f.write_str("]")
            }
            Self::Map(items) => {
                f.write_str("{")?;
                for (index, (key, value)) in items.pairs().enumerate() {
                    write!(f, "{}{key} {value}", if index == 0 { "" } else { ", " })?;
                }
                f.write_str("}")
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_compared_by_value() {
        for word in ["+3", "3N", "3.0", "3M", "3e0"] {
            assert_eq!(Value::Symbol(word).canonical(), Value::Integer(3).canonical());
            assert_eq!(Value::Symbol(word).integer(), Some(3));
        }
        assert_eq!(Value::Symbol("3.5").canonical(), "3.5");
        assert_eq!(Value::Symbol("1/2").canonical(), "1/2");
    }
}
