//! Recovery, which determines what was or could have been decided when a coordinator stops
//! responding (figure 5 of Ryabinin, Gotsman and Sutra, OPODIS 2025).
//!
//! The hard case is a fast-path commit that the recovering server has not seen. Such a commit is
//! possible only if all but e servers of the recovery quorum pre-accepted the command with its
//! initial dependencies, and the coordinator is not in that quorum. Here e is the number of servers
//! that a fast quorum may omit. Even then, a *rival* may prove that the fast path was not taken. A
//! rival is a conflicting command with no dependency in either direction.
//!
//! 1. `Recover` collects promises and reports from a majority, the recovery quorum.
//! 2. If the fast path was possible, `Validate` asks that quorum for rivals.
//! 3. If the rivals leave the outcome open, the recovery announces `Waiting` and waits for them.
//! 4. `Accept` decides an earlier vote, the initial command or a no-op, as on the slow path.

use super::{
    AttemptPhase, Ballot, Command, CommandId, Deps, Note, PeerMessage, Phase, Proposal, StepContext,
};
use machine::{NodeId, NodeSet};

/// A server's state of a command at the time that it promises a ballot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Report {
    accepted_ballot: Ballot,
    phase: Phase,
    initial: Option<(Command, Deps)>,
    proposal: Option<Proposal>,
}

impl Report {
    /// Returns the proposal that the server voted for.
    pub(super) fn vote(&self) -> Option<Proposal> {
        self.proposal.filter(|_| self.phase == Phase::Accepted)
    }

    /// Returns the initial command and dependencies, if the server pre-accepted them without adding
    /// a conflict.
    pub(super) fn unchanged_pre_accept(&self) -> Option<(Command, Deps)> {
        let (command, deps) = self.initial.filter(|_| self.phase == Phase::PreAccepted)?;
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
    matching: u8,
    /// The servers that replied to [`PeerMessage::Validate`].
    answered: NodeSet,
    /// The conflicting commands with no dependency in either direction, sorted by id.
    rivals: Vec<CommandId>,
    /// True if one of those commands is committed.
    refuted: bool,
}

impl StepContext<'_> {
    /// Retries or recovers every uncommitted command of a key that has made no progress.
    pub(super) fn on_recovery_timeout(&mut self, key: crate::store::client::Key) {
        self.state.timer_keys.retain(|other| *other != key);
        self.state.recoveries += 1;
        debug_assert!(self.state.recoveries <= self.server.recoveries_max);
        let commands = self.state.disk.recent(key);
        let uncommitted =
            commands.filter(|(_, instance)| !instance.is_committed()).map(|(id, _)| id);
        uncommitted.collect::<Vec<_>>().into_iter().for_each(|id| self.retry_or_recover(id));
        self.update_recovery_timer(key, false);
    }

    /// Starts to recover a command, with a ballot higher than any that this server has seen for it.
    pub(super) fn recover(&mut self, id: CommandId) {
        // This server owns the ballots `first_own + round * n`. It takes the next unused round.
        let n = Ballot::from(self.server.servers);
        let first_own = Ballot::from(self.me.0) + 1;
        let promised = self.state.disk.instance(id).ballot;
        let round = (promised + n).saturating_sub(first_own) / n;
        let ballot = first_own + round * n;
        debug_assert!(ballot > promised);
        self.out.note(Note::StartedRecovery(id));
        self.start_attempt(id, ballot, AttemptPhase::Recover(Vec::new()));
        self.multicast(self.others(), &PeerMessage::Recover(id, ballot));
        self.on_recover(self.me, id, ballot);
    }

    /// Promises a ballot and reports this server's state of the command. If the command is already
    /// committed, replies with `Commit` instead.
    pub(super) fn on_recover(&mut self, from: NodeId, id: CommandId, ballot: Ballot) {
        let instance = self.state.disk.instance_mut(id);
        if let Some(committed) = instance.committed() {
            return self.out.send(from, PeerMessage::Commit(id, committed));
        }
        if instance.ballot >= ballot {
            return;
        }
        instance.ballot = ballot;
        let report = Report {
            accepted_ballot: instance.accepted_ballot,
            phase: instance.phase,
            initial: instance.initial,
            proposal: instance.proposal,
        };
        if from == self.me {
            self.on_recover_ok(from, id, ballot, report);
        } else {
            self.end_attempt(id);
            self.out.send(from, PeerMessage::RecoverOk(id, ballot, report));
        }
    }

    /// Collects a report, and chooses a proposal once a majority has replied. A late report can
    /// still resolve a recovery that is in validation.
    pub(super) fn on_recover_ok(
        &mut self,
        from: NodeId,
        id: CommandId,
        ballot: Ballot,
        report: Report,
    ) {
        let Some(index) = self.attempt_index(id, ballot) else { return };
        match &mut self.state.attempts[index].phase {
            AttemptPhase::Recover(reports) => {
                if !reports.iter().any(|(known, _)| *known == from) {
                    reports.push((from, report));
                }
                if reports.len() >= self.server.majority() {
                    let reports = std::mem::take(reports);
                    self.choose_proposal(id, ballot, &reports);
                }
            }
            AttemptPhase::Validate(validation) if !validation.quorum.contains(from) => {
                if let Some(vote) = report.vote() {
                    self.start_accept(id, ballot, vote);
                } else if from == id.server {
                    // The coordinator promised without a commit, so it never takes the fast path.
                    self.start_accept(id, ballot, Proposal::NO_OP);
                }
            }
            AttemptPhase::Validate(_) | AttemptPhase::PreAccept(..) | AttemptPhase::Accept(_) => {}
        }
    }

    /// Chooses the vote with the highest ballot. If there is no vote, the slow path was not taken.
    /// A coordinator that promised this ballot has not taken the fast path, and never will.
    fn choose_proposal(&mut self, id: CommandId, ballot: Ballot, reports: &[(NodeId, Report)]) {
        let votes =
            reports.iter().filter_map(|(_, report)| Some((report.accepted_ballot, report.vote()?)));
        if let Some((_, vote)) = votes.max_by_key(|(accepted_ballot, _)| *accepted_ballot) {
            return self.start_accept(id, ballot, vote);
        }
        let quorum: NodeSet = reports.iter().map(|(from, _)| *from).collect();
        let matching = reports.iter().filter_map(|(_, report)| report.unchanged_pre_accept());
        let count = matching.clone().count();
        let fast_path_possible =
            !quorum.contains(id.server) && count + self.server.fast_path_failures() >= quorum.len();
        match matching.clone().next() {
            Some((command, deps)) if fast_path_possible => {
                let validation = Validation {
                    command,
                    deps,
                    quorum,
                    matching: count as u8,
                    answered: NodeSet::default(),
                    rivals: Vec::new(),
                    refuted: false,
                };
                self.start_attempt(id, ballot, AttemptPhase::Validate(validation));
                self.multicast(
                    quorum.without(self.me),
                    &PeerMessage::Validate(id, ballot, command, deps),
                );
                if quorum.contains(self.me) {
                    self.on_validate(self.me, id, ballot, (command, deps));
                }
            }
            _ => self.start_accept(id, ballot, Proposal::NO_OP),
        }
    }

    /// Reports the conflicting commands with no dependency in either direction. It also records the
    /// command, so that later conflicting commands depend on it.
    pub(super) fn on_validate(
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
        instance.initial = Some((command, deps));
        let (mut rivals, mut refuted) = (Vec::new(), false);
        for (other, instance) in self.state.disk.commands(id.key) {
            let known = match instance.committed() {
                Some(proposal) => proposal.command.map(|command| (command, proposal.deps)),
                None => instance.initial,
            };
            let Some((other_command, other_deps)) = known else { continue };
            let unordered = other != id && !deps.contains(other) && !other_deps.contains(id);
            if unordered && command.conflicts(&other_command) {
                rivals.push(other);
                refuted |= instance.is_committed();
            }
        }
        if from == self.me {
            self.on_validate_ok(from, id, ballot, (rivals, refuted));
        } else {
            self.out.send(from, PeerMessage::ValidateOk(id, ballot, rivals, refuted));
        }
    }

    /// Collects a server's rivals. Once the whole quorum has replied, proposes the command if there
    /// are none, or a no-op if one rules out the fast path. Otherwise waits for the rivals to
    /// commit.
    pub(super) fn on_validate_ok(
        &mut self,
        from: NodeId,
        id: CommandId,
        ballot: Ballot,
        (rivals, refuted): (Vec<CommandId>, bool),
    ) {
        let failures = self.server.fast_path_failures();
        let Some(index) = self.attempt_index(id, ballot) else { return };
        let AttemptPhase::Validate(validation) = &mut self.state.attempts[index].phase else {
            return;
        };
        if !validation.answered.insert(from) {
            return;
        }
        validation.rivals.extend(rivals);
        machine::sort(&mut validation.rivals);
        validation.rivals.dedup();
        validation.refuted |= refuted;
        if validation.answered != validation.quorum {
            return;
        }
        // Suppose that the fast path was taken and needed every server outside the quorum. A rival
        // that one of them coordinates would then have come later, and would depend on this
        // command. No rival does, so such a rival rules out the fast path.
        let all_needed = usize::from(validation.matching) + failures == validation.quorum.len();
        let has_outside_rival =
            validation.rivals.iter().any(|rival| !validation.quorum.contains(rival.server));
        let proposal = Proposal { command: Some(validation.command), deps: validation.deps };
        let matching = validation.matching;
        if validation.refuted || (all_needed && has_outside_rival) {
            self.start_accept(id, ballot, Proposal::NO_OP);
        } else if validation.rivals.is_empty() {
            self.start_accept(id, ballot, proposal);
        } else {
            self.multicast(self.others(), &PeerMessage::Waiting(id, matching));
            self.on_waiting(id, matching);
        }
    }

    /// Records that a command's recovery is waiting, which may unblock recoveries that wait for it.
    pub(super) fn on_waiting(&mut self, id: CommandId, matching: u8) {
        let instance = self.state.disk.instance_mut(id);
        instance.waiting_count = instance.waiting_count.max(matching);
        self.resume_waiting_recoveries(id.key);
    }

    /// Resumes the key's waiting recoveries whose outcome can now be determined.
    pub(super) fn resume_waiting_recoveries(&mut self, key: crate::store::client::Key) {
        let of_key = self.state.attempts.iter().filter(|attempt| attempt.id.key == key);
        let resolved = of_key.filter_map(|attempt| match &attempt.phase {
            AttemptPhase::Validate(validation) if validation.answered == validation.quorum => {
                Some((attempt.id, attempt.ballot, self.resolve_validation(attempt.id, validation)?))
            }
            _ => None,
        });
        for (id, ballot, proposal) in resolved.collect::<Vec<_>>() {
            // Resuming an earlier recovery may have committed this command too.
            if self.attempt_index(id, ballot).is_some() {
                self.start_accept(id, ballot, proposal);
            }
        }
    }

    /// Returns the proposal for a waiting recovery, or `None` if it must keep waiting. The proposal
    /// is a no-op if a committed rival does not depend on the command. It is also a no-op if a
    /// rival's own recovery waits with more than `majority - e` unchanged pre-accepts, which keeps
    /// recoveries from waiting for each other.
    fn resolve_validation(&self, id: CommandId, validation: &Validation) -> Option<Proposal> {
        let rivals = validation.rivals.iter().map(|rival| self.state.disk.instance(*rival));
        let threshold = self.server.majority() - self.server.fast_path_failures();
        let ruled_out = rivals.clone().any(|rival| match rival.committed() {
            Some(proposal) => proposal.command.is_some() && !proposal.deps.contains(id),
            None => usize::from(rival.waiting_count) > threshold,
        });
        if ruled_out {
            return Some(Proposal::NO_OP);
        }
        let all_committed = rivals.clone().all(|rival| rival.is_committed());
        all_committed
            .then_some(Proposal { command: Some(validation.command), deps: validation.deps })
    }
}
