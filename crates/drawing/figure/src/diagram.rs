//! The [`Diagram`] trait, which each diagram implements, and the types that its methods take.
//!
//! A *run* is one simulated execution, and the *playhead* is the time in it that a figure shows.
//! An *intervention*, or *input*, is a timed change to the run, such as a crash. A *target* is an
//! object in the picture. A slider's *curve* charts a measure over many *sampled* runs.

use crate::curves::{Measure, Sample};
use crate::entry::Entry;
use crate::report::{Mark, MarkKind};
use crate::run::{InputOf, Notation, Run};
use crate::work_items::WorkItems;
use crate::{Account, Fingerprint, Frame, Milestone, Objects, Outcome};
use i18n::tr;
use machine::Time;
use params::{Parameters, Warning};
use scene::{Playback, Scene};

/// A time that the reader can jump to, and the label of its button.
pub type TimeJump = (Time, &'static str);

/// Returns the jumps to a message's send time and to its arrival (or loss) time.
pub fn message_jumps((sent, ended): (Time, Time)) -> Vec<TimeJump> {
    vec![(sent, tr!("Go to when it was sent")), (ended, tr!("Go to when it arrived"))]
}

/// The behaviour that is specific to one diagram: building, checking, describing and drawing runs.
///
/// [`Figure`](crate::Figure) owns the parameters and the run, and calls these
/// methods. The implementing value holds any other state, such as a checker, values cached for the
/// playhead, or the reader's selection.
pub trait Diagram: Sized + 'static {
    /// The diagram's catalogue entry.
    const ENTRY: &'static Entry;
    /// The diagram's parameters.
    type Params: Parameters;
    /// The kind of run that the diagram shows.
    type Run: Run;
    /// The way in which runs are sampled, if the diagram's sliders have curves.
    const SAMPLING: Option<Sampling<Self>> = None;
    /// The ids of the parameters that are network conditions, such as the message loss. They can
    /// change the outcome of a [script](Diagram::is_scripted).
    const CONDITIONS: &'static [&'static str] = &[];

    /// Returns the notation for interventions in a run with these parameters.
    fn notation(params: &Self::Params) -> NotationOf<Self>;
    /// Builds a run from a plan.
    fn build_run(plan: RunPlan<'_, Self>) -> Self::Run;
    /// Replaces `run` with the run of a new plan. An implementation may reuse unchanged parts.
    fn rebuild_run(plan: RunPlan<'_, Self>, run: &mut Self::Run) {
        *run = Self::build_run(plan);
    }
    /// Creates the diagram's state for a new figure.
    fn new(params: &Self::Params) -> Self;

    /// Returns the fingerprint of the messages and results in the computed part of a run.
    fn fingerprint(params: &Self::Params, run: &Self::Run) -> Fingerprint;

    /// Returns the trace of the run that a view shows, if it is an auxiliary run. The verdicts, the
    /// history and the main run's metrics then say nothing about that view.
    fn view_trace(_params: &Self::Params, _view: usize) -> Option<Vec<crate::TraceEvent>> {
        None
    }

    /// Adjusts parameters that constrain each other, and returns a warning for each adjustment.
    fn normalize(_params: &mut Self::Params) -> Vec<Warning> {
        Vec::new()
    }

    /// Updates the parameters that follow from a reader's change from `before` to `after`, such as
    /// the switches that a preset implies. [`Diagram::normalize`] runs afterwards.
    fn propagate_change(_before: &Self::Params, _after: &mut Self::Params) {}

    /// Completes a change that a reader made with a control, after [`Diagram::normalize`]. It does not
    /// apply to a permalink, whose settings must keep selecting the same run.
    fn follow_control(_before: &Self::Params, _after: &mut Self::Params) {}

    /// Returns the steps of a script that was opened with the settings `opened`, after a control has
    /// changed them. The steps `ev` have the syntax of a link.
    fn follow_script(_opened: &Self::Params, _present: &Self::Params, ev: &str) -> String {
        ev.to_owned()
    }

    /// Checks that an intervention is valid at all in a run with these parameters.
    ///
    /// # Errors
    /// Returns the reason why the intervention is not allowed.
    fn check_intervention(
        _params: &Self::Params,
        _input: &InputOf<Self::Run>,
    ) -> Result<(), String> {
        Ok(())
    }

    /// Returns true if the run's configuration depends on its interventions, so that the run must
    /// be built again when they change.
    fn depends_on_inputs(_params: &Self::Params) -> bool {
        false
    }

    /// Returns how much of the run survives a change of parameters from `before` to `after`.
    fn preserved_on_change(_before: &Self::Params, _after: &Self::Params) -> Preserved {
        Preserved::Inputs
    }

    /// Returns true if all requests are interventions, so that they form a script.
    fn is_scripted(_params: &Self::Params) -> bool {
        false
    }

    /// Returns the events up to `at.now` for which the steps of a script wait. They must come from
    /// the run alone, because the run need not be checked.
    fn milestones(_at: RunAt<'_, Self>) -> Vec<Milestone> {
        Vec::new()
    }

    /// Resets the diagram's state after the run has been rebuilt.
    fn on_new_run(&mut self, _params: &Self::Params) {}

    /// Takes over what `other` has derived from a checked run that has just become this diagram's
    /// run, so that it is not computed again. [`Diagram::on_new_run`] has been called.
    fn take_results(&mut self, _other: &mut Self) {}

    /// Updates the diagram's state after the playhead has moved or the run before it has changed.
    fn sync_to_playhead(&mut self, _params: &Self::Params, _run: &mut Self::Run) {}

    /// Checks about one slice of the newly computed events. Returns true while work remains.
    /// `complete` is true if the run will produce no more events.
    fn check_run(&mut self, _at: RunAt<'_, Self>, _complete: bool) -> bool {
        false
    }

    /// Advances the auxiliary runs, whose measurements appear next to the main run, by about
    /// `events` events. Returns true while work remains.
    fn work_auxiliary(
        &mut self,
        _params: &Self::Params,
        _run: &mut Self::Run,
        _events: u32,
    ) -> bool {
        false
    }

    /// Returns the auxiliary work as items that workers can compute, if it can be divided.
    fn work_items(&mut self, _params: &Self::Params) -> Option<&mut dyn WorkItems> {
        None
    }

    /// Changes the view according to a code that the diagram defines. It may move the playhead.
    ///
    /// # Errors
    /// Returns a message if the code is invalid.
    fn change_view(&mut self, _run: &mut Self::Run, code: &str) -> Result<(), String> {
        Err(tr!("There is no {code}."))
    }

    /// Updates the diagram's state after the reader has intervened in the run.
    fn on_intervention(&mut self) {}

    /// Returns a short description of an intervention, such as `crash A`.
    fn intervention_label(params: &Self::Params, input: &InputOf<Self::Run>) -> String;

    /// Draws one view of the run at the playhead into an empty scene of the frame's size.
    fn draw(&mut self, at: RunAt<'_, Self>, frame: Frame, play: Playback<'_>, into: &mut Scene);
    /// Returns the timeline marks for the reader's interventions.
    fn intervention_marks(&self, at: RunAt<'_, Self>) -> Vec<Mark> {
        let notation = Self::notation(at.params);
        let mark = |input: &InputOf<Self::Run>| {
            let label = Self::intervention_label(at.params, input);
            Mark { at: notation.time_of(input), kind: MarkKind::Act, label }
        };
        at.run.inputs().iter().map(mark).collect()
    }

    /// Decides the finding of the run up to `at.now`, which need not be the playhead.
    fn outcome<'a>(&'a self, at: RunAt<'a, Self>) -> Box<dyn Outcome + 'a>;
    /// Returns the record of the run up to `at.now`.
    fn account<'a>(&'a self, at: RunAt<'a, Self>) -> Box<dyn Account + 'a>;
    /// Returns the objects in the picture. `at.now` is the playhead.
    fn objects<'a>(&'a self, at: RunAt<'a, Self>) -> Box<dyn Objects + 'a>;
}

/// A diagram's interventions in time order.
pub type Inputs<D> = Vec<InputOf<<D as Diagram>::Run>>;

/// The functions that supply the curves of a diagram's sliders.
pub struct Sampling<D: Diagram> {
    /// Returns the quantities on the curves.
    pub measure: fn(&D::Params) -> Measure,
    /// Turns a scenario into the one that is sampled, which has steady traffic and the same faults.
    /// Settings that cannot affect the measure may be reset, so that changing them keeps the
    /// sample. A second call must change nothing.
    pub make_steady: fn(&mut D::Params, &mut Inputs<D>),
    /// Computes a run that is never drawn or rewound, and returns one value for each quantity.
    pub sample: fn(RunPlan<'_, D>) -> Sample,
    /// Prepares a sampled run to replace the run whose settings are the first argument. It restores
    /// the settings that `make_steady` has reset, and adds the interventions that the seed determines.
    pub prepare: fn(&D::Params, &mut D::Params, &mut Inputs<D>),
}

/// The notation for a diagram's interventions.
pub type NotationOf<D> = <<D as Diagram>::Run as Run>::Notation;

/// The inputs from which a run is built.
pub struct RunPlan<'a, D: Diagram> {
    /// The parameter values.
    pub params: &'a D::Params,
    /// The reader's interventions in time order.
    pub inputs: Vec<InputOf<D::Run>>,
    /// The maximum number of events in the run.
    pub events: u64,
}

/// A run and its parameters, viewed at one point in time.
pub struct RunAt<'a, D: Diagram> {
    /// The parameter values.
    pub params: &'a D::Params,
    /// The run.
    pub run: &'a D::Run,
    /// The playhead time. In a query about the whole run, it is the end of the computed part.
    pub now: Time,
}

impl<D: Diagram> Clone for RunAt<'_, D> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<D: Diagram> Copy for RunAt<'_, D> {}

/// The part of a run that survives a change of parameters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Preserved {
    /// The whole run, because only the view has changed.
    Run,
    /// The reader's interventions and the playhead time.
    Inputs,
    /// Nothing: the run restarts without interventions.
    Nothing,
}
