//! The chapter's content as typed data: errata, the glossary, definitions of metrics, the reference
//! tables, the tours, and the simplifications of each diagram.
//!
//! The crate holds only data and lookups. It never runs a simulation and never draws.

pub mod atlas;
pub mod errata;
pub mod glossary;
pub mod layers;
pub mod measures;
pub mod reference;
pub mod simplifications;

use serde::Serialize;

/// A common misconception and its correction, as shown to the reader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Erratum {
    /// The misconception.
    pub said: &'static str,
    /// The correction.
    pub right: &'static str,
    /// The source of the correction.
    pub source: &'static str,
}
