//! A model of transactions over two shards. It covers every delivery order of the messages of two
//! transactions.
//!
//! Clocks do not advance, so timestamps act as Lamport clocks. The search does not cover behaviour
//! that depends on clock error.

use crate::keys::{TxnParams, TxnWorkload};
use crate::model::{Inputs, Model};
use consistency::history::transactions::{IsolationChecker, IsolationLevel as Isolation, Step};
use consistency::{History, Status};
use i18n::tr;
use machine::Progress;
use machine::{Effects, Event, Machine, NodeId, NodeSet, Time};
use model_checker::{
    Faults, Process, ProcessResult, Property, PropertyKind, System, TimeoutKind, View,
};
use protocols::store::client::{Op, Pace};
use protocols::store::raft;
use protocols::store::txn::invariants;
use protocols::store::txn::{
    self, Clocks, Disk, Message, Note, Ops, Outcome, Server, Timer, Transactions,
};

/// The number of shards. Each shard is a Raft group of one server. Node ids of clients follow those
/// of the shards.
const SHARDS: u8 = 2;

/// The maximum number of times that a process resends unanswered messages after a crash.
const RESENDS_MAX: u8 = 2;

// A transaction's code has one byte per operation: one of these kinds, combined with the key.
const READ: u8 = 0x40;
const WRITE: u8 = 0x80;
const SNAPSHOT_READ: u8 = 0xc0;
/// The code of a client that stays idle.
const NO_TRANSACTION: u32 = 0;

/// The properties, in the order of their bits.
static PROPERTIES: [Property; 4] = [
    Property { name: tr!(const "serializable"), kind: PropertyKind::Always },
    Property { name: tr!(const "atomic commit"), kind: PropertyKind::Always },
    Property { name: tr!(const "two-phase locking"), kind: PropertyKind::Always },
    Property { name: tr!(const "an end stays possible"), kind: PropertyKind::Possible },
];

/// The transaction protocol, with clients that each run at most one transaction.
#[derive(Clone)]
struct OneShotTransactions {
    protocol: Transactions,
    /// Each client's transaction, encoded as a command for [`Transactions`].
    codes: [u32; 2],
}

/// The state of a process, with its latest transaction if it is a client.
#[derive(Clone, PartialEq, Eq, Hash)]
struct State {
    process: txn::State,
    last: LastTransaction,
    /// The number of times that the process has resent unanswered messages.
    resends: u8,
}

/// A client's latest transaction, and its outcome once it has ended.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct LastTransaction(Option<(Ops, Option<Outcome>)>);

impl LastTransaction {
    fn record(&mut self, note: Note) {
        match note {
            Note::Invoked { ops, .. } => self.0 = Some((ops, None)),
            Note::Returned(_, outcome) => {
                self.0.iter_mut().for_each(|(_, ended)| *ended = Some(outcome.clone()));
            }
            _ => {}
        }
    }
}

impl OneShotTransactions {
    fn code(&self, client: NodeId) -> u32 {
        self.codes[usize::from(client.0 - SHARDS)]
    }

    /// Forwards messages and timers unchanged. Notes are recorded in `last` and then dropped.
    fn forward_effects(
        last: &mut LastTransaction,
        mut inner: Effects<Transactions>,
        out: &mut Effects<Self>,
    ) {
        let note = |note| {
            last.record(note);
            None
        };
        inner.forward(out, |msg| msg, |timer| timer, note);
    }
}

impl Machine for OneShotTransactions {
    type State = State;
    type Disk = (Disk, LastTransaction);
    type Msg = Message;
    type Timer = Timer;
    type Note = ();

    /// Starts a process. A server immediately becomes the leader of its one-server Raft group.
    fn boot(&self, me: NodeId, (disk, mut last): Self::Disk, out: &mut Effects<Self>) -> State {
        let mut inner = Effects::default();
        let mut process = self.protocol.boot(me, disk, &mut inner);
        if self.protocol.shard(me).is_some() {
            let election = Event::Timeout(Timer::Raft(raft::Timer::Election));
            self.protocol.step(me, &mut process, election, &mut inner);
        } else if last.0.is_none() && self.code(me) != NO_TRANSACTION {
            // The search may fire this timer at any time, which starts the transaction.
            out.set_timer(Timer::Next, Time::ZERO..=Time::ZERO);
        }
        Self::forward_effects(&mut last, inner, out);
        State { process, last, resends: 0 }
    }

    fn step(&self, me: NodeId, state: &mut State, event: Event<Self>, out: &mut Effects<Self>) {
        let event = match event {
            Event::Message { from, msg } => Event::Message { from, msg },
            Event::Timeout(Timer::Next) => Event::Command(self.code(me)),
            Event::Timeout(timer) => {
                // `may_time_out` allows no other timers than those that resend.
                state.resends += 1;
                Event::Timeout(timer)
            }
            Event::Command(code) => Event::Command(code),
            Event::Chosen(pick) => Event::Chosen(pick),
        };
        let mut inner = Effects::default();
        self.protocol.step(me, &mut state.process, event, &mut inner);
        Self::forward_effects(&mut state.last, inner, out);
    }

    fn crash(&self, state: State) -> Self::Disk {
        (self.protocol.crash(state.process), state.last)
    }
}

/// The model checker's view of the protocol: enabled timeouts, properties and event labels.
struct TransactionsView;

impl TransactionsView {
    /// Returns true if the process is a server that has restarted, which shows in a term above 1.
    fn has_restarted(process: &&Process<OneShotTransactions>) -> bool {
        let server = process.state().map(|state| &state.process);
        matches!(server, Some(txn::State::Server(server)) if server.raft().term() > 1)
    }
}

impl View<OneShotTransactions> for TransactionsView {
    fn may_time_out(
        &self,
        _: NodeId,
        state: &State,
        timer: Timer,
        all: &[&Process<OneShotTransactions>],
    ) -> bool {
        match timer {
            Timer::Next => true,
            // No message is lost, so resending is explored only after a crash.
            Timer::ClientTimeout | Timer::Retry => {
                state.resends < RESENDS_MAX && all.iter().any(Self::has_restarted)
            }
            Timer::Raft(_) | Timer::Close | Timer::CommitWait => false,
        }
    }

    fn may_end(&self, _: NodeId, state: &State) -> bool {
        match &state.process {
            txn::State::Server(_) => true,
            txn::State::Client(client) => client.pending().is_none(),
        }
    }

    fn properties(&self) -> &[Property] {
        &PROPERTIES
    }

    fn holds(&self, _: u8, end: bool, processes: &[&Process<OneShotTransactions>]) -> u8 {
        let clients = processes.iter().map(|process| match process {
            Process::Up(state, _) => &state.last,
            Process::Down((_, last)) => last,
        });
        let servers = processes.iter().filter_map(|process| match &process.state()?.process {
            txn::State::Server(server) => Some(&**server),
            txn::State::Client(_) => None,
        });
        let servers: Vec<&Server> = servers.collect();
        let is_satisfied = |rule: &invariants::Invariant| {
            servers.iter().all(|server| (rule.check)(server, &servers).is_none())
        };
        u8::from(is_serializable(clients))
            | u8::from(is_satisfied(&invariants::ATOMIC_COMMIT)) << 1
            | u8::from(is_satisfied(&invariants::EXCLUSION)) << 2
            | u8::from(end) << 3
    }

    fn describe_message(&self, msg: &Message) -> String {
        msg.to_string()
    }

    fn timeout_kind(&self, _: NodeId, timer: &Timer) -> TimeoutKind {
        match timer {
            Timer::Next => TimeoutKind::Begin,
            Timer::ClientTimeout => TimeoutKind::Retry,
            _ => TimeoutKind::Resend,
        }
    }

    fn result(&self, _: NodeId, state: &State) -> Option<ProcessResult> {
        let (_, outcome) = state.last.0.as_ref()?;
        Some(match outcome.as_ref()? {
            Outcome::Committed(_, reads) => {
                ProcessResult::Committed((!reads.is_empty()).then(|| format!("{reads:?}")))
            }
            Outcome::Aborted => ProcessResult::Aborted,
            Outcome::Unknown => ProcessResult::Unknown,
        })
    }
}

/// Returns true if some serial order explains the clients' transactions and their reads.
fn is_serializable<'a>(clients: impl Iterator<Item = &'a LastTransaction>) -> bool {
    let mut history = History::default();
    // Serializability ignores real time, so all events can be at time zero.
    for (process, (ops, outcome)) in (0..).zip(clients.filter_map(|last| last.0.as_ref())) {
        let op = history.invoke(Time::ZERO, process, 0, steps(ops, &[]));
        match outcome {
            Some(Outcome::Committed(_, reads)) => history.ok(op, Time::ZERO, steps(ops, reads)),
            Some(Outcome::Aborted) => history.fail(op, Time::ZERO),
            Some(Outcome::Unknown) | None => {}
        }
    }
    let Ok(mut checker) = IsolationChecker::new(history) else { return false };
    while checker.advance(1_000) == Progress::Working {}
    checker.status(Isolation::Serializable) == Status::Holds
}

/// Converts a transaction and the results of its reads into steps for the isolation checker.
fn steps(ops: &Ops, reads: &[Vec<u32>]) -> Vec<Step> {
    let mut reads = reads.iter().cloned();
    let step = |op: &Op| match *op {
        Op::Write(key, value) => Step::Append(key.into(), value),
        Op::Read(key) => Step::List(key.into(), reads.next().unwrap_or_default()),
    };
    ops.iter().map(step).collect()
}

/// Returns the model of two transactions that use one key on each shard.
pub fn model(params: &TxnParams) -> Model {
    let mut protocol = Transactions::new(SHARDS, 1, Time::ms(100));
    protocol.clocks = Clocks::Hybrid;
    protocol.workload.clients = 2;
    protocol.workload.pace = Pace::Manual;
    protocol.workload.attempts = 3;
    let (x, y) = (0, 1); // The two keys.
    let encode = |first: u8, second: u8| u32::from_le_bytes([first, second, 0, 0]);
    let write_both = encode(WRITE | x, WRITE | y);
    let codes = match params.workload {
        TxnWorkload::Writes => [write_both, encode(WRITE | y, WRITE | x)],
        TxnWorkload::Reads => [write_both, encode(READ | y, READ | x)],
        TxnWorkload::Snapshot => [write_both, encode(SNAPSHOT_READ | y, SNAPSHOT_READ | x)],
        TxnWorkload::Skew => [encode(READ | x, WRITE | y), encode(READ | y, WRITE | x)],
        TxnWorkload::Crash => [write_both, NO_TRANSACTION],
    };
    let crashes = u8::from(params.workload == TxnWorkload::Crash);
    let faults = Faults { among: NodeSet::first(1), crashes, recover: true, losses: 0 };
    let nodes = protocol.processes();
    let system =
        System::new(vec![OneShotTransactions { protocol, codes }], nodes, TransactionsView)
            .with_faults(faults);
    let omissions =
        tr!("Clocks do not advance, and each shard has one server. The search therefore covers \
             neither clock error nor the replication of a shard.");
    let (inputs, omissions) = (Inputs::default(), omissions.to_owned());
    Model { search: Box::new(system), inputs, valency: false, omissions }
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocols::store::txn::Timestamp;

    #[test]
    fn reading_half_of_a_transaction_is_not_serializable() {
        let ended = |ops: [Op; 2], reads: Vec<Vec<u32>>| {
            LastTransaction(Some((
                ops.into_iter().collect(),
                Some(Outcome::Committed(Timestamp::ZERO, reads)),
            )))
        };
        let writer = ended([Op::Write(0, 1), Op::Write(1, 2)], vec![]);
        let reader = |reads| ended([Op::Read(0), Op::Read(1)], reads);
        let (all, half) = (reader(vec![vec![1], vec![2]]), reader(vec![vec![1], vec![]]));
        assert!(is_serializable([&writer, &all].into_iter()));
        assert!(!is_serializable([&writer, &half].into_iter()));
    }
}
