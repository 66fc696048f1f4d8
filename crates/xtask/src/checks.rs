//! The checks of `cargo xtask test` and `cargo xtask check`. They run cheapest first, and stop at
//! the first failure.

use crate::test_programs::{self, TestRun};
use crate::{browser, release, scripts, size};
use anyhow::{Context, Result};
use clap::ValueEnum;
use std::fmt::Write;
use std::process::Command;
use std::time::Instant;
use xtask::engine::Engine;
use xtask::site::{self, BuildMode};
use xtask::tools::{self, Requirement, command};

/// The steps, in the order in which they run.
#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(crate) enum Step {
    /// rustfmt
    Format,
    /// Prettier, ESLint and the type checker on the scripts
    Scripts,
    /// The licences and sources of dependencies
    Licences,
    /// Clippy; with --all-seeds, also for the WebAssembly target
    Lints,
    /// The native tests
    Tests,
    /// rustdoc and the examples in doc comments
    Docs,
    /// Build the site, without a compiler warning
    Site,
    /// Each page's download size
    Size,
    /// The TypeScript declarations of the WebAssembly modules
    Types,
    /// The validity of the site's HTML
    Html,
    /// The spelling of the site and the docs
    Spelling,
    /// Pack the release, with the development build of the commands
    Release,
    /// All browser tests, in Chromium
    Chromium,
    /// The engine-specific browser tests in Firefox, if it is installed
    Firefox,
    /// The engine-specific browser tests in WebKit, if it is installed
    Webkit,
    /// The recipes for books, in real hosts; runs only when it is named
    Hosts,
}

/// Selects the native tests: everything but the browser tests and the doc tests.
const NATIVE_TESTS: &[&str] = &["--lib", "--bins", "--test", "all"];

/// The options that add slow checks to the steps.
#[derive(Clone, Copy, Default)]
pub(crate) struct Coverage {
    /// True to run all seeds and cases, against the production build.
    pub(crate) all_seeds: bool,
    /// True to run all browser tests in every engine.
    pub(crate) all_browsers: bool,
}

impl Coverage {
    fn build_mode(self) -> BuildMode<'static> {
        if self.all_seeds { BuildMode::Production } else { BuildMode::Tested }
    }

    /// Returns the environment variables of the test programs.
    fn variables(self) -> &'static [(&'static str, &'static str)] {
        if self.all_seeds { &[(seeds::VARIABLE, "1")] } else { &[] }
    }
}

impl Step {
    fn name(self) -> String {
        self.to_possible_value().map(|value| value.get_name().to_owned()).unwrap_or_default()
    }

    fn requirements(self, all_browsers: bool) -> Vec<Requirement> {
        let browser = |engine| vec![Requirement::Browser(engine), Requirement::Epub];
        match self {
            Self::Scripts | Self::Html => vec![Requirement::Npm],
            Self::Licences => vec![Requirement::Deny],
            Self::Lints => vec![Requirement::WasmTarget],
            Self::Site | Self::Types => vec![Requirement::WasmTarget, Requirement::Site],
            Self::Spelling => vec![Requirement::Spelling],
            Self::Chromium | Self::Hosts => browser(Engine::Chromium),
            Self::Firefox if all_browsers => browser(Engine::Firefox),
            Self::Webkit if all_browsers => browser(Engine::WebKit),
            // Other steps install nothing in advance. A missing optional browser is skipped.
            _ => Vec::new(),
        }
    }

    /// Runs the step. A step that needs the site or the release builds it unless it is up to date.
    fn run(self, coverage: Coverage) -> Result<()> {
        let Coverage { all_seeds, all_browsers } = coverage;
        let build_site = || site::build(coverage.build_mode());
        let with_site = |check: &dyn Fn() -> Result<()>| build_site().and_then(|()| check());
        let browser_tests = |engine, all_tests| {
            with_site(&release::pack_for_tests)
                .and_then(|()| browser::in_engine(engine, all_tests, coverage.variables()))
        };
        match self {
            Self::Format => tools::run(&mut cargo("fmt --all --check")),
            Self::Scripts => scripts::check(),
            Self::Licences => {
                tools::run(command("cargo-deny").args(["check", "bans", "licenses", "sources"]))
            }
            Self::Lints if all_seeds => lint_native().and_then(|()| lint_modules()),
            Self::Lints => lint_native(),
            Self::Tests => native_tests(&["--include-ignored"], coverage),
            Self::Docs => docs(),
            Self::Site => with_site(&site::deny_warnings),
            Self::Size => with_site(&size::check),
            Self::Types => with_site(&scripts::check_declarations),
            Self::Html => with_site(&html),
            Self::Spelling => with_site(&spelling),
            Self::Release => with_site(&release::pack_for_tests),
            Self::Chromium => browser_tests(Engine::Chromium, true),
            Self::Firefox => browser_tests(Engine::Firefox, all_browsers),
            Self::Webkit => browser_tests(Engine::WebKit, all_browsers),
            Self::Hosts => with_site(&release::pack_for_tests).and_then(|()| hosts()),
        }
    }
}

/// Runs the steps in `only`, or all steps except `hosts` if it is empty.
pub(crate) fn test(only: &[Step], coverage: Coverage) -> Result<()> {
    let mut steps = Step::value_variants().to_vec();
    if only.is_empty() {
        steps.retain(|step| *step != Step::Hosts);
    } else {
        steps.retain(|step| only.contains(step));
    }
    tools::install(
        &steps.iter().flat_map(|step| step.requirements(coverage.all_browsers)).collect::<Vec<_>>(),
    )?;
    // The WebAssembly modules compile during the earlier steps. Dropping this stops the compilers.
    let compile = || site::compile_in_background(coverage.build_mode());
    let _compilers = steps.contains(&Step::Site).then(compile).transpose()?;
    let mut timer = StepTimer::default();
    steps.iter().try_for_each(|step| timer.run(&step.name(), || step.run(coverage)))?;
    timer.finish();
    Ok(())
}

/// Runs the quick checks, which skip the native tests that are marked as slow.
pub(crate) fn check() -> Result<()> {
    tools::install(&[Requirement::Npm])?;
    let mut timer = StepTimer::default();
    timer.run("format", || Step::Format.run(Coverage::default()))?;
    timer.run("scripts", scripts::check)?;
    timer.run("lints", lint_native)?;
    timer.run("tests", || native_tests(&[], Coverage::default()))?;
    timer.finish();
    Ok(())
}

/// The time that each step has taken.
#[derive(Default)]
struct StepTimer {
    table: String,
    total_seconds: f32,
}

impl StepTimer {
    fn run(&mut self, name: &str, step: impl FnOnce() -> Result<()>) -> Result<()> {
        println!("\n=== {name}");
        let start = Instant::now();
        let result = step();
        let seconds = start.elapsed().as_secs_f32();
        self.total_seconds += seconds;
        let _ = writeln!(self.table, "{seconds:>8.1} s  {name}");
        if result.is_err() {
            print!("\n{}", self.table);
        }
        result.with_context(|| {
            format!("{name} failed; repeat it with `cargo xtask test --only {name}`")
        })
    }

    fn finish(self) {
        println!("\n{}\nall steps passed in {:.0} s", self.table, self.total_seconds);
    }
}

fn native_tests(args: &[&str], coverage: Coverage) -> Result<()> {
    let variables = coverage.variables();
    TestRun { kind: "native", threads: tools::core_count(), args, variables }
        .run(&test_programs::build(NATIVE_TESTS)?)
}

fn lint_native() -> Result<()> {
    tools::run(&mut cargo("clippy --workspace --all-targets --all-features -- -D warnings"))
}

/// Lints the pages' modules as they ship: for WebAssembly, and without any feature.
fn lint_modules() -> Result<()> {
    let modules = "clippy --package bivalent_web --target wasm32-unknown-unknown -- -D warnings";
    tools::run(&mut cargo(modules))
}

fn docs() -> Result<()> {
    tools::run(&mut cargo("test --doc"))?;
    // These are the same features as in the lints, so Cargo reuses the checked dependencies.
    tools::run(cargo("doc --workspace --all-features --no-deps").env("RUSTDOCFLAGS", "-D warnings"))
}

/// Tests the embedding instructions of docs/books.md in *hosts*: book generators such as Sphinx.
fn hosts() -> Result<()> {
    xtask::hosts::install()?;
    tools::run(&mut cargo("build --bin bivalent --bin mdbook-bivalent"))?;
    let mut tests = cargo("test --test hosts -- --include-ignored --test-threads=2");
    tools::run(tests.env(xtask::engine::VARIABLE, Engine::Chromium.name()))
}

fn html() -> Result<()> {
    tools::run(command("html-validate").args(["--preset", "standard", "dist"]))
}

fn spelling() -> Result<()> {
    let mut codespell = command("codespell");
    codespell.args(["--ignore-words-list", "abd,cachin,crate,edn,golab,mattern,pease"]);
    codespell.args(["--skip", "*.js,*.css,*.wasm,*.png,*.gif,licences.txt"]);
    tools::run(codespell.args(["dist", "docs", "README.md", "ARCHITECTURE.md", "CHANGELOG.md"]))
}

fn cargo(args: &str) -> Command {
    let mut cargo = command("cargo");
    cargo.args(args.split(' '));
    cargo
}
