//! The interface between a diagram and its users: a page, the command line or a test.
//!
//! Callers drive a [`Figure`]. Each diagram implements [`diagram::Diagram`] on top of a
//! [`run::Run`], and [`live::LiveFigure`] turns that implementation into a figure. An [`Entry`]
//! holds a diagram's static description and opens links to it.
//!
//! A *link* is a diagram's id with its settings, such as `cap?mode=cp&seed=7`, and determines one
//! run. A *script* is a link's list of timed requests. A slider's *curve* charts a measure across
//! the slider's range, from a *sample* of seeded runs at each value.
//!
//! This crate never depends on a protocol or on a particular diagram, and it does no I/O.

pub mod action;
mod alt_text;
mod cause;
pub mod curves;
pub mod diagram;
pub mod entry;
mod fact;
pub mod fingerprint;
pub mod guidance;
mod headline;
mod highlight;
mod legend;
mod link_inputs;
pub mod live;
pub mod metric;
mod milestone;
pub mod names;
pub mod narration;
pub mod report;
pub mod run;
pub mod target;
mod verdict;
mod view;
pub mod wire;
pub mod work_items;

#[cfg(feature = "files")]
pub mod export;
#[cfg(feature = "files")]
pub mod image;

use machine::Time;
use params::{Link, ShortHash, Warning};
use scene::{Point, Scene, Target};

pub use crate::action::{Action, ActionId, Adjustment, InterventionRecord, MenuItem, MenuLevel};
pub use crate::alt_text::alt_text;
pub use crate::cause::{Basis, Cause};
pub use crate::entry::{Chart, Claim, Clock, Curve, Entry, Gesture, PasteBox, page_text};
#[cfg(feature = "files")]
pub use crate::export::{
    Access, HistoryEvent, HistoryEventKind, TraceEvent, TraceKind, TraceMessage,
};
pub use crate::fact::Fact;
pub use crate::fingerprint::Fingerprint;
pub use crate::headline::{Cure, Explanation, Headline, Tone};
pub use crate::legend::{LEGEND_SAMPLE_SIZE, LegendSymbol, concat_legends};
pub use crate::milestone::{Milestone, MilestoneId, MilestoneResult};
pub use crate::narration::{Cue, Narration, Reason, sentences};
pub use crate::report::{
    ColoredValue, LogLine, Mark, MarkKind, Metric, Report, TextAlternative, ValueRole, Verdict,
    VerdictStatus,
};
pub use crate::target::{CausalTarget, FocusTarget, RunTarget, Server, ServerPair};
pub use crate::view::View;
pub use crate::work_items::WorkItems;

/// The longest time at the start of a run in which its system counts as starting up.
const START_UP_MAX: Time = Time::s(1);

/// Asserts in a development build that a change of parameters has caused no warning. The diagrams
/// call this function, because their own crate is compiled without debug assertions.
#[track_caller]
pub fn debug_assert_ok(result: &Result<(), Warning>) {
    debug_assert!(result.is_ok(), "{result:?}");
}

/// The size of a picture and the views that it shows.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Frame {
    /// The width in CSS pixels.
    pub width: f32,
    /// The height in CSS pixels.
    pub height: f32,
    /// The view's index from [`Entry::view_index`], or `None` to draw all views together.
    pub view: Option<usize>,
    /// The time span of views with a time axis, as a multiple of their default span.
    pub zoom: f32,
}

/// A running instance of a diagram: its parameters, its run and a playhead on that run.
///
/// The run is computed ahead of the playhead, one slice at a time ([`Figure::work`]). The playhead
/// moves freely over the computed part. An intervention, such as a crash, happens at the playhead,
/// and everything after it is computed again.
pub trait Figure {
    /// Returns the catalogue entry of the diagram.
    fn entry(&self) -> &'static Entry;
    /// Returns the value of the parameter `id` in link syntax, or `None` for an unknown id.
    fn param_value(&self, id: &str) -> Option<String>;
    /// Sets one parameter from text in link syntax and recomputes the run. Unreadable text changes
    /// nothing.
    ///
    /// # Errors
    /// Returns a warning if the value is invalid, if it was replaced by the nearest valid value, or
    /// if the change removed interventions.
    fn set_param(&mut self, id: &str, text: &str) -> Result<(), Warning>;
    /// Sets one parameter as a reader's control does. Unlike [`Figure::set_param`], it keeps the
    /// scene: the steps of a script wait for each other, and the playhead follows the outcome.
    fn adjust(&mut self, id: &str, text: &str) -> Adjustment;
    /// Returns the curve of the selected slider for the present settings. Returns `None` if the diagram
    /// has no measure, or if the settings do not fit in a link.
    fn curves(&mut self) -> Option<&mut curves::Curves>;
    /// Chooses the sliders that can have the curve, in place of the visible ones.
    fn choose_curves(&mut self, ids: Vec<String>);
    /// Selects the slider whose curve the small chart and the view "Many runs" show.
    fn enlarge_curve(&mut self, id: &str);
    /// Returns the id of the slider whose curve the view "Many runs" shows.
    fn enlarged_curve(&mut self) -> Option<&'static str>;
    /// Returns the link to this run, which holds its parameters and interventions. With
    /// `with_moment`, it also holds the playhead time.
    fn link(&self, with_moment: bool) -> Link;
    /// Returns the link to share. It carries the run's fingerprint once the run is computed.
    fn permalink(&self, with_moment: bool) -> Link {
        let fingerprint = self.fingerprint().map(|run| ShortHash::of(run.bits()));
        Link { fingerprint, ..self.link(with_moment) }
    }
    /// Returns true if the link's text reads back as the same settings. Only a link that exceeds a
    /// limit does not.
    fn fits_in_link(&self) -> bool;
    /// Returns the warning that the computed run differs from its link's fingerprint, if any.
    fn replay_warning(&self) -> Option<&Warning> {
        self.warnings().iter().find(|warning| warning.key == fingerprint::KEY)
    }
    /// Returns the warnings about the opened link, followed by those about the run.
    fn warnings(&self) -> &[Warning];

    /// Computes and checks about `events` more events. Returns true while work remains.
    fn work(&mut self, events: u32) -> bool;
    /// Advances the auxiliary runs, whose measurements appear next to the main run, by about
    /// `events` events. Returns true while work remains.
    ///
    /// Call this after [`Figure::work`] has finished. Sweeps skip it.
    fn work_auxiliary(&mut self, events: u32) -> bool;
    /// Returns the auxiliary work as items that workers can compute from the link alone. Returns
    /// `None` if there is no such work, or if the settings do not fit in a link.
    fn work_items(&mut self) -> Option<&mut dyn WorkItems>;
    /// Returns the time of the playhead.
    fn now(&self) -> Time;
    /// Returns the end time of the run, or the playhead time while the end is unknown.
    fn end(&self) -> Time;
    /// Returns the time up to which the run is computed.
    fn computed_until(&self) -> Time;
    /// Returns a good time for a static image of the computed run. That is shortly after the first
    /// violation, or else past the middle, when a fault has usually occurred and is not yet over.
    ///
    /// The picture may still be almost empty at the start of the run. A violation there yields to a
    /// later time that shows a violation too, unless a fault or an intervention precedes it.
    fn representative_time(&self) -> Time {
        let (end, marks) = (self.end(), self.report().marks);
        let one_percent = Time::us(end.as_us() / 100);
        let is_cause =
            |mark: &&Mark| matches!(mark.kind, MarkKind::Cut | MarkKind::Crash | MarkKind::Act);
        let start_up = (one_percent * 20).min(START_UP_MAX);
        let earliest = marks.iter().find(is_cause).map_or(start_up, |mark| mark.at.min(start_up));
        let mut violations = marks.iter().filter(|mark| mark.kind == MarkKind::Verdict);
        let first = violations.clone().next().filter(|_| !self.entry().keeps_violations);
        let violation = violations.find(|mark| mark.at >= earliest).or(first);
        let time = violation.map_or(one_percent * 55, |mark| mark.at + one_percent * 2);
        // Between two steps, a picture is in motion.
        let nearest_step = Time::s((time + Time::ms(500)).as_us() / Time::s(1).as_us());
        end.min(if matches!(self.entry().clock, Clock::Steps(_)) { nearest_step } else { time })
    }
    /// Moves the playhead to `to`, but not past [`Figure::computed_until`].
    fn seek(&mut self, to: Time);
    /// Moves the playhead forward or backward by one event.
    fn step(&mut self, forward: bool);
    /// Computes the rest of the run and returns its hash, which is the same on every machine.
    fn hash(&mut self) -> u64;
    /// Returns the fingerprint of the whole run, once [`Figure::work`] has computed all of it.
    fn fingerprint(&self) -> Option<Fingerprint>;
    /// Returns the number of events computed so far.
    fn event_count(&self) -> u64;

    /// Applies a reader's action at the playhead.
    ///
    /// # Errors
    /// Returns a warning, and changes nothing, if an intervention is not possible now. Also returns
    /// a warning for an invalid view code, or for a value as in [`Figure::set_param`].
    fn apply_action(&mut self, action: &Action) -> Result<(), Warning>;
    /// Returns the run's interventions in time order.
    fn interventions(&self) -> Vec<InterventionRecord>;
    /// Removes the intervention at `index` and recomputes the run without it.
    fn remove_intervention(&mut self, index: usize);
    /// Returns a full description of a target, such as a message's content and its operation.
    fn describe(&self, target: &Target) -> Option<String>;
    /// Sets the targets to highlight in later scenes. Related targets are highlighted too.
    ///
    /// The target `sign:ID` selects everything drawn with that legend symbol. If any target has the
    /// form `past:TARGET`, everything except those targets is dimmed. The form `focus:TARGET` gives
    /// a target a frame, but not its related targets.
    fn set_highlights(&mut self, targets: Vec<Target>);
    /// Returns the actions that a reader can take on a target. At most three of them are on the
    /// menu's first level.
    fn menu(&self, target: &Target) -> Vec<MenuItem>;
    /// Returns the action for a pointer trail over the most recently drawn scene, if any.
    ///
    /// The trail is a loop around replicas, the path of a drag, or the latest move of a pan
    /// ([`Gesture::Pan`]). If a trail of a single point gives an action, a touch at that point
    /// grabs the object under it.
    fn gesture_action(&self, trail: &[Point]) -> Option<Action>;

    /// Clears `into` and draws the run at the playhead.
    fn draw(&mut self, frame: Frame, into: &mut Scene);
    /// Returns the verdicts, metrics and task progress at the playhead, and the timeline marks.
    fn report(&self) -> Report;
    /// Returns the narration of the computed part of the run. It does not depend on the playhead.
    fn narration(&self) -> Narration;
    /// Returns the plain answer to "Why?" about the result at the playhead, if there is one.
    fn reason(&self) -> Option<Reason>;
    /// Returns the event log lines since the previous call, oldest first. After a forward
    /// [`step`](Figure::step), the lines also cover routine events such as message arrivals.
    fn take_log_lines(&mut self) -> Vec<LogLine>;
    /// Returns the content of the picture as a table, for assistive technology.
    fn text_alternative(&self) -> TextAlternative;
    /// Calls `each` for every event of the trace, in order. Live figures in a page do not use it.
    #[cfg(feature = "files")]
    fn trace(&self, each: &mut dyn FnMut(&TraceEvent));
    /// Returns the clients' register history in order. It is empty if the diagram has no registers.
    #[cfg(feature = "files")]
    fn history(&self) -> Vec<HistoryEvent>;
}
