//! Long work beside a run, in units that anyone can run: a page's workers do.
//!
//! What a unit comes to depends on the link alone, never on who ran it or when.

/// Work in numbered units.
pub trait Units {
    /// So many units without a result, in turn: one whose result never comes is named again.
    fn next(&mut self, count: usize) -> Vec<usize>;
    /// Runs units, and returns their results one after the other, for [`Units::take`].
    fn run(&mut self, units: &[usize]) -> Vec<f32>;
    /// Takes the results of units that were run elsewhere, of the same link.
    fn take(&mut self, results: &[f32]);
}
