//! Writes the site's pages without their images: `quick_pages DIR`.
//!
//! The first stages of `cargo xtask serve` run this program, because it needs far fewer crates than
//! `bivalent site`. A second argument selects the language of a child process.

use anyhow::{Context, Result, ensure};
use languages::Language;
use site::{Options, Selection};
use std::env;
use std::path::Path;
use std::process::Command;

fn main() -> Result<()> {
    let mut args = env::args().skip(1);
    let dir = args.next().context("usage: quick_pages DIR")?;
    let warn = |message: &str| eprintln!("note: {message}");
    let options = Options { base: None, images: Selection::Nothing, warn: &warn, translate };
    match args.next() {
        Some(tag) => {
            let language = languages::find(&tag).context("unknown language")?;
            site::build_translation(dir.as_ref(), options, language)
        }
        None => site::build(dir.as_ref(), options),
    }
}

/// Writes one translation in a child process, because a process has only one language.
fn translate(dir: &Path, _options: Options<'_>, language: &Language) -> Result<()> {
    let status = Command::new(env::current_exe()?).arg(dir).arg(language.tag).status()?;
    ensure!(status.success(), "cannot write the pages in {}", language.name);
    Ok(())
}
