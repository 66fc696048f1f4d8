//! Leader leases and bounded staleness, measured with timers instead of a clock.
//!
//! - A leader numbers its heartbeats in *rounds*. It holds a lease while a quorum has acknowledged
//!   a recent round.
//! - Under bounded staleness, a replica sends numbered *polls* for the leader's commit index. It is
//!   fresh enough once it has reached the index in the reply to a recent poll.
//!
//! Both count timer ticks from the time that a request was *sent*. The reply describes a state no
//! older than that time. A lease or a staleness bound therefore expires early rather than late,
//! whatever the message delay. It can be wrong only if a process is paused between the check and
//! the action.

use super::{Level, Levels, LevelsEffects, PeerMessage, State, Timer};
use crate::store::raft::{Index, Message};
use machine::{NodeId, Ratio, Time};

/// The minimum number of polls that a replica sends within the staleness bound.
const POLLS_MIN: u64 = 8;

/// A replica's knowledge of how stale its state is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Freshness {
    /// The number of the last poll that the replica sent.
    pub(super) last_poll: u32,
    /// The last poll whose reported commit index the replica has reached.
    reached_poll: u32,
    /// The poll of the recorded reply.
    reply_poll: u32,
    /// The commit index in that reply, which the replica may not have reached yet.
    reply_index: Index,
}

impl Freshness {
    pub(super) fn new(last_poll: u32) -> Self {
        Self { last_poll, reached_poll: 0, reply_poll: 0, reply_index: 0 }
    }

    /// Records the reply to a poll, unless the replica has yet to reach the index of an earlier
    /// reply. It will reach that index sooner.
    pub(super) fn record_reply(&mut self, poll: u32, index: Index) {
        debug_assert!(poll <= self.last_poll, "reply to a poll that was never sent");
        if self.reply_poll <= self.reached_poll {
            (self.reply_poll, self.reply_index) = (poll, index);
        }
    }

    /// Records that the replica has reached this log position.
    pub(super) fn advance(&mut self, position: Index) {
        if position >= self.reply_index {
            self.reached_poll = self.reached_poll.max(self.reply_poll);
        }
    }

    /// Returns true if the replica's state is at least as recent as the sending of this poll.
    pub(super) fn covers(&self, poll: u32) -> bool {
        self.reached_poll >= poll
    }
}

impl State {
    /// Returns the leader's current round, counted from 1. Raft counts from 0, but `acked_rounds`
    /// needs 0 for "none".
    pub(super) fn current_round(&self) -> u32 {
        self.raft.round() + 1
    }
}

impl Levels {
    /// Returns true if the level relies on leader leases.
    pub(super) fn uses_leases(&self) -> bool {
        matches!(self.level, Level::Lease | Level::Bounded { .. })
    }

    /// Returns true if the server is the leader and holds a lease. A quorum that includes the
    /// leader has then promised not to vote, recently enough that no other leader can have been
    /// elected (thesis 6.4.1). The result is meaningful only at levels that use leases.
    #[must_use]
    pub fn holds_lease(&self, state: &State) -> bool {
        // The lease covers the last `heartbeats_per_lease` rounds, including the current one.
        let oldest = (state.current_round() + 1).saturating_sub(self.heartbeats_per_lease());
        // A leader knows all earlier commits only once it has committed an entry of its own term.
        state.raft.is_leader()
            && state.raft.commit_index() >= state.raft.term_start()
            && self.is_round_acknowledged(state, oldest.max(1))
    }

    /// Returns true if a quorum, including the leader, has acknowledged this round or a later one.
    pub(super) fn is_round_acknowledged(&self, state: &State, round: u32) -> bool {
        let others = state.acked_rounds.iter().filter(|&&acked| acked >= round);
        others.count() + 1 >= self.raft.quorum()
    }

    /// Returns the lease duration in heartbeats. It is the shortest election timeout, reduced for
    /// the case that the holder's clock is slow and a voter's clock is fast.
    fn heartbeats_per_lease(&self) -> u32 {
        let (slow, fast) = self.clock_rate_bounds();
        let duration = *self.raft.election.start() * slow / fast;
        duration.as_us() as u32 / self.raft.heartbeat.as_us().max(1) as u32
    }

    /// Returns the rates of the slowest and the fastest clock, in parts per million.
    fn clock_rate_bounds(&self) -> (u64, u64) {
        let (nominal, drift) = (u64::from(Ratio::ONE.as_ppm()), u64::from(self.drift.as_ppm()));
        (nominal - drift, nominal + drift)
    }

    /// Records a follower's acknowledgement of a round. The follower withholds its vote from the
    /// time that it received the round.
    pub(super) fn record_ack(&self, state: &mut State, from: NodeId, msg: &Message) {
        let (term, round) = match *msg {
            Message::Appended { term, round, .. } => (term, round),
            // A log mismatch still recognizes the leader. A `prev` of 0 rejects its term instead.
            Message::Rejected { term, round, prev, .. } if prev > 0 => (term, round),
            _ => return,
        };
        if state.raft.is_leader() && term == state.raft.term() {
            state.acked_rounds.resize(self.raft.servers.into(), 0);
            let last = &mut state.acked_rounds[from.index()];
            // The message has Raft's round number, which counts from 0.
            *last = (round + 1).max(*last);
            debug_assert!(*last <= state.raft.round() + 1, "no round is answered before it begins");
        }
    }

    /// Returns the poll interval, and the staleness bound as a number of such intervals.
    fn poll_schedule(&self) -> Option<(Time, u32)> {
        let Level::Bounded { age, .. } = self.level else { return None };
        let interval = (age / POLLS_MIN).min(self.raft.heartbeat).max(Time::us(1));
        // The bound shrinks, so that it also holds on the slowest clock.
        let (slow, _) = self.clock_rate_bounds();
        let age = age * slow / u64::from(Ratio::ONE.as_ppm());
        Some((interval, (age.as_us() / interval.as_us()) as u32))
    }

    /// Returns the poll counter of a starting server. It skips ahead so that polls from before the
    /// restart count as too old.
    pub(super) fn initial_poll(&self, poll_before_restart: u32) -> u32 {
        poll_before_restart + self.poll_schedule().map_or(0, |(_, intervals)| intervals)
    }

    pub(super) fn schedule_poll(&self, out: &mut LevelsEffects) {
        if let Some((interval, _)) = self.poll_schedule() {
            out.set_timer(Timer::CommitPoll, interval..=interval);
        }
    }

    /// Returns the longest round trip to the leader at which reads never wait.
    pub(super) fn max_round_trip_without_wait(&self) -> Time {
        self.poll_schedule().map_or(Time::ZERO, |(interval, intervals)| {
            interval * u64::from(intervals.saturating_sub(1))
        })
    }

    /// Polls the leader for its commit index.
    pub(super) fn poll_leader(&self, state: &mut State, out: &mut LevelsEffects) {
        self.schedule_poll(out);
        state.freshness.last_poll += 1;
        if let Some(leader) = state.raft.leader().filter(|&leader| leader != state.raft.me()) {
            out.send(leader, PeerMessage::CommitPoll(state.freshness.last_poll));
        }
    }

    /// Returns the oldest poll whose reply is fresh enough for a read that arrives now.
    pub(super) fn oldest_fresh_poll(&self, state: &State) -> u32 {
        let intervals = self.poll_schedule().map_or(0, |(_, intervals)| intervals);
        (state.freshness.last_poll + 1).saturating_sub(intervals)
    }

    /// Replies to a poll if this server holds a lease, and therefore knows every commit. It also
    /// sends the commit index through Raft, so that the follower can reach it.
    pub(super) fn on_poll(
        &self,
        state: &mut State,
        to: NodeId,
        poll: u32,
        out: &mut LevelsEffects,
    ) {
        if self.holds_lease(state) {
            let index = state.raft.commit_index();
            self.send_commit_index(state, to, out);
            out.send(to, PeerMessage::CommitPollReply(poll, index));
        }
    }
}
