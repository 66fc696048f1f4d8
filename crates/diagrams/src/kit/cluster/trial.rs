//! Auxiliary runs of a cluster that record only the client history, to measure latency and check
//! consistency.

use super::store::{Cluster, ObservableStore};
use crate::kit::batch::AuxiliaryRun;
use check::{History, LinearizabilityChecker, Op as HistoryOp, OpStatus, Register, RegisterOp};
use machine::Progress;
use machine::Time;
use protocols::store::client::{ClientNote, Note, Op, OpId, Outcome};
use sim::{Observer, SimEvent};
use std::collections::BinaryHeap;

/// An auxiliary run that records the client history.
pub type Trial<K, S> = AuxiliaryRun<K, Cluster<S>, HistoryRecorder>;

/// An observer that records the clients' invocations and returns.
#[derive(Default)]
pub struct HistoryRecorder {
    /// The history, in which each client is one process.
    pub history: History<RegisterOp>,
    /// The pending operation of each client, with its index in the history.
    open: Vec<(OpId, Op, u32)>,
}

impl HistoryRecorder {
    /// Returns the time at which the history stopped being linearizable, if it did.
    pub fn violation_time(self) -> Option<Time> {
        let mut judge = LinearizabilityChecker::from_history(Register::default(), self.history);
        while judge.advance(u64::MAX) == Progress::Working {}
        judge.violations().first().map(|found| found.witness.turned_at)
    }

    /// Returns the latencies of the successful operations that `chosen` selects, in ascending
    /// order.
    pub fn latencies(&self, chosen: impl Fn(&HistoryOp<RegisterOp>) -> bool) -> Vec<Time> {
        let answered = self.history.ops().iter().filter(|op| op.end == OpStatus::Ok && chosen(op));
        let took = answered.filter_map(|op| op.ended.map(|ended| ended - op.invoked));
        took.collect::<BinaryHeap<Time>>().into_sorted_vec()
    }

    /// Treats `id` and `op` as a retry of the client's pending operation. Returns false if the
    /// client has no pending operation.
    pub fn retry_as(&mut self, id: OpId, op: Op) -> bool {
        let open = self.open.iter_mut().find(|open| open.0.client == id.client);
        open.map(|open| (open.0, open.1) = (id, op)).is_some()
    }

    /// Records a client's invocation or return.
    pub fn record_note(&mut self, at: Time, note: ClientNote) {
        match note {
            ClientNote::Invoked(id, op) => {
                let (key, what) = match op {
                    Op::Read(key) => (key, RegisterOp::Read(0)),
                    Op::Write(key, value) => (key, RegisterOp::Write(value)),
                };
                let number = self.history.invoke(at, id.client.0.into(), key.into(), what);
                self.open.push((id, op, number));
            }
            ClientNote::Returned(id, outcome) => {
                let Some(index) = self.open.iter().position(|open| open.0 == id) else { return };
                let (_, op, number) = self.open.swap_remove(index);
                match (op, outcome) {
                    (Op::Write(_, value), Outcome::Written) => {
                        self.history.ok(number, at, RegisterOp::Write(value));
                    }
                    (Op::Read(_), Outcome::Read(value, _)) => {
                        self.history.ok(number, at, RegisterOp::Read(value));
                    }
                    (_, Outcome::Refused) => self.history.fail(number, at),
                    _ => self.history.info(number, at),
                }
            }
        }
    }
}

impl<S: ObservableStore> Observer<Cluster<S>> for HistoryRecorder {
    fn on_event(&mut self, at: Time, what: &SimEvent<'_, Cluster<S>>) {
        if let SimEvent::Noted(_, Note::Client(note)) = what {
            self.record_note(at, *note);
        }
    }
}
