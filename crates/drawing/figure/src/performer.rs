//! The interface through which a figure has its link's scenario performed again.
//!
//! The crate `scenario` implements it. A program without that crate keeps a link's times.

use crate::Entry;
use params::Link;
use std::sync::OnceLock;

/// Returns the performer for an opened link, or `None` if its text is no scenario of the diagram.
pub type Compiler = fn(&'static Entry, &Link) -> Option<Box<dyn Performer>>;

/// The compiler with which this program opens [edited](Link::is_edited) links.
pub static COMPILER: OnceLock<Compiler> = OnceLock::new();

/// Performs one scenario.
pub trait Performer {
    /// Performs the scenario with the settings of `wanted`. It derives settings such as the run's
    /// length again, unless their ids are among the reader's `own`. Returns `None` if the text is
    /// invalid even with its author's settings.
    fn perform(&self, wanted: &Link, own: &[String]) -> Option<Performed>;
    /// Performs the scenario with the settings of the opened link, which is `edited` as it was written.
    /// Returns `None` if the text is invalid, or if the edit has changed the interventions.
    fn perform_edited(&self, edited: &Link) -> Option<Performed>;
    /// Returns true if the text compiles, although its author's own run misses an expectation.
    fn fails_as_written(&self) -> bool;
}

/// A scenario's run under a reader's settings.
pub struct Performed {
    /// The settings, the interventions and the time of `show`.
    pub link: Link,
    /// Sentences about what happened in place of the author's outcome. Their ids are marked.
    pub deviation: Option<String>,
}
