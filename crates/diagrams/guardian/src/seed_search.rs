//! Searches for a small counterexample by running many seeds with injected faults, each with and
//! without the mechanism.
//!
//! The first violating runs are shrunk by delta debugging. [Zeller & Hildebrandt 2002, sec. 3]

use super::params::{Guard, Params};
use super::probe::Probe;
use super::{chain, nemesis};
use machine::Time;
use params::{Link, Parameters};
use sim::{Input, Intervention};

/// The number of violating runs that are shrunk. Each reaches a local minimum, and the smallest
/// result is kept.
const SHRUNK_MAX: u64 = 16;

/// The size of a run. Sizes are compared by their faults first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct RunSize {
    /// The number of faults.
    pub faults: usize,
    /// The number of client requests.
    pub requests: usize,
}

/// Returns the size of a run that has only these faults and requests. Repairs do not count.
pub fn size(inputs: &[Input]) -> RunSize {
    use Intervention::{Command, Heal, HealLink, Release, Restart, Resume};
    let mut size = RunSize { faults: 0, requests: 0 };
    for input in inputs {
        match input.intervention {
            Command { .. } => size.requests += 1,
            Heal | HealLink(..) | Release(..) | Resume(_) | Restart { wiped: false, .. } => {}
            _ => size.faults += 1,
        }
    }
    size
}

/// A run that violates an invariant or linearizability.
pub struct Counterexample {
    /// The seed of the run.
    pub seed: u64,
    /// The interventions: all faults, repairs and client requests.
    pub inputs: Vec<Input>,
    /// The time of the violation.
    pub at: Time,
}

impl Counterexample {
    fn new(seed: u64, mut inputs: Vec<Input>, at: Time) -> Self {
        inputs.retain(|input| input.at <= at);
        Self { seed, inputs, at }
    }

    fn rank(&self) -> (RunSize, Time) {
        (size(&self.inputs), self.at)
    }
}

/// The state of shrinking one counterexample. The next attempt removes `count` interventions,
/// starting at index `from`.
struct Shrinker {
    counterexample: Counterexample,
    from: usize,
    count: usize,
    /// True if the current pass has removed an intervention.
    made_progress: bool,
}

/// The state of a search over seeds.
pub struct SeedSearch {
    /// The parameters of the runs, chosen to make violations likely.
    pub stress: Params,
    /// The number of seeds tried, each with and without the mechanism.
    pub tried: u64,
    /// The number of violating runs without the mechanism.
    pub violations_without: u64,
    /// The number of violating runs with the mechanism.
    pub violations_with: u64,
    shrinker: Option<Shrinker>,
    best: Option<Counterexample>,
}

impl SeedSearch {
    /// Creates a search that has tried no seed yet.
    pub fn new(guard: Guard) -> Self {
        let mut stress = Params { guard, ..Params::default() };
        for query in ["n=3&pace=manual&len=2s", chain::of(guard).stress_query] {
            for (id, text) in &Link::parse(query).0.pairs {
                let result = stress.set_text(id, text);
                figure::debug_assert_ok(&result);
            }
        }
        Self {
            stress,
            tried: 0,
            violations_without: 0,
            violations_with: 0,
            shrinker: None,
            best: None,
        }
    }

    /// Returns the smallest counterexample among the first `seeds` seeds, once it is final.
    pub fn smallest(&self, seeds: u64) -> Option<&Counterexample> {
        let is_final = self.shrinker.is_none()
            && (self.violations_without >= SHRUNK_MAX || self.tried >= seeds);
        self.best.as_ref().filter(|_| is_final)
    }

    /// Executes one or two runs. Returns false once `seeds` seeds have been tried.
    pub fn work(&mut self, seeds: u64) -> bool {
        match self.shrinker.take() {
            Some(shrinker) => self.shrink(shrinker),
            None if self.tried < seeds => self.try_seed(),
            None => return false,
        }
        true
    }

    fn try_seed(&mut self) {
        self.tried += 1;
        for on in [false, true] {
            let params = Params { on, seed: self.tried, ..self.stress.clone() };
            let (inputs, Some(at)) = nemesis::attack(&params) else { continue };
            if on {
                self.violations_with += 1;
                continue;
            }
            self.violations_without += 1;
            if self.violations_without <= SHRUNK_MAX {
                let counterexample = Counterexample::new(self.tried, inputs, at);
                let count = counterexample.inputs.len();
                self.shrinker =
                    Some(Shrinker { counterexample, from: 0, count, made_progress: false });
            }
        }
    }

    /// Tries to remove one chunk of interventions. Each pass halves the chunk size, and shrinking
    /// ends when no single intervention can be removed.
    fn shrink(&mut self, mut shrinker: Shrinker) {
        let (seed, total) = (shrinker.counterexample.seed, shrinker.counterexample.inputs.len());
        if shrinker.from < total {
            let mut inputs = shrinker.counterexample.inputs.clone();
            inputs.drain(shrinker.from..total.min(shrinker.from + shrinker.count));
            let mut probe = Probe::new(&Params { seed, ..self.stress.clone() }, inputs);
            match probe.finish() {
                Some(at) => {
                    // The next chunk has moved up to `from`, so `from` stays.
                    shrinker.counterexample = Counterexample::new(seed, probe.setup.inputs, at);
                    shrinker.made_progress = true;
                }
                None => shrinker.from += shrinker.count,
            }
        } else if shrinker.count > 1 || shrinker.made_progress {
            shrinker.from = 0;
            shrinker.count = shrinker.count.div_ceil(2);
            shrinker.made_progress = false;
        } else {
            if self.best.as_ref().is_none_or(|best| shrinker.counterexample.rank() < best.rank()) {
                self.best = Some(shrinker.counterexample);
            }
            return;
        }
        self.shrinker = Some(shrinker);
    }
}
