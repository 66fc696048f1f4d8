//! Configures the replicated store and its regions, and provides its verdicts, metrics and tasks.
//!
//! Results are those of the *own* client, which stands for the reader. A client's *home* is the
//! replica that it sends requests to. A *closed form* predicts a latency from the round-trip times
//! alone. *Auxiliary* runs, which are not shown, measure all consistency levels for comparison.

use super::bars::Scale;
use super::costs::{Costs, Strategy};
use super::curve::Curve;
use super::finding::Reads;
use super::measure::{self, Median, median_read};
use super::params::{AckPolicy, ConsistencyLevel, LOCAL_WRITES, Params, Settings};
use super::race::Races;
use super::target::LatencyTarget;
use super::track::Track;
use super::{ENTRY, ViewId, all_levels, guarantee, narration, replay, text_alternative};
use consistency::analysis::statistics::percentile;
use figure::curves::{Measure, Sample};
use figure::diagram::Preserved;
use figure::metric::us;
use figure::work_items::WorkItems;
use figure::{
    Action, Cue, Entry, Frame, MenuItem, Metric, Outcome, TextAlternative, Verdict, VerdictStatus,
};
use i18n::{tr, translate};
use machine::{NodeId, Ratio, Time};
use params::Parameters as _;
use params::Warning;
use protocols::latency::Latency as LatencyModel;
use protocols::one_of;
use protocols::store::client::Op;
use protocols::store::epaxos::EPaxos;
use protocols::store::lazy::LazyReplication;
use protocols::store::levels::{Level, Levels, WriteConcern};
use protocols::store::register::Abd;
use scene::{Color, Point, Scene, Style, Target};
use sim::Input;
use store_kit::cluster::param_groups::Pace;
use store_kit::cluster::{
    ClusterAt, ClusterConfig, ClusterDiagram, DrawContext, Run, newest_value, sample, shared_view,
};
use store_kit::geography::{ClientPlacement, Map, Sites, Spread, draw_map};
use store_kit::setups;

/// The latency diagram.
#[derive(Default)]
pub struct Latency {
    costs: Costs,
    map: Map,
    races: Races,
    /// The scale of the bars in the last picture, on which the reader can drag the target.
    scale: Option<Scale>,
}

one_of! {
    /// The simulated store: a leader-based store at the selected level, a leaderless register,
    /// EPaxos, or lazy replication with local writes.
    pub enum Store: Server {
        Levels(Levels),
        Abd(Abd),
        EPaxos(EPaxos),
        Lazy(LazyReplication),
    }
    with store_kit::forward_observable_store
}

/// The number of operations that read the same state with [`ConsistencyLevel::Snapshot`].
pub const SNAPSHOT_OPERATIONS: u8 = 4;

/// Returns the store for these settings.
pub fn store(settings: &Settings, sites: &Sites) -> Store {
    let servers = sites.servers.len() as u8;
    if let level @ Some(_) = settings.lazy_level() {
        let clients_move = settings.clients_move;
        return Store::Lazy(LazyReplication {
            level,
            clients_move,
            ..LazyReplication::new(servers)
        });
    }
    let level = match settings.level {
        ConsistencyLevel::Eventual => Level::Eventual,
        ConsistencyLevel::MonotonicReads => Level::MonotonicReads,
        ConsistencyLevel::ReadYourWrites => Level::ReadYourWrites,
        ConsistencyLevel::Prefix => Level::ConsistentPrefix,
        // One log orders all writes, so reads that never go behind their session fit that order.
        ConsistencyLevel::Causal | ConsistencyLevel::Sequential => Level::Causal,
        ConsistencyLevel::Snapshot => Level::Snapshot(SNAPSHOT_OPERATIONS),
        ConsistencyLevel::Bounded => {
            Level::Bounded { age: settings.age, refuses: settings.refuses }
        }
        ConsistencyLevel::Primary => Level::Primary,
        ConsistencyLevel::Lease => Level::Lease,
        ConsistencyLevel::ReadIndex => Level::ReadIndex,
        ConsistencyLevel::Log => Level::Log,
        ConsistencyLevel::Register => return Store::Abd(Abd::new(servers)),
        ConsistencyLevel::EPaxos => {
            let store = EPaxos::for_network(servers, sites.diameter());
            return Store::EPaxos(EPaxos { clients_move: settings.clients_move, ..store });
        }
    };
    let write_concern = match settings.acknowledge {
        AckPolicy::Majority => WriteConcern::ByMajority,
        AckPolicy::Leader => WriteConcern::ByLeader,
    };
    Store::Levels(Levels {
        write_concern,
        leader: NodeId(sites.leader as u8),
        clients_move: settings.clients_move,
        ..Levels::new(servers, sites.diameter(), level)
    })
}

/// Returns a client's latency by the closed form. The leaderless stores are assumed to have no
/// concurrent operations on the key.
pub fn predicted_latency(settings: &Settings, sites: &Sites, client: usize) -> LatencyModel {
    let store = store(settings, sites);
    sites.latency(client, |home| match &store {
        Store::Levels(levels) => levels.latency(home, &|a, b| sites.round_trip(a, b)),
        Store::Abd(abd) => {
            // The client reaches its home replica, which then waits for a quorum.
            let local_trip = sites.round_trip(home, home);
            let round_trip =
                |server| if server == home { Time::ZERO } else { sites.round_trip(home, server) };
            let round_trips: Vec<Time> = (0..abd.servers).map(NodeId).map(round_trip).collect();
            let replicas_agree = true;
            let [read, write] =
                [abd.read_latency(&round_trips, replicas_agree), abd.write_latency(&round_trips)]
                    .map(|latency| local_trip + latency.unwrap_or_default());
            LatencyModel { read, write }
        }
        Store::EPaxos(epaxos) => epaxos.latency(home, &|a, b| sites.round_trip(a, b)),
        Store::Lazy(_) => {
            let local_trip = sites.round_trip(home, home);
            LatencyModel { read: local_trip, write: local_trip }
        }
    })
}

/// Returns true if all requests are interventions.
pub fn is_scripted(params: &Params) -> bool {
    params.values.clients.pace == Pace::Manual
}

impl ClusterDiagram for Latency {
    const ENTRY: &'static Entry = &ENTRY;
    type Params = Params;
    type Store = Store;

    fn config(params: &Params) -> ClusterConfig<'_, Store> {
        let (settings, sites) = (&params.values, params.texts.sites());
        ClusterConfig {
            server: store(settings, sites),
            servers: sites.servers.len() as u64,
            network: sites,
            faults: &settings.faults,
            clients: &settings.clients,
            clocks: Vec::new(),
            begin: setups::client_start_time(sites),
            has_initial_write: false,
            length: settings.length,
            seed: settings.seed,
        }
    }

    fn build_run(params: &Params, inputs: Vec<Input>, events: u64) -> Run<Store> {
        match narration::has_preparation(params, &inputs) {
            true => Self::config(params).run_with_preparation(inputs, events),
            false => Self::config(params).run(inputs, events),
        }
    }

    fn normalize(params: &mut Params) -> Vec<Warning> {
        let warnings = params.texts.normalize(
            params.values.spread,
            params.values.jitter,
            ClientPlacement::WithReplicas,
        );
        params.texts.set_conditions(&params.values.network);
        params.values.clients.count = params.texts.sites().clients.len() as u64;
        warnings
    }

    /// A script names its clients by number, so the reader's client keeps its number on another
    /// network.
    fn propagate_change(before: &Params, after: &mut Params) {
        let is_new_network = before.values.spread != after.values.spread;
        if !is_scripted(after) || !is_new_network || before.text("from") != after.text("from") {
            return;
        }
        let mut normalized = after.clone();
        Self::normalize(&mut normalized);
        let sites = normalized.texts.sites();
        if let Some(&region) = sites.clients.get(before.texts.sites().own_client_index) {
            figure::debug_assert_ok(&after.set_text("from", &sites.matrix.regions()[region].id));
        }
    }

    fn measure(_: &Params) -> Measure {
        measure::measure()
    }

    fn make_steady(params: &mut Params, inputs: &mut Vec<Input>) {
        sample::make_steady(Self::config(params).servers, params, inputs);
        // The clock uncertainty does not affect the main run. `prepare_sampled_run` restores it.
        params.values.uncertainty = Settings::default().uncertainty;
        // A client that retries writes less often, so faults would seem to prevent stale reads.
        params.values.clients.tries = 1;
        // A script's few seconds have too few reads for a median.
        params.values.length = params.values.length.max(Settings::default().length);
    }

    fn sample(params: &Params, inputs: Vec<Input>, events: u64) -> Sample {
        let history = sample::history(&Self::config(params), inputs, events);
        history.map_or_else(Sample::new, |history| measure::sample(params, &history))
    }

    fn prepare_sampled_run(shown: &Params, params: &mut Params, _: &mut Vec<Input>) {
        params.values.uncertainty = shown.values.uncertainty;
    }

    fn preserved_on_change(before: &Params, after: &Params) -> Preserved {
        // The clock uncertainty affects only an auxiliary run, and the target only the picture.
        let mut reverted = after.clone();
        reverted.values.uncertainty = before.values.uncertainty;
        reverted.values.sla = before.values.sla;
        if reverted == *before { Preserved::Run } else { Preserved::Inputs }
    }

    /// Keeps the auxiliary results, which track their own conditions.
    fn on_new_run(&mut self) {
        self.races = Races::default();
    }

    fn take_results(&mut self, other: &mut Self) {
        self.races = std::mem::take(&mut other.races);
    }

    fn narrate(&self, at: ClusterAt<'_, Self>) -> Vec<Cue> {
        let (params, run) = (at.params, at.run);
        narration::narrate(params, run, &at.report, &self.races.get(params, run).races)
    }

    fn work_auxiliary(&mut self, params: &Params, events: u32) -> bool {
        self.costs.update(params).work(events)
    }

    fn work_items(&mut self, params: &Params) -> Option<&mut dyn WorkItems> {
        Some(self.costs.update(params))
    }

    fn draw(&mut self, mut context: DrawContext<'_, Self>, frame: Frame, scene: &mut Scene) {
        let (params, run, area) = (context.params, context.run, scene.bounds());
        let costs = &*self.costs.update(params);
        scene.rect(area, 0.0, Style::fill(Color::Surface));
        self.scale = None;
        match ViewId::of(frame) {
            ViewId::TradeOff => {
                let monitor = &*context.monitor;
                let report = monitor.report(run, monitor.snapshot().at);
                let (traced, now) = (self.races.get(params, run), report.now);
                let median = Median::of(params.texts.sites(), &report);
                let typical = median.and_then(|it| traced.median_race(params, it, now));
                let race = typical.as_ref().or(traced.races.iter().rfind(|it| it.start() <= now));
                let curve = Curve {
                    params,
                    costs,
                    median,
                    race,
                    now,
                    reads: &traced.main.reads,
                    rows: traced.rows(),
                    has_faults: traced.has_faults,
                };
                let newest = newest_value(report.operations(), now);
                let race_end = race.map_or(now, |it| it.by_arrival()[1].read.ended.min(now));
                let is_outdated =
                    !is_scripted(params) && newest != newest_value(report.operations(), race_end);
                let track = Track {
                    params,
                    run,
                    monitor,
                    map: &self.map,
                    race,
                    newest,
                    is_outdated,
                    is_median: typical.is_some(),
                };
                let mut scale = None;
                scene.draw_panes(&mut |pane, scene| match pane.id {
                    figure::panes::SUMMARY => super::summary::draw(&curve, &report, scene),
                    super::curve::LEVELS => {
                        scale = Some(curve.draw(pane.area, context.play, scene));
                    }
                    _ => track.draw(pane.area, context.play, scene),
                });
                self.scale = scale;
            }
            ViewId::AllLevels => {
                self.scale = Some(all_levels::draw(params, costs, area, context.play, scene));
            }
            ViewId::Map => draw_map(&mut context, &self.map, None, (area, frame.zoom), scene),
            ViewId::Messages => {
                context.draw_view(shared_view::MESSAGES, area, frame.zoom, scene);
            }
        }
    }

    /// Dragging the target's line changes the target.
    fn drag_action(&self, _: &Params, trail: &[Point]) -> Option<Action> {
        let milliseconds = self.scale?.dragged(trail)?;
        Some(Action::Set(format!("sla={milliseconds}ms")))
    }

    fn outcome<'a>(&'a self, at: ClusterAt<'a, Self>) -> Box<dyn Outcome + 'a> {
        Box::new(Reads::new(at, &self.races))
    }

    fn verdicts(&self, at: ClusterAt<'_, Self>) -> Vec<Verdict> {
        let (params, report) = (at.params, &at.report);
        let mut verdicts = Vec::from_iter(guarantee::verdict(&params.values, report));
        let mut linearizable = report.linearizability();
        if !params.values.level.is_linearizable() && linearizable.status == VerdictStatus::Violated
        {
            linearizable.label = tr!("not linearizable, as this level allows").to_owned();
        }
        let mut available = report.availability();
        if params.values.has_needless_leader() && available.status == VerdictStatus::Violated {
            available.explanation =
                figure::sentences(&available.explanation, translate(LOCAL_WRITES));
        }
        verdicts.extend([linearizable, available, report.durability()]);
        verdicts
    }

    fn metrics(&self, at: ClusterAt<'_, Self>) -> Vec<Metric> {
        let (params, report) = (at.params, &at.report);
        let sites = params.texts.sites();
        let client = sites.own_client();
        let predicted = predicted_latency(&params.values, sites, sites.own_client_index);
        let mut metrics = Vec::new();
        // Each entry is true for writes, and has the ids and labels of three metrics.
        let names = [
            (
                false,
                ["read", "read-form", "read-p99"],
                [tr!("your reads, p50"), tr!("predicted read latency"), tr!("your reads, p99")],
            ),
            (
                true,
                ["write", "write-form", "write-p99"],
                [tr!("your writes, p50"), tr!("predicted write latency"), tr!("your writes, p99")],
            ),
        ];
        let mut tails = Vec::new();
        for (writes, ids, labels) in names {
            let [median_id, prediction_id, tail_id] = ids;
            let [median_label, prediction_label, tail_label] = labels;
            let latencies = report.latencies(|process, op| {
                process == client && matches!(op, Op::Write(..)) == writes
            });
            let percentile_us = |percent| percentile(&latencies, Ratio::percent(percent)).map(us);
            let prediction = if writes { predicted.write } else { predicted.read };
            let has_caveat = writes && params.values.has_needless_leader();
            let note =
                if has_caveat { tr!("through Raft; this level allows local writes") } else { "" };
            // The median read also counts failed reads, so it cannot come from `latencies`.
            let median =
                if writes { percentile_us(50) } else { median_read(sites, report).map(us) };
            metrics.push(Metric::ms(median_id, median_label, median).decimals(1).note(note));
            metrics.push(
                Metric::ms(prediction_id, prediction_label, Some(us(prediction))).decimals(1),
            );
            tails.push(Metric::ms(tail_id, tail_label, percentile_us(99)).decimals(1));
        }
        let light_trip = sites.light_round_trip().map(us);
        metrics.push(
            Metric::ms("light", tr!("round trip of light to the leader"), light_trip).decimals(1),
        );
        metrics.extend(tails);
        let is_shown =
            |metric: &Metric| ["reads", "writes", "refused", "stale"].contains(&metric.id);
        metrics.extend(report.metrics().into_iter().filter(is_shown));
        metrics.extend(self.costs.metrics());
        metrics
    }

    /// Returns the id of each task in the lesson, and true if this run completes the task.
    fn tasks(&self, at: ClusterAt<'_, Self>) -> Vec<(&'static str, bool)> {
        let (params, report) = (at.params, &at.report);
        let (settings, sites) = (&params.values, params.texts.sites());
        let client = sites.own_client();
        let linearizable = settings.level.is_linearizable();
        let reads = report.latencies(|process, op| process == client && matches!(op, Op::Read(_)));
        let is_fast = median_read(sites, report).is_some_and(|latency| latency < Time::ms(2));
        let sees_own_writes =
            matches!(settings.level, ConsistencyLevel::ReadYourWrites | ConsistencyLevel::Causal);
        let guarantee_holds = guarantee::verdict(settings, report)
            .is_some_and(|verdict| verdict.status == VerdictStatus::Holds);
        let has_fixed_delays = !settings.clients_move && settings.jitter == Ratio::ZERO;
        let asks_majority = linearizable
            && settings.level.has_leader()
            && settings.level != ConsistencyLevel::Lease;
        let has_best_leader =
            reads.first().is_some_and(|latency| *latency == best_read_latency(params));
        vec![
            ("near", linearizable && is_fast && sites.diameter() > Time::ms(50)),
            (
                "moving",
                settings.clients_move && sees_own_writes && reads.len() > 5 && guarantee_holds,
            ),
            ("halve", self.has_halved_write_transactions(params)),
            (
                "beat",
                asks_majority
                    && has_fixed_delays
                    && has_best_leader
                    && Self::has_default_sites(params),
            ),
        ]
    }

    fn describe(
        &self,
        params: &Params,
        _run: &Run<Self::Store>,
        target: &Target,
    ) -> Option<String> {
        params.texts.sites().describe(target)
    }

    fn menu(&self, params: &Params, target: &Target) -> Vec<MenuItem> {
        if let Some(LatencyTarget::Strategy(id)) = target.decode() {
            let run = |query| MenuItem::direct(Action::Set(query), tr!("Run the store this way"));
            let strategy = Strategy::all().find(|strategy| strategy.id() == id);
            return strategy
                .and_then(|strategy| strategy.query(&params.values))
                .map(run)
                .into_iter()
                .collect();
        }
        params.texts.sites().menu(target)
    }

    fn replacement_action(params: &Params, run: &Run<Store>, item: &MenuItem) -> Option<Action> {
        replay::action(params, run, item)
    }

    fn text_alternative(&self, params: &Params) -> Option<TextAlternative> {
        Some(text_alternative::text_alternative(params, &self.costs))
    }
}

impl Latency {
    fn default_params() -> Params {
        let mut defaults = Params::default();
        Self::normalize(&mut defaults);
        defaults
    }

    /// Returns true if the replicas and the reader's client are in their default regions.
    fn has_default_sites(params: &Params) -> bool {
        let defaults = Self::default_params();
        let [default_sites, sites] = [&defaults, params].map(|params| params.texts.sites());
        sites.servers == default_sites.servers && sites.own_region() == default_sites.own_region()
    }

    /// Returns true if moving one replica has halved the latency of write transactions.
    fn has_halved_write_transactions(&self, params: &Params) -> bool {
        let defaults = Self::default_params();
        let [default_sites, sites] = [&defaults, params].map(|params| params.texts.sites());
        let moved =
            sites.servers.iter().filter(|server| !default_sites.servers.contains(server)).count();
        let is_otherwise_default = sites.servers.len() == default_sites.servers.len()
            && sites.own_region() == default_sites.own_region();
        let strategy = Strategy::Transaction { writes: true };
        let measured = self.costs.of(strategy).and_then(|cost| cost.own);
        let baseline = strategy.predicted_latency(
            &defaults.values,
            default_sites,
            default_sites.own_client_index,
        );
        params.values.spread == Spread::Planet
            && is_otherwise_default
            && moved == 1
            && measured.is_some_and(|(median, _)| median * 2 <= baseline)
    }
}

/// Returns the lowest closed-form latency of the reader's reads over all choices of leader.
fn best_read_latency(params: &Params) -> Time {
    let mut sites = params.texts.sites().clone();
    let leaders = 0..sites.servers.len();
    let latencies = leaders.map(|leader| {
        sites.leader = leader;
        predicted_latency(&params.values, &sites, sites.own_client_index).read
    });
    latencies.min().unwrap_or(Time::ZERO)
}
