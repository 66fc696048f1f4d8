//! `bivalent sweep`: runs a link with many seeds and parameter values, and summarizes the runs.

mod curve;
mod output;
mod runner;

pub use output::OutputArgs;

use crate::interrupt::Interrupt;
use crate::parsers::{self, RunLength};
use crate::{ExitStatus, open, run, text};
use anyhow::{Result, anyhow, bail, ensure};
use lab::sweep::{self, Error, Plan, Shard};
use params::{Link, WarningKind};
use std::io::Write;
use std::ops::Range;

/// Run a link with many seeds and parameter values, and summarize the results
#[derive(clap::Args)]
#[command(after_help = NOTES)]
pub struct Args {
    /// A link such as cap or cap?n=7&seed=3, or the full URL of a diagram's page
    link: String,
    /// The seeds, from A (inclusive) to B (exclusive), such as 0..1000
    #[arg(long, value_name = "A..B", value_parser = parse_seeds, allow_hyphen_values = true,
          required_unless_present = "curve")]
    seeds: Option<Range<u64>>,
    /// Print the curve that a page draws on this slider, such as loss
    #[arg(long, value_name = "KEY",
          conflicts_with_all = ["seeds", "vary", "shard", "readout", "worst"])]
    curve: Option<String>,
    /// A parameter and the values to try. Repeat the option to try every
    /// combination of several parameters
    #[arg(long, verbatim_doc_comment, value_name = "KEY=V,V...", value_parser = parse_vary)]
    vary: Vec<(String, Vec<String>)>,
    /// The length of each run; equivalent to len=TIME in the link
    #[arg(long, value_name = "TIME", value_parser = parsers::run_length, allow_hyphen_values = true)]
    until: Option<RunLength>,
    #[command(flatten)]
    output: OutputArgs,
    /// Run only shard I of N, counted from 0, and print a shard file for
    /// `bivalent merge`
    #[arg(long, value_name = "I/N", verbatim_doc_comment, value_parser = parse_shard)]
    shard: Option<Shard>,
}

const NOTES: &str = "\
A setting is one combination of the --vary values. Each setting runs once per seed, on all cores.
Each run is the one that `bivalent run` gives for the link with those values and that seed. To
measure steady traffic instead of an example's script, add example=none to the link.

For each setting and metric, the output gives the mean, the half-width of its 95 % confidence
interval, and the exact 50th and 99th percentiles (nearest rank). Runs without a value for a metric
are excluded from it, and the output gives the number of runs that remain. The output also counts
the runs in which each verdict holds, and links to the worst run of each setting.

--curve chooses the seeds and the values itself, and replaces a script of requests with steady
traffic. It prints the diagram's own measure at each value, and --json prints an array of points.
A point is omitted if more than half of its runs had nothing to measure, and a share of runs is
omitted if no run was tested. In place of a script, each client sends four requests a second. It
skips requests while it waits, so slow requests are slightly underrepresented.

Some diagrams sample a curve's runs differently:
  evidence      Keeps the scripted requests, and leaves out revocations. A run is not tested if it
                has no late action even without its defence or, with check=majority, if no leader
                is replaced without noticing it.
  flp-triangle  Runs for 60 message delays. A run is not tested if its protocol gives up safety
                but happens to decide correctly.
  guarantees    Runs for at least twice as long as the caches keep a value, up to 20 s. A request
                that is correct only after a retry counts as retried.
  guardian      Replaces the example's faults with faults that test the mechanism. A run is not
                tested if it has no violation even without the mechanism.
  hol           Transfers at most 400 packets.
  pacelc        Times the reads that start without a partition, and weights all clients equally.
  partitions    Adds a crash at the end if none occurs. The detection time ignores nodes that
                were already cut off from the crashed node.
  quorums       With plain R and W quorums, replaces a script with three trials. In each, a
                partition keeps a write on W replicas, and a client on the other side reads.

The exit status is 0 regardless of the verdicts. An interrupted sweep prints the results of the
completed runs and exits with status 2.

Examples:
  bivalent sweep cap --seeds 0..1000 --vary mode=cp,ap
  bivalent sweep 'cap?example=none&mode=cp&crash=30' --seeds 0..1000 --vary et=50ms,100ms,150ms
  bivalent sweep 'cap?mode=cp' --curve lat
  bivalent sweep cap --seeds 0..100000 --shard 3/8 > part-3.json";

/// Runs the sweep, or one shard of it, and prints the result.
pub fn run(args: &Args, out: &mut dyn Write) -> Result<ExitStatus> {
    if args.shard.is_some() && args.output != OutputArgs::default() {
        bail!(
            "--shard cannot be combined with --readout, --worst, --csv or --json; pass those \
             options to `bivalent merge`"
        );
    }
    let policy = open::Policy::of(&args.link);
    let (mut figure, _) = policy.open(&args.link)?;
    let (mut link, _) = Link::parse(&args.link);
    if let Some(until) = args.until {
        // Every run is measured at its end, so another length would give other results.
        if let (_, Some(warning)) = run::set_length(&mut figure, until)? {
            ensure!(warning.kind == WarningKind::Remark, "--until: {}", warning.message);
            open::print_warning(&warning);
        }
        if figure.clock() == figure.entry().clock
            && let Some(length) = figure.param_value("len")
        {
            if link.fingerprint.is_some() {
                link = link.before_edit();
            }
            link.pairs.retain(|(key, _)| !params::is_key_of(key, "len"));
            link.pairs.push(("len".to_owned(), length));
        }
    }
    if let Some(key) = &args.curve {
        return curve::run(&mut figure, &policy, key, &args.output, out);
    }
    ensure!(
        Link::is_versioned(&args.link) || figure.view_trace().is_none(),
        "this picture shows a measurement that does not depend on the seed; use --curve, or add \
         view=lanes to sweep the run with client requests"
    );
    // clap requires `--seeds` unless there is a `--curve`.
    let seeds = args.seeds.clone().unwrap_or_default();
    let vary = args.vary.clone();
    let request = sweep::SweepRequest { seeds, vary, runs_max: sweep::SweepRequest::RUNS_MAX };
    let plan = Plan::new(&link, request).map_err(option_error)?;
    policy.report(&plan.warnings)?;
    plan.settings.iter().try_for_each(|it| policy.check_setting(figure.entry(), &it.written))?;
    args.output.check(&plan)?;
    let interrupt = Interrupt::install()?;
    policy.check(&mut figure, || interrupt.is_requested())?;
    let outcomes = runner::run_shard(&plan, args.shard.unwrap_or(Shard::WHOLE), &interrupt)?;
    let output = match args.shard {
        Some(shard) => sweep::format_shard(&plan, shard, &outcomes) + "\n",
        None => args.output.format(&plan, &outcomes)?,
    };
    out.write_all(output.as_bytes())?;
    Ok(if interrupt.is_requested() { ExitStatus::Unknown } else { ExitStatus::Holds })
}

/// Adds the name of the offending option to an error, and a suggestion where possible.
fn option_error(error: Error) -> anyhow::Error {
    let suggestion =
        |id: &str, known_ids: &[String]| text::suggestion(id, known_ids.iter().map(String::as_str));
    match &error {
        Error::NoParameter { diagram, key } => {
            let specs = lab::open::entry(diagram).map_or_default(|entry| entry.specs);
            anyhow!("--vary: {error}{}", text::suggestion(key, specs.iter().map(|spec| spec.id)))
        }
        Error::VariesSeed => anyhow!("--vary: the seed cannot be varied here; use --seeds"),
        Error::Value { .. } | Error::DuplicateParameter(_) => anyhow!("--vary {error}"),
        Error::UnknownMetric { id, available } => {
            anyhow!("--readout: {error}{}", suggestion(id, available))
        }
        Error::UnknownQuantity { id, available } => {
            anyhow!("--worst: {error}{}", suggestion(id, available))
        }
        Error::MinimumOfVerdict { id, .. } => anyhow!("--worst {id}:min: {error}"),
        _ => error.into(),
    }
}

/// Parses a range such as `0..1000`.
fn parse_seeds(text: &str) -> Result<Range<u64>> {
    let parsed = text.split_once("..").and_then(|(from, to)| {
        let parse_seed = |text: &str| text.parse().ok().filter(|seed| *seed <= params::LARGEST);
        Some(parse_seed(from)?..parse_seed(to)?)
    });
    let seeds = parsed.ok_or_else(|| {
        anyhow!("expected a range such as 0..1000, with seeds up to {}", params::LARGEST)
    })?;
    if seeds.is_empty() {
        bail!("the range is empty; A..B includes A and excludes B");
    }
    Ok(seeds)
}

/// Parses a parameter and its values, such as `et=100ms,150ms`.
fn parse_vary(text: &str) -> Result<(String, Vec<String>)> {
    sweep::SweepRequest::parse_vary(text)
        .ok_or_else(|| anyhow!("expected a parameter and its values, such as n=3,5"))
}

/// Parses a shard such as `3/8`.
fn parse_shard(text: &str) -> Result<Shard> {
    let parsed = text.split_once('/').and_then(|(index, count)| {
        Some(Shard { index: index.parse().ok()?, count: count.parse().ok()? })
    });
    parsed
        .filter(|shard| shard.index < shard.count)
        .ok_or_else(|| anyhow!("expected I/N with I less than N, such as 0/8 or 7/8"))
}
