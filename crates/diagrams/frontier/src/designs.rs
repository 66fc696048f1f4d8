//! Schedules the measurement of all designs, and computes their Pareto frontier.
//!
//! A *design* is a store configuration with the regions of its replicas, and its [`Plan`] defines
//! it. Designs are measured on this thread by [`Designs::work`], and by web workers through
//! [`WorkItems`]. A worker's result carries a *stamp*, which reveals an outdated result.

use super::measurement::Measurement;
use super::params::{Axis, Params, Settings};
use super::plans::{self, PRODUCTS, Plan, Product};
use super::store::StoreKind;
use super::trials::Trials;
use figure::work_items::WorkItems;
use geo::Matrix;
use machine::Time;
use params::Parameters;
use std::cell::{Ref, RefCell};

/// A cache of the designs. Every access passes the current parameters and regenerates the designs
/// if they changed, so no caller can see a plan or a result that belongs to earlier parameters.
#[derive(Default)]
pub struct DesignCache(RefCell<Designs>);

impl DesignCache {
    /// Returns the designs for `params`.
    pub fn get(&self, params: &Params) -> Ref<'_, Designs> {
        if !self.0.borrow().is_current(params) {
            self.0.borrow_mut().regenerate(params);
        }
        self.0.borrow()
    }

    /// Returns the designs for `params`, in order to measure them.
    pub fn get_mut(&mut self, params: &Params) -> &mut Designs {
        let designs = self.0.get_mut();
        if !designs.is_current(params) {
            designs.regenerate(params);
        }
        designs
    }
}

/// The designs that compete for a frontier.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Scope {
    /// Only the linearizable designs.
    Linearizable,
    /// All designs.
    All,
}

/// All designs and their measurements, which are computed incrementally.
#[derive(Default)]
pub struct Designs {
    /// The parameters for which the designs were generated.
    params: Option<Params>,
    /// A hash of the [`conditions`] under which the designs are measured.
    conditions: u64,
    /// Every design. The index is both the design's number and that of its work item.
    plans: Vec<Plan>,
    /// The number of designs, at the start of `plans`, that do not depend on the user's design.
    candidate_count: usize,
    /// The numbers of the designs to measure first: the user's, followed by the [`PRODUCTS`].
    priority: Vec<usize>,
    /// The measurement of each design, once it is available.
    measured: Vec<Option<Measurement>>,
    /// The next design to measure after those in `priority`.
    cursor: usize,
    /// The design that is being measured locally, with its runs.
    in_progress: Option<(usize, Trials)>,
    /// The user's design before its last change, if the conditions were the same.
    previous: Option<Measurement>,
    /// The models of real systems in the regions of that design.
    previous_products: Vec<Measurement>,
    /// The frontiers that were computed since `measured` last changed. Each frame asks for a
    /// frontier several times.
    frontiers: RefCell<Vec<CachedFrontier>>,
}

struct CachedFrontier {
    key: ([Axis; 2], Scope),
    /// The numbers of its designs, from left to right.
    members: Vec<usize>,
}

/// The number of events that a worker simulates in one slice.
const SLICE_EVENTS: u32 = 100_000;
/// The number of values before the measurement in a result: the design's number, and the two
/// halves of its stamp.
const HEADER_WIDTH: usize = 3;

impl Designs {
    /// Returns the number of designs.
    pub fn count(&self) -> usize {
        self.plans.len()
    }

    /// Returns the percentage of designs that are measured, or `None` once all of them are.
    pub fn progress(&self) -> Option<usize> {
        let done = self.measured().count();
        (done < self.count()).then(|| 100 * done / self.count())
    }

    /// Returns true once every design is measured.
    pub fn are_all_measured(&self) -> bool {
        self.progress().is_none()
    }

    /// Returns the designs that are measured.
    pub fn measured(&self) -> impl Iterator<Item = &Measurement> {
        self.measured.iter().flatten()
    }

    /// Returns the measurement of design `number`, if it is available.
    pub fn measurement(&self, number: usize) -> Option<&Measurement> {
        self.measured.get(number)?.as_ref()
    }

    /// Returns the number of a design.
    pub fn number(&self, design: &Measurement) -> usize {
        self.plans.iter().position(|plan| *plan == design.plan).unwrap_or_default()
    }

    /// Returns the user's design, once it is measured.
    pub fn user_design(&self) -> Option<&Measurement> {
        self.measurement(*self.priority.first()?)
    }

    /// Returns the user's design before its last change.
    pub fn previous(&self) -> Option<&Measurement> {
        self.previous.as_ref()
    }

    /// Returns the previous design and its models. The axes keep room for them, so that choosing a
    /// design does not move the chart.
    pub fn previously_shown(&self) -> impl Iterator<Item = &Measurement> {
        self.previous.iter().chain(&self.previous_products)
    }

    /// Returns the measured designs that are modelled on real systems.
    pub fn products(&self) -> impl Iterator<Item = (&'static Product, &Measurement)> {
        let products = PRODUCTS.iter().zip(self.priority.iter().skip(1));
        products.filter_map(|(product, number)| Some((product, self.measurement(*number)?)))
    }

    fn is_current(&self, params: &Params) -> bool {
        self.params.as_ref() == Some(params)
    }

    /// Generates the designs for `params`, and keeps the measurements that are still valid.
    fn regenerate(&mut self, params: &Params) {
        self.frontiers.get_mut().clear();
        let current = conditions(params);
        if self.params.as_ref().is_none_or(|before| conditions(before) != current) {
            let (settings, matrix, clients) = current;
            let conditions =
                machine::stable_hash(&(settings.to_pairs(), matrix.to_link(), indices(clients)));
            let plans = plans::candidates(matrix);
            let (candidate_count, measured) = (plans.len(), vec![None; plans.len()]);
            *self = Self { conditions, plans, candidate_count, measured, ..Self::default() };
        }
        let user_plan = plans::user_design(params);
        let replaced = self.user_design().filter(|design| design.plan != user_plan).cloned();
        if replaced.is_some() {
            self.previous_products = self.products().map(|(_, design)| design.clone()).collect();
        }
        self.previous = replaced.or(self.previous.take()).filter(|design| design.plan != user_plan);
        // The user's design and the products follow the candidates, unless they are candidates
        // themselves. This tail is rebuilt, and a plan that is in it again keeps its measurement.
        let tail: Vec<Measurement> =
            self.measured.drain(self.candidate_count..).flatten().collect();
        self.plans.truncate(self.candidate_count);
        let mut find_or_add = |plan: Plan| {
            let existing = self.plans.iter().position(|other| *other == plan);
            existing.unwrap_or_else(|| {
                self.measured.push(tail.iter().find(|design| design.plan == plan).cloned());
                self.plans.push(plan);
                self.plans.len() - 1
            })
        };
        let products = plans::products(params.texts.sites());
        self.priority = [user_plan].into_iter().chain(products).map(&mut find_or_add).collect();
        (self.in_progress, self.params) = (None, Some(params.clone()));
    }

    /// Returns a hash of everything that the result of design `number` depends on. The hash is
    /// split into two 24-bit integers, which `f32` represents exactly.
    fn stamp(&self, number: usize) -> Option<[f32; 2]> {
        let plan = self.plans.get(number)?;
        let hash =
            machine::stable_hash(&(self.conditions, plan.store.id(), indices(&plan.regions)));
        Some([hash, hash >> 24].map(|part| (part & 0xff_ffff) as f32))
    }

    /// Simulates about `events` more events. Returns true while work remains.
    pub fn work(&mut self, events: u32) -> bool {
        // A worker may have delivered the result of the design in progress.
        let unfinished =
            self.in_progress.as_mut().filter(|(number, _)| self.measured[*number].is_none());
        let Some((number, trials)) = unfinished else {
            let priority =
                self.priority.iter().copied().find(|number| self.measured[*number].is_none());
            let next = priority.or_else(|| self.next_pending(1).pop());
            let start = |(next, params): (usize, _)| (next, Trials::new(params, &self.plans[next]));
            self.in_progress = next.zip(self.params.as_ref()).map(start);
            return next.is_some();
        };
        if let Some(measurement) = trials.work(events) {
            let number = *number;
            self.record(number, measurement);
        }
        true
    }

    fn record(&mut self, number: usize, measurement: Measurement) {
        self.measured[number] = Some(measurement);
        self.frontiers.get_mut().clear();
    }

    /// Returns the designs that can beat others: those whose values on both axes are known. With
    /// `only_linearizable`, only linearizable designs compete. If the results are too noisy to rank,
    /// a lower bound below the timeout counts too, so that no dot lies ahead of the frontier.
    pub fn rivals(
        &self,
        axes: [Axis; 2],
        only_linearizable: bool,
    ) -> impl Iterator<Item = &Measurement> {
        let noisy = self.params.as_ref().filter(|params| params.values.is_too_noisy());
        let bound_max = noisy.map_or(0.0, |it| 0.999 * it.values.clients.timeout.as_ms_f64());
        let is_user = |design| self.user_design().is_some_and(|user| std::ptr::eq(user, design));
        let rough_model =
            self.products().find(|(it, design)| it.models_only_times && !is_user(*design));
        self.measured().filter(move |design| {
            rough_model.is_none_or(|(_, model)| !std::ptr::eq(model, *design))
                && (design.linearizable || !only_linearizable)
                && axes.iter().all(|&axis| {
                    design.exact(axis).is_some()
                        || design.value_or_bound(axis).is_some_and(|bound| bound < bound_max)
                })
        })
    }

    /// Returns the designs that have the best means and that no design beats, from left to right.
    pub fn frontier(&self, axes: [Axis; 2], scope: Scope) -> Vec<&Measurement> {
        let (mut cache, key) = (self.frontiers.borrow_mut(), (axes, scope));
        if let Some(cached) = cache.iter().find(|it| it.key == key) {
            return cached.members.iter().filter_map(|number| self.measurement(*number)).collect();
        }
        let frontier = self.compute_frontier(axes, scope);
        let members = frontier.iter().map(|design| self.number(design)).collect();
        cache.push(CachedFrontier { key, members });
        frontier
    }

    fn compute_frontier(&self, axes: [Axis; 2], scope: Scope) -> Vec<&Measurement> {
        let only_linearizable = scope == Scope::Linearizable;
        let rivals = || self.rivals(axes, only_linearizable);
        let mut frontier: Vec<&Measurement> = Vec::new();
        for design in rivals() {
            if !frontier.iter().any(|other| other.dominates_on_means(design, axes)) {
                frontier.retain(|other| !design.dominates_on_means(other, axes));
                frontier.push(design);
            }
        }
        // A design with slightly worse means can still beat a member: it ties on one axis and is
        // clearly better on the other. Configured values have no uncertainty, and need no check.
        if !axes.iter().all(|axis| axis.is_configured()) {
            frontier.retain(|design| !rivals().any(|other| other.beats(design, axes)));
        }
        // No value is negative, so the bit patterns sort like the numbers.
        machine::sort_by_key(&mut frontier, |design| design.value(axes[0]).to_bits());
        frontier
    }

    /// Returns a design that beats the user's. It prefers a design on the frontier, then the
    /// fewest changes, then the largest improvement. Results that are too noisy have no such design.
    pub fn better(&self, axes: [Axis; 2]) -> Option<&Measurement> {
        let is_ranked = self.params.as_ref().is_none_or(|params| !params.values.is_too_noisy());
        let user_design = self.user_design().filter(|it| is_ranked && it.is_plottable(axes))?;
        let better = self
            .rivals(axes, user_design.linearizable)
            .filter(|design| design.beats(user_design, axes));
        let ratio =
            |design: &Measurement, axis| design.value(axis) / user_design.value(axis).max(1e-3);
        // A lower score is a larger improvement. It is an integer, because floats are not `Ord`.
        let score = |design| ((ratio(design, axes[0]) + ratio(design, axes[1])) * 1e6) as u64;
        let scope = if user_design.linearizable { Scope::Linearizable } else { Scope::All };
        let frontier = self.frontier(axes, scope);
        let is_behind =
            |design: &Measurement| !frontier.iter().any(|member| std::ptr::eq(*member, design));
        better.min_by_key(|design| {
            (is_behind(design), design.plan.changes(&user_design.plan), score(*design))
        })
    }
}

/// A work item measures one design. Its result is the design's number, its stamp and its
/// measurement. A result with a different stamp belongs to other parameters, and is ignored.
impl WorkItems for Designs {
    fn next_pending(&mut self, count: usize) -> Vec<usize> {
        let round_robin = (self.cursor..self.plans.len()).chain(0..self.cursor);
        let pending = round_robin.filter(|number| self.measured[*number].is_none());
        let next: Vec<usize> = pending.take(count).collect();
        self.cursor = next.last().map_or(self.cursor, |last| last + 1);
        next
    }

    fn run(&mut self, items: &[usize]) -> Vec<f32> {
        let Some(params) = &self.params else { return Vec::new() };
        let run = |item: &usize| {
            let mut trials = Trials::new(params, self.plans.get(*item)?);
            let measurement =
                std::iter::repeat_with(|| trials.work(SLICE_EVENTS)).flatten().next()?;
            let header = [*item as f32].into_iter().chain(self.stamp(*item)?);
            Some(header.chain(measurement.to_numbers()).collect::<Vec<_>>())
        };
        items.iter().filter_map(run).flatten().collect()
    }

    fn add_results(&mut self, results: &[f32]) {
        for result in results.as_chunks::<{ HEADER_WIDTH + Measurement::WIDTH }>().0 {
            let item = result[0] as usize;
            let stamp = [result[1], result[2]].map(f32::to_bits);
            if self.stamp(item).is_some_and(|expected| expected.map(f32::to_bits) == stamp) {
                let plan = self.plans[item].clone();
                self.record(item, Measurement::from_numbers(plan, &result[HEADER_WIDTH..]));
            }
        }
    }
}

/// Returns the parameters that affect a design's measurement: the settings, the network and the
/// regions of the clients. The axes and the user's own design and run length have no effect, so
/// they get arbitrary fixed values.
fn conditions(params: &Params) -> (Settings, &Matrix, &[usize]) {
    let (store, x, y) = (StoreKind::Lease, Axis::Read, Axis::Write);
    let (length, write_quorum, read_quorum) = (Time::ZERO, 1, 1);
    let settings =
        Settings { store, x, y, length, write_quorum, read_quorum, ..params.values.clone() };
    let sites = params.texts.sites();
    (settings, &sites.matrix, &sites.clients)
}

/// Converts region indices to bytes, whose hash is the same on 32-bit and 64-bit platforms.
fn indices(regions: &[usize]) -> Vec<u8> {
    regions.iter().map(|region| *region as u8).collect()
}

#[cfg(test)]
mod tests {
    use super::super::measurement::{AXES, Coverage};
    use super::*;

    fn design(values: [f32; 2], uncertainty: f32) -> Measurement {
        let [read, write] = values.map(|value| (value, uncertainty));
        let none = (0.0, 0.0);
        let plan = Plan { store: StoreKind::Lease, regions: vec![0, 1, 2] };
        Measurement {
            plan,
            values: [read, write, none, none, none, none, none, none],
            coverage: [Coverage::Complete; AXES],
            linearizable: true,
        }
    }

    #[test]
    fn beating_a_design_requires_a_significant_improvement() {
        let axes = [Axis::Read, Axis::Write];
        let baseline = design([20.0, 50.0], 1.0);
        assert!(design([10.0, 50.0], 1.0).beats(&baseline, axes));
        assert!(!design([10.0, 60.0], 1.0).beats(&baseline, axes));
        assert!(!design([19.0, 50.0], 1.0).beats(&baseline, axes), "the intervals overlap");
        let points = [[10.0, 90.0], [30.0, 95.0], [50.0, 20.0]];
        let measured = points.map(|values| Some(design(values, 0.1))).to_vec();
        let designs = Designs { measured, ..Designs::default() };
        assert_eq!(designs.frontier(axes, Scope::Linearizable).len(), 2);
    }

    #[test]
    fn a_small_difference_within_the_intervals_is_a_tie() {
        let axes = [Axis::Read, Axis::Write];
        let (lucky, fast) = (design([1.054, 317.0], 0.02), design([1.078, 1.08], 0.02));
        assert!(fast.beats(&lucky, axes) && !lucky.beats(&fast, axes));
        let designs =
            Designs { measured: vec![Some(lucky), Some(fast.clone())], ..Designs::default() };
        assert_eq!(designs.frontier(axes, Scope::Linearizable), [&fast]);

        let mut noisy = design([10.0, 300.0], 1.0);
        noisy.values[Axis::Write as usize].1 = 280.0;
        assert!(!noisy.beats(&design([20.0, 50.0], 1.0), axes), "a wide interval is no advantage");
    }

    #[test]
    fn the_frontier_follows_new_results_and_new_parameters() {
        let (mut designs, mut params) = (Designs::default(), Params::default());
        let axes = params.values.axes();
        let checked_size = |designs: &Designs| {
            for scope in [Scope::Linearizable, Scope::All].repeat(2) {
                assert_eq!(designs.frontier(axes, scope), designs.compute_frontier(axes, scope));
            }
            designs.frontier(axes, Scope::All).len()
        };
        designs.regenerate(&params);
        assert_eq!(checked_size(&designs), 0);
        let number = designs.priority[0];
        let plan = designs.plans[number].clone();
        designs.record(number, Measurement { plan, ..design([20.0, 50.0], 1.0) });
        assert_eq!(checked_size(&designs), 1);
        params.values.store = StoreKind::Flexible;
        designs.regenerate(&params);
        checked_size(&designs);
    }

    #[test]
    fn a_work_item_without_a_result_is_handed_out_again() {
        let mut designs = Designs::default();
        designs.regenerate(&Params::default());
        let count = designs.count();
        let first = designs.next_pending(2);
        assert_eq!((first.as_slice(), designs.next_pending(count).len()), (&[0, 1][..], count));
        let result = designs.run(&[1]);
        designs.add_results(&result);
        assert_eq!(
            designs.next_pending(count).iter().filter(|item| first.contains(item)).count(),
            1
        );
        assert_eq!(designs.measured().count(), 1);
    }
}
