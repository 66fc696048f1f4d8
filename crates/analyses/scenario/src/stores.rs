//! The diagrams that take scenarios, and the keys of their stores.

use figure::Entry;
use params::Link;

/// The ids of the diagrams that take scenarios.
pub const DIAGRAMS: [&str; 7] =
    ["cap", "quorums", "pacelc", "guardian", "evidence", "flp-triangle", "layers"];

/// The ids of the keys, in the order of their numbers.
pub const KEYS: [&str; 6] = ["x", "y", "z", "u", "v", "w"];

/// The diagrams that a program contains. A scenario can run only one of these.
pub type Entries<'a> = &'a [&'static Entry];

/// Returns the diagram of a link, if it takes scenarios and is among the entries.
pub fn entry(link: &Link, entries: Entries<'_>) -> Option<&'static Entry> {
    let mut entries = entries.iter().copied().filter(|it| DIAGRAMS.contains(&it.id));
    entries.find(|it| it.id.eq_ignore_ascii_case(&link.diagram))
}
