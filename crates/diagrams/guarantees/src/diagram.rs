//! Configures the run, and provides its menus, verdicts, metrics and tasks.
//!
//! Clients call a graph of services, the *chain*. Each kind of guarantee is an *axis*. The run is
//! checked against two predictions for every axis: the *upper bound*, which is the guarantee of the
//! weakest service, and the *composed* guarantee, which can be weaker still.

use super::chain::ServiceKind;
use super::compose::{Composition, Graph};
use super::finding::ChainOutcome;
use super::holdings::Holdings;
use super::lattice::{Axis, CAUSAL};
use super::params::{Params, chain};
use super::target::ChainTarget;
use super::violations::{Findings, Violations};
use super::{ENTRY, draw, narration, text_alternative, trips, worst_case};
use figure::curves::{Measure, Sample};
use figure::{
    Action, Claim, ColoredValue, Cue, Entry, Frame, MenuItem, Metric, Outcome, RunTarget,
    TextAlternative, ValueRole, Verdict, VerdictStatus,
};
use i18n::{tr, translate};
use machine::{Ratio, Time};
use params::Warning;
use protocols::store::client::Op;
use protocols::store::services::{Flag, Role, Services};
use scene::{Scene, Target};
use sim::Input;
use std::cell::{OnceCell, RefCell};
use store_kit::cluster::{
    CONVERGED, ClusterAt, ClusterConfig, ClusterDiagram, ClusterReport, DrawContext, Narrator,
    PropertyViolation, Run, sample,
};

/// The claim that the run kept the meet of the services' vectors.
pub const UPPER_BOUND: Claim = ("ceiling", tr!(const "weakest service's guarantees kept"));
/// The claim that the run kept the guarantees that the composition rules predict.
pub const COMPOSED: Claim = ("composed", tr!(const "composed guarantees kept"));
/// The claim that no client missed its own write.
pub const OWN_WRITES: Claim = ("own-writes", tr!(const "read your writes"));

/// The least time for which clients send requests in a sampled run.
const SAMPLED_TRAFFIC_MIN: Time = Time::s(2);
/// The most such time that the caches can demand.
const SAMPLED_TRAFFIC_MAX: Time = Time::s(20);
/// The number of the caches' lifetimes that a sampled run covers. A cache that never expires within
/// a run would give the same result for every longer lifetime.
const SAMPLED_LIFETIMES: u64 = 2;

/// The diagram of composed guarantees.
#[derive(Default)]
pub struct Guarantees {
    /// The graph and the composition of each of its services, computed on first use.
    computed: OnceCell<(Graph, Vec<Composition>)>,
    /// The violations in the run, or `None` while the run is being computed or checked.
    pub findings: Option<Findings>,
    /// The record behind the view `ages`, which is made when that view is drawn.
    pub holdings: RefCell<Holdings>,
}

/// Returns the violation if it had occurred by `now`.
pub fn violated_by(violation: &Option<PropertyViolation>, now: Time) -> Option<&PropertyViolation> {
    violation.as_ref().filter(|violation| violation.violated_at <= now)
}

/// Returns the number of requests that were answered, and the number that have ended.
pub fn request_counts(report: &ClusterReport<'_>) -> (u64, u64) {
    let ended =
        report.operations().iter().filter(|operation| operation.ended_by(report.now).is_some());
    ended.fold((0, 0), |(answered, total), operation| {
        (answered + u64::from(operation.answered_by(report.now)), total + 1)
    })
}

/// Returns true if a client has read a register after writing it.
fn has_read_back(report: &ClusterReport<'_>) -> bool {
    let mut written = Vec::new();
    for operation in
        report.operations().iter().filter(|operation| operation.answered_by(report.now))
    {
        let register = (operation.id.client, operation.op.key());
        match (operation.op, written.contains(&register)) {
            (Op::Read(_), true) => return true,
            (Op::Write(..), false) => written.push(register),
            _ => {}
        }
    }
    false
}

/// Returns the earliest violation up to `now`. Scope is skipped, because it repeats another axis.
pub fn first_violation(violations: &Violations, now: Time) -> Option<(Axis, &PropertyViolation)> {
    let violation = |axis: &Axis| Some((*axis, violated_by(&violations[*axis as usize], now)?));
    Axis::ALL[1..].iter().filter_map(violation).min_by_key(|(_, violation)| violation.violated_at)
}

impl Guarantees {
    /// Returns the graph and the composition of each service. Composition 0 is the whole chain.
    pub fn computed(&self, params: &Params) -> &(Graph, Vec<Composition>) {
        self.computed.get_or_init(|| {
            let graph = Graph::of(params);
            let composed =
                (0..graph.standalone.len() as u8).map(|index| graph.compose(index)).collect();
            (graph, composed)
        })
    }

    /// Returns the violation of the upper bound on an axis, if one had occurred by `now`.
    pub fn bound_violation(&self, axis: Axis, now: Time) -> Option<&PropertyViolation> {
        violated_by(&self.findings.as_ref()?.upper_bound[axis as usize], now)
    }

    fn missed_own_write(&self, now: Time) -> Option<&PropertyViolation> {
        violated_by(&self.findings.as_ref()?.own_writes, now)
    }

    fn verdict(
        &self,
        (id, holds_label): Claim,
        violated_label: &str,
        violation: Option<(&str, &PropertyViolation)>,
    ) -> Verdict {
        let holds_label = translate(holds_label);
        let (label, status, explanation) = match violation {
            Some((property, violation)) => (
                violated_label,
                VerdictStatus::Violated,
                tr!("Violation of {property}: {witness}.", witness = violation.why),
            ),
            None if self.findings.is_none() => (
                holds_label,
                VerdictStatus::Unknown,
                tr!("The history is still being checked.").to_owned(),
            ),
            None => (
                holds_label,
                VerdictStatus::Holds,
                tr!("The checkers found no violation.").to_owned(),
            ),
        };
        let since = violation.map(|(_, violation)| violation.violated_at);
        Verdict::new(id, label, status, explanation).since(since)
    }

    /// Returns the menu of a guarantee that is weaker in the chain than in any one service.
    fn counterexample(&self, params: &Params, axis: u8) -> Option<Vec<MenuItem>> {
        let (_, composed) = self.computed(params);
        let id = composed[0].examples.get(usize::from(axis)).copied().flatten()?;
        let open = Action::Example(id.to_owned());
        Some(vec![MenuItem::in_menu(open, tr!("Open the counterexample"))])
    }
}

impl ClusterDiagram for Guarantees {
    const ENTRY: &'static Entry = &ENTRY;
    type Params = Params;
    type Store = Services;
    const DRAWS_SERVERS: bool = false;

    fn config(params: &Params) -> ClusterConfig<'_, Services> {
        let (server, settings) = (Graph::of(params).services, &params.values);
        ClusterConfig {
            begin: server.stores[0].raft.heartbeat * store_kit::setups::WARM_UP_HEARTBEATS,
            has_initial_write: false,
            server,
            servers: settings.replicas,
            network: &settings.network,
            faults: &settings.faults,
            clients: &settings.clients,
            clocks: Vec::new(),
            length: settings.length,
            seed: settings.seed,
        }
    }

    fn build_run(params: &Params, inputs: Vec<Input>, events: u64) -> Run<Services> {
        let config = Self::config(params);
        if !worst_case::is_on(&params.values) {
            return config.run(inputs, events);
        }
        let plan = worst_case::plan(&config.server, config.begin);
        config.run_with_plan(inputs, events, plan, Time::ZERO)
    }

    /// Gives each branch of a router a key, and the worst case its clients, values and time.
    fn normalize(params: &mut Params) -> Vec<Warning> {
        for service in chain(params).0.iter().filter(|service| service.kind == ServiceKind::Router)
        {
            params.values.clients.keys = params.values.clients.keys.max(service.calls.len() as u64);
        }
        if worst_case::is_on(&params.values) {
            let ClusterConfig { server, begin, .. } = Self::config(params);
            worst_case::make_room(&mut params.values, &server, begin);
        }
        Vec::new()
    }

    /// On a slow network, the first election takes so long that the run must be longer too.
    fn make_steady(params: &mut Params, inputs: &mut Vec<Input>) {
        sample::make_steady(params.values.replicas, params, inputs);
        let lifetimes = worst_case::total(&Graph::of(params)) * SAMPLED_LIFETIMES;
        let traffic = lifetimes.clamp(SAMPLED_TRAFFIC_MIN, SAMPLED_TRAFFIC_MAX);
        params.values.length = params.values.length.max(Self::config(params).begin + traffic);
    }

    fn measure(_: &Params) -> Measure {
        sample::measure_with_retries()
    }

    fn sample(params: &Params, inputs: Vec<Input>, events: u64) -> Sample {
        let config = Self::config(params);
        let shares = |history| sample::shares_with_retries(&history, config.clients.timeout);
        sample::history(&config, inputs, events).map_or_else(Sample::new, shares)
    }

    fn on_checked(&mut self, params: &Params, report: Option<&ClusterReport<'_>>) {
        let (graph, composed) = self.computed(params);
        let network = &params.values.network;
        let mut expiries = graph.services.graph.iter().filter_map(|it| it.expiry);
        let has_expiry = expiries.any(|at| at <= params.values.length);
        self.findings = report.map(|report| {
            // The services' availability does not cover faults of the network or of the servers,
            // or requests without a valid credential.
            let faults = report.has_crash_or_pause()
                || report.was_partitioned()
                || network.loss > Ratio::ppm(0);
            let checks_availability = !faults && !has_expiry;
            Findings::of(report, &composed[0], checks_availability)
        });
    }

    fn narrate(&self, at: ClusterAt<'_, Self>) -> Vec<Cue> {
        let (params, report) = (at.params, &at.report);
        let (graph, _) = self.computed(params);
        let narrator = Narrator::new(at.run, report);
        let trips = trips::followed(params, graph, &narrator, report);
        narration::narrate((params, graph), &narrator, report, &trips)
    }

    fn recolor_values(&self, report: &ClusterReport<'_>, values: &mut Vec<ColoredValue>) {
        if trips::is_initial_newest(report) {
            values.retain(|value| value.role != ValueRole::Newest);
        }
    }

    fn draw(&mut self, context: DrawContext<'_, Self>, frame: Frame, scene: &mut Scene) {
        draw::draw(self, context, frame, scene);
    }

    fn describe(&self, params: &Params, _run: &Run<Services>, target: &Target) -> Option<String> {
        let ChainTarget::Service(index) = target.decode()? else { return None };
        let (graph, _) = self.computed(params);
        (usize::from(index) < graph.standalone.len()).then(|| graph.describe_service(index))
    }

    fn related_targets(&self, report: &ClusterReport<'_>, target: &Target) -> Vec<Target> {
        let Some(ChainTarget::Row(row)) = target.decode() else { return Vec::new() };
        let Some(&axis) = Axis::ALL.get(usize::from(row)) else { return Vec::new() };
        let violation = self.bound_violation(axis, report.now);
        violation.map_or_else(Vec::new, |violation| {
            violation.ops.iter().map(|op| RunTarget::Operation(*op as usize).into()).collect()
        })
    }

    fn menu(&self, params: &Params, target: &Target) -> Vec<MenuItem> {
        let (graph, _) = self.computed(params);
        let items = match target.decode() {
            None if target.is_empty() => Some(graph.figure_menu()),
            Some(ChainTarget::Service(index)) => graph.service_menu(index),
            Some(ChainTarget::Insert(index)) => graph.insert_menu(index),
            Some(ChainTarget::Row(axis)) => self.counterexample(params, axis),
            _ => None,
        };
        items.unwrap_or_default()
    }

    fn verdicts(&self, at: ClusterAt<'_, Self>) -> Vec<Verdict> {
        let report = &at.report;
        let (findings, now) = (self.findings.as_ref(), report.now);
        let first = |violations| {
            first_violation(violations, now).map(|(axis, violation)| (axis.label(), violation))
        };
        let upper_bound = findings.and_then(|findings| first(&findings.upper_bound));
        let composed = findings.and_then(|findings| first(&findings.composed));
        let missed_own_write =
            self.missed_own_write(now).map(|violation| (translate(OWN_WRITES.1), violation));
        let has_read = report.has_answered_read();
        let no_read = tr!("No read has returned a value yet.");
        let mut verdicts = vec![
            self.verdict(UPPER_BOUND, tr!("weaker than its weakest service"), upper_bound)
                .waiting_unless(has_read, no_read),
            self.verdict(COMPOSED, tr!("composed guarantees violated"), composed)
                .waiting_unless(has_read, no_read),
            self.verdict(OWN_WRITES, tr!("a client missed its own write"), missed_own_write)
                .waiting_unless(
                    has_read_back(report),
                    tr!("No client has read a key after writing it yet."),
                ),
        ];
        verdicts.extend(report.verdicts());
        verdicts.retain(|verdict| verdict.id != CONVERGED.0);
        verdicts
    }

    fn outcome<'a>(&'a self, at: ClusterAt<'a, Self>) -> Box<dyn Outcome + 'a> {
        Box::new(ChainOutcome::of(self, at))
    }

    fn metrics(&self, at: ClusterAt<'_, Self>) -> Vec<Metric> {
        let report = &at.report;
        let mut metrics = report.metrics();
        metrics.push(
            Metric::percent("served", tr!("requests answered"), request_counts(report)).decimals(2),
        );
        let listed_first = ["oldest", "stale", "p50", "served"];
        machine::sort_by_key(&mut metrics, |metric| !listed_first.contains(&metric.id));
        metrics
    }

    /// Returns the id of each task in the lesson, with true if the user has completed it.
    fn tasks(&self, at: ClusterAt<'_, Self>) -> Vec<(&'static str, bool)> {
        let (params, report) = (at.params, &at.report);
        let (graph, composed) = self.computed(params);
        let (services, composition) = (&graph.services.graph, &composed[0]);
        let mut caches = services.iter().filter(
            |service| matches!(service.role, Role::Cache(lifetime) if lifetime > Time::ZERO),
        );
        let has_cache = caches.clone().next().is_some();
        let missed_own_write = self.missed_own_write(report.now).is_some();
        let tokens_restore_order =
            caches.any(|cache| cache.has(Flag::Token)) && composition.vector[Axis::Order] >= CAUSAL;
        let is_demonstrated = |axis: Axis, example| {
            composition.examples[axis as usize] == Some(example)
                && self.bound_violation(axis, report.now).is_some()
        };
        // A first gateway represents the client's own library.
        let backends =
            if services[0].role == Role::Gateway { &services[1..] } else { &services[..] };
        // The chain must reach 99.999 % with services of at most 99.9 %.
        let has_five_nines = backends.iter().all(|service| service.up <= Ratio::ppm(999_000))
            && composition.vector[Axis::Availability] >= 999_990;
        vec![
            ("lose", has_cache && missed_own_write && composition.offered[Axis::Order] >= CAUSAL),
            ("regain", tokens_restore_order && !missed_own_write && has_read_back(report)),
            ("sum", is_demonstrated(Axis::Recency, "ages")),
            ("serializable", is_demonstrated(Axis::Visibility, "serializable")),
            ("nines", has_five_nines && request_counts(report).0 > 0),
        ]
    }

    /// Replaces the cluster's table, because the main picture shows the services.
    fn extend_text_alternative(at: ClusterAt<'_, Self>, table: &mut TextAlternative) {
        *table = text_alternative::text_alternative(at);
    }
}
