//! Keeps a result from hiding a worse event than the one that its diagram looks for.
//!
//! A *setback* is a broken promise of the store, a scripted request that has timed out, or a request
//! that is unanswered at the end of the run. It replaces a tick, and also a result that is still
//! waiting at the end.

use super::analysis::ClientOperation;
use super::diagram::{ClusterAt, ClusterDiagram};
use super::explanation::explain_failure;
use super::finding::StoreFinding;
use super::narration::Narrator;
use super::report::ClusterReport;
use diagram_kit::target::ClusterTarget;
use figure::{
    Cue, CueKind, Explanation, Headline, Outcome, OutcomeKind, Reason, Tone, Verdict, VerdictStatus,
};
use i18n::tr;
use machine::Time;
use protocols::store::client::{self, Op};
use scene::number;

enum Setback {
    /// The history is not linearizable.
    NotLinearizable(StoreFinding),
    /// An acknowledged write is lost.
    LostWrite(Verdict),
    /// Another promised property is violated.
    BrokenPromise(Verdict),
    /// The request with this index has no answer.
    Unanswered(usize),
}

impl Setback {
    /// Returns the setback that the diagram's `own` result would hide, and its moment.
    fn of<C: ClusterDiagram>(
        diagram: &C,
        at: ClusterAt<'_, C>,
        own: &dyn Outcome,
    ) -> Option<(Self, Time)> {
        let report = &at.report;
        let has_tick = match own.headline().tone {
            Tone::Holds => true,
            Tone::Waiting if report.now >= report.end => false,
            _ => return None,
        };
        let Some(verdict) = broken_promises(diagram, at).into_iter().next() else {
            if has_tick && let Some(index) = lost_request(at) {
                let ended = report.operations()[index].ended?;
                let moment = own.moment().unwrap_or(ended).max(report.settled_after(ended));
                return Some((Self::Unanswered(index), moment));
            }
            let counts_writes = !(has_tick && C::BLOCKS_WRITES);
            let request = report.unanswered_request(counts_writes)?;
            return Some((Self::Unanswered(request), report.end));
        };
        let moment = own.moment().max(verdict.since).filter(|_| has_tick).unwrap_or(report.end);
        Some((Self::of_promise(verdict, report), moment))
    }

    fn of_promise(verdict: Verdict, report: &ClusterReport<'_>) -> Self {
        match verdict.id {
            "linearizable" => Self::NotLinearizable(StoreFinding::of(report)),
            "no-lost-write" => Self::LostWrite(verdict),
            _ => Self::BrokenPromise(verdict),
        }
    }

    fn kind(&self) -> OutcomeKind {
        // The name keeps these variants apart from those of the diagram's own finding.
        OutcomeKind::of(self).with("setback")
    }
}

/// Returns the index of a script's last request that has timed out, although no verdict counts it. A
/// write that is lost leaves no read stale, so its fault would look like a cure.
fn lost_request<C: ClusterDiagram>(at: ClusterAt<'_, C>) -> Option<usize> {
    let report = &at.report;
    let is_scripted = at.run.setup().machine.workload.pace == client::Pace::Manual;
    if !is_scripted || C::BLOCKS_WRITES || report.overdue_request().is_some() {
        return None;
    }
    let counted = report.failures_at_live_replicas();
    report.last_ended(&|it| {
        it.outcome == Some(client::Outcome::Unknown)
            && counted.iter().all(|other| other.id != it.id)
    })
}

fn broken_promises<C: ClusterDiagram>(diagram: &C, at: ClusterAt<'_, C>) -> Vec<Verdict> {
    let mut verdicts = diagram.verdicts(at);
    // No store promises to be available under every fault.
    verdicts.retain(|it| {
        it.status == VerdictStatus::Violated
            && it.id != "available"
            && C::promises(at.params, it.id)
    });
    verdicts
}

impl ClusterReport<'_> {
    /// Returns the index of an overdue request, or else that of the last request of a finished run, if
    /// its client has given up.
    pub fn unanswered_request(&self, counts_writes: bool) -> Option<usize> {
        let (last, earlier) = self.operations().split_last()?;
        let counts = counts_writes || matches!(last.op, Op::Read(_));
        let is_abandoned = self.now >= self.end && last.outcome == Some(client::Outcome::Unknown);
        self.overdue_request().or((counts && is_abandoned).then_some(earlier.len()))
    }

    /// Returns the index of a request that is still waiting at the end of the run, after a timeout.
    pub fn overdue_request(&self) -> Option<usize> {
        let operations = (self.now >= self.end).then(|| self.operations())?;
        operations.iter().rposition(|it| it.ended.is_none() && it.invoked + self.timeout < self.end)
    }

    /// Describes the effect of a write that has no answer. Only a log records its execution.
    pub fn describe_effect(&self, write: &ClientOperation) -> String {
        use protocols::store::reason::Reason::Executed;
        let mut reasons = self.record.reasons_during(write.invoked, self.now).iter();
        match reasons.find(|(.., reason)| matches!(reason, Executed(id, _) if *id == write.id)) {
            Some((at, ..)) => tr!(
                "The write took effect at {time}, but its client does not know that.",
                time = number::duration(at.as_us())
            ),
            None => tr!("Its client cannot know whether the write takes effect.").to_owned(),
        }
    }

    /// Describes the wait of a request that has timed out or never ends.
    pub fn describe_wait(&self, request: &ClientOperation) -> String {
        let client = self.name(request.id.client);
        let time = number::duration((request.ended.unwrap_or(self.end) - request.invoked).as_us());
        match (request.op, request.ended) {
            (Op::Read(_), None) => tr!("{client}'s read is still waiting after {time}."),
            (Op::Write(..), None) => tr!("{client}'s write is still waiting after {time}."),
            (Op::Read(_), Some(_)) => tr!("{client}'s read timed out after {time}."),
            (Op::Write(..), Some(_)) => tr!("{client}'s write timed out after {time}."),
        }
    }
}

/// Returns the result of a run: its setback, or else the diagram's own finding.
pub fn outcome<'a, C: ClusterDiagram>(
    diagram: &'a C,
    at: ClusterAt<'a, C>,
) -> Box<dyn Outcome + 'a> {
    let own = diagram.outcome(at);
    let setback = Setback::of(diagram, at, &*own);
    let setback = setback.map(|(setback, moment)| SetbackOutcome { at, setback, moment });
    Box::new(StoreOutcome { diagram, at, own, setback })
}

/// A diagram's own finding, and the setback that replaces it.
struct StoreOutcome<'a, C: ClusterDiagram> {
    diagram: &'a C,
    at: ClusterAt<'a, C>,
    own: Box<dyn Outcome + 'a>,
    setback: Option<SetbackOutcome<'a, C>>,
}

impl<C: ClusterDiagram> StoreOutcome<'_, C> {
    fn shown(&self) -> &dyn Outcome {
        match &self.setback {
            Some(setback) => setback,
            None => &*self.own,
        }
    }
}

impl<C: ClusterDiagram> Outcome for StoreOutcome<'_, C> {
    fn kind(&self) -> OutcomeKind {
        self.shown().kind()
    }

    fn failures(&self) -> Vec<OutcomeKind> {
        let (report, mut kinds) = (&self.at.report, self.own.failures());
        for verdict in broken_promises(self.diagram, self.at) {
            kinds.push(Setback::of_promise(verdict, report).kind());
        }
        let unanswered = report.unanswered_request(!C::BLOCKS_WRITES).or(lost_request(self.at));
        kinds.extend(unanswered.map(|it| Setback::Unanswered(it).kind()));
        kinds
    }

    fn magnitude(&self) -> Option<f64> {
        self.shown().magnitude()
    }

    fn property(&self) -> Option<&'static str> {
        self.shown().property()
    }

    fn headline(&self) -> Headline {
        self.shown().headline()
    }

    fn moment(&self) -> Option<Time> {
        self.shown().moment()
    }

    fn reason(&self) -> Option<Reason> {
        self.shown().reason()
    }

    fn explanation(&self) -> Option<Explanation> {
        self.shown().explanation()
    }

    fn caption(&self) -> String {
        self.shown().caption()
    }
}

/// Returns the diagram's narration. If the reader's request never ends, and that is the result, a
/// last cue reports it.
pub fn narrate<C: ClusterDiagram>(diagram: &C, at: ClusterAt<'_, C>) -> Vec<Cue> {
    let (mut cues, report) = (diagram.narrate(at), &at.report);
    if let Some(request) = report.overdue_request().map(|index| &report.operations()[index])
        && Narrator::new(at.run, report).is_requested(request)
        && let Some((Setback::Unanswered(_), end)) = Setback::of(diagram, at, &*diagram.outcome(at))
    {
        // Playback after the reader's click must not pause at the start of the request.
        for cue in cues.iter_mut().filter(|cue| cue.at == request.invoked) {
            cue.is_outcome = false;
        }
        let cue = Cue::new(CueKind::RequestTimedOut, end, report.describe_wait(request))
            .about([report.actor(request.id.client)]);
        cues.push(cue.because(report.causes(request).pop()).outcome());
    }
    cues
}

/// A setback, with the run that puts it into words.
struct SetbackOutcome<'a, C: ClusterDiagram> {
    at: ClusterAt<'a, C>,
    setback: Setback,
    moment: Time,
}

impl<C: ClusterDiagram> Outcome for SetbackOutcome<'_, C> {
    fn kind(&self) -> OutcomeKind {
        self.setback.kind()
    }

    fn property(&self) -> Option<&'static str> {
        match self.setback {
            Setback::Unanswered(_) => Some("available"),
            _ => self.headline().checked_property(),
        }
    }

    fn headline(&self) -> Headline {
        let report = &self.at.report;
        match &self.setback {
            Setback::NotLinearizable(finding) => finding.headline(report),
            Setback::LostWrite(verdict) => {
                let sentence = tr!("The store has lost data: {loss}.", loss = verdict.label);
                Headline::of(verdict, tr!("Acknowledged writes lost"), sentence)
                    .plainly(tr!("A confirmed write was lost"))
            }
            Setback::BrokenPromise(verdict) => {
                let sentence =
                    tr!("A check of this run has failed ({verdict}).", verdict = verdict.label);
                Headline::of(verdict, tr!("Invariant violated"), sentence)
                    .plainly(tr!("A promise was broken"))
            }
            Setback::Unanswered(index) => {
                let sentence = report.describe_wait(&report.operations()[*index]);
                Headline::new(Tone::Measured, tr!("A request got no answer"), sentence)
            }
        }
    }

    fn moment(&self) -> Option<Time> {
        Some(self.moment)
    }

    fn reason(&self) -> Option<Reason> {
        let report = &self.at.report;
        Some(match &self.setback {
            Setback::NotLinearizable(finding) => finding.reason(report)?,
            Setback::LostWrite(verdict) => Reason::new(
                "write-lost",
                &verdict.explanation,
                vec![ClusterTarget::LostWrites.into()],
            ),
            Setback::BrokenPromise(verdict) => {
                Reason::new("violation", &verdict.explanation, Vec::new())
            }
            Setback::Unanswered(index) => {
                let (request, targets) =
                    (&report.operations()[*index], report.operation_targets(*index));
                let mut reason =
                    Reason::new("request-timed-out", report.describe_wait(request), targets)
                        .because(report.cause(request));
                // The picture may show the write's value, although its client has given up.
                if matches!(request.op, Op::Write(..)) {
                    reason.text = figure::sentences(&reason.text, &report.describe_effect(request));
                }
                reason
            }
        })
    }

    fn explanation(&self) -> Option<Explanation> {
        let ClusterAt { params, run, report } = self.at;
        let Setback::Unanswered(index) = self.setback else { return None };
        explain_failure(params, run, &report, &report.operations()[index])
    }

    fn caption(&self) -> String {
        let (report, sentence) = (&self.at.report, self.headline().sentence);
        let Setback::Unanswered(index) = self.setback else { return sentence };
        report.with_brief_causes(&sentence, &report.operations()[index]).unwrap_or(sentence)
    }
}
