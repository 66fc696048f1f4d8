//! The verdicts, metrics, task results and timeline marks of a run.
//!
//! The *witness* is the protocol that runs under the chosen assumptions. A finite run disproves
//! termination only by a *recurrence*: a round that begins exactly as an earlier round did.

use super::claim::{Assumption, Witness};
use super::finding::stalled_since;
use super::params::Params;
use super::run::Run;
use super::{competition, manual, text};
use diagram_kit::agreement::{DECIDED, EventKind, Record, Recurrence};
use diagram_kit::parts::text::{paragraph, series};
use figure::metric::us;
use figure::names::node::marked;
use figure::run::Run as _;
use figure::{Mark, MarkKind, Metric, Verdict, VerdictStatus};
use i18n::{tr, translate};
use machine::{Ratio, Time};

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

impl<'a> ReportInput<'a> {
    /// Returns the record of the run.
    pub fn record(&self) -> &'a Record<super::protocol::Msg> {
        &self.run.record().record
    }

    /// Returns the protocol that runs.
    pub fn witness(&self) -> Witness {
        Witness::of(self.params)
    }

    /// Returns the verdicts on agreement, validity and termination, in that order.
    pub fn verdicts(&self) -> Vec<Verdict> {
        let mut verdicts = vec![self.agreement(), self.validity(), self.termination()];
        let live = self.params.termination && !self.witness().is_manual();
        let safe = self.params.safety;
        for (verdict, required) in verdicts.iter_mut().zip([safe, safe, live]) {
            verdict.is_promised = required;
            if !required {
                let waiver = tr!("The chosen settings do not require this property.");
                verdict.explanation = paragraph(&[&verdict.explanation, waiver]);
                if verdict.status == VerdictStatus::Violated {
                    verdict.label = tr!("given up: {verdict}", verdict = verdict.label);
                }
            }
        }
        if let Some(note) = self.outside_model() {
            for verdict in verdicts.iter_mut().filter(|verdict| !verdict.holds_or_waits()) {
                verdict.explanation = paragraph(&[&verdict.explanation, note]);
            }
        }
        verdicts
    }

    /// Checks agreement. Paxos violates it once two values are chosen, even if no process lives to
    /// learn of both.
    pub fn agreement(&self) -> Verdict {
        let decisions = self.record().agreement(self.now);
        let Some([first, second]) = competition::conflicting_choices(self.run, self.now) else {
            return decisions;
        };
        let verdict = if decisions.status == VerdictStatus::Violated {
            decisions
        } else {
            let choices = competition::describe_choices([first, second]);
            Verdict::new(decisions.id, tr!("no agreement"), VerdictStatus::Violated, choices)
        };
        verdict.since(Some(second.at))
    }

    /// Checks validity against the inputs, and against the manual proposals so far.
    pub fn validity(&self) -> Verdict {
        let mut proposed = self.record().proposals.clone();
        proposed.extend(manual::proposals(self.run, self.now).map(|(_, value)| Some(value)));
        self.record().validity(self.now, &proposed)
    }

    /// Returns a sentence if the run has had faults that the protocol's guarantees do not cover.
    pub fn outside_model(&self) -> Option<&'static str> {
        let crashes_allowed = usize::from(self.params.crash);
        if self.witness().is_manual() {
            let loss = self.record().disk_losses(self.now).next();
            loss.map(|_| tr!("The loss of a disk is outside the model."))
        } else if self.record().random_losses(self.now) > 0 {
            Some(tr!("Message loss is outside the model."))
        } else if self.record().down_at(self.now).iter().count() > crashes_allowed {
            Some(tr!("Too many crashes for the model."))
        } else {
            None
        }
    }

    /// Returns true if the run has had a loss or a second crash, which FLP's model excludes.
    pub fn exceeds_theorem(&self) -> bool {
        self.record().random_losses(self.now) > 0 || self.record().down_at(self.now).len() > 1
    }

    /// Returns true if message loss or crashes void the protocol's guarantees.
    /// Unlike [`Self::outside_model`], it also counts faults that have not struck yet.
    pub fn voids_guarantees(&self) -> bool {
        let crashes = self.record().crashes(self.now).max(self.params.crashes as usize);
        self.params.loss != Ratio::ZERO || crashes > usize::from(self.params.crash)
    }

    /// Returns the sentence that limits the protocol's guarantees, if they do not cover this run.
    pub fn guarantee_note(&self) -> &'static str {
        if !self.witness().is_leaderless() && self.voids_guarantees() {
            tr!("The faults of this run are outside the model, so the guarantee does not cover it.")
        } else {
            ""
        }
    }

    fn termination(&self) -> Verdict {
        let (id, decided_label) = DECIDED;
        let verdict = |label: &str, status, reason: String, since| {
            Verdict::new(id, label, status, reason).since(since)
        };
        if let Some(at) = self.record().last_decision_time(self.now) {
            let reason = tr!("Every process that has not crashed has decided.").to_owned();
            return verdict(translate(decided_label), VerdictStatus::Holds, reason, Some(at));
        }
        if let Some(verdict) = self.record().termination_without_survivors(self.now) {
            return verdict;
        }
        if self.witness().is_manual() && manual::proposals(self.run, self.now).next().is_none() {
            let reason = tr!("No process has proposed a value.").to_owned();
            return verdict(tr!("nothing to decide"), VerdictStatus::Unknown, reason, None);
        }
        if let Some(recurrence) = self.endless_recurrence() {
            let (earlier, later) = recurrence.rounds;
            let evidence = match self.witness() {
                witness if witness.is_competition() => {
                    tr!("Ballot {later} begins as ballot {earlier} began: apart from the ballot \
                     numbers, the states, the timers and the messages in flight are the same.")
                }
                _ => tr!(
                    "Round {later} begins as round {earlier} began: every process holds the same \
                     value and waits for the same messages."
                ),
            };
            let conclusion = tr!(
                "The protocol is deterministic and the adversary repeats its delays, so this run \
                 continues forever, although every message arrives."
            );
            let (reason, since) = (paragraph(&[&evidence, conclusion]), Some(recurrence.at));
            return verdict(tr!("never decided"), VerdictStatus::Violated, reason, since);
        }
        let delivered = self.arrived(Time::ZERO, self.now).count();
        let label =
            tr!("undecided after 1 message" | "undecided after {count} messages" % delivered);
        let undecided = self.record().undecided(self.now);
        let names = series(undecided.iter().map(marked).collect());
        let waiting =
            tr!("{names} has not decided yet." | "{names} have not decided yet." % undecided.len());
        let caveat = tr!("A finite run alone cannot disprove termination.");
        verdict(&label, VerdictStatus::Unknown, paragraph(&[&waiting, caveat]), None)
    }

    /// Returns the recurrence so far that proves the run endless, if there is one.
    pub fn endless_recurrence(&self) -> Option<Recurrence> {
        self.record().recurrence.filter(|it| it.at <= self.now && self.is_undisturbed())
    }

    /// Returns true if only the adversary affects the run, now or later.
    pub fn is_undisturbed(&self) -> bool {
        let faultless = u64::from(self.params.loss) == 0 && self.params.extra_crashes == 0;
        self.witness().has_adversary() && self.run.inputs().is_empty() && faultless
    }

    /// Returns the metrics.
    pub fn metrics(&self) -> Vec<Metric> {
        let (record, decided_at) = (self.record(), self.record().last_decision_time(self.now));
        let arrived = |until| self.arrived(Time::ZERO, until);
        let slowest = arrived(self.now).map(|it| it.due - it.sent).max().map(us);
        // A manual ballot can follow the last decision.
        let is_manual = self.witness().is_manual();
        let rounds = record.rounds(decided_at.filter(|_| !is_manual).unwrap_or(self.now));
        let rounds = rounds.map(f64::from);
        let crashes = Metric::count("crashes", tr!("crashes"), record.crashes(self.now) as u64);
        let mut metrics = vec![
            Metric::count("delivered", tr!("messages delivered"), arrived(self.now).count() as u64),
            crashes.note(if is_manual {
                ""
            } else if self.params.crash {
                tr!("the model allows 1")
            } else {
                tr!("the model allows none")
            }),
            Metric::new("rounds", tr!("latest round or ballot"), rounds),
            Metric::ms("decided", tr!("time to the last decision"), decided_at.map(us)).decimals(1),
            Metric::ms("slowest", tr!("slowest message"), slowest).decimals(1),
            Metric::count(
                "undecided",
                tr!("messages before the last decision"),
                arrived(decided_at.unwrap_or(self.now)).count() as u64,
            ),
        ];
        if self.witness().is_leaderless() {
            let value = competition::chosen(self.run, self.now).map(|it| f64::from(it.value));
            let may_change = matches!(self.witness(), Witness::Unsafe | Witness::ManualUnsafe)
                || self.agreement().status == VerdictStatus::Violated;
            let label = if may_change { tr!("first chosen value") } else { tr!("chosen value") };
            metrics.push(Metric::new("chosen", label, value));
        }
        metrics
    }

    /// Returns each task's id, and true if the task is completed.
    pub fn tasks(&self) -> Vec<(&'static str, bool)> {
        let keeps_rule = self.witness().is_tied();
        let all_decided = self.record().last_decision_time(self.now).is_some();
        let rounds = self.record().rounds(self.now).unwrap_or(0);
        let mut tasks = vec![
            ("fifty", keeps_rule && !all_decided && rounds >= 50),
            ("end", keeps_rule && all_decided),
            ("stall", keeps_rule && self.params.voters && stalled_since(self, self.now).is_some()),
        ];
        let assumptions = Assumption::ALL.into_iter();
        tasks.extend(assumptions.map(|dropped| {
            // The task about liveness asks for a run that waits forever.
            let is_alone = self.is_dropped_alone(dropped)
                && !matches!(self.witness(), Witness::Adoption | Witness::Unsafe);
            (dropped.task(), is_alone && self.matches_claim())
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
            if holds { verdict.holds_or_waits() } else { verdict.status == VerdictStatus::Violated }
        })
    }

    /// Returns the timeline marks.
    pub fn marks(&self) -> Vec<Mark> {
        let narrator = text::narrator(self.params, self.run);
        let marks = self.record().events.iter().filter_map(|event| {
            let kind = match event.kind {
                EventKind::Crashed => MarkKind::Crash,
                EventKind::Restarted(_) => MarkKind::Restart,
                _ => return None,
            };
            Some(Mark {
                at: event.at,
                kind,
                label: narrator.describe_event(event.node, &event.kind),
            })
        });
        marks.collect()
    }
}
