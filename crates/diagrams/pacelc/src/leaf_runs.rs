//! Performs the followed requests in the store of each leaf.
//!
//! The two chosen leaves show the main run. Each other leaf shows a *control run*, in which another
//! store gets the main run's faults, successful writes and followed requests at the same times.

use super::diagram::{self, Pacelc};
use super::followed::{self, has_failed, is_read};
use super::params::Settings;
use super::replay::{Replay, RunSetup};
use super::requests::Phases;
use super::target::PacelcTarget;
use super::{class, leaf};
use database_models::ProductSettings;
use figure::RunTarget;
use machine::command::Request;
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::{Op, OpId};
use scene::Target;
use sim::{Input, Intervention};
use store_kit::cluster::param_groups::{Pace, Partition};
use store_kit::cluster::{ClientOperation, ClusterAt, EventKind, Narrator};
use store_kit::setups::Setup;

/// The largest number of followed requests that are replayed.
const FOLLOWED_MAX: usize = 200;
/// The largest number of the main run's requests that a control run considers.
const REQUESTS_MAX: usize = 20_000;

/// The runs that the four leaves show.
#[derive(Default)]
pub struct LeafRuns {
    /// The followed requests of the main run, in time order.
    pub followed: Vec<ClientOperation>,
    /// The main run.
    pub main: Replay,
    /// The control run of each branch of the tree.
    pub controls: [Replay; 2],
}

impl LeafRuns {
    /// Replays a run that has been computed and checked.
    pub fn of(at: ClusterAt<'_, Pacelc>) -> Self {
        let (settings, report, sites) = (&at.params.values, &at.report, at.params.texts.sites());
        let phases = Phases::of(report.record);
        let followed = followed::select(&Narrator::new(at.run, report), report, &phases, at.params);
        let replayed = &followed[..followed.len().min(FOLLOWED_MAX)];
        let replay = |setup: &RunSetup, ids: &[_]| {
            let mut replay = Replay::new(setup, ids, sites.diameter() * 2, settings.length);
            if settings.is_short() {
                replay.rest_on_stale_reads();
            }
            replay
        };
        let ids: Vec<_> = replayed.iter().map(|it| (it.id, it.invoked)).collect();
        let mut leaf_runs = Self { main: replay(at.run.setup(), &ids), ..Self::default() };
        for (index, leaf) in leaf::ALL.iter().enumerate() {
            let (class, branch) = (leaf.applied_to(settings.switches()), index / 2);
            if class != settings.switches() {
                let mut own = replayed.to_vec();
                own.retain(|it| phases.branch(it.invoked) == branch);
                let mut setup = control_setup(at, class::representative(class));
                let ids = add_requests(&mut setup, at, &own);
                leaf_runs.controls[branch] = replay(&setup, &ids);
            }
        }
        leaf_runs.followed = followed.into_iter().cloned().collect();
        leaf_runs
    }
}

/// Returns the target of a message in the main run, or in the control run of a branch.
pub fn message_target(control: Option<usize>, id: u32) -> Target {
    match control {
        None => RunTarget::Message(id).into(),
        Some(branch) => PacelcTarget::ControlMessage(branch, id).into(),
    }
}

/// Adds an intervention after those with the same or an earlier time.
fn insert(setup: &mut RunSetup, at: Time, intervention: Intervention) {
    setup.inputs.insert(setup.inputs.partition_point(|it| it.at <= at), Input { at, intervention });
}

/// Returns a run of `store` that has the main run's faults, but no requests. It lacks the
/// interventions on single messages, because each store sends its own.
fn control_setup(at: ClusterAt<'_, Pacelc>, store: Setup) -> RunSetup {
    use Intervention::{Command, Crash, Delay, Deliver, Drop, Heal, Restart};
    let (shown, record) = (Settings::clone(&at.params.values), at.report.record);
    let mut settings =
        Settings { store, product: ProductSettings::default(), is_stored: false, ..shown };
    (settings.clients.pace, settings.faults.crashes) = (Pace::Manual, 0);
    // Another store may have another leader, or none.
    let isolates_leader = settings.faults.partition == Partition::Leader;
    if isolates_leader {
        settings.faults.partition = Partition::None;
    }
    let config = diagram::cluster_config(&settings, at.params.texts.sites());
    let mut setup = config.trial((), settings.length).setup;
    let cut = record.connectivity_changes.iter().rfind(|it| it.at == settings.faults.cut_at);
    if let Some(cut) = cut.filter(|_| isolates_leader) {
        let groups: Vec<NodeSet> = cut.components[1..].to_vec();
        insert(&mut setup, cut.at, Intervention::Partition(groups));
        insert(&mut setup, cut.at + settings.faults.cut_for, Heal);
    }
    for input in &at.run.setup().inputs {
        match input.intervention {
            Command { .. } | Crash(_) | Restart { .. } | Drop(_) | Delay { .. } | Deliver(_) => {}
            _ => insert(&mut setup, input.at, input.intervention.clone()),
        }
    }
    for event in &record.events {
        let node = event.node;
        match event.kind {
            EventKind::Crashed => insert(&mut setup, event.at, Crash(node)),
            EventKind::Restarted(wiped) => insert(&mut setup, event.at, Restart { node, wiped }),
            _ => {}
        }
    }
    setup
}

/// Adds the main run's successful writes and the `followed` requests. Returns the new id and the
/// start of each followed request.
fn add_requests(
    setup: &mut RunSetup,
    at: ClusterAt<'_, Pacelc>,
    followed: &[&ClientOperation],
) -> Vec<(OpId, Time)> {
    let (mut ids, mut counts) = (Vec::new(), vec![0; setup.machine.workload.processes()]);
    setup.machine.workload.increasing_values = false;
    for request in at.report.operations().iter().take(REQUESTS_MAX) {
        let (node, is_write) = (request.id.client, !is_read(request));
        let is_followed = followed.iter().any(|it| it.id == request.id);
        if !is_followed && (!is_write || has_failed(request)) {
            continue;
        }
        counts[node.index()] += 1;
        let id = OpId { client: node, number: counts[node.index()] };
        ids.extend(is_followed.then_some((id, request.invoked)));
        let workload = &mut setup.machine.workload;
        if let Op::Write(_, value @ 1..) = request.op {
            // A write's position in this list is its value. No request has the number 0.
            let (writes, value) = (&mut workload.ordered_writes, value as usize);
            writes.resize(writes.len().max(value), OpId { client: NodeId(0), number: 0 });
            writes[value - 1] = id;
        }
        let server = Some(at.report.receiver(request)).filter(|it| *it != workload.home(node));
        let code = Request { key: request.op.key(), is_write, server }.code();
        insert(setup, request.invoked, Intervention::Command { node, code });
    }
    ids
}
