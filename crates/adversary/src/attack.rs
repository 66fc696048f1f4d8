//! The search for a run that breaks a script. It runs in slices, so that a page can show its
//! progress.
//!
//! A *script* is a reader's protocol, which must meet the *goals* of a challenge. Two searches take
//! turns, so that both do about the same work: the model checker tries every run within small
//! [`Bounds`], and seeded runs sample longer ones. Each counterexample is shortened at once.

use crate::challenge::{Challenge, Goal};
use crate::execution::{Counterexample, Ending};
use crate::exhaustive::{Bounds, Exhaustive};
use crate::protocol::Protocol;
use crate::random;
use crate::replay::Replay;
use crate::report::{Coverage, Report};
use crate::script::{Meter, ScriptError};
use crate::shrink::shrink;
use crate::world::World;
use machine::Progress;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The work budget of the model checker, in the units of [`Protocol::work`].
const EXHAUSTIVE_WORK: u64 = 30_000_000;
/// The work budget of the seeded runs.
const RANDOM_WORK: u64 = 30_000_000;
/// The largest number of seeded runs.
const RANDOM_RUNS: u32 = 20_000;
/// The smallest number of seeded runs that a winning protocol has survived.
const RANDOM_RUNS_MIN: u32 = 1_000;
/// The work that follows the first counterexample, to find a shorter one and to test the other
/// goals.
const WORK_AFTER_COUNTEREXAMPLE: u64 = 1_000_000;

/// A search in progress.
pub struct Attack {
    source: String,
    protocol: Rc<RefCell<Protocol>>,
    start: World,
    /// The bounds that are not searched completely yet, smallest first.
    remaining_bounds: Vec<Bounds>,
    /// The model checker's search of the first of those bounds, once it has begun.
    model_check: Option<Exhaustive>,
    exhaustive_work: u64,
    random_work: u64,
    coverage: Coverage,
    /// The shortest counterexample of each goal. The key `None` is for a run that ends in an error
    /// of the script.
    counterexamples: BTreeMap<Option<Goal>, Counterexample>,
    /// The total work at which the search ends, once it has a counterexample.
    work_limit: u64,
}

impl Attack {
    /// Compiles a script and starts its nodes.
    ///
    /// # Errors
    /// Fails if the script does not compile.
    pub fn new(challenge: Challenge, source: &str) -> Result<Self, ScriptError> {
        Self::with_deadline(challenge, source, || false)
    }

    /// Like [`Attack::new`], but the search ends as soon as `has_passed` returns true, even in the
    /// middle of a handler. One call of [`Attack::work`] can otherwise take minutes, because one
    /// operation may copy or compare a thousand items.
    ///
    /// # Errors
    /// Fails if the script does not compile.
    pub fn with_deadline(
        challenge: Challenge,
        source: &str,
        has_passed: impl Fn() -> bool + 'static,
    ) -> Result<Self, ScriptError> {
        let mut protocol = Protocol::compile(source, Meter::with_deadline(Box::new(has_passed)))?;
        let start = World::new(challenge, &mut protocol);
        let error = start.violation.clone();
        let mut attack = Self {
            source: source.to_owned(),
            protocol: Rc::new(RefCell::new(protocol)),
            start,
            remaining_bounds: Bounds::of(challenge),
            model_check: None,
            exhaustive_work: 0,
            random_work: 0,
            coverage: Coverage::default(),
            counterexamples: BTreeMap::new(),
            work_limit: u64::MAX,
        };
        if let Some(violation) = error {
            attack.record_counterexample(Counterexample { steps: Vec::new(), violation });
        }
        Ok(attack)
    }

    /// Searches one more state or one more seeded run.
    pub fn work(&mut self) -> Progress {
        let work_before = self.total_work();
        let has_states =
            !self.remaining_bounds.is_empty() && self.exhaustive_work < EXHAUSTIVE_WORK;
        let has_runs = self.random_work < RANDOM_WORK && self.coverage.runs < RANDOM_RUNS;
        let is_exhausted = (!has_states && !has_runs) || self.is_interrupted();
        if work_before >= self.work_limit || self.has_script_error() || is_exhausted {
            self.end_model_check();
            return Progress::Done;
        }
        let is_checkers_turn = !has_runs || self.exhaustive_work <= self.random_work;
        if has_states && is_checkers_turn {
            self.search_state();
            self.exhaustive_work += self.total_work() - work_before;
        } else {
            self.search_run();
            self.random_work += self.total_work() - work_before;
        }
        Progress::Working
    }

    /// Returns the share of the seeded runs' budget that is used, from 0 to 1.
    #[must_use]
    pub fn progress(&self) -> f64 {
        let by_runs = f64::from(self.coverage.runs) / f64::from(RANDOM_RUNS);
        (self.random_work as f64 / RANDOM_WORK as f64).max(by_runs).min(1.0)
    }

    /// Returns the result, and a replay of each of its runs. An unfinished search never gives a
    /// win.
    #[must_use]
    pub fn finish(mut self) -> (Report, Vec<Replay>) {
        self.end_model_check();
        let (challenge, source) = (self.start.challenge, &self.source);
        // An error is reported alone. Its key `None` sorts first.
        let has_error = self.has_script_error();
        let runs = self.counterexamples.values().take(if has_error { 1 } else { usize::MAX });
        let replay = |run: &Counterexample| Replay::of(challenge, source, &run.steps);
        let replays: Vec<Replay> = runs.filter_map(replay).collect();
        debug_assert!(
            has_error || replays.len() == self.counterexamples.len(),
            "every run replays"
        );
        self.coverage.is_finished = self.counterexamples.is_empty()
            && !self.is_interrupted()
            && self.remaining_bounds.is_empty()
            && self.progress() >= 1.0
            && self.coverage.runs >= RANDOM_RUNS_MIN;
        (Report::of_search(challenge, &replays, self.coverage), replays)
    }

    fn has_script_error(&self) -> bool {
        self.counterexamples.contains_key(&None)
    }

    /// Returns true if the deadline has stopped a handler. Later results are then meaningless.
    fn is_interrupted(&self) -> bool {
        self.protocol.borrow().script.is_interrupted()
    }

    fn total_work(&self) -> u64 {
        self.protocol.borrow().work()
    }

    fn search_state(&mut self) {
        let bounds = self.remaining_bounds[0];
        let new_search = || Exhaustive::new(Rc::clone(&self.protocol), self.start.clone(), bounds);
        let (counterexamples, is_working) = self.model_check.get_or_insert_with(new_search).work();
        counterexamples.into_iter().for_each(|run| self.record_counterexample(run));
        if !is_working {
            self.end_model_check();
        }
    }

    /// Ends the model checker's current search, and records what it has covered.
    fn end_model_check(&mut self) {
        let Some(model_check) = self.model_check.take() else { return };
        self.coverage.states += model_check.states();
        if self.is_interrupted() {
            return;
        }
        self.coverage.is_unresolved |= model_check.is_unresolved();
        if model_check.is_complete() {
            self.coverage
                .complete
                .push(self.remaining_bounds.remove(0).describe(self.start.challenge));
        } else {
            // Using up the budget keeps the model checker from starting the same bounds again.
            self.exhaustive_work = EXHAUSTIVE_WORK;
        }
        if let Some(run) = model_check.endless_run() {
            self.record_counterexample(run);
        }
    }

    fn search_run(&mut self) {
        let seed = self.coverage.runs;
        let ending = random::run(&mut self.protocol.borrow_mut(), &self.start, seed);
        if self.is_interrupted() {
            return;
        }
        self.coverage.runs += 1;
        match ending {
            Ending::Correct => {}
            Ending::Unresolved => self.coverage.is_unresolved = true,
            Ending::Violated(run) => self.record_counterexample(run),
        }
    }

    /// Shortens and keeps a counterexample, unless a shorter one is known.
    fn record_counterexample(&mut self, run: Counterexample) {
        if self.is_interrupted() {
            return;
        }
        let goal = run.violation.goal(self.start.challenge);
        if self.counterexamples.get(&goal).is_none_or(|known| run.steps.len() < known.steps.len()) {
            let run = shrink(&mut self.protocol.borrow_mut(), &self.start, run);
            self.counterexamples.insert(goal, run);
            self.work_limit = self.work_limit.min(self.total_work() + WORK_AFTER_COUNTEREXAMPLE);
        }
    }
}
