//! `mdbook-bivalent`, which does the same as `bivalent mdbook`. mdBook finds it by its name.

use clap::Parser;
use mdbook_bivalent::preprocessor;
use std::process::ExitCode;
use std::{panic, thread};

/// An mdBook preprocessor that turns bivalent code blocks into live figures or static images.
///
/// mdBook runs this program. It reads a book on standard input and writes it to standard output.
#[derive(Parser)]
#[command(name = "mdbook-bivalent", version)]
struct Cli {
    #[command(flatten)]
    args: preprocessor::Args,
}

/// The stack size that Linux gives a main thread. Windows gives only 1 MB.
const STACK_SIZE: usize = 8 << 20;

fn main() -> ExitCode {
    match thread::Builder::new().stack_size(STACK_SIZE).spawn(run_program) {
        Ok(program) => program.join().unwrap_or_else(|payload| panic::resume_unwind(payload)),
        // A system that refuses a further thread may still have a large enough stack.
        Err(_) => run_program(),
    }
}

fn run_program() -> ExitCode {
    match preprocessor::run(&Cli::parse().args) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            preprocessor::log(&format!("{error:#}"));
            ExitCode::FAILURE
        }
    }
}
