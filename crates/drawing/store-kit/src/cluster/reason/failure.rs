//! Puts the recorded circumstance of a failed request into words.

use super::attempts::describe_attempts;
use super::silence::names_partition;
use super::{ids, recorded};
use crate::cluster::analysis::ClientOperation;
use crate::cluster::record::{Circumstance, Failure, Hop, Request};
use crate::cluster::report::ClusterReport;
use figure::{Cause, FactKind, sentences};
use i18n::tr;
use machine::NodeSet;
use protocols::store::client::Outcome;
use protocols::store::reason::Obstacle;
use sim::LossReason;

impl ClusterReport<'_> {
    /// Returns a request as far as it has happened at the report's time.
    pub fn request<'a>(&'a self, request: &'a ClientOperation) -> Request<'a> {
        self.record.request(request, self.now)
    }

    /// Returns the circumstance of the attempt that is [to blame](Request::blamed) for a request.
    pub fn failure(&self, request: &ClientOperation) -> Option<Failure> {
        self.request(request).blamed().map(|(_, failure)| failure)
    }

    /// Returns the recorded causes of a request that was refused, has timed out or is still waiting.
    /// They describe one attempt if all attempts have ended alike, and otherwise count the endings.
    pub(super) fn failure_causes(&self, request: &ClientOperation) -> Option<Vec<Cause>> {
        let entry = self.request(request);
        let (attempt, failure) = entry.blamed()?;
        let mut cause = self.describe_failure(request, failure);
        let holds = self.holds_of_failure(request, failure);
        let faults =
            self.silence_causes(request, failure).into_iter().chain(self.leader_loss(failure));
        let background = holds.into_iter().chain(faults);
        let is_latest = entry.attempts().next_back() == Some(attempt);
        match failure.circumstance {
            Circumstance::Obstacle(Obstacle::TooFewReplies(peers, _), _)
                if is_latest && entry.is_pending() =>
            {
                let (name, peers) = (self.name(failure.node), self.group(peers));
                cause.sentence = tr!("{name} has too few replies, and is waiting for {peers}.");
            }
            _ if let Some(failures) = entry.mixed_failures() => {
                // Only a partition outlasts the attempts, so no other fault gets a sentence. The
                // count names the partition itself if it has blocked an attempt, but does not say
                // that it leaves no majority.
                let mut ends = failures.iter().flatten().map(|it| it.circumstance);
                let is_named = ends.any(|it| matches!(it, Circumstance::Lost(_, LossReason::Cut)));
                let is_minority = |it: &Cause| {
                    it.basis.causes.iter().any(|fact| fact.kind == FactKind::NoMajority)
                };
                let (partition, others): (Vec<_>, Vec<_>) = background
                    .partition(|it| names_partition(it) && (!is_named || is_minority(it)));
                cause.sentence = describe_attempts(&failures);
                others.into_iter().for_each(|other| cause.basis.extend(other.basis));
                return Some([cause].into_iter().chain(partition).collect());
            }
            // A server answers a retry with its stored refusal, even if it has become the leader.
            _ if !is_latest || (failure.is_leaderless() && failure.at < attempt.sent) => {
                cause.sentence = sentences(tr!("An earlier attempt failed."), &cause.sentence);
            }
            _ if attempt.number > 1 => {
                cause.sentence = sentences(tr!("The retry failed too."), &cause.sentence);
            }
            _ => {}
        }
        let mut causes: Vec<_> = [cause].into_iter().chain(background).collect();
        // The loss explains the timeout. It is no cause of the failure, so it adds no fact.
        if failure.is_refusal_lost && request.outcome != Some(Outcome::Refused) {
            let last = causes.last_mut()?;
            last.sentence = sentences(&last.sentence, tr!("The refusal was lost."));
        }
        Some(causes)
    }

    fn describe_failure(&self, request: &ClientOperation, failure: Failure) -> Cause {
        let Failure { at, node, circumstance, .. } = failure;
        let name = self.endpoint_name(node);
        let state = |(kind, sentence): (FactKind, String), peers: NodeSet| {
            let fact = self.request_fact(kind, request, node);
            recorded(
                if peers.is_empty() { fact } else { fact.with("peers", ids(peers)) },
                at,
                sentence,
            )
        };
        let about_hop = |kind, hop: Hop, sentence| {
            recorded(
                self.request_fact(kind, request, node).with("to", self.names.name(hop.to)),
                at,
                sentence,
            )
        };
        let nobody = NodeSet::default();
        match circumstance {
            Circumstance::Crashed => {
                state((FactKind::ServerCrashed, tr!("{name} crashed before it answered.")), nobody)
            }
            Circumstance::Paused => {
                state((FactKind::ServerPaused, tr!("{name} was paused.")), nobody)
            }
            Circumstance::InFlight(hop) => {
                let sentence = describe_flight(&name, &self.endpoint_name(hop.to), hop.is_answer);
                about_hop(FactKind::InFlight, hop, sentence)
            }
            Circumstance::Lost(hop, reason) => {
                let sentence =
                    describe_loss(&name, &self.endpoint_name(hop.to), hop.is_answer, reason);
                let kind = match reason {
                    LossReason::Cut => FactKind::RequestBlocked,
                    LossReason::Down => FactKind::ReceiverDown,
                    _ => FactKind::RequestLost,
                };
                about_hop(kind, hop, sentence)
            }
            // A client's home forwards the request if it knows another holder.
            Circumstance::Obstacle(Obstacle::NoLease, _)
                if !self.has_leaders && node == self.receiver(request) =>
            {
                let sentence = tr!("{name} held no valid lease, and knew no other holder.");
                state((FactKind::NoLease, sentence), nobody)
            }
            Circumstance::Obstacle(Obstacle::NoLeader(_), _) if self.has_never_elected(at) => {
                // The picture may already show a leader that was elected later.
                let sentence = tr!("{name} needed a leader, but none had been elected yet.");
                state((FactKind::NoLeader, sentence), nobody)
            }
            Circumstance::Obstacle(Obstacle::TooFewReplies(server, _), _)
                if failure.is_forwarded =>
            {
                let sentence = tr!(
                    "{name} had forwarded the request to {server}, and was waiting for the answer.",
                    server = self.group(server)
                );
                state((FactKind::TooFewReplies, sentence), server)
            }
            Circumstance::Obstacle(obstacle, _) => {
                let peers = match obstacle {
                    Obstacle::TooFewReplies(peers, _) | Obstacle::Suspects(peers) => peers,
                    Obstacle::SuspectsMaster(master) => NodeSet::from_iter([master]),
                    _ => nobody,
                };
                state(describe_obstacle(obstacle, &name, &self.group(peers)), peers)
            }
        }
    }
}

fn describe_flight(name: &str, to: &str, is_answer: bool) -> String {
    if is_answer {
        tr!("The answer was still on its way from {name} to {to}.")
    } else {
        tr!("The request was still on its way from {name} to {to}.")
    }
}

fn describe_loss(from: &str, to: &str, is_answer: bool, reason: LossReason) -> String {
    match (reason, is_answer) {
        (LossReason::Cut, false) => tr!("The partition blocked the request from {from} to {to}."),
        (LossReason::Cut, true) => tr!("The partition blocked the answer from {from} to {to}."),
        (LossReason::Down, false) => tr!("{to} was down, and did not receive the request."),
        (LossReason::Down, true) => tr!("{to} was down, and did not receive the answer."),
        (LossReason::Dropped, false) => {
            tr!("The request from {from} to {to} was dropped manually.")
        }
        (LossReason::Dropped, true) => tr!("The answer from {from} to {to} was dropped manually."),
        (_, false) => tr!("The network lost the request from {from} to {to}."),
        (_, true) => tr!("The network lost the answer from {from} to {to}."),
    }
}

/// Returns the kind and the sentence of an obstacle at the server `name`.
fn describe_obstacle(obstacle: Obstacle, name: &str, peers: &str) -> (FactKind, String) {
    use FactKind as F;
    match obstacle {
        Obstacle::NoLeader(_) => (F::NoLeader, tr!("{name} did not know of a leader.")),
        Obstacle::NotLeader => {
            (F::NotLeader, tr!("The request was forwarded to {name}, which was not the leader."))
        }
        Obstacle::SteppedDown => {
            (F::LostLeadership, tr!("Leader {name} stepped down while the request was waiting."))
        }
        Obstacle::LeaderChanged => {
            (F::LeaderChanged, tr!("{name} dropped its waiting reads when it found a leader."))
        }
        Obstacle::Transfer => {
            (F::Transfer, tr!("{name} accepted no writes while it transferred its leadership."))
        }
        Obstacle::TooFewReplies(..) => {
            (F::TooFewReplies, tr!("{name} had too few replies, and was waiting for {peers}."))
        }
        Obstacle::Suspects(_) => (
            F::Suspected,
            tr!("{name} suspected {peers}, which left too few replicas for a quorum."),
        ),
        Obstacle::SuspectsMaster(_) => {
            (F::MasterSilent, tr!("{name} had not heard from the record's master, {peers}."))
        }
        Obstacle::TooFewInSync => {
            (F::TooFewInSync, tr!("According to {name}, too few replicas were in sync."))
        }
        Obstacle::Throttled => {
            (F::Throttled, tr!("One region lagged, so {name} throttled writes."))
        }
        Obstacle::NoLease => (F::NoLease, tr!("{name} held no valid lease.")),
        Obstacle::Fenced(token) => {
            (F::Fenced, tr!("The storage has rejected the old token {token}."))
        }
        Obstacle::Behind => {
            (F::Behind, tr!("{name} had not caught up with the data that the request needs."))
        }
        Obstacle::Unconfirmed => {
            (F::Unconfirmed, tr!("{name} could not confirm that its data was recent enough."))
        }
        Obstacle::Compacted => (F::Compacted, tr!("{name} no longer had the read's snapshot.")),
        Obstacle::NotWriter => {
            (F::NotWriter, tr!("Only one replica accepts writes, and it is not {name}."))
        }
        Obstacle::Inconclusive => {
            (F::Inconclusive, tr!("{name} found no value that enough replicas confirmed."))
        }
        Obstacle::Aborted => (F::Aborted, tr!("Recovery aborted the command of {name}.")),
        Obstacle::MinorityMode => (F::MinorityMode, tr!("{name} was in degraded mode.")),
        Obstacle::RecoveryMode => (F::RecoveryMode, tr!("{name} was still in recovery mode.")),
        Obstacle::Breaker => {
            (F::BreakerOpen, tr!("A circuit breaker in front of {name} stopped the call."))
        }
        Obstacle::Shed => (F::LoadShed, tr!("Too many calls to {name} were in flight.")),
        Obstacle::OverBudget => {
            (F::RetryBudget, tr!("The budget for retries to {name} was spent."))
        }
        Obstacle::OpenBatch => {
            (F::OpenBatch, tr!("{name} was still holding the write in a batch."))
        }
        Obstacle::CredentialExpired => {
            (F::CredentialExpired, tr!("The client's credential had expired.").to_owned())
        }
        Obstacle::ServiceDown => {
            (F::ServiceDown, tr!("A service on the request's path was down.").to_owned())
        }
    }
}
