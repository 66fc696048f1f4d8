//! The messages between servers, and the events that servers report to observers.

use super::log::{Entry, Epoch, Offset, Position};
use crate::store::client::{Op, OpId, Outcome};
use machine::{NodeId, NodeSet, Time};

/// The controller's record of the leader and the in-sync set.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Metadata {
    /// The version, which increases with every change. It is 0 until all replicas have registered.
    pub version: u32,
    /// The epoch, which increases whenever `leader` changes.
    pub epoch: Epoch,
    /// The leader, if there is one.
    pub leader: Option<NodeId>,
    /// The replicas that must store an entry before it is committed.
    pub in_sync: NodeSet,
    /// The replicas that left the set when it was too small to commit. They still have every
    /// committed entry, so electing one of them is safe.
    pub eligible: NodeSet,
}

impl Metadata {
    /// Returns true once all replicas have registered and the first epoch has started.
    pub(super) fn is_log_created(&self) -> bool {
        self.version > 0
    }
}

/// A replica's periodic message to the controller.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Heartbeat {
    /// The replica's incarnation: the time of its disk's first use. It increases with each new
    /// disk.
    pub incarnation: Time,
    /// The send time on the replica's clock.
    pub sent: Time,
    /// The version of the replica's metadata.
    pub version: u32,
    /// The in-sync set that a leader requests.
    pub proposal: Option<NodeSet>,
}

/// A follower's request for entries. It also confirms that the follower has stored its whole log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Fetch {
    /// The leader's epoch.
    pub epoch: Epoch,
    /// The version of the follower's metadata.
    pub version: u32,
    /// The end of the follower's log.
    pub after: Position,
    /// The follower's high watermark.
    pub high_watermark: Offset,
}

/// A message between servers.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// A heartbeat to the controller.
    Heartbeat(Heartbeat),
    /// The controller's answer to a heartbeat, or its announcement of a change.
    Metadata {
        /// The incarnation in that heartbeat.
        incarnation: Time,
        /// The send time in that heartbeat, or zero in an announcement.
        sent: Time,
        /// The current record.
        metadata: Metadata,
    },
    /// A request for entries.
    Fetch(Fetch),
    /// The leader's answer to a follower whose log is a prefix of its own.
    Entries {
        /// The leader's epoch.
        epoch: Epoch,
        /// The position in the fetch.
        after: Position,
        /// The entries after that position.
        entries: Vec<Entry>,
        /// The leader's high watermark.
        high_watermark: Offset,
    },
    /// The leader's answer to a follower that has entries which the leader lacks.
    Diverged {
        /// The leader's epoch.
        epoch: Epoch,
        /// The position in the fetch.
        after: Position,
        /// The end of the leader's entries up to the epoch of `after`.
        shared: Position,
    },
    /// A client's request, from its home server to the leader.
    Forward(OpId, Op),
    /// The outcome of a forwarded request, from the leader to the home server.
    Relay(OpId, Outcome),
}

/// An event that a server reports to observers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Note {
    /// The controller chose a leader.
    Elected {
        /// The new leader.
        leader: NodeId,
        /// The new epoch.
        epoch: Epoch,
        /// True if the leader may lack committed entries.
        unclean: bool,
    },
    /// The controller lost the leader, and found no replica that it may elect.
    Offline,
    /// The controller recorded a new in-sync set.
    InSync(NodeSet),
    /// A follower deleted this number of entries, which the leader lacks.
    Truncated(Offset),
}
