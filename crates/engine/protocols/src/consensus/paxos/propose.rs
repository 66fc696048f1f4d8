//! The Paxos proposer: phases 1a and 2a, and the rules for when a process may propose.

use super::{Attempt, Ballot, Message, Paxos, Proposers, Rule, State, Timer, Vote};
use crate::consensus::Note;
use machine::{Effects, NodeId, NodeSet, Time};
use std::ops::RangeInclusive;

impl Paxos {
    /// Starts a ballot if the process may propose. A follower instead asks the leader for the
    /// decision, which it may have missed.
    pub(super) fn on_retry_timeout(&self, state: &mut State, out: &mut Effects<Self>) {
        if self.may_propose(state) {
            return self.start_ballot(state, out);
        }
        state.tries += 1;
        if let Some(leader) = state.suspicions.leader(self.inputs.len()) {
            out.send(leader, Message::Query);
        }
        self.set_retry_timer(state, out);
    }

    /// Phase 1a: starts a ballot that is higher than every ballot seen so far.
    pub(super) fn start_ballot(&self, state: &mut State, out: &mut Effects<Self>) {
        if self.final_answer(state).is_some() || state.tries >= self.ballots_max {
            return;
        }
        state.tries += 1;
        let ballot = self.next_ballot(state);
        debug_assert!(ballot > state.disk.promised, "a new ballot exceeds the promised one");
        let responders = NodeSet::default();
        state.attempt = Some(Attempt { ballot, responders, highest_vote: None, value: None });
        out.note(Note::EnteredRound(ballot));
        self.set_retry_timer(state, out);
        self.broadcast(state.me, Message::Prepare(ballot), out);
        // The proposer is also an acceptor, and answers its own request directly.
        if let Some(Message::Promise(_, vote)) = self.on_prepare(state, ballot) {
            self.on_promise(state, state.me, (ballot, vote), out);
        }
    }

    /// Sets the retry timer to its usual time.
    pub(super) fn set_retry_timer(&self, state: &State, out: &mut Effects<Self>) {
        self.set_retry_timer_within(state, self.retry.clone(), out);
    }

    /// Sets the retry timer, unless the process has decided, has used all its tries or is not a
    /// proposer.
    pub(super) fn set_retry_timer_within(
        &self,
        state: &State,
        wait: RangeInclusive<Time>,
        out: &mut Effects<Self>,
    ) {
        let is_proposer = match self.proposers {
            Proposers::Any(set) => set.contains(state.me),
            Proposers::Leader(_) => true,
            Proposers::Commanded => false,
        };
        if is_proposer && state.disk.chosen.is_none() && state.tries < self.ballots_max {
            out.set_timer(Timer::Retry, wait);
        }
    }

    /// Reacts to a possible change of leader. A new leader starts a ballot immediately, and a
    /// former leader abandons its ballot.
    pub(super) fn on_suspicion_change(&self, state: &mut State, out: &mut Effects<Self>) {
        let Proposers::Leader(_) = self.proposers else { return };
        if !self.may_propose(state) {
            debug_assert!(state.suspicions.leader(self.inputs.len()) != Some(state.me));
            state.attempt = None;
        } else if state.attempt.is_none() {
            self.start_ballot(state, out);
        }
    }

    /// Counts a promise (phase 1b). With a quorum, starts phase 2a with the value of the highest
    /// reported vote, or with the process's own input if no promise reports a vote.
    pub(super) fn on_promise(
        &self,
        state: &mut State,
        from: NodeId,
        (ballot, vote): (Ballot, Option<Vote>),
        out: &mut Effects<Self>,
    ) {
        let Some(attempt) = &mut state.attempt else { return };
        let is_in_phase_2 = attempt.value.is_some();
        if attempt.ballot != ballot || is_in_phase_2 {
            return;
        }
        attempt.responders.insert(from);
        attempt.highest_vote = attempt.highest_vote.max(vote);
        debug_assert!(
            attempt.highest_vote.is_none_or(|(voted, _)| voted < ballot)
                || self.proposers == Proposers::Commanded,
            "promises report votes of earlier ballots, unless a reader has erased a disk"
        );
        let [phase_1_quorum, _] = self.quorums;
        if attempt.responders.len() < usize::from(phase_1_quorum) {
            return;
        }
        // If an earlier ballot chose a value, its voters overlap this quorum, and the highest
        // reported vote is for that value (the paper's invariant P2c).
        let adopted = attempt.highest_vote.filter(|_| self.disabled != Some(Rule::Adoption));
        let own = state.commanded.unwrap_or(self.inputs[state.me.index()]);
        let value = adopted.map_or(own, |(_, value)| value);
        attempt.value = Some(value);
        attempt.responders = NodeSet::default();
        out.note(Note::Adopted(value));
        self.broadcast(state.me, Message::Accept(ballot, value), out);
        if let Some(Message::Accepted(..)) = self.on_accept(state, ballot, value) {
            self.on_accepted(state, state.me, (ballot, value), out);
        }
    }

    /// Counts a vote (phase 2b). A value that a quorum has accepted is chosen.
    pub(super) fn on_accepted(
        &self,
        state: &mut State,
        from: NodeId,
        (ballot, value): Vote,
        out: &mut Effects<Self>,
    ) {
        let Some(attempt) = &mut state.attempt else { return };
        // A proposer that has lost its disk can use one ballot for two values.
        if (attempt.ballot, attempt.value) != (ballot, Some(value)) {
            return;
        }
        debug_assert!(from.index() < self.inputs.len(), "{from} is not an acceptor");
        attempt.responders.insert(from);
        let [_, phase_2_quorum] = self.quorums;
        if attempt.responders.len() >= usize::from(phase_2_quorum) {
            state.attempt = None;
            self.broadcast(state.me, Message::Chosen(value), out);
            Self::learn(state, value, out);
        }
    }

    /// Abandons the current ballot if an acceptor has promised a higher one. The next ballot will
    /// exceed that promise.
    pub(super) fn on_nack(&self, state: &mut State, ballot: Ballot) {
        state.highest_seen = state.highest_seen.max(ballot);
        if state.attempt.as_ref().is_some_and(|attempt| attempt.ballot < ballot) {
            state.attempt = None;
        }
    }

    fn may_propose(&self, state: &State) -> bool {
        match self.proposers {
            Proposers::Any(set) => set.contains(state.me),
            Proposers::Leader(_) => state.suspicions.leader(self.inputs.len()) == Some(state.me),
            Proposers::Commanded => false,
        }
    }

    /// Returns this process's lowest ballot above every ballot that it has seen.
    fn next_ballot(&self, state: &State) -> Ballot {
        let n = self.inputs.len() as u32;
        // The process owns the ballots `first`, `first + n`, `first + 2n` and so on.
        let first = Ballot::from(state.me.0) + 1;
        let highest = state.highest_seen.max(state.disk.promised);
        let own_ballots_passed = (highest + n).saturating_sub(first) / n;
        let ballot = own_ballots_passed * n + first;
        debug_assert!(ballot > state.highest_seen && self.owner(ballot) == state.me);
        ballot
    }
}
