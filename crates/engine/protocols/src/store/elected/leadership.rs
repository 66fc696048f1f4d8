//! The evidence on which a leader relies: recent replies, and a lease.
//!
//! A follower that accepts an append grants a lease, which ends a fixed time after the leader sent
//! that append. It supports no candidate until its own clock shows that time. The leader compares
//! the same time with its clock for every read, so a pause cannot extend the lease.

use super::{Elected, QuorumCheck, ReadData, State, Step, Timer};
use crate::store::client::ServerEvent;
use crate::store::raft::{self, Index};
use machine::{NodeId, NodeSet, Time};

/// The time after which an idle leader appends an empty entry under causal sessions. A read that
/// waits for the timestamp of a lost write would otherwise wait forever.
const IDLE_ENTRY_INTERVAL: Time = Time::s(10);

/// A leader's knowledge of another server. Times are on the leader's clock.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Peer {
    /// The arrival time of its latest vote or reply.
    pub heard: Time,
    /// The send time of the latest append that it has answered.
    pub confirmed: Time,
    /// The index up to which it has applied the log.
    pub applied: Index,
}

impl State {
    /// Returns the other servers that meet a condition.
    pub(super) fn peers_where(&self, condition: &dyn Fn(&Peer) -> bool) -> NodeSet {
        let mut peers = NodeSet::default();
        for (id, peer) in self.peers.iter().enumerate() {
            if condition(peer) {
                peers.insert(NodeId(id as u8));
            }
        }
        peers.without(self.raft.me())
    }

    /// Returns the other servers that have not replied for `period`.
    pub(super) fn silent_for(&self, period: Time) -> NodeSet {
        self.peers_where(&|peer| peer.heard + period <= self.now)
    }
}

impl Elected {
    /// Returns the number of servers that a quorum can do without.
    pub(super) fn spare(&self) -> usize {
        usize::from(self.raft.servers) - self.raft.quorum()
    }

    /// Returns true if the server is an open leader whose lease has ended on no clock of a quorum.
    pub(super) fn holds_lease(&self, state: &State) -> bool {
        let Some(lease) = self.lease else { return false };
        let has_ended = |peer: &Peer| {
            peer.confirmed == Time::ZERO || peer.confirmed + lease <= state.now + self.max_offset
        };
        state.is_open() && state.peers_where(&has_ended).len() <= self.spare()
    }
}

impl Step<'_> {
    /// Returns true if the server must ignore requests for votes and pre-votes.
    pub(super) fn ignores_candidates(&self) -> bool {
        let is_loyal = self.server.refuses_votes && self.state.raft.is_led();
        is_loyal || self.state.now < self.state.promised
    }

    pub(super) fn on_raft_timer(&mut self, timer: raft::Timer) {
        let State { now, promised, .. } = *self.state;
        if timer == raft::Timer::Election && now < promised {
            let (election, rest) = (&self.server.raft.election, promised - now);
            let jitter = *election.end() - *election.start();
            return self.out.set_timer(Timer::Raft(timer), rest..=rest + jitter);
        }
        self.step_raft(ServerEvent::Timeout(timer), now);
        let latest = self.state.timestamp(self.state.raft.last_index());
        if self.server.is_causal && self.state.is_open() && latest + IDLE_ENTRY_INTERVAL <= now {
            self.append(None);
        }
    }

    pub(super) fn on_elected(&mut self) {
        self.state.unsynced = None;
        if let QuorumCheck::Every(interval) = self.server.quorum_check {
            self.set_timer(Timer::QuorumCheck, interval);
        }
    }

    /// Schedules a check for the time at which the next follower has been silent for too long.
    ///
    /// After a pause, the overdue check thereby runs after the requests that have queued up. In a
    /// real server, those race with each other.
    pub(super) fn watch_silence(&mut self) {
        let QuorumCheck::AfterSilence(limit) = self.server.quorum_check else { return };
        let state = &*self.state;
        if !state.raft.is_leader() {
            return;
        }
        let has_quorum = state.silent_for(limit).len() <= self.server.spare();
        let mut wait = if has_quorum { limit } else { Time::ZERO };
        for peer in &state.peers {
            if peer.heard + limit > state.now {
                wait = wait.min(peer.heard + limit - state.now);
            }
        }
        self.set_timer(Timer::QuorumCheck, wait);
    }

    pub(super) fn check_quorum(&mut self) {
        let period = match self.server.quorum_check {
            QuorumCheck::Every(it) | QuorumCheck::AfterSilence(it)
                if self.state.raft.is_leader() =>
            {
                it
            }
            _ => return,
        };
        let silent = self.state.silent_for(period);
        if silent.len() <= self.server.spare() {
            return self.set_timer(Timer::QuorumCheck, period);
        }
        let active = NodeSet::first(self.state.peers.len()).minus(silent);
        self.with_raft(self.state.now, &mut |raft, state, out| raft.step_down(state, active, out));
    }

    /// Advances a leaseholder's closed timestamp, but not as far as an uncommitted entry.
    pub(super) fn close_timestamp(&mut self) {
        if let ReadData::Past { closed_after, .. } = self.server.read_data
            && self.server.holds_lease(self.state)
        {
            let state = &mut *self.state;
            let committed = state.raft.commit_index() - state.raft.log().base();
            let uncommitted = state.timestamps.get(committed as usize + 1);
            let limit = *uncommitted.unwrap_or(&state.now) - Time::us(1);
            state.closed = state.closed.max(state.now.saturating_sub(closed_after).min(limit));
        }
    }
}
