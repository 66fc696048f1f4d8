//! Nakamoto consensus: agreement by proof of work and the longest-chain rule.
//!
//! Follows S. Nakamoto, "Bitcoin: a peer-to-peer electronic cash system" (2008). A miner that finds
//! a block appends it to the longest chain it knows, and broadcasts the result. Blocks are found at
//! random, at a rate proportional to computing power. A block counts as decided once it is deep
//! enough in the chain (section 11).
//!
//! Each miner finds blocks as a Poisson process. A chain is reduced to its length, the value (0
//! or 1) in its first block and the number of blocks that attackers found. The attackers act as a
//! single miner. See [`Attack`].

use crate::byzantine::send_to_others;
use crate::consensus::{Bit, Consensus, Note};
use machine::{Effects, Event, Machine, NodeId, NodeSet, Time};
use std::fmt::{Display, Formatter, Result};

/// The number of bits in a random draw, and of fractional bits in its logarithm.
const BITS: u32 = 20;
/// ln 2 in fixed point, with [`BITS`] fractional bits.
const LN_2: u64 = 726_817;

/// The configuration, the same at every process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LongestChain {
    /// The value that each process would put in the first block.
    pub inputs: Vec<Bit>,
    /// The attackers. The first one mines with their combined power.
    pub attackers: NodeSet,
    /// The attackers' strategy.
    pub attack: Attack,
    /// The confirmation depth: the chain length at which the first block's value is decided.
    pub depth: u32,
    /// The mean time to find a block, for one honest process and for all attackers together.
    pub intervals: (Time, Time),
}

/// The attackers' mining strategy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Attack {
    /// A double spend. The attackers start with one pre-mined block and withhold a conflicting
    /// chain until it is the longer one and the honest miners have decided (M. Rosenfeld, "Analysis
    /// of hashrate-based double-spending", 2012, section 4).
    Withhold,
    /// Selfish mining. The attackers keep their lead secret and publish just in time to displace
    /// honest blocks (I. Eyal and E. G. Sirer, "Majority is not enough", FC 2014, algorithm 1).
    /// Honest miners keep the first of two equally long chains, so the attackers skip the partial
    /// publications that could only tie.
    Selfish,
}

/// A chain of blocks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Chain {
    /// The number of blocks.
    pub length: u32,
    /// The value in the first block.
    pub value: Bit,
    /// The number of blocks that attackers found.
    pub by_attackers: u32,
}

/// The state of one process.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct State {
    /// The longest public chain that the process knows. In a tie, it is the one seen first.
    pub chain: Chain,
    /// The chain that the process mines on. It differs from `chain` only for an attacker.
    pub mining_chain: Chain,
    /// True if the process keeps its new blocks secret.
    pub is_withholding: bool,
    decided: Option<Bit>,
}

/// Converts a uniform draw u into an exponentially distributed time, -mean * ln(1 - u). The
/// logarithm is computed bit by bit in integers.
fn exponential(mean: Time, draw: u32) -> Time {
    debug_assert!(draw < 1 << BITS);
    let tail: u32 = (1 << BITS) - draw;
    let exponent = tail.ilog2();
    // The mantissa lies in [1, 2). Squaring it doubles its logarithm, so the next bit of the
    // logarithm is 1 if the square reaches 2.
    const FRACTION_BITS: u32 = 30;
    let mut mantissa = u64::from(tail) << (FRACTION_BITS - exponent);
    let mut log2 = u64::from(exponent);
    for _ in 0..BITS {
        mantissa = (mantissa * mantissa) >> FRACTION_BITS;
        let bit = mantissa >> (FRACTION_BITS + 1);
        log2 = log2 << 1 | bit;
        mantissa >>= bit;
    }
    // 1 - u = tail / 2^BITS, so -log2(1 - u) = BITS - log2(tail).
    let negated_log2 = (u64::from(BITS) << BITS) - log2;
    let factor = (negated_log2 * LN_2) >> BITS;
    Time::us((mean.as_us() * factor) >> BITS)
}

impl LongestChain {
    /// Adds a block to the process's own chain.
    fn mine_block(&self, me: NodeId, state: &mut State, out: &mut Effects<Self>) {
        if state.mining_chain.length == 0 {
            state.mining_chain.value = self.inputs[me.index()];
        }
        state.mining_chain.length += 1;
        state.mining_chain.by_attackers += u32::from(self.attackers.contains(me));
        if !state.is_withholding {
            self.publish(me, state, out);
        }
    }

    fn publish(&self, me: NodeId, state: &mut State, out: &mut Effects<Self>) {
        debug_assert!(
            state.mining_chain.length >= state.chain.length,
            "a shorter chain is never published"
        );
        send_to_others(self, me, &state.mining_chain, out);
        self.adopt_chain(me, state, state.mining_chain, out);
    }

    /// Adopts a longer chain, and decides its value once the chain is deep enough. A later chain
    /// can overturn that decision.
    fn adopt_chain(&self, me: NodeId, state: &mut State, chain: Chain, out: &mut Effects<Self>) {
        if chain.length <= state.chain.length {
            return;
        }
        let before = std::mem::replace(&mut state.chain, chain);
        if !state.is_withholding {
            state.mining_chain = chain;
        }
        if self.attackers.contains(me) {
            return;
        }
        debug_assert!(!state.is_withholding, "honest miners publish every block");
        if before.length == 0 || before.value != chain.value {
            out.note(Note::Adopted(chain.value));
        }
        if chain.length >= self.depth && state.decided != Some(chain.value) {
            state.decided = Some(chain.value);
            out.note(Note::Decided(chain.value));
        }
    }

    /// Makes the attacker's move after an honest miner or the attacker has found a block.
    fn attack(
        &self,
        me: NodeId,
        state: &mut State,
        by_honest_miner: bool,
        out: &mut Effects<Self>,
    ) {
        debug_assert!(self.attackers.contains(me));
        let (public, own) = (state.chain.length, state.mining_chain.length);
        match self.attack {
            Attack::Withhold if state.is_withholding && public >= self.depth && own > public => {
                // Nobody has seen the secret chain, so its conflicting value can be filled in now.
                state.mining_chain.value = 1 - state.chain.value;
                state.is_withholding = false;
                self.publish(me, state, out);
            }
            // A selfish miner mines in public only during a tie, which this block has broken.
            Attack::Selfish if !state.is_withholding => state.is_withholding = true,
            // The honest chain is ahead, so give up the secret one.
            Attack::Selfish if own < public => state.mining_chain = state.chain,
            // The lead has shrunk to one block, which wins, or to a tie, which starts a race.
            Attack::Selfish if by_honest_miner && own <= public + 1 => {
                state.is_withholding = own > public;
                self.publish(me, state, out);
            }
            Attack::Withhold | Attack::Selfish => {}
        }
    }

    fn leads_attack(&self, me: NodeId) -> bool {
        self.attackers.iter().next() == Some(me)
    }
}

impl Machine for LongestChain {
    type State = State;
    type Disk = Option<State>;
    type Msg = Chain;
    type Timer = ();
    type Note = Note;

    fn boot(&self, me: NodeId, disk: Option<State>, out: &mut Effects<Self>) -> State {
        let is_withholding = self.leads_attack(me);
        if is_withholding || !self.attackers.contains(me) {
            // This draws the time until the first block. The result arrives as `Event::Chosen`.
            out.choose(1 << BITS);
        }
        let has_premined_block = is_withholding && self.attack == Attack::Withhold;
        let length = u32::from(has_premined_block);
        let mining_chain = Chain { length, value: 0, by_attackers: length };
        disk.unwrap_or(State { mining_chain, is_withholding, ..State::default() })
    }

    fn step(&self, me: NodeId, state: &mut State, event: Event<Self>, out: &mut Effects<Self>) {
        let attacks = self.leads_attack(me);
        // Only one attacker mines, so every chain that it receives is from an honest miner.
        let by_honest_miner = matches!(event, Event::Message { .. });
        match event {
            Event::Message { msg, .. } if msg.length > state.chain.length => {
                self.adopt_chain(me, state, msg, out);
            }
            Event::Timeout(()) => {
                self.mine_block(me, state, out);
                out.choose(1 << BITS);
            }
            Event::Chosen(draw) => {
                let (honest_mean, attacker_mean) = self.intervals;
                let wait = exponential(if attacks { attacker_mean } else { honest_mean }, draw);
                return out.set_timer((), wait..=wait);
            }
            Event::Message { .. } | Event::Command(_) => return,
        }
        if attacks {
            self.attack(me, state, by_honest_miner, out);
        }
    }

    /// Keeps the whole state, since all of it is on disk.
    fn crash(&self, state: State) -> Option<State> {
        Some(state)
    }
}

impl Consensus for LongestChain {
    fn inputs(&self) -> &[Bit] {
        &self.inputs
    }

    fn decision(state: &State) -> Option<Bit> {
        state.decided
    }
}

/// `3 blocks: 1`.
impl Display for Chain {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        let blocks = if self.length == 1 { "block" } else { "blocks" };
        write!(f, "{} {blocks}: {}", self.length, self.value)
    }
}

/// `4 blocks on 1`, then `, decided 1`.
impl Display for State {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        write!(f, "{} blocks on {}", self.chain.length, self.chain.value)?;
        self.decided.map_or(Ok(()), |value| write!(f, ", decided {value}"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn waiting_times_are_the_quantiles_of_an_exponential_distribution() {
        // For 1 - u = 1, 3/4, 1/2 and 1/16.
        for (sixteenths, us) in [(16, 0), (12, 287_682), (8, 693_147), (1, 2_772_589)] {
            let found = exponential(Time::s(1), (16 - sixteenths) << (BITS - 4));
            assert!(found.as_us().abs_diff(us) < 5, "{sixteenths}/16: {found}");
        }
    }
}
