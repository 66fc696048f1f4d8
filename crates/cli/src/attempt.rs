//! `bivalent try`: searches for a run that breaks a protocol.
//!
//! The user writes the protocol as a script for a *challenge*, which sets the goals to meet. The
//! search is called an *attack*. "Won" and "lost" are from the user's point of view.

use crate::input_file::read_input;
use crate::text::wrapped;
use crate::{ExitStatus, parsers, terminal};
use adversary::{Attack, Report, Status};
use anyhow::Result;
use challenges::Challenge;
use machine::{Progress, Time};
use std::io::Write;
use std::time::{Duration, Instant};

/// Search for a run that breaks your own protocol
#[derive(clap::Args)]
#[command(after_help = NOTES)]
pub struct Args {
    /// The challenge: cap, flp, register, converge or rounds
    #[arg(value_parser = built_in)]
    challenge: &'static Challenge,
    /// The protocol, as a Rhai script; - reads standard input
    file: String,
    /// The time after which the search ends with an unknown result
    #[arg(long, value_name = "TIME", default_value = "120s", value_parser = parsers::duration)]
    timeout: Time,
    /// Print the result as one JSON object
    #[arg(long)]
    json: bool,
}

const NOTES: &str = "\
The exit status is 0 for a win, 1 if a run breaks the protocol, 2 if the result is unknown, and 3 if
the script has an error or exceeds a limit. The manual's page \"Challenges\" describes the scripts.

Examples:
  bivalent try cap store.rhai
  bivalent try register abd.rhai --json";

/// The time after the timeout in which the search may still finish its current run.
const GRACE_PERIOD: Duration = Duration::from_millis(500);

fn built_in(id: &str) -> Result<&'static Challenge, String> {
    let ids: Vec<&str> = lessons::challenges::CHALLENGES.iter().map(|it| &*it.id).collect();
    lessons::challenges::built_in(id)
        .ok_or_else(|| format!("the challenges are {}", ids.join(", ")))
}

/// Runs the search, and prints its result.
pub fn run(args: &Args, out: &mut dyn Write) -> Result<ExitStatus> {
    let source = read_input(&args.file, &args.file)?;
    let start = Instant::now();
    let timeout = Duration::from_micros(args.timeout.as_us());
    let is_overdue = move || start.elapsed() > timeout + GRACE_PERIOD;
    let report = match Attack::with_deadline(args.challenge, &source, is_overdue) {
        Ok(mut attack) => {
            while attack.work() == Progress::Working && start.elapsed() < timeout {}
            let (report, _) = attack.finish();
            report
        }
        Err(error) => Report::of_error(args.challenge, error),
    };
    if args.json {
        writeln!(out, "{}", serde_json::to_string(&report)?)?;
    } else {
        print(&report, out)?;
    }
    if let Some(error) = &report.error {
        terminal::print_stderr(&format!("bivalent: {}: {error}\n", args.file));
    }
    Ok(match report.status {
        Status::Won => ExitStatus::Holds,
        Status::Lost => ExitStatus::Violated,
        Status::Unknown => ExitStatus::Unknown,
        Status::Invalid => ExitStatus::BadInput,
    })
}

fn print(report: &Report, out: &mut dyn Write) -> Result<()> {
    let paragraph = |text: &str| wrapped(text, 0).trim_end().to_owned();
    if report.error.is_none() {
        writeln!(out, "{}\n{}", report.title, paragraph(&report.summary))?;
    }
    for bounds in &report.complete {
        writeln!(out, "{}", paragraph(&format!("Searched completely: {bounds}.")))?;
    }
    for (index, run) in report.runs.iter().enumerate() {
        let goal = report.goals.iter().find(|goal| goal.run == Some(index));
        let heading = goal.map(|goal| format!("Violated: {}", goal.label));
        writeln!(out, "\n{}", heading.as_deref().unwrap_or("The run that leads to the error"))?;
        // Moment 0 is the initial state, not a step.
        for (step, moment) in run.moments.iter().enumerate().skip(1) {
            writeln!(out, "{step:>4}  {}", moment.sentence)?;
        }
        for text in [Some(run.cause.as_str()), run.proof].into_iter().flatten() {
            writeln!(out, "{}", paragraph(text))?;
        }
        writeln!(out, "Replay: try/{}", run.link)?;
    }
    Ok(())
}
