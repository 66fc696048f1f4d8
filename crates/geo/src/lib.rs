//! Regions, the round-trip times between them, and how fast light is.
//!
//! A [`Matrix`] holds measured, illustrative or pasted round-trip times in whole microseconds; a
//! run may be made from it. Distances are floats and are for display. This crate sees no protocol,
//! reads no file and measures nothing.

mod city;
mod distance;
mod matrix;
mod rtt;

mod compact;
mod paste;
mod table;
mod topology;

pub use city::{CITIES, City};
pub use distance::{Medium, Place};
pub use matrix::{Matrix, Region, Source};
pub use paste::{REGIONS_MAX, RTT_MAX_MS};
pub use rtt::{OneWay, Rtt};
pub use table::{HEAD_LINES, LINES_MAX, NAME_MAX};
pub use topology::Topology;
