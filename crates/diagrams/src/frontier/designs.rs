//! Schedules the measurement of all designs, and computes their Pareto frontier.

use super::measurement::Measurement;
use super::params::{Axis, Params, Settings};
use super::plans::{self, NAMED, Plan};
use super::store::StoreKind;
use super::trials::Trials;
use figure::work_items::WorkItems;
use geo::Matrix;
use machine::Time;
use params::Parameters;
use std::cell::{Ref, RefCell};

/// The owner of the designs. Every access names the current parameters and first fits the designs
/// to them, so no caller can see a plan or a result that belongs to earlier parameters.
#[derive(Default)]
pub struct DesignCache(RefCell<Designs>);

impl DesignCache {
    /// Returns the designs for `params`.
    pub fn get(&self, params: &Params) -> Ref<'_, Designs> {
        if !self.0.borrow().fits(params) {
            self.0.borrow_mut().fit(params);
        }
        self.0.borrow()
    }

    /// Returns the designs for `params`, in order to measure them.
    pub fn get_mut(&mut self, params: &Params) -> &mut Designs {
        let designs = self.0.get_mut();
        if !designs.fits(params) {
            designs.fit(params);
        }
        designs
    }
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
    tried: usize,
    /// The numbers of the user's design and of the designs modelled on real products.
    asked: Vec<usize>,
    /// The measurement of each design, once it is available.
    measured: Vec<Option<Measurement>>,
    /// The next design to measure after those in `asked`.
    turn: usize,
    /// The design that is being measured locally, with its runs.
    now: Option<(usize, Trials)>,
}

/// The number of events that a worker simulates in one slice.
const SLICE: u32 = 100_000;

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

    /// Returns the designs that are measured.
    pub fn measured(&self) -> impl Iterator<Item = &Measurement> {
        self.measured.iter().flatten()
    }

    /// The design of this number, if it is measured.
    pub fn of(&self, number: usize) -> Option<&Measurement> {
        self.measured.get(number)?.as_ref()
    }

    /// The number of a design.
    pub fn number(&self, one: &Measurement) -> usize {
        self.plans.iter().position(|plan| *plan == one.plan).unwrap_or_default()
    }

    /// The reader's own, once it is measured.
    pub fn own(&self) -> Option<&Measurement> {
        self.of(*self.asked.first()?)
    }

    /// Those after known products, as far as they are measured, with what they are like.
    pub fn named(&self) -> impl Iterator<Item = (&'static str, &Measurement)> {
        let named = NAMED.iter().zip(self.asked.iter().skip(1));
        named.filter_map(|((name, ..), number)| Some((*name, self.of(*number)?)))
    }

    fn fits(&self, params: &Params) -> bool {
        self.params.as_ref() == Some(params)
    }

    /// Generates the designs for `params`, and keeps the measurements that are still valid.
    fn fit(&mut self, params: &Params) {
        let now = conditions(params);
        if self.params.as_ref().is_none_or(|before| conditions(before) != now) {
            let (settings, matrix, clients) = now;
            let conditions =
                machine::stable_hash(&(settings.to_pairs(), matrix.to_link(), indices(clients)));
            let plans = plans::tried(matrix);
            let (tried, measured) = (plans.len(), vec![None; plans.len()]);
            *self = Self { conditions, plans, tried, measured, ..Self::default() };
        }
        let known: Vec<Measurement> = self.measured.drain(self.tried..).flatten().collect();
        self.plans.truncate(self.tried);
        let mut number = |plan: Plan| {
            let there = self.plans.iter().position(|other| *other == plan);
            there.unwrap_or_else(|| {
                self.measured.push(known.iter().find(|one| one.plan == plan).cloned());
                self.plans.push(plan);
                self.plans.len() - 1
            })
        };
        let named = plans::named(params.told.sites());
        self.asked = [plans::own(params)].into_iter().chain(named).map(&mut number).collect();
        (self.now, self.params) = (None, Some(params.clone()));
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
        // Somebody else may have been faster.
        let Some((number, trials)) = self.now.as_mut().filter(|one| self.measured[one.0].is_none())
        else {
            let asked = self.asked.iter().copied().find(|at| self.measured[*at].is_none());
            let next = asked.or_else(|| self.next_pending(1).pop());
            let start = |(next, params): (usize, _)| (next, Trials::new(params, &self.plans[next]));
            self.now = next.zip(self.params.as_ref()).map(start);
            return next.is_some();
        };
        if let Some(found) = trials.work(events) {
            self.measured[*number] = Some(found);
        }
        true
    }

    /// Returns the designs that can beat others: those whose values on both axes are known. With
    /// `linearizable`, only linearizable designs compete. No design does if chance decides.
    pub fn rivals(
        &self,
        axes: [Axis; 2],
        linearizable: bool,
    ) -> impl Iterator<Item = &Measurement> {
        let is_ranked = self.params.as_ref().is_none_or(|params| !params.set.is_left_to_chance());
        self.measured().filter(move |one| {
            is_ranked
                && (one.linearizable || !linearizable)
                && axes.iter().all(|axis| one.known(*axis).is_some())
        })
    }

    /// Returns the designs that have the best means and that no design beats, from left to right.
    /// With `linearizable`, only linearizable designs compete.
    pub fn frontier(&self, axes: [Axis; 2], linearizable: bool) -> Vec<&Measurement> {
        let rivals = || self.rivals(axes, linearizable);
        let mut unbeaten: Vec<&Measurement> = Vec::new();
        for one in rivals() {
            if !unbeaten.iter().any(|other| other.has_better_means(one, axes)) {
                unbeaten.retain(|other| !one.has_better_means(other, axes));
                unbeaten.push(one);
            }
        }
        // Configured values have no uncertainty, so their means have already decided.
        if !axes.iter().all(|axis| axis.is_configured()) {
            unbeaten.retain(|one| !rivals().any(|other| other.beats(one, axes)));
        }
        machine::sort_by_key(&mut unbeaten, |one| one.value(axes[0]).to_bits());
        unbeaten
    }

    /// Returns a design that beats the user's. It prefers a design on the frontier, then the
    /// fewest changes, then the largest improvement.
    pub fn better(&self, axes: [Axis; 2]) -> Option<&Measurement> {
        let own = self.own().filter(|own| own.has_place(axes))?;
        let better = self.rivals(axes, own.linearizable).filter(|one| one.beats(own, axes));
        let ratio = |one: &Measurement, axis| one.value(axis) / own.value(axis).max(1e-3);
        let score = |one| ((ratio(one, axes[0]) + ratio(one, axes[1])) * 1e6) as u64;
        let frontier = self.frontier(axes, own.linearizable);
        let is_behind = |one: &Measurement| !frontier.iter().any(|it| std::ptr::eq(*it, one));
        better.min_by_key(|one| (is_behind(one), one.plan.changes(&own.plan), score(*one)))
    }
}

/// A work item measures one design. Its result is the design's number, its stamp and its
/// measurement. A result with a different stamp belongs to other parameters, and is ignored.
impl WorkItems for Designs {
    fn next_pending(&mut self, count: usize) -> Vec<usize> {
        let turns = (self.turn..self.plans.len()).chain(0..self.turn);
        let open = turns.filter(|at| self.measured[*at].is_none());
        let next: Vec<usize> = open.take(count).collect();
        self.turn = next.last().map_or(self.turn, |last| last + 1);
        next
    }

    fn run(&mut self, units: &[usize]) -> Vec<f32> {
        let Some(params) = &self.params else { return Vec::new() };
        let run = |unit: &usize| {
            let mut trials = Trials::new(params, self.plans.get(*unit)?);
            let found = std::iter::repeat_with(|| trials.work(SLICE)).flatten().next()?;
            let head = [*unit as f32].into_iter().chain(self.stamp(*unit)?);
            Some(head.chain(found.to_numbers()).collect::<Vec<_>>())
        };
        units.iter().filter_map(run).flatten().collect()
    }

    fn add_results(&mut self, results: &[f32]) {
        for result in results.chunks_exact(3 + Measurement::WIDTH) {
            let (unit, stamp) = (result[0] as usize, [result[1], result[2]].map(f32::to_bits));
            if self.stamp(unit).is_some_and(|wanted| wanted.map(f32::to_bits) == stamp) {
                let plan = self.plans[unit].clone();
                self.measured[unit] = Some(Measurement::from_numbers(plan, &result[3..]));
            }
        }
    }
}

/// Returns the parameters that affect a design's measurement: the settings, the network and the
/// regions of the clients. The axes and the user's own design and run length have no effect.
fn conditions(params: &Params) -> (Settings, &Matrix, &[usize]) {
    let (store, x, y) = (StoreKind::Lease, Axis::Read, Axis::Write);
    let settings = Settings { store, x, y, length: Time::ZERO, ..params.set.clone() };
    let sites = params.told.sites();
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

    fn design(values: [f32; 2], give: f32) -> Measurement {
        let [read, write] = values.map(|value| (value, give));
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
    fn a_design_is_beaten_only_by_one_that_is_surely_better() {
        let axes = [Axis::Read, Axis::Write];
        let usual = design([20.0, 50.0], 1.0);
        assert!(design([10.0, 50.0], 1.0).beats(&usual, axes));
        assert!(!design([10.0, 60.0], 1.0).beats(&usual, axes));
        assert!(!design([19.0, 50.0], 1.0).beats(&usual, axes), "within both");
        let all = [[10.0, 90.0], [30.0, 95.0], [50.0, 20.0]];
        let measured = all.map(|values| Some(design(values, 0.1))).to_vec();
        let all = Designs { measured, ..Designs::default() };
        assert_eq!(all.frontier(axes, true).len(), 2);
    }

    #[test]
    fn a_small_difference_within_the_intervals_is_a_tie() {
        let axes = [Axis::Read, Axis::Write];
        let (lucky, fast) = (design([1.054, 317.0], 0.02), design([1.078, 1.08], 0.02));
        assert!(fast.beats(&lucky, axes) && !lucky.beats(&fast, axes));
        let all = Designs { measured: vec![Some(lucky), Some(fast.clone())], ..Designs::default() };
        assert_eq!(all.frontier(axes, true), [&fast]);

        let mut noisy = design([10.0, 300.0], 1.0);
        noisy.values[Axis::Write as usize].1 = 280.0;
        assert!(!noisy.beats(&design([20.0, 50.0], 1.0), axes), "a wide interval is no advantage");
    }

    #[test]
    fn a_unit_without_a_result_has_its_turn_again() {
        let mut designs = Designs::default();
        designs.fit(&Params::default());
        let all = designs.count();
        let first = designs.next_pending(2);
        assert_eq!((first.as_slice(), designs.next_pending(all).len()), (&[0, 1][..], all));
        let result = designs.run(&[1]);
        designs.add_results(&result);
        assert_eq!(designs.next_pending(all).iter().filter(|unit| first.contains(unit)).count(), 1);
        assert_eq!(designs.measured().count(), 1);
    }
}
