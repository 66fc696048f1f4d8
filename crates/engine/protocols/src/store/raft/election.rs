//! Raft's leader election (3.4, 9.6) and stepping down (6.2). The numbers are sections of Ongaro's
//! thesis.

use super::{
    Ballot, Mechanism, Message, Note, Raft, RaftEffects, Role, State, StateMachine, Term, Timer,
};
use crate::store::evidence::Evidence;
use crate::store::reason::Reason;
use machine::{NodeId, NodeSet};

impl<S: StateMachine> State<S> {
    /// Returns the term for which the server asks for votes. A pre-vote asks about the next term
    /// without entering it.
    #[must_use]
    pub fn ballot_term(&self) -> Term {
        if self.role == Role::PreCandidate { self.disk.term + 1 } else { self.disk.term }
    }
}

impl<S: StateMachine> Raft<S> {
    /// Starts a pre-vote or an election, because no leader was heard from for an election timeout
    /// or because the previous election had no winner.
    pub(super) fn handle_election_timeout(&self, state: &mut State<S>, out: &mut RaftEffects<S>) {
        if self.pre_vote {
            self.start_election(state, Role::PreCandidate, out);
        } else {
            self.campaign(state, out);
        }
    }

    /// Becomes a candidate: increments the term, votes for itself and starts an election.
    pub(super) fn campaign(&self, state: &mut State<S>, out: &mut RaftEffects<S>) {
        debug_assert!(state.role != Role::Leader, "a leader must not start an election");
        state.disk.term += 1;
        state.disk.voted_for = Some(state.me);
        out.explain(Reason::NeedsVotes(self.election_quorum_in(state.members()) as u8));
        self.start_election(state, Role::Candidate, out);
    }

    /// Starts an election or a pre-vote, depending on `role`. The server requests votes from all
    /// other voters and counts its own vote.
    fn start_election(&self, state: &mut State<S>, role: Role, out: &mut RaftEffects<S>) {
        debug_assert!(matches!(role, Role::PreCandidate | Role::Candidate));
        state.role = role;
        state.leader = None;
        state.lease = false;
        state.responders = NodeSet::default();
        state.bump_version();
        let log = &state.disk.log;
        let (last_index, last_term) = (log.last_index(), log.last_term());
        let is_pre_vote = role == Role::PreCandidate;
        let term = state.ballot_term();
        let ballot = Ballot { term, last_index, last_term };
        out.note(if is_pre_vote {
            Note::StartedPreVote { term }
        } else {
            Note::StartedElection { term }
        });
        self.set_election_timer(out);
        let (me, members) = (state.me, state.members());
        for to in (0..self.servers).map(NodeId).filter(|&to| to != me && members.is_voter(to)) {
            out.send(
                to,
                if is_pre_vote {
                    Message::RequestPreVote(ballot)
                } else {
                    Message::RequestVote(ballot)
                },
            );
        }
        self.record_vote(state, state.me, out);
    }

    /// Records a vote granted by `from`. With a quorum of votes, a pre-candidate becomes a
    /// candidate, and a candidate becomes the leader.
    pub(super) fn record_vote(&self, state: &mut State<S>, from: NodeId, out: &mut RaftEffects<S>) {
        debug_assert!(matches!(state.role, Role::PreCandidate | Role::Candidate));
        debug_assert!(
            self.is_disabled(Mechanism::Majority)
                || (2 * self.election_quorum() > usize::from(self.servers)
                    && self.election_quorum() + self.quorum() > usize::from(self.servers)),
            "an election quorum must intersect every election quorum and every commit quorum"
        );
        state.responders.insert(from);
        if state.role == Role::Candidate {
            self.report(Evidence::Votes(state.disk.term, state.responders), out);
        }
        let members = state.members();
        if members.votes_in(state.responders) < self.election_quorum_in(members) {
            return;
        }
        if state.role == Role::PreCandidate {
            self.campaign(state, out);
        } else {
            self.become_leader(state, out);
        }
    }

    /// Handles RequestVote. A server grants one vote per term, and only to a candidate whose log is
    /// at least as up to date as its own (3.6.1).
    pub(super) fn handle_request_vote(
        &self,
        state: &mut State<S>,
        from: NodeId,
        ballot: Ballot,
        out: &mut RaftEffects<S>,
    ) {
        // A newer term was adopted on receipt, so a ballot of any other term is stale.
        let can_vote = state.disk.voted_for.is_none_or(|candidate| candidate == from);
        let is_eligible = ballot.term == state.disk.term && can_vote;
        let granted = is_eligible && self.accepts_log(state, ballot);
        if granted {
            debug_assert!(
                !matches!(state.role, Role::Leader | Role::Candidate),
                "a leader or candidate has voted for itself"
            );
            if state.disk.voted_for.is_none() {
                out.note(Note::Voted { term: ballot.term, candidate: from });
                self.report(Evidence::Voted(ballot.term, from, !is_up_to_date(state, ballot)), out);
                state.disk.voted_for = Some(from);
                state.bump_version();
            }
            self.set_election_timer(out);
        } else if is_eligible {
            out.explain(Reason::LogBehind(from));
        }
        out.send(from, Message::Vote { term: state.disk.term, granted });
    }

    /// Handles a pre-vote request. The pre-vote is denied while there is a live leader, so that a
    /// server that rejoins after a partition does not depose that leader (9.6).
    pub(super) fn handle_request_pre_vote(
        &self,
        state: &State<S>,
        from: NodeId,
        ballot: Ballot,
        out: &mut RaftEffects<S>,
    ) {
        let has_leader = state.is_led();
        let granted =
            ballot.term > state.disk.term && !has_leader && self.accepts_log(state, ballot);
        // A grant names the proposed term. A denial lets a sender that is behind update its term.
        let term = if granted { ballot.term } else { state.disk.term };
        out.send(from, Message::PreVote { term, granted });
    }

    /// Returns true if the candidate's log allows this server to vote for it.
    fn accepts_log(&self, state: &State<S>, ballot: Ballot) -> bool {
        self.is_disabled(Mechanism::UpToDate) || is_up_to_date(state, ballot)
    }

    /// Becomes a follower in `term`, which is the current term or a newer one.
    pub(super) fn become_follower(
        &self,
        state: &mut State<S>,
        term: Term,
        out: &mut RaftEffects<S>,
    ) {
        debug_assert!(term >= state.disk.term, "the term must not decrease");
        if term > state.disk.term {
            state.disk.term = term;
            state.disk.voted_for = None;
        }
        if state.role == Role::Leader {
            self.clear_leader_state(state, out);
        }
        if state.role != Role::Follower {
            self.report(Evidence::Resigned, out);
        }
        state.role = Role::Follower;
        state.leader = None;
        state.responders = NodeSet::default();
        state.bump_version();
        out.note(Note::BecameFollower { term });
    }

    /// Steps down unless a quorum has replied to this leader since the last check, so that its
    /// clients are not kept waiting (6.2).
    pub(super) fn check_quorum(&self, state: &mut State<S>, out: &mut RaftEffects<S>) {
        debug_assert!(
            state.responders.len() < usize::from(self.servers),
            "a leader does not reply to itself"
        );
        self.set_election_timer(out);
        let mut active = std::mem::take(&mut state.responders);
        active.insert(state.me);
        if self.check_quorum && !self.is_quorum(state, active) {
            self.step_down(state, active, out);
        }
    }

    /// Makes a leader step down, because the `active` servers are no quorum.
    pub(crate) fn step_down(
        &self,
        state: &mut State<S>,
        active: NodeSet,
        out: &mut RaftEffects<S>,
    ) {
        out.explain(Reason::NoQuorum(active));
        out.note(Note::SteppedDown { term: state.disk.term });
        self.become_follower(state, state.disk.term, out);
    }

    /// Clears the state of a leader that steps down.
    fn clear_leader_state(&self, state: &mut State<S>, out: &mut RaftEffects<S>) {
        debug_assert_eq!(state.role, Role::Leader);
        state.abandon_requests(out);
        state.open_batch = 0;
        state.progress.clear();
        out.cancel_timer(Timer::Heartbeat);
        self.set_election_timer(out);
    }
}

/// Returns true if the candidate's log is at least as up to date as this server's: it has a later
/// last term, or the same last term and at least the same length (thesis 3.6.1).
fn is_up_to_date<S: StateMachine>(state: &State<S>, ballot: Ballot) -> bool {
    let log = &state.disk.log;
    (ballot.last_term, ballot.last_index) >= (log.last_term(), log.last_index())
}
