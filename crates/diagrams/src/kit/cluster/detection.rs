//! Queries that compare the servers' view of failures with the actual state of the network.

use super::analysis::connectivity_at;
use super::record::EventKind;
use super::report::ClusterReport;
use machine::{NodeId, NodeSet, Time};
use protocols::store::modes::Mode;
use protocols::store::modes::breaker::CallOutcome;

impl ClusterReport<'_> {
    /// Returns the servers' mode changes up to `now`, in time order. Each change includes the set
    /// of servers that the server had recently heard from.
    pub fn mode_changes(&self) -> impl Iterator<Item = (Time, NodeId, Mode, NodeSet)> {
        let moments = self.record.moments.iter().take_while(|one| one.at <= self.now);
        moments.filter_map(|one| match one.what {
            EventKind::Entered(mode, heard) => Some((one.at, one.node, mode, heard)),
            _ => None,
        })
    }

    /// Returns the mode changes of the services in front of the servers up to `now`, in time order.
    /// Each change includes the index of the service.
    pub fn service_mode_changes(&self) -> impl Iterator<Item = (Time, NodeId, u8, Mode)> {
        let moments = self.record.moments.iter().take_while(|one| one.at <= self.now);
        moments.filter_map(|one| match one.what {
            EventKind::Called(at, mode) => Some((one.at, one.node, at, mode)),
            _ => None,
        })
    }

    /// Returns the number of calls up to `now` that had the given outcome.
    pub fn count_calls(&self, fate: CallOutcome) -> u64 {
        let moments = self.record.moments.iter().take_while(|one| one.at <= self.now);
        moments
            .filter(
                |one| matches!(&one.what, EventKind::Tended(words) if words == fate.description()),
            )
            .count() as u64
    }

    /// Returns the times up to `now` at which reachability changed, in order. A change is a
    /// partition, a heal, a crash or a restart.
    pub fn reachability_changes(&self) -> impl Iterator<Item = Time> {
        let turned = |what: &EventKind| {
            matches!(what, EventKind::Rewired | EventKind::Crashed | EventKind::Restarted(_))
        };
        let moments = self.record.moments.iter().take_while(|one| one.at <= self.now);
        moments.filter(move |one| turned(&one.what)).map(|one| one.at)
    }

    /// Returns the servers that `server` can reach at time `at`, including itself. The set is empty
    /// if `server` is down.
    pub fn reachable_servers(&self, server: NodeId, at: Time) -> NodeSet {
        let mut up = NodeSet::first(self.servers());
        for moment in self.record.moments.iter().take_while(|one| one.at <= at) {
            match moment.what {
                EventKind::Crashed => up.remove(moment.node),
                EventKind::Restarted(_) => _ = up.insert(moment.node),
                _ => {}
            }
        }
        let sides = connectivity_at(self.record, at).components.iter();
        let side = sides.copied().find(|side| side.contains(server)).unwrap_or_default();
        if up.contains(server) {
            side.minus(NodeSet::first(self.servers()).minus(up))
        } else {
            NodeSet::default()
        }
    }

    /// Returns the longest time from a leader's crash or pause until another server suspected the
    /// leader. `doubted` lists the time of each suspicion and the server that raised it.
    pub fn longest_detection_time(&self, doubted: &[(Time, NodeId)]) -> Option<Time> {
        let mut leader = None;
        let mut longest = None;
        for moment in self.record.moments.iter().take_while(|one| one.at <= self.now) {
            match moment.what {
                EventKind::Led(_) => leader = Some(moment.node),
                EventKind::Crashed | EventKind::Paused if leader == Some(moment.node) => {
                    let doubt =
                        doubted.iter().find(|(at, by)| *at > moment.at && *by != moment.node);
                    longest = longest.max(doubt.map(|(at, _)| *at - moment.at));
                }
                _ => {}
            }
        }
        longest
    }

    /// Returns the number of servers.
    pub fn servers(&self) -> usize {
        self.names.servers.into()
    }
}
