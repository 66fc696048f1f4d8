//! Installs the programs in which `cargo xtask test --hosts` tests the recipes of docs/books.md.
//!
//! The folder `crates/xtask/hosts/` pins their versions. mdBook is a dependency of the tests.

use crate::tool_path::cache;
use crate::tools::{announce, command, npm_install, run};
use anyhow::{Context, Result};
use std::fs;
use std::path::PathBuf;

/// MyST, React, reveal.js and Vite.
const NPM: &str = include_str!("../hosts/package.json");
const NPM_LOCK: &str = include_str!("../hosts/package-lock.json");

/// MkDocs Material, and Sphinx with myst-parser and Furo.
const REQUIREMENTS: &str = include_str!("../hosts/requirements.txt");

/// Returns the folder that holds the hosts' npm packages.
#[must_use]
pub fn node_modules() -> PathBuf {
    cache().join("hosts/npm/node_modules")
}

/// Returns the folders that hold the hosts' commands.
#[must_use]
pub fn command_folders() -> [PathBuf; 2] {
    [python_environment().join("bin"), node_modules().join(".bin")]
}

/// Installs the hosts into the tool cache, unless the pinned versions are already there.
///
/// # Errors
/// Fails if Node.js or Python is missing, or if a package cannot be installed.
pub fn install() -> Result<()> {
    npm_install("hosts/npm", "MyST, React, reveal.js and Vite from npm", NPM, NPM_LOCK)
        .context("the host tests need Node.js 20.19 or later with npm")?;
    python_packages().context("the host tests need Python 3.11 or later with the module venv")
}

fn python_environment() -> PathBuf {
    cache().join("hosts/python")
}

fn python_packages() -> Result<()> {
    let dir = python_environment();
    // Written last, so that an interrupted installation is repeated.
    let done = dir.join("installed");
    if fs::read_to_string(&done).is_ok_and(|installed| installed == REQUIREMENTS) {
        return Ok(());
    }
    announce("MkDocs Material and Sphinx from PyPI", || {
        run(command("python3").args(["-m", "venv", "--clear"]).arg(&dir))?;
        let requirements = dir.join("requirements.txt");
        fs::write(&requirements, REQUIREMENTS)?;
        let mut pip = command(&dir.join("bin/pip").to_string_lossy());
        run(pip.args(["install", "--quiet", "--no-deps", "--requirement"]).arg(requirements))?;
        fs::write(&done, REQUIREMENTS).context("cannot record the Python installation")
    })
}
