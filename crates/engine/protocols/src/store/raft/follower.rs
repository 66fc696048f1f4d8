//! A Raft follower's handling of entries and snapshots from the leader (Ongaro's thesis, 3.5, 5).
//!
//! `prev` is the paper's prevLogIndex. The log's *base* is the last index that compaction removed.
//! A reply echoes the heartbeat `round`, by which the leader confirms its leadership for reads.

use super::log::LogPosition;
use super::message::{Append, Snapshot};
use super::{
    Entry, Index, LogCommand, Mechanism, Message, Note, Raft, RaftEffects, Role, State,
    StateMachine, Term, Timer,
};
use crate::store::reason::Reason;
use machine::NodeId;

impl<S: StateMachine> Raft<S> {
    /// Handles AppendEntries. The entries are accepted if the log matches the leader's at `prev`.
    #[expect(clippy::needless_pass_by_value, reason = "a message is used up by its receiver")]
    pub(super) fn handle_append_entries(
        &self,
        state: &mut State<S>,
        from: NodeId,
        append: Append<S::Command>,
        out: &mut RaftEffects<S>,
    ) {
        let Append { prev, round, .. } = append;
        let term = state.disk.term;
        if append.term < term {
            out.send(from, stale_term_rejection(term));
            return;
        }
        if !self.accept_leader(state, from, out) {
            return;
        }
        debug_assert_eq!(append.term, term, "a newer term was adopted on receipt");
        let log = &state.disk.log;
        // Entries up to the base are committed, so they match the leader's.
        let log_matches = prev < log.base() || log.term_at(prev) == Some(append.prev_term);
        if !log_matches {
            let hint = conflict_hint(state, prev);
            out.send(from, Message::Rejected { term, round, prev, hint });
            return;
        }
        let entries = append.entries.as_slice();
        let matched = prev + entries.len() as Index;
        append_new_entries(state, prev, entries, out);
        debug_assert!(state.disk.log.last_index() >= matched, "acknowledged entries are stored");
        debug_assert!(
            has_last_entry(state, matched, entries),
            "the log ends with the appended entries or extends them"
        );
        // Entries after `matched` may still differ from the leader's, so they must not be
        // committed.
        self.commit_to(state, append.commit.min(matched), out);
        out.send(from, Message::Appended { term, round, matched });
    }

    /// Handles InstallSnapshot (figure 5.3). The snapshot replaces the state machine, unless this
    /// server has already committed the snapshot's last index.
    pub(super) fn handle_install_snapshot(
        &self,
        state: &mut State<S>,
        from: NodeId,
        (leader_term, round, snapshot): (Term, u32, Snapshot<S>),
        out: &mut RaftEffects<S>,
    ) {
        let term = state.disk.term;
        if leader_term < term {
            out.send(from, stale_term_rejection(term));
            return;
        }
        if !self.accept_leader(state, from, out) {
            return;
        }
        let matched = snapshot.index;
        if matched > state.commit {
            let Snapshot { index, term, digest, members, .. } = snapshot;
            // A log that contains the snapshot's last entry is kept, with the entries after it.
            if state.disk.log.term_at(index) != Some(term) {
                state.disk.log.reset(LogPosition { index, term, digest, members });
            }
            state.commit = index;
            debug_assert!(
                state.disk.log.last_index() >= index,
                "the log extends to the commit index"
            );
            state.store = snapshot.store.clone();
            state.disk.snapshot = snapshot;
            state.bump_version();
            out.note(Note::InstalledSnapshot { index });
        }
        out.send(from, Message::Appended { term, round, matched });
    }

    /// Recognizes `from` as the leader of the current term and resets the election timer. Returns
    /// false if this server leads the same term, which is possible only if a vote was lost with a
    /// disk. The message is then ignored, because a leader never overwrites its log.
    fn accept_leader(&self, state: &mut State<S>, from: NodeId, out: &mut RaftEffects<S>) -> bool {
        match state.role {
            Role::Follower => {}
            Role::Candidate | Role::PreCandidate => {
                self.become_follower(state, state.disk.term, out);
            }
            Role::Leader => return false,
        }
        debug_assert!(from != state.me && state.role == Role::Follower);
        state.leader = Some(from);
        self.set_election_timer(out);
        if self.pre_vote {
            self.start_lease_timer(state, out);
        }
        true
    }

    /// Records that there is a live leader, until the minimum election timeout has passed.
    pub(super) fn start_lease_timer(&self, state: &mut State<S>, out: &mut RaftEffects<S>) {
        let min_timeout = *self.election.start();
        state.lease = true;
        out.set_timer(Timer::Lease, min_timeout..=min_timeout);
    }

    /// Advances the commit index to `commit` and applies the newly committed entries.
    pub(super) fn commit_to(&self, state: &mut State<S>, commit: Index, out: &mut RaftEffects<S>) {
        if commit <= state.commit {
            return;
        }
        debug_assert!(
            state.disk.snapshot.index <= state.commit,
            "a snapshot covers only committed entries"
        );
        for index in state.commit + 1..=commit {
            let entry = state.disk.log.entry(index);
            if let Some(command) = entry.and_then(|entry| entry.command) {
                if self.is_disabled(Mechanism::Session) {
                    state.store.discard_sessions(Some(&command));
                }
                if state.store.is_new_write(&command) {
                    out.explain(Reason::Executed(command.id(), index));
                }
                state.store.apply(&command);
            }
        }
        state.commit = commit;
        state.bump_version();
        self.compact(state);
    }

    /// Takes a snapshot and compacts the log once it has more than `log_kept` applied entries. Half
    /// of that number are retained, so that a slightly lagging follower needs no snapshot.
    pub(super) fn compact(&self, state: &mut State<S>) {
        let log = &mut state.disk.log;
        let Some(term) = log.term_at(state.commit) else { return };
        if state.commit - log.base() <= self.log_kept.max(2) {
            return;
        }
        let snapshot = &mut state.disk.snapshot;
        snapshot.index = state.commit;
        snapshot.term = term;
        snapshot.digest = log.digest_at(state.commit).unwrap_or_default();
        snapshot.members = log.members_at(state.commit);
        snapshot.store = state.store.clone();
        debug_assert!(snapshot.index >= log.base(), "the snapshot must reach the log's base");
        log.compact(state.commit - self.log_kept / 2);
    }
}

/// Returns the reply to a leader with a stale term. The reply has no round and no index, because
/// its receiver may be the leader of `term` by the time it arrives, and would then misinterpret
/// values from its earlier term.
fn stale_term_rejection<S: StateMachine>(term: Term) -> Message<S> {
    Message::Rejected { term, round: 0, prev: 0, hint: 0 }
}

/// Returns the highest index below `prev` at which the logs may match. This is the last index if
/// the log is too short, and otherwise the index before the first entry of the conflicting term
/// (thesis 3.5, last paragraph).
fn conflict_hint<S: StateMachine>(state: &State<S>, prev: Index) -> Index {
    let log = &state.disk.log;
    let Some(term) = log.term_at(prev) else { return log.last_index().min(prev - 1) };
    let mut index = prev - 1;
    while index > log.base() && log.term_at(index) == Some(term) {
        index -= 1;
    }
    index
}

/// Appends the entries after `prev` that the log lacks. An existing entry that conflicts with a new
/// one is deleted, together with all entries that follow it (3.5).
fn append_new_entries<S: StateMachine>(
    state: &mut State<S>,
    prev: Index,
    entries: &[Entry<S::Command>],
    out: &mut RaftEffects<S>,
) {
    let log = &mut state.disk.log;
    let mut changed = false;
    debug_assert!(prev <= log.last_index(), "entries leave no gap");
    for (index, entry) in (prev + 1..).zip(entries) {
        if index <= log.base() || log.term_at(index) == Some(entry.term) {
            continue;
        }
        if index <= log.last_index() {
            log.truncate(index);
            out.note(Note::Truncated { from: index });
        }
        log.push(*entry);
        changed = true;
    }
    if changed {
        state.bump_version();
    }
}

/// Returns true if the last of `entries` is in the log at index `matched`, or has been compacted.
fn has_last_entry<S: StateMachine>(
    state: &State<S>,
    matched: Index,
    entries: &[Entry<S::Command>],
) -> bool {
    let log = &state.disk.log;
    let is_stored =
        |last: &Entry<S::Command>| matched <= log.base() || log.term_at(matched) == Some(last.term);
    entries.last().is_none_or(is_stored)
}
