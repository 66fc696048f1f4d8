//! The mechanisms of Raft that can be disabled, in order to show why they are needed.

/// A mechanism on which one of Raft's guarantees depends.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Mechanism {
    /// Elections and commits need a majority (thesis 3.4, 3.5). If this is disabled, one server
    /// fewer is enough.
    Majority,
    /// A vote is stored on disk before it is sent (thesis 3.8).
    StoredVote,
    /// An entry is stored on disk before it is acknowledged (thesis 3.8). If this is disabled, an
    /// entry is stored only when it is applied.
    StoredEntry,
    /// A leader commits entries of earlier terms only by committing an entry of its own term
    /// (thesis 3.6.2).
    OwnTerm,
    /// A leader confirms its leadership with a majority before it answers a read (thesis 6.4).
    ReadIndex,
    /// Client sessions prevent a command from being executed twice (thesis 6.3).
    Session,
    /// Sessions are stored together with the data, including in snapshots (thesis 6.3). If this is
    /// disabled, a crash keeps the data of a snapshot but loses its sessions.
    StoredSession,
    /// A leader commits an entry of its own term before it starts a membership change (D. Ongaro,
    /// "bug in single-server membership changes", raft-dev, 2015).
    CommitBeforeChange,
    /// A server votes only for a candidate whose log is at least as up to date as its own (thesis
    /// 3.6.1).
    UpToDate,
}
