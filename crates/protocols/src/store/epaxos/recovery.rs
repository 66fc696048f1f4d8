//! Recovery, which determines what was or could have been decided when a coordinator stops
//! responding (figure 5 of the paper).
//!
//! The hard case is a fast-path commit that the recovering server has not seen. Such a commit is
//! possible only if all but e servers of the recovery quorum pre-accepted the command with its
//! initial dependencies, and the coordinator is not in that quorum. Here e is the number of servers
//! that a fast quorum may omit. Even then, a conflicting command with no dependency in either
//! direction may prove that the fast path was not taken.

use super::{
    AttemptPhase, Ballot, Command, CommandId, Deps, Note, PeerMessage, Phase, Proposal, StepContext,
};
use machine::{NodeId, NodeSet};

/// A server's state of a command at the time that it promises a ballot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Report {
    voted: Ballot,
    phase: Phase,
    first: Option<(Command, Deps)>,
    proposal: Option<Proposal>,
}

impl Report {
    /// What it voted for.
    pub(super) fn vote(&self) -> Option<Proposal> {
        self.proposal.filter(|_| self.phase == Phase::Accepted)
    }

    /// The command as it was first proposed, if the server knew of no other conflicts.
    pub(super) fn alike(&self) -> Option<(Command, Deps)> {
        let (command, deps) = self.first.filter(|_| self.phase == Phase::PreAccepted)?;
        (self.proposal?.deps == deps).then_some((command, deps))
    }
}

/// A command that may have committed on the fast path, and the evidence against that.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Validation {
    command: Command,
    deps: Deps,
    /// The servers that replied to [`PeerMessage::Recover`].
    quorum: NodeSet,
    /// The number of those servers that pre-accepted the command with its initial dependencies.
    alike: u8,
    /// The servers that replied to [`PeerMessage::Validate`].
    answered: NodeSet,
    /// The conflicting commands with no dependency in either direction, sorted by id.
    doubts: Vec<CommandId>,
    /// True if one of those commands is committed.
    refuted: bool,
}

impl StepContext<'_> {
    /// Nothing of a key was executed for long: everything that is not committed is urged on.
    pub(super) fn stuck(&mut self, key: crate::store::client::Key) {
        self.state.watched.retain(|watched| *watched != key);
        self.state.recoveries += 1;
        debug_assert!(self.state.recoveries <= self.server.recoveries_max);
        let commands = self.state.disk.recent(key);
        let open = commands.filter(|(_, instance)| !instance.is_committed()).map(|(id, _)| id);
        open.collect::<Vec<_>>().into_iter().for_each(|id| self.urge(id));
        self.watch(key, false);
    }

    /// Takes over a command, by a ballot above all it has met for it.
    pub(super) fn recover(&mut self, id: CommandId) {
        let (n, own) = (Ballot::from(self.server.servers), Ballot::from(self.me.0) + 1);
        let ballot = (self.state.disk.instance(id).ballot + n).saturating_sub(own) / n * n + own;
        debug_assert!(ballot > self.state.disk.instance(id).ballot);
        self.out.note(Note::Recovers(id));
        self.take(id, ballot, AttemptPhase::Recover(Vec::new()));
        self.send(self.others(), &PeerMessage::Recover(id, ballot));
        self.promise(self.me, id, ballot);
    }

    /// Promises a ballot and tells what it knows; or what is committed.
    pub(super) fn promise(&mut self, from: NodeId, id: CommandId, ballot: Ballot) {
        let instance = self.state.disk.instance_mut(id);
        if let Some(committed) = instance.committed() {
            return self.out.send(from, PeerMessage::Commit(id, committed));
        }
        if instance.ballot >= ballot {
            return;
        }
        instance.ballot = ballot;
        let (voted, phase) = (instance.voted, instance.phase);
        let report = Report { voted, phase, first: instance.first, proposal: instance.proposal };
        if from == self.me {
            self.reported(from, id, ballot, report);
        } else {
            self.leave(id);
            self.out.send(from, PeerMessage::RecoverOk(id, ballot, report));
        }
    }

    /// A server tells what it knows; a majority decides how to go on. Who comes later may still know
    /// better than a majority that is not sure.
    pub(super) fn reported(&mut self, from: NodeId, id: CommandId, ballot: Ballot, report: Report) {
        let Some(at) = self.lead(id, ballot) else { return };
        match &mut self.state.leads[at].step {
            AttemptPhase::Recover(reports) => {
                if !reports.iter().any(|(known, _)| *known == from) {
                    reports.push((from, report));
                }
                if reports.len() >= self.server.majority() {
                    let reports = std::mem::take(reports);
                    self.choose(id, ballot, &reports);
                }
            }
            AttemptPhase::Validate(validation) if !validation.quorum.contains(from) => {
                if let Some(vote) = report.vote() {
                    self.ask_for_votes(id, ballot, vote);
                } else if from == id.server {
                    self.ask_for_votes(id, ballot, Proposal::NO_OP);
                }
            }
            AttemptPhase::Validate(_) | AttemptPhase::PreAccept(..) | AttemptPhase::Accept(_) => {}
        }
    }

    /// The highest vote counts. Without one, the slow path was not taken; and a coordinator that has
    /// promised this ballot has not taken the fast one, and never will.
    fn choose(&mut self, id: CommandId, ballot: Ballot, reports: &[(NodeId, Report)]) {
        let votes = reports.iter().filter_map(|(_, it)| Some((it.voted, it.vote()?)));
        if let Some((_, vote)) = votes.max_by_key(|(voted, _)| *voted) {
            return self.ask_for_votes(id, ballot, vote);
        }
        let quorum: NodeSet = reports.iter().map(|(from, _)| *from).collect();
        let alike = reports.iter().filter_map(|(_, report)| report.alike());
        let count = alike.clone().count();
        match alike.clone().next() {
            Some((command, deps))
                if !quorum.contains(id.server) && count + self.server.absent() >= quorum.len() =>
            {
                let (alike, answered) = (count as u8, NodeSet::default());
                let (doubts, refuted) = (Vec::new(), false);
                let validation =
                    Validation { command, deps, quorum, alike, answered, doubts, refuted };
                self.take(id, ballot, AttemptPhase::Validate(validation));
                self.send(
                    quorum.without(self.me),
                    &PeerMessage::Validate(id, ballot, command, deps),
                );
                if quorum.contains(self.me) {
                    self.validate(self.me, id, ballot, (command, deps));
                }
            }
            _ => self.ask_for_votes(id, ballot, Proposal::NO_OP),
        }
    }

    /// Looks for commands that conflict without a dependency either way, and remembers the command, so
    /// that none will from now on.
    pub(super) fn validate(
        &mut self,
        from: NodeId,
        id: CommandId,
        ballot: Ballot,
        (command, deps): (Command, Deps),
    ) {
        let instance = self.state.disk.instance_mut(id);
        if let Some(committed) = instance.committed() {
            return self.out.send(from, PeerMessage::Commit(id, committed));
        }
        if instance.ballot != ballot {
            return;
        }
        instance.first = Some((command, deps));
        let (mut doubts, mut refuted) = (Vec::new(), false);
        for (other, instance) in self.state.disk.commands(id.key) {
            let known = match instance.committed() {
                Some(proposal) => proposal.command.map(|command| (command, proposal.deps)),
                None => instance.first,
            };
            let Some((rival, theirs)) = known else { continue };
            let apart = other != id && !deps.contains(other) && !theirs.contains(id);
            if apart && command.conflicts(&rival) {
                doubts.push(other);
                refuted |= instance.is_committed();
            }
        }
        if from == self.me {
            self.validated(from, id, ballot, (doubts, refuted));
        } else {
            self.out.send(from, PeerMessage::ValidateOk(id, ballot, doubts, refuted));
        }
    }

    /// A server tells its doubts. Once all have, there are none, or one is proof, or what they are about
    /// must be committed first.
    pub(super) fn validated(
        &mut self,
        from: NodeId,
        id: CommandId,
        ballot: Ballot,
        (doubts, refuted): (Vec<CommandId>, bool),
    ) {
        let absent = self.server.absent();
        let Some(at) = self.lead(id, ballot) else { return };
        let AttemptPhase::Validate(it) = &mut self.state.leads[at].step else { return };
        if !it.answered.insert(from) {
            return;
        }
        it.doubts.extend(doubts);
        machine::sort(&mut it.doubts);
        it.doubts.dedup();
        it.refuted |= refuted;
        if it.answered != it.quorum {
            return;
        }
        // If all outside the quorum were needed for the fast path, they knew of no rival; and one
        // whose coordinator is among them came later, and would depend on this command.
        let all_needed = usize::from(it.alike) + absent == it.quorum.len();
        let came_later = it.doubts.iter().any(|doubt| !it.quorum.contains(doubt.server));
        let proposal = Proposal { command: Some(it.command), deps: it.deps };
        let alike = it.alike;
        if it.refuted || all_needed && came_later {
            self.ask_for_votes(id, ballot, Proposal::NO_OP);
        } else if it.doubts.is_empty() {
            self.ask_for_votes(id, ballot, proposal);
        } else {
            self.send(self.others(), &PeerMessage::Waiting(id, alike));
            self.others_wait(id, alike);
        }
    }

    /// The recovery of a command waits for others: those that wait for it may conclude from that.
    pub(super) fn others_wait(&mut self, id: CommandId, alike: u8) {
        let instance = self.state.disk.instance_mut(id);
        instance.waits = instance.waits.max(alike);
        self.reconsider(id.key);
    }

    /// Something was learnt of a key's commands: the recoveries that wait for some may go on.
    pub(super) fn reconsider(&mut self, key: crate::store::client::Key) {
        let of_key = self.state.leads.iter().filter(|lead| lead.id.key == key);
        let resolved = of_key.filter_map(|lead| match &lead.step {
            AttemptPhase::Validate(it) if it.answered == it.quorum => {
                Some((lead.id, lead.ballot, self.resolve(lead.id, it)?))
            }
            _ => None,
        });
        for (id, ballot, proposal) in resolved.collect::<Vec<_>>() {
            // An earlier one may have committed this one as well.
            if self.lead(id, ballot).is_some() {
                self.ask_for_votes(id, ballot, proposal);
            }
        }
    }

    /// What is to become of a command, once that can be told: nothing, if a rival is committed that does
    /// not depend on it, or if more know a rival as first proposed than a fast quorum leaves over.
    fn resolve(&self, id: CommandId, it: &Validation) -> Option<Proposal> {
        let rivals = it.doubts.iter().map(|doubt| self.state.disk.instance(*doubt));
        let left_over = self.server.majority() - self.server.absent();
        let beaten = rivals.clone().any(|rival| match rival.committed() {
            Some(proposal) => proposal.command.is_some() && !proposal.deps.contains(id),
            None => usize::from(rival.waits) > left_over,
        });
        if beaten {
            return Some(Proposal::NO_OP);
        }
        let all = rivals.clone().all(|rival| rival.is_committed());
        all.then_some(Proposal { command: Some(it.command), deps: it.deps })
    }
}
