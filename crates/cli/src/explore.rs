//! `bivalent explore`: runs the model checker and prints its report.
//!
//! The *valency* of a state is the set of decisions that are still reachable from it: only 0
//! (0-valent), only 1 (1-valent), both (bivalent) or neither (undecidable).

use crate::ExitStatus;
use crate::interrupt::Interrupt;
use crate::progress::Step;
use crate::text::{self, Align, table, wrapped};
use anyhow::{Result, anyhow};
use checked_models::{Exploration, MODELS, Report, SpecError};
use machine::Progress;
use model_checker::Job;
use params::Spec;
use std::io::{self, Write};
use std::time::Instant;

/// Model-check a protocol by searching all of its schedules
#[derive(clap::Args)]
#[command(after_help = NOTES)]
pub struct Args {
    /// The name of a model, followed by its settings; see --list
    #[arg(value_names = ["MODEL", "KEY=VALUE"], num_args = 1.., required_unless_present = "list")]
    model: Vec<String>,
    /// Maximum number of states (or executions) to search. A search that reaches
    /// this limit reports a partial result
    #[arg(long, value_name = "N", verbatim_doc_comment, default_value_t = 5_000_000,
          value_parser = clap::value_parser!(u32).range(1..))]
    budget: u32,
    /// Number of threads; it does not affect the result [default: one per core]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=256))]
    threads: Option<u16>,
    /// Print the result as one JSON object
    #[arg(long)]
    json: bool,
    /// List the models with their keys, default values and allowed values
    #[arg(long, conflicts_with_all = ["model", "budget"])]
    list: bool,
}

const NOTES: &str = "\
Searches every reachable state, breadth first. Prints a shortest counterexample for each violated
property, and the decisions that are possible for each input vector. For a model with synchronous
rounds, it counts the executions under every adversary instead.

The exit status is 1 if a property is violated. It is 2 if no violation was found but the search
reached its budget or was interrupted by a signal.

Examples:
  bivalent explore --list
  bivalent explore ben-or
  bivalent explore ben-or coin=parity crash=yes --json | jq .valency
  bivalent explore two-phase-commit rms=7
  bivalent explore pbft n=3
  bivalent explore flood-set n=4 f=2 rounds=2";

/// The number of states or executions between two checks for an interrupt.
const BATCH_SIZE: u32 = 1 << 16;

/// The thread count that tells rayon to use its default.
const ONE_THREAD_PER_CORE: usize = 0;

/// Checks a model, or lists the models.
pub fn run(args: &Args, out: &mut dyn Write) -> Result<ExitStatus> {
    if args.list {
        if args.json {
            writeln!(out, "{}", serde_json::to_string(&checked_models::catalogue())?)?;
        } else {
            print_models(out)?;
        }
        return Ok(ExitStatus::Holds);
    }
    let model_and_settings = args.model.join(" ");
    let start = Instant::now();
    let mut exploration =
        checked_models::start(&model_and_settings, args.budget).map_err(with_suggestion)?;
    let thread_count = args.threads.map_or(ONE_THREAD_PER_CORE, usize::from);
    let pool = rayon_core::ThreadPoolBuilder::new().num_threads(thread_count);
    let interrupt = Interrupt::install()?;
    pool.build()?.install(|| search(&mut exploration, args.budget, &interrupt));
    let report = exploration.report().with_links(catalogue::counterexample_link);
    let seconds = start.elapsed().as_secs_f64();
    if args.json {
        writeln!(out, "{}", serde_json::to_string(&report.as_json(seconds))?)?;
    } else {
        print_report(&report, seconds, out)?;
    }
    Ok(if !report.violations.is_empty() {
        ExitStatus::Violated
    } else if report.is_incomplete {
        ExitStatus::Unknown
    } else {
        ExitStatus::Holds
    })
}

fn run_in_parallel(jobs: Vec<Job<'_>>) {
    rayon_core::scope_fifo(|scope| jobs.into_iter().for_each(|job| scope.spawn_fifo(|_| job())));
}

/// Runs the search until it ends or is interrupted. Only the budget bounds the rest.
fn search(exploration: &mut Exploration, budget: u32, interrupt: &Interrupt) {
    let step = Step::start("Exploring");
    while exploration.work_on(BATCH_SIZE, &run_in_parallel) == Progress::Working
        && !interrupt.is_requested()
    {
        let stats = exploration.stats();
        step.budget(stats.executions.max(stats.states.into()) as f64 / f64::from(budget));
        // Only a model with synchronous rounds counts executions.
        step.describe(if stats.executions > 0 {
            format!("Explored {} executions", stats.executions)
        } else {
            format!("Explored {} states to depth {}", stats.states, stats.depth)
        });
    }
}

/// Adds a suggestion to the error if the model's name is unknown.
fn with_suggestion(error: SpecError) -> anyhow::Error {
    match &error {
        SpecError::Model(name) => {
            let names = MODELS.iter().map(|entry| entry.name);
            anyhow!("unknown model {name:?}{}", text::suggestion(name, names))
        }
        _ => anyhow!(error),
    }
}

/// Prints the report as text.
fn print_report(report: &Report, seconds: f64, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "{}", report.model)?;
    if let Some((executions, _)) = report.executions {
        writeln!(out, "{executions} executions in {seconds:.3} s")?;
    } else {
        let Report { states, edges, depth, deadlocks, .. } = report;
        write!(out, "{states} states, {edges} edges, depth {depth}, in {seconds:.3} s; ")?;
        writeln!(out, "{}", text::pluralize(u64::from(*deadlocks), "deadlock"))?;
    }
    if let Some(counts) = report.valency {
        let row = |name: &str, count: u32| vec![name.to_owned(), count.to_string()];
        let rows = [
            row("0-valent", counts.zero),
            row("1-valent", counts.one),
            row("bivalent", counts.bivalent),
            row("undecidable", counts.undecidable),
            row("unknown", counts.unknown),
            row("with a decision", report.decided),
        ];
        writeln!(out, "\n{}", table(&[Align::Left, Align::Right], &rows))?;
        for (label, valency) in &report.initial {
            writeln!(out, "{label}  {}", checked_models::valency_name(*valency))?;
        }
    }
    writeln!(out)?;
    let noun = if report.executions.is_some() { "execution" } else { "state" };
    for violation in &report.violations {
        writeln!(out, "✗ {} ({})", violation.property, text::pluralize(violation.count, noun))?;
        for (index, line) in violation.witness.iter().enumerate() {
            if violation.cycle == Some(index) {
                writeln!(out, "    the following steps repeat forever:")?;
            }
            writeln!(out, "    {line}")?;
        }
        if let Some(link) = &violation.link {
            writeln!(out, "    view this run: {link}")?;
        }
    }
    // A partial search does not prove the properties that it found no violation of.
    let glyph = if report.is_incomplete { '?' } else { '✓' };
    report.unviolated.iter().try_for_each(|name| writeln!(out, "{glyph} {name}"))?;
    report.conclusions.iter().try_for_each(|line| write!(out, "{}", wrapped(line, 0)))
}

/// The output of `--list`: each model's description, then its keys with their defaults.
fn print_models(out: &mut dyn Write) -> io::Result<()> {
    for entry in MODELS {
        write!(out, "{}\n{}", entry.name, wrapped(entry.about, 4))?;
        let setting = |spec: &Spec| format!("    {}={}  ", spec.id, spec.text(spec.default));
        let indent = entry.specs.iter().map(|spec| setting(spec).len()).max().unwrap_or(0);
        for spec in entry.specs {
            let help = format!("{} ({})", spec.help, checked_models::allowed_values(spec));
            write!(out, "{:indent$}{}", setting(spec), wrapped(&help, indent).trim_start())?;
        }
    }
    Ok(())
}
