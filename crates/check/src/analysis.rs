//! Measurements and closed forms that do not need a search of a history.

pub mod clocks;
pub mod convergence;
pub mod evidence;
pub mod measure;
pub mod mining;
pub mod pbs;
pub mod quality;
pub mod quorum;
