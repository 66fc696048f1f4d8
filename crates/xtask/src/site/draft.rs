//! Builds *drafts*: sites for development, in which the module `lab` runs all diagrams.
//!
//! A draft does not use Trunk, which would process `lab` again after every edit of a script. It
//! keeps its modules and licences in `target/draft-parts/`, and renews only the outdated ones.

use super::modules::{self, CHECKERS, FIGURES, Programs, QUICK_PROFILE};
use super::{Job, bundle, compile_command, side_by_side, write_pages};
use crate::stamp::BuildStamp;
use crate::tools::{self, Requirement, command};
use crate::{files, licences};
use anyhow::Result;
use std::fs;
use std::path::{Path, PathBuf};

/// The profile of the optimised modules.
const OPTIMISED_PROFILE: &str = "draft";

/// The cargo arguments that select the program which writes pages without images.
const QUICK_PAGES: &[&str] =
    &["--package=site", "--example=quick_pages", "--no-default-features", "--profile=quick-pages"];

/// The kinds of draft, in the order in which `cargo xtask serve` builds them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub enum Stage {
    /// The pages without images, and the unoptimised modules of the diagrams.
    Diagrams,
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
        if self == Self::Diagrams { &[FIGURES] } else { &[FIGURES, CHECKERS] }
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
    compile(stage)?;
    files::recreate(site)?;
    copy_modules(profile, &site.join(modules::FOLDER))?;
    files::copy_into(&licence_folder()?, site)?;
    // web/index.html names this folder for Trunk.
    files::copy_into(&crate::root().join("static/histories"), &site.join("histories"))?;
    bundle::assemble(site)?;
    if stage.has_images() {
        write_pages(site, only)
    } else {
        tools::run(command("cargo").args(["run", "--quiet"]).args(QUICK_PAGES).arg("--").arg(site))
    }
}

/// Compiles the modules and the program that writes the pages, and installs the missing tools.
fn compile(stage: Stage) -> Result<()> {
    tools::install(&[Requirement::WasmTarget])?;
    let compile_pages = || {
        if stage.has_images() {
            compile_command()
        } else {
            tools::run(command("cargo").args(["build", "--quiet"]).args(QUICK_PAGES))
        }
    };
    let compile_modules = || {
        let mut programs = Vec::new();
        let compile = |set: &Programs| modules::compile(stage.profile(), set.arguments);
        std::thread::scope(|scope| {
            let installation = scope.spawn(|| tools::install(&[Requirement::Draft]));
            for set in stage.programs() {
                programs.extend(compile(set)?);
            }
            installation.join().expect("no panic")
        })?;
        tools::in_parallel(&programs, |program| bind(stage.profile(), program))
    };
    side_by_side(&[&compile_pages as Job<'_>, &compile_modules])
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
    sources: Vec<PathBuf>,
    write: impl FnOnce(&Path) -> Result<()>,
) -> Result<PathBuf> {
    let (folder, file) = part(name);
    BuildStamp { file, sources, output: &folder, modes: &["part"] }
        .build_silently(|| files::recreate(&folder).and_then(|()| write(&folder)))?;
    Ok(folder)
}

/// Turns a compiled program into the part that holds its module.
fn bind(profile: &str, program: &Path) -> Result<()> {
    let name = format!("{profile}-{}", program.file_stem().unwrap_or_default().display());
    renewed_part(&name, vec![program.into()], |out| modules::bind(program, &[], out)).map(drop)
}

fn licence_folder() -> Result<PathBuf> {
    let sources = ["Cargo.lock", "crates/xtask"].map(|path| crate::root().join(path));
    renewed_part("licences", sources.into(), licences::write)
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
