//! The words and colours of a run's values.
//!
//! In a short script, a value keeps its colour, so that a text can refer to it, and a write elsewhere
//! never changes a node's look. A register's last value is blue, the value that it starts with is
//! hollow, and those between have other colours.
//!
//! Without a script, or with more values than colours, a register's values *fade* as in the main
//! pictures. Each is blue until a replica stores a later write, and hollow from then on.
//!
//! A register with concurrent values fades too, so that no sibling looks like the winner. Only a
//! write that has seen a value replaces it there. In a script, each of its values has its own colour.

use super::siblings::Succession;
use crate::cluster::store::{NEVER_WRITTEN, SHOWN_KEY};
use crate::cluster::{ClientOperation, text};
use figure::sketch::{self, Fill};
use i18n::tr;
use machine::Time;
use protocols::store::client::{Key, Op, Outcome, Value};
use scene::Color;
use std::collections::BTreeMap;

/// The colours of a register's values, from the last value backwards. `None` is blue.
const TINTS: [Option<Color>; 3] = [None, Some(Color::Green), Some(Color::Orange)];

/// The same for a register with siblings. The last two differ the most, also in shades of grey.
const SIBLING_TINTS: [Option<Color>; 5] =
    [None, Some(Color::Orange), Some(Color::Green), Some(Color::Purple), Some(Color::Cyan)];

/// The place of a write among the writes to its register.
#[derive(Clone, Copy)]
struct Position {
    key: Key,
    /// The number of earlier writes.
    rank: usize,
    /// True if the register starts with this value, provided that a later write replaces it.
    is_first: bool,
    /// The time at which a replica first stores a write that replaces this one.
    replaced_at: Time,
}

/// The written values of one run, which are all different.
pub struct Values {
    positions: BTreeMap<Value, Position>,
    /// The number of writes to each register.
    counts: Vec<usize>,
    /// The registers whose values fade.
    fading_keys: Vec<Key>,
    /// The registers with siblings, if the run is scripted.
    sibling_keys: Vec<Key>,
    has_initial_write: bool,
    /// The values that a minority stores at the end, and that no server has confirmed. Each copy of
    /// such a value is pale throughout the run.
    pub stranded: Vec<Value>,
}

impl Values {
    /// In a brief sketch, no register starts with the value of a write that has not succeeded.
    pub fn new(
        operations: &[ClientOperation],
        has_initial_write: bool,
        is_scripted: bool,
        is_brief: bool,
    ) -> Self {
        let (mut positions, mut counts) = (BTreeMap::new(), vec![0; usize::from(Key::MAX) + 1]);
        for operation in operations {
            let Op::Write(key, value) = operation.op else { continue };
            let rank = counts[usize::from(key)];
            let is_first = rank == 0 && (!is_brief || operation.outcome == Some(Outcome::Written));
            positions.insert(value, Position { key, rank, is_first, replaced_at: Time::MAX });
            counts[usize::from(key)] += 1;
        }
        let (mut replacements, mut fading_keys) = (vec![Time::MAX; counts.len()], Vec::new());
        for operation in operations.iter().rev() {
            let Op::Write(key, value) = operation.op else { continue };
            let Some(position) = positions.get_mut(&value) else { continue };
            let (count, next) = (counts[usize::from(key)], &mut replacements[usize::from(key)]);
            position.replaced_at = *next;
            let stored = match operation.outcome {
                Some(Outcome::Refused) => None,
                Some(Outcome::Written) => operation.stored.or(operation.ended),
                _ => operation.stored,
            };
            *next = stored.map_or(*next, |at| at.min(*next));
            let starts_hollow = position.is_first || (has_initial_write && key == SHOWN_KEY);
            let has_few_values = count - usize::from(starts_hollow) <= TINTS.len();
            if position.rank == 0 && !(is_scripted && has_few_values) {
                fading_keys.push(key);
            }
        }
        let (sibling_keys, stranded) = Default::default();
        Self { positions, counts, fading_keys, sibling_keys, has_initial_write, stranded }
    }

    /// Makes the values of each register with siblings fade when they are superseded.
    pub fn follow(&mut self, succession: &Succession, is_scripted: bool) {
        self.fading_keys.extend(&succession.concurrent_keys);
        self.sibling_keys.extend(succession.concurrent_keys.iter().filter(|_| is_scripted));
        for (value, position) in &mut self.positions {
            if succession.concurrent_keys.contains(&position.key)
                && let Some(at) = succession.superseded_at.get(value)
            {
                position.replaced_at = *at;
                position.is_first &= !succession.concurrent_values.contains(value);
            }
        }
    }

    /// Returns true if no client has written the value.
    pub fn is_forged(&self, value: Value) -> bool {
        value != NEVER_WRITTEN && !self.positions.contains_key(&value)
    }

    /// Returns true if the scene starts with this value.
    pub fn is_initial(&self, value: Value) -> bool {
        self.has_initial_write
            && self.positions.get(&value).is_some_and(|it| it.key == SHOWN_KEY && it.rank == 0)
    }

    /// Returns true if no client writes.
    pub fn is_empty(&self) -> bool {
        self.positions.is_empty()
    }

    /// Returns true if a client writes to the register.
    pub fn is_used(&self, key: Key) -> bool {
        self.counts[usize::from(key)] > 0
    }

    /// Returns true if a client writes to another register than the first.
    pub fn has_other_keys(&self) -> bool {
        self.counts[usize::from(SHOWN_KEY)] < self.positions.len()
    }

    /// Returns a value for a label, with its key if the run has several: `2`, `y=2` or `empty`.
    pub fn word(&self, value: Value) -> String {
        match self.positions.get(&value) {
            Some(position) if self.has_other_keys() => text::register(position.key, value),
            _ => text::value_or(value, tr!("value" => "empty")),
        }
    }

    /// Returns concurrent values for a label: `2 | 3`.
    pub fn siblings(&self, values: &[Value]) -> String {
        values.iter().map(|value| self.word(*value)).collect::<Vec<_>>().join(" | ")
    }

    /// Returns the circle of a node or a message that holds the value, before any [fading](Self::faded).
    pub fn circle(&self, value: Value) -> sketch::Value {
        let Some(&Position { key, rank, is_first, .. }) = self.positions.get(&value) else {
            return sketch::Value::new(text::value_or(value, "\u{2013}"), Fill::Hollow);
        };
        let later = self.counts[usize::from(key)] - rank - 1;
        let has_siblings = self.sibling_keys.contains(&key);
        let keeps_color = has_siblings || !self.fading_keys.contains(&key);
        if (is_first && later > 0 && keeps_color) || self.is_initial(value) {
            return sketch::Value::new(self.word(value), Fill::Hollow);
        }
        let tint = match has_siblings {
            true => SIBLING_TINTS[later % SIBLING_TINTS.len()],
            false => TINTS.get(later).copied().flatten().filter(|_| keeps_color),
        };
        sketch::Value { tint, ..sketch::Value::new(self.word(value), Fill::Solid) }
    }

    /// Returns the circle of a value at a time. It is hollow once the value has faded.
    pub fn faded(
        &self,
        mut circle: sketch::Value,
        value: Option<Value>,
        now: Time,
    ) -> sketch::Value {
        let is_outdated =
            |it: &Position| self.fading_keys.contains(&it.key) && it.replaced_at <= now;
        if circle.fill == Fill::Solid
            && value.and_then(|value| self.positions.get(&value)).is_some_and(is_outdated)
        {
            circle.fill = Fill::Hollow;
        }
        circle
    }

    /// Returns the value that is replaced last, and of several the one that was written last.
    pub fn latest(&self, values: &[Value]) -> Option<Value> {
        let order = |value: &Value| self.positions.get(value).map(|it| (it.replaced_at, it.rank));
        values.iter().copied().max_by_key(order)
    }
}
