//! Comparisons, metrics, shrinking, exports and animations of whole runs.

mod compare;
mod exports;
mod metrics;
mod shrink;
mod shrink_losses;
mod slides;
