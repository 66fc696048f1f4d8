//! Tests the checkers against oracles and example histories.

mod cycle;
mod oracle;
mod outside;
mod session;
mod transactions;
mod witness;
