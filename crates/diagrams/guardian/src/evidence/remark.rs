//! The remarks on a piece of evidence, or on its absence.

use figure::names::node::marked;
use i18n::tr;
use machine::NodeId;
use protocols::store::client::{Key, Value};
use protocols::store::lock::Epoch;
use store_kit::cluster::text::{self, assignment};

/// A remark on the evidence of an attempt.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Remark {
    /// The first server has given its vote in this term to the second.
    VotedForOther(NodeId, NodeId),
    /// The server that has received a request does not lead.
    NotLeader(NodeId),
    /// The server that has received a request knows no leader.
    NoLeader(NodeId),
    /// The server refuses its vote.
    RefusesVote(NodeId),
    /// The server has voted twice in one term.
    VotesTwice(NodeId),
    /// The server has voted for a candidate whose log is behind its own.
    NewerLog(NodeId),
    /// The votes are only in memory.
    VotesInMemory,
    /// The server has the inherited entry, but not the leader's own.
    OnlyOldEntry(NodeId),
    /// The server has acknowledged an entry that is not on its disk.
    EntryInMemory(NodeId),
    /// The server keeps no record of requests.
    NoRecord,
    /// The server keeps no record of requests, and this request is a retry.
    UnnoticedRetry,
    /// The record has the request.
    KnownRetry,
    /// The record has lost the request.
    ErasedRecord,
    /// The request is new.
    NewRequest,
    /// The server that has received a request holds no lease.
    NoLease(NodeId),
    /// The holder has not loaded the stored data yet.
    NotLoaded(NodeId),
    /// The request is on its way to the storage.
    TokenInFlight,
    /// The storage has accepted the token.
    TokenAccepted,
    /// The storage has rejected the token, because it has seen this one.
    TokenRejected(Epoch),
    /// The token is not checked, although the storage has seen this higher one.
    OldTokenUnchecked(Epoch),
    /// The token is not checked.
    TokenUnchecked,
    /// This server is the only one that has reported this forged value.
    SoleForgery(NodeId, Value),
    /// Several servers have reported this forged value.
    SpreadForgery(Value),
    /// The server's copy is older than another reply.
    OlderCopy(NodeId),
    /// The write has no timestamp.
    NoTimestamp,
    /// The update depends on a write of this key, which has not arrived.
    MissingCause(Key),
    /// The update depends on no other update.
    NoCauses,
    /// The server has deleted the offered value without a tombstone.
    ForgottenDeletion,
    /// The offered value is newer than the stored one.
    Newer(Key, Value),
    /// The offered value is older than the stored one.
    Older(Key, Value),
}

impl Remark {
    /// Returns the remark as a label.
    pub fn text(self) -> String {
        let plain = str::to_owned;
        match self {
            Self::VotedForOther(id, other) => {
                tr!("{name} already voted for {other}", name = marked(id), other = marked(other))
            }
            Self::NotLeader(id) => tr!("{name} is not the leader", name = marked(id)),
            Self::NoLeader(id) => tr!("{name} knows no leader", name = marked(id)),
            Self::RefusesVote(id) => tr!("{name} refuses its vote", name = marked(id)),
            Self::VotesTwice(id) => tr!("{name} forgot, and votes twice", name = marked(id)),
            Self::NewerLog(id) => tr!("{name} voted despite its newer log", name = marked(id)),
            Self::VotesInMemory => plain(tr!("The votes are not on disk")),
            Self::OnlyOldEntry(id) => tr!("{name} has only the old entry", name = marked(id)),
            Self::EntryInMemory(id) => tr!("{name} has it only in memory", name = marked(id)),
            Self::NoRecord => plain(tr!("No record")),
            Self::UnnoticedRetry => plain(tr!("No record reveals the retry")),
            Self::KnownRetry => plain(tr!("The request is a retry")),
            Self::ErasedRecord => plain(tr!("The crash erased its record")),
            Self::NewRequest => plain(tr!("The request is not on record")),
            Self::NoLease(id) => tr!("{name} holds no lease", name = marked(id)),
            Self::NotLoaded(id) => tr!("{name} has not loaded the data", name = marked(id)),
            Self::TokenInFlight => plain(tr!("Not checked yet")),
            Self::TokenAccepted => plain(tr!("Checked: no token is newer")),
            Self::TokenRejected(token) => tr!("Rejected: token {token} is newer"),
            Self::OldTokenUnchecked(token) => tr!("Unchecked: token {token} is newer"),
            Self::TokenUnchecked => plain(tr!("Nobody checks the token")),
            Self::SoleForgery(id, value) => {
                tr!("Only {name} reports {value}", name = marked(id), value = text::value(value))
            }
            Self::SpreadForgery(value) => {
                tr!("Several replicas report {value}", value = text::value(value))
            }
            Self::OlderCopy(id) => tr!("{name} has an older value", name = marked(id)),
            Self::NoTimestamp => plain(tr!("No timestamp yet")),
            Self::MissingCause(key) => tr!("The write of {key} is missing", key = text::key(key)),
            Self::NoCauses => plain(tr!("The update has no causes")),
            Self::ForgottenDeletion => plain(tr!("No record of the deletion")),
            Self::Newer(key, value) => tr!("{value} is newer", value = assignment(key, value)),
            Self::Older(key, value) => tr!("{value} is older", value = assignment(key, value)),
        }
    }
}
