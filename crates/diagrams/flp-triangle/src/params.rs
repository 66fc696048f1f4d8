//! The parameters of the FLP triangle.

use machine::{Ratio, Time};
use params::{choice, ms, params, percent, secs};

choice! {
    /// The property that the protocol gives up. It mirrors the five switches.
    pub enum GivenUp {
        /// Keep every property. No protocol can guarantee them all.
        Nothing "none" => "nothing (some runs never end)",
        /// Processes may decide differently.
        Safety "safe" => "safety",
        /// Processes may never decide.
        Liveness "live" => "liveness",
        /// Message delays are bounded, so the protocol can use timeouts.
        Asynchrony "async" => "asynchrony",
        /// Processes may toss coins.
        Determinism "det" => "determinism (toss coins)",
        /// The protocol assumes that no process crashes.
        Crash "crash" => "crash tolerance",
    }
}

choice! {
    /// The timing guarantee that replaces asynchrony.
    pub enum Timing {
        /// Message delays are bounded after a time that no process knows. [Dwork, Lynch & Stockmeyer 1988]
        Partial "partial" => "eventually",
        /// Message delays are always bounded, and all processes move in rounds.
        Always "always" => "always",
    }
}

choice! {
    /// The part of safety that is given up.
    pub enum DroppedProperty {
        /// Two processes may decide differently.
        Agreement "agreement" => "agreement",
        /// Processes may decide a value that no process proposed.
        Validity "validity" => "validity",
    }
}

choice! {
    /// The process that crashes.
    pub enum Victim {
        /// The process whose crash matters most to this protocol.
        WorstCase "auto" => "worst case",
        /// No process crashes unless you crash one.
        None "none" => "none",
        /// Process A crashes.
        A "a" => "A",
        /// Process B crashes.
        B "b" => "B",
        /// Process C crashes.
        C "c" => "C",
    }
}

choice! {
    /// The schedule in which two proposers of Paxos compete.
    pub enum Competition {
        /// No proposers compete, and the properties select the protocol.
        Off "off" => "off",
        /// One proposer's value is chosen, and the other proposer must adopt it.
        Adoption "adopt" => "one adopts the other's value",
        /// Each proposer keeps overtaking the other's ballot, and no value is ever chosen.
        Duel "duel" => "they duel forever",
        /// The first proposer finishes its ballot. The second starts before it hears of the decision.
        Turns "turns" => "one starts after the other",
    }
}

choice! {
    /// The rule of Paxos that competing proposers run without.
    pub enum MissingRule {
        /// Paxos keeps all its rules.
        None "none" => "none",
        /// A process accepts a value even if it has promised a higher ballot.
        Promise "promise" => "keeping promises",
        /// A proposer asks for its own value even if a promise reports an accepted value.
        Adoption "adoption" => "adopting a reported value",
    }
}

choice! {
    /// The way in which the protocol is selected.
    pub enum Selection {
        /// The properties select the protocol, which runs by itself.
        Auto "auto" => "selected by the properties",
        /// Single-decree Paxos runs, and a process proposes only on command.
        Paxos "paxos" => "Paxos with manual proposals",
    }
}

const WITH_VOTERS: &[(&str, &str)] = &[("voters", "on")];

params! {
    /// The FLP triangle.
    pub struct Params {
        /// Messages and steps can take any time, and processes have no clocks. When off, the protocol may use timeouts.
        "async" asynchrony: Switch = true, label "asynchrony", when ("protocol", "auto"), group "Properties", advanced;
        /// One process may crash at any time. When off, the protocol assumes that no process crashes.
        "crash" crash: Switch = true, label "crash tolerance", when ("protocol", "auto"), group "Properties";
        /// A process's actions depend only on its input and the messages it receives. When off, it may toss coins.
        "det" deterministic: Switch = true, label "determinism", when ("protocol", "auto"), group "Properties";
        /// No two processes decide differently (agreement), and the decided value was proposed (validity).
        "safe" safety: Switch = true, label "safety", when ("protocol", "auto"), group "Properties", advanced;
        /// Every process that does not crash eventually decides (termination).
        "live" termination: Switch = true, label "liveness", when ("protocol", "auto"), group "Properties", advanced;
        /// The timing guarantee that replaces asynchrony.
        "time" timing: Choice(Timing) = Timing::Partial, label "bounded delays", when ("async", "off"), group "Properties", idle WITH_VOTERS;
        /// The part of safety that is given up.
        "lose" lost: Choice(DroppedProperty) = DroppedProperty::Agreement, label "part of safety to give up", when ("safe", "off"), group "Properties";
        /// The number of processes. Unless proposals are manual, a bare majority proposes 1, and the others propose 0.
        "n" processes: Count("processes") = 3, in 3..=7, label "processes", when ("voters", "off"), group "Protocol";
        /// The one-way delay of a message: the mean if delays are unbounded, and otherwise the bound.
        "lat" latency: Duration = ms(20), in ms(2)..=ms(200), link secs(1), log, label "latency", group "Network";
        /// The process that crashes to show that the protocol tolerates a crash. The adversary's endless run has no such crash.
        "who" victim: Choice(Victim) = Victim::WorstCase, label "crashing process", when ("crash", "on"), group "Faults", advanced, idle WITH_VOTERS;
        /// The time of the crash.
        "at" crash_at: Duration = ms(10), in 0..=secs(1), link secs(60), label "crash time", when ("crash", "on"), group "Faults", advanced;
        /// The global stabilization time (GST), after which message delays are bounded. [Dwork, Lynch & Stockmeyer 1988]
        "gst" gst: Duration = ms(300), in 0..=secs(2), link secs(60), label "stabilization time", when ("async", "off"), group "Network", idle WITH_VOTERS;
        /// How far below the bound a message's delay can be.
        "spread" spread: Share = percent(50), in 0..=percent(90), label "delay spread", when ("async", "off"), group "Network", idle WITH_VOTERS;
        /// The length of the run.
        "len" length: Duration = secs(1), in ms(200)..=secs(10), link secs(60), log, label "run length", group "Run";
        /// The seed of all random choices in the run.
        "seed" seed: Seed = 7, label "seed", group "Run", advanced;
        /// The one property to give up. If several are switched off, this shows the one that determines the protocol. The page has a button for each corner of the triangle, and shows `none` as liveness.
        "give" given_up: Choice(GivenUp) = GivenUp::Nothing, label "property to give up", when ("protocol", "auto"), group "Properties", buttons &["live|none", "safe", "async"];
        /// The share of messages that are lost. Any loss is outside the theorem's model, in which every message arrives.
        "loss" loss: Share = 0, in 0..=percent(50), label "message loss", group "Faults", fault;
        /// No message that is sent before this time is lost at random. A scenario's figure sets it to spare its preparation.
        "loss-from" loss_start: Duration = 0, in 0..=secs(60), link secs(3600), label "start of message loss", when ("protocol", "paxos"), group "Faults", advanced, idle &[("loss", "0%")];
        /// Processes that crash in addition to the example's own crash, if it has one. The theorem's model allows one crash in total.
        "down" extra_crashes: Count("") = 0, in 0..=2, label "additional crashes", when ("protocol", "auto"), group "Faults", advanced;
        /// The additional crashes happen at the start, before those processes have sent a message.
        "silent" silent_crashes: Switch = false, label "crash before sending", when ("protocol", "auto"), group "Faults", advanced;
        /// The total number of processes that crash, including the example's own crash. It sets the other crash settings. In a link, it can only add crashes to them.
        "crashes" crashes: Count("") = 0, in 0..=2, link 3, label "node crashes", when ("protocol", "auto"), group "Faults";
        /// Runs Paxos without a leader, so that the proposers A and C compete. This gives up liveness, and needs three processes.
        "paxos" competition: Choice(Competition) = Competition::Off, label "competing Paxos proposers", when ("protocol", "auto"), group "Protocol";
        /// Giving up a property keeps the adversary, and adds no crash. Without asynchrony, the processes keep their rules of voting, and wait for a timeout that exceeds every delay. It is off by default for the four voters, for Paxos without a leader, and if `time`, `gst`, `spread`, `states` or `who` is changed.
        "same" keeps_adversary: Switch = true, label "same adversary whichever property is given up", when ("protocol", "auto"), group "Protocol", unlisted;
        /// If delays are bounded only eventually, the main picture shows the states of the network before and after its stabilization time.
        "states" shows_stabilization: Switch = false, label "states of stabilization", when ("async", "off"), group "Network", advanced, idle WITH_VOTERS;
        /// Disables one rule of Paxos, so that some schedules choose two values. [Lamport 2001]
        "without" missing_rule: Choice(MissingRule) = MissingRule::None, label "disabled Paxos rule", when ("paxos", "adopt|duel|turns"), or_when &[("protocol", "paxos")], group "Protocol";
        /// With `paxos`, three or five processes run Paxos without an adversary, and every message takes one latency. A process starts a ballot only at an intervention such as `iA-1`, in which A proposes 1. The properties and the built-in crashes have no effect.
        "protocol" selection: Choice(Selection) = Selection::Auto, label "choice of the protocol", group "Protocol", advanced;
        /// Four voters start with the votes 0, 0, 1 and 1, against an adversary. Giving up safety or asynchrony edits their rule. Giving up determinism, crash tolerance or validity runs another protocol with four processes. No choice crashes a process by itself. [Charron-Bost & Schiper 2009, OneThirdRule]
        "voters" voters: Switch = false, label "four voters", when ("protocol", "auto"), group "Protocol";
    }
    defaults = Params::derive_default;
}

impl Params {
    fn derive_default(&self, id: &str) -> Option<u64> {
        (id == "same").then(|| (!self.has_own_schedule() && !self.has_own_details()).into())
    }

    /// Returns true if the run has its own adversary, or needs none.
    fn has_own_schedule(&self) -> bool {
        self.voters || self.has_leaderless_paxos()
    }

    /// Returns true if a setting is changed that only the protocols without the adversary use.
    fn has_own_details(&self) -> bool {
        let details = |it: &Self| (it.timing, it.gst, it.spread, it.shows_stabilization, it.victim);
        details(self) != details(&Self::default())
    }

    /// Lets `same` follow its default after a change. A setting that only returns to its default keeps
    /// the protocol.
    pub fn follow_adversary(&mut self, before: &Self) {
        if self.keeps_adversary || before.has_own_schedule() {
            params::Parameters::follow_defaults(self, before);
        }
    }

    /// Returns true if the settings ask for competing proposers or for manual proposals.
    pub fn has_leaderless_paxos(&self) -> bool {
        self.competition != Competition::Off || self.selection == Selection::Paxos
    }
}
