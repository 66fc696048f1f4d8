//! Builds test programs, and lists their tests.
//!
//! A *test program* is one executable that Cargo builds from tests, such as a package's unit tests.

use anyhow::{Context, Result, bail, ensure};
use serde_json::Value;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use xtask::tools;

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
    pub(crate) name: String,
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

    /// Returns a command that starts the program as Cargo would.
    pub(crate) fn command(&self) -> Command {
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

    /// Returns the names of the tests to run, whatever their tier.
    pub(crate) fn tests(&self) -> Result<Vec<String>> {
        self.only.clone().map_or_else(|| self.list(&[]), Ok)
    }

    /// Limits the program to the tests whose names pass a test.
    pub(crate) fn retain_tests(&mut self, mut is_kept: impl FnMut(&str) -> bool) -> Result<()> {
        let mut names = self.tests()?;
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

/// Returns the test's name from a line such as `test a::b ... ok`.
pub(crate) fn finished_test(line: &str) -> Option<&str> {
    Some(line.strip_prefix("test ")?.split_once(" ... ")?.0)
}

/// Returns the test's name from the line of an ignored test whose reason contains `mark`.
fn marked_test<'a>(line: &'a str, mark: &str) -> Option<&'a str> {
    let name = finished_test(line).filter(|_| line.contains(mark))?;
    Some(name.trim_end_matches(" - should panic"))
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
        let full_tier_test =
            |line: &str| marked_test(line, "cargo xtask test --full").map(str::to_owned);
        let ignored = |reason| format!("test a::b ... ignored, slow: {reason}");
        assert_eq!(full_tier_test(&ignored("cargo xtask test --full")), Some("a::b".into()));
        assert_eq!(full_tier_test(&ignored("cargo xtask test")), None);
        assert_eq!(full_tier_test("test a::b ... ok"), None);
    }
}
