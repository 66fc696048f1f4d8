//! The parameters of the undecided run.

use super::futures::WAIT_MAX;
use machine::NodeId;
use params::{choice, params};
use protocols::consensus::voters::Votes;

choice! {
    /// The consensus protocol.
    pub enum Protocol {
        /// Each process waits for one other process in each phase, so one crash never blocks it. [Ben-Or 1983, protocol A]
        BenOr "ben-or" => "Ben-Or (by default without its coin)",
        /// Uses a failure detector that eventually stops suspecting one correct process.
        /// [Chandra & Toueg 1996, section 6.2]
        ChandraToueg "chandra-toueg" => "Chandra-Toueg (failure detector)",
        /// Wait for all inputs and decide the smallest. One crash can block it forever.
        WaitAll "wait-all" => "wait for all",
        /// Wait for one other input and decide the smaller of the two. Processes may disagree.
        WaitOne "wait-one" => "wait for one",
        /// Decide 0, even if no process proposed it.
        AlwaysZero "always-zero" => "always decide 0",
        /// Four voters adopt the majority of the first three votes, and decide if all three agree. [Charron-Bost & Schiper 2009, OneThirdRule]
        Voters "voters" => "four voters",
    }
}

choice! {
    /// The value that a process adopts after a round without a proposal.
    pub enum CoinRule {
        /// Adopt 0. The protocol is deterministic.
        Zero "zero" => "always take 0",
        /// Adopt the round number modulo 2.
        Parity "parity" => "take the round's parity",
        /// Keep the current value. No initial configuration is bivalent, and one crash can block it.
        Own "own" => "keep the current value",
        /// Adopt the process number modulo 2. A crash of p1 can block the protocol.
        Pid "pid" => "take the process's parity",
        /// Each process tosses its own coin. [Ben-Or 1983]
        Local "local" => "toss one coin per process",
        /// All processes share one coin, which is revealed after two have seen their proposals. [Rabin 1983]
        Common "common" => "toss a common coin",
        /// The shared coin is revealed when the round begins, before the proposals are fixed.
        Early "early" => "a common coin, revealed early",
    }
}

choice! {
    /// The input values of p1, p2 and p3.
    pub enum Inputs {
        /// All 0.
        I000 "000" => "0 0 0",
        /// p3 has 1.
        I001 "001" => "0 0 1",
        /// p2 has 1.
        I010 "010" => "0 1 0",
        /// p1 has 0.
        I011 "011" => "0 1 1",
        /// p1 has 1.
        I100 "100" => "1 0 0",
        /// p2 has 0.
        I101 "101" => "1 0 1",
        /// p3 has 0.
        I110 "110" => "1 1 0",
        /// All 1.
        I111 "111" => "1 1 1",
    }
}

choice! {
    /// The scheduler, which chooses the next message.
    pub enum Player {
        /// Avoids a decision, but lets every process take steps.
        Adversary "adversary" => "adversary",
        /// Every possible delivery is equally likely.
        Random "chance" => "random",
        /// You choose each delivery.
        User "hand" => "you",
    }
}

choice! {
    /// The process that crashed before its first step.
    pub enum CrashedProcess {
        /// No process crashes.
        None "none" => "none",
        /// Process p1.
        P1 "p1" => "p1",
        /// Process p2.
        P2 "p2" => "p2",
        /// Process p3.
        P3 "p3" => "p3",
    }
}

choice! {
    /// The first votes of the four voters. The voters are alike, so only the number of 1s matters.
    pub enum FirstVotes {
        /// All vote 0.
        NoOne "0000" => "0 0 0 0",
        /// Only D votes 1.
        One "0001" => "0 0 0 1",
        /// Two vote against two.
        Two "0011" => "0 0 1 1",
        /// Only A votes 0.
        Three "0111" => "0 1 1 1",
        /// All vote 1.
        Four "1111" => "1 1 1 1",
    }
}

impl FirstVotes {
    /// Returns the votes of A, B, C and D.
    pub fn values(self) -> Votes {
        [3, 2, 1, 0].map(|later| u8::from(later < self as u8))
    }
}

choice! {
    /// The voter whose inbox the picture of a round shows.
    pub enum Followed {
        /// All four inboxes.
        All "all" => "all voters",
        /// Voter A.
        A "a" => "A",
        /// Voter B.
        B "b" => "B",
        /// Voter C.
        C "c" => "C",
        /// Voter D.
        D "d" => "D",
    }
}

impl Followed {
    /// Returns the voter, unless all are shown.
    pub fn voter(self) -> Option<NodeId> {
        (self as u8).checked_sub(1).map(NodeId)
    }
}

/// The protocols for three processes, whose runs are paths through a state graph.
const GAMES: &str = "ben-or|chandra-toueg|wait-all|wait-one|always-zero";

params! {
    /// The diagram of the undecided run.
    pub struct Params {
        /// The protocol that the processes run. Every protocol must give up some property. [Fischer, Lynch & Paterson 1985, theorem 1]
        "protocol" protocol: Choice(Protocol) = Protocol::BenOr, label "protocol";
        /// The value that a process adopts after a round without a proposal. The theorem covers fixed rules, but not random coins.
        "coin" toss: Choice(CoinRule) = CoinRule::Zero, label "rule for a tied vote", when ("protocol", "ben-or");
        /// The input values of p1, p2 and p3.
        "inputs" inputs: Choice(Inputs) = Inputs::I110, label "inputs", when ("protocol", GAMES);
        /// The scheduler chooses each next message until you choose one yourself.
        "player" player: Choice(Player) = Player::Adversary, label "scheduler at the start", when ("protocol", GAMES);
        /// The process that crashed before its first step. The theorem allows at most one.
        "crashed" crashed: Choice(CrashedProcess) = CrashedProcess::None, label "crashed process", when ("protocol", GAMES);
        /// Timeouts eventually become reliable, so a process can wait for every process that has not crashed. Until then, the adversary can make them expire early. [Dwork, Lynch & Stockmeyer 1988]
        "clocks" clocks: Switch = false, label "eventually reliable timeouts", when ("protocol", "ben-or");
        /// The number of deliveries after which timeouts are reliable. No process knows this global stabilization time (GST).
        "gst" gst: Count("deliveries") = 12, in 1..=100, link 2_000, label "stabilization time", when ("clocks", "on");
        /// The number of deliveries after which no failure detector suspects the first running process. No process knows this number. Any other suspicion is possible at any time, and counts as a delivery. [Chandra & Toueg 1996, section 2.4, class ◇S]
        "accurate" accurate: Count("deliveries") = 12, in 1..=100, link 2_000, label "time until the detector is accurate", when ("protocol", "chandra-toueg");
        /// The number of deliveries that the adversary or the random scheduler makes.
        "len" length: Count("deliveries") = 24, in 1..=200, link 2_000, label "run length", when ("protocol", GAMES), group "Run", idle &[("player", "hand")];
        /// The number of other deliveries before the message m, in the picture that a link with proof=moments shows. It does not change the run.
        "wait" wait: Count("deliveries") = 0, in 0..=WAIT_MAX, label "delay of m", when ("player", "hand"), group "Run", advanced;
        /// The seed of all random choices in the run.
        "seed" seed: Seed = 7, label "seed", group "Run", idle &[("player", "adversary|hand"), ("coin", "zero|parity|own|pid"), ("late", "adversary|hand")];
        /// The one who picks each voter's late vote. Your own choices take precedence. If only you pick, the other votes arrive in alphabetical order.
        "late" chooser: Choice(Player) = Player::Adversary, label "late votes picked by", when ("protocol", "voters");
        /// The votes of A, B, C and D in the first round.
        "votes" votes: Choice(FirstVotes) = FirstVotes::Two, label "first votes", when ("protocol", "voters");
        /// Each voter waits for the fourth vote until a timeout that exceeds every delay, and breaks a tie towards 0. It still decides only on three equal votes.
        "timeout" waits: Switch = false, label "wait for the late vote", when ("protocol", "voters");
        /// The number of rounds after which the run ends, unless all voters decide earlier.
        "rounds" rounds: Count("rounds") = 4, in 1..=12, label "run length", when ("protocol", "voters"), group "Run";
        /// The picture of a round shows only the votes that reach this voter. It does not change the run.
        "follow" followed: Choice(Followed) = Followed::All, label "inbox to show", when ("protocol", "voters"), group "Run", advanced;
    }
}

impl Params {
    /// Returns true if the four voters run, and no game of three processes.
    #[must_use]
    pub fn has_voters(&self) -> bool {
        self.protocol == Protocol::Voters
    }

    /// Returns the process that crashed before its first step, if any.
    #[must_use]
    pub fn crashed_process(&self) -> Option<NodeId> {
        (self.crashed as u8).checked_sub(1).map(NodeId)
    }

    /// Returns the number of deliveries after which clocks or failure detectors are reliable, if
    /// the protocol has any.
    #[must_use]
    pub fn stabilization_step(&self) -> Option<u32> {
        match self.protocol {
            Protocol::BenOr if self.clocks => Some(self.gst as u32),
            Protocol::ChandraToueg => Some(self.accurate as u32),
            _ => None,
        }
    }

    /// Returns true if the protocol runs an unbounded number of rounds.
    #[must_use]
    pub fn has_rounds(&self) -> bool {
        matches!(self.protocol, Protocol::BenOr | Protocol::ChandraToueg)
    }

    /// Returns true if the protocol has a random coin, clocks or a failure detector. The theorem
    /// does not apply then, and the question is how soon the processes decide.
    #[must_use]
    pub fn has_coin_or_oracle(&self) -> bool {
        let is_random = matches!(self.toss, CoinRule::Local | CoinRule::Common | CoinRule::Early);
        let has_coin = self.protocol == Protocol::BenOr && is_random;
        has_coin || self.stabilization_step().is_some()
    }

    /// Returns true if a process votes 0 after a round in which it has heard of no majority.
    pub fn defaults_to_zero(&self) -> bool {
        self.protocol == Protocol::BenOr && self.toss == CoinRule::Zero
    }
}
