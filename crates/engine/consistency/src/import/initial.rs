//! The initial state of a check, which is one value for all keys or a map with a value for each key.

use super::loader::invalid_init;
use super::reader::Reader;
use super::{LoadError, Value};
use crate::history::model::{KeyValue, KeyValueOp, Model, TextFingerprint};
use i18n::tr;
use std::borrow::Cow;
use std::collections::BTreeMap;

/// Parses an initial state in EDN or JSON, and returns it packed.
pub(super) fn parse(text: &str) -> Result<Vec<u8>, LoadError> {
    let read = |is_json| {
        let (mut reader, mut bytes) = (Reader::new(text, is_json, 1), Vec::new());
        match reader.pack(&mut bytes).and_then(|()| reader.skip()) {
            Ok(None) => Ok(bytes),
            Ok(Some(_)) => Err(invalid_init(tr!("expected one value"))),
            Err(error) => Err(invalid_init(&error.message)),
        }
    };
    let entries = text.trim_start().strip_prefix('{').unwrap_or_default();
    // Only a colon after the first key tells JSON from EDN.
    match entries.trim_start().strip_prefix('"').and_then(|rest| rest.split_once('"')) {
        Some((_, rest)) if rest.trim_start().starts_with(':') => {
            read(true).or_else(|error| read(false).map_err(|_| error))
        }
        _ => read(false),
    }
}

/// The initial value of each key.
pub(super) struct InitialValues<'a> {
    /// The value of every key that `by_key` lacks.
    pub(super) common: Value<'a>,
    pub(super) by_key: BTreeMap<Cow<'a, str>, Value<'a>>,
}

impl<'a> InitialValues<'a> {
    pub(super) fn new(init: Value<'a>) -> Self {
        let Value::Map(items) = init else { return Self { common: init, by_key: BTreeMap::new() } };
        let by_key = items.pairs().map(|(key, value)| (key.key_name(), value)).collect();
        Self { common: Value::Nil, by_key }
    }

    pub(super) fn of(&self, key: Option<Value<'_>>) -> Value<'a> {
        let key = key.filter(|_| !self.by_key.is_empty());
        key.and_then(|key| self.by_key.get(&*key.key_name()).copied()).unwrap_or(self.common)
    }
}

/// A key-value store in which each key has its own initial value. One model serves all keys, so each
/// operation carries the initial value of its key.
#[derive(Clone)]
pub(super) struct Preloaded(pub(super) KeyValue);

impl Model for Preloaded {
    const PASSES: usize = KeyValue::PASSES;
    /// The store's state, or `None` until the first update.
    type State = Option<<KeyValue as Model>::State>;
    type Op = (TextFingerprint, KeyValueOp);

    fn init(&self) -> Self::State {
        None
    }

    fn step(&self, state: &Self::State, (init, op): &Self::Op) -> Option<Self::State> {
        let before = state.or_else(|| self.0.step(&None, &KeyValueOp::Put(*init)))?;
        let after = self.0.step(&before, op)?;
        Some(if self.0.is_read(op) { *state } else { Some(after) })
    }

    fn is_read(&self, (_, op): &Self::Op) -> bool {
        self.0.is_read(op)
    }

    fn is_unobservable(&self, state: &Self::State) -> bool {
        state.is_some_and(|state| self.0.is_unobservable(&state))
    }

    fn restricted_to<'a>(&self, ops: impl Iterator<Item = &'a Self::Op>) -> Self {
        Self(self.0.restricted_to(ops.map(|(_, op)| op)))
    }
}
