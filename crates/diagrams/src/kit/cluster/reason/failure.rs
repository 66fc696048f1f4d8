//! Puts the recorded circumstance of a failed request into words.

use super::{ids, joined, recorded};
use crate::kit::cluster::analysis::{ClientOperation, connectivity_at};
use crate::kit::cluster::record::{Circumstance, Failure, Fault, Hop};
use crate::kit::cluster::report::ClusterReport;
use crate::kit::cluster::text;
use figure::{Cause, Fact, FactKind};
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use protocols::store::reason::Obstacle;
use sim::LossReason;

impl ClusterReport<'_> {
    /// Returns the recorded cause of a request that was refused or timed out.
    pub(super) fn failure_cause(&self, request: &ClientOperation) -> Option<Cause> {
        let failure = self.record.failure(request.id, request.ended?)?;
        let mut cause = self.describe_failure(request, failure);
        if failure.is_retried {
            cause.sentence = tr!("After a retry: {cause}", cause = cause.sentence);
        }
        Some(cause)
    }

    fn describe_failure(&self, request: &ClientOperation, failure: Failure) -> Cause {
        let Failure { at, node, circumstance, .. } = failure;
        let name = self.name(node);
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
                let to = self.name(hop.to);
                let sentence = if hop.is_answer {
                    tr!("The answer was still on its way from {name} to {to}.")
                } else {
                    tr!("The request was still on its way from {name} to {to}.")
                };
                about_hop(FactKind::InFlight, hop, sentence)
            }
            Circumstance::Lost(hop, reason) => {
                let sentence = describe_loss(&name, &self.name(hop.to), hop.is_answer, reason);
                about_hop(
                    [FactKind::RequestBlocked, FactKind::ReceiverDown, FactKind::RequestLost]
                        [class(reason)],
                    hop,
                    sentence,
                )
            }
            // A client's home forwards the request if it knows another holder.
            Circumstance::Obstacle(Obstacle::NoLease, _)
                if !self.has_leaders && node == self.home(request.id.client) =>
            {
                let sentence = tr!("{name} held no valid lease, and knew no other holder.");
                state((FactKind::NoLease, sentence), nobody)
            }
            Circumstance::Obstacle(obstacle, fault) => {
                let peers = match obstacle {
                    Obstacle::TooFewReplies(peers) | Obstacle::Suspects(peers) => peers,
                    Obstacle::SuspectsMaster(master) => NodeSet::from_iter([master]),
                    _ => nobody,
                };
                let cause = state(describe_obstacle(obstacle, &name, &self.group(peers)), peers);
                // Chance explains nothing if other faults have silenced some of the servers.
                let fault = fault.filter(|&(fault, hit)| {
                    hit == peers || !matches!(fault, Fault::Lost(reason) if class(reason) == 2)
                });
                let background = match obstacle {
                    Obstacle::NoLeader(votes) => self.minority_cause(node, at, votes),
                    _ => fault.map(|(fault, peers)| {
                        state(describe_fault(fault, &self.group(peers), peers.len()), peers)
                    }),
                };
                joined(cause, background)
            }
        }
    }

    /// Returns a cause if the running servers that `node` can reach at the time `at` are no
    /// majority, and the `votes` that an election needs are one.
    pub fn minority_cause(&self, node: NodeId, at: Time, votes: u8) -> Option<Cause> {
        let (network, running) =
            (connectivity_at(self.record, at), self.reachable_servers(node, at));
        let count = running.len();
        let is_majority = |count: usize| 2 * count > self.servers();
        // Under a one-way fault, a server can hear from servers that are not on its side.
        if !is_majority(votes.into()) || is_majority(count) || network.one_way.is_some() {
            return None;
        }
        let (side, names) = (self.side_of(node, at), self.group(running));
        let sentence = if side == running {
            tr!("Its side of the partition ({names}) is not a majority.")
        } else if side.len() < self.servers() {
            tr!("Only {names} is running on its side, which is not a majority."
                | "Only {names} are running on its side, which is not a majority." % count)
        } else {
            tr!("Only {names} is running, which is not a majority."
                | "Only {names} are running, which is not a majority." % count)
        };
        let fact = Fact::new(FactKind::NoMajority).with("node", node).with("peers", ids(running));
        Some(recorded(fact, at, sentence))
    }
}

/// Returns 0 for a blocked link, 1 for a crashed receiver and 2 for any other loss.
fn class(reason: LossReason) -> usize {
    match reason {
        LossReason::Cut => 0,
        LossReason::Down => 1,
        _ => 2,
    }
}

fn describe_loss(from: &str, to: &str, is_answer: bool, reason: LossReason) -> String {
    let why = text::loss(reason);
    match (reason, is_answer) {
        (LossReason::Cut, false) => tr!("The partition blocked the request from {from} to {to}."),
        (LossReason::Cut, true) => tr!("The partition blocked the answer from {from} to {to}."),
        (LossReason::Down, false) => tr!("{to} was down, and did not receive the request."),
        (_, false) => tr!("The request from {from} to {to} was lost ({why})."),
        (_, true) => tr!("The answer from {from} to {to} was lost ({why})."),
    }
}

/// Returns the kind and the sentence of the fault that kept `count` servers from replying.
fn describe_fault(fault: Fault, peers: &str, count: usize) -> (FactKind, String) {
    match fault {
        Fault::Lost(LossReason::Cut) => {
            (FactKind::PeersBlocked, tr!("The partition blocked messages to or from {peers}."))
        }
        Fault::Lost(LossReason::Down) => {
            (FactKind::PeersDown, tr!("{peers} was down." | "{peers} were down." % count))
        }
        Fault::Lost(_) => (FactKind::MessagesLost, tr!("Messages to or from {peers} were lost.")),
        Fault::Paused => {
            (FactKind::PeersPaused, tr!("{peers} was paused." | "{peers} were paused." % count))
        }
    }
}

/// Returns the kind and the sentence of an obstacle at the server `name`.
fn describe_obstacle(obstacle: Obstacle, name: &str, peers: &str) -> (FactKind, String) {
    match obstacle {
        Obstacle::NoLeader(_) => (FactKind::NoLeader, tr!("{name} knew no leader.")),
        Obstacle::NotLeader => (
            FactKind::NotLeader,
            tr!("The request was forwarded to {name}, which was not the leader."),
        ),
        Obstacle::SteppedDown => (
            FactKind::LostLeadership,
            tr!("Leader {name} stepped down while the request was waiting."),
        ),
        Obstacle::Transfer => (
            FactKind::Transfer,
            tr!("{name} accepted no writes while it transferred its leadership."),
        ),
        Obstacle::TooFewReplies(_) => (
            FactKind::TooFewReplies,
            tr!("{name} had too few replies, and was waiting for {peers}."),
        ),
        Obstacle::Suspects(_) => (
            FactKind::Suspected,
            tr!("{name} suspected {peers}, which left too few replicas for a quorum."),
        ),
        Obstacle::SuspectsMaster(_) => {
            (FactKind::MasterSilent, tr!("{name} had not heard from the record's master, {peers}."))
        }
        Obstacle::TooFewInSync => {
            (FactKind::TooFewInSync, tr!("According to {name}, too few replicas were in sync."))
        }
        Obstacle::NoLease => (FactKind::NoLease, tr!("{name} held no valid lease.")),
        Obstacle::Fenced(token) => {
            (FactKind::Fenced, tr!("The storage has rejected the old token {token}."))
        }
        Obstacle::Behind => (
            FactKind::Behind,
            tr!("{name} had not caught up with the data that the request needs."),
        ),
        Obstacle::Unconfirmed => (
            FactKind::Unconfirmed,
            tr!("{name} could not confirm that its data was recent enough."),
        ),
        Obstacle::Compacted => {
            (FactKind::Compacted, tr!("{name} no longer had the read's snapshot."))
        }
        Obstacle::NotWriter => {
            (FactKind::NotWriter, tr!("Only one replica accepts writes, and it is not {name}."))
        }
        Obstacle::Inconclusive => {
            (FactKind::Inconclusive, tr!("{name} found no value that enough replicas confirmed."))
        }
        Obstacle::Aborted => (FactKind::Aborted, tr!("Recovery aborted the command of {name}.")),
        Obstacle::MinorityMode => (FactKind::MinorityMode, tr!("{name} was in degraded mode.")),
        Obstacle::RecoveryMode => {
            (FactKind::RecoveryMode, tr!("{name} was still in recovery mode."))
        }
        Obstacle::Breaker => {
            (FactKind::BreakerOpen, tr!("A circuit breaker in front of {name} stopped the call."))
        }
        Obstacle::Shed => (FactKind::LoadShed, tr!("Too many calls to {name} were in flight.")),
        Obstacle::OverBudget => {
            (FactKind::RetryBudget, tr!("The budget for retries to {name} was spent."))
        }
        Obstacle::ServiceDown => {
            (FactKind::ServiceDown, tr!("A service on the request's path was down.").to_owned())
        }
    }
}
