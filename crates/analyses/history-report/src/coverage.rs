//! Reports the coverage of a check: the model, the operations' outcomes and the skipped input.
//!
//! The check takes the order of events from the lines of the file, and ignores their timestamps.
//! This module therefore also warns if the timestamps suggest a different order.

use super::CheckedHistory;
use super::hint::accesses;
use consistency::OpStatus;
use consistency::import::{EventType, LoadedHistory, Operation, Operations, Skipped};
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
    /// The successful reads that count as having no result, because they returned nil although
    /// there is an initial value.
    pub(super) nil_reads: usize,
    /// True if some operation succeeded with a known result.
    has_results: bool,
    /// True if some successful operation has a result that could contradict the model.
    observes_state: bool,
    /// The number of events with an earlier time than a preceding event.
    backward_events: usize,
    /// The largest amount by which the time goes back, in microseconds.
    backward_max_us: u64,
    /// True if the times put two operations in the opposite order to the lines.
    times_contradict_lines: bool,
}

impl Coverage {
    pub(super) fn of(loaded: &LoadedHistory) -> Self {
        let operations = &loaded.operations;
        // The checker counts the nil reads inside transactions, and the loop adds the plain ones.
        let mut coverage = Self { nil_reads: loaded.checker.nil_reads(), ..Self::default() };
        for op in operations.iter() {
            let outcomes = &mut coverage.outcomes;
            match op.status() {
                OpStatus::Ok => {
                    outcomes.ok += 1;
                    coverage.has_results = true;
                }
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
        let mut results = operations.iter().filter(|op| op.status() == OpStatus::Ok);
        coverage.observes_state = results.any(observes_state);
        let mut latest = 0;
        for time in operations.events().iter().filter_map(|event| event.time_us) {
            if time < latest {
                coverage.backward_events += 1;
                coverage.backward_max_us = coverage.backward_max_us.max(latest - time);
            }
            latest = latest.max(time);
        }
        coverage.times_contradict_lines =
            coverage.backward_events > 0 && times_contradict_lines(operations);
        coverage
    }

    /// Returns true if an operation has a known result. Otherwise there is nothing to check.
    pub(super) fn has_results(&self) -> bool {
        self.has_results
    }

    /// Returns the notes on a history whose order may be wrong, and then on one that proves little.
    pub(super) fn notes(&self) -> impl Iterator<Item = String> {
        let no_reads = (self.has_results() && !self.observes_state).then(|| {
            tr!("no successful operation reads anything, so this history cannot reveal a lost or \
                 stale write")
            .to_owned()
        });
        self.backwards_note().into_iter().chain(no_reads)
    }

    fn backwards_note(&self) -> Option<String> {
        let (count, max_difference) = (self.backward_events, Time(self.backward_max_us));
        (count > 0).then(|| {
            tr!("{count} line has an earlier time than a preceding line, by up to \
                 {max_difference} s; the check used the order of the lines"
                | "{count} lines have an earlier time than a preceding line, by up to \
                       {max_difference} s; the check used the order of the lines"
                    % count)
        })
    }

    /// Returns true if the times contradict the order that was checked.
    pub(super) fn has_order_warning(&self) -> bool {
        self.times_contradict_lines
    }

    fn order_warning(&self) -> Option<String> {
        let (count, max_difference) = (self.backward_events, Time(self.backward_max_us));
        self.has_order_warning().then(|| tr!(
            "{count} line has an earlier time than a preceding line, by up to {max_difference} s; \
             the check used the order of the lines, so the verdict may be wrong: sort the file by \
             time."
                | "{count} lines have an earlier time than a preceding line, by up to \
                   {max_difference} s; the check used the order of the lines, so the verdict may \
                   be wrong: sort the file by time." % count
        ))
    }
}

/// Returns true if there are successful operations A and B such that A ends before B begins by the
/// lines, but B ends before A begins by the timestamps.
fn times_contradict_lines(operations: &Operations) -> bool {
    // A file with only completions is checked without any real-time order.
    if !operations.events().has_invocations {
        return false;
    }
    // The latest start time of any A: an operation whose completion the loop has passed.
    let mut latest_start_us = 0;
    for index in 0..operations.events().len() {
        let op = operations.of_event(index);
        let Some(end) = op.end_event().filter(|end| end.kind == EventType::Ok) else { continue };
        let is_completion = index != op.start();
        if is_completion {
            latest_start_us = latest_start_us.max(op.invoke_event().time_us.unwrap_or(0));
        } else if end.time_us.is_some_and(|end_us| end_us < latest_start_us) {
            return true;
        }
    }
    false
}

/// Returns true if the result of a successful operation depends on the state.
fn observes_state(op: Operation<'_>) -> bool {
    match op.f() {
        // A transaction may also be named `write`, and still contain reads.
        "txn" | "write" => accesses(op).iter().any(|access| !access.is_write),
        "put" | "append" | "enqueue" | "add" | "broadcast" => false,
        _ => true,
    }
}

impl CheckedHistory<'_> {
    /// Returns sentences on the model, the outcomes of the operations, and what was skipped. A
    /// warning comes first if the times contradict the order of the lines.
    #[must_use]
    pub fn coverage(&self) -> Vec<String> {
        let model = self.history.model().name();
        let coverage = &self.history.coverage;
        let mut sentences = Vec::new();
        sentences.extend(coverage.order_warning());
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
            (
                nil_reads,
                tr!("{count} read of nil (with an initial value, nil means an unknown result)"
                    | "{count} reads of nil (with an initial value, nil means an unknown \
                           result)"
                        % nil_reads),
            ),
        ];
        let skipped: Vec<String> =
            skipped.into_iter().filter(|(count, _)| *count > 0).map(|(_, text)| text).collect();
        if !skipped.is_empty() {
            sentences.push(tr!("The check skipped {items}.", items = skipped.join(", ")));
        }
        sentences
    }

    /// Returns a sentence on why there was nothing to check, for a history without known results.
    #[must_use]
    pub fn empty_reason(&self) -> String {
        let sentence = match self.history.coverage.outcomes.ok {
            _ if self.history.is_empty() => {
                tr!("The history has no operations, so there was nothing to check.")
            }
            0 => tr!("No operation succeeded, so there was nothing to check."),
            _ => tr!("No operation has a known result, so there was nothing to check."),
        };
        sentence.to_owned()
    }
}
