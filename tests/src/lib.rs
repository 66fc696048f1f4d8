//! What the tests that need more than one crate share.
//!
//! The tests stand in `tests/`; those that need the built site or a browser are ignored unless
//! asked for, as `cargo xtask test` does.

pub mod book;
pub mod browser;
pub mod clients;
pub mod faults;
pub mod interface;
pub mod liars;
pub mod regions;
pub mod runs;
pub mod script;
pub mod seeds;
pub mod site;
pub mod threads;
pub mod txn;
