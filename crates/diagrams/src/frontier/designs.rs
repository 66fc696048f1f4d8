//! Schedules the measurement of all designs, and computes their Pareto frontier.

use super::params::{Axis, Params, Settings};
use super::plans::{self, NAMED, Plan};
use super::store::StoreKind;
use super::trials::{Measurement, Trials};
use figure::work_items::WorkItems;
use machine::Time;

/// All designs and their measurements, which are computed incrementally.
#[derive(Default)]
pub struct Designs {
    /// The parameters for which the designs were generated.
    params: Option<Params>,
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

/// Events in one go, where nobody waits.
const SLICE: u32 = 100_000;

impl Designs {
    /// How many there are in all.
    pub fn count(&self) -> usize {
        self.plans.len()
    }

    /// Those that are measured.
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

    /// Makes the designs those of these parameters. What was measured and is still asked for stays.
    pub fn fit(&mut self, params: &Params) {
        if self.params.as_ref() == Some(params) {
            return;
        }
        if !self.params.as_ref().is_some_and(|before| measures_alike(before, params)) {
            let plans = plans::tried(&params.told.sites().matrix);
            let (tried, measured) = (plans.len(), vec![None; plans.len()]);
            *self = Self { plans, tried, measured, ..Self::default() };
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

    /// Measures on; true while there is more to do.
    pub fn work(&mut self, params: &Params, events: u32) -> bool {
        self.fit(params);
        // Somebody else may have been faster.
        let Some((number, trials)) = self.now.as_mut().filter(|one| self.measured[one.0].is_none())
        else {
            let asked = self.asked.iter().copied().find(|at| self.measured[*at].is_none());
            let next = asked.or_else(|| self.next_pending(1).pop());
            self.now = next.map(|next| (next, Trials::new(params, &self.plans[next])));
            return next.is_some();
        };
        if let Some(found) = trials.work(events) {
            self.measured[*number] = Some(found);
        }
        true
    }

    /// Those that no other is ahead of, from left to right; of linearizable ones only, if asked.
    pub fn frontier(&self, axes: [Axis; 2], linearizable: bool) -> Vec<&Measurement> {
        let mut unbeaten: Vec<&Measurement> = Vec::new();
        for one in self.measured().filter(|one| one.linearizable || !linearizable) {
            if !unbeaten.iter().any(|other| other.is_ahead(one, axes)) {
                unbeaten.retain(|other| !one.is_ahead(other, axes));
                unbeaten.push(one);
            }
        }
        machine::sort_by_key(&mut unbeaten, |one| one.value(axes[0]).to_bits());
        unbeaten
    }

    /// What beats the reader's own by the fewest changes, and how many these are.
    pub fn better(&self, axes: [Axis; 2]) -> Option<(&Measurement, usize)> {
        let own = self.own()?;
        let as_safe = |one: &&Measurement| one.linearizable || !own.linearizable;
        let better = self.measured().filter(as_safe).filter(|one| one.beats(own, axes));
        let counted = better.map(|one| (one, one.plan.changes(&own.plan)));
        counted.min_by_key(|(_, changes)| *changes)
    }
}

/// A design's runs are a unit.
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
            Some([*unit as f32].into_iter().chain(found.to_numbers()).collect::<Vec<_>>())
        };
        units.iter().filter_map(run).flatten().collect()
    }

    fn add_results(&mut self, results: &[f32]) {
        for result in results.chunks_exact(Measurement::WIDTH + 1) {
            let unit = result[0] as usize;
            if let Some(plan) = self.plans.get(unit) {
                self.measured[unit] = Some(Measurement::from_numbers(plan.clone(), &result[1..]));
            }
        }
    }
}

/// Whether designs come to the same with both: what is looked at and what is the reader's own do not matter.
fn measures_alike(a: &Params, b: &Params) -> bool {
    let like = |set: &Settings| {
        let (store, x, y) = (StoreKind::Lease, Axis::Read, Axis::Write);
        Settings { store, x, y, length: Time::ZERO, ..set.clone() }
    };
    let [from, to] = [a, b].map(|params| params.told.sites());
    like(&a.set) == like(&b.set) && from.matrix == to.matrix && from.clients == to.clients
}

#[cfg(test)]
mod tests {
    use super::*;

    fn design(values: [f32; 2], give: f32) -> Measurement {
        let [read, write] = values.map(|value| (value, give));
        let none = (0.0, 0.0);
        let plan = Plan { store: StoreKind::Lease, regions: vec![0, 1, 2] };
        Measurement {
            plan,
            values: [read, write, none, none, none, none, none, none],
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
    fn a_unit_without_a_result_has_its_turn_again() {
        let mut designs = Designs::default();
        designs.fit(&Params::default());
        let all = designs.count();
        let first = designs.next_pending(2);
        assert_eq!((first.as_slice(), designs.next_pending(all).len()), (&[0, 1][..], all));
        let result: Vec<f32> = [1.0].into_iter().chain([0.0; Measurement::WIDTH]).collect();
        designs.add_results(&result);
        assert_eq!(designs.next_pending(all).iter().filter(|unit| first.contains(unit)).count(), 1);
        assert_eq!(designs.measured().count(), 1);
    }
}
