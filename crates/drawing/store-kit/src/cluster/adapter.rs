//! The adapter that turns a [`ClusterDiagram`] into a complete diagram.
//!
//! Most methods forward to the specific diagram, to the [`ClusterMonitor`], which implements the
//! shared behaviour, or to both. An argument `at` bundles the parameters, the run and a time.

use super::config::{Run, names};
use super::diagram::{ClusterAt, ClusterDiagram, DrawContext};
use super::legend::LEGEND;
use super::menu;
use super::monitor::{ClusterMonitor, VIEWS};
use super::report::{CONVERGED, ClusterReport};
use super::setback;
use super::trace::ClusterWording;
use diagram_kit::trace::Tracer;
use figure::diagram::{Diagram, Preserved, RunAt, RunPlan, Sampling, TimeJump};
use figure::fingerprint::{Fingerprint, ObservedEvent};
use figure::knowledge::{Incomparable, Knowledge};
use figure::names::node::marked;
use figure::sketch::{Detail, Sketch};
use figure::work_items::WorkItems;
use figure::{
    Account, Action, Cue, Entry, Frame, Gesture, LogLine, Mark, MenuItem, Metric, Objects,
    TextAlternative, Verdict,
};
use i18n::tr;
use machine::Time;
use params::Warning;
use protocols::store::client::Server;
use protocols::store::client::{ClientNote, Op, Outcome};
use scene::{Playback, Point, Scene, Target};
use sim::{Input, Intervention, NodeNames};

/// Returns a catalogue entry with the views, legend, gesture and properties that all diagrams of a
/// store share. See [`Entry::of`].
pub const fn entry<C: ClusterDiagram>(id: &'static str, number: u8) -> Entry {
    let base = Entry::of::<ClusterAdapter<C>>(id, number);
    let base = Entry { history: true, gesture: Gesture::Loop, claims: &[CONVERGED], ..base };
    Entry { views: VIEWS, legend: LEGEND, faults: figure::FaultSetting::OF_STORE, ..base }
}

/// The adapter that implements [`Diagram`] for a [`ClusterDiagram`], by adding the shared views,
/// menus, gestures and text.
pub struct ClusterAdapter<C> {
    monitor: ClusterMonitor,
    specific: C,
}

impl<C: ClusterDiagram> ClusterAdapter<C> {
    fn cluster_at<'a>(&'a self, at: RunAt<'a, Self>) -> ClusterAt<'a, C> {
        ClusterAt { params: at.params, run: at.run, report: self.report(at) }
    }

    fn report<'a>(&'a self, at: RunAt<'a, Self>) -> ClusterReport<'a> {
        let numbers_clients = C::numbers_clients(at.params);
        ClusterReport { numbers_clients, ..self.monitor.report(at.run, at.now) }
    }
}

impl<C: ClusterDiagram> Diagram for ClusterAdapter<C> {
    const ENTRY: &'static Entry = C::ENTRY;
    type Params = C::Params;
    type Run = Run<C::Store>;
    const SAMPLING: Option<Sampling<Self>> = Some(Sampling {
        measure: C::measure,
        make_steady: C::make_steady,
        sample: |plan| C::sample(plan.params, plan.inputs, plan.events),
        prepare: C::prepare_sampled_run,
    });
    /// The link keys of the sliders for latency, message loss and crashes.
    const CONDITIONS: &'static [&'static str] = &["lat", "scale", "loss", "crash"];

    fn is_scripted(params: &C::Params) -> bool {
        C::config(params).clients.pace == super::param_groups::Pace::Manual
    }

    fn milestones(at: RunAt<'_, Self>) -> Vec<figure::Milestone> {
        super::milestones::milestones(at.run, at.now)
    }

    fn depends_on_inputs(params: &C::Params) -> bool {
        C::config(params).orders_values()
    }

    fn notation(params: &C::Params) -> NodeNames {
        C::config(params).names()
    }

    fn build_run(plan: RunPlan<'_, Self>) -> Run<C::Store> {
        C::build_run(plan.params, plan.inputs, plan.events)
    }

    fn new(params: &C::Params) -> Self {
        Self { monitor: ClusterMonitor::new(C::config(params).servers), specific: C::default() }
    }

    fn view_trace(params: &C::Params, view: usize) -> Option<Vec<figure::TraceEvent>> {
        C::view_trace(params, view)
    }

    fn fingerprint(_params: &C::Params, run: &Run<C::Store>) -> Fingerprint {
        let history = run.record().record.history.iter();
        run.message_fingerprint().with(history.map(|&(at, note)| (at, fingerprint_event(note))))
    }

    fn normalize(params: &mut C::Params) -> Vec<Warning> {
        C::normalize(params)
    }

    fn propagate_change(before: &C::Params, after: &mut C::Params) {
        super::homes::propagate_change(before, after);
        C::propagate_change(before, after);
    }

    fn follow_script(opened: &C::Params, present: &C::Params, ev: &str) -> String {
        C::follow_script(opened, present, ev)
    }

    fn check_intervention(params: &C::Params, input: &Input) -> Result<(), String> {
        let Intervention::Command { node, code } = input.intervention else { return Ok(()) };
        let config = C::config(params);
        let is_client = u64::from(node.0) >= config.servers;
        if let (true, Some(server)) = (is_client, machine::command::split(code).1)
            && !config.server.serves_clients(server)
        {
            return Err(tr!(
                "The server {node} takes no requests from clients.",
                node = marked(server)
            ));
        }
        let is_accepted = is_client || config.server.accepts_command(node, code);
        is_accepted.then_some(()).ok_or_else(|| {
            tr!("The server {node} does not accept request {code}.", node = marked(node))
        })
    }

    fn preserved_on_change(before: &C::Params, after: &C::Params) -> Preserved {
        C::preserved_on_change(before, after)
    }

    fn work_auxiliary(
        &mut self,
        params: &C::Params,
        _run: &mut Run<C::Store>,
        events: u32,
    ) -> bool {
        self.specific.work_auxiliary(params, events)
    }

    fn work_items(&mut self, params: &C::Params) -> Option<&mut dyn WorkItems> {
        self.specific.work_items(params)
    }

    fn on_new_run(&mut self, params: &C::Params) {
        self.monitor = ClusterMonitor::new(C::config(params).servers);
        self.specific.on_new_run();
    }

    fn take_results(&mut self, other: &mut Self) {
        std::mem::swap(&mut self.monitor.analysis, &mut other.monitor.analysis);
        self.specific.take_results(&mut other.specific);
    }

    fn sync_to_playhead(&mut self, _params: &C::Params, run: &mut Run<C::Store>) {
        self.monitor.sync_to_playhead(run);
        self.specific.sync_to_playhead(run);
    }

    fn check_run(&mut self, at: RunAt<'_, Self>, complete: bool) -> bool {
        let has_work = self.monitor.check_run(at.run, complete);
        let report = (complete && !has_work).then(|| self.monitor.report(at.run, Time::MAX));
        self.specific.on_checked(at.params, report.as_ref());
        has_work
    }

    fn change_view(&mut self, run: &mut Run<C::Store>, code: &str) -> Result<(), String> {
        self.monitor.change_selection(run, code)
    }

    fn on_intervention(&mut self) {
        self.monitor.clear_selection();
    }

    fn intervention_label(params: &C::Params, input: &Input) -> String {
        C::intervention_label(Self::notation(params), &input.intervention)
    }

    fn draw(&mut self, at: RunAt<'_, Self>, frame: Frame, play: Playback<'_>, scene: &mut Scene) {
        let RunAt { params, run, .. } = at;
        let context = DrawContext { params, run, monitor: &mut self.monitor, play };
        self.specific.draw(context, frame, scene);
    }

    fn outcome<'a>(&'a self, at: RunAt<'a, Self>) -> Box<dyn figure::Outcome + 'a> {
        setback::outcome(&self.specific, self.cluster_at(at))
    }

    fn account<'a>(&'a self, at: RunAt<'a, Self>) -> Box<dyn Account + 'a> {
        Box::new(Query { diagram: self, at })
    }

    fn objects<'a>(&'a self, at: RunAt<'a, Self>) -> Box<dyn Objects + 'a> {
        Box::new(Query { diagram: self, at })
    }
}

/// The diagram together with its run up to one time, which answers a figure's questions.
struct Query<'a, C: ClusterDiagram> {
    diagram: &'a ClusterAdapter<C>,
    at: RunAt<'a, ClusterAdapter<C>>,
}

impl<C: ClusterDiagram> Account for Query<'_, C> {
    fn verdicts(&self) -> Vec<Verdict> {
        self.diagram.specific.verdicts(self.diagram.cluster_at(self.at))
    }

    fn metrics(&self) -> Vec<Metric> {
        self.diagram.specific.metrics(self.diagram.cluster_at(self.at))
    }

    fn tasks(&self) -> Vec<(&'static str, bool)> {
        self.diagram.specific.tasks(self.diagram.cluster_at(self.at))
    }

    fn colored_values(&self) -> Vec<figure::ColoredValue> {
        let at = self.at;
        let report = self.diagram.report(at);
        let mut values = super::colored_values::at(report.operations(), at.now);
        self.diagram.specific.recolor_values(&report, &mut values);
        values
    }

    fn text_alternative(&self) -> TextAlternative {
        let at = self.at;
        let table = self.diagram.specific.text_alternative(at.params);
        table.unwrap_or_else(|| {
            let mut table = self.diagram.monitor.text_alternative(at.run);
            C::extend_text_alternative(self.diagram.cluster_at(at), &mut table);
            table
        })
    }

    fn narrate(&self) -> Vec<Cue> {
        setback::narrate(&self.diagram.specific, self.diagram.cluster_at(self.at))
    }

    fn narrate_view(&self, view: usize) -> Option<Vec<Cue>> {
        C::narrate_view(self.diagram.cluster_at(self.at), view)
    }

    fn other_answers(&self) -> Vec<figure::MilestoneResult> {
        let outcomes = self.diagram.specific.other_outcomes(self.diagram.cluster_at(self.at));
        outcomes.into_iter().map(super::milestones::result).collect()
    }

    fn sketch(&self, detail: Detail) -> Option<Sketch> {
        C::sketch(self.diagram.cluster_at(self.at), detail)
    }

    fn knowledge(&self, node: &str) -> Result<Knowledge, Incomparable> {
        C::knowledge(self.diagram.cluster_at(self.at), node)
    }

    fn marks(&self) -> Vec<Mark> {
        self.diagram.report(self.at).marks()
    }

    fn log_lines(&self, between: (Time, Time)) -> Vec<LogLine> {
        self.diagram.monitor.log_lines(self.at.run, between)
    }

    fn detail_log_lines(&self, between: (Time, Time)) -> Vec<LogLine> {
        self.diagram.monitor.detail_log_lines(self.at.run, between)
    }

    fn trace(&self, emit: &mut dyn FnMut(&figure::TraceEvent)) {
        if C::TAKES_SCENARIOS {
            figure::linking::SCENARIOS.require();
        } else {
            figure::linking::EXPORTS.require();
        }
        self.at.run.replay(&mut Tracer(ClusterWording(names(self.at.run)), emit));
    }

    fn merged_verdicts(&self) -> Vec<Verdict> {
        figure::linking::SCENARIOS.require();
        self.diagram.report(self.at).log_invariants()
    }

    fn stepper(&self) -> Option<Box<dyn figure::stepper::Stepper>> {
        figure::linking::SCENARIOS.require();
        if !C::TAKES_SCENARIOS {
            return None;
        }
        Some(super::stepper::start(&C::config(self.at.params), self.at.run, C::STORED_VALUES))
    }

    fn history(&self) -> Vec<figure::HistoryEvent> {
        figure::linking::EXPORTS.require();
        super::history::history(&self.diagram.report(self.at))
    }
}

impl<C: ClusterDiagram> Objects for Query<'_, C> {
    fn describe(&self, target: &Target) -> Option<String> {
        let at = self.at;
        let description = self.diagram.specific.describe(at.params, at.run, target);
        description.or_else(|| self.diagram.monitor.describe(at.run, target))
    }

    fn related_targets(&self, target: &Target) -> Vec<Target> {
        let at = self.at;
        let mut related = self.diagram.specific.related_targets(&self.diagram.report(at), target);
        related.extend(self.diagram.monitor.related_targets(at.run, target));
        related
    }

    fn time_jumps(&self, target: &Target) -> Vec<TimeJump> {
        let mut jumps = self.diagram.specific.time_jumps(target);
        jumps.extend(self.diagram.monitor.time_jumps(self.at.run, target));
        jumps
    }

    fn menu(&self, target: &Target) -> Vec<MenuItem> {
        let (at, selected) = (self.at, self.diagram.monitor.selected());
        let mut items = self.diagram.specific.menu(at.params, target);
        items.extend(C::server_commands(at.run, target).unwrap_or_default());
        items.extend(menu::items_for(at.run, selected, target));
        if !C::HAS_PARTITION_BUTTON
            && let Some(partition) = menu::partition_button(at.run, selected)
        {
            menu::hide_button(&mut items, target, partition);
        }
        if !C::DRAWS_SERVERS {
            let partition = menu::minority_partition_item(ClusterAdapter::<C>::notation(at.params));
            menu::hide_button(&mut items, target, partition);
        }
        for item in &mut items {
            if let Some(action) = C::replacement_action(at.params, at.run, item) {
                item.action = action;
            }
        }
        items
    }

    /// Tries the diagram's own drag and loop gestures first, and then those that partition.
    fn gesture_action(&self, trail: &[Point]) -> Option<Action> {
        let at = self.at;
        if let Some(dragged) = self.diagram.specific.drag_action(at.params, trail) {
            return Some(dragged);
        }
        let inside = self.diagram.monitor.servers_inside(trail);
        match self.diagram.specific.loop_action(at.params, inside) {
            Some(action) => (!inside.is_empty()).then_some(action),
            None => self.diagram.monitor.gesture_action(at.run, trail),
        }
    }
}

/// Converts a client's note to the event that a fingerprint covers.
fn fingerprint_event(note: ClientNote) -> ObservedEvent {
    match note {
        ClientNote::Invoked(id, Op::Read(key)) => {
            ObservedEvent::ReadInvoked { client: id.client, key }
        }
        ClientNote::Invoked(id, Op::Write(key, value)) => {
            ObservedEvent::WriteInvoked { client: id.client, key, value: value.into() }
        }
        ClientNote::Returned(id, outcome) => {
            let client = id.client;
            match outcome {
                Outcome::Written => ObservedEvent::Written { client },
                Outcome::Read(value, _) => ObservedEvent::Read { client, value: value.into() },
                Outcome::Refused => ObservedEvent::Refused { client },
                Outcome::Unknown => ObservedEvent::Unknown { client },
            }
        }
    }
}
