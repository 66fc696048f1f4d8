//! The link key `scenario`: the text from which a link was compiled, compressed like the key `z`.
//!
//! The text never decides the run. A figure performs it again when a reader changes a setting.

use super::{compression, warning};
use crate::Warning;
use i18n::tr;

/// The key.
pub(super) const KEY: &str = "scenario";

/// A scenario's text, together with its form in a link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScenarioText {
    text: String,
    /// Kept as it was read, so that a module which only opens links needs no compressor. That saves
    /// 4 KB, or 1.3 % of the smallest diagram page.
    packed: String,
}

impl ScenarioText {
    /// Prepares a text for a link.
    #[must_use]
    pub fn new(text: String) -> Self {
        Self { packed: compression::pack(&text), text }
    }

    /// Reads the key's value. A copy of a printed link has a space at each line break.
    pub(super) fn parse(value: &str) -> Result<Self, Warning> {
        let joined: String = value.split_whitespace().collect();
        let unpacked = compression::unpack(value).or_else(|| compression::unpack(&joined));
        let (packed, text) = unpacked.ok_or_else(Self::damage_warning)?;
        Ok(Self { text, packed: packed.to_owned() })
    }

    /// Returns the warning about a text that cannot be used.
    #[must_use]
    pub fn damage_warning() -> Warning {
        let message = tr!(
            "The scenario's text in this link is damaged or too large, so it was ignored. The run \
             is still the one that was shared."
        );
        warning(KEY, message.to_owned())
    }

    /// Returns the text.
    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.text
    }

    /// Returns the key's value, which needs no escapes.
    pub(super) fn packed(&self) -> &str {
        &self.packed
    }
}
