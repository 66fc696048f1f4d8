//! Queries that compare the servers' view of failures with the actual state of the network.

use super::judge::wiring_at;
use super::record::What;
use super::report::Known;
use machine::{NodeId, NodeSet, Time};
use protocols::store::modes::Mode;
use protocols::store::modes::breaker::Fate;

impl Known<'_> {
    /// Returns the servers' mode changes up to `now`, in time order. Each change includes the set
    /// of servers that the server had recently heard from.
    pub fn modes(&self) -> impl Iterator<Item = (Time, NodeId, Mode, NodeSet)> {
        let moments = self.record.moments.iter().take_while(|one| one.at <= self.now);
        moments.filter_map(|one| match one.what {
            What::Entered(mode, heard) => Some((one.at, one.node, mode, heard)),
            _ => None,
        })
    }

    /// Returns the mode changes of the services in front of the servers up to `now`, in time order.
    /// Each change includes the index of the service.
    pub fn calls(&self) -> impl Iterator<Item = (Time, NodeId, u8, Mode)> {
        let moments = self.record.moments.iter().take_while(|one| one.at <= self.now);
        moments.filter_map(|one| match one.what {
            What::Called(at, mode) => Some((one.at, one.node, at, mode)),
            _ => None,
        })
    }

    /// Returns the number of calls up to `now` that had the given outcome.
    pub fn gated(&self, fate: Fate) -> u64 {
        let moments = self.record.moments.iter().take_while(|one| one.at <= self.now);
        moments
            .filter(|one| matches!(&one.what, What::Tended(words) if words == fate.words()))
            .count() as u64
    }

    /// Returns the times up to `now` at which reachability changed, in order. A change is a
    /// partition, a heal, a crash or a restart.
    pub fn turns(&self) -> impl Iterator<Item = Time> {
        let turned =
            |what: &What| matches!(what, What::Rewired | What::Crashed | What::Restarted(_));
        let moments = self.record.moments.iter().take_while(|one| one.at <= self.now);
        moments.filter(move |one| turned(&one.what)).map(|one| one.at)
    }

    /// Returns the servers that `server` can reach at time `at`, including itself. The set is empty
    /// if `server` is down.
    pub fn reach(&self, server: NodeId, at: Time) -> NodeSet {
        let mut up = NodeSet::first(self.servers());
        for moment in self.record.moments.iter().take_while(|one| one.at <= at) {
            match moment.what {
                What::Crashed => up.remove(moment.node),
                What::Restarted(_) => _ = up.insert(moment.node),
                _ => {}
            }
        }
        let sides = wiring_at(self.record, at).components.iter();
        let side = sides.copied().find(|side| side.contains(server)).unwrap_or_default();
        if up.contains(server) {
            side.minus(NodeSet::first(self.servers()).minus(up))
        } else {
            NodeSet::default()
        }
    }

    /// Returns the longest time from a leader's crash or pause until another server suspected the
    /// leader. `doubted` lists the time of each suspicion and the server that raised it.
    pub fn trusted(&self, doubted: &[(Time, NodeId)]) -> Option<Time> {
        let mut leader = None;
        let mut longest = None;
        for moment in self.record.moments.iter().take_while(|one| one.at <= self.now) {
            match moment.what {
                What::Led(_) => leader = Some(moment.node),
                What::Crashed | What::Paused if leader == Some(moment.node) => {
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
