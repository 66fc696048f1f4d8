//! Prints the details of a checked history as text.

use crate::text::{Align, pluralize, table, wrapped};
use consistency::Status;
use consistency::import::{CheckResult, OpDescription};
use history_report::{CheckedHistory, verdict_status};
use std::io::{self, Write};

/// Maximum number of counterexample operations in the text output.
pub const SHOWN_MAX: usize = 50;

/// The maximum number of violated keys that the text output names.
const KEYS_MAX: usize = 20;

/// Prints the lines that follow the verdict. `stop_message` explains a search that ended early.
pub fn print_details(
    result: &CheckedHistory<'_>,
    stop_message: &str,
    out: &mut dyn Write,
) -> io::Result<()> {
    let CheckResult { operations, steps, witness, violation_line, keys, .. } = &result.report;
    let count = pluralize(*operations as u64, "operation");
    writeln!(out, "  {count}, {}", pluralize(*steps, "step"))?;
    let mut sentences = result.coverage();
    match result.limit() {
        Some("memory") => writeln!(out, "  The search reached its memory limit.")?,
        Some("empty") => write!(out, "{}", wrapped(&result.empty_reason(), 2))?,
        Some("inconclusive") | None => {}
        // The remaining reason is "time", which also covers a stop signal.
        Some(_) => writeln!(out, "  {stop_message}")?,
    }
    let violated = keys.iter().filter(|(_, status)| *status == Status::Violated);
    let violated = violated.map(|(key, _)| key.as_str()).collect::<Vec<_>>();
    if keys.len() > 1 && !violated.is_empty() {
        let more = if violated.len() > KEYS_MAX { ", …" } else { "" };
        let listed = violated[..violated.len().min(KEYS_MAX)].join(", ") + more;
        let (criterion, total) = (result.criterion(), keys.len());
        sentences.push(format!("Keys that are not {criterion} (out of {total}): {listed}"));
        let undecided = keys.iter().filter(|(_, it)| matches!(it, Status::Unknown(_))).count();
        if undecided > 0 {
            let undecided = pluralize(undecided as u64, "key");
            sentences.push(format!(
                "The check stopped with {undecided} undecided, so this list may be incomplete."
            ));
        }
    }
    sentences.iter().try_for_each(|sentence| write!(out, "{}", wrapped(sentence, 2)))?;
    print_isolation(result, out)?;
    if let Some(heading) = result.heading() {
        writeln!(out, "\n{heading}:")?;
        let nearest = nearest(witness, *violation_line);
        let rows = nearest.iter().map(|op| result.row(op).to_vec()).collect::<Vec<_>>();
        table(&[Align::Left; 4], &rows).lines().try_for_each(|line| writeln!(out, "  {line}"))?;
        if let more @ 1.. = witness.len() - nearest.len() {
            writeln!(out, "  and {more} more, farther from line {}", violation_line.unwrap_or(0))?;
        }
    }
    if let Some(reason) = result.explanation() {
        write!(out, "\n{}", wrapped(&format!("Why: {reason}."), 0))?;
    }
    let notes = result.notes().join(" ");
    if notes.is_empty() { Ok(()) } else { write!(out, "\n{}", wrapped(&notes, 0)) }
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

/// Prints the result for each isolation level, and the anomalies found.
fn print_isolation(result: &CheckedHistory<'_>, out: &mut dyn Write) -> io::Result<()> {
    let CheckResult { models: levels, anomalies, .. } = &result.report;
    if levels.is_empty() {
        return Ok(());
    }
    writeln!(out, "\nIsolation:")?;
    for &(level, status) in levels {
        writeln!(out, "  {} {}", lab::glyph(verdict_status(status)), level.name())?;
    }
    if !anomalies.is_empty() {
        let names: Vec<&str> = anomalies.iter().map(|anomaly| anomaly.name).collect();
        write!(out, "{}", wrapped(&format!("Anomalies: {}", names.join(", ")), 2))?;
    }
    Ok(())
}
