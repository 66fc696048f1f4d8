//! A model of PNUTS, in which a record's master moves between servers. It covers every delivery
//! order of the messages of a few writes.

use crate::keys::{FaultKind, PnutsParams};
use crate::model::{Inputs, Model};
use i18n::tr;
use machine::{NodeId, NodeSet, Ratio, Time};
use model_checker::{Faults, Process, Property, PropertyKind, System as TransitionSystem, View};
use protocols::store::client::Process::{Client, Server};
use protocols::store::client::{self, Pace, System, Workload};
use protocols::store::pnuts::{Disk, Pnuts, ReadMode};

const SERVERS: u8 = 3;
/// The key of the only record.
const KEY: client::Key = 0;

static PROPERTIES: [Property; 2] = [
    Property { name: tr!(const "one master"), kind: PropertyKind::Always },
    Property { name: tr!(const "one timeline"), kind: PropertyKind::Always },
];

/// The model checker's view of PNUTS. Each client starts `writes_per_client` writes, and retries
/// after a timeout if `retries` is set. Background synchronization between servers is disabled,
/// because it would never end.
#[derive(Clone)]
struct PnutsView {
    writes_per_client: u32,
    retries: bool,
}

type PnutsSystem = System<Pnuts>;

impl View<PnutsSystem> for PnutsView {
    fn may_time_out(
        &self,
        _: NodeId,
        state: &<PnutsSystem as machine::Machine>::State,
        _: <PnutsSystem as machine::Machine>::Timer,
        _: &[&Process<PnutsSystem>],
    ) -> bool {
        match state {
            Server(_) => false,
            Client(client) if client.pending().is_some() => self.retries,
            Client(client) => client.op_count() < self.writes_per_client,
        }
    }

    fn may_end(&self, _: NodeId, _: &<PnutsSystem as machine::Machine>::State) -> bool {
        true
    }

    fn properties(&self) -> &[Property] {
        &PROPERTIES
    }

    fn holds(&self, _: u8, _: bool, processes: &[&Process<PnutsSystem>]) -> u8 {
        let disks = (0..).map(NodeId).zip(processes).filter_map(|(node, process)| match process {
            Process::Up(Server(state), _) => Some((node, state.disk())),
            Process::Down(client::ProcessDisk::Server(disk)) => Some((node, disk)),
            _ => None,
        });
        let disks = disks.collect::<Vec<_>>();
        let one_master = Pnuts::masters(SERVERS, KEY, disks.iter().copied()).len() <= 1;
        let replicas = || disks.iter().filter_map(|(_, disk): &(NodeId, &Disk)| disk.record(KEY));
        // Replicas with the same version must be identical.
        let one_timeline = replicas().all(|replica| {
            replicas().all(|other| replica.version != other.version || replica == other)
        });
        u8::from(one_master) | u8::from(one_timeline) << 1
    }
}

/// Builds the model. Two clients write one record through two servers. The record's master starts
/// at the remaining server and moves with every write.
pub fn model(params: &PnutsParams) -> Model {
    let server = Pnuts { moves_after: 1, ..Pnuts::new(SERVERS, Time::ms(100), ReadMode::Any) };
    let workload = Workload {
        servers: SERVERS,
        clients: 2,
        keys: 1,
        read_share: Ratio::ZERO,
        pace: Pace::Closed { think: Time::ZERO..=Time::ZERO },
        begin: Time::ZERO,
        timeout: Time::s(1),
        attempts: 2,
        homes: vec![NodeId(1), NodeId(2)],
        ordered_writes: Vec::new(),
        increasing_values: false,
    };
    let nodes = workload.processes();
    let among = NodeSet::first(SERVERS.into());
    let faults = match params.fault {
        FaultKind::None => Faults::default(),
        FaultKind::Crash => Faults { among, crashes: 1, recover: true, losses: 0 },
        FaultKind::Loss => Faults { losses: 1, ..Faults::default() },
    };
    let view = PnutsView {
        writes_per_client: params.writes as u32,
        retries: params.fault != FaultKind::None,
    };
    let system =
        TransitionSystem::new(vec![System { server, workload }], nodes, view).with_faults(faults);
    let omissions =
        tr!("The search does not cover background synchronization between servers.").to_owned();
    Model { search: Box::new(system), inputs: Inputs::default(), valency: false, omissions }
}
