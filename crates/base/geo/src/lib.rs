//! Regions, the round-trip times between them, and speed-of-light lower bounds on latency.
//!
//! A [`Matrix`] holds measured, illustrative or pasted round-trip times in whole microseconds, so a
//! simulation can use it. Distances are floating-point numbers and are meant for display. This
//! crate never depends on a protocol, reads a file at run time or measures a network.

mod city;
mod distance;
mod matrix;
mod rtt;

mod link;
mod partial;
mod paste;
mod topology;

pub use city::{CITIES, City};
pub use distance::{Coordinates, Medium};
pub use link::NAME_MAX;
pub use matrix::{Matrix, Region, Source};
pub use partial::{REGIONS_MAX, RTT_MAX_MS};
pub use paste::RttTable;
pub use rtt::{OneWayDelay, Rtt};
pub use topology::Topology;
