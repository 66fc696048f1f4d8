//! Runs the scripts of sharded transactions in `scripts/txn_*.txt`. Each shard has one server, so
//! that a trace shows only the transaction protocol.

use machine::{NodeId, Time};
use protocols::store::client::Pace;
use protocols::store::txn::{
    Clocks, Message, Note, Server, State, Timer, Transactions, invariants,
};
use suite::script::ScriptAdapter;

struct TxnVoice;

impl ScriptAdapter for TxnVoice {
    type M = Transactions;

    fn new(words: &[&str]) -> Result<(Self, Transactions, u8, u8), String> {
        let mut machine = Transactions::new(2, 1, Time::ZERO);
        machine.workload.pace = Pace::Manual;
        machine.workload.clients = 1;
        for word in words {
            match word.split_once('=') {
                Some(("shards", n)) => machine.shards = n.parse().map_err(|_| "shards=2")?,
                Some(("clients", n)) => {
                    machine.workload.clients = n.parse().map_err(|_| "clients=1")?;
                }
                None if *word == "hybrid" => machine.clocks = Clocks::Hybrid,
                None if *word == "no-wait" => {
                    machine.clocks = Clocks::TrueTime { commit_wait: false };
                }
                _ => return Err(format!("no such word: {word}")),
            }
        }
        let (servers, processes) = (machine.servers(), machine.processes() as u8);
        Ok((Self, machine, servers, processes))
    }

    fn timer(&self, _: NodeId, name: &str) -> Option<Timer> {
        Some(match name {
            "election" => Timer::Raft(protocols::store::raft::Timer::Election),
            "retry" => Timer::Retry,
            "past" => Timer::Past,
            "close" => Timer::Close,
            "patience" => Timer::Patience,
            _ => return None,
        })
    }

    /// `write k0 read k1`, or `snapshot k0 k1`.
    fn command(&self, words: &[&str]) -> Option<u32> {
        let (mut kind, mut code, mut place) = (0, 0, 0);
        for word in words {
            match *word {
                "read" => kind = 1,
                "write" => kind = 2,
                "snapshot" => kind = 3,
                key => {
                    code |= (kind << 6 | key.strip_prefix('k')?.parse::<u32>().ok()?) << place;
                    place += 8;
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
            State::Server(server) => shard(server),
            State::Client(client) => {
                client.pending().map_or("idle".into(), |pending| format!("waits for {pending}"))
            }
        }
    }

    fn judge(&mut self, at: NodeId, states: &[Option<&State>]) -> Option<String> {
        let servers: Vec<&Server> = states.iter().filter_map(|state| server(*state)).collect();
        let mine = server(states[at.index()])?;
        let falls = |rule: &&invariants::Invariant| {
            Some(format!("{} falls: {}", rule.name, (rule.falls)(mine, &servers)?))
        };
        invariants::ALL.iter().find_map(falls)
    }
}

fn server(state: Option<&State>) -> Option<&Server> {
    match state {
        Some(State::Server(server)) => Some(server),
        _ => None,
    }
}

/// The versions of each key, what is prepared, and who holds locks or waits for them.
fn shard(server: &Server) -> String {
    let store = server.store();
    let key = |key| {
        let versions = store.versions(key).iter().map(|(at, value)| format!(" {value}@{at}"));
        Some(versions.collect::<String>())
            .filter(|all| !all.is_empty())
            .map(|all| format!("k{key}:{all}"))
    };
    let claims = server.leader_state().into_iter().flat_map(|lead| lead.locks().requests());
    let claims = claims.map(|claim| {
        let verb = if claim.holds { "holds its locks" } else { "waits for locks" };
        format!("{} {verb}", claim.part.id)
    });
    let prepared =
        store.prepared().iter().map(|(part, at)| format!("{} prepared at {at}", part.id));
    let all: Vec<String> =
        (0..store.keys()).filter_map(key).chain(prepared).chain(claims).collect();
    if all.is_empty() { "empty".into() } else { all.join("; ") }
}

suite::scripts! {
    TxnVoice: txn_commit, txn_wound_wait, txn_lost_coordinator, txn_uncertainty, txn_wrong_clock;
}
