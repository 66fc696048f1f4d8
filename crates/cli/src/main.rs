//! The `bivalent` command: runs diagrams, checks histories and models, and renders images.
//!
//! This crate only parses arguments, reads and writes files, and prints. Logic that the web pages
//! also need belongs in the crates that both share.

// `eprint!` panics if standard error is closed. Use `terminal::print_stderr` instead.
#![deny(clippy::print_stderr)]

mod completions;
mod list;
mod run;

mod compare;
mod merge;
mod shrink;
mod sweep;

mod attempt;
mod capsule;
mod database;
mod explore;
mod judge;
mod quorum;
mod render;
mod scenario;
mod story;

mod docs;
mod mdbook;
mod messages;
mod serve;
mod site;

mod input_file;
mod interrupt;
mod open;
mod parsers;
mod pipe;
mod progress;
mod terminal;
mod text;

use anyhow::{Result, bail};
use clap::error::{ContextKind, ContextValue, ErrorKind};
use clap::{CommandFactory, FromArgMatches, Parser, Subcommand};
use figure::VerdictStatus;
use std::io::{self, BufWriter, Write};
use std::process::ExitCode;
use std::{panic, thread};

/// The exit status of a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ExitStatus {
    /// The checked property holds, or the command checks no property and succeeded.
    Holds = 0,
    /// The checked property is violated.
    Violated = 1,
    /// The check ended without a result.
    Unknown = 2,
    /// The arguments or the input are invalid.
    BadInput = 3,
}

impl From<VerdictStatus> for ExitStatus {
    fn from(status: VerdictStatus) -> Self {
        match status {
            VerdictStatus::Holds => Self::Holds,
            VerdictStatus::Violated => Self::Violated,
            VerdictStatus::Unknown => Self::Unknown,
        }
    }
}

/// Simulate distributed systems, check histories and models, and render diagrams.
#[derive(Parser)]
#[command(
    name = "bivalent",
    version,
    after_help = "Run `bivalent help COMMAND` for details and examples. The manual describes the \
                  JSON\nand CSV fields under \"Output formats\"."
)]
struct Cli {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    List(list::Args),
    Run(run::Args),
    Sweep(sweep::Args),
    Merge(merge::Args),
    Shrink(shrink::Args),
    Compare(compare::Args),
    Judge(judge::Args),
    Explore(explore::Args),
    Try(attempt::Args),
    Quorum(quorum::Args),
    Capsule(capsule::Args),
    Scenario(scenario::Args),
    Database(database::Args),
    Render(render::Args),
    Story(story::Args),
    Mdbook(mdbook::Args),
    Site(site::Args),
    Serve(serve::Args),
    Docs(docs::Args),
    Completions(completions::Args),
    #[command(hide = true)]
    Messages(messages::Args),
}

impl Command {
    fn run(&self, out: &mut dyn Write) -> Result<ExitStatus> {
        match self {
            Self::List(args) => list::run(args, out),
            Self::Run(args) => run::run(args, out),
            Self::Sweep(args) => sweep::run(args, out),
            Self::Merge(args) => merge::run(args, out),
            Self::Shrink(args) => shrink::run(args, out),
            Self::Compare(args) => compare::run(args, out),
            Self::Judge(args) => judge::run(args, out),
            Self::Explore(args) => explore::run(args, out),
            Self::Try(args) => attempt::run(args, out),
            Self::Quorum(args) => quorum::run(args, out),
            Self::Capsule(args) => capsule::run(args, out),
            Self::Scenario(args) => scenario::run(args, out),
            Self::Database(args) => database::run(args, out),
            Self::Render(args) => render::run(args, out),
            Self::Story(args) => story::run(args, out),
            Self::Mdbook(args) => mdbook::run(args),
            Self::Site(args) => site::run(args, out),
            Self::Serve(args) => serve::run(args, out),
            Self::Docs(args) => docs::run(args, out),
            Self::Completions(args) => completions::run(args, out),
            Self::Messages(args) => messages::run(args, out),
        }
    }
}

/// The meaning of each exit status, as shown in the help.
const STATUSES: &str = "\
0  success: the checked property holds, or the command checks no property
1  the checked property is violated
2  the result is unknown: the search ended early, or there was nothing to check
3  invalid input: the error message names the problem
";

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
    ::scenario::perform_edited_links();
    let stdout = pipe::DiscardWhenClosed::new(io::stdout().lock());
    let mut out = terminal::Sanitized(BufWriter::new(stdout));
    let result = parse_and_run(&mut out).and_then(|status| {
        out.flush()?;
        Ok(status)
    });
    let status = result.unwrap_or_else(|error| {
        terminal::print_stderr(&format!("bivalent: {error:#}\n"));
        ExitStatus::BadInput
    });
    ExitCode::from(status as u8)
}

fn parse_and_run(out: &mut dyn Write) -> Result<ExitStatus> {
    let matches = match command().try_get_matches() {
        Ok(matches) => matches,
        // clap returns the output of `--help` and `--version` as an error.
        Err(error) if !error.use_stderr() => {
            write!(out, "{}", error.render())?;
            return Ok(ExitStatus::Holds);
        }
        Err(error) => bail!("{}", usage_error(&error)),
    };
    Cli::from_arg_matches(&matches)?.command.run(out)
}

/// The message for an argument error, without clap's `error:` prefix.
fn usage_error(error: &clap::Error) -> String {
    let text = error.render().to_string();
    let message = text.strip_prefix("error: ").unwrap_or(&text).trim_end();
    match (error.kind(), error.get(ContextKind::InvalidSubcommand)) {
        (ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand, _) => {
            "no command was given; run `bivalent --help` to list the commands".to_owned()
        }
        // clap quotes a wrong argument, which may be part of a connection string.
        (kind, _) if may_have_secrets() => format!(
            "{kind}; the arguments are not quoted, because they could contain a password\n\
             Run `bivalent help database` for the valid arguments."
        ),
        (_, Some(ContextValue::String(name))) => {
            let cli = Cli::command();
            let listed = cli.get_subcommands().filter(|command| !command.is_hide_set());
            let names = listed.map(clap::Command::get_name);
            format!("unknown command {name:?}{}", text::suggestion(name, names))
        }
        _ => message.to_owned(),
    }
}

/// Returns true if the command is `database`, or if a connection string has taken its place.
fn may_have_secrets() -> bool {
    let arguments = std::env::args_os().skip(1).map(|it| it.to_string_lossy().into_owned());
    let mut words = arguments.filter(|it| !it.starts_with('-') && it != "help");
    words.next().is_some_and(|it| it == "database" || it.contains("://"))
}

/// The clap definition of the command, with the exit statuses appended to every help text.
fn command() -> clap::Command {
    let with_statuses = |command: clap::Command| {
        let notes = command.get_after_help().map_or_default(ToString::to_string);
        let statuses: String = STATUSES.lines().map(|line| format!("\n  {line}")).collect();
        command.after_help(format!("{notes}\n\nExit status:{statuses}"))
    };
    with_statuses(Cli::command()).mut_subcommands(with_statuses)
}
