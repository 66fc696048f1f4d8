//! Measurements and closed-form results that need no search over a history.

pub mod clocks;
pub mod convergence;
pub mod evidence;
pub mod mining;
pub mod pbs;
pub mod quality;
pub mod quorum;
pub mod statistics;
