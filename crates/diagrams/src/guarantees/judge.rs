//! Finds violations of a guarantee vector in the clients' history and the stores' logs.

use super::compose::{Composed, TRANSACTION_OPS};
use super::lattice::{Axis, CAUSAL, FRESH, LINEARIZABLE, Vector};
use crate::kit::cluster::{Contradiction, Known};
use check::history::session::{Guarantee, Serial, Sessions, Verdict};
use machine::{Ratio, Time};
use scene::number;

/// The first violation of each axis of a vector, if there is one.
pub type Refuted = [Option<Contradiction>; 7];

/// The violations in a complete run: of the upper bound, of the composed vector, and of
/// read-your-writes.
pub struct Findings {
    pub ceiling: Refuted,
    pub composed: Refuted,
    pub own_writes: Option<Contradiction>,
}

impl Findings {
    pub fn of(known: &Known<'_>, whole: &Composed, failures: bool) -> Self {
        let history = known.history();
        let judge = Judge { known, sessions: Sessions::new(history.ops()), failures };
        Self {
            ceiling: judge.refute(whole.ceiling),
            composed: judge.refute(whole.vector),
            own_writes: judge.session(Guarantee::ReadYourWrites),
        }
    }
}

struct Judge<'a> {
    known: &'a Known<'a>,
    sessions: Sessions<'a>,
    /// True if availability is checked.
    failures: bool,
}

impl Judge<'_> {
    fn refute(&self, vector: Vector) -> Refuted {
        let mut refuted = Refuted::default();
        for axis in Axis::ALL {
            let found = match (axis, vector[axis]) {
                (Axis::Scope, _) | (_, 0) => None,
                (Axis::Order, LINEARIZABLE) => self.known.contradiction().cloned(),
                (Axis::Order, CAUSAL) => self.session(Guarantee::Causal),
                (Axis::Order, _) => {
                    self.cycle(Serial::Sessions).or_else(|| self.session(Guarantee::Causal))
                }
                (Axis::Visibility, _) => self.cycle(Serial::Transactions(TRANSACTION_OPS)),
                (Axis::Recency, value) => self.too_stale(Time::us((FRESH - value).into())),
                (Axis::Idempotence | Axis::Auth, _) => self.known.broken(axis.name()),
                (Axis::Availability, value) => self.too_many_failures(Ratio::ppm(value)),
            };
            // The scope is refuted by a contradiction that takes more than one object.
            let key = |op: &u32| self.known.asked()[*op as usize].op.key();
            let spans = |it: &Contradiction| it.ops.iter().any(|op| key(op) != key(&it.ops[0]));
            if vector[Axis::Scope] > 0 && found.as_ref().is_some_and(spans) {
                refuted[Axis::Scope as usize] = found.clone();
            }
            refuted[axis as usize] = found;
        }
        refuted
    }

    fn session(&self, guarantee: Guarantee) -> Option<Contradiction> {
        let Verdict::Violated(witness) = self.sessions.judge(guarantee) else { return None };
        Some(self.known.explain(witness))
    }

    fn cycle(&self, serial: Serial) -> Option<Contradiction> {
        let mut found = self.known.explain(self.sessions.cycle(serial)?);
        found.why += ", then the first again: a cycle";
        Some(found)
    }

    /// A lifetime begins when a value arrives, so a bound is granted the time of the slowest request so far.
    fn too_stale(&self, bound: Time) -> Option<Contradiction> {
        let mut transit = Time::ZERO;
        for (op, asked) in (0..).zip(self.known.asked()) {
            let Some(turned_at) = asked.ended else { continue };
            if bound > Time::ZERO {
                transit = transit.max(turned_at - asked.invoked);
            }
            if let Some(stale) = asked.stale.filter(|stale| stale.behind > bound + transit) {
                let why = format!("a read was stale by {}", number::duration(stale.behind.as_us()));
                return Some(Contradiction { turned_at, ops: vec![op], why });
            }
        }
        None
    }

    /// Wald's sequential test (1945) against five times the odds of failure. It errs in at most one of 10,000
    /// runs, however long they are.
    fn too_many_failures(&self, up: Ratio) -> Option<Contradiction> {
        let (mut likelihood, mut failed) = (1.0, 0_u32);
        for (op, asked) in (0..).zip(self.known.asked()).filter(|_| self.failures) {
            let Some(turned_at) = asked.ended else { continue };
            likelihood /= 5.0 - 4.0 * up.as_f64();
            if !asked.answered_by(turned_at) {
                (likelihood, failed) = (likelihood * 5.0, failed + 1);
            }
            if likelihood > 1e4 {
                let why = format!("{failed} of {} requests failed", op + 1);
                return Some(Contradiction { turned_at, ops: vec![op], why });
            }
        }
        None
    }
}
