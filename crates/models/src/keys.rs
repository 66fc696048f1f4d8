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
        /// processes
        "n" processes: Count("") = 3, in 3..=7;
        /// how many may crash
        "f" faulty: Count("") = 1, in 1..=3;
        /// what a process takes that saw no proposal
        "coin" coin: Choice(Toss) = Toss::Zero;
        /// whether `f` processes may crash
        "crash" crash: Choice(Crash) = Crash::No;
        /// whether a run ends with the first decision or when all have decided
        "until" until: Choice(Until) = Until::First;
    }
}

params! {
    /// A protocol that must fail.
    pub struct Simple {
        /// processes
        "n" processes: Count("") = 3, in 2..=7;
        /// whether a process may crash
        "crash" crash: Choice(Crash) = Crash::No;
    }
}

params! {
    /// Single-decree Paxos.
    pub struct Duel {
        /// processes, all of them acceptors
        "n" processes: Count("") = 3, in 2..=5;
        /// how many of them propose
        "proposers" proposers: Count("") = 2, in 1..=5;
        /// how many ballots each may begin
        "ballots" ballots: Count("") = 1, in 1..=4;
        /// acceptors in a quorum of phase 1; 0 is a majority
        "q1" promises: Count("") = 0, in 0..=5;
        /// acceptors in a quorum of phase 2; 0 is a majority
        "q2" votes: Count("") = 0, in 0..=5;
        /// whether processes may crash, fewer than half
        "crash" crash: Choice(Crash) = Crash::No;
    }
}

params! {
    /// Consensus with a rotating coordinator.
    pub struct Rotating {
        /// processes
        "n" processes: Count("") = 3, in 2..=5;
        /// in how many rounds anybody may be suspected
        "unrest" unrest: Count("") = 1, in 0..=6;
        /// whether processes may crash, fewer than half
        "crash" crash: Choice(Crash) = Crash::No;
    }
}

params! {
    /// Two-phase commit.
    pub struct Commit {
        /// resource managers
        "rms" managers: Count("") = 3, in 1..=two_phase_commit::MANAGERS_MAX as u64;
        /// whether states that differ only in names count as one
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
        /// servers
        "n" servers: Count("") = 3, in 2..=5;
        /// how many answer a read
        "r" reads: Count("") = 2, in 1..=5;
        /// how many must hold a write
        "w" writes: Count("") = 2, in 1..=5;
        /// how many clients read, each once
        "readers" readers: Count("") = 2, in 1..=4;
        /// when a read stores what it has read before it answers
        "write-back" write_back: Choice(Back) = Back::Unstored;
        /// whether as many servers may crash as no quorum needs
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
        /// how the store answers reads
        "level" level: Choice(Answers) = Answers::ReadIndex;
        /// when a write is acknowledged
        "ack" acknowledges: Choice(Acknowledges) = Acknowledges::Majority;
        /// what is asked of its reads; but for the first, of a client that moves from server to server
        "asks" promise: Choice(Promise) = Promise::Linearizable;
        /// how many clients read while the first one writes, each once
        "readers" readers: Count("") = 1, in 1..=2;
    }
}

params! {
    /// Egalitarian Paxos.
    pub struct Egalitarian {
        /// servers
        "n" servers: Count("") = 3, in 2..=5;
        /// how many clients read while the first one writes, each once
        "readers" readers: Count("") = 1, in 0..=4;
        /// how many servers may take over commands
        "recoverers" recoverers: Count("") = 1, in 0..=5;
        /// how often each of them may
        "recoveries" recoveries: Count("") = 1, in 1..=3;
        /// whether servers may crash, fewer than half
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
        /// how many writes each of two clients begins
        "writes" writes: Count("") = 1, in 1..=2;
        /// what may go wrong, once; clients then ask again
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
        /// what the two transactions do, each over a key of either shard
        "do" meeting: Choice(Meeting) = Meeting::Skew;
    }
}

params! {
    /// A protocol of synchronous rounds.
    pub struct Rounds {
        /// processes
        "n" processes: Count("") = 4, in 2..=16;
        /// how many of them are faulty
        "f" faulty: Count("") = 1, in 0..=8;
        /// after how many rounds they decide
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
        /// processes
        "n" processes: Count("") = 5, in 2..=9;
        /// how many of them may crash
        "f" faulty: Count("") = 2, in 0..=6;
        /// how many different values may be decided; one more are proposed
        "k" values: Count("") = 2, in 1..=4;
        /// after how many rounds they decide
        "rounds" rounds: Count("") = 2, in 1..=8;
        /// whether a process decides as soon as it can
        "early" early: Choice(Early) = Early::No;
    }
}

params! {
    /// Phase king.
    pub struct Kings {
        /// processes
        "n" processes: Count("") = 5, in 2..=9;
        /// how many of them are faulty
        "f" faulty: Count("") = 1, in 0..=4;
        /// how many kings they hear, one after the other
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
        /// processes; the first one sends
        "n" processes: Count("") = 4, in 4..=5;
        /// how many of them lie, the sender first
        "f" liars: Count("") = 1, in 0..=2;
        /// how many echoes make a process ready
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
        /// processes; the protocol is set up for one liar
        "n" processes: Count("") = 4, in 3..=5;
        /// how many of them lie
        "f" liars: Count("") = 1, in 0..=2;
        /// how many views are searched
        "views" views: Count("") = 2, in 1..=2;
        /// how many votes decide: n - 1, or one fewer
        "votes" votes: Choice(Votes) = Votes::Enough;
        /// whether states that differ only in names count as one
        "symmetry" symmetry: Choice(Symmetry) = Symmetry::On;
    }
}

params! {
    /// Reliable broadcast among liars that send anything.
    pub struct Echoed {
        /// processes; the protocol is set up for one liar
        "n" processes: Count("") = 4, in 3..=5;
        /// how many of them lie
        "f" liars: Count("") = 1, in 0..=2;
        /// how many echoes make a process ready: n - 1, or one fewer
        "votes" votes: Choice(Votes) = Votes::Enough;
        /// whether states that differ only in names count as one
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
        /// what is replicated
        "type" data: Choice(Type) = Type::Set;
        /// replicas
        "n" replicas: Count("") = 2, in 2..=4;
        /// how many updates each makes, one a round
        "updates" updates: Count("") = 3, in 1..=4;
        /// how often each sends its state
        "rounds" rounds: Count("") = 4, in 1..=6;
        /// how a replica merges a state that it receives
        "merge" merge: Choice(Merge) = Merge::Join;
    }
}
