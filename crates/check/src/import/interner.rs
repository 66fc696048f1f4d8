//! Assigns numeric ids to the keys and values of a history.

use super::{Datum, RawOp};
use std::collections::{BTreeMap, BTreeSet};

/// The numeric ids of keys and values, assigned in order of appearance. Nil has the value id 0.
#[derive(Default)]
pub(super) struct Interner {
    keys: BTreeMap<String, u32>,
    values: BTreeMap<String, u32>,
    /// The registers that have an initial value.
    pub(super) given: BTreeSet<u32>,
}

impl Interner {
    pub(super) fn key(&mut self, name: Option<&Datum>) -> u32 {
        let name = name.map_or(String::new(), spell);
        let next = self.keys.len() as u32;
        *self.keys.entry(name).or_insert(next)
    }

    pub(super) fn value(&mut self, value: &Datum) -> Result<u32, String> {
        match value {
            Datum::Nil => Ok(0),
            Datum::Seq(_) | Datum::Set(_) | Datum::Map(_) => {
                Err(format!("expected a number, a string, a keyword or nil, found {value}"))
            }
            Datum::Text(_) | Datum::Keyword(_) | Datum::Symbol(_) => {
                let next = self.values.len() as u32 + 1;
                Ok(*self.values.entry(value.meaning()).or_insert(next))
            }
        }
    }

    /// Returns the initial values of a multi-register, given a map from names to values.
    pub(super) fn values(&mut self, map: &Datum) -> Result<Vec<u32>, String> {
        let pairs = match map {
            Datum::Nil => return Ok(Vec::new()),
            Datum::Map(pairs) => pairs,
            other => return Err(format!("expected a map from names to values, found {other}")),
        };
        let mut init = Vec::new();
        for (name, value) in pairs {
            let (at, value) = (self.key(Some(name)) as usize, self.value(value)?);
            init.resize(init.len().max(at + 1), 0);
            debug_assert!(at < self.keys.len(), "a register has its name");
            init[at] = value;
            if value != 0 {
                self.given.insert(at as u32);
            }
        }
        Ok(init)
    }
}

/// Returns the name of a key, which is the same for a keyword, a symbol and a string. A name
/// with a line break or another control character is quoted and escaped.
pub(super) fn spell(key: &Datum) -> String {
    key.as_str()
        .filter(|name| !name.contains(char::is_control))
        .map_or_else(|| key.to_string(), String::from)
}

/// Splits an operation into its key and its value.
///
/// The value may be a pair `[key value]`. The pair of a `cas` is read this way only if its second
/// element is also a sequence.
pub(super) fn keyed(said: &RawOp) -> (Option<&Datum>, &Datum) {
    let nested = |value: &Datum| matches!(value, Datum::Seq(_));
    match (&said.key, &said.value) {
        (Some(key), value) => (Some(key), value),
        (None, Datum::Seq(pair)) if pair.len() == 2 && (said.f != "cas" || nested(&pair[1])) => {
            (Some(&pair[0]), &pair[1])
        }
        (None, value) => (None, value),
    }
}
