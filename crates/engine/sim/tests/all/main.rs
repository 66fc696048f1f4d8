//! Clocks and time travel in the simulator.

mod clocks;
mod time_travel;
