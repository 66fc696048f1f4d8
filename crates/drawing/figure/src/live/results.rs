//! The texts and the measurements that a figure reports about its run.

use super::Figure;
use super::experiment::resting_time;
use super::harmless_faults::FaultEffect;
use super::script::without_faults;
use crate::TraceEvent;
use crate::{Account, Clock, InterventionRecord, LogLine, Mark, MarkKind, Narration, Outcome};
use crate::{Explanation, Reason, Report, TextAlternative, VerdictStatus};
use i18n::tr;
use machine::Time;
use std::ops::Range;

/// The longest playing time of a run with random faults, in milliseconds. Any other run has only the
/// events that its author or its reader has chosen, so it takes the time that they need.
const RANDOM_FAULTS_MS_MAX: u32 = 30_000;

impl Figure {
    /// Returns the account of the run up to the playhead.
    pub(super) fn account(&self) -> Box<dyn Account + '_> {
        self.instance.account(self.now())
    }

    /// Returns the timeline marks of the computed part of the run, in time order.
    pub(super) fn marks(&self) -> Vec<Mark> {
        let whole = self.instance.computed_until();
        let mut marks = self.instance.account(whole).marks();
        for verdict in self.supported_verdicts(self.instance.account(whole).verdicts(), whole) {
            if let Some(at) = verdict.since.filter(|_| verdict.status == VerdictStatus::Violated) {
                marks.push(Mark { at, kind: MarkKind::Verdict, label: verdict.label });
            }
        }
        marks.extend(self.instance.intervention_marks(whole));
        machine::sort_by_key(&mut marks, |mark| mark.at);
        marks
    }

    /// Returns the time for a static image of the computed run. That is the moment of the whole
    /// run's finding, on which a page also rests after a change. It is the end if the run has no
    /// finding, or if the finding precedes the start of the picture.
    pub fn representative_time(&self) -> Time {
        let finding = resting_time(&*self.instance, self.end());
        finding.filter(|at| *at >= self.picture_start()).unwrap_or(self.end())
    }

    /// Returns the caption and the explanation of the report. `outcome` is the one at the playhead.
    pub(super) fn explain_playhead(
        &self,
        outcome: &dyn Outcome,
    ) -> (Option<String>, Option<Explanation>) {
        let is_resting = self.status.is_judged && outcome.moment() == Some(self.now());
        let explain = |outcome: &dyn Outcome| match &self.plan {
            Some(plan) => plan.explanation(outcome),
            None => outcome.explanation(),
        };
        // The cure for the reader's change stays on offer during playback.
        let explanation = if is_resting {
            explain(outcome)
        } else {
            let at = self.plan.as_ref().map_or(self.computed_until(), |plan| plan.outcome_at);
            self.is_adjusted.then(|| explain(&*self.instance.outcome(at))).flatten()
        };
        (is_resting.then(|| outcome.caption()), explanation)
    }

    /// Returns the verdicts, metrics and task progress at the playhead, and the timeline marks.
    pub fn report(&self) -> Report {
        let (account, outcome) = (self.account(), self.instance.outcome(self.now()));
        let headline = match &self.plan {
            Some(plan) => plan.result(outcome.headline(), self.now()),
            None => outcome.headline(),
        };
        let (caption, mut explanation) = self.explain_playhead(&*outcome);
        let mut note = self
            .is_sampled
            .then_some(tr!("This is one of the runs that were sampled for the chart."));
        let mut harmless_faults = None;
        let fault_effect = caption.as_ref().and_then(|_| self.fault_effect());
        let network_effect = self.network_effect(fault_effect.is_some());
        match fault_effect {
            Some(FaultEffect::Harmless(sentence)) => harmless_faults = Some(sentence),
            Some(FaultEffect::Decisive(sentence, cure)) => {
                explanation.get_or_insert(Explanation { cause: sentence.into(), cure: Some(cure) });
                note.get_or_insert(sentence);
            }
            None => {}
        }
        // A run that counts steps can always be continued by the reader.
        let is_over =
            self.clock() == Clock::Time && self.status.is_checked && self.now() >= self.end();
        let metrics = account.metrics();
        let verdicts = self.supported_verdicts(account.verdicts(), self.now());
        let headline =
            self.supported_result(self.with_chosen_metric(headline, &metrics), &verdicts);
        self.names.in_report(Report {
            earlier_result: self.earlier_result(&headline),
            unchanged: network_effect.is_none().then(|| self.unchanged_remark()).flatten(),
            network_effect,
            harmless_faults,
            headline: if is_over { headline.at_end() } else { headline },
            caption,
            explanation,
            note,
            scenario: self.scenario_status(),
            values: account.colored_values(),
            verdicts,
            metrics,
            tasks: account.tasks(),
            marks: self.marks(),
        })
    }

    /// Returns the caption of the finding up to the time `at`, or else of the whole run's finding.
    /// It does not depend on the playhead.
    pub fn conclusion(&self, at: Time) -> String {
        let time = resting_time(&*self.instance, at).unwrap_or(self.end());
        self.names.applied(self.instance.outcome(time).caption())
    }

    /// Returns the narration of the computed part of the run. It does not depend on the playhead.
    pub fn narration(&self) -> Narration {
        self.narration_of(crate::MAIN_VIEW)
    }

    /// Returns the narration of a view. Most views share that of the main picture.
    pub fn narration_of(&self, view: usize) -> Narration {
        self.within_playing_time(self.full_narration(view))
    }

    /// Returns the narration that plays the times `part` of a view within `budget_ms`, as a replay does.
    pub fn abridged_narration(&self, view: usize, part: Range<Time>, budget_ms: u32) -> Narration {
        self.full_narration(view).abridged(part, budget_ms)
    }

    /// Abridges a narration that random faults have made too long.
    pub(super) fn within_playing_time(&self, narration: Narration) -> Narration {
        let is_long = narration.duration_ms() > RANDOM_FAULTS_MS_MAX;
        if !is_long || *without_faults(&self.params, self.entry.specs) == *self.params {
            return narration;
        }
        let end = narration.time_after(u32::MAX);
        narration.abridged(Time::ZERO..end, RANDOM_FAULTS_MS_MAX)
    }

    fn full_narration(&self, view: usize) -> Narration {
        let whole = self.instance.computed_until();
        let account = self.instance.account(whole);
        let mut cues = account.narrate_view(view).unwrap_or_else(|| account.narrate());
        for cue in &mut cues {
            self.names.apply(&mut cue.text);
            self.names.apply(&mut cue.name);
        }
        let start = self.picture_start();
        cues.retain(|cue| start == Time::ZERO || cue.at > start);
        Narration::new(cues, self.instance.known_end().unwrap_or(whole)).starting_at(start)
    }

    /// Returns the plain answer to "Why?" about the result at the playhead, if there is one.
    pub fn reason(&self) -> Option<Reason> {
        let reason = self.instance.outcome(self.now()).reason()?;
        Some(Reason { text: self.names.applied(reason.text), ..reason })
    }

    /// Returns the event log lines since the previous call, oldest first. After a forward
    /// [`step`](Figure::step), the lines also cover routine events such as message arrivals.
    pub fn take_log_lines(&mut self) -> Vec<LogLine> {
        let (from, until) = (self.logged_until, self.now());
        self.logged_until = until;
        let is_new = |at: Time| at > from && at <= until;
        let mut lines = self.account().log_lines((from, until));
        if let Some(step) = self.last_step.take() {
            let routine = self.account().detail_log_lines((step.after, until));
            lines.extend(routine.into_iter().filter(|line| !step.earlier_lines.contains(line)));
        }
        for InterventionRecord { at, label, .. } in self.instance.ineffective_inputs() {
            if is_new(at) {
                lines.push(LogLine::new(at, tr!("not possible then: {label}")));
            }
        }
        if from < until {
            for verdict in self.instance.account(self.now()).verdicts() {
                if let Some(at) = verdict.since.filter(|at| is_new(*at)) {
                    lines.push(LogLine::new(
                        at,
                        tr!(
                            "{name}: {meaning}",
                            name = verdict.label,
                            meaning = verdict.explanation
                        ),
                    ));
                }
            }
        }
        machine::sort_by_key(&mut lines, |line| line.at);
        lines.dedup();
        lines.iter_mut().for_each(|line| self.names.apply(&mut line.text));
        lines
    }

    /// Returns the content of the picture as a table, for assistive technology.
    pub fn text_alternative(&self) -> TextAlternative {
        match self.sliders.enlarged_curve().filter(|_| self.shows_curve) {
            Some((curves, curve)) => curves.table(curve, &curves.enlarged_series(curve)),
            None => self.with_notes(self.names.in_table(self.account().text_alternative())),
        }
    }

    /// Calls `each` for every event of the trace, in order. Live figures in a page do not use it.
    pub fn trace(&self, each: &mut dyn FnMut(&TraceEvent)) {
        self.account().trace(each);
    }

    /// Returns the trace of the auxiliary run that the opened link's view shows, if it shows one.
    pub fn view_trace(&self) -> Option<Vec<TraceEvent>> {
        let view = self.entry.view_index(self.opened().view.as_deref());
        self.params.view_trace(view.unwrap_or(crate::MAIN_VIEW))
    }

    /// Starts the run of a store again, without interventions, for a caller that steps through it.
    pub fn stepper(&self) -> Option<Box<dyn crate::stepper::Stepper>> {
        self.account().stepper()
    }

    /// Returns all verdicts at a time in the computed run, also those that a report merges.
    pub fn verdicts_at(&self, at: Time) -> Vec<crate::Verdict> {
        let account = self.instance.account(at);
        let (mut verdicts, mut merged) = (account.verdicts(), account.merged_verdicts());
        merged.retain(|it| verdicts.iter().all(|listed| listed.id != it.id));
        verdicts.extend(merged);
        let verdicts = self.supported_verdicts(verdicts, at);
        self.names.in_report(Report { verdicts, ..Report::default() }).verdicts
    }

    /// Returns the clients' register history in order. It is empty if the diagram has no registers.
    pub fn history(&self) -> Vec<crate::HistoryEvent> {
        self.account().history()
    }
}
