//! Records the operations of a store's clients as a history, and checks that history.

use check::history::session::{Guarantee, SessionChecker, Verdict};
use check::history::transactions::{IsolationChecker, IsolationLevel, Step};
use check::{Budget, History, OpStatus, Register, RegisterOp, Status};
use machine::Progress;
use machine::Time;
use protocols::store::client::{ClientNote, Op, OpId, Outcome};
use std::collections::BTreeMap;

/// A history that is built from the notes of clients.
#[derive(Default)]
pub struct ClientHistory {
    /// The history.
    pub history: History<RegisterOp>,
    /// The id and request of each operation, indexed by its number in the history.
    ids: Vec<(OpId, Op)>,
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
                    Op::Read(key) => (key, RegisterOp::Read(0)),
                    Op::Write(key, value) => (key, RegisterOp::Write(value)),
                };
                self.history.invoke(at, id.client.0.into(), key.into(), action);
                self.ids.push((id, op));
            }
            ClientNote::Returned(id, outcome) => self.returned(at, id, outcome),
        }
    }

    fn returned(&mut self, at: Time, id: OpId, outcome: Outcome) {
        let number =
            self.ids.iter().rposition(|entry| entry.0 == id).expect("the operation was invoked");
        let (op, number) = (self.ids[number].1, number as u32);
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
        let version_of = |op: usize| version_of(self.ids[op].0, self.ids[op].1);
        match SessionChecker::new(self.history.ops()).with_versions(&version_of).check(guarantee) {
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
        match check::check_linearizability(
            Register::default(),
            self.history.clone(),
            Budget::default(),
        ) {
            check::Verdict::Linearizable { .. } => true,
            check::Verdict::NotLinearizable { .. } => false,
            check::Verdict::Unknown { limit } => panic!("{limit:?}"),
        }
    }

    /// Checks the history for serializability. The reads in each group of `operations` consecutive
    /// operations of a client form one transaction, and each write is its own transaction.
    ///
    /// # Panics
    /// Panics if a value was written twice.
    #[must_use]
    pub fn serializability(&self, operations: u32) -> Status {
        let mut transactions = BTreeMap::<_, Vec<usize>>::new();
        for (number, (id, op)) in self.ids.iter().enumerate() {
            let write = matches!(op, Op::Write(..)).then_some(id.number);
            let name = (id.client, id.number.div_ceil(operations), write);
            transactions.entry(name).or_default().push(number);
        }
        // (time, transaction, steps, status). An invocation has no status.
        let mut events = Vec::new();
        for (process, ops) in (0..).zip(transactions.values()) {
            let ops = ops.iter().map(|&number| self.history.op(number as u32));
            // A read counts only if it returned. A write counts unless it definitely failed.
            let is_relevant = |op: &&check::Op<RegisterOp>| match op.data {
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
            events.push((last.ended.unwrap_or(Time::s(3_600)), process, steps, Some(last.end)));
        }
        events.sort_by_key(|(at, process, _, end)| (*at, end.is_some(), *process));
        let (mut history, mut numbers) = (History::default(), BTreeMap::new());
        for (at, process, steps, end) in events {
            match end {
                None => _ = numbers.insert(process, history.invoke(at, process, 0, steps)),
                Some(OpStatus::Ok) => history.ok(numbers[&process], at, steps),
                Some(_) => history.info(numbers[&process], at),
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
        let ops = self.history.ops().iter().zip(&self.ids);
        let written =
            ops.filter(|(op, _)| op.end == OpStatus::Ok && matches!(op.data, RegisterOp::Write(_)));
        written.map(|(_, &id)| id)
    }
}
