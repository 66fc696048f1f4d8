//! The preprocessor's library, through its public interface.

mod fifteen_figures;
mod guesses;
mod notes;
mod panes;
mod ranges;
mod scenarios;
mod site_copy;
mod sketches;
mod source_map;
mod starts;
mod steps;
mod stories;
mod words;
