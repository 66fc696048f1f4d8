//! Finds violations of a guarantee vector in the clients' history and the stores' logs.

use super::compose::{Composition, TRANSACTION_OPS};
use super::lattice::{Axis, CAUSAL, FRESH, LINEARIZABLE, Vector};
use crate::kit::cluster::{ClusterReport, PropertyViolation};
use check::history::session::{Guarantee, OrderConstraint, SessionChecker, Verdict};
use machine::{Ratio, Time};
use scene::number;

/// The first violation of each axis of a vector, if there is one.
pub type Violations = [Option<PropertyViolation>; 7];

/// The violations in a complete run: of the upper bound, of the composed vector, and of
/// read-your-writes.
pub struct Findings {
    pub ceiling: Violations,
    pub composed: Violations,
    pub own_writes: Option<PropertyViolation>,
}

impl Findings {
    pub fn of(known: &ClusterReport<'_>, whole: &Composition, failures: bool) -> Self {
        let history = known.history();
        let judge = VectorChecker { known, sessions: SessionChecker::new(history.ops()), failures };
        Self {
            ceiling: judge.refute(whole.ceiling),
            composed: judge.refute(whole.vector),
            own_writes: judge.session(Guarantee::ReadYourWrites),
        }
    }
}

struct VectorChecker<'a> {
    known: &'a ClusterReport<'a>,
    sessions: SessionChecker<'a>,
    /// True if availability is checked.
    failures: bool,
}

impl VectorChecker<'_> {
    fn refute(&self, vector: Vector) -> Violations {
        let mut refuted = Violations::default();
        for axis in Axis::ALL {
            let found = match (axis, vector[axis]) {
                (Axis::Scope, _) | (_, 0) => None,
                (Axis::Order, LINEARIZABLE) => self.known.linearizability_violation().cloned(),
                (Axis::Order, CAUSAL) => self.session(Guarantee::Causal),
                (Axis::Order, _) => self
                    .cycle(OrderConstraint::Sessions)
                    .or_else(|| self.session(Guarantee::Causal)),
                (Axis::Visibility, _) => self.cycle(OrderConstraint::Transactions(TRANSACTION_OPS)),
                (Axis::Recency, value) => self.too_stale(Time::us((FRESH - value).into())),
                (Axis::Idempotence | Axis::Auth, _) => self.known.invariant_violation(axis.name()),
                (Axis::Availability, value) => self.too_many_failures(Ratio::ppm(value)),
            };
            // The scope is refuted by a contradiction that takes more than one object.
            let key = |op: &u32| self.known.operations()[*op as usize].op.key();
            let spans = |it: &PropertyViolation| it.ops.iter().any(|op| key(op) != key(&it.ops[0]));
            if vector[Axis::Scope] > 0 && found.as_ref().is_some_and(spans) {
                refuted[Axis::Scope as usize] = found.clone();
            }
            refuted[axis as usize] = found;
        }
        refuted
    }

    fn session(&self, guarantee: Guarantee) -> Option<PropertyViolation> {
        let Verdict::Violated(witness) = self.sessions.check(guarantee) else { return None };
        Some(self.known.explain(witness))
    }

    fn cycle(&self, serial: OrderConstraint) -> Option<PropertyViolation> {
        let mut found = self.known.explain(self.sessions.find_cycle(serial)?);
        found.why += ", then the first again: a cycle";
        Some(found)
    }

    /// A lifetime begins when a value arrives, so a bound is granted the time of the slowest
    /// request so far.
    fn too_stale(&self, bound: Time) -> Option<PropertyViolation> {
        let mut transit = Time::ZERO;
        for (op, asked) in (0..).zip(self.known.operations()) {
            let Some(turned_at) = asked.ended else { continue };
            if bound > Time::ZERO {
                transit = transit.max(turned_at - asked.invoked);
            }
            if let Some(stale) = asked.stale.filter(|stale| stale.behind > bound + transit) {
                let why = format!("a read was stale by {}", number::duration(stale.behind.as_us()));
                return Some(PropertyViolation { turned_at, ops: vec![op], why });
            }
        }
        None
    }

    /// Wald's sequential test (1945) against five times the odds of failure. It errs in at most one
    /// of 10,000 runs, however long they are.
    fn too_many_failures(&self, up: Ratio) -> Option<PropertyViolation> {
        let (mut likelihood, mut failed) = (1.0, 0_u32);
        for (op, asked) in (0..).zip(self.known.operations()).filter(|_| self.failures) {
            let Some(turned_at) = asked.ended else { continue };
            likelihood /= 5.0 - 4.0 * up.as_f64();
            if !asked.answered_by(turned_at) {
                (likelihood, failed) = (likelihood * 5.0, failed + 1);
            }
            if likelihood > 1e4 {
                let why = format!("{failed} of {} requests failed", op + 1);
                return Some(PropertyViolation { turned_at, ops: vec![op], why });
            }
        }
        None
    }
}
