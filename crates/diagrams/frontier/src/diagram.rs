//! Runs the user's design as the main run, and compares it with all other designs.
//!
//! A *design* is a store configuration with the regions of its replicas. All designs, including the
//! user's, are measured in the background and plotted on two axes. The *frontier* consists of the
//! designs that no other design beats on those axes.
//!
//! That is the *search*. For the store `quorums`, each method defers to the module of that name.

use super::designs::DesignCache;
use super::draw::Chart;
use super::finding::{Finding, FrontierOutcome, user_values};
use super::measure;
use super::narration;
use super::params::{Axis, Params};
use super::picture::Picture;
use super::placement;
use super::plans;
use super::quorums::{self, GridCache, QuorumOutcome};
use super::store::AnyStore;
use super::target::FrontierTarget;
use super::text_alternative;
use super::{ENTRY, ViewId};
use figure::curves::{Measure, Sample};
use figure::diagram::Preserved;
use figure::work_items::WorkItems;
use figure::{
    Action, Claim, Cue, Entry, Frame, MenuItem, Metric, Outcome, TextAlternative, Verdict,
    VerdictStatus,
};
use i18n::tr;
use machine::{Ratio, Time};
use params::Warning;
use scene::{Color, Scene, Style, Target};
use sim::Input;
use store_kit::cluster::{ClusterAt, ClusterConfig, ClusterDiagram, DrawContext, Run, shared_view};
use store_kit::geography::{ClientPlacement, Map, draw_map};
use store_kit::setups;

/// The verdict that no other design beats the user's.
pub const ON_FRONTIER: Claim = ("frontier", tr!(const "on the frontier"));

/// The frontier diagram.
#[derive(Default)]
pub struct Frontier {
    designs: DesignCache,
    grid: GridCache,
    map: Map,
    picture: Picture,
}

impl ClusterDiagram for Frontier {
    const ENTRY: &'static Entry = &ENTRY;
    type Params = Params;
    type Store = AnyStore;
    const MAP_SHOWS_LATENCY: bool = false;
    const DRAWS_SERVERS: bool = false;

    fn config(params: &Params) -> ClusterConfig<'_, AnyStore> {
        let (settings, sites) = (&params.values, params.texts.sites());
        if settings.compares_quorums() {
            return quorums::config(params);
        }
        ClusterConfig {
            server: settings.store.build(sites, settings.clients.timeout),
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

    fn build_run(params: &Params, inputs: Vec<Input>, events: u64) -> Run<AnyStore> {
        if params.values.compares_quorums() {
            return quorums::build_run(params, inputs, events);
        }
        Self::config(params).run_with_message_log(inputs, events)
    }

    fn normalize(params: &mut Params) -> Vec<Warning> {
        let mut jitter = params.values.jitter;
        if params.values.compares_quorums() {
            quorums::fix_scene(params);
            jitter = Ratio::ZERO;
        }
        let mut warnings =
            params.texts.normalize(params.values.spread, jitter, ClientPlacement::DefaultRegions);
        params.texts.set_conditions(&params.values.network);
        params.values.clients.count = params.texts.sites().clients.len() as u64;
        if params.values.x == params.values.y {
            let other = if params.values.x == Axis::Read { Axis::Write } else { Axis::Read };
            let message = tr!(
                "The two axes must differ, so the vertical axis shows the {measure}.",
                measure = other.label()
            );
            warnings.push(Warning::adjustment("y", message));
            params.values.y = other;
        }
        warnings
    }

    fn propagate_change(before: &Params, after: &mut Params) {
        quorums::propagate_change(before, after);
    }

    fn measure(params: &Params) -> Measure {
        measure::measure(&params.values)
    }

    fn make_steady(params: &mut Params, inputs: &mut Vec<Input>) {
        measure::make_steady(&mut params.values);
        inputs.clear();
    }

    fn sample(params: &Params, _: Vec<Input>, events: u64) -> Sample {
        measure::sample(params, events)
    }

    fn prepare_sampled_run(shown: &Params, params: &mut Params, _: &mut Vec<Input>) {
        params.values.length = shown.values.length;
    }

    fn narrate(&self, at: ClusterAt<'_, Self>) -> Vec<Cue> {
        if at.params.values.compares_quorums() {
            return quorums::narrate(at);
        }
        narration::narrate(at)
    }

    /// The axes change only the chart, so the run is kept if nothing else has changed.
    fn preserved_on_change(before: &Params, after: &Params) -> Preserved {
        if before.values.compares_quorums() != after.values.compares_quorums() {
            return Preserved::Nothing;
        }
        let (x, y) = (before.values.x, before.values.y);
        let mut with_old_axes = after.clone();
        (with_old_axes.values.x, with_old_axes.values.y) = (x, y);
        if with_old_axes == *before { Preserved::Run } else { Preserved::Inputs }
    }

    /// Keeps the designs, because the cache discards those that no longer fit the parameters.
    fn on_new_run(&mut self) {}

    fn work_auxiliary(&mut self, params: &Params, events: u32) -> bool {
        !params.values.compares_quorums() && self.designs.get_mut(params).work(events)
    }

    fn work_items(&mut self, params: &Params) -> Option<&mut dyn WorkItems> {
        (!params.values.compares_quorums()).then(|| self.designs.get_mut(params) as _)
    }

    fn draw(&mut self, mut context: DrawContext<'_, Self>, frame: Frame, scene: &mut Scene) {
        let (params, run, area) = (context.params, context.run, scene.bounds());
        let view = ViewId::of(frame);
        scene.rect(area, 0.0, Style::fill(Color::Surface));
        if view == ViewId::Messages {
            return context.draw_view(shared_view::MESSAGES, area, frame.zoom, scene);
        } else if params.values.compares_quorums() {
            return match view {
                ViewId::Map => draw_map(&mut context, &self.map, None, (area, frame.zoom), scene),
                _ => quorums::draw(&context, &self.grid.get(params), scene),
            };
        }
        let designs = self.designs.get(params);
        let user_values = user_values(params, &designs, &context.monitor.report(run, Time::MAX));
        scene.is_provisional = !designs.are_all_measured();
        let is_detailed = view != ViewId::Frontier;
        let chart = Chart { params, designs: &designs, user_values, is_detailed };
        match view {
            ViewId::Frontier => self.picture.draw(&chart, context.play.is_playing, scene),
            ViewId::Map => {
                let (sites, better) = (params.texts.sites(), designs.better(params.values.axes()));
                let better_leader = better
                    .filter(|design| design.plan.store.has_leader() && designs.are_all_measured())
                    .map(|design| design.plan.regions[0])
                    .filter(|region| *region != sites.servers[sites.leader]);
                draw_map(&mut context, &self.map, better_leader, (area, frame.zoom), scene);
            }
            _ => chart.draw(area, scene),
        }
    }

    fn outcome<'a>(&'a self, at: ClusterAt<'a, Self>) -> Box<dyn Outcome + 'a> {
        if at.params.values.compares_quorums() {
            return Box::new(QuorumOutcome::of(at.params, &at.report, &self.grid.get(at.params)));
        }
        Box::new(FrontierOutcome { at, designs: self.designs.get(at.params) })
    }

    fn promises(params: &Params, id: &str) -> bool {
        // A tick for overlapping quorums must not hide an anomaly among the reader's own requests.
        let is_checked = params.values.store.is_linearizable() || params.values.compares_quorums();
        is_checked && matches!(id, "linearizable" | "no-lost-write")
    }

    fn verdicts(&self, at: ClusterAt<'_, Self>) -> Vec<Verdict> {
        let report = &at.report;
        vec![
            self.frontier_verdict(at.params),
            report.linearizability(),
            report.availability(),
            report.durability(),
        ]
    }

    fn metrics(&self, at: ClusterAt<'_, Self>) -> Vec<Metric> {
        if at.params.values.compares_quorums() {
            return quorums::metrics(at);
        }
        let designs = self.designs.get(at.params);
        let user_design = designs.user_design();
        let metric = |&axis: &Axis| {
            let note = match user_design.filter(|design| design.is_lower_bound(axis)) {
                Some(user_design) => {
                    tr!("{time} ms, because a request got no answer", time = user_design.text(axis))
                }
                None if axis.is_configured() => tr!("configured").to_owned(),
                None => String::new(),
            };
            let metric = Metric::new(
                axis.metric_id(),
                axis.label(),
                user_design.and_then(|design| design.exact(axis)),
            );
            metric.unit(axis.unit()).decimals(1).note(note).auxiliary()
        };
        let mut metrics: Vec<Metric> = Axis::ALL.iter().map(metric).collect();
        let (done, total) = (designs.measured().count(), designs.count());
        let tried = Metric::count("tried", tr!("designs measured"), done as u64);
        metrics.push(tried.note(tr!("of {total}")).auxiliary());
        metrics.extend(at.report.metrics().into_iter().filter(|metric| metric.id == "stale"));
        metrics
    }

    /// Returns the id of each task in the lesson, with true if the user has completed it.
    fn tasks(&self, at: ClusterAt<'_, Self>) -> Vec<(&'static str, bool)> {
        let params = at.params;
        let [has_fast_read, is_in_corner] = match params.values.compares_quorums() {
            true => QuorumOutcome::of(params, &at.report, &self.grid.get(params)).tasks(),
            false => [false; 2],
        };
        let [near, moved, pass] = match params.values.compares_quorums() {
            true => [false; 3],
            false => self.search_tasks(params),
        };
        vec![
            ("fast-read", has_fast_read),
            ("corner", is_in_corner),
            ("near", near),
            ("move", moved),
            ("pass", pass),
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
        if params.values.compares_quorums() {
            return quorums::menu(target).into_iter().collect();
        }
        let sites = params.texts.sites();
        let designs = self.designs.get(params);
        let design = match target.decode() {
            Some(FrontierTarget::Design(number)) => designs.measurement(number),
            Some(FrontierTarget::PreviousDesign) => designs.previous(),
            _ => return placement::menu(sites, target),
        };
        let menu_item = |query| MenuItem::direct(Action::Set(query), tr!("Make this your design"));
        design.map(|design| menu_item(design.plan.query(&sites.matrix))).into_iter().collect()
    }

    fn text_alternative(&self, params: &Params) -> Option<TextAlternative> {
        if params.values.compares_quorums() {
            return Some(self.grid.get(params).table(params));
        }
        Some(text_alternative::text_alternative(params, &self.designs.get(params)))
    }
}

/// Returns the least time that a read and a write of a linearizable store take together, in
/// milliseconds. It is the shortest delay that the jitter allows between the two most distant
/// users. [Lipton & Sandberg 1988]
pub fn latency_bound_ms(params: &Params) -> f64 {
    let delay = params.texts.sites().max_client_delay();
    (delay - params.values.jitter.of(delay)).as_ms_f64()
}

impl Frontier {
    /// Returns true for each of the tasks `near`, `move` and `pass` that the user has completed.
    fn search_tasks(&self, params: &Params) -> [bool; 3] {
        let unbeaten = self.frontier_verdict(params).status == VerdictStatus::Holds;
        let sites = params.texts.sites();
        let is_widespread = sites.diameter() > Time::ms(50);
        let value =
            |axis| self.designs.get(params).user_design().and_then(|design| design.exact(axis));
        let has_fast_writes = value(Axis::Write).is_some_and(|write| write < 100.0);
        let sum = value(Axis::Read).zip(value(Axis::Write)).map(|(read, write)| read + write);
        let beats_bound = sum.is_some_and(|sum| sum < latency_bound_ms(params));
        let mut default_params = Params::default();
        default_params.values.spread = params.values.spread;
        Self::normalize(&mut default_params);
        let user_design = plans::user_design(params);
        let default_design = plans::user_design(&default_params);
        let changed_only_store =
            user_design.store != default_design.store && user_design.changes(&default_design) == 1;
        [unbeaten && is_widespread && has_fast_writes, unbeaten && changed_only_store, beats_bound]
    }

    /// Returns the verdict on whether the user's design is on the frontier.
    fn frontier_verdict(&self, params: &Params) -> Verdict {
        if params.values.compares_quorums() {
            return self.grid.get(params).verdict(params);
        }
        let designs = self.designs.get(params);
        Finding::of(params, &designs).verdict(params, &designs)
    }
}
