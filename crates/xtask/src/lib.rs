//! Code shared by `cargo xtask` and the browser tests: tool installation and the site build.
//!
//! The crate installs and runs programs, and reads and writes files. It depends on no diagram and
//! no protocol.

// On any other system the library is empty, and the program says what to do.
#![cfg(unix)]

use std::env;
use std::path::PathBuf;

pub mod chromium;
pub mod engine;
pub mod files;
pub mod hosts;
pub mod licences;
pub mod platform;
pub mod process_group;
pub mod real;
pub mod served_site;
pub mod site;
pub mod stamp;
pub mod tool_path;
pub mod tools;

pub use server;

/// Returns the folder in which the tests pack their release. `cargo xtask dist` has another.
#[must_use]
pub fn tested_release() -> PathBuf {
    root().join("target/tested-release")
}

/// Returns the workspace root: the nearest folder at or above the current one that holds
/// Trunk.toml.
///
/// The root is found at run time, because clones that share a target folder also share this
/// executable.
#[must_use]
pub fn root() -> PathBuf {
    let here = env::current_dir().unwrap_or_default();
    let root = here.ancestors().find(|folder| folder.join("Trunk.toml").is_file());
    root.unwrap_or(&here).to_path_buf()
}
