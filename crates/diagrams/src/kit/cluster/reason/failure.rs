//! Puts the recorded circumstance of a failed request into words.

use super::blame::{Blame, Fault};
use super::{ids, recorded};
use crate::kit::cluster::analysis::ClientOperation;
use crate::kit::cluster::record::{Circumstance, Failure, Hop};
use crate::kit::cluster::report::ClusterReport;
use crate::kit::cluster::text;
use figure::{Cause, Fact, FactKind};
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use protocols::store::reason::Obstacle;
use scene::number::duration;
use sim::LossReason;

impl ClusterReport<'_> {
    /// Returns the recorded causes of a request that was refused or timed out.
    pub(super) fn failure_causes(&self, request: &ClientOperation) -> Option<Vec<Cause>> {
        let failure = self.record.failure(request.id, request.ended?)?;
        let mut cause = self.describe_failure(request, failure);
        if failure.is_retried {
            cause.sentence = tr!("After a retry: {cause}", cause = cause.sentence);
        }
        let (mut causes, mut blamed) = (vec![cause], self.blame(request, failure));
        match failure.circumstance {
            Circumstance::Obstacle(Obstacle::NoLeader(votes), _) => {
                if let Some(minority) = self.minority_cause(failure.node, failure.at, votes) {
                    causes.push(minority);
                    blamed.retain(|it| it.fault == Fault::Pause);
                }
            }
            Circumstance::Obstacle(..) => {}
            // The event on the request's path is itself the first fault.
            _ => _ = blamed.remove(0),
        }
        causes.extend(blamed.into_iter().map(|it| self.describe_fault(request, failure, it)));
        Some(causes)
    }

    fn describe_fault(&self, request: &ClientOperation, failure: Failure, blame: Blame) -> Cause {
        let (peers, count) = (self.group(blame.peers), blame.peers.len());
        let (kind, sentence) = match blame.fault {
            Fault::Partition => {
                (FactKind::PeersBlocked, tr!("The partition blocked messages to or from {peers}."))
            }
            Fault::Crash => {
                (FactKind::PeersDown, tr!("{peers} was down." | "{peers} were down." % count))
            }
            Fault::Pause => {
                (FactKind::PeersPaused, tr!("{peers} was paused." | "{peers} were paused." % count))
            }
            Fault::Loss => (FactKind::MessagesLost, tr!("Messages to or from {peers} were lost.")),
            Fault::Latency => {
                let delay = blame.peers.iter().map(|peer| self.delay(failure.node, peer)).min();
                let trip = duration(delay.map_or(0, |it| it.as_us() * 2));
                (FactKind::PeersSlow, tr!("A round trip of {trip} was too slow."))
            }
        };
        let fact = self.request_fact(kind, request, failure.node).with("peers", ids(blame.peers));
        recorded(fact, failure.at, sentence)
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
                let kind = match reason {
                    LossReason::Cut => FactKind::RequestBlocked,
                    LossReason::Down => FactKind::ReceiverDown,
                    _ => FactKind::RequestLost,
                };
                about_hop(kind, hop, sentence)
            }
            // A client's home forwards the request if it knows another holder.
            Circumstance::Obstacle(Obstacle::NoLease, _)
                if !self.has_leaders && node == self.home(request.id.client) =>
            {
                let sentence = tr!("{name} held no valid lease, and knew no other holder.");
                state((FactKind::NoLease, sentence), nobody)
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

    /// Returns a cause if the running servers that `node` can reach at the time `at` are no
    /// majority, and the `votes` that an election needs are one.
    pub fn minority_cause(&self, node: NodeId, at: Time, votes: u8) -> Option<Cause> {
        let (blamed, running) =
            (self.blame_election(node, at, votes), self.reachable_servers(node, at));
        if 2 * running.len() > self.servers() {
            return None;
        }
        let find = |fault| blamed.iter().find(|it| it.fault == fault);
        let others = |blame: &Blame| NodeSet::first(self.servers()).minus(blame.peers);
        let side = |partition| {
            let names = self.group(others(partition));
            tr!("Its side of the partition ({names}) is not a majority.")
        };
        let survivors = |crash| {
            let (names, count) = (self.group(others(crash)), others(crash).len());
            tr!("Only {names} is running, which is not a majority."
                | "Only {names} are running, which is not a majority." % count)
        };
        let (faults, sentence) = match (find(Fault::Partition), find(Fault::Crash)) {
            (None, None) => return None,
            (Some(partition), None) => ("partition", side(partition)),
            (None, Some(crash)) => ("crash", survivors(crash)),
            (Some(partition), Some(crash)) if partition.suffices && crash.suffices => {
                ("partition,crash", figure::sentences(&side(partition), &survivors(crash)))
            }
            (Some(_), Some(_)) => {
                let (names, count) = (self.group(running), running.len());
                let sentence = tr!("Only {names} is running on its side, which is not a majority."
                    | "Only {names} are running on its side, which is not a majority." % count);
                ("partition,crash", sentence)
            }
        };
        let fact = Fact::new(FactKind::NoMajority).with("node", node).with("peers", ids(running));
        Some(recorded(fact.with("faults", faults), at, sentence))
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
        Obstacle::TooFewReplies(..) => (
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
