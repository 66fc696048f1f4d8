//! Simulates many attacks on the longest chain in the background, for comparison with the
//! closed-form results. For the protocol of Cachin, Kursawe and Shoup (ABBA), it counts rounds instead.
//!
//! Like the closed forms, the mining runs assume that messages take no time. The honest miners
//! therefore act as a single miner.

use super::protocol::{Protocol, State};
use super::setup::{miners, simulation};
use figure::Metric;
use figure::work_items::WorkItems;
use i18n::tr;
use layers_shared::STEP;
use layers_shared::params::{MiningAttack, Params, Subject};
use machine::{NodeId, NodeSet, Time};
use protocols::byzantine::longest_chain::{self, LongestChain};
use sim::{Delay, Network, Setup, World};

/// The number of work items, and the number of double-spend attempts in each.
const WORK_ITEMS: usize = 100;
const ATTEMPTS: u64 = 100;
/// The chain length at which a run ends.
const BLOCKS: u32 = 1_000;
/// An attacker gives up when its probability of catching up has fallen by this factor.
const GIVE_UP_FACTOR: f64 = 1_000.0;

/// The largest system in which one run of ABBA is short enough for a work item.
const ABBA_PROCESSES_MAX: u64 = 31;
/// The number of steps after which a run of ABBA counts as undecided.
const ABBA_STEPS: u64 = 400;

/// The attack trials for one set of parameters, divided into work items.
pub struct AttackTrials {
    params: Params,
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
        let attacked = params.show == Subject::Chain && params.byzantine > 0;
        let counts_rounds = params.show == Subject::Cachin
            && params.processes <= ABBA_PROCESSES_MAX
            && params.byzantine <= (params.processes - 1) / 3;
        (attacked || counts_rounds).then(|| Self {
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
        if self.params.show == Subject::Cachin {
            return Metric::new("mean-rounds", tr!("mean rounds in 100 runs"), self.mean())
                .decimals(1)
                .auxiliary();
        }
        let sum: Option<f32> = self.shares.iter().copied().sum();
        let (id, label) = match self.params.mining {
            MiningAttack::Withhold => ("undone", tr!("successes in 10,000 attacks")),
            MiningAttack::Selfish => ("earned", tr!("attackers' share of 100,000 blocks")),
        };
        let percent = sum.map(|sum| f64::from(sum) * 100.0 / WORK_ITEMS as f64);
        Metric::new(id, label, percent).unit("%").decimals(1).auxiliary()
    }

    fn run_item(&self, item: usize) -> f32 {
        let seed = machine::hash_words(&[self.params.seed as u32, item as u32]);
        if self.params.show == Subject::Cachin {
            return abba_rounds(&Params { seed, length: ABBA_STEPS, ..self.params.clone() })
                .unwrap_or(0) as f32;
        }
        // There are two miners: node 0 represents all attackers, and node 1 all honest miners.
        let params = &self.params;
        let chain = miners(params, vec![1; 2]);
        let honest = params.processes - params.byzantine;
        let (one_honest_interval, attackers_interval) = chain.intervals;
        let intervals = (one_honest_interval / honest, attackers_interval);
        let protocol =
            Protocol::Chain(LongestChain { attackers: NodeSet::first(1), intervals, ..chain });
        let mut setup = Setup::new(protocol, 2, seed, Network::uniform(Delay::Fixed(Time::ZERO)));
        if params.mining == MiningAttack::Selfish {
            let end = race(&setup, &|_| false).mining_chain;
            return end.by_attackers as f32 / end.length as f32;
        }
        // Each block of deficit divides the probability of catching up by the honest miners' odds.
        // The floor keeps the deficit finite if they have no majority.
        let log_odds = libm::log(honest as f64 / params.byzantine as f64).max(0.01);
        let max_deficit = (libm::log(GIVE_UP_FACTOR) / log_odds) as u32 + 1;
        let successes = (0..ATTEMPTS).filter(|attempt| {
            setup.seed = seed.wrapping_add(*attempt);
            let gave_up = |attacker: &longest_chain::State| {
                attacker.chain.length > attacker.mining_chain.length + max_deficit
            };
            // The attacker stops withholding its chain once the double spend has succeeded.
            !race(&setup, &|attacker| !attacker.is_withholding || gave_up(attacker)).is_withholding
        });
        successes.count() as f32 / ATTEMPTS as f32
    }
}

/// Simulates ABBA, and returns the round by which all running honest processes have decided.
fn abba_rounds(params: &Params) -> Option<u32> {
    let setup = simulation(params);
    let mut world = World::new(&setup, &mut ());
    world.run(&setup, STEP * params.length, &mut ());
    let mut honest = NodeSet::first(setup.nodes).minus(setup.machine.byzantine()).iter();
    honest.try_fold(0, |latest, node| match world.state(node) {
        Some(State::Cachin(state)) => Some(state.decided?.0.max(latest)),
        _ => Some(latest),
    })
}

/// Simulates mining until `is_over` holds or the chain has [`BLOCKS`] blocks, and returns the
/// attacker's state.
fn race(
    setup: &Setup<Protocol>,
    is_over: &dyn Fn(&longest_chain::State) -> bool,
) -> longest_chain::State {
    let mut world = World::new(setup, &mut ());
    loop {
        world.next(setup, Time::MAX, &mut ());
        if let Some(State::Chain(state)) = world.state(NodeId(0))
            && (is_over(state) || state.mining_chain.length.max(state.chain.length) >= BLOCKS)
        {
            return state.clone();
        }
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
