//! Keys and values of a history as numbers.

use super::{Datum, Said};
use std::collections::{BTreeMap, BTreeSet};

/// Numbers for keys and values, in order of appearance; nil is the value 0.
#[derive(Default)]
pub(super) struct Names {
    keys: BTreeMap<String, u32>,
    values: BTreeMap<String, u32>,
    /// Registers that hold a value from the start.
    pub(super) given: BTreeSet<u32>,
}

impl Names {
    pub(super) fn key(&mut self, name: Option<&Datum>) -> u32 {
        let name = name.map_or(String::new(), spell);
        let next = self.keys.len() as u32;
        *self.keys.entry(name).or_insert(next)
    }

    pub(super) fn value(&mut self, value: &Datum) -> Result<u32, String> {
        match value {
            Datum::Nil => Ok(0),
            Datum::Seq(_) | Datum::Map(_) => {
                Err(format!("expected a number, a string, a keyword or nil, found {value}"))
            }
            Datum::Text(_) | Datum::Keyword(_) | Datum::Symbol(_) => {
                let next = self.values.len() as u32 + 1;
                Ok(*self.values.entry(value.meaning()).or_insert(next))
            }
        }
    }

    /// The initial values of several registers.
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

/// A key is the same whether it is a keyword, a symbol or a string.
pub(super) fn spell(key: &Datum) -> String {
    key.word().map_or_else(|| key.to_string(), String::from)
}

/// The key, and the value without it: a key may stand before the value in a pair. The pair of a
/// `cas` is not one, unless its second part is a pair again.
pub(super) fn keyed(said: &Said) -> (Option<&Datum>, &Datum) {
    let nested = |value: &Datum| matches!(value, Datum::Seq(_));
    match (&said.key, &said.value) {
        (Some(key), value) => (Some(key), value),
        (None, Datum::Seq(pair)) if pair.len() == 2 && (said.f != "cas" || nested(&pair[1])) => {
            (Some(&pair[0]), &pair[1])
        }
        (None, value) => (None, value),
    }
}
