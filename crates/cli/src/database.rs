//! `bivalent database`: prints the answers of the page `databases/`.

use crate::terminal::print_stderr;
use crate::text::wrapped;
use crate::{ExitStatus, input_file};
use anyhow::{Context, Result, anyhow};
use databases::{
    Answer, Catalogue, Citation, Configuration, ErrorKind, Product, Report, Run, Setting, Verdict,
};
use serde_json::json;
use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};

/// Show a database's anomalies and latency
#[derive(clap::Args)]
#[command(after_help = "Example:\n  bivalent database mongodb w=1 readConcern=local")]
pub struct Args {
    /// Omit it to list the products and their settings
    product: Option<String>,
    /// Settings, in the vendor's words
    #[arg(value_name = "NAME=VALUE")]
    settings: Vec<String>,
    /// Print JSON
    #[arg(long)]
    json: bool,
    /// Print every scenario's outcome
    #[arg(long, requires = "product", conflicts_with = "json")]
    runs: bool,
    /// Read products and scenarios from this folder
    #[arg(long, value_name = "DIR")]
    data: Option<PathBuf>,
}

/// Prints the answers. An anomaly is an answer like any other, so it does not change the status.
pub fn run(args: &Args, out: &mut dyn Write) -> Result<ExitStatus> {
    let catalogue = load(args.data.as_deref())?;
    let Some(product) = &args.product else {
        list(&catalogue.products, args.json, out)?;
        return Ok(ExitStatus::Holds);
    };
    let pairs = args.settings.iter().map(|it| it.split_once(['=', ':']).unwrap_or((it, "")));
    let pairs: Vec<_> = pairs.map(|(name, value)| (name.to_owned(), value.to_owned())).collect();
    let configuration = Configuration::new(&catalogue, product, &pairs).map_err(|error| {
        let heading = match error.kind {
            ErrorKind::Product => "Valid products",
            ErrorKind::Setting => "Valid settings",
            ErrorKind::Value => "Valid values",
            ErrorKind::Refused | ErrorKind::Scenario => "Valid with any one of these changes",
        };
        anyhow!("{error}\n{heading}: {}", error.valid.join(", "))
    })?;
    if args.runs {
        return print_all_runs(&configuration, out);
    }
    let report = configuration.report()?;
    if args.json {
        writeln!(out, "{}", serde_json::to_string(&report)?)?;
    } else {
        print_report(&report, out)?;
    }
    Ok(ExitStatus::Holds)
}

/// Returns the built-in data or that of a folder, and reports each invalid file.
fn load(folder: Option<&Path>) -> Result<Catalogue> {
    let (catalogue, problems) = match folder {
        Some(folder) => {
            lessons::databases::parse(&read_files(folder)?, &read_files(&folder.join("scenarios"))?)
        }
        None => (lessons::databases::catalogue().clone(), lessons::databases::problems().to_vec()),
    };
    for problem in problems {
        print_stderr(&format!("warning: skipped {problem}\n"));
    }
    Ok(catalogue)
}

/// Returns the name and the text of each TOML file in a folder.
fn read_files(folder: &Path) -> Result<Vec<(String, String)>> {
    let mut files = Vec::new();
    for entry in fs::read_dir(folder).with_context(|| folder.display().to_string())? {
        let entry = entry?;
        if let Some(id) = entry.file_name().to_string_lossy().strip_suffix(".toml") {
            let path = entry.path().display().to_string();
            files.push((id.to_owned(), input_file::read_input(&path, &path)?));
        }
    }
    files.sort();
    Ok(files)
}

fn list(products: &[Product], is_json: bool, out: &mut dyn Write) -> Result<()> {
    let values = |it: &Setting| it.values.iter().map(|it| it.name.clone()).collect::<Vec<_>>();
    if is_json {
        let setting = |it: &Setting| json!({ "name": it.name, "values": values(it) });
        let product = |it: &Product| {
            let settings: Vec<_> = it.settings.iter().map(setting).collect();
            json!({ "id": it.id, "name": it.name, "version": it.version, "settings": settings })
        };
        return Ok(writeln!(
            out,
            "{}",
            products.iter().map(product).collect::<serde_json::Value>()
        )?);
    }
    for product in products {
        writeln!(out, "{}: {}, {}", product.id, product.name, product.version)?;
        for setting in &product.settings {
            writeln!(out, "  {}={}", setting.name, values(setting).join("|"))?;
        }
    }
    Ok(writeln!(out, "\nThe first value of each setting is its default.")?)
}

fn print_report(report: &Report, out: &mut dyn Write) -> Result<()> {
    writeln!(out, "A model of {}, {}", report.name, report.version)?;
    writeln!(out, "  Settings: {}", databases::assignments(&report.settings))?;
    writeln!(out, "  Replicas: {}", report.regions.join(", "))?;
    write!(out, "{}", wrapped(&report.reads, 2))?;
    for answer in &report.answers {
        print_answer(answer, out)?;
    }
    let sections = [
        ("Assumptions", &report.assumptions),
        ("Timers", &report.timers),
        ("Differences from the product", &report.differences),
    ];
    for (heading, sentences) in sections {
        writeln!(out, "\n{heading}")?;
        for sentence in sentences {
            write!(out, "  - {}", wrapped(sentence, 4).trim_start())?;
        }
    }
    Ok(())
}

fn print_answer(answer: &Answer, out: &mut dyn Write) -> Result<()> {
    writeln!(out, "\n{}: {} {}", answer.id.id(), answer.question, answer.label)?;
    for it in &answer.latencies {
        writeln!(out, "  {}: read {} ms, write {} ms", it.region, it.read_ms, it.write_ms)?;
    }
    for run in answer.runs.iter().take(answer.cut_off.len().max(1)) {
        print_run(run, out)?;
    }
    if answer.answer == Verdict::Possible {
        writeln!(out, "  This run is safe, but the model omits the following unsafe case.")?;
    }
    for Citation { text, source } in answer.statements() {
        write!(out, "{}", wrapped(text, 2))?;
        if let Some(source) = source {
            writeln!(out, "    {}", source.url)?;
        }
    }
    if let Some(remedy) = &answer.remedy {
        write!(out, "{}", wrapped(&remedy.text, 2))?;
    }
    Ok(())
}

fn print_run(run: &Run, out: &mut dyn Write) -> Result<()> {
    write!(out, "{}", wrapped(&format!("{} {}", run.attempt, run.sentence), 2))?;
    writeln!(out, "    {}", run.link)?;
    if let Some(version) = &run.real_version {
        writeln!(out, "  Real servers of version {version} had the same outcome.")?;
    }
    Ok(())
}

/// Continues after a scenario's error, so that an author sees all of them.
fn print_all_runs(configuration: &Configuration<'_>, out: &mut dyn Write) -> Result<ExitStatus> {
    let mut status = ExitStatus::Holds;
    for scenario in configuration.scenarios() {
        for &question in &scenario.questions {
            match configuration.run(scenario, question) {
                Ok(run) => {
                    writeln!(out, "{} {}: {}", question.id(), run.id, run.outcome)?;
                    print_run(&run, out)?;
                }
                Err(error) => {
                    print_stderr(&format!("{error}\n{}\n", configuration.text(scenario)));
                    status = ExitStatus::BadInput;
                }
            }
        }
    }
    Ok(status)
}
