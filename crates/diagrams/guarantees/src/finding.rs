//! Decides what a run has shown about the chain's guarantees, and puts that into words.

use super::compose::{Composition, Graph};
use super::diagram::{
    COMPOSED, Guarantees, OWN_WRITES, UPPER_BOUND, first_violation, request_counts, violated_by,
};
use super::lattice::{Axis, FRESH, LINEARIZABLE, SEQUENTIAL};
use super::narration::TripNarrator;
use super::target::ChainTarget;
use super::trips::{self, Trip};
use super::{order, result, worst_case};
use diagram_kit::parts::text::series;
use figure::{Explanation, Headline, Outcome, OutcomeKind, Reason, Tone, sentences};
use i18n::tr;
use machine::Time;
use protocols::store::client::Op;
use scene::number;
use store_kit::cluster::explanation::{explain_failure, explain_short_timeout};
use store_kit::cluster::param_groups::Pace;
use store_kit::cluster::{ClusterAt, ClusterReport, PropertyViolation};

/// The staleness of a read, and its index among the requests.
type StaleRead = (Time, usize);

/// The most serious loss that a run has shown up to some time. `failed` is the index of the last
/// failed request.
#[derive(Clone, Copy)]
enum Finding<'a> {
    /// The history is still being checked.
    Unchecked,
    /// The chain has violated a composed guarantee, or else one that each of its services offers.
    Violated {
        is_composed: bool,
        axis: Axis,
        violation: &'a PropertyViolation,
        stale: Option<StaleRead>,
    },
    /// This number of guarantees reaches the clients intact.
    Kept { count: usize, missed_own_write: bool, stale: Option<StaleRead>, failed: Option<usize> },
    /// No read has returned a value.
    NoRead { failed: Option<usize> },
    /// A gateway has rejected the last failed request, whose credential had expired.
    Expired { failed: usize, gateway: u8, expiry: Time },
}

/// A finding, with the run that it refers to.
pub struct ChainOutcome<'a> {
    diagram: &'a Guarantees,
    at: ClusterAt<'a, Guarantees>,
    graph: &'a Graph,
    composition: &'a Composition,
    finding: Finding<'a>,
}

impl<'a> Finding<'a> {
    fn of(diagram: &'a Guarantees, composition: &Composition, report: &ClusterReport<'a>) -> Self {
        let Some(findings) = &diagram.findings else { return Self::Unchecked };
        for (is_composed, violations) in
            [(true, &findings.composed), (false, &findings.upper_bound)]
        {
            if let Some((axis, violation)) = first_violation(violations, report.now) {
                // A stale read explains another violation only if it takes part in it.
                let stale = result::stalest(report, |op| {
                    axis == Axis::Recency || violation.ops.contains(&op)
                });
                return Self::Violated { is_composed, axis, violation, stale };
            }
        }
        let failed = report.last_ended(&|it| !it.answered_by(report.now));
        if !report.has_answered_read() {
            return Self::NoRead { failed };
        }
        Self::Kept {
            count: result::count_kept(diagram, composition, report),
            missed_own_write: violated_by(&findings.own_writes, report.now).is_some(),
            stale: result::stalest(report, |_| true),
            failed,
        }
    }

    fn kind(self) -> OutcomeKind {
        let kind = OutcomeKind::of(&self);
        match self {
            Self::Violated { is_composed, axis, .. } => kind.with(is_composed).and(&axis),
            Self::Kept { count, .. } => kind.with(count),
            _ => kind,
        }
    }

    /// Returns the failed request, which matters only if there is no stale read to show.
    fn failed_request(self) -> Option<usize> {
        match self {
            Self::Kept { stale: None, failed, .. } | Self::NoRead { failed } => failed,
            Self::Expired { failed, .. } => Some(failed),
            _ => None,
        }
    }
}

impl<'a> ChainOutcome<'a> {
    /// Decides the finding of a run.
    pub fn of(diagram: &'a Guarantees, at: ClusterAt<'a, Guarantees>) -> Self {
        let (graph, composed) = diagram.computed(at.params);
        let composition = &composed[0];
        let finding = Finding::of(diagram, composition, &at.report);
        let expired = finding.failed_request().and_then(|failed| {
            let delay = trips::client_delay(at.params);
            let trip = Trip::of(&at.report.operations()[failed], graph, &at.report, delay)?;
            Some(Finding::Expired { failed, gateway: trip.service, expiry: trip.expiry(graph)? })
        });
        Self { finding: expired.unwrap_or(finding), diagram, at, graph, composition }
    }

    fn is_scripted(&self) -> bool {
        self.at.params.values.clients.pace == Pace::Manual
    }

    /// Returns the trip of a finished request.
    fn trip(&self, request: usize) -> Option<Trip<'_>> {
        let ClusterAt { params, report, .. } = &self.at;
        Trip::of(&report.operations()[request], self.graph, report, trips::client_delay(params))
    }

    fn violation_headline(
        &self,
        is_composed: bool,
        axis: Axis,
        at: Time,
        stale: Option<StaleRead>,
    ) -> Headline {
        let (name, at) = (axis.label(), number::seconds(at.as_us(), 2));
        if is_composed {
            let sentence =
                tr!("The rules predict a guarantee of {name}, but the chain violated it at {at} \
                     s.");
            return Headline::new(Tone::Violated, tr!("Composed guarantee violated"), sentence)
                .plainly(tr!("The chain broke a promise"))
                .explained_by(COMPOSED.0);
        }
        let bound = axis.text(self.composition.upper_bound[axis]);
        let sentence = match (axis, stale) {
            (Axis::Recency, Some((age, _))) if self.composition.upper_bound[axis] < FRESH => {
                let age = number::duration(age.as_us());
                tr!("A read was at least {age} stale, although no service alone allows more \
                     than {bound}.")
            }
            (Axis::Availability, _) => {
                let (failed, begun) =
                    (self.at.report.shown_total().failed(), self.at.report.shown_total().begun());
                tr!("The weakest service is {bound} available, but {failed} of {count} request \
                     failed."
                    | "The weakest service is {bound} available, but {failed} of {count} requests \
                       failed."
                        % begun)
            }
            _ => tr!("Every service offers a guarantee of {name}, but the chain violated it at \
                      {at} s."),
        };
        Headline::new(Tone::Violated, tr!("Weaker than any one service"), sentence)
            .plainly(tr!("The chain broke a promise"))
            .explained_by(UPPER_BOUND.0)
    }

    fn kept_headline(
        &self,
        kept: usize,
        missed_own_write: bool,
        stale: Option<StaleRead>,
    ) -> Headline {
        let (composition, report) = (self.composition, &self.at.report);
        let (answered, begun) = (report.shown_total().answered, report.shown_total().begun());
        let total = Axis::ALL.into_iter().filter(|axis| composition.is_compared(*axis)).count();
        let answers = tr!("It answered {answered} of {count} request."
            | "It answered {answered} of {count} requests." % begun);
        let sentence = match stale.map(|(age, _)| (age, number::duration(age.as_us()))) {
            Some((_, age)) if missed_own_write => {
                tr!("A client missed its own write, and a read was at least {age} stale.")
            }
            Some((_, age)) if !composition.offers(Axis::Recency) => sentences(
                &tr!("A read was at least {age} stale."),
                tr!("The store itself allows stale reads."),
            ),
            Some((Time::ZERO, _)) => {
                tr!("A client read a value that had been overwritten just before.").to_owned()
            }
            Some((_, age)) => {
                tr!("A client read a value that had been overwritten at least {age} earlier.")
            }
            None => report.noting_open_requests(tr!(
                "No read was stale, and {answered} of {count} request was answered."
                    | "No read was stale, and {answered} of {count} requests were answered."
                        % begun
            )),
        };
        let title = tr!("{count} of {total} guarantees survives"
            | "{count} of {total} guarantees survive" % kept);
        // No store offers both visibility and the strongest order, so this is the best result.
        if kept + 1 == Axis::ALL.len() && !composition.offers(Axis::Visibility) {
            let intact = sentences(tr!("The chain loses no guarantee."), &answers);
            let headline = Headline::new(Tone::Holds, title, report.noting_open_requests(intact));
            return headline.plainly(tr!("Nothing was weakened")).explained_by(COMPOSED.0);
        }
        let plain = match stale {
            Some(_) => tr!("A read was stale"),
            None if report.shown_total().failed() > 0 => tr!("A request failed"),
            None => tr!("No read was stale"),
        };
        let (tone, verdict) = if missed_own_write {
            (Tone::Violated, OWN_WRITES.0)
        } else if (stale.is_some() || composition.offered[Axis::Order] == LINEARIZABLE)
            && report.violates_linearizability()
        {
            (Tone::Violated, "linearizable")
        } else {
            (Tone::Measured, COMPOSED.0)
        };
        Headline::new(tone, title, sentence).plainly(plain).explained_by(verdict)
    }

    fn no_read_headline(&self) -> Headline {
        let (report, total) = (&self.at.report, self.at.report.shown_total());
        let (tone, title, sentence) = match (self.moment(), total.failed()) {
            (None, _) => (
                Tone::Waiting,
                tr!("Waiting for a read"),
                tr!("No read has returned a value yet.").into(),
            ),
            (_, 0) => (
                Tone::Measured,
                tr!("Not tested"),
                tr!("No read returned a value in this run.").into(),
            ),
            (_, failed) => {
                let sentence =
                    tr!("No read returned a value, and {failed} of {count} request failed."
                        | "No read returned a value, and {failed} of {count} requests failed."
                            % total.begun());
                (Tone::Measured, tr!("No read succeeded"), report.noting_open_requests(sentence))
            }
        };
        Headline::new(tone, title, sentence).explained_by(COMPOSED.0)
    }

    /// Lists the guarantees that the chain weakens.
    fn composition_reason(&self) -> Option<Reason> {
        let (composition, report) = (self.composition, &self.at.report);
        let mut weakened = Axis::ALL.to_vec();
        weakened
            .retain(|axis| !axis.at_most(composition.offered[*axis], composition.vector[*axis]));
        let guarantees = series(weakened.iter().map(|axis| axis.label().to_owned()).collect());
        let scope = tr!("That is computed from its services, and is not a diagnosis of this run.");
        let text = if weakened.is_empty() {
            sentences(tr!("This chain weakens none of the store's guarantees."), scope)
        } else {
            sentences(&tr!("This chain weakens {guarantees}."), scope)
        };
        let targets = weakened.iter().map(|axis| ChainTarget::Row(*axis as u8).into()).collect();
        report.has_answered_read().then(|| Reason::new("composition", text, targets))
    }
}

impl Outcome for ChainOutcome<'_> {
    fn kind(&self) -> OutcomeKind {
        self.finding.kind()
    }

    fn failures(&self) -> Vec<OutcomeKind> {
        let (report, mut kinds) = (&self.at.report, Vec::new());
        let Some(findings) = &self.diagram.findings else { return kinds };
        for (is_composed, violations) in
            [(true, &findings.composed), (false, &findings.upper_bound)]
        {
            for axis in Axis::ALL {
                if let Some(violation) = violated_by(&violations[axis as usize], report.now) {
                    kinds.push(
                        Finding::Violated { is_composed, axis, violation, stale: None }.kind(),
                    );
                }
            }
        }
        if !report.has_answered_read() {
            kinds.push(Finding::NoRead { failed: None }.kind());
        }
        kinds
    }

    fn property(&self) -> Option<&'static str> {
        match self.finding.failed_request() {
            Some(_) => Some("available"),
            None => self.headline().checked_property(),
        }
    }

    fn headline(&self) -> Headline {
        match self.finding {
            Finding::Unchecked => {
                let sentence = tr!("The history is still being checked.");
                Headline::new(Tone::Waiting, tr!("No result yet"), sentence)
            }
            Finding::Violated { is_composed, axis, violation, stale } => {
                self.violation_headline(is_composed, axis, violation.violated_at, stale)
            }
            Finding::Kept { count, missed_own_write, stale, .. } => {
                self.kept_headline(count, missed_own_write, stale)
            }
            Finding::NoRead { .. } => self.no_read_headline(),
            Finding::Expired { gateway, expiry, .. } => {
                let (answered, begun) =
                    (self.at.report.shown_total().answered, self.at.report.shown_total().begun());
                let (service, time) =
                    (self.graph.subject(gateway), number::duration(expiry.as_us()));
                let rule = tr!("{service} rejects every request from {time} on.");
                let answers = tr!("The chain answered {answered} of {count} request."
                    | "The chain answered {answered} of {count} requests." % begun);
                Headline::new(
                    Tone::Measured,
                    tr!("Credentials expired"),
                    self.at.report.noting_open_requests(sentences(&rule, &answers)),
                )
                .plainly(tr!("A request was rejected"))
            }
        }
    }

    /// The picture of a script shows one request, whereas steady traffic is measured to its end.
    fn moment(&self) -> Option<Time> {
        let (requests, length) = (self.at.report.operations(), self.at.params.values.length);
        let at = match self.finding {
            Finding::Unchecked => return None,
            _ if !self.is_scripted() => length,
            _ if worst_case::is_on(&self.at.params.values) => worst_case::end(&self.at.report)?,
            Finding::Violated { violation, .. } => violation.violated_at,
            Finding::Kept { stale: Some((_, read)), .. } => requests[read].ended?,
            Finding::Kept { .. } => requests.iter().map(|it| it.ended.unwrap_or(length)).max()?,
            Finding::NoRead { .. } => length,
            Finding::Expired { failed, .. } => requests[failed].ended?,
        };
        (at <= self.at.report.now).then_some(at)
    }

    fn reason(&self) -> Option<Reason> {
        if let Finding::Expired { failed, gateway, .. } = self.finding {
            let (report, targets) = (&self.at.report, vec![ChainTarget::Service(gateway).into()]);
            let text = tr!("A credential proves a client's identity only for a limited time.");
            let cause = report.cause(&report.operations()[failed]);
            return Some(Reason::new("credential-expired", text, targets).because(cause));
        }
        if let Some(request) = self.finding.failed_request() {
            let targets = vec![ChainTarget::Row(Axis::Availability as u8).into()];
            let mut reason = Reason { targets, ..self.at.report.failure_reason(request)? };
            let is_write = matches!(self.at.report.operations()[request].op, Op::Write(..));
            if is_write && matches!(self.finding, Finding::Kept { .. }) {
                let remark =
                    tr!("A read that misses an unconfirmed write does not count as stale.");
                reason.text = sentences(&reason.text, remark);
            }
            return Some(reason);
        }
        let stale = match self.finding {
            Finding::Violated { is_composed, axis, violation, stale } => {
                let Composition { vector, upper_bound, .. } = self.composition;
                let level = if is_composed { vector[axis] } else { upper_bound[axis] };
                if matches!((axis, level), (Axis::Order, SEQUENTIAL) | (Axis::Visibility, _)) {
                    return Some(order::reason(axis, violation, &self.at.report));
                }
                stale
            }
            Finding::Kept { stale, .. } => stale,
            Finding::Unchecked | Finding::NoRead { .. } | Finding::Expired { .. } => return None,
        };
        let Some((age, read)) = stale else { return self.composition_reason() };
        let (graph, report) = (self.graph, &self.at.report);
        Some(TripNarrator { graph, report, trip: &self.trip(read)? }.stale_reason(age))
    }

    fn explanation(&self) -> Option<Explanation> {
        let ClusterAt { params, run, report } = &self.at;
        let request = &report.operations()[self.finding.failed_request()?];
        explain_failure(*params, run, report, request)
            .or_else(|| explain_short_timeout(*params, run, report, request))
    }

    fn caption(&self) -> String {
        let report = &self.at.report;
        if worst_case::is_on(&self.at.params.values)
            && let Some(caption) = worst_case::caption(self.graph, report)
        {
            return caption;
        }
        let (answered, ended) = request_counts(report);
        let read = match self.finding {
            _ if !self.is_scripted() => None,
            Finding::Kept { stale: Some((_, read)), .. } => Some(read),
            Finding::Kept { .. } if answered == ended => {
                report.operations().iter().rposition(|it| it.answered_by(report.now))
            }
            _ => None,
        };
        let is_store_fresh = self.composition.offered[Axis::Recency] == FRESH;
        let (graph, trip) = (self.graph, read.and_then(|read| self.trip(read)));
        trip.as_ref()
            .and_then(|trip| TripNarrator { graph, report, trip }.read_caption(is_store_fresh))
            .or_else(|| Some(self.explanation()?.cause))
            .or_else(|| report.caption(&report.operations()[self.finding.failed_request()?]))
            .unwrap_or_else(|| self.headline().sentence)
    }
}
