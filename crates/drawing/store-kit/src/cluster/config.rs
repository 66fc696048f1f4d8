//! The configuration of a cluster, and the simulator runs that are built from it.
//!
//! Servers have the lowest process ids, and clients follow. Each client sends its requests to one
//! server, its *home* replica, and is on that server's side of every partition. A scripted request
//! may name another server.

use super::param_groups::{
    Clients, Elections, Faults, Network as Links, Pace, Partition, Shape, Values,
};
use super::record::RecordWriter;
use super::store::{self, Cluster, ObservableStore, World};
use super::trial::{HistoryRecorder, Trial};
use figure::run::SimRun;
use machine::command::Request;
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::{self, OpId, System, Workload};
use sim::{
    Clock, Delay, Input, Intervention, Network, NodeNames, PlannedIntervention, RandomCrashes,
    Setup,
};

/// A run of a store together with its record.
pub type Run<S> = SimRun<Cluster<S>, RecordWriter<S>>;

/// The configuration of a run: a replicated store, its network, its faults and its clients.
pub struct ClusterConfig<'a, S> {
    /// The store.
    pub server: S,
    /// The number of servers.
    pub servers: u64,
    /// The model of message delays and losses.
    pub network: &'a dyn NetworkModel,
    /// The scheduled partition and the random crashes.
    pub faults: &'a Faults,
    /// The clients and their workload.
    pub clients: &'a Clients,
    /// The clock of each process. Processes beyond the end of the list have accurate clocks.
    pub clocks: Vec<Clock>,
    /// The time at which clients start.
    pub begin: Time,
    /// True if the first client writes the value 1 at `begin`. Later writes get 2, 3 and so on.
    pub has_initial_write: bool,
    /// The length of the run.
    pub length: Time,
    /// The seed of all random choices.
    pub seed: u64,
}

/// A model of the network between the processes of a cluster.
pub trait NetworkModel {
    /// Returns the typical one-way delay between two distant servers.
    fn latency(&self) -> Time;
    /// Returns the home replica of each client. An empty list spreads the clients evenly.
    fn homes(&self) -> Vec<NodeId> {
        Vec::new()
    }
    /// Returns the rule by which elections start.
    fn elections(&self) -> Elections {
        Elections::Automatic
    }
    /// Builds the simulator's network. Servers have the lowest process ids, and clients follow.
    fn network(&self, servers: usize, clients: usize) -> Network;
}

/// Links between servers use the configured delay. Links of clients take a tenth of the latency.
impl NetworkModel for Links {
    fn latency(&self) -> Time {
        self.latency
    }

    fn network(&self, servers: usize, clients: usize) -> Network {
        let Self { latency, jitter, shape, loss, loss_start, duplication } = *self;
        let spread = jitter.of(latency);
        let floor = latency - spread;
        let delay = match shape {
            Shape::Fixed => Delay::Fixed(latency),
            Shape::Uniform => Delay::Uniform(floor, latency + spread),
            Shape::Exponential => Delay::Exponential { floor, mean: spread },
            Shape::LogNormal => Delay::LogNormal { floor, median: spread, sigma_milli: 1_000 },
        };
        let client_delay = Delay::Fixed((latency / 10).max(Time::us(1)));
        let nodes = servers + clients;
        // A link has the index `from * nodes + to`, and its kind is an index into `delays`.
        let is_client_link = |link: usize| link / nodes >= servers || link % nodes >= servers;
        let kinds = (0..nodes * nodes).map(|link| u8::from(is_client_link(link))).collect();
        let delays = vec![delay, client_delay];
        Network { delays, kinds, loss, loss_start, duplication, ..Network::uniform(client_delay) }
    }
}

/// The number of default time windows for which delivered and lost messages are kept, so that the
/// reader can zoom out.
pub const TRAIL_WINDOWS: u64 = 4;

/// Returns the ids of the writes among the interventions, in time order. A client numbers its
/// requests from 1.
fn scripted_writes(servers: u64, inputs: &[Input]) -> Vec<OpId> {
    let mut requests_by_client = [0; u8::MAX as usize + 1];
    let mut writes = Vec::new();
    for input in inputs {
        if let Intervention::Command { node: client, code } = input.intervention
            && u64::from(client.0) >= servers
        {
            requests_by_client[client.index()] += 1;
            if Request::from_code(code).is_write {
                writes.push(OpId { client, number: requests_by_client[client.index()] });
            }
        }
    }
    writes
}

/// Adds a scheduled intervention after those with the same or an earlier time.
fn schedule<M: machine::Machine>(setup: &mut Setup<M>, planned: PlannedIntervention<M>) {
    setup.plan.insert(setup.plan.partition_point(|other| other.at <= planned.at), planned);
}

impl<S: ObservableStore> ClusterConfig<'_, S> {
    /// Builds the run with the interventions `inputs` and a limit of `events` events.
    pub fn run(&self, inputs: Vec<Input>, events: u64) -> Run<S> {
        self.run_with_plan(inputs, events, Vec::new(), Time::ZERO)
    }

    /// Builds the run like [`Self::run`], and adds a diagram's own scheduled faults from `plan`.
    /// The run keeps delivered and lost messages for at least `trail_min`.
    pub fn run_with_plan(
        &self,
        inputs: Vec<Input>,
        events: u64,
        plan: Vec<PlannedIntervention<Cluster<S>>>,
        trail_min: Time,
    ) -> Run<S> {
        let initial_write = self.has_initial_write.then_some(self.begin);
        self.build(inputs, events, plan, trail_min, initial_write, false)
    }

    /// Builds the run like [`Self::run`], for a script whose first input is its initial write.
    pub fn run_with_preparation(&self, inputs: Vec<Input>, events: u64) -> Run<S> {
        let initial_write = inputs.first().map(|it| it.at);
        self.build(inputs, events, Vec::new(), Time::ZERO, initial_write, false)
    }

    /// Builds a run without an initial write, whose record has the messages of steady traffic too.
    pub fn run_with_message_log(&self, inputs: Vec<Input>, events: u64) -> Run<S> {
        self.build(inputs, events, Vec::new(), Time::ZERO, None, true)
    }

    fn build(
        &self,
        inputs: Vec<Input>,
        events: u64,
        plan: Vec<PlannedIntervention<Cluster<S>>>,
        trail_min: Time,
        initial_write: Option<Time>,
        logs_steady_traffic: bool,
    ) -> Run<S> {
        let servers = NodeSet::first(self.servers as usize);
        let mut writer = RecordWriter::new(self.server.clone(), servers);
        let mut setup = self.setup();
        writer.logs_messages =
            logs_steady_traffic || self.clients.pace == Pace::Manual || self.clients.count == 0;
        writer.record.initial_write = initial_write.filter(|_| writer.logs_messages);
        if self.orders_values() {
            setup.machine.workload.ordered_writes = scripted_writes(self.servers, &inputs);
        }
        setup.inputs = inputs;
        setup.limits.events = events;
        for planned in plan {
            schedule(&mut setup, planned);
        }
        let trail = (self.window() * TRAIL_WINDOWS).max(trail_min);
        SimRun::new(setup, self.length, trail, writer)
    }

    /// Returns true if the requested writes get the values 1, 2, 3 and so on.
    pub fn orders_values(&self) -> bool {
        self.clients.values == Values::Ordered && self.clients.pace == Pace::Manual
    }

    /// Builds an auxiliary run that lasts until `end` and records only the client history.
    pub fn trial<K>(&self, key: K, end: Time) -> Trial<K, S> {
        Trial { key, setup: self.setup(), end, record: HistoryRecorder::default() }
    }

    /// Returns, for each client, the typical round-trip time to its home replica and the round-trip
    /// times from that replica to every replica. Closed-form latency estimates use these times.
    pub fn round_trips(&self) -> Vec<(Time, Vec<Time>)> {
        let workload = self.workload();
        let (servers, nodes) = (workload.servers, workload.processes());
        let network = self.network.network(servers.into(), workload.clients.into());
        let round_trip = |a: NodeId, b: NodeId| {
            let delays =
                [(a, b), (b, a)].map(|(from, to)| network.delay(from, to, nodes).typical());
            if a == b { Time::ZERO } else { delays[0] + delays[1] }
        };
        let client_round_trips = |client: u8| {
            let home = workload.home(NodeId(client));
            let replicas = (0..servers).map(|server| round_trip(home, NodeId(server)));
            (round_trip(NodeId(client), home), replicas.collect())
        };
        (servers..nodes as u8).map(client_round_trips).collect()
    }

    /// Returns the names of the processes.
    pub fn names(&self) -> NodeNames {
        node_names(self.servers, self.clients.count)
    }

    /// Returns the default time window: a few round trips, and fewer if there are many lanes.
    fn window(&self) -> Time {
        let delays_per_window = (160 / self.servers).clamp(3, 18);
        // Manual requests are far apart, so they need a longer window.
        let shortest =
            if self.clients.pace == Pace::Manual { Time::ms(1_200) } else { Time::ms(50) };
        (self.network.latency() * delays_per_window).max(shortest).min(Time::s(20))
    }

    fn workload(&self) -> Workload {
        // The rate is in thousandths of an operation per second.
        let mean_interval_us = 1_000_000_000 / self.clients.rate.max(1);
        Workload {
            servers: self.servers as u8,
            clients: self.clients.count as u8,
            keys: self.clients.keys as u8,
            read_share: self.clients.reads,
            pace: match self.clients.pace {
                Pace::Rate => client::Pace::Rate { interval: Time::us(mean_interval_us) },
                Pace::Closed => {
                    client::Pace::Closed { think: Time::ZERO..=Time::us(mean_interval_us * 2) }
                }
                Pace::Manual => client::Pace::Manual,
            },
            begin: self.begin,
            timeout: self.clients.timeout,
            attempts: self.clients.tries as u8,
            homes: self.network.homes(),
            ordered_writes: Vec::new(),
            increasing_values: self.has_initial_write || self.clients.values == Values::Increasing,
        }
    }

    /// Returns the simulator's configuration, without interventions.
    pub(super) fn setup(&self) -> Setup<Cluster<S>> {
        let workload = self.workload();
        let nodes = workload.processes();
        let network = self.network.network(workload.servers.into(), workload.clients.into());
        let home = |node: u8| {
            if node < workload.servers { NodeId(node) } else { workload.home(NodeId(node)) }
        };
        let homes = (0..nodes as u8).map(home).collect();
        let server = self.server.clone();
        let mut setup = Setup::new(System { server, workload }, nodes, self.seed, network);
        setup.colocated_with = homes;
        setup.crashes = self.crashes();
        setup.has_fixed_crashes = self.faults.has_fixed_crashes;
        setup.has_manual_elections = self.network.elections() == Elections::Manual;
        setup.plan = self.plan();
        if self.has_initial_write {
            let choose = |_: &World<S>, setup: &Setup<Cluster<S>>| {
                vec![Intervention::Command {
                    node: NodeId(setup.machine.workload.servers),
                    code: Request::write(0).code(),
                }]
            };
            schedule(&mut setup, PlannedIntervention { at: self.begin, choose });
        }
        setup.clocks.clone_from(&self.clocks);
        setup
    }

    fn crashes(&self) -> Option<RandomCrashes> {
        let Faults { crashes, down, .. } = *self.faults;
        (crashes > 0).then(|| RandomCrashes {
            among: NodeSet::first(self.servers as usize),
            // The rate is in thousandths of a crash per minute.
            mean_interval: Time::us(60_000_000_000 / crashes),
            downtime: down..=down,
        })
    }

    fn plan(&self) -> Vec<PlannedIntervention<Cluster<S>>> {
        let Faults { partition, cut_at, cut_for, .. } = *self.faults;
        if partition == Partition::None {
            return Vec::new();
        }
        let heal =
            PlannedIntervention { at: cut_at + cut_for, choose: |_, _| vec![Intervention::Heal] };
        vec![PlannedIntervention { at: cut_at, choose: partition_plan(partition) }, heal]
    }
}

/// Returns the names of a run's processes.
pub fn names<S: ObservableStore>(run: &Run<S>) -> NodeNames {
    let workload = &run.setup().machine.workload;
    node_names(workload.servers.into(), workload.clients.into())
}

/// Returns the name of one process of a run.
pub fn process_name<S: ObservableStore>(run: &Run<S>, node: NodeId) -> String {
    names(run).name(node)
}

fn node_names(servers: u64, clients: u64) -> NodeNames {
    NodeNames { servers: servers as u8, nodes: (servers + clients) as u8 }
}

/// Returns the typical one-way delay of the slowest link.
pub fn latency<S: ObservableStore>(run: &Run<S>) -> Time {
    run.setup().network.delays.iter().map(Delay::typical).max().unwrap_or(Time::ZERO)
}

type PartitionPlan<S> = fn(&World<S>, &Setup<Cluster<S>>) -> Vec<Intervention>;

/// Returns the servers whose ids are at least `first`.
fn servers_from<S: ObservableStore>(setup: &Setup<Cluster<S>>, first: u8) -> NodeSet {
    (first..setup.machine.workload.servers).map(NodeId).collect()
}

/// Returns the function that chooses a scheduled partition's interventions when it starts.
/// [`Intervention::Partition`] separates each listed group from all other servers.
fn partition_plan<S: ObservableStore>(partition: Partition) -> PartitionPlan<S> {
    match partition {
        Partition::None => |_, _| Vec::new(),
        Partition::Minority => |_, setup| {
            let servers = setup.machine.workload.servers;
            vec![Intervention::Partition(vec![servers_from(setup, servers / 2 + 1)])]
        },
        Partition::Middle => |_, setup| {
            let servers = setup.machine.workload.servers;
            let mut groups = vec![servers_from(setup, servers.div_ceil(2))];
            // Isolate the middle server too, because it would give one half a majority.
            if servers % 2 == 1 {
                groups.push([NodeId(servers / 2)].into_iter().collect());
            }
            vec![Intervention::Partition(groups)]
        },
        Partition::Leader => |world, setup| {
            let leader = setup.machine.server.leader(&|node| store::server(world, node));
            let leader = leader.unwrap_or(NodeId(0));
            vec![Intervention::Partition(vec![[leader].into_iter().collect()])]
        },
        Partition::OneWay => |_, setup| {
            let first = setup.machine.workload.servers / 2 + 1;
            let minority = servers_from(setup, first);
            let others = servers_from(setup, 0).minus(minority);
            let pairs = minority.iter().flat_map(|a| others.iter().map(move |b| (a, b)));
            pairs.map(|(from, to)| Intervention::CutOneWay(from, to)).collect()
        },
        Partition::Bridge => |_, setup| {
            // The middle server keeps its links to both halves.
            let middle = setup.machine.workload.servers / 2;
            let right = servers_from(setup, middle + 1);
            let pairs = right.iter().flat_map(|b| (0..middle).map(move |a| (NodeId(a), b)));
            pairs.map(|(a, b)| Intervention::CutLink(a, b)).collect()
        },
    }
}
