//! Installs etcd and MongoDB, and checks their models against them, for `cargo xtask test --real`.
//!
//! The folder `crates/xtask/real/` pins the versions of the servers and of MongoDB's driver.

use crate::tool_path::{cache, which};
use crate::tools::{command, conda_install, npm_install, run};
use anyhow::{Context, Result, ensure};

const CONDA: &str = include_str!("../real/conda.txt");
const NPM: &str = include_str!("../real/package.json");
const NPM_LOCK: &str = include_str!("../real/package-lock.json");

/// Installs the servers unless they are in the tool cache, and runs the comparison.
///
/// # Errors
/// Fails on any system but Linux, if a tool is missing, or if the servers contradict a model.
pub fn test() -> Result<()> {
    ensure!(
        cfg!(target_os = "linux"),
        "the tests of real databases need Linux, because their proxy reads /proc; \
         run them in a Linux container or virtual machine"
    );
    which("setpriv").context("the tests of real databases need setpriv, from util-linux")?;
    npm_install("real/npm", "MongoDB's driver from npm", NPM, NPM_LOCK)
        .context("the tests of real databases need Node.js 20.19 or later with npm")?;
    let servers = cache().join("real/servers");
    conda_install(&servers, "etcd and MongoDB from conda-forge", CONDA)?;
    run(command("cargo")
        .args(["run", "--quiet", "--example", "real"])
        .env("REAL_PROGRAMS", servers.join("bin"))
        .env("NODE_PATH", cache().join("real/npm/node_modules")))
}
