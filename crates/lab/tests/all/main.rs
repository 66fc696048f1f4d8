//! Comparisons, metrics, shrinking and exports of whole runs.

mod compare;
mod readouts;
mod real_histories;
mod shrink;
mod written;
