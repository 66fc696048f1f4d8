//! The search for a run that breaks a script. It runs in slices, so that a page can show its
//! progress.
//!
//! A *script* is a reader's protocol, which must meet the *goals* of a challenge. Several searches
//! take turns, each within its own budget of work. The model checker tries every run within small
//! [`Bounds`], and seeded runs sample longer ones. Where FLP holds, a third search follows its
//! proof. Where consensus can be won despite early timeouts, a [`GuidedSearch`] comes last. Each
//! counterexample is shortened at once.

use crate::ending::{Counterexample, Ending, Horizon};
use crate::exhaustive::{Bounds, Exhaustive};
use crate::fair_order::FairOrder;
use crate::procrastinator::Procrastinator;
use crate::protocol::Protocol;
use crate::random::{GuidedSearch, Strategy};
use crate::replay::Replay;
use crate::report::{Coverage, Report};
use crate::script::{Meter, ScriptError};
use crate::shrink::shrink;
use crate::stall::Stall;
use crate::step::Step;
use crate::world::World;
use challenge_format::{Challenge, Goal, Theorem};
use machine::Progress;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The work that each turn of a search costs beside its steps.
const TURN_COST: u64 = 20;
/// The smallest number of seeded runs that a winning protocol has survived.
const RANDOM_RUNS_MIN: u32 = 1_000;
/// The factor by which the seeded runs of a slow script may exceed their budget to reach that
/// number.
const RANDOM_OVERTIME: u64 = 3;
/// The number of attempts after which the search that follows the proof keeps its best run.
const PROOF_ATTEMPTS: u32 = 12;
/// The number of stalled runs of the other searches in which a period is sought.
const STALLS_EXAMINED: u32 = 6;
/// The work that follows the first counterexample, to find a shorter one and to test the other
/// goals.
const WORK_AFTER_COUNTEREXAMPLE: u64 = 1_000_000;

/// The work of each search, in millions of the units of [`Protocol::work`].
struct Budgets {
    model_checker: u64,
    seeded_runs: u64,
    /// The search that follows the proof of FLP.
    proof: u64,
    guided: u64,
}

impl Budgets {
    fn of(start: &World) -> Self {
        let is_flp = start.model.theorem() == Some(Theorem::Flp) && !start.awaits_calm();
        // Without clocks, the mistakes of consensus lie far beyond the model checker's bounds.
        match start.model.is_consensus() && !start.has_clocks() {
            true if is_flp => Self { model_checker: 8, seeded_runs: 20, proof: 8, guided: 0 },
            true => Self { model_checker: 12, seeded_runs: 48, proof: 0, guided: 40 },
            false => Self { model_checker: 22, seeded_runs: 24, proof: 0, guided: 0 },
        }
    }
}

/// One of the searches that take turns.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Searcher {
    ModelChecker,
    Seeded(Strategy),
    Proof,
    Guided,
}

/// A searcher's budget, and the work that it has done.
struct Account {
    searcher: Searcher,
    budget: u64,
    work: u64,
}

impl Account {
    fn share(&self) -> f64 {
        self.work as f64 / self.budget as f64
    }
}

/// The model checker's current search.
struct ModelCheck {
    search: Exhaustive,
    /// The work of the model checker at which this search is given up.
    work_limit: u64,
}

/// A search in progress.
pub struct Attack {
    challenge: Challenge,
    source: String,
    protocol: Rc<RefCell<Protocol>>,
    start: World,
    accounts: Vec<Account>,
    /// The bounds whose search has not begun.
    remaining_bounds: Vec<Bounds>,
    /// The bounds that were searched completely, without those that others cover.
    covered_bounds: Vec<Bounds>,
    model_check: Option<ModelCheck>,
    procrastinator: Procrastinator,
    guided: GuidedSearch,
    coverage: Coverage,
    /// The shortest counterexample of each goal. The key `None` is for a run that ends in an error
    /// of the script.
    counterexamples: BTreeMap<Option<Goal>, Counterexample>,
    /// The best stalled run, and true if it follows the proof of FLP.
    stall: Option<(Stall, bool)>,
    stalls_examined: u32,
    /// The total work at which the search ends, once it has a counterexample.
    work_limit: u64,
}

impl Attack {
    /// The largest factor for [`Attack::with_budget`].
    pub const BUDGET_MAX: u32 = 100;

    /// Compiles a script and starts its nodes.
    ///
    /// # Errors
    /// Fails if the script does not compile.
    pub fn new(challenge: &Challenge, source: &str) -> Result<Self, ScriptError> {
        Self::with_deadline(challenge, source, || false)
    }

    /// Like [`Attack::new`], but the search ends as soon as `has_passed` returns true, even in the
    /// middle of a handler. One call of [`Attack::work`] can otherwise take minutes, because one
    /// operation may copy or compare a thousand items.
    ///
    /// # Errors
    /// Fails if the script does not compile.
    pub fn with_deadline(
        challenge: &Challenge,
        source: &str,
        has_passed: impl Fn() -> bool + 'static,
    ) -> Result<Self, ScriptError> {
        let meter = Meter::with_deadline(Box::new(has_passed));
        let mut protocol = Protocol::compile(source, challenge.model(), meter)?;
        protocol.script.check_handlers(protocol.model)?;
        let start = World::new(&mut protocol);
        let error = start.violation.clone();
        let mut attack = Self {
            challenge: challenge.clone(),
            source: source.to_owned(),
            protocol: Rc::new(RefCell::new(protocol)),
            start,
            accounts: Vec::new(),
            remaining_bounds: Vec::new(),
            covered_bounds: Vec::new(),
            model_check: None,
            procrastinator: Procrastinator::default(),
            guided: GuidedSearch::default(),
            coverage: Coverage::default(),
            counterexamples: BTreeMap::new(),
            stall: None,
            stalls_examined: 0,
            work_limit: u64::MAX,
        };
        if let Some(violation) = error {
            let (steps, order) = (Vec::new(), FairOrder::PLAIN);
            attack.record_counterexample(Counterexample { steps, violation, order });
        }
        Ok(attack.with_budget(1))
    }

    /// Multiplies the work of a search that has not begun, by a factor from 1 to
    /// [`Attack::BUDGET_MAX`].
    #[must_use]
    pub fn with_budget(self, factor: u32) -> Self {
        let factor = factor.clamp(1, Self::BUDGET_MAX);
        let unit = 1_000_000 * u64::from(factor);
        let Budgets { model_checker, seeded_runs, proof, guided } = Budgets::of(&self.start);
        let shares = Strategy::shares(&self.start);
        let total: u64 = shares.iter().map(|(_, share)| share).sum();
        let seeded =
            |&(strategy, share)| (Searcher::Seeded(strategy), seeded_runs * unit * share / total);
        let accounts = [(Searcher::ModelChecker, model_checker * unit)]
            .into_iter()
            .chain(shares.iter().map(seeded))
            .chain((proof > 0).then_some((Searcher::Proof, proof * unit)))
            .chain((guided > 0).then_some((Searcher::Guided, guided * unit)))
            .map(|(searcher, budget)| Account { searcher, budget, work: 0 })
            .collect();
        Self { accounts, remaining_bounds: Bounds::of(&self.start, factor), ..self }
    }

    /// Searches one more state, one more seeded run, or one more stage of the proof.
    pub fn work(&mut self) -> Progress {
        let work_before = self.total_work();
        let is_over =
            work_before >= self.work_limit || self.has_script_error() || self.is_interrupted();
        let Some(turn) = self.next_account().filter(|_| !is_over) else { return Progress::Done };
        match self.accounts[turn].searcher {
            Searcher::ModelChecker => self.search_state(turn),
            Searcher::Seeded(strategy) => self.search_run(strategy),
            Searcher::Proof => self.search_stage(),
            Searcher::Guided => self.search_mutation(),
        }
        self.accounts[turn].work += self.total_work() - work_before + TURN_COST;
        Progress::Working
    }

    /// Returns the searcher that has work left, and has used the smallest share of its budget.
    fn next_account(&self) -> Option<usize> {
        let has_work = |account: &Account| match account.searcher {
            Searcher::ModelChecker => {
                self.model_check.is_some() || !self.remaining_bounds.is_empty()
            }
            Searcher::Seeded(_) if self.coverage.runs < RANDOM_RUNS_MIN => {
                account.work < account.budget * RANDOM_OVERTIME
            }
            Searcher::Seeded(_) | Searcher::Guided => account.work < account.budget,
            Searcher::Proof => {
                let has_run = matches!(self.stall, Some((Stall { period: 1.., .. }, true)));
                let is_content = has_run && self.procrastinator.attempts > PROOF_ATTEMPTS;
                account.work < account.budget && !is_content
            }
        };
        let mut working = self.accounts.iter().enumerate().filter(|(_, account)| has_work(account));
        // The guided search comes last, when the others have computed many of its transitions.
        let others = working.clone().filter(|(_, account)| account.searcher != Searcher::Guided);
        let next = others.min_by(|a, b| a.1.share().total_cmp(&b.1.share()));
        next.or_else(|| working.next()).map(|(index, _)| index)
    }

    /// Returns the share of the budget that is used, from 0 to 1.
    #[must_use]
    pub fn progress(&self) -> f64 {
        let Some(next) = self.next_account().map(|index| &self.accounts[index]) else { return 1.0 };
        let total: u64 = self.accounts.iter().map(|account| account.budget).sum();
        let guided = self.accounts.iter().find(|account| account.searcher == Searcher::Guided);
        let last_part = guided.map_or(0.0, |account| account.budget as f64 / total as f64);
        match next.searcher {
            Searcher::Guided => 1.0 - last_part * (1.0 - next.share()),
            _ => (1.0 - last_part) * next.share().min(1.0),
        }
    }

    /// Returns the result, and a replay of each of its runs. An unfinished search never gives a
    /// win.
    #[must_use]
    pub fn finish(mut self) -> (Report, Vec<Replay>) {
        let has_ended = self.next_account().is_none() && !self.is_interrupted();
        self.end_model_check();
        if !self.counterexamples.is_empty() || self.stall.is_some() {
            // A run is shown, so advice on a larger search would only distract from it.
            (self.coverage.unfinished, self.coverage.advice) = (Vec::new(), Vec::new());
        }
        let (challenge, source) = (&self.challenge, &self.source);
        // An error is reported alone. Its key `None` sorts first.
        let has_error = self.has_script_error();
        let runs = self.counterexamples.values().take(if has_error { 1 } else { usize::MAX });
        let replay = |run: &Counterexample| Replay::of(challenge, source, &run.steps);
        let mut replays: Vec<Replay> = runs.filter_map(replay).collect();
        debug_assert!(
            has_error || replays.len() == self.counterexamples.len(),
            "every run replays"
        );
        if let Some((stall, _)) = self.stall.as_ref().filter(|_| replays.is_empty()) {
            replays.extend(Replay::of_stall(challenge, source, stall));
        }
        let describe = |bounds: &Bounds| bounds.describe(self.start.model);
        self.coverage.complete = self.covered_bounds.iter().map(describe).collect();
        self.coverage.reach = Bounds::reach(&self.covered_bounds, &self.start);
        self.coverage.is_finished = has_ended
            && self.counterexamples.is_empty()
            && !self.covered_bounds.is_empty()
            && self.coverage.runs >= RANDOM_RUNS_MIN;
        (
            Report::of_search(challenge, &replays, self.coverage).with_warnings(challenge, source),
            replays,
        )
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

    fn horizon(&self) -> Horizon {
        if self.coverage.has_stalled { Horizon::Short } else { Horizon::Full }
    }

    fn search_state(&mut self, turn: usize) {
        let (Account { budget, work, .. }, horizon) = (&self.accounts[turn], self.horizon());
        let check = self.model_check.get_or_insert_with(|| {
            let bounds = self.remaining_bounds.remove(0);
            // An endless search must leave work for the bounds that follow it.
            let left = budget.saturating_sub(*work);
            let allowance = if self.remaining_bounds.is_empty() { left } else { left * 2 / 3 };
            let search = Exhaustive::new(Rc::clone(&self.protocol), self.start.clone(), bounds);
            ModelCheck { search, work_limit: work + allowance }
        });
        let (endings, is_working) = check.search.work(horizon);
        let is_over = !is_working || *work >= check.work_limit;
        for ending in endings {
            // The model checker's runs use the first nodes, so they replace equally long ones.
            if let Ending::Violated(run) = &ending {
                let goal = run.violation.goal(self.start.model);
                let is_as_long = |known: &Counterexample| known.steps.len() == run.steps.len();
                self.counterexamples.retain(|other, known| *other != goal || !is_as_long(known));
            }
            self.record(ending);
        }
        if is_over {
            self.end_model_check();
        }
    }

    /// Ends the model checker's current search, and records what it has covered.
    fn end_model_check(&mut self) {
        let Some(ModelCheck { mut search, .. }) = self.model_check.take() else { return };
        let bounds = search.bounds();
        self.coverage.states += search.states();
        if self.is_interrupted() {
            return;
        }
        if let Some(covered) = search.covered() {
            self.remaining_bounds.retain(|other| !covered.covers(*other));
            self.covered_bounds.retain(|other| !covered.covers(*other));
            self.covered_bounds.push(covered);
        } else {
            self.remaining_bounds.retain(|other| !other.covers(bounds));
            if self.coverage.unfinished.is_empty() {
                self.coverage.advice = search.advice();
            }
            self.coverage.unfinished.push(bounds.describe(self.start.model));
        }
        if let Some(ending) = search.endless_run() {
            self.record(ending);
        }
    }

    fn search_run(&mut self, strategy: Strategy) {
        let (seed, horizon) = (self.coverage.runs, self.horizon());
        let ending = strategy.run(&mut self.protocol.borrow_mut(), &self.start, seed, horizon);
        self.coverage.runs += u32::from(!self.is_interrupted());
        self.record(ending);
    }

    fn search_mutation(&mut self) {
        let seed = self.coverage.guided_runs;
        let ending = self.guided.run(&mut self.protocol.borrow_mut(), &self.start, seed);
        self.coverage.guided_runs += 1;
        // These runs prefer many timeouts, so a script that outgrows a limit in them is not at fault.
        if let Ending::Violated(_) = ending {
            self.record(ending);
        }
    }

    fn search_stage(&mut self) {
        let steps = self.procrastinator.work(&mut self.protocol.borrow_mut(), &self.start);
        if let Some(steps) = steps {
            self.record_stall(&steps, true);
        }
    }

    fn record(&mut self, ending: Ending) {
        match ending {
            _ if self.is_interrupted() => {}
            Ending::Correct => {}
            Ending::Abandoned => self.coverage.abandoned_runs += 1,
            Ending::Violated(run) => self.record_counterexample(run),
            Ending::Stalled(steps) => {
                self.stalls_examined += 1;
                if self.stalls_examined <= STALLS_EXAMINED {
                    self.record_stall(&steps, false);
                }
            }
        }
    }

    /// Keeps a stalled run, unless a better one is known. A run with a period is best, then one that
    /// follows the proof, and then a short one.
    fn record_stall(&mut self, steps: &[Step], follows_proof: bool) {
        // With a short horizon, only a period shows that the run was not merely slow.
        let is_certain = follows_proof || !self.coverage.has_stalled;
        self.coverage.has_stalled = true;
        let stall = Stall::of(&mut self.protocol.borrow_mut(), &self.start, steps);
        let stall =
            stall.filter(|stall| (is_certain || stall.period > 0) && !self.is_interrupted());
        let rank = |(stall, follows_proof): &(Stall, bool)| {
            (stall.period == 0, !follows_proof, stall.steps.len())
        };
        let new = stall.map(|stall| (stall, follows_proof));
        self.stall = self.stall.take().into_iter().chain(new).min_by_key(rank);
    }

    /// Shortens and keeps a counterexample, unless a shorter one is known.
    fn record_counterexample(&mut self, run: Counterexample) {
        let goal = run.violation.goal(self.start.model);
        if self.counterexamples.get(&goal).is_none_or(|known| run.steps.len() < known.steps.len()) {
            let run = shrink(&mut self.protocol.borrow_mut(), &self.start, run);
            self.counterexamples.insert(goal, run);
            self.work_limit = self.work_limit.min(self.total_work() + WORK_AFTER_COUNTEREXAMPLE);
        }
    }
}
