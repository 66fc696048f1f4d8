//! Formats the details of a checked history as text.

use crate::text::{Align, pluralize, table, wrapped};
use consistency::Status;
use consistency::import::{CheckResult, OpDescription};
use history_report::CheckedHistory;

/// Maximum number of counterexample operations in the text output.
pub const SHOWN_MAX: usize = 50;

/// The maximum number of violated keys that the text output names.
const KEYS_MAX: usize = 20;

/// Formats the lines that follow the verdict. `stop_message` explains a search that ended early.
pub fn format_details(result: &CheckedHistory<'_>, stop_message: &str) -> String {
    let CheckResult { operations, steps, witness, violation_line, keys, .. } = &result.report;
    let count = pluralize(*operations as u64, "operation");
    let mut out = format!("  {count}, {}\n", pluralize(*steps, "step"));
    match result.limit() {
        Some("memory") => out.push_str("  The search reached its memory limit.\n"),
        Some("empty") => {
            out.push_str(&wrapped(&result.empty_reason(), 2));
        }
        Some("inconclusive") | None => {}
        // The remaining reason is "time", which also covers a stop signal.
        Some(_) => out.push_str(&format!("  {stop_message}\n")),
    }
    out.extend(result.coverage().iter().map(|sentence| wrapped(sentence, 2)));
    let violated = keys.iter().filter(|(_, status)| *status == Status::Violated);
    let violated = violated.map(|(key, _)| key.as_str()).collect::<Vec<_>>();
    if keys.len() > 1 && !violated.is_empty() {
        let more = if violated.len() > KEYS_MAX { ", …" } else { "" };
        let listed = violated[..violated.len().min(KEYS_MAX)].join(", ") + more;
        let total = keys.len();
        out.push_str(&wrapped(
            &format!("Keys that are not {} (out of {total}): {listed}", result.criterion()),
            2,
        ));
        let undecided = keys.iter().filter(|(_, it)| matches!(it, Status::Unknown(_))).count();
        if undecided > 0 {
            let undecided = pluralize(undecided as u64, "key");
            let note = format!(
                "The check stopped with {undecided} undecided, so this list may be incomplete."
            );
            out.push_str(&wrapped(&note, 2));
        }
    }
    out.push_str(&format_isolation(result));
    if let Some(heading) = result.heading() {
        out.push_str(&format!("\n{heading}:\n"));
        let nearest = nearest(witness, *violation_line);
        let rows = nearest.iter().map(|op| result.row(op).to_vec()).collect::<Vec<_>>();
        let rows = table(&[Align::Left; 4], &rows);
        rows.lines().for_each(|line| out.push_str(&format!("  {line}\n")));
        if witness.len() > nearest.len() {
            let more = witness.len() - nearest.len();
            out.push_str(&format!(
                "  and {more} more, farther from line {}\n",
                violation_line.unwrap_or(0)
            ));
        }
    }
    if let Some(reason) = result.explanation() {
        out.push('\n');
        out.push_str(&wrapped(&format!("Why: {reason}."), 0));
    }
    let notes = result.notes().join(" ");
    if !notes.is_empty() {
        out.push('\n');
        out.push_str(&wrapped(&notes, 0));
    }
    out
}

/// Returns the counterexample operations that end closest to `violation_line`, the line at which
/// the history first becomes invalid.
fn nearest(witness: &[OpDescription], violation_line: Option<usize>) -> Vec<&OpDescription> {
    let distance =
        |op: &&OpDescription| violation_line.unwrap_or(0).abs_diff(op.end_line.unwrap_or(op.line));
    let mut nearest: Vec<&OpDescription> = witness.iter().collect();
    nearest.sort_by_key(distance);
    nearest.truncate(SHOWN_MAX);
    nearest.sort_by_key(|op| op.line);
    nearest
}

/// Formats the result for each isolation level, and the anomalies found.
fn format_isolation(result: &CheckedHistory<'_>) -> String {
    let CheckResult { models: levels, anomalies, .. } = &result.report;
    if levels.is_empty() {
        return String::new();
    }
    let mut out = "\nIsolation:\n".to_owned();
    for &(level, status) in levels {
        out.push_str(&format!(
            "  {} {}\n",
            lab::glyph(history_report::verdict_status(status)),
            level.name()
        ));
    }
    if !anomalies.is_empty() {
        let names: Vec<&str> = anomalies.iter().map(|anomaly| anomaly.name).collect();
        out.push_str(&wrapped(&format!("Anomalies: {}", names.join(", ")), 2));
    }
    out
}
