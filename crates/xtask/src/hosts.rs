//! Installs the *hosts*: the book and site generators in which `cargo xtask test --hosts` tests
//! the embedding instructions of docs/books.md.
//!
//! The folder `crates/xtask/hosts/` pins their versions. mdBook is a dependency of the tests.

use crate::tool_path::cache;
use crate::tools::{conda_install, npm_install, pip_install};
use anyhow::Result;
use std::path::PathBuf;

/// Docusaurus, KaTeX, MathJax, React, reveal.js, Vite and VitePress.
/// MathJax stays at version 3, which the recipe of MkDocs Material loads.
const NPM: &str = include_str!("../hosts/package.json");
const NPM_LOCK: &str = include_str!("../hosts/package-lock.json");

/// The Python of MkDocs and Sphinx, from conda-forge. The system's can be too old for Sphinx.
const PYTHON: &str = "python=3.15.1\npip";

/// MkDocs Material, MyST, and Sphinx with myst-parser and Furo.
const REQUIREMENTS: &str = include_str!("../hosts/requirements.txt");

/// Quarto and Typst, from conda-forge.
const CONDA: &str = include_str!("../hosts/conda.txt");

/// Returns the conda environment that holds Quarto and Typst. Quarto works only through
/// `micromamba run`, which sets its variables.
#[must_use]
pub fn conda_environment() -> PathBuf {
    cache().join("hosts/quarto")
}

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
/// Fails if Node.js or micromamba is missing, or if a package cannot be installed.
pub fn install() -> Result<()> {
    npm_install("hosts/npm", "Docusaurus, Vite and the other hosts from npm", NPM, NPM_LOCK)?;
    conda_install(&python_environment(), "Python from conda-forge", PYTHON)?;
    pip_install(&python_environment(), "MkDocs Material, MyST and Sphinx from PyPI", REQUIREMENTS)?;
    conda_install(&conda_environment(), "Quarto from conda-forge", CONDA)
}

fn python_environment() -> PathBuf {
    cache().join("hosts/python-packages")
}
