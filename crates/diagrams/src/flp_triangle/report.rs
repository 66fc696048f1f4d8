//! The verdicts, metrics, task results and timeline marks of a run.
//!
//! The *witness* is the protocol that runs under the chosen assumptions. A finite run disproves
//! termination only by a *recurrence*: a round that begins exactly as an earlier round did.

use super::claim::{Assumption, Witness};
use super::params::Params;
use super::run::Run;
use super::text;
use crate::kit::agreement::{DECIDED, EventKind, Record};
use figure::metric::us;
use figure::run::Run as _;
use figure::{Headline, Mark, MarkKind, Metric, Tone, Verdict, VerdictStatus};
use machine::Time;

/// The index of the verdict on agreement in [`ReportInput::verdicts`].
pub const AGREEMENT: usize = 0;
/// The index of the verdict on validity.
pub const VALIDITY: usize = 1;
/// The index of the verdict on termination.
pub const TERMINATION: usize = 2;

/// The data from which verdicts, metrics, task results and marks are computed.
pub struct ReportInput<'a> {
    /// The parameters.
    pub params: &'a Params,
    /// The run.
    pub run: &'a Run,
    /// The time to report on: the playhead or a later time.
    pub now: Time,
}

impl ReportInput<'_> {
    fn record(&self) -> &Record {
        &self.run.record().record
    }

    fn witness(&self) -> Witness {
        Witness::of(self.params)
    }

    /// Returns the verdicts on agreement, validity and termination, in that order.
    pub fn verdicts(&self) -> Vec<Verdict> {
        let mut verdicts = vec![
            self.record().agreement(self.now),
            self.record().validity(self.now, &self.record().proposals),
            self.termination(),
        ];
        let (safe, live) = (self.params.safety, self.params.termination);
        for (verdict, required) in verdicts.iter_mut().zip([safe, safe, live]) {
            verdict.is_promised = required;
            if !required {
                verdict.explanation.push_str(" The chosen settings do not require this property.");
                if verdict.status == VerdictStatus::Violated {
                    verdict.label.insert_str(0, "given up: ");
                }
            }
        }
        if let Some(note) = self.outside_model() {
            for verdict in
                verdicts.iter_mut().filter(|verdict| verdict.status != VerdictStatus::Holds)
            {
                verdict.explanation = format!("{} {note}.", verdict.explanation);
            }
        }
        verdicts
    }

    /// Returns a note if the run has faults that the protocol's guarantees do not cover.
    pub fn outside_model(&self) -> Option<&'static str> {
        let crashes_allowed = usize::from(self.params.crash);
        if u64::from(self.params.loss) > 0 {
            Some("Message loss is outside the model")
        } else if self.record().down_at(self.now).iter().count() > crashes_allowed {
            Some("Too many crashes for the model")
        } else {
            None
        }
    }

    /// Returns true if a process is undecided, and no message or timer can change that.
    pub fn is_stalled(&self) -> bool {
        let has_timers = matches!(self.witness(), Witness::AfterGst | Witness::Rounds);
        !has_timers
            && self.now > Time::ZERO
            && self.run.playhead().in_flight() == 0
            && !self.record().undecided(self.now).is_empty()
    }

    /// Returns true if every round ends in the state in which it began.
    pub fn repeats(&self) -> bool {
        self.termination().status == VerdictStatus::Violated
    }

    /// Returns the outcome of the run so far, in a few words for the picture.
    pub fn annotation(&self) -> String {
        let record = self.record();
        let violated = |index: usize| self.verdicts()[index].status == VerdictStatus::Violated;
        let value = record.decisions(self.now).next().map(|(.., value)| value);
        match (value, record.last_decision_time(self.now)) {
            _ if violated(AGREEMENT) => "Two processes decide differently".to_owned(),
            (Some(value), _) if violated(VALIDITY) => format!("No process proposed {value}"),
            (Some(value), Some(at)) => format!("Agreement on {value} after {}", text::ms(at)),
            _ if violated(TERMINATION) => {
                let rounds = record.rounds(self.now).unwrap_or(1).saturating_sub(1);
                let plural = if rounds == 1 { "" } else { "s" };
                format!("{rounds} round{plural}, no decision")
            }
            _ if record.running(self.now).is_empty() => "Every process has crashed".to_owned(),
            _ if self.is_stalled() => "Stalled: no message is in flight".to_owned(),
            (Some(_), None) => "Not all processes have decided yet".to_owned(),
            (None, _) => "No decision yet".to_owned(),
        }
    }

    /// Returns the main result, given the verdicts from [`Self::verdicts`].
    pub fn headline(&self, verdicts: &[Verdict]) -> Headline {
        let [agreement, validity, termination] = verdicts else { return Headline::default() };
        let count = self.record().arrivals_until(self.now).len();
        let arrived = format!("{count} {}", if count == 1 { "message" } else { "messages" });
        let note = self.outside_model().map_or_else(String::new, |note| format!(" {note}."));
        for (verdict, title) in [(agreement, "Processes disagree"), (validity, "Invalid decision")]
        {
            if verdict.status == VerdictStatus::Violated {
                let first_sentence =
                    verdict.explanation.split_inclusive('.').next().unwrap_or_default();
                return Headline::of(verdict, title, format!("{first_sentence}{note}"));
            }
        }
        if termination.status == VerdictStatus::Violated {
            let sentence =
                format!("After {arrived} and no crash, each round still repeats the one before.");
            return Headline::of(termination, "No process ever decides", sentence);
        }
        if let Some(at) = self.record().last_decision_time(self.now) {
            if self.witness() == Witness::WaitAll && self.record().crashes(self.now) > 0 {
                let sentence = "Every input was sent before the crash. An earlier crash would \
                                block the other processes forever.";
                return Headline::of(termination, "Consensus only by luck", sentence);
            }
            let lucky = matches!(self.witness(), Witness::Impossible | Witness::Undecided);
            let note = if lucky && note.is_empty() { " Other runs never end." } else { &note };
            let sentence = format!("Every running process decided within {}.{note}", text::ms(at));
            return Headline::of(termination, "Consensus in this run", sentence);
        }
        if let Some(headline) = self.record().headline_without_survivors(self.now) {
            return headline;
        }
        let waiting = self.record().undecided(self.now).iter().count();
        let subject = if waiting == 1 { "process is" } else { "processes are" };
        let sentence = format!("{waiting} {subject} undecided after {arrived}.{note}");
        if self.is_stalled() {
            return Headline::new(Tone::Measured, "Stalled", sentence).explained_by(termination.id);
        }
        if self.now >= self.params.length {
            let title = "Undecided at the run's end";
            return Headline::new(Tone::Measured, title, sentence).explained_by(termination.id);
        }
        Headline::of(termination, "No consensus yet", sentence)
    }

    fn termination(&self) -> Verdict {
        let (id, decided_label) = DECIDED;
        let verdict = |label: String, status, reason, since| {
            Verdict::new(id, label, status, reason).since(since)
        };
        if let Some(at) = self.record().last_decision_time(self.now) {
            let reason = "Every process that has not crashed has decided.".to_owned();
            return verdict(decided_label.to_owned(), VerdictStatus::Holds, reason, Some(at));
        }
        if let Some(verdict) = self.record().termination_without_survivors(self.now) {
            return verdict;
        }
        let delivered = self.record().arrivals_until(self.now).len();
        let messages = if delivered == 1 { "message" } else { "messages" };
        let label = format!("undecided after {delivered} {messages}");
        let recurrence = self.record().recurrence.filter(|recurrence| recurrence.at <= self.now);
        if let Some(recurrence) = recurrence.filter(|_| self.is_undisturbed()) {
            let (earlier, later) = recurrence.rounds;
            let reason = format!(
                "Round {later} begins as round {earlier} began: every process holds the same \
                 value and waits for the same messages. The protocol is deterministic and the \
                 adversary repeats its delays, so this run continues forever, although every \
                 message arrives."
            );
            return verdict(
                "never decided".to_owned(),
                VerdictStatus::Violated,
                reason,
                Some(recurrence.at),
            );
        }
        let names: Vec<String> =
            self.record().undecided(self.now).iter().map(|node| node.to_string()).collect();
        let reason = format!(
            "{} did not decide so far. A finite run alone cannot disprove termination.",
            names.join(", ")
        );
        verdict(label, VerdictStatus::Unknown, reason, None)
    }

    /// Returns true if only the adversary affects the run, now or later.
    pub fn is_undisturbed(&self) -> bool {
        let faultless = u64::from(self.params.loss) == 0 && self.params.extra_crashes == 0;
        self.witness().has_adversary() && self.run.inputs().is_empty() && faultless
    }

    /// Returns the metrics.
    pub fn metrics(&self) -> Vec<Metric> {
        let (record, decided_at) = (self.record(), self.record().last_decision_time(self.now));
        let arrived = record.arrivals_until(self.now);
        let before_decision = record
            .arrivals_until(decided_at.map_or(self.now, |decided_at| decided_at.min(self.now)));
        let slowest = arrived.iter().map(|(_, delay)| us(*delay)).reduce(f64::max);
        let rounds = record.rounds(decided_at.unwrap_or(self.now)).map(f64::from);
        let crashes = Metric::count("crashes", "crashes", record.crashes(self.now) as u64);
        vec![
            Metric::count("delivered", "messages delivered", arrived.len() as u64),
            crashes.note(if self.params.crash {
                "the model allows 1"
            } else {
                "the model allows none"
            }),
            Metric::new("rounds", "latest round or ballot", rounds),
            Metric::ms("decided", "time to the last decision", decided_at.map(us)).decimals(1),
            Metric::ms("slowest", "slowest message", slowest).decimals(1),
            Metric::count(
                "undecided",
                "messages before the last decision",
                before_decision.len() as u64,
            ),
        ]
    }

    /// Returns each task's id, and true if the task is completed.
    pub fn tasks(&self) -> Vec<(&'static str, bool)> {
        let keeps_all = self.witness() == Witness::Impossible;
        let all_decided = self.record().last_decision_time(self.now).is_some();
        let rounds = self.record().rounds(self.now).unwrap_or(0);
        let mut tasks = vec![
            ("fifty", keeps_all && !all_decided && rounds >= 50),
            ("end", keeps_all && all_decided),
        ];
        let assumptions = Assumption::ALL.into_iter();
        tasks.extend(assumptions.map(|dropped| {
            (dropped.task(), self.is_dropped_alone(dropped) && self.matches_claim())
        }));
        tasks
    }

    /// Returns true if only this assumption is given up.
    fn is_dropped_alone(&self, dropped: Assumption) -> bool {
        Assumption::ALL
            .into_iter()
            .all(|assumption| assumption.holds(self.params) == (assumption != dropped))
    }

    /// Returns true if the verdicts match the claim about the witness.
    fn matches_claim(&self) -> bool {
        let verdicts = self.verdicts();
        verdicts.iter().zip(self.witness().claim().expected_to_hold).all(|(verdict, holds)| {
            verdict.status == if holds { VerdictStatus::Holds } else { VerdictStatus::Violated }
        })
    }

    /// Returns the timeline marks.
    pub fn marks(&self) -> Vec<Mark> {
        let record = self.record();
        let mut marks = Vec::new();
        for event in &record.events {
            let kind = match event.kind {
                EventKind::Crashed => MarkKind::Crash,
                EventKind::Restarted => MarkKind::Restart,
                _ => continue,
            };
            marks.push(Mark {
                at: event.at,
                kind,
                label: text::narrator(self.params, self.run)
                    .describe_event(event.node, &event.kind),
            });
        }
        marks
    }
}
