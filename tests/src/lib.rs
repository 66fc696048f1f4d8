//! Support code for the tests that span several crates. It is never part of the product.
//!
//! The tests are in `tests/`. Tests that need the built site or a browser are ignored by default,
//! and `cargo xtask test` includes them.

pub mod book;
pub mod browser;
pub mod byzantine_support;
pub mod clients;
pub mod declarations;
pub mod faults;
pub mod interface;
pub mod quorum_load;
pub mod regions;
pub mod runs;
pub mod script;
pub mod site;
pub mod threads;
pub mod txn;

/// Runs the code blocks of the recipes as doc tests.
#[cfg(doctest)]
#[allow(rustdoc::invalid_codeblock_attributes, reason = "the manual marks shell blocks `no-run`")]
#[doc = include_str!("../../docs/recipes.md")]
struct Recipes;
