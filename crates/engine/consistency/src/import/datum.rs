//! An owned EDN or JSON value.

use super::{Value, packed};
use std::fmt;

/// A parsed EDN or JSON value.
#[derive(Clone, Debug, PartialEq)]
pub enum Datum {
    /// `nil` or `null`.
    Nil,
    /// A string.
    Text(String),
    /// A keyword, without its colon.
    Keyword(String),
    /// A number, a boolean, a character or a symbol, as written.
    Symbol(String),
    /// A vector or a list.
    Seq(Vec<Datum>),
    /// A set, whose order means nothing.
    Set(Vec<Datum>),
    /// A map.
    Map(Vec<(Datum, Datum)>),
}

impl Datum {
    /// Returns the text of a keyword, symbol or string. `:write`, `write` and `"write"` give the
    /// same text.
    #[must_use]
    pub fn as_str(&self) -> Option<&str> {
        match self {
            Self::Text(word) | Self::Keyword(word) | Self::Symbol(word) => Some(word),
            Self::Nil | Self::Seq(_) | Self::Set(_) | Self::Map(_) => None,
        }
    }

    /// Returns the value under `key`, if this is a map that has the key.
    #[must_use]
    pub fn get(&self, key: &str) -> Option<&Self> {
        let Self::Map(pairs) = self else { return None };
        pairs.iter().find(|(name, _)| name.as_str() == Some(key)).map(|(_, value)| value)
    }
}

/// Formats the value like [`Value`].
impl fmt::Display for Datum {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut bytes = Vec::new();
        packed::pack(self, &mut bytes);
        Value::at(&bytes).fmt(f)
    }
}
