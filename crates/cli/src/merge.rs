//! `bivalent merge`: combines the shards of a sweep.

use crate::sweep::OutputArgs;
use crate::{ExitStatus, input_file, terminal};
use anyhow::{Context, Result};
use lab::sweep::ShardMerger;
use std::io::Write;
use std::path::PathBuf;

/// Merge the shards of a sweep into one result
#[derive(clap::Args)]
#[command(after_help = NOTES)]
pub struct Args {
    /// The shard files that `bivalent sweep --shard I/N` wrote
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    #[command(flatten)]
    output: OutputArgs,
}

const NOTES: &str = "\
The result is identical to that of the same sweep without --shard. Shards from an earlier version
can be merged if that version wrote all of them. The merge fails if the shards come from different
versions or different sweeps, or if a run is missing or duplicated.

Example:
  bivalent merge part-*.json --csv > sweep.csv";

/// Merges the shard files and prints the result.
pub fn run(args: &Args, out: &mut dyn Write) -> Result<ExitStatus> {
    let Args { files, output } = args;
    let mut merger = ShardMerger::default();
    for file in files {
        let name = file.display().to_string();
        // A shard of a large sweep may exceed the size limit of other input files.
        let bytes = std::fs::read(file).with_context(|| name.clone())?;
        merger.add(&name, &input_file::decode_input(bytes, &name)?)?;
    }
    let earlier_writer = merger.earlier_writer().map(str::to_owned);
    let (plan, outcomes) = merger.finish()?;
    if let Some(writer) = earlier_writer {
        terminal::print_stderr(&format!(
            "note: These results were measured by {writer}, which wrote the shards.\n"
        ));
    }
    output.check(&plan)?;
    out.write_all(output.format(&plan, &outcomes)?.as_bytes())?;
    Ok(ExitStatus::Holds)
}
