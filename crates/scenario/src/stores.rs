//! The diagrams that take scenarios, and the keys of their stores.

use diagrams::ENTRIES;
use figure::Entry;
use params::Link;

/// The ids of the diagrams that take scenarios.
pub const DIAGRAMS: [&str; 5] = ["cap", "quorums", "pacelc", "guardian", "evidence"];

/// The ids of the keys, in the order of their numbers.
pub const KEYS: [&str; 6] = ["x", "y", "z", "u", "v", "w"];

/// Returns the diagram of a link, if it takes scenarios.
pub fn entry(link: &Link) -> Option<&'static Entry> {
    let mut entries = ENTRIES.iter().copied().filter(|it| DIAGRAMS.contains(&it.id));
    entries.find(|it| it.id.eq_ignore_ascii_case(&link.diagram))
}
