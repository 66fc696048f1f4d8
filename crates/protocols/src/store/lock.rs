//! A lock that is held for a limited time, and what its holder does with it.
//!
//! Leases after Gray and Cheriton (1989, SOSP), the lock service after Chubby (Burrows 2006, OSDI), fencing
//! tokens after Kleppmann ("How to do distributed locking", 2016); Chubby calls them sequencers (section 2.4).
//!
//! Replicas serve clients. Who holds the lock answers reads from its memory and writes to a storage that all
//! share; the others pass requests on to it. The lock service promises the lock to nobody else for
//! [`Lock::lease`] by its clock, from when it *received* a request. The holder counts from when it *sent* the
//! request, and less: so it stops first, as long as no clock drifts more than [`Lock::drift`].
//!
//! The lock service can ask for the lock back, as a file server recalls a delegation (RFC 7530, section 10.4): who
//! returns it relies on nothing any more, and the next one need not wait for the lease to end.
//!
//! It counts beats of a timer, as etcd's Raft library counts ticks. A process that is paused counts nothing, and
//! goes on in the belief that the lock is still its own. Against that helps only [`Lock::fencing`]: the storage
//! checks the token of everything that a holder does.

mod display;
mod replica;
mod service;
mod storage;

pub use replica::{Lease, Replica};
pub use service::Service;
pub use storage::{Copy, Storage};

use crate::store::client::{self, Key, OpId, Outcome, Server, ServerEvent, Value};
use machine::{NodeId, Ratio, Time};

type Out<'a> = dyn client::Out<Lock> + 'a;

/// The number of a grant: the fencing token. Each is higher than all before it.
pub type Epoch = u32;

/// The configuration, the same at every server: replicas first, then the lock service, then the storage.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lock {
    /// How many replicas there are.
    pub replicas: u8,
    /// How long the lock service keeps a promise, by its clock.
    pub lease: Time,
    /// How often the holder renews its lease, about; at least twice in its life.
    pub renewal: Time,
    /// By how much the rate of a clock may be wrong, as the holder assumes.
    pub drift: Ratio,
    /// Whether the storage checks tokens. If so, reads ask it too whether the reader's token is the highest.
    pub fencing: bool,
}

/// What servers say to each other.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Peer {
    /// A replica asks for the lock or for more time with it, at this beat of its own.
    Ask(u32),
    /// It has it, under this token; the answer to what it asked at that beat.
    Grant(Epoch, u32),
    /// Another replica has it.
    Deny(NodeId, u32),
    /// The lock service asks for the lock back.
    Recall(Epoch),
    /// And gets it: its holder relies on nothing any more.
    Return(Epoch),
    /// A new holder reads all that is stored.
    Load(Epoch),
    /// And gets it.
    Loaded(Epoch, Vec<(Key, Copy)>),
    /// The holder writes, or asks before it answers a read whether its token is still the highest.
    Act(Epoch, OpId, Option<(Key, Value)>),
    /// That is done; of a write the version.
    Done(OpId, u32),
    /// It is not, since the storage has seen this higher token.
    Fenced(OpId, Epoch),
    /// A replica passes a client's request on to the holder.
    Forward(OpId, client::Op),
    /// And gets the outcome back.
    Outcome(OpId, Outcome),
}

/// The timers of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// A replica's beat.
    Beat,
    /// The lock service's promise ends.
    End,
}

/// What is noted of the lock, of what relies on it, and of what was done by it. The token says which grant is
/// meant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Note {
    /// The lock service promises it to a replica, or prolongs its promise.
    Granted(Epoch, NodeId),
    /// The promise is over.
    Ended(Epoch),
    /// The promise is over before its time: its holder gave the lock back.
    Returned(Epoch),
    /// A replica relies on it from now on.
    Relies(Epoch),
    /// And does so no more.
    Stops(Epoch),
    /// Something took effect that only the holder may do.
    Acted {
        /// Its token.
        epoch: Epoch,
        /// What.
        act: Act,
        /// Whether the holder asked nobody; the storage did it otherwise.
        alone: bool,
    },
    /// The storage has turned the holder of an older token away.
    Fenced(Epoch, OpId),
}

/// What only the holder may do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Act {
    /// Load what is stored.
    Load,
    /// Answer a read.
    Read(OpId),
    /// Write.
    Write(OpId),
}

/// What survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub enum Disk {
    /// Nothing yet.
    #[default]
    Empty,
    /// A replica's last beat, so that an answer to what it asked before gives it no time; and the last token
    /// that it gave back.
    Replica(u32, Epoch),
    /// The lock service's last grant.
    Grant(Epoch, Option<NodeId>),
    /// All that is stored.
    Storage(Storage),
}

/// A server while it is up.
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
    /// So many replicas, with leases of a second.
    #[must_use]
    pub fn new(replicas: u8) -> Self {
        let (lease, renewal) = (Time::s(1), Time::ms(200));
        Self { replicas, lease, renewal, drift: Ratio::percent(1), fencing: false }
    }

    /// The lock service.
    #[must_use]
    pub fn service(&self) -> NodeId {
        NodeId(self.replicas)
    }

    /// The storage.
    #[must_use]
    pub fn storage(&self) -> NodeId {
        NodeId(self.replicas + 1)
    }

    /// How long a holder relies on a lease, by its own clock, from when it asked: a slow clock of its own
    /// must not outlast a fast one of the lock service (Ongaro 2014, section 6.4.1).
    #[must_use]
    pub fn reliance(&self) -> Time {
        let (right, drift) = (u64::from(Ratio::ONE.as_ppm()), u64::from(self.drift.as_ppm()));
        self.lease * (right - drift) / (right + drift)
    }

    /// How many beats that is.
    #[must_use]
    pub fn beats(&self) -> u32 {
        (self.reliance().as_us() / self.renewal.as_us().max(1)).max(2) as u32
    }

    /// The time between two beats.
    #[must_use]
    pub fn beat(&self) -> Time {
        (self.reliance() / u64::from(self.beats())).max(Time::us(1))
    }
}

impl Server for Lock {
    type State = State;
    type Disk = Disk;
    type Peer = Peer;
    type Timer = Timer;
    type Note = Note;
    type Session = ();

    fn boot(&self, me: NodeId, disk: Disk, out: &mut Out) -> State {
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
                if let Disk::Replica(beat, returned) = disk { (beat, returned) } else { (0, 0) };
            State::Replica(self.boot_replica(me, last, out))
        }
    }

    fn step(&self, me: NodeId, state: &mut State, event: ServerEvent<Self>, out: &mut Out) {
        match (state, event) {
            (State::Replica(replica), event) => self.step_replica(me, replica, event, out),
            (State::Service(service), ServerEvent::Peer(from, Peer::Ask(beat))) => {
                self.asked(service, (from, beat), out);
            }
            (State::Service(service), ServerEvent::Peer(from, Peer::Return(epoch))) => {
                self.returned(service, (from, epoch), out);
            }
            (State::Service(service), ServerEvent::Timeout(Timer::End)) => self.end(service, out),
            (State::Storage(storage), ServerEvent::Peer(from, peer)) => {
                self.store(storage, from, &peer, out);
            }
            _ => {}
        }
    }

    fn takes(&self, node: NodeId, code: u32) -> bool {
        node == self.service() && code == 0
    }

    fn command(&self, state: &mut State, out: &mut Out) {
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
