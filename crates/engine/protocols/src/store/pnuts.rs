//! PNUTS: a store with per-record timeline consistency (Cooper et al. 2008, PVLDB 1(2)).
//!
//! Every record has one master, which orders its writes and acknowledges them without a quorum. The
//! other replicas receive the writes asynchronously. A replica serves a read locally or forwards it
//! to the master. A replica that is partitioned from the master can read the record but cannot
//! write it. There is no failover: only the master can transfer mastership, and it does so to the
//! replica through which the record is being written.
//!
//! Deviations from the paper:
//! - Pairwise exchanges of versions replace the message broker, which keeps updates until all
//!   replicas have them. A write is only on the master's disk when it is acknowledged.
//! - The paper moves a record when most of its recent writes came from elsewhere. Here, several
//!   consecutive writes must have come through the same replica.
//! - A forwarded request carries the sender's copy of the record. The request therefore reaches the
//!   master even if the update that announces a new master is delayed.

mod display;
mod record;

pub use record::{Record, Version};

use crate::store::client::admission::{Admission, AdmissionRecord, admit};
use crate::store::client::{self, Key, Op, OpId, Outcome, Server, ServerEvent, Session};
use crate::store::reason::{Obstacle, Reason, Source};
use machine::{NodeId, Time};

type PnutsEffects<'a> = dyn client::ServerEffects<Pnuts> + 'a;

/// The number of rotations through all peers after which a silent peer is suspected.
const SUSPECT_AFTER_ROTATIONS: u16 = 3;

/// The configuration, the same at every server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pnuts {
    /// The number of servers. The initial master of record k is server k modulo this number.
    pub servers: u8,
    /// The initial master of all records, if they share one.
    pub write_region: Option<NodeId>,
    /// The read operation that clients use.
    pub read: ReadMode,
    /// The number of consecutive writes through another replica after which that replica becomes
    /// the master. With 0, the master never changes.
    pub moves_after: u8,
    /// The interval between a server's version exchanges. A server contacts its peers in rotation,
    /// and considers a peer unreachable after three rotations without a message from it.
    pub sync: Time,
    /// True if clients move to the next replica after each operation.
    pub clients_move: bool,
}

/// The read operations of PNUTS (section 2.2).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ReadMode {
    /// `read-any` returns any past version of the record and never waits.
    Any,
    /// `read-critical` returns a version at least as new as the last one that the client has seen.
    /// It goes to the master if the local version is older.
    Critical,
    /// `read-latest` returns the latest version from the master, which makes a record linearizable.
    Latest,
}

/// A message between servers.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum PeerMessage {
    /// The sender's current copy of a record.
    Update(Key, Record),
    /// The sender's version of each record.
    Versions(Versions),
    /// An operation that is forwarded to the master.
    Forward {
        /// The id of the operation.
        id: OpId,
        /// The read or write to execute.
        op: Op,
        /// The replica that received the client's request.
        home: NodeId,
        /// The sender's copy of the record.
        record: Record,
    },
    /// The outcome of a forwarded operation, sent to the replica that received the request.
    Outcome(OpId, Outcome, Versions),
}

/// A version for each key. It summarizes a server's records, and is also the session token.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Versions(Vec<Version>);

impl Versions {
    fn of(key: Key, version: Version) -> Self {
        let mut versions = vec![0; usize::from(key) + 1];
        versions[usize::from(key)] = version;
        Self(versions)
    }

    fn get(&self, key: Key) -> Version {
        self.0.get(usize::from(key)).copied().unwrap_or(0)
    }
}

impl Session for Versions {
    fn merge(&mut self, other: Self) {
        self.0.resize(self.0.len().max(other.0.len()), 0);
        self.0.iter_mut().zip(other.0).for_each(|(mine, other)| *mine = other.max(*mine));
    }
}

/// The timers of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The next version exchange is due.
    Sync,
}

/// An event that a server reports to observers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Note {
    /// The server transferred the mastership of a record.
    HandedOver {
        /// The key of the record.
        key: Key,
        /// The new master.
        to: NodeId,
    },
    /// The server refused an operation because the record's master is unreachable.
    Refused(OpId),
}

/// The state that survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    /// The records, indexed by key.
    records: Vec<Record>,
    admissions: Vec<AdmissionRecord>,
}

impl Disk {
    /// Returns the stored copy of a record, if the record was ever written.
    #[must_use]
    pub fn record(&self, key: Key) -> Option<&Record> {
        self.records.get(usize::from(key)).filter(|record| record.version > 0)
    }
}

/// The state of a running server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    me: NodeId,
    disk: Disk,
    /// For each server, the number of exchanges since its last message.
    silent_exchanges: Vec<u8>,
    /// The peer of the last exchange.
    sync_peer: NodeId,
}

impl State {
    /// Returns the state that would survive a crash.
    #[must_use]
    pub fn disk(&self) -> &Disk {
        &self.disk
    }
}

impl Pnuts {
    /// Creates a configuration for servers whose round trips are at most `round_trip`.
    #[must_use]
    pub fn new(servers: u8, round_trip: Time, read: ReadMode) -> Self {
        let sync = Time::ms(50).max(round_trip / 2);
        Self { servers, write_region: None, read, moves_after: 3, sync, clients_move: false }
    }

    /// Returns the servers that consider themselves the master of a record. There is at most one,
    /// unless a disk was lost. The result assumes that [`Pnuts::write_region`] is not set.
    pub fn masters<'a>(
        servers: u8,
        key: Key,
        disks: impl IntoIterator<Item = (NodeId, &'a Disk)>,
    ) -> Vec<NodeId> {
        let unwritten = Record::new(key, servers);
        let master = |disk: &Disk| disk.record(key).unwrap_or(&unwritten).master;
        disks
            .into_iter()
            .filter(|(server, disk)| master(disk) == *server)
            .map(|(server, _)| server)
            .collect()
    }
}

impl Server for Pnuts {
    type State = State;
    type Disk = Disk;
    type Peer = PeerMessage;
    type Timer = Timer;
    type Note = Note;
    type Session = Versions;

    fn route(&self, home: NodeId, id: OpId) -> NodeId {
        if self.clients_move { client::next_home(home, id, self.servers) } else { home }
    }

    fn boot(&self, me: NodeId, disk: Disk, out: &mut PnutsEffects) -> State {
        out.set_timer(Timer::Sync, self.sync..=self.sync);
        State { me, disk, silent_exchanges: vec![0; self.servers.into()], sync_peer: me }
    }

    fn step(
        &self,
        _me: NodeId,
        state: &mut State,
        event: ServerEvent<Self>,
        out: &mut PnutsEffects,
    ) {
        match event {
            ServerEvent::Request(id, op, token) => self.on_request(state, (id, op, &token), out),
            ServerEvent::Peer(from, peer) => {
                state.silent_exchanges[from.index()] = 0;
                self.on_message(state, from, peer, out);
            }
            ServerEvent::Timeout(Timer::Sync) => self.sync(state, out),
            ServerEvent::Chosen(_) => {}
        }
    }

    fn crash(&self, state: State) -> Disk {
        state.disk
    }
}

impl Pnuts {
    fn on_message(
        &self,
        state: &mut State,
        from: NodeId,
        peer: PeerMessage,
        out: &mut PnutsEffects,
    ) {
        match peer {
            PeerMessage::Update(key, record) => self.record(state, key).merge(record),
            PeerMessage::Versions(theirs) => {
                for (key, record) in (0..).zip(&state.disk.records) {
                    if record.version > theirs.get(key) {
                        out.send(from, PeerMessage::Update(key, record.clone()));
                    }
                }
            }
            PeerMessage::Forward { id, op, home, record } => {
                let (me, sender_version) = (state.me, record.version);
                let mine = self.record(state, op.key());
                mine.merge(record);
                // Each hop must know a newer version than the last, which prevents forwarding
                // loops.
                if mine.master == me || mine.version > sender_version {
                    self.execute(state, (id, op, home), out);
                }
            }
            PeerMessage::Outcome(id, outcome, token) => out.respond(id, outcome, token),
        }
    }

    /// Returns the local copy of a record, creating it if necessary.
    fn record<'a>(&self, state: &'a mut State, key: Key) -> &'a mut Record {
        let records = &mut state.disk.records;
        while records.len() <= usize::from(key) {
            // A new record's master is this number modulo the number of servers.
            let placement = self.write_region.map_or(records.len() as Key, |master| master.0);
            records.push(Record::new(placement, self.servers));
        }
        &mut records[usize::from(key)]
    }

    /// Handles a client's request, which carries its session token, at the home replica.
    fn on_request(
        &self,
        state: &mut State,
        (id, op, token): (OpId, Op, &Versions),
        out: &mut PnutsEffects,
    ) {
        let key = op.key();
        let Record { master, version, .. } = *self.record(state, key);
        let is_local_read = match (op, self.read) {
            (Op::Read(_), ReadMode::Any) => true,
            (Op::Read(_), ReadMode::Critical) => version >= token.get(key),
            _ => false,
        };
        let me = state.me;
        if is_local_read {
            let outcome = Outcome::Read(self.record(state, key).value, 1);
            return self.reply(state, (id, op, me), outcome, out);
        }
        let is_reachable = master == me || !self.is_suspected(state, master);
        if !is_reachable {
            out.explain(Reason::Failed(id, Obstacle::SuspectsMaster(master)));
        }
        let admission = match op {
            Op::Read(_) if is_reachable => Admission::Pass,
            Op::Read(_) => Admission::Refuse,
            Op::Write(..) => admit(&mut state.disk.admissions, id, is_reachable),
        };
        match admission {
            Admission::Pass => self.execute(state, (id, op, me), out),
            Admission::Refuse => {
                out.note(Note::Refused(id));
                out.respond(id, Outcome::Refused, Versions::default());
            }
            Admission::Ignore => {}
        }
    }

    /// Executes an operation at the master. Any other replica forwards it to the presumed master.
    fn execute(
        &self,
        state: &mut State,
        (id, op, home): (OpId, Op, NodeId),
        out: &mut PnutsEffects,
    ) {
        let (me, key) = (state.me, op.key());
        let record = self.record(state, key);
        if record.master != me {
            let (master, record) = (record.master, record.clone());
            debug_assert!(master.0 < self.servers, "a server is the master");
            return out.send(master, PeerMessage::Forward { id, op, home, record });
        }
        let outcome = match op {
            Op::Read(_) => Outcome::Read(record.value, 1),
            Op::Write(_, value) => {
                let is_new_write = record.write(id, value, home);
                if is_new_write {
                    if let Some(to) = record.next_master(self.moves_after) {
                        record.master = to;
                        out.note(Note::HandedOver { key, to });
                    }
                    for to in (0..self.servers).map(NodeId).filter(|&to| to != me) {
                        out.send(to, PeerMessage::Update(key, record.clone()));
                    }
                }
                Outcome::Written
            }
        };
        self.reply(state, (id, op, home), outcome, out);
    }

    /// Responds to the client, directly or through its home replica.
    fn reply(
        &self,
        state: &mut State,
        (id, op, home): (OpId, Op, NodeId),
        outcome: Outcome,
        out: &mut PnutsEffects,
    ) {
        if let Outcome::Read(value, _) = outcome {
            out.explain(Reason::Read(id, value, Source::Local));
        }
        let token = Versions::of(op.key(), self.record(state, op.key()).version);
        if home == state.me {
            out.respond(id, outcome, token);
        } else {
            out.send(home, PeerMessage::Outcome(id, outcome, token));
        }
    }

    /// Sends this server's versions to the next peer in rotation, which replies with newer records.
    fn sync(&self, state: &mut State, out: &mut PnutsEffects) {
        out.set_timer(Timer::Sync, self.sync..=self.sync);
        state.silent_exchanges.iter_mut().for_each(|count| *count = count.saturating_add(1));
        state.sync_peer = NodeId((state.sync_peer.0 + 1) % self.servers);
        if state.sync_peer == state.me {
            state.sync_peer = NodeId((state.sync_peer.0 + 1) % self.servers);
        }
        // A single server has no peer.
        if state.sync_peer != state.me {
            let versions = state.disk.records.iter().map(|record| record.version).collect();
            out.send(state.sync_peer, PeerMessage::Versions(Versions(versions)));
        }
    }

    fn is_suspected(&self, state: &State, server: NodeId) -> bool {
        let peers = u16::from(self.servers - 1);
        u16::from(state.silent_exchanges[server.index()]) > SUSPECT_AFTER_ROTATIONS * peers
    }
}
