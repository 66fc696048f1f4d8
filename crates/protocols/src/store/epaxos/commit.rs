//! The commit protocol, with its fast path and its slow path (figure 3 of the paper).

use super::log::{Instance, Session};
use super::{
    AttemptPhase, Ballot, Command, CommandId, CommitAttempt, Deps, Note, PeerMessage, Phase,
    Proposal, StepContext,
};
use crate::store::client::{Op, OpId};
use machine::{NodeId, NodeSet};

impl StepContext<'_> {
    /// A client asks, or asks again.
    pub(super) fn request(&mut self, op: OpId, what: Op) {
        let sessions = &self.state.disk.sessions;
        let found = sessions.binary_search_by_key(&op.client, |session| session.op.client);
        if let Ok(at) = found {
            let session = sessions[at];
            if session.op.number > op.number {
                return;
            }
            if session.op == op {
                match session.outcome {
                    Some(outcome) => self.out.respond(op, outcome, ()),
                    None => self.urge(session.id),
                }
                return;
            }
        }
        let (key, write) = match what {
            Op::Read(key) => (key, None),
            Op::Write(key, value) => (key, Some(value)),
        };
        let id = self.state.disk.next(key, self.me);
        let session = Session { op, id, outcome: None };
        match found {
            Ok(at) => self.state.disk.sessions[at] = session,
            Err(at) => self.state.disk.sessions.insert(at, session),
        }
        debug_assert!(self.state.disk.sessions.is_sorted_by(|a, b| a.op.client < b.op.client));
        self.propose(id, Command { op, write });
        self.watch(key, false);
    }

    /// Proposes a command under a new name.
    pub(super) fn propose(&mut self, id: CommandId, command: Command) {
        let deps = self.state.disk.conflicts(id, &command);
        let instance = self.state.disk.instance_mut(id);
        debug_assert_eq!(instance.phase, Phase::Initial, "{id} is a new name");
        instance.phase = Phase::PreAccepted;
        instance.first = Some((command, deps));
        instance.proposal = Some(Proposal { command: Some(command), deps });
        self.take(id, 0, AttemptPhase::PreAccept(NodeSet::default(), deps));
        self.send(self.others(), &PeerMessage::PreAccept(id, command, deps));
        self.pre_accepted(self.me, id, deps);
    }

    /// Another server proposes a command: it is told of the conflicts known here. If it asks again, it
    /// gets the same answer.
    pub(super) fn pre_accept(&mut self, from: NodeId, id: CommandId, command: Command, deps: Deps) {
        let mut all = self.state.disk.conflicts(id, &command);
        all.join(&deps);
        let instance = self.state.disk.instance_mut(id);
        if instance.ballot > 0 {
            return;
        }
        if instance.phase == Phase::Initial {
            instance.phase = Phase::PreAccepted;
            instance.first = Some((command, deps));
            instance.proposal = Some(Proposal { command: Some(command), deps: all });
        }
        if let (Phase::PreAccepted, Some(proposal)) = (instance.phase, instance.proposal) {
            self.out.send(from, PeerMessage::PreAcceptOk(id, proposal.deps));
        }
    }

    /// A server tells of conflicts. With a fast quorum of answers that are all alike the command is
    /// committed; with others it takes the slow path.
    pub(super) fn pre_accepted(&mut self, from: NodeId, id: CommandId, deps: Deps) {
        let Some(at) = self.lead(id, 0) else { return };
        let AttemptPhase::PreAccept(answered, all) = &mut self.state.leads[at].step else { return };
        answered.insert(from);
        all.join(&deps);
        if answered.len() >= self.server.fast_quorum() {
            self.conclude(id);
        }
    }

    /// Ends the first phase with the answers that there are. Answers hold at least what was first
    /// proposed, so their union is that only if all are alike.
    fn conclude(&mut self, id: CommandId) {
        let Some(at) = self.lead(id, 0) else { return };
        let AttemptPhase::PreAccept(answered, deps) = self.state.leads[at].step else { return };
        let Some((command, first)) = self.state.disk.instance(id).first else { return };
        debug_assert!(answered.len() >= self.server.majority());
        let proposal = Proposal { command: Some(command), deps };
        let fast = deps == first && answered.len() >= self.server.fast_quorum();
        if !fast {
            return self.ask_for_votes(id, 0, proposal);
        }
        self.out.note(Note::Committed { id, fast });
        self.send(self.others(), &PeerMessage::Commit(id, proposal));
        self.commit(id, proposal);
    }

    /// The slow path, and the end of each recovery: a majority is to vote.
    pub(super) fn ask_for_votes(&mut self, id: CommandId, ballot: Ballot, proposal: Proposal) {
        self.take(id, ballot, AttemptPhase::Accept(NodeSet::default()));
        self.send(self.others(), &PeerMessage::Accept(id, ballot, proposal));
        self.accept(self.me, id, ballot, proposal);
    }

    /// Votes, unless a higher ballot was promised. Who knows the outcome tells it.
    pub(super) fn accept(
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
        debug_assert!(instance.voted <= ballot, "votes are for ever higher ballots");
        (instance.ballot, instance.voted) = (ballot, ballot);
        instance.phase = Phase::Accepted;
        instance.proposal = Some(proposal);
        if from == self.me {
            self.accepted(from, id, ballot);
        } else {
            self.out.send(from, PeerMessage::AcceptOk(id, ballot));
        }
    }

    /// A vote arrives; what a majority has voted for is committed.
    pub(super) fn accepted(&mut self, from: NodeId, id: CommandId, ballot: Ballot) {
        let Some(at) = self.lead(id, ballot) else { return };
        let AttemptPhase::Accept(votes) = &mut self.state.leads[at].step else { return };
        votes.insert(from);
        let instance = self.state.disk.instance(id);
        let Some(proposal) = instance.proposal.filter(|_| instance.ballot == ballot) else {
            return;
        };
        if votes.len() >= self.server.majority() {
            if ballot == 0 {
                self.out.note(Note::Committed { id, fast: false });
            }
            self.send(self.others(), &PeerMessage::Commit(id, proposal));
            self.commit(id, proposal);
        }
    }

    /// Something is committed: it and all that waited for it can be executed.
    pub(super) fn commit(&mut self, id: CommandId, proposal: Proposal) {
        let instance = self.state.disk.instance_mut(id);
        if instance.is_committed() {
            return;
        }
        // Ballots do not matter any more; the command does where it may have to be proposed anew.
        *instance = Instance {
            phase: Phase::Committed,
            first: instance.first.filter(|_| id.server == self.me),
            proposal: Some(proposal),
            ..Instance::default()
        };
        self.leave(id);
        self.state.disk.name(id.key, &proposal.deps);
        self.reconsider(id.key);
        self.execute(id.key);
    }

    /// A command takes too long: who coordinates it goes on with the answers it has or asks again;
    /// anybody else, or the same after a crash, recovers it.
    pub(super) fn urge(&mut self, id: CommandId) {
        if self.state.disk.instance(id).is_committed() {
            return;
        }
        let lead = self.lead(id, 0).map(|at| &self.state.leads[at]);
        let Some(CommitAttempt { step: AttemptPhase::PreAccept(answered, _), .. }) = lead else {
            return self.recover(id);
        };
        if answered.len() >= self.server.majority() {
            return self.conclude(id);
        }
        let silent = self.others().minus(*answered);
        if let Some((command, deps)) = self.state.disk.instance(id).first {
            self.send(silent, &PeerMessage::PreAccept(id, command, deps));
        }
    }
}
