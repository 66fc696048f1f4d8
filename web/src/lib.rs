//! The browser bindings that every diagram's module has: the [`Player`] class that a page drives, and
//! the canvas painter.
//!
//! This is the only crate that uses browser APIs. It contains no protocols, layouts or lesson
//! texts. It forwards calls to a [`figure::Figure`], and converts the results to JavaScript values.

mod catalogue;
mod js;
mod paint;
mod player;

pub use catalogue::{load_catalogue, select_catalogue};
pub use js::{to_js, to_js_or_undefined};
pub use paint::paint;
pub use player::{Player, after_opening, entries, run, run_hash};
