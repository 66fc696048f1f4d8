//! Builds the site.
//!
//! A *module* is a WebAssembly program from `web/src/bin/`. The module `lab` has all diagrams and
//! the code for web workers. A build has three steps:
//!
//! 1. Cargo compiles the modules and the `bivalent` command in parallel.
//! 2. Trunk puts `lab` into a staging folder.
//! 3. Trunk's hook starts a second `xtask` process, which reads the build mode from environment
//!    variables. It calls [`complete`] to add the other modules, the scripts and the pages.

mod bundle;
mod modules;

pub use modules::{STANDALONE, WEB_PROFILE, deny_warnings};

use crate::stamp::BuildStamp;
use crate::tools::{self, Requirement};
use anyhow::{Context, Result};
use serde_json::Value;
use std::path::{Path, PathBuf};
use std::process::{Child, Stdio};
use std::{env, fs, thread};

/// Returns the files and folders from which the site is built.
#[must_use]
pub fn sources() -> Vec<PathBuf> {
    let files = ["Cargo.lock", "Cargo.toml", "Trunk.toml", "rust-toolchain.toml"];
    let folders = [".cargo", "content", "crates", "docs", "static", "web"];
    files.iter().chain(&folders).map(|source| crate::root().join(source)).collect()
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
    let module = |assets| dist().join(assets).join(modules::FOLDER).join("all_bg.wasm");
    let is_production = assets_path(&dist()).is_ok_and(|assets| module(assets).is_file());
    if is_production { crate::root().join("target/draft-site") } else { dist() }
}

/// Returns the path of a built site's assets within the site, with a final slash.
///
/// # Errors
/// Fails if `site` is not a built site.
pub fn assets_path(site: &Path) -> Result<String> {
    let file = site.join("build.json");
    let bytes = fs::read(&file).with_context(|| file.display().to_string())?;
    let build = serde_json::from_slice::<Value>(&bytes)?["build"].take();
    Ok(format!("assets/{}/", build.as_str().context("build.json names no build")?))
}

/// The build mode of the site.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BuildMode<'a> {
    /// The production build, in which each diagram has a small module of its own.
    Production,
    /// The production build, except that `lab` has the profile of the other modules. It then compiles
    /// in half the time, and runs more slowly.
    Tested,
    /// A fast build, in which one lightly optimised module runs all diagrams. If a diagram is
    /// named, only that diagram gets complete static images.
    Draft(Option<&'a str>),
    /// A draft in [`tested_draft`], with the images of one diagram. It reuses the modules of
    /// [`Self::Tested`], which saves minutes.
    TestedDraft,
}

/// The environment variable that requests a draft from Trunk's hook. Its value is the Cargo
/// profile.
const DRAFT_VARIABLE: &str = "BIVALENT_DRAFT";

/// The environment variable that names the only diagram that gets complete static images.
const ONLY_VARIABLE: &str = "BIVALENT_ONLY";

/// The profile of `lab` in the production build. Trunk.toml names it too.
const LAB_PROFILE: &str = "release";

/// The cargo arguments that select the module `lab`, as in web/index.html.
const LAB_PROGRAM: &[&str] = &["--bin", "lab", "--features", "lab"];

/// The only diagram whose static images the tested draft has.
const TESTED_DIAGRAM: &str = "cap";

impl<'a> BuildMode<'a> {
    fn lab_profile(self) -> &'static str {
        match self {
            Self::Production => LAB_PROFILE,
            Self::Tested | Self::TestedDraft => WEB_PROFILE,
            Self::Draft(_) => "draft",
        }
    }

    fn is_draft(self) -> bool {
        matches!(self, Self::Draft(_) | Self::TestedDraft)
    }

    /// Returns the only diagram that gets complete static images, if not all of them do.
    fn only(self) -> Option<&'a str> {
        match self {
            Self::Production | Self::Tested => None,
            Self::Draft(only) => only,
            Self::TestedDraft => Some(TESTED_DIAGRAM),
        }
    }
}

/// Starts to compile the modules of a build. Much of that work uses only one core, so it should run
/// beside other work. A later [`build`] finds the results.
///
/// # Errors
/// Fails if cargo cannot be started.
pub fn compile_in_background(mode: BuildMode<'_>) -> Result<[Background; 2]> {
    let start = |profile, programs| {
        let mut cargo = tools::command("cargo");
        modules::with_flags(&mut cargo).args(modules::cargo_arguments(profile, programs));
        // `build` repeats the command, and reports any error.
        cargo.stderr(Stdio::null()).spawn().map(Background).context("cannot start cargo")
    };
    Ok([start(mode.lab_profile(), LAB_PROGRAM)?, start(WEB_PROFILE, &["--bins"])?])
}

/// Compiles `lab` as [`BuildMode::Tested`] does, and returns the program's path.
///
/// # Errors
/// Fails if the program does not compile.
pub fn compile_tested_lab() -> Result<PathBuf> {
    modules::compile(WEB_PROFILE, LAB_PROGRAM)?.pop().context("cargo has built no program")
}

/// A process that is stopped when it is dropped.
pub struct Background(Child);

impl Drop for Background {
    fn drop(&mut self) {
        // The process may have ended already.
        _ = self.0.kill();
        _ = self.0.wait();
    }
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
        BuildMode::Tested => (dist(), "site", &["tested", "whole"]),
        BuildMode::Draft(None) => (dist(), "site", &["draft", "tested", "whole"]),
        BuildMode::Draft(Some(id)) => {
            (dist(), "site", &[&format!("draft:{id}"), "draft", "tested", "whole"])
        }
        BuildMode::TestedDraft => (tested_draft(), "draft-site", &["draft"]),
    };
    let file = crate::root().join(format!("target/{stamp_name}.stamp"));
    let stamp = BuildStamp { file, sources: sources(), output: &output, modes };
    stamp.build(|| compile(mode).and_then(|()| trunk(mode, &output)))
}

/// Compiles everything that Trunk and its hook need. Each compilation has phases that use only one
/// core, so they run side by side.
fn compile(mode: BuildMode<'_>) -> Result<()> {
    tools::install(&[Requirement::WasmTarget])?;
    let compile_page_modules = || match mode {
        BuildMode::Production | BuildMode::Tested => {
            modules::compile(WEB_PROFILE, &["--bins"]).map(drop)
        }
        BuildMode::Draft(_) | BuildMode::TestedDraft => Ok(()),
    };
    let jobs: [&(dyn Fn() -> Result<()> + Sync); 4] = [
        &|| tools::run(tools::command("cargo").args(["build", "-q", "--bin", "bivalent"])),
        &|| modules::compile(mode.lab_profile(), LAB_PROGRAM).map(drop),
        &compile_page_modules,
        &|| tools::install(&[Requirement::Site]),
    ];
    // Each job has its own thread, because installing the tools mostly waits for one core or the
    // network.
    thread::scope(|scope| {
        let threads = jobs.map(|job| scope.spawn(job));
        threads.into_iter().try_for_each(|thread| thread.join().expect("no panic"))
    })
}

fn trunk(mode: BuildMode<'_>, output: &Path) -> Result<()> {
    let mut trunk = tools::command("trunk");
    modules::with_flags(&mut trunk).args(["build", "--dist"]).arg(output);
    trunk.args(["--cargo-profile", mode.lab_profile()]);
    if mode.is_draft() {
        trunk.env(DRAFT_VARIABLE, mode.lab_profile());
    }
    if let Some(id) = mode.only() {
        trunk.env(ONLY_VARIABLE, id);
    }
    // Trunk refuses NO_COLOR=1, because it accepts only true and false.
    tools::run(trunk.env_remove("NO_COLOR"))
}

/// Completes the site in Trunk's staging folder, which holds the module `lab`.
///
/// # Errors
/// Fails if a build step fails.
pub fn complete(site: &Path) -> Result<()> {
    let out = site.join(modules::FOLDER);
    match env::var(DRAFT_VARIABLE) {
        Ok(profile) => modules::write_draft(&profile, &out)?,
        Err(_) => modules::write_optimised(&["--bins"], &out)?,
    }
    bundle::assemble(site)?;
    let mut pages = tools::command("cargo");
    pages.args(["run", "--quiet", "--bin", "bivalent", "--", "site"]).arg(site);
    tools::run(pages.args(env::var(ONLY_VARIABLE).ok().map(|id| format!("--only={id}"))))
}

/// Builds the browser benchmarks as `bench/bench.js` in [`dist`]. They are compiled and optimised
/// like a page's module.
///
/// # Errors
/// Fails if a build step fails.
pub fn build_bench() -> Result<()> {
    modules::write_optimised(&["--bin", "bench", "--features", "bench"], &dist().join("bench"))
}
