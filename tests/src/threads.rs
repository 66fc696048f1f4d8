//! Threads for the explorer, as the command supplies them.

use check::explore::{Job, Threads};

/// So many threads, the caller's among them.
#[must_use]
pub fn threads(count: usize) -> Threads {
    Threads { count, run }
}

fn run(mut jobs: Vec<Job<'_>>) {
    std::thread::scope(|scope| {
        let own = jobs.pop();
        for job in jobs {
            scope.spawn(job);
        }
        own.into_iter().for_each(|job| job());
    });
}
