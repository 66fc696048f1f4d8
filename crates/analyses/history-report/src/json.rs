//! The result of checking an imported history in the documented JSON format.

use super::coverage::Outcomes;
use super::report::{overlaps, status_name};
use super::{CheckedHistory, ImportedHistory, event_type_name, verdict};
use consistency::history::transactions::IsolationLevel;
use consistency::import::{
    AnomalyDescription, CheckOptions, CheckResult, Fault, Format, OpDescription, Skipped,
};
use serde::{Serialize, Serializer};
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::ops::ControlFlow;

/// The result of a check, as `bivalent judge --json` prints it.
#[derive(Default, Serialize)]
pub struct JsonReport<'a> {
    verdict: &'static str,
    criterion: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    limit: Option<&'static str>,
    operations: usize,
    steps: u64,
    keys: Vec<JsonKey>,
    /// The operations that prove a violation. `minimal` is true if each of them is necessary.
    witness: Vec<Operation<'a>>,
    minimal: bool,
    /// The explanation of a violation or of an unknown verdict.
    why: &'a str,
    notes: &'a [String],
    /// The line on which the history stopped being linearizable.
    #[serde(skip_serializing_if = "Option::is_none")]
    turned_line: Option<usize>,
    order: Order<'a>,
    /// The status of each isolation level.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    models: BTreeMap<&'static str, &'static str>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    anomalies: Vec<JsonAnomaly<'a>>,
    model: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    model_reason: Option<&'a str>,
    outcomes: Outcomes,
    skipped: JsonSkipped,
    faults: Vec<JsonFault<'a>>,
}

/// The order that the checker found, or `None` for an unfinished check, which gives an empty list.
/// Its operations are described one by one while it is written.
#[derive(Default)]
struct Order<'a>(Option<&'a CheckedHistory<'a>>);

impl Serialize for Order<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.0.into_iter().flat_map(|checked| {
            let mut states = checked.each_state();
            checked.order().iter().map(move |&index| Operation {
                state: states.next(),
                ..checked.operation(checked.history.operation(index as usize))
            })
        }))
    }
}

#[derive(Default, Serialize)]
struct JsonSkipped {
    nemesis_events: usize,
    helper_events: usize,
    lines: usize,
    nil_reads: usize,
}

#[derive(Serialize)]
struct JsonFault<'a> {
    name: &'a str,
    detail: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    node: Option<&'a str>,
    line: usize,
    #[serde(skip_serializing_if = "Option::is_none")]
    end_line: Option<usize>,
    /// True if the fault was active at the violation.
    active: bool,
}

#[derive(Serialize)]
struct JsonAnomaly<'a> {
    name: &'static str,
    cycle: Vec<Operation<'a>>,
    why: &'a [String],
}

#[derive(Serialize)]
struct JsonKey {
    key: String,
    verdict: &'static str,
}

/// An operation in the JSON report, with times in microseconds.
#[derive(Serialize)]
struct Operation<'a> {
    process: u32,
    f: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    key: Option<Cow<'a, str>>,
    value: String,
    text: String,
    line: usize,
    #[serde(skip_serializing_if = "Option::is_none")]
    invoked: Option<u64>,
    end: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    end_line: Option<usize>,
    #[serde(skip_serializing_if = "Option::is_none")]
    ended: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    state: Option<String>,
}

impl<'a> JsonReport<'a> {
    /// Returns the report for a check that reached `limit` before it had a result. `notes` has the
    /// explanation.
    #[must_use]
    pub fn unfinished(
        options: &CheckOptions<'_>,
        limit: &'static str,
        notes: &'a [String],
    ) -> Self {
        // Only a checker knows the name of its criterion, so create one for an empty history.
        let empty =
            ImportedHistory::read("", Format::Auto, options, &mut |_| ControlFlow::Continue(()));
        let criterion = empty.map_or("linearizable", |empty| empty.loaded.checker.criterion());
        // A level other than the default implies transactions, even if no model was chosen.
        let level = options.isolation.filter(|level| *level != IsolationLevel::StrictSerializable);
        Self {
            verdict: "unknown",
            criterion: level.map_or(criterion, IsolationLevel::name),
            limit: Some(limit),
            notes,
            model: options.model.name(),
            ..Self::default()
        }
    }
}

impl CheckedHistory<'_> {
    /// Returns the result in the documented JSON format.
    #[must_use]
    pub fn json_report(&self) -> JsonReport<'_> {
        let CheckResult { operations, steps, witness, minimal, violation_line, .. } = &self.report;
        let CheckResult { explanation, notes, keys, models, anomalies, .. } = &self.report;
        let (model, coverage) = (self.history.model(), &self.history.coverage);
        let key = |(key, status): &(String, _)| JsonKey {
            key: key.clone(),
            verdict: verdict(model, *status),
        };
        let Skipped { nemesis_events, helper_events, lines } =
            self.history.operations().events().skipped;
        let spans = self.violation_spans();
        let faults = self.history.faults().iter().map(|fault @ Fault { name, detail, .. }| {
            let active = spans.iter().any(|span| overlaps(fault, span));
            let node = fault.node.as_deref();
            JsonFault { name, detail, node, line: fault.line, end_line: fault.end_line, active }
        });
        JsonReport {
            verdict: self.verdict(),
            criterion: self.criterion(),
            limit: self.limit(),
            operations: *operations,
            steps: *steps,
            keys: keys.iter().map(key).collect(),
            witness: witness.iter().map(|op| self.operation(op.clone())).collect(),
            minimal: *minimal,
            why: explanation,
            notes,
            turned_line: *violation_line,
            order: Order(Some(self)),
            models: models
                .iter()
                .map(|(level, status)| (level.name(), status_name(*status)))
                .collect(),
            anomalies: anomalies.iter().map(|anomaly| self.anomaly(anomaly)).collect(),
            model: model.name(),
            model_reason: self.history.loaded.reason.as_deref(),
            outcomes: coverage.outcomes,
            skipped: JsonSkipped {
                nemesis_events,
                helper_events,
                lines,
                nil_reads: coverage.nil_reads,
            },
            faults: faults.collect(),
        }
    }

    fn anomaly<'a>(&'a self, anomaly: &'a AnomalyDescription) -> JsonAnomaly<'a> {
        let cycle = anomaly.ops.iter().map(|op| self.operation(op.clone())).collect();
        JsonAnomaly { name: anomaly.name, cycle, why: &anomaly.reasons }
    }

    fn operation(&self, description: OpDescription) -> Operation<'_> {
        let OpDescription { process, text, event, line, end_line } = description;
        let op = self.history.operations().of_event(event);
        let (invoke, end) = (op.invoke(), op.end_event());
        let result = end.filter(|end| end.kind == consistency::import::EventType::Ok);
        let result = result.map(|end| self.history.operations().events().op(end));
        Operation {
            process,
            f: invoke.f,
            key: invoke.key.map(|key| key.word().unwrap_or_else(|| key.to_string().into())),
            value: result.unwrap_or(invoke).value.to_string(),
            text,
            line,
            invoked: op.invoke_event().time_us,
            end: end.map_or("never", |end| event_type_name(end.kind)),
            end_line,
            ended: end.and_then(|end| end.time_us),
            state: None,
        }
    }
}
