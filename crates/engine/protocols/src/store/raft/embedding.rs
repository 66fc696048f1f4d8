//! The interface for stores that embed Raft and need to inspect or control a server.

use super::{Index, Message, Raft, RaftEffects, Role, State, StateMachine, Timer};
use crate::store::client::admission::{Admission, admit};
use crate::store::client::{Key, OpId, Value};
use machine::{NodeId, Time};

impl<S: StateMachine> Raft<S> {
    /// Creates a configuration with pre-vote for servers whose round trips are at most
    /// `round_trip`. Replies arrive well within the minimum election timeout, so that a leader can
    /// hold a lease.
    #[must_use]
    pub fn wide_area(servers: u8, round_trip: Time) -> Self {
        let heartbeat = Time::ms(50).max(round_trip / 2);
        let election = heartbeat * 6..=heartbeat * 12;
        Self { election, heartbeat, pre_vote: true, ..Self::new(servers) }
    }

    /// Makes a new server start an election immediately. Call this after
    /// [`crate::store::client::Server::boot`] on one server to make it the initial leader. Later
    /// elections are unaffected.
    pub fn campaign_immediately(&self, state: &State<S>, out: &mut RaftEffects<S>) {
        if state.disk.term == 0 {
            out.set_timer(Timer::Election, Time::ZERO..=Time::ZERO);
        }
    }

    /// Starts the lease timer of a restarted server, which may have heard from a leader just before
    /// it crashed. Call this after [`crate::store::client::Server::boot`].
    pub(crate) fn remember_leader(&self, state: &mut State<S>, out: &mut RaftEffects<S>) {
        if state.disk.term > 0 {
            self.start_lease_timer(state, out);
        }
    }

    /// Applies the log of a restarted server up to a commit index that its store has kept.
    pub(crate) fn restore_commit(
        &self,
        state: &mut State<S>,
        commit: Index,
        out: &mut RaftEffects<S>,
    ) {
        self.commit_to(state, commit, out);
    }

    /// Starts a heartbeat round immediately, in which the followers confirm the leadership.
    pub(crate) fn confirm(&self, state: &mut State<S>, out: &mut RaftEffects<S>) {
        state.next_round();
        self.send_heartbeats(state, out);
    }

    /// Appends a command to the leader's log. [`State::store`] reflects it once it is committed.
    pub fn replicate(&self, state: &mut State<S>, command: S::Command, out: &mut RaftEffects<S>) {
        self.propose(state, Some(command), out);
    }

    /// Appends a no-op to the leader's log and returns its index.
    pub(crate) fn append_no_op(&self, state: &mut State<S>, out: &mut RaftEffects<S>) -> Index {
        self.propose(state, None, out);
        state.last_index()
    }
}

impl<S: StateMachine> State<S> {
    /// Returns this server's id.
    pub(crate) fn me(&self) -> NodeId {
        self.me
    }

    /// Returns true if this server may have admitted the write `id`, so that it cannot be refused.
    pub(crate) fn may_have_admitted(&self, id: OpId) -> bool {
        admit(&mut self.disk.admissions.clone(), id, false) != Admission::Refuse
    }

    /// Returns true if a message can have no effect and cause no reply, now or later. This holds
    /// for a denied vote without a newer term, a vote in a finished election, and a reply to a
    /// leader that has stepped down.
    #[must_use]
    pub(crate) fn ignores(&self, msg: &Message<S>) -> bool {
        let (term, awaiting_role) = match *msg {
            Message::Vote { term, granted: false } => return term <= self.disk.term,
            Message::Vote { term, granted: true } => (term, Role::Candidate),
            Message::Appended { term, .. } | Message::Rejected { term, .. } => (term, Role::Leader),
            _ => return false,
        };
        term < self.disk.term || (term == self.disk.term && self.role != awaiting_role)
    }

    /// Compacts the log up to a committed `index`, or up to the snapshot if that is later. Unlike
    /// Raft's own compaction, this keeps the state at every remaining index recoverable.
    pub(crate) fn compact_to(&mut self, index: Index) {
        let (log, snapshot) = (&mut self.disk.log, &mut self.disk.snapshot);
        while snapshot.index < index.min(self.commit)
            && let Some(entry) = log.entry(snapshot.index + 1)
        {
            (snapshot.index, snapshot.term) = (snapshot.index + 1, entry.term);
            snapshot.digest = log.digest_at(snapshot.index).unwrap_or_default();
            snapshot.members = log.members_at(snapshot.index);
            if let Some(command) = entry.command {
                snapshot.store.apply(&command);
            }
        }
        log.compact(snapshot.index);
    }

    /// Returns the value of a register in the snapshot.
    pub(crate) fn compacted_value(&self, key: Key) -> Value {
        self.disk.snapshot.store.get(key)
    }

    /// Drops the uncommitted entries from `first` on, which a crashing leader has created but not
    /// synced. This is safe, because no commit has counted the leader's copies (thesis 10.2.1).
    pub(crate) fn lose_unsynced(&mut self, first: Index) {
        let first = first.max(self.commit + 1);
        if self.is_leader() && first <= self.last_index() {
            self.disk.log.truncate(first);
        }
    }

    /// Returns the leader of the current term, if this server knows it.
    #[must_use]
    pub fn leader(&self) -> Option<NodeId> {
        self.leader
    }

    /// Returns true if this server believes that it is the leader.
    #[must_use]
    pub fn is_leader(&self) -> bool {
        self.role == Role::Leader
    }

    /// Returns true if this server leads, or if its [`Timer::Lease`] is running.
    pub(crate) fn is_led(&self) -> bool {
        self.is_leader() || self.lease
    }

    /// Returns the index of the first entry of the leader's term. The leader knows which earlier
    /// entries are committed only after it has committed this entry.
    pub(crate) fn term_start(&self) -> Index {
        self.term_start
    }

    /// Returns the number of the leader's current heartbeat round in this term.
    pub(crate) fn round(&self) -> u32 {
        self.round
    }

    /// Increments the round number that subsequent messages carry. A store that calls this method
    /// counts the replies itself. It must not pass reads to Raft, whose reads start their own
    /// rounds.
    pub(crate) fn next_round(&mut self) {
        debug_assert!(self.is_leader() && self.reads.is_empty());
        self.round += 1;
    }

    /// Returns the value of a register as of log index `position`, committed or not. Returns `None`
    /// if `position` precedes the snapshot.
    pub(crate) fn value_at(&self, key: Key, position: Index) -> Option<Value> {
        debug_assert!(position <= self.last_index(), "the index is beyond the end of the log");
        let snapshot = &self.disk.snapshot;
        // Replays the log from the nearest materialized state at or before the position.
        let (applied, store) = match position {
            position if position == self.commit => return Some(self.store.get(key)),
            position if position > self.commit => (self.commit, &self.store),
            position if position >= snapshot.index => (snapshot.index, &snapshot.store),
            _ => return None,
        };
        let mut store = store.clone();
        for index in applied + 1..=position {
            if let Some(command) = self.log().entry(index).and_then(|entry| entry.command) {
                store.apply(&command);
            }
        }
        Some(store.get(key))
    }
}
