//! Runs the scripts of the replicated stores.

use machine::command::Request;
use machine::{NodeId, NodeSet, Time};
use protocols::quorum::QuorumSystem;
use protocols::store::client::{
    ClientState, ClientTimer, Note, Process, Server, System, Timer, WireMessage, Workload,
};
use protocols::store::dynamo::{self, ConflictResolution, Dynamo};
use protocols::store::epaxos::{self, EPaxos};
use protocols::store::isr::{self, Acks, IsrLog};
use protocols::store::levels::{self, Level, Levels, SessionToken, WriteConcern};
use protocols::store::lock::{self, Lock};
use protocols::store::pnuts::{self, Pnuts, ReadMode, Versions};
use protocols::store::raft::{self, Raft, Role};
use protocols::store::register::{self, Abd, WriteBack};
use std::fmt::Display;
use suite::script::ScriptAdapter;

/// A store that scripts can run.
trait Scriptable: Server<Note: Display> {
    /// The state that `check_invariants` keeps between steps.
    type CheckerState: Default;
    /// Parses the arguments of `new`. Returns the store, and the numbers of servers and clients.
    fn from_args(args: &[&str]) -> Result<(Self, [u8; 2]), String>;
    /// The timer called `name`.
    fn timer(name: &str) -> Option<Self::Timer>;
    /// Parses a command for a server into its code.
    fn command(_words: &[&str]) -> Option<u32> {
        None
    }
    /// Formats a server's state for the command `show`.
    fn format_server(state: &Self::State) -> String;
    /// Formats a client's state for the command `show`.
    fn format_client(client: &ClientState<Self::Session>) -> String {
        client.pending().map_or("idle".into(), |(op, _)| format!("waits for {op}"))
    }
    /// Checks the invariants after a step of server `at`, and describes any violation.
    fn check_invariants(
        &self,
        _: &mut Self::CheckerState,
        _at: NodeId,
        _: &[Option<&Self::State>],
    ) -> Option<String> {
        None
    }
}

struct Adapter<S: Scriptable> {
    store: S,
    servers: usize,
    checker: S::CheckerState,
}

impl<S: Scriptable> ScriptAdapter for Adapter<S>
where
    WireMessage<S::Peer, S::Session>: Display,
{
    type M = System<S>;

    fn new(args: &[&str]) -> Result<(Self, System<S>, u8, u8), String> {
        let (server, [servers, clients]) = S::from_args(args)?;
        let workload = Workload::new(servers, clients);
        let adapter = Self {
            store: server.clone(),
            servers: servers.into(),
            checker: S::CheckerState::default(),
        };
        Ok((adapter, System { server, workload }, servers, servers + clients))
    }

    fn timer(&self, _: NodeId, name: &str) -> Option<Timer<S::Timer>> {
        match name {
            "deadline" => Some(Timer::Client(ClientTimer::Timeout)),
            name => S::timer(name).map(Timer::Server),
        }
    }

    /// Parses a server command, or `read` or `write` with an optional key, which defaults to 0.
    fn command(&self, args: &[&str]) -> Option<u32> {
        if let Some(code) = S::command(args) {
            return Some(code);
        }
        let key: u8 = args.get(1).map_or(Some(0), |key| key.parse().ok())?;
        match *args.first()? {
            "read" => Some(Request::read(key).code()),
            "write" => Some(Request::write(key).code()),
            _ => None,
        }
    }

    fn message(&self, msg: &WireMessage<S::Peer, S::Session>) -> String {
        msg.to_string()
    }

    fn is_traced(&self, note: &Note<S::Note>) -> bool {
        !matches!(note, Note::Reason(_))
    }

    fn note(&self, note: &Note<S::Note>) -> String {
        note.to_string()
    }

    fn state(&self, state: &Process<S::State, S::Session>) -> String {
        match state {
            Process::Server(state) => S::format_server(state),
            Process::Client(client) => S::format_client(client),
        }
    }

    fn check_invariants(
        &mut self,
        at: NodeId,
        states: &[Option<&Process<S::State, S::Session>>],
    ) -> Option<String> {
        let servers = states[..self.servers].iter().map(|state| match state {
            Some(Process::Server(state)) => Some(state),
            _ => None,
        });
        let servers: Vec<Option<&S::State>> = servers.collect();
        // A client's step cannot violate an invariant of the servers.
        servers.get(at.index())?;
        self.store.check_invariants(&mut self.checker, at, &servers)
    }
}

fn number<N: std::str::FromStr>(text: &str) -> Result<N, String> {
    text.parse().map_err(|_| format!("invalid number: {text}"))
}

/// The default is three servers and one client.
impl Scriptable for Raft {
    type CheckerState = raft::invariants::Ghost;

    fn from_args(args: &[&str]) -> Result<(Self, [u8; 2]), String> {
        let (mut raft, mut clients) = (Self::new(3), 1);
        for arg in args {
            match arg.split_once('=') {
                Some(("servers", n)) => raft.servers = number(n)?,
                Some(("clients", n)) => clients = number(n)?,
                Some(("keep", n)) => raft.log_kept = number(n)?,
                Some(("batch", n)) => raft.batch = number(n)?,
                Some(("spare", n)) => raft = raft.with_administration(number(n)?),
                None if *arg == "pre-vote" => raft.pre_vote = true,
                None if *arg == "no-check-quorum" => raft.check_quorum = false,
                None if *arg == "no-membership-rule" => {
                    raft.disabled = Some(raft::Mechanism::CommitBeforeChange);
                }
                _ => return Err(format!("unknown argument: {arg}")),
            }
        }
        let servers = raft.servers;
        Ok((raft, [servers, clients]))
    }

    fn timer(name: &str) -> Option<raft::Timer> {
        Some(match name {
            "election" => raft::Timer::Election,
            "heartbeat" => raft::Timer::Heartbeat,
            "lease" => raft::Timer::Lease,
            _ => return None,
        })
    }

    /// `add D`, `promote D`, `remove D` or `transfer D`.
    fn command(args: &[&str]) -> Option<u32> {
        let [action, server] = args else { return None };
        let action = match *action {
            "add" => raft::AdminAction::AddLearner,
            "promote" => raft::AdminAction::Promote,
            "remove" => raft::AdminAction::Remove,
            "transfer" => raft::AdminAction::TransferLeadership,
            _ => return None,
        };
        let server = NodeId(server.bytes().next()?.checked_sub(b'A')?);
        Some(raft::AdminRequest { action, server }.code())
    }

    fn format_server(state: &raft::State) -> String {
        let role = match state.role() {
            Role::Follower if state.membership() == raft::Membership::Learner => "learner",
            Role::Follower if state.membership() == raft::Membership::NonMember => "non-member",
            Role::Follower => "follower",
            Role::PreCandidate => "pre-candidate",
            Role::Candidate => "candidate",
            Role::Leader => "leader",
        };
        let terms: Vec<String> =
            state.log().terms().map(|(index, term)| format!("{index}@{term}")).collect();
        let (term, commit, value) = (state.term(), state.commit_index(), state.value(0));
        format!("{role} term {term}, commit {commit}, k0={value}, log [{}]", terms.join(" "))
    }

    fn check_invariants(
        &self,
        ghost: &mut Self::CheckerState,
        at: NodeId,
        servers: &[Option<&raft::State>],
    ) -> Option<String> {
        let violations = ghost.observe_at(at, &servers);
        let lines = violations
            .iter()
            .map(|found| format!("{} is violated: {}", found.invariant.name, found.explanation));
        lines.reduce(|all, line| format!("{all}\n  ! {line}"))
    }
}

/// The default is five servers with one client each, N = 3 and R = W = 2. Arguments enable the
/// repair mechanisms.
impl Scriptable for Dynamo {
    type CheckerState = ();

    fn from_args(args: &[&str]) -> Result<(Self, [u8; 2]), String> {
        let defaults = Self::default();
        let mut store = Self {
            read_repair: false,
            sloppy: false,
            handoff: None,
            anti_entropy: None,
            ..defaults
        };
        for arg in args {
            match arg.split_once('=') {
                Some(("servers", n)) => store.servers = number(n)?,
                Some(("r", n)) => store.r = number(n)?,
                Some(("w", n)) => store.w = number(n)?,
                None if *arg == "last-writer-wins" => {
                    store.conflict = ConflictResolution::LastWriterWins;
                }
                None if *arg == "read-repair" => store.read_repair = true,
                None if *arg == "hints" => store.handoff = Some(Time::ms(500)),
                None if *arg == "sloppy" => store.sloppy = true,
                None if *arg == "anti-entropy" => store.anti_entropy = Some(Time::s(1)),
                _ => return Err(format!("unknown argument: {arg}")),
            }
        }
        let servers = store.servers;
        Ok((store, [servers; 2]))
    }

    fn timer(name: &str) -> Option<dynamo::Timer> {
        Some(match name {
            "request" => dynamo::Timer::Request(0),
            "handoff" => dynamo::Timer::Handoff,
            "anti-entropy" => dynamo::Timer::AntiEntropy,
            _ => return None,
        })
    }

    fn format_server(state: &dynamo::State) -> String {
        state.to_string()
    }
}

/// The default is three servers with one client each, and majority quorums. Each violated
/// invariant is reported only once.
impl Scriptable for Abd {
    type CheckerState = Vec<&'static str>;

    fn from_args(args: &[&str]) -> Result<(Self, [u8; 2]), String> {
        let mut abd = Self::new(3);
        for arg in args {
            match arg.split_once('=') {
                Some(("servers", n)) => abd = Self::new(number(n)?),
                Some(("r", n)) => abd.reads = QuorumSystem::at_least(number(n)?, abd.servers),
                Some(("w", n)) => abd.writes = QuorumSystem::at_least(number(n)?, abd.servers),
                Some(("tolerates", f)) => abd.tolerates = number(f)?,
                Some(("byzantine", n)) => abd.byzantine = NodeSet::from_iter([NodeId(number(n)?)]),
                None if *arg == "no-write-back" => abd.write_back = WriteBack::Never,
                None if *arg == "single-writer" => abd.writer = Some(NodeId(0)),
                _ => return Err(format!("unknown argument: {arg}")),
            }
        }
        let servers = abd.servers;
        Ok((abd, [servers; 2]))
    }

    fn timer(_: &str) -> Option<!> {
        None
    }

    fn format_server(state: &register::State) -> String {
        state.to_string()
    }

    fn check_invariants(
        &self,
        reported: &mut Self::CheckerState,
        _: NodeId,
        servers: &[Option<&register::State>],
    ) -> Option<String> {
        let invariants = register::invariants::ALL.into_iter();
        let mut unreported = invariants.filter(|invariant| !reported.contains(&invariant.id));
        let (invariant, why) = unreported
            .find_map(|invariant| Some((invariant, (invariant.check)(self, servers)?)))?;
        reported.push(invariant.id);
        Some(format!("{} is violated: {why}", invariant.name))
    }
}

/// The argument is the number of servers. Each has one client.
impl Scriptable for EPaxos {
    type CheckerState = ();

    fn from_args(args: &[&str]) -> Result<(Self, [u8; 2]), String> {
        let [servers] = args else { return Err("expected the number of servers".into()) };
        let servers = number(servers)?;
        Ok((Self::new(servers), [servers; 2]))
    }

    fn timer(name: &str) -> Option<epaxos::Timer> {
        (name == "stuck").then_some(epaxos::Timer::Recovery(0))
    }

    fn format_server(state: &epaxos::State) -> String {
        state.to_string()
    }

    fn check_invariants(
        &self,
        (): &mut (),
        _: NodeId,
        servers: &[Option<&epaxos::State>],
    ) -> Option<String> {
        epaxos::invariants::ALL.into_iter().find_map(|invariant| (invariant.check)(servers))
    }
}

/// Three servers with one client each. The first argument is the consistency level.
impl Scriptable for Levels {
    type CheckerState = ();

    fn from_args(args: &[&str]) -> Result<(Self, [u8; 2]), String> {
        let [level, args @ ..] = args else { return Err("expected a level".into()) };
        let level = match *level {
            "causal" => Level::Causal,
            "bounded" => Level::Bounded { age: Time::ms(400), refuses: false },
            "primary" => Level::Primary,
            "lease" => Level::Lease,
            _ => return Err(format!("no such level: {level}")),
        };
        let mut server = Self::new(3, Time::ms(100), level);
        for arg in args {
            match *arg {
                "clients-move" => server.clients_move = true,
                "by-leader" => server.write_concern = WriteConcern::ByLeader,
                _ => return Err(format!("unknown argument: {arg}")),
            }
        }
        Ok((server, [3; 2]))
    }

    fn timer(name: &str) -> Option<levels::Timer> {
        match name {
            "how-far" => Some(levels::Timer::CommitPoll),
            name => <Raft as Scriptable>::timer(name).map(levels::Timer::Raft),
        }
    }

    fn format_server(state: &levels::State) -> String {
        let raft = state.raft();
        let role = if raft.role() == Role::Leader { "leads" } else { "is in" };
        let (term, commit, last) = (raft.term(), raft.commit_index(), raft.last_index());
        format!("{role} term {term}, commit {commit} of {last}, k0={}", raft.value(0))
    }

    fn format_client(client: &ClientState<SessionToken>) -> String {
        format!("has seen {}", client.session())
    }
}

/// Three servers with one client each. The argument is the read mode.
impl Scriptable for Pnuts {
    type CheckerState = ();

    fn from_args(args: &[&str]) -> Result<(Self, [u8; 2]), String> {
        let read = match args {
            ["any"] => ReadMode::Any,
            ["critical"] => ReadMode::Critical,
            ["latest"] => ReadMode::Latest,
            _ => return Err("any, critical or latest".into()),
        };
        Ok((Self { moves_after: 2, ..Self::new(3, Time::ms(100), read) }, [3; 2]))
    }

    fn timer(name: &str) -> Option<pnuts::Timer> {
        (name == "sync").then_some(pnuts::Timer::Sync)
    }

    fn format_server(state: &pnuts::State) -> String {
        state.disk().record(0).map_or("has nothing".into(), |record| format!("k0={record}"))
    }

    fn format_client(client: &ClientState<Versions>) -> String {
        format!("has seen {}", client.session())
    }

    fn check_invariants(
        &self,
        (): &mut (),
        _: NodeId,
        servers: &[Option<&pnuts::State>],
    ) -> Option<String> {
        let up = (0..).map(NodeId).zip(servers);
        let disks = up.filter_map(|(at, state)| Some((at, (*state)?.disk())));
        let masters = Self::masters(3, 0, disks);
        (masters.len() > 1).then(|| format!("{masters:?} are masters of one record"))
    }
}

/// Two replicas, A and B, each the home of one client; the lock service C, the storage D.
impl Scriptable for Lock {
    type CheckerState = ();

    fn from_args(args: &[&str]) -> Result<(Self, [u8; 2]), String> {
        let fencing = match args {
            [] => false,
            ["fencing"] => true,
            _ => return Err("fencing, or nothing".into()),
        };
        Ok((Self { fencing, ..Self::new(2) }, [4; 2]))
    }

    fn timer(name: &str) -> Option<lock::Timer> {
        match name {
            "beat" => Some(lock::Timer::Tick),
            "end" => Some(lock::Timer::End),
            _ => None,
        }
    }

    fn format_server(state: &lock::State) -> String {
        match state {
            lock::State::Replica(replica) => match (replica.lease(), replica.versioned_value(0)) {
                (Some(lease), Some(stored)) => {
                    format!("relies on #{}, k0={}", lease.epoch, stored.value)
                }
                (Some(lease), None) => format!("relies on #{}, loads", lease.epoch),
                _ => "has no lease".into(),
            },
            lock::State::Service(service) => match service.holder() {
                Some(holder) => format!("has promised #{} to {holder}", service.epoch()),
                None => "has promised nothing".into(),
            },
            lock::State::Storage(storage) => {
                format!(
                    "k0={}, has seen #{}",
                    storage.versioned_value(0).value,
                    storage.highest_token()
                )
            }
        }
    }
}

/// The replicas A, B and C and the controller D, each the home of one client.
impl Scriptable for IsrLog {
    type CheckerState = ();

    fn from_args(args: &[&str]) -> Result<(Self, [u8; 2]), String> {
        let mut store = Self::new(4);
        for arg in args {
            match *arg {
                "acks=1" => store.acks = Acks::Leader,
                "min=1" => store.min_in_sync = 1,
                "unclean" => store.unclean_election = true,
                _ => return Err(format!("unknown argument: {arg}")),
            }
        }
        Ok((store, [4; 2]))
    }

    fn timer(name: &str) -> Option<isr::Tick> {
        (name == "tick").then_some(isr::Tick)
    }

    fn format_server(state: &isr::State) -> String {
        let isr::Disk { metadata, log, high_watermark, .. } = &state.disk;
        let (entries, value) = (log.end().offset, log.value(0, *high_watermark));
        format!("{metadata}; {high_watermark} of {entries} committed, k0={value}")
    }
}

suite::scripts! {
    Adapter<Raft>: raft_election, raft_replication, raft_commit_rule, raft_pre_vote,
        raft_exactly_once, raft_read_index, raft_snapshot, raft_lost_disk_vote,
        raft_lost_disk_entry, raft_restart, raft_check_quorum, raft_learner, raft_removal,
        raft_transfer, raft_membership_bug;
    Adapter<Dynamo>: dynamo_quorum, dynamo_siblings, dynamo_last_writer_wins, dynamo_read_repair,
        dynamo_new_old_inversion, dynamo_hinted_handoff, dynamo_anti_entropy, dynamo_lost_disk;
    Adapter<Abd>: register_new_old_inversion, register_write_back, register_single_writer,
        register_byzantine, register_retry;
    Adapter<EPaxos>: epaxos_paths, epaxos_recovery;
    Adapter<Levels>: levels_session, levels_lease, levels_bounded, levels_lost_write;
    Adapter<Lock>: lock_paused_holder, lock_fencing, lock_restarts;
    Adapter<Pnuts>: timeline_calls, timeline_hand_over;
    Adapter<IsrLog>: isr_replication, isr_unclean_election, isr_clean_election, isr_minimum,
        isr_leader_acks, isr_lost_disk;
}
