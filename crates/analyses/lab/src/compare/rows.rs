//! The rows of the table of differences between two runs.

use figure::{Figure, Metric};
use i18n::{tr, translate};
use params::{Spec, TextSpec};
use std::collections::BTreeSet;

/// The largest number of characters of a text parameter that a cell shows.
const EXCERPT_LENGTH: usize = 48;

/// The number of characters that an excerpt shows before the first difference.
const EXCERPT_CONTEXT: usize = 16;

/// One parameter, verdict or metric of a run.
pub(super) struct Field {
    /// The id that matches this field with the same field of the other run.
    id: &'static str,
    /// The name of the row. Several fields may have the same label.
    label: &'static str,
    /// The value for display.
    display: String,
    /// The value that is compared. It is shown only if both runs have the same `display`.
    exact: String,
    /// True if the value is a user's text, which may be long and contain line breaks.
    is_text: bool,
}

impl Field {
    /// Creates a field that is compared by its displayed value.
    pub(super) fn new(id: &'static str, label: &'static str, display: String) -> Self {
        Self { id, label, exact: display.clone(), display, is_text: false }
    }
}

/// Returns all parameters of a run, and then its interventions.
pub(super) fn settings(run: &Figure) -> Vec<Field> {
    let number = |spec: &Spec| {
        let exact = run.param_value(spec.id)?;
        let (value, _warning) = spec.parse(&exact, 0);
        let display = spec.display(value);
        Some(Field { exact, ..Field::new(spec.id, translate(spec.label), display) })
    };
    let text = |spec: &TextSpec| {
        let exact = run.param_value(spec.id).unwrap_or_default();
        let display = if exact.is_empty() { tr!("(default)").to_owned() } else { exact.clone() };
        Field { id: spec.id, label: spec.id, display, exact, is_text: true }
    };
    let entry = run.entry();
    let parameters = entry.specs.iter().filter_map(number).chain(entry.texts.iter().map(text));
    parameters.chain([interventions(run)]).collect()
}

/// Returns the field for the interventions. It compares codes and times, as labels omit the time.
fn interventions(run: &Figure) -> Field {
    let records = run.interventions();
    let labels: Vec<_> = records.iter().map(|record| record.label.as_str()).collect();
    let codes: Vec<_> =
        records.iter().map(|record| format!("{}@{}", record.code, record.at)).collect();
    let display = if labels.is_empty() {
        tr!("interventions" => "none").to_owned()
    } else {
        labels.join(", ")
    };
    Field { exact: codes.join(", "), ..Field::new("ev", tr!("interventions"), display) }
}

/// Returns the field for a metric. A metric without a value is shown without its unit.
pub(super) fn metric(metric: &Metric) -> Field {
    let unit = metric.amount.map_or_default(|_| metric.unit_text());
    let display = format!("{} {unit}", metric.text()).trim_end().to_owned();
    Field::new(metric.id, metric.label, display)
}

/// Returns a row for each field whose value differs between the runs, in the order of the first
/// run. A label that several fields share is followed by the field's id.
pub(super) fn differing(runs: &[Vec<Field>; 2]) -> Vec<Vec<String>> {
    let mut seen_ids = BTreeSet::new();
    let fields: Vec<_> = runs.iter().flatten().filter(|field| seen_ids.insert(field.id)).collect();
    let row = |field: &&Field| {
        let pair = runs.each_ref().map(|run| run.iter().find(|candidate| candidate.id == field.id));
        // A run that lacks the field shows a dash.
        let value = |select: fn(&Field) -> &str| pair.map(|field| field.map_or("\u{2013}", select));
        let (exact, display) = (value(|field| &field.exact), value(|field| &field.display));
        if exact[0] == exact[1] {
            return None;
        }
        let values = if display[0] == display[1] { exact } else { display };
        let [left, right] =
            if field.is_text { excerpts(values) } else { values.map(str::to_owned) };
        let Field { id, label, .. } = **field;
        let is_shared =
            fields.iter().any(|candidate| candidate.label == label && candidate.id != id);
        Some(vec![
            if is_shared { format!("{label} ({id})") } else { label.to_owned() },
            left,
            right,
        ])
    };
    fields.iter().filter_map(row).collect()
}

/// Shortens two long texts to the part around their first difference, and escapes line breaks and
/// other control characters.
fn excerpts(texts: [&str; 2]) -> [String; 2] {
    let common_prefix = texts[0].chars().zip(texts[1].chars()).take_while(|(a, b)| a == b).count();
    let start = if common_prefix < EXCERPT_LENGTH { 0 } else { common_prefix - EXCERPT_CONTEXT };
    texts.map(|text| {
        let mut excerpt = String::from(if start > 0 { "\u{2026}" } else { "" });
        let mut characters = text.chars().skip(start);
        for character in characters.by_ref().take(EXCERPT_LENGTH) {
            if character.is_control() {
                excerpt.extend(character.escape_default());
            } else {
                excerpt.push(character);
            }
        }
        excerpt.extend(characters.next().map(|_| '\u{2026}'));
        excerpt
    })
}
