//! Configures the selected store and its regions, and provides its verdicts, metrics and tasks.

use super::ENTRY;
use super::draw::Tree;
use super::leaves::{self, Found, Leaves};
use super::params::{Params, Settings};
use super::target::PacelcTarget;
use super::text_alternative;
use crate::kit::cluster::{Clustered, Design, Known, Run, Stage};
use crate::kit::geography::{self, Map, Side, Sites, Users, draw_views};
use crate::kit::setups::{self, Any, Setup};
use figure::diagram::Keeps;
use figure::{Action, Choice, Entry, Frame, Reading, Standing, TextAlternative, Verdict};
use params::Issue;
use scene::{Scene, Target};

/// The PACELC diagram.
#[derive(Default)]
pub struct Pacelc {
    leaves: Leaves,
    map: Map,
}

/// The run of some settings.
pub fn design<'a>(set: &'a Settings, sites: &'a Sites) -> Design<'a, Any> {
    Design {
        server: set.store.store(sites, set.clients.timeout),
        servers: sites.servers.len() as u64,
        network: sites,
        faults: &set.faults,
        clients: &set.clients,
        clocks: Vec::new(),
        begin: setups::begin(sites),
        length: set.length,
        seed: set.seed,
    }
}

impl Clustered for Pacelc {
    const ENTRY: &'static Entry = &ENTRY;
    type Params = Params;
    type Store = Any;

    fn design(params: &Params) -> Design<'_, Any> {
        design(&params.set, params.told.sites())
    }

    fn settle(params: &mut Params) -> Vec<Issue> {
        let issues = params.told.settle(params.set.spread, params.set.jitter, Users::Beside);
        params.set.clients.count = params.told.sites().clients.len() as u64;
        issues
    }

    fn keeps(before: &Params, after: &Params) -> Keeps {
        let run = |params: &Params| params.set.clone().without_prices();
        let placed = |params: &Params| params.told.sites().clone();
        match (placed(before) == placed(after), run(before) == run(after)) {
            (true, true) => Keeps::Run,
            (true, false) => Keeps::Inputs,
            _ => Keeps::Nothing,
        }
    }

    /// The leaves know by themselves what they are of.
    fn reset(&mut self) {}

    fn refine(&mut self, params: &Params, events: u32) -> bool {
        self.leaves.work(params, events)
    }

    fn paste(params: &mut Params, text: &str) -> Result<String, String> {
        geography::paste::<_, Self>(params, text, |set| &mut set.spread)
    }

    fn draw(&mut self, stage: Stage<'_, Self>, frame: Frame, into: &mut Scene) {
        let tree = Tree { set: &stage.params.set, leaves: &self.leaves };
        let draw = |area, into: &mut Scene| tree.draw(area, into);
        draw_views(stage, &self.map, (frame, Side::Above(0.56)), into, &draw);
    }

    fn verdicts(&self, params: &Params, known: &Known<'_>) -> Vec<Verdict> {
        let mut verdicts = vec![class(self.leaves.of(params.set.store))];
        verdicts.extend(known.verdicts());
        verdicts
    }

    fn readout(&self, params: &Params, known: &Known<'_>) -> Vec<Reading> {
        let mut readout = known.readout();
        let first = ["p50", "availability-smaller", "stale"];
        machine::sort_by_key(&mut readout, |one| !first.contains(&one.id));
        let cost = self.leaves.of(params.set.store).map(|found| found.cost(&params.set) / 1e6);
        readout.insert(
            0,
            Reading::new("cost", "cost a year", cost).unit("million $").decimals(2).beside(),
        );
        readout
    }

    fn tasks(&self, params: &Params, known: &Known<'_>) -> Vec<(&'static str, bool)> {
        let shown = self.leaves.of(params.set.store).map(Found::leaf);
        let lost = known.kept().standing == Standing::Violated;
        let cheapest = |set: &Settings| {
            let found = self.leaves.found.iter();
            found.min_by(|a, b| a.cost(set).total_cmp(&b.cost(set))).map(Found::leaf)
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

    fn menu(&self, params: &Params, target: &Target) -> Vec<Choice> {
        if let Some(PacelcTarget::Store(id)) = target.decode() {
            let known = Setup::ALL.iter().find(|store| store.id() == id);
            let run = |store: &Setup| {
                let query = format!("store={}", store.id());
                Choice::direct(Action::Set(query), "Run this store")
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
fn class(found: Option<&Found>) -> Verdict {
    let Some(found) = found else {
        return Verdict::new(
            "class",
            "class: being measured",
            Standing::Unknown,
            "Every store is run under the same cut.",
        );
    };
    let cut = if found.refuses { "refused most writes" } else { "answered most writes" };
    let wait = if found.waits_for_others { "waited for other regions" } else { "did not wait" };
    Verdict::new(
        "class",
        format!("behaved as {}", leaves::name(found.leaf())),
        Standing::Holds,
        format!(
            "During the cut the smaller side {cut}; while the network was whole half of the reads {wait}."
        ),
    )
}
