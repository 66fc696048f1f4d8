//! The choice of a replicated data type, which the CRDT model and the `layers` diagram share.

use machine::NodeId;
use params::choice;
use protocols::crdt::list::List;
use protocols::crdt::{Counts, Data};

choice! {
    /// A replicated data type.
    pub enum Type {
        /// A number that is added to, and taken from (PN-counter).
        Counter "counter" => "counter",
        /// A number that only grows (G-counter).
        Tally "grow" => "grow-only counter",
        /// A value that the last one to write wins.
        Register "register" => "register",
        /// A register that keeps all concurrent writes, until a later one replaces them.
        Siblings "values" => "multi-value register",
        /// Elements that are added and removed, as in a shopping cart (OR-set).
        Set "set" => "set (a cart)",
        /// Letters in an order, each put after another one. [Roh 2011]
        List "list" => "list",
    }
}

impl Type {
    /// Returns the value of this type before any update.
    #[must_use]
    pub fn empty(self) -> Data {
        match self {
            Self::Counter => Data::Counter(Counts::default(), Counts::default()),
            Self::Register => Data::Register(0, NodeId(0), 0),
            Self::Tally => Data::Tally(Counts::default()),
            Self::Siblings => Data::Siblings(Vec::new(), Vec::new()),
            Self::Set => Data::Set(Vec::new(), Vec::new()),
            Self::List => Data::List(List::default()),
        }
    }
}
