//! The mechanisms from which a database with an elected leader is composed.

use machine::Time;

/// The server that answers a read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reader {
    /// The server to which the client sent the read. For [current](ReadData::is_current) data, it
    /// asks the leader for the commit index, and applies the log up to that index.
    Home,
    /// A server that believes that it is the leader.
    Leader,
    /// The home, or its nearest follower if the home is the leader.
    Follower,
}

/// The data that a read sees.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReadData {
    /// The server's whole log, including writes that may be rolled back.
    Uncommitted,
    /// The writes that the server knows to be committed.
    Committed,
    /// The committed writes up to a past timestamp, even if the server has later ones. The read
    /// waits until a leaseholder has *closed* that timestamp, by promising no more writes before it.
    Past {
        /// The age of the read's timestamp.
        staleness: Time,
        /// The age at which the leaseholder closes a timestamp.
        closed_after: Time,
    },
    /// All committed writes, which the leader knows while it holds its lease.
    Leased,
    /// All committed writes. A majority first confirms the leadership (`ReadIndex`).
    Confirmed,
    /// All committed writes. The leader first commits an empty entry.
    Logged,
}

impl ReadData {
    /// Returns true if a read sees every write that was committed before it began.
    #[must_use]
    pub fn is_current(self) -> bool {
        matches!(self, Self::Leased | Self::Confirmed | Self::Logged)
    }
}

/// The condition for acknowledging a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Acknowledgement {
    /// The leader has the write in memory. It syncs the write to its disk within this time, and at
    /// the latest when it commits the write or steps down.
    InMemory(Time),
    /// A majority stores the write.
    Majority,
    /// A majority stores the write, and its timestamp has passed on every clock (commit wait).
    CommitWait,
    /// The write is committed, and its home has applied it.
    AppliedAtHome,
    /// This number of servers store the write.
    Stored(u8),
    /// Every member of the group has applied the write. Until then, a member that has applied it
    /// holds new reads. A majority expels a member that has been silent for this time.
    AppliedByGroup(Time),
}

/// The handling of a pending write whose leader is gone. It also applies to a
/// [logged](ReadData::Logged) read. Any other read waits for the next leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Failover {
    /// The write fails at once, with an unknown outcome.
    Fail,
    /// The write waits, because the next leader may commit it.
    Wait,
    /// The home sends the write to the next leader.
    Retry,
}

/// The way in which a restarted server returns to its group. Until then it answers every read from
/// its own data, and accepts no writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rejoin {
    /// The time after a restart before which the server cannot join.
    pub earliest: Time,
    /// The time after a restart at which the server gives up joining, and starts to confirm writes
    /// alone. With `None`, it keeps trying.
    pub standalone_after: Option<Time>,
}

/// The rule by which a leader without a quorum steps down.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QuorumCheck {
    /// The leader stays until it learns of a later term.
    Never,
    /// The leader checks at this fixed interval that a quorum has replied since the last check.
    Every(Time),
    /// The leader steps down as soon as no quorum has replied for this time.
    AfterSilence(Time),
}
