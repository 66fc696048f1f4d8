//! Schedules the diagram's auxiliary runs, which are measured but not shown.
//!
//! The work is divided into numbered *items*. The first four are *repetitions* of the main run with
//! the store of each PACELC class, for the leaves of the decision tree that the reader has not
//! chosen. Each later item consists of the test runs of one store. A selected product takes the
//! item of the selected store.
//!
//! An item is computed either in slices by [`Auxiliary::work`], or whole through [`WorkItems`]. Its
//! result carries a *stamp*, a hash of the settings that it depends on, so that an outdated result
//! can be ignored. A stored result that has become outdated stays until its replacement arrives, so
//! that the pictures keep their numbers while a slider moves.

use super::class::{self, LEAVES, PacelcClass};
use super::diagram;
use super::experiment::{Experiment, Observation, RUNS, TestRun};
use super::measurements::Measurement;
use super::params::{Params, Settings};
use super::requests::{Phases, Request};
use database_models::ProductSettings;
use diagram_kit::batch::{AuxiliaryRun, Batch};
use diagram_kit::item_results::{ItemResult, take_round_robin};
use figure::work_items::WorkItems;
use machine::NodeSet;
use params::Parameters;
use store_kit::cluster::{Cluster, HistoryAnalysis, RecordWriter};
use store_kit::setups::{ProductStore, Setup};

/// The largest number of events in a repetition of the main run.
const EVENTS_MAX: u64 = 200_000;

/// A work item in progress.
struct Job {
    /// The item's runs. A run's key is true if its partition comes in two stages.
    runs: Batch<bool, Cluster<ProductStore>, RecordWriter<ProductStore>>,
    result: ItemResult,
}

/// The results of the auxiliary runs, which are computed incrementally.
#[derive(Default)]
pub struct Auxiliary {
    params: Params,
    /// The schedule of the test runs, or `None` before the first update.
    experiment: Option<Experiment>,
    repetitions_stamp: u64,
    tests_stamp: u64,
    /// The stamp and the requests of each repetition of the main run, in the order of [`LEAVES`].
    repeated: [(Option<u64>, Vec<Request>); LEAVES.len()],
    /// The latest measurement of each store, with its stamp.
    measured: Vec<(u64, Measurement)>,
    job: Option<Job>,
    /// The position at which [`take_round_robin`] continues to hand out pending items.
    round_robin_position: usize,
}

impl Auxiliary {
    /// Adopts the current parameters, which may outdate some results.
    pub fn update(&mut self, params: &Params) -> &mut Self {
        if self.experiment.is_some() && self.params == *params {
            return self;
        }
        let experiment = Experiment::new(&params.values, params.texts.sites());
        // The repetitions depend on neither the prices nor the selected store, so their hash uses
        // fixed values for both.
        let mut repeated = params.values.without_prices();
        repeated.select(Setup::Log);
        let [repetitions_stamp, tests_stamp] = [&repeated, &experiment.settings].map(|settings| {
            let mut conditions = params.clone();
            settings.clone_into(&mut conditions.values);
            // A link leaves out default regions, which other settings choose.
            machine::stable_hash(&(conditions.to_pairs(), params.values.preferred_regions()))
        });
        if repetitions_stamp != self.repetitions_stamp {
            self.job = None;
        }
        self.params = params.clone();
        self.experiment = Some(experiment);
        (self.repetitions_stamp, self.tests_stamp) = (repetitions_stamp, tests_stamp);
        self
    }

    /// Simulates at most `events` events, and returns true if work remains. The repetitions and the
    /// tests of the selected store come before the tests of the other stores.
    pub fn work(&mut self, events: u32) -> bool {
        let pending = self.pending();
        let is_urgent =
            |item: &&usize| store_of(**item).is_none_or(|store| store == self.params.values.store);
        let Some(&next) = pending.iter().find(is_urgent).or(pending.first()) else { return false };
        // The job in progress continues, unless its result has arrived or is no longer needed.
        let job = self.job.take().filter(|job| pending.contains(&job.result.item));
        let Some(mut job) = job.or_else(|| self.start(next)) else { return false };
        self.advance(&mut job, events);
        if job.runs.remaining() == 0 {
            self.add(&job.result);
        } else {
            self.job = Some(job);
        }
        !self.pending().is_empty()
    }

    /// Returns the requests of the latest repetition with the store of a class, and true if they
    /// are up to date. The list is empty before the first repetition.
    pub fn repeated(&self, class: PacelcClass) -> (&[Request], bool) {
        let item = LEAVES.iter().position(|leaf| *leaf == class).unwrap_or_default();
        let (stamp, requests) = &self.repeated[item];
        (requests, *stamp == Some(self.repetitions_stamp))
    }

    /// Returns the measurement of a store, if its test runs have finished.
    pub fn of(&self, store: Setup) -> Option<&Measurement> {
        let current = self.measured.iter().filter(|(stamp, _)| *stamp == self.tests_stamp);
        current.map(|(_, measurement)| measurement).find(|it| it.store == store)
    }

    /// Returns the latest measurement of a store, which may be outdated.
    pub fn latest(&self, store: Setup) -> Option<&Measurement> {
        let mut all = self.measured.iter().map(|(_, measurement)| measurement);
        all.find(|it| it.store == store && it.product == self.params.values.product.db)
    }

    /// Returns the finished measurements of the stores that the table shows.
    pub fn shown(&self) -> impl Iterator<Item = &Measurement> {
        class::listed(&self.params.values).filter_map(|store| self.of(store))
    }

    /// Returns true if all stores that the table shows have been measured.
    pub fn is_complete(&self) -> bool {
        class::listed(&self.params.values).all(|store| self.of(store).is_some())
    }

    fn pending(&self) -> Vec<usize> {
        let is_pending = |item: &usize| match store_of(*item) {
            Some(store) => {
                self.params.values.is_tested()
                    && self.of(store).is_none()
                    && class::listed(&self.params.values).any(|listed| listed == store)
            }
            // A repetition has no interventions, so it would lack the requests of a script.
            None if !self.params.values.is_steady() => false,
            None => self.repeated[*item].0 != Some(self.repetitions_stamp),
        };
        (0..LEAVES.len() + Setup::ALL.len()).filter(is_pending).collect()
    }

    fn stamp(&self, item: usize) -> u64 {
        if item < LEAVES.len() { self.repetitions_stamp } else { self.tests_stamp }
    }

    fn start(&self, item: usize) -> Option<Job> {
        let experiment = self.experiment.as_ref()?;
        let runs: Vec<TestRun> = match store_of(item) {
            Some(store) => experiment.runs(store),
            None => vec![self.repetition(class::representative(*LEAVES.get(item)?))],
        };
        let result = ItemResult { item, stamp: self.stamp(item), values: Vec::new() };
        Some(Job { runs: Batch::new(runs), result })
    }

    /// Returns the main run with another store, and without the reader's interventions.
    fn repetition(&self, store: Setup) -> TestRun {
        let sites = self.params.texts.sites();
        let settings = Settings {
            store,
            product: ProductSettings::default(),
            ..Settings::clone(&self.params.values)
        };
        let config = diagram::cluster_config(&settings, sites);
        let mut setup = config.trial((), settings.length).setup;
        setup.limits.events = EVENTS_MAX;
        let record = RecordWriter::new(config.server, NodeSet::first(sites.servers.len()));
        AuxiliaryRun { key: false, setup, end: settings.length, record }
    }

    /// Simulates at most `events` events. If a run ends, appends its values to the job's result.
    fn advance(&self, job: &mut Job, events: u32) {
        let (Some(run), Some(experiment)) = (job.runs.work(events), &self.experiment) else {
            return;
        };
        if let Some(store) = store_of(job.result.item) {
            return experiment.observe(store, &run).encode(&mut job.result.values);
        }
        // The result of a repetition is its requests, of which the analysis marks the stale reads.
        let record = &run.record.record;
        let mut analysis = HistoryAnalysis::new(self.params.texts.sites().servers.len() as u32);
        while analysis.work(record, true) {}
        let requests = Phases::of(record).requests(record, analysis.operations());
        job.result.values.extend(requests.into_iter().flat_map(Request::encode));
    }

    /// Stores an item's result, unless it is outdated or a duplicate.
    fn add(&mut self, ItemResult { item, stamp, values }: &ItemResult) {
        if *stamp != self.stamp(*item) || !self.pending().contains(item) {
            return;
        }
        let Some(store) = store_of(*item) else {
            let requests = values.as_chunks::<2>().0.iter().copied().map(Request::decode);
            self.repeated[*item] = (Some(*stamp), requests.collect());
            return;
        };
        let mut values = values.iter().copied();
        let runs: Vec<_> = std::iter::from_fn(|| Observation::decode(&mut values)).collect();
        if let Some(experiment) = self.experiment.as_ref().filter(|_| runs.len() >= RUNS) {
            self.measured.retain(|(_, measurement)| measurement.store != store);
            self.measured.push((*stamp, Measurement::new(store, runs, experiment)));
        }
    }
}

/// Returns the store that an item tests, or `None` if the item repeats the main run.
fn store_of(item: usize) -> Option<Setup> {
    Setup::ALL.get(item.checked_sub(LEAVES.len())?).copied()
}

impl WorkItems for Auxiliary {
    fn next_pending(&mut self, count: usize) -> Vec<usize> {
        take_round_robin(self.pending(), &mut self.round_robin_position, count)
    }

    fn run(&mut self, items: &[usize]) -> Vec<f32> {
        let mut results = Vec::new();
        for mut job in items.iter().filter_map(|item| self.start(*item)) {
            while job.runs.remaining() > 0 {
                self.advance(&mut job, u32::MAX);
            }
            job.result.encode(&mut results);
        }
        results
    }

    fn add_results(&mut self, mut results: &[f32]) {
        while let Some(result) = ItemResult::decode(&mut results) {
            self.add(&result);
        }
    }
}
