//! Long auxiliary computations, divided into items that a page's workers can run.
//!
//! The result of an item depends only on the link, never on where or when the item ran.

/// A computation that is divided into numbered, independent items.
pub trait WorkItems {
    /// Returns up to `count` items that have no result yet, in round-robin order. An item whose
    /// result never arrives is returned again later.
    fn next_pending(&mut self, count: usize) -> Vec<usize>;
    /// Runs the given items and returns their concatenated results, for [`WorkItems::add_results`].
    fn run(&mut self, items: &[usize]) -> Vec<f32>;
    /// Stores the results of items that a worker ran for the same link.
    fn add_results(&mut self, results: &[f32]);
}
