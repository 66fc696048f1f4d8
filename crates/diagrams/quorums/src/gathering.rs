//! The quorum of a scripted request, as it grows with the replies.
//!
//! The *coordinator* is the replica that receives the request. It reports each reply that it counts.

use super::replies;
use diagram_kit::cast::progress;
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::{Op, OpId};
use store_kit::cluster::{ClientOperation, ClusterReport, LoggedMessage, Reply};

/// The progress of a request at the time of a report.
pub struct Gathering<'a> {
    pub request: &'a ClientOperation,
    pub coordinator: NodeId,
    /// The request's messages that have been sent.
    pub messages: Vec<&'a LoggedMessage>,
    /// The counted replies, in the order of their arrival.
    pub replies: Vec<Reply>,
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
    /// Reads a request from the record.
    pub fn of(report: &ClusterReport<'a>, request: &'a ClientOperation) -> Self {
        let sent = report.record.messages.sent_during(request.invoked, report.now).iter();
        let messages = sent.filter(|it| it.operation == Some(request.id)).collect();
        let complete = replies::quorum(report, request).map(|(at, _)| at);
        let replies = report.request(request).replies(complete);
        Self { request, coordinator: report.receiver(request), messages, replies }
    }

    /// Returns the message that has brought a reply. The coordinator's own reply has none.
    pub fn message_of(&self, reply: &Reply) -> Option<&'a LoggedMessage> {
        let has_arrived = |it: &&LoggedMessage| it.arrival().is_some_and(|at| at <= reply.at);
        let from_member = self.messages.iter().copied().filter(|it| it.purpose.is_reply());
        from_member
            .filter(|it| (it.from, it.to) == (reply.from, self.coordinator))
            .rfind(has_arrived)
    }

    /// Returns the replicas whose replies have been counted.
    pub fn members(&self) -> NodeSet {
        self.replies.iter().map(|it| it.from).collect()
    }

    /// Returns the share of a member's column that the quorum's region covers at `now`. The region
    /// starts to grow when the reply arrives, and is complete before the client has its answer.
    pub fn grown_share(&self, member: NodeId, now: Time) -> f32 {
        let reply = self.replies.iter().find(|it| it.from == member);
        let Some((at, message)) = reply.and_then(|it| Some((it.at, self.message_of(it)?))) else {
            return 1.0;
        };
        let remaining = self.request.ended.unwrap_or(Time::MAX).saturating_sub(at);
        progress(at, at + ((at - message.sent) / 5).min(remaining / 3), now)
    }
}
