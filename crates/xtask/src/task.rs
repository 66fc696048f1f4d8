//! The tasks of `cargo xtask`, with their options.

use crate::outdated::Outdated;
use crate::{bench, browser, changed, checks, regenerate, release, scripts, serve, size};
use anyhow::{Context, Result};
use clap::Parser;
use std::env;
use std::path::PathBuf;
use std::process::ExitCode;
use xtask::engine::Engine;
use xtask::site::{self, BuildMode};
use xtask::tools::{self, Requirement};

/// Build, serve, test and benchmark Bivalent.
///
/// Each command installs the tools that it needs into ~/.cache/bivalent/tools on first use.
#[derive(Parser)]
#[command(bin_name = "cargo xtask")]
enum Task {
    /// Serve the live diagrams first, complete the site in the background, and rebuild after edits
    Serve {
        /// Render complete static images for this diagram only, which makes each rebuild faster
        #[arg(value_parser = diagram)]
        diagram: Option<String>,
    },
    /// Run the quick checks: format, lints, and the native tests that are not slow
    Check,
    /// Run the linters, the native tests and a browser test of each main feature, as CI does
    Test {
        /// Also run the slowest tests and all browser tests, and check the production site and the release
        #[arg(long)]
        full: bool,
        /// Run the checks that the changes since the commit BASE can affect, committed or not
        #[arg(long, value_name = "BASE", num_args = 0..=1, default_missing_value = "HEAD")]
        #[arg(conflicts_with_all = ["full", "only", "all_seeds", "all_browsers", "hosts", "real"])]
        changed: Option<String>,
        /// Run only these steps
        #[arg(long, value_name = "STEP", value_delimiter = ',')]
        only: Vec<checks::Step>,
        /// Run all seeds and cases in place of a fixed sample; implies --full
        #[arg(long)]
        all_seeds: bool,
        /// Install Firefox and WebKit, and run all browser tests in them too; implies --full
        #[arg(long)]
        all_browsers: bool,
        /// Test the recipes for books in real hosts, such as Sphinx; short for --only hosts
        #[arg(long)]
        hosts: bool,
        /// Try to refute the answers about these databases on real clusters; without a name, test all five
        #[arg(long, value_name = "PRODUCT", num_args = 0..)]
        #[arg(value_parser = clap::builder::PossibleValuesParser::new(xtask::real::products()))]
        real: Option<Vec<String>>,
    },
    /// Renew the generated files
    Regenerate {
        /// Renew only these groups of files
        groups: Vec<regenerate::Group>,
    },
    /// Run browser tests against a draft of the site
    Browser {
        /// Part of a test's name, such as links::a_bad_link
        test: String,
        /// Render complete static images for this diagram only, which makes the build faster
        #[arg(long, value_parser = diagram)]
        diagram: Option<String>,
    },
    /// Run the benchmarks natively and in Chromium, and write target/bench.json
    Bench,
    /// Build the site and check each page's download size; UPDATE=1 rewrites tests/page-sizes.tsv
    Size {
        /// Check the production site in this folder, and build nothing
        #[arg(long, value_name = "DIR")]
        site: Option<PathBuf>,
    },
    /// Build the site and check web/types/module.d.ts against it; UPDATE=1 rewrites the file
    Types,
    /// Save screenshots of every page, or of the named pages, in target/shots/
    Shots {
        /// Save a sheet of twelve frames of each diagram's playback, and print how long its picture
        /// is still. A page such as 'cap?mode=cp' is recorded after that change of a control.
        #[arg(long)]
        motion: bool,
        /// Save only the sheet of each diagram's guide, from a draft of the site
        #[arg(long, conflicts_with = "motion")]
        guide: bool,
        /// The pages, such as cap
        pages: Vec<String>,
    },
    /// Write the chapter to target/book/ as an mdBook, an EPUB and a PDF
    Book {
        /// The URL of the site, from which the live figures load and to which the links lead
        #[arg(long, value_name = "URL", default_value = "http://127.0.0.1:8080")]
        base: String,
    },
    /// Update, measure or check the translations
    Messages {
        /// The task
        #[arg(value_parser = ["update", "coverage", "check"])]
        action: String,
        /// The only language to update or create, such as de
        language: Option<String>,
    },
    /// Build the production site into dist/, and the command bivalent
    Build,
    /// Pack a release into target/dist/: the site, the commands, the source code and the npm package
    Dist {
        /// Also add the release to this hosting folder, keeping the releases that it already holds
        #[arg(long, value_name = "DIR")]
        into: Option<PathBuf>,
        /// Also pack the commands of other platforms, which DIR holds in one folder per Rust target
        #[arg(long, value_name = "DIR")]
        commands: Option<PathBuf>,
    },
    /// Assemble the production site and all GitHub releases in target/pages/, for GitHub Pages
    Pages {
        /// The public URL of the site
        #[arg(long, value_name = "URL")]
        base: String,
    },
    // The pre-build hook in Trunk.toml runs this command.
    #[command(hide = true)]
    InstallSiteTools,
    // Trunk runs this command after it has compiled, as the post-build hook in Trunk.toml.
    #[command(hide = true)]
    CompleteSite,
    // `serve` runs this command for each of its jobs.
    #[command(hide = true)]
    BuildStage { job: serve::Job, folder: PathBuf, diagram: Option<String> },
}

/// Runs the task that the command line names.
pub fn run() -> ExitCode {
    let result = match Task::parse() {
        Task::Serve { diagram } => serve::run(diagram.as_deref()),
        Task::Check => checks::check(),
        Task::Test { changed: Some(base), .. } => changed::test(&base),
        Task::Test { full, mut only, all_seeds, all_browsers, hosts, real, changed: None } => {
            only.extend(hosts.then_some(checks::Step::Hosts));
            only.extend(real.is_some().then_some(checks::Step::Real));
            let products = real.unwrap_or_default().leak();
            checks::test(&only, checks::Coverage { full, all_seeds, all_browsers, products })
        }
        Task::Regenerate { groups } => regenerate::run(&groups),
        Task::Browser { test, diagram } => browser::on_draft(&test, diagram.as_deref()),
        Task::Bench => bench::run(),
        Task::Types => {
            build_site().and_then(|()| scripts::check_declarations(Outdated::from_environment()))
        }
        Task::Size { site } => check_size(site),
        Task::Shots { motion, guide, pages } => {
            shots(motion.then_some("--motion").or(guide.then_some("--guide")), &pages)
        }
        Task::Dist { into, commands } => {
            build_site().and_then(|()| release::dist(into.as_deref(), commands.as_deref()))
        }
        Task::Pages { base } => release::pages::build(&base),
        Task::Book { base } => book(&base),
        Task::Messages { action, language } => messages(&action, language.as_deref()),
        Task::Build => build(),
        Task::InstallSiteTools => tools::install(&[Requirement::Site]),
        Task::CompleteSite => complete_site(),
        Task::BuildStage { job, folder, diagram } => job.run(diagram.as_deref(), &folder),
    };
    match result {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::FAILURE
        }
    }
}

/// Refuses an unknown diagram before anything is built.
fn diagram(id: &str) -> Result<String, &'static str> {
    site::is_diagram(id)
        .then(|| id.to_owned())
        .ok_or("there is no such diagram; `bivalent list` prints the ids")
}

/// Builds the production site.
fn build_site() -> Result<()> {
    site::build(BuildMode::Production)
}

/// Builds the production site and the command, and says where they are.
fn build() -> Result<()> {
    build_site()?;
    let command = site::compile_command()?;
    let folder = command.parent().context("the command has no folder")?;
    println!("\nThe site is in {}.", site::dist().display());
    println!("The command is {}. To call it by its name, run:", command.display());
    println!("  export PATH=\"{}:$PATH\"", folder.display());
    Ok(())
}

fn check_size(folder: Option<PathBuf>) -> Result<()> {
    browser::check_chromium()?;
    let outdated = Outdated::from_environment();
    match folder {
        Some(folder) => size::check(&folder, outdated),
        None => build_site().and_then(|()| size::check_as_deployed(outdated)),
    }
}

fn complete_site() -> Result<()> {
    let staging = env::var_os("TRUNK_STAGING_DIR").context("only Trunk runs this command")?;
    site::complete(staging.as_ref())
}

fn book(base: &str) -> Result<()> {
    tools::install(&[Requirement::Browser(Engine::Chromium), Requirement::Epub])?;
    tools::run(tools::command("cargo").args(["run", "-q", "--example", "book", "--", base]))
}

fn messages(action: &str, language: Option<&str>) -> Result<()> {
    let command = ["run", "-q", "--bin", "bivalent", "--", "messages", action];
    tools::run(tools::command("cargo").args(command).args(language))
}

fn shots(sheets: Option<&str>, pages: &[String]) -> Result<()> {
    // A sheet does not depend on the page's speed, so an unoptimised draft gives the same frames.
    let mode = if sheets.is_some() { BuildMode::Draft(None) } else { BuildMode::Production };
    site::build(mode)?;
    tools::install(&[Requirement::Browser(Engine::Chromium)])?;
    let mut cargo = tools::command("cargo");
    cargo.args(["run", "-q", "--example", "shots", "--"]).args(sheets);
    cargo.env(site::VARIABLE, mode.folder());
    tools::run(cargo.args(pages))
}
