//! The diagram's parameters, and the network, detector and Raft configurations derived from them.

use machine::{NodeId, NodeSet, Ratio, Time};
use params::{choice, ms, params, percent, rate, secs};
use protocols::detector::estimate::{Method, Tuning};
use protocols::detector::monitor::{HeartbeatMonitor, HeartbeatTopology};
use protocols::detector::swim::Swim;
use protocols::store::raft::Raft;
use sim::{Delay, FaultWindow, Network};

choice! {
    /// The links that the fault affects.
    pub enum FaultyLinks {
        /// Every link.
        All "all" => "all links",
        /// The links between A and every other node.
        Node "a" => "links of A",
        /// The links between a minority that includes A and the other nodes.
        Side "side" => "between two sides",
        /// Only the link between A and B.
        Pair "pair" => "link between A and B",
    }
}

choice! {
    /// The direction in which the links fail.
    pub enum Direction {
        /// Both directions.
        Both "both" => "both ways",
        /// Messages to A or to its side. With all links faulty, messages from a later letter to an
        /// earlier letter.
        In "in" => "towards A",
        /// Messages from A or from its side. With all links faulty, messages from an earlier letter
        /// to a later letter.
        Out "out" => "from A",
    }
}

choice! {
    /// The detector that is shown. All six always run.
    pub enum SelectedDetector {
        /// A timeout that never changes.
        Fixed "fixed" => "fixed timeout",
        /// The timeout is the mean gap between heartbeats plus four deviations. [Jacobson & Karels
        /// 1988; RFC 6298]
        Adaptive "jk" => "adaptive timeout",
        /// The timeout grows by one heartbeat interval after each mistake. This detector is
        /// eventually perfect if messages eventually arrive on time. [Chandra & Toueg 1996, fig.
        /// 10]
        Additive "add" => "additive back-off",
        /// Phi accrual with a normal fit. [Hayashibara et al. 2004]
        Normal "phi" => "phi, normal",
        /// Phi accrual with an exponential fit. [Lakshman & Malik 2010]
        Exponential "phi-exp" => "phi, exponential",
        /// Direct and indirect probes, with suspicion spread by gossip. [Das, Gupta & Motivala 2002]
        Swim "swim" => "SWIM",
    }
}

choice! {
    /// The recipients of heartbeats.
    pub enum HeartbeatChoice {
        /// Each node sends to all others: n (n - 1) messages per interval.
        All "all" => "to all",
        /// Each node sends its list of suspects to the next node: n messages per interval. [Larrea,
        /// Arevalo & Fernandez 1999]
        Ring "ring" => "around a ring",
    }
}

choice! {
    /// The chart in the Detectors view.
    pub enum DetectorPanel {
        /// The suspicion level of each detector over time.
        Levels "levels" => "suspicion over time",
        /// The reaction of each detector to each kind of fault, from one run per kind.
        Table "table" => "table of faults",
        /// The probability that a silent node is up.
        Belief "belief" => "meaning of silence",
    }
}

choice! {
    /// A named combination of the fault settings, on the links of A.
    pub enum FaultPreset {
        /// The individual fault settings apply.
        Custom "custom" => "custom fault",
        /// The links have no fault.
        Healthy "healthy" => "healthy",
        /// A's links lose one message in ten and delay the others.
        Degraded "degraded" => "degraded",
        /// A's links alternate between failing and working.
        Flapping "flapping" => "flapping",
        /// No message reaches A, but A's own messages arrive.
        OneWay "asymmetric" => "one-way partition",
        /// A's links fail in both directions.
        Full "full" => "full partition",
    }
}

choice! {
    /// The size of the cluster.
    pub enum Size {
        /// The parameter `n` gives the number of nodes.
        Many "n" => "any number of nodes",
        /// Only A and B. With a custom fault, the main picture omits the five kinds of fault.
        Two "2" => "two nodes",
    }
}

choice! {
    /// The nodes to which a node of a ring reports its suspicions.
    pub enum Sharing {
        /// Each heartbeat carries the sender's suspicions to the next node.
        Next "next" => "with the next node",
        /// Nodes keep their suspicions to themselves, which gives only weak completeness.
        Off "off" => "off",
        /// Each node sends its own suspicions to all others. A receiver adopts them, and drops an
        /// adopted suspicion of the sender. [Chandra & Toueg 1996, sec. 3]
        All "all" => "with all nodes",
    }
}

choice! {
    /// The subject of the main picture and of the result.
    pub enum Topic {
        /// The network fault and the suspicions that it causes.
        Faults "faults" => "network faults",
        /// The class of failure detectors that the run resembles. [Chandra & Toueg 1996, sec. 2]
        Classes "classes" => "detector classes",
        /// The states of the monitored node's heartbeats.
        Heartbeat "heartbeat" => "states of a heartbeat",
        /// The states of the monitoring node's timeouts.
        Timeout "timeout" => "states of a timeout",
    }
}

/// The settings under which the faulty links neither lose nor delay a message.
const HEALTHY: &[(&str, &str)] = &[("loss", "0%"), ("slow", "0ms"), ("jit", "0ms")];

params! {
    /// Kinds of partition, and the detectors that watch.
    pub struct Params {
        /// The links that the fault affects.
        "on" faulty_links: Choice(FaultyLinks) = FaultyLinks::Node, label "faulty links", when ("nodes", "n"), idle HEALTHY;
        /// The direction in which the faulty links fail.
        "way" direction: Choice(Direction) = Direction::In, label "direction", idle HEALTHY;
        /// The probability that a faulty link loses a message. At 100 %, the link is down.
        "loss" loss: Share = percent(100), in 0..=percent(100), label "loss on faulty links", fault;
        /// Makes the faulty links alternate between failing and working.
        "flap" flap: Switch = false, label "flapping", idle HEALTHY;
        /// The time between two heartbeats.
        "hb" heartbeat: Duration = ms(100), in ms(10)..=secs(5), link secs(60), log,
            label "heartbeat interval";
        /// The silence after which the fixed-timeout detector suspects a node. It is also the
        /// initial timeout of the adaptive and additive detectors.
        "to" timeout: Duration = ms(350), in ms(20)..=secs(30), link secs(600), log,
            label "timeout";
        /// The detector that the pictures, checks and metrics describe.
        "det" detector: Choice(SelectedDetector) = SelectedDetector::Normal,
            label "failure detector";
        /// The chart in the Detectors view.
        "show" panel: Choice(DetectorPanel) = DetectorPanel::Levels, label "chart in the view Detectors", advanced;
        /// The number of nodes. They are named A, B, C and so on.
        "n" many_nodes: Count("nodes") = 5, in 3..=9, link_from 2,
            label "nodes", when ("nodes", "n"), group "Run";
        /// Time from the start of one faulty phase to the start of the next.
        "per" period: Duration = secs(2), in ms(50)..=secs(20), log,
            label "flapping period", when ("flap", "on"), group "Faults", advanced;
        /// The share of each period in which the links are faulty.
        "duty" duty: Share = percent(50), in percent(1)..=percent(99),
            label "faulty share of a period", when ("flap", "on"), group "Faults", advanced;
        /// The extra delay of a message on a faulty link.
        "slow" extra_delay: Duration = 0, in 0..=secs(2), link secs(60),
            label "extra delay", group "Faults", fault, advanced;
        /// Mean of a further, exponentially distributed delay on a faulty link.
        "jit" jitter: Duration = 0, in 0..=secs(2), link secs(60),
            label "extra jitter", group "Faults", fault, advanced;
        /// The time at which the fault starts.
        "at" fault_start: Duration = secs(4), in 0..=secs(60), label "fault start", group "Faults", idle HEALTHY;
        /// The duration of the fault.
        "for" fault_duration: Duration = secs(8), in 0..=secs(60), link secs(600),
            label "fault duration", group "Faults", idle HEALTHY;
        /// The time at which the last node crashes. At 0, it does not crash.
        "crash" crash_at: Duration = 0, in 0..=secs(60), link secs(600),
            label "crash time of the last node (0 for no crash)", group "Faults", fault, advanced;
        /// A phi detector suspects a node when the probability of so long a silence falls to 10 to
        /// the power of minus this threshold. [Akka, Cassandra: 8]
        "phi" phi: Rate("of phi") = rate(8), in 500..=rate(16),
            label "suspicion threshold of the phi detectors", group "Detectors", advanced;
        /// A suspected node is trusted again only after its heartbeats have arrived steadily for
        /// this long.
        "hold" hold: Duration = 0, in 0..=secs(10), link secs(60),
            label "hysteresis (wait before renewed trust)", group "Detectors", advanced;
        /// The recipients of heartbeats.
        "hbto" topology: Choice(HeartbeatChoice) = HeartbeatChoice::All,
            label "recipients of heartbeats", group "Detectors", advanced;
        /// SWIM's protocol period, in which each node sends one probe. [Das, Gupta & Motivala 2002,
        /// sec. 3.1]
        "sp" swim_period: Duration = ms(200), in ms(20)..=secs(10), log,
            label "SWIM period", group "Detectors", advanced;
        /// The time that a SWIM suspect has to refute the suspicion before it is declared dead.
        "so" suspicion_timeout: Duration = ms(400), in 0..=secs(30),
            label "SWIM suspicion timeout", group "Detectors", advanced;
        /// Median delay of a message on a link without a fault.
        "p50" p50: Duration = ms(5), in 100..=ms(500), link secs(10), log,
            label "latency", group "Network";
        /// The 99th percentile of the delay. Together with the median, it defines a log-normal
        /// distribution.
        "p99" p99: Duration = ms(20), in 100..=secs(5), link secs(60), log,
            label "99th percentile latency", group "Network", advanced;
        /// The probability that a message is lost on any link, faulty or not.
        "base" background_loss: Share = 0, in 0..=percent(50), link percent(100),
            label "message loss", group "Network", fault;
        /// Runs Raft over the same links.
        "raft" raft: Switch = false, label "Raft on the same links", group "Raft";
        /// A Raft server that hears from no leader starts an election after one to two times this
        /// timeout. [Ongaro 2014, sec. 3.4]
        "et" election: Duration = ms(300), in ms(20)..=secs(10), log,
            label "election timeout", when ("raft", "on"), group "Raft";
        /// A Raft server asks whether it could win an election before it raises its term. [Ongaro
        /// 2014, sec. 9.6]
        "prevote" pre_vote: Switch = false, label "pre-vote", when ("raft", "on"), group "Raft";
        /// The node whose view is shown over time: 1 is A, 2 is B, and so on.
        "by" by: Count("node number") = 1, in 1..=9, label "monitoring node", group "Picture", advanced;
        /// The node that it monitors: 1 is A, 2 is B, and so on.
        "of" of: Count("node number") = 2, in 1..=9, label "monitored node", group "Picture", advanced;
        /// The probability that the monitored node was up before its first missed heartbeat. The
        /// chart of the meaning of silence uses it.
        "prior" prior: Share = 999_000, in percent(1)..=percent(100),
            label "prior probability that the node is up", group "Picture", advanced;
        /// The length of the run.
        "len" length: Duration = secs(16), in secs(1)..=secs(120), link secs(600), log,
            label "run length", group "Run";
        /// The seed of all random choices in the run.
        "seed" seed: Seed = 7, label "seed", group "Run";
        /// The kind of fault on the links of A. It sets the faulty links, their direction, loss and
        /// delay, and flapping, unless a link to the page sets one of those itself.
        "kind" kind: Choice(FaultPreset) = FaultPreset::Custom, label "network fault";
        /// Random crashes per minute, across all nodes. A crashed node restarts after 3 s.
        "crashes" crashes: Rate("/min") = 0, in 0..=rate(60),
            label "node crashes", group "Faults", fault;
        /// A cluster of two nodes, whatever `n` is. The slider of `n` starts at three.
        "nodes" size: Choice(Size) = Size::Many, label "cluster size", group "Run", advanced;
        /// The nodes to which a node of a ring reports its suspicions. SWIM ignores this setting.
        "share" sharing: Choice(Sharing) = Sharing::Next,
            label "sharing of suspicions", when ("hbto", "ring"), group "Detectors", advanced;
        /// The subject of the main picture and of the result.
        "topic" topic: Choice(Topic) = Topic::Faults, label "subject of the picture", group "Picture", advanced;
    }
}

/// The 99th percentile of a standard normal variable.
const Z99: f64 = 2.326_347_874;

impl Params {
    /// Returns the number of nodes in the run.
    pub fn nodes(&self) -> u64 {
        match self.size {
            Size::Many => self.many_nodes,
            Size::Two => 2,
        }
    }

    /// Returns the names of the processes in intervention codes.
    pub fn names(&self) -> sim::NodeNames {
        sim::NodeNames { servers: self.nodes() as u8, nodes: self.nodes() as u8 }
    }

    /// Returns true if the topic is the states of a heartbeat or of a timeout.
    pub fn has_lifecycle(&self) -> bool {
        matches!(self.topic, Topic::Heartbeat | Topic::Timeout)
    }

    /// Returns the selected detector.
    pub fn method(&self) -> Method {
        // `SelectedDetector` lists its variants in the order of `Method::ALL`.
        Method::ALL[self.detector as usize]
    }

    /// Returns the selected monitoring and monitored processes, which always differ.
    pub fn pair(&self) -> (NodeId, NodeId) {
        // The parameters count from 1, and may exceed the number of nodes.
        let last = self.nodes() - 1;
        let (by, of) = ((self.by - 1).min(last), (self.of - 1).min(last));
        let of = if of == by { (by + 1) % self.nodes() } else { of };
        (NodeId(by as u8), NodeId(of as u8))
    }

    /// Returns the configuration of the failure detectors.
    pub fn detectors(&self) -> HeartbeatMonitor {
        let period = self.swim_period;
        HeartbeatMonitor {
            nodes: self.nodes() as u8,
            tuning: Tuning {
                interval: self.heartbeat,
                timeout: self.timeout,
                phi_milli: self.phi as u32,
            },
            hold_down: self.hold,
            topology: match (self.topology, self.sharing) {
                (HeartbeatChoice::All, _) => HeartbeatTopology::All,
                (_, Sharing::Next) => HeartbeatTopology::Ring,
                (_, Sharing::Off) => HeartbeatTopology::UnsharedRing,
                (_, Sharing::All) => HeartbeatTopology::BroadcastRing,
            },
            swim: Swim {
                period,
                probe_timeout: self.swim_period / 3,
                proxies: 3,
                suspicion_timeout: self.suspicion_timeout,
            },
        }
    }

    /// Returns the configuration of the Raft servers.
    pub fn raft(&self) -> Raft {
        let election = self.election..=self.election * 2;
        let heartbeat = (self.election / 4).max(Time::ms(1));
        let raft = Raft::new(self.nodes() as u8);
        Raft { election, heartbeat, pre_vote: self.pre_vote, ..raft }
    }

    /// Returns the network, with its scheduled fault and its background loss.
    pub fn network(&self) -> Network {
        let mut network = Network::uniform(self.delay());
        network.loss = self.background_loss;
        if self.has_fault() {
            let floor = self.extra_delay;
            // On a faulty link, jitter replaces the log-normal tail with an exponential one.
            let delay = match self.delay() {
                _ if self.jitter > Time::ZERO => {
                    Delay::Exponential { floor: floor + self.p50, mean: self.jitter }
                }
                Delay::LogNormal { median, sigma_milli, .. } => {
                    Delay::LogNormal { floor, median, sigma_milli }
                }
                other => other,
            };
            let faulty_time = self.duty.of(self.period);
            network.fault_windows = vec![FaultWindow {
                span: self.fault_span(),
                links: self.links(),
                delay,
                loss: self.loss.max(self.background_loss),
                flaps: self.flap.then_some((self.period, faulty_time)),
            }];
        }
        network
    }

    /// Returns the log-normal delay with the configured median and 99th percentile.
    fn delay(&self) -> Delay {
        let ratio = self.p99.max(self.p50).as_us() as f64 / self.p50.as_us() as f64;
        // p99 = median * exp(sigma * Z99). Sigma is rounded to thousandths.
        let sigma_milli = (1e3 * libm::log(ratio) / Z99 + 0.5) as u32;
        Delay::LogNormal { floor: Time::ZERO, median: self.p50, sigma_milli }
    }

    /// Returns the period of the scheduled fault.
    pub fn fault_span(&self) -> std::ops::Range<Time> {
        self.fault_start..self.fault_start + self.fault_duration
    }

    /// Returns true if the scheduled fault has a duration, and loses or delays messages.
    pub fn has_fault(&self) -> bool {
        let is_faulty = self.loss > Ratio::ZERO || self.extra_delay.max(self.jitter) > Time::ZERO;
        is_faulty && self.fault_duration > Time::ZERO
    }

    /// Returns the inputs of the Bayesian estimate: the prior probability that a process is up, and
    /// the probability of losing a heartbeat.
    pub fn belief_inputs(&self) -> (f64, f64) {
        let loss = if self.has_fault() {
            self.loss.max(self.background_loss)
        } else {
            self.background_loss
        };
        (self.prior.as_f64(), loss.as_f64())
    }

    /// Returns, for each sender, the destinations of its faulty links.
    pub fn links(&self) -> Vec<NodeSet> {
        // A's side is the first `side_size` nodes: the largest minority, or else A alone.
        let side_size = match self.faulty_links {
            FaultyLinks::Side => ((self.nodes() as u8).div_ceil(2) - 1).max(1),
            _ => 1,
        };
        let is_faulty = |from: u8, to: u8| match self.faulty_links {
            FaultyLinks::All => from != to,
            FaultyLinks::Node | FaultyLinks::Side => (from < side_size) != (to < side_size),
            FaultyLinks::Pair => from != to && from < 2 && to < 2,
        };
        // A is node 0, so "towards A" means towards a lower number.
        let has_faulty_direction = |from: u8, to: u8| match self.direction {
            Direction::Both => true,
            Direction::In => from > to,
            Direction::Out => from < to,
        };
        let nodes = self.nodes() as u8;
        let faulty_from = |from: u8| {
            (0..nodes).filter(move |&to| is_faulty(from, to) && has_faulty_direction(from, to))
        };
        (0..nodes).map(|from| faulty_from(from).map(NodeId).collect()).collect()
    }
}
