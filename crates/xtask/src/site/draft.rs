//! Builds *drafts*: sites for development, in which the module `lab` runs all diagrams.
//!
//! A draft keeps its modules, licences and first pages in `target/draft-parts/`, and renews only the
//! outdated ones.

use super::modules::{self, CHECKERS, FIGURES, Programs, QUICK_PROFILE};
use super::page_reuse::{Results, add_pages};
use super::{
    add_scripts, assets_path, bundle, compile_command, side_by_side, site_command, write_pages,
};
use crate::stamp::{BuildStamp, digest_without_tests};
use crate::tools::{self, Requirement, command};
use crate::{files, licences};
use anyhow::{Context, Result};
use std::fs;
use std::path::{Path, PathBuf};

/// The profile of the optimised modules.
const OPTIMISED_PROFILE: &str = "draft";

/// The program that writes pages without images.
const QUICK_PAGES: &str = "quick-pages";

/// The kinds of draft, in the order in which `cargo xtask serve` builds them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stage {
    /// The pages without images, and the unoptimised modules of the diagrams.
    Diagrams,
    /// Adds the diagrams' posters, which the program of the first stage draws.
    Posters,
    /// Adds the modules of the pages `try/` and `check/`.
    Checkers,
    /// Adds the static images and the precomputed results. The draft is now complete.
    Images,
    /// Replaces the modules with optimised ones.
    Optimised,
}

impl Stage {
    fn profile(self) -> &'static str {
        if self == Self::Optimised { OPTIMISED_PROFILE } else { QUICK_PROFILE }
    }

    fn programs(self) -> &'static [Programs] {
        if matches!(self, Self::Diagrams | Self::Posters) {
            &[FIGURES]
        } else {
            &[FIGURES, CHECKERS]
        }
    }

    fn has_images(self) -> bool {
        matches!(self, Self::Images | Self::Optimised)
    }
}

/// Builds a draft into the folder `site`, whose contents it replaces. If `only` names a diagram, the
/// other diagrams get no complete static images.
///
/// # Errors
/// Fails if a build step fails.
pub fn write(stage: Stage, only: Option<&str>, site: &Path) -> Result<()> {
    let profile = stage.profile();
    let make_site = || assemble(site, |out| copy_modules(profile, out));
    if stage.has_images() {
        let compile_modules = || compile(profile, stage.programs(), &[]).map(drop);
        side_by_side(&[&|| compile_command().map(drop), &compile_modules])?;
        make_site()?;
        write_pages(site, only)
    } else {
        let programs = compile(profile, stage.programs(), &["--bin", QUICK_PAGES])?;
        make_site()?;
        if stage != Stage::Diagrams {
            let program = programs.iter().find(|it| is_quick_pages(it)).context(QUICK_PAGES)?;
            files::copy_into(&run_quick_pages(program, "posters", &["--posters"])?, site)?;
        }
        add_pages(&part(QUICK_PAGES).0, site, Results::Current)
    }
}

/// Builds a draft with new scripts and styles, and everything else from the site `earlier`.
///
/// # Errors
/// Fails if a build step fails.
pub fn renew_scripts(earlier: &Path, site: &Path) -> Result<()> {
    let modules = earlier.join(assets_path(earlier)?).join(modules::FOLDER);
    assemble(site, |out| files::copy_into(&modules, out))?;
    add_pages(earlier, site, Results::Current)
}

/// Builds a draft with new, unoptimised diagrams, and the pages of the site `earlier`.
///
/// # Errors
/// Fails if a build step fails.
pub fn renew_diagrams(earlier: &Path, site: &Path) -> Result<()> {
    compile(QUICK_PROFILE, &[FIGURES], &[])?;
    assemble(site, |out| copy_modules(QUICK_PROFILE, out))?;
    add_pages(earlier, site, Results::Outdated)
}

/// Writes the service worker, which [`renew_scripts`] leaves empty.
///
/// # Errors
/// Fails if a build step fails.
pub fn restore_service_worker(site: &Path) -> Result<()> {
    bundle::write_public_files(site)?;
    tools::run(site_command(site).arg("--lists-only"))
}

/// Replaces the contents of `site` with everything but the pages.
fn assemble(site: &Path, write_modules: impl FnOnce(&Path) -> Result<()>) -> Result<()> {
    files::recreate(site)?;
    write_modules(&site.join(modules::FOLDER))?;
    add_scripts(site, |out| files::copy_into(&licence_folder()?, out))
}

/// Compiles programs, installs the missing tools, and renews the parts that come from the programs.
/// The cargo arguments `extra` select a further program to compile with the first set. Returns
/// the programs' paths.
fn compile(profile: &str, sets: &[Programs], mut extra: &[&str]) -> Result<Vec<PathBuf>> {
    tools::install(&[Requirement::WasmTarget])?;
    let mut programs = Vec::new();
    std::thread::scope(|scope| {
        let installation = scope.spawn(|| tools::install(&[Requirement::Draft]));
        for set in sets {
            let arguments = [set.arguments, std::mem::take(&mut extra)].concat();
            programs.extend(modules::compile(profile, &arguments)?);
        }
        installation.join().expect("no panic")
    })?;
    tools::in_parallel(&programs, |program| {
        if is_quick_pages(program) {
            run_quick_pages(program, QUICK_PAGES, &[]).map(drop)
        } else {
            bind(profile, program)
        }
    })?;
    Ok(programs)
}

fn is_quick_pages(program: &Path) -> bool {
    program.file_stem().is_some_and(|name| name == QUICK_PAGES)
}

/// Runs the compiled program that writes the first pages, and returns the folder of the named part.
fn run_quick_pages(program: &Path, part: &str, options: &[&str]) -> Result<PathBuf> {
    let files = [crate::root().join("web/tools/quick-pages.mjs"), program.into()];
    let write = |out: &Path| tools::run(command("node").args(&files).arg(out).args(options));
    renewed_part(part, &files, write)
}

/// Returns the folder of a part that several drafts share, and the file of its stamp. The stamp
/// exists only while the part is complete.
fn part(name: &str) -> (PathBuf, PathBuf) {
    let folder = crate::root().join("target/draft-parts").join(name);
    (folder.clone(), folder.with_extension("stamp"))
}

/// Returns the folder of a part, after calling `write` with it if a source has changed.
fn renewed_part(
    name: &str,
    sources: &[PathBuf],
    write: impl FnOnce(&Path) -> Result<()>,
) -> Result<PathBuf> {
    let (folder, file) = part(name);
    BuildStamp { file, sources: digest_without_tests(sources)?, output: &folder, modes: &["part"] }
        .build_silently(|| files::recreate(&folder).and_then(|()| write(&folder)))?;
    Ok(folder)
}

/// Turns a compiled program into the part that holds its module.
fn bind(profile: &str, program: &Path) -> Result<()> {
    let name = format!("{profile}-{}", program.file_stem().unwrap_or_default().display());
    renewed_part(&name, &[program.into()], |out| modules::bind(program, &[], out)).map(drop)
}

fn licence_folder() -> Result<PathBuf> {
    let sources = ["Cargo.lock", "crates/xtask"].map(|path| crate::root().join(path));
    renewed_part("licences", &sources, licences::write)
}

/// Copies the modules into `out`. Each diagram gets a script that forwards to `lab`.
///
/// The first stage does not compile the checkers. It takes those of the previous draft, if there was
/// one, so that their pages stay usable after an edit.
fn copy_modules(profile: &str, out: &Path) -> Result<()> {
    for name in FIGURES.names.iter().chain(CHECKERS.names) {
        let (folder, stamp) = part(&format!("{profile}-{name}"));
        if stamp.is_file() {
            files::copy_into(&folder, out)?;
        }
    }
    for program in fs::read_dir(crate::root().join("web/src/bin"))? {
        let script = out.join(program?.file_name()).with_extension("js");
        let is_named = |name: &&str| script.file_stem().is_some_and(|stem| stem == *name);
        if !["bench", modules::LAB].iter().chain(&modules::STANDALONE).any(is_named) {
            fs::write(script, "export * from './lab.js'; export { default } from './lab.js';")?;
        }
    }
    Ok(())
}
