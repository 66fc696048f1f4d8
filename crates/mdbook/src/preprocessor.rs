//! The preprocessor's protocol, which `bivalent mdbook` and `mdbook-bivalent` both speak.
//!
//! This module reads and writes the book. The rest of the library expands its chapters.

use crate::site_copy::{Demand, SiteCopy};
use crate::{
    BOOK_SWITCHES, BlockError, FigureCount, KEEP_TIMES, OutputTarget, Site, SourceMap, expand_in,
};
use anyhow::{Context, Result, anyhow, bail};
use clap::Subcommand;
use content::languages;
use mdbook_preprocessor::book::Book;
use mdbook_preprocessor::{PreprocessorContext, parse_input};
use std::cell::RefCell;
use std::io::{self, Write};
use std::path::{Component, Path};

const INCLUDE_ADVICE: &str = "{{#include}} is expanded after this preprocessor, so bivalent blocks \
    in included files remain code blocks; add after = [\"links\"] under [preprocessor.bivalent]";

const BASE_ADVICE: &str = "base in book.toml leads to the site only from this chapter's folder, but \
    a relative base starts at the book's root; write the site's path from the folder of SUMMARY.md";

const STRICT_ADVICE: &str = "with strict = false under [preprocessor.bivalent], outdated wording \
    and likely mistakes are only warnings";

/// The arguments with which mdBook calls a preprocessor.
#[derive(clap::Args)]
pub struct Args {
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

/// Answers one call of mdBook. The book comes from standard input, and goes to standard output.
///
/// # Errors
/// Fails if the input is not a book, or if a setting or a block is invalid.
pub fn run(args: &Args) -> Result<()> {
    match args.command {
        // Every renderer is supported: HTML gets live figures, and the others get static images.
        Some(Command::Supports { .. }) => Ok(()),
        None => expand_book(),
    }
}

/// Writes a line to standard error. Control characters, which may come from the book, are replaced.
pub fn log(message: &str) {
    let plain = message.replace(|char: char| char.is_control() && char != '\n', "\u{fffd}");
    // A failure to write to standard error cannot be reported anywhere.
    _ = writeln!(io::stderr(), "mdbook-bivalent: {plain}");
}

/// The table `[preprocessor.bivalent]` of book.toml.
struct Settings {
    /// The URL of the Bivalent site, which serves the live figures. It ends with a slash.
    base: Option<String>,
    /// The folder of the built site from which the figures' files are copied to `base`.
    copy_from: Option<String>,
    /// True if a relative link that leaves the book leads to the site.
    site_links: bool,
    number_figures: bool,
    /// The switches that are on for all blocks.
    switches: Vec<&'static str>,
    /// The tag of the figures' language.
    language: Option<String>,
    /// True if outdated wording, a likely mistake or a site of another release fails the build.
    strict: bool,
    /// True if a highlight that is not drawn fails the build.
    strict_highlights: bool,
    /// mdBook's own setting, from `[output.html]`.
    definition_lists: bool,
}

impl Settings {
    fn read(context: &PreprocessorContext) -> Result<Self> {
        let base = context.config.get::<String>("preprocessor.bivalent.base")?;
        if let Some(base) = base.as_ref().filter(|base| !is_web_url_or_path(base)) {
            bail!(
                "book.toml: invalid base {base:?}; expected a URL such as \
             https://example.org/bivalent, or a relative path"
            );
        }
        let base = base.map(|base| format!("{}/", base.trim_end_matches('/')));
        let switch = |key| {
            let value = context.config.get::<bool>(&format!("preprocessor.bivalent.{key}"));
            value.with_context(|| format!("book.toml: invalid {key}"))
        };
        let is_on = |key| switch(key).map(Option::unwrap_or_default);
        let site_links = is_on("site-links")?;
        let number_figures = is_on("number-figures")?;
        let mut switches = Vec::new();
        for key in BOOK_SWITCHES {
            switches.extend(is_on(key)?.then_some(key));
        }
        switches.extend((switch("perform")? == Some(false)).then_some(KEEP_TIMES));
        let strict_all = is_on("strict-all")?;
        let strict = switch("strict")?.unwrap_or(true) || strict_all;
        let strict_highlights = is_on("strict-highlights")? || strict_all;
        let definition_lists = context.config.html_config().unwrap_or_default().definition_lists;
        if site_links && base.is_none() {
            bail!("book.toml: site-links needs base under [preprocessor.bivalent]");
        }
        let text = |key| {
            let value = context.config.get::<String>(&format!("preprocessor.bivalent.{key}"));
            value.with_context(|| format!("book.toml: invalid {key}"))
        };
        let copy_from = text("copy-from")?;
        if copy_from.is_some() && base.is_none() {
            bail!("book.toml: copy-from needs base under [preprocessor.bivalent]");
        }
        if copy_from.is_some() && site_links {
            bail!("book.toml: copy-from copies no pages, so it cannot be combined with site-links");
        }
        let language = text("language")?.as_deref().map(po_files::tag::parse).transpose();
        let language = language.map_err(|it| anyhow!("book.toml: invalid language: {it}"))?;
        Ok(Self {
            base,
            copy_from,
            site_links,
            number_figures,
            switches,
            language,
            strict,
            strict_highlights,
            definition_lists,
        })
    }
}

fn expand_book() -> Result<()> {
    let input = parse_input(io::stdin());
    let (context, mut book) =
        input.context("invalid input: expected a book from mdBook 0.5 on standard input")?;
    let settings = Settings::read(&context)?;
    let source_dir = context.root.join(&context.config.book.src);
    // Only HTML has live figures.
    let from = settings.copy_from.as_ref().filter(|_| context.renderer == "html");
    let folders = from.zip(settings.base.as_ref());
    let copy =
        folders.map(|(from, base)| SiteCopy::new(&context.root.join(from), &source_dir, base));
    let copy = copy.transpose().context("book.toml: copy-from")?;
    expand_chapters(&context, &settings, &mut book)?;
    if let Some(copy) = copy {
        let mut demand = Demand::default();
        book.for_each_chapter_mut(|it| demand.add_chapter(&it.content, settings.definition_lists));
        for line in copy.update(&demand, settings.strict).context("copy-from")? {
            log(&line);
        }
    }
    serde_json::to_writer(io::stdout(), &book).context("cannot write the book to standard output")
}

fn expand_chapters(
    context: &PreprocessorContext,
    settings: &Settings,
    book: &mut Book,
) -> Result<()> {
    let Settings { base, language, .. } = settings;
    let site_has_pages = settings.copy_from.is_none();
    if let Some(built_in) = language.as_deref().and_then(languages::find) {
        // Tours and reference tables are translated once, when they are first read.
        i18n::set_process_catalogue(built_in.whole().catalogue());
    }
    let source_dir = context.root.join(&context.config.book.src);
    // `expand` updates these cells. Figure numbers continue from one chapter to the next.
    let figure_count = FigureCount::default();
    let (mistakes, warnings) = (RefCell::new(Vec::new()), RefCell::new(Vec::new()));
    let (mut failures, mut chapter_number, mut has_mistakes) = (Vec::new(), 0, false);
    book.for_each_chapter_mut(|chapter| {
        let file_name = chapter.source_path.as_deref().unwrap_or_else(|| chapter.name.as_ref());
        let path_in_book = context.config.book.src.join(file_name);
        let path_on_disk = context.root.join(&path_in_book);
        let depth = chapter.path.as_deref().map_or(0, folder_count);
        let site = base.as_deref().map(|from_root| Site { from_root, depth });
        if site_has_pages
            && let Some((site, folder)) = site.zip(path_on_disk.parent())
            && is_only_found_from_chapter(site, &source_dir, folder)
        {
            failures.push(format!("{}: {BASE_ADVICE}", path_in_book.display()));
        }
        chapter_number += 1;
        let target = OutputTarget {
            html: context.renderer == "html",
            site,
            site_has_pages,
            folder: path_on_disk.parent(),
            chapter_number,
            definition_lists: settings.definition_lists,
            site_links: settings.site_links,
            switches: &settings.switches,
            figure_count: settings.number_figures.then_some(&figure_count),
            page: None,
            warnings: Some(if settings.strict { &mistakes } else { &warnings }),
            highlight_warnings: (!settings.strict_highlights).then_some(&warnings),
            hints: Some(&warnings),
        };
        let expanded = expand_in(language.as_deref(), &chapter.content, target);
        let with_location = |BlockError { line, message }: &BlockError| {
            let sources = SourceMap::read(&context.root, &path_in_book, &chapter.content);
            format!("{}: {message}", sources.location(*line))
        };
        for warning in warnings.take() {
            log(&format!("warning: {}", with_location(&warning)));
        }
        has_mistakes |= !mistakes.borrow().is_empty();
        failures.extend(mistakes.take().iter().map(with_location));
        match expanded {
            Ok(content) => {
                if has_unexpanded_include(&chapter.content) {
                    log(&format!("{}: {INCLUDE_ADVICE}", chapter.name));
                }
                chapter.content = content;
            }
            Err(errors) => failures.extend(errors.iter().map(with_location)),
        }
    });
    failures.extend(has_mistakes.then(|| STRICT_ADVICE.to_owned()));
    if !failures.is_empty() {
        bail!("{}", failures.join("\n"));
    }
    Ok(())
}

/// Returns true if the text has an mdBook `{{#include}}` that no backslash escapes.
fn has_unexpanded_include(markdown: &str) -> bool {
    markdown.replace("\\{{#include", "").contains("{{#include")
}

/// Returns the number of folders between the book's root and a chapter.
fn folder_count(chapter: &Path) -> usize {
    let parts = chapter.parent().into_iter().flat_map(Path::components);
    parts.filter(|part| matches!(part, Component::Normal(_))).count()
}

/// Returns true if a relative `base` leads to a site from a chapter's folder, but not from the root.
/// A site that is in neither place is no mistake, because it may be added after the build.
fn is_only_found_from_chapter(site: Site<'_>, source_dir: &Path, chapter_dir: &Path) -> bool {
    let has_site = |start: &Path| start.join(site.from_root).join("bivalent.js").is_file();
    site.is_relative() && has_site(chapter_dir) && !has_site(source_dir)
}

/// Returns true for a web address or a path, and false for any other scheme.
fn is_web_url_or_path(base: &str) -> bool {
    let first_segment = base.split(['/', '?', '#']).next().unwrap_or_default();
    ["http:", "https:"].contains(&first_segment) || !first_segment.contains(':')
}

#[cfg(test)]
mod tests {
    use super::is_web_url_or_path;

    #[test]
    fn a_base_is_a_web_address_or_a_relative_path() {
        assert!(
            ["https://example.org/atlas", "http://127.0.0.1:8080", "../atlas", ""]
                .iter()
                .all(|base| is_web_url_or_path(base))
        );
        assert!(
            !["javascript:alert(1)//", "data:text/html,x"]
                .iter()
                .any(|base| is_web_url_or_path(base))
        );
    }
}
