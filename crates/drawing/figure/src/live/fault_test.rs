//! Finds the faults that cause a result, by running the link again without them.
//!
//! A *variant* is the link without one fault, or without all of them. Two faults that each suffice
//! hide each other from single removals, so a third kind of variant has only one fault.
//!
//! A removal also shifts the run's random numbers, so one changed run proves nothing. A variant that
//! points to a cause is therefore *sampled* with other seeds, and so is the link it is compared with.
//! A run that has the failure to explain counts even if a graver failure is its result.

mod report;
mod significance;

pub use self::report::{FaultReport, Removal, SufficientFault};

use self::significance::{SEEDS, is_clearly_lower};
use super::Figure;
use super::any_params::Params;
use super::experiment::resting_time;
use super::instance::Instance;
use super::stretch::end_of;
use crate::fault::{Fault, FaultSetting, inputs_without, names_message};
use crate::names::Names;
use crate::{Entry, Headline, OutcomeKind, Tone, Verdict};
use machine::Time;
use params::Kind;
use sim::NodeNames;

/// The number of faults that are removed one at a time.
const FAULTS_MAX: usize = 12;
/// The number of events in one slice of work.
const SLICE: u32 = 1_000;
/// The number of slices in a whole test.
const SLICES_MAX: u32 = 4_000;
/// The number of evenly spaced times at which the rest of a run is searched for another result.
const PROBES: u64 = 16;
/// The factor by which a result's magnitude must fall before it counts as another result.
const MAGNITUDE_FACTOR: f64 = 1.5;

/// The experiment behind "Why?", which is computed in slices. See [`Figure::fault_test`].
pub struct FaultTest {
    entry: &'static Entry,
    /// The unit of the run's times.
    clock: crate::Clock,
    names: Names,
    /// The value of the link key `panes`.
    panes: String,
    nodes: Option<NodeNames>,
    /// The maximum number of events in a run.
    events: u64,
    /// The time at which the reader asked.
    asked_at: Time,
    /// The result to explain.
    kind: ResultKind,
    /// The words for that result.
    headline: Headline,
    /// The id of the verdict on the property that the result is about.
    property: Option<&'static str>,
    /// The magnitude of that result, if it has one that lasts until the horizon.
    magnitude: Option<f64>,
    /// False if the result comes from many auxiliary runs, which are too costly to repeat.
    is_repeatable: bool,
    /// The time at which the runs are compared. A run that ends earlier is compared at its end.
    horizon: Time,
    faults: Vec<Fault>,
    /// The number of faults before `asked_at` that precede a numbered message.
    before_numbered: usize,
    /// The original link, followed by its variants.
    variants: Vec<Variant>,
    /// The unfinished run, with the index of its variant.
    running: Option<(usize, Box<dyn Instance>)>,
    slices_left: u32,
}

/// A link without some of its faults.
struct Variant {
    role: Role,
    params: Params,
    ev: String,
    /// The result with the link's own seed, once it is computed.
    result: Option<RunResult>,
    /// The number of other seeds that have run.
    sampled: u32,
    /// The number of those seeds that gave the result to explain.
    hits: u32,
}

/// The faults that a variant has. Each number is the index of a fault.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Role {
    Original,
    Without(usize),
    WithoutAll,
    Only(usize),
}

impl Role {
    /// Returns the indices of the faults to remove, among those that have occurred in the `past`.
    fn removed(self, faults: &[Fault], past: &[usize]) -> Vec<usize> {
        let is_removed = |index: &usize| match self {
            Self::Original => false,
            Self::Without(fault) => *index == fault,
            Self::WithoutAll => true,
            // A disk loss cannot occur without its crash.
            Self::Only(fault) => *index != fault && !faults[*index].includes(&faults[fault]),
        };
        past.iter().copied().filter(is_removed).collect()
    }
}

/// The result of one run, with a time at which a figure shows it.
struct RunResult {
    kind: ResultKind,
    /// True if the run has the result to explain, with no much smaller magnitude, or if it has that
    /// failure behind a graver one.
    is_hit: bool,
    headline: Headline,
    /// The verdict on the property in question, if the result is about something else.
    verdict: Option<Verdict>,
    at: Time,
}

/// The effect of a removal on the result, or of a single fault on the run without faults.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Effect {
    /// The effect is unknown until the variant with this index has another run.
    Needs(usize),
    None,
    /// This run changes, but that may be due to other random numbers.
    Unclear,
    Clear,
}

/// The parts of a result by which runs are compared.
#[derive(PartialEq, Eq)]
struct ResultKind {
    finding: OutcomeKind,
    is_violation: bool,
}

/// Returns the kind of a run's result at the time `at`.
fn kind_at(run: &dyn Instance, at: Time) -> ResultKind {
    let outcome = run.outcome(at.min(end_of(run)));
    ResultKind { finding: outcome.kind(), is_violation: outcome.headline().tone == Tone::Violated }
}

fn magnitude_at(run: &dyn Instance, at: Time) -> Option<f64> {
    run.outcome(at.min(end_of(run))).magnitude()
}

impl Figure {
    /// Prepares the experiment that finds the faults behind the result at the playhead. Returns
    /// `None` if there is no result yet, or if no fault has occurred.
    pub fn fault_test(&self) -> Option<FaultTest> {
        let (now, nodes) = (self.now(), self.params.node_names());
        let inputs = nodes.map_or_default(|it| it.read_inputs(&self.instance.ev()).0);
        let of_setting = |it| Some(Fault::of_setting(it, self.start_of(it)?, &inputs));
        let mut faults: Vec<_> = self.entry.faults.iter().copied().filter_map(of_setting).collect();
        // Settings and recent interventions come first, in case the budget runs out.
        faults.extend(Fault::among(&inputs).into_iter().rev());
        faults.retain(|it| self.entry.numbers_packets || !it.kind.is_drop());

        let past: Vec<usize> = (0..faults.len()).filter(|it| faults[*it].start <= now).collect();
        let outcome = self.instance.outcome(now);
        let headline = outcome.headline();
        if past.is_empty() || headline.tone == Tone::Waiting && now < self.end() {
            return None;
        }
        // After a removal, the same number would name another message.
        let numbered = inputs.iter().rfind(|it| names_message(it) && !self.entry.numbers_packets);
        let mut testable = past.clone();
        testable.retain(|it| numbered.is_none_or(|input| input.at < faults[*it].start));

        let variant = |role: Role| {
            let (mut params, removed) = (self.params.clone(), role.removed(&faults, &past));
            for setting in removed.iter().filter_map(|it| faults[*it].setting) {
                params = without_setting(&params, setting);
            }
            let remaining = inputs_without(&inputs, &faults, &removed);
            let ev = nodes.map_or_else(|| self.instance.ev(), |it| it.write_inputs(&remaining));
            Variant { role, params, ev, result: None, sampled: 0, hits: 0 }
        };
        let tested = testable.iter().copied().take(FAULTS_MAX);
        let mut roles = vec![Role::Original];
        roles.extend(tested.clone().map(Role::Without));
        if past.len() > 1 && testable == past {
            roles.push(Role::WithoutAll);
            roles.extend(tested.map(Role::Only));
        }
        Some(FaultTest {
            entry: self.entry,
            clock: self.clock(),
            names: self.names.clone(),
            panes: self.pane_state.chosen.join(","),
            nodes,
            events: self.events,
            asked_at: now,
            kind: kind_at(&*self.instance, now),
            headline,
            property: outcome.property(),
            magnitude: outcome.magnitude(),
            is_repeatable: true,
            horizon: now,
            before_numbered: past.len() - testable.len(),
            variants: roles.into_iter().map(variant).collect(),
            faults,
            running: None,
            slices_left: SLICES_MAX,
        })
    }

    /// Returns the start time of a setting's fault, if the run has that fault.
    fn start_of(&self, setting: FaultSetting) -> Option<Time> {
        let index = |key| self.entry.specs.iter().position(|spec| spec.id == key);
        let is_active = self.entry.specs[index(setting.key)?].applies(|id| self.params.text(id))
            && *without_setting(&self.params, setting) != *self.params;
        let start_us = setting.start.and_then(index).map_or(0, |it| self.params.get(it));
        is_active.then_some(Time::us(start_us))
    }
}

fn without_setting(params: &Params, setting: FaultSetting) -> Params {
    Figure::params_after(params, &[(setting.key.to_owned(), setting.off.to_owned())]).0
}

impl FaultTest {
    /// Does one short slice of work. Returns true while work remains.
    pub fn work(&mut self) -> bool {
        let Some(next) = self.next_run() else { return false };
        self.slices_left -= 1;
        let (index, mut run) = self.running.take().unwrap_or_else(|| (next, self.start(next)));
        let is_running = run.work(SLICE);
        if run.check_run(!is_running) || is_running {
            self.running = Some((index, run));
        } else if run.hit_limit() {
            self.slices_left = 0;
        } else {
            self.record(index, &*run);
        }
        self.next_run().is_some()
    }

    /// Does all remaining work, and returns the report.
    #[must_use]
    pub fn finish(mut self) -> FaultReport {
        while self.work() {}
        self.report()
    }

    /// Returns the index of the variant that must run next, unless the test is over.
    fn next_run(&self) -> Option<usize> {
        let next = self.effects().into_iter().find_map(|(_, effect)| match effect {
            Effect::Needs(index) => Some(index),
            _ => None,
        });
        next.filter(|_| self.is_repeatable && self.slices_left > 0)
    }

    /// Returns the variants that matter, with their effects. The removal of all faults matters only
    /// if no single removal has a clear effect. Single faults matter only if that removal has one.
    fn effects(&self) -> Vec<(&Variant, Effect)> {
        let mut effects: Vec<(&Variant, Effect)> = Vec::new();
        for (index, variant) in self.variants.iter().enumerate() {
            let first_clear = effects.iter().find(|it| it.1 == Effect::Clear).map(|it| it.0);
            let effect = match (variant.role, first_clear) {
                (Role::Without(_), _) | (Role::WithoutAll, None) => self.removal_effect(index),
                (Role::Only(_), Some(faultless @ Variant { role: Role::WithoutAll, .. })) => {
                    self.single_fault_effect(index, faultless)
                }
                _ => continue,
            };
            effects.push((variant, effect));
        }
        effects
    }

    fn removal_effect(&self, index: usize) -> Effect {
        let (original, variant) = (&self.variants[0], &self.variants[index]);
        match &variant.result {
            _ if original.result.is_none() => Effect::Needs(0),
            None => Effect::Needs(index),
            Some(result) if result.is_hit => Effect::None,
            _ if original.sampled < SEEDS => Effect::Needs(0),
            // Further seeds could only add hits. A number that varies by chance is not worth a note.
            Some(result) if !is_clearly_lower(variant.hits, original.hits) => {
                if result.kind == self.kind { Effect::None } else { Effect::Unclear }
            }
            _ if variant.sampled < SEEDS => Effect::Needs(index),
            _ => Effect::Clear,
        }
    }

    /// Compares a variant that has only one fault with the completely sampled `faultless` one.
    fn single_fault_effect(&self, index: usize, faultless: &Variant) -> Effect {
        let Variant { result, sampled, hits, .. } = &self.variants[index];
        match result {
            None => Effect::Needs(index),
            Some(result) if !result.is_hit => Effect::None,
            _ if is_clearly_lower(faultless.hits, *hits) => Effect::Clear,
            _ if is_clearly_lower(faultless.hits, hits + SEEDS - sampled) => Effect::Needs(index),
            _ => Effect::Unclear,
        }
    }

    /// Starts a variant's next run. The sample omits the link's own seed, because that seed was
    /// selected for its result.
    fn start(&self, index: usize) -> Box<dyn Instance> {
        let variant = &self.variants[index];
        let mut params = variant.params.clone();
        let seed = self.entry.specs.iter().position(|spec| spec.kind == Kind::Seed);
        if let Some(seed) = seed.filter(|_| variant.result.is_some()) {
            params.set(seed, params.get(seed) ^ u64::from(variant.sampled + 1));
        }
        params.start(&variant.ev, self.events, &mut Vec::new())
    }

    /// Records the result of a variant's completed run.
    fn record(&mut self, index: usize, run: &dyn Instance) {
        if self.variants[0].result.is_none() {
            self.is_repeatable = kind_at(run, self.asked_at) == self.kind;
            self.horizon = self.horizon_in(run);
            let lasting = magnitude_at(run, self.horizon);
            self.magnitude =
                self.magnitude.filter(|it| Some(it.to_bits()) == lasting.map(f64::to_bits));
        }
        let kind = kind_at(run, self.horizon);
        let is_smaller =
            |own| magnitude_at(run, self.horizon).is_some_and(|it| it * MAGNITUDE_FACTOR < own);
        let last = self.horizon.min(end_of(run));
        let is_hit = if kind == self.kind {
            !self.magnitude.is_some_and(is_smaller)
        } else {
            run.outcome(last).failures().contains(&self.kind.finding)
        };
        let variant = &mut self.variants[index];
        if variant.result.is_some() {
            variant.sampled += 1;
            variant.hits += u32::from(is_hit);
            return;
        }
        // The numbers of a similar result are comparable only at the time at which the reader asked.
        let times = [is_hit.then(|| self.asked_at.min(last)), resting_time(run, last)];
        let at = times.into_iter().flatten().find(|at| kind_at(run, *at) == kind).unwrap_or(last);
        let own = run.outcome(at).property();
        let verdict = self.property.filter(|id| !is_hit && own != Some(id)).and_then(|id| {
            let account = run.account(last);
            account.verdicts().into_iter().chain(account.merged_verdicts()).find(|it| it.id == id)
        });
        // A result without any property explains better than a verdict that was not tested.
        let verdict = verdict.filter(|it| !it.waiting || own.is_some());
        // A verdict covers the whole period that was compared.
        let at = if verdict.is_some() { last } else { at };
        let headline = run.outcome(at).headline();
        variant.result = Some(RunResult { kind, is_hit, headline, verdict, at });
    }

    /// Chooses the time at which the runs are compared. Events come sooner or later in other runs, so
    /// it is the end if possible. If the original run has a later result or a later fault, it is
    /// halfway to that event.
    fn horizon_in(&self, original: &dyn Instance) -> Time {
        let (now, end) = (self.asked_at, end_of(original).max(self.asked_at));
        let starts = self.faults.iter().map(|fault| fault.start);
        let next_fault = starts.filter(|at| now < *at && *at < end).min();
        if next_fault.is_none() && kind_at(original, end) == self.kind {
            return Time::MAX;
        }
        let probe = |index: u64| now + (next_fault.unwrap_or(end) - now) * index / PROBES;
        let same = (1..=PROBES).take_while(|index| kind_at(original, probe(*index)) == self.kind);
        probe(same.last().unwrap_or(0) / 2)
    }
}
