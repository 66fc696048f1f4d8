//! Configures the selected store and its regions, and provides its verdicts, metrics and tasks.

use super::ENTRY;
use super::class::{self, PA_EC, PA_EL, PC_EL};
use super::cost::Cost;
use super::draw::Tree;
use super::measurements::{Measurement, Measurements};
use super::params::{Params, Settings};
use super::target::PacelcTarget;
use super::text_alternative;
use crate::kit::cluster::{ClusterConfig, ClusterDiagram, ClusterReport, DrawContext, Run};
use crate::kit::geography::{self, ChartPosition, ClientPlacement, Map, Sites, draw_views};
use crate::kit::setups::{self, AnyStore, Setup};
use figure::diagram::Preserved;
use figure::{Action, Entry, Frame, MenuItem, Metric, TextAlternative, Verdict, VerdictStatus};
use params::Warning;
use scene::{Scene, Target};

/// The PACELC diagram.
#[derive(Default)]
pub struct Pacelc {
    leaves: Measurements,
    map: Map,
}

/// The run of some settings.
pub fn design<'a>(set: &'a Settings, sites: &'a Sites) -> ClusterConfig<'a, AnyStore> {
    ClusterConfig {
        server: set.store.store(sites, set.clients.timeout),
        servers: sites.servers.len() as u64,
        network: sites,
        faults: &set.faults,
        clients: &set.clients,
        clocks: Vec::new(),
        begin: setups::client_start_time(sites),
        length: set.length,
        seed: set.seed,
    }
}

impl ClusterDiagram for Pacelc {
    const ENTRY: &'static Entry = &ENTRY;
    type Params = Params;
    type Store = AnyStore;

    fn config(params: &Params) -> ClusterConfig<'_, AnyStore> {
        design(&params.set, params.told.sites())
    }

    fn normalize(params: &mut Params) -> Vec<Warning> {
        let issues =
            params.told.normalize(params.set.spread, params.set.jitter, ClientPlacement::Beside);
        params.set.clients.count = params.told.sites().clients.len() as u64;
        issues
    }

    fn propagate_change(before: &Params, after: &mut Params) {
        let (before, after) = (&before.set, &mut after.set);
        let by_switch = after.store == before.store && after.switches() != before.switches();
        let store = if by_switch { class::representative(after.switches()) } else { after.store };
        after.select(store);
    }

    fn preserved_on_change(before: &Params, after: &Params) -> Preserved {
        let run = |params: &Params| params.set.without_prices();
        let placed = |params: &Params| params.told.sites().clone();
        let same_run = placed(before) == placed(after) && run(before) == run(after);
        if same_run { Preserved::Run } else { Preserved::Inputs }
    }

    /// The leaves know by themselves what they are of.
    fn on_new_run(&mut self) {}

    fn work_auxiliary(&mut self, params: &Params, events: u32) -> bool {
        self.leaves.work(params, events)
    }

    fn paste_samples(params: &mut Params, text: &str) -> Result<String, String> {
        geography::paste::<_, Self>(params, text, |set| &mut set.spread)
    }

    fn draw(&mut self, stage: DrawContext<'_, Self>, frame: Frame, into: &mut Scene) {
        let tree = Tree { set: &stage.params.set, leaves: &self.leaves };
        let draw = |area, into: &mut Scene| tree.draw(area, into);
        draw_views(stage, &self.map, (frame, ChartPosition::Above(0.56)), into, &draw);
    }

    fn verdicts(&self, params: &Params, known: &ClusterReport<'_>) -> Vec<Verdict> {
        let mut verdicts =
            vec![self.leaves.of(params.set.store).map_or_else(measuring, Measurement::verdict)];
        verdicts.extend(known.verdicts());
        verdicts
    }

    fn metrics(&self, params: &Params, known: &ClusterReport<'_>) -> Vec<Metric> {
        let mut readout = known.metrics();
        let first = ["p50", "availability-smaller", "stale"];
        machine::sort_by_key(&mut readout, |one| !first.contains(&one.id));
        let cost = self.leaves.of(params.set.store).and_then(|found| found.cost(&params.set));
        let metric = Metric::new("cost", "yearly cost", cost.map(|cost| cost.mean))
            .unit("million $")
            .decimals(cost.map_or(0, Cost::decimals))
            .note(cost.map(Cost::margin_text).unwrap_or_default());
        readout.insert(0, metric.auxiliary());
        readout
    }

    fn tasks(&self, params: &Params, known: &ClusterReport<'_>) -> Vec<(&'static str, bool)> {
        let store = params.set.store;
        let shown = self.leaves.of(store).and_then(Measurement::class);
        let lost = known.durability().standing == VerdictStatus::Violated;
        let cheapest = |set: &Settings| {
            let costs = self.leaves.shown(store).filter_map(|it| Some((it.cost(set)?.mean, it)));
            costs.min_by(|a, b| a.0.total_cmp(&b.0)).map(|(_, found)| found.leaf())
        };
        let usual = params.set.without_prices();
        let complete = self.leaves.is_complete(store);
        vec![
            ("pcel", shown == Some(PC_EL)),
            ("paec", shown == Some(PA_EC)),
            ("pael", shown == Some(PA_EL)),
            ("lose", store == Setup::Leader && lost),
            ("cheapest", complete && cheapest(&params.set) != cheapest(&usual)),
        ]
    }

    fn describe(
        &self,
        params: &Params,
        _run: &Run<Self::Store>,
        target: &Target,
    ) -> Option<String> {
        params.told.sites().describe(target)
    }

    fn menu(&self, params: &Params, target: &Target) -> Vec<MenuItem> {
        if let Some(PacelcTarget::Store(id)) = target.decode() {
            let known = Setup::ALL.iter().find(|store| store.id() == id);
            let run = |store: &Setup| {
                let query = format!("store={}", store.id());
                MenuItem::direct(Action::Set(query), "Run this store")
            };
            return known.map(run).into_iter().collect();
        }
        params.told.sites().menu(target)
    }

    fn text_alternative(&self, params: &Params) -> Option<TextAlternative> {
        Some(text_alternative::text_alternative(params, &self.leaves))
    }
}

/// Returns the verdict on the class while the test runs are unfinished.
fn measuring() -> Verdict {
    let why = "The store's test runs have not finished yet.";
    Verdict::new("class", "class: being measured", VerdictStatus::Unknown, why)
}
