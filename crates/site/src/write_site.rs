//! `write-site DIR [LANGUAGE]`: writes the production site's pages, or only those of a translation.
//!
//! It does the same as `bivalent site DIR`, but compiles faster than the whole command.

use anyhow::{Context, Result, ensure};
use content::languages::{self, Language};
use site::{Options, Selection};
use std::env;
use std::path::{Path, PathBuf};
use std::process::Command;

fn main() -> Result<()> {
    let dir = PathBuf::from(env::args_os().nth(1).context("usage: write-site DIR [LANGUAGE]")?);
    let options = Options { base: None, images: Selection::All, warn: &|_| (), translate };
    let Some(tag) = env::args_os().nth(2) else {
        return site::build(&dir, Options { warn: &|note| eprintln!("note: {note}"), ..options });
    };
    let language = tag.to_str().and_then(languages::find).context("unknown language")?;
    site::build_translation(&dir, options, language)
}

fn translate(dir: &Path, _: Options<'_>, language: &Language) -> Result<()> {
    let status = Command::new(env::current_exe()?).arg(dir).arg(language.tag).status()?;
    ensure!(status.success(), "cannot write the pages in {}", dir.join(language.tag).display());
    Ok(())
}
