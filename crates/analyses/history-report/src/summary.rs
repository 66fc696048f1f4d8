//! The result of a check as the texts and lists that the page `check/` shows. The *witness* is the
//! set of operations that prove a violation.

use crate::draw::ARROWS_MAX;
use crate::timeline::{Span, Timeline, TimelineOutline};
use crate::{CheckedHistory, sentence, verdict_status};
use consistency::Status;
use consistency::import::CheckResult;
use figure::{TextAlternative, VerdictStatus};
use i18n::tr;
use serde::Serialize;

/// The largest number of rows in a table of operations.
pub(crate) const ROWS_MAX: usize = 200;

/// The largest number of keys that are listed.
const KEYS_MAX: usize = 50;

/// The result of a check, as a page shows it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct CheckSummary {
    /// The verdict.
    pub status: VerdictStatus,
    /// The verdict as text, such as "not linearizable".
    pub label: String,
    /// The reason for an unknown verdict, such as `time`. It is empty if the verdict is known.
    pub limit: &'static str,
    /// The sentence under the verdict.
    pub sentence: String,
    /// The caption of the picture.
    pub explanation: String,
    /// Sentences on the model, and on the operations that were checked or skipped.
    pub coverage: Vec<String>,
    /// Further remarks, as sentences.
    pub notes: Vec<String>,
    /// The last operations of the witness. The table has no rows if there is no witness.
    pub witness: TextAlternative,
    /// The heading of `parts`.
    pub parts_title: &'static str,
    /// The verdict for each isolation level, or for each key if there are several.
    pub parts: Vec<CheckedPart>,
    /// The number of keys that `parts` leaves out.
    pub unlisted_parts: usize,
    /// An SVG picture of the cycle of transactions. It is empty if there is no cycle.
    pub cycle: String,
    /// The timeline of the whole history.
    pub history: TimelineOutline,
    /// The timeline of the witness alone, if there is a witness.
    pub counterexample: Option<TimelineOutline>,
}

/// The verdict for one key or one isolation level.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct CheckedPart {
    /// The name of the key or of the level.
    pub name: String,
    /// The verdict.
    pub status: VerdictStatus,
}

impl CheckSummary {
    pub(crate) fn new(
        checked: &CheckedHistory<'_>,
        full_timeline: &Timeline,
        counterexample: Option<&Timeline>,
    ) -> Self {
        let CheckResult { keys, models, .. } = &checked.report;
        let part =
            |name: &str, status| CheckedPart { name: name.into(), status: verdict_status(status) };
        let mut keys: Vec<_> = keys.iter().filter(|_| keys.len() > 1).collect();
        machine::sort_by_key(&mut keys, |(_, status)| match status {
            Status::Violated => 0,
            Status::Unknown(_) => 1,
            Status::Holds => 2,
        });
        let listed = keys
            .iter()
            .take(KEYS_MAX)
            .map(|(key, status)| part(if key.is_empty() { tr!("no key") } else { key }, *status));
        let levels = models.iter().map(|(level, status)| part(level.name(), *status));
        Self {
            status: checked.status(),
            label: checked.label(),
            limit: checked.limit().unwrap_or_default(),
            sentence: headline_sentence(checked),
            explanation: real_time_order(checked, full_timeline)
                .unwrap_or_else(|| explanation(checked)),
            coverage: checked.coverage(),
            notes: checked.notes(),
            witness: witness_table(checked),
            parts_title: if models.is_empty() { tr!("Keys") } else { tr!("Isolation levels") },
            parts: listed.chain(levels).collect(),
            unlisted_parts: keys.len().saturating_sub(KEYS_MAX),
            cycle: checked.cycle_svg().unwrap_or_default(),
            history: full_timeline.outline(),
            counterexample: counterexample.map(Timeline::outline),
        }
    }
}

fn headline_sentence(checked: &CheckedHistory<'_>) -> String {
    match checked.status() {
        VerdictStatus::Violated => checked.heading().as_deref().map_or_default(sentence),
        VerdictStatus::Unknown if checked.limit() == Some("empty") => checked.empty_reason(),
        VerdictStatus::Unknown => checked.explanation().map_or_default(sentence),
        VerdictStatus::Holds if let skipped @ 1.. = checked.history.coverage.nil_reads => {
            tr!("The check skipped {count} read of nil, and found no contradiction in the rest."
                | "The check skipped {count} reads of nil, and found no contradiction in the rest."
                    % skipped)
        }
        VerdictStatus::Holds if checked.history.model().is_linearizability() => {
            tr!("There is an order of all operations that explains every response.").into()
        }
        VerdictStatus::Holds => {
            tr!("No response in the history contradicts this guarantee.").into()
        }
    }
}

/// Describes the arrows of a short counterexample as text, from the earliest to the latest.
fn real_time_order(checked: &CheckedHistory<'_>, full_timeline: &Timeline) -> Option<String> {
    if !checked.history.model().is_linearizability() || full_timeline.witness.len() > ARROWS_MAX / 2
    {
        return None;
    }
    let name = |span: &Span| checked.history.operation(span.operation).text;
    let mut text = String::new();
    for [(_, earlier), (_, later)] in full_timeline.precedences() {
        text += &tr!(
            "“{earlier}” had returned before “{later}” began.",
            earlier = name(earlier),
            later = name(later)
        );
        text.push(' ');
    }
    let (_, last) = full_timeline.focus().filter(|_| !text.is_empty())?;
    Some(
        text + &tr!(
            "No order that respects real time can explain “{operation}”.",
            operation = name(&last)
        ),
    )
}

fn explanation(checked: &CheckedHistory<'_>) -> String {
    let legend = match checked.status() {
        VerdictStatus::Violated => tr!("The red operations contradict each other."),
        VerdictStatus::Holds if checked.history.model().is_linearizability() => {
            tr!("A blue tick marks the moment at which each operation takes effect in a valid \
                 order.")
        }
        VerdictStatus::Holds | VerdictStatus::Unknown => "",
    };
    let usage = tr!("Drag the picture to move it, or select an operation for details.");
    let help = || format!("{legend} {usage}").trim_start().to_owned();
    checked.explanation().map_or_else(help, sentence)
}

fn witness_table(checked: &CheckedHistory<'_>) -> TextAlternative {
    let witness = &checked.report.witness;
    let unlisted = witness.len().saturating_sub(ROWS_MAX);
    let caption = match unlisted {
        0 => String::new(),
        _ => tr!("The last {limit} of {total} operations", total = witness.len(), limit = ROWS_MAX),
    };
    let header =
        [tr!("Process"), tr!("Operation"), tr!("Lines"), tr!("Time")].map(str::to_owned).to_vec();
    let rows = witness[unlisted..].iter().map(|op| checked.row(op).to_vec()).collect();
    TextAlternative { caption, header, rows }
}
