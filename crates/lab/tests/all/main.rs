//! Metrics, shrinking and exports of whole runs.

mod readouts;
mod shrink;
mod written;
