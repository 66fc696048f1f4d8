//! The objects in this diagram that a user can point at.

use scene::targets;

targets! {
    /// The parts of the picture that only this diagram has.
    #[derive(Copy)]
    pub enum FrontierTarget {
        /// A measured design, by number. Among quorum sizes, the two digits are W and R.
        Design(usize) = "design",
        /// The cloud of all measured designs.
        Designs = "designs",
        /// The design of the current parameters.
        UserDesign = "yours",
        /// The user's design before the last change.
        PreviousDesign = "previous",
        /// The confidence intervals of the user's design under random faults.
        Uncertainty = "uncertainty",
        /// The box around the replicas that have stored the write.
        WriteQuorum = "write-quorum",
        /// The box around the replicas that have answered the read.
        ReadQuorum = "read-quorum",
        /// The area that uncertain message delays rule out.
        UncertaintyBound = "unsure",
        /// The area that the speed of light rules out.
        LightBound = "light",
        /// The area that another theorem rules out.
        ProvedBound = "proved",
    }
}
