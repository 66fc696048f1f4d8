//! A Raft leader's log replication (Ongaro's thesis, 3.5, 3.6.2, 10.2.2) and reads (6.4).
//!
//! `matched`, `next` and `prev` are the paper's matchIndex, nextIndex and prevLogIndex. Every
//! append carries a *round* number, which the reply echoes. A quorum of replies to a round shows
//! that this server was still the leader when the round began.

use super::message::Append;
use super::{
    Entries, Entry, Index, LogCommand, Mechanism, Message, Note, Raft, RaftEffects, Role, State,
    StateMachine, Timer,
};
use crate::store::client::{Key, OpId, Outcome, Value};
use crate::store::evidence::Evidence;
use crate::store::reason::{Obstacle, Reason, Source};
use machine::{NodeId, NodeSet};

/// The leader's replication state for one follower.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Progress {
    /// The highest index known to be in the follower's log.
    pub(super) matched: Index,
    /// The next index to send, advanced optimistically (pipelining, thesis 10.2.2).
    pub(super) next: Index,
    /// True while the leader searches for a matching index. Pipelining is suspended until the
    /// follower accepts an append.
    pub(super) probing: bool,
}

impl Progress {
    /// Returns the state for a follower whose log is unknown, if the leader's log ends at `last`.
    pub(super) fn unknown(last: Index) -> Self {
        Self { matched: 0, next: last + 1, probing: false }
    }
}

/// An uncommitted write and the recipient of its outcome: the client or its home replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct PendingWrite {
    index: Index,
    reply_to: NodeId,
}

/// A read that waits for two conditions. A quorum must acknowledge a heartbeat round that started
/// after the read arrived, and the commit index at its arrival must be applied.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct PendingRead {
    round: u32,
    index: Index,
    key: Key,
    id: OpId,
    reply_to: NodeId,
}

impl<S: StateMachine> Raft<S> {
    pub(super) fn become_leader(&self, state: &mut State<S>, out: &mut RaftEffects<S>) {
        debug_assert_eq!(state.disk.voted_for, Some(state.me), "a leader voted for itself");
        debug_assert!(state.disk.log.last_term() <= state.disk.term, "no entry has a later term");
        let last = state.disk.log.last_index();
        state.role = Role::Leader;
        state.leader = Some(state.me);
        state.responders = NodeSet::default();
        state.progress.clear();
        state.progress.resize(usize::from(self.servers), Progress::unknown(last));
        state.round = 0;
        // Round 0 counts as confirmed, so that the first read starts round 1 at once.
        state.round_acks = NodeSet::first(usize::from(self.servers));
        state.term_start = last + 1;
        out.note(Note::BecameLeader { term: state.disk.term });
        self.report(Evidence::Elected(last, state.disk.log.last_term()), out);
        self.set_election_timer(out);
        out.set_timer(Timer::Heartbeat, self.heartbeat..=self.heartbeat);
        // A new leader learns the commit index by committing a no-op of its own term (3.6.2, 6.4).
        self.propose(state, None, out);
    }

    /// Appends a command, or a no-op, in the current term.
    pub(super) fn propose(
        &self,
        state: &mut State<S>,
        command: Option<S::Command>,
        out: &mut RaftEffects<S>,
    ) {
        self.append_as_leader(state, Entry { term: state.disk.term, command, change: None }, out);
    }

    /// Appends an entry to the log, and sends it at once or with its batch.
    pub(super) fn append_as_leader(
        &self,
        state: &mut State<S>,
        entry: Entry<S::Command>,
        out: &mut RaftEffects<S>,
    ) {
        debug_assert_eq!(state.role, Role::Leader, "only a leader creates entries");
        let index = state.disk.log.last_index() + 1;
        let may_wait = entry.command.is_some();
        state.disk.log.push(entry);
        state.bump_version();
        state.progress[state.me.index()].matched = index;
        if self.reports_evidence
            && let Some(id) = state.operation_at(index)
        {
            self.report(Evidence::Appended(id, index, self.is_open_duplicate(state, index)), out);
        }
        self.add_to_batch(state, may_wait, out);
        self.advance_commit(state, index, out);
    }

    pub(super) fn propose_write(
        &self,
        state: &mut State<S>,
        (reply_to, command): (NodeId, S::Command),
        out: &mut RaftEffects<S>,
    ) {
        let index = state.disk.log.last_index() + 1;
        debug_assert!(
            state.pending_writes.last().is_none_or(|last| last.index < index),
            "in log order"
        );
        state.pending_writes.push(PendingWrite { index, reply_to });
        self.propose(state, Some(command), out);
    }

    /// Sends the next batch of entries to a follower, or the snapshot if they have been compacted.
    pub(super) fn send_entries(&self, state: &mut State<S>, to: NodeId, out: &mut RaftEffects<S>) {
        let batch_start = state.batch_start();
        let State { disk, progress, round, commit, .. } = state;
        let progress = &mut progress[to.index()];
        debug_assert!(progress.matched < progress.next, "nextIndex must exceed matchIndex");
        if progress.next <= disk.log.base() {
            let snapshot = Box::new(disk.snapshot.clone());
            progress.next = snapshot.index + 1;
            progress.probing = true;
            out.note(Note::SentSnapshot { to, index: snapshot.index });
            out.send(to, Message::InstallSnapshot { term: disk.term, round: *round, snapshot });
            return;
        }
        let entries = match batch_start.saturating_sub(progress.next) {
            0 => Entries::None,
            released => disk.log.entries(progress.next, self.batch.min(released)),
        };
        let prev = progress.next - 1;
        // A probe may be rejected, so it does not advance `next`. The unchanged `next` also
        // distinguishes the reply to the probe from stale replies.
        if !progress.probing {
            progress.next += entries.as_slice().len() as Index;
        }
        let prev_term = disk.log.term_at(prev).unwrap_or_default();
        let append =
            Append { term: disk.term, prev, prev_term, commit: *commit, round: *round, entries };
        out.send(to, Message::Append(append));
    }

    pub(super) fn send_heartbeats(&self, state: &mut State<S>, out: &mut RaftEffects<S>) {
        for to in self.followers(state) {
            self.send_heartbeat(state, to, out);
        }
    }

    /// Sends an empty AppendEntries whose `prev` is the last index sent. A follower that missed
    /// those entries rejects the heartbeat, which triggers their retransmission.
    pub(crate) fn send_heartbeat(
        &self,
        state: &mut State<S>,
        to: NodeId,
        out: &mut RaftEffects<S>,
    ) {
        let State { disk, progress, round, commit, .. } = state;
        let progress = &mut progress[to.index()];
        if progress.next <= disk.log.base() {
            // The entries are compacted. If the follower rejects this probe, it gets the snapshot.
            progress.next = disk.snapshot.index + 1;
            progress.probing = true;
        }
        let prev = progress.next - 1;
        let prev_term = disk.log.term_at(prev).unwrap_or_default();
        let append = Append {
            term: disk.term,
            prev,
            prev_term,
            commit: *commit,
            round: *round,
            entries: Entries::None,
        };
        out.send(to, Message::Append(append));
    }

    pub(super) fn handle_heartbeat_timeout(&self, state: &mut State<S>, out: &mut RaftEffects<S>) {
        if state.role == Role::Leader {
            out.set_timer(Timer::Heartbeat, self.heartbeat..=self.heartbeat);
            self.send_heartbeats(state, out);
        }
    }

    /// Records a follower's reply in the current term, which confirms that the follower still
    /// recognized this leader. The reply counts toward CheckQuorum and toward the ReadIndex round.
    pub(super) fn record_reply(
        &self,
        state: &mut State<S>,
        from: NodeId,
        round: u32,
        out: &mut RaftEffects<S>,
    ) {
        debug_assert!(from != state.me && from.0 < self.servers, "{from} is not a follower");
        state.responders.insert(from);
        let is_new_ack = round == state.round && state.round_acks.insert(from);
        if is_new_ack && !state.reads.is_empty() {
            self.serve_reads(state, out);
        }
    }

    /// Handles a successful AppendEntries reply: updates the follower's progress, advances the
    /// commit index and sends any remaining entries.
    pub(super) fn handle_appended(
        &self,
        state: &mut State<S>,
        from: NodeId,
        matched: Index,
        out: &mut RaftEffects<S>,
    ) {
        let batch_start = state.batch_start();
        let progress = &mut state.progress[from.index()];
        // A follower cannot match more than was sent, unless a lost disk has violated Raft's
        // assumption of stable storage.
        let matched = matched.min(state.disk.log.last_index());
        progress.next = progress.next.max(matched + 1);
        let was_probing = std::mem::take(&mut progress.probing);
        let has_unsent = progress.next < batch_start;
        let match_advanced = matched > progress.matched;
        progress.matched = progress.matched.max(matched);
        debug_assert!(progress.matched < progress.next);
        let commit_advanced = match_advanced && self.advance_commit(state, matched, out);
        if commit_advanced && !state.reads.is_empty() {
            self.serve_reads(state, out);
        }
        if has_unsent && (was_probing || match_advanced) {
            self.send_entries(state, from, out);
        }
    }

    /// Handles a log mismatch at `prev` by moving nextIndex back to just after `hint`. A hint below
    /// matchIndex means that the follower has lost its disk, so the leader resends those entries.
    pub(super) fn handle_rejected(
        &self,
        state: &mut State<S>,
        from: NodeId,
        (prev, hint): (Index, Index),
        out: &mut RaftEffects<S>,
    ) {
        let progress = &mut state.progress[from.index()];
        // While probing, only the reply to the latest probe counts.
        let stale = prev < progress.matched || (progress.probing && prev + 1 != progress.next);
        if stale {
            return;
        }
        debug_assert!(hint < prev, "the hint must precede the rejected index");
        progress.matched = progress.matched.min(hint);
        progress.next = hint + 1;
        progress.probing = true;
        self.send_entries(state, from, out);
    }

    /// Commits up to the highest index that a quorum stores, provided that its entry is from the
    /// current term (3.6.2). `matched` is the matchIndex that has just increased. Returns true if
    /// the commit index advanced.
    fn advance_commit(
        &self,
        state: &mut State<S>,
        matched: Index,
        out: &mut RaftEffects<S>,
    ) -> bool {
        self.report_support(state, out);
        let quorum_index = self.quorum_match_index(state, matched);
        let is_current_term = state.disk.log.term_at(quorum_index) == Some(state.disk.term);
        // An entry of an earlier term can still be overwritten, even if a quorum stores it.
        let may_commit = is_current_term || self.is_disabled(Mechanism::OwnTerm);
        if quorum_index <= state.commit || !may_commit {
            return false;
        }
        debug_assert!(
            quorum_index <= state.disk.log.last_index(),
            "committed entries are in the log"
        );
        out.note(Note::Committed { index: quorum_index });
        self.report(Evidence::Committed(quorum_index), out);
        let written = state.pending_writes.partition_point(|write| write.index <= quorum_index);
        for &PendingWrite { index, reply_to } in &state.pending_writes[..written] {
            if let Some(id) = state.operation_at(index) {
                out.explain(Reason::Committed(id, self.voters(state).minus(state.lacking(index))));
                self.report(Evidence::Answered(id, Outcome::Written), out);
                reply(out, reply_to, id, Outcome::Written);
            }
        }
        state.pending_writes.drain(..written);
        self.commit_to(state, quorum_index, out);
        true
    }

    /// Returns the highest index up to `matched` that a quorum stores, or the commit index if that
    /// is higher.
    fn quorum_match_index(&self, state: &State<S>, matched: Index) -> Index {
        let members = state.members();
        let quorum = self.quorum_in(members);
        let holders = |index| {
            let all = (0..self.servers).map(NodeId).zip(&state.progress);
            all.filter(|(server, peer)| peer.matched >= index && members.is_voter(*server)).count()
        };
        let mut quorum_index = state.commit;
        if matched <= quorum_index || holders(quorum_index + 1) < quorum {
            return quorum_index;
        }
        for progress in &state.progress {
            let index = progress.matched.min(matched);
            if index > quorum_index && holders(index) >= quorum {
                quorum_index = index;
            }
        }
        quorum_index
    }

    /// Starts a ReadIndex read. Reads that arrive during a heartbeat round share the next round
    /// (6.4).
    pub(super) fn start_read(
        &self,
        state: &mut State<S>,
        (reply_to, id, key): (NodeId, OpId, Key),
        out: &mut RaftEffects<S>,
    ) {
        debug_assert_eq!(state.role, Role::Leader, "only a leader reads");
        if self.is_disabled(Mechanism::ReadIndex) {
            self.report(Evidence::Support(id, NodeSet::from_iter([state.me])), out);
            return self.answer_read(out, reply_to, id, state.store.get(key));
        }
        // A new leader's commit index may be behind until the first entry of its term commits.
        let index = state.commit.max(state.term_start);
        state.reads.push(PendingRead { round: state.round + 1, index, key, id, reply_to });
        self.report_support(state, out);
        if self.is_round_confirmed(state) {
            self.begin_round(state, out);
        }
    }

    /// Returns true if a quorum, counting the leader, has acknowledged the current round.
    fn is_round_confirmed(&self, state: &State<S>) -> bool {
        self.is_quorum(state, state.round_acks)
    }

    fn begin_round(&self, state: &mut State<S>, out: &mut RaftEffects<S>) {
        state.round += 1;
        state.round_acks = [state.me].into_iter().collect();
        debug_assert!(state.round_acks.contains(state.me), "a leader confirms itself");
        self.send_heartbeats(state, out);
        // The leader alone may be a quorum. `serve_reads` then starts no further round, because no
        // read waits for a round after this one.
        if self.is_round_confirmed(state) {
            self.serve_reads(state, out);
        }
    }

    /// Answers the reads whose round is confirmed and whose index is applied.
    pub(super) fn serve_reads(&self, state: &mut State<S>, out: &mut RaftEffects<S>) {
        self.report_support(state, out);
        if !self.is_round_confirmed(state) {
            return;
        }
        let State { reads, store, commit, round, .. } = state;
        reads.retain(|read| {
            let ready = read.round <= *round && read.index <= *commit;
            if ready {
                self.answer_read(out, read.reply_to, read.id, store.get(read.key));
            }
            !ready
        });
        if reads.iter().any(|read| read.round > *round) {
            self.begin_round(state, out);
        }
    }

    fn answer_read(&self, out: &mut RaftEffects<S>, reply_to: NodeId, id: OpId, value: Value) {
        out.explain(Reason::Read(id, value, Source::Local));
        self.report(Evidence::Answered(id, Outcome::Read(value, 1)), out);
        reply(out, reply_to, id, Outcome::Read(value, 1));
    }

    /// Reports the voters that support each waiting request, and the leader's first commit.
    fn report_support(&self, state: &State<S>, out: &mut RaftEffects<S>) {
        if !self.reports_evidence {
            return;
        }
        let voters = self.voters(state);
        let holders = |index| voters.minus(state.lacking(index));
        if state.commit < state.term_start {
            let (own, majority) = (holders(state.term_start), voters.len() as u8 / 2 + 1);
            self.report(Evidence::OwnCopies(state.disk.term, own, majority), out);
            if state.term_start > 1 {
                self.report(Evidence::OldCopies(holders(state.term_start - 1).minus(own)), out);
            }
        }
        for write in &state.pending_writes {
            if let Some(id) = state.operation_at(write.index) {
                self.report(Evidence::Support(id, holders(write.index)), out);
            }
        }
        for read in &state.reads {
            let has_begun = read.round <= state.round;
            let acks = if has_begun { state.round_acks } else { NodeSet::from_iter([state.me]) };
            self.report(Evidence::Support(read.id, acks.intersection(voters)), out);
        }
    }

    pub(super) fn voters(&self, state: &State<S>) -> NodeSet {
        let members = state.members();
        (0..self.servers).map(NodeId).filter(|server| members.is_voter(*server)).collect()
    }

    /// Returns the voters whose replies a leader lacks for a waiting request.
    pub(super) fn awaited_followers(&self, state: &State<S>, id: OpId) -> Option<NodeSet> {
        let voters = self.voters(state);
        let index = match state.reads.iter().find(|read| read.id == id) {
            Some(_) if !self.is_round_confirmed(state) => {
                return Some(voters.minus(state.round_acks));
            }
            Some(read) => read.index,
            None => {
                let mut indices = state.pending_writes.iter().map(|write| write.index);
                indices.find(|index| state.operation_at(*index) == Some(id))?
            }
        };
        Some(voters.intersection(state.lacking(index)))
    }
}

impl<S: StateMachine> State<S> {
    /// Returns the client operation of the entry at `index`, if it has one.
    fn operation_at(&self, index: Index) -> Option<OpId> {
        Some(self.disk.log.entry(index)?.command?.id())
    }

    /// Returns true if the first attempt of a waiting write has not been sent to any follower.
    pub(super) fn is_in_open_batch(&self, id: OpId) -> bool {
        let first = self.pending_writes.iter().find(|it| self.operation_at(it.index) == Some(id));
        first.is_some_and(|write| write.index >= self.batch_start())
    }

    /// Returns the servers that have not confirmed the entry at `index` to this leader.
    pub(crate) fn lacking(&self, index: Index) -> NodeSet {
        let all = (0..).map(NodeId).zip(&self.progress);
        all.filter(|(_, progress)| progress.matched < index).map(|(server, _)| server).collect()
    }

    /// Drops the waiting requests of a leader that steps down. Reads had no effect and are refused.
    /// Writes get no response, because another leader may still commit them.
    pub(super) fn abandon_requests(&mut self, out: &mut RaftEffects<S>) {
        for read in std::mem::take(&mut self.reads) {
            out.explain(Reason::Failed(read.id, Obstacle::SteppedDown));
            reply(out, read.reply_to, read.id, Outcome::Refused);
        }
        for write in std::mem::take(&mut self.pending_writes) {
            if let Some(id) = self.operation_at(write.index) {
                out.explain(Reason::Failed(id, Obstacle::SteppedDown));
            }
        }
    }
}

/// Sends an outcome to the client, or to the home replica that forwarded its request.
pub(super) fn reply<S: StateMachine>(
    out: &mut RaftEffects<S>,
    reply_to: NodeId,
    id: OpId,
    outcome: Outcome,
) {
    if reply_to == id.client {
        out.respond(id, outcome, ());
    } else {
        out.send(reply_to, Message::Relay(id, outcome));
    }
}
