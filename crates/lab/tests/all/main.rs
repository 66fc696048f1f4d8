//! Comparisons, metrics, shrinking and exports of whole runs.

mod compare;
mod exports;
mod metrics;
mod shrink;
mod shrink_losses;
