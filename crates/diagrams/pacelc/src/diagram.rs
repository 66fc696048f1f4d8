//! Configures the selected store and its regions, and provides its verdicts, metrics and tasks.
//!
//! Two *switches* choose the store's behaviour during a partition and otherwise. Together they give
//! its PACELC *class*. *Auxiliary* runs, which are not shown, measure each store's actual class.
//! The reader's *prices* turn those measurements into a yearly cost, and affect no run.

use super::auxiliary::Auxiliary;
use super::class::{self, PA_EC, PA_EL, PC_EL};
use super::cost::Cost;
use super::finding::{Finding, PacelcOutcome};
use super::leaf_runs::LeafRuns;
use super::measurements::Measurement;
use super::params::{Homes, Params, Settings};
use super::requests::{HEALTHY, Tally};
use super::target::PacelcTarget;
use super::tree::Tree;
use super::{
    ENTRY, ViewId, cluster_view, defaults, leaf, narration, short_run, table, text_alternative,
};
use database_models::Product;
use figure::curves::{Measure, Plot, Sample, Series, Unit};
use figure::diagram::Preserved;
use figure::knowledge::{Incomparable, Knowledge};
use figure::sketch::{Detail, Sketch};
use figure::work_items::WorkItems;
use figure::{
    Action, Cue, Entry, Frame, MenuItem, Metric, Outcome, TextAlternative, Verdict, VerdictStatus,
};
use i18n::tr;
use machine::{NodeId, Time};
use params::{ChoiceOrServers, Warning};
use protocols::store::client;
use scene::{Color, Scene, Style, Target};
use sim::Input;
use std::cell::OnceCell;
use store_kit::cluster::{
    ClusterAt, ClusterConfig, ClusterDiagram, ClusterReport, DrawContext, ObservableStore,
    ProductSketch, Run, StoredValues, sample, shared_view, stored_values,
};
use store_kit::geography::{ClientPlacement, Map, Sites, draw_map};
use store_kit::setups::{self, ProductStore, Setup};

/// The PACELC diagram.
#[derive(Default)]
pub struct Pacelc {
    auxiliary: Auxiliary,
    /// The number of times that the main run was rewound, once that run is computed and checked.
    checked: Option<u32>,
    /// The runs in the leaves, which are replayed when a picture or a narration first needs them.
    leaf_runs: OnceCell<LeafRuns>,
    map: Map,
}

/// Returns the configuration of a run with these settings.
pub fn cluster_config<'a>(
    settings: &'a Settings,
    sites: &'a Sites,
) -> ClusterConfig<'a, ProductStore> {
    ClusterConfig {
        server: settings.server(sites),
        servers: sites.servers.len() as u64,
        network: sites,
        faults: &settings.faults,
        clients: &settings.clients,
        clocks: setups::skewed_clocks(settings.effective_skew()),
        begin: settings.client_start_time(sites),
        has_initial_write: settings.is_stored,
        length: settings.length,
        seed: settings.seed,
    }
}

/// Returns true if the selected store discards one of two concurrent writes by design.
pub fn discards_writes(params: &Params) -> bool {
    Pacelc::config(params).server.design().discards_concurrent_writes
}

impl Pacelc {
    /// Returns the runs in the leaves, unless the main run is unfinished.
    fn leaf_runs(&self, mut at: ClusterAt<'_, Self>) -> Option<&LeafRuns> {
        at.report.now = Time::MAX;
        let is_checked = self.checked == Some(at.report.record.rewinds);
        is_checked.then(|| self.leaf_runs.get_or_init(|| LeafRuns::of(at)))
    }

    fn draw_tree(&self, context: &DrawContext<'_, Self>, scene: &mut Scene) {
        let (params, run, monitor) = (context.params, context.run, &*context.monitor);
        let mut at = ClusterAt { params, run, report: monitor.report(run, monitor.snapshot().at) };
        at.report.numbers_clients = Self::numbers_clients(params);
        let (leaf_runs, pending) = (self.leaf_runs(at), LeafRuns::pending(at));
        scene.is_provisional |= leaf_runs.is_none();
        let leaf_runs = leaf_runs.unwrap_or(&pending);
        let lost_writes = match Finding::of(params, &at.report, &leaf_runs.phases).0 {
            Finding::LostWrites(count) => Some(count),
            _ => None,
        };
        let (outages, auxiliary) = (&at.report.record.outages(Time::MAX), &self.auxiliary);
        Tree { at, monitor, leaf_runs, outages, auxiliary, lost_writes, play: context.play }
            .draw(scene);
    }
}

impl ClusterDiagram for Pacelc {
    const ENTRY: &'static Entry = &ENTRY;
    type Params = Params;
    type Store = ProductStore;
    const TAKES_SCENARIOS: bool = true;
    const STORED_VALUES: StoredValues<Self::Store> = stored_values;

    fn sketch(at: ClusterAt<'_, Self>, detail: Detail) -> Option<Sketch> {
        Some(at.sketch(detail))
    }

    fn knowledge(at: ClusterAt<'_, Self>, node: &str) -> Result<Knowledge, Incomparable> {
        at.knowledge(node)
    }

    fn product_sketch(params: &Params) -> Option<ProductSketch> {
        Some(params.values.product.db.descriptor()?.sketch)
    }

    /// Only the author of a script knows the clients by their numbers.
    fn numbers_clients(params: &Params) -> bool {
        params.values.is_scripted()
    }

    fn teaches_latency(_: &Params) -> bool {
        true
    }

    fn config(params: &Params) -> ClusterConfig<'_, ProductStore> {
        cluster_config(&params.values, params.texts.sites())
    }

    fn build_run(params: &Params, inputs: Vec<Input>, events: u64) -> Run<ProductStore> {
        match params.values.is_short() {
            true => short_run::build(&params.values, params.texts.sites(), inputs, events),
            false => Self::config(params).run(inputs, events),
        }
    }

    fn normalize(params: &mut Params) -> Vec<Warning> {
        params.texts.prefer(params.values.preferred_regions());
        if params.values.replicas > 0 {
            params.texts.set_replica_count(params.values.spread, params.values.replicas as usize);
        }
        let mut warnings = params.texts.normalize(
            params.values.spread,
            params.values.jitter,
            ClientPlacement::WithReplicas,
        );
        warnings.extend(limit_replicas(&mut params.values, params.texts.sites()));
        while let Some(refusal) = defaults::reset_refused(&mut params.values, params.texts.sites())
        {
            warnings.push(refusal);
        }
        if params.values.has_product() {
            params.values.select(Setup::Log);
        }
        warnings.extend(place_clients(params));
        params.texts.set_elections(params.values.elections);
        params.texts.set_conditions(&params.values.network);
        params.values.faults.has_fixed_crashes = params.values.has_fixed_crashes;
        params.values.clients.count = params.texts.sites().clients.len() as u64;
        let has_no_broker =
            params.values.has_controller() && params.texts.sites().servers.len() == 1;
        if params.values.store == Setup::Kafka || has_no_broker {
            warnings.extend(params.values.in_sync.unreachable_minimum(params.texts.sites()));
        }
        warnings
    }

    /// Keeps the store and the switches in agreement, whichever of them the reader has changed.
    /// Changing either leaves the product.
    fn propagate_change(before: &Params, after: &mut Params) {
        let (old, new) = (&before.values, &mut after.values);
        let has_switch_moved = new.store == old.store && new.switches() != old.switches();
        let store =
            if has_switch_moved { class::representative(new.switches()) } else { new.store };
        if new.product.db == old.product.db && (has_switch_moved || new.store != old.store) {
            new.product.db = Product::None;
        }
        // A reader who changes the steady traffic wants to see it.
        let traffic =
            |it: &Settings| (it.clients.pace, it.clients.rate, it.clients.reads, it.clients.keys);
        let keeps_short = !old.is_short() || traffic(old) == traffic(new);
        // `fork` then stays on, so that the replicas keep their regions.
        defaults::follow(old, new);
        new.prefers_short &= keeps_short;
        new.select(store);
        // The number of replicas and the list of their regions yield to whichever has changed.
        let has_same_count = after.values.replicas == before.values.replicas;
        if after.texts.replica_regions() != before.texts.replica_regions() {
            if has_same_count {
                after.values.replicas = 0;
            }
        } else if before.values.replicas > 0
            && (after.values.replicas == 0 || after.values.spread != before.values.spread)
        {
            after.texts.reset_replica_regions();
        }
    }

    /// The tree separates the partition from the rest of the run, but the curves do not.
    fn measure(_: &Params) -> Measure {
        let mut measure =
            Measure { conditions: tr!(const "Over the whole run"), ..sample::request_measure() };
        measure.series.push(Series {
            id: "read",
            label: tr!(const "median read without a partition"),
            unit: Unit::Milliseconds,
            colour: Color::Blue,
        });
        measure.plots[0].note = tr!(
            const "These shares cover whole runs. A card counts only the requests of its own \
                   branch."
        );
        let latency = Plot::lines(tr!(const "median read"), &[("read", tr!(const "average run"))])
            .note(tr!(
                const "A single run can differ from this average. A failed read counts as its \
                       timeout."
            ));
        measure.plots.push(latency.for_sliders(&["scale"]));
        measure
    }

    fn sample(params: &Params, inputs: Vec<Input>, events: u64) -> Sample {
        sample::shares_and_read_latency(&Self::config(params), inputs, events)
    }

    fn make_steady(params: &mut Params, inputs: &mut Vec<Input>) {
        sample::make_steady(Self::config(params).servers, params, inputs);
        *params.values = params.values.without_prices();
        params.values.prefers_short = false;
    }

    /// Restores the prices that `make_steady` has reset.
    fn prepare_sampled_run(shown: &Params, params: &mut Params, _: &mut Vec<Input>) {
        *params.values = params.values.with_prices_of(&shown.values);
    }

    fn preserved_on_change(before: &Params, after: &Params) -> Preserved {
        let run = |params: &Params| params.values.without_prices();
        let sites = |params: &Params| params.texts.sites().clone();
        let same_run = sites(before) == sites(after) && run(before) == run(after);
        if same_run { Preserved::Run } else { Preserved::Inputs }
    }

    /// Keeps the auxiliary results, which track their own conditions.
    fn on_new_run(&mut self) {
        self.checked = None;
    }

    fn on_checked(&mut self, _: &Params, report: Option<&ClusterReport<'_>>) {
        let checked = report.map(|it| it.record.rewinds);
        if checked != self.checked {
            (self.checked, self.leaf_runs) = (checked, OnceCell::new());
        }
    }

    fn narrate(&self, at: ClusterAt<'_, Self>) -> Vec<Cue> {
        // A scenario's narration is only about its author's store.
        narration::narrate(
            at,
            if at.params.values.is_scenario() { None } else { self.leaf_runs(at) },
        )
    }

    /// Only the tree shows the healthy branch of a forked run.
    fn narrate_view(at: ClusterAt<'_, Self>, view: usize) -> Option<Vec<Cue>> {
        (view > 0 && !at.params.values.is_scripted()).then(|| narration::narrate(at, None))
    }

    fn other_outcomes(&self, at: ClusterAt<'_, Self>) -> Vec<client::Outcome> {
        let controls = self.leaf_runs(at).into_iter().flat_map(|it| it.controls.iter().flatten());
        let exchanges = controls.flat_map(|control| &control.exchanges);
        exchanges.filter_map(|it| it.request.ended_by(at.report.now)).collect()
    }

    fn work_auxiliary(&mut self, params: &Params, events: u32) -> bool {
        self.auxiliary.update(params).work(events)
    }

    fn work_items(&mut self, params: &Params) -> Option<&mut dyn WorkItems> {
        Some(self.auxiliary.update(params))
    }

    fn draw(&mut self, mut context: DrawContext<'_, Self>, frame: Frame, scene: &mut Scene) {
        let (view, area, zoom) = (ViewId::of(frame), scene.bounds(), frame.zoom);
        let auxiliary = &*self.auxiliary.update(context.params);
        if !matches!(view, ViewId::Tree | ViewId::Cluster) {
            scene.rect(area, 0.0, Style::fill(Color::Surface));
        }
        match view {
            ViewId::Tree => self.draw_tree(&context, scene),
            ViewId::Stores => table::draw(&context.params.values, auxiliary, area, scene),
            ViewId::Map => draw_map(&mut context, &self.map, None, (area, zoom), scene),
            ViewId::Messages => {
                context.draw_view(shared_view::MESSAGES, area, zoom, scene);
            }
            ViewId::Cluster => cluster_view::draw(&mut context, zoom, scene),
        }
    }

    fn outcome<'a>(&'a self, at: ClusterAt<'a, Self>) -> Box<dyn Outcome + 'a> {
        // The store's class is as measured, or else as designed.
        let measured = self.auxiliary.of(at.params.values.store).map(Measurement::class_or_design);
        let (choice, _) = measured.unwrap_or_else(|| at.params.values.switches());
        let mut outcome = PacelcOutcome::new(at, choice);
        if let Some(runs) = at.params.values.is_forked().then(|| self.leaf_runs(at)).flatten() {
            let requests = &runs.of_leaf(runs.choice(HEALTHY)).requests;
            outcome.otherwise =
                Tally::of(requests, false, at.report.now, &at.params.values.clients);
        }
        Box::new(outcome)
    }

    fn verdicts(&self, at: ClusterAt<'_, Self>) -> Vec<Verdict> {
        let settings = &at.params.values;
        let class = self.auxiliary.of(settings.store).map(|it| it.verdict(at));
        let mut verdicts = vec![class.unwrap_or_else(|| missing_class_verdict(settings))];
        verdicts.extend(at.report.verdicts());
        verdicts
    }

    fn metrics(&self, at: ClusterAt<'_, Self>) -> Vec<Metric> {
        let params = at.params;
        let mut metrics = at.report.metrics();
        let leading_ids = ["p50", "availability-smaller", "stale"];
        // `false` sorts first, so these metrics move to the front.
        machine::sort_by_key(&mut metrics, |metric| !leading_ids.contains(&metric.id));
        let cost = self
            .auxiliary
            .of(params.values.store)
            .and_then(|measurement| measurement.cost(&params.values));
        let metric = Metric::new("cost", tr!("yearly cost"), cost.map(|cost| cost.mean))
            .unit(tr!("million $"))
            .decimals(cost.map_or(0, Cost::decimals))
            .note(cost.map_or_default(Cost::margin_text));
        // A product has no cost, so its empty metric comes last.
        let position = if params.values.has_product() { metrics.len() } else { 0 };
        metrics.insert(position, metric.auxiliary());
        metrics
    }

    /// Returns the id of each task in the lesson, and true if this run completes the task.
    fn tasks(&self, at: ClusterAt<'_, Self>) -> Vec<(&'static str, bool)> {
        let params = at.params;
        let store = params.values.store;
        let class = self.auxiliary.of(store).and_then(Measurement::class);
        let lost = at.report.durability().status == VerdictStatus::Violated;
        let cheapest_class = |settings: &Settings| {
            let costs = self
                .auxiliary
                .shown()
                .filter_map(|measurement| Some((measurement.cost(settings)?.mean, measurement)));
            let cheapest = costs.min_by(|(a, _), (b, _)| a.total_cmp(b));
            cheapest.map(|(_, measurement)| measurement.class_or_design())
        };
        let default_prices = params.values.without_prices();
        let complete = self.auxiliary.is_complete();
        vec![
            ("pcel", class == Some(PC_EL)),
            ("paec", class == Some(PA_EC)),
            ("pael", class == Some(PA_EL)),
            ("lose", store == Setup::Leader && lost),
            (
                "cheapest",
                complete && cheapest_class(&params.values) != cheapest_class(&default_prices),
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
        let (query, label) = match target.decode() {
            Some(PacelcTarget::Store(id)) => {
                let is_known = Setup::ALL.iter().any(|store| store.id() == id);
                (is_known.then(|| format!("store={id}")), tr!("Run this store"))
            }
            Some(PacelcTarget::Product(id)) => (Some(format!("db={id}")), tr!("Run this store")),
            Some(PacelcTarget::Leaf(id)) => {
                let leaf = leaf::ALL.iter().find(|leaf| leaf.id == id);
                (leaf.map(|leaf| leaf.query.to_owned()), tr!("Make this choice"))
            }
            _ => return params.texts.sites().menu(target),
        };
        Vec::from_iter(query.map(|query| MenuItem::direct(Action::Set(query), label)))
    }

    fn text_alternative(&self, params: &Params) -> Option<TextAlternative> {
        (!params.values.is_short()).then(|| text_alternative::stores(params, &self.auxiliary))
    }

    fn extend_text_alternative(at: ClusterAt<'_, Self>, table: &mut TextAlternative) {
        *table = text_alternative::leaves(at);
    }
}

/// Applies the parameter `homes`. Drops a list that names a missing replica, with a warning.
fn place_clients(params: &mut Params) -> Option<Warning> {
    let sites = params.texts.sites();
    let homes: Vec<usize> = match params.values.homes {
        ChoiceOrServers::Choice(Homes::Regions) => match params.values.server(sites) {
            // Kafka's clients are beside its brokers, and not beside its controller.
            ProductStore::IsrLog(log)
                if params.values.has_product()
                    && log.servers > 1
                    && !params.texts.names_clients() =>
            {
                log.replicas().iter().map(NodeId::index).collect()
            }
            _ => return None,
        },
        ChoiceOrServers::Choice(Homes::Leader) => vec![sites.leader; sites.clients.len()],
        ChoiceOrServers::Servers(list) => list.iter().map(usize::from).collect(),
    };
    let Some(&missing) = homes.iter().find(|home| **home >= sites.servers.len()) else {
        params.texts.set_homes(&homes);
        return None;
    };
    params.values.homes = ChoiceOrServers::Choice(Homes::Regions);
    let missing = NodeId(missing as u8);
    let message = tr!("There is no replica {missing}, so each region has one client.");
    Some(Warning::adjustment("homes", message))
}

/// Limits the number of replicas to the available regions, with a warning.
fn limit_replicas(settings: &mut Settings, sites: &Sites) -> Option<Warning> {
    let max = sites.servers.len() as u64;
    (settings.replicas > max).then(|| {
        settings.replicas = max;
        let message =
            tr!("The number of replicas is at most the number of regions: {max} is shown.");
        Warning::adjustment("n", message)
    })
}

/// Returns the verdict on the class if the test runs are unfinished or left out.
fn missing_class_verdict(settings: &Settings) -> Verdict {
    if !settings.is_tested() {
        let explanation =
            tr!("A product's class is measured only with a workload or a scheduled partition.");
        return Verdict::new("class", tr!("class not tested"), VerdictStatus::Holds, explanation)
            .waiting_unless(false, explanation);
    }
    let explanation = tr!("The store's test runs have not finished yet.");
    Verdict::new("class", tr!("class: being measured"), VerdictStatus::Unknown, explanation)
}
