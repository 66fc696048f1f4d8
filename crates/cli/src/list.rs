//! `bivalent list`: prints the catalogue of diagrams.

use crate::{ExitStatus, text};
use anyhow::Result;
use catalogue::ENTRIES;
use content::lessons;
use figure::wire::DiagramSummary;
use std::io::Write;

/// List the diagrams and their example links
#[derive(clap::Args)]
#[command(after_help = NOTES)]
pub struct Args {
    /// Print a JSON array with one object per diagram
    #[arg(long)]
    json: bool,
}

const NOTES: &str = "\
Prints each diagram's number, its id, its title, its purpose and links to its
examples. Every link to a diagram starts with the diagram's id.

Examples:
  bivalent list
  bivalent list --json | jq -r '.[].id'";

/// Lists the diagrams.
pub fn run(args: &Args, out: &mut dyn Write) -> Result<ExitStatus> {
    if args.json {
        let summaries: Vec<_> = ENTRIES.iter().map(|entry| DiagramSummary::of(entry)).collect();
        writeln!(out, "{}", serde_json::to_string(&summaries)?)?;
        return Ok(ExitStatus::Holds);
    }
    for entry in ENTRIES {
        writeln!(out, "{:>2}  {}  {}", entry.number, entry.id, entry.title)?;
        write!(out, "{}", text::wrapped(entry.purpose, 4))?;
        for (example, run) in lessons::of(entry.id).examples.iter().zip(entry.examples) {
            writeln!(out, "    {}:\n      {}", example.title, entry.link_to(run))?;
        }
    }
    Ok(ExitStatus::Holds)
}
