//! The parameters: the assumptions of the map, and the configuration of the workbench.
//!
//! The *map* is a graph of limits, design patterns and implementations. The *workbench* simulates
//! one protocol, and counts time in *steps* of one message delay. The string before a field is its
//! key in links. `when` names the setting under which a parameter applies.

mod assumption;
mod choices;

pub use assumption::Assumption;
pub use choices::*;

use crate::{STEP, steps};
use checked_models::CrdtType;
use i18n::tr;
use machine::{Ratio, Time};
use params::{Link, Parameters, ms, params, percent, secs};

/// The `when` condition of the parameters that apply to every protocol, but not to the map.
const ANY_PROTOCOL: (&str, &str) = (
    "show",
    "pbft|hotstuff|bracha|coin|rabin|local|flood|close|chain|gossip|data|bank|commit|vote|txn|merkle|oral|signed|cachin",
);

/// The same condition without the quorum vote and the scripted runs, which have their own sizes.
const EXCEPT_VOTE: (&str, &str) = (
    "show",
    "pbft|hotstuff|bracha|coin|rabin|local|flood|close|chain|gossip|data|bank|commit|oral|signed|cachin",
);

/// The same condition without the generals, which also have their own size.
const SIZED_BY_N: (&str, &str) = (
    "show",
    "pbft|hotstuff|bracha|coin|rabin|local|flood|close|chain|gossip|data|bank|commit|cachin",
);

/// The setting with which the reader drives two-phase commit, and time is not counted in steps.
pub const MANUAL_START: (&str, &str) = ("start", "manual");

/// The maximum number of requests in a run.
pub const REQUESTS_MAX: u64 = 12;

/// The number of runs in the chain that proves that one round cannot tolerate a crash.
pub const CHAIN_RUNS: u64 = 21;

params! {
    /// The assumptions of the map and the configuration of the workbench.
    pub struct Params {
        /// The subject of the picture: the map, or a running protocol.
        "show" show: Choice(Subject) = Subject::Map, label "map or protocol to show";
        /// The limit on which the result reports. The path leads from it to design patterns and
        /// their implementations.
        "from" from: Choice(RouteStart) = RouteStart::Flp, label "limit", when ("show", "map");
        /// Messages and steps may take any time. Off: their delays have a known bound.
        "async" asynchrony: Switch = true,
            label "asynchrony", when ("show", "map"), group "Assumptions";
        /// Processes may crash.
        "crash" crashes: Switch = true,
            label "node crashes", when ("show", "map"), group "Assumptions";
        /// Some processes may behave arbitrarily, for example by sending conflicting messages.
        "lie" byzantine_faults: Switch = false,
            label "Byzantine faults", when ("show", "map"), group "Assumptions";
        /// Messages can be signed, and signatures cannot be forged.
        "sign" signatures: Switch = false,
            label "signatures", when ("show", "map"), group "Assumptions", advanced;
        /// Protocols make no random choices.
        "det" determinism: Switch = true,
            label "determinism", when ("show", "map"), group "Assumptions";
        /// Messages may be lost, so the network can be partitioned. The losses end at an unknown
        /// time.
        "loss" losses: Switch = true,
            label "message loss", when ("show", "map"), group "Assumptions";
        /// Clock drift has a known bound.
        "clock" clocks: Switch = false,
            label "bounded clock drift", when ("show", "map"), group "Assumptions", advanced;
        /// More than half of all processes are correct, or more than two thirds if there are
        /// Byzantine nodes. Off: all processes but one may be faulty.
        "most" majority: Switch = true,
            label "correct majority", when ("show", "map"), group "Assumptions";
        /// The bound on the share of faulty processes. Some protocols need more than a correct
        /// majority. The bound applies only if a majority is correct.
        "faulty" faulty: Choice(FaultBound) = FaultBound::Usual,
            label "bound on the faulty share", when ("show", "map"), group "Assumptions", advanced;
        /// The number of processes, named A, B, C and so on. You can type up to 100. A bare
        /// majority proposes 1, and the others propose 0. In two-phase commit, the first
        /// process is the coordinator, and the others are participants.
        "n" processes: Count("processes") = 4, in 4..=13, link 100,
            label "processes", when SIZED_BY_N, unless MANUAL_START, group "Processes";
        /// The number of Byzantine nodes: first A, then the last process, then B, and so on. Most
        /// protocols here tolerate fewer than a third. Among generals, the last processes are Byzantine.
        "f" byzantine: Count("nodes") = 1, in 0..=6, link 99,
            label "Byzantine nodes",
            when ("show", "pbft|hotstuff|bracha|coin|rabin|local|close|chain|oral|signed|cachin"),
            group "Processes";
        /// The behaviour of the Byzantine nodes.
        "how" how: Choice(ByzantineBehaviour) = ByzantineBehaviour::TwoFaced,
            label "Byzantine behaviour",
            when ("show", "pbft|hotstuff|bracha|coin|rabin|local|close|cachin"), group "Processes";
        /// The number of votes that a decision needs.
        "quorum" quorum: Choice(QuorumSize) = QuorumSize::Enough,
            label "quorum size",
            when ("show", "pbft|hotstuff|bracha|coin|local|cachin"), group "Processes";
        /// The rule that orders message deliveries.
        "sched" scheduler: Choice(Scheduler) = Scheduler::RoundRobin,
            label "scheduler", when ANY_PROTOCOL, group "Processes";
        /// Processes confirm their candidates before they reveal the coin, so that an adversary
        /// learns the coin too late. [MacBrough 2018]
        "bound" bound: Switch = false,
            label "value bound before the coin", when ("show", "coin"), group "Processes";
        /// Within the round-robin schedule, an adversary delays some messages by half a step. Some
        /// processes then see more votes for 0, and others more for 1.
        "order" ordered: Switch = true,
            label "adversarial message order", when ("show", "local"), group "Processes";
        /// The number k of different values that may be decided. The processes propose k + 1
        /// values.
        "k" values: Count("values") = 1, in 1..=3,
            label "distinct decisions allowed", when ("show", "flood"), group "Processes";
        /// The number of rounds with crashes. In each, k processes crash after sending to only one
        /// other process.
        "bad" bad: Count("rounds") = 1, in 0..=5,
            label "rounds with crashes", when ("show", "flood"), group "Processes";
        /// The round after which all processes decide. One more than the number of rounds with
        /// crashes is enough.
        "rounds" rounds: Count("rounds") = 4, in 1..=8,
            label "round limit", when ("show", "flood"), group "Processes";
        /// A process decides one round after a round in which it saw no new crash.
        "early" early: Switch = true,
            label "early decision", when ("show", "flood"), group "Processes";
        /// The number of requests to order. Several requests form a log, with a checkpoint after
        /// every second request and water marks four apart. [Castro & Liskov 1999]
        "requests" requests: Count("requests") = 1, in 1..=REQUESTS_MAX,
            label "requests", when ("show", "pbft"), group "Processes";
        /// The way in which rounds of votes are spread over views.
        "views" views: Choice(HotStuffMode) = HotStuffMode::Apart,
            label "HotStuff variant", when ("show", "hotstuff"), group "Processes";
        /// The strategy of the attacking miners.
        "attack" mining: Choice(MiningAttack) = MiningAttack::Withhold,
            label "attack", when ("show", "chain"), group "Processes";
        /// The chain length at which the value in the first block counts as decided.
        "deep" depth: Count("blocks") = 3, in 1..=12,
            label "confirmation depth", when ("show", "chain"), group "Processes";
        /// The mean time between two blocks of all miners together, in steps.
        "every" every: Count("steps") = 5, in 1..=60,
            label "block interval", when ("show", "chain"), group "Processes";
        /// The replicated data type.
        "type" data: Choice(CrdtType) = CrdtType::Counter,
            label "data type", when ("show", "data"), group "Processes";
        /// The data that replicas send to each other.
        "by" sends: Choice(ReplicationMode) = ReplicationMode::States,
            label "message content", when ("show", "data"), group "Processes";
        /// The rule by which a branch pays. The balance is 2 per branch. The branches have 1, 2, 3
        /// and 4 customers in turn, who each withdraw 1.
        "pay" pays: Choice(PaymentRule) = PaymentRule::Escrow,
            label "payment rule", when ("show", "bank"), group "Processes";
        /// Replicas merge updates so that order and duplication do not matter. Off: a replica adds,
        /// overwrites or inserts by position, and applies duplicates again.
        "join" joins: Switch = true,
            label "conflict-free merge", when ("show", "data"), group "Processes";
        /// The offset between the physical clocks of the first and the last process, as a share of
        /// a step. Only hybrid clocks use it.
        "skew" skew: Share = percent(20), in 0..=percent(100),
            label "clock skew", when ("show", "data"), group "Time";
        /// The exchange between a process and the random peer that it picks in each step.
        "meet" meet: Choice(GossipMode) = GossipMode::Both,
            label "gossip style", when ("show", "gossip"), group "Processes";
        /// The share of messages that is lost. Gossip and requests between branches are repeated,
        /// and PBFT and HotStuff try again in the next view. Two-phase commit repeats yes votes, and
        /// aborts after a timeout. The other protocols assume reliable
        /// channels, and may stall or disagree.
        "drop" loss: Share = 0, in 0..=percent(50), label "message loss", when ANY_PROTOCOL, group "Faults", fault;
        /// No message that is sent before this time is lost at random. A scenario's figure sets it to spare its preparation.
        "loss-from" loss_start: Duration = 0, in 0..=secs(60), link secs(3600), label "start of message loss", when ("show", "commit"), group "Faults", advanced, idle &[("drop", "0%")];
        /// The number of honest processes that crash, starting with the first. They count against
        /// the same fault bound as Byzantine nodes.
        "down" down: Count("processes") = 0, in 0..=6, link 99,
            label "node crashes", when EXCEPT_VOTE, unless MANUAL_START, group "Faults";
        /// The step in which the processes crash. They crash halfway through it.
        "when" crash_step: Count("steps") = 1, in 1..=60,
            label "crash step", when EXCEPT_VOTE, unless MANUAL_START, group "Faults";
        /// The time that the first leader has to reach a decision, in steps. It doubles with each
        /// new leader. In two-phase commit, it limits the wait for the votes, and for the request
        /// to prepare.
        "wait" timeout: Count("steps") = 9, in 2..=60,
            label "timeout", when ("show", "pbft|hotstuff|commit"), unless MANUAL_START, group "Time";
        /// The moment at which a replica starts the timer of a view that it has requested.
        "timer" timer: Choice(TimerStart) = TimerStart::Request,
            label "view-change timer start", when ("show", "pbft"), group "Time", advanced;
        /// The share of a step by which a message may arrive early.
        "spread" spread: Share = percent(0), in 0..=percent(90),
            label "delay spread", when ANY_PROTOCOL, group "Time", advanced;
        /// The global stabilization time, in steps. Before it, messages may take any time. [Dwork,
        /// Lynch & Stockmeyer 1988]
        "gst" gst: Count("steps") = 0, in 0..=60,
            label "stabilization time (GST)", when ANY_PROTOCOL, unless MANUAL_START, group "Time";
        /// The maximum length of the run in steps. Most runs end once all processes have decided.
        "len" length: Count("steps") = 60, in 10..=400,
            label "run length", when ANY_PROTOCOL, unless MANUAL_START, group "Time", advanced;
        /// The seed for all random choices in the run.
        "seed" seed: Seed = 7, label "seed", when ANY_PROTOCOL, group "Time";
        /// The number of participants that cannot commit and vote no, starting with the last. One
        /// no vote aborts the transaction.
        "veto" vetoes: Count("participants") = 0, in 0..=3, link 99,
            label "participants that vote no", when ("show", "commit"), group "Processes";
        /// The number of processes that vote. Agreement needs three, or four if one is Byzantine.
        "voters" voters: Count("processes") = 3, in 2..=7,
            label "voting processes", when ("show", "vote"), group "Processes";
        /// The number of processes that propose 0, starting with the first. The others propose 1.
        "zeros" zeros: Count("processes") = 1, in 0..=3, link 7,
            label "processes that propose 0", when ("show", "vote"), group "Processes";
        /// The process that crashes before it votes.
        "dead" crashed_voter: Choice(Voter) = Voter::None,
            label "crashing process", when ("show", "vote"), group "Faults";
        /// The process that sends the vote 0 to the first half of the processes, and 1 to the rest.
        "byz" byzantine_voter: Choice(Voter) = Voter::None,
            label "Byzantine process", when ("show", "vote"), group "Faults";
        /// The extra delay between the first and the last process. A process waits 2.5 steps for
        /// all votes.
        "slow" slow_steps: Count("steps") = 0, in 0..=9,
            label "extra delay of the slow link", when ("show", "vote"), group "Faults";
        /// The number of generals, including the commander A. Oral messages need more than three
        /// times as many generals as Byzantine nodes.
        "generals" generals: Count("processes") = 3, in 3..=7,
            label "generals", when ("show", "oral|signed"), group "Processes";
        /// The commander is honest, and orders 1. Off: it is one of the Byzantine nodes, and gives
        /// conflicting orders.
        "loyal" honest_commander: Switch = true,
            label "honest commander", when ("show", "oral|signed"), group "Processes";
        /// With f Byzantine nodes, the generals decide after f rounds instead of f + 1. They always
        /// take at least one round.
        "short" omits_round: Switch = false,
            label "one round too few", when ("show", "oral|signed"), group "Processes";
        /// A vote counts only with signatures that prove that the rules allow it.
        "justify" justified: Switch = true,
            label "justified votes", when ("show", "cachin"), group "Processes";
        /// The main picture shows the state of each round's coin instead of the messages.
        "lifecycle" lifecycle: Switch = false,
            label "lifecycle of the coin", when ("show", "coin|rabin|cachin"), group "Processes";
        /// The isolation level that the store provides.
        "isolation" isolation: Choice(IsolationChoice) = IsolationChoice::Snapshot,
            label "isolation level", when ("show", "txn"), group "Processes";
        /// The anomaly that the two transactions try to provoke.
        "anomaly" anomaly: Choice(Anomaly) = Anomaly::WriteSkew,
            label "anomaly to provoke", when ("show", "txn"), group "Processes";
        /// The number of leaves in the Merkle tree. You can type up to 65,536.
        "leaves" leaves: Count("leaves") = 8, in 2..=64, link 65_536,
            label "tree size", when ("show", "merkle"), group "Processes";
        /// The leaf that the verifier requests, counted from 0.
        "leaf" leaf: Count("") = 0, in 0..=63, link 65_535,
            label "requested leaf", when ("show", "merkle"), group "Processes";
        /// The prover alters the requested leaf, and recomputes its tree.
        "tamper" is_altered: Switch = false,
            label "altered leaf", when ("show", "merkle"), group "Faults";
        /// The verifier has the root hash from a trusted source. Off: it uses the prover's root.
        "root" has_trusted_root: Switch = true,
            label "trusted root", when ("show", "merkle"), group "Processes";
        /// The bank has only two branches, and a balance of 2. A has one customer, and B has two.
        "two" has_two_branches: Switch = false,
            label "only two branches", when ("show", "bank"), group "Processes";
        /// The pictures show all servers as one store, and hide the messages and faults inside it.
        "outside" is_seen_from_outside: Switch = false,
            label "servers as one store", when ("show", "txn"), group "Processes";
        /// A run in the chain that proves that one round cannot tolerate a crash. It sets the
        /// proposals and the crash, and the main picture shows its part of the chain. 0 turns the chain off.
        "chain" chain_run: Count("") = 0, in 0..=CHAIN_RUNS,
            label "run in the chain", when ("show", "flood"), group "Processes";
        /// The sketch and the sequence show only the messages that deliver the value 0.
        "zero" follows_zero: Switch = false,
            label "only the path of the 0", when ("show", "flood"), group "Processes";
        /// The way in which the transaction starts. A manual start also makes all timeouts manual.
        "start" start: Choice(CommitStart) = CommitStart::Automatic,
            label "start of the transaction", when ("show", "commit"), group "Processes";
        /// The number of participants of two-phase commit, named B, C and so on. A is the
        /// coordinator.
        "participants" participants: Count("participants") = 2, in 2..=5,
            label "participants", when MANUAL_START, group "Processes";
        /// The longest time that a message takes. It replaces the step of the other settings.
        "lat" latency: Duration = ms(20), in ms(1)..=ms(500), link secs(2), log,
            label "latency", when MANUAL_START, group "Time";
    }
}

impl Params {
    /// Returns true if the reader drives two-phase commit, in a run that counts time.
    pub fn is_manual(&self) -> bool {
        self.show == Subject::Commit && self.start == CommitStart::Manual
    }

    /// Returns the longest time that a timely message takes.
    pub fn step(&self) -> Time {
        if self.is_manual() { self.latency } else { STEP }
    }

    /// Returns the function that formats a time or a duration of the run.
    pub fn time_format(&self) -> fn(Time) -> String {
        if self.is_manual() { |time| scene::number::duration(time.as_us()) } else { steps }
    }

    /// Returns the parameters of an example's query, combined with the current assumptions of the
    /// map.
    pub fn for_example(&self, query: &str) -> Self {
        let (mut example, _) = Self::from_pairs(&Link::parse(query).0.pairs);
        for (index, spec) in Self::SPECS.iter().enumerate() {
            if spec.when == Some(("show", "map")) {
                example.set(index, self.get(index));
            }
        }
        example
    }

    /// Returns true if the user makes this assumption.
    pub fn assumes(&self, assumption: Assumption) -> bool {
        match assumption {
            Assumption::Asynchrony => self.asynchrony,
            Assumption::Crashes => self.crashes,
            Assumption::Byzantine => self.byzantine_faults,
            Assumption::Signatures => self.signatures,
            Assumption::Determinism => self.determinism,
            Assumption::Losses => self.losses,
            Assumption::Clocks => self.clocks,
            Assumption::FaultyBelow(k) => {
                let no_faults = !self.crashes && !self.byzantine_faults;
                no_faults || (self.majority && k <= self.processes_per_fault())
            }
        }
    }

    /// Returns the k of the assumed bound n > k f.
    fn processes_per_fault(&self) -> u8 {
        match self.faulty {
            FaultBound::Usual if !self.byzantine_faults => 2,
            FaultBound::Usual | FaultBound::Third => 3,
            FaultBound::Quarter => 4,
            FaultBound::Fifth => 5,
            FaultBound::Tenth => 10,
        }
    }
}

/// Returns the message key that names an assumption, or its opposite if `holds` is false. The key is
/// also the id in the assumption's target, which stories use.
pub fn assumption_key(assumption: Assumption, holds: bool) -> &'static str {
    match (assumption, holds) {
        (Assumption::Asynchrony, true) => tr!(const "asynchrony"),
        (Assumption::Asynchrony, false) => tr!(const "bounded delays"),
        (Assumption::Crashes, true) => tr!(const "crashes"),
        (Assumption::Crashes, false) => tr!(const "no crashes"),
        (Assumption::Byzantine, true) => tr!(const "Byzantine nodes"),
        (Assumption::Byzantine, false) => tr!(const "honest nodes"),
        (Assumption::Signatures, true) => tr!(const "signatures"),
        (Assumption::Signatures, false) => tr!(const "unsigned messages"),
        (Assumption::Determinism, true) => tr!(const "determinism"),
        (Assumption::Determinism, false) => tr!(const "randomness"),
        (Assumption::Losses, true) => tr!(const "message loss"),
        (Assumption::Losses, false) => tr!(const "reliable links"),
        (Assumption::Clocks, true) => tr!(const "bounded clock drift"),
        (Assumption::Clocks, false) => tr!(const "no clocks"),
        (Assumption::FaultyBelow(..=2), true) => tr!(const "a correct majority"),
        (Assumption::FaultyBelow(3), true) => "n > 3f",
        (Assumption::FaultyBelow(4), true) => "n > 4f",
        (Assumption::FaultyBelow(5), true) => "n > 5f",
        (Assumption::FaultyBelow(_), true) => "n > 10f",
        (Assumption::FaultyBelow(_), false) => tr!(const "no bound on faults"),
    }
}
