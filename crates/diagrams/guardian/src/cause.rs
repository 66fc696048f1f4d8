//! Finds the recorded action behind a violation: the one that a server took on too little evidence.
//!
//! An action counts only if the record ties it to this violation. For example, it has confirmed the
//! write that a stale read has missed. Retries and forgeries have the causes that all stores share.

use super::config::byzantine;
use super::evidence::{Act, Attempt, Attempts, Ending, Remark};
use super::finding::invariant_verdict;
use super::pair::Pair;
use super::params::{Guard, Params};
use super::violation;
use figure::names::node::marked;
use figure::{Cause, Fact, FactKind, VerdictStatus};
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use protocols::byzantine::max_faulty;
use protocols::store::client::{Op, OpId, Outcome};
use protocols::store::evidence::Evidence;
use protocols::store::raft::invariants::LEADER_COMPLETENESS;
use protocols::store::reason::Reason;
use store_kit::cluster::text::assignment;
use store_kit::cluster::{ClientOperation, ClusterReport, EventKind, ids};

/// The recorded cause of a violation.
pub struct ViolationCause {
    /// The cause.
    pub cause: Cause,
    /// The read that has returned an old value, if that is the violation.
    pub read: Option<OpId>,
}

/// A violation, with the record of its run.
struct Case<'a> {
    report: &'a ClusterReport<'a>,
    attempts: &'a Attempts,
    /// The time of the violation.
    since: Time,
}

/// Returns the recorded cause of the violation in the run of `pair` that has these parameters.
pub fn find(params: &Params, report: &ClusterReport<'_>, pair: &Pair) -> Option<ViolationCause> {
    let verdict = &invariant_verdict(params.guard, report);
    let since = verdict.since.filter(|_| verdict.status == VerdictStatus::Violated)?;
    let attempts = pair.attempts(params.on);
    let case = Case { report, attempts, since };
    let mut events = report.record.events_until(since).iter();
    // A lost disk can violate an invariant whether or not the run has the mechanism.
    if !attempts.covers(case.since) || events.any(|it| it.kind == EventKind::Restarted(true)) {
        return None;
    }
    let pair = case.old_read().filter(|_| verdict.id == "linearizable");
    let cause = match (params.guard, pair) {
        (Guard::Pbft, _) => excess_of_byzantine(params).or_else(|| case.early_decision()),
        _ if params.on => None,
        (Guard::Majority | Guard::Vote, _) if violation::is_split(verdict) => case.second_leader(),
        (Guard::UpToDate, _) => case.outdated_leader(),
        (Guard::OwnTerm | Guard::Membership, _) => case.sole_risk(),
        (Guard::Dependencies | Guard::Tombstones, _) => case.early_update(params.guard),
        (Guard::CommitWait, _) => case.early_confirmation(),
        (Guard::Majority, Some((_, missed))) => case.minority_commit(missed),
        (Guard::Majority, None) if violation::is_in_logs(verdict) => case.conflicting_commit(),
        (Guard::Flush, Some((_, missed))) => case.unsaved_entry(missed),
        (Guard::WriteBack, Some((_, missed))) => case.missing_write_back(missed),
        (Guard::ReadIndex | Guard::Fencing, Some((read, _))) => {
            case.unchecked_read(read, params.guard)
        }
        _ => None,
    };
    Some(ViolationCause { cause: cause?, read: pair.map(|(read, _)| read.id) })
}

/// Returns the cause of a disagreement among more Byzantine replicas than PBFT tolerates.
fn excess_of_byzantine(params: &Params) -> Option<Cause> {
    let (faulty, replicas) = (byzantine(params), params.replicas as usize);
    let tolerated = max_faulty(replicas);
    let sentence =
        tr!("{count} of the {replicas} replicas is Byzantine, but PBFT tolerates {tolerated}."
            | "{count} of the {replicas} replicas are Byzantine, but PBFT tolerates {tolerated}."
                % faulty.len());
    let fact = Fact::new(FactKind::TooManyByzantine).with("peers", ids(faulty));
    (faulty.len() > tolerated).then(|| Cause::new(fact, sentence))
}

/// Creates the cause that is the action of an attempt. `fact` has the fields of its kind.
fn action(attempt: &Attempt, fact: Fact, sentence: String) -> Option<Cause> {
    let at = attempt.taken_at()?;
    Some(Cause::new(fact.with("node", attempt.actor).with("at", at), sentence).rests_on(at))
}

impl<'a> Case<'a> {
    /// Returns the actions that the servers had taken by the violation, newest first.
    fn actions(&self) -> impl Iterator<Item = &'a Attempt> + Clone {
        let since = self.since;
        self.attempts.begun(since).filter(move |it| it.ending(since) == Some(Ending::Taken))
    }

    /// Returns the last answer to a request.
    fn answer(&self, request: &ClientOperation) -> Option<&'a Attempt> {
        let ended = request.ended?;
        self.actions().find(|it| it.request == Some(request.id) && it.taken_at() <= Some(ended))
    }

    /// Returns the read that has violated linearizability, and the finished operation whose value
    /// it has missed.
    fn old_read(&self) -> Option<(&'a ClientOperation, &'a ClientOperation)> {
        let operations = self.report.operations();
        let (_, later) = self.report.linearizability_violation()?.ordered_pair(operations)?;
        let (earlier, _) = self.report.newer_value(&operations[later])?;
        Some((&operations[later], &operations[earlier]))
    }

    /// Compares the voters of the two leaders of one term.
    fn second_leader(&self) -> Option<Cause> {
        let since = self.since;
        let (second, first, term) = self.actions().find_map(|second| {
            let Act::Lead(term) = second.act else { return None };
            let first =
                self.actions().find(|it| it.act == second.act && it.actor != second.actor)?;
            (second.taken_at() == Some(since)).then_some((second, first, term))
        })?;
        let shared = first.voters.intersection(second.voters);
        let leaders = NodeSet::from_iter([first.actor, second.actor]);
        let fact = |kind| Fact::new(kind).with("peers", ids(leaders)).with("term", term);
        let leaders = self.report.group(leaders);
        let Some(voter) = shared.iter().next() else {
            let sentence = tr!("{leaders} won term {term} with no voter in common.");
            return action(second, fact(FactKind::DisjointVoters), sentence);
        };
        let name = marked(voter);
        let sentence = tr!("{name} forgot its vote in a crash, and voted for both {leaders}.");
        action(second, fact(FactKind::DoubleVote).with("voter", voter), sentence)
    }

    /// Returns the first election of a server that lacked a committed entry.
    fn outdated_leader(&self) -> Option<Cause> {
        let mut violations = self.report.record.violations.iter();
        let &(at, leader, _) = violations.find(|(.., it)| it.id == LEADER_COMPLETENESS.id)?;
        let election = self.actions().find(|it| (it.taken_at(), it.actor) == (Some(at), leader))?;
        let voter = election.pieces(at).iter().find_map(|it| match it.remark? {
            Remark::NewerLog(voter) => Some(voter),
            _ => None,
        })?;
        let sentence = tr!(
            "{name} was elected with an older log than {voter}, because the voting rule is off.",
            name = marked(leader),
            voter = marked(voter),
        );
        action(election, Fact::new(FactKind::OlderLog).with("voter", voter), sentence)
    }

    /// Returns the only risky commit or membership change. Raft is safe without any, but the record
    /// does not show which of several has done the harm.
    fn sole_risk(&self) -> Option<Cause> {
        let mut risky = self.actions().filter(|it| match it.act {
            Act::Commit(_) => Some(it.result) < it.entry,
            Act::Change(Some(_)) => it.is_risky(),
            _ => false,
        });
        let attempt = risky.next().filter(|_| risky.next().is_none())?;
        let name = marked(attempt.actor);
        let (kind, sentence) = if matches!(attempt.act, Act::Commit(_)) {
            (
                FactKind::OldEntryCommitted,
                tr!("{name} had committed an old entry by counting its copies."),
            )
        } else {
            let sentence =
                tr!("{name} had changed the membership before its first commit as leader.");
            (FactKind::EarlyChange, sentence)
        };
        action(attempt, Fact::new(kind), sentence)
    }

    /// Returns the commit by a minority that has itself violated an invariant of the logs.
    fn conflicting_commit(&self) -> Option<Cause> {
        let request = self.actions().find(|it| it.taken_at() == Some(self.since))?.request?;
        let write = self.report.operations().iter().rfind(|it| it.id == request)?;
        self.minority_commit(write).filter(|cause| cause.basis.events == [self.since])
    }

    fn minority_commit(&self, write: &ClientOperation) -> Option<Cause> {
        let Op::Write(key, value) = write.op else { return None };
        let mut reasons = self.report.record.reasons_during(write.invoked, write.ended?).iter();
        let (at, leader, holders) = reasons.find_map(|&(at, leader, reason)| match reason {
            Reason::Committed(id, holders) if id == write.id => Some((at, leader, holders)),
            _ => None,
        })?;
        let sentence = tr!(
            "{value} was committed with only {have} of {count} copy."
                | "{value} was committed with only {have} of {count} copies."
                    % self.report.servers(),
            have = holders.len(),
            value = assignment(key, value),
        );
        let fact =
            Fact::new(FactKind::MinorityCommit).with("peers", ids(holders)).with("value", value);
        let cause = Cause::new(fact.with("node", leader).with("at", at), sentence).rests_on(at);
        (2 * holders.len() <= self.report.servers()).then_some(cause)
    }

    fn unsaved_entry(&self, write: &ClientOperation) -> Option<Cause> {
        let (Op::Write(key, value), attempt) = (write.op, self.answer(write)?) else { return None };
        let has_lost = |(at, node): &(Time, NodeId)| {
            self.report.record.reasons_during(*at, self.since).iter().any(|it| {
                matches!(it.2, Reason::Evidence(Evidence::Restored(last)) if Some(last) < attempt.entry)
                    && it.1 == *node
            })
        };
        let unsaved = attempt.pieces(self.since).into_iter().filter_map(|it| match it.remark? {
            Remark::EntryInMemory(node) => Some((it.at, node)),
            _ => None,
        });
        let losers: NodeSet = unsaved.filter(has_lost).map(|(_, node)| node).collect();
        if losers.is_empty() {
            return None;
        }
        let sentence = tr!(
            "{names} had acknowledged {value} without saving it, and lost it in a crash.",
            names = self.report.group(losers),
            value = assignment(key, value),
        );
        let fact =
            Fact::new(FactKind::UnsavedEntry).with("peers", ids(losers)).with("value", value);
        action(attempt, fact, sentence)
    }

    fn missing_write_back(&self, earlier: &ClientOperation) -> Option<Cause> {
        let Outcome::Read(value, _) = earlier.outcome? else { return None };
        let attempt = self.answer(earlier).filter(|it| it.is_risky())?;
        let sentence = tr!(
            "{name} had returned {value} without writing it back to a majority.",
            name = marked(attempt.actor),
            value = assignment(earlier.op.key(), value),
        );
        action(attempt, Fact::new(FactKind::NoWriteBack).with("value", value), sentence)
    }

    fn unchecked_read(&self, read: &ClientOperation, guard: Guard) -> Option<Cause> {
        // Of several answers to a read and its retries, the origin names the one that counted.
        let origin = self.report.origin(read)?;
        let attempt = self.answer(read).filter(|it| it.is_risky() && it.actor == origin.node)?;
        let name = marked(attempt.actor);
        if guard == Guard::ReadIndex {
            let sentence = tr!("{name} answered without asking a majority whether it still leads.");
            return action(attempt, Fact::new(FactKind::UnconfirmedLeader), sentence);
        }
        let (token, highest) = attempt.tokens?;
        let sentence = tr!(
            "{name} answered under token {token}, although the storage had seen token {highest}."
        );
        action(
            attempt,
            Fact::new(FactKind::OldToken).with("token", token).with("newer", highest),
            sentence,
        )
    }

    /// Returns the latest decision on too few votes. Each decision so far is on one side of the
    /// first disagreement.
    fn early_decision(&self) -> Option<Cause> {
        let attempt = self.actions().find(|it| it.is_risky())?;
        let (value, votes) = (attempt.result, attempt.count(self.since));
        let sentence = tr!(
            "{name} decided {value} with only {votes} of {count} required vote."
                | "{name} decided {value} with only {votes} of {count} required votes."
                    % attempt.needed,
            name = marked(attempt.actor),
        );
        action(
            attempt,
            Fact::new(FactKind::SmallQuorum).with("value", value).with("votes", votes),
            sentence,
        )
    }

    fn early_update(&self, guard: Guard) -> Option<Cause> {
        let attempt =
            self.actions().find(|it| it.is_risky() && it.taken_at() == Some(self.since))?;
        let Act::Store(key, stored) = attempt.act else { return None };
        let (name, value) = (marked(attempt.actor), assignment(key, stored));
        let (kind, sentence) = if guard == Guard::Tombstones {
            (
                FactKind::ForgottenDeletion,
                tr!("{name} had no record of the deletion, and stored {value} again."),
            )
        } else {
            (
                FactKind::MissingDependency,
                tr!("{name} stored {value}, but lacked an update that it depends on."),
            )
        };
        action(attempt, Fact::new(kind).with("value", stored), sentence)
    }

    /// Returns the confirmed write whose timestamp is above that of the violating write.
    fn early_confirmation(&self) -> Option<Cause> {
        let write = |it: &'a Attempt| match it.act {
            Act::Answer(Op::Write(key, value)) => Some((it, key, value, it.wait?)),
            _ => None,
        };
        let mut writes = self.attempts.begun(self.since).filter_map(write);
        let (_, later_key, _, later) = writes.find(|(.., wait)| wait.from == self.since)?;
        let (attempt, key, value, wait) =
            self.actions().filter_map(write).find(|(it, key, _, wait)| {
                it.is_risky() && *key == later_key && wait.stamp > later.stamp
            })?;
        let stamp = wait.stamp.as_us() / 1000;
        let sentence = tr!(
            "{name} confirmed {value} before its timestamp of {stamp} ms.",
            name = marked(attempt.actor),
            value = assignment(key, value),
        );
        let fact =
            Fact::new(FactKind::EarlyConfirmation).with("value", value).with("timestamp", stamp);
        action(attempt, fact, sentence)
    }
}
