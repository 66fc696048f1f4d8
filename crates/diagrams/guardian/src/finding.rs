//! The result of a run without or with the mechanism, and its wordings.

use super::cards::MECHANISM;
use super::diagram::Guardian;
use super::pair::Pair;
use super::params::{Guard, Params};
use super::target::GuardianTarget;
use super::{cause, chain, violation};
use figure::run::Run as _;
use figure::{
    Cause, Explanation, Headline, Outcome, OutcomeKind, Reason, Tone, Verdict, VerdictStatus,
    sentences,
};
use i18n::{tr, translate};
use machine::{Ratio, Time};
use protocols::store::client::Op;
use protocols::store::client::Outcome::Refused;
use protocols::store::raft::invariants::{ELECTION_SAFETY, LEADER_COMPLETENESS};
use scene::number;
use std::cell::{RefCell, RefMut};
use store_kit::cluster::client_box::latest_operation;
use store_kit::cluster::explanation::explain_failure;
use store_kit::cluster::param_groups::Pace;
use store_kit::cluster::{ClientOperation, ClusterAt, ClusterReport, StoreFinding};

/// Returns the verdict that shows whether the mechanism was needed. A store that does not promise
/// linearizability has one invariant for this. Any other store is judged by linearizability, unless
/// it has violated only an invariant.
pub fn invariant_verdict(guard: Guard, report: &ClusterReport<'_>) -> Verdict {
    let relevant = report.invariants().find(|verdict| match guard.invariant_id() {
        Some(id) => verdict.id == id,
        None => verdict.status == VerdictStatus::Violated && !report.violates_linearizability(),
    });
    // Conflicting logs only prepare the violation, which appears with the read.
    let relevant =
        relevant.filter(|it| !violation::is_in_logs(it) || !is_about_a_read(guard, report));
    let verdict = relevant.unwrap_or_else(|| report.linearizability());
    // Linearizability is `waiting` until the clients test it. Elections alone test four of the
    // mechanisms, so these use one of Raft's invariants until then.
    let invariant = match guard {
        Guard::Vote if verdict.waiting => ELECTION_SAFETY.id,
        Guard::OwnTerm | Guard::Membership | Guard::UpToDate if verdict.waiting => {
            LEADER_COMPLETENESS.id
        }
        // The rejection of an old token tests fencing, even if no read has returned a value.
        Guard::Fencing if verdict.waiting && !report.evidence().refused.is_empty() => {
            let explanation =
                tr!("The storage has rejected a request with an old token.").to_owned();
            return Verdict { explanation, ..verdict.tested() };
        }
        _ => return verdict,
    };
    report.invariants().find(|candidate| candidate.id == invariant).unwrap_or(verdict)
}

/// Returns true if a test of majority quorums has a wrong read, at any time.
pub fn is_about_a_read(guard: Guard, report: &ClusterReport<'_>) -> bool {
    let mut whole = *report;
    whole.now = Time::MAX;
    guard == Guard::Majority && whole.violates_linearizability()
}

/// The result of one run up to some time.
#[derive(Clone, Copy)]
pub enum Finding<'a> {
    /// The run violated the invariant at this time.
    Violated(Time),
    /// The run has been tested, and has kept the invariant. It has its last failed request, if any.
    Holds(Option<&'a ClientOperation>),
    /// No read has tested the invariant, and this read has failed or outlasts the run.
    Unanswered(&'a ClientOperation),
    /// Nothing has tested the invariant yet.
    Untested,
}

impl<'a> Finding<'a> {
    /// Returns the finding and the verdict behind it. `other` is the verdict of the paired run.
    pub fn of(
        guard: Guard,
        report: &ClusterReport<'a>,
        other: &dyn Fn() -> Option<Verdict>,
    ) -> (Self, Verdict) {
        let mut verdict = invariant_verdict(guard, report);
        // Faults that break an invariant of the other run have tested it in this run too.
        if verdict.waiting
            && guard.invariant_id().is_none()
            && let Some(broken) = other().filter(|it| it.status == VerdictStatus::Violated)
            && let Some(own) = report.invariants().find(|it| it.id == broken.id)
        {
            verdict = own.tested();
        }
        let has_failed = |it: &&ClientOperation| {
            it.ended_by(report.now).is_some() && !it.answered_by(report.now)
        };
        let mut failed = report.operations().iter().rev().filter(has_failed);
        let finding = match verdict.status {
            VerdictStatus::Violated => Self::Violated(verdict.since.unwrap_or(report.now)),
            VerdictStatus::Holds => Self::Holds(failed.next()),
            VerdictStatus::Unknown if verdict.waiting && verdict.id == "linearizable" => failed
                .chain(report.overdue_request().map(|index| &report.operations()[index]))
                .find(|it| matches!(it.op, Op::Read(_)))
                .map_or(Self::Untested, Self::Unanswered),
            VerdictStatus::Unknown => Self::Untested,
        };
        (finding, verdict)
    }
}

/// Returns the time at which the picture shows the results of the whole `main` run and of its control run.
pub fn moment(params: &Params, mut main: ClusterReport<'_>, pair: &mut Pair) -> Time {
    main.now = params.length;
    let own = invariant_verdict(params.guard, &main);
    if params.clients.pace != Pace::Manual {
        // PBFT's decisions stay in the picture, and the run with the mechanism makes them later.
        return own.since.filter(|_| params.guard != Guard::Pbft).unwrap_or(params.length);
    }
    pair.control.catch_up(params.length);
    let other = pair.control.report(params.length);
    let verdict = if own.since.is_some() { own } else { invariant_verdict(params.guard, &other) };
    let last_start = match verdict.since {
        // A later request would replace the wrong read in its client's box.
        Some(at) if verdict.id == "linearizable" => at,
        // A later election would replace the wrong leader.
        Some(at) if params.guard.invariant_id().is_none() => return at,
        // Without a read, only elections test the invariant, and they follow the last write.
        None if main.operations().iter().all(|it| matches!(it.op, Op::Write(..))) => {
            return params.length;
        }
        _ => Time::MAX,
    };
    let requests = main.operations().iter().chain(other.operations());
    let ends =
        requests.filter(|it| it.invoked <= last_start).map(|it| it.ended.unwrap_or(params.length));
    ends.max().max(verdict.since).unwrap_or(params.length)
}

/// The finding of the main run, with the data that its wordings need.
pub struct MainFinding<'a> {
    at: ClusterAt<'a, Guardian>,
    pair: &'a RefCell<Option<Pair>>,
    finding: Finding<'a>,
    verdict: Verdict,
    /// The wrong read, if the violated invariant is linearizability.
    anomaly: Option<StoreFinding>,
}

impl<'a> MainFinding<'a> {
    /// Decides the result of the main run.
    pub fn new(at: ClusterAt<'a, Guardian>, pair: &'a RefCell<Option<Pair>>) -> Self {
        let (params, now) = (at.params, at.report.now);
        let (finding, verdict) = Finding::of(params.guard, &at.report, &|| {
            let mut pair = Pair::cached(pair, params, at.run.inputs());
            pair.control.catch_up(now);
            Some(invariant_verdict(params.guard, &pair.control.report(now)))
        });
        let is_anomaly = matches!(finding, Finding::Violated(_)) && verdict.id == "linearizable";
        let anomaly = is_anomaly.then(|| StoreFinding::of(&at.report));
        Self { at, pair, finding, verdict, anomaly }
    }

    fn pair(&self) -> RefMut<'a, Pair> {
        Pair::cached(self.pair, self.at.params, self.at.run.inputs())
    }

    /// Passes the report on the other run to `check`.
    fn check_other_run(&self, check: impl FnOnce(&ClusterReport<'_>) -> bool) -> bool {
        let (control, now) = (&mut self.pair().control, self.at.report.now);
        control.catch_up(now);
        check(&control.report(now))
    }

    /// Returns true if no read has returned with the mechanism, but a wrong one has without it.
    fn withholds_wrong_value(&self) -> bool {
        self.at.params.on
            && self.verdict.id == "linearizable"
            && self.verdict.waiting
            && self.check_other_run(|other: &ClusterReport<'_>| other.violates_linearizability())
    }

    /// Returns the recorded action behind the violation.
    fn cause(&self) -> Option<Cause> {
        let mut pair = self.pair();
        pair.read_attempts(&self.at.report);
        Some(cause::find(self.at.params, &self.at.report, &pair)?.cause)
    }

    /// Returns a sentence about a failed request.
    fn failure(&self, request: &ClientOperation) -> String {
        let client = self.at.report.name(request.id.client);
        match request.op {
            _ if request.ended.is_none() => self.at.report.describe_wait(request),
            Op::Read(_) => tr!("{client}'s read failed."),
            Op::Write(..) if request.outcome == Some(Refused) => tr!("{client}'s write failed."),
            Op::Write(..) => tr!("{client}'s write is unconfirmed."),
        }
    }

    /// Adds the plain words or the technical term that a result's title lacks.
    fn with_both_lines(&self, headline: Headline) -> Headline {
        use Guard::{Flush, Majority, Membership, ReadIndex};
        let guards_reads = self.verdict.id == "linearizable"
            && matches!(self.at.params.guard, Majority | Flush | ReadIndex | Membership);
        match self.finding {
            Finding::Violated(_) => {
                headline.plainly(violation::title(&self.verdict, &self.at.report))
            }
            // Without the mechanism, only the failure may have kept the invariant.
            Finding::Holds(Some(_)) if !self.at.params.on => {
                headline.plainly(tr!("A request failed"))
            }
            Finding::Holds(_) if guards_reads => headline.plainly(tr!("No read missed a write")),
            Finding::Holds(_) => headline.plainly(tr!("No rule was broken")),
            Finding::Unanswered(_) => headline.termed(tr!("Invariant not tested")),
            Finding::Untested => headline,
        }
    }

    fn violation_caption(&self) -> String {
        let (params, report) = (self.at.params, &self.at.report);
        let mechanism = params.guard.label();
        let violation = if violation::is_split(&self.verdict) {
            tr!("one term had two leaders")
        } else {
            violation::describe(&self.verdict, report)
        };
        let is_violated = |other: &ClusterReport<'_>| {
            let verdict = invariant_verdict(params.guard, other);
            (verdict.id, verdict.status) == (self.verdict.id, VerdictStatus::Violated)
        };
        let event = if params.on {
            tr!("Even with {mechanism}, {violation}.")
        } else if self.check_other_run(is_violated) {
            tr!("With or without {mechanism}, {violation}.")
        } else {
            tr!("Without {mechanism}, {violation}.")
        };
        let of_read = || report.cause(&report.operations()[self.anomaly?.request()?]);
        match self.cause() {
            Some(cause) => sentences(&event, &cause.sentence),
            None if violation::is_in_logs(&self.verdict) => {
                sentences(&event, tr!("The picture shows only x, and not the logs."))
            }
            None => sentences(&event, &of_read().map_or_default(|it| it.sentence)),
        }
    }
}

impl Outcome for MainFinding<'_> {
    fn kind(&self) -> OutcomeKind {
        OutcomeKind::of(&self.finding)
    }

    fn property(&self) -> Option<&'static str> {
        match self.finding {
            Finding::Unanswered(_) => Some("available"),
            Finding::Holds(Some(_)) if !self.at.params.on => Some("available"),
            Finding::Violated(_) | Finding::Holds(_) | Finding::Untested => Some(self.verdict.id),
        }
    }

    fn headline(&self) -> Headline {
        let (params, report, verdict) = (self.at.params, &self.at.report, &self.verdict);
        let (mechanism, on) = (params.guard.label(), params.on);
        let at = number::seconds(verdict.since.unwrap_or(report.now).as_us(), 2);
        let has_random_faults = params.network.loss != Ratio::ZERO || params.faults.crashes > 0;
        let (tone, title) = match self.finding {
            Finding::Violated(_) => (Tone::Violated, tr!("Invariant violated")),
            // Random faults may have removed the threat, so this run gets no tick.
            Finding::Holds(_) if !on && has_random_faults => {
                (Tone::Measured, tr!("Invariant holds so far"))
            }
            Finding::Holds(_) => (Tone::Holds, tr!("Invariant holds so far")),
            Finding::Unanswered(_) => (Tone::Measured, tr!("No read succeeded")),
            Finding::Untested => (Tone::Waiting, tr!("Not tested yet")),
        };
        let sentence = match self.finding {
            Finding::Violated(_) if let Some(anomaly) = self.anomaly => {
                anomaly.headline(report).sentence
            }
            Finding::Violated(_) if on => {
                tr!("With {mechanism}, the run violated the invariant at {at} s.")
            }
            Finding::Violated(_) => {
                tr!("Without {mechanism}, the run violated the invariant at {at} s.")
            }
            Finding::Holds(_) if on => {
                tr!("With {mechanism}, no violation has occurred in {at} s.")
            }
            Finding::Holds(_) => tr!("Without {mechanism}, no violation has occurred in {at} s."),
            Finding::Unanswered(read) if self.withholds_wrong_value() => sentences(
                &self.failure(read),
                tr!("The run without the mechanism has returned a wrong value."),
            ),
            Finding::Unanswered(read) => sentences(
                &self.failure(read),
                tr!("Only a read that returns a value can test the invariant."),
            ),
            Finding::Untested if on => tr!("With {mechanism}, the run has no result after {at} s."),
            Finding::Untested => tr!("Without {mechanism}, the run has no result after {at} s."),
        };
        let listed = super::diagram::verdicts(params.guard, report);
        let verdict = match listed.iter().find(|listed| listed.id == verdict.id) {
            // Raft's log invariants are listed as one verdict while all of them hold.
            None => Some("log-safety"),
            // No listed verdict covers the rejection of an old token.
            Some(listed) => (!listed.waiting || verdict.waiting).then_some(verdict.id),
        };
        let headline = Headline { verdict, ..Headline::new(tone, title, sentence) };
        report.unless_forgery_untested(self.with_both_lines(headline))
    }

    fn moment(&self) -> Option<Time> {
        Some(moment(self.at.params, self.at.report, &mut self.pair()))
    }

    fn reason(&self) -> Option<Reason> {
        let (params, report) = (self.at.params, &self.at.report);
        let mechanism = translate(chain::of(params.guard).mechanism);
        let targets = [GuardianTarget::verdict(params.on), GuardianTarget::Chain(MECHANISM)];
        let reason =
            |kind, text: &str| Reason::new(kind, text, targets.clone().map(Into::into).into());
        Some(match self.finding {
            Finding::Violated(at) => {
                let cause = self.cause();
                if let Some(reason) = self.anomaly.and_then(|it| it.reason(report)) {
                    return Some(reason.because(cause));
                }
                let text = tr!(
                    "The run violated an invariant at {at}: {violation}.",
                    at = number::duration(at.as_us()),
                    violation = violation::describe(&self.verdict, report),
                );
                // Naming the missing mechanism blames it, which needs a recorded action.
                let is_to_blame = cause.as_ref().is_some_and(|it| !it.basis.events.is_empty());
                let mut reason = reason("violation", &text).because(cause);
                if is_to_blame && !params.on {
                    let lack = tr!("The run lacks this mechanism: {mechanism}");
                    reason.text = sentences(&reason.text, &lack);
                }
                reason
            }
            Finding::Untested => return None,
            Finding::Holds(_) if report.untested_forgery().is_some() => return None,
            Finding::Holds(_) if params.on => reason(
                "holds-with-mechanism",
                &tr!("The run has kept the invariant so far. It has this mechanism: {mechanism}"),
            ),
            Finding::Holds(failed) => {
                let text = tr!(
                    "The run lacks the mechanism, but has kept the invariant so far. It breaks only \
                     if the threat occurs at the wrong moment."
                );
                let text = sentences(text, &failed.map_or_default(|it| self.failure(it)));
                reason("holds-without-mechanism", &text)
                    .because(failed.and_then(|it| report.cause(it)))
            }
            Finding::Unanswered(read) => {
                reason("unanswered", &self.failure(read)).because(report.cause(read))
            }
        })
    }

    fn explanation(&self) -> Option<Explanation> {
        let ClusterAt { params, run, report } = &self.at;
        let failed = match self.finding {
            Finding::Violated(_) => return None,
            // With the mechanism, the invariant would hold without the failed request too.
            Finding::Holds(failed) => {
                failed.filter(|_| !params.on && report.untested_forgery().is_none())
            }
            Finding::Unanswered(read) => Some(read),
            Finding::Untested => None,
        };
        failed
            .and_then(|request| explain_failure(*params, run, report, request))
            .or_else(|| report.explain_outranked_forgery())
    }

    fn caption(&self) -> String {
        let (params, report) = (self.at.params, &self.at.report);
        let (mechanism, rule) =
            (params.guard.label(), translate(chain::of(params.guard).mechanism));
        match self.finding {
            Finding::Violated(_) => self.violation_caption(),
            Finding::Holds(failed) if report.untested_forgery().is_none() => {
                // A client's box shows only its latest request.
                let latest = |it: &ClientOperation| {
                    latest_operation(report.operations(), it.id.client, report.now).map(|it| it.id)
                };
                let failed = failed.filter(|it| latest(it) == Some(it.id));
                let failure = failed.map_or_default(|it| self.failure(it));
                let text = if params.on {
                    sentences(&tr!("With {mechanism}, the invariant holds."), rule)
                } else {
                    tr!(
                        "Without {mechanism}, nothing guards the invariant, but this run has not violated it."
                    )
                };
                sentences(&text, &failure)
            }
            _ => match self.explanation() {
                Some(explanation) => explanation.cause,
                None if self.withholds_wrong_value() => sentences(
                    &tr!("With {mechanism}, the read returns no value instead of a wrong one."),
                    rule,
                ),
                None => self.headline().sentence,
            },
        }
    }
}
