//! Runs the browser tests. A *draft* is a fast, less optimised build of the site.

use crate::test_programs::{self, Program};
use crate::test_run::{Counts, TestRun, Tier};
use anyhow::{Result, anyhow, ensure};
use std::path::Path;
use std::process::Stdio;
use xtask::engine::{self, Engine};
use xtask::site::{self, BuildMode};
use xtask::tools::{self, Requirement};

/// Selects the program of the browser tests.
const PROGRAM: &[&str] = &["--test", "browser"];

/// The number of browsers at once. A test often waits for frames, so fewer would leave a core idle.
const THREADS: usize = 4;

/// The tests of behaviour that differs between engines. Without `--all-browsers`, all other tests
/// run only in Chromium.
const ENGINE_SPECIFIC_TESTS: &[&str] = &[
    "controls::",
    "determinism::a_browser",
    "embedding::",
    "environment::",
    "glossary::",
    "interventions::",
    "keyboard::",
    "offline::",
];

/// Parts of the reasons of the ignored tests that need more than one finished draft.
const PRODUCTION_MARKS: [&str; 4] =
    ["needs the packed release", "needs the production site", "pandoc", "builds a draft"];

/// The tests of a site that is about to be published.
const PUBLISHED_SITE_TESTS: &[&str] =
    &["smoke::each_diagram_", "determinism::", "interface::the_site_keeps_its_addresses"];

/// Installs Chromium if possible, and starts it once. A problem then shows before the long builds.
pub(crate) fn check_chromium() -> Result<()> {
    tools::install(&[Requirement::Browser(Engine::Chromium)])
        .and_then(|()| xtask::chromium::try_start())
        .map_err(|error| {
            anyhow!("{error:#}\n`cargo xtask check` runs the quick checks, which need no browser.")
        })
}

/// Tests the site in `folder` as it is, with every module.
pub(crate) fn on_published_site(folder: &Path) -> Result<Counts> {
    let variables = [(site::VARIABLE, &*folder.to_string_lossy()), (sampling::VARIABLE, "1")];
    run(Engine::Chromium, Tier::Full, PUBLISHED_SITE_TESTS, &variables)
}

/// Tests the built site in one engine, if that engine is installed.
pub(crate) fn in_engine(
    engine: Engine,
    all_tests: bool,
    variables: &[(&str, &str)],
) -> Result<Counts> {
    if !engine.is_present() {
        println!(
            "{} is not installed; `cargo xtask test --all-browsers` installs it",
            engine.title()
        );
        return Ok(Counts::default());
    }
    // The caller has made the production build, but the tests also open a draft.
    site::build(BuildMode::TESTED_DRAFT)?;
    let filters = if all_tests { &[] } else { ENGINE_SPECIFIC_TESTS };
    run(engine, Tier::Full, filters, variables)
}

/// Runs the browser tests of the default tier in Chromium. The draft must be built first.
pub(crate) fn smoke_tests(variables: &[(&str, &str)]) -> Result<Counts> {
    let draft = site::tested_draft();
    let draft = (site::VARIABLE, &*draft.to_string_lossy());
    run(Engine::Chromium, Tier::Default, &[], &[variables, &[draft]].concat())
}

/// Builds a draft and runs the tests whose names contain `filter`.
pub(crate) fn on_draft(filter: &str, diagram: Option<&str>) -> Result<()> {
    let engine = Engine::selected();
    let mut list = tools::command("cargo");
    list.arg("test").args(PROGRAM).args(["--", "--list", filter]);
    let listed = list.stderr(Stdio::inherit()).output()?;
    ensure!(listed.status.success(), "the browser tests do not compile");
    let found = String::from_utf8_lossy(&listed.stdout).contains(": test");
    ensure!(found, "no test in tests/tests/browser has {filter:?} in its name");
    tools::install(&[Requirement::Browser(engine)])?;
    site::build(BuildMode::Draft(diagram))?;
    let draft = site::tested_draft();
    run(engine, Tier::Full, &[filter], &[(site::VARIABLE, &draft.to_string_lossy())]).map(drop)
}

/// Compiles the browser tests.
pub(crate) fn programs() -> Result<Vec<Program>> {
    test_programs::build(PROGRAM)
}

/// Limits a program to the tests that a draft can serve.
pub(crate) fn leave_out_production_tests(program: &mut Program) -> Result<()> {
    for mark in PRODUCTION_MARKS {
        let marked = program.ignored_tests(mark)?;
        program.retain_tests(|test| !marked.iter().any(|it| it == test))?;
    }
    Ok(())
}

fn run(engine: Engine, tier: Tier, filters: &[&str], variables: &[(&str, &str)]) -> Result<Counts> {
    run_programs(engine, tier, filters, variables, &programs()?)
}

/// Runs compiled browser tests against the built site.
pub(crate) fn run_programs(
    engine: Engine,
    tier: Tier,
    filters: &[&str],
    variables: &[(&str, &str)],
    programs: &[Program],
) -> Result<Counts> {
    let variables = &[&[(engine::VARIABLE, engine.name())], variables].concat();
    TestRun { kind: engine.name(), threads: THREADS, tier, filters, variables }.run(programs)
}
