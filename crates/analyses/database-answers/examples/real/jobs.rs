//! Divides a product's test into *jobs*, and runs them on several clusters at once.

use crate::cluster::{Cluster, Installation};
use crate::comparison::{excludes_double_failover, version_caveat};
use crate::experiment::Results;
use crate::subjects::{Entry, Plan, Subject};
use anyhow::{Context, Result};
use database_answers::{DOUBLE_FAILOVER, Question, Scenario};
use std::collections::BTreeMap;
use std::sync::Mutex;
use std::thread;

/// The most clusters that one job may use up.
const CLUSTERS_PER_JOB: usize = 2;

/// The work of a job.
#[derive(Clone, Copy)]
pub enum Task {
    /// One of the page's scenarios.
    Scenario(&'static Scenario),
    /// The scenario of `tests/real/double-failover.mjs`, which no model performs.
    DoubleFailover,
    /// A random trial, with its seed.
    Trial(u32),
    /// The measurement of latencies.
    Benchmark,
}

impl Task {
    /// Returns the name by which `ONLY` selects the task.
    pub fn name(self) -> String {
        match self {
            Self::Scenario(scenario) => scenario.id.clone(),
            Self::DoubleFailover => DOUBLE_FAILOVER.to_owned(),
            Self::Trial(seed) => format!("trial-{seed}"),
            Self::Benchmark => "benchmark".to_owned(),
        }
    }
}

/// A task for one group of subjects, on one version of the servers.
#[derive(Clone, Copy)]
pub struct Job<'a> {
    installation: &'a Installation,
    group: &'static [Entry],
    /// The work.
    pub task: Task,
}

impl Job<'_> {
    fn shares_cluster_with(&self, other: &Self) -> bool {
        self.installation.version == other.installation.version && self.group == other.group
    }
}

/// Returns true if a subject performs a scenario on these servers. A version that the model does
/// not follow performs only the scenarios of the answers whose limits name that version.
pub fn performs(subject: &Subject, scenario: &Scenario, installation: &Installation) -> bool {
    let is_limited = |it: &_| version_caveat(&subject.model, *it, &installation.version);
    subject.model.scenarios().any(|it| it.id == scenario.id)
        && (installation.is_modelled || scenario.questions.iter().any(is_limited))
}

/// Returns true if a subject performs [`Task::DoubleFailover`].
pub fn fails_over_twice(subject: &Subject) -> bool {
    excludes_double_failover(&subject.model, Question::LostWrite)
}

/// Returns all jobs of a product.
pub fn all<'a>(plan: &Plan, installations: &'a [Installation]) -> Vec<Job<'a>> {
    let mut jobs = Vec::new();
    for installation in installations {
        for &group in plan.groups {
            let (subjects, mut scenarios) = (plan.subjects(group), BTreeMap::new());
            for subject in &subjects {
                let own =
                    subject.model.scenarios().filter(|it| performs(subject, it, installation));
                scenarios.extend(own.map(|it| (&it.id, Task::Scenario(it))));
            }
            let is_measured =
                installation.is_modelled && subjects.iter().any(|it| it.strategies.is_some());
            let double = subjects.iter().any(fails_over_twice).then_some(Task::DoubleFailover);
            let tasks = double.into_iter().chain(scenarios.into_values());
            let tasks = tasks.chain((1..=plan.trials).map(Task::Trial));
            let tasks = tasks.chain(is_measured.then_some(Task::Benchmark));
            jobs.extend(tasks.map(|task| Job { installation, group, task }));
        }
    }
    jobs
}

/// Runs jobs on new clusters, and adds to the results.
///
/// # Errors
/// A cluster does not start. No further job begins then.
pub fn run(plan: &Plan, jobs: Vec<Job<'_>>, results: &Mutex<Results>) -> Result<()> {
    let queue = Mutex::new(jobs);
    let work =
        || work(plan, &queue, results).inspect_err(|_| queue.lock().expect("no panic").clear());
    thread::scope(|scope| {
        let workers: Vec<_> = (0..plan.clusters).map(|_| scope.spawn(work)).collect();
        workers.into_iter().try_for_each(|it| it.join().expect("no panic"))
    })
}

/// Takes a job for the cluster of the previous job, or else for the group with the most jobs.
fn next<'a>(queue: &Mutex<Vec<Job<'a>>>, previous: Option<Job<'a>>) -> Option<Job<'a>> {
    let mut queue = queue.lock().expect("no panic");
    let priority = |job: &Job<'a>| {
        let backlog = queue.iter().filter(|it| it.shares_cluster_with(job)).count();
        (previous.is_some_and(|it| it.shares_cluster_with(job)), backlog)
    };
    let index = (0..queue.len()).rev().max_by_key(|it| priority(&queue[*it]))?;
    Some(queue.remove(index))
}

fn work(plan: &Plan, queue: &Mutex<Vec<Job<'_>>>, results: &Mutex<Results>) -> Result<()> {
    let (mut previous, mut cluster) = (None, None);
    while let Some(job) = next(queue, previous) {
        if !previous.replace(job).is_some_and(|it| it.shares_cluster_with(&job)) {
            cluster = None;
        }
        let subjects = plan.subjects(job.group);
        let start = || Cluster::start(job.installation, &subjects[0].model);
        // Some faults damage a cluster beyond repair, so a job that fails gets a new one.
        for attempt in 1..=CLUSTERS_PER_JOB {
            let running = match &mut cluster {
                Some(running) => running,
                None => cluster.insert(start().or_else(|_| start()).context("no cluster starts")?),
            };
            let mut own = Results::default();
            let outcome = own.add(running, job.task, &subjects);
            if let Err(error) = &outcome {
                let message = format!("{}: {}: {error:#}", subjects[0].name, job.task.name());
                println!("warning: {message}");
                own.problems.extend((attempt == CLUSTERS_PER_JOB).then_some(message));
                cluster = None;
            }
            results.lock().expect("no panic").merge(own);
            if outcome.is_ok() {
                break;
            }
        }
    }
    Ok(())
}
