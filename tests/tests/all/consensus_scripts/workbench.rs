//! The scripts of coins, mining, gossip and replicated data.

use super::{Adapter, Scriptable, parse_bits};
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

/// Arguments: the inputs; every coin shows 1.
impl Scriptable for CommonCoin {
    fn from_args(args: &[&str]) -> Option<Self> {
        Some(Self { confirms_candidates: true, ..Self::new(parse_bits(args.first()?)?, u64::MAX) })
    }

    fn timer(_: &str) -> Option<()> {
        None
    }
}

/// Arguments: the inputs; every coin shows 0.
impl Scriptable for Rabin {
    fn from_args(args: &[&str]) -> Option<Self> {
        Some(Self { inputs: parse_bits(args.first()?)?, coins: 0 })
    }

    fn timer(_: &str) -> Option<()> {
        None
    }
}

/// Arguments: the inputs.
impl Scriptable for LocalCoin {
    fn from_args(args: &[&str]) -> Option<Self> {
        Some(Self::new(parse_bits(args.first()?)?))
    }

    fn timer(_: &str) -> Option<()> {
        None
    }
}

/// Arguments: the inputs, in hundredths.
impl Scriptable for ApproximateAgreement {
    fn from_args(args: &[&str]) -> Option<Self> {
        args.iter().map(|arg| arg.parse().ok()).collect::<Option<_>>().map(Self::new)
    }

    /// The decision bit only signals termination, so both values are valid.
    fn proposed(&self) -> Vec<u8> {
        vec![0, 1]
    }

    fn timer(_: &str) -> Option<()> {
        None
    }
}

/// Arguments: the inputs; A mines selfishly.
impl Scriptable for LongestChain {
    fn from_args(args: &[&str]) -> Option<Self> {
        Some(Self {
            inputs: parse_bits(args.first()?)?,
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

/// Arguments: one bit per process, which is 1 if it starts with the rumour.
impl Scriptable for Gossip {
    fn from_args(args: &[&str]) -> Option<Self> {
        Some(Self {
            inputs: parse_bits(args.first()?)?,
            exchange: Exchange::PushPull,
            round: ROUND,
            rounds: 9,
        })
    }

    fn timer(name: &str) -> Option<()> {
        (name == "round").then_some(())
    }
}

/// Arguments: the number of replicas of a shopping cart.
impl Scriptable for OperationBasedCrdt {
    fn from_args(args: &[&str]) -> Option<Self> {
        let (inputs, data) =
            (vec![1; args.first()?.parse().ok()?], CrdtValue::Set(Vec::new(), Vec::new()));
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

/// Arguments: `merge` or `escrow`. The bank has two branches and a balance of 2.
impl Scriptable for Bank {
    fn from_args(args: &[&str]) -> Option<Self> {
        let rule = if args == ["merge"] { Rule::Merge } else { Rule::Escrow };
        Some(Self { inputs: vec![1; 2], share: 1, rule, round: ROUND })
    }

    fn timer(name: &str) -> Option<()> {
        (name == "round").then_some(())
    }
}

suite::scripts! {
    Adapter<CommonCoin>: common_coin;
    Adapter<Rabin>: rabin;
    Adapter<LocalCoin>: local_coin;
    Adapter<ApproximateAgreement>: approximate;
    Adapter<LongestChain>: selfish_mining;
    Adapter<Gossip>: gossip;
    Adapter<OperationBasedCrdt>: cart;
    Adapter<Bank>: escrow;
}
