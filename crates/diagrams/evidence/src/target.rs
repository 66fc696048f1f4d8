//! The objects in this diagram that a user can point at.

use scene::targets;

targets! {
    /// The parts of the picture that only this diagram has.
    #[derive(Copy)]
    pub enum EvidenceTarget<'a> {
        /// A lease or other evidence, by its index in the ledger.
        Lease(usize) = "lease",
        /// An action that relied on evidence, by its index in the ledger.
        Act(usize) = "act",
        /// A request that the storage refused because of its fencing token.
        Refused = "refused",
        /// A holder's check of its lease before a write.
        Check = "check",
        /// A fault of a clock or of the network, by the index of its intervention.
        Fault(usize) = "fault",
        /// The majority of the replicas, which takes the place of the storage in Raft.
        Majority = "majority",
        /// A state of a lease, by the id of its legend symbol.
        Stage(&'a str) = "stage",
        /// A transition between two states.
        Transition = "transition",
    }
}
