//! `bivalent try`: searches for a run that breaks a protocol.
//!
//! The user writes the protocol as a script for a *challenge*, which sets the goals to meet. The
//! search is called an *attack*. "Won" and "lost" are from the user's point of view.

mod output;

use crate::input_file::read_input;
use crate::progress::Step;
use crate::{ExitStatus, parsers, terminal};
use anyhow::{Result, anyhow, bail};
use challenge_format::Challenge;
use machine::{Progress, Time};
use script_adversary::{Attack, Report, ScriptLink, Status, limits};
use std::io::Write;
use std::path::Path;
use std::time::{Duration, Instant};

/// Search for a run that breaks your own protocol
#[derive(clap::Args)]
#[command(after_help = NOTES)]
pub struct Args {
    /// A TOML file, or cap, flp, register, converge, rounds, consensus or gossip
    #[arg(value_parser = challenge_source)]
    challenge: ChallengeSource,
    /// The protocols, as Rhai scripts; - reads standard input
    #[arg(value_name = "FILE", required_unless_present = "link")]
    files: Vec<String>,
    /// The time after which a script's result is unknown
    #[arg(long, value_name = "TIME", default_value = "120s", value_parser = parsers::duration)]
    timeout: Time,
    /// Search N times as much, from 1 to 100
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = budget)]
    budget: u32,
    /// Print each result as one JSON object on one line
    #[arg(long)]
    json: bool,
    /// Do not search, but print a link that opens the challenge in a browser
    #[arg(long, conflicts_with_all = ["timeout", "budget", "json"])]
    link: bool,
    /// The address of your copy of the site, for --link
    #[arg(long, value_name = "URL", default_value = "/bivalent/", requires = "link")]
    base: String,
}

const NOTES: &str = "\
The exit status is 0 for a win, 1 if a run breaks the protocol, 2 if the result is unknown, and 3 if
the script has an error or exceeds a limit. Several scripts get one row each, and the exit status
is the highest of theirs. The manual's page \"Challenges\" describes the scripts and the TOML files.

Examples:
  bivalent try cap store.rhai
  bivalent try register abd.rhai --json
  bivalent try week-3.toml submissions/*.rhai
  bivalent try week-3.toml --link --base https://example.org/bivalent/";

/// The time after the timeout in which the search may still finish its current run.
const GRACE_PERIOD: Duration = Duration::from_millis(500);

#[derive(Clone)]
enum ChallengeSource {
    BuiltIn(&'static Challenge),
    File(String),
}

fn challenge_source(input: &str) -> Result<ChallengeSource, String> {
    if let Some(challenge) = content::challenges::built_in(input) {
        return Ok(ChallengeSource::BuiltIn(challenge));
    }
    let path = Path::new(input);
    let has_extension =
        |name: &str| path.extension().is_some_and(|it| it.eq_ignore_ascii_case(name));
    // A script in this position means that the challenge was left out.
    if input == "-" || has_extension("toml") || (path.is_file() && !has_extension("rhai")) {
        return Ok(ChallengeSource::File(input.to_owned()));
    }
    let ids: Vec<&str> = content::challenges::CHALLENGES.iter().map(|it| &*it.id).collect();
    Err(format!("the challenges are {}; your own challenge is a TOML file", ids.join(", ")))
}

fn budget(input: &str) -> Result<u32, String> {
    let factor = input.parse::<u32>().ok().filter(|it| (1..=Attack::BUDGET_MAX).contains(it));
    factor.ok_or_else(|| format!("expected a whole number from 1 to {}", Attack::BUDGET_MAX))
}

/// Runs the searches and prints their results, or prints a link.
pub fn run(args: &Args, out: &mut dyn Write) -> Result<ExitStatus> {
    let is_piped = matches!(&args.challenge, ChallengeSource::File(file) if file == "-");
    if args.files.iter().filter(|file| *file == "-").count() + usize::from(is_piped) > 1 {
        bail!("standard input (-) can be read only once");
    }
    let challenge = match &args.challenge {
        ChallengeSource::BuiltIn(challenge) => Challenge::clone(challenge),
        ChallengeSource::File(file) => read_challenge(file)?,
    };
    match args.files.as_slice() {
        _ if args.link => print_link(args, challenge, out),
        [file] => grade_one(args, &challenge, file, out),
        _ => grade_class(args, &challenge, out),
    }
}

fn read_challenge(file: &str) -> Result<Challenge> {
    let text = read_input(file, file)?;
    if let Some(problem) = content::story::syntax_advice(&text) {
        bail!("{file}:{problem}");
    }
    let challenge = content::challenges::parse(&text).map_err(|problems| {
        let lines: Vec<String> = problems.iter().map(|it| format!("{file}:{it}")).collect();
        anyhow!("{}", lines.join("\nbivalent: "))
    })?;
    let script_error = |script: &str| compile_error(&challenge, script);
    for warning in content::challenges::warnings(&text, &challenge, script_error) {
        warn(&format!("{file}:{warning}"));
    }
    Ok(challenge)
}

fn compile_error(challenge: &Challenge, script: &str) -> Option<String> {
    // A deadline that has passed keeps a slow `start` from running to its end.
    Attack::with_deadline(challenge, script, || true).err().map(|error| error.to_string())
}

fn warn(message: &str) {
    terminal::print_stderr(&format!("warning: {}\n", output::one_line(message)));
}

fn print_link(args: &Args, challenge: Challenge, out: &mut dyn Write) -> Result<ExitStatus> {
    if args.base.contains(['?', '#']) {
        bail!("--base {:?} must be the address of the site's folder, without ? or #", args.base);
    }
    let script = match args.files.as_slice() {
        [] => challenge.starts[0].script.clone(),
        [file] => read_input(file, file)?,
        _ => bail!("--link takes at most one script"),
    };
    if script.len() > limits::SOURCE_BYTES {
        bail!("a script in a link may have at most {} bytes", limits::SOURCE_BYTES);
    }
    if let [file] = args.files.as_slice()
        && let Some(error) = compile_error(&challenge, &script)
    {
        warn(&format!("{file}: {error}"));
    }
    let link = ScriptLink { challenge, script, run: String::new(), stall: None };
    let base = args.base.trim().trim_end_matches('/').replace(' ', "%20");
    writeln!(out, "{base}/try/{link}")?;
    Ok(ExitStatus::Holds)
}

fn grade_one(
    args: &Args,
    challenge: &Challenge,
    file: &str,
    out: &mut dyn Write,
) -> Result<ExitStatus> {
    let report = grade(args, challenge, file)?;
    if args.json {
        writeln!(out, "{}", serde_json::to_string(&report)?)?;
    } else {
        output::print(&report, out)?;
    }
    if let Some(error) = &report.error {
        terminal::print_stderr(&format!("bivalent: {file}: {error}\n"));
    }
    Ok(exit_status(report.status))
}

/// Prints one line for each script, as soon as its search has ended.
fn grade_class(args: &Args, challenge: &Challenge, out: &mut dyn Write) -> Result<ExitStatus> {
    let width = args.files.iter().map(|file| file.chars().count()).max().unwrap_or(0);
    let mut highest = ExitStatus::Holds;
    for file in &args.files {
        let result = grade(args, challenge, file);
        let line = if args.json {
            output::json_line(challenge, file, &result)?
        } else {
            output::row(file, width, &result)
        };
        writeln!(out, "{line}")?;
        out.flush()?;
        let status = result.map_or(ExitStatus::BadInput, |report| exit_status(report.status));
        highest = std::cmp::max_by_key(highest, status, |status| *status as u8);
    }
    Ok(highest)
}

/// Reads and attacks one script, and prints its warnings. Fails if the file cannot be read.
fn grade(args: &Args, challenge: &Challenge, file: &str) -> Result<Report> {
    let source = read_input(file, file)?;
    let start = Instant::now();
    let timeout = Duration::from_micros(args.timeout.as_us());
    let _step = Step::limited("Searching for a run that breaks the script", timeout);
    let is_overdue = move || start.elapsed() > timeout + GRACE_PERIOD;
    let report = match Attack::with_deadline(challenge, &source, is_overdue) {
        Ok(attack) => {
            let mut attack = attack.with_budget(args.budget);
            while attack.work() == Progress::Working && start.elapsed() < timeout {}
            let (report, _) = attack.finish();
            report
        }
        Err(error) => Report::of_error(challenge, error),
    };
    let report = report.with_warnings(challenge, &source);
    for warning in &report.warnings {
        warn(&format!("{file}: {warning}"));
    }
    Ok(report)
}

fn exit_status(status: Status) -> ExitStatus {
    match status {
        Status::Won => ExitStatus::Holds,
        Status::Lost => ExitStatus::Violated,
        Status::Unknown => ExitStatus::Unknown,
        Status::Invalid => ExitStatus::BadInput,
    }
}
