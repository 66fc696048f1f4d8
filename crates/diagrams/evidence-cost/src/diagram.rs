//! Configures the main run, and reports the cost of the evidence that the user selected.
//!
//! *Evidence* is a sign that a node is alive, and is trusted for one *lifetime*. The main run
//! always shows a lease. The costs of all kinds come from separate, auxiliary runs: see [`Costs`].

use super::costs::{self, Cost, Costs};
use super::draw::Charts;
use super::finding::CostOutcome;
use super::narration::MeasuredRun;
use super::params::{EvidenceKind, Params};
use super::target::CostTarget;
use super::trade_off::DragHandle;
use super::{ENTRY, ViewId, measure, reason};
use figure::curves::{Measure, Sample};
use figure::diagram::Preserved;
use figure::metric::us;
use figure::run::Run as _;
use figure::{
    Action, Cue, CueKind, Entry, Frame, MenuItem, Metric, Outcome, TextAlternative, Verdict,
};
use i18n::tr;
use machine::{NodeId, Ratio, Time};
use protocols::store::lock::Lock;
use scene::{Point, Scene, Target, number};
use sim::Input;
use store_kit::cluster::{ClusterAt, ClusterConfig, ClusterDiagram, DrawContext, Narrator};

/// The diagram of the cost of evidence.
#[derive(Default)]
pub struct EvidenceCost {
    costs: Costs,
    /// The draggable point for the user's settings, as last drawn.
    drag_handle: Option<DragHandle>,
}

/// The largest clock drift that a lease holder allows for.
const DRIFT: Ratio = Ratio::percent(1);

/// The servers that follow the replicas: the lock service and the storage.
const SERVICE_NODES: u64 = 2;

/// Returns the configuration of the main run.
pub fn cluster_config(params: &Params) -> ClusterConfig<'_, Lock> {
    let mut server =
        Lock { lease: params.lifetime, drift: DRIFT, ..Lock::new(params.replicas as u8) };
    server.renewal = server.holder_lease_duration() / params.renewals;
    ClusterConfig {
        server,
        servers: params.replicas + SERVICE_NODES,
        network: params,
        faults: &params.faults,
        clients: &params.clients,
        clocks: Vec::new(),
        begin: params.network.latency * 8,
        has_initial_write: false,
        length: params.run_length(),
        seed: params.seed,
    }
}

impl ClusterDiagram for EvidenceCost {
    const ENTRY: &'static Entry = &ENTRY;
    type Params = Params;
    type Store = Lock;
    const DRAWS_SERVERS: bool = false;

    fn config(params: &Params) -> ClusterConfig<'_, Lock> {
        cluster_config(params)
    }

    fn measure(_params: &Params) -> Measure {
        measure::measure()
    }

    /// The cost comes from the auxiliary runs, so the main run's scenario can stay as it is.
    fn make_steady(_params: &mut Params, _inputs: &mut Vec<Input>) {}

    fn sample(params: &Params, _inputs: Vec<Input>, _events: u64) -> Sample {
        measure::sample(params)
    }

    /// The kind of evidence and the prices change what is shown, and not the run.
    fn preserved_on_change(before: &Params, after: &Params) -> Preserved {
        let Params { kind, message_price, downtime_price, crashes, suspicion_price, .. } = *before;
        let is_otherwise_equal = Params {
            kind,
            message_price,
            downtime_price,
            crashes,
            suspicion_price,
            ..after.clone()
        } == *before;
        if is_otherwise_equal { Preserved::Run } else { Preserved::Inputs }
    }

    /// Keeps the measurements, because the cache discards those of other parameters.
    fn on_new_run(&mut self) {}

    fn work_auxiliary(&mut self, params: &Params, _events: u32) -> bool {
        self.costs.work(params)
    }

    fn draw(&mut self, context: DrawContext<'_, Self>, frame: Frame, scene: &mut Scene) {
        self.drag_handle =
            Charts { costs: &self.costs, playhead: context.run.now(), context }.draw(frame, scene);
    }

    /// Dragging the selected point changes the lifetime.
    fn drag_action(&self, _params: &Params, trail: &[Point]) -> Option<Action> {
        let lifetime = self.drag_handle.as_ref()?.dragged(trail)?;
        Some(Action::Set(format!("life={}ms", lifetime.as_us() / 1_000)))
    }

    fn verdicts(&self, at: ClusterAt<'_, Self>) -> Vec<Verdict> {
        vec![at.report.linearizability()]
    }

    fn metrics(&self, at: ClusterAt<'_, Self>) -> Vec<Metric> {
        let (params, report) = (at.params, &at.report);
        let selected = self.costs.selected(params);
        let estimate = |id, label, value: Option<f64>| {
            let metric = Metric::new(id, label, value).auxiliary();
            match value {
                Some(value) => metric.displayed_as(costs::rounded(value)),
                None => metric,
            }
        };
        let cheapest_seconds =
            self.costs.cheapest(params, params.kind).map(|(lifetime, _)| lifetime);
        let note = if selected.usable { "" } else { costs::unusable() };
        let downtime = selected.downtime.map(|downtime| us(downtime) / 1e3);
        // The rate is an exact count, so its display keeps all whole digits.
        let rate = Metric::new("rate", tr!("message rate"), Some(selected.rate));
        let lossless = if params.network.loss > Ratio::ZERO { tr!("without loss") } else { "" };
        let mut metrics = vec![
            estimate("cost", tr!("yearly cost"), selected.total(params)).unit("$").note(note),
            estimate("best", tr!("cheapest lifetime"), cheapest_seconds).unit("s"),
            rate.decimals(costs::rounded(selected.rate).1).unit("/s").note(lossless).auxiliary(),
            estimate("dead", tr!("downtime after a crash"), downtime).unit("ms").note(lossless),
        ];
        metrics.extend(
            report
                .metrics()
                .into_iter()
                .filter(|metric| ["reads", "writes", "refused"].contains(&metric.id)),
        );
        metrics.push(estimate(
            "suspicions",
            tr!("false suspicions a year"),
            Some(selected.suspicions(params)),
        ));
        metrics
    }

    fn outcome<'a>(&'a self, at: ClusterAt<'a, Self>) -> Box<dyn Outcome + 'a> {
        Box::new(CostOutcome::of(at.params, &self.costs))
    }

    fn narrate(&self, at: ClusterAt<'_, Self>) -> Vec<Cue> {
        let params = at.params;
        MeasuredRun { params, cost: self.costs.selected(params), run: &self.costs.excerpt(params) }
            .cues()
    }

    /// Narrates the run of the view Messages, which always uses a lease.
    fn narrate_view(at: ClusterAt<'_, Self>, view: usize) -> Option<Vec<Cue>> {
        if view != ViewId::Messages as usize {
            return None;
        }
        let params = at.params;
        let narrator = Narrator::new(at.run, &at.report);
        let introduction = tr!(
            "The lock service, {service}, grants one replica a lease of {lifetime}. Its holder \
             must keep renewing it.",
            service = narrator.name(NodeId(params.replicas as u8)),
            lifetime = reason::lifetime(params)
        );
        let mut faults = narrator.faults();
        // The replicas share one storage, so they have nothing to catch up on after a partition.
        faults.retain(|cue| cue.kind != CueKind::Converged);
        let parts = [faults, narrator.notes(), narrator.requests()];
        let first = Cue::new(CueKind::Introduction, Time::ZERO, introduction);
        Some([first].into_iter().chain(parts.into_iter().flatten()).collect())
    }

    /// Only the view Messages shows the main run.
    fn view_trace(params: &Params, view: usize) -> Option<Vec<figure::TraceEvent>> {
        (view != ViewId::Messages as usize).then(|| super::runs::trace(params))
    }

    /// Returns the id of each task in the lesson, with true if the user has completed it.
    fn tasks(&self, at: ClusterAt<'_, Self>) -> Vec<(&'static str, bool)> {
        let params = at.params;
        let selected = self.costs.selected(params);
        let cheapest_seconds =
            self.costs.cheapest(params, params.kind).map(|(lifetime, _)| lifetime);
        let detects_quickly =
            selected.usable && selected.downtime.is_some_and(|downtime| downtime < Time::ms(500));
        vec![
            ("least", self.costs.is_near_cheapest(params) && params.lifetime < Time::s(1)),
            ("quick", detects_quickly),
            ("long", cheapest_seconds.is_some_and(|cheapest_seconds| cheapest_seconds > 30.0)),
        ]
    }

    fn menu(&self, params: &Params, target: &Target) -> Vec<MenuItem> {
        let item = |query, label| MenuItem::direct(Action::Set(query), label);
        match target.decode() {
            Some(CostTarget::Cost(kind, lifetime)) => {
                vec![item(format!("kind={kind}&life={lifetime}ms"), tr!("Select this evidence"))]
            }
            Some(CostTarget::Cheapest) => {
                let select = |(_, best): (f64, Cost)| {
                    let lifetime = best.lifetime.as_us() / 1_000;
                    item(format!("life={lifetime}ms"), tr!("Select this lifetime"))
                };
                self.costs.cheapest(params, params.kind).map(select).into_iter().collect()
            }
            _ => Vec::new(),
        }
    }

    fn text_alternative(&self, params: &Params) -> Option<TextAlternative> {
        let row = |cost: Cost| {
            vec![
                cost.kind.label().to_owned(),
                cost.with_note(number::duration(cost.lifetime.as_us())),
                costs::format_rounded(cost.rate),
                cost.downtime_text(),
                cost.total(params).map_or("\u{2013}".to_owned(), costs::dollars),
            ]
        };
        let costs =
            EvidenceKind::ALL.iter().flat_map(|kind| self.costs.cached_for_kind(params, *kind));
        let run = &self.costs.excerpt(params);
        let measured_run = MeasuredRun { params, cost: self.costs.selected(params), run };
        Some(TextAlternative {
            caption: tr!("The cost of evidence among {count} replica"
                | "The cost of evidence among {count} replicas" % params.replicas),
            header: [
                tr!("evidence"),
                tr!("lifetime"),
                tr!("messages per second"),
                tr!("downtime after a crash"),
                tr!("yearly cost"),
            ]
            .map(str::to_owned)
            .into(),
            rows: costs.map(row).chain([measured_run.table_row()]).collect(),
        })
    }
}
