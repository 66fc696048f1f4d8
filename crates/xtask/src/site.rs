//! Builds the site.
//!
//! A *module* is a WebAssembly program from `web/src/bin/`. The module `lab` has all diagrams and
//! the code for web workers. The *production site* is the one that people publish, and only it goes
//! into `dist/`. A *draft* is a site for development.

mod bundle;
mod draft;
mod modules;
mod page_reuse;
mod production;
mod shrink;

pub use draft::{
    Stage, renew_diagrams, renew_scripts, restore_service_worker, write as write_draft,
};
pub use modules::{SCENARIO_SUFFIX, STANDALONE, deny_warnings};
pub use production::{check_trunk, complete};

use self::modules::{ALL_PROGRAMS, WEB_PROFILE};
use crate::process_group::ProcessGroup;
use crate::stamp::{BuildStamp, digest_without_tests};
use crate::{files, tools};
use anyhow::{Context, Result, ensure};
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

/// Returns the folder of the production site.
#[must_use]
pub fn dist() -> PathBuf {
    crate::root().join("dist")
}

/// Returns the folder of the complete draft, which the tests open.
#[must_use]
pub fn tested_draft() -> PathBuf {
    crate::root().join("target/draft-site")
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
}

impl BuildMode<'_> {
    /// The draft of the tests, which need the static images of only one diagram.
    pub const TESTED_DRAFT: Self = Self::Draft(Some("cap"));

    /// Returns the folder into which the site is built.
    #[must_use]
    pub fn folder(self) -> PathBuf {
        match self {
            Self::Production => dist(),
            Self::Draft(_) => tested_draft(),
        }
    }
}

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
        BuildMode::Draft(_) => [modules::FIGURES, modules::CHECKERS]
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
    let (stamp_name, modes): (_, &[&str]) = match mode {
        BuildMode::Production => ("site", &["whole"]),
        BuildMode::Draft(None) => ("draft-site", &["draft"]),
        BuildMode::Draft(Some(id)) => ("draft-site", &[&format!("draft:{id}"), "draft"]),
    };
    let file = crate::root().join(format!("target/{stamp_name}.stamp"));
    let (sources, output) = (digest_without_tests(&sources())?, mode.folder());
    BuildStamp { file, sources, output: &output, modes }.build(|| match mode {
        BuildMode::Production => production::write(&output),
        BuildMode::Draft(only) => draft::write(Stage::Images, only, &output),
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

/// Compiles the command `bivalent` unless it is up to date, and returns its path. The site's build,
/// the tests and an author all use this one build of it.
///
/// # Errors
/// Fails if the command does not compile.
pub fn compile_command() -> Result<PathBuf> {
    let mut cargo = tools::command("cargo");
    let mut programs = built_programs(cargo.args(["build", "--quiet", "--bin", "bivalent"]))?;
    programs.pop().context("cargo has built no program")
}

/// Runs `cargo build`, and returns the paths of the programs that it has built or found up to date.
fn built_programs(cargo: &mut Command) -> Result<Vec<PathBuf>> {
    cargo.args(["--message-format", "json-render-diagnostics"]).stderr(Stdio::inherit());
    let output = cargo.output().context("cannot start cargo")?;
    ensure!(output.status.success(), "the code does not compile: {}", output.status);
    let lines = String::from_utf8(output.stdout)?;
    let messages = lines.lines().filter_map(|line| serde_json::from_str::<Value>(line).ok());
    Ok(messages.filter_map(|message| Some(message["executable"].as_str()?.into())).collect())
}

/// Adds everything but the pages to a site that has its modules. `write_licences` adds that file.
fn add_scripts(site: &Path, write_licences: impl FnOnce(&Path) -> Result<()>) -> Result<()> {
    write_licences(site)?;
    files::copy_into(&crate::root().join("static/histories"), &site.join("histories"))?;
    bundle::assemble(site)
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
