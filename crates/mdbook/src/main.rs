//! `mdbook-bivalent`, an mdBook preprocessor that turns `bivalent` code blocks into figures.
//!
//! This program reads and writes the book. The library expands its chapters.

use anyhow::{Context, Result, bail};
use clap::{Parser, Subcommand};
use mdbook_bivalent::{BlockError, OutputTarget, Site, expand};
use mdbook_preprocessor::parse_input;
use std::cell::{Cell, RefCell};
use std::io::{self, Write};
use std::path::{Component, Path};
use std::process::ExitCode;

/// An mdBook preprocessor that turns bivalent code blocks into live figures or static images.
///
/// mdBook runs this program. It reads a book on standard input and writes it to standard output.
#[derive(Parser)]
#[command(name = "mdbook-bivalent", version)]
struct Args {
    #[command(subcommand)]
    command: Option<Command>,
}

#[derive(Subcommand)]
enum Command {
    /// Exit with status 0 if the renderer is supported; every renderer is supported
    Supports {
        /// The renderer's name in book.toml, such as html or epub
        renderer: String,
    },
}

fn main() -> ExitCode {
    if let Some(Command::Supports { .. }) = Args::parse().command {
        // Every renderer is supported: HTML gets live figures, and the others get static images.
        return ExitCode::SUCCESS;
    }
    match run() {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            log(&format!("{error:#}"));
            ExitCode::FAILURE
        }
    }
}

/// Writes a line to standard error. Control characters, which may come from the book, are replaced.
fn log(message: &str) {
    let plain = message.replace(|char: char| char.is_control() && char != '\n', "\u{fffd}");
    // A failure to write to standard error cannot be reported anywhere.
    _ = writeln!(io::stderr(), "mdbook-bivalent: {plain}");
}

fn run() -> Result<()> {
    let input = parse_input(io::stdin());
    let (context, mut book) =
        input.context("invalid input: expected a book from mdBook 0.5 on standard input")?;
    let base = context.config.get::<String>("preprocessor.bivalent.base")?;
    if let Some(base) = base.as_ref().filter(|base| !is_address(base)) {
        bail!(
            "book.toml: invalid base {base:?}; expected a URL such as \
             https://example.org/bivalent, or a relative path"
        );
    }
    let base = base.map(|base| format!("{}/", base.trim_end_matches('/')));
    let is_on = |key| {
        let value = context.config.get::<bool>(&format!("preprocessor.bivalent.{key}"));
        value.map(Option::unwrap_or_default).with_context(|| format!("book.toml: invalid {key}"))
    };
    let (site_links, figure_count) = (is_on("site-links")?, Cell::new(0));
    let figure_count = is_on("number-figures")?.then_some(&figure_count);
    let warnings = (!is_on("strict")?).then(RefCell::default);
    let sources = context.root.join(&context.config.book.src);
    if site_links && base.is_none() {
        bail!("book.toml: site-links needs base under [preprocessor.bivalent]");
    }
    let mut failures = Vec::new();
    book.for_each_chapter_mut(|chapter| {
        let file = chapter.source_path.as_deref().unwrap_or_else(|| chapter.name.as_ref());
        let file = context.config.book.src.join(file);
        let source = context.root.join(&file);
        let folders = chapter.path.as_deref().map(folders).unwrap_or_default();
        let base = base.as_deref().map(|base| base_from_root(base, &sources, &folders));
        let target = OutputTarget {
            html: context.renderer == "html",
            site: base.as_deref().map(|from_root| Site { from_root, depth: folders.len() }),
            folder: source.parent(),
            site_links,
            figure_count,
            page: None,
            warnings: warnings.as_ref(),
        };
        let expanded = expand(&chapter.content, target);
        let located = |it: &BlockError| format!("{}:{}: {}", file.display(), it.line, it.message);
        for warning in warnings.iter().flat_map(RefCell::take) {
            log(&format!("warning: {}", located(&warning)));
        }
        match expanded {
            Ok(content) => {
                if chapter.content.replace("\\{{#include", "").contains("{{#include") {
                    log(&format!(
                        "{}: {{{{#include}}}} is expanded after this preprocessor, so bivalent \
                         blocks in included files remain code blocks; add after = [\"links\"] \
                         under [preprocessor.bivalent]",
                        chapter.name
                    ));
                }
                chapter.content = content;
            }
            Err(errors) => failures.extend(errors.iter().map(located)),
        }
    });
    if !failures.is_empty() {
        bail!("{}", failures.join("\n"));
    }
    serde_json::to_writer(io::stdout(), &book).context("cannot write the book to standard output")
}

/// Returns the names of the folders between the book's root and a chapter.
fn folders(chapter: &Path) -> Vec<String> {
    let parts = chapter.parent().into_iter().flat_map(Path::components);
    let names = parts.filter(|part| matches!(part, Component::Normal(_)));
    names.map(|name| name.as_os_str().to_string_lossy().into_owned()).collect()
}

/// Returns `base` as seen from the book's root. In version 0.1.0, a relative `base` started at each
/// chapter. It still does if the book's `sources` have a site only there. If they have no site, the
/// page's script tries both places.
fn base_from_root(base: &str, sources: &Path, folders: &[String]) -> String {
    let (mut folders, mut rest) = (folders, base);
    while let (Some((_, outer)), Some(inner)) = (folders.split_last(), rest.strip_prefix("../")) {
        (folders, rest) = (outer, inner);
    }
    let from_chapter = folders.iter().flat_map(|name| [name, "/"]).collect::<String>() + rest;
    let has_site = |path: &str| sources.join(path).join("bivalent.js").is_file();
    let is_relative = Site { from_root: base, depth: 0 }.is_relative();
    if is_relative && !has_site(base) && has_site(&from_chapter) {
        return from_chapter;
    }
    base.to_owned()
}

/// Returns true for a web address or a path, and false for any other scheme.
fn is_address(base: &str) -> bool {
    let scheme = base.split(['/', '?', '#']).next().unwrap_or_default();
    ["http:", "https:"].contains(&scheme) || !scheme.contains(':')
}

#[cfg(test)]
mod tests {
    use super::is_address;

    #[test]
    fn a_base_is_a_web_address_or_a_relative_path() {
        assert!(
            ["https://example.org/atlas", "http://127.0.0.1:8080", "../atlas", ""]
                .iter()
                .all(|base| is_address(base))
        );
        assert!(!["javascript:alert(1)//", "data:text/html,x"].iter().any(|base| is_address(base)));
    }
}
