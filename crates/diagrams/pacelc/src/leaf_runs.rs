//! Performs the followed requests in the store of each leaf.
//!
//! The two chosen leaves show the main run. Each other leaf shows a *control run*, in which another
//! store gets the main run's faults, successful writes and followed requests at the same times.
//! In a *forked* run, both leaves of the healthy branch are control runs without the partition.
//! They get the short run's write and read before it begins, so that the branches play in turn.

use super::diagram::{self, Pacelc};
use super::followed::{self, has_failed, is_read};
use super::params::Settings;
use super::replay::{Replay, RunSetup};
use super::requests::{HEALTHY, Phases};
use super::target::PacelcTarget;
use super::{class, leaf, short_run};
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
    /// The start of each followed request on each branch, in time order.
    pub starts: [Vec<Time>; 2],
    /// The phases of the main run.
    pub phases: Phases,
    /// The times of the reader's interventions, except for requests.
    pub interventions: Vec<Time>,
    /// The main run.
    pub main: Replay,
    /// The control run of each leaf that does not show the main run.
    pub controls: [Option<Replay>; 4],
    chosen: [bool; 4],
    is_forked: bool,
}

impl LeafRuns {
    /// Returns the leaves of a run that is still being computed, which have nothing to show.
    pub fn pending(at: ClusterAt<'_, Pacelc>) -> Self {
        let (settings, phases) = (&at.params.values, Phases::of(at.report.record));
        let chosen = leaf::ALL
            .each_ref()
            .map(|it| it.applied_to(settings.switches()) == settings.switches());
        let is_forked = settings.is_forked();
        let controls = [0, 1, 2, 3].map(|index| {
            (!chosen[index] || is_forked && index / 2 == HEALTHY).then(Replay::default)
        });
        Self { phases, controls, chosen, is_forked, ..Self::default() }
    }

    /// Replays a run that has been computed and checked.
    pub fn of(at: ClusterAt<'_, Pacelc>) -> Self {
        let (settings, report, sites) = (&at.params.values, &at.report, at.params.texts.sites());
        let mut runs = Self::pending(at);
        let followed =
            followed::select(&Narrator::new(at.run, report), report, &runs.phases, at.params);
        let replayed = &followed[..followed.len().min(FOLLOWED_MAX)];
        let inputs = at.run.setup().inputs.iter();
        let faults = inputs.filter(|it| !matches!(it.intervention, Intervention::Command { .. }));
        runs.interventions = faults.map(|it| it.at).collect();
        let stop = runs.interventions.last().copied().unwrap_or_default();
        let replay = |setup: &RunSetup, ids: &[_]| {
            let mut replay = Replay::new(setup, ids, [sites.diameter() * 2, stop, settings.length]);
            if settings.is_short() {
                replay.rest_on_stale_reads();
            }
            replay
        };
        let ids: Vec<_> = replayed.iter().map(|it| (it.id, it.invoked)).collect();
        runs.main = replay(at.run.setup(), &ids);
        let [partitioned, healthy] = short_run::write_times(settings, sites);
        for (index, leaf) in leaf::ALL.iter().enumerate() {
            let (branch, is_fork) = (index / 2, runs.is_forked && !leaf.partitioned);
            let start = |it: &ClientOperation| match is_fork && short_run::is_example(at.run, it) {
                true => (it.invoked + healthy).saturating_sub(partitioned),
                false => it.invoked,
            };
            let mut own = followed.clone();
            own.retain(|it| runs.takes(branch, it.invoked));
            runs.starts[branch] = own.iter().map(|it| start(it)).collect();
            machine::sort(&mut runs.starts[branch]);
            if runs.controls[index].is_some() {
                let other = class::representative(leaf.applied_to(settings.switches()));
                let store = if runs.chosen[index] { settings.store } else { other };
                let mut setup = control_setup(at, store, is_fork);
                own.truncate(FOLLOWED_MAX);
                let ids = add_requests(&mut setup, at, &own, &start);
                runs.controls[index] = Some(replay(&setup, &ids));
            }
        }
        runs
    }

    /// Returns true if the leaves of a branch show the events at a time.
    pub fn takes(&self, branch: usize, time: Time) -> bool {
        self.is_forked || self.phases.branch(time) == branch
    }

    /// Returns true if it is a branch's turn to play at a time.
    pub fn is_current(&self, branch: usize, time: Time) -> bool {
        self.phases.branch(time) == branch
    }

    /// Returns true if the reader has chosen the leaf with an index.
    pub fn is_chosen(&self, index: usize) -> bool {
        self.chosen[index]
    }

    /// Returns the index of a branch's chosen leaf.
    pub fn choice(&self, branch: usize) -> usize {
        2 * branch + usize::from(!self.chosen[2 * branch])
    }

    /// Returns the run of the leaf with an index.
    pub fn of_leaf(&self, index: usize) -> &Replay {
        self.controls[index].as_ref().unwrap_or(&self.main)
    }

    /// Returns the number of a leaf's control run, if it has one: its branch, or 2 for a chosen leaf.
    pub fn control_number(&self, index: usize) -> Option<usize> {
        self.controls[index].as_ref().map(|_| if self.chosen[index] { 2 } else { index / 2 })
    }
}

/// Returns the target of a message in the main run, or in the control run with a number.
pub fn message_target(control: Option<usize>, id: u32) -> Target {
    match control {
        None => RunTarget::Message(id).into(),
        Some(number) => PacelcTarget::ControlMessage(number, id).into(),
    }
}

/// Adds an intervention after those with the same or an earlier time.
fn insert(setup: &mut RunSetup, at: Time, intervention: Intervention) {
    setup.inputs.insert(setup.inputs.partition_point(|it| it.at <= at), Input { at, intervention });
}

/// Returns a run of `store` that has the main run's faults, but no requests. It lacks the
/// interventions on single messages, because each store sends its own. A run that
/// `is_healthy` also lacks the partitions.
fn control_setup(at: ClusterAt<'_, Pacelc>, store: Setup, is_healthy: bool) -> RunSetup {
    use Intervention::{Command, Crash, Delay, Deliver, Drop, Heal, Restart};
    let (shown, record) = (Settings::clone(&at.params.values), at.report.record);
    let mut settings =
        Settings { store, product: ProductSettings::default(), is_stored: false, ..shown };
    (settings.clients.pace, settings.faults.crashes) = (Pace::Manual, 0);
    // Another store may have another leader, or none.
    let isolates_leader = settings.faults.partition == Partition::Leader && !is_healthy;
    if isolates_leader || is_healthy {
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
            _ if is_healthy && input.intervention.changes_connectivity() => {}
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
/// `start` of each followed request.
fn add_requests(
    setup: &mut RunSetup,
    at: ClusterAt<'_, Pacelc>,
    followed: &[&ClientOperation],
    start: &dyn Fn(&ClientOperation) -> Time,
) -> Vec<(OpId, Time)> {
    let (mut ids, mut counts) = (Vec::new(), vec![0; setup.machine.workload.processes()]);
    setup.machine.workload.increasing_values = false;
    let mut requests: Vec<_> = at.report.operations().iter().take(REQUESTS_MAX).collect();
    machine::sort_by_key(&mut requests, |it| start(it));
    for request in requests {
        let (node, is_write) = (request.id.client, !is_read(request));
        let is_followed = followed.iter().any(|it| it.id == request.id);
        if !is_followed && (!is_write || has_failed(request)) {
            continue;
        }
        counts[node.index()] += 1;
        let id = OpId { client: node, number: counts[node.index()] };
        ids.extend(is_followed.then_some((id, start(request))));
        let workload = &mut setup.machine.workload;
        if let Op::Write(_, value @ 1..) = request.op {
            // A write's position in this list is its value. No request has the number 0.
            let writes = &mut workload.ordered_writes;
            // A forked run changes the order of the writes, whose values must still increase.
            let least = if at.params.values.is_forked() { writes.len() + 1 } else { 1 };
            let value = least.max(value as usize);
            writes.resize(writes.len().max(value), OpId { client: NodeId(0), number: 0 });
            writes[value - 1] = id;
        }
        let server = Some(at.report.receiver(request)).filter(|it| *it != workload.home(node));
        let code = Request { key: request.op.key(), is_write, server }.code();
        insert(setup, start(request), Intervention::Command { node, code });
    }
    ids
}
