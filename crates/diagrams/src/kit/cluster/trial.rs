//! Runs beside the one shown, for what their clients saw: how long they waited, and what they could
//! rely on.

use super::store::{Cluster, Watched};
use crate::kit::batch::Beside;
use check::{End, History, Judge, Op as Asked, Register, RegisterOp};
use machine::Progress;
use machine::Time;
use protocols::store::client::{ClientNote, Note, Op, OpId, Outcome};
use sim::{Happening, Observer};
use std::collections::BinaryHeap;

/// A run whose clients are listened to.
pub type Trial<K, S> = Beside<K, Cluster<S>, Heard>;

/// What clients asked and were told.
#[derive(Default)]
pub struct Heard {
    /// All of it; each client is a process.
    pub history: History<RegisterOp>,
    /// The operation that each client waits for, and its number.
    open: Vec<(OpId, Op, u32)>,
}

impl Heard {
    /// When the history stopped being linearizable, if it did.
    pub fn contradicted_at(self) -> Option<Time> {
        let mut judge = Judge::of(Register::default(), self.history);
        while judge.advance(u64::MAX) == Progress::Working {}
        judge.violations().first().map(|found| found.witness.turned_at)
    }

    /// How long the answered operations that are chosen took, ascending.
    pub fn waits(&self, chosen: impl Fn(&Asked<RegisterOp>) -> bool) -> Vec<Time> {
        let answered = self.history.ops().iter().filter(|op| op.end == End::Ok && chosen(op));
        let took = answered.filter_map(|op| op.ended.map(|ended| ended - op.invoked));
        took.collect::<BinaryHeap<Time>>().into_sorted_vec()
    }

    /// Whether a client still waits for an operation, which it now tries again under this name.
    pub fn goes_on(&mut self, id: OpId, op: Op) -> bool {
        let open = self.open.iter_mut().find(|open| open.0.client == id.client);
        open.map(|open| (open.0, open.1) = (id, op)).is_some()
    }

    /// Takes in what a client notes.
    pub fn hear(&mut self, at: Time, note: ClientNote) {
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

impl<S: Watched> Observer<Cluster<S>> for Heard {
    fn see(&mut self, at: Time, what: &Happening<'_, Cluster<S>>) {
        if let Happening::Noted(_, Note::Client(note)) = what {
            self.hear(at, *note);
        }
    }
}
