//! The write region, which orders writes, ships its log and commits entries.
//!
//! The *quorum* is the set of regions for which a strong write waits. A member's *lease* lets it
//! serve strong reads. It starts when the member sends a report, and the write region removes a
//! member only a longer time after that report has arrived. The clocks' offsets therefore do not
//! matter, and their rates may differ by a third.

use super::{Level, Message, NewQuorum, Progress, Shipment, Step, Waiting};
use crate::store::client::admission::{Admission, admit};
use crate::store::client::{Op, OpId, Outcome};
use crate::store::isr::{Entry, Tick};
use crate::store::reason::{Obstacle, Reason};
use machine::{NodeId, NodeSet, Time};

/// The duration of a lease, in heartbeat intervals.
const LEASE_BEATS: u64 = 4;

/// The number of heartbeat intervals after which a silent region leaves the quorum.
const SILENCE_BEATS: u64 = 6;

/// The largest number of entries in one message.
const BATCH_MAX: usize = 500;

impl Step<'_> {
    fn read_regions(&self) -> NodeSet {
        self.server.regions().without(self.me)
    }

    pub(super) fn tick(&mut self) {
        self.out.set_timer(Tick, self.server.heartbeat..=self.server.heartbeat);
        if self.server.level == Level::Strong {
            self.review_quorum();
        }
        self.commit();
        self.ship_to_all();
    }

    /// Executes a request that the region `home` received from its client.
    pub(super) fn execute(&mut self, id: OpId, op: Op, home: NodeId) {
        let Op::Write(key, value) = op else {
            // No other region learns of a commit first, so a read here need not wait.
            return self.enqueue(Waiting { id, op, home, offset: 0 });
        };
        if !self.state.log.contains(id) {
            let (now, has_room) = (self.now(), !self.is_throttled());
            match admit(&mut self.state.admissions, id, has_room) {
                Admission::Pass => {}
                Admission::Ignore => return,
                Admission::Refuse => {
                    self.out.explain(Reason::Failed(id, Obstacle::Throttled));
                    return self.reply(id, Outcome::Refused, home);
                }
            }
            self.state.log.0.push(Entry { epoch: 1, id, key, value });
            self.state.appended.push(now);
            self.commit();
            self.ship_to_all();
        }
        self.enqueue(Waiting { id, op, home, offset: self.state.log.end().offset });
    }

    /// Returns true if a region's lag has reached a staleness bound.
    fn is_throttled(&self) -> bool {
        let Level::Bounded { versions, age } = self.server.level else { return false };
        self.read_regions().iter().any(|region| {
            let stored = self.state.progress[region.index()].stored;
            let missing = &self.state.appended[stored as usize..];
            missing.len() >= versions as usize
                || missing.first().is_some_and(|oldest| self.now() >= *oldest + age)
        })
    }

    pub(super) fn on_ack(&mut self, from: NodeId, progress: Progress) {
        self.state.has_lost_log = progress.stored > self.state.log.end().offset;
        let previous = self.state.progress[from.index()];
        // Reports are ordered by their send times, and the network can reorder them.
        if self.state.has_lost_log || progress < previous {
            return;
        }
        self.state.progress[from.index()] = progress;
        self.state.heard[from.index()] = self.now();
        if self.commit() {
            self.ship_to_all();
        } else if previous.sent == Time::ZERO && progress.sent > Time::ZERO {
            // The first lease does not wait for the next heartbeat.
            self.ship(from);
        }
    }

    /// Commits the entries that enough regions store. Returns true if there were any.
    fn commit(&mut self) -> bool {
        let mut stored = self.state.log.end().offset;
        if self.server.level == Level::Strong {
            for region in self.state.quorum.without(self.me).iter() {
                stored = stored.min(self.state.progress[region.index()].stored);
            }
        }
        let before = self.state.committed;
        self.state.committed = before.max(stored);
        stored > before
    }

    /// Makes the responsive regions the quorum, if they are a majority.
    fn review_quorum(&mut self) {
        let mut responsive = self.server.regions();
        let timeout = self.server.heartbeat * SILENCE_BEATS;
        for region in self.read_regions().iter() {
            if self.now() >= self.state.heard[region.index()] + timeout {
                responsive.remove(region);
            }
        }
        if responsive != self.state.quorum && responsive.len() * 2 > self.server.servers.into() {
            self.state.quorum = responsive;
            self.out.note(NewQuorum(responsive));
        }
    }

    fn ship_to_all(&mut self) {
        self.read_regions().iter().for_each(|region| self.ship(region));
    }

    /// Sends a region the entries that it has not acknowledged, so that no loss leaves a gap.
    fn ship(&mut self, to: NodeId) {
        let Progress { sent, stored: after, .. } = self.state.progress[to.index()];
        let missing = &self.state.log.entries()[after as usize..];
        let entries = missing[..missing.len().min(BATCH_MAX)].to_vec();
        let has_lease = self.state.quorum.contains(to) && sent > Time::ZERO;
        let lease_end =
            if has_lease { sent + self.server.heartbeat * LEASE_BEATS } else { Time::ZERO };
        let shipment = Shipment { after, entries, committed: self.state.committed, lease_end };
        self.out.send(to, Message::Ship(shipment));
    }
}
