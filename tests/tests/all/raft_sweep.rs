//! Tests Raft with thousands of seeds and quorums of every size, under loss, duplication,
//! reordering, crashes and partitions. Its five invariants are checked at every step, and every
//! history must be linearizable.

use consistency::{RegisterChecker, RegisterOp, Status};
use machine::Progress;
use machine::{NodeId, NodeSet, Ratio, Time};
use protocols::store::client::{
    ClientNote, Note, Op, OpId, Outcome, Pace, Process, System, Timer, Workload,
};
use protocols::store::raft::invariants::{Ghost, Servers, Violation};
use protocols::store::raft::{self, AdminAction, AdminNote, AdminRequest, Raft, Role, State};
use sampling::seeds;
use sim::{
    Delay, Input, Intervention, Network, Observer, PlannedIntervention, RandomCrashes, Rng, Setup,
    SimEvent, World,
};

/// The time at which faults stop and all partitions heal.
const FAULTS_END: Time = Time::s(8);
const END: Time = Time::s(12);

#[test]
fn invariants_hold_and_every_history_is_linearizable() {
    for seed in seeds(2_000) {
        let run = simulate(&setup(seed));
        assert_safe_and_live(&run, seed);
    }
}

#[test]
fn membership_changes_and_transfers_keep_every_invariant() {
    let (mut runs, mut changes, mut transfers) = (0, 0, 0);
    for seed in seeds(1_000) {
        let mut setup = setup(seed);
        administer_at_random(&mut setup, seed);
        let run = simulate(&setup);
        assert_safe_and_live(&run, seed);
        (runs, changes, transfers) = (runs + 1, changes + run.changes, transfers + run.transfers);
    }
    assert!(changes > 5 * runs && transfers > runs, "{changes} and {transfers} in {runs} runs");
}

#[test]
fn batching_keeps_every_invariant() {
    let (mut runs, mut batches) = (0, 0);
    for seed in seeds(1_000) {
        let mut setup = setup(seed);
        setup.machine.server.flush = Some(Time::ms([1, 20, 120][(seed % 3) as usize]));
        if seed % 2 == 0 {
            administer_at_random(&mut setup, seed);
        }
        let run = simulate(&setup);
        assert_safe_and_live(&run, seed);
        (runs, batches) = (runs + 1, batches + run.batches);
    }
    assert!(batches > 10 * runs, "{batches} batches in {runs} runs");
}

fn assert_safe_and_live(run: &Recorder, seed: u64) {
    if let Some(violation) = run.violations.first() {
        panic!("seed {seed}: {} is violated: {}", violation.invariant.name, violation.explanation);
    }
    assert_eq!(run.status(), Status::Holds, "seed {seed}: {:?}", run.checker.violations());
    let last = run.last_success;
    assert!(last > FAULTS_END + Time::s(2), "seed {seed}: nothing answered after {last} s");
}

/// Sends random requests to all servers while the faults last, so that every leader gets them.
/// Afterwards it adds every server again, so that each client's home replica is a member.
fn administer_at_random(setup: &mut Setup<System<Raft>>, seed: u64) {
    use AdminAction::{AddLearner, Promote, Remove, TransferLeadership};
    let mut rng = Rng::new(!seed);
    let (servers, raft) = (setup.machine.workload.servers, setup.machine.server.clone());
    let raft = Raft { quorum_reduction: 0, check_quorum: rng.below(4) > 0, ..raft };
    setup.machine.server = raft.with_administration(rng.below(3) as u8);
    let mut at = Time::ZERO;
    while at < END {
        at += Time::ms(u64::from(1 + rng.below(60)));
        let actions = [AddLearner, AddLearner, Promote, Promote, Remove, TransferLeadership];
        let action = if at < FAULTS_END { actions[rng.below(6) as usize] } else { AddLearner };
        let code = AdminRequest { action, server: NodeId(rng.below(servers.into()) as u8) }.code();
        let send =
            |node| Input { at, intervention: Intervention::Command { node: NodeId(node), code } };
        setup.inputs.extend((0..servers).map(send));
    }
    setup.inputs.sort_by_key(|input| input.at);
}

/// Raft depends on stable storage. Without it, the sweep must find violations and blame the disk.
#[test]
#[ignore = "slow: cargo xtask test"]
fn lost_disks_violate_invariants() {
    let mut violations = std::collections::BTreeMap::<&str, u32>::new();
    for seed in 0..400 {
        let mut setup = setup(seed);
        setup.crashes = None;
        wipe_disks(&mut setup, seed);
        for violation in simulate(&setup).violations {
            let blames_disk = ["lost its disk", "forgot it"]
                .iter()
                .any(|why| violation.explanation.to_string().contains(why));
            assert!(blames_disk, "seed {seed}: {}", violation.explanation);
            *violations.entry(violation.invariant.id).or_default() += 1;
        }
    }
    assert!(violations.contains_key("election-safety"), "{violations:?}");
    assert!(violations.contains_key("leader-completeness"), "{violations:?}");
}

/// A random system under random faults.
fn setup(seed: u64) -> Setup<System<Raft>> {
    let mut rng = Rng::new(seed);
    let servers = [3, 5, 5, 7][rng.below(4) as usize];
    let mut raft = Raft::new(servers);
    // Commit quorums may be smaller than a majority. Election quorums are then larger.
    raft.quorum_reduction = rng.below(u32::from(servers) / 2) as u8;
    raft.pre_vote = rng.below(2) == 0;
    raft.log_kept = [4, 16, 64][rng.below(3) as usize];
    raft.batch = [1, 3, 64][rng.below(3) as usize];
    let think = Time::ms(1)..=Time::ms(u64::from(20 + rng.below(100)));
    let workload = Workload {
        keys: 2,
        read_share: Ratio::percent(rng.below(3) * 40),
        pace: Pace::Closed { think },
        timeout: Time::ms(300),
        ..Workload::new(servers, 3)
    };
    let slowest = Time::ms(u64::from(2 + rng.below(40)));
    let mut network = Network::uniform(Delay::Uniform(Time::us(500), slowest));
    network.loss = Ratio::percent(rng.below(8));
    network.duplication = Ratio::percent(rng.below(8));
    let nodes = workload.processes();
    // A client stays on its home replica's side, so an isolated leader still gets requests.
    let home = |node: usize| {
        if node < usize::from(servers) {
            NodeId(node as u8)
        } else {
            workload.home(NodeId(node as u8))
        }
    };
    let homes = (0..nodes).map(home).collect();
    let mut setup = Setup::new(System { server: raft, workload }, nodes, seed, network);
    setup.colocated_with = homes;
    setup.crashes = (rng.below(4) > 0).then(|| RandomCrashes {
        among: NodeSet::first(nodes),
        mean_interval: Time::ms(u64::from(400 + rng.below(3_000))),
        downtime: Time::ms(50)..=Time::ms(800),
    });
    setup.inputs = random_faults(&mut rng, servers);
    let isolations =
        (1..4).map(|n| PlannedIntervention { at: Time::s(2 * n), choose: isolate_the_leader });
    setup.plan = isolations.collect();
    setup
}

/// Returns random partitions, link failures and pauses. Most heal soon, and all heal in the end.
fn random_faults(rng: &mut Rng, servers: u8) -> Vec<Input> {
    let mut inputs = Vec::new();
    let mut at = Time::ZERO;
    loop {
        at += Time::ms(u64::from(200 + rng.below(1_500)));
        if at >= FAULTS_END {
            inputs.push(Input { at: FAULTS_END, intervention: Intervention::Heal });
            inputs.sort_by_key(|input| input.at);
            return inputs;
        }
        if rng.below(3) > 0 {
            inputs.push(Input { at, intervention: Intervention::Heal });
        }
        let mut random_server = || NodeId(rng.below(u32::from(servers)) as u8);
        let (a, b, c) = (random_server(), random_server(), random_server());
        let intervention = match rng.below(5) {
            0 => Intervention::Partition(vec![[a].into_iter().collect()]),
            1 => Intervention::Partition(vec![[a, b, c].into_iter().collect()]),
            2 => Intervention::CutOneWay(a, b),
            3 => {
                inputs
                    .push(Input { at: at + Time::ms(600), intervention: Intervention::Resume(a) });
                Intervention::Pause(a)
            }
            _ => Intervention::CutLink(a, c),
        };
        inputs.push(Input { at, intervention });
    }
}

/// Partitions the leader together with its clients. Once deposed, it must not answer them.
fn isolate_the_leader(
    world: &World<System<Raft>>,
    setup: &Setup<System<Raft>>,
) -> Vec<Intervention> {
    let is_leader = |node: &NodeId| match world.state(*node) {
        Some(Process::Server(state)) => state.role() == Role::Leader,
        _ => false,
    };
    let leader = (0..setup.machine.workload.servers).map(NodeId).find(is_leader);
    let isolate = |leader| Intervention::Partition(vec![[leader].into_iter().collect()]);
    [Intervention::Heal].into_iter().chain(leader.map(isolate)).collect()
}

/// Wipes a random server's disk about every 200 ms, sometimes between two votes in the same term.
fn wipe_disks(setup: &mut Setup<System<Raft>>, seed: u64) {
    let mut rng = Rng::new(!seed);
    for turn in 1..40 {
        let node = NodeId(rng.below(u32::from(setup.machine.workload.servers)) as u8);
        let at = Time::ms(turn * 200 + u64::from(rng.below(200)));
        setup.inputs.push(Input { at, intervention: Intervention::Crash(node) });
        let intervention = Intervention::Restart { node, wiped: true };
        setup.inputs.push(Input { at: at + Time::ms(5), intervention });
    }
    setup.inputs.sort_by_key(|input| input.at);
}

fn simulate(setup: &Setup<System<Raft>>) -> Recorder {
    let mut recorder = Recorder::default();
    let mut world = World::new(setup, &mut recorder);
    world.run(setup, FAULTS_END, &mut recorder);
    let quiet = Setup { crashes: None, ..setup.clone() };
    world.run(&quiet, END, &mut recorder);
    while recorder.checker.advance(100_000) == Progress::Working {}
    recorder
}

#[derive(Default)]
struct Recorder {
    ghost: Ghost,
    /// The violations of the first step that had any.
    violations: Vec<Violation>,
    checker: RegisterChecker,
    /// Operations under way, and their numbers in the history.
    pending: Vec<(OpId, Op, u32)>,
    last_success: Time,
    /// The number of committed membership changes, and of leadership transfers that were started.
    changes: u32,
    transfers: u32,
    /// The number of times that the timer of a batch has expired.
    batches: u32,
}

struct Cluster<'a> {
    world: &'a World<System<Raft>>,
    servers: u8,
}

impl Servers for Cluster<'_> {
    fn count(&self) -> u8 {
        self.servers
    }

    fn get(&self, node: NodeId) -> Option<&State> {
        match self.world.state(node) {
            Some(Process::Server(state)) => Some(state),
            _ => None,
        }
    }
}

impl Recorder {
    fn status(&self) -> Status {
        self.checker.status()
    }

    fn note(&mut self, at: Time, note: &ClientNote) {
        match *note {
            ClientNote::Invoked(id, op) => {
                let (key, action) = match op {
                    Op::Read(key) => (key, RegisterOp::Read(0)),
                    Op::Write(key, value) => (key, RegisterOp::Write(value)),
                };
                let number =
                    self.checker.invoke(at, u32::from(id.client.0), u32::from(key), action);
                self.pending.push((id, op, number));
            }
            ClientNote::Returned(id, outcome) => {
                let found = self.pending.iter().position(|pending| pending.0 == id);
                let (_, op, number) =
                    self.pending.swap_remove(found.expect("the operation was invoked"));
                match (op, outcome) {
                    (_, Outcome::Refused) => return self.checker.fail(number, at),
                    (_, Outcome::Unknown) => return self.checker.info(number, at),
                    (Op::Write(_, value), _) => {
                        self.checker.ok(number, at, RegisterOp::Write(value));
                    }
                    (Op::Read(_), Outcome::Read(value, _)) => {
                        self.checker.ok(number, at, RegisterOp::Read(value));
                    }
                    (Op::Read(_), Outcome::Written) => panic!("a read was answered as a write"),
                }
                self.last_success = at;
            }
        }
    }
}

impl Observer<System<Raft>> for Recorder {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, System<Raft>>) {
        match event {
            SimEvent::TimedOut(_, Timer::Server(raft::Timer::Flush), _) => self.batches += 1,
            SimEvent::Noted(_, Note::Client(note)) => self.note(at, note),
            SimEvent::Noted(_, Note::Server(raft::Note::Admin(note))) => match note {
                AdminNote::ChangeCommitted => self.changes += 1,
                AdminNote::Started(request) => {
                    self.transfers += u32::from(request.action == AdminAction::TransferLeadership);
                }
                _ => {}
            },
            _ => {}
        }
    }

    fn on_step(&mut self, world: &World<System<Raft>>, node: NodeId) {
        let servers = (0..world.size()).take_while(|&index| {
            !matches!(world.state(NodeId(index as u8)), Some(Process::Client(_)))
        });
        let cluster = Cluster { world, servers: servers.count() as u8 };
        if node.0 < cluster.servers && self.violations.is_empty() {
            self.violations = self.ghost.observe_at(node, &cluster);
        }
    }
}
