//! `bivalent shrink`: the smallest run that still has a verdict.

use crate::stop::Stop;
use crate::{Status, open, text};
use anyhow::Result;
use lab::shrink::{Error, Shrink};
use std::io::Write;

/// Find the smallest run in which a verdict is still violated
#[derive(clap::Args)]
#[command(after_help = NOTES)]
pub struct Asked {
    /// What a page's address ends in, or the whole address: cap?mode=ap
    link: String,
    /// The verdict, as `bivalent run --json` names it; without it, the first
    /// that is violated
    #[arg(long, value_name = "ID", verbatim_doc_comment)]
    verdict: Option<String>,
}

const NOTES: &str = "\
It prints the link to a run with as few kinds of fault as it finds, no intervention that is not
needed, and an end soon after the verdict has fallen. Where a kind of fault is switched off, 40
seeds are tried, and crashes at random become crashes by hand. Each run is made and judged.
Interrupted, it prints the smallest run so far, with the status 2.

Examples:
  bivalent shrink 'cap?mode=ap&loss=5%&crash=20&len=20s'
  bivalent run \"$(bivalent shrink 'cap?mode=ap' --verdict linearizable)\"";

/// Shrinks.
pub fn run(asked: &Asked, out: &mut dyn Write) -> Result<Status> {
    let begun = Shrink::new(&asked.link, asked.verdict.as_deref()).map_err(|error| {
        let none = if let Error::NoDiagram(none) = &error { Some(none) } else { None };
        open::explained(&error, none)
    });
    let (mut shrink, issues) = begun?;
    issues.iter().for_each(open::note);
    let stop = Stop::watch()?;
    let done = loop {
        if stop.is_wanted() {
            break false;
        }
        if !shrink.work() {
            break true;
        }
    };
    writeln!(out, "{}", shrink.link())?;
    text::say(&format!("{}\n", shrink.in_words()));
    Ok(if done { Status::Holds } else { Status::Unknown })
}
