//! Ghost state: the history of a run that Raft's invariants need.
//!
//! Only the checker sees this state. After a server's step, the ghost first checks the server
//! against the history, and then adds the server's leadership and commits to it. It keeps only a
//! recent window of the history. A *digest* is a checksum of a log up to some index.

use super::{ALL, Invariant, Violation};
use crate::store::raft::{Index, Role, State, Term};
use machine::NodeId;
use std::collections::VecDeque;
use std::num::NonZeroU64;

/// The maximum number of terms whose leader and commits are recorded.
const TERMS_MAX: usize = 64;
/// The maximum number of committed entries that are recorded.
const ENTRIES_MAX: usize = 1024;
/// The maximum number of votes that are recorded.
const VOTES_MAX: usize = 256;
/// The number of recorded entries above which those that every server has compacted are pruned.
const PRUNE_THRESHOLD: usize = 128;

/// A view of all servers of a system at one point in time.
pub trait Servers {
    /// Returns the number of servers.
    fn count(&self) -> u8;
    /// Returns the state of a server, or `None` if it is down.
    fn get(&self, node: NodeId) -> Option<&State>;
}

impl Servers for &[Option<&State>] {
    fn count(&self) -> u8 {
        self.len() as u8
    }

    fn get(&self, node: NodeId) -> Option<&State> {
        self.as_ref().get(node.index()).copied().flatten()
    }
}

/// The history variables of the five properties. Its size is bounded.
#[derive(Clone, Debug, Default)]
pub struct Ghost {
    observed: Vec<ObservedServer>,
    /// The first leader that was observed in each term, sorted by term.
    leaders: VecDeque<(Term, NodeId)>,
    votes: VecDeque<Vote>,
    /// The checksum of the log up to each committed index, from `start` on. It is `None` if the
    /// entry was compacted in the step that committed it. A later checksum covers that entry.
    digests: VecDeque<Option<NonZeroU64>>,
    start: Index,
    /// Each term in which entries were committed, with the first index committed in that term.
    commit_terms: VecDeque<(Term, Index)>,
}

/// The state of a server when it was last observed.
#[derive(Clone, Copy, Debug, Default)]
struct ObservedServer {
    /// The server's change counter, or `None` if the server was down or never observed.
    version: Option<u32>,
    term: Term,
    voted_for: Option<NodeId>,
    is_leader: bool,
    /// The last index of the log.
    last: Index,
    /// The digest at `last`.
    digest: u64,
    /// The last index that compaction has removed.
    base: Index,
    lost: Option<LostDisk>,
}

/// The term and the last log index on a disk that was lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct LostDisk {
    pub(super) term: Term,
    pub(super) last: Index,
}

/// A vote that was cast.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Vote {
    term: Term,
    voter: NodeId,
    candidate: NodeId,
}

impl Ghost {
    /// Observes server `node` after it alone has taken a step, crashed or restarted. Returns all
    /// violated properties in the order of the thesis. The call returns immediately if no relevant
    /// state has changed.
    pub fn observe_at(&mut self, node: NodeId, servers: &dyn Servers) -> Vec<Violation> {
        if self.observed.len() <= node.index() {
            self.observed.resize(node.index() + 1, ObservedServer::default());
        }
        debug_assert!(node.0 < servers.count(), "{node} is not a server");
        let observed = &mut self.observed[node.index()];
        let Some(state) = servers.get(node) else {
            // The server is down. Its term, vote and last index are kept to detect a lost disk.
            observed.version = None;
            observed.is_leader = false;
            observed.digest = 0;
            return Vec::new();
        };
        if observed.version == Some(state.version()) {
            return Vec::new();
        }
        observed.detect_lost_disk(state);
        let is_new_vote = (observed.term, observed.voted_for) != (state.term(), state.voted_for());
        observed.version = Some(state.version());
        observed.term = state.term();
        observed.voted_for = state.voted_for();
        if is_new_vote {
            self.record_vote(node, state);
        }
        let violations = self.check_invariants(node, servers);
        self.record_state(node, state);
        violations
    }

    fn record_vote(&mut self, voter: NodeId, state: &State) {
        let Some(candidate) = state.voted_for() else { return };
        if !self.voted(voter, state.term(), candidate) {
            self.votes.push_back(Vote { term: state.term(), voter, candidate });
        }
        if self.votes.len() > VOTES_MAX {
            self.votes.pop_front();
        }
        debug_assert!(self.votes.len() <= VOTES_MAX);
    }

    fn check_invariants(&self, node: NodeId, servers: &dyn Servers) -> Vec<Violation> {
        let check = |invariant: &'static Invariant| {
            let explanation = (invariant.check)(self, servers, node)?;
            Some(Violation { invariant, explanation })
        };
        ALL.into_iter().filter_map(check).collect()
    }

    fn record_state(&mut self, node: NodeId, state: &State) {
        let is_leader = state.role() == Role::Leader;
        if is_leader && self.leader_of(state.term()).is_none() {
            let after = self.leaders.partition_point(|&(term, _)| term < state.term());
            self.leaders.insert(after, (state.term(), node));
            if self.leaders.len() > TERMS_MAX {
                self.leaders.pop_front();
            }
            debug_assert!(
                self.leaders.iter().is_sorted_by(|a, b| a.0 < b.0),
                "one leader per term"
            );
        }
        self.record_commits(state);
        let observed = &mut self.observed[node.index()];
        observed.is_leader = is_leader;
        observed.last = state.last_index();
        observed.digest = state.log().digest_at(observed.last).unwrap_or_default();
        observed.base = state.log().base();
    }

    fn record_commits(&mut self, state: &State) {
        let commit = state.commit_index().min(state.last_index());
        if commit <= self.last_committed_index() {
            return;
        }
        let first = self.last_committed_index() + 1;
        if self.commit_terms.back().is_none_or(|&(term, _)| term != state.term()) {
            self.commit_terms.push_back((state.term(), first));
        }
        if self.digests.is_empty() {
            self.start = first;
        }
        for index in first..=commit {
            self.digests.push_back(state.log().digest_at(index).and_then(NonZeroU64::new));
        }
        debug_assert_eq!(self.last_committed_index(), commit);
        if self.digests.len() > PRUNE_THRESHOLD {
            self.prune();
        }
    }

    /// Drops the oldest digests: those that every server has compacted, and those over the limit.
    /// The newest digest always stays.
    fn prune(&mut self) {
        let min_base = self.observed.iter().map(|observed| observed.base).min().unwrap_or_default();
        let obsolete = min_base.saturating_sub(self.start) as usize;
        let over_limit = self.digests.len().saturating_sub(ENTRIES_MAX);
        let excess = obsolete.max(over_limit).min(self.digests.len() - 1);
        self.digests.drain(..excess);
        self.start += excess as Index;
        debug_assert!((1..=ENTRIES_MAX).contains(&self.digests.len()));
        while self.commit_terms.len() > TERMS_MAX {
            self.commit_terms.pop_front();
        }
    }

    /// Returns the number of records.
    #[cfg(test)]
    pub(super) fn size(&self) -> usize {
        self.leaders.len() + self.votes.len() + self.digests.len() + self.commit_terms.len()
    }

    /// Returns the first server that was observed as the leader of `term`.
    pub(super) fn leader_of(&self, term: Term) -> Option<NodeId> {
        let found = self.leaders.binary_search_by_key(&term, |&(term, _)| term).ok()?;
        let (_, leader) = self.leaders[found];
        Some(leader)
    }

    /// Returns the last index and checksum of the log of `node` at its previous observation, if it
    /// was then the leader of `term`.
    pub(super) fn leader_log_end(&self, node: NodeId, term: Term) -> Option<(Index, u64)> {
        let observed = &self.observed[node.index()];
        let led = self.leader_of(term) == Some(node);
        (observed.is_leader && observed.term == term && led)
            .then_some((observed.last, observed.digest))
    }

    /// Returns true if the log of `node` is unchanged since its previous observation.
    pub(super) fn is_log_unchanged(&self, node: NodeId, state: &State) -> bool {
        let observed = &self.observed[node.index()];
        observed.last == state.last_index()
            && Some(observed.digest) == state.log().digest_at(observed.last)
    }

    /// Returns the checksum of the log up to a committed index, if it is recorded.
    pub(super) fn committed_digest(&self, index: Index) -> Option<u64> {
        self.digests
            .get(index.checked_sub(self.start)? as usize)
            .copied()
            .flatten()
            .map(NonZeroU64::get)
    }

    /// Returns the first committed index that is still recorded.
    pub(super) fn window_start(&self) -> Index {
        self.start
    }

    /// Returns the last committed index, or 0 if there is none.
    pub(super) fn last_committed_index(&self) -> Index {
        (self.start + self.digests.len() as Index).saturating_sub(1)
    }

    /// Returns the last index that was committed in a term before `term`, and the term of that
    /// commit.
    pub(super) fn committed_before(&self, term: Term) -> Option<(Index, Term)> {
        let position =
            self.commit_terms.iter().rposition(|&(commit_term, _)| commit_term < term)?;
        let end = self
            .commit_terms
            .get(position + 1)
            .map_or(self.last_committed_index(), |&(_, first)| first - 1);
        let (commit_term, _) = self.commit_terms[position];
        Some((end, commit_term))
    }

    /// Returns the term in which an index was committed.
    pub(super) fn commit_term(&self, index: Index) -> Option<Term> {
        self.commit_terms.iter().rev().find(|&&(_, first)| first <= index).map(|&(term, _)| term)
    }

    /// Returns the servers that have lost a disk, each with a summary of that disk.
    pub(super) fn lost_disks(&self) -> impl Iterator<Item = (NodeId, LostDisk)> + '_ {
        (0..)
            .zip(&self.observed)
            .filter_map(|(node, observed)| Some((NodeId(node), observed.lost?)))
    }

    /// Returns true if the recorded votes include one by `voter` for `candidate` in `term`.
    pub(super) fn voted(&self, voter: NodeId, term: Term, candidate: NodeId) -> bool {
        self.votes.contains(&Vote { term, voter, candidate })
    }
}

impl ObservedServer {
    /// Records a lost disk if the term has decreased or the vote has changed within a term. Neither
    /// can happen while the disk is intact.
    fn detect_lost_disk(&mut self, state: &State) {
        let vote_changed = state.term() == self.term && state.voted_for() != self.voted_for;
        if state.term() < self.term || (vote_changed && self.voted_for.is_some()) {
            // If a server loses its disk twice, the first disk may have held the longer log.
            let last = self.last.max(self.lost.map_or(0, |lost| lost.last));
            self.lost = Some(LostDisk { term: self.term, last });
        }
    }
}
