//! What was found of a history, in words and as typed values.

use super::{Found, kind, verdict};
use check::history::transactions::Model as Isolation;
use check::import::{Judgement, Kind, Named, NamedAnomaly, RawEvent};
use figure::{Standing, TextAlternative};
use machine::Time;
use serde::Serialize;
use std::collections::BTreeMap;

/// A judgement, for programs.
#[derive(Serialize)]
pub struct Judged<'a> {
    verdict: &'static str,
    criterion: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    limit: Option<&'static str>,
    operations: usize,
    steps: u64,
    keys: Vec<JudgedKey>,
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
    anomalies: Vec<JudgedAnomaly<'a>>,
}

#[derive(Serialize)]
struct JudgedAnomaly<'a> {
    name: &'static str,
    cycle: Vec<Operation<'a>>,
    why: &'a [String],
}

#[derive(Serialize)]
struct JudgedKey {
    key: String,
    verdict: &'static str,
}

/// An operation, its times in microseconds.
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

/// A judgement as a page shows it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Told {
    standing: Standing,
    label: String,
    /// What ended the search before it was decided; empty if nothing did.
    limit: &'static str,
    operations: usize,
    steps: u64,
    /// The event that a picture should begin with.
    start: usize,
    /// A sentence that the witness ends; empty if there is none.
    heading: String,
    /// Of each operation of the witness whose it is, what, where it stands, and when it was.
    witness: Vec<[String; 4]>,
    /// Why, and what else a reader should know, in sentences.
    why: Vec<String>,
    /// What the list below is a list of; empty if there is none.
    parts: &'static str,
    /// How each key stands, where there are several, or the history by each model of isolation.
    keys: Vec<ToldKey>,
    /// A picture of the dependencies that contradict each other; empty if there are none.
    cycle: String,
}

/// How a key of a history stands, or the history by a model of isolation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ToldKey {
    key: String,
    standing: Standing,
    label: String,
}

impl Found<'_> {
    /// How the history stands, as verdicts of figures do.
    #[must_use]
    pub fn standing(&self) -> Standing {
        standing(self.judged.standing)
    }

    /// The verdict in words.
    #[must_use]
    pub fn label(&self) -> String {
        self.in_words(self.judged.standing)
    }

    fn in_words(&self, standing: check::Standing) -> String {
        match standing {
            check::Standing::Holds => self.criterion().to_owned(),
            check::Standing::Violated => format!("not {}", self.criterion()),
            check::Standing::Unknown(_) => "unknown".to_owned(),
        }
    }

    /// What else a reader should know, in sentences: up to where all is well, and what is odd about the
    /// history.
    #[must_use]
    pub fn notes(&self) -> Vec<String> {
        let Judgement { turned_line, keys, notes, .. } = &self.judged;
        let tried = self.tried();
        let bad = keys.iter().find(|(_, standing)| *standing == check::Standing::Violated);
        let of = bad.filter(|_| keys.len() > 1).map(|(key, _)| format!(" of {key}"));
        let turned = turned_line.map(|line| {
            let of = of.unwrap_or_default();
            format!("Before line {line} the history{of} has an order that explains it.")
        });
        let notes = notes.iter().map(|note| sentence(note));
        tried.into_iter().chain(turned).chain(notes).collect()
    }

    /// How far an order of the operations that contradict each other goes, with the state after each.
    fn tried(&self) -> Option<String> {
        let last = self.order.last().filter(|_| self.standing() == Standing::Violated)?;
        let steps = self.order.iter().zip(&self.states);
        let steps: Vec<String> = steps
            .map(|(op, state)| format!("{} (line {}) leaves {state}", op.text, op.line))
            .collect();
        let fits = format!("{} (line {}) fits nowhere", last.text, last.line);
        match steps.len() {
            0 => None,
            many if many > check::history::witness::EXPLAINED_MAX => None,
            _ => Some(format!("Step by step: {}; {fits} in that order.", steps.join(", "))),
        }
    }

    /// What the operations of the witness are, as a sentence that their list ends; if there are any.
    #[must_use]
    pub fn heading(&self) -> Option<String> {
        let Judgement { witness, minimal, .. } = &self.judged;
        Some(match (witness.len(), minimal) {
            (0, _) => return None,
            (1, true) => "No order explains this operation".to_owned(),
            (count, true) => format!("These {count} operations contradict each other"),
            (count, false) => format!("The contradiction is among these {count} operations"),
        })
    }

    /// Which of the witness began only after which had returned; of many operations it says no more
    /// than the heading.
    #[must_use]
    pub fn why(&self) -> Option<&str> {
        let Judgement { witness, why, .. } = &self.judged;
        let short = witness.len() <= check::history::witness::EXPLAINED_MAX;
        Some(why.as_str()).filter(|why| short && !why.is_empty())
    }

    /// Whose an operation is, what, where it stands, and when it was.
    #[must_use]
    pub fn row(&self, op: &Named) -> [String; 4] {
        let (invoke, end) = self.events_of(op);
        let lines = match op.end_line {
            Some(end) if end == op.line => format!("line {}", op.line),
            Some(end) => format!("lines {} to {end}", op.line),
            None => format!("line {}, no end", op.line),
        };
        let ended = |end: &RawEvent| end.time_us.map(|at| format!(" to {} s", Time::us(at)));
        let times = invoke.time_us.map(|at| {
            let end = end.and_then(ended);
            format!("from {} s{}", Time::us(at), end.unwrap_or_default())
        });
        [format!("process {}", op.process), op.text.clone(), lines, times.unwrap_or_default()]
    }

    /// The judgement in the form that docs/output-formats.md describes.
    #[must_use]
    pub fn judged(&self) -> Judged<'_> {
        let Judgement {
            operations, steps, witness, minimal, turned_line, why, notes, keys, ..
        } = &self.judged;
        let Judgement { models, anomalies, .. } = &self.judged;
        let key = |(key, how): &'_ (String, check::Standing)| {
            let (key, verdict) = (key.clone(), verdict(*how));
            JudgedKey { key, verdict }
        };
        Judged {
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

    fn anomaly<'a>(&'a self, anomaly: &'a NamedAnomaly) -> JudgedAnomaly<'a> {
        let cycle = anomaly.ops.iter().map(|op| self.operation(op)).collect();
        JudgedAnomaly { name: anomaly.name, cycle, why: &anomaly.whys }
    }

    fn placed(&self) -> impl Iterator<Item = Operation<'_>> {
        let states = self.states.iter().map(|state| Some(state.as_str()));
        let states = states.chain(std::iter::repeat(None));
        self.order.iter().zip(states).map(|(op, state)| Operation { state, ..self.operation(op) })
    }

    fn operation(&self, op: &Named) -> Operation<'_> {
        let (invoke, end) = self.events_of(op);
        let says = end.filter(|end| end.kind == Kind::Ok).unwrap_or(invoke);
        let key = invoke.said().key;
        Operation {
            process: op.process,
            f: invoke.f(),
            key: key.map(|key| key.word().map_or_else(|| key.to_string(), String::from)),
            value: says.said().value.to_string(),
            text: op.text.clone(),
            line: op.line,
            invoked: invoke.time_us,
            end: end.map_or("never", |end| kind(end.kind)),
            end_line: op.end_line,
            ended: end.and_then(|end| end.time_us),
            state: None,
        }
    }

    /// The judgement as a page shows it.
    #[must_use]
    pub fn told(&self) -> Told {
        let Judgement { operations, steps, witness, keys, models, .. } = &self.judged;
        let several = if keys.len() > 1 { &keys[..] } else { &[] };
        let key = |(key, how): &(String, check::Standing)| {
            let label = self.in_words(*how);
            ToldKey { key: key.clone(), standing: standing(*how), label }
        };
        let model = |&(model, how): &(Isolation, check::Standing)| {
            let (key, label) = (model.name().to_owned(), word(how).to_owned());
            ToldKey { key, standing: standing(how), label }
        };
        let parts = match (several, &models[..]) {
            ([], []) => "",
            (_, []) => "Key by key",
            _ => "Model by model",
        };
        Told {
            standing: self.standing(),
            label: self.label(),
            limit: self.limit().unwrap_or_default(),
            operations: *operations,
            steps: *steps,
            start: self.start(),
            heading: self.heading().unwrap_or_default(),
            witness: witness.iter().map(|op| self.row(op)).collect(),
            why: self.why().map(sentence).into_iter().chain(self.notes()).collect(),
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
    pub(super) fn text_alternative(&self, caption: String, ops: &[&Named]) -> TextAlternative {
        let mut places = vec![None; self.outside.events.len()];
        for (place, op) in self.order.iter().enumerate() {
            places[op.event] = Some(place + 1).filter(|_| self.standing() == Standing::Holds);
        }
        let states = self.state_after();
        let row = |op: &&Named| {
            let (_, end) = self.events_of(op);
            let end = match end.map(|end| end.kind) {
                None => "never ended",
                Some(Kind::Ok) => "answered",
                Some(Kind::Fail) => "did not happen",
                Some(Kind::Info | Kind::Invoke) => "unknown",
            };
            let accused = self.judged.witness.iter().any(|other| other.event == op.event);
            let place = places[op.event].map(|place| place.to_string());
            let found = if accused { "contradicts".to_owned() } else { place.unwrap_or_default() };
            let [process, text, lines, times] = self.row(op);
            let state = states[op.event].unwrap_or_default().to_owned();
            vec![process, text, end.to_owned(), lines, times, found, state]
        };
        let found = match self.standing() {
            Standing::Violated => "In the contradiction",
            _ => "Place in an order that explains all",
        };
        let head = ["Process", "Operation", "End", "Lines", "Time", found, "State after it"];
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

pub(super) fn word(standing: check::Standing) -> &'static str {
    match standing {
        check::Standing::Holds => "holds",
        check::Standing::Violated => "violated",
        check::Standing::Unknown(_) => "unknown",
    }
}

/// A standing as verdicts of figures have it.
#[must_use]
pub fn standing(standing: check::Standing) -> Standing {
    match standing {
        check::Standing::Holds => Standing::Holds,
        check::Standing::Violated => Standing::Violated,
        check::Standing::Unknown(_) => Standing::Unknown,
    }
}
