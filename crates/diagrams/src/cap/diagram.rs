//! The CAP diagram's choice of store, the constraints between its parameters, and the conditions
//! that complete its tasks.

use super::compare::{self, OtherRun};
use super::finding::CapOutcome;
use super::params::{Conflict, Homes, Mode, Params};
use super::{ENTRY, ViewId};
use crate::kit::cluster::{
    ClusterAt, ClusterConfig, ClusterDiagram, DrawContext, NetworkModel, Run, raft_admin,
    shared_view,
};
use figure::{Entry, Frame, MenuItem, Outcome};
use i18n::tr;
use machine::{NodeId, Time};
use params::Warning;
use protocols::store::any::{Either, Store};
use protocols::store::dynamo::{self, Dynamo};
use protocols::store::raft::{ADMINISTERED_MAX, Raft};
use scene::{Scene, Style, Target, Token, number};
use sim::{Intervention, NodeNames};

/// The CAP diagram.
#[derive(Default)]
pub struct Cap {
    /// The run of the other store, once the reader has opened the comparison.
    other: Option<OtherRun>,
}

impl ClusterDiagram for Cap {
    const ENTRY: &'static Entry = &ENTRY;
    type Params = Params;
    type Store = Store;

    fn config(params: &Params) -> ClusterConfig<'_, Store> {
        config_for(params, params.mode)
    }

    fn draw(&mut self, mut context: DrawContext<'_, Self>, frame: Frame, scene: &mut Scene) {
        let bounds = scene.bounds();
        let area = bounds.inset(if scene.is_narrow() { 8.0 } else { 20.0 }, 8.0);
        match ViewId::of(frame) {
            Some(ViewId::Logs) => context.monitor.draw(
                context.run,
                Frame { view: Some(shared_view::LOGS), ..frame },
                scene,
            ),
            Some(ViewId::Comparison) => {
                scene.rect(bounds, 0.0, Style::fill(Token::Surface));
                compare::draw(&mut self.other, &mut context, area, scene);
            }
            // The other views have the same indices as the shared views.
            _ => context.monitor.draw(context.run, frame, scene),
        }
    }

    fn outcome<'a>(&'a self, at: ClusterAt<'a, Self>) -> Box<dyn Outcome + 'a> {
        Box::new(CapOutcome::of(at))
    }

    fn server_commands(run: &Run<Store>, target: &Target) -> Option<Vec<MenuItem>> {
        // Only Raft, the left variant, accepts membership commands.
        raft_admin::menu(run, target, |state| match state {
            Either::Left(state) => Some(state),
            Either::Right(_) => None,
        })
    }

    fn intervention_label(names: NodeNames, intervention: &Intervention) -> String {
        raft_admin::label(names, intervention)
    }

    fn normalize(params: &mut Params) -> Vec<Warning> {
        clamp_params(params)
    }

    fn propagate_change(before: &Params, after: &mut Params) {
        // Lowering a limit also lowers the values that depend on it, without a warning.
        if after.replicas < before.replicas {
            after.replication = after.replication.min(after.replicas);
            after.spare = after.spare.min(after.replicas - 1);
        }
        if after.replication < before.replication {
            after.read_quorum = after.read_quorum.min(after.replication);
            after.write_quorum = after.write_quorum.min(after.replication);
        }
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

/// Clamps the parameters that limit each other, and returns a warning for each change.
fn clamp_params(params: &mut Params) -> Vec<Warning> {
    let mut warnings = Vec::new();
    let mut clamp = |key: &str, value: &mut u64, max: u64, rule: fn(u64) -> String| {
        if *value > max {
            warnings.push(Warning { key: key.to_owned(), message: rule(max) });
            *value = max;
        }
    };
    clamp("copies", &mut params.replication, params.replicas, |max| {
        tr!("Replication N is at most the number of replicas: {max} is shown.")
    });
    clamp("r", &mut params.read_quorum, params.replication, |max| {
        tr!("The read quorum is at most N: {max} is shown.")
    });
    clamp("w", &mut params.write_quorum, params.replication, |max| {
        tr!("The write quorum is at most N: {max} is shown.")
    });
    let can_reconfigure = params.replicas <= ADMINISTERED_MAX.into();
    let spare_max = if can_reconfigure { params.replicas - 1 } else { 0 };
    clamp("spare", &mut params.spare, spare_max, |max| {
        tr!("This cluster cannot have that many spare replicas: {max} is shown.")
    });
    // Slower heartbeats would let followers start elections against a working leader.
    let heartbeat_max = params.election / 2;
    if params.mode == Mode::Cp && params.heartbeat > heartbeat_max {
        let message = tr!(
            "The heartbeat is at most half the election timeout: {max} is shown.",
            max = number::duration(heartbeat_max.as_us())
        );
        warnings.push(Warning { key: "hb".to_owned(), message });
        params.heartbeat = heartbeat_max;
    }
    warnings
}

/// Returns the configuration of a run in which the store makes the choice `mode`.
pub fn config_for(params: &Params, mode: Mode) -> ClusterConfig<'_, Store> {
    let (server, begin) = match mode {
        // Clients wait for three election timeouts, which is usually enough to elect a leader.
        Mode::Cp => (Either::Left(raft(params)), params.election * 3),
        Mode::Ap => (Either::Right(dynamo(params)), Time::ZERO),
    };
    ClusterConfig {
        server,
        servers: params.replicas,
        network: params,
        faults: &params.faults,
        clients: &params.clients,
        clocks: Vec::new(),
        begin,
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
        let members = self.replicas - spare;
        let clients = self.clients.count;
        let home = |client| match self.homes {
            Homes::Ring => client * members / clients,
            Homes::Ends => client * (members - 1) / (clients - 1).max(1),
        };
        (0..clients).map(|client| NodeId(home(client) as u8)).collect()
    }

    fn network(&self, servers: usize, clients: usize) -> sim::Network {
        self.network.network(servers, clients)
    }
}

fn raft(params: &Params) -> Raft {
    let mut raft = Raft::new(params.replicas as u8);
    raft.election = params.election..=params.election * 2;
    raft.heartbeat = params.heartbeat.min(params.election / 2);
    raft.pre_vote = params.pre_vote;
    raft.check_quorum = params.check_quorum;
    raft.with_administration(params.spare as u8)
}

fn dynamo(params: &Params) -> Dynamo {
    let round_trip =
        params.network.latency * 2 + params.network.jitter.of(params.network.latency * 2);
    // A replica is suspected after 1.5 round trips, but within a third of the client's timeout.
    let suspect_after = (round_trip * 3 / 2).min(params.clients.timeout / 3).max(Time::ms(1));
    Dynamo {
        servers: params.replicas as u8,
        n: params.replication as u8,
        r: params.read_quorum as u8,
        w: params.write_quorum as u8,
        conflict: match params.conflict {
            Conflict::Siblings => dynamo::ConflictResolution::Siblings,
            Conflict::LastWriterWins => dynamo::ConflictResolution::LastWriterWins,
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
