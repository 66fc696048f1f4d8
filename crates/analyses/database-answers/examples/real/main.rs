//! Tries to refute the answers about one product on real clusters. Start it with
//! `cargo xtask test --real`, which installs the servers.
//!
//! The arguments are the product's id, and `VERSION=FOLDER` for the programs of each version,
//! beginning with the modelled one. `UPDATE=1` rewrites the product's rows of the record.
//! `ONLY=NAME,...` runs only some scenarios or trials, such as `trial-7`, and writes no record.

mod cluster;
#[path = "../../tests/all/real_comparison.rs"]
mod comparison;
mod experiment;
mod history;
mod jobs;
mod record;
mod subjects;

use anyhow::{Context, Result, ensure};
use cluster::Installation;
use database_answers::Record;
use experiment::Results;
use jobs::Task;
use std::sync::Mutex;
use std::time::Instant;
use std::{env, fs};
use subjects::{PLANS, Plan};

const RECORD: &str = "static/real-clusters.tsv";

fn main() -> Result<()> {
    let (plan, installations) = arguments().context("run `cargo xtask test --real` instead")?;
    let (product, start, only) = (plan.product, Instant::now(), env::var("ONLY").ok());
    let mut jobs = jobs::all(plan, &installations);
    jobs.retain(|job| only.as_ref().is_none_or(|it| it.split(',').any(|it| it == job.task.name())));
    ensure!(!jobs.is_empty(), "ONLY names no scenario and no trial of {product}");
    let folder = cluster::folder(product);
    _ = fs::remove_dir_all(&folder);

    // The benchmark gets clusters that have seen no faults, and a quiet machine.
    let (benchmarks, others) = jobs.into_iter().partition(|it| matches!(it.task, Task::Benchmark));
    let results = Mutex::new(Results::default());
    jobs::run(plan, others, &results)?;
    jobs::run(plan, benchmarks, &results)?;
    let results = results.into_inner().expect("no panic");
    println!("{product} took {} s", start.elapsed().as_secs());

    let rows = record::rows(plan, &installations, &results);
    fs::write(format!("{folder}/record.tsv"), &rows)?;
    let mut problems = results.problems;
    // Real servers overrule an answer, so the record keeps a contradiction until the answer changes.
    if problems.is_empty() && only.is_none() && env::var_os("UPDATE").is_some() {
        fs::write(RECORD, record::replace(&fs::read_to_string(RECORD)?, product, &rows)?)?;
        println!("wrote the rows of {product} in {RECORD}");
    }
    let record = Record::parse(&rows).map_err(anyhow::Error::msg)?;
    problems.extend(comparison::contradictions(&record));
    if only.is_none() {
        problems.extend(comparison::missing_anomalies(&record, product));
    }
    ensure!(problems.is_empty(), "the test of {product} failed:\n{}", problems.join("\n"));
    println!("nothing in {folder}/record.tsv contradicts an answer");
    Ok(())
}

fn arguments() -> Option<(&'static Plan, Vec<Installation>)> {
    let mut arguments = env::args().skip(1);
    let product = arguments.next()?;
    let installation = |(index, argument): (usize, String)| {
        let (version, programs) = argument.split_once('=')?;
        Some(Installation {
            version: version.into(),
            programs: programs.into(),
            is_modelled: index == 0,
        })
    };
    let installations = arguments.enumerate().map(installation).collect::<Option<_>>()?;
    Some((PLANS.iter().find(|it| it.product == product)?, installations))
}
