//! The evidence in Raft: votes, copies of an entry, confirmations of a leader, and the record of
//! applied requests.

use super::{Act, Attempt, Attempts, Collector, Event, Piece, Remark, Worth};
use crate::config::{StoreMsg, StoreNote, StoreState};
use crate::params::{Guard, Params};
use i18n::tr;
use machine::{NodeId, NodeSet};
use protocols::store::client::{Op, OpId, Outcome};
use protocols::store::raft::{AdminAction, AdminNote, Append, Message, Note, Role, State};
use std::ops::RangeInclusive;

/// The result of an attempt to apply a write that the record of requests already has.
const ALREADY_APPLIED: u32 = 1;

/// A server after its latest step.
#[derive(Clone, Copy, Default)]
struct Server {
    leads: bool,
    term: u32,
    /// The index and the term of its last entry.
    last: (u32, u32),
    /// The number of its latest round of heartbeats.
    round: u32,
    voters: NodeSet,
    /// The term and the candidate of its latest vote, even if a crash has erased that vote.
    vote: Option<(u32, NodeId)>,
    /// True if that vote was its second in one term.
    has_voted_twice: bool,
    /// The latest term in which it voted for a candidate whose log was behind its own.
    ahead_in: Option<u32>,
    /// The term and the index of the last entry in the latest request for its vote.
    candidate_log: (u32, u32),
    /// True if it has restarted in the current step.
    is_restarting: bool,
}

/// Collects the evidence for one of Raft's mechanisms.
pub struct Replies {
    guard: Guard,
    on: bool,
    servers: Vec<Server>,
}

impl Collector for Replies {
    fn observe(&mut self, attempts: &mut Attempts, node: NodeId, event: Event<'_>) {
        match event {
            Event::Request(id, op)
            | Event::Received(_, &StoreMsg::Raft(Message::Forward(id, op))) => {
                self.on_request(attempts, node, (id, op));
            }
            Event::Sent(&StoreMsg::Raft(Message::Relay(id, outcome))) => {
                attempts.answer(id, outcome);
            }
            Event::Sent(StoreMsg::Raft(Message::Append(append))) => {
                self.on_append(attempts, node, append);
            }
            Event::Response(id, Outcome::Refused) if self.guard == Guard::Majority => {
                // A server refuses a write if it knows no leader, so its own election has failed.
                let votes = latest_pieces(attempts, node, |act| matches!(act, Act::Lead(_)));
                let refused = attempts.serving(id).filter(|it| it.topic.0 == 0);
                refused.into_iter().for_each(|it| it.pieces.clone_from(&votes));
            }
            Event::Received(_, StoreMsg::Raft(Message::RequestVote(ballot))) => {
                self.servers[node.index()].candidate_log = (ballot.last_term, ballot.last_index);
            }
            Event::Received(from, StoreMsg::Raft(message)) => {
                self.on_reply(attempts, [from, node], message);
            }
            Event::Noted(StoreNote::Raft(note)) => self.on_note(attempts, node, *note),
            Event::Stepped(StoreState::Raft(state)) => {
                if matches!(self.guard, Guard::Session | Guard::StoredSession) {
                    self.check_records(attempts, node, state);
                }
                let everyone = NodeSet::first(self.servers.len()).iter();
                let server = &mut self.servers[node.index()];
                if std::mem::take(&mut server.is_restarting) {
                    record_losses(attempts, node, state.last_index() + 1..=server.last.0);
                }
                (server.leads, server.term) = (state.role() == Role::Leader, state.term());
                server.last = (state.last_index(), state.log().last_term());
                server.voters = everyone.filter(|id| state.members().is_voter(*id)).collect();
            }
            _ => {}
        }
    }
}

/// Makes a server that has lost these log entries a witness of the writes that it has acknowledged
/// in them.
fn record_losses(attempts: &mut Attempts, node: NodeId, lost: RangeInclusive<u32>) {
    let now = attempts.now;
    for write in attempts.recent().filter(|it| lost.contains(&it.topic.1)) {
        if write.pieces.iter().any(|piece| piece.remark == Some(Remark::EntryInMemory(node))) {
            write.witnesses.push((now, node));
        }
    }
}

/// Returns the evidence of a server's latest attempt at such an action.
fn latest_pieces(attempts: &mut Attempts, node: NodeId, is_wanted: fn(Act) -> bool) -> Vec<Piece> {
    let latest = attempts.recent().find(|attempt| attempt.actor == node && is_wanted(attempt.act));
    latest.map_or_else(Vec::new, |attempt| attempt.pieces.clone())
}

impl Replies {
    pub fn new(params: &Params) -> Self {
        let servers = vec![Server::default(); params.replicas as usize];
        Self { guard: params.guard, on: params.on, servers }
    }

    fn majority(&self, node: NodeId) -> usize {
        self.servers[node.index()].voters.len() / 2 + 1
    }

    fn on_request(&self, attempts: &mut Attempts, node: NodeId, (id, op): (OpId, Op)) {
        let (server, now) = (self.servers[node.index()], attempts.now);
        match (self.guard, op) {
            // A retry that reaches no leader leaves the evidence that a leader has collected.
            (Guard::Majority | Guard::Flush, Op::Write(..))
                if attempts.serving(id).is_none()
                    && (server.leads
                        || !attempts.recent().any(|it| it.serves(id) && it.topic.0 > 0)) =>
            {
                attempts.serve(node, (id, op), self.majority(node));
            }
            // A retry changes nothing, unless it reaches a new leader.
            (Guard::ReadIndex, Op::Read(_))
                if attempts
                    .serving(id)
                    .is_none_or(|it| server.leads && it.topic.0 < server.term) =>
            {
                let attempt = attempts.serve(node, (id, op), self.majority(node));
                if server.leads {
                    // Only a round that begins after the read confirms the leader.
                    attempt.topic = (server.term, server.round + 1);
                    attempt.add(Piece::reply(now, node));
                } else {
                    attempt.lack = Some(Remark::NotLeader(node));
                }
            }
            _ => {}
        }
    }

    /// Makes a leader the actor of a write, when it first sends the write's entry.
    fn on_append(&mut self, attempts: &mut Attempts, node: NodeId, append: &Append) {
        self.servers[node.index()].round = append.round;
        let Some(write) = append.entries.as_slice().first().and_then(|it| it.command) else {
            return;
        };
        if attempts.serving(write.id).is_some_and(|attempt| attempt.topic.0 < append.term) {
            let (request, now) = ((write.id, Op::Write(write.key, write.value)), attempts.now);
            let attempt = attempts.serve(node, request, self.majority(node));
            attempt.topic = (append.term, append.prev + 1);
            attempt.add(Piece::reply(now, node));
        }
    }

    fn vote(&self, attempts: &Attempts, voter: NodeId, term: u32, is_granted: bool) -> Piece {
        let vote = Piece::reply(attempts.now, voter);
        let remark = match (is_granted, self.servers[voter.index()]) {
            (false, Server { vote: Some((voted_in, other)), .. }) if voted_in == term => {
                Remark::VotedForOther(voter, other)
            }
            (false, _) => Remark::RefusesVote(voter),
            (_, server) if server.ahead_in == Some(term) => Remark::NewerLog(voter),
            _ if self.on || self.guard != Guard::Vote => return vote,
            (_, Server { has_voted_twice: true, .. }) => Remark::VotesTwice(voter),
            _ => Remark::VotesInMemory,
        };
        vote.noted(Worth::Invalid, remark)
    }

    fn on_reply(&self, attempts: &mut Attempts, [from, to]: [NodeId; 2], message: &Message) {
        let (term, round, matched) = match *message {
            Message::Vote { term, granted }
                if granted || matches!(self.guard, Guard::Vote | Guard::UpToDate) =>
            {
                let vote = self.vote(attempts, from, term, granted);
                if let Some(election) = attempts.open(to).find(|it| it.act == Act::Lead(term)) {
                    election.witnesses.extend(granted.then_some((vote.at, from)));
                    election.add(vote);
                }
                return;
            }
            Message::Appended { term, round, matched } => (term, round, matched),
            Message::Rejected { term, round, prev: 1.., .. } => (term, round, 0),
            _ => return,
        };
        let (now, is_voter) = (attempts.now, self.servers[to.index()].voters.contains(from));
        for attempt in attempts.open(to).filter(|attempt| is_voter && attempt.topic.0 == term) {
            let (reply, (_, wanted)) = (Piece::reply(now, from), attempt.topic);
            let piece = match attempt.act {
                Act::Answer(Op::Read(_)) if round >= wanted => reply,
                Act::Answer(Op::Read(_)) | Act::Apply(..) => continue,
                Act::Commit(_) if matched > 0 && matched + 1 == wanted => {
                    reply.noted(Worth::Invalid, Remark::OnlyOldEntry(from))
                }
                _ if matched < wanted => continue,
                _ if self.guard == Guard::Flush && !self.on => {
                    reply.noted(Worth::Invalid, Remark::EntryInMemory(from))
                }
                _ => reply,
            };
            attempt.add(piece);
        }
    }

    fn on_note(&mut self, attempts: &mut Attempts, node: NodeId, note: Note) {
        let (server, now, majority) =
            (self.servers[node.index()], attempts.now, self.majority(node));
        match (note, self.guard) {
            (Note::Restarted { .. }, Guard::Flush) => {
                self.servers[node.index()].is_restarting = true;
            }
            (Note::Voted { term, candidate }, _) => self.record_vote(node, term, candidate),
            (Note::StartedElection { term }, Guard::Majority | Guard::Vote | Guard::UpToDate) => {
                self.record_vote(node, term, node);
                let vote = self.vote(attempts, node, term, true);
                attempts.abandon(node);
                let election = attempts.begin(node, Act::Lead(term), majority);
                election.witnesses.push((now, node));
                election.add(vote);
            }
            (Note::BecameLeader { term }, Guard::OwnTerm | Guard::Membership) => {
                let is_change = self.guard == Guard::Membership;
                let act = if is_change { Act::Change(None) } else { Act::Commit(term) };
                let attempt = attempts.begin(node, act, majority);
                attempt.topic = (term, server.last.0 + 1);
                attempt.inherited = Some(server.last).filter(|(index, _)| *index > 0);
                attempt.add(Piece::reply(now, node));
            }
            (Note::BecameLeader { term }, _) => {
                let election = attempts.open(node).find(|attempt| attempt.act == Act::Lead(term));
                election.into_iter().for_each(|attempt| attempt.end = Some((now, true)));
            }
            (Note::Committed { index }, Guard::OwnTerm | Guard::Membership) => {
                for attempt in attempts.open(node) {
                    (attempt.end, attempt.result) = (Some((now, true)), index);
                }
            }
            // A request stays open, because the next leader may still answer it.
            (Note::BecameFollower { .. }, _) => {
                let own = attempts.open(node).filter(|it| !matches!(it.act, Act::Answer(_)));
                own.for_each(|attempt| attempt.end = Some((now, false)));
            }
            (Note::Admin(it @ (AdminNote::Started(change) | AdminNote::Refused(change, _))), _) => {
                let copies = latest_pieces(attempts, node, |act| act == Act::Change(None));
                let is_right = |it: &&mut Attempt| (it.actor, it.act) == (node, Act::Change(None));
                let has_committed =
                    attempts.recent().find(is_right).is_none_or(|it| it.taken_at().is_some());
                let attempt = attempts.begin(node, Act::Change(Some(change)), majority);
                attempt.is_harmless =
                    has_committed || change.action == AdminAction::TransferLeadership;
                attempt.pieces.extend(copies.into_iter().filter(|_| server.leads));
                attempt.end = Some((now, it == AdminNote::Started(change)));
            }
            _ => {}
        }
    }

    fn record_vote(&mut self, voter: NodeId, term: u32, candidate: NodeId) {
        let server = &mut self.servers[voter.index()];
        server.has_voted_twice = server.vote.is_some_and(|it| it.0 == term && it.1 != candidate);
        server.vote = Some((term, candidate));
        let (last_index, last_term) = server.last;
        if voter != candidate && server.candidate_log < (last_term, last_index) {
            server.ahead_in = Some(term);
        }
    }

    /// Looks up each write that a leader has just appended in its record of requests, and ends the
    /// attempts whose entries it has committed.
    fn check_records(&self, attempts: &mut Attempts, node: NodeId, state: &State) {
        let (before, now) = (self.servers[node.index()], attempts.now);
        let write_at = |index| state.log().entry(index)?.command;
        let index = state.last_index();
        let is_appended = state.role() == Role::Leader && index > before.last.0;
        if let Some(write) = write_at(index).filter(|_| is_appended) {
            let is_repeat = attempts.recent().any(|attempt| attempt.request == Some(write.id));
            // The leader applies the entries before this one first.
            let mut earlier = (state.commit_index() + 1..index).filter_map(write_at);
            let is_known = state.store().executed(write.id) || earlier.any(|it| it.id == write.id);
            let was_applied = attempts
                .recent()
                .any(|it| it.request == Some(write.id) && it.is_taken(now) == Some(true));
            let attempt = attempts.begin(node, Act::Apply(write.key, write.value), 1);
            (attempt.request, attempt.topic) = (Some(write.id), (state.term(), index));
            attempt.is_harmless = !is_repeat;
            let record = |label: &str| Piece::new(now, 0, label.to_owned());
            if self.guard == Guard::Session && !self.on {
                let lack = if is_repeat { Remark::UnnoticedRetry } else { Remark::NoRecord };
                attempt.lack = Some(lack);
            } else if is_known {
                attempt.result = ALREADY_APPLIED;
                attempt.add(record(tr!("seen before")).noted(Worth::Valid, Remark::KnownRetry));
            } else if was_applied && !self.on {
                attempt.add(record(tr!("looks new")).noted(Worth::Invalid, Remark::ErasedRecord));
            } else {
                attempt
                    .add(record(tr!("request" => "new")).noted(Worth::Valid, Remark::NewRequest));
            }
        }
        for attempt in attempts.open(node).filter(|it| it.topic.1 <= state.commit_index()) {
            attempt.end = Some((now, attempt.result != ALREADY_APPLIED));
        }
    }
}
