//! The link key `v`, which distinguishes a permalink from a link that a person has typed.

use super::{Link, key_in, path_and_query, split, warning};
use crate::Warning;
use i18n::tr;

/// The version of a link, which decides the meaning of the keys that it leaves out.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Version {
    /// No `v`. The link's keys are a reader's changes to an example.
    Typed,
    /// `v=1`, a permalink of an earlier release. It has that release's defaults.
    First,
    /// `v=2`, a permalink. Its keys replace those of the example that it names, if any.
    #[default]
    Second,
    /// The version of a later release, which this release cannot replay.
    Newer(u32),
    /// An empty or unreadable value. Each version has other defaults, so no run can be guessed.
    Unknown,
}

impl Version {
    /// Reads the value of `v`. The warning is the reason why the link is refused.
    pub(super) fn parse(value: &str) -> (Self, Option<Warning>) {
        let version = match value.trim().parse() {
            Ok(1) => Self::First,
            Ok(2) => Self::Second,
            Ok(number @ 3..) => Self::Newer(number),
            _ => Self::Unknown,
        };
        (version, version.refusal().map(|message| warning("v", message)))
    }

    /// Returns the value of `v`.
    pub(super) fn number(self) -> Option<u32> {
        match self {
            Self::Typed => None,
            Self::First => Some(1),
            Self::Second => Some(2),
            Self::Newer(number) => Some(number),
            Self::Unknown => Some(0),
        }
    }

    fn refusal(self) -> Option<String> {
        match self {
            Self::Typed | Self::First | Self::Second => None,
            Self::Newer(number) => {
                Some(tr!("The link has version {number}, so it needs a newer release of Bivalent."))
            }
            Self::Unknown => Some(
                tr!("The link has an empty or unknown version. A permalink has v=1 or v=2.").into(),
            ),
        }
    }
}

impl Link {
    /// Returns true if a link has the key `v`, as every link does that Bivalent writes for people.
    #[must_use]
    pub fn is_versioned(text: &str) -> bool {
        let (_, query) = path_and_query(text, &mut Vec::new());
        query.split('&').any(|pair| key_in(pair) == "v")
    }

    /// Parses a link that an earlier release has stored. Without `v`, it is `v=1`.
    #[must_use]
    pub fn parse_stored(text: &str) -> (Self, Vec<Warning>) {
        Self::parse(&Self::stored_text(text))
    }

    /// Adds `v=1` to a link that an earlier release has stored without `v`. The rest stays as
    /// written, and so does an empty text.
    #[must_use]
    pub fn stored_text(text: &str) -> String {
        if text.trim().is_empty() || Self::is_versioned(text) {
            return text.to_owned();
        }
        Self::text_with(text, "v=1")
    }

    /// Returns a link as it is written, with a `key=value` pair before its own pairs.
    #[must_use]
    pub fn text_with(text: &str, pair: &str) -> String {
        let text = Self::unwrapped(text.trim());
        let (address, fragment) = text.split_at(text.find('#').unwrap_or(text.len()));
        let (path, query) = split(address);
        let separator = if query.is_empty() { "" } else { "&" };
        format!("{path}?{pair}{separator}{query}{fragment}")
    }

    /// Gives a typed link the meaning of a permalink: it has no example unless it names one, and
    /// its keys stretch no script.
    #[must_use]
    pub fn literal(self) -> Self {
        let version = if self.version == Version::Typed { Version::Second } else { self.version };
        Self { version, ..self }
    }

    /// Checks that this release can replay the link.
    ///
    /// # Errors
    /// Returns the message for a link of a later release, or of an unknown version.
    pub fn check_version(&self) -> Result<(), String> {
        self.version.refusal().map_or(Ok(()), Err)
    }
}
