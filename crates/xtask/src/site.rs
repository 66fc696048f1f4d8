//! Builds the site.
//!
//! A *module* is a WebAssembly program from `web/src/bin/`. The module `lab` has all diagrams and
//! the code for web workers. A production build has three steps:
//!
//! 1. Cargo compiles the modules and the program `write-site` in parallel.
//! 2. Trunk puts `lab` into a staging folder.
//! 3. Trunk's post-build hook starts a second `xtask` process. It calls [`complete`] to write all
//!    modules in their smallest form, and to add the scripts and the pages.
//!
//! A plain `trunk build` has no first step. Its pre-build hook installs the tools, and the other
//! steps compile what they need.

mod bundle;
mod draft;
mod modules;
mod page_reuse;
mod shrink;

pub use draft::{
    Stage, renew_diagrams, renew_scripts, restore_service_worker, write as write_draft,
};
pub use modules::{SCENARIO_SUFFIX, STANDALONE, deny_warnings};

use self::modules::{ALL_PROGRAMS, WEB_PROFILE};
use crate::process_group::ProcessGroup;
use crate::stamp::{BuildStamp, digest_without_tests};
use crate::tools::{self, Requirement};
use anyhow::{Context, Result};
use serde_json::Value;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::{fs, thread};

/// The environment variable that names a site for the browser tests to serve in place of [`dist`].
pub const VARIABLE: &str = "BIVALENT_TESTED_SITE";

/// Returns the files and folders from which the site is built. The tests in them do not count.
#[must_use]
pub fn sources() -> Vec<PathBuf> {
    let files = ["Cargo.lock", "Cargo.toml", "Trunk.toml", "rust-toolchain.toml"];
    let folders = [".cargo", "content", "crates", "docs", "static", "web"];
    files.iter().chain(&folders).map(|source| crate::root().join(source)).collect()
}

/// Returns true if a diagram has this id. Each diagram has a folder and a program of that name.
#[must_use]
pub fn is_diagram(id: &str) -> bool {
    let paths = [format!("crates/diagrams/{id}"), format!("web/src/bin/{id}.rs")];
    paths.iter().all(|path| crate::root().join(path).exists())
}

/// Returns the ids of all diagrams.
///
/// # Errors
/// Fails if their folder cannot be read.
pub fn diagrams() -> Result<Vec<String>> {
    let folders = fs::read_dir(crate::root().join("crates/diagrams"))?.flatten();
    Ok(folders.map(|it| it.file_name().display().to_string()).filter(|id| is_diagram(id)).collect())
}

/// Returns the folder into which the site is built.
#[must_use]
pub fn dist() -> PathBuf {
    crate::root().join("dist")
}

/// Returns the folder of the draft that the tests open. It is [`dist`], unless that folder holds
/// the production build.
#[must_use]
pub fn tested_draft() -> PathBuf {
    // A draft does not compile the module `all`.
    let is_production = assets_path(&dist()).is_ok_and(|it| has_module(&dist().join(it), "all"));
    if is_production { crate::root().join("target/draft-site") } else { dist() }
}

/// Returns true if a site's folder of assets has the compiled module with this name.
#[must_use]
pub fn has_module(assets: &Path, name: &str) -> bool {
    assets.join(modules::FOLDER).join(format!("{name}_bg.wasm")).is_file()
}

/// Returns the path of a built site's assets within the site, with a final slash.
///
/// # Errors
/// Fails if `site` is not a built site.
pub fn assets_path(site: &Path) -> Result<String> {
    Ok(format!("assets/{}/", build_id(site)?))
}

fn build_id(site: &Path) -> Result<String> {
    let file = site.join("build.json");
    let bytes = fs::read(&file).with_context(|| file.display().to_string())?;
    let build = serde_json::from_slice::<Value>(&bytes)?["build"].take();
    Ok(build.as_str().context("build.json names no build")?.to_owned())
}

/// The build mode of the site.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BuildMode<'a> {
    /// The production build, in which each diagram has a small module of its own.
    Production,
    /// A fast build, in which one unoptimised module runs all diagrams. If a diagram is
    /// named, only that diagram gets complete static images.
    Draft(Option<&'a str>),
    /// A draft in [`tested_draft`], with the images of one diagram.
    TestedDraft,
}

/// The program that writes the pages and the images of the production site.
const PAGE_WRITER: &str = "write-site";

/// The only diagram whose static images the tested draft has.
const TESTED_DIAGRAM: &str = "cap";

/// Starts to compile the modules of a build at low priority, so that they use the cores that other
/// work leaves idle. A later [`build`] finds the results.
///
/// # Errors
/// Fails if cargo cannot be started.
pub fn compile_in_background(mode: BuildMode<'_>) -> Result<Vec<ProcessGroup>> {
    let start = |(profile, programs)| {
        let mut cargo = tools::low_priority_command("cargo");
        modules::with_flags(&mut cargo).args(modules::cargo_arguments(profile, programs));
        // `build` repeats the command, and reports any error.
        ProcessGroup::spawn(cargo.stderr(Stdio::null()))
    };
    let builds = match mode {
        BuildMode::Production => vec![(WEB_PROFILE, ALL_PROGRAMS)],
        BuildMode::Draft(_) | BuildMode::TestedDraft => [modules::FIGURES, modules::CHECKERS]
            .map(|programs| (modules::QUICK_PROFILE, programs.arguments))
            .into(),
    };
    builds.into_iter().map(start).collect()
}

/// Compiles `lab` as the production build does, and returns the program's path.
///
/// # Errors
/// Fails if the program does not compile.
pub fn compile_lab() -> Result<PathBuf> {
    modules::compile(WEB_PROFILE, &["--bin=lab"])?.pop().context("cargo has built no program")
}

/// Builds the site unless it is up to date.
///
/// # Errors
/// Fails if a build step fails.
pub fn build(mode: BuildMode<'_>) -> Result<()> {
    // A stamp file records the mode of the last build. `modes` starts with the requested mode,
    // followed by the more complete modes that also satisfy it. "whole" is the production build.
    let (output, stamp_name, modes): (_, _, &[&str]) = match mode {
        BuildMode::Production => (dist(), "site", &["whole"]),
        BuildMode::Draft(None) => (dist(), "site", &["draft", "whole"]),
        BuildMode::Draft(Some(id)) => (dist(), "site", &[&format!("draft:{id}"), "draft", "whole"]),
        BuildMode::TestedDraft => (tested_draft(), "draft-site", &["draft"]),
    };
    let file = crate::root().join(format!("target/{stamp_name}.stamp"));
    let sources = digest_without_tests(&sources())?;
    let stamp = BuildStamp { file, sources, output: &output, modes };
    let only = if let BuildMode::Draft(only) = mode { only } else { Some(TESTED_DIAGRAM) };
    stamp.build(|| match mode {
        BuildMode::Production => compile().and_then(|()| trunk(&output)),
        BuildMode::Draft(_) | BuildMode::TestedDraft => draft::write(Stage::Images, only, &output),
    })
}

/// A part of a build that can run at the same time as others.
type Job<'a> = &'a (dyn Fn() -> Result<()> + Sync);

/// Runs each job in its own thread. A compilation has phases that use only one core, and an
/// installation mostly waits for one core or the network.
fn side_by_side(jobs: &[Job<'_>]) -> Result<()> {
    thread::scope(|scope| {
        let threads: Vec<_> = jobs.iter().map(|job| scope.spawn(job)).collect();
        threads.into_iter().try_for_each(|thread| thread.join().expect("no panic"))
    })
}

/// Compiles a native program of the workspace.
fn compile_native(program: &str) -> Result<()> {
    tools::run(tools::command("cargo").args(["build", "--quiet", "--bin", program]))
}

/// Compiles everything that Trunk and its hook need.
fn compile() -> Result<()> {
    tools::install(&[Requirement::WasmTarget])?;
    side_by_side(&[
        &|| compile_native(PAGE_WRITER),
        &|| modules::compile(WEB_PROFILE, ALL_PROGRAMS).map(drop),
        &|| tools::install(&[Requirement::Site]),
    ])
}

fn trunk(output: &Path) -> Result<()> {
    let mut trunk = tools::command("trunk");
    modules::with_flags(&mut trunk).args(["build", "--dist"]).arg(output);
    // The tools are installed, so the pre-build hook in Trunk.toml has nothing to do.
    trunk.env("BIVALENT_STARTED_BY_XTASK", "1");
    // Trunk refuses NO_COLOR=1, because it accepts only true and false.
    tools::run(trunk.env_remove("NO_COLOR"))?;
    // Trunk leaves its lock behind, which would be published with the site.
    fs::remove_file(output.join(".trunk-lock")).context("cannot delete Trunk's lock")
}

/// Completes the site in Trunk's staging folder, which holds the module `lab`.
///
/// # Errors
/// Fails if a build step fails.
pub fn complete(site: &Path) -> Result<()> {
    modules::write_optimised(ALL_PROGRAMS, &site.join(modules::FOLDER))?;
    bundle::assemble(site)?;
    tools::run(tools::command("cargo").args(["run", "--quiet", "--bin", PAGE_WRITER]).arg(site))
}

/// Adds the pages, images and precomputed results to a site that has its scripts and modules. If
/// `only` names a diagram, the other diagrams get no complete static images.
fn write_pages(site: &Path, only: Option<&str>) -> Result<()> {
    tools::run(site_command(site).args(only.map(|id| format!("--only={id}"))))
}

/// Returns the command `bivalent site` for a folder.
#[must_use]
pub fn site_command(site: &Path) -> Command {
    let mut command = tools::command("cargo");
    command.args(["run", "--quiet", "--bin", "bivalent", "--", "site"]).arg(site);
    // The command's output only lists the diagrams' folders.
    command.stdout(Stdio::null());
    command
}

/// Builds the browser benchmarks as `bench/bench.js` in [`dist`]. They are compiled and optimised
/// like a page's module.
///
/// # Errors
/// Fails if a build step fails.
pub fn build_bench() -> Result<()> {
    modules::write_optimised(&["--bin", "bench", "--features", "bench"], &dist().join("bench"))
}
