//! Reports the result of checking an imported history, as text and as serializable values.

use super::{CheckedHistory, kind, verdict};
use check::history::transactions::IsolationLevel as Isolation;
use check::import::{AnomalyDescription, CheckResult, EventType, OpDescription, RawEvent};
use figure::{TextAlternative, VerdictStatus};
use machine::Time;
use serde::Serialize;
use std::collections::BTreeMap;

/// The result of a check, as `bivalent judge --json` prints it.
#[derive(Serialize)]
pub struct JsonReport<'a> {
    verdict: &'static str,
    criterion: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    limit: Option<&'static str>,
    operations: usize,
    steps: u64,
    keys: Vec<JsonKey>,
    witness: Vec<Operation<'a>>,
    minimal: bool,
    why: &'a str,
    notes: &'a [String],
    #[serde(skip_serializing_if = "Option::is_none")]
    turned_line: Option<usize>,
    order: Vec<Operation<'a>>,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    models: BTreeMap<&'static str, &'static str>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    anomalies: Vec<JsonAnomaly<'a>>,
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
    key: Option<String>,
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
    state: Option<&'a str>,
}

/// The result of a check, as a page shows it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "Told"))]
pub struct CheckSummary {
    standing: VerdictStatus,
    label: String,
    /// The reason for an unknown verdict. It is empty if the verdict is known.
    limit: &'static str,
    operations: usize,
    steps: u64,
    /// The event at which the first window of the picture should start.
    start: usize,
    /// The sentence that introduces the witness. It is empty if there is no witness.
    heading: String,
    /// The process, text, line numbers and times of each operation in the witness.
    witness: Vec<[String; 4]>,
    /// The explanation and further notes, as sentences.
    why: Vec<String>,
    /// The heading for `keys`. It is empty if that list is empty.
    parts: &'static str,
    /// The status of each key if there are several, or of the history under each isolation level.
    keys: Vec<KeySummary>,
    /// An SVG picture of the dependency cycle. It is empty if there is no cycle.
    cycle: String,
}

/// The status of one key of a history, or of the history under one isolation level.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "ToldKey"))]
pub struct KeySummary {
    key: String,
    standing: VerdictStatus,
    label: String,
}

impl CheckedHistory<'_> {
    /// Returns the status of the history as a verdict status.
    #[must_use]
    pub fn status(&self) -> VerdictStatus {
        verdict_status(self.judged.standing)
    }

    /// Returns the verdict as text, such as "not linearizable".
    #[must_use]
    pub fn label(&self) -> String {
        self.in_words(self.judged.standing)
    }

    fn in_words(&self, standing: check::Status) -> String {
        match standing {
            check::Status::Holds => self.criterion().to_owned(),
            check::Status::Violated => format!("not {}", self.criterion()),
            check::Status::Unknown(_) => "unknown".to_owned(),
        }
    }

    /// Returns further notes as sentences: the attempted order, the extent of the valid prefix, and
    /// any oddities in the history.
    #[must_use]
    pub fn notes(&self) -> Vec<String> {
        let CheckResult { turned_line, keys, notes, .. } = &self.judged;
        let tried = self.tried();
        let bad = keys.iter().find(|(_, standing)| *standing == check::Status::Violated);
        let of = bad.filter(|_| keys.len() > 1).map(|(key, _)| format!(" of key {key}"));
        let turned = turned_line.map(|line| {
            let of = of.unwrap_or_default();
            format!("Before line {line}, the history{of} has a valid order.")
        });
        let notes = notes.iter().map(|note| sentence(note));
        tried.into_iter().chain(turned).chain(notes).collect()
    }

    /// How far an order of the operations that contradict each other goes, with the state after each.
    fn tried(&self) -> Option<String> {
        let last = self.order.last().filter(|_| self.status() == VerdictStatus::Violated)?;
        let steps = self.order.iter().zip(&self.states);
        let steps: Vec<String> = steps
            .map(|(op, state)| format!("{} (line {}) gives the state {state}", op.text, op.line))
            .collect();
        let fits = format!("{} (line {}) cannot be placed anywhere", last.text, last.line);
        match steps.len() {
            0 => None,
            many if many > check::history::witness::EXPLAINED_MAX => None,
            _ => Some(format!("Step by step: {}; {fits} in that order.", steps.join(", "))),
        }
    }

    /// Returns the sentence that introduces the operations of the witness, if there is a witness.
    #[must_use]
    pub fn heading(&self) -> Option<String> {
        let CheckResult { witness, minimal, .. } = &self.judged;
        Some(match (witness.len(), minimal) {
            (0, _) => return None,
            (1, true) => "No valid order includes this operation".to_owned(),
            (count, true) => format!("These {count} operations contradict each other"),
            (count, false) => format!("The contradiction is among these {count} operations"),
        })
    }

    /// Returns the explanation of the witness, such as which operation began after which had
    /// returned. Returns `None` if there is no explanation, or if the witness is too long for one.
    #[must_use]
    pub fn explanation(&self) -> Option<&str> {
        let CheckResult { witness, why, .. } = &self.judged;
        let short = witness.len() <= check::history::witness::EXPLAINED_MAX;
        Some(why.as_str()).filter(|why| short && !why.is_empty())
    }

    /// Returns an operation's process, text, line numbers and times, for display.
    #[must_use]
    pub fn row(&self, op: &OpDescription) -> [String; 4] {
        let (invoke, end) = self.events_of(op);
        let lines = match op.end_line {
            Some(end) if end == op.line => format!("line {}", op.line),
            Some(end) => format!("lines {} to {end}", op.line),
            None => format!("line {}, never completed", op.line),
        };
        let ended = |end: &RawEvent| end.time_us.map(|at| format!(" to {} s", Time::us(at)));
        let times = invoke.time_us.map(|at| {
            let end = end.and_then(ended);
            format!("from {} s{}", Time::us(at), end.unwrap_or_default())
        });
        [format!("process {}", op.process), op.text.clone(), lines, times.unwrap_or_default()]
    }

    /// Returns the result in the documented JSON format.
    #[must_use]
    pub fn json_report(&self) -> JsonReport<'_> {
        let CheckResult {
            operations, steps, witness, minimal, turned_line, why, notes, keys, ..
        } = &self.judged;
        let CheckResult { models, anomalies, .. } = &self.judged;
        let key = |(key, how): &'_ (String, check::Status)| {
            let (key, verdict) = (key.clone(), verdict(*how));
            JsonKey { key, verdict }
        };
        JsonReport {
            verdict: self.verdict(),
            criterion: self.criterion(),
            limit: self.limit(),
            operations: *operations,
            steps: *steps,
            keys: keys.iter().map(key).collect(),
            witness: witness.iter().map(|op| self.operation(op)).collect(),
            minimal: *minimal,
            why,
            notes,
            turned_line: *turned_line,
            order: self.placed().collect(),
            models: models.iter().map(|(model, how)| (model.name(), word(*how))).collect(),
            anomalies: anomalies.iter().map(|anomaly| self.anomaly(anomaly)).collect(),
        }
    }

    fn anomaly<'a>(&'a self, anomaly: &'a AnomalyDescription) -> JsonAnomaly<'a> {
        let cycle = anomaly.ops.iter().map(|op| self.operation(op)).collect();
        JsonAnomaly { name: anomaly.name, cycle, why: &anomaly.whys }
    }

    fn placed(&self) -> impl Iterator<Item = Operation<'_>> {
        let states = self.states.iter().map(|state| Some(state.as_str()));
        let states = states.chain(std::iter::repeat(None));
        self.order.iter().zip(states).map(|(op, state)| Operation { state, ..self.operation(op) })
    }

    fn operation(&self, op: &OpDescription) -> Operation<'_> {
        let (invoke, end) = self.events_of(op);
        let says = end.filter(|end| end.kind == EventType::Ok).unwrap_or(invoke);
        let key = invoke.op().key;
        Operation {
            process: op.process,
            f: invoke.f(),
            key: key.map(|key| key.as_str().map_or_else(|| key.to_string(), String::from)),
            value: says.op().value.to_string(),
            text: op.text.clone(),
            line: op.line,
            invoked: invoke.time_us,
            end: end.map_or("never", |end| kind(end.kind)),
            end_line: op.end_line,
            ended: end.and_then(|end| end.time_us),
            state: None,
        }
    }

    /// Returns the result as a page shows it.
    #[must_use]
    pub fn summary(&self) -> CheckSummary {
        let CheckResult { operations, steps, witness, keys, models, .. } = &self.judged;
        let several = if keys.len() > 1 { &keys[..] } else { &[] };
        let key = |(key, how): &(String, check::Status)| {
            let label = self.in_words(*how);
            KeySummary { key: key.clone(), standing: verdict_status(*how), label }
        };
        let model = |&(model, how): &(Isolation, check::Status)| {
            let (key, label) = (model.name().to_owned(), word(how).to_owned());
            KeySummary { key, standing: verdict_status(how), label }
        };
        let parts = match (several, &models[..]) {
            ([], []) => "",
            (_, []) => "Key by key",
            _ => "Model by model",
        };
        CheckSummary {
            standing: self.status(),
            label: self.label(),
            limit: self.limit().unwrap_or_default(),
            operations: *operations,
            steps: *steps,
            start: self.first_shown_event(),
            heading: self.heading().unwrap_or_default(),
            witness: witness.iter().map(|op| self.row(op)).collect(),
            why: self.explanation().map(sentence).into_iter().chain(self.notes()).collect(),
            parts,
            keys: several.iter().map(key).chain(models.iter().map(model)).collect(),
            cycle: self.cycle().unwrap_or_default(),
        }
    }

    /// For each event that begins an operation what is there after that, as far as it has a place in the
    /// order that was found.
    pub(super) fn state_after(&self) -> Vec<Option<&str>> {
        let mut states = vec![None; self.outside.events.len()];
        for (op, state) in self.order.iter().zip(&self.states) {
            states[op.event] = Some(state.as_str());
        }
        states
    }

    /// The operations of a window as a table.
    pub(super) fn text_alternative(
        &self,
        caption: String,
        ops: &[&OpDescription],
    ) -> TextAlternative {
        let mut places = vec![None; self.outside.events.len()];
        for (place, op) in self.order.iter().enumerate() {
            places[op.event] = Some(place + 1).filter(|_| self.status() == VerdictStatus::Holds);
        }
        let states = self.state_after();
        let row = |op: &&OpDescription| {
            let (_, end) = self.events_of(op);
            let end = match end.map(|end| end.kind) {
                None => "never completed",
                Some(EventType::Ok) => "answered",
                Some(EventType::Fail) => "did not happen",
                Some(EventType::Info | EventType::Invoke) => "unknown",
            };
            let accused = self.judged.witness.iter().any(|other| other.event == op.event);
            let place = places[op.event].map(|place| place.to_string());
            let found = if accused { "contradicts".to_owned() } else { place.unwrap_or_default() };
            let [process, text, lines, times] = self.row(op);
            let state = states[op.event].unwrap_or_default().to_owned();
            vec![process, text, end.to_owned(), lines, times, found, state]
        };
        let found = match self.status() {
            VerdictStatus::Violated => "In the contradiction",
            _ => "Position in a valid order",
        };
        let head = ["Process", "Operation", "End", "Lines", "Time", found, "Resulting state"];
        TextAlternative {
            caption,
            head: head.map(str::to_owned).to_vec(),
            rows: ops.iter().map(row).collect(),
        }
    }
}

/// Words with a capital at their beginning and a full stop at their end.
fn sentence(words: &str) -> String {
    let mut letters = words.chars();
    let first = letters.next().into_iter().flat_map(char::to_uppercase);
    first.chain(letters).chain(['.']).collect()
}

pub(super) fn word(standing: check::Status) -> &'static str {
    match standing {
        check::Status::Holds => "holds",
        check::Status::Violated => "violated",
        check::Status::Unknown(_) => "unknown",
    }
}

/// Converts a checker's status to a verdict status.
#[must_use]
pub fn verdict_status(standing: check::Status) -> VerdictStatus {
    match standing {
        check::Status::Holds => VerdictStatus::Holds,
        check::Status::Violated => VerdictStatus::Violated,
        check::Status::Unknown(_) => VerdictStatus::Unknown,
    }
}
