//! `bivalent judge`: a history from a file, judged.

use crate::Status;
use crate::stop::Stop;
use crate::text::{self, Align, counted, duration, table, text_of, wrapped};
use anyhow::{Result, anyhow};
use check::history::transactions::Model as Isolation;
use check::import::{Format, Judgement, ModelName, Named, Question};
use check::{Budget, Standing};
use lab::outside::{self, Found, Outside, Unjudged};
use machine::Progress;
use machine::Time;
use std::io::Write;
use std::time::{Duration, Instant};

/// Judge a history: is it linearizable, how isolated were transactions?
#[derive(clap::Args)]
#[command(after_help = NOTES)]
pub struct Asked {
    /// A history that a test of your own system wrote down; - is standard input
    file: String,
    /// What it is a history of: auto finds out from the operations; the
    /// models are listed below
    #[arg(long, verbatim_doc_comment, default_value = "auto", hide_possible_values = true, value_parser = str::parse::<ModelName>)]
    model: ModelName,
    /// What was there at first: a value, for multi-register a map from names
    /// to values, for mutex free or held; without it nil, the empty string,
    /// free
    #[arg(long, value_name = "VALUE", verbatim_doc_comment)]
    init: Option<String>,
    /// Which isolation decides the verdict and the exit status of
    /// list-append and rw-register; all are told
    #[arg(long, verbatim_doc_comment, value_name = "LEVEL", default_value = "strict-serializable",
          hide_possible_values = true, value_parser = text::one_of(&ISOLATIONS))]
    isolation: Isolation,
    /// jepsen-edn (operation maps), jepsen-log (lines with :invoke, :ok,
    /// :fail, :info), json and csv (docs/reference.md), or auto, which finds
    /// out
    #[arg(long, verbatim_doc_comment, default_value = "auto", hide_possible_values = true, value_parser = text::one_of(&FORMATS))]
    format: Format,
    /// The time limit of the search, once the file is read; a bare number
    /// means seconds. The search also ends at 1 GB of memory
    #[arg(long, verbatim_doc_comment, value_name = "TIME", default_value = "60s", value_parser = duration,
          allow_hyphen_values = true)]
    budget: Time,
    /// Print one object, with the fields that docs/reference.md lists
    #[arg(long)]
    json: bool,
}

const NOTES: &str = "\
Models:
  register        read, write
  cas-register    read, write, cas
  multi-register  txn of reads and writes: is it strictly serializable?
  kv              get, put, append
  mutex           acquire, release
  fifo-queue      enqueue, dequeue
  set             add, read
  list-append     txn of appends to lists and reads
  rw-register     txn of writes of new values and reads

The last two are judged by their isolation, from weak to strong: read-committed, read-atomic,
causal, parallel-snapshot-isolation, snapshot-isolation, strong-session-snapshot-isolation,
serializable, strong-session-serializable, strict-serializable.

An operation that failed did not happen; one that ended in :info, or never, may have happened at
any moment after it began, or not at all. A history that is not linearizable comes with the
operations that contradict each other, as few as could be found.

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

/// Memory for the search, in bytes; steps are bounded by the clock alone.
pub const BYTES_MAX: usize = 1 << 30;

/// More operations of a witness are not printed for people.
pub const SHOWN_MAX: usize = 50;

/// What is searched between two looks at the clock takes about as long.
const SLICE: Duration = Duration::from_millis(20);

/// Judges a history.
pub fn run(asked: &Asked, out: &mut dyn Write) -> Result<Status> {
    let question = Question {
        model: asked.model,
        init: asked.init.as_deref(),
        isolation: asked.isolation,
        budget: Budget { steps: u64::MAX, bytes: BYTES_MAX },
    };
    outside::check(&question).map_err(|error| anyhow!("--init: {error}"))?;
    let file = asked.file.as_str();
    let name = if file == "-" { "standard input" } else { file };
    let mut outside = Outside::read(&text_of(file, name)?, asked.format, &question).map_err(
        |error| match error {
            Unjudged::At(error) => {
                anyhow!("{name}:{}:{}: {}", error.line, error.column, error.message)
            }
            error => anyhow!("{name}: {error}"),
        },
    )?;
    let stop = Stop::watch()?;
    search(&mut outside, asked.budget, &stop);
    let found = outside.found();
    if asked.json {
        writeln!(out, "{}", serde_json::to_string(&found.judged())?)?;
    } else {
        let spent = match stop.is_wanted() {
            true => "The search was interrupted.".to_owned(),
            false => format!("The budget of {} s is spent.", asked.budget),
        };
        write!(out, "{}", words(&found, &spent))?;
    }
    Ok(match found.judged.standing {
        Standing::Holds => Status::Holds,
        Standing::Violated => Status::Violated,
        Standing::Unknown(_) => Status::Unknown,
    })
}

/// Searches to the end or until the budget is spent. What a step costs depends on the history.
fn search(outside: &mut Outside, budget: Time, stop: &Stop) {
    let (start, budget) = (Instant::now(), Duration::from_micros(budget.as_us()));
    let mut steps = 1_000;
    while start.elapsed() < budget && !stop.is_wanted() {
        let slice = Instant::now();
        if outside.advance(steps) == Progress::Done {
            return;
        }
        steps = if slice.elapsed() < SLICE { steps * 2 } else { (steps / 2).max(1) };
    }
}

/// The judgement for people.
fn words(found: &Found<'_>, spent: &str) -> String {
    let Judgement { operations, steps, witness, turned_line, keys, .. } = &found.judged;
    let mut out = format!("{} {}\n", lab::glyph(found.standing()), found.label());
    let count = counted(*operations as u64, "operation");
    out.push_str(&format!("  {count}, {}\n", counted(*steps, "step")));
    match found.limit() {
        Some("memory") => out.push_str("  The search gave up: its memory is full.\n"),
        Some("empty") => {
            out.push_str("  The history has no operations, so there was nothing to check.\n");
        }
        Some(_) => out.push_str(&format!("  {spent}\n")),
        None => {}
    }
    let bad = keys.iter().filter(|(_, standing)| *standing == Standing::Violated);
    let bad = bad.map(|(key, _)| key.as_str()).collect::<Vec<_>>();
    if keys.len() > 1 && !bad.is_empty() {
        let (of, bad) = (keys.len(), bad.join(", "));
        out.push_str(&wrapped(&format!("Of {of} keys not {}: {bad}", found.criterion()), 2));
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
            out.push_str(&format!("  and {more} farther from line {}\n", turned_line.unwrap_or(0)));
        }
    }
    if let Some(why) = found.why() {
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

/// The operations of a witness that end nearest to the line with which the verdict turned.
fn nearest(witness: &[Named], turned: Option<usize>) -> Vec<&Named> {
    let far = |op: &&Named| turned.unwrap_or(0).abs_diff(op.end_line.unwrap_or(op.line));
    let mut nearest: Vec<&Named> = witness.iter().collect();
    nearest.sort_by_key(far);
    nearest.truncate(SHOWN_MAX);
    nearest.sort_by_key(|op| op.line);
    nearest
}

/// How the history stands by each model of isolation, and which anomalies it has.
fn isolation(found: &Found<'_>) -> String {
    let Judgement { models, anomalies, .. } = &found.judged;
    if models.is_empty() {
        return String::new();
    }
    let mut out = "\nIsolation:\n".to_owned();
    for &(model, standing) in models {
        out.push_str(&format!("  {} {}\n", lab::glyph(outside::standing(standing)), model.name()));
    }
    if !anomalies.is_empty() {
        let names: Vec<&str> = anomalies.iter().map(|anomaly| anomaly.name).collect();
        out.push_str(&wrapped(&format!("Anomalies: {}", names.join(", ")), 2));
    }
    out
}
