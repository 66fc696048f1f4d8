//! Simulates many attacks on the longest chain in the background, for comparison with the
//! closed-form results.
//!
//! Like the closed forms, these runs assume that messages take no time. The honest miners therefore
//! act as a single miner.

use super::params::{MiningAttack, Params, Subject};
use super::protocol::{Protocol, State};
use super::setup::miners;
use figure::Metric;
use figure::work_items::WorkItems;
use machine::{NodeId, NodeSet, Time};
use protocols::byzantine::longest_chain::{self, LongestChain};
use sim::{Delay, Network, Setup, World};

/// The number of units, and of attempts at a double spend in each.
const UNITS: usize = 100;
const ATTEMPTS: u64 = 100;
/// A run ends when the chain is so long.
const BLOCKS: u32 = 1_000;
/// An attacker gives up when its chance to catch up has fallen by this factor.
const HOPELESS: f64 = 1_000.0;

/// The attack trials for one set of parameters, divided into work items.
pub struct AttackTrials {
    params: Params,
    /// The result of each finished work item: the fraction of double spends that succeeded, or the
    /// selfish miner's fraction of the blocks.
    shares: [Option<f32>; UNITS],
    next: usize,
}

impl AttackTrials {
    /// None made yet; none at all unless a chain is attacked.
    pub fn of(params: &Params) -> Option<Self> {
        let attacked = params.show == Subject::Chain && params.liars > 0;
        attacked.then(|| Self { params: params.clone(), shares: [None; UNITS], next: 0 })
    }

    /// Runs one more unit here; false if none was left.
    pub fn work(&mut self) -> bool {
        let Some(&unit) = self.next_pending(1).first() else { return false };
        self.shares[unit] = Some(self.unit(unit));
        true
    }

    /// What they came to, once all are made.
    pub fn reading(&self) -> Metric {
        let sum: Option<f32> = self.shares.iter().copied().sum();
        let (id, label) = match self.params.mining {
            MiningAttack::Withhold => ("undone", "successes in 10,000 attacks"),
            MiningAttack::Selfish => ("earned", "attackers' share of 100,000 blocks"),
        };
        let percent = sum.map(|sum| f64::from(sum) * 100.0 / UNITS as f64);
        Metric::new(id, label, percent).unit("%").decimals(1).auxiliary()
    }

    fn unit(&self, unit: usize) -> f32 {
        let (params, all) = (&self.params, miners(&self.params, vec![1; 2]));
        let honest = params.processes - params.liars;
        let intervals = (all.intervals.0 / honest, all.intervals.1);
        let two = Protocol::Chain(LongestChain { attackers: NodeSet::first(1), intervals, ..all });
        let seed = machine::hash_words(&[params.seed as u32, unit as u32]);
        let mut setup = Setup::new(two, 2, seed, Network::uniform(Delay::Fixed(Time::ZERO)));
        if params.mining == MiningAttack::Selfish {
            let end = race(&setup, &|_| false).own;
            return end.by_attackers as f32 / end.length as f32;
        }
        let odds = libm::log(honest as f64 / params.liars as f64).max(0.01);
        let behind = (libm::log(HOPELESS) / odds) as u32 + 1;
        let undone = (0..ATTEMPTS).filter(|attempt| {
            setup.seed = seed.wrapping_add(*attempt);
            let lost = |it: &longest_chain::State| it.chain.length > it.own.length + behind;
            !race(&setup, &|it| !it.hiding || lost(it)).hiding
        });
        undone.count() as f32 / ATTEMPTS as f32
    }
}

/// The attacker's state once the race is `over`, or the chain is long.
fn race(
    setup: &Setup<Protocol>,
    over: &dyn Fn(&longest_chain::State) -> bool,
) -> longest_chain::State {
    let mut world = World::new(setup, &mut ());
    loop {
        world.next(setup, Time::MAX, &mut ());
        if let Some(State::Chain(state)) = world.state(NodeId(0))
            && (over(state) || state.own.length.max(state.chain.length) >= BLOCKS)
        {
            return state.clone();
        }
    }
}

impl WorkItems for AttackTrials {
    fn next_pending(&mut self, count: usize) -> Vec<usize> {
        let turn = (0..UNITS).map(|at| (self.next + at) % UNITS);
        let open: Vec<usize> =
            turn.filter(|unit| self.shares[*unit].is_none()).take(count).collect();
        self.next = open.last().map_or(0, |last| last + 1);
        open
    }

    fn run(&mut self, units: &[usize]) -> Vec<f32> {
        units.iter().flat_map(|unit| [*unit as f32, self.unit(*unit)]).collect()
    }

    fn add_results(&mut self, results: &[f32]) {
        for [unit, share] in results.as_chunks().0 {
            self.shares[*unit as usize % UNITS] = Some(*share);
        }
    }
}
