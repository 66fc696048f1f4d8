//! `bivalent mdbook`: the mdBook preprocessor.

use crate::ExitStatus;
use anyhow::Result;
use mdbook_bivalent::preprocessor;

/// Turn the bivalent blocks of an mdBook into figures
#[derive(clap::Args)]
#[command(after_help = NOTES)]
pub struct Args {
    #[command(flatten)]
    call: preprocessor::Args,
}

const NOTES: &str = "\
mdBook runs this command, and passes the book on standard input. Name the command in book.toml.

Example:
  [preprocessor.bivalent]
  command = \"bivalent mdbook\"";

/// Expands a book. The output bypasses the filter for terminals, which would alter the book's text.
pub fn run(args: &Args) -> Result<ExitStatus> {
    preprocessor::run(&args.call).map(|()| ExitStatus::Holds)
}
