//! The parts of the diagram `layers` that its map, its workbench and its scripted runs share: the
//! parameters, the targets, the unit of time, the network and the menu of a simulated run.

mod menu;
mod network;
pub mod params;
pub mod target;

use i18n::tr;
use machine::Time;
use scene::number;

pub use menu::{DELAY_STEPS, run_menu};
pub use network::{fastest_delay, network};

/// One step: the longest time that a timely message takes.
pub const STEP: Time = Time::s(1);

/// Formats a duration in steps.
pub fn steps(time: Time) -> String {
    let count = number::decimal(time.as_us() as f64 / STEP.as_us() as f64, 1);
    // The number has a decimal place, so it always takes the plural.
    tr!("{count} steps")
}
