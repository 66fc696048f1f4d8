//! Runs sharded transactions in the simulator and checks their correctness.

use check::history::transactions::{IsolationChecker, IsolationLevel, Step};
use check::{History, Status};
use machine::Progress;
use machine::{NodeId, Time};
use protocols::store::client::{Op, OpId};
use protocols::store::txn::invariants::{self, ExternalConsistency};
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
    /// The number of snapshot restarts.
    pub restarts: u32,
    /// The number of wounds, in which an older transaction claimed the locks of a younger one.
    pub wounds: u32,
    order: ExternalConsistency,
    /// The operations of each transaction, and its number in the history.
    requests: BTreeMap<OpId, (Ops, u32)>,
    history: History<Vec<Step>>,
    /// Each server's commit index when its invariants were last checked.
    applied: Vec<u32>,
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
    let one_way = |ms: &u64| Delay::Fixed(Time::us(ms * 500));
    let mut network = Network::uniform(Delay::Fixed(Time::ZERO));
    network.delays = round_trips.iter().flat_map(|row| row.iter().map(one_way)).collect();
    let nodes =
        || (0..machine.processes()).map(|node| usize::from(machine.region(NodeId(node as u8))));
    let kinds = nodes().flat_map(|from| nodes().map(move |to| (from * regions + to) as u8));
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
        // At equal timestamps, read-only transactions come after those that write. The value is
        // `None` if a transaction committed but its client never got the result.
        let mut serial: BTreeMap<(Timestamp, bool, OpId), Option<&Reads>> = BTreeMap::new();
        for (id, (_, outcome)) in &self.ended {
            if let Outcome::Committed(at, reads) = outcome {
                serial.insert((*at, self.is_read_only(*id), *id), Some(reads));
            }
        }
        for server in servers(world) {
            for (id, decision) in server.store().decisions() {
                if let Decision::Committed(at) = decision {
                    serial.entry((*at, self.is_read_only(*id), *id)).or_insert(None);
                }
            }
        }
        let mut lists: BTreeMap<u8, Vec<u32>> = BTreeMap::new();
        for ((at, _, id), read) in serial {
            let mut expected = Reads::new();
            for op in self.requests[&id].0.iter() {
                match *op {
                    Op::Write(key, value) if self.registers => {
                        lists.insert(key, vec![value]);
                    }
                    Op::Write(key, value) => lists.entry(key).or_default().push(value),
                    Op::Read(key) => expected.push(lists.get(&key).cloned().unwrap_or_default()),
                }
            }
            if let Some(read) = read.filter(|read| **read != expected) {
                return Some(format!(
                    "{id} read {read:?} at {at}, and should have read {expected:?}"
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

    /// Converts a transaction's operations and read results to the checker's steps.
    fn steps(&self, ops: &Ops, reads: Option<&Reads>) -> Vec<Step> {
        let mut reads = reads.into_iter().flatten().cloned();
        let step = |op: &Op| match *op {
            Op::Write(key, value) if self.registers => Step::Write(key.into(), value),
            Op::Write(key, value) => Step::Append(key.into(), value),
            Op::Read(key) => {
                let read = reads.next().unwrap_or_default();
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
        self.requests[&id].0.iter().all(|op| matches!(op, Op::Read(_)))
    }

    fn end(&mut self, at: Time, id: OpId, outcome: &Outcome) {
        let (ops, number) = self.requests[&id];
        let committed = match outcome {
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
        self.misordered.extend(self.order.end(id, committed));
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

    fn on_step(&mut self, world: &World<Transactions>, node: NodeId) {
        let Some(State::Server(server)) = world.state(node) else { return };
        self.applied.resize(world.size(), 0);
        let applied = &mut self.applied[node.index()];
        if self.violation.is_some() || *applied == server.raft().commit_index() {
            return;
        }
        *applied = server.raft().commit_index();
        let others = servers(world);
        let check = |invariant: &&invariants::Invariant| {
            Some(format!("{} is violated: {}", invariant.name, (invariant.check)(server, &others)?))
        };
        self.violation = invariants::ALL.iter().find_map(check);
    }
}
