//! Decides the result of a run.

use super::claim::Witness;
use super::manual;
use super::protocol::Timer;
use super::report::ReportInput;
use figure::run::Run as _;
use figure::{Headline, Verdict, VerdictStatus};
use i18n::tr;
use machine::{NodeSet, Time};
use protocols::consensus::Bit;

/// The result of a run so far: one part for each corner of the triangle that a run can violate.
pub struct Finding {
    /// The state of safety. A violation is the main result.
    pub safety: Safety,
    /// The state of liveness.
    pub progress: Progress,
    /// The running processes that have not decided.
    pub waiting: NodeSet,
    /// The first decided value.
    pub value: Option<Bit>,
}

/// The state of agreement and validity.
pub enum Safety {
    /// Both properties hold.
    Holds,
    /// Two processes have decided differently.
    Disagreement(Verdict),
    /// Paxos has chosen two values, but no two decisions differ.
    DoubleChoice(Verdict),
    /// The decided value was not proposed.
    Invalid(Verdict),
}

impl Safety {
    /// Returns the violated verdict and the title of the result, if safety is violated.
    pub fn violation(&self) -> Option<(&Verdict, &'static str)> {
        match self {
            Self::Holds => None,
            Self::Disagreement(it) => Some((it, tr!("Processes disagree"))),
            Self::DoubleChoice(it) => Some((it, tr!("Two values are chosen"))),
            Self::Invalid(it) => Some((it, tr!("Invalid decision"))),
        }
    }
}

/// Returns the result of a run that violates safety.
pub fn unsafe_headline(verdict: &Verdict, title: &str, sentence: String) -> Headline {
    Headline::of(verdict, title, sentence).termed(tr!("Safety fails"))
}

/// The progress towards a decision of every running process.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Progress {
    /// The last running process decided at this time.
    Decided(Time),
    /// The adversary has led the run back to an earlier state at this time.
    Endless(Time),
    /// No process is running.
    AllCrashed,
    /// No message or timer can lead to a further decision.
    Stalled,
    /// Paxos has no running majority.
    NoMajority,
    /// The run is over, although the protocol could continue.
    OutOfTime,
    /// No process has been told to propose.
    Idle,
    /// The run continues.
    Running,
}

/// Returns the time from which the run has been stalled, if it is stalled at `now`.
pub fn stalled_since(report: &ReportInput<'_>, now: Time) -> Option<Time> {
    let (record, witness) = (report.record(), report.witness());
    let timers = [Timer::BenOr(()), Timer::Voters(())];
    let has_timeout =
        |node| timers.iter().any(|it| report.run.frontier().timer(node, *it).is_some());
    let has_timers = witness.is_paxos() && !witness.is_manual()
        || witness == Witness::Rounds
        || record.running(now).iter().any(has_timeout);
    // A timeout can still lead to a decision after the last message.
    let horizon = if witness == Witness::Timeouts { Time::MAX } else { now };
    let last_event = record.state_changes(horizon).next_back().map_or(Time::ZERO, |event| event.at);
    let since = record.silent_since()?.max(last_event).max(Time::us(1));
    (!has_timers && since <= now && !record.undecided(now).is_empty()).then_some(since)
}

impl Finding {
    /// Decides the result of the run up to `report.now`.
    pub fn of(report: &ReportInput<'_>) -> Self {
        let (record, now) = (report.record(), report.now);
        let safety = match (report.agreement(), report.validity()) {
            (it, _) if record.agreement(now).status == VerdictStatus::Violated => {
                Safety::Disagreement(it)
            }
            (it, _) if it.status == VerdictStatus::Violated => Safety::DoubleChoice(it),
            (_, it) if it.status == VerdictStatus::Violated => Safety::Invalid(it),
            _ => Safety::Holds,
        };
        let (running, waiting) = (record.running(now), record.undecided(now));
        let lacks_majority = waiting == running && 2 * running.len() <= record.proposals.len();
        let is_manual = report.witness().is_manual();
        // A manual run also ends early if all its messages are held.
        let end = report.run.known_end().filter(|_| is_manual).unwrap_or(report.params.length);
        let progress = match (record.last_decision_time(now), report.endless_recurrence()) {
            (Some(at), _) => Progress::Decided(at),
            (_, Some(recurrence)) => Progress::Endless(recurrence.at),
            _ if running.is_empty() => Progress::AllCrashed,
            _ if is_manual && manual::proposals(report.run, now).next().is_none() => Progress::Idle,
            _ if stalled_since(report, now).is_some() => Progress::Stalled,
            _ if report.witness().is_paxos() && lacks_majority => Progress::NoMajority,
            _ if now >= end => Progress::OutOfTime,
            _ => Progress::Running,
        };
        let value = record.decisions(now).next().map(|(.., value)| value);
        Self { safety, progress, waiting, value }
    }
}
