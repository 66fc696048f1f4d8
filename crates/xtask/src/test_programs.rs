//! Builds and runs test programs, and records the time of each test.
//!
//! A *test program* is one executable that Cargo builds from tests, such as a package's unit tests.
//! A test's attribute `#[ignore = "…"]` names the command that runs it, and so decides its [`Tier`].

use anyhow::{Context, Result, bail, ensure};
use serde_json::Value;
use std::fmt::Write;
use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Instant;
use std::{fs, iter};
use xtask::tools;

/// The folder of the recorded times. It has one file for each kind of test.
const TIMES_FOLDER: &str = "target/test-times";

/// The number of slowest tests that are printed after a run.
const SLOWEST_COUNT: usize = 10;

/// The end of the reason of each ignored test that only the full tier runs.
const FULL_TIER_MARK: &str = "cargo xtask test --full";

/// A set of tests. Each set includes the previous one.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Tier {
    /// The tests that are not ignored.
    Quick,
    /// All tests except those whose reason ends with [`FULL_TIER_MARK`].
    Default,
    Full,
}

/// The numbers of tests in one or more runs.
#[derive(Default)]
pub(crate) struct Counts {
    pub(crate) passed: usize,
    /// The tests that belong to a larger tier.
    pub(crate) left_out: usize,
}

/// The kinds of test program.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Kind {
    /// The tests in a package's own code.
    Unit,
    /// The other tests that need no browser.
    Native,
    Browser,
}

/// A compiled test program.
#[derive(Clone)]
pub(crate) struct Program {
    pub(crate) kind: Kind,
    /// The package's folder within the workspace.
    pub(crate) package: String,
    /// The folder of the program's modules within the workspace.
    pub(crate) modules: PathBuf,
    /// The package's folder and the name of the Cargo target, such as `crates/engine/consistency all`.
    name: String,
    executable: PathBuf,
    /// The package's folder, in which Cargo would run the program.
    folder: PathBuf,
    /// The names of the only tests to run, unless all of them run.
    only: Option<Vec<String>>,
}

impl Program {
    /// Returns the test program that a JSON message of Cargo describes, if it describes one.
    fn from_message(message: &Value) -> Option<Self> {
        let executable =
            message["executable"].as_str().filter(|_| message["profile"]["test"] == true)?;
        let folder = Path::new(message["manifest_path"].as_str()?).parent()?;
        let relative = |path: &Path| path.strip_prefix(xtask::root()).unwrap_or(path).to_owned();
        let (package, target) = (relative(folder).display().to_string(), &message["target"]);
        let kind = match (target["kind"][0].as_str()?, target["name"].as_str()?) {
            ("test", "browser") => Kind::Browser,
            ("test", _) => Kind::Native,
            _ => Kind::Unit,
        };
        Some(Self {
            kind,
            name: format!("{package} {}", target["name"].as_str()?),
            package,
            modules: relative(Path::new(target["src_path"].as_str()?).parent()?),
            executable: executable.into(),
            folder: folder.into(),
            only: None,
        })
    }

    fn command(&self) -> Command {
        let mut command = tools::command(&self.executable.to_string_lossy());
        command.current_dir(&self.folder).env("CARGO_MANIFEST_DIR", &self.folder);
        command
    }

    fn output(&self, args: &[&str]) -> Result<String> {
        let output = self.command().args(args).stderr(Stdio::inherit()).output();
        let output = output.with_context(|| format!("cannot start {}", self.name))?;
        ensure!(output.status.success(), "cannot list the tests of {}", self.name);
        Ok(String::from_utf8(output.stdout)?)
    }

    /// Limits the program to the tests whose names pass a test.
    pub(crate) fn retain_tests(&mut self, mut is_kept: impl FnMut(&str) -> bool) -> Result<()> {
        let mut names = self.only.take().map_or_else(|| self.list(&[]), Ok)?;
        names.retain(|name| is_kept(name));
        self.only = Some(names);
        Ok(())
    }

    /// Returns the number of tests that [`Self::retain_tests`] has kept.
    pub(crate) fn retained_count(&self) -> usize {
        self.only.as_ref().map_or(0, Vec::len)
    }

    fn list(&self, options: &[&str]) -> Result<Vec<String>> {
        let list = self.output(&[&["--list"], options].concat())?;
        Ok(list.lines().filter_map(|line| line.strip_suffix(": test")).map(str::to_owned).collect())
    }

    /// Returns the names of the ignored tests whose reason contains `mark`.
    pub(crate) fn ignored_tests(&self, mark: &str) -> Result<Vec<String>> {
        let list = self.list(&["--ignored"])?;
        let mut args: Vec<_> = list.iter().map(String::as_str).collect();
        if args.is_empty() {
            return Ok(Vec::new());
        }
        // The list has no reasons. The harness prints them when it is asked to run ignored tests.
        args.extend(["--exact", "--format=pretty", "--color=never"]);
        let lines = self.output(&args)?;
        Ok(lines.lines().filter_map(|line| marked_test(line, mark)).map(str::to_owned).collect())
    }
}

/// Compiles the test programs that the arguments of `cargo test` select.
pub(crate) fn build(targets: &[&str]) -> Result<Vec<Program>> {
    let mut cargo = tools::command("cargo");
    cargo.args(["test", "--no-run", "--message-format", "json-render-diagnostics"]).args(targets);
    let output = cargo.stderr(Stdio::inherit()).output().context("cannot start cargo")?;
    ensure!(output.status.success(), "the tests do not compile: {}", output.status);
    let lines = String::from_utf8(output.stdout)?;
    let messages = lines.lines().filter_map(|line| serde_json::from_str(line).ok());
    let mut programs: Vec<_> = messages.filter_map(|it| Program::from_message(&it)).collect();
    programs.sort_by(|a, b| a.name.cmp(&b.name));
    Ok(programs)
}

/// Checks that each prefix starts the name of a retained test, so that no renamed test drops out.
pub(crate) fn require_tests(programs: &[Program], prefixes: &[&str]) -> Result<()> {
    let tests = || programs.iter().flat_map(|program| program.only.iter().flatten());
    match prefixes.iter().find(|prefix| !tests().any(|test| test.starts_with(**prefix))) {
        Some(prefix) => bail!("no test's name starts with {prefix:?}"),
        None => Ok(()),
    }
}

/// The settings of one run of test programs.
pub(crate) struct TestRun<'a> {
    /// The kind of test, which names the file of the recorded times.
    pub(crate) kind: &'a str,
    /// The number of tests that run at once.
    pub(crate) threads: usize,
    pub(crate) tier: Tier,
    /// Parts of the names of the tests to run. Without any, the whole tier runs.
    pub(crate) filters: &'a [&'a str],
    /// The environment variables of each program.
    pub(crate) variables: &'a [(&'a str, &'a str)],
}

impl TestRun<'_> {
    /// Runs all programs, even after a failure, and then prints the slowest tests.
    pub(crate) fn run(&self, programs: &[Program]) -> Result<Counts> {
        let (mut times, mut failed, mut counts) = (Vec::new(), Vec::new(), Counts::default());
        for program in programs.iter().filter(|it| !it.only.as_ref().is_some_and(Vec::is_empty)) {
            println!("\n--- {}", program.name);
            if !self.run_program(program, &mut times, &mut counts)? {
                failed.push(program.name.as_str());
            }
        }
        let unmatched =
            self.filters.iter().find(|it| !times.iter().any(|(_, test)| test.contains(**it)));
        self.record(times)?;
        ensure!(failed.is_empty(), "tests failed in: {}", failed.join(", "));
        // Otherwise a renamed test would silently drop out of its step.
        if let Some(filter) = unmatched {
            bail!("no test has {filter:?} in its name");
        }
        Ok(counts)
    }

    /// Runs one program, and adds the seconds and the name of each test to `times`. Returns true if
    /// all tests passed.
    fn run_program(
        &self,
        program: &Program,
        times: &mut Vec<(f32, String)>,
        counts: &mut Counts,
    ) -> Result<bool> {
        let mut command = program.command();
        command.arg(format!("--test-threads={}", self.threads));
        command.args((self.tier != Tier::Quick).then_some("--include-ignored"));
        if self.tier == Tier::Default {
            let left_out = program.ignored_tests(FULL_TIER_MARK)?;
            counts.left_out += left_out.len();
            // Without `--exact`, a name would also skip the tests whose names contain it.
            command.arg("--exact").args(left_out.iter().flat_map(|name| ["--skip", name]));
        }
        if let Some(tests) = &program.only {
            command.arg("--exact").args(tests);
        }
        command.args(self.filters).envs(self.variables.iter().copied()).stdout(Stdio::piped());
        let mut child =
            command.spawn().with_context(|| format!("cannot start {}", program.name))?;
        let output = child.stdout.take().context("the program has no output")?;
        let (start, mut ends) = (Instant::now(), Vec::new());
        for line in BufReader::new(output).split(b'\n') {
            let line = String::from_utf8_lossy(&line?).into_owned();
            println!("{line}");
            if let Some(test) = finished_test(&line) {
                counts.passed += usize::from(line.ends_with(" ... ok"));
                counts.left_out += usize::from(line.contains(" ... ignored"));
                ends.push((start.elapsed().as_secs_f32(), format!("{} {test}", program.name)));
            }
        }
        times.extend(durations(&ends, self.threads));
        Ok(child.wait()?.success())
    }

    /// Writes all times to a file, slowest first, and prints the first of them.
    fn record(&self, mut times: Vec<(f32, String)>) -> Result<()> {
        times.sort_by(|a, b| b.0.total_cmp(&a.0));
        let mut table = String::new();
        for (seconds, test) in &times {
            writeln!(table, "{seconds:>8.2} s  {test}")?;
        }
        let file = format!("{TIMES_FOLDER}/{}.txt", self.kind);
        fs::create_dir_all(xtask::root().join(TIMES_FOLDER)).context(TIMES_FOLDER)?;
        fs::write(xtask::root().join(&file), &table).with_context(|| file.clone())?;
        println!("\nThe slowest of {} tests ({file} lists all):", times.len());
        table.lines().take(SLOWEST_COUNT).for_each(|line| println!("{line}"));
        Ok(())
    }
}

/// Returns the test's name from a line such as `test a::b ... ok`.
fn finished_test(line: &str) -> Option<&str> {
    Some(line.strip_prefix("test ")?.split_once(" ... ")?.0)
}

/// Returns the test's name from the line of an ignored test whose reason contains `mark`.
fn marked_test<'a>(line: &'a str, mark: &str) -> Option<&'a str> {
    let name = finished_test(line).filter(|_| line.contains(mark))?;
    Some(name.trim_end_matches(" - should panic"))
}

/// Returns each test's duration, given the tests' end times in ascending order.
///
/// Stable Rust does not report durations. However, its harness starts the tests in alphabetical
/// order: first one on each thread, and then one whenever another test ends.
fn durations(ends: &[(f32, String)], threads: usize) -> Vec<(f32, String)> {
    let starts = iter::repeat_n(0.0, threads).chain(ends.iter().map(|(end, _)| *end));
    let mut by_name = ends.to_vec();
    by_name.sort_by(|a, b| a.1.cmp(&b.1));
    by_name.into_iter().zip(starts).map(|((end, test), start)| (end - start, test)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_result_of_one_test_names_a_test() {
        assert_eq!(finished_test("test a::b ... ok"), Some("a::b"));
        assert_eq!(finished_test("test c ... FAILED"), Some("c"));
        assert_eq!(finished_test("test d has been running for over 60 seconds"), None);
        assert_eq!(finished_test("test result: ok. 2 passed; finished in 0.25s"), None);
    }

    #[test]
    fn the_reason_of_an_ignored_test_decides_its_tier() {
        let full_tier_test = |line: &str| marked_test(line, FULL_TIER_MARK).map(str::to_owned);
        let ignored = |reason| format!("test a::b ... ignored, slow: {reason}");
        assert_eq!(full_tier_test(&ignored("cargo xtask test --full")), Some("a::b".into()));
        assert_eq!(full_tier_test(&ignored("cargo xtask test")), None);
        assert_eq!(full_tier_test("test a::b ... ok"), None);
    }

    #[test]
    fn a_test_starts_when_a_thread_becomes_free() {
        let named = |times: [(f32, &str); 4]| times.map(|(time, test)| (time, test.to_owned()));
        let ends = named([(1.0, "b"), (3.0, "c"), (8.0, "a"), (9.0, "d")]);
        assert_eq!(durations(&ends, 2), named([(8.0, "a"), (1.0, "b"), (2.0, "c"), (6.0, "d")]));
    }
}
