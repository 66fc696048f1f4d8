//! The interface between a diagram and its users: a page, the command line or a test.
//!
//! Callers drive a [`Figure`]. Each diagram implements [`diagram::Diagram`] on top of a
//! [`run::Run`], and the figure calls that implementation. An [`Entry`]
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
mod example;
mod fact;
mod fault;
pub mod fingerprint;
pub mod guidance;
mod headline;
mod highlight;
mod kinds;
pub mod knowledge;
mod legend;
mod link_inputs;
mod live;
mod measurement;
pub mod metric;
mod milestone;
mod mistakes;
pub mod names;
pub mod narration;
pub mod notes;
mod offer;
mod outcome_kind;
pub mod panes;
pub mod performer;
mod queries;
pub mod report;
mod retired;
pub mod run;
pub mod sketch;
mod slider_names;
pub mod target;
mod verdict;
mod view;
pub mod wire;
pub mod work_items;

pub mod claim;
pub mod export;
pub mod image;
pub mod linking;
pub mod stepper;

use params::Warning;

pub use crate::action::{Action, ActionId, Adjustment, InterventionRecord, MenuItem, MenuLevel};
pub use crate::alt_text::alt_text;
pub use crate::cause::{Basis, Cause};
pub use crate::entry::{Chart, Claim, Clock, Curve, Entry, Gesture, PasteBox};
pub use crate::example::{Example, NO_EXAMPLE};
pub use crate::export::{
    Access, HistoryEvent, HistoryEventKind, TraceEvent, TraceKind, TraceMessage,
};
pub use crate::fact::Fact;
pub use crate::fault::{FaultKind, FaultSetting};
pub use crate::fingerprint::Fingerprint;
pub use crate::headline::{Cure, Explanation, Headline, Tone};
pub use crate::kinds::{CueKind, FactKind};
pub use crate::legend::{LEGEND_SAMPLE_SIZE, LegendSymbol, concat_legends};
pub use crate::live::{
    Change, Director, FaultReport, FaultTest, Figure, PlaybackCommand, PlaybackState, Reaction,
    Removal, SufficientFault, second_link,
};
pub use crate::live::{FIRST_VERSION, Former};
pub use crate::measurement::{MeasuredValue, Measurement};
pub use crate::milestone::{Milestone, MilestoneId, MilestoneResult};
pub use crate::mistakes::unknown_diagram;
pub use crate::narration::{Cue, KeyMessage, Narration, Reason, sentences};
pub use crate::offer::Offer;
pub use crate::outcome_kind::OutcomeKind;
pub use crate::panes::{Pane, PaneChoice, PaneTab};
pub use crate::queries::{Account, Objects, Outcome};
pub use crate::report::{
    ColoredValue, LogLine, Mark, MarkKind, Metric, Report, ScenarioStatus, TextAlternative,
    ValueRole, Verdict, VerdictStatus,
};
pub use crate::retired::Retired;
pub use crate::target::{CausalTarget, FocusTarget, RunTarget, Server, ServerPair};
pub use crate::view::{MAIN_VIEW, View};
pub use crate::work_items::WorkItems;

/// Asserts in a development build that a change of parameters has caused no warning. The diagrams
/// call this function, because their own crate is compiled without debug assertions.
#[track_caller]
pub fn debug_assert_ok(result: &Result<(), Warning>) {
    debug_assert!(result.is_ok(), "{result:?}");
}

/// The size of a picture and the view that it shows.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Frame {
    /// The width in CSS pixels.
    pub width: f32,
    /// The height in CSS pixels.
    pub height: f32,
    /// The view's index from [`Entry::view_index`].
    pub view: usize,
    /// The time span of views with a time axis, as a multiple of their default span.
    pub zoom: f32,
}
