//! The base of every diagram's catalogue entry.

/// Returns the given [`figure::Entry`], for use as the base of a diagram's own entry.
///
/// In the unit tests of the calling crate, the entry cannot open a figure. The compiler generates the
/// code that a static refers to even if no test uses it, so it would otherwise compile the diagram
/// again.
#[macro_export]
macro_rules! base_entry {
    ($entry:expr) => {
        if cfg!(test) {
            let start = |_: &_, _| panic!("a test that opens a figure belongs in tests/all");
            figure::Entry { start, sampler: None, ..$entry }
        } else {
            $entry
        }
    };
}
