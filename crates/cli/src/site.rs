//! `bivalent site`: the command line of the static site generator.

use crate::progress::Step;
use crate::{ExitStatus, terminal};
use anyhow::{Context, Result, bail, ensure};
use catalogue::ENTRIES;
use content::languages::{self, Language};
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::Command;

/// Write the site's pages, images and manual
#[derive(clap::Args)]
#[command(after_help = NOTES)]
pub struct Args {
    /// The folder of a built site or of an unpacked release
    dir: PathBuf,
    /// The public URL of the site. Link previews and search engines need it.
    /// Also writes DIR/sitemap.xml and DIR/404.html. Without this option,
    /// all addresses are relative and the site works at any URL
    #[arg(long, value_name = "URL", verbatim_doc_comment, value_parser = parse_base)]
    base: Option<String>,
    /// Draw all images for this diagram only, to save time in a draft.
    /// The other diagrams get a page and a rough poster
    #[arg(long, value_name = "ID", verbatim_doc_comment)]
    only: Option<String>,
    /// Update only the catalogue and the service worker's lists
    #[arg(long, hide = true)]
    lists_only: bool,
    /// Write only this translation, into a site whose English pages are complete
    #[arg(long, hide = true, value_name = "LANGUAGE")]
    translation_only: Option<String>,
}

const NOTES: &str = "\
The site's build runs this command as its last step. You can run it again, for example to set
--base. It replaces the files that it wrote before. In a release, --base also sets the address of
this version's copy, DIR/v/VERSION/.

Files for each diagram:
  DIR/ID/index.html   The diagram's page
  DIR/ID/poster.svg   A static image of the first example
  DIR/ID/default.svg  A static image of the default run
  DIR/ID/stills/      A static image of each example, shown while an embedded figure loads
  DIR/ID/cover.svg    A placeholder with the title, for runs that have no static image
  DIR/ID/card.png     The link preview image, 1200 by 630 pixels
  DIR/ID/texts.json   The explanatory texts that the page loads
  DIR/ID/guide.json   The part of those texts that an embedded figure loads
  DIR/ID/oembed.json  The oEmbed response that embeds the diagram without settings
  DIR/ID/oembed-link.json
                      The oEmbed response that the page advertises, which embeds no run

Files for the whole site:
  DIR/index.html      The gallery
  DIR/read/           The chapter, with its static images
  DIR/chapter/        The theorems and sources
  DIR/tours/          The guided tours
  DIR/incidents/      The real incidents, each with its page and static images
  DIR/compare/        The page that compares two runs
  DIR/check/          The history checker
  DIR/try/            The challenges
  DIR/databases/      The answers about database products
  DIR/write/          The editor of scenarios
  DIR/docs/           The manual
  DIR/LANGUAGE/       The translated pages, such as zh-Hans/
  DIR/card.png        The site's link preview image
  DIR/catalogue.json  The list of diagrams and the size of each module
  DIR/glossary.json   The glossary
  DIR/search.json     The gallery's search index
  DIR/tokens.css      The colours of the light and dark themes
  DIR/assets/BUILD/   The copies of the data files that the site's own scripts load

If the service worker DIR/sw.js exists, the command updates its list of files to cache. Visited
pages then work offline, and a visit on a later day stores the other diagrams and the chapter.

Examples:
  bivalent site dist
  bivalent site dist --base https://example.org/bivalent";

/// Generates the site and prints the folder of each diagram.
pub fn run(args: &Args, out: &mut dyn Write) -> Result<ExitStatus> {
    let (dir, base, only) = (&args.dir, args.base.as_deref(), args.only.as_deref());
    if args.lists_only {
        return site::update_lists(dir).map(|()| ExitStatus::Holds);
    }
    if let Some(id) = only {
        lab::open::entry(id)?;
    }
    let warn = |message: &str| terminal::print_stderr(&format!("note: {message}\n"));
    let images = only.map_or(site::Selection::All, site::Selection::Only);
    let step = Step::start("Writing the pages");
    let progress = |activity: &str, items| {
        step.turn_to(activity);
        if let Some((done, all)) = items {
            step.count(done, all);
        }
    };
    let options = site::Options { base, images, warn: &warn, progress: &progress, translate };
    if let Some(tag) = &args.translation_only {
        let language = languages::find(tag).with_context(|| format!("unknown language {tag:?}"))?;
        // The English build has already printed the warnings about the same runs.
        let options = site::Options { warn: &|_| (), ..options };
        return site::build_translation(dir, options, language).map(|()| ExitStatus::Holds);
    }
    site::build(dir, options)?;
    drop(step);
    for entry in ENTRIES {
        writeln!(out, "{}", dir.join(entry.id).display())?;
    }
    if base.is_some() && !dir.join("sw.js").exists() {
        warn(&format!(
            "{} has no sw.js, so the site will not work offline. Run `cargo xtask build` to \
             build a complete site.",
            dir.display()
        ));
    }
    Ok(ExitStatus::Holds)
}

/// Writes one translation in a child process, because a process has only one language.
fn translate(dir: &Path, options: site::Options<'_>, language: &Language) -> Result<()> {
    let failure = || format!("cannot write the pages in {}", dir.join(language.tag).display());
    let mut command = Command::new(std::env::current_exe().with_context(failure)?);
    command.args(["site", "--translation-only", language.tag]);
    command.args(options.base.map(|base| format!("--base={base}")));
    if let site::Selection::Only(id) = options.images {
        command.arg(format!("--only={id}"));
    }
    let _hidden = Step::hidden();
    let status = command.arg("--").arg(dir).status().with_context(failure)?;
    ensure!(status.success(), failure());
    Ok(())
}

/// Validates the site's URL and removes its final slashes.
fn parse_base(url: &str) -> Result<String> {
    let after_scheme = ["https://", "http://"].iter().find_map(|scheme| url.strip_prefix(scheme));
    let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || b"-._~%/:[]".contains(&byte);
    let is_valid =
        |rest: &str| !rest.is_empty() && !rest.starts_with('/') && rest.bytes().all(is_allowed);
    if !after_scheme.is_some_and(is_valid) {
        bail!("expected a URL such as https://example.org/bivalent");
    }
    Ok(url.trim_end_matches('/').to_owned())
}
