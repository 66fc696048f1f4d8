//! The trait that a diagram of one replicated store implements.
//!
//! Only `config` and `outcome` are required methods. A *target* is an object in the picture that
//! a reader can point at. *Sampled* runs supply the curves on the sliders, and *auxiliary* runs
//! supply a diagram's other measurements.

use super::config::{ClusterConfig, Run};
use super::monitor::ClusterMonitor;
use super::narration::Narrator;
use super::report::ClusterReport;
use super::sample;
use super::sketch::ProductSketch;
use super::sketch::stores::StoredValues;
use super::store::ObservableStore;
use diagram_kit::parts::text;
use figure::curves::{Measure, Sample};
#[cfg(doc)]
use figure::diagram::{Diagram, Sampling};
use figure::diagram::{Preserved, TimeJump};
use figure::knowledge::{Incomparable, Knowledge};
use figure::sketch::{Detail, Sketch};
use figure::work_items::WorkItems;
use figure::{Action, Cue, Entry, Frame, MenuItem, Metric, TextAlternative, Verdict};
use machine::NodeSet;
use params::{Parameters, Warning};
use protocols::store::client::Outcome as ClientOutcome;
use scene::{Color, Playback, Point, Rect, Scene, Style, Target};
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
    /// False if the figure has no button for a partition, even after the reader selects servers.
    const HAS_PARTITION_BUTTON: bool = true;
    /// False if the result averages latencies over other runs. The world map then leaves out the
    /// latency of a single request, which would seem to contradict the result.
    const MAP_SHOWS_LATENCY: bool = true;
    /// True if a scenario can drive the store. Other diagrams have no stepper.
    const TAKES_SCENARIOS: bool = false;
    /// A diagram that takes scenarios sets this to [`stored_values`](super::stored_values).
    const STORED_VALUES: StoredValues<Self::Store> = |_, _, _, _| None;

    /// Returns the configuration of the run.
    fn config(params: &Self::Params) -> ClusterConfig<'_, Self::Store>;

    /// Builds the run. The default [`Self::sample`] does not call this method, so a diagram that
    /// adds faults here must override that one too.
    fn build_run(params: &Self::Params, inputs: Vec<Input>, events: u64) -> Run<Self::Store> {
        Self::config(params).run(inputs, events)
    }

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

    /// Adapts the steps of a script to a change that a reader made with a control.
    /// See [`Diagram::follow_script`].
    fn follow_script(opened: &Self::Params, present: &Self::Params, ev: &str) -> String {
        let _ = (opened, present);
        ev.to_owned()
    }

    /// Returns the quantities on the sliders' curves. See [`Sampling::measure`].
    fn measure(params: &Self::Params) -> Measure {
        let _ = params;
        sample::request_measure()
    }

    /// Turns a scenario into the one that is sampled. See [`Sampling::make_steady`].
    fn make_steady(params: &mut Self::Params, inputs: &mut Vec<Input>) {
        sample::make_steady(Self::config(params).servers, params, inputs);
    }

    /// Computes a sampled run. See [`Sampling::sample`].
    fn sample(params: &Self::Params, inputs: Vec<Input>, events: u64) -> Sample {
        let history = sample::history(&Self::config(params), inputs, events);
        history.map_or_else(Sample::new, |history| sample::request_shares(&history))
    }

    /// Prepares a sampled run to be shown. See [`Sampling::prepare`].
    fn prepare_sampled_run(
        shown: &Self::Params,
        params: &mut Self::Params,
        inputs: &mut Vec<Input>,
    ) {
        let _ = (shown, params, inputs);
    }

    /// Returns the sentences that narrate the run. See [`figure::Account::narrate`].
    fn narrate(&self, at: ClusterAt<'_, Self>) -> Vec<Cue> {
        Narrator::new(at.run, &at.report).all()
    }

    /// Returns a view's own sentences. See [`figure::Account::narrate_view`].
    fn narrate_view(at: ClusterAt<'_, Self>, view: usize) -> Option<Vec<Cue>> {
        let _ = (at, view);
        None
    }

    /// Returns the trace of a view's auxiliary run. See [`figure::diagram::Diagram::view_trace`].
    fn view_trace(params: &Self::Params, view: usize) -> Option<Vec<figure::TraceEvent>> {
        let _ = (params, view);
        None
    }

    /// Returns the outcomes in the other runs that the main picture draws.
    /// See [`figure::Account::other_answers`].
    fn other_outcomes(&self, at: ClusterAt<'_, Self>) -> Vec<ClientOutcome> {
        let _ = at;
        Vec::new()
    }

    /// Returns [`ClusterAt::sketch`], if the diagram offers a sketch.
    fn sketch(at: ClusterAt<'_, Self>, detail: Detail) -> Option<Sketch> {
        let _ = (at, detail);
        None
    }

    /// Returns the choices of the product that the store models, if any. Its sketch is concise.
    fn product_sketch(params: &Self::Params) -> Option<ProductSketch> {
        let _ = params;
        None
    }

    /// Returns false if the main picture and the narration give the clients no numbers.
    fn numbers_clients(params: &Self::Params) -> bool {
        let _ = params;
        true
    }

    /// Returns true if the durations of requests are the lesson, so that the sketch states them.
    fn teaches_latency(params: &Self::Params) -> bool {
        let _ = params;
        false
    }

    /// Returns [`ClusterAt::knowledge`], if the diagram offers a sketch.
    ///
    /// # Errors
    /// Fails if the run has no such node, or the diagram has no sketch.
    fn knowledge(at: ClusterAt<'_, Self>, node: &str) -> Result<Knowledge, Incomparable> {
        let _ = (at, node);
        Err(Incomparable::NoRecord)
    }

    /// Returns the verdicts on the checked properties.
    fn verdicts(&self, at: ClusterAt<'_, Self>) -> Vec<Verdict> {
        at.report.verdicts()
    }

    /// True if the diagram shows mechanisms that succeed by blocking a write. The result then keeps
    /// its tick when the client gives up that write.
    const BLOCKS_WRITES: bool = false;

    /// Returns false if the chosen protocol may violate the verdict `id` by design, so that the
    /// result may still have a tick.
    fn promises(params: &Self::Params, id: &str) -> bool {
        let _ = (params, id);
        true
    }

    /// Returns the metrics.
    fn metrics(&self, at: ClusterAt<'_, Self>) -> Vec<Metric> {
        at.report.metrics()
    }

    /// Decides the finding of the run. See [`Diagram::outcome`].
    fn outcome<'a>(&'a self, at: ClusterAt<'a, Self>) -> Box<dyn figure::Outcome + 'a>;

    /// Changes the colours that the caption gives to values, if the picture has its own. At first,
    /// `values` has the newest value and the results of stale reads.
    fn recolor_values(&self, report: &ClusterReport<'_>, values: &mut Vec<figure::ColoredValue>) {
        let _ = (report, values);
    }

    /// Returns the id of each task in the lesson, with true if the run has completed that task.
    fn tasks(&self, at: ClusterAt<'_, Self>) -> Vec<(&'static str, bool)> {
        let _ = at;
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

    /// Takes over the results that `other` has derived from the new run. See [`Diagram::take_results`].
    fn take_results(&mut self, other: &mut Self) {
        let _ = other;
    }

    /// Updates the diagram's own state after the playhead has moved or the run before it has
    /// changed.
    fn sync_to_playhead(&mut self, run: &Run<Self::Store>) {
        let _ = run;
    }

    /// Receives the report on the whole run once checking has finished, and `None` until then.
    fn on_checked(&mut self, params: &Self::Params, report: Option<&ClusterReport<'_>>) {
        let _ = (params, report);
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

    /// Draws the view that `frame` requests.
    fn draw(&mut self, mut context: DrawContext<'_, Self>, frame: Frame, scene: &mut Scene) {
        scene.rect(scene.bounds(), 0.0, Style::fill(Color::Surface));
        context.draw_view(frame.view, scene.bounds(), frame.zoom, scene);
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
    fn related_targets(&self, report: &ClusterReport<'_>, target: &Target) -> Vec<Target> {
        let _ = (report, target);
        Vec::new()
    }

    /// Returns the times associated with one of the diagram's own targets. See
    /// [`figure::Objects::time_jumps`].
    fn time_jumps(&self, target: &Target) -> Vec<TimeJump> {
        let _ = target;
        Vec::new()
    }

    /// Returns the actions for one of the diagram's own targets.
    fn menu(&self, params: &Self::Params, target: &Target) -> Vec<MenuItem> {
        let _ = (params, target);
        Vec::new()
    }

    /// Returns the action that a menu item performs in place of its usual one, if there is one.
    fn replacement_action(
        params: &Self::Params,
        run: &Run<Self::Store>,
        item: &MenuItem,
    ) -> Option<Action> {
        let _ = (params, run, item);
        None
    }

    /// Returns the commands for a server, which precede the shared actions in its menu.
    fn server_commands(run: &Run<Self::Store>, target: &Target) -> Option<Vec<MenuItem>> {
        let _ = (run, target);
        None
    }

    /// Describes an intervention: `crash A`.
    fn intervention_label(names: NodeNames, intervention: &Intervention) -> String {
        text::intervention(names, intervention)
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

    /// Adds the diagram's own facts to the text alternative of the cluster.
    fn extend_text_alternative(at: ClusterAt<'_, Self>, table: &mut TextAlternative) {
        let _ = (at, table);
    }

    /// Returns the text alternative, if the diagram shows more than the cluster.
    fn text_alternative(&self, params: &Self::Params) -> Option<TextAlternative> {
        let _ = params;
        None
    }
}

/// A store's run up to one time, which is `report.now`.
pub struct ClusterAt<'a, C: ClusterDiagram> {
    /// The diagram's parameters.
    pub params: &'a C::Params,
    /// The run.
    pub run: &'a Run<C::Store>,
    /// The results of the run up to that time.
    pub report: ClusterReport<'a>,
}

impl<C: ClusterDiagram> Clone for ClusterAt<'_, C> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<C: ClusterDiagram> Copy for ClusterAt<'_, C> {}

/// The input for drawing a diagram of a replicated store.
pub struct DrawContext<'a, C: ClusterDiagram> {
    /// The diagram's parameters.
    pub params: &'a C::Params,
    /// The run.
    pub run: &'a Run<C::Store>,
    /// The monitor, which holds the state at the playhead and draws the shared views.
    pub monitor: &'a mut ClusterMonitor,
    /// The state of the playback.
    pub play: Playback<'a>,
}

impl<C: ClusterDiagram> DrawContext<'_, C> {
    /// Draws a [`shared_view`](crate::cluster::shared_view) of the run into `area`.
    pub fn draw_view(&mut self, view: usize, area: Rect, zoom: f32, scene: &mut Scene) {
        self.monitor.draw_view(self.run, (view, area, zoom), self.play, scene);
    }
}
