//! `cargo xtask regenerate`: renews the generated files.
//!
//! Most of them are written by the test that checks them, if the variable `UPDATE` is set.

use crate::checks::NATIVE_TESTS;
use crate::outdated::Outdated;
use crate::test_programs;
use crate::test_run::{TestRun, Tier};
use crate::{browser, scripts, size};
use anyhow::{Context, Result};
use clap::ValueEnum;
use std::fs;
use xtask::site::{self, BuildMode};
use xtask::tools::{self, command};

/// The groups of generated files. The command embeds those of the first two, and the site contains
/// most others, so they are renewed in this order.
#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(crate) enum Group {
    /// The list of the scripts' messages, and the PO files
    Messages,
    /// The diagrams' pages in the manual, and the generated regions of its other pages
    Manual,
    /// Golden pictures, traces, the command's expected output, sketch sizes, the diagrams' examples and web/types/wire.d.ts
    Records,
    /// tests/stops.txt
    Stops,
    /// The outcomes of the adversary's mutants
    Mutants,
    /// The README's animation, and its picture of all diagrams
    Pictures,
    /// The modules' declarations and the download sizes, which need the production site
    Site,
}

/// The tests that write the files of [`Group::Records`].
const RECORD_TESTS: &[&str] = &[
    "bad_input::",
    "byzantine_models::",
    "byzantine_sweep::witnesses::",
    "consensus_scripts::",
    "declarations::",
    "golden::",
    "judge::",
    "judge_budget::",
    "run::",
    "scenario::",
    "sketch_sizes::",
    "starts::generated",
    "store_scripts::",
    "sweep::",
    "txn_scripts::",
];

impl Group {
    fn renew(self) -> Result<()> {
        match self {
            Self::Messages => {
                update_with(&["script_messages::"])?;
                bivalent(&["messages", "update"])
            }
            Self::Manual => update_with(&["manual::generated"]),
            Self::Records => update_with(RECORD_TESTS),
            Self::Stops => update_with(&["stops::every"]),
            Self::Mutants => update_with(&["mutants::the_file_lists"]),
            Self::Pictures => pictures(),
            Self::Site => {
                browser::check_chromium()?;
                site::build(BuildMode::Production)?;
                scripts::check_declarations(Outdated::Rewrite)?;
                size::check_as_deployed(Outdated::Rewrite)
            }
        }
    }
}

/// Renews the named groups, or all of them if none is named.
pub(crate) fn run(only: &[Group]) -> Result<()> {
    for group in Group::value_variants().iter().filter(|it| only.is_empty() || only.contains(it)) {
        let name = group.to_possible_value().context("a hidden group")?.get_name().to_owned();
        println!("\n=== {name}");
        group.renew().with_context(|| {
            format!("cannot renew {name}; repeat it with `cargo xtask regenerate {name}`")
        })?;
    }
    println!("\nThe files are renewed. Read their differences before you commit them.");
    Ok(())
}

/// Runs the native tests whose names start with one of `prefixes`, and lets them rewrite their files.
fn update_with(prefixes: &[&str]) -> Result<()> {
    let mut programs = test_programs::build(NATIVE_TESTS)?;
    for program in &mut programs {
        program.retain_tests(|test| prefixes.iter().any(|prefix| test.starts_with(prefix)))?;
    }
    test_programs::require_tests(&programs, prefixes)?;
    let variables = &[("UPDATE", "1"), ("UPDATE_EXPECT", "1")];
    let threads = tools::core_count();
    TestRun { kind: "regenerate", threads, tier: Tier::Full, filters: &[], variables }
        .run(&programs)
        .map(drop)
}

fn bivalent(arguments: &[&str]) -> Result<()> {
    tools::run(command("cargo").args(["run", "-q", "--bin", "bivalent", "--"]).args(arguments))
}

fn pictures() -> Result<()> {
    const LESSON: &str = "content/lessons/cap.toml";
    let lesson = fs::read_to_string(xtask::root().join(LESSON)).context(LESSON)?;
    let link = lesson.lines().find_map(|line| line.strip_prefix("link = \"")?.strip_suffix('"'));
    let link = link.with_context(|| format!("{LESSON} has no link"))?;
    let options = "--from 0.85s --at 1.42s --size 896x504 --no-link -o docs/cap.gif".split(' ');
    bivalent(&["render", link].into_iter().chain(options).collect::<Vec<_>>())?;
    tools::run(command("cargo").args(["run", "-q", "--example", "overview"]))
}
