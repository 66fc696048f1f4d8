//! The programs that come from the operating system: Node.js, the browsers, pandoc and codespell.

use super::{Requirement, announce, command, is_root, output, run};
use crate::platform::Platform;
use crate::tool_path::which;
use anyhow::{Context, Result, ensure};

/// The major version of the oldest supported Node.js.
const NODE_MIN: u32 = 26;

/// Checks that npm and a supported Node.js are installed.
pub(super) fn check_node() -> Result<()> {
    check_node_version(output("node", &["--version"]).as_deref())?;
    which("npm").map(drop).context("npm is missing. It comes with Node.js: https://nodejs.org")
}

/// Checks the output of `node --version`, which is `None` if Node.js is missing.
fn check_node_version(version: Option<&str>) -> Result<()> {
    let major = version.and_then(|it| it.trim_start_matches('v').split('.').next()?.parse().ok());
    ensure!(
        major >= Some(NODE_MIN),
        "Node.js {NODE_MIN} or later is needed (found: {}). Install it from https://nodejs.org, \
         or with a version manager: `nvm install {NODE_MIN}`.",
        version.map_or("none", str::trim)
    );
    Ok(())
}

/// The missing programs, and the Debian packages that provide them.
#[derive(Default)]
pub(super) struct Missing {
    requirements: Vec<Requirement>,
    programs: Vec<&'static str>,
    packages: Vec<&'static str>,
}

impl Missing {
    pub(super) fn find(requirements: &[Requirement]) -> Self {
        let mut missing = Self::default();
        for &requirement in requirements {
            let (programs, packages): (&[_], &[_]) = match requirement {
                _ if missing.requirements.contains(&requirement) => continue,
                Requirement::Browser(it) if !it.is_present() => (it.programs(), it.packages()),
                Requirement::Epub if which("pandoc").is_none() => (&["pandoc"], &["pandoc"]),
                Requirement::Spelling if which("codespell").is_none() => {
                    (&["codespell"], &["codespell"])
                }
                _ => continue,
            };
            missing.requirements.push(requirement);
            missing.programs.extend(programs);
            missing.packages.extend(packages);
        }
        missing
    }

    fn instructions(&self) -> String {
        let platform = Platform::current();
        let advice = |requirement: &Requirement| {
            if let Requirement::Browser(engine) = *requirement {
                return format!(
                    "{} or its driver is missing. {}",
                    engine.title(),
                    engine.installation_advice(platform)
                );
            }
            let packages = Self::find(&[*requirement]).packages;
            format!("{} is missing. {}", packages.join(", "), platform.package_advice(&packages))
        };
        self.requirements.iter().map(advice).collect::<Vec<_>>().join("\n")
    }

    /// Fails with instructions if something is missing that this process cannot install.
    pub(super) fn check_installable(&self) -> Result<()> {
        let has_packages = |requirement: &Requirement| match *requirement {
            Requirement::Browser(engine) => engine.has_packages_on(Platform::current()),
            _ => true,
        };
        let can_install = || {
            is_root() && which("apt-get").is_some() && self.requirements.iter().all(has_packages)
        };
        ensure!(self.packages.is_empty() || can_install(), self.instructions());
        Ok(())
    }

    /// Installs all packages in one call, because the package manager has a global lock.
    pub(super) fn install(&self) -> Result<()> {
        if self.packages.is_empty() {
            return Ok(());
        }
        let apt = || {
            let mut apt = command("apt-get");
            // The lock timeout makes apt wait for another installation instead of failing.
            apt.args(["-q", "-o", "DPkg::Lock::Timeout=600"]);
            apt.env("DEBIAN_FRONTEND", "noninteractive");
            apt
        };
        announce(&self.packages.join(", "), || {
            run(apt().arg("update"))?;
            run(apt().args(["install", "-y", "--no-install-recommends"]).args(&self.packages))
        })
        .with_context(|| self.instructions())
    }

    /// Fails if a program is still missing. Firefox's driver comes from Cargo, so this check must
    /// wait for all installations.
    pub(super) fn check_installed(&self) -> Result<()> {
        let left = Self::find(&self.requirements).programs;
        ensure!(left.is_empty(), "{} was installed but cannot be found", left.join(", "));
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_older_node_gets_the_version_to_install() {
        for supported in ["v26.0.0\n", "v100.1.0\n"] {
            assert!(check_node_version(Some(supported)).is_ok(), "{supported}");
        }
        for (version, found) in [(Some("v24.21.0\n"), "(found: v24.21.0)"), (None, "(found: none)")]
        {
            let message = check_node_version(version).expect_err(found).to_string();
            assert!(message.contains(found) && message.contains("nvm install 26"), "{message}");
        }
    }
}
