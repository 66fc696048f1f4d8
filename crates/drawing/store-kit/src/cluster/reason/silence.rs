//! Describes the servers that a failed request or an election has not heard from.
//!
//! These sentences state what had happened to those servers. They do not say which fault has decided
//! the result, because the figure finds that out by running the link without each fault.

use super::{ids, recorded};
use crate::cluster::analysis::ClientOperation;
use crate::cluster::elections::Elections;
use crate::cluster::record::{Circumstance, Failure, Silence};
use crate::cluster::report::ClusterReport;
use figure::{Cause, Fact, FactKind, sentences};
use i18n::tr;
use machine::{NodeId, NodeSet, Ratio, Time};
use protocols::store::reason::Obstacle;
use scene::number::duration;
use sim::LossReason;

/// The number of typical round trips within which a healthy server replies, if the request has two
/// phases and the delays vary.
const ROUND_TRIPS_MAX: u64 = 3;

/// Returns true if a cause rests on a partition.
pub(super) fn names_partition(cause: &Cause) -> bool {
    cause.basis.causes.iter().any(|fact| {
        matches!(fact.kind, FactKind::PeersBlocked | FactKind::RequestBlocked)
            || fact.field("faults").is_some_and(|it| it.split(',').any(|it| it == "partition"))
    })
}

impl ClusterReport<'_> {
    /// Describes the servers whose messages a failed request lacked.
    pub(super) fn silence_causes(&self, request: &ClientOperation, failure: Failure) -> Vec<Cause> {
        let Failure { at, node, circumstance, .. } = failure;
        let describe = |silence| self.describe_silence(request, failure, silence);
        let slow_among = |peers: NodeSet, faulty: NodeSet| -> NodeSet {
            let is_slow = |peer: &NodeId| {
                let trips = if faulty.contains(*peer) { 1 } else { ROUND_TRIPS_MAX };
                self.delay(node, *peer) * 2 * trips >= self.timeout
            };
            peers.iter().filter(is_slow).collect()
        };
        let describe_slow = |peers| self.describe_slow_peers(request, failure, peers);
        match circumstance {
            Circumstance::Obstacle(Obstacle::TooFewReplies(silent, spare), silence) => {
                // A partition can silence a server even if it blocks no message of this request.
                let faulty = silence.servers().union(self.unreachable_from(node, at).blocked);
                let slow = slow_among(silent, faulty);
                // The faults matter if they deny the quorum, or if the slow servers need them to.
                let denies_quorum = |peers: NodeSet| peers.len() > spare.into();
                let do_faults_matter = denies_quorum(silence.servers())
                    || (denies_quorum(silence.servers().union(slow)) && !denies_quorum(slow));
                let faults = if do_faults_matter { describe(silence) } else { Vec::new() };
                faults.into_iter().chain(describe_slow(slow)).collect()
            }
            Circumstance::Obstacle(Obstacle::Suspects(peers), _) => {
                let slow = slow_among(peers, self.unreachable_from(node, at).servers());
                describe_slow(slow).into_iter().collect()
            }
            Circumstance::Obstacle(Obstacle::NoLeader(votes), _) => {
                let voters = self.missing_voters(node, at, votes).unwrap_or_default();
                let Some(minority) = self.minority_cause(node, at, votes) else {
                    return describe(voters)
                        .into_iter()
                        .chain(self.slow_votes(node, at, votes))
                        .collect();
                };
                let paused = describe(Silence { paused: voters.paused, ..Silence::default() });
                [minority].into_iter().chain(paused).collect()
            }
            Circumstance::Lost(hop, LossReason::Cut) => {
                let Silence { down, paused, .. } = self.unreachable_from(node, at);
                let [down, paused] =
                    [down, paused].map(|it| it.intersection(NodeSet::from_iter([hop.to])));
                describe(Silence { down, paused, ..Silence::default() })
            }
            _ => Vec::new(),
        }
    }

    /// Returns a cause if a request lacks a leader, and random loss is the only fault that the
    /// elections have met. The messages that keep a leader in office belong to no request.
    pub(super) fn leader_loss(&self, failure: Failure) -> Option<Cause> {
        use diagram_kit::record::EventKind::{ConnectivityChanged, Crashed, Held, Paused};
        let Failure { at, node, .. } = failure;
        let events = || self.record.events_until(at).iter();
        let is_lossy =
            self.network.loss > Ratio::ZERO && self.record.first_fault.is_some_and(|it| it < at);
        let is_calm = || {
            !events().any(|it| matches!(it.kind, ConnectivityChanged | Crashed | Held(_) | Paused))
        };
        // The first election takes some time in any network.
        let is_overdue = || Elections::of(self.record, at).won > 0 || self.has_never_elected(at);
        // The shortest election timeout is half the longest, and must cover a round trip.
        let is_in_time =
            |peer| self.election_timeout.is_none_or(|it| self.delay(node, peer) * 4 < it);
        let is_fast = || NodeSet::first(self.servers()).iter().all(is_in_time);
        (failure.is_leaderless() && is_lossy && is_calm() && is_overdue() && is_fast()).then(|| {
            let fact = Fact::new(FactKind::MessagesLost).with("node", node);
            recorded(fact, at, tr!("The network was losing messages at random.").to_owned())
        })
    }

    /// Returns true if the causes of a failed request name a partition.
    pub fn is_stopped_by_partition(&self, request: &ClientOperation) -> bool {
        self.causes(request).iter().any(names_partition)
    }

    fn describe_silence(
        &self,
        request: &ClientOperation,
        failure: Failure,
        silence: Silence,
    ) -> Vec<Cause> {
        let state = |kind, peers: NodeSet, wording: fn(String, usize) -> String| {
            (!peers.is_empty()).then(|| {
                let fact = self.request_fact(kind, request, failure.node).with("peers", ids(peers));
                recorded(fact, failure.at, wording(self.group(peers), peers.len()))
            })
        };
        let causes = [
            state(FactKind::PeersBlocked, silence.blocked, |peers, _| {
                tr!("The partition blocked messages to or from {peers}.")
            }),
            state(FactKind::PeersDown, silence.down, |peers, count| {
                tr!("{peers} was down." | "{peers} were down." % count)
            }),
            state(FactKind::PeersPaused, silence.paused, |peers, count| {
                tr!("{peers} was paused." | "{peers} were paused." % count)
            }),
            state(FactKind::MessagesLost, silence.lost, |peers, _| {
                tr!("Messages to or from {peers} were lost.")
            }),
        ];
        causes.into_iter().flatten().collect()
    }

    fn describe_slow_peers(
        &self,
        request: &ClientOperation,
        failure: Failure,
        peers: NodeSet,
    ) -> Option<Cause> {
        let delay = peers.iter().map(|peer| self.delay(failure.node, peer)).min()?;
        let sentence =
            tr!("A round trip of {trip} was too slow.", trip = duration(delay.as_us() * 2));
        let fact = self.request_fact(FactKind::PeersSlow, request, failure.node);
        Some(recorded(fact.with("peers", ids(peers)), failure.at, sentence))
    }

    /// Returns the servers that are cut off from `node`, down or paused at the time `at`.
    fn unreachable_from(&self, node: NodeId, at: Time) -> Silence {
        let servers = NodeSet::first(self.servers());
        Silence {
            blocked: servers.minus(self.side_of(node, at)),
            down: servers.intersection(self.record.down_at(at)),
            paused: servers.intersection(self.record.paused_at(at)),
            ..Silence::default()
        }
    }

    /// Returns true if no election has succeeded by `at`, although a term has failed, or the first
    /// has outlasted a client's timeout, while every server was running and connected.
    pub fn has_never_elected(&self, at: Time) -> bool {
        use diagram_kit::record::EventKind::{ConnectivityChanged, Crashed, Held, Paused};
        let mut events = self.record.events.iter();
        let fault =
            events.find(|it| matches!(it.kind, ConnectivityChanged | Crashed | Held(_) | Paused));
        let calm_until = fault.map_or(at, |it| it.at.min(at));
        let until = |time| Elections::of(self.record, time);
        until(at).won == 0
            && (until(calm_until).failed_terms > 0
                || until(calm_until.saturating_sub(self.timeout)).candidacies > 0)
    }

    /// Returns a cause if no election has succeeded by `at`, and the `votes` that `node` needs take
    /// longer to come back than any candidate waits.
    fn slow_votes(&self, node: NodeId, at: Time, votes: u8) -> Option<Cause> {
        let timeout = self.election_timeout.filter(|_| self.has_never_elected(at))?;
        let voters = NodeSet::first(self.servers()).iter();
        let mut trips: Vec<_> = voters.map(|it| self.delay(node, it) * 2).collect();
        machine::sort_by_key(&mut trips, |trip| *trip);
        let trip = trips.get(usize::from(votes).checked_sub(1)?).filter(|it| **it > timeout)?;
        let sentence = tr!(
            "A round trip of {trip} exceeds the election timeout of at most {timeout}.",
            trip = duration(trip.as_us()),
            timeout = duration(timeout.as_us())
        );
        let fact = Fact::new(FactKind::VotesSlow).with("node", node);
        Some(recorded(fact.with("timeout", timeout.as_us()), at, sentence))
    }

    /// Returns the servers that cannot vote for `node`, if its election needs a majority of `votes`
    /// and the other servers are none.
    fn missing_voters(&self, node: NodeId, at: Time, votes: u8) -> Option<Silence> {
        let missing = self.unreachable_from(node, at);
        // Under a one-way fault, a server can hear from servers that are not on its side.
        (2 * usize::from(votes) > self.servers()
            && 2 * missing.servers().len() >= self.servers()
            && self.record.connectivity_at(at).one_way.is_none()
            && !self.has_never_elected(at))
        .then_some(missing)
    }

    /// Returns a cause if the running servers that `node` can reach at the time `at` are no
    /// majority, and the `votes` that an election needs are one.
    pub fn minority_cause(&self, node: NodeId, at: Time, votes: u8) -> Option<Cause> {
        let Silence { blocked, down, .. } = self.missing_voters(node, at, votes)?;
        let minority_without = |missing: NodeSet| {
            Some(NodeSet::first(self.servers()).minus(missing))
                .filter(|it| 2 * it.len() <= self.servers())
        };
        let running = minority_without(blocked.union(down))?;
        let side = minority_without(blocked).map(|side| {
            tr!("Its side of the partition ({names}) is not a majority.", names = self.group(side))
        });
        let survivors = minority_without(down).map(|survivors| {
            let (names, count) = (self.group(survivors), survivors.len());
            tr!("Only {names} is running, which is not a majority."
                | "Only {names} are running, which is not a majority." % count)
        });
        let (faults, sentence) = match (side, survivors) {
            (Some(side), None) => ("partition", side),
            (None, Some(survivors)) => ("crash", survivors),
            (Some(side), Some(survivors)) => ("partition,crash", sentences(&side, &survivors)),
            (None, None) => {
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
