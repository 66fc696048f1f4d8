//! Connects the diagram to the figure shell: its run, menus, event log, views and verdicts.
//!
//! In a pair of nodes, `by` is the monitoring node and `of` is the node that it may suspect.

use super::ENTRY;
use super::classes::Classification;
use super::cluster::Msg;
use super::draw::Picture;
use super::finding::Finding;
use super::ground_truth::{FaultKind, GroundTruth};
use super::outcome::DetectorOutcome;
use super::params::{DetectorPanel, Params, Size, Topic};
use super::report::{COMPLETE, ReportInput};
use super::run::{self, Run};
use super::spectrum::Spectrum;
use super::table::Table;
use super::target::DetectorTarget;
use super::topic::{TopicOutcome, classification};
use super::{lifecycle, measure, preset, sketch, target, text, text_alternative};
use diagram_kit::parts::{menu, text as common};
use figure::diagram::{Diagram, Preserved, RunAt, RunPlan, Sampling, TimeJump, message_jumps};
use figure::fingerprint::{Fingerprint, ObservedEvent};
use figure::knowledge::{Incomparable, Knowledge};
use figure::run::Run as _;
use figure::sketch::{Detail, Sketch};
use figure::{
    Account, Action, Cue, Entry, Frame, LogLine, Mark, MenuItem, Metric, Objects, RunTarget,
    ServerPair, TextAlternative, Verdict,
};
use i18n::tr;
use machine::Time;
use params::{Parameters, Warning};
use protocols::detector::estimate::Method;
use scene::{Playback, Scene, Target};
use sim::{Input, Intervention, NodeNames};

/// The partitions diagram. Its state outside the run comes from auxiliary runs.
#[derive(Default)]
pub struct Partitions {
    table: Table,
    spectrum: Spectrum,
}

impl Partitions {
    fn picture<'a>(&'a self, at: RunAt<'a, Self>) -> Picture<'a> {
        let (RunAt { params, run, .. }, play) = (at, Playback::PAUSED);
        let Self { table, spectrum } = self;
        Picture { params, run, truth: ground_truth(run), table, spectrum, play }
    }
}

fn ground_truth(run: &Run) -> GroundTruth<'_> {
    GroundTruth { network: &run.setup().network, record: &run.record().record }
}

fn report_input(at: RunAt<'_, Partitions>) -> ReportInput<'_> {
    let record = &at.run.record().record;
    ReportInput { params: at.params, record, truth: ground_truth(at.run), now: at.now }
}

impl Diagram for Partitions {
    const ENTRY: &'static Entry = &ENTRY;
    type Params = Params;
    type Run = Run;
    const SAMPLING: Option<Sampling<Self>> = Some(Sampling {
        measure: measure::measure,
        make_steady: measure::make_steady,
        sample: |plan| measure::sample(plan.params, plan.inputs, plan.events),
        prepare: |_, _, _| (),
    });

    fn notation(params: &Params) -> NodeNames {
        params.names()
    }

    fn build_run(plan: RunPlan<'_, Self>) -> Run {
        run::open(plan.params, plan.inputs, plan.events)
    }

    fn new(_params: &Params) -> Self {
        Self::default()
    }

    /// Only the chosen detector counts, so that adding a detector changes no fingerprint.
    fn fingerprint(params: &Params, run: &Run) -> Fingerprint {
        let changes = run.record().record.changes.iter();
        let chosen = changes.filter(|change| change.note.method == params.method());
        run.message_fingerprint().with(chosen.map(|change| {
            let (by, of, suspected) = (change.by, change.note.node, change.note.suspects);
            (change.at, ObservedEvent::Suspicion { by, of, suspected })
        }))
    }

    /// Applies a preset, and moves the 99th percentile in proportion to the median.
    fn propagate_change(before: &Params, after: &mut Params) {
        preset::follow_change(before, after);
        if after.many_nodes != before.many_nodes && after.size == before.size {
            after.size = Size::Many;
        }
        if after.p50 != before.p50 && after.p99 == before.p99 && before.p50 < before.p99 {
            // The ratio is rounded to a whole percentage, so that rounding errors cannot add up.
            let percent = (before.p99 * 100 + before.p50 / 2).as_us() / before.p50.as_us();
            after.p99 = ((after.p50 * percent + Time::us(50)) / 100).min(Time::s(60));
        }
    }

    /// A 99th percentile below the median counts as the median.
    fn normalize(params: &mut Params) -> Vec<Warning> {
        preset::normalize(params);
        let message =
            tr!("The 99th percentile cannot be below the median, so p99 is taken to be p50.")
                .to_owned();
        let is_below_median = params.p99 < params.p50;
        is_below_median.then(|| Warning::adjustment("p99", message)).into_iter().collect()
    }

    /// Keeps the run if only display settings changed. All detectors run, whichever is selected.
    fn preserved_on_change(before: &Params, after: &Params) -> Preserved {
        let (detector, panel, prior) = (before.detector, before.panel, before.prior);
        let same = Params { detector, panel, prior, ..after.clone() } == *before;
        // The states of a lifecycle are logged only for the selected detector.
        if same && !after.has_lifecycle() { Preserved::Run } else { Preserved::Inputs }
    }

    fn on_new_run(&mut self, _params: &Params) {
        *self = Self::default();
    }

    fn on_intervention(&mut self) {
        self.spectrum = Spectrum::default();
    }

    /// Computes more of the spectrum, and of the table while it is shown. Returns true if more remains.
    fn work_auxiliary(&mut self, params: &Params, run: &mut Run, events: u32) -> bool {
        params.topic == Topic::Faults && self.spectrum.work(params, run, events)
            || params.panel == DetectorPanel::Table && self.table.work(params, events)
    }

    fn check_intervention(_params: &Params, input: &Input) -> Result<(), String> {
        match input.intervention {
            Intervention::Command { .. } => {
                Err(tr!("This diagram has no client requests.").to_owned())
            }
            _ => Ok(()),
        }
    }

    fn intervention_label(params: &Params, input: &Input) -> String {
        common::intervention(params.names(), &input.intervention)
    }

    fn draw(&mut self, at: RunAt<'_, Self>, frame: Frame, play: Playback<'_>, into: &mut Scene) {
        Picture { play, ..self.picture(at) }.draw(frame, into);
    }

    fn outcome<'a>(&'a self, at: RunAt<'a, Self>) -> Box<dyn figure::Outcome + 'a> {
        let input = report_input(at);
        let end = at.run.known_end().unwrap_or(at.params.length);
        if at.params.topic != Topic::Faults {
            return Box::new(TopicOutcome(input, end));
        }
        Box::new(DetectorOutcome { finding: Finding::of(&input), input, end })
    }

    fn account<'a>(&'a self, at: RunAt<'a, Self>) -> Box<dyn Account + 'a> {
        Box::new(Query { diagram: self, at })
    }

    fn objects<'a>(&'a self, at: RunAt<'a, Self>) -> Box<dyn Objects + 'a> {
        Box::new(Query { diagram: self, at })
    }
}

/// The diagram together with its run up to one time, which answers a figure's questions.
struct Query<'a> {
    diagram: &'a Partitions,
    at: RunAt<'a, Partitions>,
}

impl Account for Query<'_> {
    fn verdicts(&self) -> Vec<Verdict> {
        let input = report_input(self.at);
        let mut verdicts = input.verdicts();
        if let Some(classification) = classification(&input) {
            // A check mark for the present suspicions would read as a proof of completeness.
            verdicts.retain(|verdict| verdict.id != COMPLETE.0);
            verdicts.extend(classification.verdicts());
        }
        verdicts
    }

    fn metrics(&self) -> Vec<Metric> {
        let input = report_input(self.at);
        let mut metrics = input.metrics();
        metrics.extend(classification(&input).iter().flat_map(Classification::metrics));
        if input.params.has_lifecycle() {
            metrics.extend(lifecycle::metrics(&input));
        }
        metrics
    }

    fn tasks(&self) -> Vec<(&'static str, bool)> {
        report_input(self.at).tasks()
    }

    fn text_alternative(&self) -> TextAlternative {
        if self.at.params.has_lifecycle() {
            return lifecycle::diagram(&report_input(self.at)).text_alternative();
        }
        text_alternative::text_alternative(&self.diagram.picture(self.at))
    }

    fn narrate(&self) -> Vec<Cue> {
        let at = self.at;
        report_input(at).narration(at.run.inputs())
    }

    fn sketch(&self, _detail: Detail) -> Option<Sketch> {
        Some(sketch::sketch(&report_input(self.at), self.at.run.setup()))
    }

    fn knowledge(&self, node: &str) -> Result<Knowledge, Incomparable> {
        sketch::knowledge(&report_input(self.at), self.at.run.setup(), node)
    }

    fn marks(&self) -> Vec<Mark> {
        report_input(self.at).marks()
    }

    fn log_lines(&self, (from, to): (Time, Time)) -> Vec<LogLine> {
        let at = self.at;
        let (record, method) = (&at.run.record().record, at.params.method());
        // The log's interval excludes `from`, but `changes_between` includes it.
        let changes = record.changes_between(from + Time::us(1), to).iter();
        let changes =
            changes.filter(|change| change.note.method == method && !change.reset_by_crash);
        let mut lines: Vec<_> =
            changes.map(|change| LogLine::new(change.at, text::suspicion_change(change))).collect();
        let events = record.events_until(to).iter().filter(|event| event.at > from);
        lines.extend(
            events
                .map(|event| LogLine::new(event.at, text::process_event(event.node, &event.kind))),
        );
        if at.params.has_fault() {
            let fault = at.params.fault_span();
            let begins = tr!("the fault begins: {fault}", fault = FaultKind::describe(at.params));
            let fault_lines =
                [(fault.start, begins), (fault.end, tr!("the fault ends").to_owned())];
            let in_interval = fault_lines.into_iter().filter(|(at, _)| *at > from && *at <= to);
            lines.extend(in_interval.map(|(at, line)| LogLine::new(at, line)));
        }
        lines
    }

    /// Returns a line for each message that was sent, received or lost.
    fn detail_log_lines(&self, (from, to): (Time, Time)) -> Vec<LogLine> {
        let at = self.at;
        let ended =
            at.run.trail().messages().filter(|message| message.ended > from && message.ended <= to);
        let line = |message: &sim::MessageRecord<Msg>| {
            let ((from, to), content) =
                (text::ids((message.from, message.to)), text::message(&message.msg));
            let sentence = match message.lost {
                Some(_) => tr!("{to} does not receive from {from}: {content}"),
                None => tr!("{to} receives from {from}: {content}"),
            };
            LogLine::minor(message.ended, sentence)
        };
        let mut lines: Vec<_> = ended.map(line).collect();
        for flight in at
            .run
            .playhead()
            .in_flight_messages()
            .filter(|message| message.sent > from && message.sent <= to)
        {
            let content = text::message(&flight.msg);
            let (from, to) = text::ids((flight.from, flight.to));
            let line = tr!("{from} sends to {to}: {content}");
            lines.push(LogLine::minor(flight.sent, line));
        }
        lines
    }

    fn trace(&self, each: &mut dyn FnMut(&figure::TraceEvent)) {
        figure::linking::EXPORTS.require();
        self.at.run.replay(&mut diagram_kit::trace::Tracer(self.at.params.clone(), each));
    }
}

impl Objects for Query<'_> {
    fn describe(&self, target: &Target) -> Option<String> {
        target::describe(&self.diagram.picture(self.at), target)
    }

    fn related_targets(&self, target: &Target) -> Vec<Target> {
        target::related(&self.diagram.picture(self.at), target)
    }

    fn time_jumps(&self, target: &Target) -> Vec<TimeJump> {
        let Some(RunTarget::Message(id)) = target.decode() else { return Vec::new() };
        let mut flights = self.at.run.playhead().in_flight_messages();
        let found = flights.find(|flight| flight.id.0 == id);
        let mut jumps =
            found.map_or_else(Vec::new, |flight| message_jumps((flight.sent, flight.due)));
        jumps.pop_if(|_| found.is_some_and(sim::InFlightMessage::is_held));
        jumps
    }

    fn menu(&self, target: &Target) -> Vec<MenuItem> {
        let at = self.at;
        let (names, world) = (at.params.names(), at.run.playhead());
        // The target is decoded twice: as the shared type, and as this diagram's type.
        let interventions: Vec<Intervention> = match (target.decode(), target.decode()) {
            (Some(RunTarget::Process(name)), _) => {
                return menu::process_named(names, name).map_or_else(Vec::new, |node| {
                    let keeps_disk = |intervention: &Intervention| {
                        !matches!(intervention, Intervention::Restart { wiped: true, .. })
                    };
                    let faults = menu::of_process(world, node).into_iter().filter(keeps_disk);
                    let faults = faults.map(|fault| menu::intervention_item(names, &fault));
                    faults.chain(menu::timing_items(world, at.run.setup(), names, node)).collect()
                });
            }
            (Some(RunTarget::Link(pair)), _) => menu::of_link(world, names, pair),
            // A click on a message in flight selects its link.
            (Some(RunTarget::Message(id)), _) => {
                let flight = world.in_flight_messages().find(|flight| flight.id.0 == id);
                let pair = flight.map(|flight| ServerPair(flight.from, flight.to));
                pair.map_or_else(Vec::new, |pair| menu::of_link(world, names, pair))
            }
            (_, Some(DetectorTarget::Suspicion(pair))) => {
                return select_pair(at.params, pair).into_iter().collect();
            }
            (_, Some(DetectorTarget::Fault(id))) => {
                let kind = FaultKind::ALL.into_iter().find(|kind| kind.id() == id);
                let action = kind.map(|kind| Action::Set(format!("kind={}", kind.id())));
                return action
                    .map(|action| MenuItem::direct(action, tr!("Apply this fault")))
                    .into_iter()
                    .collect();
            }
            (_, Some(DetectorTarget::Detector(position))) => {
                return select_detector(at.params, position).into_iter().collect();
            }
            _ if target.is_malformed::<RunTarget<'_>>() => Vec::new(),
            _ if target.is_malformed::<DetectorTarget<'_>>() => Vec::new(),
            // Anywhere else, offer to reconnect the links that the reader has disconnected.
            _ if world.blocked_links().any() => vec![Intervention::Heal],
            _ => Vec::new(),
        };
        interventions
            .iter()
            .map(|intervention| menu::intervention_item(names, intervention))
            .collect()
    }
}

/// Returns the menu item that selects a monitoring and a monitored node.
fn select_pair(params: &Params, pair: ServerPair) -> Option<MenuItem> {
    let (by, of) = pair.among(params.names().servers)?;
    // The parameters count nodes from 1.
    let (by, of) = (u64::from(by.0) + 1, u64::from(of.0) + 1);
    let changed = Params { by, of, panel: DetectorPanel::Levels, ..params.clone() };
    let action = Action::Set(changed.diff_query(params));
    Some(MenuItem::direct(action, tr!("Show this suspicion over time")))
}

/// Returns the menu item that selects a detector by its position in [`Method::ALL`].
fn select_detector(params: &Params, position: usize) -> Option<MenuItem> {
    if position >= Method::ALL.len() {
        return None;
    }
    let index = Params::SPECS.iter().position(|spec| spec.id == "det")?;
    let mut changed = params.clone();
    changed.set(index, position as u64);
    let action = Action::Set(changed.diff_query(params));
    Some(MenuItem::direct(action, tr!("Show this detector")))
}
