//! A replica, which requests the lock and serves clients while it believes that it is the holder.
//!
//! A replica measures time in *ticks*, and asks the lock service for the lock at every tick. A
//! grant lasts a fixed number of ticks from its request, and its *epoch* is the fencing token. A
//! new holder loads all data from the storage server. It then reads from that cache and writes
//! through to the storage. The other replicas forward their clients' requests to it.

use super::{
    Disk, Epoch, HolderAction, Lock, LockEffects, Note, PeerMessage, Timer, VersionedValue,
};
use crate::store::client::{Key, Op, OpId, Outcome, ServerEvent, Value};
use crate::store::evidence::Evidence;
use crate::store::reason::{Obstacle, Reason, Source};
use machine::{NodeId, Time};
use std::collections::BTreeMap;

/// The state of a replica.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Replica {
    tick: u32,
    /// The time on the monotonic clock at which the current tick began, if that clock is used.
    tick_start: Time,
    /// The last token that the replica returned. Delayed grants up to this token are ignored.
    returned_epoch: Epoch,
    /// The lock holder, as far as this replica knows.
    holder: Option<NodeId>,
    lease: Option<Lease>,
    cache: BTreeMap<Key, VersionedValue>,
    /// The operations that await the storage, each with the node that sent it. There is at most one
    /// per client.
    waiting: Vec<(NodeId, OpId, Op)>,
    /// The writes that passed the lease check and are still to be sent. There is at most one per
    /// client.
    buffered: Vec<(Epoch, OpId, (Key, Value))>,
}

/// A lease that a replica believes it holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Lease {
    /// The fencing token.
    pub epoch: Epoch,
    /// The tick at which the lease expires.
    until: u32,
    /// True if the holder has loaded the stored data.
    loaded: bool,
}

impl Replica {
    /// Returns the lease that the replica relies on.
    #[must_use]
    pub fn lease(&self) -> Option<Lease> {
        self.lease
    }

    /// Returns the cached value of a key, if the replica relies on a lease and has loaded the data.
    #[must_use]
    pub fn versioned_value(&self, key: Key) -> Option<VersionedValue> {
        self.lease.filter(|lease| lease.loaded)?;
        Some(self.cached(key))
    }

    pub(super) fn disk(&self) -> Disk {
        Disk::Replica(self.tick, self.returned_epoch)
    }

    /// Caches a value, unless a higher version is already cached.
    fn update_cache(&mut self, key: Key, value: VersionedValue) {
        self.cache.insert(key, value.max(self.cached(key)));
    }

    /// Returns the cached value of a key.
    fn cached(&self, key: Key) -> VersionedValue {
        self.cache.get(&key).copied().unwrap_or_default()
    }

    /// Counts `ticks` more ticks, and stops relying on the lease if it has expired.
    fn advance(&mut self, ticks: u32, out: &mut LockEffects) {
        self.tick += ticks;
        if self.lease.is_some_and(|lease| lease.until <= self.tick) {
            self.drop_lease(out);
        }
    }

    fn drop_lease(&mut self, out: &mut LockEffects) {
        if let Some(lease) = self.lease.take() {
            out.note(Note::StoppedRelying(lease.epoch));
        }
    }
}

impl Lock {
    /// Starts a replica. The first replica requests the lock immediately, and the others at their
    /// first tick.
    pub(super) fn boot_replica(
        &self,
        me: NodeId,
        (last_tick, returned_epoch): (u32, Epoch),
        out: &mut LockEffects,
    ) -> Replica {
        // Skipping a whole lease makes every grant for a request from before a crash arrive
        // expired.
        let tick = last_tick + self.ticks_per_lease();
        if me == NodeId(0) {
            out.send(self.service(), PeerMessage::Acquire(tick));
        }
        out.set_timer(Timer::Tick, self.tick_interval()..=self.tick_interval());
        Replica {
            tick,
            tick_start: if self.monotonic_clock { out.clock().time } else { Time::ZERO },
            returned_epoch,
            holder: None,
            lease: None,
            cache: BTreeMap::new(),
            waiting: Vec::new(),
            buffered: Vec::new(),
        }
    }

    pub(super) fn step_replica(
        &self,
        me: NodeId,
        replica: &mut Replica,
        event: ServerEvent<Self>,
        out: &mut LockEffects,
    ) {
        if self.monotonic_clock {
            self.read_clock(replica, out);
        }
        match event {
            ServerEvent::Timeout(Timer::Flush) => {
                for &(epoch, id, write) in &replica.buffered {
                    out.send(self.storage(), PeerMessage::Act(epoch, id, Some(write)));
                }
                if self.resends && !replica.buffered.is_empty() {
                    out.set_timer(Timer::Flush, self.write_delay..=self.write_delay);
                } else {
                    replica.buffered.clear();
                }
            }
            // `Tick` is a replica's only other timer.
            ServerEvent::Timeout(_) => self.on_tick(replica, out),
            ServerEvent::Request(id, op, ()) => {
                let other_holder =
                    replica.holder.filter(|holder| *holder != me && replica.lease.is_none());
                match other_holder {
                    Some(holder) => out.send(holder, PeerMessage::Forward(id, op)),
                    None => self.serve(replica, (id.client, id, op), out),
                }
            }
            ServerEvent::Peer(from, peer) => self.on_message(me, replica, (from, peer), out),
            ServerEvent::Chosen(_) => {}
        }
    }

    /// Counts the ticks that have passed on the monotonic clock, including those of a pause.
    fn read_clock(&self, replica: &mut Replica, out: &mut LockEffects) {
        let interval = self.tick_interval();
        let ticks = out.clock().time.saturating_sub(replica.tick_start).as_us() / interval.as_us();
        replica.tick_start += interval * ticks;
        replica.advance(ticks as u32, out);
    }

    fn on_tick(&self, replica: &mut Replica, out: &mut LockEffects) {
        let mut wait = self.tick_interval();
        if self.monotonic_clock {
            // `read_clock` has already counted this tick.
            wait = (replica.tick_start + wait).saturating_sub(out.clock().time);
        } else {
            replica.advance(1, out);
        }
        if let Some(lease) = replica.lease.filter(|lease| !lease.loaded) {
            out.send(self.storage(), PeerMessage::Load(lease.epoch));
        }
        out.send(self.service(), PeerMessage::Acquire(replica.tick));
        out.set_timer(Timer::Tick, wait..=wait);
    }

    fn on_message(
        &self,
        me: NodeId,
        replica: &mut Replica,
        (from, peer): (NodeId, PeerMessage),
        out: &mut LockEffects,
    ) {
        if self.resends
            && let PeerMessage::Done(id, _) | PeerMessage::Fenced(id, _) = peer
        {
            replica.buffered.retain(|(_, other, _)| *other != id);
        }
        match peer {
            PeerMessage::Grant(epoch, request_tick) => {
                replica.holder = Some(me);
                self.on_grant(replica, epoch, request_tick + self.ticks_per_lease(), out);
            }
            PeerMessage::Deny(holder, request_tick) => {
                // A denial is stale unless its request is newer than the last one that was granted.
                let is_stale = replica
                    .lease
                    .is_some_and(|lease| request_tick + self.ticks_per_lease() <= lease.until);
                if !is_stale {
                    replica.holder = Some(holder);
                    replica.drop_lease(out);
                }
            }
            PeerMessage::Recall(epoch) => {
                replica.returned_epoch = replica.returned_epoch.max(epoch);
                if replica.lease.is_some_and(|lease| lease.epoch <= epoch) {
                    replica.drop_lease(out);
                }
                out.send(from, PeerMessage::Return(epoch));
            }
            PeerMessage::Loaded(epoch, values) => {
                if let Some(lease) = replica.lease.as_mut().filter(|lease| lease.epoch == epoch) {
                    lease.loaded = true;
                    values.into_iter().for_each(|(key, value)| replica.update_cache(key, value));
                }
            }
            PeerMessage::Done(id, version) => self.on_done(replica, id, version, out),
            PeerMessage::Fenced(id, highest) => {
                if replica.lease.is_some_and(|lease| lease.epoch < highest) {
                    replica.drop_lease(out);
                }
                if let Some((reply_to, ..)) = take_waiting(&mut replica.waiting, id) {
                    reply(reply_to, id, Outcome::Refused, out);
                }
            }
            PeerMessage::Forward(id, op) => self.serve(replica, (from, id, op), out),
            PeerMessage::Outcome(id, outcome) => out.respond(id, outcome, ()),
            // Only the lock service and the storage receive these messages.
            PeerMessage::Acquire(_)
            | PeerMessage::Return(_)
            | PeerMessage::Load(_)
            | PeerMessage::Act(..) => {}
        }
    }

    /// Handles a grant that lasts until the given tick, which may already have passed.
    fn on_grant(&self, replica: &mut Replica, epoch: Epoch, until: u32, out: &mut LockEffects) {
        if epoch <= replica.returned_epoch
            || until <= replica.tick
            || replica.lease.is_some_and(|lease| lease.epoch > epoch)
        {
            return;
        }
        match &mut replica.lease {
            Some(lease) if lease.epoch == epoch => lease.until = until.max(lease.until),
            lease => {
                *lease = Some(Lease { epoch, until, loaded: false });
                out.note(Note::StartedRelying(epoch));
                out.send(self.storage(), PeerMessage::Load(epoch));
            }
        }
    }

    /// Serves a client request if the replica believes that it holds the lock, and refuses it
    /// otherwise.
    fn serve(
        &self,
        replica: &mut Replica,
        (reply_to, id, op): (NodeId, OpId, Op),
        out: &mut LockEffects,
    ) {
        let Some(lease) = replica.lease.filter(|lease| lease.loaded) else {
            let obstacle =
                if replica.lease.is_some() { Obstacle::Behind } else { Obstacle::NoLease };
            out.explain(Reason::Failed(id, obstacle));
            return reply(reply_to, id, Outcome::Refused, out);
        };
        self.report(Evidence::Token(id, lease.epoch), out);
        let write = match op {
            Op::Read(key) if !self.fencing => {
                out.note(Note::Acted {
                    epoch: lease.epoch,
                    act: HolderAction::Read(id),
                    is_local: true,
                });
                let outcome = read(replica, id, key, out);
                self.report(Evidence::Answered(id, outcome), out);
                return reply(reply_to, id, outcome, out);
            }
            // With fencing, a read sends an `Act` without a write, so the storage checks its token.
            Op::Read(_) => None,
            Op::Write(key, value) => Some((key, value)),
        };
        replica.waiting.retain(|(_, other, _)| other.client != id.client);
        replica.waiting.push((reply_to, id, op));
        // Only a write can be buffered. It then leaves without another check of the lease.
        let Some(write) = write.filter(|_| self.write_delay > Time::ZERO) else {
            return out.send(self.storage(), PeerMessage::Act(lease.epoch, id, write));
        };
        if replica.buffered.is_empty() {
            out.set_timer(Timer::Flush, self.write_delay..=self.write_delay);
        }
        replica.buffered.retain(|(_, other, _)| other.client != id.client);
        replica.buffered.push((lease.epoch, id, write));
    }

    /// Completes an operation after the storage has performed the write or confirmed the token.
    fn on_done(&self, replica: &mut Replica, id: OpId, version: u32, out: &mut LockEffects) {
        let Some((reply_to, _, op)) = take_waiting(&mut replica.waiting, id) else { return };
        let outcome = match op {
            Op::Write(key, value) => {
                replica.update_cache(key, VersionedValue { version, value });
                Outcome::Written
            }
            Op::Read(key) => read(replica, id, key, out),
        };
        self.report(Evidence::Answered(id, outcome), out);
        reply(reply_to, id, outcome, out);
    }
}

fn take_waiting(waiting: &mut Vec<(NodeId, OpId, Op)>, id: OpId) -> Option<(NodeId, OpId, Op)> {
    let index = waiting.iter().position(|(_, other, _)| *other == id)?;
    Some(waiting.remove(index))
}

fn read(replica: &Replica, id: OpId, key: Key, out: &mut LockEffects) -> Outcome {
    let value = replica.cached(key).value;
    out.explain(Reason::Read(id, value, Source::Local));
    Outcome::Read(value, 1)
}

/// Responds to a client, or to the replica that forwarded its request.
fn reply(reply_to: NodeId, id: OpId, outcome: Outcome, out: &mut LockEffects) {
    if reply_to == id.client {
        out.respond(id, outcome, ());
    } else {
        out.send(reply_to, PeerMessage::Outcome(id, outcome));
    }
}
