//! Facts: events in a form without wording, which authors' expectations can rely on.

use crate::FactKind;
use std::fmt::{self, Display};

/// An event as a kind and named values, such as `leader node=B term=1`. The kinds and the field
/// names are part of the public interface, and `docs/stories.md` lists them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fact {
    /// The kind of event.
    pub kind: FactKind,
    /// The name and the value of each field. No value contains a space.
    pub fields: Vec<(&'static str, String)>,
}

impl Fact {
    /// Creates a fact without fields.
    #[must_use]
    pub fn new(kind: FactKind) -> Self {
        Self { kind, fields: Vec::new() }
    }

    /// Adds a field.
    #[must_use]
    pub fn with(mut self, name: &'static str, value: impl Display) -> Self {
        let mut text = value.to_string();
        scene::id_marks::unmark(&mut text);
        self.fields.push((name, text));
        self
    }

    /// Returns the value of a field.
    #[must_use]
    pub fn field(&self, name: &str) -> Option<&str> {
        self.fields.iter().find(|(it, _)| *it == name).map(|(_, value)| value.as_str())
    }
}

impl Display for Fact {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.kind.id())?;
        self.fields.iter().try_for_each(|(name, value)| write!(f, " {name}={value}"))
    }
}
