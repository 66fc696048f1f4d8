//! The quorums that requests really used, as their coordinators have recorded them.

use figure::{Fact, FactKind};
use machine::{NodeSet, Time};
use protocols::store::client::{Op, OpId, Outcome};
use protocols::store::reason::{Reason, Source};
use store_kit::cluster::{ClientOperation, ClusterReport, EventKind, ids};

/// Returns the time at which a successful request had its quorum, and the members. A read has no
/// recorded quorum if a Byzantine replica has answered it, or if it has outvoted a newer reply.
pub fn quorum(report: &ClusterReport<'_>, request: &ClientOperation) -> Option<(Time, NodeSet)> {
    if let Op::Read(_) = request.op {
        let origin = report.origin(request)?;
        let Source::Replies(members) = origin.source else { return None };
        return Some((origin.at, members));
    }
    let ended = request.ended.filter(|ended| request.answered_by(*ended))?;
    let mut reasons = report.record.reasons_during(request.invoked, ended).iter();
    reasons.find_map(|&(at, _, reason)| match reason {
        Reason::Acknowledged(id, members) if id == request.id => Some((at, members)),
        _ => None,
    })
}

/// The quorums of a read, and of a write that had finished before the read began.
pub struct UsedQuorums {
    pub read: NodeSet,
    pub write: NodeSet,
    /// The id of the write.
    pub write_id: OpId,
    /// The times at which the write and the read had their quorums.
    pub times: [Time; 2],
    /// The fact that the quorums overlap, or that they are disjoint.
    pub fact: Fact,
}

impl UsedQuorums {
    /// Returns the quorums of a read and of the write that it had to see. That is the write which a
    /// stale read has missed, or else the write whose value it has returned.
    pub fn of(report: &ClusterReport<'_>, request: &ClientOperation) -> Option<Self> {
        let (Op::Read(key), Outcome::Read(value, _)) = (request.op, request.outcome?) else {
            return None;
        };
        let value = report.newer_value(request).map_or(value, |(_, newer)| newer);
        let earlier = report.operations().iter().find(|it| it.op == Op::Write(key, value));
        let earlier = earlier.filter(|write| write.answered_by(request.invoked))?;
        let ((written, write), (at, read)) = (quorum(report, earlier)?, quorum(report, request)?);
        let is_disjoint = read.intersection(write).is_empty();
        let fact = Fact::new(if is_disjoint {
            FactKind::QuorumsDisjoint
        } else {
            FactKind::QuorumsOverlap
        })
        .with("client", report.names.name(request.id.client))
        .with("operation", request.id.number)
        .with("node", report.receiver(request))
        .with("peers", ids(read))
        .with("value", value)
        .with("write-quorum", ids(write))
        .with("at", at);
        // An overlap explains nothing if the replica has lost its disk since the write.
        let shared = read.intersection(write);
        let has_lost_disk = report.record.events.iter().any(|event| {
            event.kind == EventKind::Restarted(true)
                && shared.contains(event.node)
                && (earlier.invoked..=at).contains(&event.at)
        });
        (!has_lost_disk).then_some(Self {
            read,
            write,
            write_id: earlier.id,
            times: [written, at],
            fact,
        })
    }

    /// Returns the replicas in both quorums.
    pub fn shared(&self) -> NodeSet {
        self.read.intersection(self.write)
    }
}
