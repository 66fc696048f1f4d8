//! Builds the run of one design, and finds its write and its read in the record.
//!
//! The simulator plans requests at fixed times. A *rehearsal* without a record therefore finds the
//! time at which the write is confirmed, and plans the read for that time.

use crate::params::{Params, Settings};
use crate::store::{AnyStore, StoreKind};
use consistency::{OpStatus, RegisterOp};
use figure::run::SimRun;
use machine::command::Request;
use machine::{NodeId, NodeSet, OpId, Ratio, Time};
use protocols::quorum::QuorumSystem;
use protocols::store::client::Op;
use protocols::store::reason::Reason;
use sim::{Input, Intervention, PlannedIntervention, Setup, World};
use std::ops::Range;
use store_kit::cluster::param_groups::{Clients, Pace, Values};
use store_kit::cluster::{
    ClientOperation, Cluster, ClusterConfig, ClusterReport, HistoryRecorder, RecordWriter, Reply,
    Run, SHOWN_KEY,
};
use store_kit::geography::Sites;

/// The number of replicas.
pub const REPLICAS: u8 = 5;
/// The two clients.
pub const WRITER: NodeId = NodeId(REPLICAS);
pub const READER: NodeId = NodeId(REPLICAS + 1);

/// The time at which the write starts. By then, an initial write has stored 1 on every replica.
pub const START: Time = Time::s(1);
/// The period of random faults. It spares the initial write, even on the slowest network, and starts
/// early enough for a replica to be down at [`START`].
const FAULTS: Range<Time> = Time::ms(700)..Time::s(20);

/// The clients. Ordered values make a figure build the run again after each intervention, which can
/// move the read.
const CLIENTS: Clients = Clients {
    rate: 1,
    reads: Ratio::ZERO,
    count: 2,
    keys: 1,
    pace: Pace::Manual,
    timeout: Time::ms(250),
    tries: 8,
    values: Values::Ordered,
};

/// The numbers of replicas for which a write and a read wait.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Sizes {
    pub write: u8,
    pub read: u8,
}

impl Sizes {
    /// Returns the sizes of the user's design.
    pub fn of(settings: &Settings) -> Self {
        Self { write: settings.write_quorum as u8, read: settings.read_quorum as u8 }
    }

    /// Returns the sizes of all designs, by rising R and then by rising W.
    pub fn all() -> impl Iterator<Item = Self> {
        (0..REPLICAS * REPLICAS)
            .map(|it| Self { write: it % REPLICAS + 1, read: it / REPLICAS + 1 })
    }

    /// Returns the number of the design in its target.
    pub fn number(self) -> usize {
        usize::from(10 * self.write + self.read)
    }

    /// Returns the link query that selects the design.
    pub fn query(self) -> String {
        format!("w={}&r={}", self.write, self.read)
    }

    /// Returns the name of the design.
    pub fn name(self) -> String {
        format!("W = {}, R = {}", self.write, self.read)
    }
}

/// Returns the time after which a client retries. It exceeds every round trip.
fn timeout(sites: &Sites) -> Time {
    CLIENTS.timeout.max(sites.diameter() * 3 / 2)
}

/// Returns the configuration that all designs share. [`setup`] completes it.
pub fn config(params: &Params) -> ClusterConfig<'_, AnyStore> {
    let (settings, sites) = (&params.values, params.texts.sites());
    ClusterConfig {
        server: StoreKind::Quorums.build(sites, timeout(sites)),
        servers: REPLICAS.into(),
        network: sites,
        faults: &settings.faults,
        clients: &CLIENTS,
        clocks: Vec::new(),
        begin: Time::ZERO,
        has_initial_write: true,
        length: FAULTS.end,
        seed: settings.seed,
    }
}

/// Returns the simulator's configuration for a design, with its write but without its read.
pub fn setup(params: &Params, sizes: Sizes) -> Setup<Cluster<AnyStore>> {
    let mut setup = config(params).trial((), FAULTS.end).setup;
    if let AnyStore::Abd(register) = &mut setup.machine.server {
        register.writes = QuorumSystem::at_least(sizes.write, REPLICAS);
        register.reads = QuorumSystem::at_least(sizes.read, REPLICAS);
        register.write_to_all = Some(OpId { client: WRITER, number: 1 });
    }
    setup.machine.workload.timeout = timeout(params.texts.sites());
    setup.paired_faults = Some(FAULTS);
    // Only the search has a scheduled partition.
    setup.plan.retain(|it| it.at == Time::ZERO);
    setup.plan.push(PlannedIntervention {
        at: START,
        choose: |_, _| command(WRITER, Request::write(SHOWN_KEY)),
    });
    setup
}

fn command(node: NodeId, request: Request) -> Vec<Intervention> {
    vec![Intervention::Command { node, code: request.code() }]
}

/// The results of a rehearsal.
#[derive(Default)]
pub struct Rehearsal {
    /// The latencies of the requests that have succeeded.
    pub write: Option<Time>,
    pub read: Option<Time>,
    /// True if the read has returned the written value.
    pub is_fresh: bool,
    /// The time at which the story ends.
    end: Time,
}

/// Runs the story, and adds its read to the plan of `setup` once the write is confirmed.
pub fn rehearse(setup: &mut Setup<Cluster<AnyStore>>) -> Rehearsal {
    let mut recorder = HistoryRecorder::default();
    let mut world = World::new(setup, &mut recorder);
    let patience = setup.machine.workload.timeout * (CLIENTS.tries + 1);
    // Runs until a client's next request has ended. Returns that time, and the request's success.
    let mut finish = |setup: &Setup<_>, client: NodeId, from: Time| loop {
        let request = recorder.history.ops().iter().find(|it| {
            let is_write = matches!(it.data, RegisterOp::Write(_));
            it.process == client.0.into() && it.invoked >= from && is_write == (client == WRITER)
        });
        if let Some(request) = request.filter(|it| it.end != OpStatus::Pending) {
            let success = (world.now() - request.invoked, request.data);
            return (world.now(), (request.end == OpStatus::Ok).then_some(success));
        } else if !world.next(setup, from + patience, &mut recorder) {
            return (world.now(), None);
        }
    };
    let (end, write) = finish(setup, WRITER, START);
    let Some((write, RegisterOp::Write(value))) = write else {
        return Rehearsal { end, ..Rehearsal::default() };
    };
    // At the same instant, the two requests would count as concurrent.
    let at = end + Time::us(1);
    let choose = |_: &World<_>, _: &Setup<_>| command(READER, Request::read(SHOWN_KEY));
    setup.plan.push(PlannedIntervention { at, choose });
    let (end, read) = finish(setup, READER, at);
    let is_fresh = read.is_some_and(|(_, data)| data == RegisterOp::Read(value));
    Rehearsal { write: Some(write), read: read.map(|(latency, _)| latency), is_fresh, end }
}

/// Builds the main run. It ends with its story, or else a few timeouts after the last intervention.
pub fn build_run(params: &Params, inputs: Vec<Input>, events: u64) -> Run<AnyStore> {
    let (sites, mut setup) = (params.texts.sites(), setup(params, Sizes::of(&params.values)));
    let aftermath = inputs.last().map_or(Time::ZERO, |it| it.at + timeout(sites) * 3);
    setup.inputs = inputs;
    let end = aftermath.max(rehearse(&mut setup).end + sites.diameter() / 10);
    setup.limits.events = events;
    let servers = NodeSet::first(REPLICAS.into());
    let mut writer = RecordWriter::new(setup.machine.server.clone(), servers);
    (writer.logs_messages, writer.record.initial_write) = (true, Some(Time::ZERO));
    SimRun::new(setup, end, FAULTS.end, writer)
}

/// The requests of the story that have begun.
#[derive(Clone, Copy)]
pub struct Story<'a> {
    pub write: Option<&'a ClientOperation>,
    pub read: Option<&'a ClientOperation>,
}

impl<'a> Story<'a> {
    /// Finds the story in a report. The reader of the page may have added other requests.
    pub fn of(report: &ClusterReport<'a>) -> Self {
        let first = |client: NodeId, from: Time| {
            report.operations().iter().find(|it| {
                (it.id.client, is_write(it)) == (client, client == WRITER)
                    && (from..=report.now).contains(&it.invoked)
            })
        };
        let write = first(WRITER, START);
        let confirmed = write.filter(|it| it.answered_by(report.now)).and_then(|it| it.ended);
        Self { write, read: confirmed.and_then(|at| first(READER, at + Time::us(1))) }
    }
}

pub fn is_write(request: &ClientOperation) -> bool {
    matches!(request.op, Op::Write(..))
}

/// Returns the time for which a request's client has waited by `now`.
pub fn waited(request: &ClientOperation, now: Time) -> Time {
    request.ended.map_or(now, |ended| ended.min(now)).saturating_sub(request.invoked)
}

/// Returns the latency of a request, if it has succeeded by `now`.
pub fn latency(request: Option<&ClientOperation>, now: Time) -> Option<Time> {
    request.filter(|it| it.answered_by(now)).map(|it| waited(it, now))
}

/// Returns the replies that a request's coordinator has counted toward its quorum.
pub fn replies(report: &ClusterReport<'_>, request: &ClientOperation) -> Vec<Reply> {
    let mut reasons = report.record.reasons_during(request.invoked, report.now).iter();
    let complete = reasons.find(|(.., reason)| {
        matches!(reason, Reason::Acknowledged(id, _) | Reason::Read(id, ..) if *id == request.id)
    });
    report.request(request).replies(complete.map(|(at, ..)| *at))
}
