//! The objects in this diagram that a user can point at.

use scene::target::Field;
use scene::targets;

targets! {
    /// The parts of the picture that only this diagram has.
    #[derive(Copy)]
    pub enum ChainTarget {
        /// An editing tool, by index.
        Tool(u8) = "tool",
        /// A service, by its index in the chain.
        Service(u8) = "part",
        /// The button that inserts a service in front of the service with this index.
        Insert(u8) = "insert",
        /// The button that removes the service with this index.
        Remove(u8) = "remove",
        /// The time that is left to the entry of the cache with this index.
        Lifetime(u8) = "lifetime",
        /// The context that a call carries.
        Context(Call) = "capsule",
        /// The path of the latest request through the services.
        Trip = "trip",
        /// The row of a guarantee, by the index of its axis.
        Row(u8) = "row",
        /// The button that shows a counterexample, by the index of its axis.
        Badge(u8) = "badge",
    }
}

/// A call to a service, written as one number.
///
/// The lower four bits hold the callee. The upper four hold the caller plus one, or 0 for a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Call {
    /// The index of the calling service, or `None` for a client.
    pub caller: Option<u8>,
    /// The index of the called service.
    pub callee: u8,
}

impl Field<'_> for Call {
    fn write(&self, out: &mut String) {
        (self.caller.map_or(0, |index| index + 1) << 4 | self.callee).write(out);
    }

    fn read(text: &str) -> Option<Self> {
        let number = u8::read(text)?;
        Some(Self { caller: (number >> 4).checked_sub(1), callee: number & 15 })
    }
}
