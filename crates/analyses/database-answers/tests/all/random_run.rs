//! Runs a product under random faults and requests, and reads every key after recovery.
//!
//! A *burst* is a few requests for one key. Bursts often move on to a new key, because a later write
//! would hide the loss of an earlier one.

use crate::support::open;
use Fault::{
    Crash, CutLink, CutOneWay, IsolatedRestart, Isolation, Kill, KillWithLoss, Partition,
    PartitionOfTwo, Pause, Restart,
};
use consistency::RegisterOp::{Read, Write};
use consistency::{History, RegisterOp};
use database_answers::{Clocks, Configuration};
use figure::stepper::{Reply, StepEvent, Stepper};
use machine::command::Request;
use machine::{NodeId, NodeSet, Time};
use sim::{Input, Intervention, NodeNames, Rng};
use std::collections::BTreeMap;

const REPLICAS: u8 = 3;
const KEYS: u32 = 16;

/// Longer than any request on a healthy network.
const REQUEST_MAX: Time = Time::ms(700);

/// A kind of fault. Each has one server as its victim, which is often the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// A partition isolates the victim.
    Partition,
    /// A partition separates the victim and one other server from the rest.
    PartitionOfTwo,
    /// The victim loses all its links. Unlike a partition, this lets a client visit both sides.
    Isolation,
    CutLink,
    CutOneWay,
    Pause,
    Crash,
    /// The victim crashes as soon as a write is confirmed.
    Kill,
    /// The same, but the victim's messages in flight are lost.
    KillWithLoss,
    /// The victim crashes, and restarts after one request.
    Restart,
    /// The same, but the victim is isolated.
    IsolatedRestart,
}

/// The faults that stop no server.
pub const WITHOUT_CRASHES: [Fault; 6] =
    [Partition, PartitionOfTwo, Isolation, CutLink, CutOneWay, Pause];

/// The faults of a run. Isolation is twice as likely as the others.
const FAULTS: [Fault; 12] = [
    Partition,
    PartitionOfTwo,
    Isolation,
    Isolation,
    CutLink,
    CutOneWay,
    Pause,
    Crash,
    Kill,
    KillWithLoss,
    Restart,
    IsolatedRestart,
];

/// The result of a run.
pub struct RandomRun {
    /// The link that replays the run.
    pub link: String,
    pub history: History<RegisterOp>,
    /// The start of the final reads.
    pub recovered: Time,
    /// True if the clocks were skewed without a bound.
    pub has_skew: bool,
}

/// Makes the run of a seed.
pub fn run(configuration: &Configuration<'_>, seed: u64) -> RandomRun {
    run_with(configuration, seed, &FAULTS)
}

/// Makes the run of a seed, with only some kinds of fault.
pub fn run_with(configuration: &Configuration<'_>, seed: u64, faults: &[Fault]) -> RandomRun {
    let mut rng = Rng::new(seed);
    let [failover, recovery] = ["failover", "recovery"].map(|it| wait(configuration, it));
    let has_skew = configuration.has_skew() && rng.below(2) == 0;
    let bound = configuration.product.clock_bound_ms;
    let skew = rng.below(if has_skew { 5_000 } else { bound + 1 });
    // A short timeout leaves many outcomes unknown, and a long one lets requests outlast a failover.
    let timeout = [Time::s(1), (failover * 2).min(Time::s(30))][rng.below(2) as usize];
    let link = format!(
        "{}&pace=manual&part=none&values=ordered&tries=1&homes=A.B.C.A.B.C&keys={KEYS}&seed={seed}\
         &timeout={timeout}s&jitter={}%25&loss={}%25&skew={skew}ms",
        configuration.link(),
        rng.below(51),
        [0, 0, 1, 5][rng.below(4) as usize],
    );
    let figure = open(&link);
    assert_eq!(figure.warnings().first().map(|it| &it.message), None, "{link}");
    let drift = match configuration.deployment.clocks {
        Clocks::Unused => failover,
        Clocks::Bounded => Time::ms((bound - skew).into()),
        Clocks::Managed | Clocks::Unbounded => Time::ZERO,
    };
    let mut driver = Driver::new(figure.stepper().expect("a store"), rng, drift);
    driver.wait(driver.stepper.layout().begin);
    driver.burst();
    // A link allows a run of 600 s.
    for _ in 0..(Time::s(260).as_us() / failover.as_us()).min(8) {
        driver.episode(faults, failover);
    }
    driver.repair();
    driver.wait(recovery * 2);
    driver.wait_until(timeout, |it| it.pending.is_empty());
    let recovered = driver.stepper.now();
    driver.read_all_keys();
    let (events, length) = (driver.names.write_inputs(&driver.inputs), driver.stepper.now());
    let link = format!("{link}&len={}s&ev={events}", length.as_s_f64().ceil());
    RandomRun { link, history: driver.history, recovered, has_skew }
}

/// Returns one of the product's durations, as a scenario reads it.
fn wait(configuration: &Configuration<'_>, name: &str) -> Time {
    let text = format!("pacelc\nwait {}", configuration.deployment.waits[name]);
    match scenario::parse(&text, catalogue::ENTRIES).expect("a duration").statements[0].statement {
        scenario::Statement::Wait(duration) => duration,
        _ => unreachable!("the statement is a wait"),
    }
}

struct Driver {
    stepper: Box<dyn Stepper>,
    names: NodeNames,
    rng: Rng,
    /// The error that the clocks may still accumulate.
    drift: Time,
    inputs: Vec<Input>,
    /// The interventions that end the present crashes and pauses.
    repairs: Vec<Intervention>,
    history: History<RegisterOp>,
    /// The operation of each busy client.
    pending: BTreeMap<NodeId, u32>,
    /// The newest sibling in the latest answer to each client.
    siblings: BTreeMap<NodeId, u32>,
    key: u32,
}

impl Driver {
    fn new(stepper: Box<dyn Stepper>, rng: Rng, drift: Time) -> Self {
        let (inputs, repairs, history, pending, siblings, key) = Default::default();
        let names = stepper.layout().names;
        Self { stepper, names, rng, drift, inputs, repairs, history, pending, siblings, key }
    }

    /// Injects a fault, with requests directly after it and after the store has had time to react.
    fn episode(&mut self, faults: &[Fault], failover: Time) {
        if self.rng.below(2) == 0 {
            self.repair();
        }
        let leader = self.stepper.leader();
        let fault = faults[self.rng.below(faults.len() as u32) as usize];
        let writer = self.inject(fault);
        // A burst could overwrite the write that the fault has put at risk.
        if writer.is_none() {
            self.burst();
        }
        self.drift_a_clock();
        if self.rng.below(2) == 0 {
            self.wait_until(failover, |it| {
                it.stepper.leader().is_some_and(|it| Some(it) != leader)
            });
        } else {
            let duration = self.rng.time(&(Time::ZERO..=failover * 5 / 4));
            self.wait(duration);
        }
        if let Some(client) = writer {
            self.read_everywhere(client);
            self.key = (self.key + 1).min(KEYS - 1);
        }
        self.burst();
    }

    fn server(&mut self, count: u8) -> NodeId {
        NodeId(self.rng.below(count.into()) as u8)
    }

    /// Injects a fault. Returns the client whose write is part of it, if there is one.
    fn inject(&mut self, fault: Fault) -> Option<NodeId> {
        let servers = self.names.servers;
        let any = self.server(servers);
        let victim = self.stepper.leader().filter(|_| self.rng.below(2) == 0).unwrap_or(any);
        let other = NodeId((victim.0 + 1 + self.server(servers - 1).0) % servers);
        let partition =
            |group: &[NodeId]| Intervention::Partition(vec![group.iter().copied().collect()]);
        let restart = Intervention::Restart { node: victim, wiped: false };
        let mut writer = None;
        match fault {
            Partition => self.apply(partition(&[victim])),
            PartitionOfTwo => self.apply(partition(&[victim, other])),
            Isolation => self.isolate(victim),
            CutLink => self.apply(Intervention::CutLink(victim, other)),
            CutOneWay => self.apply(Intervention::CutOneWay(other, victim)),
            Pause => {
                self.apply(Intervention::Pause(victim));
                self.repairs.push(Intervention::Resume(victim));
            }
            Crash | Kill | KillWithLoss => {
                if fault != Crash {
                    writer = self.write_at(victim);
                }
                if fault == KillWithLoss {
                    self.isolate(victim);
                }
                self.apply(Intervention::Crash(victim));
                self.repairs.push(restart);
            }
            Restart | IsolatedRestart => {
                if fault == IsolatedRestart {
                    self.isolate(victim);
                }
                self.apply(Intervention::Crash(victim));
                writer = self.write_at(other);
                self.apply(restart);
            }
        }
        writer
    }

    fn isolate(&mut self, victim: NodeId) {
        for other in NodeSet::first(self.names.servers.into()).without(victim).iter() {
            self.apply(Intervention::CutLink(victim, other));
        }
    }

    /// Writes the current key, and returns the client at the instant of the answer, if one comes.
    fn write_at(&mut self, server: NodeId) -> Option<NodeId> {
        // A controller takes no requests.
        let server = NodeId(server.0 % REPLICAS);
        let client = self.idle_clients().find(|it| self.home(*it) == server)?;
        self.request(client, server, self.key, true);
        self.wait_until(REQUEST_MAX, |it| !it.pending.contains_key(&client));
        Some(client)
    }

    /// Lets one client read the current key at each replica, until a read is blocked.
    fn read_everywhere(&mut self, client: NodeId) {
        let first = self.stepper.leader().map_or(0, |it| it.0);
        for server in first..first + REPLICAS {
            if !self.pending.contains_key(&client) {
                self.request(client, NodeId(server % REPLICAS), self.key, false);
                self.wait_until(REQUEST_MAX, |it| !it.pending.contains_key(&client));
            }
        }
    }

    /// Sometimes lets one clock gain or lose a part of the permitted error.
    fn drift_a_clock(&mut self) {
        if self.drift == Time::ZERO || self.rng.below(3) > 0 {
            return;
        }
        let (node, error) = (self.server(REPLICAS), self.rng.time(&(Time::ZERO..=self.drift)));
        let percent = [50, 150][self.rng.below(2) as usize];
        self.drift = self.drift.saturating_sub(error);
        self.apply(Intervention::ClockRate { node, percent });
        self.wait(error * 2);
        self.apply(Intervention::ClockRate { node, percent: 100 });
    }

    fn repair(&mut self) {
        self.apply(Intervention::Heal);
        for repair in std::mem::take(&mut self.repairs) {
            self.apply(repair);
        }
    }

    fn burst(&mut self) {
        self.key = (self.key + self.rng.below(3).min(1)).min(KEYS - 1);
        let mut previous = None;
        for index in 0..6 {
            let idle: Vec<_> = self.idle_clients().collect();
            if idle.is_empty() {
                return;
            }
            let any = idle[self.rng.below(idle.len() as u32) as usize];
            let client =
                previous.filter(|it| idle.contains(it) && self.rng.below(3) > 0).unwrap_or(any);
            let server =
                if self.rng.below(3) == 0 { self.home(client) } else { self.server(REPLICAS) };
            let is_write = self.rng.below(6) < if index == 0 { 5 } else { 1 };
            self.request(client, server, self.key, is_write);
            // A short wait makes requests concurrent.
            let limit = if self.rng.below(4) == 0 {
                self.rng.time(&(Time::ZERO..=REQUEST_MAX / 4))
            } else {
                REQUEST_MAX
            };
            self.wait_until(limit, |it| !it.pending.contains_key(&client));
            previous = Some(client);
        }
    }

    fn read_all_keys(&mut self) {
        for key in 0..=self.key {
            let readers: Vec<_> = self.idle_clients().take(REPLICAS.into()).collect();
            for (&client, server) in readers.iter().zip(0..) {
                self.request(client, NodeId(server), key, false);
            }
            self.wait_until(REQUEST_MAX * 2, |it| it.pending.is_empty());
        }
    }

    fn idle_clients(&self) -> impl Iterator<Item = NodeId> {
        (self.names.servers..self.names.nodes)
            .map(NodeId)
            .filter(|it| !self.pending.contains_key(it))
    }

    fn home(&self, client: NodeId) -> NodeId {
        NodeId((client.0 - self.names.servers) % REPLICAS)
    }

    fn request(&mut self, node: NodeId, server: NodeId, key: u32, is_write: bool) {
        let code = Request { key: key as u8, is_write, server: Some(server) }.code();
        self.apply(Intervention::Command { node, code });
    }

    fn apply(&mut self, intervention: Intervention) {
        self.inputs.push(Input { at: self.stepper.now(), intervention: intervention.clone() });
        self.stepper.intervene(intervention);
        self.finish_instant();
    }

    fn wait(&mut self, duration: Time) {
        self.wait_until(duration, |_| false);
    }

    fn wait_until(&mut self, limit: Time, is_done: impl Fn(&Self) -> bool) {
        let deadline = self.stepper.now() + limit;
        while !is_done(self) && self.stepper.step(deadline) {
            self.record();
        }
        self.finish_instant();
    }

    /// A link's interventions follow all other events of their instant.
    fn finish_instant(&mut self) {
        while self.stepper.step(self.stepper.now()) {}
        self.record();
    }

    fn record(&mut self) {
        let now = self.stepper.now();
        for event in self.stepper.take_events() {
            match event {
                StepEvent::Invoked { client, key, value } => {
                    let op = self.history.invoke(
                        now,
                        client.0.into(),
                        key,
                        value.map_or(Read(0), Write),
                    );
                    self.pending.insert(client, op);
                }
                StepEvent::Siblings(client, values) => {
                    self.siblings.extend(values.into_iter().max().map(|newest| (client, newest)));
                }
                StepEvent::Returned { client, reply } => {
                    let op = self.pending.remove(&client).expect("an invocation");
                    match reply {
                        Reply::Written => self.history.returned(op, now),
                        Reply::Read(value) => self.history.ok(op, now, Read(value)),
                        Reply::Siblings => self.history.ok(op, now, Read(self.siblings[&client])),
                        Reply::Refused => self.history.fail(op, now),
                        Reply::Unknown => self.history.info(op, now),
                    }
                }
                _ => {}
            }
        }
    }
}
