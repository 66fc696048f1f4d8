//! The dependencies between the workspace's packages. A package is named by its folder.

use anyhow::{Context, Result, ensure};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use xtask::tools::command;

/// The folders of each package's dependencies, including those of its tests.
pub(super) struct Packages(pub(super) BTreeMap<String, Vec<String>>);

impl Packages {
    pub(super) fn read() -> Result<Self> {
        let mut cargo = command("cargo");
        let output = cargo.args(["metadata", "--no-deps", "--format-version=1"]).output()?;
        ensure!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        let metadata: Value = serde_json::from_slice(&output.stdout)?;
        let root = metadata["workspace_root"].as_str().context("Cargo names no workspace")?;
        let relative = |path: &Path| Some(path.strip_prefix(root).ok()?.to_str()?.to_owned());
        let packages =
            metadata["packages"].as_array().into_iter().flatten().filter_map(|package| {
                let folder = relative(Path::new(package["manifest_path"].as_str()?).parent()?)?;
                let paths =
                    package["dependencies"].as_array()?.iter().filter_map(|it| it["path"].as_str());
                Some((folder, paths.filter_map(|path| relative(Path::new(path))).collect()))
            });
        Ok(Self(packages.collect()))
    }

    /// Returns the packages in a folder, and all that depend on them.
    pub(super) fn affected_by(&self, folder: &str) -> BTreeSet<&str> {
        let names = self.0.keys().map(String::as_str);
        let mut pending: Vec<_> = names.filter(|it| Path::new(it).starts_with(folder)).collect();
        let mut affected = BTreeSet::new();
        while let Some(package) = pending.pop() {
            if affected.insert(package) {
                let users = self.0.iter().filter(|(_, used)| used.iter().any(|it| it == package));
                pending.extend(users.map(|(user, _)| user.as_str()));
            }
        }
        affected
    }
}
