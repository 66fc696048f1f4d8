//! Runs the model checker on a thread pool, as the command does.

use checked_models::Exploration;
use machine::Progress;
use model_checker::Job;

/// Runs a search to its end on `count` threads.
///
/// # Panics
/// Panics if the threads cannot be started.
pub fn finish(exploration: &mut Exploration, count: usize) {
    let threads = rayon_core::ThreadPoolBuilder::new().num_threads(count).build().expect("threads");
    threads.install(|| while exploration.work_on(1 << 16, &run_jobs) == Progress::Working {});
}

fn run_jobs(jobs: Vec<Job<'_>>) {
    rayon_core::scope_fifo(|scope| jobs.into_iter().for_each(|job| scope.spawn_fifo(|_| job())));
}
