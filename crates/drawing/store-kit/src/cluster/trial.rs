//! Auxiliary runs of a cluster that record only the client history, to measure latency and check
//! consistency.

use super::analysis::register_op;
use super::record::Record;
use super::stale_reads::{aborted_writes, stale_reads};
use super::store::{Cluster, ObservableStore};
use consistency::history::staleness::ReadStaleness;
use consistency::{
    History, LinearizabilityChecker, Op as HistoryOp, OpStatus, Register, RegisterOp,
};
use diagram_kit::batch::AuxiliaryRun;
use machine::Progress;
use machine::Time;
use protocols::store::client::{ClientNote, Note, Op, OpId, Outcome};
use protocols::store::reason::Reason;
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
    pending: Vec<(OpId, Op, u32)>,
    /// The writes on which their clients gave up, with their indices in the history.
    abandoned: Vec<(usize, OpId)>,
    /// The writes that the store's log has committed.
    committed: Vec<OpId>,
}

impl HistoryRecorder {
    /// Returns the history in a run's record.
    pub fn of(record: &Record) -> Self {
        let mut recorder = Self::default();
        for (at, note) in &record.history {
            recorder.record_note(*at, *note);
        }
        for (.., reason) in &record.reasons {
            if let Reason::Executed(id, _) = reason {
                recorder.committed.push(*id);
            }
        }
        recorder
    }

    /// Returns the stale reads, in order of invocation.
    pub fn stale_reads(&self) -> Vec<ReadStaleness> {
        let aborted = aborted_writes(self.abandoned.iter().copied(), self.committed.clone());
        stale_reads(&self.history.ops().iter().collect::<Vec<_>>(), &aborted)
    }

    /// Returns the time at which the history stopped being linearizable, if it did.
    pub fn violation_time(self) -> Option<Time> {
        let mut checker = LinearizabilityChecker::from_history(Register::default(), self.history);
        while checker.advance(u64::MAX) == Progress::Working {}
        checker.violations().first().map(|violation| violation.witness.violated_at)
    }

    /// Returns the latencies of the successful operations that `filter` selects, in ascending
    /// order.
    pub fn latencies(&self, filter: impl Fn(&HistoryOp<RegisterOp>) -> bool) -> Vec<Time> {
        let answered = self.history.ops().iter().filter(|op| op.end == OpStatus::Ok && filter(op));
        let latencies = answered.filter_map(|op| op.ended.map(|ended| ended - op.invoked));
        latencies.collect::<BinaryHeap<Time>>().into_sorted_vec()
    }

    /// Treats `id` and `op` as a retry of the client's pending operation. Returns false if the
    /// client has no pending operation.
    pub fn retry_as(&mut self, id: OpId, op: Op) -> bool {
        let pending = self.pending.iter_mut().find(|(old_id, ..)| old_id.client == id.client);
        pending.map(|(old_id, old_op, _)| (*old_id, *old_op) = (id, op)).is_some()
    }

    /// Records a client's invocation or return.
    pub fn record_note(&mut self, at: Time, note: ClientNote) {
        match note {
            ClientNote::Invoked(id, op) => {
                let history_index =
                    self.history.invoke(at, id.client.0.into(), op.key().into(), register_op(op));
                self.pending.push((id, op, history_index));
            }
            ClientNote::Returned(id, outcome) => {
                let Some(index) = self.pending.iter().position(|(other, ..)| *other == id) else {
                    return;
                };
                let (_, op, history_index) = self.pending.swap_remove(index);
                if let (Op::Write(..), Outcome::Unknown) = (op, outcome) {
                    self.abandoned.push((history_index as usize, id));
                }
                match (op, outcome) {
                    (Op::Write(_, value), Outcome::Written) => {
                        self.history.ok(history_index, at, RegisterOp::Write(value));
                    }
                    (Op::Read(_), Outcome::Read(value, _)) => {
                        self.history.ok(history_index, at, RegisterOp::Read(value));
                    }
                    (_, Outcome::Refused) => self.history.fail(history_index, at),
                    // As in Jepsen, `info` means that the operation may or may not take effect.
                    _ => self.history.info(history_index, at),
                }
            }
        }
    }
}

impl<S: ObservableStore> Observer<Cluster<S>> for HistoryRecorder {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, Cluster<S>>) {
        match event {
            SimEvent::Noted(_, Note::Client(note)) => self.record_note(at, *note),
            SimEvent::Noted(_, Note::Reason(Reason::Executed(id, _))) => self.committed.push(*id),
            _ => {}
        }
    }
}
