//! `bivalent story link`: prints the link that opens a story in a browser.

use super::{StoryFile, messages};
use crate::{ExitStatus, terminal};
use anyhow::{Result, anyhow, bail};
use std::io::Write;

#[derive(clap::Args)]
pub struct Args {
    #[command(flatten)]
    source: StoryFile,
    /// The address of your copy of the site
    #[arg(long, value_name = "URL", default_value = "/bivalent/")]
    base: String,
    /// The step at which the story opens, starting at 1
    #[arg(long, value_name = "N", default_value_t = 1)]
    step: usize,
}

/// Prints the link.
pub fn run(Args { source, base, step }: &Args, out: &mut dyn Write) -> Result<ExitStatus> {
    if base.contains(['?', '#']) {
        bail!("--base {base:?} must be the address of the site's folder, without ? or #");
    }
    let base = base.trim().replace(' ', "%20");
    let mut story = source.published_story()?;
    let status = source.play(&story, |_| {})?.status();
    let mut address = story.address(&base, *step);
    if address.is_err() && story.own_translation().is_some() {
        // A translated story's link shows neither "Controls" nor "Share".
        messages::drop_optional_translations(&mut story)?;
        address = story.address(&base, *step);
        if address.is_ok() {
            terminal::print_stderr(
                "warning: the translations are too large for a link, so the link leaves out those \
                 that only story messages --all lists\n",
            );
        }
    }
    let address = address.map_err(|message| anyhow!("{}: {message}", source.name()))?;
    writeln!(out, "{address}")?;
    Ok(status)
}
