//! Configures the selected store and its regions, and provides its verdicts, metrics and tasks.

use super::ENTRY;
use super::draw::Tree;
use super::measurements::{self, Measurement, Measurements};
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

    fn preserved_on_change(before: &Params, after: &Params) -> Preserved {
        let run = |params: &Params| params.set.clone().without_prices();
        let placed = |params: &Params| params.told.sites().clone();
        match (placed(before) == placed(after), run(before) == run(after)) {
            (true, true) => Preserved::Run,
            (true, false) => Preserved::Inputs,
            _ => Preserved::Nothing,
        }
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
        let mut verdicts = vec![class(self.leaves.of(params.set.store))];
        verdicts.extend(known.verdicts());
        verdicts
    }

    fn metrics(&self, params: &Params, known: &ClusterReport<'_>) -> Vec<Metric> {
        let mut readout = known.metrics();
        let first = ["p50", "availability-smaller", "stale"];
        machine::sort_by_key(&mut readout, |one| !first.contains(&one.id));
        let cost = self.leaves.of(params.set.store).map(|found| found.cost(&params.set) / 1e6);
        readout.insert(
            0,
            Metric::new("cost", "cost a year", cost).unit("million $").decimals(2).auxiliary(),
        );
        readout
    }

    fn tasks(&self, params: &Params, known: &ClusterReport<'_>) -> Vec<(&'static str, bool)> {
        let shown = self.leaves.of(params.set.store).map(Measurement::leaf);
        let lost = known.durability().standing == VerdictStatus::Violated;
        let cheapest = |set: &Settings| {
            let found = self.leaves.found.iter();
            found.min_by(|a, b| a.cost(set).total_cmp(&b.cost(set))).map(Measurement::leaf)
        };
        let usual = params.set.clone().without_prices();
        let complete = self.leaves.found.len() == Setup::ALL.len();
        vec![
            ("pcel", shown == Some((true, false))),
            ("paec", shown == Some((false, true))),
            ("pael", shown == Some((false, false))),
            ("lose", params.set.store == Setup::Leader && lost),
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

/// The class of the store that is shown, by what it did.
fn class(found: Option<&Measurement>) -> Verdict {
    let Some(found) = found else {
        return Verdict::new(
            "class",
            "class: being measured",
            VerdictStatus::Unknown,
            "Every store is run under the same cut.",
        );
    };
    let cut = if found.refuses { "refused most writes" } else { "answered most writes" };
    let wait = if found.waits_for_others { "waited for other regions" } else { "did not wait" };
    Verdict::new(
        "class",
        format!("behaved as {}", measurements::name(found.leaf())),
        VerdictStatus::Holds,
        format!(
            "During the cut the smaller side {cut}; while the network was whole half of the reads {wait}."
        ),
    )
}
