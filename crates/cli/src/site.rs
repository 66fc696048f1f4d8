//! `bivalent site`: a page and a picture for every diagram.

use crate::{Status, open, text};
use anyhow::{Result, bail};
use diagrams::ENTRIES;
use std::io::Write;
use std::path::PathBuf;

/// Write a page and its pictures for every diagram
#[derive(clap::Args)]
#[command(after_help = NOTES)]
pub struct Asked {
    /// The folder of the built site; all pages are made from its index.html
    dir: PathBuf,
    /// Where the site will be found: addresses become absolute, as most
    /// previews and search engines want them, and DIR/sitemap.xml is
    /// written, and DIR/404.html, which most hosts show for a page that is
    /// not there; without it the site can be put anywhere
    #[arg(long, value_name = "URL", verbatim_doc_comment, value_parser = address)]
    base: Option<String>,
    /// For a quick draft: finish the pictures of this diagram alone. The
    /// others get a page and a rough poster
    #[arg(long, value_name = "ID", verbatim_doc_comment)]
    only: Option<String>,
    /// Update only the catalogue and the service worker's lists
    #[arg(long, hide = true)]
    lists_only: bool,
}

const NOTES: &str = "\
Writes for every diagram

  DIR/ID/index.html   the page, with its own title, text and picture, and what machines read
  DIR/ID/poster.svg   a still of the bare link's run
  DIR/ID/stills/      a still of each example's run, for pages of others
  DIR/ID/cover.svg    its title, which stands until another run is live
  DIR/ID/card.png     what a chat shows of a link to the page, 1200 by 630 pixels
  DIR/ID/texts.json   what the page says about the figure once it is live
  DIR/ID/oembed.json  what a program is told that embeds the page

and DIR/chapter/index.html, the tables, insights and sources, DIR/tours/ and DIR/compare/,
DIR/search.json, what the gallery finds, DIR/tokens.css, the colours of both
themes, DIR/glossary.json, what words mean, and DIR/catalogue.json, what there is and what each
module weighs. If there is a DIR/sw.js, it is given the lists of all files, so that readers have
every page offline after their first visit.

The build of the site calls this last; it can be called again.

Examples:
  bivalent site dist
  bivalent site dist --base https://example.org/bivalent";

/// Writes the site's pages.
pub fn run(asked: &Asked, out: &mut dyn Write) -> Result<Status> {
    let Asked { dir, base, only, lists_only } = asked;
    if *lists_only {
        return site::update_lists(dir).map(|()| Status::Holds);
    }
    if let Some(id) = only {
        lab::open::entry(id).map_err(|error| open::explained(&error, Some(&error)))?;
    }
    site::build(dir, base.as_deref(), only.as_deref())?;
    for entry in ENTRIES {
        writeln!(out, "{}", dir.join(entry.id).display())?;
    }
    if base.is_some() && !dir.join("sw.js").exists() {
        let dir = dir.display();
        text::say(&format!(
            "note: {dir} has no sw.js, so this site cannot be read offline: it is a draft. \
             `cargo xtask build` makes the site to publish.\n"
        ));
    }
    Ok(Status::Holds)
}

/// The site's address as typed, without slashes at its end.
fn address(typed: &str) -> Result<String> {
    let host = ["https://", "http://"].iter().find_map(|scheme| typed.strip_prefix(scheme));
    let plain = |byte: u8| byte.is_ascii_alphanumeric() || b"-._~%/:[]".contains(&byte);
    let good = host.is_some_and(|host| !host.starts_with('/') && host.bytes().all(plain));
    if !good || host == Some("") {
        bail!("not an address like https://example.org/bivalent");
    }
    Ok(typed.trim_end_matches('/').to_owned())
}
