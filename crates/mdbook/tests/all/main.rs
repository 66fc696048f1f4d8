//! The preprocessor's library, through its public interface.

mod notes;
mod panes;
mod ranges;
mod released_chapter;
mod scenarios;
mod site_copy;
mod sketches;
mod source_map;
mod steps;
mod stories;
mod words;
