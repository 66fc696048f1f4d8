//! `bivalent merge`: the parts of a sweep, made one.

use crate::sweep::Form;
use crate::{Status, text};
use anyhow::{Context, Result};
use lab::sweep::Merge;
use std::io::Write;
use std::path::PathBuf;

/// Make the parts of a sweep one
#[derive(clap::Args)]
#[command(after_help = NOTES)]
pub struct Asked {
    /// What `bivalent sweep --shard I/N` wrote
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    #[command(flatten)]
    form: Form,
}

const NOTES: &str = "\
The result is exactly that of the same sweep without --shard. Parts from an earlier version
merge if that version wrote all of them. Parts of mixed versions or of different sweeps are refused,
and so is a sweep with a missing or repeated run.

Example:
  bivalent merge part-*.json --csv > sweep.csv";

/// Merges.
pub fn run(asked: &Asked, out: &mut dyn Write) -> Result<Status> {
    let Asked { files, form } = asked;
    let mut merge = Merge::default();
    for file in files {
        let name = file.display().to_string();
        let text = std::fs::read_to_string(file).with_context(|| name.clone())?;
        merge.add(&name, &text)?;
    }
    let earlier = merge.earlier_writer().map(str::to_owned);
    let (plan, outcomes) = merge.finish()?;
    if let Some(writer) = earlier {
        text::say(&format!(
            "note: These numbers were measured by {writer}, which wrote the parts.\n"
        ));
    }
    form.check(&plan)?;
    out.write_all(form.show(&plan, &outcomes)?.as_bytes())?;
    Ok(Status::Holds)
}
