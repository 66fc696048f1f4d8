//! The parameters of the undecided run.

use super::futures::WAIT_MAX;
use machine::NodeId;
use params::{choice, params};

choice! {
    /// The consensus protocol.
    pub enum Protocol {
        /// Each process waits for one other process in each phase, so one crash never blocks it. [Ben-Or 1983, protocol A]
        BenOr "ben-or" => "voting in rounds (Ben-Or)",
        /// Uses a failure detector that eventually stops suspecting one correct process.
        /// [Chandra & Toueg 1996, section 6.2]
        ChandraToueg "chandra-toueg" => "Chandra-Toueg (failure detector)",
        /// Wait for all inputs and decide the smallest. One crash can block it forever.
        WaitAll "wait-all" => "wait for all",
        /// Wait for one other input and decide the smaller of the two. Processes may disagree.
        WaitOne "wait-one" => "wait for one",
        /// Decide 0, even if no process proposed it.
        AlwaysZero "always-zero" => "always decide 0",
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

params! {
    /// The diagram of the undecided run.
    pub struct Params {
        /// The protocol that the three processes run. Every protocol must give up some property. [Fischer, Lynch & Paterson 1985, theorem 1]
        "protocol" protocol: Choice(Protocol) = Protocol::BenOr, label "protocol";
        /// The value that a process adopts after a round without a proposal. The theorem covers fixed rules, but not random coins.
        "coin" toss: Choice(CoinRule) = CoinRule::Zero, label "rule for a tied vote", when ("protocol", "ben-or");
        /// The input values of p1, p2 and p3.
        "inputs" inputs: Choice(Inputs) = Inputs::I110, label "inputs";
        /// The scheduler chooses each next message until you choose one yourself.
        "player" player: Choice(Player) = Player::Adversary, label "scheduler at the start";
        /// The process that crashed before its first step. The theorem allows at most one.
        "crashed" crashed: Choice(CrashedProcess) = CrashedProcess::None, label "crashed process";
        /// Timeouts eventually become reliable, so a process can wait for every process that has not crashed. Until then, the adversary can make them expire early. [Dwork, Lynch & Stockmeyer 1988]
        "clocks" clocks: Switch = false, label "eventually reliable timeouts", when ("protocol", "ben-or");
        /// The number of deliveries after which timeouts are reliable. No process knows this global stabilization time (GST).
        "gst" gst: Count("deliveries") = 12, in 1..=100, link 2_000, label "stabilization time", when ("clocks", "on");
        /// The number of deliveries after which no failure detector suspects the first running process. No process knows this number. Any other suspicion is possible at any time, and counts as a delivery. [Chandra & Toueg 1996, section 2.4, class ◇S]
        "accurate" accurate: Count("deliveries") = 12, in 1..=100, link 2_000, label "time until the detector is accurate", when ("protocol", "chandra-toueg");
        /// The number of deliveries that the adversary or the random scheduler makes.
        "len" length: Count("deliveries") = 24, in 1..=200, link 2_000, label "run length", group "Run", idle &[("player", "hand")];
        /// The number of other deliveries before the message m, in the picture that a link with proof=moments shows. It does not change the run.
        "wait" wait: Count("deliveries") = 0, in 0..=WAIT_MAX, label "delay of m", when ("player", "hand"), group "Run", advanced;
        /// The seed of all random choices in the run.
        "seed" seed: Seed = 7, label "seed", group "Run", idle &[("player", "adversary|hand"), ("coin", "zero|parity|own|pid")];
    }
}

impl Params {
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
