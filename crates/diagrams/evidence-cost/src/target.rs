//! The objects in this diagram that a user can point at.

use scene::targets;

targets! {
    /// The parts of the picture that only this diagram has.
    #[derive(Copy)]
    pub enum CostTarget<'a> {
        /// A measured point, by kind of evidence and lifetime in milliseconds.
        Cost(&'a str, u64) = "cost",
        /// The setting of a real system, by name.
        RealSystem(&'a str) = "used",
        /// The lifetime with the lowest yearly cost.
        Cheapest = "cheapest",
        /// The point of the current parameters.
        Selected = "yours",
        /// The sketch of a short (0) or a long (1) lifetime.
        Sketch(usize) = "sketch",
        /// The drawbacks of short and long lifetimes, below the real systems.
        Drawbacks = "drawbacks",
    }
}
