//! `bivalent database`: prints the answers of the page `databases/`.

use crate::progress::Step;
use crate::terminal::print_stderr;
use crate::text::wrapped;
use crate::{ExitStatus, input_file};
use anyhow::{Context, Result, anyhow, bail};
use database_answers::{
    Answer, Catalogue, Citation, Configuration, ErrorKind, Product, Question, Reading, Report, Run,
    Setting, Verdict,
};
use serde_json::json;
use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};

/// Show a database's anomalies and latency
#[derive(clap::Args)]
#[command(after_help = "Example:\n  bivalent database mongodb w=1 readConcern=local")]
pub struct Args {
    /// A name or connection string; omit to list
    product: Option<String>,
    /// The vendor's settings
    #[arg(value_name = "NAME=VALUE")]
    settings: Vec<String>,
    /// A configuration file; - reads stdin
    #[arg(long, value_name = "FILE")]
    config: Vec<String>,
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
    if args.config.len() > 1 {
        bail!(
            "--config can be given only once. To combine two files, run:\n  \
             cat FIRST SECOND | bivalent database --config -"
        );
    }
    if args.product.is_none() && args.config.is_empty() {
        list(&catalogue.products, args.json, out)?;
        return Ok(ExitStatus::Holds);
    }
    // A connection string in the place of a path must not appear in an error.
    let read =
        |path| input_file::read_at_most(path, "--config", database_answers::INPUT_MAX as u64);
    let file = args.config.first().map(String::as_str).map(read).transpose()?;
    let arguments: Vec<_> = args.product.iter().chain(&args.settings).cloned().collect();
    let reading = database_answers::read_arguments(&catalogue, &arguments, file.as_deref())
        .map_err(|error| with_hint(error, &arguments, file.is_some()))?;
    let pairs = Vec::from_iter(reading.settings.clone());
    let configuration =
        Configuration::new(&catalogue, &reading.product, &pairs).map_err(with_choices)?;
    if args.runs {
        return print_all_runs(&configuration, out);
    }
    let step = Step::start("Simulating the scenarios");
    let mut report = configuration.report()?;
    drop(step);
    report.add_doubts(&reading.doubts);
    report.input = Some(reading).filter(|it| !it.summary.is_empty());
    if args.json {
        writeln!(out, "{}", serde_json::to_string(&report)?)?;
    } else {
        print_report(&report, out)?;
    }
    Ok(ExitStatus::Holds)
}

/// Adds the choices to an error in the input, and a hint if a file is involved.
fn with_hint(
    error: database_answers::Error,
    arguments: &[String],
    has_file: bool,
) -> anyhow::Error {
    let names_a_file = arguments.iter().any(|it| Path::new(it).is_file());
    let hint = match error.kind {
        ErrorKind::Product | ErrorKind::Setting if names_a_file => {
            "An argument is the name of a file. To read it, write --config before it."
        }
        ErrorKind::Value if has_file => "An argument NAME=VALUE overrides the file's value.",
        _ => return with_choices(error),
    };
    anyhow!("{}\n{hint}", with_choices(error))
}

fn with_choices(error: database_answers::Error) -> anyhow::Error {
    let heading = match error.kind {
        ErrorKind::Product => "Valid products",
        ErrorKind::Setting => "Valid settings",
        ErrorKind::Value => "Modelled values",
        ErrorKind::Refused => "Valid with any one of these changes",
        ErrorKind::Input | ErrorKind::Scenario => return error.into(),
    };
    anyhow!("{error}\n{heading}: {}", error.valid.join(", "))
}

/// Returns the built-in data or that of a folder, and reports each invalid file.
fn load(folder: Option<&Path>) -> Result<Catalogue> {
    let (catalogue, problems) = match folder {
        Some(folder) => {
            content::databases::parse(&read_files(folder)?, &read_files(&folder.join("scenarios"))?)
        }
        None => (content::databases::catalogue().clone(), content::databases::problems().to_vec()),
    };
    for problem in problems {
        print_stderr(&format!("warning: skipped {problem}\n"));
    }
    Ok(catalogue)
}

/// Returns the name and the text of each TOML file in a folder.
fn read_files(folder: &Path) -> Result<Vec<(String, String)>> {
    let mut files = Vec::new();
    for entry in fs::read_dir(folder).context("--data")? {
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
    writeln!(out, "  Settings: {}", database_answers::assignments(&report.settings))?;
    writeln!(out, "  Replicas: {}", report.regions.join(", "))?;
    for sentence in report.scope.iter().chain(&report.remarks).chain([&report.reads]) {
        write!(out, "{}", wrapped(sentence, 2))?;
    }
    if let Some(Reading { summary, .. }) = &report.input {
        writeln!(out, "\nYour configuration")?;
        for sentence in summary {
            write!(out, "{}", wrapped(sentence, 2))?;
        }
    }
    writeln!(out, "\nSummary")?;
    for answer in &report.answers {
        writeln!(out, "  {:<13}{}", answer.id.id(), answer.label)?;
    }
    writeln!(out, "  Each run below has a link, which `bivalent run` and `bivalent render` take.")?;
    if let Some(reading) = report.input.as_ref().filter(|it| !it.ignored.is_empty()) {
        let others =
            format!("Other settings, which were not used: {}.", reading.ignored.join(", "));
        write!(out, "\n{}", wrapped(&others, 0))?;
    }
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
    writeln!(out, "  Evidence: {}", answer.evidence.label)?;
    for deployment in &answer.deployments {
        writeln!(out, "  {}", deployment.label)?;
        for it in &deployment.latencies {
            writeln!(out, "    {}: read {} ms, write {} ms", it.region, it.read_ms, it.write_ms)?;
        }
    }
    let shown = if Question::ANOMALIES.contains(&answer.id) { 1 } else { answer.runs.len() };
    for run in &answer.runs[..shown] {
        print_run(run, answer.id, out)?;
    }
    if answer.answer == Verdict::Possible {
        writeln!(out, "  This run is safe. No run with these settings covers the following case.")?;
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

fn print_run(run: &Run, question: Question, out: &mut dyn Write) -> Result<()> {
    write!(out, "{}", wrapped(&format!("{} {}", run.attempt, run.sentence), 2))?;
    writeln!(out, "    {}", run.link)?;
    // For the latency, the same outcome only means that real servers were timed too.
    if let Some(version) = run.real_version.as_ref().filter(|_| question != Question::Latency) {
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
                    print_run(&run, question, out)?;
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
