//! Formats the results of `bivalent try`: the full report of one script, or a line for each.

use crate::text::wrapped;
use anyhow::Result;
use challenge_format::Challenge;
use script_adversary::{Report, RunKind, RunReport, Status};
use serde::Serialize;
use serde_json::json;
use std::io::Write;

/// Keeps a user's text from breaking or overwriting a line of the output.
pub fn one_line(text: &str) -> String {
    text.replace(char::is_control, "\u{fffd}")
}

fn paragraph(text: &str) -> String {
    wrapped(text, 0).trim_end().to_owned()
}

/// Prints the outcome, the extent of the search, and each run.
pub fn print(report: &Report, out: &mut dyn Write) -> Result<()> {
    if report.error.is_none() {
        writeln!(out, "{}\n{}", report.title, paragraph(&report.summary))?;
    }
    // The summary of a win already says how far the search went.
    let lists_bounds = report.status != Status::Won;
    for bounds in report.complete.iter().filter(|_| lists_bounds) {
        writeln!(out, "{}", paragraph(&format!("Searched completely: {bounds}.")))?;
    }
    // A longer search cannot change a defeat or an error.
    if matches!(report.status, Status::Won | Status::Unknown) && !report.unfinished.is_empty() {
        for bounds in report.unfinished.iter().filter(|_| lists_bounds) {
            writeln!(out, "{}", paragraph(&format!("Not searched completely: {bounds}.")))?;
        }
        for advice in &report.advice {
            writeln!(out, "{}", paragraph(advice))?;
        }
        writeln!(out, "To search further, raise --budget. That may need a longer --timeout.")?;
    }
    for (index, run) in report.runs.iter().enumerate() {
        let heading = match report.goals.iter().find(|goal| goal.run == Some(index)) {
            Some(goal) => format!("Violated: {}", goal.label),
            None if run.kind == RunKind::Stall => "A run that makes no progress".to_owned(),
            None => "The run that leads to the error".to_owned(),
        };
        writeln!(out, "\n{heading}")?;
        print_run(run, out)?;
    }
    Ok(())
}

fn print_run(run: &RunReport, out: &mut dyn Write) -> Result<()> {
    for (step, moment) in run.moments.iter().enumerate() {
        if run.kind == RunKind::Stall && run.repeats_from == Some(step) {
            writeln!(out, "      The repeating part:")?;
        }
        // Moment 0 is the initial state, not a step.
        if step > 0 {
            writeln!(out, "{step:>4}  {}", one_line(&moment.sentence))?;
        }
        for line in moment.prints.iter().flat_map(|text| text.lines()) {
            writeln!(out, "      | {}", one_line(line))?;
        }
    }
    for text in [Some(run.cause.as_str()), run.proof].into_iter().flatten() {
        writeln!(out, "{}", paragraph(text))?;
    }
    writeln!(out, "Replay: try/{}", run.link)?;
    Ok(())
}

/// Returns a script's row: its file in a column of `width` characters, its status, and the reason.
pub fn row(file: &str, width: usize, result: &Result<Report>) -> String {
    let (status, reason) = match result {
        Ok(report) => status_and_reason(report),
        Err(error) => ("invalid", format!("{error:#}")),
    };
    one_line(format!("{file:<width$}  {status:<7}  {reason}").trim_end())
}

fn status_and_reason(report: &Report) -> (&'static str, String) {
    match report.status {
        Status::Won => ("won", String::new()),
        Status::Lost => {
            let violated = report.goals.iter().filter(|goal| goal.run.is_some());
            let labels: Vec<&str> = violated.map(|goal| goal.label).collect();
            ("lost", format!("Violated: {}", labels.join(", ")))
        }
        Status::Unknown if report.runs.is_empty() => ("unknown", report.summary.clone()),
        Status::Unknown => ("unknown", "A run makes no progress.".to_owned()),
        Status::Invalid => ("invalid", report.error.as_ref().map_or_default(ToString::to_string)),
    }
}

/// Returns a script's report as JSON, with the added field `file`.
pub fn json_line(challenge: &Challenge, file: &str, result: &Result<Report>) -> Result<String> {
    #[derive(Serialize)]
    struct Line<'a> {
        file: &'a str,
        #[serde(flatten)]
        report: &'a Report,
    }
    Ok(match result {
        Ok(report) => serde_json::to_string(&Line { file, report })?,
        Err(error) => {
            let error = json!({ "line": 0, "message": format!("{error:#}") });
            let line = json!({
                "file": file, "challenge": challenge.id, "status": Status::Invalid, "error": error,
                "goals": [], "runs": [],
            });
            line.to_string()
        }
    })
}
