//! The chapter's content as typed data: the glossary, the reference tables, and the map of
//! theorems and designs that the `layers` diagram draws.
//!
//! The crate holds only data and lookups. It never runs a simulation and never draws.

pub mod glossary;
pub mod layers;
pub mod reference;
