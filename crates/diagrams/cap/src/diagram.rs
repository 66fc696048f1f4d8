//! The CAP diagram's choice of store, the constraints between its parameters, and the conditions
//! that complete its tasks.

use super::finding::CapOutcome;
use super::other_run::OtherRun;
use super::params::{Conflict, Mode, Params, SLOPPY_COPIES, Size};
use super::replication::{self, ReplicationOutcome};
use super::target::CapTarget;
use super::{ENTRY, ViewId, far_side, instants, panes, vectors};
use figure::curves::{Measure, Sample, Series};
use figure::knowledge::{Incomparable, Knowledge};
use figure::sketch::{Detail, Sketch};
use figure::{Action, Entry, Frame, MenuItem, Metric, Outcome};
use i18n::tr;
use machine::{NodeId, Time};
use params::{Parameters as _, Warning};
use protocols::store::dynamo::{self, Dynamo};
use protocols::store::raft::{ADMINISTERED_MAX, Raft};
use scene::{Color, Scene, Style, Target, number};
use sim::{Input, Intervention, NodeNames};
use store_kit::cluster::homes;
use store_kit::cluster::param_groups::{Elections, Partition};
use store_kit::cluster::{
    ClusterAt, ClusterConfig, ClusterDiagram, DrawContext, NetworkModel, Run, StoredValues,
    raft_admin, sample, shared_view, stored_values,
};
use store_kit::raft_or_dynamo::{Store, StoreState};

/// The index of the series of all correct requests, and the id of those without a retry.
const CORRECT: usize = 2;
const FIRST_ATTEMPT: &str = "first-attempt";

/// The CAP diagram.
#[derive(Default)]
pub struct Cap {
    /// The run of the other store, once the reader has opened the summary.
    other: Option<OtherRun>,
}

impl ClusterDiagram for Cap {
    const ENTRY: &'static Entry = &ENTRY;
    type Params = Params;
    type Store = Store;
    const TAKES_SCENARIOS: bool = true;
    const STORED_VALUES: StoredValues<Self::Store> = stored_values;

    fn config(params: &Params) -> ClusterConfig<'_, Store> {
        config_for(params, params.mode)
    }

    fn draw(&mut self, mut context: DrawContext<'_, Self>, frame: Frame, scene: &mut Scene) {
        let bounds = scene.bounds();
        let area = bounds.inset(if scene.is_narrow() { 8.0 } else { 20.0 }, 8.0);
        scene.rect(bounds, 0.0, Style::fill(Color::Surface));
        match ViewId::of(frame) {
            ViewId::Cluster => panes::draw(&mut self.other, &mut context, frame.zoom, scene),
            ViewId::Logs => context.draw_view(shared_view::LOGS, bounds, frame.zoom, scene),
            ViewId::Instants => {
                let report = context.monitor.report(context.run, Time::ZERO);
                instants::draw(&report, context.params.is_stored, area, scene);
            }
            // This view has the same index as the shared one.
            ViewId::Messages => context.draw_view(frame.view, bounds, frame.zoom, scene),
        }
    }

    fn sketch(at: ClusterAt<'_, Self>, detail: Detail) -> Option<Sketch> {
        let mut sketch = at.sketch(detail);
        if at.params.shows_vectors && at.params.conflict == Conflict::Siblings {
            vectors::annotate(&mut sketch, at.run.setup());
        }
        Some(sketch)
    }

    /// A client that waits for a retry writes less, so message loss would look like a cure for stale
    /// reads. The chart therefore plots the first attempts, and `correct` counts the retries too.
    fn measure(_: &Params) -> Measure {
        let mut measure = sample::measure_with_retries();
        let total = sample::request_measure().series.swap_remove(CORRECT);
        let first_attempt = std::mem::replace(&mut measure.series[CORRECT], total);
        measure.series.push(Series { id: FIRST_ATTEMPT, ..first_attempt });
        if let Some((id, _)) = measure.plots[0].parts.last_mut() {
            *id = FIRST_ATTEMPT;
        }
        measure
    }

    fn sample(params: &Params, inputs: Vec<Input>, events: u64) -> Sample {
        let Some(history) = sample::history(&Self::config(params), inputs, events) else {
            return Sample::new();
        };
        let mut shares = sample::shares_with_retries(&history, params.clients.timeout);
        shares.push(shares[CORRECT]);
        shares[CORRECT] = sample::request_shares(&history)[CORRECT];
        shares
    }

    fn teaches_latency(params: &Params) -> bool {
        params.mode == Mode::Cp && params.flush > Time::ZERO
    }

    fn knowledge(at: ClusterAt<'_, Self>, node: &str) -> Result<Knowledge, Incomparable> {
        at.knowledge(node)
    }

    fn outcome<'a>(&'a self, at: ClusterAt<'a, Self>) -> Box<dyn Outcome + 'a> {
        match ReplicationOutcome::of(at) {
            Some(outcome) => Box::new(outcome),
            None => Box::new(CapOutcome::of(at)),
        }
    }

    fn metrics(&self, at: ClusterAt<'_, Self>) -> Vec<Metric> {
        let mut metrics = at.report.metrics();
        if at.params.mode == Mode::Cp {
            metrics.extend(replication::metrics(&at.report));
        }
        metrics
    }

    fn menu(&self, params: &Params, target: &Target) -> Vec<MenuItem> {
        let (mode, label) = match (target.decode(), params.mode) {
            (Some(CapTarget::Choice("cp")), Mode::Ap) => ("mode=cp", tr!("Choose consistency")),
            (Some(CapTarget::Choice("ap")), Mode::Cp) => ("mode=ap", tr!("Choose availability")),
            _ => return Vec::new(),
        };
        vec![MenuItem::direct(Action::Set(mode.to_owned()), label)]
    }

    fn server_commands(run: &Run<Store>, target: &Target) -> Option<Vec<MenuItem>> {
        // Only Raft, the left variant, accepts membership commands.
        raft_admin::menu(run, target, |state| match state {
            StoreState::Raft(state) => Some(state),
            StoreState::Dynamo(_) => None,
        })
    }

    fn intervention_label(names: NodeNames, intervention: &Intervention) -> String {
        raft_admin::label(names, intervention)
    }

    fn normalize(params: &mut Params) -> Vec<Warning> {
        let warning = fit_small_cluster(params);
        warning.into_iter().chain(clamp_params(params)).collect()
    }

    fn propagate_change(before: &Params, after: &mut Params) {
        if after.replicas != before.replicas && after.size == before.size {
            after.size = Size::Many;
        }
        after.follow_defaults(before);
        if after.servers() == 1 && after.faults.partition == before.faults.partition {
            after.faults.partition = Partition::None;
        }
        // Lowering a limit also lowers the values that depend on it, without a warning.
        if after.servers() < before.servers() {
            after.replication = after.replication.min(after.servers());
            after.spare = after.spare.min(after.servers() - 1);
        }
        if after.replication < before.replication {
            after.read_quorum = after.read_quorum.min(after.replication);
            after.write_quorum = after.write_quorum.min(after.replication);
        }
    }

    fn follow_script(opened: &Params, present: &Params, ev: &str) -> String {
        far_side::move_partition(opened, present, ev)
    }

    fn tasks(&self, at: ClusterAt<'_, Self>) -> Vec<(&'static str, bool)> {
        let (params, report) = (at.params, &at.report);
        let is_cp = params.mode == Mode::Cp;
        let quorums_overlap = params.read_quorum + params.write_quorum > params.replication;
        let has_strict_quorums = !is_cp && quorums_overlap && !params.sloppy;
        vec![
            ("stale", !is_cp && report.has_stale_read()),
            ("refuse", is_cp && report.smaller_side_refused()),
            ("survive", is_cp && report.survived_leader_crash()),
            ("strict", has_strict_quorums && report.violates_linearizability()),
        ]
    }
}

/// Adapts the defaults to one or two replicas. Returns a warning if they cannot have the scheduled
/// partition that was asked for.
fn fit_small_cluster(params: &mut Params) -> Option<Warning> {
    let (defaults, servers) = (Params::default(), params.servers());
    for (value, default) in [
        (&mut params.replication, SLOPPY_COPIES),
        (&mut params.read_quorum, defaults.read_quorum),
        (&mut params.write_quorum, defaults.write_quorum),
    ] {
        if *value == default {
            *value = default.min(servers);
        }
    }
    let asked = params.faults.partition;
    params.faults.partition = match (servers, asked) {
        (3.., _) | (_, Partition::None) | (2, Partition::Middle | Partition::Leader) => {
            return None;
        }
        (2, _) => Partition::Middle,
        _ => Partition::None,
    };
    let message = tr!("The cluster has too few replicas for this partition.").to_owned();
    (asked != defaults.faults.partition).then(|| Warning::adjustment("part", message))
}

/// Clamps the parameters that limit each other, and returns a warning for each change.
fn clamp_params(params: &mut Params) -> Vec<Warning> {
    let mut warnings = Vec::new();
    let mut clamp = |key: &str, value: &mut u64, max: u64, rule: fn(u64) -> String| {
        if *value > max {
            warnings.push(Warning::adjustment(key, rule(max)));
            *value = max;
        }
    };
    let servers = params.servers();
    clamp("copies", &mut params.replication, servers, |max| {
        tr!("Replication N is at most the number of replicas: {max} is shown.")
    });
    clamp("r", &mut params.read_quorum, params.replication, |max| {
        tr!("The read quorum is at most N: {max} is shown.")
    });
    clamp("w", &mut params.write_quorum, params.replication, |max| {
        tr!("The write quorum is at most N: {max} is shown.")
    });
    let can_reconfigure = servers <= ADMINISTERED_MAX.into();
    let spare_max = if can_reconfigure { servers - 1 } else { 0 };
    clamp("spare", &mut params.spare, spare_max, |max| {
        tr!("This cluster cannot have that many spare replicas: {max} is shown.")
    });
    warnings.extend(homes::normalize(&mut params.homes, &mut params.clients, servers));
    // Slower heartbeats would let followers start elections against a working leader.
    let heartbeat_max = params.election_timeout() / 2;
    if params.mode == Mode::Cp && params.heartbeat > heartbeat_max {
        let message = tr!(
            "The heartbeat is at most half the election timeout: {max} is shown.",
            max = number::duration(heartbeat_max.as_us())
        );
        warnings.push(Warning::adjustment("hb", message));
        params.heartbeat = heartbeat_max;
    }
    warnings
}

/// Returns the configuration of a run in which the store makes the choice `mode`.
pub fn config_for(params: &Params, mode: Mode) -> ClusterConfig<'_, Store> {
    let (server, begin) = match mode {
        // Clients wait for three election timeouts, which is usually enough to elect a leader.
        Mode::Cp => (Store::Raft(raft(params)), params.election_timeout() * 3),
        Mode::Ap => (Store::Dynamo(dynamo(params)), Time::ZERO),
    };
    ClusterConfig {
        server,
        servers: params.servers(),
        network: params,
        faults: &params.faults,
        clients: &params.clients,
        clocks: match params.conflict {
            Conflict::WallClock => store_kit::setups::skewed_clocks(params.skew),
            _ => Vec::new(),
        },
        begin,
        has_initial_write: params.is_stored,
        length: params.length,
        seed: params.seed,
    }
}

/// Clients connect to the replicas that are members from the start.
impl NetworkModel for Params {
    fn latency(&self) -> Time {
        self.network.latency
    }

    fn homes(&self) -> Vec<NodeId> {
        let spare = if self.mode == Mode::Cp { self.spare } else { 0 };
        homes::place(self.homes, self.clients.count, self.servers() - spare)
    }

    fn elections(&self) -> Elections {
        self.elections
    }

    fn network(&self, servers: usize, clients: usize) -> sim::Network {
        self.network.network(servers, clients)
    }
}

fn raft(params: &Params) -> Raft {
    let mut raft = Raft::new(params.servers() as u8);
    raft.election = params.election_timeout()..=params.election_timeout() * 2;
    raft.heartbeat = params.heartbeat.min(params.election_timeout() / 2);
    raft.pre_vote = params.pre_vote;
    raft.check_quorum = params.check_quorum;
    raft.flush = (params.flush > Time::ZERO).then_some(params.flush);
    raft.with_administration(params.spare as u8)
}

fn dynamo(params: &Params) -> Dynamo {
    let round_trip =
        params.network.latency * 2 + params.network.jitter.of(params.network.latency * 2);
    // A replica is suspected after 1.5 round trips, but within a third of the client's timeout.
    let suspect_after = (round_trip * 3 / 2).min(params.clients.timeout / 3).max(Time::ms(1));
    Dynamo {
        servers: params.servers() as u8,
        n: params.replication as u8,
        r: params.read_quorum as u8,
        w: params.write_quorum as u8,
        conflict: match params.conflict {
            Conflict::Siblings => dynamo::ConflictResolution::Siblings,
            Conflict::LastWriterWins | Conflict::WallClock => {
                dynamo::ConflictResolution::LastWriterWins
            }
        },
        timestamps: match params.conflict {
            Conflict::WallClock => dynamo::Timestamps::PlainWallClock,
            _ => dynamo::Timestamps::Lamport,
        },
        read_repair: params.read_repair,
        sloppy: params.sloppy,
        handoff: params.sloppy.then_some(Time::ms(100)),
        anti_entropy: (params.anti_entropy > Time::ZERO).then_some(params.anti_entropy),
        suspect_after,
        // The coordinator gives up shortly before its client does.
        request_timeout: params.clients.timeout * 9 / 10,
        ..Dynamo::default()
    }
}
