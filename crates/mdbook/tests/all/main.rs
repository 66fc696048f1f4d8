//! The preprocessor's library, through its public interface.

mod sketches;
mod steps;
mod stories;
