//! The three groups of questions that a [`Diagram`](crate::diagram::Diagram) answers about its run
//! up to a given time.

use crate::TraceEvent;
use crate::diagram::TimeJump;
use crate::knowledge::{Incomparable, Knowledge};
use crate::sketch::{Detail, Sketch};
use crate::{Action, Cue, Explanation, Headline, LogLine, Mark, MenuItem, Metric, Reason};
use crate::{OutcomeKind, TextAlternative, Verdict};
use machine::Time;
use scene::{Point, Target};

/// The words for a run's *finding*: what has happened, to whom, and with which numbers.
///
/// An implementation holds its diagram's enum `Finding`, and decides nothing itself. The texts
/// therefore describe the same event. They name only objects that the main picture shows.
pub trait Outcome {
    /// Returns the kind of the finding, by which the results of two runs are compared.
    fn kind(&self) -> OutcomeKind;
    /// Returns the kinds that the run's failures would have as findings. A graver finding hides them
    /// from the result, but "Why?" must still count the run as one that has them.
    fn failures(&self) -> Vec<OutcomeKind> {
        Vec::new()
    }
    /// Returns the measured harm that the result states, such as a latency or a cost, if its kind
    /// does not reflect that number. "Why?" also names a fault that makes it much larger.
    fn magnitude(&self) -> Option<f64> {
        None
    }
    /// Returns the id of the verdict on the property that the result is about, unless the result is
    /// only a measurement. "Why?" reports this property for the runs without a fault.
    fn property(&self) -> Option<&'static str> {
        self.headline().checked_property()
    }
    /// Returns the main result.
    fn headline(&self) -> Headline;
    /// Returns the time at which the picture shows the finding completely, unless the finding is
    /// that nothing has happened yet. The finding at that time must have the same moment.
    fn moment(&self) -> Option<Time>;
    /// Returns the plain answer to "Why?".
    fn reason(&self) -> Option<Reason>;
    /// Returns the setting that has caused the finding, with its cure, if there is one.
    fn explanation(&self) -> Option<Explanation> {
        None
    }
    /// Returns the caption for the picture at the finding's [moment](Self::moment).
    fn caption(&self) -> String {
        self.explanation().map_or_else(|| self.headline().sentence, |it| it.cause)
    }
}

/// The record of a run: its checks, its measurements and its events.
pub trait Account {
    /// Returns the verdict of each checked property.
    fn verdicts(&self) -> Vec<Verdict>;
    /// Returns the metrics.
    fn metrics(&self) -> Vec<Metric>;
    /// Returns the id of each task in the diagram's lesson, with true if the run has completed that
    /// task.
    fn tasks(&self) -> Vec<(&'static str, bool)> {
        Vec::new()
    }
    /// Returns the values that have a colour in the picture.
    fn colored_values(&self) -> Vec<crate::ColoredValue> {
        Vec::new()
    }
    /// Returns the content of the picture as a table, for assistive technology.
    fn text_alternative(&self) -> TextAlternative;
    /// Returns the sentences that narrate the run. They may be in any order.
    fn narrate(&self) -> Vec<Cue> {
        Vec::new()
    }
    /// Returns the sentences for the view with this index, if it shows another run than the main
    /// picture does.
    fn narrate_view(&self, _view: usize) -> Option<Vec<Cue>> {
        None
    }
    /// Returns the answers to the clients of the other runs that the main picture draws, in the order
    /// of their requests.
    fn other_answers(&self) -> Vec<crate::MilestoneResult> {
        Vec::new()
    }
    /// Returns the timeline marks, except those for interventions and violated verdicts.
    fn marks(&self) -> Vec<Mark> {
        Vec::new()
    }
    /// Returns the event log lines for notable events after `between.0`, up to and including
    /// `between.1`.
    fn log_lines(&self, between: (Time, Time)) -> Vec<LogLine>;
    /// Returns the log lines for routine events, such as message arrivals. They are requested only
    /// for the short interval of a single step.
    fn detail_log_lines(&self, _between: (Time, Time)) -> Vec<LogLine> {
        Vec::new()
    }
    /// Records the run for the view `sketch`, if it is a run of a protocol.
    fn sketch(&self, _detail: Detail) -> Option<Sketch> {
        None
    }
    /// Records all that the node with the id `node` can know about the run.
    ///
    /// # Errors
    /// Fails if the run has no such node or no such record.
    fn knowledge(&self, _node: &str) -> Result<Knowledge, Incomparable> {
        Err(Incomparable::NoRecord)
    }
    /// Calls `each` for every event of the trace, in order. No live figure needs this method or the
    /// three below, so their implementations start by requiring a part of [`crate::linking`].
    fn trace(&self, each: &mut dyn FnMut(&TraceEvent));
    /// Returns the verdicts that [`Self::verdicts`] lists in some runs, and merges in others.
    fn merged_verdicts(&self) -> Vec<Verdict> {
        Vec::new()
    }
    /// Starts the run of a store again, without interventions, for a caller that steps through it.
    fn stepper(&self) -> Option<Box<dyn crate::stepper::Stepper>> {
        None
    }
    /// Returns the clients' register history in order.
    fn history(&self) -> Vec<crate::HistoryEvent> {
        Vec::new()
    }
}

/// The objects in the picture at the playhead. A *target* identifies one of them.
pub trait Objects {
    /// Returns a full description of a target, if it has one.
    fn describe(&self, _target: &Target) -> Option<String> {
        None
    }
    /// Returns the targets to highlight together with `target`, such as an operation's messages or
    /// a message's operation.
    fn related_targets(&self, _target: &Target) -> Vec<Target> {
        Vec::new()
    }
    /// Returns the times that the reader can jump to from a target, such as a message's send time
    /// and arrival time.
    fn time_jumps(&self, _target: &Target) -> Vec<TimeJump> {
        Vec::new()
    }
    /// Returns the actions available on a target. The empty target means the whole figure.
    fn menu(&self, target: &Target) -> Vec<MenuItem>;
    /// Returns the action for a pointer trail over the most recently drawn scene, if any.
    fn gesture_action(&self, _trail: &[Point]) -> Option<Action> {
        None
    }
}
