//! `bivalent messages`: updates, measures and checks the PO files in a checkout's
//! `content/translations/`. The help does not list this command, because it needs the source code.

mod sources;

use crate::ExitStatus;
use crate::text::{self, Align};
use anyhow::{Context, Result, anyhow, bail};
use po_files::{Domain, Status, Translation};
use std::io::{ErrorKind, Write};
use std::path::{Path, PathBuf};
use std::{env, fs};

const FOLDER: &str = "content/translations";

/// Maintain the translations in a checkout of Bivalent
#[derive(clap::Args)]
#[command(after_help = "Example:\n  bivalent messages update de")]
pub struct Args {
    #[command(subcommand)]
    action: Action,
}

#[derive(clap::Subcommand)]
enum Action {
    /// Extract the English texts, and merge them into the PO files
    Update {
        /// Update or create only this language, such as de or pt-BR
        language: Option<String>,
    },
    /// Count each language's translated, fuzzy, missing and obsolete messages
    Coverage,
    /// Report malformed files and wrong placeholders
    Check,
}

/// Runs the command in the checkout that contains the working directory.
pub fn run(args: &Args, out: &mut dyn Write) -> Result<ExitStatus> {
    let directory = env::current_dir()?;
    let root = directory.ancestors().find(|folder| folder.join(FOLDER).is_dir()).context(
        "this command needs a checkout of Bivalent; for a story, use `bivalent story messages`",
    )?;
    let folders = children(&root.join(FOLDER))?.into_iter().filter(|path| path.is_dir());
    let mut tags: Vec<String> = folders.map(|folder| file_name(&folder)).collect();
    match &args.action {
        Action::Update { language } => {
            if let Some(language) = language {
                tags = vec![canonical_tag(language)?];
            }
            let domains = sources::extract(root)?;
            tags.iter().try_for_each(|tag| update(root, tag, &domains, out))?;
        }
        Action::Coverage => {
            let domains = sources::extract(root)?;
            tags.iter().try_for_each(|tag| coverage(root, tag, &domains, out))?;
        }
        Action::Check => return check(root, &tags, out),
    }
    Ok(ExitStatus::Holds)
}

fn canonical_tag(tag: &str) -> Result<String> {
    Ok(Translation::empty(tag).map_err(|error| anyhow!(error.message))?.language)
}

fn children(folder: &Path) -> Result<Vec<PathBuf>> {
    let entries = fs::read_dir(folder).with_context(|| folder.display().to_string())?;
    let mut paths = entries.map(|entry| Ok(entry?.path())).collect::<Result<Vec<_>>>()?;
    paths.sort();
    Ok(paths)
}

fn file_name(path: &Path) -> String {
    path.file_name().unwrap_or_default().to_string_lossy().into_owned()
}

fn po_path(tag: &str, domain: &str) -> String {
    format!("{FOLDER}/{tag}/{domain}.po")
}

/// Reads a PO file if it exists. The parser reports the line of any bytes that are not UTF-8.
fn read(root: &Path, path: &str) -> Result<Option<String>> {
    match fs::read(root.join(path)) {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        bytes => Ok(Some(String::from_utf8_lossy(&bytes.context(path.to_owned())?).into_owned())),
    }
}

fn update(root: &Path, tag: &str, domains: &sources::Domains, out: &mut dyn Write) -> Result<()> {
    let paths: Vec<_> = domains.keys().map(|domain| po_path(tag, domain)).collect();
    let old = paths.iter().map(|path| read(root, path)).collect::<Result<Vec<_>>>()?;
    let inputs = domains.values().zip(&old);
    let inputs: Vec<_> =
        inputs.map(|(messages, old)| Domain { messages, existing: old.as_deref() }).collect();
    let new = po_files::write_domains(tag, &inputs)
        .map_err(|(index, error)| anyhow!("{}:{error}", paths[index]))?;
    fs::create_dir_all(root.join(FOLDER).join(tag))?;
    for ((path, new), old) in paths.iter().zip(&new).zip(&old) {
        if old.as_ref() != Some(new) {
            fs::write(root.join(path), new).with_context(|| path.clone())?;
            writeln!(out, "{path}")?;
        }
    }
    let name = format!("{FOLDER}/{tag}/name.txt");
    if !root.join(&name).exists() {
        fs::write(root.join(&name), format!("{tag}\n")).with_context(|| name.clone())?;
        writeln!(out, "{name}: write the language's own name in this file")?;
    }
    Ok(())
}

fn coverage(root: &Path, tag: &str, domains: &sources::Domains, out: &mut dyn Write) -> Result<()> {
    let row = |name: &str, counts: [usize; 4]| {
        [name.to_owned()].into_iter().chain(counts.map(|count| count.to_string())).collect()
    };
    let mut rows =
        vec![[tag, "translated", "fuzzy", "missing", "obsolete"].map(String::from).into()];
    let (mut total, mut tools) = ([0; 4], [0; 4]);
    for (domain, messages) in domains {
        let path = po_path(tag, domain);
        let statuses = read(root, &path)?.map(|po| po_files::statuses(&po)).transpose();
        let mut statuses = statuses.map_err(|it| anyhow!("{path}:{it}"))?.unwrap_or_default();
        let mut counts = [0; 4];
        for message in messages {
            counts[match statuses.remove(&message.key) {
                Some(Status::Translated) => 0,
                Some(Status::Fuzzy) => 1,
                Some(Status::Obsolete) | None => 2,
            }] += 1;
        }
        counts[3] = statuses.len();
        if *domain == sources::TOOLS {
            tools = counts;
        } else {
            total = std::array::from_fn(|column| total[column] + counts[column]);
            rows.push(row(domain, counts));
        }
    }
    rows.extend([row("total", total), row("tools (not on the site)", tools)]);
    let columns = [Align::Left, Align::Right, Align::Right, Align::Right, Align::Right];
    Ok(writeln!(out, "{}", text::table(&columns, &rows))?)
}

/// Prints the first mistake of each file.
fn check(root: &Path, tags: &[String], out: &mut dyn Write) -> Result<ExitStatus> {
    let mut status = ExitStatus::Holds;
    for tag in tags {
        let canonical = canonical_tag(tag).with_context(|| format!("{FOLDER}/{tag}"))?;
        if canonical != *tag {
            bail!("{FOLDER}/{tag}: rename this folder to {canonical}");
        }
        let names = children(&root.join(FOLDER).join(tag))?.into_iter().map(|it| file_name(&it));
        for name in names.filter(|name| name.ends_with(".po")) {
            let path = format!("{FOLDER}/{tag}/{name}");
            let po = read(root, &path)?.unwrap_or_default();
            // A merge also compares the file's language with that of its folder.
            let merge = |_| po_files::write_po(tag, &[], Some(&po));
            if let Err(error) = Translation::parse(&po).and_then(merge) {
                writeln!(out, "{path}:{error}")?;
                status = ExitStatus::Violated;
            }
        }
    }
    if status == ExitStatus::Holds {
        writeln!(out, "The translations are valid: {}.", tags.join(", "))?;
    }
    Ok(status)
}
