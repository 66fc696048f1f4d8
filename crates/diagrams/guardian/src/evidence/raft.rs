//! The evidence for the actions of a Raft server that answer no client: votes, the copies of a
//! leader's first entry, and the record of applied requests.

use super::{Act, Attempt, Attempts, Ending, Entry, OPEN_MAX, Piece, Remark, Worth, entries};
use crate::params::{Guard, Params};
use i18n::tr;
use machine::{NodeId, Time};
use protocols::store::client::{Op, OpId};
use protocols::store::evidence::Evidence;
use protocols::store::raft::{AdminAction, AdminNote, AdminRefusal, Index, Term};
use store_kit::cluster::{ClientOperation, Record};

/// A vote as its voter has reported it. A crash does not erase it from the record.
#[derive(Clone, Copy)]
struct Vote {
    voter: NodeId,
    term: Term,
    candidate: NodeId,
    /// True if the candidate's log is behind the voter's.
    is_behind: bool,
}

/// The reader of a run's entries in the record.
struct Reader<'a> {
    params: &'a Params,
    operations: &'a [ClientOperation],
    attempts: Attempts,
    votes: Vec<Vote>,
    /// The last entry that the latest leader has inherited, until its first attempt begins.
    inherited: Option<(Index, Term)>,
}

/// Returns the attempts that the mechanism guards, up to the time `until`.
pub fn attempts(
    params: &Params,
    record: &Record,
    operations: &[ClientOperation],
    until: Time,
) -> Vec<Attempt> {
    let read: fn(&mut Reader<'_>, NodeId, Evidence) = match params.guard {
        Guard::Majority | Guard::Vote | Guard::UpToDate => {
            |it, node, report| it.election(node, report)
        }
        Guard::OwnTerm | Guard::Membership => |it, node, report| it.first_commit(node, report),
        Guard::Session | Guard::StoredSession => |it, node, report| it.write(node, report),
        _ => return Vec::new(),
    };
    let attempts = Attempts::default();
    let mut reader = Reader { params, operations, attempts, votes: Vec::new(), inherited: None };
    for (at, node, entry) in entries(record, Time::ZERO, until) {
        reader.attempts.now = at;
        match entry {
            // The next leader may still commit the entry of a write.
            Entry::Evidence(Evidence::Resigned) => reader.attempts.end(node, |it| {
                Some(if it.request.is_some() { Ending::Unanswered } else { Ending::Blocked })
            }),
            Entry::Evidence(evidence) => read(&mut reader, node, evidence),
            Entry::Crashed => reader.attempts.end(node, |_| Some(Ending::Unanswered)),
            Entry::Admin(note) => reader.change(node, note),
            Entry::NoQuorum => {}
        }
    }
    reader.attempts.list
}

impl Reader<'_> {
    fn majority(&self) -> usize {
        self.params.replicas as usize / 2 + 1
    }

    fn election(&mut self, node: NodeId, evidence: Evidence) {
        let open = self.attempts.open(node).next().map(|it| it.act);
        match (evidence, open) {
            (Evidence::Voted(term, candidate, is_behind), _) => {
                self.votes.push(Vote { voter: node, term, candidate, is_behind });
            }
            (Evidence::Votes(term, voters), _) => {
                if open != Some(Act::Lead(term)) {
                    self.votes.push(Vote { voter: node, term, candidate: node, is_behind: false });
                    self.attempts.end(node, |_| Some(Ending::Blocked));
                    self.attempts.begin(node, Act::Lead(term), self.majority());
                }
                voters.iter().for_each(|voter| self.add_vote([voter, node], term, true));
            }
            (Evidence::Denied(voter), Some(Act::Lead(term)))
                if self.params.guard != Guard::Majority =>
            {
                self.add_vote([voter, node], term, false);
            }
            (Evidence::Elected(..), _) => self.attempts.end(node, |_| Some(Ending::Taken)),
            _ => {}
        }
    }

    /// Adds a vote or a refusal to the candidate's election, unless it already has that voter's vote.
    fn add_vote(&mut self, [voter, candidate]: [NodeId; 2], term: Term, is_granted: bool) {
        let recent = self.votes.iter().rev().take(OPEN_MAX);
        let mut votes = recent.filter(|it| (it.voter, it.term) == (voter, term));
        let other = votes.clone().find(|it| it.candidate != candidate);
        let remark = match other {
            Some(other) if !is_granted => Some(Remark::VotedForOther(voter, other.candidate)),
            _ if !is_granted => Some(Remark::RefusesVote(voter)),
            _ if votes.any(|it| it.candidate == candidate && it.is_behind) => {
                Some(Remark::NewerLog(voter))
            }
            _ if self.params.on || self.params.guard != Guard::Vote => None,
            Some(_) => Some(Remark::VotesTwice(voter)),
            None => Some(Remark::VotesInMemory),
        };
        let piece = Piece::reply(self.attempts.now, voter);
        let worth = if remark.is_some() { Worth::Invalid } else { Worth::Valid };
        if let Some(election) = self.attempts.open(candidate).next()
            && !election.voters.contains(voter)
        {
            election.add(Piece { worth, remark, ..piece });
            if is_granted {
                election.voters.insert(voter);
            }
        }
    }

    fn first_commit(&mut self, node: NodeId, evidence: Evidence) {
        let (now, is_change) = (self.attempts.now, self.params.guard == Guard::Membership);
        if let Evidence::OwnCopies(term, _, majority) = evidence
            && let Some(last @ (index, _)) = self.inherited.take()
        {
            let act = if is_change { Act::Change(None) } else { Act::Commit(term) };
            let attempt = self.attempts.begin(node, act, majority.into());
            (attempt.entry, attempt.inherited) = (Some(index + 1), (index > 0).then_some(last));
        }
        match (evidence, self.attempts.open(node).next()) {
            (Evidence::Elected(index, term), _) => self.inherited = Some((index, term)),
            (Evidence::OwnCopies(_, holders, _), Some(attempt)) => {
                holders.iter().for_each(|it| attempt.add(Piece::reply(now, it)));
            }
            (Evidence::OldCopies(holders), Some(attempt)) if !is_change => {
                for it in holders.iter() {
                    attempt
                        .add(Piece::reply(now, it).noted(Worth::Invalid, Remark::OnlyOldEntry(it)));
                }
            }
            (Evidence::Committed(index), Some(attempt)) => {
                (attempt.end, attempt.result) = (Some((now, Ending::Taken)), index);
            }
            _ => {}
        }
    }

    /// Adds a request for a membership change, whose evidence is that of its leader's first commit.
    fn change(&mut self, node: NodeId, note: AdminNote) {
        let (change, ending, leads) = match note {
            AdminNote::Started(change) => (change, Ending::Taken, true),
            AdminNote::Refused(change, why) => {
                (change, Ending::Blocked, why != AdminRefusal::NotLeader)
            }
            _ => return,
        };
        let (now, majority) = (self.attempts.now, self.majority());
        let is_commit = |it: &&Attempt| leads && (it.actor, it.act) == (node, Act::Change(None));
        let commit = self.attempts.list.iter().rfind(is_commit);
        let (needed, pieces) =
            commit.map_or((majority, Vec::new()), |it| (it.needed, it.pieces.clone()));
        let has_committed = commit.and_then(Attempt::taken_at).is_some_and(|at| at < now);
        let attempt = self.attempts.begin(node, Act::Change(Some(change)), needed);
        attempt.is_harmless = has_committed || change.action == AdminAction::TransferLeadership;
        (attempt.pieces, attempt.end) = (pieces, Some((now, ending)));
        attempt.lack = (!leads).then_some(Remark::NotLeader(node));
    }

    fn write(&mut self, node: NodeId, evidence: Evidence) {
        match evidence {
            Evidence::Appended(id, index, is_known) => self.look_up(node, id, index, is_known),
            Evidence::Committed(index) => self.attempts.end(node, |it| {
                let is_known = it.pieces.iter().any(|it| it.remark == Some(Remark::KnownRetry));
                (it.entry <= Some(index)).then_some(if is_known {
                    Ending::Blocked
                } else {
                    Ending::Taken
                })
            }),
            _ => {}
        }
    }

    /// Begins the attempt to apply the write that a leader has appended at `index`.
    fn look_up(&mut self, node: NodeId, id: OpId, index: Index, is_known: bool) {
        let (now, Params { guard, on, .. }) = (self.attempts.now, self.params);
        let begun = &self.operations[..self.operations.partition_point(|it| it.invoked <= now)];
        let Some(Op::Write(key, value)) = begun.iter().rfind(|it| it.id == id).map(|it| it.op)
        else {
            return;
        };
        let mut earlier =
            self.attempts.begun(now).take(OPEN_MAX).filter(|it| it.request == Some(id));
        let is_repeat = earlier.clone().next().is_some();
        let was_applied = earlier.any(|it| it.taken_at().is_some());
        drop(earlier);
        let attempt = self.attempts.begin(node, Act::Apply(key, value), 1);
        (attempt.request, attempt.entry, attempt.is_harmless) = (Some(id), Some(index), !is_repeat);
        let record = |label: &str| Piece::new(now, 0, label.to_owned());
        if *guard == Guard::Session && !on {
            attempt.lack = Some(if is_repeat { Remark::UnnoticedRetry } else { Remark::NoRecord });
        } else if is_known {
            attempt.add(record(tr!("seen before")).noted(Worth::Valid, Remark::KnownRetry));
        } else if was_applied && !on {
            attempt.add(record(tr!("looks new")).noted(Worth::Invalid, Remark::ErasedRecord));
        } else {
            attempt.add(record(tr!("request" => "new")).noted(Worth::Valid, Remark::NewRequest));
        }
    }
}
