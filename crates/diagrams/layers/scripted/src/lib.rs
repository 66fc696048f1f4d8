//! The *scripted* runs: short exchanges that decide no value, and whose main picture is their
//! sequence. `isolation` and `merkle` each implement `Script`, and the other modules serve both.

pub mod isolation;
mod journal;
pub mod merkle;
mod query;
mod sketch;

use diagram_kit::parts::text;
use figure::run::{Run, SimRun};
use figure::sketch::{Look, Sketch, Value};
use figure::{
    Account, Cue, Explanation, Fingerprint, Headline, MenuItem, Metric, Outcome, OutcomeKind,
    Reason, RunTarget, Verdict,
};
use i18n::tr;
use journal::Journal;
use layers_shared::STEP;
use layers_shared::params::Params;
use layers_shared::run_menu;
use machine::{Machine, NodeId, Time};
use query::Query;
use scene::Target;
use sim::{Input, NodeNames, Setup};
pub use sketch::Picture;
use std::fmt::Debug;

/// The notes of a run, each with its time and its process.
type Notes<N> = [(Time, NodeId, N)];

/// The words and the checks of a protocol whose whole state is durable.
trait Script:
    Machine<Msg: Debug, Note: Debug, Disk = Option<<Self as Machine>::State>> + 'static
{
    fn names(&self) -> NodeNames;
    fn look(&self, node: NodeId, state: &Self::State) -> Look;
    /// Returns a message's circle and its contents in words.
    fn message(&self, msg: &Self::Msg) -> (Value, String);
    /// Returns the label of a client's message, if the bar of its request does not explain it.
    fn label(_msg: &Self::Msg) -> &'static str {
        ""
    }
    /// Returns true if a message is drawn only when it is lost or held.
    fn is_routine(_msg: &Self::Msg) -> bool {
        false
    }
    /// Adds the clients' requests to a sketch.
    fn add_requests(&self, _notes: &Notes<Self::Note>, _sketch: &mut Sketch) {}
    fn introduction(&self) -> String;
    fn cue(&self, at: Time, node: NodeId, note: &Self::Note) -> Cue;
    fn verdicts(&self, notes: &Notes<Self::Note>) -> Vec<Verdict>;
    fn metrics(&self, notes: &Notes<Self::Note>) -> Vec<Metric>;
    fn conclusion(&self, notes: &Notes<Self::Note>) -> Conclusion;
}

/// The words for the finding of a run.
#[derive(Default)]
struct Conclusion {
    kind: OutcomeKind,
    headline: Headline,
    moment: Option<Time>,
    /// The answer to "Why?", and the id of the process that it concerns.
    mechanism: Option<(String, String)>,
    explanation: Option<Explanation>,
}

impl Outcome for Conclusion {
    fn kind(&self) -> OutcomeKind {
        self.kind.clone()
    }

    fn headline(&self) -> Headline {
        self.headline.clone()
    }

    fn moment(&self) -> Option<Time> {
        self.moment
    }

    fn reason(&self) -> Option<Reason> {
        let (text, process) = self.mechanism.as_ref()?;
        Some(Reason::new(self.headline.verdict?, text, vec![RunTarget::Process(process).into()]))
    }

    fn explanation(&self) -> Option<Explanation> {
        self.explanation.clone()
    }
}

/// A run of any script.
pub trait ScriptedRun: Run<Notation = NodeNames> {
    /// Returns the fingerprint of the run.
    fn fingerprint(&self) -> Fingerprint;
    /// Returns the finding of the run up to `now`.
    fn outcome(&self, now: Time) -> Box<dyn Outcome>;
    /// Returns the verdicts, the metrics and the narration of the run up to `now`.
    fn account(&self, now: Time) -> Box<dyn Account + '_>;
    /// Returns the actions for a target.
    fn menu(&self, target: &Target) -> Vec<MenuItem>;
}

impl<S: Script> ScriptedRun for SimRun<S, Journal<S>> {
    fn fingerprint(&self) -> Fingerprint {
        self.message_fingerprint()
    }

    fn outcome(&self, now: Time) -> Box<dyn Outcome> {
        Box::new(self.setup().machine.conclusion(&journal::notes(self.record(), now)))
    }

    fn account(&self, now: Time) -> Box<dyn Account + '_> {
        Box::new(Query { run: self, now })
    }

    fn menu(&self, target: &Target) -> Vec<MenuItem> {
        run_menu(self.playhead(), self.setup(), self.setup().machine.names(), target)
    }
}

fn start<S: Script>(
    params: &Params,
    mut setup: Setup<S>,
    inputs: Vec<Input>,
    events: u64,
) -> Box<dyn ScriptedRun> {
    (setup.inputs, setup.limits.events) = (inputs, events);
    let run = SimRun::new(setup, STEP * params.length, STEP, Journal::<S>::default());
    Box::new(run.ending_after(STEP, journal::last_event))
}

/// Returns the name of a process, as its lane shows it.
fn name(names: NodeNames, node: NodeId) -> String {
    match node.0.checked_sub(names.servers) {
        Some(index) => tr!("Client {number}", number = index + 1),
        None => text::name(names, node),
    }
}
