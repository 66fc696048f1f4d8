//! The checks of `cargo xtask test` and `cargo xtask check`. They run cheapest first, and stop at
//! the first failure.

use crate::outdated::Outdated;
use crate::test_run::{Counts, TestRun, Tier};
use crate::{browser, release, scripts, size, test_programs};
use anyhow::{Context, Result, ensure};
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
    /// The native tests, except the slowest
    CoreTests,
    /// Build an unoptimised draft of the site
    Draft,
    /// One browser test of each main feature, in Chromium, against the draft
    SmokeTests,
    /// All native tests
    Tests,
    /// rustdoc and the examples in doc comments
    Docs,
    /// Build the site, without a compiler warning
    Site,
    /// `trunk build` gives the same site
    Trunk,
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
    /// The engine-specific browser tests in Firefox; with --all-browsers, all of them
    Firefox,
    /// The engine-specific browser tests in WebKit; with --all-browsers, all of them
    Webkit,
    /// The recipes for books, in real hosts; runs only when it is named
    Hosts,
    /// The answers about five databases, against real clusters; runs only when it is named
    Real,
    /// The slow native tests that must pass before a deployment; runs only when it is named
    DeploymentTests,
    /// The sizes, diagrams and determinism of the site from `cargo xtask pages`; runs only when it is named
    Pages,
}

/// The steps of `cargo xtask test` without options.
const DEFAULT_STEPS: [Step; 6] =
    [Step::Format, Step::Scripts, Step::Lints, Step::CoreTests, Step::Draft, Step::SmokeTests];

/// The steps that `--full` leaves out. Its own steps run the same tests, except those of the hosts
/// and the real databases.
const NOT_IN_FULL_RUN: [Step; 7] = [
    Step::CoreTests,
    Step::Draft,
    Step::SmokeTests,
    Step::Hosts,
    Step::Real,
    Step::DeploymentTests,
    Step::Pages,
];

/// The tests of the full tier whose failure would show readers a wrong result.
const DEPLOYMENT_TESTS: &[&str] =
    &["no_wrong_mutant_wins", "after_any_control_change_a_figure_has_the_same_results_as_its_link"];

/// Selects the native tests. Unlike `--lib`, it leaves out the targets with `test = false`.
pub(crate) const NATIVE_TESTS: &[&str] = &["--tests"];

/// The options that add slow checks to the steps.
#[derive(Clone, Copy, Default)]
pub(crate) struct Coverage {
    /// True to run the steps of the full tier. Each of the other options implies this one.
    pub(crate) full: bool,
    /// True to run all seeds and cases.
    pub(crate) all_seeds: bool,
    /// True to run all browser tests in every engine.
    pub(crate) all_browsers: bool,
    /// The real databases to test. An empty list selects all of them.
    pub(crate) products: &'static [String],
}

impl Coverage {
    /// Returns the steps to run, in order: those in `only`, or else those of the tier.
    fn steps(self, only: &[Step]) -> Vec<Step> {
        let is_selected = |step: &Step| match only {
            [] if matches!(step, Step::Firefox | Step::Webkit) => self.all_browsers,
            [] if self.is_full() => !NOT_IN_FULL_RUN.contains(step),
            [] => DEFAULT_STEPS.contains(step),
            _ => only.contains(step),
        };
        Step::value_variants().iter().copied().filter(is_selected).collect()
    }

    fn is_full(self) -> bool {
        self.full || self.all_seeds || self.all_browsers
    }

    /// Returns the environment variables of the test programs.
    fn variables(self) -> &'static [(&'static str, &'static str)] {
        if self.all_seeds { &[(sampling::VARIABLE, "1")] } else { &[] }
    }
}

impl Step {
    fn name(self) -> String {
        self.to_possible_value().map_or_default(|value| value.get_name().to_owned())
    }

    fn requirements(self, all_browsers: bool) -> Vec<Requirement> {
        let browser = |engine| vec![Requirement::Browser(engine), Requirement::Epub];
        match self {
            Self::Scripts | Self::Html => vec![Requirement::Npm],
            Self::Licences => vec![Requirement::Deny],
            Self::Lints => vec![Requirement::WasmTarget],
            Self::Draft => vec![Requirement::Draft],
            Self::SmokeTests | Self::Hosts => {
                vec![Requirement::Draft, Requirement::Browser(Engine::Chromium)]
            }
            Self::Site | Self::Types => vec![Requirement::WasmTarget, Requirement::Site],
            Self::Trunk => vec![Requirement::Site, Requirement::Trunk],
            Self::Size | Self::Pages => vec![Requirement::Browser(Engine::Chromium)],
            Self::Spelling => vec![Requirement::Spelling],
            Self::Chromium => browser(Engine::Chromium),
            Self::Firefox if all_browsers => browser(Engine::Firefox),
            Self::Webkit if all_browsers => browser(Engine::WebKit),
            // Other steps install nothing in advance. A missing optional browser is skipped.
            _ => Vec::new(),
        }
    }

    /// Runs the step. A step that needs the site or the release builds it unless it is up to date.
    fn run(self, coverage: Coverage) -> Result<Counts> {
        let Coverage { all_seeds, all_browsers, .. } = coverage;
        let outdated = Outdated::from_environment();
        let build_draft = || site::build(BuildMode::TESTED_DRAFT);
        let build_site = || site::build(BuildMode::Production);
        let with_site = |check: &dyn Fn() -> Result<()>| build_site().and_then(|()| check());
        let browser_tests = |engine, all_tests| {
            with_site(&release::pack_for_tests)
                .and_then(|()| browser::in_engine(engine, all_tests, coverage.variables()))
        };
        let result = match self {
            Self::Format => tools::run(&mut cargo("fmt --all --check")),
            Self::Scripts => scripts::check(),
            Self::Licences => {
                tools::run(command("cargo-deny").args(["check", "bans", "licenses", "sources"]))
            }
            Self::Lints if all_seeds => lint_native().and_then(|()| lint_modules()),
            Self::Lints => lint_native(),
            Self::CoreTests => return native_tests(Tier::Default, &[], coverage),
            Self::Draft => build_draft(),
            Self::SmokeTests => {
                build_draft().and_then(|()| release::pack_npm_for_tests())?;
                return browser::smoke_tests(coverage.variables());
            }
            Self::Tests => return native_tests(Tier::Full, &[], coverage),
            Self::DeploymentTests => return native_tests(Tier::Full, DEPLOYMENT_TESTS, coverage),
            Self::Pages => return pages(),
            Self::Real => xtask::real::test(coverage.products),
            Self::Docs => docs(),
            Self::Site => with_site(&site::deny_warnings),
            Self::Trunk => with_site(&site::check_trunk),
            Self::Size => with_site(&|| size::check_as_deployed(outdated)),
            Self::Types => with_site(&|| scripts::check_declarations(outdated)),
            Self::Html => with_site(&html),
            Self::Spelling => with_site(&spelling),
            Self::Release => with_site(&release::pack_for_tests),
            Self::Chromium => return browser_tests(Engine::Chromium, true),
            Self::Firefox => return browser_tests(Engine::Firefox, all_browsers),
            Self::Webkit => return browser_tests(Engine::WebKit, all_browsers),
            Self::Hosts if coverage.is_full() => {
                with_site(&release::pack_for_tests).and_then(|()| hosts(BuildMode::Production))
            }
            Self::Hosts => {
                let draft = BuildMode::Draft(None);
                site::build(draft)
                    .and_then(|()| release::pack_npm_for_tests())
                    .and_then(|()| hosts(draft))
            }
        };
        result.map(|()| Counts::default())
    }
}

/// Runs the steps in `only`, or the steps of the tier if it is empty.
pub(crate) fn test(only: &[Step], coverage: Coverage) -> Result<()> {
    let steps = coverage.steps(only);
    let mut timer = StepTimer::start();
    timer.steps = steps.len();
    let requirements: Vec<_> =
        steps.iter().flat_map(|step| step.requirements(coverage.all_browsers)).collect();
    if requirements.contains(&Requirement::Browser(Engine::Chromium)) {
        browser::check_chromium()?;
    }
    tools::install(&requirements)?;
    // The WebAssembly modules compile during the earlier steps. Dropping these stops the compilers.
    let mut compilers = Vec::new();
    if steps.contains(&Step::Site) {
        compilers.extend(site::compile_in_background(BuildMode::Production)?);
    }
    if steps.contains(&Step::Draft) {
        compilers.extend(site::compile_in_background(BuildMode::TESTED_DRAFT)?);
    }
    steps.iter().try_for_each(|step| timer.run_as(*step, || step.run(coverage)))?;
    timer.finish();
    Ok(())
}

/// Runs the quick checks, which skip the native tests that are marked as slow.
pub(crate) fn check() -> Result<()> {
    let mut timer = StepTimer::start();
    tools::install(&[Requirement::Npm])?;
    for step in [Step::Format, Step::Scripts, Step::Lints] {
        timer.run_step(step)?;
    }
    timer.run_as(Step::CoreTests, || native_tests(Tier::Quick, &[], Coverage::default()))?;
    timer.finish();
    Ok(())
}

/// The time that each step has taken, and the totals.
pub(crate) struct StepTimer {
    start: Instant,
    table: String,
    tests: Counts,
    /// The number of all steps, or 0 if it is not known in advance.
    steps: usize,
}

impl StepTimer {
    pub(crate) fn start() -> Self {
        Self { start: Instant::now(), table: String::new(), tests: Counts::default(), steps: 0 }
    }

    /// Runs a step with its default options.
    pub(crate) fn run_step(&mut self, step: Step) -> Result<()> {
        self.run_as(step, || step.run(Coverage::default()))
    }

    fn run_as(&mut self, step: Step, run: impl FnOnce() -> Result<Counts>) -> Result<()> {
        let name = step.name();
        let advice = || format!("{name} failed; repeat it with `cargo xtask test --only {name}`");
        self.run(&name, run).with_context(advice)
    }

    /// Runs work under a heading, and records its time.
    pub(crate) fn run(&mut self, name: &str, run: impl FnOnce() -> Result<Counts>) -> Result<()> {
        match self.steps {
            0 => println!("\n=== {name}"),
            steps => println!("\n=== {name} (step {} of {steps})", self.table.lines().count() + 1),
        }
        let start = Instant::now();
        let result = run();
        let _ = writeln!(self.table, "{:>8.1} s  {name}", start.elapsed().as_secs_f32());
        if result.is_err() {
            print!("\n{}", self.table);
        }
        let Counts { passed, left_out } = result?;
        self.tests.passed += passed;
        self.tests.left_out += left_out;
        Ok(())
    }

    pub(crate) fn finish(self) {
        let Counts { passed, left_out } = self.tests;
        let totals = match (passed, left_out) {
            (0, _) => String::new(),
            (_, 0) => format!(", with {passed} tests"),
            _ => format!(", with {passed} tests; `cargo xtask test --full` runs {left_out} more"),
        };
        let seconds = self.start.elapsed().as_secs();
        println!("\n{}\nall steps passed in {seconds} s{totals}", self.table);
    }
}

fn native_tests(tier: Tier, filters: &[&str], coverage: Coverage) -> Result<Counts> {
    let variables = coverage.variables();
    TestRun { kind: "native", threads: tools::core_count(), tier, filters, variables }
        .run(&test_programs::build(NATIVE_TESTS)?)
}

/// Checks the folder that GitHub Pages will publish, and neither builds nor changes it.
fn pages() -> Result<Counts> {
    let folder = release::pages::folder();
    ensure!(folder.is_dir(), "no site in {}; run `cargo xtask pages`", folder.display());
    size::check(&folder, Outdated::Fail)?;
    browser::on_published_site(&folder)
}

fn lint_native() -> Result<()> {
    // `--all-targets` would also check each library without unit tests a second time.
    deny_warnings("clippy --workspace --all-features --lib --bins --tests --examples")?;
    deny_warnings("clippy --workspace --all-features --test browser --test hosts")
}

/// Lints the pages' modules as they ship: for WebAssembly, and without any feature.
fn lint_modules() -> Result<()> {
    deny_warnings("clippy --package bivalent_web --target wasm32-unknown-unknown")
}

/// Runs Cargo, and fails on any warning. Unlike a compiler flag, the setting also covers Cargo's own
/// lints, and needs no second compilation.
fn deny_warnings(args: &str) -> Result<()> {
    tools::run(cargo(args).env("CARGO_BUILD_WARNINGS", "deny"))
}

fn docs() -> Result<()> {
    tools::run(&mut cargo("test --doc"))?;
    // These are the same features as in the lints, so Cargo reuses the checked dependencies.
    deny_warnings("doc --workspace --all-features --no-deps")
}

/// Tests the embedding instructions of docs/books.md in *hosts*: book generators such as Sphinx.
fn hosts(mode: BuildMode<'_>) -> Result<()> {
    xtask::hosts::install()?;
    tools::run(&mut cargo("build --bin bivalent --bin mdbook-bivalent"))?;
    let mut tests = cargo("test --test hosts -- --include-ignored --test-threads=2");
    tests.env(site::VARIABLE, mode.folder());
    tools::run(tests.env(xtask::engine::VARIABLE, Engine::Chromium.name()))
}

fn html() -> Result<()> {
    tools::run(command("html-validate").args(["--preset", "standard", "dist"]))
}

fn spelling() -> Result<()> {
    let mut codespell = command("codespell");
    codespell.args(["--ignore-words-list", "abd,cachin,crate,edn,golab,mattern,nd,pease,ser,te"]);
    codespell.args(["--skip", "*.js,*.css,*.wasm,*.png,*.gif,licences.txt"]);
    tools::run(codespell.args(["dist", "docs", "README.md", "ARCHITECTURE.md", "CHANGELOG.md"]))
}

fn cargo(args: &str) -> Command {
    let mut cargo = command("cargo");
    cargo.args(args.split(' '));
    cargo
}

#[cfg(test)]
mod tests {
    use super::*;

    fn names(coverage: Coverage, only: &[Step]) -> String {
        coverage.steps(only).iter().map(|step| step.name()).collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn the_options_select_the_steps() {
        let default = Coverage::default();
        assert_eq!(names(default, &[]), "format scripts lints core-tests draft smoke-tests");
        let full =
            "format scripts licences lints tests docs site trunk size types html spelling release";
        for (coverage, engines) in [
            (Coverage { full: true, ..default }, "chromium"),
            (Coverage { all_seeds: true, ..default }, "chromium"),
            (Coverage { all_browsers: true, ..default }, "chromium firefox webkit"),
        ] {
            assert_eq!(names(coverage, &[]), format!("{full} {engines}"));
            assert_eq!(names(coverage, &[Step::Hosts, Step::Tests]), "tests hosts");
        }
        assert_eq!(names(default, &[Step::Size]), "size");
    }
}
