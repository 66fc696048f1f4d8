//! The mechanisms that later systems add to the paper: heartbeats, local reads, fallback vnodes and
//! lagging zones. Each is an option of [`Dynamo`].
//!
//! A *vnode* is a virtual node, of which a server can run many. An owner runs a *primary* vnode. The
//! coordinator runs a *fallback* vnode for each owner that it suspects, and the contents of that
//! vnode are its hints for the owner.

use super::state::{Fallback, PendingRequest, RequestKind};
use super::{Dynamo, PeerMessage, StepContext, Timer, Versions};
use crate::store::client::Key;
use crate::store::reason::Source;
use machine::{NodeId, NodeSet, Time};

/// The periodic messages between servers. With any heartbeats, a coordinator sends no request to a
/// suspected server, because the next heartbeat will reveal its recovery.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Heartbeats {
    /// There are none, as in the paper.
    Off,
    /// A server sends a heartbeat at this interval, and suspects a peer that stays silent.
    Detecting(Time),
    /// A server sends its own latest writes at this interval, so that replication resumes after
    /// any outage. Silence raises no suspicion.
    Replicating(Time),
}

/// The quorums of a store whose fallback vnodes count towards R and W.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FallbackVnodes {
    /// The number of primary vnodes that a read needs.
    pub pr: u8,
    /// The number of primary vnodes that a write needs.
    pub pw: u8,
}

impl Dynamo {
    /// Returns the number of servers that a request needs, if its coordinator suspected `suspects`
    /// owners when it began.
    #[must_use]
    pub fn servers_needed(&self, is_write: bool, suspects: usize) -> u8 {
        let quorum = if is_write { self.w } else { self.r };
        let Some(FallbackVnodes { pr, pw }) = self.fallback_vnodes else { return quorum };
        quorum.saturating_sub(suspects as u8).max(if is_write { pw } else { pr })
    }

    /// Returns true if the servers send heartbeats of any kind.
    #[must_use]
    pub fn has_heartbeats(&self) -> bool {
        self.heartbeats != Heartbeats::Off
    }
}

impl StepContext<'_> {
    fn peers(&self) -> NodeSet {
        NodeSet::first(self.server.servers.into()).without(self.me)
    }

    /// Starts the heartbeats and their failure detector.
    pub(super) fn start_heartbeats(&mut self) {
        if self.server.has_heartbeats() {
            self.send_heartbeats();
            for peer in self.peers().iter() {
                self.expect_heartbeat(peer);
            }
        }
    }

    /// Sends a heartbeat to each peer. A replicating heartbeat holds the server's own latest writes.
    pub(super) fn send_heartbeats(&mut self) {
        let (Heartbeats::Detecting(interval) | Heartbeats::Replicating(interval)) =
            self.server.heartbeats
        else {
            return;
        };
        let mut message = PeerMessage::Heartbeat;
        if let Heartbeats::Replicating(_) = self.server.heartbeats {
            let mut entries = Vec::new();
            for slot in &self.state.disk.replicas.0 {
                if slot.versions.siblings().iter().any(|it| it.dot.node == self.me) {
                    entries.push((slot.key, slot.versions.clone()));
                }
            }
            if !entries.is_empty() {
                message = PeerMessage::Exchange { entries: entries.into(), answer: false };
            }
        }
        for peer in self.peers().iter() {
            self.send(peer, message.clone());
        }
        self.set_timer(Timer::Heartbeat, interval..=interval);
    }

    /// Restarts the timer after which a silent peer is suspected.
    pub(super) fn expect_heartbeat(&mut self, peer: NodeId) {
        if let Heartbeats::Detecting(_) = self.server.heartbeats {
            let timeout = self.server.suspect_after;
            self.set_timer(Timer::Silence(peer), timeout..=timeout);
        }
    }

    /// Returns true if a new request goes to this owner.
    pub(super) fn contacts(&self, owner: NodeId, kind: &RequestKind) -> bool {
        let is_local = !kind.is_write() && self.server.r == 1 && self.server.reads_locally;
        // Without heartbeats, only a reply to a request clears a suspicion.
        let is_avoided = self.server.has_heartbeats() && self.state.suspected.contains(owner);
        owner == self.me || !(is_local || is_avoided)
    }

    /// Gives a new request to the fallback vnodes. They reply before any primary vnode, so they
    /// answer a read alone if they are a quorum, even if they are empty.
    pub(super) fn ask_fallback_vnodes(&mut self, pending: &mut PendingRequest) {
        if self.server.fallback_vnodes.is_none() {
            return;
        }
        for owner in self.state.suspected.iter() {
            pending.fallbacks.push(Fallback { owner, replica: self.me });
        }
        if let RequestKind::Write(versions) = &pending.kind {
            self.update_fallback_vnodes(pending, versions);
        } else if self.server.required(pending) == 0 {
            let mut found = Versions::default();
            for hint in &self.state.disk.hints {
                if hint.key == pending.key && self.state.suspected.contains(hint.owner) {
                    found.join(&hint.versions, self.server.conflict);
                }
            }
            self.answer_read(pending, &found, Some(Source::Fallbacks));
            pending.answered = true;
        }
    }

    /// Stores a write, or the result of a read, in the fallback vnodes of its request.
    pub(super) fn update_fallback_vnodes(&mut self, pending: &PendingRequest, versions: &Versions) {
        if self.server.fallback_vnodes.is_some() && !versions.is_empty() {
            for fallback in pending.fallbacks.iter() {
                self.store_hint(fallback.owner, pending.key, versions);
            }
        }
    }

    /// Keeps the value before a write for reads, until the region's slowest replica has caught up.
    pub(super) fn start_zone_lag(&mut self, key: Key) {
        if let Some(lag) = self.server.zone_lag
            && self.state.lagging.get(key).is_none()
        {
            self.state.lagging.slot(key).versions = self.versions_with_hints(key);
            self.set_timer(Timer::ZoneLag(key), lag..=lag);
        }
    }

    /// Answers a read from the region's lagging replica, if there is one.
    pub(super) fn ask_lagging_zone(&mut self, pending: &mut PendingRequest) {
        if let Some(slot) = self.state.lagging.get(pending.key).filter(|_| !pending.kind.is_write())
        {
            let versions = slot.versions.clone();
            self.answer_read(pending, &versions, Some(Source::LaggingZone));
            pending.answered = true;
        }
    }
}
