//! The models `register`, `epaxos` and `levels`, built from their keys.

use crate::catalogue::faults;
use crate::exploration::Model;
use crate::keys::{
    AckMode, EPaxosParams, LevelsParams, ReadGuarantee, ReadLevel, RegisterParams, WriteBackMode,
};
use crate::store_system::{StoreSystem, StoreView, Timer};
use explore::Faults;
use machine::{NodeId, NodeSet, Time};
use protocols::quorum::QuorumSystem;
use protocols::store::epaxos::{self, EPaxos};
use protocols::store::levels::{self, Level, Levels, WriteConcern};
use protocols::store::raft;
use protocols::store::raft::invariants::{
    ELECTION_SAFETY, Ghost, LOG_MATCHING, STATE_MACHINE_SAFETY, Servers,
};
use protocols::store::register::{Abd, WriteBack};

/// Builds the model of the quorum register of Attiya, Bar-Noy and Dolev.
pub fn register(given: &RegisterParams) -> Result<Model, &'static str> {
    let n = given.servers;
    if given.reads.max(given.writes) > n {
        return Err("r and w must be at most n");
    }
    if given.readers >= n {
        return Err(
            "readers must be less than n: the writer and each reader use different servers",
        );
    }
    let abd = Abd {
        reads: QuorumSystem::at_least(given.reads as u8, n as u8),
        writes: QuorumSystem::at_least(given.writes as u8, n as u8),
        write_back: match given.write_back {
            WriteBackMode::Unstored => WriteBack::Unstored,
            WriteBackMode::Always => WriteBack::Always,
            WriteBackMode::Never => WriteBack::Never,
        },
        ..Abd::new(n as u8)
    };
    let promise = ReadGuarantee::Linearizable;
    let told = StoreView::new(promise, protocols::store::register::State::ignores);
    let faults = faults(n, n - given.reads.max(given.writes), given.crash);
    let (servers, readers) = (n as u8, given.readers as u8);
    let store = StoreSystem {
        store: abd,
        servers,
        readers,
        timed: NodeSet::default(),
        promise,
        clients_from: 0,
    };
    Ok(store.model(told, faults, ""))
}

/// Builds the model of Egalitarian Paxos.
pub fn epaxos(given: &EPaxosParams) -> Result<Model, &'static str> {
    let n = given.servers;
    if given.readers >= n {
        return Err(
            "readers must be less than n: the writer and each reader use different servers",
        );
    }
    if given.recoverers > n {
        return Err("recoverers must be at most n");
    }
    let promise = ReadGuarantee::Linearizable;
    // In the order of their list.
    let invariants = ["agreement", "visibility"];
    let told = StoreView::new(promise, epaxos::State::ignores).with(&invariants, |servers| {
        let holds = epaxos::invariants::ALL.map(|rule| (rule.falls)(servers).is_none());
        u8::from(holds[0]) | u8::from(holds[1]) << 1
    });
    let recoveries_max = given.recoveries as u32;
    let store = EPaxos { recoveries_max, retries: false, ..EPaxos::new(n as u8) };
    // The last ones: they coordinate the fewest commands.
    let timed = NodeSet::first(n as usize).minus(NodeSet::first((n - given.recoverers) as usize));
    let faults = faults(n, (n - 1) / 2, given.crash);
    let store = StoreSystem {
        store,
        servers: n as u8,
        readers: given.readers as u8,
        timed,
        promise,
        clients_from: 0,
    };
    let leaves_out = " It does not cover runs with more recoveries.";
    Ok(store.model(told, faults, leaves_out))
}

/// Builds the model of a leader-based replicated log that serves reads at a consistency level.
pub fn levels(given: &LevelsParams) -> Result<Model, &'static str> {
    if given.promise == ReadGuarantee::MonotonicReads && given.readers < 2 {
        return Err("monotonic reads need two readers; add readers=2");
    }
    let (level, asks_leader) = match given.level {
        ReadLevel::Eventual => (Level::Eventual, false),
        ReadLevel::MonotonicReads => (Level::MonotonicReads, false),
        ReadLevel::OwnWrites => (Level::ReadYourWrites, false),
        ReadLevel::Causal => (Level::Causal, false),
        ReadLevel::Primary => (Level::Primary, true),
        ReadLevel::ReadIndex => (Level::ReadIndex, true),
        ReadLevel::Log => (Level::Log, true),
    };
    let mut store = Levels::new(3, Time::ms(100), level);
    store.raft.pre_vote = false;
    store.acknowledged = match given.acknowledges {
        AckMode::Majority => WriteConcern::ByMajority,
        AckMode::Leader => WriteConcern::ByLeader,
    };
    let names = ["election safety", "log matching", "state machine safety"];
    let mut told = StoreView::new(given.promise, levels::State::ignores).with(&names, raft_holds);
    told.until_read = given.readers as u8;
    told.may_happen = if asks_leader {
        |me, server, timer| may_happen(me, server, timer, server.raft().is_leader())
    } else {
        |me, server, timer| may_happen(me, server, timer, server.raft().leader().is_some())
    };
    let (readers, timed) = (given.readers as u8, NodeSet::first(2));
    let store =
        StoreSystem { store, servers: 3, readers, timed, promise: given.promise, clients_from: 3 };
    let leaves_out = " B is the first leader, and A may succeed it. No heartbeats are sent, and a \
                      run ends with the last read. A client that needs the leader asks any server \
                      that believes it is the leader. Levels that depend on clocks are not \
                      searched.";
    Ok(store.model(told, Faults::default(), leaves_out))
}

/// Two leaders, one after the other, are what it takes to be wrong about who leads.
fn may_happen(
    me: NodeId,
    server: &levels::State,
    timer: Timer<levels::Timer>,
    may_ask: bool,
) -> bool {
    match timer {
        Timer::Ask => may_ask,
        Timer::Server(levels::Timer::Raft(raft::Timer::Election)) => {
            server.raft().term() + u32::from(me.0) == 1
        }
        Timer::Server(_) => false,
    }
}

/// Which of Raft's properties hold that show at one moment.
fn raft_holds(servers: &[Option<&levels::State>]) -> u8 {
    let rafts: Vec<_> = servers.iter().map(|server| Some(server.as_ref()?.raft())).collect();
    let (all, mut ghost) = (rafts.as_slice(), Ghost::default());
    let nodes = (0..all.count()).map(NodeId);
    let fallen: Vec<_> = nodes.flat_map(|at| ghost.observe_at(at, &all)).collect();
    let properties = (0..).zip([ELECTION_SAFETY, LOG_MATCHING, STATE_MACHINE_SAFETY]);
    let holds = |id: &str| fallen.iter().all(|fallen| fallen.invariant.id != id);
    properties.map(|(bit, property)| u8::from(holds(property.id)) << bit).sum()
}
