//! The models `register`, `epaxos` and `levels`, built from their keys.

use crate::keys::{
    AckMode, EPaxosParams, LevelsParams, ReadGuarantee, ReadLevel, RegisterParams, WriteBackMode,
};
use crate::model::{Model, faults};
use crate::store_system::{StoreSystem, StoreView, Timer};
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use model_checker::Faults;
use protocols::quorum::QuorumSystem;
use protocols::store::epaxos::{self, EPaxos};
use protocols::store::levels::{self, Level, Levels, WriteConcern};
use protocols::store::raft;
use protocols::store::raft::invariants::{
    ELECTION_SAFETY, Ghost, LOG_MATCHING, STATE_MACHINE_SAFETY, Servers,
};
use protocols::store::register::{Abd, WriteBack};

/// Builds the model of the quorum register of Attiya, Bar-Noy and Dolev.
pub fn register(params: &RegisterParams) -> Result<Model, &'static str> {
    let n = params.servers;
    if params.reads.max(params.writes) > n {
        return Err(tr!("r and w must be at most n"));
    }
    if params.readers >= n {
        return Err(tr!(
            "readers must be less than n: the writer and each reader use different servers"
        ));
    }
    let abd = Abd {
        reads: QuorumSystem::at_least(params.reads as u8, n as u8),
        writes: QuorumSystem::at_least(params.writes as u8, n as u8),
        write_back: match params.write_back {
            WriteBackMode::Unstored => WriteBack::UnlessStored,
            WriteBackMode::Always => WriteBack::Always,
            WriteBackMode::Never => WriteBack::Never,
        },
        ..Abd::new(n as u8)
    };
    let guarantee = ReadGuarantee::Linearizable;
    let view = StoreView::new(guarantee, protocols::store::register::State::ignores);
    let tolerated_crashes = n - params.reads.max(params.writes);
    let faults = faults(n, tolerated_crashes, params.crash);
    let (servers, readers) = (n as u8, params.readers as u8);
    let store = StoreSystem {
        store: abd,
        servers,
        readers,
        timers_enabled: NodeSet::default(),
        guarantee,
        first_client_id: 0,
    };
    Ok(store.model(view, faults, ""))
}

/// Builds the model of Egalitarian Paxos.
pub fn epaxos(params: &EPaxosParams) -> Result<Model, &'static str> {
    let n = params.servers;
    if params.readers >= n {
        return Err(tr!(
            "readers must be less than n: the writer and each reader use different servers"
        ));
    }
    if params.recoverers > n {
        return Err(tr!("recoverers must be at most n"));
    }
    let guarantee = ReadGuarantee::Linearizable;
    // The names are in the order of `epaxos::invariants::ALL`.
    let invariants = [tr!(const "agreement"), tr!(const "visibility")];
    let view = StoreView::new(guarantee, epaxos::State::ignores).with(&invariants, |servers| {
        let [agreement, visibility] =
            epaxos::invariants::ALL.map(|rule| (rule.check)(servers).is_none());
        u8::from(agreement) | u8::from(visibility) << 1
    });
    let recoveries_max = params.recoveries as u32;
    let store = EPaxos { recoveries_max, retries: false, ..EPaxos::new(n as u8) };
    // A timeout starts a recovery. The last servers get the timers, because the clients use the
    // first servers.
    let timers_enabled =
        NodeSet::first(n as usize).minus(NodeSet::first((n - params.recoverers) as usize));
    let faults = faults(n, (n - 1) / 2, params.crash);
    let store = StoreSystem {
        store,
        servers: n as u8,
        readers: params.readers as u8,
        timers_enabled,
        guarantee,
        first_client_id: 0,
    };
    let omissions = tr!("It does not cover runs with more recoveries.");
    Ok(store.model(view, faults, omissions))
}

/// Builds the model of a leader-based replicated log that serves reads at a consistency level.
pub fn levels(params: &LevelsParams) -> Result<Model, &'static str> {
    const SERVERS: u8 = 3;
    if params.guarantee == ReadGuarantee::MonotonicReads && params.readers < 2 {
        return Err(tr!("monotonic reads need two readers; add readers=2"));
    }
    let (level, needs_leader) = match params.level {
        ReadLevel::Eventual => (Level::Eventual, false),
        ReadLevel::MonotonicReads => (Level::MonotonicReads, false),
        ReadLevel::OwnWrites => (Level::ReadYourWrites, false),
        ReadLevel::Causal => (Level::Causal, false),
        ReadLevel::Primary => (Level::Primary, true),
        ReadLevel::ReadIndex => (Level::ReadIndex, true),
        ReadLevel::Log => (Level::Log, true),
    };
    let mut store = Levels::new(SERVERS, Time::ms(100), level);
    store.raft.pre_vote = false;
    store.write_concern = match params.ack {
        AckMode::Majority => WriteConcern::ByMajority,
        AckMode::Leader => WriteConcern::ByLeader,
    };
    let names = [
        tr!(const "election safety"),
        tr!(const "log matching"),
        tr!(const "state machine safety"),
    ];
    let mut view =
        StoreView::new(params.guarantee, levels::State::ignores).with(&names, raft_holds);
    view.readers_to_await = Some(params.readers as u8);
    // A client starts once its server is the leader or, at the weaker levels, knows a leader.
    view.may_fire = if needs_leader {
        |me, server, timer| may_fire(me, server, timer, server.raft().is_leader())
    } else {
        |me, server, timer| may_fire(me, server, timer, server.raft().leader().is_some())
    };
    let readers = params.readers as u8;
    // Only A and B can start elections.
    let timers_enabled = NodeSet::first(2);
    let store = StoreSystem {
        store,
        servers: SERVERS,
        readers,
        timers_enabled,
        guarantee: params.guarantee,
        first_client_id: SERVERS,
    };
    let omissions =
        tr!("B is the first leader, and A may succeed it. No heartbeats are sent, and a run ends \
             with the last read. A client that needs the leader asks any server that believes it \
             is the leader. Levels that depend on clocks are not searched.");
    Ok(store.model(view, Faults::default(), omissions))
}

/// Returns true if a timer may fire. Two elections are allowed, because a stale leader requires two
/// successive leaders.
fn may_fire(
    me: NodeId,
    server: &levels::State,
    timer: Timer<levels::Timer>,
    may_invoke: bool,
) -> bool {
    match timer {
        Timer::Invoke => may_invoke,
        Timer::Server(levels::Timer::Raft(raft::Timer::Election)) => {
            // B runs for term 1, and then A for term 2.
            const A: NodeId = NodeId(0);
            const B: NodeId = NodeId(1);
            matches!((me, server.raft().term()), (B, 0) | (A, 1))
        }
        Timer::Server(_) => false,
    }
}

/// Returns the bit mask of Raft's invariants that hold, among those that can be checked on a single
/// state.
fn raft_holds(servers: &[Option<&levels::State>]) -> u8 {
    let rafts: Vec<_> = servers.iter().map(|server| Some(server.as_ref()?.raft())).collect();
    let all = rafts.as_slice();
    // `Ghost` is Raft's invariant checker. A new one has no history, so it sees only this state.
    let mut ghost = Ghost::default();
    let nodes = (0..all.count()).map(NodeId);
    let violations: Vec<_> = nodes.flat_map(|node| ghost.observe_at(node, &all)).collect();
    let properties = (0..).zip([ELECTION_SAFETY, LOG_MATCHING, STATE_MACHINE_SAFETY]);
    let holds = |id: &str| violations.iter().all(|violation| violation.invariant.id != id);
    properties.map(|(bit, property)| u8::from(holds(property.id)) << bit).sum()
}
