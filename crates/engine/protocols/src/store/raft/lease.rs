//! The notes that a store emits when it reads through leader leases.

use super::Term;
use crate::store::client::OpId;
use std::fmt::{Display, Formatter, Result};

/// An event in the life of the lease of a term.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LeaseNote {
    /// A new leader requests a lease, which needs promises from this number of followers.
    Requested(Term, u8),
    /// A follower promises not to vote for another server.
    Promised(Term),
    /// A follower's promise has ended.
    Released,
    /// The leader relies on its lease from now on.
    StartedRelying(Term),
    /// A quorum has answered another round of heartbeats.
    Renewed(Term),
    /// The leader no longer relies on its lease.
    StoppedRelying(Term),
    /// The leader answers a read locally under its lease.
    Read(Term, OpId),
}

impl Display for LeaseNote {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        f.write_str(match self {
            Self::Requested(..) => "asks for a lease",
            Self::Promised(_) => "promises not to vote",
            Self::Released => "is free to vote",
            Self::StartedRelying(_) => "relies on its lease",
            Self::Renewed(_) => "has renewed its lease",
            Self::StoppedRelying(_) => "no longer relies on its lease",
            Self::Read(..) => "reads by its lease",
        })
    }
}
