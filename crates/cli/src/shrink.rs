//! `bivalent shrink`: reduces a run to a minimal counterexample.

use crate::interrupt::Interrupt;
use crate::progress::Step;
use crate::{ExitStatus, open, terminal};
use anyhow::Result;
use lab::shrink::{Shrinker, Size};
use std::io::Write;

/// Reduce a run that violates a property to a minimal counterexample
#[derive(clap::Args)]
#[command(after_help = NOTES)]
pub struct Args {
    /// A link such as cap?mode=ap, or the full URL of a diagram's page
    link: String,
    /// The id of the verdict that must stay violated, as printed by
    /// `bivalent run --json` [default: the first violated verdict]
    #[arg(long, value_name = "ID", verbatim_doc_comment)]
    verdict: Option<String>,
}

const NOTES: &str = "\
Prints the link of a smaller run that violates the same verdict. That run has as few fault types as
the search could find and no unnecessary interventions, and it ends soon after the violation.

The search tries 40 seeds whenever it disables a fault type, and it replaces random crashes with
explicit ones. It simulates and checks every candidate. If it is interrupted, it prints the best
counterexample so far and exits with status 2.

If the violation needs random message loss, each necessary loss becomes an intervention. The link
keeps a loss of 0.0001 %, so that the simulator draws the same random numbers.

Examples:
  bivalent shrink 'cap?example=none&mode=ap&loss=5%&crash=20&len=20s'
  bivalent run \"$(bivalent shrink 'cap?mode=ap' --verdict linearizable)\"";

/// Shrinks the run and prints the link of the result.
pub fn run(args: &Args, out: &mut dyn Write) -> Result<ExitStatus> {
    // The warnings come first, because they may explain why the run has no violation.
    let policy = open::Policy::of(&args.link);
    policy.check(&mut policy.open(&args.link)?.0, || false)?;
    let (mut shrinker, _) = Shrinker::new(&args.link, args.verdict.as_deref())?;
    let interrupt = Interrupt::install()?;
    let step = Step::start("Shrinking the run");
    let mut is_finished = false;
    while !is_finished && !interrupt.is_requested() {
        is_finished = !shrinker.work();
        let [_, Size { faults, interventions, .. }] = shrinker.sizes();
        step.describe(format!("Shrinking (fault types: {faults}, interventions: {interventions})"));
    }
    drop(step);
    writeln!(out, "{}", shrinker.link())?;
    terminal::print_stderr(&format!("{}\n", shrinker.summary()));
    Ok(if is_finished { ExitStatus::Holds } else { ExitStatus::Unknown })
}
