//! `bivalent mdbook`: the mdBook preprocessor.

use crate::ExitStatus;
use anyhow::Result;
use mdbook_bivalent::preprocessor;

/// Turn the bivalent blocks of an mdBook into figures
#[derive(clap::Args)]
// Only mdBook calls the subcommand `supports`.
#[command(after_help = NOTES, disable_help_subcommand = true)]
#[command(mut_subcommand("supports", |it| it.hide(true)))]
pub struct Args {
    #[command(flatten)]
    call: preprocessor::Args,
}

const NOTES: &str = "\
Example for book.toml:
  [preprocessor.bivalent]
  command = \"bivalent mdbook\"";

/// Expands a book. The output bypasses the filter for terminals, which would alter the book's text.
pub fn run(args: &Args) -> Result<ExitStatus> {
    preprocessor::run(&args.call).map(|()| ExitStatus::Holds)
}
