//! The EPaxos commit protocol (figure 3 of Ryabinin, Gotsman and Sutra, OPODIS 2025).
//!
//! The coordinator sends `PreAccept` with the conflicting commands that it knows: the *initial*
//! dependencies. Each server adds the conflicts that it knows. If a fast quorum adds none, the
//! command commits at once (the fast path). Otherwise a majority must first accept the union of the
//! replies (the slow path). The coordinator counts itself by calling its own handlers.

use super::log::{Instance, Session};
use super::{
    AttemptPhase, Ballot, Command, CommandId, CommitAttempt, Deps, INITIAL_BALLOT, Note,
    PeerMessage, Phase, Proposal, StepContext,
};
use crate::store::client::{Op, OpId};
use machine::{NodeId, NodeSet};

impl StepContext<'_> {
    /// Handles a client request, which may be a retry.
    pub(super) fn on_request(&mut self, op: OpId, operation: Op) {
        let sessions = &self.state.disk.sessions;
        let found = sessions.binary_search_by_key(&op.client, |session| session.op.client);
        if let Ok(index) = found {
            let session = sessions[index];
            if session.op.number > op.number {
                return;
            }
            if session.op == op {
                match session.outcome {
                    Some(outcome) => self.out.respond(op, outcome, ()),
                    None => self.retry_or_recover(session.id),
                }
                return;
            }
        }
        let (key, write) = match operation {
            Op::Read(key) => (key, None),
            Op::Write(key, value) => (key, Some(value)),
        };
        let id = self.state.disk.next_id(key, self.me);
        let session = Session { op, id, outcome: None };
        match found {
            Ok(index) => self.state.disk.sessions[index] = session,
            Err(index) => self.state.disk.sessions.insert(index, session),
        }
        debug_assert!(self.state.disk.sessions.is_sorted_by(|a, b| a.op.client < b.op.client));
        self.propose(id, Command { op, write });
        self.update_recovery_timer(key, false);
    }

    /// Proposes a command under an unused id.
    pub(super) fn propose(&mut self, id: CommandId, command: Command) {
        let deps = self.state.disk.conflicts(id, &command);
        let instance = self.state.disk.instance_mut(id);
        debug_assert_eq!(instance.phase, Phase::Initial, "{id} must be unused");
        instance.phase = Phase::PreAccepted;
        instance.initial = Some((command, deps));
        instance.proposal = Some(Proposal { command: Some(command), deps });
        self.start_attempt(id, INITIAL_BALLOT, AttemptPhase::PreAccept(NodeSet::default(), deps));
        self.multicast(self.others(), &PeerMessage::PreAccept(id, command, deps));
        self.on_pre_accept_ok(self.me, id, deps);
    }

    /// Replies to a coordinator with the conflicts that this server knows. A repeated `PreAccept`
    /// gets the same reply.
    pub(super) fn on_pre_accept(
        &mut self,
        from: NodeId,
        id: CommandId,
        command: Command,
        deps: Deps,
    ) {
        let mut merged = self.state.disk.conflicts(id, &command);
        merged.join(&deps);
        let instance = self.state.disk.instance_mut(id);
        // This server has promised a recovery to ignore the coordinator's ballot.
        if instance.ballot > INITIAL_BALLOT {
            return;
        }
        if instance.phase == Phase::Initial {
            instance.phase = Phase::PreAccepted;
            instance.initial = Some((command, deps));
            instance.proposal = Some(Proposal { command: Some(command), deps: merged });
        }
        if let (Phase::PreAccepted, Some(proposal)) = (instance.phase, instance.proposal) {
            self.out.send(from, PeerMessage::PreAcceptOk(id, proposal.deps));
        }
    }

    /// Collects a server's conflicts. If a fast quorum reports the initial dependencies, the
    /// command commits. If the replies differ, it takes the slow path.
    pub(super) fn on_pre_accept_ok(&mut self, from: NodeId, id: CommandId, deps: Deps) {
        let Some(index) = self.attempt_index(id, INITIAL_BALLOT) else { return };
        let AttemptPhase::PreAccept(answered, merged) = &mut self.state.attempts[index].phase
        else {
            return;
        };
        answered.insert(from);
        merged.join(&deps);
        if answered.len() >= self.server.fast_quorum() {
            self.finish_pre_accept(id);
        }
    }

    /// Ends the pre-accept phase with the replies received so far. Every reply includes the initial
    /// dependencies, so the union equals them only if no reply added any.
    fn finish_pre_accept(&mut self, id: CommandId) {
        let Some(index) = self.attempt_index(id, INITIAL_BALLOT) else { return };
        let AttemptPhase::PreAccept(answered, deps) = self.state.attempts[index].phase else {
            return;
        };
        let Some((command, initial)) = self.state.disk.instance(id).initial else { return };
        debug_assert!(answered.len() >= self.server.majority());
        let proposal = Proposal { command: Some(command), deps };
        let fast = deps == initial && answered.len() >= self.server.fast_quorum();
        if !fast {
            return self.start_accept(id, INITIAL_BALLOT, proposal);
        }
        self.out.note(Note::Committed { id, fast });
        self.multicast(self.others(), &PeerMessage::Commit(id, proposal));
        self.commit(id, proposal);
    }

    /// Asks a majority to vote for a proposal. This is the slow path, and the last phase of every
    /// recovery.
    pub(super) fn start_accept(&mut self, id: CommandId, ballot: Ballot, proposal: Proposal) {
        self.start_attempt(id, ballot, AttemptPhase::Accept(NodeSet::default()));
        self.multicast(self.others(), &PeerMessage::Accept(id, ballot, proposal));
        self.on_accept(self.me, id, ballot, proposal);
    }

    /// Votes for a proposal unless a higher ballot was promised. If the command is already
    /// committed, replies with `Commit` instead.
    pub(super) fn on_accept(
        &mut self,
        from: NodeId,
        id: CommandId,
        ballot: Ballot,
        proposal: Proposal,
    ) {
        let instance = self.state.disk.instance_mut(id);
        if let Some(committed) = instance.committed() {
            return self.out.send(from, PeerMessage::Commit(id, committed));
        }
        if instance.ballot > ballot {
            return;
        }
        debug_assert!(instance.accepted_ballot <= ballot, "ballots must not decrease");
        (instance.ballot, instance.accepted_ballot) = (ballot, ballot);
        instance.phase = Phase::Accepted;
        instance.proposal = Some(proposal);
        if from == self.me {
            self.on_accept_ok(from, id, ballot);
        } else {
            self.out.send(from, PeerMessage::AcceptOk(id, ballot));
        }
    }

    /// Counts a vote, and commits the proposal once a majority has voted for it.
    pub(super) fn on_accept_ok(&mut self, from: NodeId, id: CommandId, ballot: Ballot) {
        let Some(index) = self.attempt_index(id, ballot) else { return };
        let AttemptPhase::Accept(votes) = &mut self.state.attempts[index].phase else { return };
        votes.insert(from);
        let instance = self.state.disk.instance(id);
        // After a higher ballot, the stored proposal may not be the one that these votes are for.
        let Some(proposal) = instance.proposal.filter(|_| instance.ballot == ballot) else {
            return;
        };
        if votes.len() >= self.server.majority() {
            if ballot == INITIAL_BALLOT {
                self.out.note(Note::Committed { id, fast: false });
            }
            self.multicast(self.others(), &PeerMessage::Commit(id, proposal));
            self.commit(id, proposal);
        }
    }

    /// Records a committed proposal, and executes the commands that this unblocks.
    pub(super) fn commit(&mut self, id: CommandId, proposal: Proposal) {
        let instance = self.state.disk.instance_mut(id);
        if instance.is_committed() {
            return;
        }
        // Ballots no longer matter. The coordinator keeps the command in case it must propose it
        // again.
        *instance = Instance {
            phase: Phase::Committed,
            initial: instance.initial.filter(|_| id.server == self.me),
            proposal: Some(proposal),
            ..Instance::default()
        };
        self.end_attempt(id);
        self.state.disk.register_deps(id.key, &proposal.deps);
        self.resume_waiting_recoveries(id.key);
        self.execute(id.key);
    }

    /// Handles a command that is taking too long. Its coordinator proceeds with a majority of
    /// replies, or resends `PreAccept`. Any other server, or a restarted coordinator, starts
    /// recovery.
    pub(super) fn retry_or_recover(&mut self, id: CommandId) {
        if self.state.disk.instance(id).is_committed() {
            return;
        }
        let attempt =
            self.attempt_index(id, INITIAL_BALLOT).map(|index| &self.state.attempts[index]);
        let Some(CommitAttempt { phase: AttemptPhase::PreAccept(answered, _), .. }) = attempt
        else {
            return self.recover(id);
        };
        if answered.len() >= self.server.majority() {
            return self.finish_pre_accept(id);
        }
        let unanswered = self.others().minus(*answered);
        if let Some((command, deps)) = self.state.disk.instance(id).initial {
            self.multicast(unanswered, &PeerMessage::PreAccept(id, command, deps));
        }
    }
}
