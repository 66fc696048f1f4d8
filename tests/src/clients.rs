//! Records the operations of a store's clients as a history, and checks that history.
//!
//! A simulated client emits a *note* when it invokes an operation and when the operation returns.
//! As in Jepsen, an operation ends as `ok`, `fail` (no effect) or `info` (unknown effect).

use consistency::history::session::{Guarantee, SessionChecker, Verdict};
use consistency::history::transactions::{IsolationChecker, IsolationLevel, Step};
use consistency::{Budget, History, OpStatus, Register, RegisterOp, Status};
use machine::Progress;
use machine::Time;
use protocols::store::client::{ClientNote, Op, OpId, Outcome};
use std::collections::BTreeMap;

/// The end time given to a transaction that is still pending when its run ends.
const AFTER_THE_RUN: Time = Time::s(3_600);

/// A history that is built from the notes of clients.
#[derive(Default)]
pub struct ClientHistory {
    /// The history.
    pub history: History<RegisterOp>,
    /// The id and request of each operation, indexed by its number in the history.
    requests: Vec<(OpId, Op)>,
}

impl ClientHistory {
    /// Records a client's note.
    ///
    /// # Panics
    /// Panics if an operation returns without having been invoked, or with the wrong kind of
    /// result.
    pub fn note(&mut self, at: Time, note: &ClientNote) {
        match *note {
            ClientNote::Invoked(id, op) => {
                let (key, action) = match op {
                    // The 0 is a placeholder until the read returns.
                    Op::Read(key) => (key, RegisterOp::Read(0)),
                    Op::Write(key, value) => (key, RegisterOp::Write(value)),
                };
                self.history.invoke(at, id.client.0.into(), key.into(), action);
                self.requests.push((id, op));
            }
            ClientNote::Returned(id, outcome) => self.returned(at, id, outcome),
        }
    }

    fn returned(&mut self, at: Time, id: OpId, outcome: Outcome) {
        let number = self
            .requests
            .iter()
            .rposition(|(invoked, _)| *invoked == id)
            .expect("the operation was invoked");
        let (_, op) = self.requests[number];
        let number = number as u32;
        match (op, outcome) {
            (Op::Write(_, value), Outcome::Written) => {
                self.history.ok(number, at, RegisterOp::Write(value));
            }
            (Op::Read(_), Outcome::Read(value, _)) => {
                self.history.ok(number, at, RegisterOp::Read(value));
            }
            (_, Outcome::Refused) => self.history.fail(number, at),
            (_, Outcome::Unknown) => self.history.info(number, at),
            (_, Outcome::Written | Outcome::Read(..)) => panic!("{op:?} ended as {outcome:?}"),
        }
    }

    /// Returns true if the history satisfies a session guarantee. `version_of` gives the version
    /// that the store assigned to each write.
    ///
    /// # Panics
    /// Panics if the history is too large to check.
    #[must_use]
    pub fn satisfies(
        &self,
        guarantee: Guarantee,
        version_of: &dyn Fn(OpId, Op) -> Option<u64>,
    ) -> bool {
        let version_by_number = |number: usize| {
            let (id, op) = self.requests[number];
            version_of(id, op)
        };
        match SessionChecker::new(self.history.ops())
            .with_versions(&version_by_number)
            .check(guarantee)
        {
            Verdict::Holds => true,
            Verdict::Violated(_) => false,
            Verdict::Unknown(limit) => panic!("{limit:?}"),
        }
    }

    /// Returns true if every register is linearizable.
    ///
    /// # Panics
    /// Panics if the history is too large to check.
    #[must_use]
    pub fn is_linearizable(&self) -> bool {
        match consistency::check_linearizability(
            Register::default(),
            self.history.clone(),
            Budget::default(),
        ) {
            consistency::Verdict::Linearizable { .. } => true,
            consistency::Verdict::NotLinearizable { .. } => false,
            consistency::Verdict::Unknown { limit } => panic!("{limit:?}"),
        }
    }

    /// Checks the history for serializability. The reads in each group of `group_size` consecutive
    /// operations of a client form one transaction, and each write is its own transaction.
    ///
    /// # Panics
    /// Panics if a value was written twice.
    #[must_use]
    pub fn serializability(&self, group_size: u32) -> Status {
        let mut transactions = BTreeMap::<_, Vec<usize>>::new();
        for (number, (id, op)) in self.requests.iter().enumerate() {
            let group = id.number.div_ceil(group_size);
            // The reads of a group share the key with `None`, and each write has a unique key.
            let write_number = matches!(op, Op::Write(..)).then_some(id.number);
            transactions.entry((id.client, group, write_number)).or_default().push(number);
        }
        // Each transaction gets its own process and two events of the form (time, process, steps,
        // status): an invocation without a status, and a completion with one.
        let mut events = Vec::new();
        for (process, ops) in (0..).zip(transactions.values()) {
            let ops = ops.iter().map(|&number| self.history.op(number as u32));
            // A read counts only if it returned. A write counts unless it definitely failed.
            let is_relevant = |op: &&consistency::Op<RegisterOp>| match op.data {
                RegisterOp::Read(_) => op.end == OpStatus::Ok,
                _ => op.end != OpStatus::Failed,
            };
            let ops_kept = ops.filter(is_relevant).collect::<Vec<_>>();
            let steps = ops_kept.iter().map(|op| match op.data {
                RegisterOp::Write(value) => Step::Write(op.key, value),
                RegisterOp::Read(value) => Step::Read(op.key, value),
                _ => panic!("clients only read and write"),
            });
            let (Some(first), Some(last)) = (ops_kept.first(), ops_kept.last()) else { continue };
            let steps = steps.collect::<Vec<_>>();
            events.push((first.invoked, process, steps.clone(), None));
            events.push((last.ended.unwrap_or(AFTER_THE_RUN), process, steps, Some(last.end)));
        }
        // A history must be in time order. At equal times, invocations precede completions.
        events.sort_by_key(|(at, process, _, end)| (*at, end.is_some(), *process));
        let mut history = History::default();
        let mut number_by_process = BTreeMap::new();
        for (at, process, steps, end) in events {
            match end {
                None => {
                    number_by_process.insert(process, history.invoke(at, process, 0, steps));
                }
                Some(OpStatus::Ok) => history.ok(number_by_process[&process], at, steps),
                Some(_) => history.info(number_by_process[&process], at),
            }
        }
        let mut checker = IsolationChecker::new(history).expect("values are written once");
        while checker.advance(100_000) == Progress::Working {}
        checker.status(IsolationLevel::Serializable)
    }

    /// Returns the number of operations that completed successfully.
    #[must_use]
    pub fn success_count(&self) -> usize {
        self.history.ops().iter().filter(|op| op.end == OpStatus::Ok).count()
    }

    /// Iterates over the acknowledged writes.
    pub fn acknowledged(&self) -> impl Iterator<Item = (OpId, Op)> {
        let ops = self.history.ops().iter().zip(&self.requests);
        let written =
            ops.filter(|(op, _)| op.end == OpStatus::Ok && matches!(op.data, RegisterOp::Write(_)));
        written.map(|(_, &request)| request)
    }
}
