//! Queries that compare the servers' view of failures with the actual state of the network.

use super::record::{EventKind, StoreEvent};
use super::report::ClusterReport;
use machine::{NodeId, NodeSet, Time};
use protocols::store::modes::Mode;
use protocols::store::modes::breaker::CallOutcome;

impl ClusterReport<'_> {
    /// Returns the servers' mode changes up to `now`, in time order. Each change includes the set
    /// of servers that the server had recently heard from.
    pub fn mode_changes(&self) -> impl Iterator<Item = (Time, NodeId, Mode, NodeSet)> {
        self.record.notes_until(self.now).filter_map(|(at, node, note)| match *note {
            StoreEvent::ModeChanged(mode, heard) => Some((at, node, mode, heard)),
            _ => None,
        })
    }

    /// Returns the mode changes of the services in front of the servers up to `now`, in time order.
    /// Each change includes the index of the service.
    pub fn service_mode_changes(&self) -> impl Iterator<Item = (Time, NodeId, u8, Mode)> {
        self.record.notes_until(self.now).filter_map(|(at, node, note)| match *note {
            StoreEvent::ServiceModeChanged(service, mode) => Some((at, node, service, mode)),
            _ => None,
        })
    }

    /// Returns the number of calls up to `now` that had the given outcome.
    pub fn count_calls(&self, outcome: CallOutcome) -> u64 {
        let notes = self.record.notes_until(self.now);
        notes.filter(|(.., note)| **note == StoreEvent::Called(outcome)).count() as u64
    }

    /// Returns the times up to `now` at which reachability changed, in order. A change is a
    /// partition, a heal, a crash or a restart.
    pub fn reachability_changes(&self) -> impl Iterator<Item = Time> {
        let changes_reachability = |kind: &EventKind| {
            matches!(
                kind,
                EventKind::ConnectivityChanged | EventKind::Crashed | EventKind::Restarted(_)
            )
        };
        let events = self.record.events_until(self.now).iter();
        events.filter(move |event| changes_reachability(&event.kind)).map(|event| event.at)
    }

    /// Returns true if messages from `from` to `to` are blocked at the time `at`.
    pub fn is_blocked(&self, from: NodeId, to: NodeId, at: Time) -> bool {
        self.record.blocked_at(at).is_some_and(|links| links.is_blocked(from, to))
    }

    /// Returns the servers that `server` can reach at time `at`, including itself. The set is empty
    /// if `server` is down.
    pub fn reachable_servers(&self, server: NodeId, at: Time) -> NodeSet {
        let down = self.record.down_at(at);
        if down.contains(server) {
            NodeSet::default()
        } else {
            self.side_of(server, at).minus(down)
        }
    }

    /// Returns the longest time from a leader's crash or pause until another server suspected the
    /// leader. `suspicions` lists the time of each suspicion and the server that raised it.
    pub fn longest_detection_time(&self, suspicions: &[(Time, NodeId)]) -> Option<Time> {
        let mut leader = None;
        let mut longest = None;
        for event in self.record.events_until(self.now) {
            match event.kind {
                EventKind::Noted(StoreEvent::BecameLeader(_)) => leader = Some(event.node),
                EventKind::Crashed | EventKind::Paused if leader == Some(event.node) => {
                    let suspicion =
                        suspicions.iter().find(|(at, by)| *at > event.at && *by != event.node);
                    longest = longest.max(suspicion.map(|(at, _)| *at - event.at));
                }
                _ => {}
            }
        }
        longest
    }

    /// Returns the servers that have crashed by the time `at`, including those that run again.
    pub fn crashed_servers(&self, at: Time) -> NodeSet {
        let crashes =
            self.record.events_until(at).iter().filter(|it| it.kind == EventKind::Crashed);
        crashes.map(|it| it.node).filter(|node| node.index() < self.servers()).collect()
    }

    /// Returns the number of servers.
    pub fn servers(&self) -> usize {
        self.names.servers.into()
    }
}
