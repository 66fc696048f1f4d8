//! Reports the result of checking an imported history as text.
//!
//! The *witness* is the set of operations that prove a violation. Its *violating operation* is the
//! one whose completion made the history contradictory. A *fault* is one that the test injected.

use super::{CheckedHistory, ImportedHistory};
use consistency::history::witness::EXPLAINED_MAX;
use consistency::import::{CheckResult, Fault, OpDescription, Value};
use figure::VerdictStatus;
use i18n::tr;
use machine::Time;

/// The maximum number of active faults that a note names.
const FAULTS_NAMED_MAX: usize = 8;

impl CheckedHistory<'_> {
    /// Returns the status of the history as a verdict status.
    #[must_use]
    pub fn status(&self) -> VerdictStatus {
        verdict_status(self.report.status)
    }

    /// Returns the verdict as text, such as "not linearizable".
    #[must_use]
    pub fn label(&self) -> String {
        label(self.criterion(), self.report.status)
    }

    /// Returns further notes as sentences: the attempted order, the extent of the valid prefix, and
    /// any irregularities in the history.
    #[must_use]
    pub fn notes(&self) -> Vec<String> {
        let CheckResult { violation_line, keys, notes, .. } = &self.report;
        let attempted_order = self.attempted_order();
        let violator =
            self.violating_operation().map(|op| self.history.operations().of_event(op.event));
        let violator_key =
            violator.and_then(|op| op.invoke().keyed().0).map_or_default(Value::key_name);
        // Several keys may be violated. Name the violating operation's key, or else the first one.
        let mut violated_keys =
            keys.iter().filter(|(_, status)| *status == consistency::Status::Violated);
        let violated = violated_keys
            .clone()
            .find(|(key, _)| *key == violator_key)
            .or_else(|| violated_keys.next());
        let key = violated.filter(|_| keys.len() > 1).map(|(key, _)| key);
        // Once the events have been sorted, the earlier lines are not the earlier events.
        let has_line_order = || self.history.operations().events().is_sorted_by_key(|it| it.line);
        let valid_prefix = violation_line.filter(|_| has_line_order()).map(|line| match key {
            Some(key) => tr!("Before line {line}, the history of key {key} has a valid order."),
            None => tr!("Before line {line}, the history has a valid order."),
        });
        let notes = notes.iter().map(|note| sentence(note));
        attempted_order
            .into_iter()
            .chain(valid_prefix)
            .chain(self.fault_note())
            .chain(notes)
            .collect()
    }

    /// Describes the longest valid order of a short witness, with the state after each operation.
    fn attempted_order(&self) -> Option<String> {
        if self.status() != VerdictStatus::Violated || self.report.witness.len() > EXPLAINED_MAX + 1
        {
            return None;
        }
        let (last, placed) = self.order().split_last()?;
        if placed.is_empty() || placed.len() > EXPLAINED_MAX {
            return None;
        }
        let name = |index: &u32| {
            let op = self.history.operation(*index as usize);
            tr!("{operation} (line {line})", operation = op.text, line = op.line)
        };
        let steps = placed.iter().zip(self.states());
        let steps: Vec<String> = steps
            .map(|(op, state)| tr!("{operation} gives the state {state}", operation = name(op)))
            .collect();
        let (steps, last) = (steps.join(", "), name(last));
        Some(tr!("Step by step: {steps}; {last} cannot be placed anywhere in that order."))
    }

    /// Returns the operation of the witness whose completion made the history contradictory.
    #[must_use]
    pub fn violating_operation(&self) -> Option<&OpDescription> {
        violating_operation(self.history, &self.report)
    }

    /// Returns the first and the last event of each operation at which the violation happened.
    pub(super) fn violation_spans(&self) -> Vec<(usize, usize)> {
        let span = |op: &OpDescription| {
            let op = self.history.operations().of_event(op.event);
            (op.start(), op.end().unwrap_or(op.start()))
        };
        let CheckResult { witness, violation_line, .. } = &self.report;
        // Without a single line of violation, as in a cycle, all of a short witness counts.
        if violation_line.is_none() && witness.len() <= EXPLAINED_MAX {
            witness.iter().map(span).collect()
        } else {
            self.violating_operation().map(span).into_iter().collect()
        }
    }

    /// Names the faults that were active at the violation, or else the last one before it.
    fn fault_note(&self) -> Option<String> {
        let (faults, spans) = (self.history.faults(), self.violation_spans());
        let &(_, end) = spans.last().filter(|_| !faults.is_empty())?;
        let is_active = |fault: &&Fault| spans.iter().any(|span| overlaps(fault, span));
        let active: Vec<&Fault> = faults.iter().filter(is_active).collect();
        if active.is_empty() {
            let earlier = faults.iter().filter(|fault| fault.start <= end);
            let last = earlier.max_by_key(|fault| fault.end_line);
            let note = tr!("No fault was active at the violation.");
            let Some(fault) = last.map(describe_fault) else { return Some(note.to_owned()) };
            return Some(format!("{note} {}", tr!("The last one before it was {fault}.")));
        }
        let hidden = active.len().saturating_sub(FAULTS_NAMED_MAX);
        let mut names: Vec<String> =
            active[hidden..].iter().map(|fault| describe_fault(fault)).collect();
        names.extend((hidden > 0).then(|| tr!("and {hidden} more")));
        Some(tr!("Faults active at the violation: {faults}.", faults = names.join(", ")))
    }

    /// Returns the text that introduces the operations of the witness, if there is a witness. For a
    /// long witness, its first sentence names the operation at which the contradiction arose.
    #[must_use]
    pub fn heading(&self) -> Option<String> {
        let CheckResult { witness, minimal, .. } = &self.report;
        let heading = match (witness.len(), minimal) {
            (0, _) => return None,
            (1, _) if self.history.model().is_workload() => tr!("This read is wrong").to_owned(),
            (1, true) => tr!("No valid order includes this operation").to_owned(),
            (count, true) => tr!("This operation contradicts itself"
                | "These {count} operations contradict each other" % count),
            (count, false) => tr!("The contradiction is in this operation"
                | "The contradiction is among these {count} operations" % count),
        };
        let violator = self.violating_operation().filter(|_| witness.len() > EXPLAINED_MAX);
        let Some(op) = violator else { return Some(heading) };
        let line = op.end_line.unwrap_or(op.line);
        let moment = tr!(
            "The history became contradictory on line {line}, when process {process} completed \
             {operation}.",
            process = op.process,
            operation = op.text
        );
        Some(format!("{moment} {heading}"))
    }

    /// Returns the explanation of the witness, such as which operation began after which had
    /// returned. Returns `None` if there is no explanation, or if the witness is too long for one.
    #[must_use]
    pub fn explanation(&self) -> Option<&str> {
        let CheckResult { witness, explanation, .. } = &self.report;
        let short = witness.len() <= EXPLAINED_MAX;
        Some(explanation.as_str()).filter(|explanation| short && !explanation.is_empty())
    }

    /// Returns an operation's process, text, line numbers and times, for display.
    #[must_use]
    pub fn row(&self, op: &OpDescription) -> [String; 4] {
        self.history.row(op)
    }
}

/// A verdict that is final, although its check may still be running.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct KnownVerdict {
    /// The verdict, which is never unknown.
    pub status: VerdictStatus,
    /// The verdict as text, such as "not linearizable".
    pub label: String,
    /// True if any remaining work only makes the witness smaller.
    pub is_minimising: bool,
}

/// Returns the verdict as text. `criterion` is the property's id, as the JSON report has it.
fn label(criterion: &str, status: consistency::Status) -> String {
    let [holds, violated] = match criterion {
        _ if matches!(status, consistency::Status::Unknown(_)) => {
            return tr!("verdict" => "unknown").to_owned();
        }
        "linearizable" => [tr!("linearizable"), tr!("not linearizable")],
        "strictly serializable" => [tr!("strictly serializable"), tr!("not strictly serializable")],
        "balanced" => [tr!("balanced"), tr!("not balanced")],
        "globally unique" => [tr!("globally unique"), tr!("not globally unique")],
        "within bounds (counter)" => {
            [tr!("within bounds (counter)"), tr!("not within bounds (counter)")]
        }
        "eventually consistent (g-counter)" => {
            [tr!("eventually consistent (g-counter)"), tr!("not eventually consistent (g-counter)")]
        }
        "eventually consistent (pn-counter)" => [
            tr!("eventually consistent (pn-counter)"),
            tr!("not eventually consistent (pn-counter)"),
        ],
        "eventually consistent (g-set)" => {
            [tr!("eventually consistent (g-set)"), tr!("not eventually consistent (g-set)")]
        }
        "eventually consistent (broadcast)" => {
            [tr!("eventually consistent (broadcast)"), tr!("not eventually consistent (broadcast)")]
        }
        // An isolation level keeps the name by which the user selects it.
        level if status == consistency::Status::Violated => return tr!("not {level}"),
        level => return level.to_owned(),
    };
    if status == consistency::Status::Holds { holds } else { violated }.to_owned()
}

impl ImportedHistory {
    /// Returns the verdict as soon as it is known. This is much cheaper than
    /// [`ImportedHistory::result`].
    #[must_use]
    pub fn known_verdict(&self) -> Option<KnownVerdict> {
        let checker_status = self.loaded.checker.status();
        let status = verdict_status(checker_status);
        (status != VerdictStatus::Unknown && !self.withholds_verdict()).then(|| KnownVerdict {
            status,
            label: label(self.loaded.checker.criterion(), checker_status),
            is_minimising: status == VerdictStatus::Violated && self.model().is_linearizability(),
        })
    }

    pub(super) fn row(&self, op: &OpDescription) -> [String; 4] {
        let events = self.operations().of_event(op.event);
        let (invoke, end) = (events.invoke_event(), events.end_event());
        let lines = match op.end_line {
            Some(end) if end == op.line => tr!("line {line}", line = op.line),
            Some(end) => tr!("lines {line} to {end}", line = op.line),
            None => tr!("line {line}, never completed", line = op.line),
        };
        let times = invoke.time_us.map(Time::us).map(|from| {
            match end.and_then(|end| end.time_us).map(Time::us) {
                Some(to) => tr!("from {from} s to {to} s"),
                None => tr!("from {from} s"),
            }
        });
        [
            tr!("process {process}", process = op.process),
            op.text.clone(),
            lines,
            times.unwrap_or_default(),
        ]
    }
}

/// Returns the operation of the witness that completes on the line of the violation, or else the
/// operation that completes last.
pub(super) fn violating_operation<'a>(
    history: &ImportedHistory,
    result: &'a CheckResult,
) -> Option<&'a OpDescription> {
    let ends_by_violation = |op: &&OpDescription| {
        result.violation_line.is_none_or(|line| op.end_line.is_some_and(|end| end <= line))
    };
    let end = |op: &&OpDescription| {
        (
            result.violation_line.is_some_and(|line| op.end_line == Some(line)),
            history.operations().of_event(op.event).end(),
        )
    };
    result.witness.iter().filter(ends_by_violation).max_by_key(end)
}

/// Returns true if the fault was active at some time between the two events.
pub(super) fn overlaps(fault: &Fault, &(first, last): &(usize, usize)) -> bool {
    fault.start <= last && fault.end.is_none_or(|end| end > first)
}

/// Names a fault with its node if it has one, such as `clock on n1`.
pub(super) fn fault_title(Fault { name, node, .. }: &Fault) -> String {
    node.as_ref().map_or_else(|| name.clone(), |node| tr!("{name} on {node}"))
}

/// Names a fault with its lines, such as `partition (lines 3 to 9)`.
fn describe_fault(fault: &Fault) -> String {
    let (name, line) = (fault_title(fault), &fault.line);
    match fault.end_line {
        None => tr!("{name} (from line {line})"),
        Some(end) if end == *line => tr!("{name} (line {line})"),
        Some(end) => tr!("{name} (lines {line} to {end})"),
    }
}

/// Makes a sentence of a note or an explanation, which the JSON report has as a main clause without
/// a capital letter or a full stop.
#[must_use]
pub fn sentence(clause: &str) -> String {
    let mut chars = clause.chars();
    let first = chars.next().into_iter().flat_map(char::to_uppercase);
    tr!("full stop" => "{clause}.", clause = first.chain(chars).collect::<String>())
}

pub(super) fn status_name(status: consistency::Status) -> &'static str {
    match status {
        consistency::Status::Holds => "holds",
        consistency::Status::Violated => "violated",
        consistency::Status::Unknown(_) => "unknown",
    }
}

/// Converts a checker's status to a verdict status.
#[must_use]
pub fn verdict_status(status: consistency::Status) -> VerdictStatus {
    match status {
        consistency::Status::Holds => VerdictStatus::Holds,
        consistency::Status::Violated => VerdictStatus::Violated,
        consistency::Status::Unknown(_) => VerdictStatus::Unknown,
    }
}
