//! Configures the main run, and reports the cost of the evidence that the user selected.

use super::ENTRY;
use super::costs::{self, Cost, Costs};
use super::draw::{Charts, DragHandle};
use super::params::{EvidenceKind, Params};
use super::target::CostTarget;
use crate::kit::cluster::{ClusterConfig, ClusterDiagram, ClusterReport, DrawContext};
use figure::diagram::Preserved;
use figure::metric::us;
use figure::{Action, Entry, Frame, MenuItem, Metric, TextAlternative, Verdict};
use machine::{Ratio, Time};
use protocols::store::lock::Lock;
use scene::{Point, Scene, Target, number};

/// The diagram of the cost of evidence.
#[derive(Default)]
pub struct EvidenceCost {
    costs: Costs,
    /// The draggable point for the user's settings, as last drawn.
    scale: Option<DragHandle>,
}

/// How wrong clocks may be, as holders think.
const DRIFT: Ratio = Ratio::percent(1);

/// What is run.
pub fn design(params: &Params) -> ClusterConfig<'_, Lock> {
    let mut server = Lock { lease: params.life, drift: DRIFT, ..Lock::new(params.replicas as u8) };
    server.renewal = server.holder_lease_duration() / params.renewals;
    ClusterConfig {
        server,
        servers: params.replicas + 2,
        network: params,
        faults: &params.faults,
        clients: &params.clients,
        clocks: Vec::new(),
        begin: params.network.latency * 8,
        length: params.end(),
        seed: params.seed,
    }
}

impl ClusterDiagram for EvidenceCost {
    const ENTRY: &'static Entry = &ENTRY;
    type Params = Params;
    type Store = Lock;

    fn config(params: &Params) -> ClusterConfig<'_, Lock> {
        design(params)
    }

    /// The kind of evidence and the prices change what is shown, and not the run.
    fn preserved_on_change(before: &Params, after: &Params) -> Preserved {
        let Params { kind, price, harm, crashes, .. } = *before;
        let same = Params { kind, price, harm, crashes, ..after.clone() } == *before;
        if same { Preserved::Run } else { Preserved::Inputs }
    }

    /// Costs know by themselves what they are of.
    fn on_new_run(&mut self) {}

    fn work_auxiliary(&mut self, params: &Params, events: u32) -> bool {
        self.costs.work(params, events)
    }

    fn draw(&mut self, stage: DrawContext<'_, Self>, frame: Frame, into: &mut Scene) {
        self.scale = Charts { costs: &self.costs, stage }.draw(frame, into);
    }

    /// The reader's own point is moved along its lifetime.
    fn drag_action(&self, _params: &Params, trail: &[Point]) -> Option<Action> {
        let life = self.scale.as_ref()?.dragged(trail)?;
        Some(Action::Set(format!("life={}ms", life.as_us() / 1_000)))
    }

    fn verdicts(&self, _params: &Params, known: &ClusterReport<'_>) -> Vec<Verdict> {
        vec![known.linearizability()]
    }

    fn metrics(&self, params: &Params, known: &ClusterReport<'_>) -> Vec<Metric> {
        let own = self.costs.own(params);
        let estimate = |id, label, value: Option<f64>| {
            let (value, places) = value.map(costs::rounded).unzip();
            Metric::new(id, label, value).decimals(places.unwrap_or(0)).auxiliary()
        };
        let yearly = |own: &Cost| Some(costs::a_year(params, own.rate, own.dead?.as_s_f64()));
        let cost = own.filter(|own| own.usable).and_then(yearly);
        let note = if own.is_some_and(|own| !own.usable) { costs::UNUSABLE } else { "" };
        let dead = own.and_then(|own| own.dead).map(|dead| us(dead) / 1e3);
        // The rate is an exact count, so only its display is rounded.
        let rate = own.map(|own| own.rate);
        let places = rate.map_or(0, |rate| costs::rounded(rate).1);
        let mut readout = vec![
            estimate("cost", "yours costs a year", cost).unit("$").note(note),
            estimate("best", "cheapest lifetime", self.costs.cheapest_lifetime(params)).unit("s"),
            Metric::new("rate", "messages", rate).decimals(places).unit("/s").auxiliary(),
            estimate("dead", "believed after a crash", dead).unit("ms"),
        ];
        readout.extend(
            known
                .metrics()
                .into_iter()
                .filter(|one| ["reads", "writes", "refused"].contains(&one.id)),
        );
        readout
    }

    fn tasks(&self, params: &Params, _known: &ClusterReport<'_>) -> Vec<(&'static str, bool)> {
        let own = self.costs.own(params).filter(|own| own.usable);
        let best = self.costs.cheapest_lifetime(params);
        let near = best.is_some_and(|best| (best / params.life.as_s_f64() - 1.0).abs() < 0.2);
        let quick = own.is_some_and(|own| own.dead.is_some_and(|dead| dead < Time::ms(500)));
        vec![("least", near), ("quick", quick), ("long", best.is_some_and(|best| best > 30.0))]
    }

    fn menu(&self, _params: &Params, target: &Target) -> Vec<MenuItem> {
        let Some(CostTarget::Cost(kind, life)) = target.decode() else { return Vec::new() };
        let query = format!("kind={kind}&life={life}ms");
        vec![MenuItem::direct(Action::Set(query), "Make this your evidence")]
    }

    fn text_alternative(&self, params: &Params) -> Option<TextAlternative> {
        let row = |cost: &Cost| {
            let note = if cost.usable { String::new() } else { format!(" ({})", costs::UNUSABLE) };
            vec![
                cost.kind.label().to_owned(),
                number::duration(cost.life.as_us()) + &note,
                costs::format_rounded(cost.rate),
                cost.dead_text(),
            ]
        };
        let costs = EvidenceKind::ALL.iter().flat_map(|kind| self.costs.of(*kind));
        Some(TextAlternative {
            caption: format!("The cost of evidence among {} replicas", params.replicas),
            head: ["evidence", "lasts", "messages a second", "believed after a crash"]
                .map(str::to_owned)
                .into(),
            rows: costs.map(row).collect(),
        })
    }
}
