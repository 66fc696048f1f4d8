//! Decides which faults are to blame for a failed request.
//!
//! A fault *suffices* if it alone silences more servers than a quorum can spare. Each such fault is
//! blamed. The other faults are blamed only if they would together have the same effect, so the
//! quorum could be reached without the blamed ones.

use crate::kit::cluster::analysis::{ClientOperation, connectivity_at};
use crate::kit::cluster::elections::Elections;
use crate::kit::cluster::record::{Circumstance, Failure, Silence};
use crate::kit::cluster::report::ClusterReport;
use machine::{NodeId, NodeSet, Time};
use protocols::store::reason::Obstacle;
use sim::LossReason;

/// The number of typical round trips within which a healthy server replies, if the request has two
/// phases and the delays vary.
const ROUND_TRIPS_MAX: u64 = 3;

/// A kind of fault that can make a request fail.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// A link is blocked.
    Partition,
    /// A server is down.
    Crash,
    /// A server is paused.
    Pause,
    /// A working link has lost a message.
    Loss,
    /// Messages take longer than the request can wait.
    Latency,
}

/// A fault that is to blame for a failure.
#[derive(Clone, Copy, Debug)]
pub struct Blame {
    /// The kind of fault.
    pub fault: Fault,
    /// The processes that it has silenced.
    pub peers: NodeSet,
    /// True if the fault alone would have caused the failure.
    pub suffices: bool,
}

/// Blames faults, given the servers that each has silenced and the number that a quorum can spare.
fn apportion(faults: &[(Fault, NodeSet)], spare: usize) -> Vec<Blame> {
    let all = faults.iter().filter(|(_, peers)| !peers.is_empty());
    let all = all.map(|&(fault, peers)| Blame { fault, peers, suffices: peers.len() > spare });
    let others = all.clone().filter(|it| !it.suffices);
    let together = others.fold(NodeSet::default(), |set, it| set.union(it.peers));
    all.filter(|it| it.suffices || together.len() > spare).collect()
}

impl ClusterReport<'_> {
    /// Returns the faults that are to blame for a failed request, as far as the record shows them.
    pub fn blame(&self, request: &ClientOperation, failure: Failure) -> Vec<Blame> {
        let Failure { at, node, circumstance, .. } = failure;
        let only = |fault, node| apportion(&[(fault, NodeSet::from_iter([node]))], 0);
        match circumstance {
            Circumstance::Crashed => only(Fault::Crash, node),
            Circumstance::Paused => only(Fault::Pause, node),
            Circumstance::InFlight(hop) => only(Fault::Latency, hop.to),
            Circumstance::Lost(hop, LossReason::Down) => only(Fault::Crash, hop.to),
            Circumstance::Lost(hop, LossReason::Cut) => {
                let to = NodeSet::from_iter([hop.to]);
                let [down, paused] = self.stopped_servers(at).map(|it| it.intersection(to));
                apportion(
                    &[(Fault::Partition, to), (Fault::Crash, down), (Fault::Pause, paused)],
                    0,
                )
            }
            Circumstance::Lost(hop, _) => only(Fault::Loss, hop.to),
            Circumstance::Obstacle(Obstacle::NoLeader(votes), _) => {
                self.blame_election(node, at, votes)
            }
            Circumstance::Obstacle(Obstacle::TooFewReplies(silent, spare), silence) => {
                let Silence { blocked, down, paused, lost } = silence;
                let (client, home) = (request.id.client, self.home(request.id.client));
                let arrived = request.invoked + self.delay(client, home) + self.delay(home, node);
                let healthy = silent.minus(blocked.union(down).union(paused).union(lost));
                let is_slow = |peer: &NodeId| {
                    let trips = if healthy.contains(*peer) { ROUND_TRIPS_MAX } else { 1 };
                    arrived + self.delay(node, *peer) * 2 * trips >= at
                };
                let faults = [
                    (Fault::Partition, blocked),
                    (Fault::Crash, down),
                    (Fault::Pause, paused),
                    (Fault::Loss, lost),
                    (Fault::Latency, silent.iter().filter(is_slow).collect()),
                ];
                apportion(&faults, spare.into())
            }
            Circumstance::Obstacle(..) => Vec::new(),
        }
    }

    /// Returns the faults that keep `node` from collecting a majority of `votes` at the time `at`.
    pub(super) fn blame_election(&self, node: NodeId, at: Time, votes: u8) -> Vec<Blame> {
        let is_hopeless = |fault: Time| {
            Elections::of(self.record, at).won == 0
                && Elections::of(self.record, fault.min(at)).failed_terms > 0
        };
        // Under a one-way fault, a server can hear from servers that are not on its side. And no
        // fault is to blame if the elections had already been failing before the first one.
        if 2 * usize::from(votes) <= self.servers()
            || connectivity_at(self.record, at).one_way.is_some()
            || self.record.first_fault.is_some_and(is_hopeless)
        {
            return Vec::new();
        }
        let blocked = NodeSet::first(self.servers()).minus(self.side_of(node, at));
        let [down, paused] = self.stopped_servers(at);
        let faults = [(Fault::Partition, blocked), (Fault::Crash, down), (Fault::Pause, paused)];
        apportion(&faults, (self.servers() - 1) / 2)
    }

    /// Returns the servers that are down at the time `at`, and those that are paused.
    fn stopped_servers(&self, at: Time) -> [NodeSet; 2] {
        let outages = self.record.outages(at + Time::us(1));
        [true, false].map(|is_crash| {
            let present =
                outages.iter().filter(|it| it.is_crash == is_crash && it.covers(it.node, at));
            present.map(|it| it.node).filter(|node| node.0 < self.names.servers).collect()
        })
    }

    /// Returns the typical delay of a message between two processes.
    pub(super) fn delay(&self, from: NodeId, to: NodeId) -> Time {
        if from == to {
            Time::ZERO
        } else {
            self.network.delay(from, to, self.homes.len()).typical()
        }
    }
}
