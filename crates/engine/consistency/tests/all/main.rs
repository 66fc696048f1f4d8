//! Tests the checkers against oracles and example histories.

mod cycle;
mod every_model;
mod import;
mod oracle;
mod session;
mod thousands;
mod transactions;
mod witness;
mod workloads;
mod zones;
