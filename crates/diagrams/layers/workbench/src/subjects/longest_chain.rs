//! Proof of work, in which the longest chain wins, and the two attacks on it.
//!
//! Many attacks are also simulated in the background, for comparison with the closed-form results.
//! Like the closed forms, they assume that messages take no time. The honest miners therefore act as
//! a single miner.

use crate::Workbench;
use crate::attacks::Trials;
use crate::descriptor::Descriptor;
use crate::finding::Finding;
use crate::metrics::in_steps;
use crate::protocol::{Protocol, State};
use crate::setup::byzantine;
use consistency::analysis::mining;
use figure::{Metric, Verdict, VerdictStatus};
use i18n::tr;
use layers_shared::STEP;
use layers_shared::params::{MiningAttack, Params};
use machine::{NodeId, NodeSet, Time};
use protocols::byzantine::longest_chain::{self, Attack, LongestChain};
use protocols::consensus::Bit;
use sim::{Delay, Network, Setup, World};

/// The number of double-spend attempts in each work item.
const ATTEMPTS: u64 = 100;

/// The chain length at which a run ends.
const BLOCKS: u32 = 1_000;

/// An attacker gives up when its probability of catching up has fallen by this factor.
const GIVE_UP_FACTOR: f64 = 1_000.0;

/// The longest chain.
pub static LONGEST_CHAIN: Descriptor = Descriptor {
    has_byzantine: true,
    // A decision can be reversed, so the run does not end early.
    ending: |run| run,
    trials: Some(&ATTACKS),
    behaviour_objection: |_| {
        Some(tr!("Miners cast no votes, so attackers withhold blocks instead."))
    },
    verdicts: |bench| bench.consensus_verdicts(bench.finality()),
    metrics: |bench, _| bench.mining(),
    finding: |bench, general| {
        let metrics = bench.mining();
        let share = metrics.iter().find(|metric| metric.id == "theirs" && metric.amount.is_some());
        share.map_or(general, |share| Finding::SelfishShare(share.text()))
    },
    completion_title: tr!(const "Decided, but not final"),
    ..Descriptor::new(tr!(const "Longest chain"), |params, inputs| {
        Protocol::Chain(miners(params, inputs))
    })
};

static ATTACKS: Trials = Trials {
    applies: |params| params.byzantine > 0,
    run: run_attacks,
    metric: |params, trials| {
        let (id, label) = match params.mining {
            MiningAttack::Withhold => ("undone", tr!("successes in 10,000 attacks")),
            MiningAttack::Selfish => ("earned", tr!("attackers' share of 100,000 blocks")),
        };
        Metric::new(id, label, trials.percent()).unit("%")
    },
};

/// Returns the longest-chain protocol for miners of equal power.
fn miners(params: &Params, inputs: Vec<Bit>) -> LongestChain {
    let attack = match params.mining {
        MiningAttack::Withhold => Attack::Withhold,
        MiningAttack::Selfish => Attack::Selfish,
    };
    let miner_interval = STEP * params.every * params.processes;
    // The mean time to find a block: for one honest miner, and for all attackers together.
    let intervals = (miner_interval, miner_interval / params.byzantine.max(1));
    LongestChain {
        inputs,
        attackers: byzantine(params),
        attack,
        depth: params.depth as u32,
        intervals,
    }
}

/// Returns the fraction of double spends that succeed, or the selfish miner's fraction of the blocks.
fn run_attacks(params: &Params, seed: u64) -> f32 {
    // There are two miners: node 0 represents all attackers, and node 1 all honest miners.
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

fn percent(id: &'static str, label: &'static str, share: f64) -> Metric {
    Metric::new(id, label, Some(share * 100.0)).unit("%").decimals(2)
}

impl Workbench<'_> {
    /// Checks agreement under proof of work, where it can be violated but is never certain.
    fn finality(self) -> Verdict {
        let verdict = self.agreement();
        if verdict.status == VerdictStatus::Violated {
            return verdict;
        }
        let explanation = tr!("No decision has been undone, but a longer chain can still appear.");
        Verdict::new(verdict.id, tr!("agreement so far"), VerdictStatus::Unknown, explanation)
    }

    /// Returns the probabilities that describe the liveness and safety of the longest chain.
    fn mining(self) -> Vec<Metric> {
        let params = self.params;
        let attacker_share = params.byzantine as f64 / params.processes as f64;
        let depth = params.depth as u32;
        let steps_per_block = params.every as f64;
        let expected_honest_blocks = (1.0 - attacker_share) * in_steps(self.now) / steps_per_block;
        let confirmation = percent(
            "confirmed",
            tr!("probability of a decision by now"),
            // The cap keeps the display from rounding up to a certain 100 %.
            mining::confirmation_probability(expected_honest_blocks, depth).min(0.9999),
        );
        let attack_metrics = match params.mining {
            MiningAttack::Withhold => Self::double_spend_risks(attacker_share, depth),
            MiningAttack::Selfish => self.selfish_mining_shares(attacker_share),
        };
        [confirmation].into_iter().chain(attack_metrics).collect()
    }

    /// Returns the probability that a withheld chain reverses a decision (Rosenfeld 2012), and
    /// Nakamoto's estimate of it.
    fn double_spend_risks(attacker_share: f64, depth: u32) -> [Metric; 2] {
        let risk = |id, label, probability: f64| {
            percent(id, label, probability).decimals(if probability < 1e-3 { 6 } else { 2 })
        };
        [
            risk(
                "risk",
                tr!("probability of a reversal"),
                mining::double_spend_rosenfeld(attacker_share, depth),
            ),
            risk(
                "nakamoto",
                tr!("Nakamoto's estimate"),
                mining::double_spend_nakamoto(attacker_share, depth),
            ),
        ]
    }

    /// Returns the selfish miners' share of the blocks in an honest process's chain, and the share
    /// that their mining power predicts (Eyal & Sirer 2014, equation 8).
    fn selfish_mining_shares(self, attacker_share: f64) -> [Metric; 2] {
        // The attackers are taken alternately from both ends of the list of processes.
        let first_honest = NodeId(self.params.byzantine.div_ceil(2) as u8);
        let attacker_and_total_blocks = match self.run.playhead().state(first_honest) {
            Some(State::Chain(state)) => {
                (state.chain.by_attackers.into(), state.chain.length.into())
            }
            _ => (0, 0),
        };
        [
            Metric::percent(
                "theirs",
                tr!("attackers' share of this chain"),
                attacker_and_total_blocks,
            ),
            percent(
                "selfish",
                tr!("share predicted by Eyal and Sirer"),
                mining::selfish_mining_share(attacker_share),
            ),
        ]
    }
}
