//! What can be set of each model.

use crate::Type;
use crate::two_phase_commit;
use params::{choice, params};

choice! {
    /// Whether processes crash.
    pub enum Crash {
        /// Nobody does.
        No "no" => "no",
        /// As many as are allowed may.
        Yes "yes" => "yes",
    }
}

choice! {
    /// What a process takes that saw no proposal.
    pub enum Toss {
        /// 0.
        Zero "zero" => "zero",
        /// The round's number modulo 2.
        Parity "parity" => "parity",
        /// The value it has.
        Own "own" => "own",
        /// Its own number modulo 2.
        Pid "pid" => "pid",
        /// A random bit for each.
        Local "local" => "local",
        /// One random bit for all.
        Common "common" => "common",
        /// The same, before proposals are bound.
        CommonEarly "common-early" => "common-early",
    }
}

choice! {
    /// What a run ends with.
    pub enum Until {
        /// The first decision.
        First "first" => "first",
        /// The last.
        All "all" => "all",
    }
}

params! {
    /// Ben-Or's consensus.
    pub struct BenOr {
        /// number of processes
        "n" processes: Count("") = 3, in 3..=7;
        /// number of crashes that the protocol tolerates
        "f" faulty: Count("") = 1, in 1..=3;
        /// value that a process adopts if it saw no proposal
        "coin" coin: Choice(Toss) = Toss::Zero;
        /// allow up to f processes to crash
        "crash" crash: Choice(Crash) = Crash::No;
        /// end a run at the first decision, or when all processes have decided
        "until" until: Choice(Until) = Until::First;
    }
}

params! {
    /// A protocol that must fail.
    pub struct Simple {
        /// number of processes
        "n" processes: Count("") = 3, in 2..=7;
        /// allow one process to crash
        "crash" crash: Choice(Crash) = Crash::No;
    }
}

params! {
    /// Single-decree Paxos.
    pub struct Duel {
        /// number of processes; every process is an acceptor
        "n" processes: Count("") = 3, in 2..=5;
        /// number of proposers
        "proposers" proposers: Count("") = 2, in 1..=5;
        /// maximum number of ballots per proposer
        "ballots" ballots: Count("") = 1, in 1..=4;
        /// quorum size in phase 1; 0 means a majority
        "q1" promises: Count("") = 0, in 0..=5;
        /// quorum size in phase 2; 0 means a majority
        "q2" votes: Count("") = 0, in 0..=5;
        /// allow a minority of the processes to crash
        "crash" crash: Choice(Crash) = Crash::No;
    }
}

params! {
    /// Consensus with a rotating coordinator.
    pub struct Rotating {
        /// number of processes
        "n" processes: Count("") = 3, in 2..=5;
        /// number of initial rounds in which any process may be suspected
        "unrest" unrest: Count("") = 1, in 0..=6;
        /// allow a minority of the processes to crash
        "crash" crash: Choice(Crash) = Crash::No;
    }
}

params! {
    /// Two-phase commit.
    pub struct Commit {
        /// number of resource managers
        "rms" managers: Count("") = 3, in 1..=two_phase_commit::MANAGERS_MAX as u64;
        /// merge states that differ only in the names of processes
        "symmetry" symmetry: Choice(Symmetry) = Symmetry::Off;
    }
}

choice! {
    /// When a read stores what it has read.
    pub enum Back {
        /// Unless a write quorum holds it.
        Unstored "unstored" => "unstored",
        /// Always.
        Always "always" => "always",
        /// Never.
        Never "never" => "never",
    }
}

params! {
    /// A register over quorums.
    pub struct Register {
        /// number of servers
        "n" servers: Count("") = 3, in 2..=5;
        /// read quorum size
        "r" reads: Count("") = 2, in 1..=5;
        /// write quorum size
        "w" writes: Count("") = 2, in 1..=5;
        /// number of clients that each read once
        "readers" readers: Count("") = 2, in 1..=4;
        /// rule for writing a value back before a read returns it
        "write-back" write_back: Choice(Back) = Back::Unstored;
        /// allow up to n - max(r, w) servers to crash
        "crash" crash: Choice(Crash) = Crash::No;
    }
}

choice! {
    /// What a store's reads are to promise.
    pub enum Promise {
        /// Whoever asks after an answer sees no less, whoever got it.
        Linearizable "linearizable" => "linearizable",
        /// Who has written reads that, at whichever server.
        OwnWrites "read-your-writes" => "read your writes",
        /// Who has read reads nothing older after it, at whichever server.
        MonotonicReads "monotonic-reads" => "monotonic reads",
        /// Who has seen an effect sees its causes.
        Causal "causal" => "causal",
    }
}

impl Promise {
    /// Whether what a client got, who wrote or read, obliges later reads.
    #[must_use]
    pub fn counts(self, wrote: bool) -> bool {
        match self {
            Self::Linearizable | Self::Causal => true,
            Self::OwnWrites => wrote,
            Self::MonotonicReads => !wrote,
        }
    }
}

choice! {
    /// The level at which a store answers reads. Those that rest on clocks are not here.
    pub enum Answers {
        /// What a replica has.
        Eventual "eventual" => "eventual",
        /// Not before the replica is where the client's reads were.
        MonotonicReads "monotonic-reads" => "monotonic reads",
        /// Not before it is where the client's writes are.
        OwnWrites "read-your-writes" => "read your writes",
        /// Not before it is where the client was.
        Causal "causal" => "causal",
        /// What the server says that takes itself for the leader.
        Primary "primary" => "primary",
        /// The leader, after a majority has confirmed it.
        ReadIndex "read-index" => "ReadIndex",
        /// The leader, through its log.
        Log "log" => "through the log",
    }
}

choice! {
    /// When a write is acknowledged.
    pub enum Acknowledges {
        /// When a majority has it.
        Majority "majority" => "majority",
        /// When the leader has it.
        Leader "leader" => "leader",
    }
}

params! {
    /// One replicated store at one of its levels.
    pub struct Levelled {
        /// consistency level at which the store serves reads
        "level" level: Choice(Answers) = Answers::ReadIndex;
        /// servers that must store a write before it is acknowledged
        "ack" acknowledges: Choice(Acknowledges) = Acknowledges::Majority;
        /// guarantee to check; all but linearizable apply to a client that changes servers
        "asks" promise: Choice(Promise) = Promise::Linearizable;
        /// number of clients that each read once while the first client writes
        "readers" readers: Count("") = 1, in 1..=2;
    }
}

params! {
    /// Egalitarian Paxos.
    pub struct Egalitarian {
        /// number of servers
        "n" servers: Count("") = 3, in 2..=5;
        /// number of clients that each read once while the first client writes
        "readers" readers: Count("") = 1, in 0..=4;
        /// number of servers that may recover commands
        "recoverers" recoverers: Count("") = 1, in 0..=5;
        /// maximum number of recoveries per server
        "recoveries" recoveries: Count("") = 1, in 1..=3;
        /// allow a minority of the servers to crash
        "crash" crash: Choice(Crash) = Crash::No;
    }
}

choice! {
    /// What goes wrong, once.
    pub enum Trouble {
        /// Nothing.
        None "none" => "none",
        /// A server crashes, and comes back.
        Crash "crash" => "crash",
        /// A message is lost.
        Loss "loss" => "loss",
    }
}

params! {
    /// Records with a master each, which move.
    pub struct Moving {
        /// number of writes by each of the two clients
        "writes" writes: Count("") = 1, in 1..=2;
        /// fault that may occur once; clients then retry
        "trouble" trouble: Choice(Trouble) = Trouble::None;
    }
}

choice! {
    /// What two transactions do, each over a key of either shard.
    pub enum Meeting {
        /// Both append to both, in opposite order.
        Writes "writes" => "both write",
        /// One appends to both, the other reads both under locks.
        Reads "reads" => "one reads",
        /// One appends to both, the other reads a snapshot of both.
        Snapshot "snapshot" => "one reads a snapshot",
        /// Each reads what the other appends to.
        Skew "skew" => "each reads what the other writes",
        /// Only one is there and appends to both; the coordinator may crash, once, and come back.
        Crash "crash" => "one alone, and its coordinator crashes",
    }
}

params! {
    /// Transactions over two shards.
    pub struct Sharded {
        /// workload of the two transactions, which use one key on each shard
        "do" meeting: Choice(Meeting) = Meeting::Skew;
    }
}

params! {
    /// A protocol of synchronous rounds.
    pub struct Rounds {
        /// number of processes
        "n" processes: Count("") = 4, in 2..=16;
        /// number of faulty processes
        "f" faulty: Count("") = 1, in 0..=8;
        /// number of rounds before the processes decide
        "rounds" rounds: Count("") = 2, in 1..=8;
    }
}

choice! {
    /// When processes decide.
    pub enum Early {
        /// After the last round.
        No "no" => "no",
        /// As soon as they can.
        Yes "yes" => "yes",
    }
}

params! {
    /// Agreement on a few values.
    pub struct Sets {
        /// number of processes
        "n" processes: Count("") = 5, in 2..=9;
        /// maximum number of crashes
        "f" faulty: Count("") = 2, in 0..=6;
        /// maximum number of distinct decisions; k + 1 values are proposed
        "k" values: Count("") = 2, in 1..=4;
        /// number of rounds before the processes decide
        "rounds" rounds: Count("") = 2, in 1..=8;
        /// let each process decide as early as it can
        "early" early: Choice(Early) = Early::No;
    }
}

params! {
    /// Phase king.
    pub struct Kings {
        /// number of processes
        "n" processes: Count("") = 5, in 2..=9;
        /// number of faulty processes
        "f" faulty: Count("") = 1, in 0..=4;
        /// number of phases, each with a different king
        "phases" phases: Count("") = 2, in 1..=5;
    }
}

choice! {
    /// How many echoes make a process ready.
    pub enum Votes {
        /// Of 3f + 1 processes 2f + 1.
        Enough "enough" => "enough",
        /// One fewer.
        Small "small" => "small",
    }
}

params! {
    /// Reliable broadcast.
    pub struct Broadcast {
        /// number of processes; the first is the sender
        "n" processes: Count("") = 4, in 4..=5;
        /// number of Byzantine processes, starting with the sender
        "f" liars: Count("") = 1, in 0..=2;
        /// echoes that make a process ready: a full quorum, or one fewer
        "votes" votes: Choice(Votes) = Votes::Enough;
    }
}

choice! {
    /// Whether states that differ only in the names of processes count as one.
    pub enum Symmetry {
        /// They do.
        On "on" => "on",
        /// Each is searched.
        Off "off" => "off",
    }
}

params! {
    /// Agreement among liars, in views with a leader each.
    pub struct Viewed {
        /// number of processes; the protocol is configured for one Byzantine process
        "n" processes: Count("") = 4, in 3..=5;
        /// number of Byzantine processes
        "f" liars: Count("") = 1, in 0..=2;
        /// number of views to search
        "views" views: Count("") = 2, in 1..=2;
        /// votes needed to decide: n - 1, or one fewer
        "votes" votes: Choice(Votes) = Votes::Enough;
        /// merge states that differ only in the names of processes
        "symmetry" symmetry: Choice(Symmetry) = Symmetry::On;
    }
}

params! {
    /// Reliable broadcast among liars that send anything.
    pub struct Echoed {
        /// number of processes; the protocol is configured for one Byzantine process
        "n" processes: Count("") = 4, in 3..=5;
        /// number of Byzantine processes
        "f" liars: Count("") = 1, in 0..=2;
        /// echoes that make a process ready: n - 1, or one fewer
        "votes" votes: Choice(Votes) = Votes::Enough;
        /// merge states that differ only in the names of processes
        "symmetry" symmetry: Choice(Symmetry) = Symmetry::On;
    }
}

choice! {
    /// What a replica does with a state that it receives.
    pub enum Merge {
        /// It takes the least upper bound.
        Join "join" => "join",
        /// It adds up, overwrites, or inserts by position.
        Naive "naive" => "naive",
    }
}

params! {
    /// A replicated data type.
    pub struct Gossiped {
        /// replicated data type
        "type" data: Choice(Type) = Type::Set;
        /// number of replicas
        "n" replicas: Count("") = 2, in 2..=4;
        /// number of updates per replica, one in each round
        "updates" updates: Count("") = 3, in 1..=4;
        /// number of rounds in which each replica sends its state
        "rounds" rounds: Count("") = 4, in 1..=6;
        /// rule for merging a received state
        "merge" merge: Choice(Merge) = Merge::Join;
    }
}
