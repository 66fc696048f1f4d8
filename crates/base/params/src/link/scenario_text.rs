//! The link key `scenario`: the text from which a link was compiled, compressed like the key `z`.
//!
//! The text decides the run only after a setting has changed, through a control or by an edit.

use super::{Link, compression, warning};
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

    /// Adds `v=1` to the first line of a text that an earlier release has stored, unless that line
    /// has a version. The rest stays as written, and so does a text without a link.
    #[must_use]
    pub fn stored(text: &str) -> String {
        let mut start = 0;
        for line in text.split_inclusive('\n') {
            // Bullets and invisible characters may precede the link, or the sign of a comment.
            let link = line.trim_start_matches(|it: char| !it.is_alphabetic() && !is_hash(it));
            if !link.is_empty() && !link.starts_with(is_hash) {
                let Some((at, version)) = missing_version(link) else { break };
                let (before, after) = text.split_at(start + line.len() - link.len() + at);
                return format!("{before}{version}{after}");
            }
            start += line.len();
        }
        text.to_owned()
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
            "The scenario's text in this link is damaged or too large. The run is still the one \
             that was shared."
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

fn is_hash(character: char) -> bool {
    matches!(character, '#' | '＃')
}

/// Returns the position and the text that add `v=1` to a first line, unless it has a version. The
/// line can have full-width separators, a comment and a full stop.
fn missing_version(line: &str) -> Option<(usize, &'static str)> {
    let address = line.split(is_hash).next().unwrap_or(line).trim_end();
    let address = address.trim_end_matches(['.', '。']);
    let Some((_, query)) = address.split_once(['?', '？']) else {
        return Some((address.len(), "?v=1"));
    };
    let is_versioned =
        Link::keys_in(&query.replace('＆', "&").replace('＝', "=")).any(|it| it == "v");
    let version = if query.is_empty() { "v=1" } else { "v=1&" };
    (!is_versioned).then_some((address.len() - query.len(), version))
}
