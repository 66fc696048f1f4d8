//! `bivalent scenario`: compiles a scenario text to a link.

use crate::terminal::print_stderr;
use crate::{ExitStatus, input_file};
use anyhow::{Result, anyhow};
use machine::Time;
use scenario::{CompiledLine, ScenarioWarning};
use std::io::Write;

/// Compile a scenario to a link
#[derive(clap::Args)]
#[command(after_help = NOTES)]
pub struct Args {
    /// The scenario's file, or - for standard input
    file: String,
    /// Print the link without the scenario's text, so that its times are fixed
    #[arg(long)]
    plain: bool,
}

const NOTES: &str = "\
Prints the link, and each statement's time on standard error. A false `expect` gives status 1.
If you edit a setting in the link, the scenario is performed again under the new settings.

Example:
  printf 'cap?n=3\\nAlice writes 1 at A\\nBob reads at B\\n' | bivalent scenario -";

/// Prints the link, even if an expectation is false, so that the author can look at the run.
pub fn run(args: &Args, out: &mut dyn Write) -> Result<ExitStatus> {
    let name = input_file::name_of(&args.file);
    let text = input_file::read_at_most(&args.file, name, scenario::BYTES_MAX as u64)?;
    let warn = |warnings: &[ScenarioWarning]| {
        for warning in warnings {
            print_stderr(&format!("warning: {name}:{}: {}\n", warning.line, warning.message));
        }
    };
    let compiled = scenario::compile(&text, catalogue::ENTRIES).map_err(|error| {
        warn(&error.warnings);
        anyhow!("{name}:{}: {}", error.line, error.explanation())
    })?;
    let source: Vec<&str> = text.lines().map(str::trim).collect();
    let statement = |line: &CompiledLine| source.get(line.line - 1).copied().unwrap_or_default();
    for line in &compiled.lines {
        let start = format!("{:>4}  {:<12}", line.line, format!("{} s", Time::us(line.start_us)));
        print_stderr(&format!("{start}{}\n", statement(line)));
        if let Some(matched) = &line.matched {
            print_stderr(&format!("{}  {matched}\n", " ".repeat(start.len())));
        }
    }
    warn(&compiled.warnings);
    let with_text = if args.plain {
        None
    } else {
        scenario::permalink(&compiled.link, &text, catalogue::ENTRIES)
    };
    if with_text.is_none() && !args.plain {
        print_stderr(&format!("warning: {name}: the text is too long for the link to carry it\n"));
    }
    writeln!(out, "{}", with_text.as_ref().unwrap_or(&compiled.link))?;
    let mut status = ExitStatus::Holds;
    for line in compiled.unmet() {
        let actual = line.expectation.as_ref().map_or("", |result| &result.message);
        print_stderr(&format!("{name}:{}: the expectation is false: {actual}\n", line.line));
        status = ExitStatus::Violated;
    }
    Ok(status)
}
