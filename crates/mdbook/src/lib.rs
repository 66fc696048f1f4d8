//! Expands the `bivalent` code blocks in Markdown into figures. The mdBook preprocessor and the
//! site's chapter both use this library.
//!
//! A block such as
//!
//! ````text
//! ```bivalent
//! cap?mode=ap&seed=7
//! caption = "A write that one side never saw"
//! expect = "linearizable: violated"
//! ```
//! ````
//!
//! becomes a live figure in HTML output. In every other format, it becomes a static image with a
//! caption and a link. The expansion never writes a file: it embeds images as data URLs, or passes
//! them to a [`HostPage`].

mod block;
mod caption;
mod claim;
mod comparison;
mod controls;
#[cfg(test)]
mod ending_tests;
mod error;
mod expansion;
mod language;
mod links;
mod markdown;
mod markup;
mod mistakes;
mod numbering;
mod output;
mod pictures;
#[cfg(feature = "command")]
pub mod preprocessor;
mod ranges;
mod reference;
mod run;
#[cfg(feature = "command")]
mod site_copy;
mod source_map;
mod statements;
mod steps;
mod story;
mod word_address;
mod words;

pub use block::{BOOK_SWITCHES, KEEP_TIMES};
pub use error::BlockError;
pub use expansion::{expand, expand_in};
pub use numbering::FigureCount;
pub use output::{HostPage, OutputTarget, Site};
pub use source_map::SourceMap;
pub use steps::{BlockStep, parse as parse_steps};
pub use word_address::WordAddress;
