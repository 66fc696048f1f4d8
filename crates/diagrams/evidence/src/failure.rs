//! Puts a failed request into words.
//!
//! The timeline has no clients. It shows a request in the lane of its replica, so these sentences
//! name the replica instead of the client.

use super::diagram::lock;
use super::params::Params;
use super::values::value;
use figure::{Cause, Fact, FactKind, Reason, sentences};
use i18n::tr;
use machine::Time;
use protocols::store::client::{Op, Outcome};
use protocols::store::reason::Obstacle;
use sim::LossReason;
use store_kit::cluster::{Circumstance, ClientOperation, ClusterReport, LoggedMessage};

/// Describes a request that has failed, or is still waiting at the end of the run. An unknown
/// outcome need not be a timeout, because it also follows the refusal of a retry.
pub fn describe(report: &ClusterReport<'_>, request: &ClientOperation) -> String {
    let (replica, value) = (report.name(report.receiver(request)), value(request));
    match (request.op, request.outcome) {
        (Op::Read(_), Some(Outcome::Refused)) => tr!("The read at {replica} was refused."),
        (Op::Read(_), _) => tr!("The read at {replica} returned no value."),
        (Op::Write(..), Some(Outcome::Refused)) => {
            tr!("The write of {value} at {replica} was refused.")
        }
        (Op::Write(..), _) => tr!("The write of {value} at {replica} was not confirmed."),
    }
}

/// Returns the answer to "Why?" for the failed request with this index.
pub fn reason(params: &Params, report: &ClusterReport<'_>, index: usize) -> Reason {
    let request = &report.operations()[index];
    let is_refused = request.outcome == Some(Outcome::Refused);
    let kind = if is_refused { "request-refused" } else { "request-timed-out" };
    let mut reason = Reason::new(kind, describe(report, request), report.operation_targets(index))
        .because(report.cause(request))
        .because(lost_preparation(params, report, request));
    // The picture may show the write's value, although its client has given up.
    if !is_refused && matches!(request.op, Op::Write(..)) {
        reason.text = sentences(&reason.text, &report.describe_effect(request));
    }
    reason
}

/// Returns the lost messages that have left a replica without the lock or the stored data, if it
/// has refused a scripted request for that reason. Only the losses since its last answer count.
pub fn lost_preparation(
    params: &Params,
    report: &ClusterReport<'_>,
    request: &ClientOperation,
) -> Option<Cause> {
    let failure = report.failure(request).filter(|_| !params.is_raft())?;
    let peer = match failure.circumstance {
        Circumstance::Obstacle(Obstacle::NoLease, _) => lock(params).service(),
        Circumstance::Obstacle(Obstacle::Behind, _) => params.storage(),
        _ => return None,
    };
    let is_exchange = |it: &&LoggedMessage| {
        [(failure.node, peer), (peer, failure.node)].contains(&(it.from, it.to))
            && it.ended.is_some_and(|at| at <= failure.at)
    };
    let earlier = report.record.messages.sent_during(Time::ZERO, failure.at).iter().rev();
    let unanswered =
        earlier.filter(is_exchange).take_while(|it| it.to == peer || it.loss.is_some());
    let count = unanswered.filter(|it| it.loss == Some(LossReason::Random)).count();
    let replica = report.name(failure.node);
    let sentence = if peer == params.storage() {
        tr!("The network had lost {count} message between {replica} and the storage."
            | "The network had lost {count} messages between {replica} and the storage." % count)
    } else {
        tr!("The network had lost {count} message between {replica} and the lock service."
            | "The network had lost {count} messages between {replica} and the lock service."
                % count)
    };
    let fact = Fact::new(FactKind::MessagesLost).with("node", failure.node).with("peers", peer);
    let fact = fact.with("count", count).with("at", failure.at);
    (count > 0).then(|| Cause::new(fact, sentence).rests_on(failure.at))
}
