//! The choice of a replicated data type, which the CRDT model and the `layers` diagram share.

use machine::NodeId;
use params::choice;
use protocols::crdt::list::List;
use protocols::crdt::{Counts, CrdtValue};

choice! {
    /// A replicated data type.
    pub enum CrdtType {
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

impl CrdtType {
    /// Returns the value of this type before any update.
    #[must_use]
    pub fn empty(self) -> CrdtValue {
        match self {
            Self::Counter => CrdtValue::Counter(Counts::default(), Counts::default()),
            Self::Register => CrdtValue::Register(0, NodeId(0), 0),
            Self::Tally => CrdtValue::Tally(Counts::default()),
            Self::Siblings => CrdtValue::Siblings(Vec::new(), Vec::new()),
            Self::Set => CrdtValue::Set(Vec::new(), Vec::new()),
            Self::List => CrdtValue::List(List::default()),
        }
    }
}
