//! Runs the user's design as the main run, and compares it with all other designs.
//!
//! A *design* is a store configuration with the regions of its replicas. All designs, including the
//! user's, are measured in the background and plotted on two axes. The *frontier* consists of the
//! designs that no other design beats on those axes.

use super::designs::DesignCache;
use super::draw::Chart;
use super::finding::{Finding, FrontierOutcome, user_values};
use super::followed_request::FollowedRequests;
use super::map::Live;
use super::measure;
use super::narration;
use super::params::{Axis, Params};
use super::picture::Picture;
use super::placement;
use super::plans;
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
use machine::Time;
use params::Warning;
use scene::{Color, Point, Scene, Style, Target};
use sim::Input;
use store_kit::cluster::{
    ClusterAt, ClusterConfig, ClusterDiagram, ClusterReport, DrawContext, Run, shared_view,
};
use store_kit::geography::{ClientPlacement, Map, draw_map};
use store_kit::setups;

/// The verdict that no other design beats the user's.
pub const ON_FRONTIER: Claim = ("frontier", tr!(const "on the frontier"));

/// The frontier diagram.
#[derive(Default)]
pub struct Frontier {
    designs: DesignCache,
    map: Map,
    followed_requests: FollowedRequests,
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
        Self::config(params).run_with_message_log(inputs, events)
    }

    fn normalize(params: &mut Params) -> Vec<Warning> {
        let mut warnings = params.texts.normalize(
            params.values.spread,
            params.values.jitter,
            ClientPlacement::DefaultRegions,
        );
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
        narration::narrate(at, self.followed_requests.shown(at.params))
    }

    /// The axes change only the chart, so the run is kept if nothing else has changed.
    fn preserved_on_change(before: &Params, after: &Params) -> Preserved {
        let (x, y) = (before.values.x, before.values.y);
        let mut with_old_axes = after.clone();
        (with_old_axes.values.x, with_old_axes.values.y) = (x, y);
        if with_old_axes == *before { Preserved::Run } else { Preserved::Inputs }
    }

    /// Keeps the designs, because the cache discards those that no longer fit the parameters.
    fn on_new_run(&mut self) {
        self.followed_requests = FollowedRequests::default();
    }

    fn on_checked(&mut self, params: &Params, report: Option<&ClusterReport<'_>>) {
        self.followed_requests =
            report.map_or_default(|report| FollowedRequests::of(params, report));
    }

    fn work_auxiliary(&mut self, params: &Params, events: u32) -> bool {
        self.designs.get_mut(params).work(events)
    }

    fn work_items(&mut self, params: &Params) -> Option<&mut dyn WorkItems> {
        Some(self.designs.get_mut(params))
    }

    fn draw(&mut self, mut context: DrawContext<'_, Self>, frame: Frame, scene: &mut Scene) {
        let (params, run, area) = (context.params, context.run, scene.bounds());
        let (designs, view) = (self.designs.get(params), ViewId::of(frame));
        let user_values = user_values(params, &designs, &context.monitor.report(run, Time::MAX));
        scene.is_provisional = view != ViewId::Messages && !designs.are_all_measured();
        let is_detailed = view != ViewId::Frontier;
        let chart = Chart { params, designs: &designs, user_values, is_detailed, has_models: true };
        if is_detailed {
            // Other views have no replica to drag.
            self.picture.forget_places();
        }
        scene.rect(area, 0.0, Style::fill(Color::Surface));
        match view {
            ViewId::Frontier => {
                let (live, followed_request) =
                    (Live::new(run, context.monitor), self.followed_requests.shown(params));
                self.picture.draw(&chart, &live, followed_request, &self.map, context.play, scene);
            }
            ViewId::AllDesigns => _ = chart.draw(area, scene),
            ViewId::Map => {
                let (sites, better) = (params.texts.sites(), designs.better(params.values.axes()));
                let better_leader = better
                    .filter(|design| design.plan.store.has_leader() && designs.are_all_measured())
                    .map(|design| design.plan.regions[0])
                    .filter(|region| *region != sites.servers[sites.leader]);
                draw_map(&mut context, &self.map, better_leader, (area, frame.zoom), scene);
            }
            ViewId::Messages => {
                context.draw_view(shared_view::MESSAGES, area, frame.zoom, scene);
            }
        }
    }

    fn outcome<'a>(&'a self, at: ClusterAt<'a, Self>) -> Box<dyn Outcome + 'a> {
        Box::new(FrontierOutcome {
            at,
            designs: self.designs.get(at.params),
            followed_request: self.followed_requests.shown(at.params),
        })
    }

    fn promises(params: &Params, id: &str) -> bool {
        params.values.store.is_linearizable() && matches!(id, "linearizable" | "no-lost-write")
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
        vec![
            ("near", unbeaten && is_widespread && has_fast_writes),
            ("move", unbeaten && changed_only_store),
            ("pass", beats_bound),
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

    fn drag_action(&self, params: &Params, trail: &[Point]) -> Option<Action> {
        self.picture.drag_action(params, trail)
    }

    fn text_alternative(&self, params: &Params) -> Option<TextAlternative> {
        Some(text_alternative::text_alternative(
            params,
            &self.designs.get(params),
            self.followed_requests.shown(params),
        ))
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
    /// Returns the verdict on whether the user's design is on the frontier.
    fn frontier_verdict(&self, params: &Params) -> Verdict {
        let designs = self.designs.get(params);
        Finding::of(params, &designs).verdict(params, &designs)
    }
}
