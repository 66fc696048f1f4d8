//! Tests the leaderless store with thousands of seeds. Each run has five seconds of loss,
//! duplication, reordering, crashes and partitions, followed by a period without faults.

use consistency::{Budget, History, Register, RegisterOp, Verdict};
use machine::command::Request;
use machine::{NodeId, NodeSet, Ratio, Time};
use protocols::store::client::{
    ClientNote, Key, Note, Op, Outcome, Process, System, Value, Workload,
};
use protocols::store::dynamo::{self, ConflictResolution, Dot, Dynamo, State};
use sampling::{scaled, seeds};
use sim::{Delay, Input, Intervention, Network, Observer, Rng, Setup, SimEvent, World};

const CLIENTS: u8 = 3;
const KEYS: u8 = 3;
/// The time at which faults and requests stop.
const FAULTS_END: Time = Time::s(5);
const END: Time = Time::s(25);

/// A Lamport timestamp; (0, A) is before all writes.
type Stamp = (u32, NodeId);

/// The observations from a run.
#[derive(Default)]
struct Recorder {
    history: History<RegisterOp>,
    /// Each pending operation: its client, the request, its number in the history, and the greatest
    /// stamp that was acknowledged for its key before it began.
    pending: Vec<(NodeId, Op, u32, Stamp)>,
    /// The acknowledged writes.
    acknowledged: Vec<(Key, Value)>,
    refused: Vec<(Key, Value)>,
    /// The result of each read, and the greatest stamp that was acknowledged before it began.
    reads: Vec<(Key, Value, Stamp)>,
    /// The dot (unique write id) of each value that was seen at a server.
    dots: Vec<(Key, Value, Dot)>,
    /// The servers that found that they had lost their counters.
    counter_lost: NodeSet,
}

impl Recorder {
    fn dot(&self, key: Key, value: Value) -> Option<Dot> {
        self.dots.iter().find(|&&(k, v, _)| (k, v) == (key, value)).map(|&(_, _, dot)| dot)
    }

    fn stamp(&self, key: Key, value: Value) -> Stamp {
        self.dot(key, value).map_or((0, NodeId(0)), |dot| (dot.counter, dot.node))
    }

    fn record_outcome(&mut self, at: Time, client: NodeId, outcome: Outcome) {
        let index = self
            .pending
            .iter()
            .position(|(owner, ..)| *owner == client)
            .expect("the operation was invoked");
        let (_, op, number, floor) = self.pending.remove(index);
        match (op, outcome) {
            (Op::Write(key, value), Outcome::Written) => {
                self.acknowledged.push((key, value));
                self.history.ok(number, at, RegisterOp::Write(value));
            }
            (Op::Read(key), Outcome::Read(value, _)) => {
                self.reads.push((key, value, floor));
                self.history.ok(number, at, RegisterOp::Read(value));
            }
            (Op::Write(key, value), Outcome::Refused) => {
                self.refused.push((key, value));
                self.history.fail(number, at);
            }
            (Op::Read(_), Outcome::Refused) => self.history.fail(number, at),
            (_, Outcome::Unknown) => self.history.info(number, at),
            (_, Outcome::Written | Outcome::Read(..)) => panic!("{op:?} ended as {outcome:?}"),
        }
    }
}

impl Observer<System<Dynamo>> for Recorder {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, System<Dynamo>>) {
        match *event {
            SimEvent::Noted(client, Note::Client(ClientNote::Invoked(_, op))) => {
                let (key, action) = match *op {
                    Op::Read(key) => (key, RegisterOp::Read(0)),
                    Op::Write(key, value) => (key, RegisterOp::Write(value)),
                };
                let number = self.history.invoke(at, client.0.into(), key.into(), action);
                let acknowledged = self.acknowledged.iter().filter(|&&(k, _)| k == key);
                let floor = acknowledged
                    .map(|&(_, value)| self.stamp(key, value))
                    .max()
                    .unwrap_or_default();
                self.pending.push((client, *op, number, floor));
            }
            SimEvent::Noted(client, Note::Client(ClientNote::Returned(_, outcome))) => {
                self.record_outcome(at, client, *outcome);
            }
            SimEvent::Noted(server, Note::Server(dynamo::Note::CounterLost { .. })) => {
                self.counter_lost.insert(server);
            }
            _ => {}
        }
    }

    fn on_step(&mut self, world: &World<System<Dynamo>>, node: NodeId) {
        let Some(Process::Server(state)) = world.state(node) else { return };
        let stored = (0..KEYS).map(|key| (key, state.siblings(key)));
        let hints = state.hints().iter().map(|hint| (hint.key, hint.versions.siblings()));
        for (key, siblings) in stored.chain(hints) {
            for sibling in siblings {
                if self.dot(key, sibling.value).is_none() {
                    self.dots.push((key, sibling.value, sibling.dot));
                }
            }
        }
    }
}

/// A run with faults drawn from `seed`.
fn setup(store: &Dynamo, seed: u64) -> Setup<System<Dynamo>> {
    let mut rng = Rng::new(seed ^ 0xd1a0);
    let servers = store.servers;
    let workload =
        Workload { keys: KEYS, timeout: Time::ms(700), ..Workload::new(servers, CLIENTS) };
    let machine = System { server: store.clone(), workload: workload.clone() };
    let mut network =
        Network::uniform(Delay::Exponential { floor: Time::ms(1), mean: Time::ms(8) });
    network.loss = Ratio::percent(rng.below(8));
    network.duplication = Ratio::percent(rng.below(8));
    let mut setup = Setup::new(machine, workload.processes(), seed, network);
    let home = |node| if node < servers { NodeId(node) } else { workload.home(NodeId(node)) };
    setup.colocated_with = (0..servers + CLIENTS).map(home).collect();
    setup.inputs = faults(servers, &mut rng);
    let requests: Vec<_> =
        (0..KEYS).flat_map(|key| [Request::read(key), Request::write(key)]).collect();
    for number in 0..60 {
        let node = NodeId(servers + (number % CLIENTS));
        let code = requests[rng.below(requests.len() as u32) as usize].code();
        let intervention = Intervention::Command { node, code };
        setup.inputs.push(Input { at: rng.time(&(Time::ZERO..=FAULTS_END)), intervention });
    }
    setup.inputs.sort_by_key(|input| input.at);
    setup
}

/// Returns random partitions and crashes that are all over by [`FAULTS_END`].
fn faults(servers: u8, rng: &mut Rng) -> Vec<Input> {
    let mut inputs = Vec::new();
    let mut add = |at, intervention| inputs.push(Input { at, intervention });
    let random_server = |rng: &mut Rng| NodeId(rng.below(servers.into()) as u8);
    for _ in 0..rng.below(3) {
        let group: NodeSet = (0..1 + rng.below(2)).map(|_| random_server(rng)).collect();
        add(rng.time(&(Time::ZERO..=FAULTS_END)), Intervention::Partition(vec![group]));
        add(rng.time(&(Time::ZERO..=FAULTS_END)), Intervention::Heal);
    }
    for _ in 0..rng.below(4) {
        let node = random_server(rng);
        add(rng.time(&(Time::ZERO..=FAULTS_END)), Intervention::Crash(node));
        add(rng.time(&(Time::ZERO..=FAULTS_END)), Intervention::Restart { node, wiped: false });
    }
    let (from, to) = (random_server(rng), random_server(rng));
    add(rng.time(&(Time::ZERO..=FAULTS_END)), Intervention::CutOneWay(from, to));
    add(FAULTS_END, Intervention::Heal);
    (0..servers).for_each(|node| {
        add(FAULTS_END, Intervention::Restart { node: NodeId(node), wiped: false });
    });
    inputs
}

fn run(setup: &Setup<System<Dynamo>>) -> (World<System<Dynamo>>, Recorder) {
    let mut recorder = Recorder::default();
    let mut world = World::new(setup, &mut recorder);
    world.run(setup, END, &mut recorder);
    recorder.history.close();
    (world, recorder)
}

fn states(world: &World<System<Dynamo>>, servers: u8) -> Vec<Option<&State>> {
    let server = |node| match world.state(NodeId(node))? {
        Process::Server(state) => Some(state),
        Process::Client(_) => None,
    };
    (0..servers).map(server).collect()
}

/// Returns a random configuration. Any mechanism may be enabled.
fn random_store(seed: u64) -> Dynamo {
    let mut rng = Rng::new(seed);
    let servers = 3 + rng.below(5) as u8;
    let n = 1 + rng.below(u32::from(servers).min(4)) as u8;
    let mut quorum = || 1 + rng.below(n.into()) as u8;
    let (r, w) = (quorum(), quorum());
    Dynamo {
        servers,
        n,
        r,
        w,
        conflict: if rng.below(2) == 0 {
            ConflictResolution::Siblings
        } else {
            ConflictResolution::LastWriterWins
        },
        read_repair: rng.below(2) == 0,
        sloppy: rng.below(2) == 0,
        handoff: (rng.below(3) > 0).then_some(Time::ms(300)),
        hints_max: 1 + rng.below(8) as u16,
        anti_entropy: Some(Time::ms(400)),
        suspect_after: Time::ms(60),
        request_timeout: Time::ms(250),
        ..Dynamo::default()
    }
}

/// Returns true if every owner of `key` stores the write `dot` or a write that supersedes it: a
/// causal successor or, with last-writer-wins, a write with a later stamp.
fn is_durable(store: &Dynamo, states: &[Option<&State>], key: Key, dot: Dot) -> bool {
    let mut owners = store.owners(key).filter_map(|owner| states[owner.index()]);
    owners.all(|owner| match store.conflict {
        ConflictResolution::Siblings => {
            owner.version_vector(key).is_some_and(|vector| vector.covers(dot))
        }
        ConflictResolution::LastWriterWins => {
            let stamp = |dot: Dot| (dot.counter, dot.node);
            owner.siblings(key).iter().any(|last| stamp(last.dot) >= stamp(dot))
        }
    })
}

#[test]
fn replicas_converge_and_keep_acknowledged_writes() {
    let (mut kept, mut refused) = (0, 0);
    for seed in seeds(4_000) {
        let store = random_store(seed);
        let setup = setup(&store, seed);
        let (world, recorder) = run(&setup);
        let states = states(&world, store.servers);
        assert!(store.converged(&states), "seed {seed}: replicas differ, {store:?}");
        for &(key, value) in &recorder.acknowledged {
            let Some(dot) = recorder.dot(key, value) else { continue };
            assert!(
                is_durable(&store, &states, key, dot),
                "seed {seed}: {value} is lost, {store:?}"
            );
            kept += 1;
        }
        for &(key, value) in &recorder.refused {
            assert_eq!(recorder.dot(key, value), None, "seed {seed}: {value} was refused");
            refused += 1;
        }
        for &(key, value, _) in recorder.reads.iter().filter(|(_, value, _)| *value != 0) {
            assert!(recorder.dot(key, value).is_some(), "seed {seed}: nobody wrote {value}");
        }
        assert!(recorder.counter_lost.is_empty(), "seed {seed}: no disk was lost");
    }
    assert!(
        kept > scaled(40_000) && refused > scaled(400),
        "{kept} kept, {refused} refused: too little coverage"
    );
}

/// Strict quorums on three owners of five servers.
fn strict(r: u8, w: u8) -> Dynamo {
    Dynamo {
        r,
        w,
        sloppy: false,
        conflict: ConflictResolution::LastWriterWins,
        ..Dynamo::default()
    }
}

/// Checks one run. `fault_free` removes its message loss, crashes and partitions.
fn is_linearizable(store: &Dynamo, seed: u64, fault_free: bool) -> bool {
    let mut setup = setup(store, seed);
    if fault_free {
        setup.network.loss = Ratio::ZERO;
        setup.inputs.retain(|input| matches!(input.intervention, Intervention::Command { .. }));
    }
    match consistency::check_linearizability(
        Register::default(),
        run(&setup).1.history,
        Budget::default(),
    ) {
        Verdict::Linearizable { .. } => true,
        Verdict::NotLinearizable { .. } => false,
        Verdict::Unknown { limit } => panic!("seed {seed}: {limit:?}"),
    }
}

#[test]
fn disjoint_quorums_read_stale_values_even_without_faults() {
    let violations = (0..100).filter(|&seed| !is_linearizable(&strict(1, 1), seed, true)).count();
    assert!(violations > 50, "{violations} of 100 runs");
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn overlapping_quorums_never_miss_an_acknowledged_write() {
    let stale = |r, w| {
        (0..500).map(|seed| run(&setup(&strict(r, w), seed)).1).find_map(|recorder| {
            recorder
                .reads
                .iter()
                .copied()
                .find(|&(key, value, floor)| recorder.stamp(key, value) < floor)
        })
    };
    for (r, w) in [(2, 2), (1, 3), (3, 1)] {
        assert_eq!(stale(r, w), None, "R = {r}, W = {w}: key, value and stamp acknowledged before");
    }
    assert!(stale(1, 1).is_some() && stale(1, 2).is_some() && stale(2, 1).is_some());
}

#[test]
fn overlapping_quorums_are_not_linearizable() {
    let violations = (0..100).filter(|&seed| !is_linearizable(&strict(2, 2), seed, false)).count();
    assert!(violations > 0 && violations < 100, "{violations} of 100 runs");
}

/// Makes the selected servers lose their disks whenever they restart before [`FAULTS_END`].
fn wipe(setup: &mut Setup<System<Dynamo>>, is_wiped: impl Fn(NodeId) -> bool) {
    for input in &mut setup.inputs {
        if let Intervention::Restart { node, wiped } = &mut input.intervention {
            *wiped = input.at < FAULTS_END && is_wiped(*node);
        }
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn only_a_wiped_server_reports_a_lost_counter() {
    let b = NodeId(1);
    let mut found = 0;
    for seed in 0..1_000 {
        let store = Dynamo { conflict: ConflictResolution::Siblings, ..random_store(seed) };
        let mut setup = setup(&store, seed);
        wipe(&mut setup, |node| node == b);
        let lost = run(&setup).1.counter_lost;
        assert!(lost.iter().all(|server| server == b), "seed {seed}: {lost:?}, {store:?}");
        found += u32::from(!lost.is_empty());
    }
    assert!(found > 50, "{found} runs: too little coverage");
}

#[test]
fn a_lost_disk_loses_an_acknowledged_write() {
    let store =
        Dynamo { conflict: ConflictResolution::Siblings, sloppy: false, ..Dynamo::default() };
    let lost = (0..200).find(|&seed| {
        let mut setup = setup(&store, seed);
        wipe(&mut setup, |_| true);
        let (world, recorder) = run(&setup);
        let final_states = states(&world, store.servers);
        let live = |key: Key, value| {
            let mut owners = store.owners(key).filter_map(|owner| final_states[owner.index()]);
            owners.any(|owner| owner.siblings(key).iter().any(|sibling| sibling.value == value))
        };
        // The last write that was acknowledged for a key was replaced by no later one.
        let last = |key| recorder.acknowledged.iter().rev().find(|&&(k, _)| k == key);
        !recorder.counter_lost.is_empty()
            && (0..KEYS).filter_map(last).any(|&(key, value)| !live(key, value))
    });
    assert!(lost.is_some(), "none of 200 runs with lost disks lost a write");
}
