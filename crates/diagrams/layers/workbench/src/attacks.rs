//! Runs a subject's *trials* in the background: many runs with other seeds, such as attacks on the
//! longest chain, whose mean result becomes a metric.

use crate::subjects::subject;
use figure::Metric;
use figure::work_items::WorkItems;
use layers_shared::params::Params;

/// The number of work items.
const WORK_ITEMS: usize = 100;

/// The trials of one subject.
pub struct Trials {
    /// Returns true if these parameters have trials.
    pub applies: fn(&Params) -> bool,
    /// Runs one work item with a seed, and returns its result.
    pub run: fn(&Params, u64) -> f32,
    /// Returns the metric for the results.
    pub metric: fn(&Params, &AttackTrials) -> Metric,
}

/// The attack trials for one set of parameters, divided into work items.
pub struct AttackTrials {
    params: Params,
    trials: &'static Trials,
    /// The result of each finished work item: the fraction of double spends that succeeded, or the
    /// selfish miner's fraction of the blocks. For ABBA, it is the number of rounds, or 0 if undecided.
    shares: [Option<f32>; WORK_ITEMS],
    /// The work item at which the search for pending items resumes.
    next: usize,
}

impl AttackTrials {
    /// Creates the trials without running them. Returns `None` unless the longest chain is
    /// attacked, or ABBA runs within its fault bound.
    pub fn new(params: &Params) -> Option<Self> {
        let trials = subject(params).trials?;
        (trials.applies)(params).then(|| Self {
            trials,
            params: params.clone(),
            shares: [None; WORK_ITEMS],
            next: 0,
        })
    }

    /// Runs the next work item on this thread. Returns false if none was left.
    pub fn work(&mut self) -> bool {
        let Some(&item) = self.next_pending(1).first() else { return false };
        self.shares[item] = Some(self.run_item(item));
        true
    }

    /// Returns the mean number of rounds of ABBA, if all its runs have decided.
    pub fn mean(&self) -> Option<f64> {
        let sum: Option<f32> = self.shares.iter().map(|it| it.filter(|rounds| *rounds > 0.0)).sum();
        Some(f64::from(sum?) / WORK_ITEMS as f64)
    }

    /// Returns the mean result. The metric has no value until all work items have finished.
    pub fn metric(&self) -> Metric {
        (self.trials.metric)(&self.params, self).decimals(1).auxiliary()
    }

    /// Returns the mean result as a percentage, once all work items have finished.
    pub(crate) fn percent(&self) -> Option<f64> {
        let sum: Option<f32> = self.shares.iter().copied().sum();
        sum.map(|sum| f64::from(sum) * 100.0 / WORK_ITEMS as f64)
    }

    fn run_item(&self, item: usize) -> f32 {
        let seed = machine::hash_words(&[self.params.seed as u32, item as u32]);
        (self.trials.run)(&self.params, seed)
    }
}

impl WorkItems for AttackTrials {
    fn next_pending(&mut self, count: usize) -> Vec<usize> {
        let indices = (0..WORK_ITEMS).map(|offset| (self.next + offset) % WORK_ITEMS);
        let pending: Vec<usize> =
            indices.filter(|item| self.shares[*item].is_none()).take(count).collect();
        self.next = pending.last().map_or(0, |last| last + 1);
        pending
    }

    fn run(&mut self, items: &[usize]) -> Vec<f32> {
        items.iter().flat_map(|item| [*item as f32, self.run_item(*item)]).collect()
    }

    fn add_results(&mut self, results: &[f32]) {
        for [item, share] in results.as_chunks().0 {
            self.shares[*item as usize % WORK_ITEMS] = Some(*share);
        }
    }
}
