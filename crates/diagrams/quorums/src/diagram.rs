//! Configures the quorum register, and provides its menus, verdicts, metrics and tasks.
//!
//! The register is that of Attiya, Bar-Noy and Dolev (ABD). Some results come from its run. Others,
//! such as the overlap and the load, follow from the quorums alone: see [`QuorumAnalysis`].

use super::finding::QuorumOutcome;
use super::inversions::{self, InversionSearch};
use super::params::{Params, QuorumKind, Settings, WriteBack};
use super::staleness::Staleness;
use super::system::{self, QuorumAnalysis};
use super::{ENTRY, ViewId, narration, overlap};
use consistency::analysis::statistics::percentile;
use figure::knowledge::{Incomparable, Knowledge};
use figure::metric::us;
use figure::sketch::{Detail, Sketch};
use figure::{
    Action, ActionId, Claim, Cue, Entry, Frame, MenuItem, Metric, Verdict, VerdictStatus,
};
use i18n::{tr, translate};
use machine::{NodeId, NodeSet, Ratio, Time};
use params::Warning;
use protocols::store::client::Op;
use protocols::store::register::{self, Abd};
use scene::{Color, Point, Scene, Style, Target};
use sim::Intervention;
use store_kit::cluster::text::server;
use store_kit::cluster::{
    ClientOperation, ClusterAt, ClusterConfig, ClusterDiagram, ClusterReport, DrawContext,
    StoredValues, shared_view, stored_values,
};
use store_kit::replica_row::ReplicaRow;

/// The verdict that no read can miss a completed write.
pub const OVERLAP: Claim = ("meet", tr!(const "read and write quorums overlap"));

/// The quorums diagram.
#[derive(Default)]
pub struct Register {
    staleness: Staleness,
    search: InversionSearch,
    /// The layout of the replicas, if the main picture was drawn last.
    row: Option<ReplicaRow>,
}

/// Builds the register for the settings.
fn register(settings: &Settings, analysis: &QuorumAnalysis) -> Abd {
    let replicas = settings.replicas as u8;
    Abd {
        reads: analysis.reads.clone(),
        writes: analysis.writes.clone(),
        writer: settings.single_writer.then_some(NodeId(0)),
        write_back: match settings.write_back {
            WriteBack::Never => register::WriteBack::Never,
            WriteBack::Needed => register::WriteBack::UnlessStored,
            WriteBack::Always => register::WriteBack::Always,
        },
        // The last replicas are Byzantine. No client connects to them if there are enough others.
        byzantine: (replicas - settings.byzantine as u8..replicas).map(NodeId).collect(),
        // Only unsigned values have to be outvoted, because signed ones cannot be forged.
        tolerates: if settings.system == QuorumKind::Masking && !settings.signed {
            settings.tolerated as u8
        } else {
            0
        },
        signed: settings.system == QuorumKind::Masking && settings.signed,
        adaptive_forgery: settings.adaptive_forgery,
        thrifty: settings.thrifty && analysis.sites.is_none(),
        write_to_all: (settings.is_stored && settings.is_filled)
            .then_some(protocols::store::client::OpId { client: NodeId(replicas), number: 1 }),
        ..Abd::new(replicas)
    }
}

/// Returns the configuration of the run.
pub fn cluster_config(params: &Params) -> ClusterConfig<'_, Abd> {
    let (settings, analysis) = (&params.values, params.texts.analysis());
    ClusterConfig {
        server: register(settings, analysis),
        servers: settings.replicas,
        network: analysis.sites.as_ref().map_or(settings as _, |sites| sites as _),
        faults: &settings.faults,
        clients: &settings.clients,
        clocks: Vec::new(),
        begin: Time::ZERO,
        has_initial_write: settings.is_stored,
        length: settings.length,
        seed: settings.seed,
    }
}

impl ClusterDiagram for Register {
    const ENTRY: &'static Entry = &ENTRY;
    type Params = Params;
    type Store = Abd;
    const TAKES_SCENARIOS: bool = true;
    const STORED_VALUES: StoredValues<Self::Store> = stored_values;

    fn config(params: &Params) -> ClusterConfig<'_, Abd> {
        cluster_config(params)
    }

    fn measure(params: &Params) -> figure::curves::Measure {
        super::measure::measure(params)
    }

    fn make_steady(params: &mut Params, inputs: &mut Vec<sim::Input>) {
        super::measure::make_steady(params, inputs);
    }

    fn normalize(params: &mut Params) -> Vec<Warning> {
        system::normalize(params)
    }

    /// The auxiliary measurements detect changed parameters themselves.
    fn on_new_run(&mut self) {}

    fn work_auxiliary(&mut self, params: &Params, events: u32) -> bool {
        self.staleness.work(&params.values);
        self.search.work(params, events)
    }

    fn draw(&mut self, mut context: DrawContext<'_, Self>, frame: Frame, scene: &mut Scene) {
        let (bounds, view) = (scene.bounds(), ViewId::of(frame));
        scene.rect(bounds, 0.0, Style::fill(Color::Surface));
        if view == ViewId::Staleness {
            // The chart must not show the trials of the previous settings.
            self.staleness.work(&context.params.values);
        }
        self.row = None;
        let mut shared = |view| context.draw_view(view, bounds, frame.zoom, scene);
        match view {
            ViewId::Overlap => scene.draw_panes(&mut |pane, scene| match pane.id {
                figure::panes::SUMMARY => super::summary::draw(&context, scene),
                _ => self.row = Some(overlap::draw(&context, scene)),
            }),
            ViewId::Cluster => shared(shared_view::CLUSTER),
            ViewId::Messages => shared(shared_view::MESSAGES),
            ViewId::Staleness => self.staleness.draw(&context.params.values, bounds, scene),
        }
    }

    fn sketch(at: ClusterAt<'_, Self>, detail: Detail) -> Option<Sketch> {
        Some(at.sketch(detail))
    }

    fn knowledge(at: ClusterAt<'_, Self>, node: &str) -> Result<Knowledge, Incomparable> {
        at.knowledge(node)
    }

    fn outcome<'a>(&'a self, at: ClusterAt<'a, Self>) -> Box<dyn figure::Outcome + 'a> {
        Box::new(QuorumOutcome::of(at))
    }

    /// A loop around replicas adds a custom quorum. With other quorums, a loop or a line partitions.
    fn drag_action(&self, params: &Params, trail: &[Point]) -> Option<Action> {
        let row = self.row?;
        let inside = row.inside(trail);
        if let Some(action) = self.loop_action(params, inside) {
            return (!inside.is_empty()).then_some(action);
        }
        let partition = Intervention::Partition(vec![row.cut_off(trail)?]);
        Some(Action::Intervene(cluster_config(params).names().write(&partition)))
    }

    fn narrate(&self, at: ClusterAt<'_, Self>) -> Vec<Cue> {
        narration::narrate(at.params, at.run, &at.report)
    }

    fn promises(params: &Params, id: &str) -> bool {
        id != register::invariants::ANSWERS_ARE_STORED.id
            || params.values.write_back != WriteBack::Never
    }

    fn verdicts(&self, at: ClusterAt<'_, Self>) -> Vec<Verdict> {
        let report = &at.report;
        let mut verdicts =
            vec![overlap_verdict(at.params), report.linearizability(), report.availability()];
        verdicts.extend(report.invariants().map(|mut verdict| {
            let holds = verdict.holds_or_waits();
            verdict.label = match (verdict.id, holds) {
                ("nothing-forged", true) => tr!("no forged value accepted"),
                ("nothing-forged", false) => tr!("a forged value was accepted"),
                (_, true) => tr!("returned values are on a write quorum"),
                (_, false) => tr!("a returned value is not on a write quorum"),
            }
            .to_owned();
            verdict
        }));
        verdicts
    }

    fn metrics(&self, at: ClusterAt<'_, Self>) -> Vec<Metric> {
        let (params, report) = (at.params, &at.report);
        let count_reads = |only_stale: bool| {
            let answered =
                report.operations().iter().filter(|operation| operation.answered_by(report.now));
            let reads = answered.filter(|operation| matches!(operation.op, Op::Read(_)));
            reads.filter(|read| !only_stale || read.stale.is_some()).count()
        };
        let stale = Metric::count("stale", tr!("stale reads"), count_reads(true) as u64);
        let (mut metrics, secondary) = system_metrics(params.texts.analysis());
        metrics.extend([
            stale.note(tr!("of {total}", total = count_reads(false))),
            Metric::count("inversions", tr!("new-old inversions"), inversions::count(report)),
        ]);
        metrics.extend(latency_metrics(params, report));
        metrics.extend(secondary);
        metrics.extend(self.staleness.metrics(&params.values));
        metrics.extend(self.search.metrics());
        metrics
    }

    /// Returns the id of each task in the lesson, with true if the user has completed it.
    fn tasks(&self, at: ClusterAt<'_, Self>) -> Vec<(&'static str, bool)> {
        let (params, report) = (at.params, &at.report);
        let (settings, analysis) = (&params.values, params.texts.analysis());
        let all = NodeSet::first(settings.replicas as usize);
        let reads_need = |node: NodeId| !analysis.reads.is_quorum(all.without(node));
        // Every read quorum contains the only writer, without simply containing all replicas.
        let reads_need_writer =
            settings.single_writer && reads_need(NodeId(0)) && !all.iter().all(reads_need);
        let overlaps = overlap_verdict(params).status == VerdictStatus::Holds;
        let read_count = report.latencies(|_, op| matches!(op, Op::Read(_))).len();
        let is_linearizable =
            read_count > 5 && report.linearizability().status == VerdictStatus::Holds;
        let accepted_forgery = report.invariants().any(|verdict| {
            verdict.id == "nothing-forged" && verdict.status == VerdictStatus::Violated
        });
        vec![
            ("miss", !overlaps && report.has_stale_read()),
            (
                "strict",
                settings.write_back == WriteBack::Never
                    && reads_need_writer
                    && overlaps
                    && is_linearizable,
            ),
            ("light", analysis.read_load < 0.5 && overlaps && is_linearizable),
            ("forged", settings.system == QuorumKind::Masking && accepted_forgery),
        ]
    }

    /// Adds the replicas inside a drawn loop as a quorum, if the quorums are custom.
    fn loop_action(&self, params: &Params, inside: NodeSet) -> Option<Action> {
        let is_custom = params.values.system == QuorumKind::Custom;
        is_custom.then(|| Action::Set(params.texts.query_adding(params.values.drawn, inside)))
    }

    fn menu(&self, params: &Params, target: &Target) -> Vec<MenuItem> {
        if !target.is_empty() {
            return Vec::new();
        }
        let mut items: Vec<MenuItem> = inversions::menu_item(params).into_iter().collect();
        if params.values.system == QuorumKind::Custom && params.texts.has_custom() {
            let clear = Action::Set("reads-of=&writes-of=".to_owned());
            items.push(
                MenuItem::in_menu(clear, tr!("Clear the custom quorums"))
                    .with_id(ActionId::ClearQuorums),
            );
        }
        items
    }
}

/// Returns the measured latencies, and those that the formula gives for the same clients if no
/// operations overlap.
fn latency_metrics(params: &Params, report: &ClusterReport<'_>) -> [Metric; 4] {
    let config = cluster_config(params);
    let predictions =
        config.round_trips().into_iter().map(|(home_round_trip, peer_round_trips)| {
            let replicas_agree = true;
            let predictions = [
                config.server.read_latency(&peer_round_trips, replicas_agree),
                config.server.write_latency(&peer_round_trips),
            ];
            predictions.map(|predicted| predicted.map(|predicted| home_round_trip + predicted))
        });
    let predictions: Vec<[Option<Time>; 2]> = predictions.collect();
    let predicted = |operation: &ClientOperation, writes: bool| {
        let client_index = operation.id.client.index() - config.servers as usize;
        let [read, write] = predictions[client_index];
        if writes { write } else { read }
    };
    let median = |id, label, times: &[Time]| {
        Metric::ms(id, label, percentile(times, Ratio::percent(50)).map(us)).decimals(1)
    };
    let (reads, writes) = (|_, op| matches!(op, Op::Read(_)), |_, op| matches!(op, Op::Write(..)));
    [
        median("read", tr!("median read latency"), &report.latencies(reads)),
        median(
            "read-form",
            tr!("read latency by formula"),
            &report.durations(reads, |operation| predicted(operation, false)),
        ),
        median("write", tr!("median write latency"), &report.latencies(writes)),
        median(
            "write-form",
            tr!("write latency by formula"),
            &report.durations(writes, |operation| predicted(operation, true)),
        ),
    ]
}

/// Returns the quorum system's main metrics, and its further metrics.
fn system_metrics(analysis: &QuorumAnalysis) -> (Vec<Metric>, [Metric; 4]) {
    let percent = |id, label, share: f64, decimals| {
        Metric::new(id, label, Some(100.0 * share)).decimals(decimals).unit("%")
    };
    let [reads, writes] = analysis.resilience;
    let shared = analysis.smallest_overlap.map_or(0, |pair| pair.intersection().len());
    let primary = vec![
        Metric::count("shared", tr!("smallest quorum overlap"), shared as u64),
        Metric::count("survives", tr!("failures tolerated"), reads.min(writes).into())
            .note(tr!("{reads} for reads, {writes} for writes")),
        percent("load", tr!("load on the busiest replica"), analysis.load, 1),
    ];
    let capacity = Some(1.0 / analysis.load);
    let [read_availability, write_availability] = analysis.availability;
    let secondary = [
        percent("read-load", tr!("read load on the busiest replica"), analysis.read_load, 1),
        Metric::new("capacity", tr!("capacity relative to one replica"), capacity).decimals(2),
        percent("reads-up", tr!("read availability"), read_availability, 4),
        percent("writes-up", tr!("write availability"), write_availability, 4),
    ];
    (primary, secondary)
}

/// Checks that every read quorum overlaps every write quorum.
fn overlap_verdict(params: &Params) -> Verdict {
    let (settings, analysis) = (&params.values, params.texts.analysis());
    let (id, holds_label) = (OVERLAP.0, translate(OVERLAP.1));
    let Some(pair) = analysis.smallest_overlap else {
        let explanation = tr!("There are too many quorums to compare.");
        return Verdict::new(id, holds_label, VerdictStatus::Unknown, explanation);
    };
    let names =
        |nodes: NodeSet| nodes.iter().map(|node| server(node.0)).collect::<Vec<_>>().join(" ");
    let (read, write) = (names(pair.read), names(pair.write));
    let shared = names(pair.intersection());
    let (label, status, explanation) = if pair.intersection().is_empty() {
        let explanation =
            tr!("The read quorum {read} misses a write that is stored only on {write}.");
        (tr!("a read can miss a write"), VerdictStatus::Violated, explanation)
    } else if settings.system == QuorumKind::Counts {
        let (w, r, n) = (settings.write_quorum, settings.read_quorum, settings.replicas);
        let explanation =
            tr!("Every read quorum overlaps every write quorum, because {w} + {r} > {n}.");
        (holds_label, VerdictStatus::Holds, explanation)
    } else {
        let explanation = tr!(
            "Every read quorum overlaps every write quorum. The smallest overlap is {shared}, \
             between {read} and {write}."
        );
        (holds_label, VerdictStatus::Holds, explanation)
    };
    Verdict::new(id, label, status, explanation)
}
