//! Finds and translates the texts of the TOML files in `content/`. A text's key is the text itself.

pub(crate) mod comments;

use scene::metrics::LINE_BREAK;
use serde::de::DeserializeOwned;
use std::ops::Range;
use toml::Spanned;
use toml::de::{DeTable, DeValue};

/// The paths of the values that readers see, without the indices of arrays. A table's path stands
/// for all its values. Ids, links, expectations, code and sources are never translated.
const TEXT_PATHS: &[&str] = &[
    // Lessons, and the stories of incidents
    "question",
    "prompt",
    "invitation.text",
    "simplifications",
    "definitions",
    "errata.claim",
    "errata.correction",
    "examples.title",
    "examples.caption",
    "examples.names",
    "examples.steps.title",
    "examples.steps.caption",
    "examples.steps.invitation.text",
    "examples.steps.alt",
    "examples.steps.question",
    "tasks.goal",
    "tasks.hints",
    "tasks.success",
    // The glossary
    "terms.name",
    "terms.forms",
    "terms.meaning",
    // Challenges
    "title",
    "goal",
    "rules",
    "hints",
    "starts.title",
    "starts.script",
    "solution",
    // Incidents
    "incident.title",
    "incident.summary",
    "incident.explanation",
    "incident.fix",
    "incident.reported",
    "incident.modelled",
    "incident.omitted",
    // Databases
    "version",
    "regions",
    "variants.regions",
    "timers",
    "differences",
    "settings.help",
    "scope",
    "topology",
    "reading.places.ignored",
    "reading.signs.text",
    "settings.approximated.remark",
    "settings.approximated.caveats.text",
    "settings.approximated.caveats.label",
    "settings.unmodelled.advice",
    "fixed.remark",
    "reads.text",
    "refusals.text",
    "promises.text",
    "documented.text",
    "possible.text",
    "mitigations.text",
    "caveats.text",
    "caveats.label",
    "caveats.risk",
    "notes.text",
    "scenarios.attempt",
];

/// The paths in [`TEXT_PATHS`] whose values are scripts. Only their comments are translated.
const SCRIPT_PATHS: [&str; 2] = ["starts.script", "solution"];

/// The path of the table whose keys are a question's answers.
const FEEDBACK: &str = "examples.steps.question.feedback";

fn child_path(path: &str, key: &str) -> String {
    if path.is_empty() { key.to_owned() } else { format!("{path}.{key}") }
}

fn is_text(path: &str, value: &str) -> bool {
    let is_within = |outer: &&str| {
        path.strip_prefix(outer).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
    };
    TEXT_PATHS.iter().any(is_within) && value.contains(char::is_alphabetic)
}

/// Returns the translation of one text. A picture may show the same text, so its marks are removed.
#[must_use]
pub fn translate_text(text: &str) -> String {
    i18n::translate_content(text).replace(LINE_BREAK, "")
}

/// Returns the translation of the value at a path.
fn translate_at(path: &str, value: &str) -> String {
    if SCRIPT_PATHS.contains(&path) { comments::translate(value) } else { translate_text(value) }
}

/// Calls `action` without this thread's own catalogue. A file that is parsed only once must have
/// the language of the process, whichever thread needs it first.
pub fn in_process_language<T>(action: impl FnOnce() -> T) -> T {
    let own = i18n::set_catalogue(None);
    let result = action();
    i18n::set_catalogue(own);
    result
}

/// Parses a file, with its texts in the language of the process.
///
/// # Errors
/// The file is not valid TOML, or does not describe a `T`.
pub fn parse<T: DeserializeOwned>(toml: &str) -> Result<T, toml::de::Error> {
    in_process_language(|| toml::from_str(&translate_source(toml)))
}

/// Returns the texts of a file in their order, with repeats. A malformed file has none.
#[must_use]
pub fn texts(toml: &str) -> Vec<String> {
    let keys = |Located { path, value, .. }| {
        if SCRIPT_PATHS.contains(&path.as_str()) { comments::texts(&value) } else { vec![value] }
    };
    located_texts(toml).into_iter().flat_map(keys).collect()
}

/// Translates the texts within a file's source, for a parser that needs the positions of values.
#[must_use]
pub fn translate_source(toml: &str) -> String {
    let mut source = toml.to_owned();
    if i18n::catalogue().is_some() {
        for Located { range, path, value } in located_texts(toml).into_iter().rev() {
            // A JSON string is also a TOML string.
            let quoted = serde_json::Value::from(translate_at(&path, &value)).to_string();
            source.replace_range(range, &quoted);
        }
    }
    source
}

/// A string of a file that readers see.
struct Located {
    /// The range of the string's literal.
    range: Range<usize>,
    path: String,
    value: String,
}

/// Returns the strings that readers see, in order.
fn located_texts(toml: &str) -> Vec<Located> {
    let table = DeTable::parse(toml).map_or_default(Spanned::into_inner);
    // A file of nothing but strings holds definitions.
    let path =
        if table.values().all(|value| value.get_ref().is_str()) { "definitions" } else { "" };
    let mut found = Vec::new();
    locate(&Spanned::new(0..toml.len(), DeValue::Table(table)), path, &mut found);
    found.sort_by_key(|text| text.range.start);
    found
}

fn locate(value: &Spanned<DeValue<'_>>, path: &str, found: &mut Vec<Located>) {
    let located = |range, text: &str| Located { range, path: path.to_owned(), value: text.into() };
    match value.get_ref() {
        DeValue::String(text) if is_text(path, text) => found.push(located(value.span(), text)),
        DeValue::Array(items) => items.iter().for_each(|item| locate(item, path, found)),
        DeValue::Table(table) => {
            for (key, value) in table {
                if path == FEEDBACK && is_text(path, key.get_ref()) {
                    found.push(located(key.span(), key.get_ref()));
                }
                locate(value, &child_path(path, key.get_ref()), found);
            }
        }
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Translation;

    const LESSON: &str = r#"
        tasks = [{ id = "Yes", solution = [{ choose = ["n:A", "Yes"] }] }]
        [[examples]]
        title = '''Title'''
        [[examples.steps]]
        expect.result = "Yes"
        question = { answers = ["Yes", "2"], correct = "Yes", feedback = { Yes = "Right" } }
    "#;

    #[test]
    fn only_the_readers_texts_are_extracted() {
        assert_eq!(texts(LESSON), ["Title", "Yes", "Yes", "Yes", "Right"]);
        assert_eq!(texts("stale = 'Stale reads.'"), ["Stale reads."]);
        let challenge = "solution = '// Wait.'\nstarts = [{ script = \"// Go.\\nfn go() {}\" }]";
        assert_eq!(texts(challenge), ["Wait.", "Go."]);
    }

    #[test]
    fn a_question_stays_matched_with_its_answers() {
        let mut translation = Translation::empty("de").expect("a language");
        translation.messages.insert("Yes".to_owned(), "\"J\u{200b}a\"".to_owned());
        i18n::set_catalogue(Some(translation.catalogue()));
        let table: toml::Table = translate_source(LESSON).parse().expect("TOML");
        let (before, question) = LESSON.split_once("question").expect("a question");
        let question = question.replace("\"Yes\"", "Yes").replace("Yes", "'\"Ja\"'");
        assert_eq!(format!("{before}question{question}").parse(), Ok(table));
        i18n::set_catalogue(None);
    }
}
