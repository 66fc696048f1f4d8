//! The objects in this diagram that a user can point at.

use super::class::{PA_EC, PA_EL, PC_EC, PC_EL, PacelcClass};
use scene::targets;

targets! {
    /// The parts of the picture that only this diagram has.
    #[derive(Copy)]
    pub enum PacelcTarget<'a> {
        /// A store, by id.
        Store(&'a str) = "store",
        /// A branching point of the decision tree.
        Question = "question",
        /// The class that always chooses consistency.
        PcEc = "PC/EC",
        /// The class that chooses consistency in a partition and low latency otherwise.
        PcEl = "PC/EL",
        /// The class that chooses availability in a partition and consistency otherwise.
        PaEc = "PA/EC",
        /// The class that chooses availability in a partition and low latency otherwise.
        PaEl = "PA/EL",
    }
}

impl From<PacelcClass> for PacelcTarget<'_> {
    fn from(leaf: PacelcClass) -> Self {
        match leaf {
            PC_EC => Self::PcEc,
            PC_EL => Self::PcEl,
            PA_EC => Self::PaEc,
            PA_EL => Self::PaEl,
        }
    }
}
