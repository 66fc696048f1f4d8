//! Finds the likely mistakes in a story file that is valid.
//!
//! There are three kinds: LaTeX such as `\beta`, which TOML reads as an escape; empty or repeated
//! answers; and mistakes in names. A story's names replace ids on screen: `A:Oslo` renames node A.

use super::{Problem, Story, line_at};
use crate::lessons::Step;
use figure::names::{Names, is_label_id, items};
use figure::{Entry, Figure, Frame, image};
use machine::Time;
use params::Link;
use scene::{Item, Scene};
use std::collections::BTreeSet;
use toml::Spanned;
use toml::de::{DeTable, DeValue};

/// The LaTeX commands that start with `\n`. Any other `\n` is taken as an intended line break.
const COMMANDS_WITH_N: [&str; 7] = ["nabla", "ne", "neg", "neq", "not", "notin", "nu"];

/// The first character of Unicode's private-use area.
const PRIVATE_USE_START: char = '\u{e000}';

/// Returns a warning for each text in which a backslash has become a control character.
pub(crate) fn control_characters(text: &str) -> Vec<Problem> {
    let Ok(table) = DeTable::parse(text) else { return Vec::new() };
    let mut pending: Vec<&Spanned<DeValue<'_>>> = table.get_ref().values().collect();
    let mut warnings = Vec::new();
    while let Some(value) = pending.pop() {
        match value.get_ref() {
            DeValue::Table(table) => pending.extend(table.values()),
            DeValue::Array(items) => pending.extend(items.iter()),
            DeValue::String(decoded) => {
                let message =
                    control_character(text.get(value.span()).unwrap_or_default(), decoded);
                warnings.extend(
                    message.map(|it| Problem::warning(line_at(text, value.span().start), it)),
                );
            }
            _ => {}
        }
    }
    warnings
}

/// Describes the first control character in a string. `source` is the string as it is written.
fn control_character(source: &str, decoded: &str) -> Option<String> {
    // Only a string in double quotes has escapes, and an escaped backslash is harmless.
    let source = if source.starts_with('"') { source.replace("\\\\", " ") } else { String::new() };
    let mut words_after_backslash = source
        .split('\\')
        .skip(1)
        .filter_map(|rest| rest.split(|c: char| !c.is_ascii_alphabetic()).next());
    // `\b`, `\e` and `\f` always count as mistakes. `\r` and `\t` may be intended, so they count
    // only at the start of a lower-case word, such as `\rho` or `\times`.
    let is_mistake = |word: &&str| {
        let is_word = word.len() > 1 && word.chars().all(|c| c.is_ascii_lowercase());
        word.starts_with(['b', 'e', 'f'])
            || (is_word && word.starts_with(['r', 't']))
            || COMMANDS_WITH_N.contains(word)
    };
    if let Some(word) = words_after_backslash.find(is_mistake) {
        return Some(format!(
            "the backslash in \\{word} makes a control character; write \\\\{word}, or put the text in single quotes"
        ));
    }
    let control = decoded.chars().find(|c| c.is_control() && !matches!(c, '\n' | '\r' | '\t'))?;
    Some(format!("the text has the control character U+{:04X}; remove it", u32::from(control)))
}

/// Returns the first item that equals an earlier one.
fn first_duplicate<'a>(items: &[&'a str]) -> Option<&'a str> {
    let mut seen = BTreeSet::new();
    items.iter().copied().find(|item| !seen.insert(*item))
}

impl Story {
    /// Returns each id that has a name, with its name.
    fn named_ids(&self) -> Vec<(&str, &str)> {
        items(&self.names).into_iter().filter_map(|item| item.split_once(':')).collect()
    }

    /// Returns the warnings about names and questions that need no run.
    pub(super) fn static_warnings(&self) -> Vec<Problem> {
        let mut warnings = Vec::new();
        let named = self.named_ids();
        // A numeric id names a written value, and two values may share a name, such as an amount.
        // Labels may share a text too, such as the empty one.
        let may_share = |id: &str| id.starts_with(|c: char| c.is_ascii_digit()) || is_label_id(id);
        let non_values = || named.iter().filter(|(id, _)| !may_share(id));
        if let Some(name) =
            first_duplicate(&non_values().map(|(_, name)| *name).collect::<Vec<_>>())
        {
            let ids: Vec<_> =
                non_values().filter(|(_, other)| *other == name).map(|(id, _)| *id).collect();
            let message = format!("names: {} have the same name, {name:?}", ids.join(" and "));
            let second_use = self.line_of(ids[1]);
            warnings.push(Problem::warning(second_use, message));
        }
        let has_other_names = |step: &Step| {
            let names = Link::parse(&step.link).0.names;
            items(&names)
                .iter()
                .filter_map(|item| item.split_once(':'))
                .any(|it| !named.contains(&it))
        };
        if !named.is_empty()
            && let Some(index) = self.steps.iter().position(has_other_names)
        {
            let message =
                "the story's names replace those in the link; move the link's names there";
            warnings.push(Problem::warning(self.lines[index], message));
        }
        for (step, &line) in self.steps.iter().zip(&self.lines) {
            let Some(question) = &step.question else { continue };
            let answers: Vec<_> = question.answers.iter().map(|answer| answer.trim()).collect();
            if question.text.trim().is_empty() || answers.contains(&"") {
                warnings
                    .push(Problem::warning(line, "the question or one of its answers is empty"));
            } else if let Some(answer) = first_duplicate(&answers) {
                let message = format!("question.answers: {answer:?} is repeated");
                warnings.push(Problem::warning(line, message));
            }
        }
        warnings
    }

    /// Returns a warning for each name whose id appears in none of the story's runs.
    pub(super) fn unused_names(&self, entry: &Entry) -> Vec<Problem> {
        // Replay each run with every id renamed to a probe: a private-use character, which no other
        // text contains. An id is used if its probe appears in the output.
        let mut unused: Vec<_> = self.named_ids().into_iter().zip(PRIVATE_USE_START..).collect();
        unused.retain(|((id, name), _)| !name.is_empty() && !entry.has_retired_label(id));
        for steps in self.steps.chunk_by(|a, b| a.link == b.link) {
            if unused.is_empty() {
                break;
            }
            let names: Vec<_> =
                unused.iter().map(|((id, _), probe)| format!("{id}:{probe}")).collect();
            let link = Link { names: names.join(","), ..Link::parse(&steps[0].link).0 };
            let text = all_text(&mut entry.open(&link), steps);
            unused.retain(|(_, probe)| !text.contains(*probe));
        }
        let warning = |((id, name), _): ((&str, &str), char)| {
            let never_used = format!("names: {name:?} is never used, because");
            if is_label_id(id) {
                let message = format!("{never_used} no step shows the label {id} of the summary");
                return Problem::hint(self.line_of(id), message);
            }
            let message = format!("{never_used} the run has no {id}. {}", id_advice(id));
            Problem::warning(self.line_of(id), message)
        };
        unused.into_iter().map(warning).collect()
    }
}

/// Returns a hint for an id that no run has.
fn id_advice(id: &str) -> String {
    match id.as_bytes() {
        [b'0'..=b'9', ..] => {
            "The command story check prints the values that clients write".to_owned()
        }
        // These look like ids in the wrong case, such as `C1` for `c1` or `X` for `x`.
        [b'C' | b'K' | b'P', _, ..] | [b'U'..=b'Z'] => {
            format!("Did you mean {}?", id.to_ascii_lowercase())
        }
        _ => "Nodes are A, B and so on, clients are c1, c2, and keys are x, y".to_owned(),
    }
}

/// Returns the texts of a run: its event log, the names of its processes, and its pictures and
/// verdicts at the start, at each step and at the end.
fn all_text(figure: &mut Figure, steps: &[Step]) -> String {
    while figure.work(image::SLICE) {}
    // Playing from the start to the end fills the event log.
    figure.seek(Time::ZERO);
    figure.seek(figure.end());
    let mut texts: Vec<String> =
        figure.take_log_lines().into_iter().map(|line| line.text).collect();
    texts.extend(figure.narration().cues.into_iter().map(|cue| cue.text));
    // A picture may leave out a process, but the trace has all of them.
    let mut processes = BTreeSet::new();
    figure.trace(&mut |event| processes.extend(event.process.clone()));
    let names = Names::parse(&figure.link(false).names, &mut Vec::new());
    texts.extend(processes.into_iter().map(|id| names.applied(id)));
    let moments = steps.iter().map(|step| (step.at, step.view.as_deref()));
    for (at, view) in moments.chain([(Time::ZERO, None), (figure.end(), None)]) {
        figure.seek(at);
        let view = figure.entry().view_index(view).unwrap_or_default();
        let mut scene = Scene::default();
        figure.draw_for_export(Frame { width: 1280.0, height: 720.0, view, zoom: 1.0 }, &mut scene);
        texts.extend(scene.hits.into_iter().map(|hit| hit.label));
        texts.extend(scene.items.into_iter().filter_map(|item| match item {
            Item::Text { text, .. } => Some(text),
            _ => None,
        }));
        texts.extend(figure.text_alternative().rows.concat());
        texts.extend(figure.report().verdicts.into_iter().map(|verdict| verdict.explanation));
    }
    texts.concat()
}
