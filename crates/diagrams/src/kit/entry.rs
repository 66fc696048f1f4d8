//! The base of every diagram's catalogue entry.

use figure::Entry;
use figure::diagram::Diagram;

/// Returns [`Entry::of`] for a diagram of this crate.
///
/// In the crate's unit tests, the entry cannot open a figure. The compiler generates the code that a
/// static refers to even if no test uses it, so it would otherwise compile all diagrams again.
pub const fn base_entry<D: Diagram>(id: &'static str, number: u8) -> Entry {
    let entry = Entry::of::<D>(id, number);
    if cfg!(test) {
        let start = |_: &_, _| panic!("a test that opens a figure belongs in tests/all");
        Entry { start, sampler: None, ..entry }
    } else {
        entry
    }
}
