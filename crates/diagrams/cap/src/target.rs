//! The objects that only this diagram has, and that a reader can point at.

use scene::targets;

targets! {
    /// The parts of the summary.
    #[derive(Copy)]
    pub enum CapTarget<'a> {
        /// The zone of one choice, by the value of the parameter `mode`.
        Choice(&'a str) = "zone",
    }
}
