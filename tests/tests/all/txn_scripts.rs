//! Runs the scripts of sharded transactions in `scripts/txn_*.txt`. Each shard has one server, so
//! that a trace shows only the transaction protocol.

use machine::{NodeId, Time};
use protocols::store::client::Pace;
use protocols::store::txn::{
    Clocks, Message, Note, Server, State, Timer, Transactions, invariants,
};
use suite::script::ScriptAdapter;

struct TxnAdapter;

impl ScriptAdapter for TxnAdapter {
    type M = Transactions;

    fn new(args: &[&str]) -> Result<(Self, Transactions, u8, u8), String> {
        let mut machine = Transactions::new(2, 1, Time::ZERO);
        machine.workload.pace = Pace::Manual;
        machine.workload.clients = 1;
        for arg in args {
            match arg.split_once('=') {
                Some(("shards", n)) => machine.shards = n.parse().map_err(|_| "shards=2")?,
                Some(("clients", n)) => {
                    machine.workload.clients = n.parse().map_err(|_| "clients=1")?;
                }
                None if *arg == "hybrid" => machine.clocks = Clocks::Hybrid,
                None if *arg == "no-wait" => {
                    machine.clocks = Clocks::TrueTime { commit_wait: false };
                }
                _ => return Err(format!("unknown argument: {arg}")),
            }
        }
        let (servers, processes) = (machine.servers(), machine.processes() as u8);
        Ok((Self, machine, servers, processes))
    }

    fn timer(&self, _: NodeId, name: &str) -> Option<Timer> {
        Some(match name {
            "election" => Timer::Raft(protocols::store::raft::Timer::Election),
            "retry" => Timer::Retry,
            "past" => Timer::CommitWait,
            "close" => Timer::Close,
            "deadline" => Timer::ClientTimeout,
            _ => return None,
        })
    }

    /// Parses `write k0 read k1` or `snapshot k0 k1`. Each operation takes one byte of the code,
    /// with its kind in the top two bits and its key in the rest.
    fn command(&self, args: &[&str]) -> Option<u32> {
        let (mut kind, mut code, mut shift) = (0, 0, 0);
        for arg in args {
            match *arg {
                "read" => kind = 1,
                "write" => kind = 2,
                "snapshot" => kind = 3,
                key => {
                    code |= (kind << 6 | key.strip_prefix('k')?.parse::<u32>().ok()?) << shift;
                    shift += 8;
                }
            }
        }
        Some(code)
    }

    fn message(&self, msg: &Message) -> String {
        msg.to_string()
    }

    fn note(&self, note: &Note) -> String {
        note.to_string()
    }

    fn state(&self, state: &State) -> String {
        match state {
            State::Server(server) => format_shard(server),
            State::Client(client) => {
                client.pending().map_or("idle".into(), |pending| format!("waits for {pending}"))
            }
        }
    }

    fn check_invariants(&mut self, at: NodeId, states: &[Option<&State>]) -> Option<String> {
        let servers: Vec<&Server> = states.iter().filter_map(|state| server(*state)).collect();
        let stepped = server(states[at.index()])?;
        let check = |invariant: &&invariants::Invariant| {
            Some(format!(
                "{} is violated: {}",
                invariant.name,
                (invariant.check)(stepped, &servers)?
            ))
        };
        invariants::ALL.iter().find_map(check)
    }
}

fn server(state: Option<&State>) -> Option<&Server> {
    match state {
        Some(State::Server(server)) => Some(server),
        _ => None,
    }
}

/// Formats the versions of each key, the prepared transactions and the lock requests.
fn format_shard(server: &Server) -> String {
    let store = server.store();
    let key = |key| {
        let versions = store.versions(key).iter().map(|(at, value)| format!(" {value}@{at}"));
        Some(versions.collect::<String>())
            .filter(|all| !all.is_empty())
            .map(|all| format!("k{key}:{all}"))
    };
    let locks = server.leader_state().into_iter().flat_map(|leader| leader.locks().requests());
    let locks = locks.map(|request| {
        let verb = if request.holds { "holds its locks" } else { "waits for locks" };
        format!("{} {verb}", request.part.id)
    });
    let prepared =
        store.prepared().iter().map(|(part, at)| format!("{} prepared at {at}", part.id));
    let all: Vec<String> = (0..store.keys()).filter_map(key).chain(prepared).chain(locks).collect();
    if all.is_empty() { "empty".into() } else { all.join("; ") }
}

suite::scripts! {
    TxnAdapter: txn_commit, txn_wound_wait, txn_lost_coordinator, txn_uncertainty, txn_wrong_clock;
}
