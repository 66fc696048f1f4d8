//! The link key `fp`: a four-character checksum of the settings, then four characters of the run's
//! fingerprint.
//!
//! The checksum distinguishes an edited link from a link that replays differently. It hashes the
//! link's text and not the parsed parameters, so it stays valid when a release parses a value
//! differently. Shared links store both halves, so this encoding must never change.
//!
//! An edit makes the times of a scenario obsolete. A link with a scenario therefore keeps its old
//! checksum, without a fingerprint, until the scenario is performed again.

use super::{Link, Version};
use xxhash_rust::xxh64::Xxh64;

/// Crockford's base 32, which has no letters that look like digits in print.
const DIGITS: &[u8; 32] = b"0123456789abcdefghjkmnpqrstvwxyz";

/// The 20 bits of a hash that a link carries, as four ASCII characters from `DIGITS`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ShortHash([u8; 4]);

impl ShortHash {
    /// Keeps the lowest 20 bits of `hash`.
    #[must_use]
    pub fn of(hash: u64) -> Self {
        // Each digit takes five bits, the most significant first.
        Self([15, 10, 5, 0].map(|shift| DIGITS[(hash >> shift & 31) as usize]))
    }
}

impl Link {
    /// Returns true if the link has a scenario, and its checksum shows an edit.
    #[must_use]
    pub fn is_edited(&self) -> bool {
        self.scenario.is_some() && self.edited_from.is_some() && !self.is_edit_of(self)
    }

    /// Returns true if the link had the settings and the interventions of `other` before its edit.
    #[must_use]
    pub fn is_edit_of(&self, other: &Self) -> bool {
        self.edited_from == Some(settings_check(other))
    }

    /// Returns the link with a checksum that will show any change of its settings.
    #[must_use]
    pub fn before_edit(self) -> Self {
        let edited_from = self.edited_from.or_else(|| Some(settings_check(&self)));
        Self { fingerprint: None, edited_from, ..self }
    }
}

/// Returns the value of `fp`, if the link has one.
pub(super) fn write(link: &Link) -> Option<String> {
    let hashes = match link.fingerprint {
        Some(run) => vec![settings_check(link), run],
        None => vec![link.edited_from.filter(|_| link.scenario.is_some())?],
    };
    Some(hashes.into_iter().flat_map(|hash| hash.0).map(char::from).collect())
}

/// Extracts the checksum from a value of `fp`, if the link has a scenario and was edited.
pub(super) fn earlier_checksum(link: &Link, value: &str) -> Option<ShortHash> {
    let checksum = ShortHash(*value.trim().to_ascii_lowercase().as_bytes().first_chunk()?);
    let is_valid = checksum.0.iter().all(|digit| DIGITS.contains(digit));
    let is_edited = link.fingerprint.is_none() && checksum != settings_check(link);
    (is_valid && is_edited && link.scenario.is_some()).then_some(checksum)
}

/// Extracts the run's fingerprint from a value of `fp`. Returns `None` if the link's settings were
/// edited after it was shared, or if the value is malformed.
pub(super) fn read(link: &Link, value: &str) -> Option<ShortHash> {
    let value = value.trim().to_ascii_lowercase();
    let run: [u8; 4] = value.as_bytes().strip_prefix(&settings_check(link).0)?.try_into().ok()?;
    run.iter().all(|digit| DIGITS.contains(digit)).then_some(ShortHash(run))
}

/// A hash of everything in a link that determines the run. The order of the keys does not matter.
fn settings_check(link: &Link) -> ShortHash {
    let hash = |key: &str, value: &str| {
        let mut hasher = Xxh64::new(0);
        [key, "=", value].iter().for_each(|text| hasher.update(text.as_bytes()));
        hasher.digest()
    };
    let pairs = link.pairs.iter().map(|(key, value)| hash(key, value));
    // The checksums of version 1 were shared before a link had these keys.
    let later_keys = (link.version != Version::First).then(|| {
        let version = link.version.number().unwrap_or(0).to_string();
        let example = link.example.as_deref().map(|id| hash("example", id));
        [Some(hash("v", &version)), example, link.has_empty_ev.then(|| hash("ev", ""))]
    });
    let hashes = pairs.chain(later_keys.into_iter().flatten().flatten());
    ShortHash::of(hashes.fold(hash(&link.diagram, &link.ev), u64::wrapping_add))
}
