//! Compiles the WebAssembly modules. They share one profile and one set of features, so that Cargo
//! compiles each diagram once.

use super::{built_programs, shrink};
use crate::tools::{self, in_parallel};
use anyhow::{Result, ensure};
use std::cmp::Reverse;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

/// The folder of the modules. web/index.html names it too.
pub const FOLDER: &str = "modules";

/// The name of the module that web workers load. It has all diagrams.
pub(super) const LAB: &str = "lab";

/// The programs that hold no diagram: the adversary, the history checker, and the reader of users'
/// tables. They have their own classes, so a draft compiles them too.
pub const STANDALONE: [&str; 3] = ["challenge", "check", "reader"];

/// The end of the name of a diagram's second module, which has the compiler of scenarios.
pub const SCENARIO_SUFFIX: &str = "-scenario";

/// The cargo arguments that select every module of the production site.
pub(super) const ALL_PROGRAMS: &[&str] = &["--bins"];

/// The programs of a draft that one call of Cargo compiles.
pub(super) struct Programs {
    pub(super) names: &'static [&'static str],
    pub(super) arguments: &'static [&'static str],
}

/// Selects the package of the program that writes a draft's first pages. Every compilation of a draft
/// selects it, so that the shared crates always have the same features.
const PAGES_PACKAGE: &str = "--package=quick-pages";

/// The programs that the live diagrams need.
pub(super) const FIGURES: Programs = Programs {
    names: &[LAB, "reader"],
    arguments: &["--bin=lab", "--bin=reader", "--no-default-features", PAGES_PACKAGE],
};

/// The other programs. They share the compiled dependencies of [`FIGURES`].
pub(super) const CHECKERS: Programs = Programs {
    names: &["challenge", "check"],
    arguments: &["--bin=challenge", "--bin=check", PAGES_PACKAGE],
};

/// The profile of the modules of an unoptimised draft.
pub(super) const QUICK_PROFILE: &str = "quick";

/// The profile of the production site's modules. Trunk.toml names it too.
pub(super) const WEB_PROFILE: &str = "web";

/// Adds to the compiler's flags for WebAssembly in .cargo/config.toml. The added flags remove this
/// machine's paths, so that a module has the same bytes everywhere.
pub(super) fn with_flags(command: &mut Command) -> &mut Command {
    let home = || PathBuf::from(env::var_os("HOME").unwrap_or_default()).join(".cargo");
    let crates = env::var_os("CARGO_HOME").map_or_else(home, PathBuf::from).join("registry/src");
    let folders = fs::read_dir(crates).into_iter().flatten().flatten();
    let flags = folders.map(|folder| format!("--remap-path-prefix={}=", folder.path().display()));
    let flags = flags.collect::<Vec<_>>().join(" ");
    command.env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUSTFLAGS", flags)
}

/// Writes a small module for each program that the cargo arguments select into `out`.
pub(super) fn write_optimised(programs: &[&str], out: &Path) -> Result<()> {
    let mut programs = compile(WEB_PROFILE, programs)?;
    // The largest programs take longest, so they start first.
    programs.sort_by_cached_key(|it| Reverse(fs::metadata(it).map_or(0, |file| file.len())));
    in_parallel(&programs, |program| {
        let name = program.file_stem().and_then(|name| name.to_str()).unwrap_or_default();
        let module = out.join(format!("{name}_bg.wasm"));
        bind(program, &["--remove-name-section"], out)?;
        if shrink::MODULES.contains(&name) {
            shrink::shrink(&module)?;
        }
        // The order depends on the functions' final code, so sorting comes last.
        tools::run(tools::command("wasm-bindgen").arg("--sort-functions").arg(&module))?;
        minify(&out.join(format!("{name}.js")))
    })
}

/// Minifies a module's script, which saves 4.7 KB, or 1.4 % of the smallest diagram page.
fn minify(script: &Path) -> Result<()> {
    // An offline file calls this function by its name, which esbuild keeps only for an export.
    const START: &str = "async function __wbg_init(";
    let code = fs::read_to_string(script)?;
    ensure!(code.contains(START), "{} does not contain {START}", script.display());
    fs::write(script, code.replace(START, &format!("export {START}")))?;
    let mut esbuild = tools::command("esbuild");
    esbuild.args(["--minify", "--allow-overwrite", "--log-level=warning"]);
    tools::run(esbuild.arg(script).arg(format!("--outfile={}", script.display())))
}

/// Returns the arguments with which cargo compiles programs of `web`.
pub(super) fn cargo_arguments<'a>(profile: &'a str, programs: &[&'a str]) -> Vec<&'a str> {
    let package = ["build", "--package", "bivalent_web", "--target", "wasm32-unknown-unknown"];
    [&package, &["--profile", profile][..], programs].concat()
}

/// Compiles the programs of `web` that the cargo arguments select. One call links them in parallel.
pub(super) fn compile(profile: &str, programs: &[&str]) -> Result<Vec<PathBuf>> {
    let mut cargo = tools::command("cargo");
    built_programs(with_flags(&mut cargo).args(cargo_arguments(profile, programs)))
}

/// Checks that the pages' modules compile without a warning. Cargo repeats the warnings of an earlier
/// compilation, so this takes no time after a build.
///
/// # Errors
/// Fails if there is a warning or an error.
pub fn deny_warnings() -> Result<()> {
    let mut cargo = tools::command("cargo");
    with_flags(&mut cargo).args(cargo_arguments(WEB_PROFILE, ALL_PROGRAMS));
    tools::run(cargo.env("CARGO_BUILD_WARNINGS", "deny"))
}

/// Writes a compiled program as a module that scripts can load.
pub(super) fn bind(program: &Path, options: &[&str], out: &Path) -> Result<()> {
    let mut bindgen = tools::command("wasm-bindgen");
    bindgen.args(["--target", "web", "--no-typescript", "--out-dir"]).arg(out);
    tools::run(bindgen.args(options).arg(program))
}
