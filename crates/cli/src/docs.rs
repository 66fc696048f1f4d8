//! `bivalent docs`: writes the manual, and fills its generated regions from the code.
//!
//! The pages are the Markdown files in `docs/`. A region starts with `<!-- generated: NAME -->` and
//! ends with `<!-- end -->`. The command never changes the text outside the regions of a page.
//! Each diagram's page and `reference.md` are generated as a whole.

mod catalogue;
mod diagram_pages;
mod limits;
mod reference;
mod shared_parameters;
mod verdicts;

use crate::{ExitStatus, STATUSES};
use anyhow::{Context, Result};
use diagram_pages::DiagramPage;
use std::fmt::Write as _;
use std::fs;
use std::io::{ErrorKind, Write};
use std::path::{Path, PathBuf};

/// Write the manual as Markdown files
#[derive(clap::Args)]
#[command(after_help = NOTES)]
pub struct Args {
    /// The folder for the pages
    #[arg(default_value = "docs")]
    dir: PathBuf,
}

const NOTES: &str = "\
If a page already exists, only its generated regions are updated. Use an empty folder to get the
whole manual of this version. The file reference.md joins the reference pages into one.

Example:
  bivalent docs manual";

/// The manual's index, which the site replaces with a page of its own.
const INDEX: &str = include_str!("../../../docs/README.md");

const REGION_START: &str = "<!-- generated: ";
const REGION_END: &str = "<!-- end -->";

/// The start of a file that is generated as a whole.
const GENERATED_HEADER: &str = "<!-- Written by `bivalent docs`";

/// Writes every page, and prints its path.
pub fn run(args: &Args, out: &mut dyn Write) -> Result<ExitStatus> {
    let dir = &args.dir;
    fs::create_dir_all(dir).with_context(|| dir.display().to_string())?;
    let diagrams = DiagramPage::all();
    let topics = site::MANUAL.iter().flat_map(|part| part.topics);
    let topics: Vec<_> = topics.filter(|it| !it.markdown.starts_with(GENERATED_HEADER)).collect();
    let pages = topics.iter().map(|it| (format!("{}.md", it.name), it.markdown.to_owned()));
    let pages = pages.chain([("README.md".to_owned(), INDEX.to_owned())]);
    let diagram_files = diagrams.iter().map(|page| (page.file_name(), page.text()));
    let reference = ("reference.md".to_owned(), reference::page(&topics, &diagrams));
    for (name, built_in) in pages.chain(diagram_files).chain([reference]) {
        let path = dir.join(name);
        update(&path, &built_in).with_context(|| path.display().to_string())?;
        writeln!(out, "{}", path.display())?;
    }
    Ok(ExitStatus::Holds)
}

/// Marks a text as a file that the command overwrites.
fn generated_file(text: &str) -> String {
    format!("{GENERATED_HEADER}. Edits are overwritten. -->\n\n{text}")
}

/// Updates the regions of the page at `path`. A missing page starts from the `built_in` text.
fn update(path: &Path, built_in: &str) -> Result<()> {
    let existing = match fs::read_to_string(path) {
        Err(error) if error.kind() == ErrorKind::NotFound => None,
        other => Some(other?),
    };
    let editable = existing.as_deref().filter(|text| !text.starts_with(GENERATED_HEADER));
    let page = fill_regions(editable.unwrap_or(built_in))?;
    // The command embeds the pages, so writing an unchanged page would cause a rebuild.
    if existing.as_ref() != Some(&page) {
        fs::write(path, page)?;
    }
    Ok(())
}

fn fill_regions(page: &str) -> Result<String> {
    let (mut filled, mut rest) = (String::new(), page);
    while let Some((before, region)) = rest.split_once(REGION_START) {
        let (name, body) = region.split_once(" -->").context("a region's marker is not closed")?;
        let (_, after) = body
            .split_once(REGION_END)
            .filter(|(old, _)| !old.contains(REGION_START))
            .with_context(|| format!("the region {name:?} does not end with {REGION_END}"))?;
        let text = generate(name).with_context(|| format!("there is no region {name:?}"))?;
        write!(filled, "{before}{REGION_START}{name} -->{text}{REGION_END}")?;
        rest = after;
    }
    Ok(filled + rest)
}

/// Returns the text of a region: either whole paragraphs, or a part of one line.
fn generate(name: &str) -> Option<String> {
    let block = match name {
        "pages" => page_index(),
        "shared-parameters" => diagram_pages::parameters(&shared_parameters::SHARED),
        "summaries" => diagram_pages::summaries(),
        "models" => catalogue::models(),
        "glossary" => catalogue::glossary(),
        "commands" => commands(),
        "exit-statuses" => exit_statuses(),
        "log-invariants" => return Some(verdicts::log_invariants()),
        "databases" => database_settings(),
        _ => match name.strip_prefix("scenario ") {
            Some(id) => example_scenario(id)?,
            None => return limits::value(name),
        },
    };
    Some(format!("\n\n{}\n\n", block.trim()))
}

/// Returns a section with a table of pages for each part of the manual.
fn page_index() -> String {
    let mut out = String::new();
    for site::Part { title, topics } in &site::MANUAL {
        let _ = writeln!(out, "\n## {title}\n\n| Page | Contents |\n|---|---|");
        for topic @ site::Topic { name, summary, .. } in *topics {
            let _ = writeln!(out, "| [{}]({name}.md) | {summary} |", topic.title());
        }
    }
    out
}

fn example_scenario(id: &str) -> Option<String> {
    let example = content::scenarios::all().find(|example| example.id == id)?;
    Some(format!("```scenario\n{}\n```", example.text.trim_end()))
}

/// Returns the table of the commands, each with the first line of its help.
fn commands() -> String {
    let mut out = String::from("| Command | Purpose |\n|---|---|\n");
    for command in crate::command().get_subcommands().filter(|it| !it.is_hide_set()) {
        let purpose = command.get_about().map_or_default(ToString::to_string);
        let _ = writeln!(out, "| `{}` | {purpose} |", command.get_name());
    }
    out
}

fn exit_statuses() -> String {
    let mut out = String::from("| Status | Meaning |\n|---|---|\n");
    for line in STATUSES.lines() {
        let (status, meaning) = line.split_once("  ").unwrap_or((line, ""));
        let _ = writeln!(out, "| {status} | {meaning} |");
    }
    out
}

/// Returns the table of the database products and their settings.
fn database_settings() -> String {
    let mut rows = vec!["| Product | Setting | Values | Link key |\n|---|---|---|---|".to_owned()];
    for product in &content::databases::catalogue().products {
        for database_answers::Setting { name, key, values, .. } in &product.settings {
            let values: Vec<_> = values.iter().map(|it| format!("`{}`", it.name)).collect();
            rows.push(format!("| `{}` | `{name}` | {} | `{key}` |", product.id, values.join(", ")));
        }
    }
    rows.join("\n")
}
