//! `bivalent compare`: prints the differences between two runs of one diagram.

mod observer;

use crate::parsers::{self, RunLength};
use crate::progress::Step;
use crate::text::{Align, table, wrapped};
use crate::{ExitStatus, open};
use anyhow::Result;
use lab::compare::Comparison;
use std::io::Write;

/// Compare two runs of the same diagram
#[derive(clap::Args)]
#[command(after_help = NOTES)]
pub struct Args {
    /// The first run: a link such as cap?mode=cp, or the full URL of a diagram's page
    one: String,
    /// The second run. With --observer, '&KEY=VALUE' lists only the keys that differ
    other: String,
    /// Compare only what this node can know. Repeat it, or write B,C, for more
    #[arg(long, value_name = "NODE", value_delimiter = ',')]
    observer: Vec<String>,
    /// Compare up to this time or step, instead of the end of the shorter run
    #[arg(long, value_name = "TIME", requires = "observer", value_parser = parsers::run_length)]
    until: Option<RunLength>,
}

const NOTES: &str = "\
Prints the first event at which the two runs diverge, and then every parameter, verdict and metric
that differs. The exit status is 1 if there is any difference, and else 2 if a run is incomplete.

With --observer, compares the node's initial state and all its inputs in order. The status is 0 if
no observer can tell the runs apart, 1 if one can, and 2 if one received nothing. It is 3 for an
unknown node, a diagram that records no inputs, or nodes with different protocols or settings.
It is 3 instead of 0 if the links differ in a key, a value or a code that cannot be read.

Messages that a sketch hides count as inputs, but message ids do not. A consensus run ends where its
picture does. In a diagram that counts steps, the longer run may deliver the shorter run's inputs
later, so B cannot tell order=AB from order=CA,AB.

Examples:
  bivalent compare 'cap?mode=cp' 'cap?mode=ap'
  bivalent compare 'cap?example=none&part=none' 'cap?part=none&ev=xA@0.5'
  bivalent compare partitions '&ev=xB@5' --observer A --until 8s";

/// Computes both runs and prints their differences.
pub fn run(args: &Args, out: &mut dyn Write) -> Result<ExitStatus> {
    if !args.observer.is_empty() {
        return observer::run(args, out);
    }
    let links = [&args.one, &args.other];
    let policies = links.map(|link| open::Policy::of(link));
    let runs = [policies[0].open(links[0])?.0, policies[1].open(links[1])?.0];
    let mut comparison = Comparison::of(runs)?;
    let step = Step::start("Simulating the two runs");
    while comparison.work() {}
    drop(step);
    for (policy, warnings) in policies.iter().zip(comparison.take_warnings()) {
        policy.report(&warnings)?;
    }
    let divergence = comparison.divergence();
    let mut differences = comparison.differences();
    if divergence.is_none() && differences.rows.is_empty() {
        if comparison.is_incomplete() {
            writeln!(out, "No difference was found, but the runs are incomplete.")?;
            return Ok(ExitStatus::Unknown);
        }
        writeln!(out, "The two runs are the same.")?;
        return Ok(ExitStatus::Holds);
    }
    if let Some(divergence) = divergence {
        let describe = |event: &str| {
            if event.is_empty() { "(this run has ended)".into() } else { event.to_owned() }
        };
        writeln!(out, "The first event that differs:")?;
        for event in &divergence.events {
            write!(out, "{}", wrapped(&describe(event), 2))?;
        }
    } else {
        writeln!(out, "Both runs have the same events.")?;
    }
    if !differences.rows.is_empty() {
        differences.rows.insert(0, differences.header);
        write!(out, "\n{}", table(&[Align::Left; 3], &differences.rows))?;
    }
    Ok(ExitStatus::Violated)
}
