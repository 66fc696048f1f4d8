//! Runs the scripts of the consensus protocols. Agreement and validity are checked at every step.

mod workbench;

use machine::{NodeId, NodeSet};
use protocols::byzantine::dolev_strong::DolevStrong;
use protocols::byzantine::oral_messages::OralMessages;
use protocols::byzantine::phase_king::PhaseKing;
use protocols::consensus::ben_or::{BenOr, Coin};
use protocols::consensus::chandra_toueg::{self, ChandraToueg};
use protocols::consensus::flood_set::FloodSet;
use protocols::consensus::naive::{NaiveConsensus, Rule};
use protocols::consensus::paxos::{self, Paxos, Proposers};
use protocols::consensus::rounds::{Faults, Rounds, SynchronousProtocol};
use protocols::consensus::two_phase_commit::{self, TwoPhaseCommit};
use protocols::consensus::{self, Bit, Consensus, Note, SafetyViolation};
use protocols::detector::{self, Detector};
use std::fmt::Display;
use suite::script::ScriptAdapter;

/// A consensus protocol that scripts can run.
trait Scriptable: Consensus<State: Display, Msg: Display> + Sized {
    /// Parses the arguments of `new`.
    fn from_args(args: &[&str]) -> Option<Self>;
    /// Returns the number of processes.
    fn processes(&self) -> usize {
        self.inputs().len()
    }
    /// Returns the values that validity allows as decisions.
    fn proposed(&self) -> Vec<Bit> {
        self.inputs().to_vec()
    }
    /// The timer called `name`.
    fn timer(name: &str) -> Option<Self::Timer>;
}

struct Adapter<M> {
    inputs: Vec<Bit>,
    decided: Vec<Option<Bit>>,
    protocol: std::marker::PhantomData<M>,
}

impl<M: Scriptable> ScriptAdapter for Adapter<M> {
    type M = M;

    fn new(args: &[&str]) -> Result<(Self, M, u8, u8), String> {
        let machine = M::from_args(args).ok_or("no such configuration")?;
        let (inputs, count) = (machine.proposed(), machine.processes());
        let adapter =
            Self { inputs, decided: vec![None; count], protocol: std::marker::PhantomData };
        Ok((adapter, machine, count as u8, count as u8))
    }

    fn timer(&self, _: NodeId, name: &str) -> Option<M::Timer> {
        M::timer(name)
    }

    /// Parses `suspect B` or `trust B`.
    fn command(&self, args: &[&str]) -> Option<u32> {
        let [action, node] = args else { return None };
        let node = NodeId(node.bytes().next()? - b'A');
        match *action {
            "suspect" => Some(detector::suspect(node)),
            "trust" => Some(detector::trust(node)),
            _ => None,
        }
    }

    fn message(&self, msg: &M::Msg) -> String {
        msg.to_string()
    }

    fn note(&self, note: &Note) -> String {
        note.to_string()
    }

    fn state(&self, state: &M::State) -> String {
        state.to_string()
    }

    fn check_invariants(&mut self, at: NodeId, states: &[Option<&M::State>]) -> Option<String> {
        let decision = states[at.index()].and_then(M::decision)?;
        let before = self.decided[at.index()].replace(decision);
        if before == Some(decision) {
            return None;
        }
        assert_eq!(before, None, "{at} decides twice");
        let violations =
            consensus::safety_violations(&self.inputs, self.decided.iter().copied().flatten());
        violations.first().map(|violation| match violation {
            SafetyViolation::Agreement => "agreement is violated".into(),
            SafetyViolation::Validity => "validity is violated".into(),
        })
    }
}

/// Parses a list such as `1,1,0`.
fn parse_bits(arg: &str) -> Option<Vec<Bit>> {
    arg.split(',').map(|bit| bit.parse().ok().filter(|bit| *bit < 2)).collect()
}

impl Scriptable for NaiveConsensus {
    fn from_args(args: &[&str]) -> Option<Self> {
        let [rule, inputs] = args else { return None };
        let rule = match *rule {
            "wait-all" => Rule::WaitAll,
            "wait-one" => Rule::WaitOne,
            "always-zero" => Rule::AlwaysZero,
            _ => return None,
        };
        Some(Self { rule, inputs: parse_bits(inputs)? })
    }

    fn timer(_: &str) -> Option<()> {
        None
    }
}

/// Arguments: the coin and the inputs, as in `local 1,1,0`. An extra, last node deals a common
/// coin.
impl Scriptable for BenOr {
    fn from_args(args: &[&str]) -> Option<Self> {
        let [coin, inputs] = args else { return None };
        let coin = match *coin {
            "zero" => Coin::Zero,
            "local" => Coin::Local,
            "common" => Coin::Common,
            "early" => Coin::CommonEarly,
            _ => return None,
        };
        Some(Self::new(parse_bits(inputs)?, 1, coin))
    }

    fn processes(&self) -> usize {
        self.nodes()
    }

    fn timer(_: &str) -> Option<()> {
        None
    }
}

impl Scriptable for Paxos {
    fn from_args(args: &[&str]) -> Option<Self> {
        let mut paxos = Self::new(parse_bits(args.first()?)?);
        for arg in &args[1..] {
            match *arg {
                "leader" => paxos.proposers = Proposers::Leader(Detector::Commanded),
                "quiet" => paxos.nacks = false,
                names => {
                    let nodes = names.bytes().map(|letter| NodeId(letter - b'A'));
                    paxos.proposers = Proposers::Any(nodes.collect::<NodeSet>());
                }
            }
        }
        Some(paxos)
    }

    fn timer(name: &str) -> Option<paxos::Timer> {
        (name == "retry").then_some(paxos::Timer::Retry)
    }
}

impl Scriptable for ChandraToueg {
    fn from_args(args: &[&str]) -> Option<Self> {
        let [inputs] = args else { return None };
        Some(Self { inputs: parse_bits(inputs)?, detector: Detector::Commanded })
    }

    fn timer(_: &str) -> Option<chandra_toueg::Timer> {
        None
    }
}

impl Scriptable for TwoPhaseCommit {
    fn from_args(args: &[&str]) -> Option<Self> {
        let [votes] = args else { return None };
        Some(Self::new(parse_bits(votes)?))
    }

    fn processes(&self) -> usize {
        self.processes()
    }

    /// Abort (0) is a valid decision for any votes.
    fn proposed(&self) -> Vec<Bit> {
        self.votes.iter().copied().chain([0]).collect()
    }

    fn timer(name: &str) -> Option<two_phase_commit::Timer> {
        match name {
            "deadline" => Some(two_phase_commit::Timer::VoteTimeout),
            "retry" => Some(two_phase_commit::Timer::Retry),
            _ => None,
        }
    }
}

/// A synchronous protocol that is configured by its inputs, process count and round count.
trait RoundBased: SynchronousProtocol<State: Display, Msg: Display> {
    fn configure(inputs: Vec<Bit>, processes: usize, rounds: u32) -> Self;
}

impl RoundBased for FloodSet {
    fn configure(inputs: Vec<Bit>, _: usize, rounds: u32) -> Self {
        Self { inputs, rounds }
    }
}

impl RoundBased for OralMessages {
    fn configure(inputs: Vec<Bit>, processes: usize, rounds: u32) -> Self {
        Self { order: [inputs[0]], processes, rounds }
    }
}

impl RoundBased for DolevStrong {
    fn configure(inputs: Vec<Bit>, processes: usize, rounds: u32) -> Self {
        Self { value: [inputs[0]], processes, rounds }
    }
}

impl RoundBased for PhaseKing {
    fn configure(inputs: Vec<Bit>, _: usize, rounds: u32) -> Self {
        Self { inputs, f: 1, phases: rounds / 2 }
    }
}

/// Arguments: `1,1,0 rounds=2 crash=AB` or `1 processes=4 rounds=2 byzantine=A`.
impl<P: RoundBased> Scriptable for Rounds<P> {
    fn from_args(args: &[&str]) -> Option<Self> {
        let inputs = parse_bits(args.first()?)?;
        let (mut rounds, mut processes) = (1, inputs.len());
        let mut faults = Faults::Crash(NodeSet::default());
        for arg in &args[1..] {
            let (key, value) = arg.split_once('=')?;
            let nodes = || value.bytes().map(|letter| NodeId(letter - b'A')).collect();
            match key {
                "rounds" => rounds = value.parse().ok()?,
                "processes" => processes = value.parse().ok()?,
                "crash" => faults = Faults::Crash(nodes()),
                "byzantine" => faults = Faults::Byzantine(nodes()),
                _ => return None,
            }
        }
        Some(Self { faults, ..Self::new(P::configure(inputs, processes, rounds)) })
    }

    fn processes(&self) -> usize {
        self.protocol.processes()
    }

    fn proposed(&self) -> Vec<Bit> {
        self.proposed()
    }

    fn timer(name: &str) -> Option<()> {
        (name == "round").then_some(())
    }
}

suite::scripts! {
    Adapter<NaiveConsensus>: naive_wait_all, naive_wait_one, naive_always_zero;
    Adapter<BenOr>: ben_or, ben_or_coins;
    Adapter<Paxos>: paxos_one_proposer, paxos_duel, paxos_value_survives, paxos_leader;
    Adapter<ChandraToueg>: chandra_toueg;
    Adapter<TwoPhaseCommit>: two_phase_commit;
    Adapter<Rounds<FloodSet>>: flood_set;
    Adapter<Rounds<OralMessages>>: oral_messages;
    Adapter<Rounds<DolevStrong>>: dolev_strong;
    Adapter<Rounds<PhaseKing>>: phase_king;
}
