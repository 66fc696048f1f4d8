//! Runs the user's design as the main run, and compares it with all other designs.

use super::ENTRY;
use super::designs::DesignCache;
use super::draw::Chart;
use super::params::{Axis, Params};
use super::plans;
use super::store::AnyStore;
use super::target::FrontierTarget;
use super::text_alternative;
use crate::kit::cluster::{ClusterConfig, ClusterDiagram, ClusterReport, DrawContext, Run};
use crate::kit::geography::{self, ChartPosition, ClientPlacement, Map, draw_views};
use crate::kit::setups;
use figure::diagram::Preserved;
use figure::work_items::WorkItems;
use figure::{
    Action, Claim, Entry, Frame, MenuItem, Metric, TextAlternative, Verdict, VerdictStatus,
};
use machine::Time;
use params::Warning;
use scene::{Scene, Target};

/// That no other design is better.
pub const FOUND: Claim = ("frontier", "on the frontier");

/// The frontier diagram.
#[derive(Default)]
pub struct Frontier {
    designs: DesignCache,
    map: Map,
}

impl ClusterDiagram for Frontier {
    const ENTRY: &'static Entry = &ENTRY;
    type Params = Params;
    type Store = AnyStore;

    fn config(params: &Params) -> ClusterConfig<'_, AnyStore> {
        let (set, sites) = (&params.set, params.told.sites());
        ClusterConfig {
            server: set.store.build(sites, set.clients.timeout),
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

    fn normalize(params: &mut Params) -> Vec<Warning> {
        let mut issues =
            params.told.normalize(params.set.spread, params.set.jitter, ClientPlacement::Usual);
        params.set.clients.count = params.told.sites().clients.len() as u64;
        if params.set.x == params.set.y {
            let other = if params.set.x == Axis::Read { Axis::Write } else { Axis::Read };
            let message =
                format!("Both axes would show the same: {} is shown upwards.", other.label());
            issues.push(Warning { key: "y".to_owned(), message });
            params.set.y = other;
        }
        issues
    }

    fn preserved_on_change(before: &Params, after: &Params) -> Preserved {
        let (x, y) = (before.set.x, before.set.y);
        let mut same = after.clone();
        (same.set.x, same.set.y) = (x, y);
        if same == *before { Preserved::Run } else { Preserved::Inputs }
    }

    /// Keeps the designs, because the cache discards those that no longer fit the parameters.
    fn on_new_run(&mut self) {}

    fn work_auxiliary(&mut self, params: &Params, events: u32) -> bool {
        self.designs.get_mut(params).work(events)
    }

    fn work_items(&mut self, params: &Params) -> Option<&mut dyn WorkItems> {
        Some(self.designs.get_mut(params))
    }

    fn paste_samples(params: &mut Params, text: &str) -> Result<String, String> {
        geography::paste::<_, Self>(params, text, |set| &mut set.spread)
    }

    fn draw(&mut self, stage: DrawContext<'_, Self>, frame: Frame, into: &mut Scene) {
        let designs = self.designs.get(stage.params);
        let chart = Chart { params: stage.params, designs: &designs };
        let draw = |area, into: &mut Scene| chart.draw(area, into);
        draw_views(stage, &self.map, (frame, ChartPosition::Left(0.54)), into, &draw);
    }

    fn verdicts(&self, params: &Params, known: &ClusterReport<'_>) -> Vec<Verdict> {
        vec![
            self.standing(params),
            known.linearizability(),
            known.availability(),
            known.durability(),
        ]
    }

    fn metrics(&self, params: &Params, known: &ClusterReport<'_>) -> Vec<Metric> {
        let designs = self.designs.get(params);
        let own = designs.own();
        let ids = [
            "own-read",
            "own-write",
            "own-stale",
            "own-lost",
            "own-load",
            "own-stored",
            "own-asked",
            "own-honest",
        ];
        let mut readout: Vec<Metric> = ids
            .into_iter()
            .zip(Axis::ALL)
            .map(|(id, axis)| {
                let value = own.map(|own| own.value(*axis));
                let metric = Metric::new(id, axis.label(), value).unit(axis.unit()).decimals(1);
                metric.note(if axis.is_configured() { "configured" } else { "" }).auxiliary()
            })
            .collect();
        let (done, all) = (designs.measured().count(), designs.count());
        let tried = Metric::count("tried", "designs measured", done as u64);
        readout.push(tried.note(format!("of {all}")).auxiliary());
        readout.extend(known.metrics().into_iter().filter(|one| one.id == "stale"));
        readout
    }

    fn tasks(&self, params: &Params, _known: &ClusterReport<'_>) -> Vec<(&'static str, bool)> {
        let unbeaten = self.standing(params).standing == VerdictStatus::Holds;
        let sites = params.told.sites();
        let far = sites.diameter() > Time::ms(50);
        let of = |axis| self.designs.get(params).own().map(|own| own.value(axis));
        let quick = of(Axis::Write).is_some_and(|write| write < 100.0);
        let both = of(Axis::Read).zip(of(Axis::Write)).map(|(read, write)| read + write);
        let passed = both.is_some_and(|both| both < least(params));
        let mut usual = Params::default();
        Self::normalize(&mut usual);
        let moved = plans::own(params).changes(&plans::own(&usual)) == 1;
        vec![("near", unbeaten && far && quick), ("move", unbeaten && moved), ("pass", passed)]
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
        let sites = params.told.sites();
        let Some(FrontierTarget::Design(at)) = target.decode() else { return sites.menu(target) };
        let designs = self.designs.get(params);
        let found = designs.of(at);
        let make = |query| MenuItem::direct(Action::Set(query), "Make this your design");
        found.map(|one| make(one.plan.query(&sites.matrix))).into_iter().collect()
    }

    fn text_alternative(&self, params: &Params) -> Option<TextAlternative> {
        Some(text_alternative::text_alternative(params, &self.designs.get(params)))
    }
}

/// What reads and writes of a linearizable store take together at least, in milliseconds: as long as a
/// message between the users who are farthest apart. [Lipton & Sandberg 1988]
pub fn least(params: &Params) -> f64 {
    let apart = params.told.sites().max_client_delay();
    (apart - params.set.jitter.of(apart)).as_us() as f64 / 1_000.0
}

impl Frontier {
    /// Whether the reader's own design is on the frontier, and what beats it if it is not.
    fn standing(&self, params: &Params) -> Verdict {
        let designs = self.designs.get(params);
        let (done, all) = (designs.measured().count(), designs.count());
        let verdict = |label: &str, standing, why| Verdict::new(FOUND.0, label, standing, why);
        let Some(own) = designs.own() else {
            let why = "Your design is being measured.".to_owned();
            return verdict("frontier: being measured", VerdictStatus::Unknown, why);
        };
        let Some((better, changes)) = designs.better([params.set.x, params.set.y]) else {
            let none = if own.linearizable { "no linearizable design" } else { "none" };
            let so_far = if done < all { " so far" } else { "" };
            let why = format!(
                "Of the {done} designs measured{so_far}, {none} is clearly better on one axis \
                 and at least tied on the other."
            );
            let standing = if done < all { VerdictStatus::Unknown } else { VerdictStatus::Holds };
            let label = if done < all { "unbeaten so far" } else { FOUND.1 };
            return verdict(label, standing, why);
        };
        let what = better.plan.in_words(&params.told.sites().matrix);
        let change = if changes == 1 { "one change" } else { "several changes" };
        let why = format!(
            "With {change}, your design would be better on one axis and at least tied on the \
             other: {what}."
        );
        verdict("behind the frontier", VerdictStatus::Violated, why)
    }
}
