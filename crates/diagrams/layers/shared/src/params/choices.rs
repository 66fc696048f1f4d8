//! The values of the parameters that offer a choice. The string after a variant is its id in links.

use machine::NodeId;
use params::choice;

choice! {
    /// The subject of the picture.
    pub enum Subject {
        /// The limits, design patterns and implementations that apply.
        Map "map" => "the map",
        /// Practical Byzantine fault tolerance. [Castro & Liskov 1999]
        Pbft "pbft" => "PBFT",
        /// Byzantine agreement with certificates that a leader collects. [Yin 2019]
        HotStuff "hotstuff" => "HotStuff",
        /// If one honest process delivers a value, all do. [Bracha 1987]
        Broadcast "bracha" => "Bracha's broadcast",
        /// Asynchronous agreement with a coin that all processes share. [Mostéfaoui 2014]
        Coin "coin" => "common coin",
        /// Asynchronous agreement with coins from a trusted dealer. [Rabin 1983]
        Rabin "rabin" => "Rabin's protocol",
        /// Asynchronous agreement in which each process flips its own coin. [Bracha 1987]
        Local "local" => "local coins",
        /// Agreement on at most k values, in synchronous rounds with crashes. [Chaudhuri 2000]
        Flood "flood" => "FloodMin",
        /// Proof of work, in which the longest chain wins. [Nakamoto 2008]
        Chain "chain" => "longest chain",
        /// Agreement on nearly equal values, without clocks or randomness. [Dolev 1986]
        Close "close" => "approximate agreement",
        /// Each process contacts a random peer in every round. [Demers 1987]
        Gossip "gossip" => "gossip",
        /// Data types that accept concurrent updates without consensus. [Shapiro 2011]
        Data "data" => "replicated data",
        /// A balance that must not fall below zero. [O'Neil 1986]
        Bank "bank" => "bank balance",
        /// Atomic commit, which blocks if its coordinator crashes. [Gray & Lamport 2006]
        Commit "commit" => "two-phase commit",
        /// One round of voting, in which equal votes from all processes but one decide.
        Vote "vote" => "quorum vote",
        /// The Byzantine generals relay a commander's order without signatures. [Lamport, Shostak &
        /// Pease 1982]
        Oral "oral" => "oral messages",
        /// The Byzantine generals relay an order with a chain of signatures. [Dolev & Strong 1983]
        Signed "signed" => "signed messages",
        /// Asynchronous agreement (ABBA) with justified votes and a common coin. [Cachin, Kursawe &
        /// Shoup 2000]
        Cachin "cachin" => "Cachin-Kursawe-Shoup",
        /// Two concurrent transactions at one of four isolation levels. [Berenson et al. 1995]
        Txn "txn" => "transactions",
        /// A proof that a leaf belongs to a Merkle tree.
        Merkle "merkle" => "Merkle proof",
    }
}

choice! {
    /// The way in which the transaction of two-phase commit starts.
    pub enum CommitStart {
        /// The transaction starts at once, timers run, and time is counted in steps.
        Automatic "auto" => "automatic",
        /// The transaction starts when you tell the coordinator, and a process times out only when
        /// you tell it to. A coordinator that restarts without a stored decision aborts.
        Manual "manual" => "manual",
    }
}

choice! {
    /// The isolation level of the transactions, from weak to strong.
    pub enum IsolationChoice {
        /// A transaction reads only committed values.
        ReadCommitted "read-committed" => "read committed",
        /// A transaction sees all writes of another, or none. [Bailis et al. 2014]
        ReadAtomic "read-atomic" => "read atomic",
        /// A transaction reads one snapshot, and aborts if a key that it writes has changed.
        Snapshot "snapshot" => "snapshot isolation",
        /// A writing transaction aborts if a key that it has read has changed, as in FoundationDB.
        /// [Zhou et al. 2021]
        Serializable "serializable" => "serializable",
    }
}

choice! {
    /// An anomaly of two transactions. Each needs the next isolation level to prevent it.
    pub enum Anomaly {
        /// One client writes x and y, while the other reads both keys.
        FracturedRead "fractured-read" => "fractured read",
        /// Both clients add to x.
        LostUpdate "lost-update" => "lost update",
        /// Each client sets its own key if the other key is 0.
        WriteSkew "write-skew" => "write skew",
    }
}

choice! {
    /// A process of the quorum vote.
    pub enum Voter {
        /// No process has this fault.
        None "none" => "none",
        /// The first process.
        A "a" => "A",
        /// The second process.
        B "b" => "B",
        /// The third process.
        C "c" => "C",
        /// The fourth process.
        D "d" => "D",
    }
}

impl Voter {
    /// Returns the chosen process.
    pub fn node(self) -> Option<NodeId> {
        (self as u8).checked_sub(Self::A as u8).map(NodeId)
    }
}

choice! {
    /// How votes are spread over views.
    pub enum HotStuffMode {
        /// Each view has three rounds of votes.
        Apart "apart" => "Basic",
        /// Each view has one round of votes, which the next leader counts. Three consecutive views
        /// decide.
        Chained "chained" => "Chained",
        /// Views are chained, and each process leads four consecutive views.
        Lasting "lasting" => "4 views each",
    }
}

choice! {
    /// The moment at which a PBFT replica starts the timer of a view that it has requested.
    pub enum TimerStart {
        /// As soon as it sends its view-change message. An isolated replica enters ever higher
        /// views.
        Request "request" => "after its own request",
        /// After it has 2f + 1 view-change messages, as in the paper. [Castro & Liskov 1999, sec.
        /// 4.5.2]
        Quorum "quorum" => "after 2f + 1 requests",
    }
}

choice! {
    /// The behaviour of Byzantine nodes.
    pub enum ByzantineBehaviour {
        /// They send 1 to half of the processes and 0 to the others, and vote for both values.
        TwoFaced "two-faced" => "equivocate",
        /// They send no messages.
        Silent "silent" => "stay silent",
        /// They hide the locks and prepared values that they have seen.
        Denying "deny" => "hide locks",
        /// They propose honestly, but cast each vote twice, and one for the other value.
        Twice "twice" => "vote twice",
        /// They send correct messages, 2 to 12 steps late.
        Late "late" => "reply late",
    }
}

choice! {
    /// The rule that orders message deliveries.
    pub enum Scheduler {
        /// The oldest message first: every process has its turn in every step.
        RoundRobin "turns" => "round-robin",
        /// Each message takes a random time, from a tenth of a step to a whole one.
        Random "random" => "random",
        /// An adversary delays the messages that would lead to agreement. It also reads a common
        /// coin as soon as a Byzantine node could.
        Adversary "adversary" => "adversary",
    }
}

choice! {
    /// The strategy of attacking miners.
    pub enum MiningAttack {
        /// Attackers withhold a conflicting chain until it reverses a decision. [Rosenfeld 2012]
        Withhold "withhold" => "Double spend",
        /// Attackers publish blocks just in time to displace honest blocks. [Eyal & Sirer 2014]
        Selfish "selfish" => "Selfish mining",
    }
}

choice! {
    /// The data that replicas send to each other.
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
        /// A branch pays if its own replica of the balance is positive.
        Merge "merge" => "Local",
        /// A branch pays from its own share of the balance, and then asks other branches for
        /// theirs.
        Escrow "escrow" => "Escrow",
        /// A branch pays only if branch A approves.
        Central "central" => "Central",
    }
}

choice! {
    /// The exchange between two gossiping processes.
    pub enum GossipMode {
        /// Informed processes send the rumour, and the others ask for it.
        Both "both" => "Push-pull",
        /// Informed processes send the rumour.
        Push "push" => "Push",
        /// Uninformed processes ask for the rumour.
        Pull "pull" => "Pull",
    }
}

choice! {
    /// How many votes decide.
    pub enum QuorumSize {
        /// Any two quorums share an honest process: 2f + 1 votes of 3f + 1.
        Enough "enough" => "Safe",
        /// A quorum has one vote fewer than safety requires.
        Small "small" => "One too few",
    }
}

choice! {
    /// The limit at which the path starts.
    pub enum RouteStart {
        /// No deterministic consensus protocol terminates in every run. [Fischer 1985]
        Flp "flp" => "FLP theorem",
        /// No timeout can distinguish a slow process from a crashed one. [Chandra & Toueg 1996]
        Silence "silence" => "slow or crashed",
        /// During a partition, a store cannot be both linearizable and available. [Gilbert 2002]
        Cap "cap" => "CAP theorem",
        /// Consensus with f faults needs f + 1 rounds in the worst case. [Dolev & Strong 1983]
        Rounds "f-rounds" => "round bound",
        /// Byzantine agreement needs on the order of n + f² messages in the worst case. [Dolev &
        /// Reischuk 1985]
        Messages "messages" => "message bound",
        /// Tolerating f Byzantine nodes needs more than 3f processes. [Pease 1980]
        Byzantine "liars" => "Byzantine bound",
        /// A read and a write together take at least one message delay. [Lipton & Sandberg 1988]
        Waiting "waiting" => "read-write bound",
        /// No message travels faster than light.
        Light "light" => "speed of light",
        /// Monotonic problems need no coordination. [Hellerstein 2020]
        Calm "calm" => "CALM theorem",
        /// Consistency costs availability during a partition, and latency otherwise. [Abadi 2012]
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
