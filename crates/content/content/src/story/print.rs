//! Writes the texts of steps as Markdown, for books on paper. CommonMark and Pandoc read it alike.

use super::html::single_spaced;
use super::markdown::{checked_address, is_east_asian};
use crate::lessons::{Question, Span, Step};
use i18n::tr;
use scene::metrics::without_line_breaks;

/// Returns the plain text that precedes a step's caption.
#[must_use]
pub fn step_label(number: usize) -> String {
    tr!("Step {number}.")
}

/// Returns the plain text that precedes a question.
#[must_use]
pub fn question_label() -> &'static str {
    tr!("Question.")
}

/// Returns the plain text that precedes the answer to a step's question.
#[must_use]
pub fn answer_label(number: usize) -> String {
    tr!("Answer to step {number}.")
}

/// Returns the plain text that precedes a numbered figure's caption.
#[must_use]
pub fn figure_label(number: impl std::fmt::Display) -> String {
    tr!("Figure {number}.")
}

/// Returns the plain text that refers to an answer at the end of a chapter.
#[must_use]
pub fn answer_reference(number: usize) -> String {
    tr!("See answer {number}.")
}

/// Returns the plain text of the heading above a chapter's answers.
#[must_use]
pub fn answers_heading() -> &'static str {
    tr!("heading" => "Answers")
}

/// Returns the plain text of a link to a live run.
#[must_use]
pub fn link_label() -> &'static str {
    tr!("Open the run")
}

/// Returns a translated label as Markdown in bold.
#[must_use]
pub fn bold(label: &str) -> String {
    format!("**{}**", label_text(label))
}

/// Escapes a translated label that follows other markup on its line, where it cannot start a list.
#[must_use]
pub fn label_text(label: &str) -> String {
    literal(without_line_breaks(label).trim()).replace("\\.", ".")
}

/// Escapes text so that Markdown renders it literally, without emphasis, links, lists or HTML.
#[must_use]
pub fn literal(text: &str) -> String {
    let mut out = String::new();
    for char in single_spaced(text).chars() {
        let is_syntax = match char {
            '.' => is_list_number(&out),
            // In Pandoc, a leading colon starts a definition.
            ':' => out.is_empty(),
            ',' | ';' => false,
            _ => char.is_ascii_punctuation(),
        };
        if is_syntax {
            out.push('\\');
        }
        out.push(char);
    }
    out
}

/// Returns true for a word that starts a list if a full stop follows it, such as `1`, `a` or `iv`.
fn is_list_number(word: &str) -> bool {
    let is_numeral = |char: char| char.is_ascii_digit() || "ivxIVX".contains(char);
    word.len() == 1 || (!word.is_empty() && word.chars().all(is_numeral))
}

/// Returns a step's caption, with its emphasis and links.
#[must_use]
pub fn caption(step: &Step) -> String {
    if step.spans.is_empty() {
        return literal(step.caption.trim());
    }
    let link = |spans: &[Span]| {
        let text = emphasised(spans, &[("**", |span| span.strong), ("*", |span| span.em)]);
        match spans[0].href.as_deref().map(checked_address) {
            Some(Ok(href)) => format!("[{text}]({})", destination(&href)),
            _ => text,
        }
    };
    step.spans.chunk_by(|a, b| a.href == b.href).map(link).collect()
}

/// Returns an address as the destination of a link or an image.
#[must_use]
pub fn destination(address: &str) -> String {
    let line = single_spaced(address).replace('\\', "%5C");
    format!("<{}>", line.replace('<', "%3C").replace('>', "%3E"))
}

/// Returns a question, and the list of its answers.
#[must_use]
pub fn question(Question { text, answers, .. }: &Question) -> String {
    let items: Vec<_> = answers.iter().map(|it| format!("- {}", literal(it.trim()))).collect();
    format!("{} {}\n\n{}", bold(question_label()), literal(text.trim()), items.join("\n"))
}

/// Returns the correct answer, with its feedback.
#[must_use]
pub fn answer(Question { correct, feedback, .. }: &Question) -> String {
    let feedback = feedback.get(correct).map(|text| format!(" ({})", text.trim()));
    literal(&format!("{}{}", correct.trim(), feedback.unwrap_or_default()))
}

/// A delimiter of emphasis, and the test for the spans that it encloses.
type Emphasis = (&'static str, fn(&Span) -> bool);

/// Encloses spans in each kind of emphasis. The first kind is the outermost.
fn emphasised(spans: &[Span], kinds: &[Emphasis]) -> String {
    let Some(((delimiter, applies), inner)) = kinds.split_first() else {
        let text = |span: &Span| if span.code { code(&span.text) } else { literal(&span.text) };
        return spans.iter().map(text).collect();
    };
    let group = |spans: &[Span]| {
        let text = emphasised(spans, inner);
        // A delimiter next to a space is not emphasis, so surrounding spaces stay outside.
        match text.trim() {
            trimmed if trimmed.is_empty() || !applies(&spans[0]) => text,
            trimmed => {
                text.replacen(trimmed, &format!("{delimiter}{}{delimiter}", padded(trimmed)), 1)
            }
        }
    };
    spans.chunk_by(|a, b| applies(a) == applies(b)).map(group).collect()
}

/// Puts an invisible character beside the punctuation at either end of East Asian text. Without
/// spaces around it, CommonMark would not read such a text's delimiters as emphasis.
fn padded(text: &str) -> String {
    let pad = |end: Option<char>| {
        let is_punctuation = end.is_some_and(|end| !end.is_alphanumeric() && !end.is_ascii());
        if is_punctuation && text.contains(is_east_asian) { "\u{200b}" } else { "" }
    };
    format!("{}{text}{}", pad(text.chars().next()), pad(text.chars().next_back()))
}

/// Returns a code span whose fence is longer than any run of backticks in the text.
fn code(text: &str) -> String {
    let longest = text.split(|char| char != '`').map(str::len).max().unwrap_or(0);
    let (fence, padding) = ("`".repeat(longest + 1), if longest > 0 { " " } else { "" });
    format!("{fence}{padding}{}{padding}{fence}", single_spaced(text))
}
