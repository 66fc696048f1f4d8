//! Finds violations of a guarantee vector in the clients' history and the stores' logs.

use super::compose::{Composition, TRANSACTION_OPS};
use super::lattice::{Axis, CAUSAL, FRESH, LINEARIZABLE, READ_ATOMIC, Vector};
use consistency::history::session::{Guarantee, OrderConstraint, SessionChecker, Verdict};
use i18n::tr;
use machine::{Ratio, Time};
use protocols::store::client::Outcome;
use scene::number;
use std::collections::BTreeMap;
use store_kit::cluster::{ClusterReport, PropertyViolation};

/// The factor by which the alternative hypothesis multiplies the odds of a failed request.
const ODDS_FACTOR: f64 = 5.0;
/// The likelihood ratio above which availability counts as violated.
const LIKELIHOOD_RATIO_MAX: f64 = 1e4;

/// The first violation of each axis of a vector, if there is one.
pub type Violations = [Option<PropertyViolation>; 7];

/// The violations in a complete run: of the upper bound, of the composed vector, and of
/// read-your-writes.
pub struct Findings {
    pub upper_bound: Violations,
    pub composed: Violations,
    pub own_writes: Option<PropertyViolation>,
}

impl Findings {
    pub fn of(
        report: &ClusterReport<'_>,
        composition: &Composition,
        checks_availability: bool,
    ) -> Self {
        let history = report.history();
        let checker = VectorChecker {
            report,
            sessions: SessionChecker::new(history.ops()),
            checks_availability,
        };
        Self {
            upper_bound: checker.check(composition.upper_bound),
            composed: checker.check(composition.vector),
            own_writes: checker.session(Guarantee::ReadYourWrites),
        }
    }
}

struct VectorChecker<'a> {
    report: &'a ClusterReport<'a>,
    sessions: SessionChecker<'a>,
    checks_availability: bool,
}

impl VectorChecker<'_> {
    fn check(&self, vector: Vector) -> Violations {
        let mut violations = Violations::default();
        for axis in Axis::ALL {
            let violation = match (axis, vector[axis]) {
                // Scope is derived from the other axes below, and the value 0 promises nothing.
                (Axis::Scope, _) | (_, 0) => None,
                (Axis::Order, LINEARIZABLE) => self.report.linearizability_violation().cloned(),
                (Axis::Order, CAUSAL) => self.session(Guarantee::Causal),
                // The remaining order is sequential consistency.
                (Axis::Order, _) => self
                    .cycle(OrderConstraint::Sessions)
                    .or_else(|| self.session(Guarantee::Causal)),
                (Axis::Visibility, READ_ATOMIC) => self.fractured_read(),
                // Snapshot isolation permits a cycle only through a transaction that both reads and
                // writes. There is none here, so it has the same check as serializability.
                (Axis::Visibility, _) => self.cycle(OrderConstraint::Transactions(TRANSACTION_OPS)),
                (Axis::Recency, value) => self.too_stale(Time::us((FRESH - value).into())),
                (Axis::Idempotence | Axis::Auth, _) => self.report.invariant_violation(axis.name()),
                (Axis::Availability, value) => self.too_many_failures(Ratio::ppm(value)),
            };
            // A violation that involves more than one key also violates the scope.
            let key = |op: &u32| self.report.operations()[*op as usize].op.key();
            let spans_keys = |violation: &PropertyViolation| {
                violation.ops.iter().any(|op| key(op) != key(&violation.ops[0]))
            };
            if vector[Axis::Scope] > 0 && violation.as_ref().is_some_and(spans_keys) {
                violations[Axis::Scope as usize] = violation.clone();
            }
            violations[axis as usize] = violation;
        }
        violations
    }

    fn session(&self, guarantee: Guarantee) -> Option<PropertyViolation> {
        let Verdict::Violated(witness) = self.sessions.check(guarantee) else { return None };
        Some(self.report.explain(witness))
    }

    fn cycle(&self, constraint: OrderConstraint) -> Option<PropertyViolation> {
        let mut violation = self.report.explain(self.sessions.find_cycle(constraint)?);
        violation.why =
            tr!("{operations}, then the first again: a cycle", operations = violation.why);
        Some(violation)
    }

    /// Finds a transaction that has both seen and missed a write. Each write has only one key, so
    /// the transaction must have read that key twice.
    fn fractured_read(&self) -> Option<PropertyViolation> {
        let mut latest_reads = BTreeMap::new();
        (0..).zip(self.report.operations()).find_map(|(index, read)| {
            let Outcome::Read(value, _) = read.outcome? else { return None };
            let subject = ((read.id.number - 1) / TRANSACTION_OPS, read.op.key());
            let (first, first_subject, first_value) =
                latest_reads.insert(read.id.client, (index, subject, value))?;
            let violated_at =
                read.ended.filter(|_| first_subject == subject && first_value != value)?;
            let why = tr!("one transaction read two values of the same key").to_owned();
            Some(PropertyViolation { violated_at, ops: vec![first, index], why })
        })
    }

    /// Finds a read that is staler than `bound`. A cache entry's lifetime begins only when the
    /// value arrives, so a nonzero bound is extended by the latency of the slowest request so far.
    fn too_stale(&self, bound: Time) -> Option<PropertyViolation> {
        let mut transit = Time::ZERO;
        for (index, operation) in (0..).zip(self.report.operations()) {
            let Some(violated_at) = operation.ended else { continue };
            if bound > Time::ZERO {
                transit = transit.max(violated_at - operation.invoked);
            }
            if let Some(stale) = operation.stale.filter(|stale| stale.lag > bound + transit) {
                let why =
                    tr!("a read was stale by {age}", age = number::duration(stale.lag.as_us()));
                return Some(PropertyViolation { violated_at, ops: vec![index], why });
            }
        }
        None
    }

    /// Tests `availability` with Wald's sequential test (1945), against five times its odds of
    /// failure. The test reports a false violation in at most one of 10,000 runs of any length.
    fn too_many_failures(&self, availability: Ratio) -> Option<PropertyViolation> {
        if !self.checks_availability {
            return None;
        }
        let (mut likelihood_ratio, mut failed) = (1.0, 0_u32);
        for (index, operation) in (0..).zip(self.report.operations()) {
            let Some(violated_at) = operation.ended else { continue };
            // Under the alternative, a success is less likely by this divisor. The ratio for a
            // failure is `ODDS_FACTOR` times that for a success.
            likelihood_ratio /= ODDS_FACTOR - (ODDS_FACTOR - 1.0) * availability.as_f64();
            if !operation.answered_by(violated_at) {
                (likelihood_ratio, failed) = (likelihood_ratio * ODDS_FACTOR, failed + 1);
            }
            if likelihood_ratio > LIKELIHOOD_RATIO_MAX {
                let why = tr!("{failed} of {count} request failed"
                    | "{failed} of {count} requests failed" % index + 1);
                return Some(PropertyViolation { violated_at, ops: vec![index], why });
            }
        }
        None
    }
}
