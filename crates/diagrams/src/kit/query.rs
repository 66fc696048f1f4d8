//! The value through which a diagram answers questions about its run.

use figure::diagram::{Diagram, RunAt};

/// A diagram's state together with its run up to one time. A diagram implements
/// [`figure::Account`] and [`figure::Objects`] for it.
pub struct Query<'a, D: Diagram> {
    /// The diagram's state.
    pub diagram: &'a D,
    /// The parameters, the run and the time.
    pub at: RunAt<'a, D>,
}
