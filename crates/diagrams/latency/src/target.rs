//! The objects in this diagram that a user can point at.

use scene::targets;

targets! {
    /// The parts of the picture that only this diagram has.
    #[derive(Copy)]
    pub enum LatencyTarget<'a> {
        /// The row of a read or write strategy, by id.
        Strategy(&'a str) = "way",
        /// The time that light needs to reach the leader and return.
        Floor = "floor",
        /// The latency target.
        Target = "sla",
        /// The map on which two reads race.
        Route = "path",
        /// A latency of real servers, by its index.
        Real(usize) = "real",
    }
}
