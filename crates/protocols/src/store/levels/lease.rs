//! Leader leases and bounded staleness, measured with timers instead of a clock.
//!
//! Both count timer ticks from the time that a request was *sent*. The reply describes a state no
//! older than that time. A lease or a staleness bound therefore expires early rather than late,
//! whatever the message delay. It can be wrong only if a process is paused between the check and
//! the action.

use super::{Level, Levels, LevelsEffects, PeerMessage, State, Timer};
use crate::store::raft::{Index, Message};
use machine::{NodeId, Ratio, Time};

/// The minimum number of polls that a replica sends within the staleness bound.
const QUESTIONS: u64 = 8;

/// A replica's knowledge of how stale its state is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Freshness {
    /// The number of the last poll that the replica sent.
    pub(super) asked: u32,
    /// The last poll whose reported commit index the replica has reached.
    reached: u32,
    /// A poll and its reported commit index, which the replica may not have reached yet.
    answer: (u32, Index),
}

impl Freshness {
    pub(super) fn new(asked: u32) -> Self {
        Self { asked, reached: 0, answer: (0, 0) }
    }

    /// Takes an answer in, unless it waits to reach an earlier one's index: that comes sooner.
    pub(super) fn hear(&mut self, question: u32, index: Index) {
        debug_assert!(question <= self.asked, "nobody answers what was not asked");
        if self.answer.0 <= self.reached {
            self.answer = (question, index);
        }
    }

    /// The server is so far now.
    pub(super) fn reach(&mut self, position: Index) {
        if position >= self.answer.1 {
            self.reached = self.reached.max(self.answer.0);
        }
    }

    /// Whether its state is no older than when it asked this question.
    pub(super) fn covers(&self, question: u32) -> bool {
        self.reached >= question
    }
}

impl Levels {
    /// Whether leaders hold leases.
    pub(super) fn leases(&self) -> bool {
        matches!(self.level, Level::Lease | Level::Bounded { .. })
    }

    /// Returns true if the server is the leader and holds a lease. A quorum that includes the
    /// leader has then promised not to vote, recently enough that no other leader can have been
    /// elected (thesis 6.4.1). The result is meaningful only at levels that use leases.
    #[must_use]
    pub fn holds_lease(&self, state: &State) -> bool {
        let oldest = (state.raft.round() + 2).saturating_sub(self.lease_beats());
        state.raft.is_leader()
            && state.raft.commit_index() >= state.raft.term_start()
            && self.is_answered(state, oldest.max(1))
    }

    /// Returns true if one server holds a lease while another leads a later term. This cannot
    /// happen if clock drift stays within its bound and no process is paused.
    #[must_use]
    pub fn is_lease_broken(&self, servers: &[&State]) -> bool {
        let leads_later =
            |term| servers.iter().any(|it| it.raft.is_leader() && it.raft.term() > term);
        servers.iter().any(|holder| self.holds_lease(holder) && leads_later(holder.raft.term()))
    }

    /// Whether a quorum, the leader included, has answered this round or a later one.
    pub(super) fn is_answered(&self, state: &State, round: u32) -> bool {
        let others = state.answered.iter().filter(|&&answered| answered >= round);
        others.count() + 1 >= self.raft.quorum()
    }

    /// How many heartbeats a lease lasts: the shortest election timeout, by a holder's clock that may be as
    /// slow as a voter's is fast.
    fn lease_beats(&self) -> u32 {
        let (slow, fast) = self.rates();
        (*self.raft.election.start() * slow / fast).as_us() as u32
            / self.raft.heartbeat.as_us().max(1) as u32
    }

    /// The rates of the slowest and of the fastest clock, in parts per million.
    fn rates(&self) -> (u64, u64) {
        let (right, drift) = (u64::from(Ratio::ONE.as_ppm()), u64::from(self.drift.as_ppm()));
        (right - drift, right + drift)
    }

    /// Counts a follower's answer in a leader's favour: it holds its vote back from when it heard the round.
    pub(super) fn count_answer(&self, state: &mut State, from: NodeId, msg: &Message) {
        let (term, round) = match *msg {
            Message::Appended { term, round, .. } => (term, round),
            Message::Rejected { term, round, prev, .. } if prev > 0 => (term, round),
            _ => return,
        };
        if state.raft.is_leader() && term == state.raft.term() {
            state.answered.resize(self.raft.servers.into(), 0);
            let last = &mut state.answered[from.index()];
            *last = (round + 1).max(*last);
            debug_assert!(*last <= state.raft.round() + 1, "no round is answered before it begins");
        }
    }

    /// The time between two questions, and how many of it a read may be old.
    fn question_beats(&self) -> Option<(Time, u32)> {
        let Level::Bounded { age, .. } = self.level else { return None };
        let beat = (age / QUESTIONS).min(self.raft.heartbeat).max(Time::us(1));
        let (slow, _) = self.rates();
        let age = age * slow / u64::from(Ratio::ONE.as_ppm());
        Some((beat, (age.as_us() / beat.as_us()) as u32))
    }

    /// What was asked before a server started is too old by now.
    pub(super) fn first_question(&self, asked_before: u32) -> u32 {
        asked_before + self.question_beats().map_or(0, |(_, beats)| beats)
    }

    pub(super) fn ask_later(&self, out: &mut LevelsEffects) {
        if let Some((beat, _)) = self.question_beats() {
            out.set_timer(Timer::HowFar, beat..=beat);
        }
    }

    /// The longest round trip to the leader with which no read waits.
    pub(super) fn age_at_once(&self) -> Time {
        self.question_beats()
            .map_or(Time::ZERO, |(beat, beats)| beat * u64::from(beats.saturating_sub(1)))
    }

    /// Asks the leader how far the log is.
    pub(super) fn ask(&self, state: &mut State, out: &mut LevelsEffects) {
        self.ask_later(out);
        state.freshness.asked += 1;
        if let Some(leader) = state.raft.leader().filter(|&leader| leader != state.raft.me()) {
            out.send(leader, PeerMessage::HowFar(state.freshness.asked));
        }
    }

    /// The oldest question whose answer is young enough for a read that comes now.
    pub(super) fn oldest_question(&self, state: &State) -> u32 {
        let beats = self.question_beats().map_or(0, |(_, beats)| beats);
        (state.freshness.asked + 1).saturating_sub(beats)
    }

    /// A leader with a lease knows all that is committed; it tells the commit index to Raft's follower too.
    pub(super) fn tell(
        &self,
        state: &mut State,
        to: NodeId,
        question: u32,
        out: &mut LevelsEffects,
    ) {
        if self.holds_lease(state) {
            let index = state.raft.commit_index();
            self.remind(state, to, out);
            out.send(to, PeerMessage::SoFar(question, index));
        }
    }
}
