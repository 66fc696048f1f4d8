//! Reports the coverage of a check: the model, the operations' outcomes and the skipped input.

use super::CheckedHistory;
use super::hint::accesses;
use consistency::OpStatus;
use consistency::import::{EventType, LoadedHistory, Operation, Setting, Skipped};
use i18n::tr;
use machine::Time;
use serde::Serialize;

/// The number of operations with each outcome.
#[derive(Clone, Copy, Default, Serialize)]
pub(super) struct Outcomes {
    ok: usize,
    failed: usize,
    /// The operations that ended in `info` or never completed.
    indeterminate: usize,
}

/// Counts and irregularities of a history, which are computed once when it is loaded.
#[derive(Default)]
pub(super) struct Coverage {
    pub(super) outcomes: Outcomes,
    /// The successful reads that count as having no result, because they returned nil.
    pub(super) nil_reads: usize,
    /// True if some successful operation has a result that could contradict the model.
    has_evidence: bool,
    /// The number of events with an earlier time than a preceding event.
    backward_events: usize,
    /// The largest amount by which the time goes back, in microseconds.
    backward_max_us: u64,
}

impl Coverage {
    pub(super) fn of(loaded: &LoadedHistory) -> Self {
        let operations = &loaded.operations;
        // The checker counts the nil reads inside transactions, and the loop adds the plain ones.
        let mut coverage = Self { nil_reads: loaded.checker.nil_reads(), ..Self::default() };
        for op in operations.iter() {
            let outcomes = &mut coverage.outcomes;
            match op.status() {
                OpStatus::Ok => outcomes.ok += 1,
                OpStatus::Failed => outcomes.failed += 1,
                // The file says `ok`, but the import made the outcome unknown: this is a nil read.
                OpStatus::Unknown
                    if op.end_event().is_some_and(|end| end.kind == EventType::Ok) =>
                {
                    outcomes.ok += 1;
                    coverage.nil_reads += 1;
                }
                OpStatus::Unknown | OpStatus::Pending => outcomes.indeterminate += 1,
            }
        }
        // The check of a workload reports missing reads itself.
        let count = |op| if loaded.model.is_workload() { 1 } else { observations(op) };
        let results = operations.iter().filter(|op| op.status() == OpStatus::Ok || op.is_refused());
        let mut observed = 0;
        coverage.has_evidence = results.map(count).any(|count| {
            observed += count;
            observed > loaded.checker.nil_reads()
        });
        let mut latest = 0;
        for time in operations.events().iter().filter_map(|event| event.time_us) {
            if time < latest {
                coverage.backward_events += 1;
                coverage.backward_max_us = coverage.backward_max_us.max(latest - time);
            }
            latest = latest.max(time);
        }
        coverage
    }

    /// Returns true if an operation observed a value. Otherwise there is nothing to check.
    pub(super) fn has_evidence(&self) -> bool {
        self.has_evidence
    }

    /// Returns a note if the times go backward.
    pub(super) fn backwards_note(&self) -> Option<String> {
        let (count, max_difference) = (self.backward_events, Time(self.backward_max_us));
        (count > 0).then(|| {
            tr!("{count} line has an earlier time than a preceding line, by up to \
                 {max_difference} s; the check used the order of the lines"
                | "{count} lines have an earlier time than a preceding line, by up to \
                       {max_difference} s; the check used the order of the lines"
                    % count)
        })
    }
}

/// Returns the number of results of a successful operation that depend on the state.
fn observations(op: Operation<'_>) -> usize {
    let reads = || accesses(op).iter().filter(|access| !access.is_write).count();
    match op.f() {
        "put" | "append" | "enqueue" | "add" | "broadcast" => 0,
        // A transaction may also be named `read` or `write`.
        "txn" | "write" => reads(),
        "read" => reads().max(1),
        _ => 1,
    }
}

impl CheckedHistory<'_> {
    /// Returns sentences on the model, the outcomes of the operations, and what was skipped.
    #[must_use]
    pub fn coverage(&self) -> Vec<String> {
        let model = self.history.model().name();
        let coverage = &self.history.coverage;
        let mut sentences = Vec::new();
        if !self.history.is_empty() {
            sentences.push(match &self.history.loaded.reason {
                Some(reason) => tr!("The model is {model}, because {reason}."),
                None => tr!("The model is {model}."),
            });
            let Outcomes { ok, failed, indeterminate } = coverage.outcomes;
            sentences.push(tr!(
                "{count} operation succeeded, {failed} failed and {indeterminate} had an unknown \
                 outcome."
                    | "{count} operations succeeded, {failed} failed and {indeterminate} had an \
                       unknown outcome."
                        % ok
            ));
        }
        let Skipped { nemesis_events, helper_events, lines } =
            self.history.operations().events().skipped;
        let nil_reads = coverage.nil_reads;
        let skipped = [
            (
                nemesis_events,
                tr!("{count} nemesis event" | "{count} nemesis events" % nemesis_events),
            ),
            (
                helper_events,
                tr!("{count} event of a helper process"
                    | "{count} events of helper processes" % helper_events),
            ),
            (
                lines,
                tr!("{count} line that is not an event"
                    | "{count} lines that are not events" % lines),
            ),
            (nil_reads, tr!("{count} read of nil" | "{count} reads of nil" % nil_reads)),
        ];
        let skipped: Vec<String> =
            skipped.into_iter().filter(|(count, _)| *count > 0).map(|(_, text)| text).collect();
        if !skipped.is_empty() {
            sentences.push(tr!("The check skipped {items}.", items = skipped.join(", ")));
        }
        sentences
    }

    /// Returns a sentence on why there was nothing to check, for a history that observed nothing.
    #[must_use]
    pub fn empty_reason(&self) -> String {
        let coverage = &self.history.coverage;
        let sentence = match coverage.outcomes.ok {
            _ if self.history.is_empty() => {
                tr!("The history has no operations, so there was nothing to check.")
            }
            0 => tr!("No operation succeeded, so there was nothing to check."),
            _ if coverage.nil_reads > 0 => {
                return tr!(
                    "Every successful read returned nil and was skipped, so there was nothing to \
                     check. If nil means that the read found no value, use {choice}.",
                    choice = self.history.interface.choice(Setting::NilReads, "check")
                );
            }
            _ => tr!("No successful operation reads anything, so there was nothing to check."),
        };
        sentence.to_owned()
    }
}
