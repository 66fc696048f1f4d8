//! Tests every consistency level with hundreds of seeds, under loss, duplication, reordering,
//! crashes, partitions and moving clients. Each level keeps its own guarantees, and is observed to
//! violate those that only other levels give.

use check::Status;
use check::history::session::Guarantee;
use machine::{NodeId, NodeSet, Ratio, Time};
use protocols::store::client::{Note, OpId, Pace, Process, System, Workload};
use protocols::store::levels::{Level, Levels, WriteConcern};
use sim::{
    Clock, Delay, Intervention, Network, Observer, PlannedIntervention, RandomCrashes, Rng, Setup,
    SimEvent, World,
};
use suite::clients::ClientHistory;
use suite::faults;
use suite::seeds::{all_seeds, seeds};

const SERVERS: u8 = 5;
const CLIENTS: u8 = 4;
/// The faults end here, and the run a little later.
const QUIET: Time = Time::s(8);
const END: Time = Time::s(10);
const AGE: Time = Time::ms(600);
const BOUNDED: Level = Level::Bounded { age: AGE, refuses: false };
const SNAPSHOT: Level = Level::Snapshot(4);
const REFUSING: Level = Level::Bounded { age: AGE, refuses: true };

/// What clients saw, and in which order the log has their writes.
#[derive(Default)]
struct Watch {
    clients: ClientHistory,
    /// The writes that were executed, in order.
    executed: Vec<OpId>,
    /// How much of the log was looked at.
    committed: u32,
    /// The store, if it is to be seen whether its leases hold.
    leases: Option<Levels>,
    /// Whether one did not.
    broken: bool,
}

impl Watch {
    fn keeps(&self, guarantee: Guarantee) -> bool {
        let place = |id, _| Some(self.executed.iter().position(|&done| done == id)? as u64);
        self.clients.keep(guarantee, &place)
    }

    fn is_linearizable(&self) -> bool {
        self.clients.are_linearizable()
    }

    /// How many acknowledged writes nobody executed.
    fn lost(&self) -> usize {
        self.clients.acknowledged().filter(|(id, _)| !self.executed.contains(id)).count()
    }
}

impl Observer<System<Levels>> for Watch {
    fn on_event(&mut self, at: Time, what: &SimEvent<'_, System<Levels>>) {
        if let SimEvent::Noted(_, Note::Client(note)) = what {
            self.clients.note(at, note);
        }
    }

    fn on_step(&mut self, world: &World<System<Levels>>, node: NodeId) {
        let Some(Process::Server(state)) = world.state(node) else { return };
        if let Some(levels) = &self.leases {
            let servers = (0..SERVERS).filter_map(|at| match world.state(NodeId(at)) {
                Some(Process::Server(state)) => Some(state),
                _ => None,
            });
            self.broken |= levels.is_lease_broken(&servers.collect::<Vec<_>>());
        }
        let raft = state.raft();
        for index in self.committed + 1..=raft.commit_index() {
            let entry = raft.log().entry(index).expect("who commits first still has it");
            self.committed = index;
            let Some(command) = entry.command else { continue };
            let executed = &self.executed;
            let last = executed.iter().rfind(|id| id.client == command.id.client);
            if last.is_none_or(|last| last.number < command.id.number) {
                self.executed.push(command.id);
            }
        }
    }
}

/// A run with faults drawn from `seed`. A client stays on the side of its first home.
fn setup(server: &Levels, seed: u64) -> Setup<System<Levels>> {
    let mut rng = Rng::new(seed);
    let workload = Workload {
        keys: 2,
        read_share: Ratio::percent(60),
        pace: Pace::Closed { think: Time::ms(1)..=Time::ms(40) },
        begin: Time::ms(300),
        timeout: Time::ms(700),
        attempts: 2,
        ..Workload::new(SERVERS, CLIENTS)
    };
    let mut server = server.clone();
    server.raft.log_kept = [100, 300][rng.below(2) as usize];
    server.clients_move = rng.below(2) == 0;
    let slowest = Time::ms(u64::from(2 + rng.below(38)));
    let mut network = Network::uniform(Delay::Uniform(Time::us(500), slowest));
    network.loss = Ratio::percent(rng.below(6));
    network.duplication = Ratio::percent(rng.below(6));
    let home = |node| if node < SERVERS { NodeId(node) } else { workload.home(NodeId(node)) };
    let places = (0..SERVERS + CLIENTS).map(home).collect::<Vec<_>>();
    let mut setup = Setup::new(System { server, workload }, places.len(), seed, network);
    setup.places = places;
    setup.crashes = (rng.below(3) > 0).then(|| RandomCrashes {
        among: NodeSet::first(SERVERS.into()),
        every: Time::ms(u64::from(600 + rng.below(3_000))),
        down: Time::ms(50)..=Time::ms(800),
    });
    setup.inputs = faults::cuts(&mut rng, SERVERS, QUIET);
    setup.plan = (1..4)
        .map(|n| PlannedIntervention { at: Time::s(2 * n), what: isolate_the_leader })
        .collect();
    setup
}

fn leader(world: &World<System<Levels>>) -> Option<NodeId> {
    let leads = |at: &NodeId| match world.state(*at) {
        Some(Process::Server(state)) => state.raft().is_leader(),
        _ => false,
    };
    (0..SERVERS).map(NodeId).find(leads)
}

/// Whoever leads is cut off with its clients: they go on to ask it.
fn isolate_the_leader(
    world: &World<System<Levels>>,
    _: &Setup<System<Levels>>,
) -> Vec<Intervention> {
    let cut = |leader| Intervention::Part(vec![[leader].into_iter().collect()]);
    [Intervention::Heal].into_iter().chain(leader(world).map(cut)).collect()
}

/// A run; from [`QUIET`] on nobody asks for anything new.
fn run(setup: &Setup<System<Levels>>) -> (World<System<Levels>>, Watch) {
    let levels = &setup.machine.server;
    let leases = (levels.level == Level::Lease).then(|| levels.clone());
    let mut watch = Watch { leases, ..Watch::default() };
    let mut world = World::new(setup, &mut watch);
    world.run(setup, QUIET, &mut watch);
    let mut quiet = setup.clone();
    (quiet.crashes, quiet.machine.workload.pace) = (None, Pace::Manual);
    world.run(&quiet, END, &mut watch);
    watch.clients.history.close();
    (world, watch)
}

fn level(level: Level) -> Levels {
    Levels::new(SERVERS, Time::ms(80), level)
}

/// Runs a level under a thousand seeds and holds it to what it promises.
fn sweep(of: Level, promised: impl Fn(&Watch) -> bool) {
    let mut answered = 0;
    for seed in seeds(1_000) {
        let (_, watch) = run(&setup(&level(of), seed));
        assert!(promised(&watch), "seed {seed}: {of:?} breaks its promise");
        assert_eq!(watch.lost(), 0, "seed {seed}: an acknowledged write is lost");
        answered += watch.clients.answered();
    }
    if all_seeds() {
        assert!(answered > 100_000, "{answered} operations: a dull sweep");
    }
}

/// Whether a run breaks something, among the first hundred.
fn breaks(levels: &Levels, kept: impl Fn(&Watch) -> bool) -> bool {
    (0..100).any(|seed| !kept(&run(&setup(levels, seed)).1))
}

fn keeps(guarantee: Guarantee) -> impl Fn(&Watch) -> bool {
    move |watch| watch.keeps(guarantee)
}

macro_rules! promises {
    ($($name:ident: $level:expr => $promised:expr;)*) => {$(
        #[test]
        fn $name() {
            sweep($level, $promised);
        }
    )*};
}

promises! {
    monotonic_reads: Level::MonotonicReads => keeps(Guarantee::MonotonicReads);
    consistent_prefix: Level::ConsistentPrefix => keeps(Guarantee::ConsistentPrefix);
    read_your_writes: Level::ReadYourWrites => keeps(Guarantee::ReadYourWrites);
    causal: Level::Causal => |watch| {
        watch.keeps(Guarantee::Causal) && watch.keeps(Guarantee::ConsistentPrefix)
    };
    snapshot: SNAPSHOT => |watch| watch.clients.are_serializable(4) == Status::Holds;
    bounded: BOUNDED => keeps(Guarantee::StaleFor(AGE));
    bounded_or_refused: REFUSING => keeps(Guarantee::StaleFor(AGE));
    lease: Level::Lease => |watch| !watch.broken && watch.is_linearizable();
    read_index: Level::ReadIndex => Watch::is_linearizable;
    log: Level::Log => Watch::is_linearizable;
}

/// Two servers store a write and hold a lease, where four must elect a leader. [Howard 2016]
#[test]
fn small_write_quorums_lose_nothing_and_hold_leases() {
    let mut levels = level(Level::Lease);
    levels.raft.fewer = 1;
    for seed in seeds(500) {
        let (_, watch) = run(&setup(&levels, seed));
        assert!(!watch.broken && watch.is_linearizable(), "seed {seed}: two lead at once");
        assert_eq!(watch.lost(), 0, "seed {seed}: an acknowledged write is lost");
    }
}

#[test]
fn eventual_replicas_agree_once_writes_end() {
    for seed in seeds(1_000) {
        let (world, _) = run(&setup(&level(Level::Eventual), seed));
        let ends = (0..SERVERS).map(|at| match world.state(NodeId(at)) {
            Some(Process::Server(state)) => {
                (state.raft().commit_index(), state.raft().last_index())
            }
            _ => panic!("seed {seed}: {} is down", NodeId(at)),
        });
        let ends = ends.collect::<Vec<_>>();
        assert!(
            ends.iter().all(|&(commit, last)| (commit, last) == (ends[0].1, ends[0].1)),
            "{seed}: {ends:?}"
        );
    }
}

#[test]
fn no_level_gives_what_only_others_promise() {
    let not_given = [
        (Level::Eventual, Guarantee::MonotonicReads),
        (Level::Eventual, Guarantee::ReadYourWrites),
        (Level::MonotonicReads, Guarantee::ReadYourWrites),
        (Level::ConsistentPrefix, Guarantee::ReadYourWrites),
        (Level::ReadYourWrites, Guarantee::MonotonicReads),
        (Level::Causal, Guarantee::StaleFor(AGE)),
        (BOUNDED, Guarantee::MonotonicReads),
        (BOUNDED, Guarantee::ReadYourWrites),
    ];
    for (of, guarantee) in not_given {
        assert!(breaks(&level(of), keeps(guarantee)), "{of:?} gives {guarantee:?}");
    }
    let in_transactions = |watch: &Watch| watch.clients.are_serializable(4) == Status::Holds;
    for of in [Level::Causal, Level::ReadIndex, Level::Lease] {
        assert!(breaks(&level(of), in_transactions), "{of:?} reads one state");
    }
    for of in [Level::Causal, SNAPSHOT, BOUNDED, Level::Primary] {
        assert!(breaks(&level(of), Watch::is_linearizable), "{of:?} is linearizable");
    }
}

#[test]
fn what_the_leader_alone_acknowledged_is_lost_with_it() {
    for of in [Level::Primary, Level::Log] {
        let early = Levels { acknowledged: WriteConcern::ByLeader, ..level(of) };
        assert!(breaks(&early, |watch| watch.lost() == 0), "{of:?} loses nothing");
    }
}

/// The first leader's clock is slow and its voters' are fast, by two fifths; then it is cut off.
fn drifting(levels: &Levels, seed: u64) -> Setup<System<Levels>> {
    let mut setup = setup(levels, seed);
    (setup.crashes, setup.inputs) = (None, Vec::new());
    let rate_ppm = |at| if at == 0 { -400_000 } else { 400_000 };
    setup.clocks =
        (0..SERVERS).map(|at| Clock { rate_ppm: rate_ppm(at), ..Clock::default() }).collect();
    setup
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_lease_rests_on_the_bound_on_drift() {
    let stale =
        |levels: &Levels| (0..300).any(|seed| !run(&drifting(levels, seed)).1.is_linearizable());
    let trusting = level(Level::Lease);
    assert!((0..300).any(|seed| run(&drifting(&trusting, seed)).1.broken), "two lead at once");
    assert!(stale(&trusting), "no clock drifts by more than {:?}", trusting.drift);
    assert!(!stale(&Levels { drift: Ratio::percent(40), ..trusting }));
    assert!(!stale(&level(Level::ReadIndex)), "it needs no clock");
}

/// Whoever leads stands still for a while, and answers from a lease that has run out.
fn pausing(levels: &Levels, seed: u64) -> Setup<System<Levels>> {
    let mut setup = setup(levels, seed);
    let pause = |world: &World<_>, _: &Setup<_>| {
        leader(world).map(Intervention::Pause).into_iter().collect()
    };
    let resume = |_: &World<_>, _: &Setup<_>| {
        (0..SERVERS).map(|at| Intervention::Resume(NodeId(at))).collect()
    };
    let turns = (1..4).flat_map(|n| {
        [
            PlannedIntervention { at: Time::s(2 * n), what: pause },
            PlannedIntervention { at: Time::ms(2_000 * n + 1_500), what: resume },
        ]
    });
    setup.plan = turns.collect();
    setup
}

#[test]
fn a_lease_does_not_survive_a_pause_between_look_and_answer() {
    let stale =
        |levels: &Levels| (0..300).any(|seed| !run(&pausing(levels, seed)).1.is_linearizable());
    assert!(stale(&level(Level::Lease)));
    assert!(!stale(&level(Level::ReadIndex)));
}
