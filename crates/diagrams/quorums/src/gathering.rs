//! The quorum of a scripted request, as it grows with the replies.
//!
//! The *coordinator* is the replica that receives the request. It counts itself first, and then each
//! replica that confirms a write's copy or answers a read's query.

use super::replies;
use diagram_kit::cast::progress;
use machine::{NodeId, NodeSet, Time};
use protocols::quorum::QuorumSystem;
use protocols::store::client::{Op, OpId, Outcome};
use store_kit::cluster::{ClientOperation, ClusterReport, LoggedMessage, Purpose};

/// A reply that the coordinator has counted.
#[derive(Clone, Copy)]
pub struct Reply<'a> {
    pub from: NodeId,
    /// The time of its arrival.
    pub at: Time,
    /// The message, unless the reply is the coordinator's own.
    pub message: Option<&'a LoggedMessage>,
}

/// The progress of a request at the time of a report.
pub struct Gathering<'a> {
    pub request: &'a ClientOperation,
    pub coordinator: NodeId,
    /// The request's messages that have been sent.
    pub messages: Vec<&'a LoggedMessage>,
    /// The counted replies, in the order of their arrival.
    pub replies: Vec<Reply<'a>>,
}

pub fn is_write(request: &ClientOperation) -> bool {
    matches!(request.op, Op::Write(..))
}

/// Returns true if the request with this id is a write.
pub fn is_write_id(report: &ClusterReport<'_>, id: OpId) -> bool {
    let all = report.operations();
    let begun = &all[..all.partition_point(|it| it.invoked <= report.now)];
    begun.iter().rfind(|it| it.id == id).is_some_and(is_write)
}

impl<'a> Gathering<'a> {
    /// Follows a request that needs one of `quorums`.
    pub fn of(
        report: &ClusterReport<'a>,
        request: &'a ClientOperation,
        quorums: &QuorumSystem,
    ) -> Self {
        let (coordinator, is_write) = (report.receiver(request), is_write(request));
        let sent = report.record.messages.sent_during(request.invoked, report.now).iter();
        let messages: Vec<_> = sent.filter(|it| it.operation == Some(request.id)).collect();
        let recorded = replies::quorum(report, request);
        let until = recorded
            .map(|(at, _)| at)
            .or(request.ended)
            .map_or(report.now, |at| at.min(report.now));
        // A crash makes the coordinator forget its replies.
        let crash = report
            .record
            .outages(until)
            .into_iter()
            .rfind(|it| it.is_crash && it.node == coordinator);
        let period = crash.map_or(Time::ZERO, |it| it.from)..=until;
        let reply = |it: &&'a LoggedMessage| {
            let arrival = it.ended.filter(|_| it.loss.is_none());
            let (from, at, message) = match (it.purpose, is_write) {
                (Purpose::Ack, true) | (Purpose::Found(_), false) => (it.from, arrival?, Some(*it)),
                (Purpose::Copy(_) | Purpose::Response(Outcome::Written), true) => {
                    (coordinator, it.sent, None)
                }
                (_, false) if it.from == request.id.client => (coordinator, arrival?, None),
                _ => return None,
            };
            let is_member =
                at < until || recorded.is_none_or(|(_, members)| members.contains(from));
            (period.contains(&at) && is_member).then_some(Reply { from, at, message })
        };
        let mut replies: Vec<_> = messages.iter().filter_map(reply).collect();
        machine::sort_by_key(&mut replies, |it| it.at);
        let mut members = NodeSet::default();
        replies.retain(|it| {
            let has_begun = it.from == coordinator || members.contains(coordinator);
            has_begun
                && (recorded.is_some() || !quorums.is_quorum(members))
                && members.insert(it.from)
        });
        Self { request, coordinator, messages, replies }
    }

    /// Returns the replicas whose replies have been counted.
    pub fn members(&self) -> NodeSet {
        self.replies.iter().map(|it| it.from).collect()
    }

    /// Returns the share of a member's column that the quorum's region covers at `now`. The region
    /// starts to grow when the reply arrives, and is complete before the client has its answer.
    pub fn grown_share(&self, member: NodeId, now: Time) -> f32 {
        let reply = self.replies.iter().find(|it| it.from == member);
        let Some(&Reply { at, message: Some(message), .. }) = reply else { return 1.0 };
        let remaining = self.request.ended.unwrap_or(Time::MAX).saturating_sub(at);
        progress(at, at + ((at - message.sent) / 5).min(remaining / 3), now)
    }
}
