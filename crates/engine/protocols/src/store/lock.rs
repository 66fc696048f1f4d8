//! A store guarded by a distributed lock that is held under a lease.
//!
//! Leases follow Gray and Cheriton (1989, SOSP), and the lock service follows Chubby (Burrows 2006,
//! OSDI). Fencing tokens follow Kleppmann ("How to do distributed locking", 2016); Chubby calls
//! them sequencers (section 2.4).
//!
//! Replicas serve clients. The lock holder answers reads from its memory and writes to a shared
//! storage server. The other replicas forward requests to the holder. The lock service reserves the
//! lock for [`Lock::lease`] on its own clock, from the time that it *received* the request. The
//! holder counts a shorter duration from the time that it *sent* the request. The holder therefore
//! stops first, provided that no clock drifts by more than [`Lock::drift`].
//!
//! The lock service can recall the lock, as a file server recalls a delegation (RFC 7530, section
//! 10.4). A holder that returns the lock stops using it, so the next holder need not wait for the
//! lease to expire.
//!
//! By default, the holder counts timer ticks, as etcd's Raft library does. This clock stops with
//! the process, so a paused holder resumes in the belief that its lease is still valid. With
//! [`Lock::monotonic_clock`], the holder reads a clock that keeps running, which makes its reads
//! safe. No clock makes its writes safe, because a pause or a slow network can delay a write after
//! the holder has checked its lease. [`Lock::fencing`] makes the storage reject such a write once
//! it has seen the token of a later holder.

mod display;
mod replica;
mod service;
mod storage;

pub use replica::{Lease, Replica};
pub use service::Service;
pub use storage::{Storage, VersionedValue};

use crate::store::client::{self, Key, OpId, Outcome, Server, ServerEvent, Value};
use crate::store::evidence::Evidence;
use crate::store::reason::Reason;
use machine::{NodeId, Ratio, Time};

type LockEffects<'a> = dyn client::ServerEffects<Lock> + 'a;

/// The number of a grant, which serves as the fencing token. Each is higher than all earlier ones.
pub type Epoch = u32;

/// The code of the external command that makes the lock service recall the lock.
const RECALL_COMMAND: u32 = 0;

/// The configuration, the same at every server. The replicas come first among the servers, then the
/// lock service, then the storage.
#[derive(Clone, Debug, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "the options are independent")]
pub struct Lock {
    /// The number of replicas.
    pub replicas: u8,
    /// The lease duration, measured on the lock service's clock.
    pub lease: Time,
    /// The approximate interval between renewals. A holder ticks at least twice per lease.
    pub renewal: Time,
    /// The bound on clock drift that the holder assumes.
    pub drift: Ratio,
    /// True if the storage checks fencing tokens. A read then also asks the storage whether the
    /// reader's token is the highest.
    pub fencing: bool,
    /// True if a replica reads a clock that keeps running while the process is paused. Otherwise it
    /// counts timer ticks, which stop with the process.
    pub monotonic_clock: bool,
    /// The longest time for which the holder buffers a write after checking its lease. If it is
    /// zero, the holder checks the lease and sends the write in one step.
    pub write_delay: Time,
    /// True if a write stays in the buffer, and is sent again after each `write_delay`, until the
    /// storage answers it.
    pub resends: bool,
    /// True if the servers report their [`Evidence`].
    pub reports_evidence: bool,
}

/// A message between servers.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum PeerMessage {
    /// A request to acquire or renew the lock, with the replica's current tick.
    Acquire(u32),
    /// A grant of the lock, with its token and the tick of the request.
    Grant(Epoch, u32),
    /// A denial, with the current holder and the tick of the request.
    Deny(NodeId, u32),
    /// A request from the lock service to return the lock.
    Recall(Epoch),
    /// The reply to `Recall`. The holder has stopped using the lock.
    Return(Epoch),
    /// A new holder's request for all stored data.
    Load(Epoch),
    /// The reply to `Load`.
    Loaded(Epoch, Vec<(Key, VersionedValue)>),
    /// A write by the holder. Without a key and value, it is a check before a read that the
    /// holder's token is still the highest.
    Act(Epoch, OpId, Option<(Key, Value)>),
    /// The acknowledgement of an `Act`, with the new version if it was a write.
    Done(OpId, u32),
    /// The rejection of an `Act`, with the higher token that the storage has seen.
    Fenced(OpId, Epoch),
    /// A client request that a replica forwards to the holder.
    Forward(OpId, client::Op),
    /// The outcome of a forwarded request.
    Outcome(OpId, Outcome),
}

/// The timers of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// A replica's periodic tick.
    Tick,
    /// The lease expires at the lock service.
    End,
    /// The holder's buffered writes are due to be sent.
    Flush,
}

/// An event concerning the lock or its use. The token identifies the grant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Note {
    /// The lock service granted or renewed a lease.
    Granted(Epoch, NodeId),
    /// The lease expired at the lock service.
    Ended(Epoch),
    /// The lease ended early because its holder returned the lock.
    Returned(Epoch),
    /// A replica started to rely on the lease.
    StartedRelying(Epoch),
    /// A replica stopped relying on the lease.
    StoppedRelying(Epoch),
    /// An action that requires the lock took effect.
    Acted {
        /// The token of the acting replica.
        epoch: Epoch,
        /// The action that took effect.
        act: HolderAction,
        /// True if the holder acted locally, and false if the storage performed the action.
        is_local: bool,
    },
    /// The storage rejected an operation with an outdated token.
    Fenced(Epoch, OpId),
}

/// An action that only the lock holder may perform.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HolderAction {
    /// Load the stored data.
    Load,
    /// Answer a read.
    Read(OpId),
    /// Write a value.
    Write(OpId),
}

/// The state that survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub enum Disk {
    /// The disk of a server that has stored nothing.
    #[default]
    Empty,
    /// A replica's last tick and the last token that it returned. The tick prevents a reply to a
    /// request from before the crash from granting any lease time.
    Replica(u32, Epoch),
    /// The lock service's last grant.
    Grant(Epoch, Option<NodeId>),
    /// The entire state of the storage.
    Storage(Storage),
}

/// The state of a running server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum State {
    /// A replica.
    Replica(Replica),
    /// The lock service.
    Service(Service),
    /// The storage.
    Storage(Storage),
}

impl Lock {
    /// Creates a configuration with one-second leases and no fencing.
    #[must_use]
    pub fn new(replicas: u8) -> Self {
        Self {
            replicas,
            lease: Time::s(1),
            renewal: Time::ms(200),
            drift: Ratio::percent(1),
            fencing: false,
            monotonic_clock: false,
            write_delay: Time::ZERO,
            resends: false,
            reports_evidence: false,
        }
    }

    fn report(&self, evidence: Evidence, out: &mut LockEffects) {
        if self.reports_evidence {
            out.explain(Reason::Evidence(evidence));
        }
    }

    /// Returns the node id of the lock service.
    #[must_use]
    pub fn service(&self) -> NodeId {
        NodeId(self.replicas)
    }

    /// Returns the node id of the storage.
    #[must_use]
    pub fn storage(&self) -> NodeId {
        NodeId(self.replicas + 1)
    }

    /// Returns how long a holder relies on a lease, measured on its own clock from the request. The
    /// duration is shortened so that a slow holder clock cannot outlast a fast clock at the lock
    /// service (Ongaro 2014, section 6.4.1).
    #[must_use]
    pub fn holder_lease_duration(&self) -> Time {
        let (nominal, drift) = (u64::from(Ratio::ONE.as_ppm()), u64::from(self.drift.as_ppm()));
        self.lease * (nominal - drift) / (nominal + drift)
    }

    /// Returns the number of ticks for which a holder relies on a lease, at least 2.
    #[must_use]
    pub fn ticks_per_lease(&self) -> u32 {
        (self.holder_lease_duration().as_us() / self.renewal.as_us().max(1)).max(2) as u32
    }

    /// Returns the time between two ticks.
    #[must_use]
    pub fn tick_interval(&self) -> Time {
        (self.holder_lease_duration() / u64::from(self.ticks_per_lease())).max(Time::us(1))
    }
}

impl Server for Lock {
    type State = State;
    type Disk = Disk;
    type Peer = PeerMessage;
    type Timer = Timer;
    type Note = Note;
    type Session = ();

    const READS_CLOCK: bool = true;

    fn boot(&self, me: NodeId, disk: Disk, out: &mut LockEffects) -> State {
        if me == self.service() {
            let last =
                if let Disk::Grant(epoch, holder) = disk { (epoch, holder) } else { (0, None) };
            State::Service(self.boot_service(last, out))
        } else if me == self.storage() {
            State::Storage(if let Disk::Storage(storage) = disk {
                storage
            } else {
                Storage::default()
            })
        } else {
            let last =
                if let Disk::Replica(tick, returned) = disk { (tick, returned) } else { (0, 0) };
            State::Replica(self.boot_replica(me, last, out))
        }
    }

    fn step(&self, me: NodeId, state: &mut State, event: ServerEvent<Self>, out: &mut LockEffects) {
        match (state, event) {
            (State::Replica(replica), event) => self.step_replica(me, replica, event, out),
            (State::Service(service), ServerEvent::Peer(from, PeerMessage::Acquire(tick))) => {
                self.on_acquire(service, (from, tick), out);
            }
            (State::Service(service), ServerEvent::Peer(from, PeerMessage::Return(epoch))) => {
                self.on_return(service, (from, epoch), out);
            }
            (State::Service(service), ServerEvent::Timeout(Timer::End)) => {
                self.on_lease_expired(service, out);
            }
            (State::Storage(storage), ServerEvent::Peer(from, peer)) => {
                self.step_storage(storage, from, &peer, out);
            }
            // The lock service and the storage serve no clients, and expect no other events.
            _ => {}
        }
    }

    fn serves_clients(&self, node: NodeId) -> bool {
        node.0 < self.replicas
    }

    fn accepts_command(&self, node: NodeId, code: u32) -> bool {
        node == self.service() && code == RECALL_COMMAND
    }

    fn handle_command(&self, state: &mut State, _code: u32, out: &mut LockEffects) {
        if let State::Service(service) = state {
            service.recall(out);
        }
    }

    fn crash(&self, state: State) -> Disk {
        match state {
            State::Replica(replica) => replica.disk(),
            State::Service(service) => service.disk(),
            State::Storage(storage) => Disk::Storage(storage),
        }
    }
}
