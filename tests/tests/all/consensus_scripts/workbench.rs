//! The scripts of coins, mining, gossip and replicated data.

use super::{Speaker, Spoken, bits};
use machine::{NodeSet, Time};
use protocols::byzantine::approximate::ApproximateAgreement;
use protocols::byzantine::common_coin::CommonCoin;
use protocols::byzantine::local_coin::LocalCoin;
use protocols::byzantine::longest_chain::{Attack, LongestChain};
use protocols::byzantine::rabin::Rabin;
use protocols::consensus::gossip::{Exchange, Gossip};
use protocols::crdt::escrow::{Bank, Rule};
use protocols::crdt::operations::OperationBasedCrdt;
use protocols::crdt::{CrdtValue, StateBasedCrdt};

const ROUND: Time = Time::s(1);

/// The inputs; every coin shows 1.
impl Spoken for CommonCoin {
    fn read(words: &[&str]) -> Option<Self> {
        Some(Self { bound: true, ..Self::new(bits(words.first()?)?, u64::MAX) })
    }

    fn timer(_: &str) -> Option<()> {
        None
    }
}

/// The inputs; every coin shows 0.
impl Spoken for Rabin {
    fn read(words: &[&str]) -> Option<Self> {
        Some(Self { inputs: bits(words.first()?)?, coins: 0 })
    }

    fn timer(_: &str) -> Option<()> {
        None
    }
}

/// The inputs.
impl Spoken for LocalCoin {
    fn read(words: &[&str]) -> Option<Self> {
        Some(Self::new(bits(words.first()?)?))
    }

    fn timer(_: &str) -> Option<()> {
        None
    }
}

/// The inputs, in hundredths.
impl Spoken for ApproximateAgreement {
    fn read(words: &[&str]) -> Option<Self> {
        words.iter().map(|word| word.parse().ok()).collect::<Option<_>>().map(Self::new)
    }

    /// It only says that it has ended.
    fn proposed(&self) -> Vec<u8> {
        vec![0, 1]
    }

    fn timer(_: &str) -> Option<()> {
        None
    }
}

/// The inputs; A mines selfishly.
impl Spoken for LongestChain {
    fn read(words: &[&str]) -> Option<Self> {
        Some(Self {
            inputs: bits(words.first()?)?,
            attackers: NodeSet::first(1),
            attack: Attack::Selfish,
            depth: 6,
            intervals: (ROUND, ROUND),
        })
    }

    fn timer(name: &str) -> Option<()> {
        (name == "block").then_some(())
    }
}

/// Who knows the rumour.
impl Spoken for Gossip {
    fn read(words: &[&str]) -> Option<Self> {
        Some(Self {
            inputs: bits(words.first()?)?,
            exchange: Exchange::PushPull,
            round: ROUND,
            rounds: 9,
        })
    }

    fn timer(name: &str) -> Option<()> {
        (name == "round").then_some(())
    }
}

/// The number of replicas of a cart.
impl Spoken for OperationBasedCrdt {
    fn read(words: &[&str]) -> Option<Self> {
        let (inputs, data) =
            (vec![1; words.first()?.parse().ok()?], CrdtValue::Set(Vec::new(), Vec::new()));
        Some(Self(StateBasedCrdt {
            inputs,
            data,
            updates: 2,
            joins: true,
            round: ROUND,
            rounds: 9,
        }))
    }

    fn timer(name: &str) -> Option<()> {
        (name == "round").then_some(())
    }
}

/// `merge` or `escrow`, of two branches with a balance of 2.
impl Spoken for Bank {
    fn read(words: &[&str]) -> Option<Self> {
        let rule = if words == ["merge"] { Rule::Merge } else { Rule::Escrow };
        Some(Self { inputs: vec![1; 2], share: 1, rule, round: ROUND })
    }

    fn timer(name: &str) -> Option<()> {
        (name == "round").then_some(())
    }
}

suite::scripts! {
    Speaker<CommonCoin>: common_coin;
    Speaker<Rabin>: rabin;
    Speaker<LocalCoin>: local_coin;
    Speaker<ApproximateAgreement>: approximate;
    Speaker<LongestChain>: selfish_mining;
    Speaker<Gossip>: gossip;
    Speaker<OperationBasedCrdt>: cart;
    Speaker<Bank>: escrow;
}
