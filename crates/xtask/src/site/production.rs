//! Builds the production site.
//!
//! `trunk build` gives the same site. Trunk compiles `lab`, and its post-build hook then calls
//! [`complete`], which compiles whatever else it needs.

use super::modules::{self, ALL_PROGRAMS, WEB_PROFILE};
use super::{add_scripts, compile_command, dist, side_by_side, write_pages};
use crate::stamp::digest;
use crate::tools::{self, Requirement};
use crate::{files, licences};
use anyhow::{Context, Result, ensure};
use std::fs;
use std::path::Path;

/// Replaces the contents of `output` with the site. A failed build leaves them as they were.
pub(super) fn write(output: &Path) -> Result<()> {
    tools::check_installable(&[Requirement::Site])?;
    tools::install(&[Requirement::WasmTarget])?;
    println!("Step 1 of 3: compiling the modules and the command (nine tenths of a first build)");
    side_by_side(&[
        &|| compile_command().map(drop),
        &|| modules::compile(WEB_PROFILE, ALL_PROGRAMS).map(drop),
        &|| tools::install(&[Requirement::Site]),
    ])?;
    let staging = crate::root().join("target/site-staging");
    files::recreate(&staging)?;
    complete(&staging)?;
    files::recreate(output)?;
    files::copy_into(&staging, output)?;
    fs::remove_dir_all(&staging).with_context(|| staging.display().to_string())
}

/// Writes the whole site into a folder, in which it replaces any files of the same names.
///
/// # Errors
/// Fails if a build step fails.
pub fn complete(site: &Path) -> Result<()> {
    println!("Step 2 of 3: shrinking the modules (a minute or two)");
    modules::write_optimised(ALL_PROGRAMS, &site.join(modules::FOLDER))?;
    println!("Step 3 of 3: writing the pages and their pictures (about a minute)");
    add_scripts(site, licences::write)?;
    write_pages(site, None)
}

/// Checks that `trunk build` gives the site that is in [`dist`].
///
/// # Errors
/// Fails if Trunk fails, or if the two sites differ.
pub fn check_trunk() -> Result<()> {
    // A digest includes the folder's own name.
    let site = crate::root().join("target/trunk/dist");
    files::recreate(&site)?;
    let mut trunk = tools::command("trunk");
    modules::with_flags(&mut trunk).args(["build", "--dist"]).arg(&site);
    // Trunk refuses NO_COLOR=1, because it accepts only true and false.
    tools::run(trunk.env_remove("NO_COLOR"))?;
    fs::remove_file(site.join(".trunk-lock")).context("cannot delete Trunk's lock")?;
    let message = format!("{} differs from {}", site.display(), dist().display());
    ensure!(digest(&[site])? == digest(&[dist()])?, message);
    Ok(())
}
