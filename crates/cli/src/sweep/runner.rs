//! Executes the runs of a sweep on all cores.

use crate::interrupt::Interrupt;
use crate::terminal::print_stderr;
use anyhow::Result;
use figure::Entry;
use figure::curves::SampledRun;
use lab::sweep::{self, Outcomes, Plan, Shard};
use std::env;
use std::io::{self, IsTerminal};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc;
use std::thread;
use std::time::{Duration, Instant};

/// The environment variable that overrides the time between two progress reports, in milliseconds.
/// A test sets it to learn without delay that a run has completed.
const PROGRESS_VARIABLE: &str = "BIVALENT_PROGRESS_MS";

/// Executes the runs of one shard. After an interrupt, returns the runs completed so far.
///
/// # Errors
/// A link in the plan names an unknown diagram.
pub fn run_shard(plan: &Plan, shard: Shard, interrupt: &Interrupt) -> Result<Outcomes> {
    let indices = plan.shard_runs(shard);
    let mut outcomes = vec![None; plan.run_count()];
    let mut incomplete = 0;
    for (index, result) in
        on_all_cores(&indices, interrupt, |index| (*index, sweep::run(plan, *index)))
    {
        let outcome = result?;
        incomplete += usize::from(!outcome.complete);
        outcomes[index] = Some(outcome);
    }
    if incomplete > 0 {
        let total = indices.len();
        print_stderr(&format!(
            "note: {incomplete} of {total} runs are incomplete, because they reached a size limit.\n"
        ));
    }
    Ok(outcomes)
}

/// Executes the sampled runs of a curve. After an interrupt, returns the runs completed so far.
pub fn run_sampled(entry: &Entry, runs: &[SampledRun], interrupt: &Interrupt) -> Vec<SampledRun> {
    on_all_cores(runs, interrupt, |run| {
        let mut run = run.clone();
        entry.sample(&mut run);
        run
    })
}

/// Calls `compute` for each run until an interrupt, and returns the results in any order.
fn on_all_cores<T: Sync, R: Send>(
    runs: &[T],
    interrupt: &Interrupt,
    compute: impl Fn(&T) -> R + Sync,
) -> Vec<R> {
    let next = AtomicUsize::new(0);
    let workers = thread::available_parallelism().map_or(1, usize::from).min(runs.len());
    let (sender, receiver) = mpsc::channel();
    thread::scope(|scope| {
        for _ in 0..workers {
            let (sender, next, compute) = (sender.clone(), &next, &compute);
            scope.spawn(move || {
                while let Some(run) = runs.get(next.fetch_add(1, Ordering::Relaxed)) {
                    if interrupt.is_requested() || sender.send(compute(run)).is_err() {
                        return;
                    }
                }
            });
        }
        // The receiver's iterator ends only when every sender is gone.
        drop(sender);
        let mut progress = Progress::new(runs.len());
        let results = receiver.into_iter().inspect(|_| progress.advance()).collect();
        progress.end();
        results
    })
}

/// Reports progress on stderr: one updating line on a terminal, otherwise a line every 10 seconds.
struct Progress {
    done: usize,
    total: usize,
    is_terminal: bool,
    interval: Duration,
    last_report: Instant,
}

impl Progress {
    fn new(total: usize) -> Self {
        let is_terminal = io::stderr().is_terminal();
        let default_ms = if is_terminal { 100 } else { 10_000 };
        let chosen_ms = env::var(PROGRESS_VARIABLE).ok().and_then(|text| text.parse::<u64>().ok());
        let interval = Duration::from_millis(chosen_ms.unwrap_or(default_ms));
        Self { done: 0, total, is_terminal, interval, last_report: Instant::now() }
    }

    fn advance(&mut self) {
        self.done += 1;
        if self.last_report.elapsed() < self.interval {
            return;
        }
        self.last_report = Instant::now();
        let (begin, end) = if self.is_terminal { ("\r", "") } else { ("", "\n") };
        print_stderr(&format!("{begin}{} of {} runs{end}", self.done, self.total));
    }

    fn end(&self) {
        if self.is_terminal {
            // The line is overwritten with blanks.
            print_stderr(&format!("\r{:40}\r", ""));
        }
        if self.done < self.total {
            print_stderr(&format!(
                "note: The sweep was interrupted after {} of {} runs.\n",
                self.done, self.total
            ));
        }
    }
}
