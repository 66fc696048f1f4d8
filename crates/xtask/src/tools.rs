//! Installs and runs the project's tools.
//!
//! Tools from Cargo, conda-forge and npm have pinned versions, and go into one cache that all
//! clones share. Browsers, pandoc and codespell are system packages.

mod system;

use crate::engine::Engine;
use crate::tool_path::{cache, path, which};
use anyhow::{Context, Result, bail, ensure};
use std::num::NonZero;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Instant;
use std::{env, fs, thread};

/// A program that `cargo install` builds.
struct Tool {
    /// The name of the package, and of its program.
    package: &'static str,
    version: &'static str,
    /// Further arguments of `cargo install`.
    options: &'static [&'static str],
}

const CARGO_TOOLS: [Tool; 3] = [
    // Trunk's default features would check for updates. It does not compile without a TLS library.
    Tool {
        package: "trunk",
        version: "0.22.1",
        options: &["--no-default-features", "--features=rustls"],
    },
    Tool { package: "cargo-deny", version: "0.22.3", options: &[] },
    Tool { package: "geckodriver", version: "0.37.1", options: &[] },
];

/// The version of the wasm-bindgen library in Cargo.lock. The command must have the same version.
const BINDGEN_VERSION: &str = "0.2.132";

/// The revision of crates/xtask/bindgen, our reduced `wasm-bindgen` command, which prints it after
/// its version. An installed command with another revision is rebuilt.
const BINDGEN_REVISION: &str = "revision-8";

/// The profile settings for building tools quickly. An optimised Trunk takes ten minutes to compile
/// on two cores and saves only half a second per build.
const FAST_BUILD_PROFILE: [(&str, &str); 5] = [
    ("CARGO_PROFILE_RELEASE_OPT_LEVEL", "0"),
    ("CARGO_PROFILE_RELEASE_LTO", "off"),
    ("CARGO_PROFILE_RELEASE_CODEGEN_UNITS", "256"),
    ("CARGO_PROFILE_RELEASE_DEBUG", "0"),
    ("CARGO_PROFILE_RELEASE_PANIC", "abort"),
];

/// The environment variable that configures jemalloc, the compiler's allocator.
const ALLOCATOR_SETTINGS: &str = "MALLOC_CONF";

/// The npm packages. esbuild bundles scripts and styles, and axe-core checks accessibility. The
/// others check scripts and HTML. The lock file has a checksum for each package and each of its
/// dependencies.
const NPM: &str = include_str!("../npm/package.json");
const NPM_LOCK: &str = include_str!("../npm/package-lock.json");

/// Binaryen has 90 MB, so a draft does not wait for it.
const OPTIMISER: &str = include_str!("../optimiser/package.json");
const OPTIMISER_LOCK: &str = include_str!("../optimiser/package-lock.json");

/// A group of tools that a task requires.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Requirement {
    /// The tools that build a draft: the wasm target, wasm-bindgen and esbuild.
    Draft,
    /// The tools that build the production site: those of a draft, and `wasm-opt`.
    Site,
    /// Trunk, which only the test of `trunk build` needs.
    Trunk,
    /// The Rust target of the site's modules.
    WasmTarget,
    /// The npm packages, which include the linters of scripts and HTML.
    Npm,
    /// The browser of this engine, its driver and axe-core.
    Browser(Engine),
    /// cargo-deny, which checks the licences, bans and sources of dependencies.
    Deny,
    /// pandoc, which converts the chapter to EPUB.
    Epub,
    /// codespell, which finds misspelt words.
    Spelling,
}

impl Requirement {
    fn builds_modules(self) -> bool {
        matches!(self, Self::Draft | Self::Site)
    }

    fn needs_npm(self) -> bool {
        self.builds_modules() || matches!(self, Self::Npm | Self::Browser(_))
    }
}

/// Checks at once that every missing tool of `requirements` can be installed.
///
/// # Errors
/// Fails if the user must install a tool. The error gives the command for that.
pub fn check_installable(requirements: &[Requirement]) -> Result<()> {
    if requirements.iter().any(|requirement| requirement.needs_npm()) {
        system::check_node()?;
    }
    system::Missing::find(requirements).check_installable()
}

/// Installs the missing tools of `requirements`, and prints a message for each installation.
///
/// # Errors
/// Fails if a tool cannot be installed. The error names the tool and, where possible, explains how
/// to install it manually.
pub fn install(requirements: &[Requirement]) -> Result<()> {
    check_installable(requirements)?;
    let has = |requirement| requirements.contains(&requirement);
    let builds_modules = requirements.iter().any(|requirement| requirement.builds_modules());
    if builds_modules || has(Requirement::WasmTarget) {
        install_wasm_target()?;
    }
    // One installation seldom keeps two cores busy, so they run in parallel. The system packages
    // come first, so that a failure of the package manager shows early.
    let missing = system::Missing::find(requirements);
    let jobs: [(bool, &(dyn Fn() -> Result<()> + Sync)); 7] = [
        (true, &|| missing.install()),
        (has(Requirement::Trunk), &|| install_cargo_tool("trunk")),
        (builds_modules, &install_bindgen),
        (has(Requirement::Site), &install_optimiser),
        (has(Requirement::Deny), &|| install_cargo_tool("cargo-deny")),
        (has(Requirement::Browser(Engine::Firefox)), &|| install_cargo_tool("geckodriver")),
        (requirements.iter().any(|requirement| requirement.needs_npm()), &install_npm_packages),
    ];
    in_parallel(&jobs, |(is_needed, job)| if *is_needed { job() } else { Ok(()) })?;
    missing.check_installed()
}

/// Returns a command that prefers the project's tools to the system's, runs in the workspace root,
/// and has no standard input.
#[must_use]
pub fn command(program: &str) -> Command {
    let mut command = Command::new(program);
    command.current_dir(crate::root()).stdin(Stdio::null()).env("PATH", path());
    // With huge pages for its allocator, the compiler needs about 5 % less time. Only Linux has them.
    if cfg!(target_os = "linux") && env::var_os(ALLOCATOR_SETTINGS).is_none() {
        command.env(ALLOCATOR_SETTINGS, "thp:always,metadata_thp:always");
    }
    command
}

/// Like [`command`], but the program and its children get the processor only after other work.
#[must_use]
pub fn low_priority_command(program: &str) -> Command {
    let mut nice = command("nice");
    nice.args(["-n", "19", program]);
    nice
}

/// Runs a command and waits for it to exit.
///
/// # Errors
/// Fails if the command cannot be started or exits with a non-zero status.
pub fn run(command: &mut Command) -> Result<()> {
    let name = command.get_program().to_string_lossy().into_owned();
    let args = command.get_args().map(|arg| arg.to_string_lossy().into_owned());
    let line = [name].into_iter().chain(args).collect::<Vec<_>>().join(" ");
    let status = command.status().with_context(|| format!("cannot start `{line}`"))?;
    ensure!(status.success(), "`{line}` failed: {status}");
    Ok(())
}

/// Returns the number of cores that this process may use.
#[must_use]
pub fn core_count() -> usize {
    thread::available_parallelism().map_or(1, NonZero::get)
}

/// Calls `work` on every item, using all cores.
///
/// # Errors
/// Returns one of the errors if any call fails.
pub fn in_parallel<T: Sync>(items: &[T], work: impl Fn(&T) -> Result<()> + Sync) -> Result<()> {
    let next = AtomicUsize::new(0);
    let worker = || -> Result<()> {
        while let Some(item) = items.get(next.fetch_add(1, Ordering::Relaxed)) {
            work(item)?;
        }
        Ok(())
    };
    thread::scope(|scope| {
        let workers = (0..core_count()).map(|_| scope.spawn(worker)).collect::<Vec<_>>();
        workers.into_iter().try_for_each(|worker| worker.join().expect("no panic"))
    })
}

/// Returns the path of a file in an installed npm package.
#[must_use]
pub fn npm_file(package: &str, file: &str) -> PathBuf {
    cache().join("npm/node_modules").join(package).join(file)
}

/// Returns the path of the script `wasm-opt`.
pub(crate) fn wasm_opt() -> PathBuf {
    cache().join("optimiser/node_modules/binaryen/bin/wasm-opt")
}

fn install_optimiser() -> Result<()> {
    npm_install("optimiser", "wasm-opt from npm", OPTIMISER, OPTIMISER_LOCK)
}

fn install_wasm_target() -> Result<()> {
    let target = "wasm32-unknown-unknown";
    let has_target =
        |sysroot: &str| Path::new(sysroot.trim()).join("lib/rustlib").join(target).is_dir();
    if output("rustc", &["--print", "sysroot"]).is_some_and(|sysroot| has_target(&sysroot)) {
        return Ok(());
    }
    announce(target, || run(command("rustup").args(["target", "add", target])))
        .with_context(|| format!("run `rustup target add {target}`, or install that target"))
}

fn install_cargo_tool(package: &str) -> Result<()> {
    let Some(tool) = CARGO_TOOLS.iter().find(|tool| tool.package == package) else {
        bail!("{package} is not among the pinned tools");
    };
    let version = tool.version;
    if output(package, &["--version"]).is_some_and(|text| contains_version(&text, version)) {
        return Ok(());
    }
    let install_root = cache();
    announce(&format!("{package} {version}"), || {
        let mut cargo = command("cargo");
        cargo.args(["install", "--locked", "--force", package, "--version", version, "--root"]);
        cargo.arg(&install_root).args(tool.options);
        // Without a shared target folder, parallel installations do not wait for each other's lock.
        run(cargo.env_remove("CARGO_TARGET_DIR").envs(FAST_BUILD_PROFILE))
    })
}

/// Builds crates/xtask/bindgen.
fn install_bindgen() -> Result<()> {
    let installed = output("wasm-bindgen", &["--version"]).unwrap_or_default();
    if [BINDGEN_VERSION, BINDGEN_REVISION].iter().all(|word| contains_version(&installed, word)) {
        return Ok(());
    }
    announce(&format!("wasm-bindgen {BINDGEN_VERSION}"), || {
        let mut cargo = command("cargo");
        cargo.args(["install", "--locked", "--force", "--path", "crates/xtask/bindgen", "--root"]);
        cargo.arg(cache()).arg("--target-dir").arg(crate::root().join("target/tools"));
        run(cargo.arg("--profile=bindgen"))
    })
}

/// Returns true if this process runs as root.
#[must_use]
pub fn is_root() -> bool {
    output("id", &["-u"]).is_some_and(|id| id.trim() == "0")
}

fn install_npm_packages() -> Result<()> {
    npm_install("npm", "esbuild, axe-core and the linters from npm", NPM, NPM_LOCK)
}

/// Installs the packages of a lock file into a folder of the cache, unless they are already there.
pub(crate) fn npm_install(
    folder: &str,
    description: &str,
    manifest: &str,
    lock: &str,
) -> Result<()> {
    system::check_node()?;
    let dir = cache().join(folder);
    // Written last, so that an interrupted installation is repeated.
    let marker = dir.join("installed");
    if fs::read_to_string(&marker).is_ok_and(|installed| installed == lock) {
        return Ok(());
    }
    fs::create_dir_all(&dir).with_context(|| format!("cannot make {}", dir.display()))?;
    announce(description, || {
        fs::write(dir.join("package.json"), manifest)?;
        fs::write(dir.join("package-lock.json"), lock)?;
        let flags = ["--no-audit", "--no-fund", "--ignore-scripts", "--prefix"];
        run(command("npm").arg("ci").args(flags).arg(&dir))?;
        fs::write(&marker, lock).context("cannot record the npm installation")
    })
}

/// Installs packages from conda-forge into the environment `dir`, unless they are already there.
/// Each line of `packages` is a pinned package or a comment.
pub(crate) fn conda_install(dir: &Path, description: &str, packages: &str) -> Result<()> {
    // Written last, so that an interrupted installation is repeated.
    let marker = dir.join("installed");
    if fs::read_to_string(&marker).is_ok_and(|installed| installed == packages) {
        return Ok(());
    }
    announce(description, || {
        which("micromamba").context("micromamba is not on the PATH")?;
        let mut micromamba = command("micromamba");
        micromamba.args(["create", "--yes", "--override-channels"]);
        micromamba.args(["--channel", "conda-forge", "--prefix"]).arg(dir);
        run(micromamba.args(packages.lines().filter(|line| !line.starts_with('#'))))?;
        fs::write(&marker, packages).context("cannot record the conda installation")
    })
}

/// Installs exactly the pinned `requirements` into the Python environment `dir`, unless they are
/// already there.
pub(crate) fn pip_install(dir: &Path, description: &str, requirements: &str) -> Result<()> {
    // Written last, so that an interrupted installation is repeated.
    let marker = dir.join("pip-installed");
    if fs::read_to_string(&marker).is_ok_and(|installed| installed == requirements) {
        return Ok(());
    }
    announce(description, || {
        let file = dir.join("requirements.txt");
        fs::write(&file, requirements)?;
        let mut pip = command(&dir.join("bin/pip").to_string_lossy());
        run(pip.args(["install", "--quiet", "--no-deps", "--requirement"]).arg(file))?;
        fs::write(&marker, requirements).context("cannot record the Python installation")
    })
}

/// Runs an installation, and prints its start and its duration.
pub(crate) fn announce(description: &str, install: impl FnOnce() -> Result<()>) -> Result<()> {
    println!("installing {description} (once; building a tool takes minutes) ...");
    let start = Instant::now();
    install().with_context(|| format!("could not install {description}"))?;
    println!("installed {description} in {} s", start.elapsed().as_secs());
    Ok(())
}

/// Returns a program's standard output, or `None` if the program is missing or fails.
fn output(program: &str, args: &[&str]) -> Option<String> {
    let output = command(program).args(args).stderr(Stdio::null()).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).into_owned())
}

fn contains_version(text: &str, version: &str) -> bool {
    text.split_whitespace().any(|word| word == version)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_version_is_a_whole_word() {
        assert!(contains_version("trunk 0.21.14\n", "0.21.14"));
        assert!(!contains_version("trunk 0.21.141\n", "0.21.14"));
        assert!(!contains_version("", "0.21.14"));
    }

    #[test]
    fn the_tool_cache_comes_first_on_the_path() {
        let first = env::split_paths(&path()).next();
        assert_eq!(first, Some(cache().join("bin")));
    }

    #[test]
    fn in_parallel_processes_every_item_and_returns_a_failure() {
        let sum = AtomicUsize::new(0);
        let add = |item: &usize| {
            sum.fetch_add(*item, Ordering::Relaxed);
            ensure!(*item != 7, "seven");
            Ok(())
        };
        assert!(in_parallel(&[1, 2, 3], add).is_ok());
        assert_eq!(sum.load(Ordering::Relaxed), 6);
        assert_eq!(in_parallel(&[7], add).expect_err("a failure").to_string(), "seven");
    }
}
