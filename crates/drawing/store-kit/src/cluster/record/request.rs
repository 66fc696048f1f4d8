//! One request at one time: its attempts, and the circumstance in which each has failed or waits.
//!
//! A request travels from server to server as one message at a time, and so does its answer. An
//! attempt's *circumstance* is the latest event on that path: a reason that a server reported, a lost
//! message or a crash. The server at which the path last arrived is its *holder*.

use super::Record;
use crate::cluster::ClientOperation;
use diagram_kit::record::Attempt;
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::Value;
use protocols::store::reason::{Obstacle, Source};
use sim::LossReason;
use std::mem::discriminant;

/// A report about one attempt. Most attempts succeed, so the large variants are boxed.
#[derive(Clone, Debug)]
pub enum AttemptReport {
    /// The holder of a retried request now waits in this circumstance, or has ceased to wait.
    Waiting(Option<Box<Failure>>),
    /// The server has counted a reply. A run records these only while it logs its messages.
    Reply(Reply),
    /// The client has given the attempt up.
    Failed(Box<Failure>),
    /// The attempt has returned a value from this origin.
    Read(Origin),
}

/// A reply that a server has counted toward a quorum. It may be the server's own.
#[derive(Clone, Copy, Debug)]
pub struct Reply {
    /// The time at which it was counted.
    pub at: Time,
    /// The replying server.
    pub from: NodeId,
    /// The value that it has reported or confirmed.
    pub value: Value,
}

/// A request as far as it has happened at one time.
#[derive(Clone, Copy)]
pub struct Request<'a> {
    record: &'a Record,
    operation: &'a ClientOperation,
    /// The time that is shown, or the request's end if that is earlier.
    until: Time,
}

impl Record {
    /// Returns a request as of `now`.
    pub fn request<'a>(&'a self, operation: &'a ClientOperation, now: Time) -> Request<'a> {
        let until = operation.ended.map_or(now, |ended| ended.min(now));
        Request { record: self, operation, until }
    }
}

impl<'a> Request<'a> {
    /// Returns the attempts so far.
    pub fn attempts(self) -> impl DoubleEndedIterator<Item = &'a Attempt> {
        self.record.requests.attempts(self.operation.id, self.operation.invoked, self.until)
    }

    fn reports(self, attempt: &'a Attempt) -> impl DoubleEndedIterator<Item = &'a AttemptReport> {
        self.record.requests.reports(attempt, self.until)
    }

    /// Returns the replies that the request's server counts, in their order. They outlast an attempt,
    /// but a crash makes the server forget them, unless the request has had its quorum by `complete`.
    pub fn replies(self, complete: Option<Time>) -> Vec<Reply> {
        let until = complete.map_or(self.until, |at| at.min(self.until));
        let (outages, mut replies) = (self.record.outages(until), Vec::<Reply>::new());
        for attempt in self.attempts() {
            let crash = outages.iter().rfind(|it| it.is_crash && it.node == attempt.server);
            for report in self.reports(attempt) {
                if let AttemptReport::Reply(reply) = report
                    && (crash.map_or(Time::ZERO, |it| it.from)..=until).contains(&reply.at)
                    && replies.iter().all(|earlier| earlier.from != reply.from)
                {
                    replies.push(*reply);
                }
            }
        }
        replies
    }

    /// Returns true if the client is still waiting for its latest attempt.
    pub fn is_pending(self) -> bool {
        self.operation.ended != Some(self.until)
    }

    fn failure_of(self, attempt: &'a Attempt) -> Option<Failure> {
        self.reports(attempt).find_map(|report| match report {
            AttemptReport::Failed(failure) => Some(**failure),
            _ => None,
        })
    }

    /// Returns the attempts that have failed so far in a recorded circumstance.
    pub fn failures(self) -> impl DoubleEndedIterator<Item = (&'a Attempt, Failure)> {
        self.attempts().filter_map(move |attempt| Some((attempt, self.failure_of(attempt)?)))
    }

    /// Returns the circumstance of each attempt that the client has given up, unless they are all
    /// alike. An attempt has none if its holder has reported no obstacle.
    pub fn mixed_failures(self) -> Option<Vec<Option<Failure>>> {
        let mut ends: Vec<_> = self.attempts().map(|attempt| self.failure_of(attempt)).collect();
        if self.is_pending() {
            ends.pop();
        }
        let is_like_first = |end: &Option<Failure>| match (ends[0], end) {
            (Some(first), Some(other)) => first.is_like(other),
            (first, other) => first.is_none() && other.is_none(),
        };
        (!ends.iter().all(is_like_first)).then_some(ends)
    }

    /// Returns the latest attempt of a pending request that has been retried, if its holder is
    /// waiting for replies.
    pub fn waiting(self) -> Option<(&'a Attempt, Failure)> {
        let attempt = self.attempts().next_back().filter(|_| self.is_pending())?;
        let latest = self.reports(attempt).rev().find_map(|report| match report {
            AttemptReport::Waiting(waiting) => Some(waiting),
            _ => None,
        });
        Some((attempt, **latest?.as_ref()?))
    }

    /// Returns the attempt that explains why the request has no successful answer. It is the one
    /// that waits for replies, or else the latest failed one. A lost retry is not to blame if an
    /// earlier attempt has failed anyway.
    pub fn blamed(self) -> Option<(&'a Attempt, Failure)> {
        if self.operation.answered_by(self.until) {
            return None;
        }
        if let Some(waiting) = self.waiting() {
            return Some(waiting);
        }
        let mut failures = self.failures().rev();
        let latest = failures.next()?;
        let setback = latest.1.is_chance().then(|| failures.find(|(_, it)| it.is_setback()));
        setback.flatten().or(Some(latest))
    }

    /// Returns the origin of the value that a read has returned.
    pub fn origin(self) -> Option<Origin> {
        match self.reports(self.attempts().next_back()?).next_back()? {
            AttemptReport::Read(origin) => Some(*origin),
            _ => None,
        }
    }
}

/// The latest recorded event on the path of one attempt that has not succeeded.
#[derive(Clone, Copy, Debug)]
pub struct Failure {
    /// The time of the event.
    pub at: Time,
    /// The holder of the request, or the sender of the message.
    pub node: NodeId,
    /// The event.
    pub circumstance: Circumstance,
    /// True if the server has forwarded the request, and lacks only the answer to that message.
    pub is_forwarded: bool,
    /// True if a working link has lost the refusal that followed the event.
    pub is_refusal_lost: bool,
}

impl Failure {
    pub(super) fn new(at: Time, node: NodeId, circumstance: Circumstance) -> Self {
        Self { at, node, circumstance, is_forwarded: false, is_refusal_lost: false }
    }

    /// Returns true if the request has found no leader, or has lost it.
    #[must_use]
    pub fn is_leaderless(&self) -> bool {
        use Obstacle::{NoLeader, NotLeader, SteppedDown};
        matches!(
            self.circumstance,
            Circumstance::Obstacle(NoLeader(_) | NotLeader | SteppedDown, _)
        )
    }

    /// Returns true if both attempts have ended at the same process, in the same kind of event.
    fn is_like(&self, other: &Self) -> bool {
        self.node == other.node
            && match (self.circumstance, other.circumstance) {
                (Circumstance::Obstacle(own, _), Circumstance::Obstacle(other, _)) => {
                    discriminant(&own) == discriminant(&other)
                }
                (own, other) => own == other,
            }
    }

    /// Returns true if the attempt would have failed without random loss, and with a longer timeout.
    fn is_setback(&self) -> bool {
        match self.circumstance {
            Circumstance::Obstacle(Obstacle::TooFewReplies(_, spare), silence) => {
                Silence { lost: NodeSet::default(), ..silence }.servers().len() > spare.into()
            }
            Circumstance::Obstacle(..) | Circumstance::Crashed | Circumstance::Paused => true,
            Circumstance::Lost(_, reason) => !is_chance(reason),
            Circumstance::InFlight(_) => false,
        }
    }

    /// Returns true if a working link has lost a message on the path.
    pub(super) fn is_chance(&self) -> bool {
        matches!(self.circumstance, Circumstance::Lost(_, reason) if is_chance(reason))
    }
}

/// Returns true if a message was lost although its link and its receiver were working.
pub(super) fn is_chance(reason: LossReason) -> bool {
    !matches!(reason, LossReason::Cut | LossReason::Down)
}

/// An event that kept a request from succeeding.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Circumstance {
    /// The server reported an obstacle. If it lacked replies, faults may explain some of them.
    Obstacle(Obstacle, Silence),
    /// A message on the path was lost.
    Lost(Hop, LossReason),
    /// A message on the path was still in flight when the client gave up.
    InFlight(Hop),
    /// The holder crashed.
    Crashed,
    /// The holder was paused when the client gave up.
    Paused,
}

/// The servers whose replies a request lacks, by their fault. A server may have several.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Silence {
    /// A blocked link stopped a message to or from these servers.
    pub blocked: NodeSet,
    /// These servers were down when a message should have reached them.
    pub down: NodeSet,
    /// These servers were paused.
    pub paused: NodeSet,
    /// A working link lost a message to or from these servers.
    pub lost: NodeSet,
}

impl Silence {
    /// Returns the servers that have any fault.
    pub fn servers(self) -> NodeSet {
        self.blocked.union(self.down).union(self.paused).union(self.lost)
    }
}

/// The receiver and the direction of a message on the path of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Hop {
    /// The receiver.
    pub to: NodeId,
    /// True if the message carries the answer, and false if it carries the request.
    pub is_answer: bool,
}

/// The origin of the value that a read returned.
#[derive(Clone, Copy, Debug)]
pub struct Origin {
    /// The time at which the server chose the value.
    pub at: Time,
    /// The server that chose the value.
    pub node: NodeId,
    /// The data from which it chose.
    pub source: Source,
}
