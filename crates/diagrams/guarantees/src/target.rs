//! The objects in this diagram that a user can point at.

use scene::targets;

targets! {
    /// The parts of the picture that only this diagram has.
    #[derive(Copy)]
    pub enum ChainTarget {
        /// A service, by its index in the chain.
        Service(u8) = "part",
        /// The button that inserts a service in front of the service with this index.
        Insert(u8) = "insert",
        /// The time that is left to the entry of the cache with this index.
        Lifetime(u8) = "lifetime",
        /// The path of the latest request through the services.
        Trip = "trip",
        /// The row of a guarantee, by the index of its axis.
        Row(u8) = "row",
        /// The lane of the guarantees that the chain keeps.
        Kept = "kept",
    }
}
