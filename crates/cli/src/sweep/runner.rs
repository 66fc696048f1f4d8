//! Executes the runs of a sweep on all cores.

use crate::interrupt::Interrupt;
use crate::progress::Step;
use crate::terminal::print_stderr;
use anyhow::Result;
use figure::Entry;
use figure::curves::SampledRun;
use lab::sweep::{self, Outcomes, Plan, Shard};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc;
use std::thread;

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
        let step = Step::logged("Simulating the runs");
        let counted = (1..).zip(receiver).inspect(|(done, _)| step.count(*done, runs.len()));
        let results: Vec<R> = counted.map(|(_, result)| result).collect();
        let (done, total) = (results.len(), runs.len());
        if done < total {
            print_stderr(&format!(
                "note: The sweep was interrupted after {done} of {total} runs.\n"
            ));
        }
        results
    })
}
