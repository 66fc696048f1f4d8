//! Expected verdicts.
//!
//! An author expects either a status, which is a fact, or the verdict's label, which is wording. A
//! text that is neither may be the label of an earlier release, so only a strict check fails.
//! However, a text that clearly means another status than the run has is a false fact.

use super::Unmet;
use figure::claim::{STATUSES, has_status, status};
use figure::{Figure, Verdict};

const HOLDS: &str = "holds";
const VIOLATED: &str = "violated";
const UNKNOWN: &str = "unknown";
const WAITING: &str = "waiting";

/// Each status, with the other words that authors write for it.
const VARIANTS: [(&str, &[&str]); 4] = [
    (HOLDS, &["held", "holding", "true", "yes", "ok", "pass", "passes", "passed", "satisfied"]),
    (
        VIOLATED,
        &["violation", "false", "no", "fail", "fails", "failed", "not holds", "does not hold"],
    ),
    (UNKNOWN, &["not known"]),
    (WAITING, &["wait", "waits", "untested"]),
];

/// Returns the label that a verdict of this run has when it holds.
pub fn label_when_holding(figure: &Figure, id: &str) -> Option<String> {
    let entry = figure.entry();
    if let Some((_, label)) = entry.claims.iter().find(|(claim_id, _)| *claim_id == id) {
        return Some((*label).to_owned());
    }
    // Every other verdict has that label at the start of a run.
    let at_start = entry.open(&figure.link(false)).report().verdicts;
    at_start.into_iter().find(|verdict| verdict.id == id).map(|verdict| verdict.label)
}

/// Compares a verdict with `expected`. Returns `None` if the verdict matches.
pub fn unmet(
    verdict: &Verdict,
    expected: &str,
    label_when_holding: impl FnOnce() -> Option<String>,
) -> Option<Unmet> {
    let Verdict { id, label, .. } = verdict;
    let found = status(verdict);
    if has_status(verdict, expected) || (expected == label && !verdict.waiting) {
        return None;
    }
    let message = format!("verdict {id}: expected {expected}, found {found} ({label})");
    let text = words(expected);
    // An untested verdict contradicts no label.
    let from_label = || status_of_label(&text, &label_when_holding().filter(|_| !verdict.waiting)?);
    let is_label = text == words(label);
    let meant = if is_label { None } else { status_of_word(&text).or_else(from_label) };
    Some(match meant {
        Some(meant) if !has_status(verdict, meant) => Unmet::from(message),
        // An untested verdict has the label of one that holds, which proves nothing.
        None if is_label && verdict.waiting => Unmet {
            message: format!("{message}. Choose a run that tests the property, or expect waiting"),
            is_warning: true,
        },
        Some(_) => Unmet { message: format!("{message}. Write {found:?}"), is_warning: true },
        None => Unmet::wording(&message, &format!("one of {}", STATUSES.join(", "))),
    })
}

/// Returns the words of a text in lower case, without punctuation and with single spaces.
fn words(text: &str) -> String {
    let words = text.split(|char: char| !char.is_alphanumeric()).filter(|word| !word.is_empty());
    words.collect::<Vec<_>>().join(" ").to_lowercase()
}

/// Returns the status that a text spells, with at most one typing mistake, or in a variant.
fn status_of_word(text: &str) -> Option<&'static str> {
    let means = |(status, variants): &(&str, &[&str])| {
        strsim::osa_distance(text, status) <= 1 || variants.contains(&text)
    };
    VARIANTS.into_iter().find(means).map(|(status, _)| status)
}

/// Returns the status that a text means if it is the label of a verdict that holds, or the negation
/// of that label.
fn status_of_label(text: &str, label_when_holding: &str) -> Option<&'static str> {
    let label = words(label_when_holding);
    if text == label {
        Some(HOLDS)
    } else {
        (text.strip_prefix("not ") == Some(&label)).then_some(VIOLATED)
    }
}
