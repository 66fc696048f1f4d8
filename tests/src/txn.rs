//! Runs sharded transactions in the simulator and checks their correctness.
//!
//! Each shard is a Raft group, and each committed transaction has a timestamp. [`TxnRecorder`]
//! checks the servers' invariants and the real-time order of timestamps during the run. Afterwards,
//! a test can check the history's isolation level, or replay the transactions in timestamp order.
//!
//! Every value is a list. A write appends to it, or replaces it if the keys are *registers*.

use consistency::history::transactions::{IsolationChecker, IsolationLevel, Step};
use consistency::{History, Status};
use machine::Progress;
use machine::{NodeId, Time};
use protocols::store::client::{Op, OpId};
use protocols::store::txn::invariants;
use protocols::store::txn::{
    Decision, Note, Ops, Outcome, Reads, Server, State, Timestamp, Transactions,
};
use sim::{Delay, Network, Observer, Setup, SimEvent, World};
use std::collections::{BTreeMap, BTreeSet};

/// The observations from a run of transactions.
#[derive(Default)]
pub struct TxnRecorder {
    /// True if the keys are registers, and false if they are lists.
    pub registers: bool,
    /// The first violated invariant, with the reason.
    pub violation: Option<String>,
    /// The transactions whose timestamps contradict their real-time order.
    pub misordered: Vec<String>,
    /// The start time of each transaction.
    pub began: BTreeMap<OpId, Time>,
    /// The end time and outcome of each transaction.
    pub ended: BTreeMap<OpId, (Time, Outcome)>,
    /// The number of times that a snapshot read had to start again.
    pub restarts: u32,
    /// The number of wounds, in which an older transaction claimed the locks of a younger one.
    pub wounds: u32,
    order: ExternalConsistency,
    /// The operations of each transaction, and its number in the history.
    requests: BTreeMap<OpId, (Ops, u32)>,
    history: History<Vec<Step>>,
    /// Each server's commit index when its invariants were last checked.
    checked_index: Vec<u32>,
    snapshots: BTreeSet<OpId>,
}

/// Runs `setup` until `end`.
#[must_use]
pub fn run(setup: &Setup<Transactions>, end: Time) -> (World<Transactions>, TxnRecorder) {
    let mut recorder = TxnRecorder { registers: !setup.machine.lists, ..TxnRecorder::default() };
    let mut world = World::new(setup, &mut recorder);
    world.run(setup, end, &mut recorder);
    (world, recorder)
}

/// Returns a network between regions with these round-trip times in milliseconds, without loss or
/// jitter.
#[must_use]
pub fn between_regions(machine: &Transactions, round_trips: &[&[u64]]) -> Network {
    let regions = round_trips.len();
    let one_way = |round_trip_ms: &u64| Delay::Fixed(Time::us(round_trip_ms * 1_000 / 2));
    let mut network = Network::uniform(Delay::Fixed(Time::ZERO));
    network.delays = round_trips.iter().flat_map(|row| row.iter().map(one_way)).collect();
    let node_regions =
        || (0..machine.processes()).map(|node| usize::from(machine.region(NodeId(node as u8))));
    // Each link's kind is its index into `delays`, which has one entry per pair of regions.
    let kinds =
        node_regions().flat_map(|from| node_regions().map(move |to| (from * regions + to) as u8));
    network.kinds = kinds.collect();
    network
}

/// Returns the servers that are up.
#[must_use]
pub fn servers(world: &World<Transactions>) -> Vec<&Server> {
    let all = (0..world.size()).filter_map(|node| match world.state(NodeId(node as u8)) {
        Some(State::Server(server)) => Some(&**server),
        _ => None,
    });
    all.collect()
}

impl TxnRecorder {
    /// Checks the history against an isolation model.
    ///
    /// # Panics
    /// Panics if a value was written twice.
    #[must_use]
    pub fn status(&self, level: IsolationLevel) -> Status {
        let mut checker =
            IsolationChecker::new(self.history.clone()).expect("values are written once");
        while checker.advance(100_000) == Progress::Working {}
        checker.status(level)
    }

    /// Replays the committed transactions serially in timestamp order. Describes the first
    /// transaction whose reads differ from the replay, if any.
    #[must_use]
    pub fn replay(&self, world: &World<Transactions>) -> Option<String> {
        // The key is (timestamp, is read-only, id), so at equal timestamps read-only transactions
        // come after those that write. The value is the reads that the client got, or `None` if the
        // transaction committed but its client never got the result.
        let mut serial: BTreeMap<(Timestamp, bool, OpId), Option<&Reads>> = BTreeMap::new();
        for (id, (_, outcome)) in &self.ended {
            if let Outcome::Committed(timestamp, reads) = outcome {
                serial.insert((*timestamp, self.is_read_only(*id), *id), Some(reads));
            }
        }
        for server in servers(world) {
            for (id, decision) in server.store().decisions() {
                if let Decision::Committed(timestamp) = decision {
                    serial.entry((*timestamp, self.is_read_only(*id), *id)).or_insert(None);
                }
            }
        }
        let mut lists: BTreeMap<u8, Vec<u32>> = BTreeMap::new();
        for ((timestamp, _, id), actual) in serial {
            let mut expected = Reads::new();
            let (ops, _) = &self.requests[&id];
            for op in ops.iter() {
                match *op {
                    Op::Write(key, value) if self.registers => {
                        lists.insert(key, vec![value]);
                    }
                    Op::Write(key, value) => lists.entry(key).or_default().push(value),
                    Op::Read(key) => expected.push(lists.get(&key).cloned().unwrap_or_default()),
                }
            }
            if let Some(actual) = actual.filter(|actual| **actual != expected) {
                return Some(format!(
                    "{id} read {actual:?} at {timestamp}, and should have read {expected:?}"
                ));
            }
        }
        None
    }

    /// Returns true if the transaction read a snapshot.
    #[must_use]
    pub fn is_snapshot(&self, id: OpId) -> bool {
        self.snapshots.contains(&id)
    }

    /// Converts a transaction's operations and read results to the checker's steps. An invocation
    /// has no results yet, so its reads are empty.
    fn steps(&self, ops: &Ops, reads: Option<&Reads>) -> Vec<Step> {
        let mut reads = reads.into_iter().flatten().cloned();
        let step = |op: &Op| match *op {
            Op::Write(key, value) if self.registers => Step::Write(key.into(), value),
            Op::Write(key, value) => Step::Append(key.into(), value),
            Op::Read(key) => {
                let read = reads.next().unwrap_or_default();
                // A register that was never written reads as 0.
                let last = read.last().copied().unwrap_or(0);
                if self.registers {
                    Step::Read(key.into(), last)
                } else {
                    Step::List(key.into(), read)
                }
            }
        };
        ops.iter().map(step).collect()
    }

    fn is_read_only(&self, id: OpId) -> bool {
        let (ops, _) = &self.requests[&id];
        ops.iter().all(|op| matches!(op, Op::Read(_)))
    }

    fn end(&mut self, at: Time, id: OpId, outcome: &Outcome) {
        let (ops, number) = self.requests[&id];
        let commit_timestamp = match outcome {
            Outcome::Committed(timestamp, reads) => {
                self.history.ok(number, at, self.steps(&ops, Some(reads)));
                Some(*timestamp)
            }
            Outcome::Aborted => {
                self.history.fail(number, at);
                None
            }
            Outcome::Unknown => {
                self.history.info(number, at);
                None
            }
        };
        self.misordered.extend(self.order.end(id, commit_timestamp));
        self.ended.insert(id, (at, outcome.clone()));
    }
}

impl Observer<Transactions> for TxnRecorder {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, Transactions>) {
        let SimEvent::Noted(node, note) = event else { return };
        match note {
            Note::Invoked { id, ops, snapshot } => {
                let number = self.history.invoke(at, u32::from(node.0), 0, self.steps(ops, None));
                self.requests.insert(*id, (*ops, number));
                self.began.insert(*id, at);
                self.order.begin(*id, *snapshot);
                if *snapshot {
                    self.snapshots.insert(*id);
                }
            }
            Note::Returned(id, outcome) => self.end(at, *id, outcome),
            Note::Restarted(..) => self.restarts += 1,
            Note::Wounded(_) => self.wounds += 1,
            _ => {}
        }
    }

    /// Checks a server's invariants whenever its commit index changes, until the first violation.
    fn on_step(&mut self, world: &World<Transactions>, node: NodeId) {
        let Some(State::Server(server)) = world.state(node) else { return };
        self.checked_index.resize(world.size(), 0);
        let checked_index = &mut self.checked_index[node.index()];
        if self.violation.is_some() || *checked_index == server.raft().commit_index() {
            return;
        }
        *checked_index = server.raft().commit_index();
        let live_servers = servers(world);
        let check = |invariant: &&invariants::Invariant| {
            Some(format!(
                "{} is violated: {}",
                invariant.name,
                (invariant.check)(server, &live_servers)?
            ))
        };
        self.violation = invariants::ALL.iter().find_map(check);
    }
}

/// A checker for external consistency, which is given client events in true-time order. A
/// transaction that starts after another has committed must have the later timestamp (Corbett et
/// al. 2012, section 4.1.2). A snapshot never counts as the earlier transaction, because its
/// timestamp may still be in the future when it ends.
#[derive(Clone, Debug, Default)]
pub struct ExternalConsistency {
    /// The committed transaction with the latest timestamp, excluding snapshots.
    last: Option<(Timestamp, OpId)>,
    open: Vec<OpenTransaction>,
}

/// A transaction in progress.
#[derive(Clone, Copy, Debug)]
struct OpenTransaction {
    id: OpId,
    snapshot: bool,
    /// The latest committed transaction at the time that this one started.
    before: Option<(Timestamp, OpId)>,
}

impl ExternalConsistency {
    /// Records the start of a transaction, and discards the client's previous unfinished
    /// transaction.
    pub fn begin(&mut self, id: OpId, snapshot: bool) {
        self.open.retain(|open| open.id.client != id.client);
        self.open.push(OpenTransaction { id, snapshot, before: self.last });
        assert!(self.open.len() <= usize::from(u8::MAX), "a client has one at a time");
    }

    /// Records the end of a transaction, with its timestamp if it committed. Returns an explanation
    /// if the timestamp violates external consistency.
    pub fn end(&mut self, id: OpId, committed: Option<Timestamp>) -> Option<String> {
        let index = self.open.iter().position(|open| open.id == id)?;
        let OpenTransaction { snapshot, before, .. } = self.open.swap_remove(index);
        let at = committed?;
        if !snapshot {
            self.last = self.last.max(Some((at, id)));
        }
        let (earlier_at, earlier) = before?;
        // A snapshot sees writes at its own timestamp.
        let is_ordered = if snapshot { earlier_at <= at } else { earlier_at < at };
        (!is_ordered).then(|| {
            format!(
                "{id} began after {earlier} had committed at {earlier_at}, and committed at {at}"
            )
        })
    }
}
