//! The trait that a diagram of one replicated store implements, and the adapter that turns it into
//! a complete diagram.

use super::config::{ClusterConfig, Run};
use super::legend::LEGEND;
use super::monitor::{ClusterMonitor, VIEWS};
use super::narration::Narrator;
use super::report::{CONVERGED, ClusterReport};
use super::sample;
use super::store::ObservableStore;
use crate::kit::parts::text;
use figure::curves::{Measure, Sample};
use figure::diagram::{Diagram, Preserved, RunAt, RunPlan, TimeJump};
use figure::fingerprint::{Fingerprint, ObservedEvent};
use figure::work_items::WorkItems;
use figure::{
    Action, Cue, Entry, Explanation, Frame, Gesture, Headline, LogLine, Mark, MenuItem, Metric,
    Reason, TextAlternative, Verdict,
};
use machine::{NodeSet, Time};
use params::{Parameters, Warning};
use protocols::store::client::Server;
use protocols::store::client::{ClientNote, Op, Outcome};
use scene::{Point, Scene, Target};
use sim::{Input, Intervention, NodeNames};

/// The parts that are specific to one diagram of a replicated store. The implementing value holds
/// the diagram's own measurements, such as the results of auxiliary runs.
pub trait ClusterDiagram: Default + 'static {
    /// The diagram's entry in the catalogue.
    const ENTRY: &'static Entry;
    /// The diagram's parameters.
    type Params: Parameters;
    /// The store that the diagram runs.
    type Store: ObservableStore;
    /// True if the main picture draws the servers, so that the figure's buttons may name them.
    const DRAWS_SERVERS: bool = true;

    /// Returns the configuration of the run.
    fn config(params: &Self::Params) -> ClusterConfig<'_, Self::Store>;

    /// Adjusts parameters that conflict with each other, and returns a warning for each change.
    fn normalize(params: &mut Self::Params) -> Vec<Warning> {
        let _ = params;
        Vec::new()
    }

    /// Updates the parameters that follow from a reader's change.
    /// See [`Diagram::propagate_change`].
    fn propagate_change(before: &Self::Params, after: &mut Self::Params) {
        let _ = (before, after);
    }

    /// Returns the quantities on the sliders' curves. See [`Diagram::MEASURE`].
    fn measure(params: &Self::Params) -> Measure {
        let _ = params;
        sample::request_measure()
    }

    /// Turns a scenario into the one that is sampled. See [`Diagram::make_steady`].
    fn make_steady(params: &mut Self::Params, inputs: &mut Vec<Input>) {
        sample::make_steady(Self::config(params).servers, params, inputs);
    }

    /// Computes a sampled run. See [`Diagram::sample`].
    fn sample(params: &Self::Params, inputs: Vec<Input>, events: u64) -> Sample {
        let history = sample::history(&Self::config(params), inputs, events);
        history.map_or_else(Sample::new, |history| sample::request_shares(&history))
    }

    /// Prepares a sampled run to be shown. See [`Diagram::prepare_sampled_run`].
    fn prepare_sampled_run(
        shown: &Self::Params,
        params: &mut Self::Params,
        inputs: &mut Vec<Input>,
    ) {
        let _ = (shown, params, inputs);
    }

    /// Returns the reason why a setting has changed the lesson. See [`Diagram::explanation`].
    fn explanation(
        &self,
        params: &Self::Params,
        run: &Run<Self::Store>,
        known: &ClusterReport<'_>,
    ) -> Option<Explanation> {
        super::explanation::of_failures(params, run, known)
    }

    /// Returns the sentences that narrate the run. See [`Diagram::narrate`].
    fn narrate(
        &self,
        params: &Self::Params,
        run: &Run<Self::Store>,
        known: &ClusterReport<'_>,
    ) -> Vec<Cue> {
        let _ = params;
        Narrator::new(run, known).all()
    }

    /// Returns the plain answer to "Why?". See [`Diagram::reason`].
    fn reason(
        &self,
        params: &Self::Params,
        known: &ClusterReport<'_>,
        headline: &Headline,
    ) -> Option<Reason> {
        let _ = params;
        known.reason(headline)
    }

    /// Returns the verdicts on the checked properties.
    fn verdicts(&self, params: &Self::Params, known: &ClusterReport<'_>) -> Vec<Verdict> {
        let _ = params;
        known.verdicts()
    }

    /// Returns the metrics.
    fn metrics(&self, params: &Self::Params, known: &ClusterReport<'_>) -> Vec<Metric> {
        let _ = params;
        known.metrics()
    }

    /// Returns the main result, given the diagram's verdicts and metrics.
    fn headline(
        &self,
        params: &Self::Params,
        known: &ClusterReport<'_>,
        verdicts: &[Verdict],
        metrics: &[Metric],
    ) -> Headline;

    /// Returns the id of each task in the lesson, with true if the run has completed that task.
    fn tasks(&self, params: &Self::Params, known: &ClusterReport<'_>) -> Vec<(&'static str, bool)> {
        let _ = (params, known);
        Vec::new()
    }

    /// Returns the part of the run that survives a parameter change.
    /// See [`Diagram::preserved_on_change`].
    fn preserved_on_change(before: &Self::Params, after: &Self::Params) -> Preserved {
        let _ = (before, after);
        Preserved::Inputs
    }

    /// Resets the diagram's own state when a new run begins.
    fn on_new_run(&mut self) {
        *self = Self::default();
    }

    /// Updates the diagram's own state after the playhead has moved or the run before it has
    /// changed.
    fn sync_to_playhead(&mut self, run: &Run<Self::Store>) {
        let _ = run;
    }

    /// Receives the report on the whole run once checking has finished, and `None` until then.
    fn on_checked(&mut self, params: &Self::Params, known: Option<&ClusterReport<'_>>) {
        let _ = (params, known);
    }

    /// Advances the auxiliary runs, and returns true if work remains.
    /// See [`Diagram::work_auxiliary`].
    fn work_auxiliary(&mut self, params: &Self::Params, events: u32) -> bool {
        let _ = (params, events);
        false
    }

    /// Returns the auxiliary work that can be done elsewhere. See [`Diagram::work_items`].
    fn work_items(&mut self, params: &Self::Params) -> Option<&mut dyn WorkItems> {
        let _ = params;
        None
    }

    /// Draws the views that `frame` requests.
    fn draw(&mut self, stage: DrawContext<'_, Self>, frame: Frame, into: &mut Scene) {
        stage.watch.draw(stage.run, frame, into);
    }

    /// Returns the full description of one of the diagram's own targets.
    fn describe(
        &self,
        params: &Self::Params,
        run: &Run<Self::Store>,
        target: &Target,
    ) -> Option<String> {
        let _ = (params, run, target);
        None
    }

    /// Returns the targets to highlight together with one of the diagram's own targets.
    fn related_targets(&self, known: &ClusterReport<'_>, target: &Target) -> Vec<Target> {
        let _ = (known, target);
        Vec::new()
    }

    /// Returns the times associated with one of the diagram's own targets. See
    /// [`Diagram::time_jumps`].
    fn time_jumps(&self, target: &Target) -> Vec<TimeJump> {
        let _ = target;
        Vec::new()
    }

    /// Returns the actions for one of the diagram's own targets.
    fn menu(&self, params: &Self::Params, target: &Target) -> Vec<MenuItem> {
        let _ = (params, target);
        Vec::new()
    }

    /// Returns the commands for a server, which follow the shared actions in its menu.
    fn server_commands(run: &Run<Self::Store>, target: &Target) -> Option<Vec<MenuItem>> {
        let _ = (run, target);
        None
    }

    /// Describes an intervention: `crash A`.
    fn intervention_label(names: NodeNames, what: &Intervention) -> String {
        text::intervention(names, what)
    }

    /// Returns the action for a loop drawn around the replicas `inside`. With `None`, the loop
    /// partitions the network.
    fn loop_action(&self, params: &Self::Params, inside: NodeSet) -> Option<Action> {
        let _ = (params, inside);
        None
    }

    /// Returns the action for dragging one of the diagram's own objects along `trail`. For a trail
    /// of one point, the result shows whether a draggable object is at that point.
    fn drag_action(&self, params: &Self::Params, trail: &[Point]) -> Option<Action> {
        let _ = (params, trail);
        None
    }

    /// Returns the text alternative, if the diagram shows more than the cluster.
    fn text_alternative(&self, params: &Self::Params) -> Option<TextAlternative> {
        let _ = params;
        None
    }
}

/// The input for drawing a diagram of a replicated store.
pub struct DrawContext<'a, C: ClusterDiagram> {
    /// The diagram's parameters.
    pub params: &'a C::Params,
    /// The run.
    pub run: &'a Run<C::Store>,
    /// The monitor, which holds the state at the playhead and draws the shared views.
    pub watch: &'a mut ClusterMonitor,
}

/// Returns a catalogue entry with the views, legend, gesture and properties that all diagrams of a
/// store share. See [`Entry::of`].
pub const fn entry<C: ClusterDiagram>(id: &'static str, number: u8) -> Entry {
    let plain = Entry::of::<ClusterAdapter<C>>(id, number);
    let plain = Entry { history: true, gesture: Gesture::Loop, claims: &[CONVERGED], ..plain };
    Entry { views: VIEWS, legend: LEGEND, ..plain }
}

/// The adapter that implements [`Diagram`] for a [`ClusterDiagram`], by adding the shared views,
/// menus, gestures and text.
pub struct ClusterAdapter<C> {
    watch: ClusterMonitor,
    own: C,
}

impl<C: ClusterDiagram> ClusterAdapter<C> {
    fn known<'a>(&'a self, at: RunAt<'a, Self>) -> ClusterReport<'a> {
        self.watch.report(at.run, at.now)
    }
}

impl<C: ClusterDiagram> Diagram for ClusterAdapter<C> {
    const ENTRY: &'static Entry = C::ENTRY;
    type Params = C::Params;
    type Run = Run<C::Store>;
    const MEASURE: Option<fn(&C::Params) -> Measure> = Some(C::measure);
    const CONDITIONS: &'static [&'static str] = &["lat", "loss", "crash"];

    fn make_steady(params: &mut C::Params, inputs: &mut Vec<Input>) {
        C::make_steady(params, inputs);
    }

    fn sample(plan: RunPlan<'_, Self>) -> Sample {
        C::sample(plan.params, plan.inputs, plan.events)
    }

    fn prepare_sampled_run(shown: &C::Params, params: &mut C::Params, inputs: &mut Vec<Input>) {
        C::prepare_sampled_run(shown, params, inputs);
    }

    fn is_scripted(params: &C::Params) -> bool {
        C::config(params).clients.pace == super::param_groups::Pace::Manual
    }

    fn request_results(&self, at: RunAt<'_, Self>) -> Vec<u64> {
        sample::request_results(&self.known(at))
    }

    fn explanation(&self, at: RunAt<'_, Self>) -> Option<Explanation> {
        self.own.explanation(at.params, at.run, &self.known(at))
    }

    fn narrate(&self, at: RunAt<'_, Self>) -> Vec<Cue> {
        self.own.narrate(at.params, at.run, &self.known(at))
    }

    fn reason(&self, at: RunAt<'_, Self>, headline: &Headline) -> Option<Reason> {
        self.own.reason(at.params, &self.known(at), headline)
    }

    fn depends_on_inputs(params: &C::Params) -> bool {
        C::config(params).orders_values()
    }

    fn notation(params: &C::Params) -> NodeNames {
        C::config(params).names()
    }

    fn build_run(plan: RunPlan<'_, Self>) -> Run<C::Store> {
        C::config(plan.params).run(plan.inputs, plan.events)
    }

    fn new(params: &C::Params) -> Self {
        Self { watch: ClusterMonitor::new(C::config(params).servers), own: C::default() }
    }

    fn fingerprint(_params: &C::Params, run: &Run<C::Store>) -> Fingerprint {
        let history = run.record().record.history.iter();
        run.message_fingerprint().with(history.map(|&(at, note)| (at, observed(note))))
    }

    fn normalize(params: &mut C::Params) -> Vec<Warning> {
        C::normalize(params)
    }

    fn propagate_change(before: &C::Params, after: &mut C::Params) {
        C::propagate_change(before, after);
    }

    fn check_intervention(params: &C::Params, input: &Input) -> Result<(), String> {
        let Intervention::Command { node, code } = input.what else { return Ok(()) };
        let design = C::config(params);
        let takes =
            u64::from(node.0) >= design.servers || design.server.accepts_command(node, code);
        takes
            .then_some(())
            .ok_or_else(|| format!("The server {node} does not accept request {code}."))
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
        self.own.work_auxiliary(params, events)
    }

    fn work_items(&mut self, params: &C::Params) -> Option<&mut dyn WorkItems> {
        self.own.work_items(params)
    }

    fn on_new_run(&mut self, params: &C::Params) {
        self.watch = ClusterMonitor::new(C::config(params).servers);
        self.own.on_new_run();
    }

    fn sync_to_playhead(&mut self, _params: &C::Params, run: &mut Run<C::Store>) {
        self.watch.sync_to_playhead(run);
        self.own.sync_to_playhead(run);
    }

    fn check_run(&mut self, at: RunAt<'_, Self>, complete: bool) -> bool {
        let more = self.watch.check_run(at.run, complete);
        let known = (complete && !more).then(|| self.watch.report(at.run, Time::MAX));
        self.own.on_checked(at.params, known.as_ref());
        more
    }

    fn change_view(&mut self, run: &mut Run<C::Store>, code: &str) -> Result<(), String> {
        self.watch.pick(run, code)
    }

    fn on_intervention(&mut self) {
        self.watch.clear_selection();
    }

    fn intervention_label(params: &C::Params, input: &Input) -> String {
        C::intervention_label(Self::notation(params), &input.what)
    }

    fn log_lines(&self, at: RunAt<'_, Self>, between: (Time, Time)) -> Vec<LogLine> {
        self.watch.log_lines(at.run, between)
    }

    fn detail_log_lines(&self, at: RunAt<'_, Self>, between: (Time, Time)) -> Vec<LogLine> {
        self.watch.detail_log_lines(at.run, between)
    }

    fn describe(&self, at: RunAt<'_, Self>, target: &Target) -> Option<String> {
        let own = self.own.describe(at.params, at.run, target);
        own.or_else(|| self.watch.describe(at.run, target))
    }

    fn related_targets(&self, at: RunAt<'_, Self>, target: &Target) -> Vec<Target> {
        let mut related = self.own.related_targets(&self.known(at), target);
        related.extend(self.watch.related_targets(at.run, target));
        related
    }

    fn time_jumps(&self, at: RunAt<'_, Self>, target: &Target) -> Vec<TimeJump> {
        let mut moments = self.own.time_jumps(target);
        moments.extend(self.watch.time_jumps(at.run, target));
        moments
    }

    fn menu(&self, at: RunAt<'_, Self>, target: &Target) -> Vec<MenuItem> {
        let mut choices = self.own.menu(at.params, target);
        choices.extend(self.watch.menu(at.run, target));
        if !C::DRAWS_SERVERS {
            super::menu::hide_partition(&mut choices, target, Self::notation(at.params));
        }
        if let Some(commands) = C::server_commands(at.run, target) {
            choices.extend(commands);
        }
        choices
    }

    fn gesture_action(&self, at: RunAt<'_, Self>, trail: &[Point]) -> Option<Action> {
        if let Some(dragged) = self.own.drag_action(at.params, trail) {
            return Some(dragged);
        }
        let inside = self.watch.servers_inside(trail);
        let own = self.own.loop_action(at.params, inside).filter(|_| !inside.is_empty());
        own.or_else(|| self.watch.gesture_action(at.run, trail))
    }

    fn draw(&mut self, at: RunAt<'_, Self>, frame: Frame, into: &mut Scene) {
        let stage = DrawContext { params: at.params, run: at.run, watch: &mut self.watch };
        self.own.draw(stage, frame, into);
    }

    fn verdicts(&self, at: RunAt<'_, Self>) -> Vec<Verdict> {
        self.own.verdicts(at.params, &self.known(at))
    }

    fn metrics(&self, at: RunAt<'_, Self>) -> Vec<Metric> {
        self.own.metrics(at.params, &self.known(at))
    }

    fn headline(&self, at: RunAt<'_, Self>, verdicts: &[Verdict], metrics: &[Metric]) -> Headline {
        self.own.headline(at.params, &self.known(at), verdicts, metrics)
    }

    fn tasks(&self, at: RunAt<'_, Self>) -> Vec<(&'static str, bool)> {
        self.own.tasks(at.params, &self.known(at))
    }

    fn marks(&self, at: RunAt<'_, Self>) -> Vec<Mark> {
        self.known(at).marks()
    }

    fn text_alternative(&self, at: RunAt<'_, Self>) -> TextAlternative {
        let own = self.own.text_alternative(at.params);
        own.unwrap_or_else(|| self.watch.text_alternative(at.run))
    }

    #[cfg(feature = "files")]
    fn trace(&self, at: RunAt<'_, Self>, each: &mut dyn FnMut(&figure::TraceEvent)) {
        super::monitor::trace(at.run, each);
    }

    #[cfg(feature = "files")]
    fn history(&self, at: RunAt<'_, Self>) -> Vec<figure::HistoryEvent> {
        self.watch.history(at.run)
    }
}

/// Converts a client's note to the event that a fingerprint covers.
fn observed(note: ClientNote) -> ObservedEvent {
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
