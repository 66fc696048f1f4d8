//! The states and messages of a script, in a form that can be compared and hashed.

use crate::limits::{self, BYTES_PER_ITEM};
use i18n::{tr, translate};
use machine::stable_hash;
use rhai::Dynamic;
use std::collections::BTreeSet;
use std::fmt::{self, Display, Formatter};

/// The fields whose value names the kind of a message.
const KIND_FIELDS: [&str; 2] = ["type", "kind"];

/// The largest number that a pattern keeps as it is. Proposals and most phases are no larger.
const SMALL_MAX: i64 = 2;

/// A value of a script.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Value {
    Unit,
    Bool(bool),
    Int(i64),
    Char(char),
    Text(String),
    List(Vec<Value>),
    /// The fields, in the order of their names.
    Map(Vec<(String, Value)>),
}

impl Value {
    /// Copies a value out of the interpreter. `subject` is the key of the message that names
    /// the value in an error, such as "The message".
    pub fn of(value: &Dynamic, subject: &'static str) -> Result<Self, String> {
        let value = Self::convert(value, subject, 0)?;
        if value.size() > limits::ITEMS {
            return Err(tr!(
                "{subject} has grown beyond the limit of {limit} items.",
                subject = translate(subject),
                limit = limits::ITEMS
            ));
        }
        Ok(value)
    }

    fn convert(value: &Dynamic, subject: &'static str, depth: usize) -> Result<Self, String> {
        if depth > limits::VALUE_DEPTH {
            return Err(tr!(
                "{subject} is nested beyond the limit of {limit} levels.",
                subject = translate(subject),
                limit = limits::VALUE_DEPTH
            ));
        }
        if let Ok(fields) = value.as_map_ref() {
            let field =
                |(name, value)| Ok((format!("{name}"), Self::convert(value, subject, depth + 1)?));
            return fields.iter().map(field).collect::<Result<_, _>>().map(Self::Map);
        }
        if let Ok(items) = value.as_array_ref() {
            let items = items.iter().map(|item| Self::convert(item, subject, depth + 1));
            return items.collect::<Result<_, _>>().map(Self::List);
        }
        let scalar = value.as_int().map(Self::Int);
        let scalar = scalar.or_else(|_| value.as_bool().map(Self::Bool));
        let scalar = scalar.or_else(|_| value.as_unit().map(|()| Self::Unit));
        let scalar = scalar.or_else(|_| value.as_char().map(Self::Char));
        let text = |_| value.as_immutable_string_ref().map(|text| Self::Text(text.to_string()));
        scalar.or_else(text).map_err(|_| {
            tr!(
                "{subject} can hold only numbers, texts, booleans, arrays and maps, and no \
                 function or range.",
                subject = translate(subject)
            )
        })
    }

    /// Copies the value into the interpreter.
    pub fn to_dynamic(&self) -> Dynamic {
        match self {
            Self::Unit => Dynamic::UNIT,
            Self::Bool(value) => (*value).into(),
            Self::Int(value) => (*value).into(),
            Self::Char(value) => (*value).into(),
            Self::Text(value) => value.as_str().into(),
            Self::List(items) => Dynamic::from_array(items.iter().map(Self::to_dynamic).collect()),
            Self::Map(fields) => {
                let fields = fields.iter().map(|(name, value)| (name.into(), value.to_dynamic()));
                Dynamic::from_map(fields.collect())
            }
        }
    }

    /// Returns the number of items: the value itself and everything inside it.
    pub fn size(&self) -> usize {
        1 + match self {
            Self::Text(text) => text.len() / BYTES_PER_ITEM,
            Self::List(items) => items.iter().map(Self::size).sum(),
            Self::Map(fields) => {
                fields.iter().map(|(name, value)| name.len() / BYTES_PER_ITEM + value.size()).sum()
            }
            _ => 0,
        }
    }

    /// Returns a field of a map.
    pub fn field(&self, name: &str) -> Option<&Self> {
        let Self::Map(fields) = self else { return None };
        fields.iter().find(|(key, _)| key == name).map(|(_, value)| value)
    }

    /// Sets a field of a map. Any other value stays as it is.
    pub fn set_field(&mut self, name: &str, value: Self) {
        let Self::Map(fields) = self else { return };
        match fields.binary_search_by(|(key, _)| key.as_str().cmp(name)) {
            Ok(index) => fields[index].1 = value,
            Err(index) => fields.insert(index, (name.to_owned(), value)),
        }
    }

    /// Calls `visit` with the value and with everything inside it.
    pub fn walk<'a>(&'a self, visit: &mut dyn FnMut(&'a Self)) {
        visit(self);
        match self {
            Self::List(items) => items.iter().for_each(|item| item.walk(visit)),
            Self::Map(fields) => fields.iter().for_each(|(_, value)| value.walk(visit)),
            _ => {}
        }
    }

    /// Returns the *shape* of a message or of a timer's name: a hash of its words, without its
    /// numbers and the lengths of its arrays. A retry usually has the shape of the first attempt.
    pub fn shape(&self) -> u32 {
        let mut words: BTreeSet<String> = BTreeSet::new();
        let mut add = |text: &str| _ = words.insert(text.replace(char::is_numeric, ""));
        self.walk(&mut |value| match value {
            Self::Text(text) => add(text),
            Self::Map(fields) => fields.iter().for_each(|(name, _)| add(name)),
            _ => {}
        });
        stable_hash(&words) as u32
    }

    /// Returns the *pattern* of a state: a hash in which each large number is replaced by its rank
    /// in the state. The same situation therefore has the same pattern in a later ballot.
    pub fn pattern(&self) -> u32 {
        let mut large = BTreeSet::new();
        self.walk(&mut |value| match value {
            Self::Int(number) if *number > SMALL_MAX => _ = large.insert(*number),
            _ => {}
        });
        self.ranked_hash(&large) as u32
    }

    fn ranked_hash(&self, large: &BTreeSet<i64>) -> u64 {
        let add = |hash: u64, item: &Self| stable_hash(&(hash, item.ranked_hash(large)));
        match self {
            Self::Int(number) if *number > SMALL_MAX => large.range(..number).count() as u64,
            // Such a list usually names the nodes that have replied, and only their number matters.
            Self::List(items) if items.iter().all(|it| matches!(it, Self::Int(..=SMALL_MAX))) => {
                items.len() as u64
            }
            Self::List(items) => items.iter().fold(0, add),
            Self::Map(fields) => fields.iter().map(|(_, value)| value).fold(0, add),
            other => stable_hash(other),
        }
    }

    /// Returns a short label for a message or a timer: its kind, and its field `value`.
    pub fn label(&self) -> String {
        let Self::Map(_) = self else { return self.to_string().replace('"', "") };
        let field = |name: &str| self.field(name).map(Self::label);
        let value = self.field("value").filter(|value| **value != Self::Unit);
        match (KIND_FIELDS.into_iter().find_map(field), value.map(Self::label)) {
            (Some(kind), Some(value)) => format!("{kind} {value}"),
            (Some(label), None) | (None, Some(label)) => label,
            (None, None) => self.to_string(),
        }
    }
}

impl Display for Value {
    /// Writes the value as a script would. Control characters are escaped.
    fn fmt(&self, out: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Self::Unit => write!(out, "()"),
            Self::Bool(value) => write!(out, "{value}"),
            Self::Int(value) => write!(out, "{value}"),
            Self::Char(value) => write!(out, "{value:?}"),
            Self::Text(value) => write!(out, "{value:?}"),
            Self::List(items) => {
                write!(
                    out,
                    "[{}]",
                    items.iter().map(Self::to_string).collect::<Vec<_>>().join(", ")
                )
            }
            Self::Map(fields) => {
                let field =
                    |(name, value): &(String, Self)| format!("{}: {value}", name.escape_debug());
                write!(out, "#{{{}}}", fields.iter().map(field).collect::<Vec<_>>().join(", "))
            }
        }
    }
}
