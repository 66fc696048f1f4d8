//! Runs test programs side by side, and records the time of each test.
//!
//! A test's attribute `#[ignore = "…"]` names the command that runs it, and so decides its [`Tier`].

use crate::test_programs::{Program, finished_test};
use anyhow::{Context, Result, bail, ensure};
use std::fmt::Write;
use std::io::{BufRead, BufReader};
use std::process::Stdio;
use std::sync::mpsc::{self, Sender};
use std::time::Instant;
use std::{fs, iter, thread};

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

/// A program with the names of the tests that it runs.
struct Batch<'a> {
    program: &'a Program,
    tests: Vec<String>,
    /// The seconds from the program's start to the end of each finished test, with its name.
    ends: Vec<(f32, String)>,
    has_exited: bool,
}

impl Batch<'_> {
    /// Returns the number of threads that the started program keeps busy.
    fn busy_threads(&self, threads: usize) -> usize {
        if self.has_exited {
            0
        } else {
            self.tests.len().saturating_sub(self.ends.len()).min(threads)
        }
    }
}

/// News from the thread that watches a program.
enum Event {
    /// A test has printed its result in this line, some seconds after the program's start.
    Finished(String, f32),
    /// The program has exited. If it has failed, this is the rest of its output.
    Exited(Result<Option<String>>),
}

impl TestRun<'_> {
    /// Runs all programs, even after a failure, and then prints the slowest tests. The next program
    /// starts as soon as the last tests of the earlier ones leave a thread free.
    pub(crate) fn run(&self, programs: &[Program]) -> Result<Counts> {
        let (mut batches, left_out) = self.select(programs)?;
        let total: usize = batches.iter().map(|batch| batch.tests.len()).sum();
        let (mut started, mut done, mut passed, mut failed) = (0, 0, 0, Vec::new());
        let (sender, events) = mpsc::channel();
        while batches.iter().any(|batch| !batch.has_exited) {
            let busy: usize =
                batches[..started].iter().map(|it| it.busy_threads(self.threads)).sum();
            if busy < self.threads && started < batches.len() {
                self.start(&batches[started], started, sender.clone())?;
                started += 1;
                continue;
            }
            let (index, event) = events.recv()?;
            let batch = &mut batches[index];
            match event {
                Event::Finished(line, seconds) => {
                    let (name, result) = (&batch.program.name, line.trim_start_matches("test "));
                    done += 1;
                    passed += usize::from(line.ends_with(" ... ok"));
                    println!("[{done}/{total}] {name} {result}");
                    let test = finished_test(&line).unwrap_or_default();
                    batch.ends.push((seconds, format!("{name} {test}")));
                }
                Event::Exited(output) => {
                    batch.has_exited = true;
                    if let Some(output) = output? {
                        println!("\n--- {} has failed\n{output}", batch.program.name);
                        failed.push(batch.program.name.as_str());
                    }
                }
            }
        }
        self.record(batches.iter().flat_map(|it| durations(&it.ends, self.threads)).collect())?;
        ensure!(failed.is_empty(), "tests failed in: {}", failed.join(", "));
        Ok(Counts { passed, left_out })
    }

    /// Returns the programs that have tests to run, and the number of tests in a larger tier.
    fn select<'a>(&self, programs: &'a [Program]) -> Result<(Vec<Batch<'a>>, usize)> {
        let (mut batches, mut left_out) = (Vec::new(), 0);
        for program in programs {
            let mut tests = program.tests()?;
            let is_named = |test: &String| self.filters.iter().any(|it| test.contains(it));
            tests.retain(|test| self.filters.is_empty() || is_named(test));
            let slower = match self.tier {
                Tier::Quick => program.ignored_tests("")?,
                Tier::Default => program.ignored_tests(FULL_TIER_MARK)?,
                Tier::Full => Vec::new(),
            };
            left_out += tests.extract_if(.., |test| slower.contains(test)).count();
            if !tests.is_empty() {
                batches.push(Batch { program, tests, ends: Vec::new(), has_exited: false });
            }
        }
        // Otherwise a renamed test would silently drop out of its step.
        let tests = || batches.iter().flat_map(|batch| &batch.tests);
        if let Some(filter) =
            self.filters.iter().find(|it| !tests().any(|test| test.contains(**it)))
        {
            bail!("no test has {filter:?} in its name");
        }
        Ok((batches, left_out))
    }

    /// Starts a program, and a thread that sends its events with the batch's `index`.
    fn start(&self, batch: &Batch<'_>, index: usize, events: Sender<(usize, Event)>) -> Result<()> {
        let mut command = batch.program.command();
        command.arg(format!("--test-threads={}", self.threads));
        command.args(["--include-ignored", "--exact"]).args(&batch.tests);
        command.envs(self.variables.iter().copied()).stdout(Stdio::piped());
        let name = &batch.program.name;
        let mut child = command.spawn().with_context(|| format!("cannot start {name}"))?;
        let output = child.stdout.take().context("the program has no output")?;
        let start = Instant::now();
        thread::spawn(move || {
            let mut rest = String::new();
            for line in BufReader::new(output).split(b'\n').map_while(Result::ok) {
                let line = String::from_utf8_lossy(&line).into_owned();
                if finished_test(&line).is_some() {
                    _ = events.send((index, Event::Finished(line, start.elapsed().as_secs_f32())));
                } else {
                    rest.extend([&line, "\n"]);
                }
            }
            let failure = child.wait().map(|it| (!it.success()).then(|| format!("{rest}{it}")));
            _ = events.send((index, Event::Exited(failure.map_err(Into::into))));
        });
        Ok(())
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
    fn a_test_starts_when_a_thread_becomes_free() {
        let named = |times: [(f32, &str); 4]| times.map(|(time, test)| (time, test.to_owned()));
        let ends = named([(1.0, "b"), (3.0, "c"), (8.0, "a"), (9.0, "d")]);
        assert_eq!(durations(&ends, 2), named([(8.0, "a"), (1.0, "b"), (2.0, "c"), (6.0, "d")]));
    }
}
