//! The trait that a diagram of one replicated store implements, and the adapter that turns it into
//! a complete diagram.

use super::design::{Design, Run};
use super::legend::LEGEND;
use super::report::{CONVERGED, Known};
use super::store::Watched;
use super::watch::{VIEWS, Watch};
use crate::kit::parts::words;
use figure::diagram::{At, Diagram, Keeps, Moment, Plan};
use figure::fingerprint::{Fingerprint, Observed};
use figure::units::Units;
use figure::{
    Action, Choice, Entry, FeedLine, Frame, Gesture, Mark, Reading, TextAlternative, Verdict,
};
use machine::{NodeSet, Time};
use params::{Declared, Issue};
use protocols::store::client::Server;
use protocols::store::client::{ClientNote, Op, Outcome};
use scene::{Point, Scene, Target};
use sim::{Input, Intervention, Names};

/// The parts that are specific to one diagram of a replicated store. The implementing value holds
/// the diagram's own measurements, such as the results of auxiliary runs.
pub trait Clustered: Default + 'static {
    /// The diagram's entry in the catalogue.
    const ENTRY: &'static Entry;
    /// The diagram's parameters.
    type Params: Declared;
    /// The store that the diagram runs.
    type Store: Watched;

    /// Returns the configuration of the run.
    fn design(params: &Self::Params) -> Design<'_, Self::Store>;

    /// Adjusts parameters that conflict with each other, and returns a warning for each change.
    fn settle(params: &mut Self::Params) -> Vec<Issue> {
        let _ = params;
        Vec::new()
    }

    /// Returns the verdicts on the checked properties.
    fn verdicts(&self, params: &Self::Params, known: &Known<'_>) -> Vec<Verdict> {
        let _ = params;
        known.verdicts()
    }

    /// Returns the metrics.
    fn readout(&self, params: &Self::Params, known: &Known<'_>) -> Vec<Reading> {
        let _ = params;
        known.readout()
    }

    /// Returns the id of each of [`Entry::tasks`], with true if the run has completed that task.
    fn tasks(&self, params: &Self::Params, known: &Known<'_>) -> Vec<(&'static str, bool)> {
        let _ = (params, known);
        Vec::new()
    }

    /// Returns the part of the run that survives a parameter change.
    /// See [`Diagram::preserved_on_change`].
    fn keeps(before: &Self::Params, after: &Self::Params) -> Keeps {
        let _ = (before, after);
        Keeps::Inputs
    }

    /// Resets the diagram's own state when a new run begins.
    fn reset(&mut self) {
        *self = Self::default();
    }

    /// Updates the diagram's own state after the playhead has moved or the run before it has
    /// changed.
    fn look(&mut self, run: &Run<Self::Store>) {
        let _ = run;
    }

    /// Receives the report on the whole run once checking has finished, and `None` until then.
    fn judged(&mut self, params: &Self::Params, known: Option<&Known<'_>>) {
        let _ = (params, known);
    }

    /// Advances the auxiliary runs, and returns true if work remains.
    /// See [`Diagram::work_auxiliary`].
    fn refine(&mut self, params: &Self::Params, events: u32) -> bool {
        let _ = (params, events);
        false
    }

    /// Returns the auxiliary work that can be done elsewhere. See [`Diagram::work_items`].
    fn units(&mut self, params: &Self::Params) -> Option<&mut dyn Units> {
        let _ = params;
        None
    }

    /// Applies text that the reader has pasted. See [`Diagram::paste_samples`].
    ///
    /// # Errors
    /// Returns a message that lists the ignored parts, or explains why nothing was accepted.
    fn paste(params: &mut Self::Params, text: &str) -> Result<String, String> {
        let _ = (params, text);
        Err("Nothing can be pasted here.".to_owned())
    }

    /// Draws the views that `frame` requests.
    fn draw(&mut self, stage: Stage<'_, Self>, frame: Frame, into: &mut Scene) {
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
    fn related(&self, known: &Known<'_>, target: &Target) -> Vec<Target> {
        let _ = (known, target);
        Vec::new()
    }

    /// Returns the times associated with one of the diagram's own targets. See
    /// [`Diagram::time_jumps`].
    fn moments(&self, target: &Target) -> Vec<Moment> {
        let _ = target;
        Vec::new()
    }

    /// Returns the actions for one of the diagram's own targets.
    fn menu(&self, params: &Self::Params, target: &Target) -> Vec<Choice> {
        let _ = (params, target);
        Vec::new()
    }

    /// Returns the action for a loop drawn around the replicas `inside`. With `None`, the loop
    /// partitions the network.
    fn circled(&self, params: &Self::Params, inside: NodeSet) -> Option<Action> {
        let _ = (params, inside);
        None
    }

    /// Returns the action for dragging one of the diagram's own objects along `trail`. For a trail
    /// of one point, the result shows whether a draggable object is at that point.
    fn dragged(&self, params: &Self::Params, trail: &[Point]) -> Option<Action> {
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
pub struct Stage<'a, C: Clustered> {
    /// The diagram's parameters.
    pub params: &'a C::Params,
    /// The run.
    pub run: &'a Run<C::Store>,
    /// The monitor, which holds the state at the playhead and draws the shared views.
    pub watch: &'a mut Watch,
}

/// Returns a catalogue entry with the views, legend, gesture and properties that all diagrams of a
/// store share. See [`Entry::of`].
pub const fn entry<C: Clustered>(id: &'static str, number: u8) -> Entry {
    let plain = Entry::of::<Over<C>>(id, number);
    let plain = Entry { history: true, gesture: Gesture::Loop, claims: &[CONVERGED], ..plain };
    Entry { views: VIEWS, legend: LEGEND, ..plain }
}

/// The adapter that implements [`Diagram`] for a [`ClusterDiagram`], by adding the shared views,
/// menus, gestures and text.
pub struct Over<C> {
    watch: Watch,
    own: C,
}

impl<C: Clustered> Over<C> {
    fn known<'a>(&'a self, at: At<'a, Self>) -> Known<'a> {
        self.watch.known(at.run, at.now)
    }
}

impl<C: Clustered> Diagram for Over<C> {
    const ENTRY: &'static Entry = C::ENTRY;
    type Params = C::Params;
    type Run = Run<C::Store>;

    fn notation(params: &C::Params) -> Names {
        C::design(params).names()
    }

    fn run(plan: Plan<'_, Self>) -> Run<C::Store> {
        C::design(plan.params).run(plan.inputs, plan.events)
    }

    fn new(params: &C::Params) -> Self {
        Self { watch: Watch::new(C::design(params).servers), own: C::default() }
    }

    fn fingerprint(_params: &C::Params, run: &Run<C::Store>) -> Fingerprint {
        let history = run.record().record.history.iter();
        run.messages().with(history.map(|&(at, note)| (at, observed(note))))
    }

    fn settle(params: &mut C::Params) -> Vec<Issue> {
        C::settle(params)
    }

    fn allows(params: &C::Params, input: &Input) -> Result<(), String> {
        let Intervention::Command { node, code } = input.what else { return Ok(()) };
        let design = C::design(params);
        let takes = u64::from(node.0) >= design.servers || design.server.takes(node, code);
        takes.then_some(()).ok_or_else(|| format!("{node} is no client, and is asked for nothing."))
    }

    fn keeps(before: &C::Params, after: &C::Params) -> Keeps {
        C::keeps(before, after)
    }

    fn refine(&mut self, params: &C::Params, _run: &mut Run<C::Store>, events: u32) -> bool {
        self.own.refine(params, events)
    }

    fn units(&mut self, params: &C::Params) -> Option<&mut dyn Units> {
        self.own.units(params)
    }

    fn paste(params: &mut C::Params, text: &str) -> Result<String, String> {
        C::paste(params, text)
    }

    fn reset(&mut self, params: &C::Params) {
        self.watch = Watch::new(C::design(params).servers);
        self.own.reset();
    }

    fn look(&mut self, _params: &C::Params, run: &mut Run<C::Store>) {
        self.watch.look(run);
        self.own.look(run);
    }

    fn follow(&mut self, at: At<'_, Self>, complete: bool) -> bool {
        let more = self.watch.follow(at.run, complete);
        let known = (complete && !more).then(|| self.watch.known(at.run, Time::MAX));
        self.own.judged(at.params, known.as_ref());
        more
    }

    fn turn(&mut self, run: &mut Run<C::Store>, code: &str) -> Result<(), String> {
        self.watch.pick(run, code)
    }

    fn acted(&mut self) {
        self.watch.let_go();
    }

    fn label(params: &C::Params, input: &Input) -> String {
        words::intervention(Self::notation(params), &input.what)
    }

    fn tell(&self, at: At<'_, Self>, between: (Time, Time)) -> Vec<FeedLine> {
        self.watch.tell(at.run, between)
    }

    fn tell_all(&self, at: At<'_, Self>, between: (Time, Time)) -> Vec<FeedLine> {
        self.watch.tell_all(at.run, between)
    }

    fn describe(&self, at: At<'_, Self>, target: &Target) -> Option<String> {
        let own = self.own.describe(at.params, at.run, target);
        own.or_else(|| self.watch.describe(at.run, target))
    }

    fn related(&self, at: At<'_, Self>, target: &Target) -> Vec<Target> {
        let mut related = self.own.related(&self.known(at), target);
        related.extend(self.watch.related(at.run, target));
        related
    }

    fn moments(&self, at: At<'_, Self>, target: &Target) -> Vec<Moment> {
        let mut moments = self.own.moments(target);
        moments.extend(self.watch.moments(at.run, target));
        moments
    }

    fn menu(&self, at: At<'_, Self>, target: &Target) -> Vec<Choice> {
        let mut choices = self.own.menu(at.params, target);
        choices.extend(self.watch.menu(at.run, target));
        choices
    }

    fn gesture(&self, at: At<'_, Self>, trail: &[Point]) -> Option<Action> {
        if let Some(dragged) = self.own.dragged(at.params, trail) {
            return Some(dragged);
        }
        let inside = self.watch.inside(trail);
        let own = self.own.circled(at.params, inside).filter(|_| !inside.is_empty());
        own.or_else(|| self.watch.gesture(at.run, trail))
    }

    fn draw(&mut self, at: At<'_, Self>, frame: Frame, into: &mut Scene) {
        let stage = Stage { params: at.params, run: at.run, watch: &mut self.watch };
        self.own.draw(stage, frame, into);
    }

    fn verdicts(&self, at: At<'_, Self>) -> Vec<Verdict> {
        self.own.verdicts(at.params, &self.known(at))
    }

    fn readout(&self, at: At<'_, Self>) -> Vec<Reading> {
        self.own.readout(at.params, &self.known(at))
    }

    fn tasks(&self, at: At<'_, Self>) -> Vec<(&'static str, bool)> {
        self.own.tasks(at.params, &self.known(at))
    }

    fn marks(&self, at: At<'_, Self>) -> Vec<Mark> {
        self.known(at).marks()
    }

    fn text_alternative(&self, at: At<'_, Self>) -> TextAlternative {
        let own = self.own.text_alternative(at.params);
        own.unwrap_or_else(|| self.watch.text_alternative(at.run))
    }

    #[cfg(feature = "files")]
    fn trace(&self, at: At<'_, Self>, each: &mut dyn FnMut(&figure::TraceEvent)) {
        super::watch::trace(at.run, each);
    }

    #[cfg(feature = "files")]
    fn history(&self, at: At<'_, Self>) -> Vec<figure::Happened> {
        self.watch.history(at.run)
    }
}

/// Converts a client's note to the event that a fingerprint covers.
fn observed(note: ClientNote) -> Observed {
    match note {
        ClientNote::Invoked(id, Op::Read(key)) => Observed::ReadInvoked { client: id.client, key },
        ClientNote::Invoked(id, Op::Write(key, value)) => {
            Observed::WriteInvoked { client: id.client, key, value: value.into() }
        }
        ClientNote::Returned(id, outcome) => {
            let client = id.client;
            match outcome {
                Outcome::Written => Observed::Written { client },
                Outcome::Read(value, _) => Observed::Read { client, value: value.into() },
                Outcome::Refused => Observed::Refused { client },
                Outcome::Unknown => Observed::Unknown { client },
            }
        }
    }
}
