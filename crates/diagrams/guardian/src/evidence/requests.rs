//! The evidence for the answer to one client's request.

use super::{Act, Attempt, Attempts, Ending, Entry, Piece, Remark, Wait, Worth, entries};
use crate::config::cluster_config;
use crate::params::{Guard, Params};
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use protocols::quorum::QuorumSystem;
use protocols::store::client::{Op, Outcome};
use protocols::store::evidence::Evidence;
use protocols::store::lock::Epoch;
use protocols::store::reason::{Obstacle, Reason};
use protocols::store::register::VersionedValue;
use sim::Clock;
use store_kit::cluster::{Circumstance, ClientOperation, Failure, Record};

/// The facts of a run that all its requests share.
struct Context<'a> {
    params: &'a Params,
    record: &'a Record,
    /// The number of pieces that the mechanism requires.
    needed: usize,
    clocks: Vec<Clock>,
    /// Each rise of the storage's highest token.
    tokens: Vec<(Time, Epoch)>,
}

/// Returns the attempts to answer the requests that the mechanism guards, up to the time `until`.
pub fn attempts(
    params: &Params,
    record: &Record,
    operations: &[ClientOperation],
    until: Time,
) -> Vec<Attempt> {
    let n = params.replicas as u8;
    let quorum = |system: QuorumSystem| {
        (1..n.into()).find(|size| system.is_quorum(NodeSet::first(*size))).unwrap_or(n.into())
    };
    let (is_guarded, needed): (fn(Op) -> bool, _) = match params.guard {
        Guard::Majority | Guard::Flush => (is_write, quorum(QuorumSystem::majority(n))),
        Guard::ReadIndex | Guard::WriteBack => (is_read, quorum(QuorumSystem::majority(n))),
        Guard::Masking => (is_read, quorum(QuorumSystem::masking(n, 1))),
        Guard::Fencing => (|_| true, 1),
        Guard::CommitWait => (is_write, 0),
        _ => return Vec::new(),
    };
    let tokens = record.reasons_during(Time::ZERO, until).iter().filter_map(|it| match *it {
        (at, _, Reason::Evidence(Evidence::Raised(token))) => Some((at, token)),
        _ => None,
    });
    let clocks = cluster_config(params).clocks;
    let context = Context { params, record, needed, clocks, tokens: tokens.collect() };
    let guarded = operations.iter().filter(|it| is_guarded(it.op));
    guarded.flat_map(|operation| Request::attempts(&context, operation, until)).collect()
}

fn is_write(op: Op) -> bool {
    matches!(op, Op::Write(..))
}

fn is_read(op: Op) -> bool {
    !is_write(op)
}

/// The reader of one request's entries in the record.
struct Request<'a> {
    context: &'a Context<'a>,
    operation: &'a ClientOperation,
    /// The first attempt has no evidence, and stands for the request until a server takes it up.
    attempts: Attempts,
    /// The replies to a register's read, until it writes its value back.
    replies: Vec<(NodeId, VersionedValue)>,
    /// True if the storage has accepted the request.
    is_accepted: bool,
}

impl<'a> Request<'a> {
    /// Returns a request's attempts, each of which stands for it until the next begins.
    fn attempts(
        context: &'a Context<'a>,
        operation: &'a ClientOperation,
        until: Time,
    ) -> Vec<Attempt> {
        let until = operation.ended.unwrap_or(until).min(until);
        let recorded = context.record.request(operation, until);
        let Some(first) = recorded.attempts().next() else { return Vec::new() };
        let attempts = Attempts { now: operation.invoked, ..Attempts::default() };
        let mut request =
            Self { context, operation, attempts, replies: Vec::new(), is_accepted: false };
        let is_timed = context.params.guard == Guard::CommitWait;
        request.begin(first.server).lack = is_timed.then_some(Remark::NoTimestamp);
        for (at, node, entry) in entries(context.record, operation.invoked, until) {
            request.attempts.now = at;
            request.read(node, entry);
            if let Some(index) = request.attempts.list.iter().position(|it| request.is_answer(it)) {
                // A retry can reach another server, or arrive after the answer has left.
                request.attempts.list.truncate(index + 1);
                break;
            }
        }
        if let Some(outcome @ (Outcome::Refused | Outcome::Unknown)) = operation.ended_by(until) {
            let failure = recorded.failures().next_back().map(|(_, it)| it);
            request.fail(until, outcome, failure);
        }
        let mut list = request.attempts.list;
        for index in 1..list.len() {
            list[index - 1].superseded = Some(list[index].began);
        }
        list
    }

    /// Returns true if the attempt has confirmed the write, or has returned the client's value.
    fn is_answer(&self, attempt: &Attempt) -> bool {
        attempt.taken_at().is_some()
            && (is_write(self.operation.op)
                || matches!(self.operation.outcome, Some(Outcome::Read(it, _)) if it == attempt.result))
    }

    fn begin(&mut self, server: NodeId) -> &mut Attempt {
        self.replies.clear();
        let attempt =
            self.attempts.begin(server, Act::Answer(self.operation.op), self.context.needed);
        attempt.request = Some(self.operation.id);
        attempt
    }

    /// Returns the position of the attempt in which a server is collecting evidence.
    fn open(&self, server: NodeId) -> Option<usize> {
        let list = &self.attempts.list;
        (1..list.len()).rfind(|index| list[*index].actor == server && list[*index].end.is_none())
    }

    /// Returns the attempt in which a server is collecting evidence, and begins it if necessary.
    fn attempt(&mut self, server: NodeId) -> &mut Attempt {
        match self.open(server) {
            Some(index) => &mut self.attempts.list[index],
            None => self.begin(server),
        }
    }

    fn end(&mut self, server: NodeId, ending: Ending) -> Option<&mut Attempt> {
        let (index, now) = (self.open(server)?, self.attempts.now);
        let attempt = &mut self.attempts.list[index];
        attempt.end = Some((now, ending));
        Some(attempt)
    }

    /// Ends a request that has not succeeded, and whose last retry has met with `failure`.
    fn fail(&mut self, ended: Time, outcome: Outcome, failure: Option<Failure>) {
        let is_cut_off = failure.is_some_and(|it| match it.circumstance {
            Circumstance::Obstacle(Obstacle::TooFewReplies(_, spare), silence) => {
                !it.is_forwarded && silence.blocked.len() > spare.into()
            }
            _ => false,
        });
        let is_blocked = outcome == Outcome::Refused || is_cut_off && is_read(self.operation.op);
        let ending = if is_blocked { Ending::Blocked } else { Ending::Unanswered };
        let refusal =
            failure.and_then(|it| Some((it.at, it.node, remark(it.node, it.circumstance)?)));
        // A write keeps its evidence, because the refusal of a retry does not undo it.
        let keeps_evidence = is_write(self.operation.op) && self.attempts.list.len() > 1;
        if let Some((at, server, remark)) = refusal.filter(|_| !keeps_evidence) {
            self.attempts.now = self.attempts.list.iter().map(|it| it.began).fold(at, Time::max);
            self.begin(server).lack = Some(remark);
        }
        if let Some(last) = self.attempts.list.last_mut() {
            last.end.get_or_insert((ended, ending));
        }
    }

    fn read(&mut self, node: NodeId, entry: Entry) {
        match entry {
            // A deposed leader refuses its reads, but the next leader may still commit its writes.
            Entry::NoQuorum | Entry::Evidence(Evidence::Resigned) => {
                let is_refused = is_read(self.operation.op);
                self.end(node, if is_refused { Ending::Blocked } else { Ending::Unanswered });
            }
            Entry::Evidence(evidence) => self.read_evidence(node, evidence),
            Entry::Crashed => _ = self.end(node, Ending::Unanswered),
            Entry::Admin(_) => {}
        }
    }

    fn read_evidence(&mut self, node: NodeId, evidence: Evidence) {
        let (own, now) = (self.operation.id, self.attempts.now);
        match evidence {
            Evidence::Answered(id, outcome) if id == own => {
                if let (Some(attempt), Outcome::Read(value, _)) =
                    (self.end(node, Ending::Taken), outcome)
                {
                    attempt.result = value;
                }
            }
            Evidence::Appended(id, index, _) if id == own => {
                self.attempt(node).entry.get_or_insert(index);
            }
            Evidence::Support(id, servers) if id == own => self.add_support(node, servers),
            Evidence::Reply(id, from, copy) if id == own => self.add_reply(node, from, copy),
            Evidence::Token(id, token) if id == own => self.add_token(node, token, None),
            Evidence::Checked(id, holder, token, is_accepted) if id == own => {
                self.add_token(holder, token, Some(is_accepted));
            }
            Evidence::Waits(id, stamp, needed) if id == own => {
                // No replica could give a later write a lower timestamp.
                let is_past = self.context.clocks.iter().all(|it| it.read(now).latest() >= stamp);
                let attempt = self.attempt(node);
                if attempt.wait.is_none() {
                    attempt.wait = Some(Wait { stamp, from: now, needed });
                    attempt.is_harmless = is_past;
                }
            }
            _ => {}
        }
    }

    fn add_support(&mut self, server: NodeId, supporters: NodeSet) {
        let (Params { guard, on, .. }, now) = (self.context.params, self.attempts.now);
        if *guard == Guard::Masking {
            return;
        } else if !self.replies.is_empty() {
            // The read has begun to write its value back, which collects other copies.
            self.begin(server);
        }
        let attempt = self.attempt(server);
        for from in supporters.iter() {
            let piece = Piece::reply(now, from);
            attempt.add(if *guard == Guard::Flush && !on && from != server {
                piece.noted(Worth::Invalid, Remark::EntryInMemory(from))
            } else {
                piece
            });
        }
    }

    /// Adds a reply. Under masking quorums every reply counts, and otherwise only the newest value.
    fn add_reply(&mut self, server: NodeId, from: NodeId, copy: VersionedValue) {
        let (is_masking, now) = (self.context.params.guard == Guard::Masking, self.attempts.now);
        self.attempt(server);
        self.replies.retain(|(other, _)| *other != from);
        self.replies.push((from, copy));
        let replies = self.replies.clone();
        let newest = replies.iter().map(|(_, copy)| *copy).max();
        let forgeries = replies.iter().filter(|(_, copy)| copy.is_forged()).count();
        let attempt = self.attempt(server);
        attempt.is_harmless = is_masking && !newest.is_some_and(VersionedValue::is_forged);
        for (from, copy) in replies {
            let piece = Piece::reply(now, from);
            attempt.add(if copy.is_forged() && forgeries == 1 {
                piece.noted(Worth::Forged, Remark::SoleForgery(from, copy.value))
            } else if copy.is_forged() {
                piece.noted(Worth::Forged, Remark::SpreadForgery(copy.value))
            } else if !is_masking && Some(copy) < newest {
                piece.noted(Worth::Invalid, Remark::OlderCopy(from))
            } else {
                piece
            });
        }
    }

    /// Adds a holder's token. `is_accepted` is the storage's decision, once the token has reached it.
    fn add_token(&mut self, holder: NodeId, token: Epoch, is_accepted: Option<bool>) {
        let (Context { params, tokens, .. }, now) = (self.context, self.attempts.now);
        let highest =
            tokens[..tokens.partition_point(|it| it.0 <= now)].last().map_or(0, |it| it.1);
        let (worth, remark) = match is_accepted {
            _ if !params.on && token < highest => {
                (Worth::Invalid, Remark::OldTokenUnchecked(highest))
            }
            _ if !params.on => (Worth::Invalid, Remark::TokenUnchecked),
            None => (Worth::Invalid, Remark::TokenInFlight),
            Some(true) => (Worth::Valid, Remark::TokenAccepted),
            Some(false) => (Worth::Invalid, Remark::TokenRejected(highest)),
        };
        self.is_accepted |= is_accepted == Some(true);
        // The rejection of a retry does not undo a write that the storage has executed.
        let is_executed = self.is_accepted && is_write(self.operation.op);
        let attempt = self.attempt(holder);
        if attempt.count(now) > 0 {
            return;
        }
        (attempt.is_harmless, attempt.tokens) = (token >= highest, Some((token, highest)));
        attempt.add(Piece::new(now, 0, tr!("token {token}")).noted(worth, remark));
        if is_accepted == Some(false) {
            self.end(holder, if is_executed { Ending::Unanswered } else { Ending::Blocked });
        }
    }
}

/// Returns the remark on a server that has not taken a request up, if that is the circumstance.
fn remark(server: NodeId, circumstance: Circumstance) -> Option<Remark> {
    let Circumstance::Obstacle(obstacle, _) = circumstance else { return None };
    Some(match obstacle {
        Obstacle::NoLeader(_) => Remark::NoLeader(server),
        Obstacle::NotLeader => Remark::NotLeader(server),
        Obstacle::NoLease => Remark::NoLease(server),
        Obstacle::Behind => Remark::NotLoaded(server),
        _ => return None,
    })
}
