//! Configures the replicas and their modes, and checks that each mode keeps its guarantee.
//!
//! A replica is in normal mode (`Mode::Target`) while it hears from a majority, in degraded mode
//! (`Mode::Minority`) while it does not, and in recovery mode on its way back. A mode is *wrong*
//! while it disagrees with the actual connectivity. Its *promise* is its guarantee to clients. A
//! `mode: usize` is an index into [`MODE_IDS`].

use super::finding::Finding;
use super::outcome::ReplicasOutcome;
use super::params::{Breaker, Params, Policy};
use super::periods::{self, MODE_IDS, ModePeriod, NORMAL, ResponseCounts};
use super::{ENTRY, draw, narration};
use figure::knowledge::{Incomparable, Knowledge};
use figure::sketch::{Detail, Sketch};
use figure::{
    Claim, Cue, Entry, Frame, MenuItem, Metric, Outcome, TextAlternative, Verdict, VerdictStatus,
    sentences,
};
use i18n::{tr, translate};
use machine::{NodeId, NodeSet, Ratio, Time};
use protocols::store::client::Key;
use protocols::store::dynamo::{self, Dynamo};
use protocols::store::modes::breaker::{self, CallOutcome, CallerConfig};
use protocols::store::modes::{Mode, Modes};
use protocols::store::raft::Raft;
use scene::{Scene, Target, number};
use sim::{Intervention, NodeNames};
use store_kit::cluster::{
    CONVERGED, ClusterAt, ClusterConfig, ClusterDiagram, ClusterReport, DrawContext, Run,
    raft_admin,
};
use store_kit::raft_or_dynamo::{Store, StoreState};

/// The claim that every mode kept its promise.
pub const PROMISES_KEPT: Claim = ("contract", tr!(const "every mode kept its promise"));

/// The diagram of modes of operation.
#[derive(Default)]
pub struct OperatingModes;

/// Returns Raft for the CP policy and Dynamo for the AP policy, with timeouts that fit the network.
fn store(params: &Params) -> Store {
    let servers = params.replicas as u8;
    let round_trip = params.network.latency * 2;
    let (copies, quorum) = if params.answers_locally { (servers, 1) } else { (3, 2) };
    match params.policy {
        Policy::Cp => {
            let election = params.network.latency * 7;
            let heartbeat = params.network.latency * 2;
            Store::Raft(
                Raft { election: election..=election * 2, heartbeat, ..Raft::new(servers) }
                    .with_administration(0),
            )
        }
        Policy::Ap => Store::Dynamo(Dynamo {
            servers,
            n: copies,
            r: quorum,
            w: quorum,
            conflict: dynamo::ConflictResolution::LastWriterWins,
            handoff: Some(Time::ms(100)),
            anti_entropy: Some(Time::ms(200)),
            // A replica gives up on a peer, and on a request, before the client gives up.
            suspect_after: (round_trip * 3 / 2).min(params.clients.timeout / 3).max(Time::ms(1)),
            request_timeout: params.clients.timeout * 9 / 10,
            ..Dynamo::default()
        }),
    }
}

/// Returns the replicas that must store a key.
pub fn owners(params: &Params, key: Key) -> NodeSet {
    match store(params) {
        Store::Raft(_) => NodeSet::first(params.replicas as usize),
        Store::Dynamo(dynamo) => dynamo.owners(key).collect(),
    }
}

impl ClusterDiagram for OperatingModes {
    const ENTRY: &'static Entry = &ENTRY;
    type Params = Params;
    type Store = Modes<Store>;

    fn config(params: &Params) -> ClusterConfig<'_, Modes<Store>> {
        let server = Modes {
            store: store(params),
            servers: params.replicas as u8,
            detector_timeout: params.detection,
            hold_down: params.hold,
            catches_up: params.catches_up,
            refuses: params.policy == Policy::Cp,
            callers: CallerConfig {
                count: params.callers as u8,
                policy: match params.breaker {
                    Breaker::Own => {
                        breaker::Policy::consecutive_failures(params.trips as u8, params.rest)
                    }
                    Breaker::Hystrix => breaker::Policy::HYSTRIX,
                    Breaker::Resilience4j => breaker::Policy::RESILIENCE4J,
                },
                max_in_flight: params.admits as u8,
                // A budget of 100 % means that retries are unlimited.
                budget: (params.budget != Ratio::ONE).then_some(params.budget),
            },
        };
        ClusterConfig {
            server,
            servers: params.replicas,
            network: &params.network,
            faults: &params.faults,
            clients: &params.clients,
            clocks: Vec::new(),
            // Clients start after three of Raft's shortest election timeouts.
            begin: params.network.latency * 21,
            has_initial_write: params.is_stored,
            length: params.length,
            seed: params.seed,
        }
    }

    fn draw(&mut self, mut context: DrawContext<'_, Self>, frame: Frame, scene: &mut Scene) {
        draw::draw(&mut context, frame, scene);
    }

    fn extend_text_alternative(at: ClusterAt<'_, Self>, table: &mut TextAlternative) {
        let current = periods::current(&at.report);
        for mode in Mode::ALL.map(|it| it as usize) {
            let members = periods::members(&current, mode);
            if !members.is_empty() {
                let (names, mode) = (at.report.group(members), periods::mode_name(mode));
                let text = tr!("{names} is in {mode}." | "{names} are in {mode}." % members.len());
                table.caption = sentences(&table.caption, &text);
            }
        }
    }

    fn sketch(at: ClusterAt<'_, Self>, detail: Detail) -> Option<Sketch> {
        Some(at.sketch(detail))
    }

    fn knowledge(at: ClusterAt<'_, Self>, node: &str) -> Result<Knowledge, Incomparable> {
        at.knowledge(node)
    }

    fn server_commands(run: &Run<Modes<Store>>, target: &Target) -> Option<Vec<MenuItem>> {
        raft_admin::menu(run, target, |state| match state.store() {
            StoreState::Raft(raft) => Some(raft),
            StoreState::Dynamo(_) => None,
        })
    }

    fn intervention_label(names: NodeNames, intervention: &Intervention) -> String {
        raft_admin::label(names, intervention)
    }

    fn narrate(&self, at: ClusterAt<'_, Self>) -> Vec<Cue> {
        narration::narrate(at.params, at.run, &at.report)
    }

    fn outcome<'a>(&'a self, at: ClusterAt<'a, Self>) -> Box<dyn Outcome + 'a> {
        Box::new(ReplicasOutcome { at, finding: Finding::of(at.params, &at.report) })
    }

    fn verdicts(&self, at: ClusterAt<'_, Self>) -> Vec<Verdict> {
        let report = &at.report;
        let mut verdicts = vec![promise_verdict(at.params, report)];
        verdicts.extend(report.verdicts());
        let (converged_id, _) = CONVERGED;
        verdicts.retain(|verdict| verdict.id != converged_id);
        verdicts
    }

    fn metrics(&self, at: ClusterAt<'_, Self>) -> Vec<Metric> {
        let report = &at.report;
        let periods = periods::of_replicas(report);
        let sum = |include: &dyn Fn(&ModePeriod) -> bool| {
            let lengths = periods.iter().filter(|period| include(period)).map(ModePeriod::length);
            lengths.fold(Time::ZERO, |sum, length| sum + length)
        };
        let longest =
            periods.iter().filter(|period| period.is_wrong()).map(ModePeriod::length).max();
        let degradations =
            report.mode_changes().filter(|&(_, _, mode, _)| mode == Mode::Minority).count();
        let mut metrics = vec![
            Metric::s(
                "wrong",
                tr!("total time in the wrong mode"),
                Some(sum(&ModePeriod::is_wrong)),
            )
            .decimals(2),
            Metric::s("longest", tr!("longest time in the wrong mode"), longest).decimals(2),
            Metric::s("bound", tr!("timeout + message delay"), at.params.bound()).decimals(2),
            Metric::count("fallen", tr!("changes to degraded mode"), degradations as u64),
        ];
        metrics.extend(report.metrics());
        for (id, label, outcome) in [
            ("stopped", tr!("calls stopped by a breaker"), CallOutcome::Stopped),
            ("shed", tr!("calls not admitted"), CallOutcome::Shed),
            ("retried", tr!("retries allowed"), CallOutcome::Retried),
            ("over-budget", tr!("retries over budget"), CallOutcome::OverBudget),
        ] {
            metrics.push(Metric::count(id, label, report.count_calls(outcome)));
        }
        metrics
    }

    /// Returns the id of each task in the lesson, and true if this run completes the task.
    fn tasks(&self, at: ClusterAt<'_, Self>) -> Vec<(&'static str, bool)> {
        let report = &at.report;
        let periods = periods::of_replicas(report);
        let was_long_unaware = periods
            .iter()
            .any(|period| period.is_cut_off_in_normal_mode() && period.length() >= Time::ms(500));
        let degraded_wrongly =
            periods.iter().any(|period| period.mode == Mode::Minority && period.is_wrong());
        let never_partitioned =
            report.reachability_changes().next().is_none_or(|first| first == Time::ZERO);
        // A partition changes the reachability twice: when it starts and when it heals.
        let partitions = report.reachability_changes().count() / 2;
        let degradations = |server: u8| {
            let changes = report.mode_changes().filter(|&(_, node, ..)| node == NodeId(server));
            let entered = changes.map(|(_, _, mode, _)| mode);
            let modes: Vec<Mode> = [Mode::Target].into_iter().chain(entered).collect();
            modes.windows(2).filter(|pair| *pair == [Mode::Target, Mode::Minority]).count()
        };
        let most_degradations = (0..at.params.replicas as u8).map(degradations).max().unwrap_or(0);
        let recovery_counts =
            periods::count_responses(report, &periods, at.params)[Mode::Recovery as usize];
        vec![
            ("both", was_long_unaware),
            ("time", degraded_wrongly && never_partitioned),
            ("calm", partitions >= 3 && most_degradations == 1),
            ("recover", recovery_counts.answered > 0 && recovery_counts.refused == 0),
        ]
    }
}

/// Checks each mode's promise against the responses that clients received.
pub(super) fn promise_verdict(params: &Params, report: &ClusterReport<'_>) -> Verdict {
    let policy = params.policy;
    let counts = periods::count_responses(report, &periods::of_replicas(report), params);
    let broken = (0..MODE_IDS.len()).find(|mode| !keeps_promise(policy, *mode, &counts[*mode]));
    let (id, kept_label) = PROMISES_KEPT;
    match broken {
        None => {
            let explanation =
                tr!("Every response matched the promise of the replica's mode.").to_owned();
            let tested = (0..MODE_IDS.len()).any(|mode| is_tested(policy, mode, &counts[mode]));
            Verdict::new(id, translate(kept_label), VerdictStatus::Holds, explanation)
                .waiting_unless(tested, tr!("No response has tested a mode's promise yet."))
        }
        Some(mode) => {
            let ResponseCounts { answered, stale, refused, unanswered } = counts[mode];
            let explanation = tr!(
                "The promise of {name} is \"{promise}\". Answers: {answered} ({stale} stale). \
                 Refusals: {refused}. Timeouts: {unanswered}.",
                promise = promise(policy, mode),
                name = periods::mode_name(mode),
            );
            Verdict::new(id, tr!("a mode broke its promise"), VerdictStatus::Violated, explanation)
        }
    }
}

/// Returns a mode's promise to clients.
pub fn promise(policy: Policy, mode: usize) -> &'static str {
    match (policy, mode) {
        (Policy::Cp, NORMAL) => tr!("never returns stale data"),
        (Policy::Cp, _) => tr!("refuses every request"),
        (Policy::Ap, _) => tr!("answers every request"),
    }
}

/// Returns true if the responses agree with the mode's promise.
pub fn keeps_promise(policy: Policy, mode: usize, counts: &ResponseCounts) -> bool {
    match (policy, mode) {
        (Policy::Cp, NORMAL) => counts.stale == 0,
        (Policy::Cp, _) => counts.answered == 0,
        (Policy::Ap, _) => counts.refused + counts.unanswered == 0,
    }
}

/// Returns true if a request in this mode has ended in a way that tests the mode's promise.
pub fn is_tested(policy: Policy, mode: usize, counts: &ResponseCounts) -> bool {
    match (policy, mode) {
        (Policy::Cp, NORMAL) => counts.answered > 0,
        _ => *counts != ResponseCounts::default(),
    }
}

/// Formats a duration.
pub fn duration_text(time: Time) -> String {
    number::duration(time.as_us())
}
