//! The diagrams that take scenarios, and the keys of their stores.

use figure::{Entry, NO_EXAMPLE};
use params::Link;

/// The ids of the diagrams that take scenarios.
pub const DIAGRAMS: [&str; 7] =
    ["cap", "quorums", "pacelc", "guardian", "evidence", "flp-triangle", "layers"];

/// The ids of the keys, in the order of their numbers.
pub const KEYS: [&str; 6] = ["x", "y", "z", "u", "v", "w"];

/// The settings of an example that describe its script, which the statements replace.
const SCRIPT_KEYS: [&str; 8] =
    ["pace", "part", "values", "clients", "keys", "homes", "len", "loss-from"];

/// The diagrams that a program contains. A scenario can run only one of these.
pub type Entries<'a> = &'a [&'static Entry];

/// Returns the diagram of a link, if it takes scenarios and is among the entries.
pub fn entry(link: &Link, entries: Entries<'_>) -> Option<&'static Entry> {
    let mut entries = entries.iter().copied().filter(|it| DIAGRAMS.contains(&it.id));
    entries.find(|it| it.id.eq_ignore_ascii_case(&link.diagram))
}

/// Returns a first line as a permalink that names no example. It has the settings of the example that
/// the line names, except for the [`SCRIPT_KEYS`]. An unknown example stays, and gives a warning later.
pub fn without_example(link: Link, entry: &Entry) -> Link {
    let mut link = link.literal();
    let Some(id) = &link.example else { return link };
    if let Some(example) = entry.example(id) {
        let is_inherited = |(key, _): &(String, String)| {
            !SCRIPT_KEYS.contains(&key.as_str()) && params::value_in(&link.pairs, key).is_none()
        };
        let inherited: Vec<_> = example.run().pairs.into_iter().filter(is_inherited).collect();
        link.pairs.splice(..0, inherited);
    } else if !id.trim().eq_ignore_ascii_case(NO_EXAMPLE) {
        return link;
    }
    Link { example: None, ..link }
}
