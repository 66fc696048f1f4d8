//! Runs the browser tests.

use anyhow::{Result, ensure};
use std::process::{Command, Stdio};
use xtask::engine::{self, Engine};
use xtask::site::{self, BuildMode};
use xtask::tools::{self, Requirement};

/// The tests of behaviour that differs between engines. Without `--all-browsers`, all other tests
/// run only in Chromium.
const ENGINES_DIFFER: &[&str] = &[
    "controls::",
    "determinism::a_browser",
    "embedding::",
    "environment::",
    "glossary::",
    "interventions::",
    "keyboard::",
    "offline::",
];

/// Tests the built site in one engine, if that engine is installed.
pub(crate) fn in_engine(engine: Engine, all_tests: bool) -> Result<()> {
    if !engine.is_present() {
        println!(
            "{} is not installed; `cargo xtask test --all-browsers` installs it",
            engine.title()
        );
        return Ok(());
    }
    site::build(BuildMode::TestedDraft)?;
    let filters = if all_tests { &[] } else { ENGINES_DIFFER };
    tools::run(tests(engine).args(filters))
}

/// Builds a draft and runs the tests whose names contain `filter`.
pub(crate) fn on_draft(filter: &str, diagram: Option<&str>) -> Result<()> {
    let engine = Engine::selected();
    let listed = tests(engine).args(["--list", filter]).stderr(Stdio::inherit()).output()?;
    ensure!(listed.status.success(), "the browser tests do not compile");
    let found = String::from_utf8_lossy(&listed.stdout).contains(": test");
    ensure!(found, "no test in tests/tests/browser has {filter:?} in its name");
    tools::install(&[Requirement::Browser(engine)])?;
    site::build(BuildMode::Draft(diagram))?;
    // An up-to-date production build is left in place of the draft.
    if site::tested_draft() != site::dist() {
        site::build(BuildMode::TestedDraft)?;
    }
    tools::run(tests(engine).arg(filter))
}

fn tests(engine: Engine) -> Command {
    let mut cargo = tools::command("cargo");
    // Two browsers at once keep two cores busy without starving either.
    cargo.args(["test", "--test", "browser", "--", "--include-ignored", "--test-threads=2"]);
    cargo.env(engine::VARIABLE, engine.name());
    cargo
}
