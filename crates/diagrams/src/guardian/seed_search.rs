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

/// How many violating runs are shrunk: each ends in a local minimum, and the least of these is kept.
const SHRUNK: u64 = 16;

/// The size of a run: the number of faults, then the number of client requests.
pub type RunSize = (usize, usize);

/// The size of a run in which all is done by these interventions. Repairs count for nothing.
pub fn size(inputs: &[Input]) -> RunSize {
    use Intervention::{Command, Heal, Mend, Restart, Resume};
    inputs.iter().fold((0, 0), |(faults, requests), input| match input.what {
        Command { .. } => (faults, requests + 1),
        Heal | Mend(..) | Resume(_) | Restart { wiped: false, .. } => (faults, requests),
        _ => (faults + 1, requests),
    })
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
    witness: Counterexample,
    from: usize,
    count: usize,
    /// True if the current pass has removed an intervention.
    gained: bool,
}

/// The state of a search over seeds.
pub struct SeedSearch {
    /// The parameters of the runs, chosen to make violations likely.
    pub harsh: Params,
    /// The number of seeds tried, each with and without the mechanism.
    pub tried: u64,
    /// The number of violating runs without the mechanism, and the number with it.
    pub wrong: [u64; 2],
    shrinking: Option<Shrinker>,
    best: Option<Counterexample>,
}

impl SeedSearch {
    /// No seed tried yet.
    pub fn new(guard: Guard) -> Self {
        let mut harsh = Params { guard, ..Params::default() };
        for query in ["n=3&pace=manual&len=2s", chain::of(guard).harsh] {
            for (id, text) in &Link::parse(query).0.pairs {
                let set = harsh.set_text(id, text);
                debug_assert!(set.is_ok(), "{set:?}");
            }
        }
        Self { harsh, tried: 0, wrong: [0; 2], shrinking: None, best: None }
    }

    /// Returns the smallest counterexample among the first `seeds` seeds, once it is final.
    pub fn smallest(&self, seeds: u64) -> Option<&Counterexample> {
        let is_final = self.shrinking.is_none() && (self.wrong[0] >= SHRUNK || self.tried >= seeds);
        self.best.as_ref().filter(|_| is_final)
    }

    /// Executes one or two runs. Returns false once `seeds` seeds have been tried.
    pub fn work(&mut self, seeds: u64) -> bool {
        match self.shrinking.take() {
            Some(shrinking) => self.shrink(shrinking),
            None if self.tried < seeds => self.try_seed(),
            None => return false,
        }
        true
    }

    fn try_seed(&mut self) {
        self.tried += 1;
        for on in [false, true] {
            let params = Params { on, seed: self.tried, ..self.harsh.clone() };
            let (inputs, Some(at)) = nemesis::attack(&params) else { continue };
            self.wrong[usize::from(on)] += 1;
            if !on && self.wrong[0] <= SHRUNK {
                let witness = Counterexample::new(self.tried, inputs, at);
                let count = witness.inputs.len();
                self.shrinking = Some(Shrinker { witness, from: 0, count, gained: false });
            }
        }
    }

    fn shrink(&mut self, mut it: Shrinker) {
        let (seed, all) = (it.witness.seed, it.witness.inputs.len());
        if it.from < all {
            let mut inputs = it.witness.inputs.clone();
            (it.from..all.min(it.from + it.count)).for_each(|_| _ = inputs.remove(it.from));
            let mut probe = Probe::new(&Params { seed, ..self.harsh.clone() }, inputs);
            match probe.finish() {
                Some(at) => {
                    (it.witness, it.gained) =
                        (Counterexample::new(seed, probe.setup.inputs, at), true);
                }
                None => it.from += it.count,
            }
        } else if it.count > 1 || it.gained {
            (it.from, it.count, it.gained) = (0, it.count.div_ceil(2), false);
        } else {
            if self.best.as_ref().is_none_or(|best| it.witness.rank() < best.rank()) {
                self.best = Some(it.witness);
            }
            return;
        }
        self.shrinking = Some(it);
    }
}
