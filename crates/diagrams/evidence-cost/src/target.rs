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
        /// The cost of the renewals (0) or of the wait (1) in the measured run.
        Sketch(usize) = "sketch",
        /// The drawbacks of short and long lifetimes, below the real systems.
        Drawbacks = "drawbacks",
        /// A node of the measured run, by index.
        Node(u8) = "measured-node",
        /// A message of the measured run, by id.
        Message(u32) = "measured-message",
        /// A lost message of the trial with message loss, by id.
        Loss(u32) = "trial-loss",
        /// The client that waits during the downtime.
        Client = "waiting-client",
    }
}

impl CostTarget<'_> {
    /// The cost of the renewals before the crash.
    pub const RENEWALS: Self = Self::Sketch(0);
    /// The cost of the wait after the crash.
    pub const WAIT: Self = Self::Sketch(1);
}
