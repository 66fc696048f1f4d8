//! The keys of each model: its parameters, with their ranges and defaults.
//!
//! A line of `params!` reads `"key" field: Kind = default, in range`, and the argument of `Count`
//! is its unit. A line of `choice!` reads `Variant "id" => "label"`. Users type the keys and ids,
//! and the doc comment of a key is its help text.

use crate::CrdtType;
use params::{choice, params};

/// The maximum number of resource managers in two-phase commit.
pub const MANAGERS_MAX: u32 = 9;

choice! {
    /// The choice to allow or forbid crashes.
    pub enum CrashMode {
        /// No process crashes.
        No "no" => "no",
        /// Processes may crash, up to the model's limit.
        Yes "yes" => "yes",
    }
}

choice! {
    /// The coin: the value that a process adopts if it saw no proposal.
    pub enum CoinKind {
        /// Always 0.
        Zero "zero" => "zero",
        /// The round number modulo 2.
        Parity "parity" => "parity",
        /// The process's current value.
        Own "own" => "own",
        /// The process's id modulo 2.
        Pid "pid" => "pid",
        /// An independent random bit for each process.
        Local "local" => "local",
        /// One random bit that all processes share.
        Common "common" => "common",
        /// A shared random bit that is revealed before the proposals are fixed.
        CommonEarly "common-early" => "common-early",
    }
}

choice! {
    /// The event that ends a run.
    pub enum StopCondition {
        /// The first decision.
        First "first" => "first",
        /// The last decision.
        All "all" => "all",
    }
}

params! {
    /// The keys of Ben-Or's consensus.
    pub struct BenOrParams {
        /// number of processes
        "n" processes: Count("") = 3, in 3..=7;
        /// number of crashes that the protocol tolerates
        "f" faulty: Count("") = 1, in 1..=3;
        /// value that a process adopts if it saw no proposal
        "coin" coin: Choice(CoinKind) = CoinKind::Zero;
        /// allow up to f processes to crash
        "crash" crash: Choice(CrashMode) = CrashMode::No;
        /// end a run at the first decision, or when all processes have decided
        "until" until: Choice(StopCondition) = StopCondition::First;
    }
}

params! {
    /// The keys of the deliberately flawed consensus protocols.
    pub struct NaiveParams {
        /// number of processes
        "n" processes: Count("") = 3, in 2..=7;
        /// allow one process to crash
        "crash" crash: Choice(CrashMode) = CrashMode::No;
    }
}

params! {
    /// The keys of single-decree Paxos.
    pub struct PaxosParams {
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
        "crash" crash: Choice(CrashMode) = CrashMode::No;
    }
}

params! {
    /// The keys of Chandra and Toueg's consensus with a rotating coordinator.
    pub struct ChandraTouegParams {
        /// number of processes
        "n" processes: Count("") = 3, in 2..=5;
        /// number of initial rounds in which any process may be suspected
        "unrest" unstable_rounds: Count("") = 1, in 0..=6;
        /// allow a minority of the processes to crash
        "crash" crash: Choice(CrashMode) = CrashMode::No;
    }
}

params! {
    /// The keys of two-phase commit.
    pub struct TwoPhaseCommitParams {
        /// number of resource managers
        "rms" managers: Count("") = 3, in 1..=MANAGERS_MAX as u64;
        /// merge states that differ only in the names of processes
        "symmetry" symmetry: Choice(Symmetry) = Symmetry::Off;
    }
}

choice! {
    /// The rule for writing a value back before a read returns it.
    pub enum WriteBackMode {
        /// Write back unless a write quorum already holds the value.
        Unstored "unstored" => "unstored",
        /// Always write back.
        Always "always" => "always",
        /// Never write back.
        Never "never" => "never",
    }
}

params! {
    /// The keys of the quorum register.
    pub struct RegisterParams {
        /// number of servers
        "n" servers: Count("") = 3, in 2..=5;
        /// read quorum size
        "r" reads: Count("") = 2, in 1..=5;
        /// write quorum size
        "w" writes: Count("") = 2, in 1..=5;
        /// number of clients that each read once
        "readers" readers: Count("") = 2, in 1..=4;
        /// rule for writing a value back before a read returns it
        "write-back" write_back: Choice(WriteBackMode) = WriteBackMode::Unstored;
        /// allow up to n - max(r, w) servers to crash
        "crash" crash: Choice(CrashMode) = CrashMode::No;
    }
}

choice! {
    /// The guarantee that a store's reads are checked against.
    pub enum ReadGuarantee {
        /// A read is at least as new as the result of any operation that ended before it began.
        Linearizable "linearizable" => "linearizable",
        /// A client reads its own writes at any server.
        OwnWrites "read-your-writes" => "read your writes",
        /// A client never reads an older value than it has read before, at any server.
        MonotonicReads "monotonic-reads" => "monotonic reads",
        /// A client that has seen an effect also sees its causes.
        Causal "causal" => "causal",
    }
}

impl ReadGuarantee {
    /// Returns true if this guarantee makes a completed operation constrain later reads. `wrote` is
    /// true for a write and false for a read.
    #[must_use]
    pub fn constrains_later_reads(self, wrote: bool) -> bool {
        match self {
            Self::Linearizable | Self::Causal => true,
            Self::OwnWrites => wrote,
            Self::MonotonicReads => !wrote,
        }
    }
}

choice! {
    /// The consistency level at which a store serves reads. Levels that rely on clocks are omitted.
    pub enum ReadLevel {
        /// Any replica responds with its current value.
        Eventual "eventual" => "eventual",
        /// A replica responds once it has caught up with the client's earlier reads.
        MonotonicReads "monotonic-reads" => "monotonic reads",
        /// A replica responds once it has caught up with the client's writes.
        OwnWrites "read-your-writes" => "read your writes",
        /// A replica responds once it has caught up with the client's reads and writes.
        Causal "causal" => "causal",
        /// A server responds if it believes that it is the leader.
        Primary "primary" => "primary",
        /// The leader responds after a majority has confirmed its leadership.
        ReadIndex "read-index" => "ReadIndex",
        /// The leader responds after committing the read to its log.
        Log "log" => "through the log",
    }
}

choice! {
    /// The servers that must store a write before it is acknowledged.
    pub enum AckMode {
        /// A majority of the servers.
        Majority "majority" => "majority",
        /// The leader alone.
        Leader "leader" => "leader",
    }
}

params! {
    /// The keys of the replicated log with consistency levels.
    pub struct LevelsParams {
        /// consistency level at which the store serves reads
        "level" level: Choice(ReadLevel) = ReadLevel::ReadIndex;
        /// servers that must store a write before it is acknowledged
        "ack" ack: Choice(AckMode) = AckMode::Majority;
        /// guarantee to check; all but linearizable apply to a client that changes servers
        "asks" guarantee: Choice(ReadGuarantee) = ReadGuarantee::Linearizable;
        /// number of clients that each read once while the first client writes
        "readers" readers: Count("") = 1, in 1..=2;
    }
}

params! {
    /// The keys of Egalitarian Paxos.
    pub struct EPaxosParams {
        /// number of servers
        "n" servers: Count("") = 3, in 2..=5;
        /// number of clients that each read once while the first client writes
        "readers" readers: Count("") = 1, in 0..=4;
        /// number of servers that may recover commands
        "recoverers" recoverers: Count("") = 1, in 0..=5;
        /// maximum number of recoveries per server
        "recoveries" recoveries: Count("") = 1, in 1..=3;
        /// allow a minority of the servers to crash
        "crash" crash: Choice(CrashMode) = CrashMode::No;
    }
}

choice! {
    /// A fault that may occur once in a run.
    pub enum FaultKind {
        /// No fault.
        None "none" => "none",
        /// A server crashes and recovers.
        Crash "crash" => "crash",
        /// A message is lost.
        Loss "loss" => "loss",
    }
}

params! {
    /// The keys of PNUTS.
    pub struct PnutsParams {
        /// number of writes by each of the two clients
        "writes" writes: Count("") = 1, in 1..=2;
        /// fault that may occur once; clients then retry
        "trouble" fault: Choice(FaultKind) = FaultKind::None;
    }
}

choice! {
    /// The workload of two transactions that use one key on each shard.
    pub enum TxnWorkload {
        /// Both transactions append to both keys, in opposite order.
        Writes "writes" => "both write",
        /// One transaction appends to both keys, and the other reads both under locks.
        Reads "reads" => "one reads",
        /// One transaction appends to both keys, and the other reads a snapshot of both.
        Snapshot "snapshot" => "one reads a snapshot",
        /// Each transaction reads the key that the other appends to.
        Skew "skew" => "each reads what the other writes",
        /// A single transaction appends to both keys. Its coordinator may crash once and recover.
        Crash "crash" => "one alone, and its coordinator crashes",
    }
}

params! {
    /// The keys of transactions over two shards.
    pub struct TxnParams {
        /// workload of the two transactions, which use one key on each shard
        "do" workload: Choice(TxnWorkload) = TxnWorkload::Skew;
    }
}

params! {
    /// The keys of a protocol that runs in synchronous rounds.
    pub struct RoundsParams {
        /// number of processes
        "n" processes: Count("") = 4, in 2..=16;
        /// number of faulty processes
        "f" faulty: Count("") = 1, in 0..=8;
        /// number of rounds before the processes decide
        "rounds" rounds: Count("") = 2, in 1..=8;
    }
}

choice! {
    /// The choice to allow or forbid early decisions.
    pub enum EarlyDecision {
        /// Processes decide after the last round.
        No "no" => "no",
        /// Processes decide as early as they can.
        Yes "yes" => "yes",
    }
}

params! {
    /// The keys of FloodMin, which solves k-set agreement.
    pub struct FloodMinParams {
        /// number of processes
        "n" processes: Count("") = 5, in 2..=9;
        /// maximum number of crashes
        "f" faulty: Count("") = 2, in 0..=6;
        /// maximum number of distinct decisions; k + 1 values are proposed
        "k" values: Count("") = 2, in 1..=4;
        /// number of rounds before the processes decide
        "rounds" rounds: Count("") = 2, in 1..=8;
        /// let each process decide as early as it can
        "early" early: Choice(EarlyDecision) = EarlyDecision::No;
    }
}

params! {
    /// The keys of phase king.
    pub struct PhaseKingParams {
        /// number of processes
        "n" processes: Count("") = 5, in 2..=9;
        /// number of faulty processes
        "f" faulty: Count("") = 1, in 0..=4;
        /// number of phases, each with a different king
        "phases" phases: Count("") = 2, in 1..=5;
    }
}

choice! {
    /// The number of votes or echoes that a process waits for.
    pub enum QuorumSize {
        /// A full quorum: 2f + 1 of 3f + 1 processes.
        Enough "enough" => "enough",
        /// One fewer than a full quorum.
        Small "small" => "small",
    }
}

params! {
    /// The keys of reliable broadcast with an equivocating sender.
    pub struct BroadcastParams {
        /// number of processes; the first is the sender
        "n" processes: Count("") = 4, in 4..=5;
        /// number of Byzantine processes, starting with the sender
        "f" byzantine: Count("") = 1, in 0..=2;
        /// echoes that make a process ready: a full quorum, or one fewer
        "votes" votes: Choice(QuorumSize) = QuorumSize::Enough;
    }
}

choice! {
    /// The switch for symmetry reduction, which merges states that differ only in process names.
    pub enum Symmetry {
        /// Symmetric states count as one state.
        On "on" => "on",
        /// Every state is searched.
        Off "off" => "off",
    }
}

params! {
    /// The keys of PBFT and HotStuff.
    pub struct BftParams {
        /// number of processes; the protocol is configured for one Byzantine process
        "n" processes: Count("") = 4, in 3..=5;
        /// number of Byzantine processes
        "f" byzantine: Count("") = 1, in 0..=2;
        /// number of views to search
        "views" views: Count("") = 2, in 1..=2;
        /// votes needed to decide: n - 1, or one fewer
        "votes" votes: Choice(QuorumSize) = QuorumSize::Enough;
        /// merge states that differ only in the names of processes
        "symmetry" symmetry: Choice(Symmetry) = Symmetry::On;
    }
}

params! {
    /// The keys of Bracha's broadcast with arbitrary Byzantine behaviour.
    pub struct BrachaParams {
        /// number of processes; the protocol is configured for one Byzantine process
        "n" processes: Count("") = 4, in 3..=5;
        /// number of Byzantine processes
        "f" byzantine: Count("") = 1, in 0..=2;
        /// echoes that make a process ready: n - 1, or one fewer
        "votes" votes: Choice(QuorumSize) = QuorumSize::Enough;
        /// merge states that differ only in the names of processes
        "symmetry" symmetry: Choice(Symmetry) = Symmetry::On;
    }
}

choice! {
    /// The rule by which a replica merges a received state.
    pub enum MergeRule {
        /// The replica takes the least upper bound.
        Join "join" => "join",
        /// The replica adds, overwrites or inserts by position, depending on the data type.
        Naive "naive" => "naive",
    }
}

params! {
    /// The keys of the CRDT model.
    pub struct CrdtParams {
        /// replicated data type
        "type" data: Choice(CrdtType) = CrdtType::Set;
        /// number of replicas
        "n" replicas: Count("") = 2, in 2..=4;
        /// number of updates per replica, one in each round
        "updates" updates: Count("") = 3, in 1..=4;
        /// number of rounds in which each replica sends its state
        "rounds" rounds: Count("") = 4, in 1..=6;
        /// rule for merging a received state
        "merge" merge: Choice(MergeRule) = MergeRule::Join;
    }
}
