//! A replica, which requests the lock and serves clients while it believes that it is the holder.

use super::{
    Disk, Epoch, HolderAction, Lock, LockEffects, Note, PeerMessage, Timer, VersionedValue,
};
use crate::store::client::{Key, Op, OpId, Outcome, ServerEvent, Value};
use machine::{NodeId, Time};
use std::collections::BTreeMap;

/// The state of a replica.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Replica {
    beat: u32,
    /// The time on the monotonic clock at which the current tick began, if that clock is used.
    ticked: Time,
    /// The last token that the replica returned. Delayed grants up to this token are ignored.
    returned: Epoch,
    /// The lock holder, as far as this replica knows.
    holder: Option<NodeId>,
    lease: Option<Lease>,
    memory: BTreeMap<u8, VersionedValue>,
    /// The operations that await the storage, each with the node that sent it. There is at most one
    /// per client.
    waiting: Vec<(NodeId, OpId, Op)>,
    /// The writes that passed the lease check and have not been sent. There is at most one per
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
        Disk::Replica(self.beat, self.returned)
    }

    fn learn(&mut self, key: Key, copy: VersionedValue) {
        self.memory.insert(key, copy.max(self.cached(key)));
    }

    /// The value of a key in this replica's memory.
    fn cached(&self, key: u8) -> VersionedValue {
        self.memory.get(&key).copied().unwrap_or_default()
    }

    /// Counts `ticks` more ticks, and stops relying on the lease if it has expired.
    fn advance(&mut self, ticks: u32, out: &mut LockEffects) {
        self.beat += ticks;
        if self.lease.is_some_and(|lease| lease.until <= self.beat) {
            self.stop(out);
        }
    }

    fn stop(&mut self, out: &mut LockEffects) {
        if let Some(lease) = self.lease.take() {
            out.note(Note::Stops(lease.epoch));
        }
    }
}

impl Lock {
    /// The first replica asks for the lock at once, the others at their first beat.
    pub(super) fn boot_replica(
        &self,
        me: NodeId,
        (last, returned): (u32, Epoch),
        out: &mut LockEffects,
    ) -> Replica {
        let beat = last + self.ticks_per_lease();
        if me == NodeId(0) {
            out.send(self.service(), PeerMessage::Ask(beat));
        }
        out.set_timer(Timer::Beat, self.tick_interval()..=self.tick_interval());
        Replica {
            beat,
            ticked: if self.monotonic_clock { out.clock().time } else { Time::ZERO },
            returned,
            holder: None,
            lease: None,
            memory: BTreeMap::new(),
            waiting: Vec::new(),
            buffered: Vec::new(),
        }
    }

    pub(super) fn step_replica(
        &self,
        me: NodeId,
        it: &mut Replica,
        event: ServerEvent<Self>,
        out: &mut LockEffects,
    ) {
        if self.monotonic_clock {
            self.read_clock(it, out);
        }
        match event {
            ServerEvent::Timeout(Timer::Flush) => {
                for (epoch, id, write) in it.buffered.drain(..) {
                    out.send(self.storage(), PeerMessage::Act(epoch, id, Some(write)));
                }
            }
            ServerEvent::Timeout(_) => self.count(it, out),
            ServerEvent::Request(id, op, ()) => {
                let holder = it.holder.filter(|holder| *holder != me && it.lease.is_none());
                match holder {
                    Some(holder) => out.send(holder, PeerMessage::Forward(id, op)),
                    None => self.serve(it, (id.client, id, op), out),
                }
            }
            ServerEvent::Peer(from, peer) => self.hear(me, it, (from, peer), out),
            ServerEvent::Chosen(_) => {}
        }
    }

    /// Counts the ticks that have passed on the monotonic clock, including those of a pause.
    fn read_clock(&self, it: &mut Replica, out: &mut LockEffects) {
        let tick = self.tick_interval();
        let ticks = out.clock().time.saturating_sub(it.ticked).as_us() / tick.as_us();
        it.ticked += tick * ticks;
        it.advance(ticks as u32, out);
    }

    fn count(&self, it: &mut Replica, out: &mut LockEffects) {
        let mut next = self.tick_interval();
        if self.monotonic_clock {
            next = (it.ticked + next).saturating_sub(out.clock().time);
        } else {
            it.advance(1, out);
        }
        if let Some(lease) = it.lease.filter(|lease| !lease.loaded) {
            out.send(self.storage(), PeerMessage::Load(lease.epoch));
        }
        out.send(self.service(), PeerMessage::Ask(it.beat));
        out.set_timer(Timer::Beat, next..=next);
    }

    fn hear(
        &self,
        me: NodeId,
        it: &mut Replica,
        (from, peer): (NodeId, PeerMessage),
        out: &mut LockEffects,
    ) {
        match peer {
            PeerMessage::Grant(epoch, asked) => {
                it.holder = Some(me);
                self.granted(it, epoch, asked + self.ticks_per_lease(), out);
            }
            PeerMessage::Deny(holder, asked) => {
                let old =
                    it.lease.is_some_and(|lease| asked + self.ticks_per_lease() <= lease.until);
                if !old {
                    it.holder = Some(holder);
                    it.stop(out);
                }
            }
            PeerMessage::Recall(epoch) => {
                it.returned = it.returned.max(epoch);
                if it.lease.is_some_and(|lease| lease.epoch <= epoch) {
                    it.stop(out);
                }
                out.send(from, PeerMessage::Return(epoch));
            }
            PeerMessage::Loaded(epoch, copies) => {
                if let Some(lease) = it.lease.as_mut().filter(|lease| lease.epoch == epoch) {
                    lease.loaded = true;
                    copies.into_iter().for_each(|(key, copy)| it.learn(key, copy));
                }
            }
            PeerMessage::Done(id, version) => self.done(it, id, version, out),
            PeerMessage::Fenced(id, highest) => {
                if it.lease.is_some_and(|lease| lease.epoch < highest) {
                    it.stop(out);
                }
                if let Some((via, ..)) = take(&mut it.waiting, id) {
                    reply(via, id, Outcome::Refused, out);
                }
            }
            PeerMessage::Forward(id, op) => self.serve(it, (from, id, op), out),
            PeerMessage::Outcome(id, outcome) => out.respond(id, outcome, ()),
            PeerMessage::Ask(_)
            | PeerMessage::Return(_)
            | PeerMessage::Load(_)
            | PeerMessage::Act(..) => {}
        }
    }

    /// The lock service says that it has the lock, until a beat that may be past.
    fn granted(&self, it: &mut Replica, epoch: Epoch, until: u32, out: &mut LockEffects) {
        if epoch <= it.returned
            || until <= it.beat
            || it.lease.is_some_and(|lease| lease.epoch > epoch)
        {
            return;
        }
        match &mut it.lease {
            Some(lease) if lease.epoch == epoch => lease.until = until.max(lease.until),
            lease => {
                *lease = Some(Lease { epoch, until, loaded: false });
                out.note(Note::Relies(epoch));
                out.send(self.storage(), PeerMessage::Load(epoch));
            }
        }
    }

    /// Does what a client asks, if it takes the lock for its own.
    fn serve(&self, it: &mut Replica, (via, id, op): (NodeId, OpId, Op), out: &mut LockEffects) {
        let Some(lease) = it.lease.filter(|lease| lease.loaded) else {
            return reply(via, id, Outcome::Refused, out);
        };
        let write = match op {
            Op::Read(key) if !self.fencing => {
                out.note(Note::Acted {
                    epoch: lease.epoch,
                    act: HolderAction::Read(id),
                    alone: true,
                });
                return reply(via, id, read(it, key), out);
            }
            Op::Read(_) => None,
            Op::Write(key, value) => Some((key, value)),
        };
        it.waiting.retain(|(_, other, _)| other.client != id.client);
        it.waiting.push((via, id, op));
        let Some(write) = write.filter(|_| self.write_delay > Time::ZERO) else {
            return out.send(self.storage(), PeerMessage::Act(lease.epoch, id, write));
        };
        if it.buffered.is_empty() {
            out.set_timer(Timer::Flush, self.write_delay..=self.write_delay);
        }
        it.buffered.retain(|(_, other, _)| other.client != id.client);
        it.buffered.push((lease.epoch, id, write));
    }

    /// The storage has written, or says that no token was higher.
    fn done(&self, it: &mut Replica, id: OpId, version: u32, out: &mut LockEffects) {
        let Some((via, _, op)) = take(&mut it.waiting, id) else { return };
        let outcome = match op {
            Op::Write(key, value) => {
                it.learn(key, VersionedValue { version, value });
                Outcome::Written
            }
            Op::Read(key) => read(it, key),
        };
        reply(via, id, outcome, out);
    }
}

fn take(waiting: &mut Vec<(NodeId, OpId, Op)>, id: OpId) -> Option<(NodeId, OpId, Op)> {
    let at = waiting.iter().position(|(_, other, _)| *other == id)?;
    Some(waiting.remove(at))
}

fn read(it: &Replica, key: Key) -> Outcome {
    Outcome::Read(it.cached(key).value, 1)
}

/// Answers a client, or the replica that passed its request on.
fn reply(via: NodeId, id: OpId, outcome: Outcome, out: &mut LockEffects) {
    if via == id.client {
        out.respond(id, outcome, ());
    } else {
        out.send(via, PeerMessage::Outcome(id, outcome));
    }
}
