//! The identity of a client's request.

use crate::NodeId;
use std::fmt::{self, Display};

/// The identifier of a client operation. A retry reuses it, so that a server can detect duplicates.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct OpId {
    /// The client that issued the operation.
    pub client: NodeId,
    /// The client's sequence number, starting at 1.
    pub number: u32,
}

impl Display for OpId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}#{}", self.client, self.number)
    }
}
