//! Tests every consistency level with hundreds of seeds, under loss, duplication, reordering,
//! crashes, partitions and moving clients. Each level keeps its own guarantees, and is observed to
//! violate those that only other levels give.

use consistency::Status;
use consistency::history::session::Guarantee;
use machine::{NodeId, NodeSet, Ratio, Time};
use protocols::store::client::{Note, OpId, Pace, Process, System, Workload};
use protocols::store::levels::{Level, Levels, State, WriteConcern};
use sampling::{scaled, seeds};
use sim::{
    Clock, Delay, Intervention, Network, Observer, PlannedIntervention, RandomCrashes, Rng, Setup,
    SimEvent, World,
};
use suite::clients::ClientHistory;
use suite::faults;

const SERVERS: u8 = 5;
const CLIENTS: u8 = 4;
/// The faults end here, and the run a little later.
const FAULTS_END: Time = Time::s(8);
const END: Time = Time::s(10);
const AGE: Time = Time::ms(600);
const BOUNDED: Level = Level::Bounded { age: AGE, refuses: false };
const SNAPSHOT: Level = Level::Snapshot(4);
const REFUSING: Level = Level::Bounded { age: AGE, refuses: true };

/// Records the clients' history, and the order of their writes in the log.
#[derive(Default)]
struct Recorder {
    clients: ClientHistory,
    /// The writes that were executed, in order.
    executed: Vec<OpId>,
    /// The highest log index that has been recorded.
    committed: u32,
    /// The store's configuration, if its leases are to be checked.
    leases: Option<Levels>,
    /// True if the lease invariant was ever violated.
    lease_broken: bool,
}

impl Recorder {
    fn satisfies(&self, guarantee: Guarantee) -> bool {
        let version_of = |id, _| Some(self.executed.iter().position(|&done| done == id)? as u64);
        self.clients.satisfies(guarantee, &version_of)
    }

    fn is_linearizable(&self) -> bool {
        self.clients.is_linearizable()
    }

    /// Returns the number of acknowledged writes that were never executed.
    fn lost(&self) -> usize {
        self.clients.acknowledged().filter(|(id, _)| !self.executed.contains(id)).count()
    }
}

impl Observer<System<Levels>> for Recorder {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, System<Levels>>) {
        if let SimEvent::Noted(_, Note::Client(note)) = event {
            self.clients.note(at, note);
        }
    }

    fn on_step(&mut self, world: &World<System<Levels>>, node: NodeId) {
        let Some(Process::Server(state)) = world.state(node) else { return };
        if let Some(levels) = &self.leases {
            let servers = (0..SERVERS).filter_map(|node| match world.state(NodeId(node)) {
                Some(Process::Server(state)) => Some(state),
                _ => None,
            });
            self.lease_broken |= is_lease_broken(levels, &servers.collect::<Vec<_>>());
        }
        let raft = state.raft();
        for index in self.committed + 1..=raft.commit_index() {
            let entry = raft.log().entry(index).expect("the first server to commit has the entry");
            self.committed = index;
            let Some(command) = entry.command else { continue };
            let executed = &self.executed;
            let last = executed.iter().rfind(|id| id.client == command.id.client);
            // A retried command can appear in the log twice, but executes only once.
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
    let homes = (0..SERVERS + CLIENTS).map(home).collect::<Vec<_>>();
    let mut setup = Setup::new(System { server, workload }, homes.len(), seed, network);
    setup.colocated_with = homes;
    setup.crashes = (rng.below(3) > 0).then(|| RandomCrashes {
        among: NodeSet::first(SERVERS.into()),
        mean_interval: Time::ms(u64::from(600 + rng.below(3_000))),
        downtime: Time::ms(50)..=Time::ms(800),
    });
    setup.inputs = faults::link_faults(&mut rng, SERVERS, FAULTS_END);
    setup.plan = (1..4)
        .map(|n| PlannedIntervention { at: Time::s(2 * n), choose: isolate_the_leader })
        .collect();
    setup
}

fn leader(world: &World<System<Levels>>) -> Option<NodeId> {
    let is_leader = |node: &NodeId| match world.state(*node) {
        Some(Process::Server(state)) => state.raft().is_leader(),
        _ => false,
    };
    (0..SERVERS).map(NodeId).find(is_leader)
}

/// Partitions the leader together with its clients, which keep sending requests to it.
fn isolate_the_leader(
    world: &World<System<Levels>>,
    _: &Setup<System<Levels>>,
) -> Vec<Intervention> {
    let isolate = |leader| Intervention::Partition(vec![[leader].into_iter().collect()]);
    [Intervention::Heal].into_iter().chain(leader(world).map(isolate)).collect()
}

/// Runs `setup`. Clients start no new operation after [`FAULTS_END`].
fn run(setup: &Setup<System<Levels>>) -> (World<System<Levels>>, Recorder) {
    let levels = &setup.machine.server;
    let leases = (levels.level == Level::Lease).then(|| levels.clone());
    let mut recorder = Recorder { leases, ..Recorder::default() };
    let mut world = World::new(setup, &mut recorder);
    world.run(setup, FAULTS_END, &mut recorder);
    let mut quiet = setup.clone();
    (quiet.crashes, quiet.machine.workload.pace) = (None, Pace::Manual);
    world.run(&quiet, END, &mut recorder);
    recorder.clients.history.close();
    (world, recorder)
}

fn store(level: Level) -> Levels {
    Levels::new(SERVERS, Time::ms(80), level)
}

/// Runs a level with 1,000 seeds, and asserts `holds` for every run.
fn sweep(level: Level, holds: impl Fn(&Recorder) -> bool) {
    let mut answered = 0;
    for seed in seeds(1_000) {
        let (_, recorder) = run(&setup(&store(level), seed));
        assert!(holds(&recorder), "seed {seed}: {level:?} violates its guarantee");
        assert_eq!(recorder.lost(), 0, "seed {seed}: an acknowledged write is lost");
        answered += recorder.clients.success_count();
    }
    assert!(answered > scaled(100_000), "{answered} operations: too little coverage");
}

/// Returns true if `holds` fails for one of the first 100 seeds.
fn can_violate(levels: &Levels, holds: impl Fn(&Recorder) -> bool) -> bool {
    (0..100).any(|seed| !holds(&run(&setup(levels, seed)).1))
}

fn satisfies(guarantee: Guarantee) -> impl Fn(&Recorder) -> bool {
    move |recorder| recorder.satisfies(guarantee)
}

macro_rules! guarantee_tests {
    ($($name:ident: $level:expr => $holds:expr;)*) => {$(
        #[test]
        fn $name() {
            sweep($level, $holds);
        }
    )*};
}

guarantee_tests! {
    monotonic_reads: Level::MonotonicReads => satisfies(Guarantee::MonotonicReads);
    consistent_prefix: Level::ConsistentPrefix => satisfies(Guarantee::ConsistentPrefix);
    read_your_writes: Level::ReadYourWrites => satisfies(Guarantee::ReadYourWrites);
    causal: Level::Causal => |recorder| {
        recorder.satisfies(Guarantee::Causal) && recorder.satisfies(Guarantee::ConsistentPrefix)
    };
    snapshot: SNAPSHOT => |recorder| recorder.clients.serializability(4) == Status::Holds;
    bounded: BOUNDED => satisfies(Guarantee::StaleFor(AGE));
    bounded_or_refused: REFUSING => satisfies(Guarantee::StaleFor(AGE));
    lease: Level::Lease => |recorder| !recorder.lease_broken && recorder.is_linearizable();
    read_index: Level::ReadIndex => Recorder::is_linearizable;
    log: Level::Log => Recorder::is_linearizable;
}

/// Writes and leases need two servers, and elections need four. [Howard 2016]
#[test]
fn small_write_quorums_lose_nothing_and_hold_leases() {
    let mut levels = store(Level::Lease);
    levels.raft.quorum_reduction = 1;
    for seed in seeds(500) {
        let (_, recorder) = run(&setup(&levels, seed));
        assert!(
            !recorder.lease_broken && recorder.is_linearizable(),
            "seed {seed}: two leaders at once"
        );
        assert_eq!(recorder.lost(), 0, "seed {seed}: an acknowledged write is lost");
    }
}

#[test]
fn eventual_replicas_agree_once_writes_end() {
    for seed in seeds(1_000) {
        let (world, _) = run(&setup(&store(Level::Eventual), seed));
        let ends = (0..SERVERS).map(|node| match world.state(NodeId(node)) {
            Some(Process::Server(state)) => {
                (state.raft().commit_index(), state.raft().last_index())
            }
            _ => panic!("seed {seed}: {} is down", NodeId(node)),
        });
        let ends = ends.collect::<Vec<_>>();
        assert!(
            ends.iter().all(|&(commit, last)| (commit, last) == (ends[0].1, ends[0].1)),
            "{seed}: {ends:?}"
        );
    }
}

#[test]
fn each_level_violates_guarantees_that_it_does_not_offer() {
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
    for (level, guarantee) in not_given {
        assert!(can_violate(&store(level), satisfies(guarantee)), "{level:?} gives {guarantee:?}");
    }
    let is_serializable =
        |recorder: &Recorder| recorder.clients.serializability(4) == Status::Holds;
    for level in [Level::Causal, Level::ReadIndex, Level::Lease] {
        assert!(can_violate(&store(level), is_serializable), "{level:?} is serializable");
    }
    for level in [Level::Causal, SNAPSHOT, BOUNDED, Level::Primary] {
        assert!(can_violate(&store(level), Recorder::is_linearizable), "{level:?} is linearizable");
    }
}

#[test]
fn writes_acknowledged_by_the_leader_alone_can_be_lost() {
    for level in [Level::Primary, Level::Log] {
        let early = Levels { write_concern: WriteConcern::ByLeader, ..store(level) };
        assert!(can_violate(&early, |recorder| recorder.lost() == 0), "{level:?} loses nothing");
    }
}

/// The first leader's clock is 40% slow, and the others are 40% fast. The leader is then isolated.
fn drifting(levels: &Levels, seed: u64) -> Setup<System<Levels>> {
    let mut setup = setup(levels, seed);
    (setup.crashes, setup.inputs) = (None, Vec::new());
    let rate_ppm = |node| if node == 0 { -400_000 } else { 400_000 };
    setup.clocks =
        (0..SERVERS).map(|node| Clock { rate_ppm: rate_ppm(node), ..Clock::default() }).collect();
    setup
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_lease_depends_on_bounded_clock_drift() {
    let stale =
        |levels: &Levels| (0..300).any(|seed| !run(&drifting(levels, seed)).1.is_linearizable());
    let leased = store(Level::Lease);
    assert!(
        (0..300).any(|seed| run(&drifting(&leased, seed)).1.lease_broken),
        "two leaders at once"
    );
    assert!(stale(&leased), "no clock drifts by more than {:?}", leased.drift);
    assert!(!stale(&Levels { drift: Ratio::percent(40), ..leased }));
    assert!(!stale(&store(Level::ReadIndex)), "ReadIndex needs no clock");
}

/// Pauses the leader, so that it later answers under a lease that has expired.
fn pausing(levels: &Levels, seed: u64) -> Setup<System<Levels>> {
    let mut setup = setup(levels, seed);
    let pause = |world: &World<_>, _: &Setup<_>| {
        leader(world).map(Intervention::Pause).into_iter().collect()
    };
    let resume = |_: &World<_>, _: &Setup<_>| {
        (0..SERVERS).map(|node| Intervention::Resume(NodeId(node))).collect()
    };
    let turns = (1..4).flat_map(|n| {
        [
            PlannedIntervention { at: Time::s(2 * n), choose: pause },
            PlannedIntervention { at: Time::ms(2_000 * n + 1_500), choose: resume },
        ]
    });
    setup.plan = turns.collect();
    setup
}

#[test]
fn a_pause_between_the_lease_check_and_the_reply_allows_stale_reads() {
    let stale =
        |levels: &Levels| (0..300).any(|seed| !run(&pausing(levels, seed)).1.is_linearizable());
    assert!(stale(&store(Level::Lease)));
    assert!(!stale(&store(Level::ReadIndex)));
}

/// Returns true if one server holds a lease while another leads a later term. This cannot happen if
/// clock drift stays within its bound and no process is paused.
fn is_lease_broken(levels: &Levels, servers: &[&State]) -> bool {
    let leads_later =
        |term| servers.iter().any(|it| it.raft().is_leader() && it.raft().term() > term);
    servers.iter().any(|holder| levels.holds_lease(holder) && leads_later(holder.raft().term()))
}
