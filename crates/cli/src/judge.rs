//! `bivalent judge`: checks an imported history.

use crate::ExitStatus;
use crate::interrupt::Interrupt;
use crate::text::{self, Align, duration, pluralize, read_input, table, wrapped};
use anyhow::{Result, anyhow};
use check::history::transactions::IsolationLevel as Isolation;
use check::import::{CheckOptions, CheckResult, Format, ModelName, OpDescription};
use check::{Budget, Status};
use lab::import::{self, CheckedHistory, ImportError, ImportedHistory};
use machine::Progress;
use machine::Time;
use std::io::Write;
use std::time::{Duration, Instant};

/// Check a history for linearizability or transaction isolation
#[derive(clap::Args)]
#[command(after_help = NOTES)]
pub struct Args {
    /// A history recorded by a test of your own system; - reads standard input
    file: String,
    /// The data model of the history, from the list below. With auto, the
    /// model is inferred from the operations
    #[arg(long, verbatim_doc_comment, default_value = "auto", hide_possible_values = true, value_parser = str::parse::<ModelName>)]
    model: ModelName,
    /// The initial state: a value, a map from names to values for
    /// multi-register, or free or held for mutex. The default is nil, the
    /// empty string or free, depending on the model
    #[arg(long, value_name = "VALUE", verbatim_doc_comment)]
    init: Option<String>,
    /// The isolation level that determines the verdict and the exit status
    /// for list-append and rw-register. The output reports
    /// all levels
    #[arg(long, verbatim_doc_comment, value_name = "LEVEL", default_value = "strict-serializable",
          hide_possible_values = true, value_parser = text::one_of(&ISOLATIONS))]
    isolation: Isolation,
    /// The file format: jepsen-edn (operation maps), jepsen-log (lines with
    /// :invoke, :ok, :fail or :info), json or csv. With auto, the format is
    /// detected from the contents
    #[arg(long, verbatim_doc_comment, default_value = "auto", hide_possible_values = true, value_parser = text::one_of(&FORMATS))]
    format: Format,
    /// Time limit of the search, not counting the time to read the file. A
    /// bare number means seconds. The search also stops when it uses
    /// 1 GiB of memory
    #[arg(long, verbatim_doc_comment, value_name = "TIME", default_value = "60s", value_parser = duration,
          allow_hyphen_values = true)]
    budget: Time,
    /// Print the result as one JSON object
    #[arg(long)]
    json: bool,
}

const NOTES: &str = "\
Models:
  register        read, write
  cas-register    read, write, cas
  multi-register  transactions of reads and writes, checked for strict serializability
  kv              get, put, append
  mutex           acquire, release
  fifo-queue      enqueue, dequeue
  set             add, read
  list-append     transactions that append to lists and read them
  rw-register     transactions that write unique values and read them

A transaction is an operation named txn. The models list-append and rw-register are checked against
these isolation levels, from weak to strong: read-committed, read-atomic, causal,
parallel-snapshot-isolation, snapshot-isolation, strong-session-snapshot-isolation, serializable,
strong-session-serializable, strict-serializable.

An operation that ended in :fail did not take effect. An operation that ended in :info, or never
completed, may have taken effect at any time after its invocation, or not at all. If the history is
not linearizable, the output includes a counterexample: the smallest set of contradictory operations
that the search could find.

Examples:
  bivalent judge store/latest/history.edn --model cas-register --init 0
  bivalent judge jepsen.log --model register --budget 5min
  my-test | bivalent judge - --model kv --json
  bivalent judge history.edn --model list-append --isolation snapshot-isolation";

const ISOLATIONS: [(&str, Isolation); 9] = {
    let all = Isolation::ALL;
    let mut named = [("", all[0]); 9];
    let mut at = 0;
    while at < all.len() {
        named[at] = (all[at].name(), all[at]);
        at += 1;
    }
    named
};

const FORMATS: [(&str, Format); 5] = [
    ("auto", Format::Auto),
    ("jepsen-edn", Format::JepsenEdn),
    ("jepsen-log", Format::JepsenLog),
    ("json", Format::Json),
    ("csv", Format::Csv),
];

/// Memory limit of the search, in bytes. Only the time limit bounds the number of steps.
pub const BYTES_MAX: usize = 1 << 30;

/// Maximum number of counterexample operations in the text output.
pub const SHOWN_MAX: usize = 50;

/// Target duration of the work between two checks of the time limit.
const SLICE: Duration = Duration::from_millis(20);

/// Reads a history, checks it and prints the result.
pub fn run(args: &Args, out: &mut dyn Write) -> Result<ExitStatus> {
    let question = CheckOptions {
        model: args.model,
        init: args.init.as_deref(),
        isolation: args.isolation,
        budget: Budget { steps: u64::MAX, bytes: BYTES_MAX },
    };
    import::check_initial_value(&question).map_err(|error| anyhow!("--init: {error}"))?;
    let file = args.file.as_str();
    let name = if file == "-" { "standard input" } else { file };
    let mut outside = ImportedHistory::read(&read_input(file, name)?, args.format, &question)
        .map_err(|error| match error {
            ImportError::At(error) => {
                anyhow!("{name}:{}:{}: {}", error.line, error.column, error.message)
            }
            error => anyhow!("{name}: {error}"),
        })?;
    let interrupt = Interrupt::watch()?;
    search(&mut outside, args.budget, &interrupt);
    let found = outside.result();
    if args.json {
        writeln!(out, "{}", serde_json::to_string(&found.json_report())?)?;
    } else {
        let spent = match interrupt.is_requested() {
            true => "The search was interrupted.".to_owned(),
            false => format!("The search reached its time limit of {} s.", args.budget),
        };
        write!(out, "{}", format_result(&found, &spent))?;
    }
    Ok(match found.judged.standing {
        Status::Holds => ExitStatus::Holds,
        Status::Violated => ExitStatus::Violated,
        Status::Unknown(_) => ExitStatus::Unknown,
    })
}

/// Runs the search until it ends, reaches the time limit or is interrupted. The cost of a step
/// depends on the history, so the number of steps per slice adapts to the measured time.
fn search(outside: &mut ImportedHistory, budget: Time, interrupt: &Interrupt) {
    let (start, budget) = (Instant::now(), Duration::from_micros(budget.as_us()));
    let mut steps = 1_000;
    while start.elapsed() < budget && !interrupt.is_requested() {
        let slice = Instant::now();
        if outside.advance(steps) == Progress::Done {
            return;
        }
        steps = if slice.elapsed() < SLICE { steps * 2 } else { (steps / 2).max(1) };
    }
}

/// Formats the result as text. `spent` is the message for a search that was stopped early.
fn format_result(found: &CheckedHistory<'_>, spent: &str) -> String {
    let CheckResult { operations, steps, witness, turned_line, keys, .. } = &found.judged;
    let mut out = format!("{} {}\n", lab::glyph(found.status()), found.label());
    let count = pluralize(*operations as u64, "operation");
    out.push_str(&format!("  {count}, {}\n", pluralize(*steps, "step")));
    match found.limit() {
        Some("memory") => out.push_str("  The search reached its memory limit.\n"),
        Some("empty") if *operations > 0 => {
            out.push_str("  No operation succeeded, so there was nothing to check.\n");
        }
        Some("empty") => {
            out.push_str("  The history has no operations, so there was nothing to check.\n");
        }
        Some(_) => out.push_str(&format!("  {spent}\n")),
        None => {}
    }
    let bad = keys.iter().filter(|(_, standing)| *standing == Status::Violated);
    let bad = bad.map(|(key, _)| key.as_str()).collect::<Vec<_>>();
    if keys.len() > 1 && !bad.is_empty() {
        let (of, bad) = (keys.len(), bad.join(", "));
        out.push_str(&wrapped(
            &format!("Keys that are not {} (out of {of}): {bad}", found.criterion()),
            2,
        ));
    }
    out.push_str(&isolation(found));
    if let Some(heading) = found.heading() {
        out.push_str(&format!("\n{heading}:\n"));
        let nearest = nearest(witness, *turned_line);
        let rows = nearest.iter().map(|op| found.row(op).to_vec()).collect::<Vec<_>>();
        let rows = table(&[Align::Left; 4], &rows);
        rows.lines().for_each(|line| out.push_str(&format!("  {line}\n")));
        if witness.len() > nearest.len() {
            let more = witness.len() - nearest.len();
            out.push_str(&format!(
                "  and {more} more, farther from line {}\n",
                turned_line.unwrap_or(0)
            ));
        }
    }
    if let Some(why) = found.explanation() {
        out.push('\n');
        out.push_str(&wrapped(&format!("Why: {why}."), 0));
    }
    let notes = found.notes().join(" ");
    if !notes.is_empty() {
        out.push('\n');
        out.push_str(&wrapped(&notes, 0));
    }
    out
}

/// The counterexample operations that end closest to the line where the violation first appears.
fn nearest(witness: &[OpDescription], turned: Option<usize>) -> Vec<&OpDescription> {
    let far = |op: &&OpDescription| turned.unwrap_or(0).abs_diff(op.end_line.unwrap_or(op.line));
    let mut nearest: Vec<&OpDescription> = witness.iter().collect();
    nearest.sort_by_key(far);
    nearest.truncate(SHOWN_MAX);
    nearest.sort_by_key(|op| op.line);
    nearest
}

/// Formats the result for each isolation level, and the anomalies found.
fn isolation(found: &CheckedHistory<'_>) -> String {
    let CheckResult { models, anomalies, .. } = &found.judged;
    if models.is_empty() {
        return String::new();
    }
    let mut out = "\nIsolation:\n".to_owned();
    for &(model, standing) in models {
        out.push_str(&format!(
            "  {} {}\n",
            lab::glyph(import::verdict_status(standing)),
            model.name()
        ));
    }
    if !anomalies.is_empty() {
        let names: Vec<&str> = anomalies.iter().map(|anomaly| anomaly.name).collect();
        out.push_str(&wrapped(&format!("Anomalies: {}", names.join(", ")), 2));
    }
    out
}
