//! Installs real databases, and tests the answers about them, for `cargo xtask test --real`.
//!
//! The folder `crates/xtask/real/` pins the versions of the servers and of their clients.

use crate::tool_path::{cache, which};
use crate::tools::{command, conda_install, npm_install, pip_install, run};
use anyhow::{Context, Result, ensure};
use std::fs::File;

const CONDA: &str = include_str!("../real/conda.txt");
const PATRONI: &str = include_str!("../real/requirements.txt");
const NPM: &str = include_str!("../real/package.json");
const NPM_LOCK: &str = include_str!("../real/package-lock.json");

/// The products whose members run in network namespaces. A proxy serves the others.
const IN_NAMESPACES: [&str; 3] = ["mysql", "postgres", "redis"];

/// Returns each conda environment as a product's id and its packages.
fn environments() -> impl Iterator<Item = (&'static str, &'static str)> {
    CONDA.lines().filter(|line| !line.starts_with('#')).filter_map(|line| line.split_once(' '))
}

/// Returns the ids of the products that have real servers.
#[must_use]
pub fn products() -> Vec<&'static str> {
    let mut products: Vec<_> = environments().map(|(product, _)| product).collect();
    products.dedup();
    products
}

/// Tests the `chosen` products one after the other, or all products if none is chosen.
///
/// # Errors
/// Fails on any system but Linux, if a tool or a privilege is missing, or if the servers contradict
/// an answer.
pub fn test(chosen: &[String]) -> Result<()> {
    ensure!(
        cfg!(target_os = "linux"),
        "the tests of real databases need Linux, for /proc and network namespaces; \
         run them in a Linux container or virtual machine"
    );
    let mut products = products();
    products.retain(|product| chosen.is_empty() || chosen.iter().any(|it| it == product));
    which("setpriv").context("the tests of real databases need setpriv, from util-linux")?;
    if products.iter().any(|it| IN_NAMESPACES.contains(it)) {
        check_privileges().context(
            "the tests of MySQL, PostgreSQL and Redis need the right to create user and network \
             namespaces, and to open /dev/net/tun; see \"Real databases\" in docs/contributing.md",
        )?;
    }
    npm_install("real/npm", "the databases' clients from npm", NPM, NPM_LOCK)?;
    products.retain(|it| test_product(it).inspect_err(|error| eprintln!("{error:#}")).is_err());
    ensure!(products.is_empty(), "the tests of these products failed: {}", products.join(", "));
    Ok(())
}

fn check_privileges() -> Result<()> {
    File::options()
        .read(true)
        .write(true)
        .open("/dev/net/tun")
        .context("cannot open /dev/net/tun")?;
    run(command("unshare").args(["--user", "--map-root-user", "--net", "true"]))
}

/// Installs a product's servers unless they are in the tool cache, and runs its test.
fn test_product(product: &str) -> Result<()> {
    let mut cargo = command("cargo");
    cargo.args(["run", "--quiet", "--example", "real", "--", product]);
    for (_, packages) in environments().filter(|it| it.0 == product) {
        let version = packages.split([' ', '=']).nth(1).context("a server has no version")?;
        let dir = cache().join(format!("real/{product}-{version}"));
        let description = format!("{product} {version} from conda-forge");
        conda_install(&dir, &description, &packages.replace(' ', "\n"))?;
        if product == "postgres" {
            pip_install(&dir, "Patroni from PyPI", PATRONI)?;
        }
        cargo.arg(format!("{version}={}", dir.join("bin").display()));
    }
    run(cargo.env("NODE_PATH", cache().join("real/npm/node_modules")))
}
