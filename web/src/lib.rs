//! The browser bindings: the [`Player`] class that a page drives, the classes that its workers use,
//! and the canvas painter.
//!
//! This is the only crate that uses browser APIs. It contains no protocols, layouts or lesson
//! texts. It forwards calls to a [`figure::Figure`] or to the crate `lab`, and converts the results
//! to JavaScript values.

#[cfg(feature = "bench")]
mod bench;
mod catalogue;
mod js;
#[cfg(feature = "lab")]
mod lab;
mod paint;
mod player;

#[cfg(feature = "bench")]
pub use bench::{BareRun, RewindableRun};
pub use catalogue::{load_catalogue, select_catalogue};
pub use js::to_js;
#[cfg(feature = "lab")]
pub use lab::{Animation, Compare, Exploring, Shrink, Sweep, Whole};
pub use paint::paint;
pub use player::{Player, entries, run, run_hash};
