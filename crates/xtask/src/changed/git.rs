//! Asks Git for the changes since a commit.

use anyhow::{Context, Result, ensure};
use std::collections::BTreeSet;
use std::fs;
use xtask::tools::command;

/// The texts of a file before and after a change. A missing or binary file is empty.
#[derive(Default)]
pub(super) struct Versions {
    pub(super) old: String,
    pub(super) new: String,
}

fn git(arguments: &[&str]) -> Result<String> {
    let output = command("git").args(arguments).output().context("--changed needs Git")?;
    let error = String::from_utf8_lossy(&output.stderr);
    ensure!(output.status.success(), "git {} failed: {}", arguments.join(" "), error.trim());
    Ok(String::from_utf8(output.stdout)?)
}

/// Returns the last commit that `base` and the checkout have in common.
pub(super) fn common_commit(base: &str) -> Result<String> {
    Ok(git(&["merge-base", "--end-of-options", base, "HEAD"])?.trim().to_owned())
}

/// Returns the files that were changed, added or removed since a commit, whether committed or not.
pub(super) fn changed_files(commit: &str) -> Result<BTreeSet<String>> {
    let tracked = git(&["diff", "--name-only", "--no-renames", "-z", commit])?;
    let untracked = git(&["ls-files", "--others", "--exclude-standard", "-z"])?;
    Ok((tracked + &untracked).split_terminator('\0').map(str::to_owned).collect())
}

pub(super) fn versions(commit: &str, file: &str) -> Versions {
    Versions {
        old: git(&["show", &format!("{commit}:{file}")]).unwrap_or_default(),
        new: fs::read_to_string(xtask::root().join(file)).unwrap_or_default(),
    }
}
