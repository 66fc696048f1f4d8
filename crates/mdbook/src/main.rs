//! `mdbook-bivalent`, which does the same as `bivalent mdbook`. mdBook finds it by its name.

use clap::Parser;
use mdbook_bivalent::preprocessor;
use std::process::ExitCode;

/// An mdBook preprocessor that turns bivalent code blocks into live figures or static images.
///
/// mdBook runs this program. It reads a book on standard input and writes it to standard output.
#[derive(Parser)]
#[command(name = "mdbook-bivalent", version)]
struct Cli {
    #[command(flatten)]
    args: preprocessor::Args,
}

fn main() -> ExitCode {
    match preprocessor::run(&Cli::parse().args) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            preprocessor::log(&format!("{error:#}"));
            ExitCode::FAILURE
        }
    }
}
