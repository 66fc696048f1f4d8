//! The parameters: the assumptions of the map, and the configuration of the workbench.

use chapter::layers::Assumption;
use machine::Ratio;
use models::CrdtType;
use params::{Link, Parameters, choice, params, percent};

choice! {
    /// What is shown.
    pub enum Subject {
        /// Truths, designs and protocols, and which apply.
        Map "map" => "the map",
        /// Practical Byzantine fault tolerance. [Castro & Liskov 1999]
        Pbft "pbft" => "PBFT",
        /// Agreement by certificates, all through a leader. [Yin 2019]
        HotStuff "hotstuff" => "HotStuff",
        /// What one honest process delivers, all do. [Bracha 1987]
        Broadcast "bracha" => "Bracha's broadcast",
        /// Agreement without timing, by a coin that all see alike. [Mostéfaoui 2014]
        Coin "coin" => "a common coin",
        /// Agreement without timing, by coins from a trusted dealer. [Rabin 1983]
        Rabin "rabin" => "Rabin's dealt coins",
        /// Agreement without timing, by coins that each tosses alone. [Bracha 1987]
        Local "local" => "local coins",
        /// Agreement on at most k values, in synchronous rounds with crashes. [Chaudhuri 2000]
        Flood "flood" => "FloodMin",
        /// Proof of work: the longest chain counts. [Nakamoto 2008]
        Chain "chain" => "a longest chain",
        /// Values that come close to each other, without a clock and without a coin. [Dolev 1986]
        Close "close" => "approximate agreement",
        /// Each tells another one at random. [Demers 1987]
        Gossip "gossip" => "gossip",
        /// What all may change at once, without agreement. [Shapiro 2011]
        Data "data" => "replicated data",
        /// A balance that must not fall below zero. [O'Neil 1986]
        Bank "bank" => "a bank balance",
    }
}

choice! {
    /// How votes are spread over views.
    pub enum HotStuffMode {
        /// Each view has three rounds of votes.
        Apart "apart" => "three rounds of votes each",
        /// Each view has one, which the next leader counts; three views in a row decide.
        Chained "chained" => "chained",
        /// The same, and each process leads for four views.
        Lasting "lasting" => "chained, four to a leader",
    }
}

choice! {
    /// The moment at which a PBFT replica starts the timer of a view that it has requested.
    pub enum TimerStart {
        /// As soon as it sends its view-change message. An isolated replica enters ever higher views.
        Request "request" => "after its own request",
        /// After it has 2f + 1 view-change messages, as in the paper. [Castro & Liskov 1999, sec. 4.5.2]
        Quorum "quorum" => "after 2f + 1 requests",
    }
}

choice! {
    /// How processes lie.
    pub enum ByzantineBehaviour {
        /// They tell the first half 1 and the others 0, and vote for both.
        TwoFaced "two-faced" => "say 1 and 0",
        /// They say nothing.
        Silent "silent" => "say nothing",
        /// They deny the locks and prepared values that they have seen.
        Denying "deny" => "deny",
        /// They propose honestly, but cast each vote twice, and one for the other value.
        Twice "twice" => "vote twice",
        /// They say the right things, 2 to 12 steps late.
        Late "late" => "are late",
    }
}

choice! {
    /// Who decides the order of messages.
    pub enum Scheduler {
        /// The oldest message first: every process has its turn in every step.
        RoundRobin "turns" => "round-robin",
        /// Each message takes a random time, from a tenth of a step to a whole one.
        Random "random" => "random",
        /// It reads messages, and holds back those that would bring processes together. Against a common coin it also reads the coin, as soon as a liar could.
        Adversary "adversary" => "adversary",
    }
}

choice! {
    /// What attacking miners do.
    pub enum MiningAttack {
        /// They withhold a conflicting chain until it undoes a decision. [Rosenfeld 2012]
        Withhold "withhold" => "spend twice",
        /// They publish blocks just in time to displace those of others. [Eyal & Sirer 2014]
        Selfish "selfish" => "mine selfishly",
    }
}

choice! {
    /// What replicas tell each other.
    pub enum ReplicationMode {
        /// Their whole states.
        States "states" => "states",
        /// The operations that they have applied, in causal order.
        Operations "ops" => "operations",
    }
}

choice! {
    /// When a branch pays.
    pub enum PaymentRule {
        /// If the balance is positive as far as it knows.
        Merge "merge" => "at once",
        /// From its own share of the balance; then it asks others for theirs.
        Escrow "escrow" => "by escrow",
        /// If A agrees.
        Central "central" => "if A agrees",
    }
}

choice! {
    /// What happens when two meet.
    pub enum GossipMode {
        /// Who knows tells, who does not asks.
        Both "both" => "tell and ask",
        /// Who knows tells.
        Push "push" => "tell",
        /// Who does not know asks.
        Pull "pull" => "ask",
    }
}

choice! {
    /// How many votes decide.
    pub enum QuorumSize {
        /// So many that any two quorums share an honest process: 2f + 1 of 3f + 1.
        Enough "enough" => "enough",
        /// One vote fewer.
        Small "small" => "one too few",
    }
}

choice! {
    /// A truth that the way begins at.
    pub enum RouteStart {
        /// No deterministic protocol is sure to end in agreement. [Fischer 1985]
        Flp "flp" => "FLP",
        /// No silence proves a crash. [Chandra & Toueg 1996]
        Silence "silence" => "slow or crashed",
        /// Linearizable, or always answered, while the network is cut. [Gilbert 2002]
        Cap "cap" => "CAP",
        /// Agreement takes f + 1 rounds. [Dolev & Strong 1983]
        Rounds "f-rounds" => "f + 1 rounds",
        /// Agreement among f liars takes messages in proportion to n + f². [Dolev & Reischuk 1985]
        Messages "messages" => "n + f² messages",
        /// f liars need more than 3f processes. [Pease 1980]
        Liars "liars" => "n > 3f",
        /// Reads and writes take together as long as a message. [Lipton & Sandberg 1988]
        Waiting "waiting" => "reads + writes",
        /// No message is faster.
        Light "light" => "speed of light",
        /// What only grows needs no coordination. [Hellerstein 2020]
        Calm "calm" => "CALM",
        /// Two questions to a store. [Abadi 2012]
        Pacelc "pacelc" => "PACELC",
        /// If messages may be lost, agreement cannot be guaranteed by a deadline. [Gray 1978]
        Generals "generals" => "two generals",
    }
}

choice! {
    /// The bound on the share of faulty processes.
    pub enum FaultBound {
        /// n > 2f for crashes, and n > 3f if there are Byzantine nodes.
        Usual "usual" => "half (a third if Byzantine)",
        /// n > 3f.
        Third "third" => "a third",
        /// n > 4f.
        Quarter "quarter" => "a quarter",
        /// n > 5f.
        Fifth "fifth" => "a fifth",
        /// n > 10f.
        Tenth "tenth" => "a tenth",
    }
}

/// The condition of what every protocol has.
const RUNS: (&str, &str) =
    ("show", "pbft|hotstuff|bracha|coin|rabin|local|flood|close|chain|gossip|data|bank");

params! {
    /// The map.
    pub struct Params {
        /// What is shown: the map, or a protocol at work among liars.
        "show" show: Choice(Subject) = Subject::Map, label "shown";
        /// The truth that the way begins at: from there to a design that lives with it, and to what runs.
        "from" from: Choice(RouteStart) = RouteStart::Flp, label "begin at", when ("show", "map");
        /// Messages and steps may take any time. Off: their delays have a known bound.
        "async" asynchrony: Switch = true, label "asynchrony", when ("show", "map"), group "Assumed";
        /// Processes may crash.
        "crash" crashes: Switch = true, label "crashes", when ("show", "map"), group "Assumed";
        /// Some processes may lie.
        "lie" liars_about: Switch = false, label "liars", when ("show", "map"), group "Assumed";
        /// What is signed cannot be forged.
        "sign" signatures: Switch = false, label "signatures", when ("show", "map"), group "Assumed";
        /// Nobody tosses a coin.
        "det" determinism: Switch = true, label "determinism", when ("show", "map"), group "Assumed";
        /// Messages may be lost, so the network can be partitioned. The losses end at an unknown time.
        "loss" losses: Switch = true, label "lost messages", when ("show", "map"), group "Assumed";
        /// Clocks run at a pace that is known within a bound.
        "clock" clocks: Switch = false, label "clocks that keep time", when ("show", "map"), group "Assumed";
        /// More than half of all processes are correct, or more than two thirds if there are Byzantine nodes. Off: all processes but one may be faulty.
        "most" majority: Switch = true, label "a majority is correct", when ("show", "map"), group "Assumed";
        /// The bound on the share of faulty processes. Some protocols need more than a correct majority. The bound applies only if a majority is correct.
        "faulty" faulty: Choice(FaultBound) = FaultBound::Usual, label "faulty share is below", when ("show", "map"), group "Assumed";
        /// Processes, A, B, C and so on; up to 100 can be typed. The first half and one more would propose 1, the others 0.
        "n" processes: Count("processes") = 4, in 4..=13, link 100, label "processes", when RUNS, group "Processes";
        /// How many of them lie: A first, then the last, then B, and so on. Fewer than a third can be lived with.
        "f" liars: Count("liars") = 1, in 0..=6, link 99, label "liars", when ("show", "pbft|hotstuff|bracha|coin|rabin|local|close|chain"), group "Processes";
        /// How they lie.
        "how" how: Choice(ByzantineBehaviour) = ByzantineBehaviour::TwoFaced, label "they", when ("show", "pbft|hotstuff|bracha|coin|rabin|local|close"), group "Processes";
        /// How many votes decide.
        "quorum" quorum: Choice(QuorumSize) = QuorumSize::Enough, label "votes to decide", when ("show", "pbft|hotstuff|bracha|coin|local"), group "Processes";
        /// Who decides the order of messages.
        "sched" scheduler: Choice(Scheduler) = Scheduler::RoundRobin, label "scheduler", when RUNS, group "Processes";
        /// Whether processes confirm their candidates before they open the coin, so that an adversary learns it too late. [MacBrough 2018]
        "bound" bound: Switch = false, label "bound before the coin is shown", when ("show", "coin"), group "Processes";
        /// Within the round-robin schedule an adversary makes some messages half a step late, so that some processes see more of 0, and others more of 1.
        "order" ordered: Switch = true, label "an adversary orders", when ("show", "local"), group "Processes";
        /// How many different values may be decided; one more are proposed.
        "k" values: Count("values") = 1, in 1..=3, label "values to decide", when ("show", "flood"), group "Processes";
        /// In how many rounds as many processes crash as values may be decided, each after telling one other.
        "bad" bad: Count("rounds") = 1, in 0..=5, label "rounds with crashes", when ("show", "flood"), group "Processes";
        /// After how many rounds all decide: one more than rounds with crashes are enough.
        "rounds" rounds: Count("rounds") = 4, in 1..=8, label "rounds at most", when ("show", "flood"), group "Processes";
        /// Whether a process decides a round after one that brought no news of crashes.
        "early" early: Switch = true, label "decide early", when ("show", "flood"), group "Processes";
        /// How many requests are ordered. More than one make a log, with a checkpoint after every second request and water marks four apart. [Castro & Liskov 1999]
        "requests" requests: Count("requests") = 1, in 1..=super::pbft_log::REQUESTS_MAX, label "requests", when ("show", "pbft"), group "Processes";
        /// How votes are spread over views.
        "views" views: Choice(HotStuffMode) = HotStuffMode::Apart, label "views", when ("show", "hotstuff"), group "Processes";
        /// What the liars do with their blocks.
        "attack" mining: Choice(MiningAttack) = MiningAttack::Withhold, label "they", when ("show", "chain"), group "Processes";
        /// How many blocks decide what stands in the first of them.
        "deep" depth: Count("blocks") = 3, in 1..=12, label "blocks to decide", when ("show", "chain"), group "Processes";
        /// How long it takes all processes together to find a block, on average, in steps.
        "every" every: Count("steps") = 5, in 1..=60, label "a block every", when ("show", "chain"), group "Processes";
        /// What is replicated.
        "type" data: Choice(CrdtType) = CrdtType::Counter, label "type", when ("show", "data"), group "Processes";
        /// What replicas tell each other.
        "by" sends: Choice(ReplicationMode) = ReplicationMode::States, label "replicas send", when ("show", "data"), group "Processes";
        /// When a branch pays. The balance is 2 for each branch, and they have 1, 2, 3 and 4 customers in turn, who want 1 each.
        "pay" pays: Choice(PaymentRule) = PaymentRule::Escrow, label "branches pay", when ("show", "bank"), group "Processes";
        /// Whether a process joins what it hears with what it has, so that neither order nor repetition matters. If not, it adds up what it hears, takes it for newer, or puts it at the same position; an operation is applied as often as it is heard.
        "join" joins: Switch = true, label "states are joined", when ("show", "data"), group "Processes";
        /// How far physical clocks are apart, from the first process to the last, as a share of a step. Only hybrid clocks go by them.
        "skew" skew: Share = percent(20), in 0..=percent(100), label "clocks differ by", when ("show", "data"), group "Time";
        /// What processes do when they pick another one, once a step.
        "meet" meet: Choice(GossipMode) = GossipMode::Both, label "they", when ("show", "gossip"), group "Processes";
        /// The share of messages that is lost. Gossip and requests between branches are repeated, and PBFT and HotStuff try again in the next view. The other protocols assume reliable channels, and may stall or disagree.
        "drop" loss: Share = 0, in 0..=percent(50), label "message loss", when RUNS, group "Faults";
        /// How many honest processes crash, from the first one on. They count against the same limit as liars.
        "down" down: Count("processes") = 0, in 0..=6, link 99, label "processes that crash", when RUNS, group "Faults";
        /// In which step they crash, half-way through it.
        "when" crash_step: Count("steps") = 1, in 1..=60, label "they crash in step", when RUNS, group "Faults";
        /// How long a leader has to bring about a decision, in steps; each next one has twice as long.
        "wait" patience: Count("steps") = 9, in 2..=60, label "timeout", when ("show", "pbft|hotstuff"), group "Time";
        /// The moment at which a replica starts the timer of a view that it has requested.
        "timer" timer: Choice(TimerStart) = TimerStart::Request, label "view-change timer starts", when ("show", "pbft"), group "Time";
        /// How much less than a step a message may take.
        "spread" spread: Share = percent(0), in 0..=percent(90), label "delay spread", when RUNS, group "Time";
        /// The global stabilization time, in steps: before it, messages may take any time. [Dwork, Lynch & Stockmeyer 1988]
        "gst" gst: Count("steps") = 0, in 0..=60, label "GST", when RUNS, group "Time";
        /// The length of the run in steps, if not all decide before.
        "len" length: Count("steps") = 60, in 10..=400, label "run length", when RUNS, group "Time";
        /// The number that all chance in the run is drawn from.
        "seed" seed: Seed = 7, label "seed", when RUNS, group "Time";
    }
}

impl Subject {
    /// Whether any of its processes can lie.
    pub fn has_liars(self) -> bool {
        !matches!(self, Self::Map | Self::Gossip | Self::Data | Self::Flood | Self::Bank)
    }

    /// Over its lanes.
    pub fn title(self) -> &'static str {
        match self {
            Self::Map => "",
            Self::Pbft => "PBFT; TIME IN MESSAGE DELAYS",
            Self::HotStuff => "HOTSTUFF; TIME IN MESSAGE DELAYS",
            Self::Broadcast => "RELIABLE BROADCAST; TIME IN MESSAGE DELAYS",
            Self::Local => "AGREEMENT BY LOCAL COINS; TIME IN MESSAGE DELAYS",
            Self::Flood => "FLOODMIN; TIME IN MESSAGE DELAYS",
            Self::Chain => "THE LONGEST CHAIN; TIME IN MESSAGE DELAYS",
            Self::Close => "APPROXIMATE AGREEMENT; TIME IN MESSAGE DELAYS",
            Self::Rabin => "DEALT COINS; TIME IN MESSAGE DELAYS",
            Self::Bank => "A BANK; TIME IN MESSAGE DELAYS",
            Self::Gossip => "A RUMOUR; TIME IN ROUNDS",
            Self::Data => "REPLICATED DATA; TIME IN ROUNDS",
            Self::Coin => "AGREEMENT BY A COMMON COIN; TIME IN MESSAGE DELAYS",
        }
    }
}

impl Params {
    /// The run of a query, with the map as it is here.
    pub fn running(&self, query: &str) -> Self {
        let (mut run, _) = Self::from_pairs(&Link::parse(query).0.pairs);
        for (at, spec) in Self::SPECS.iter().enumerate() {
            if spec.when == Some(("show", "map")) {
                run.set(at, self.get(at));
            }
        }
        run
    }

    /// Whether something is assumed.
    pub fn assumes(&self, what: Assumption) -> bool {
        match what {
            Assumption::Asynchrony => self.asynchrony,
            Assumption::Crashes => self.crashes,
            Assumption::Liars => self.liars_about,
            Assumption::Signatures => self.signatures,
            Assumption::Determinism => self.determinism,
            Assumption::Losses => self.losses,
            Assumption::Clocks => self.clocks,
            Assumption::FaultyBelow(k) => {
                let no_faults = !self.crashes && !self.liars_about;
                no_faults || self.majority && k <= self.processes_per_fault()
            }
        }
    }

    /// Returns the k of the assumed bound n > k f.
    fn processes_per_fault(&self) -> u8 {
        match self.faulty {
            FaultBound::Usual if !self.liars_about => 2,
            FaultBound::Usual | FaultBound::Third => 3,
            FaultBound::Quarter => 4,
            FaultBound::Fifth => 5,
            FaultBound::Tenth => 10,
        }
    }
}

/// What an assumption is called, and what its opposite is.
pub fn in_words(what: Assumption, is: bool) -> &'static str {
    match (what, is) {
        (Assumption::Asynchrony, true) => "asynchrony",
        (Assumption::Asynchrony, false) => "timely messages",
        (Assumption::Crashes, true) => "crashes",
        (Assumption::Crashes, false) => "no crashes",
        (Assumption::Liars, true) => "liars",
        (Assumption::Liars, false) => "no liars",
        (Assumption::Signatures, true) => "signatures",
        (Assumption::Signatures, false) => "no signatures",
        (Assumption::Determinism, true) => "determinism",
        (Assumption::Determinism, false) => "coins",
        (Assumption::Losses, true) => "lost messages",
        (Assumption::Losses, false) => "no lost messages",
        (Assumption::Clocks, true) => "clocks that keep time",
        (Assumption::Clocks, false) => "no clocks",
        (Assumption::FaultyBelow(..=2), true) => "a correct majority",
        (Assumption::FaultyBelow(3), true) => "n > 3f",
        (Assumption::FaultyBelow(4), true) => "n > 4f",
        (Assumption::FaultyBelow(5), true) => "n > 5f",
        (Assumption::FaultyBelow(_), true) => "n > 10f",
        (Assumption::FaultyBelow(_), false) => "no bound on faults",
    }
}
