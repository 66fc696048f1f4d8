//! The objects in this diagram that a user can point at.

use scene::targets;

targets! {
    /// The parts of the picture that only this diagram has.
    #[derive(Copy)]
    pub enum PacelcTarget<'a> {
        /// A store, by id.
        Store(&'a str) = "store",
        /// A product, by id.
        Product(&'a str) = "db",
        /// A branching point of the decision tree.
        Question = "question",
        /// A leaf of the decision tree, by id.
        Leaf(&'a str) = "leaf",
        /// The request that the picture follows on one branch of the tree, where 0 is the partition.
        Followed(usize) = "followed",
        /// A message in a control run, by that run's number and its id.
        ControlMessage(usize, u32) = "control-message",
        /// The in-sync replica set.
        InSync = "in-sync",
    }
}
