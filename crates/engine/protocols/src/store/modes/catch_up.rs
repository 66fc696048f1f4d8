//! The test by which a recovering server decides that it has caught up.
//!
//! Each heartbeat reports its sender's *progress*, a summary of the data that the sender has. The
//! wrapped store transfers the data itself, by log replication, hinted handoff or anti-entropy.

use crate::store::client::{Key, Server};
use crate::store::dynamo::{self, Dynamo, Versions};
use crate::store::raft::{Index, Raft, Term};
use machine::{NodeId, NodeSet};
use std::hash::Hash;

/// A store whose servers can compare their data with a peer's.
pub trait CatchUp: Server {
    /// A summary of a server's data.
    type Progress: Clone + Eq + Hash + Ord;

    /// Returns a server's progress.
    fn progress(state: &Self::State) -> Self::Progress;

    /// Returns true if server `me` has all that it should store of a peer's data.
    fn has_reached(&self, me: NodeId, state: &Self::State, progress: &Self::Progress) -> bool;

    /// Returns true if a server has no other work left before it rejoins the `reachable` servers.
    fn can_rejoin(state: &Self::State, reachable: NodeSet) -> bool;

    /// Returns a message that only shows that its sender is alive, if the store has a failure
    /// detector of its own.
    fn keep_alive(&self) -> Option<Self::Peer>;
}

impl CatchUp for Raft {
    /// The term and the commit index.
    type Progress = (Term, Index);

    fn progress(state: &Self::State) -> Self::Progress {
        (state.term(), state.commit_index())
    }

    fn has_reached(&self, _: NodeId, state: &Self::State, &(term, commit): &(Term, Index)) -> bool {
        state.term() >= term && state.commit_index() >= commit
    }

    /// A committed entry of the current term proves that a majority has accepted its leader. It
    /// also follows all entries that earlier leaders have committed (Ongaro 2014, section 6.4).
    fn can_rejoin(state: &Self::State, _: NodeSet) -> bool {
        state.leader().is_some() && state.log().term_at(state.commit_index()) == Some(state.term())
    }

    fn keep_alive(&self) -> Option<Self::Peer> {
        None
    }
}

impl CatchUp for Dynamo {
    /// The stored versions, including hints.
    type Progress = Vec<(Key, Versions)>;

    fn progress(state: &Self::State) -> Self::Progress {
        state.disk().all_stored_versions().map(|(key, versions)| (key, versions.clone())).collect()
    }

    fn has_reached(&self, me: NodeId, state: &Self::State, progress: &Self::Progress) -> bool {
        progress.iter().filter(|(key, _)| self.owns(me, *key)).all(|(key, theirs)| {
            let own = state.versions(*key).cloned().unwrap_or_default();
            let mut merged = own.clone();
            merged.join(theirs, self.conflict);
            merged == own
        })
    }

    /// The server must have handed off the writes that it accepted for those servers.
    fn can_rejoin(state: &Self::State, reachable: NodeSet) -> bool {
        state.hints().iter().all(|hint| !reachable.contains(hint.owner))
    }

    /// Any message ends a suspicion, so that reads use a key's owners again instead of fallback
    /// replicas. An empty comparison has no other effect.
    fn keep_alive(&self) -> Option<Self::Peer> {
        Some(dynamo::PeerMessage::Compare(Box::default()))
    }
}
