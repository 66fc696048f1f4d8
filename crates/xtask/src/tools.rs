//! Installs and runs the project's tools. Each has a pinned version, and all clones share one
//! cache.

use crate::engine::Engine;
use crate::tool_path::{cache, path, which};
use anyhow::{Context, Result, bail, ensure};
use std::fs;
use std::num::NonZero;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread;
use std::time::Instant;

/// A program that `cargo install` builds.
struct Tool {
    package: &'static str,
    program: &'static str,
    version: &'static str,
    /// True to build with default features. Without them Trunk cannot download tools, which it
    /// never needs to do.
    whole: bool,
    /// True if conda-forge has a build of this version, which micromamba installs in seconds.
    built: bool,
}

const CARGO: [Tool; 3] = [
    // The newest that Rust 1.95 builds.
    Tool { package: "trunk", program: "trunk", version: "0.21.14", whole: false, built: true },
    Tool {
        package: "cargo-deny",
        program: "cargo-deny",
        version: "0.19.0",
        whole: true,
        built: true,
    },
    Tool {
        package: "geckodriver",
        program: "geckodriver",
        version: "0.37.1",
        whole: true,
        built: false,
    },
];

/// The version of the wasm-bindgen library in Cargo.lock. The command must have the same version.
const BINDGEN: &str = "0.2.126";

/// The revision that crates/xtask/bindgen prints after its version.
const BINDGEN_REVISION: &str = "revision-2";

/// The profile settings for building tools quickly. An optimised Trunk takes ten minutes to compile
/// on two cores and saves only half a second per build.
const QUICKLY: [(&str, &str); 5] = [
    ("CARGO_PROFILE_RELEASE_OPT_LEVEL", "0"),
    ("CARGO_PROFILE_RELEASE_LTO", "off"),
    ("CARGO_PROFILE_RELEASE_CODEGEN_UNITS", "256"),
    ("CARGO_PROFILE_RELEASE_DEBUG", "0"),
    ("CARGO_PROFILE_RELEASE_PANIC", "abort"),
];

/// The npm packages. esbuild bundles scripts and styles, and axe-core checks accessibility. The
/// others check scripts and HTML. The lock file has a checksum for each package and each of its
/// dependencies.
const NPM: &str = include_str!("../npm/package.json");
const NPM_LOCK: &str = include_str!("../npm/package-lock.json");

/// A group of tools that a task requires.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Requirement {
    /// The tools that build the site: the wasm target, wasm-bindgen, Trunk and esbuild.
    Site,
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

/// Installs the missing tools of `needs`, and prints a message for each installation.
///
/// # Errors
/// Fails if a tool cannot be installed. The error names the tool and, where possible, explains how
/// to install it manually.
pub fn install(needs: &[Requirement]) -> Result<()> {
    let site = needs.contains(&Requirement::Site);
    if site || needs.contains(&Requirement::WasmTarget) {
        wasm_target()?;
    }
    type Job = Box<dyn Fn() -> Result<()> + Sync>;
    let tool = |package: &'static str| -> Job { Box::new(move || cargo_tool(package)) };
    // One tool by itself seldom keeps two cores busy; the longest comes first.
    let mut jobs: Vec<Job> = Vec::new();
    if site {
        jobs.extend([tool("trunk"), Box::new(bindgen)]);
    }
    if needs.contains(&Requirement::Deny) {
        jobs.push(tool("cargo-deny"));
    }
    let wanted = |engine: &Engine| needs.contains(&Requirement::Browser(*engine));
    let engines: Vec<Engine> = Engine::ALL.into_iter().filter(wanted).collect();
    if site || needs.contains(&Requirement::Npm) || !engines.is_empty() {
        jobs.push(Box::new(npm_packages));
    }
    // One after the other: the system's packages have one lock.
    let programs =
        [(Requirement::Epub, "pandoc"), (Requirement::Spelling, "codespell")].into_iter();
    let missing = programs.filter(|(need, name)| needs.contains(need) && which(name).is_none());
    let missing: Vec<_> = missing.map(|(_, name)| name).collect();
    jobs.push(Box::new(move || {
        engines.iter().try_for_each(|engine| browser(*engine))?;
        if missing.is_empty() { Ok(()) } else { system(&missing, &missing) }
    }));
    in_parallel(&jobs, |job| job())
}

/// Returns a command that prefers the project's tools to the system's, runs in the workspace root,
/// and has no standard input.
#[must_use]
pub fn command(program: &str) -> Command {
    let mut command = Command::new(program);
    command.current_dir(crate::root()).stdin(Stdio::null()).env("PATH", path());
    command
}

/// Runs a command and waits for it to exit.
///
/// # Errors
/// Fails if the command cannot be started or exits with a non-zero status.
pub fn run(command: &mut Command) -> Result<()> {
    let name = command.get_program().to_string_lossy().into_owned();
    let words = command.get_args().map(|arg| arg.to_string_lossy().into_owned());
    let line = [name].into_iter().chain(words).collect::<Vec<_>>().join(" ");
    let status = command.status().with_context(|| format!("cannot start `{line}`"))?;
    ensure!(status.success(), "`{line}` failed: {status}");
    Ok(())
}

/// Calls `work` on every item, using all cores.
///
/// # Errors
/// Returns one of the errors if any call fails.
pub fn in_parallel<T: Sync>(all: &[T], work: impl Fn(&T) -> Result<()> + Sync) -> Result<()> {
    let next = AtomicUsize::new(0);
    let worker = || -> Result<()> {
        while let Some(one) = all.get(next.fetch_add(1, Ordering::Relaxed)) {
            work(one)?;
        }
        Ok(())
    };
    let cores = thread::available_parallelism().map_or(1, NonZero::get);
    thread::scope(|scope| {
        let workers = (0..cores).map(|_| scope.spawn(worker)).collect::<Vec<_>>();
        workers.into_iter().try_for_each(|worker| worker.join().expect("no panic"))
    })
}

/// Returns the path of a file in an installed npm package.
#[must_use]
pub fn npm_file(package: &str, file: &str) -> PathBuf {
    cache().join("npm/node_modules").join(package).join(file)
}

fn wasm_target() -> Result<()> {
    let target = "wasm32-unknown-unknown";
    let has = |sysroot: &str| Path::new(sysroot.trim()).join("lib/rustlib").join(target).is_dir();
    if output("rustc", &["--print", "sysroot"]).is_some_and(|sysroot| has(&sysroot)) {
        return Ok(());
    }
    announce(target, || run(command("rustup").args(["target", "add", target])))
        .with_context(|| format!("install the Rust target {target} manually"))
}

fn cargo_tool(package: &str) -> Result<()> {
    let Some(tool) = CARGO.iter().find(|tool| tool.package == package) else {
        bail!("{package} is not among the pinned tools");
    };
    let version = tool.version;
    if output(tool.program, &["--version"]).is_some_and(|text| names_version(&text, version)) {
        return Ok(());
    }
    let root = cache();
    announce(&format!("{package} {version}"), || {
        if tool.built && which("micromamba").is_some() {
            match unpack(tool) {
                Ok(()) => return Ok(()),
                Err(error) => println!("{error:#}: building {package} instead"),
            }
        }
        let mut cargo = command("cargo");
        cargo.args(["install", "--locked", "--force", package, "--version", version, "--root"]);
        cargo.arg(&root).args((!tool.whole).then_some("--no-default-features"));
        // A folder of its own, so that neither waits for the other's lock.
        run(cargo.env_remove("CARGO_TARGET_DIR").envs(QUICKLY))
    })
}

/// Builds crates/xtask/bindgen. It runs after every edit, so it is worth optimising a little.
fn bindgen() -> Result<()> {
    let installed = output("wasm-bindgen", &["--version"]).unwrap_or_default();
    if [BINDGEN, BINDGEN_REVISION].iter().all(|word| names_version(&installed, word)) {
        return Ok(());
    }
    announce(&format!("wasm-bindgen {BINDGEN}"), || {
        let mut cargo = command("cargo");
        cargo.args(["install", "--locked", "--force", "--path", "crates/xtask/bindgen", "--root"]);
        cargo.arg(cache()).arg("--target-dir").arg(crate::root().join("target/tools"));
        run(cargo.envs(QUICKLY).env("CARGO_PROFILE_RELEASE_OPT_LEVEL", "1"))
    })
}

/// Returns true if this process runs as root.
#[must_use]
pub fn is_root() -> bool {
    output("id", &["-u"]).is_some_and(|id| id.trim() == "0")
}

/// Gets a program that is built already, in a folder of its own, and puts it among the others.
fn unpack(tool: &Tool) -> Result<()> {
    let (folder, bin) = (cache().join("conda").join(tool.program), cache().join("bin"));
    let package = format!("{}={}", tool.package, tool.version);
    let mut micromamba = command("micromamba");
    micromamba.args(["create", "--yes", "--quiet", "--channel", "conda-forge", "--prefix"]);
    run(micromamba.arg(&folder).arg(package))?;
    fs::create_dir_all(&bin).with_context(|| format!("cannot make {}", bin.display()))?;
    let (from, to) = (folder.join("bin").join(tool.program), bin.join(tool.program));
    _ = fs::remove_file(&to);
    std::os::unix::fs::symlink(&from, &to).with_context(|| format!("cannot link {}", to.display()))
}

fn npm_packages() -> Result<()> {
    npm_install("npm", "esbuild, axe-core and the linters from npm", NPM, NPM_LOCK)
        .context("Node.js 20.19 or later with npm is needed for esbuild and axe-core")
}

/// Installs the packages of a lock file into a folder of the cache, unless they are already there.
pub(crate) fn npm_install(folder: &str, what: &str, manifest: &str, lock: &str) -> Result<()> {
    let dir = cache().join(folder);
    // Written last, so that what was broken off is installed again.
    let done = dir.join("installed");
    if fs::read_to_string(&done).is_ok_and(|installed| installed == lock) {
        return Ok(());
    }
    fs::create_dir_all(&dir).with_context(|| format!("cannot make {}", dir.display()))?;
    announce(what, || {
        fs::write(dir.join("package.json"), manifest)?;
        fs::write(dir.join("package-lock.json"), lock)?;
        let quietly = ["--no-audit", "--no-fund", "--ignore-scripts", "--prefix"];
        run(command("npm").arg("ci").args(quietly).arg(&dir))?;
        fs::write(&done, lock).context("cannot record the npm installation")
    })
}

fn browser(engine: Engine) -> Result<()> {
    if engine == Engine::Firefox {
        cargo_tool("geckodriver")?;
    }
    if engine.is_present() {
        return Ok(());
    }
    system(engine.packages(), engine.programs())?;
    ensure!(engine.is_present(), "{} was installed but cannot be found", engine.title());
    Ok(())
}

/// Installs the system's packages that bring these programs.
fn system(packages: &[&str], programs: &[&str]) -> Result<()> {
    if !is_root() || which("apt-get").is_none() {
        bail!(
            "A program is missing. On Debian or Ubuntu: sudo apt-get install {}; \
             elsewhere put these on the PATH: {}.",
            packages.join(" "),
            programs.join(", ")
        );
    }
    announce(&packages.join(", "), || {
        let apt = || {
            let mut apt = command("apt-get");
            // Waits for another installation to end.
            apt.env("DEBIAN_FRONTEND", "noninteractive").args([
                "-q",
                "-o",
                "DPkg::Lock::Timeout=600",
            ]);
            apt
        };
        run(apt().arg("update"))?;
        run(apt().args(["install", "-y", "--no-install-recommends"]).args(packages))
    })
}

pub(crate) fn announce(what: &str, install: impl FnOnce() -> Result<()>) -> Result<()> {
    println!("installing {what} (once; building a tool takes minutes) ...");
    let start = Instant::now();
    install().with_context(|| format!("could not install {what}"))?;
    println!("installed {what} in {} s", start.elapsed().as_secs());
    Ok(())
}

fn output(program: &str, args: &[&str]) -> Option<String> {
    let output = command(program).args(args).stderr(Stdio::null()).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).into_owned())
}

fn names_version(text: &str, version: &str) -> bool {
    text.split_whitespace().any(|word| word == version)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_version_is_a_whole_word() {
        assert!(names_version("trunk 0.21.14\n", "0.21.14"));
        assert!(!names_version("trunk 0.21.141\n", "0.21.14"));
        assert!(!names_version("", "0.21.14"));
    }

    #[test]
    fn own_tools_come_first_on_the_path() {
        let first = std::env::split_paths(&path()).next();
        assert_eq!(first, Some(cache().join("bin")));
    }

    #[test]
    fn all_are_done_and_a_failure_is_told() {
        let sum = AtomicUsize::new(0);
        let add = |one: &usize| {
            sum.fetch_add(*one, Ordering::Relaxed);
            ensure!(*one != 7, "seven");
            Ok(())
        };
        assert!(in_parallel(&[1, 2, 3], add).is_ok());
        assert_eq!(sum.load(Ordering::Relaxed), 6);
        assert_eq!(in_parallel(&[7], add).expect_err("a failure").to_string(), "seven");
    }
}
