//! The programs that come from the operating system: Node.js, the browsers, pandoc and codespell.

use super::{Requirement, announce, command, is_root, output, run};
use crate::platform::Platform;
use crate::tool_path::which;
use anyhow::{Context, Result, ensure};

/// The major and minor version of the oldest Node.js that runs the npm packages.
const NODE_MIN: (u32, u32) = (20, 19);

/// Checks that npm and a recent Node.js are installed.
pub(super) fn check_node() -> Result<()> {
    let (major, minor) = NODE_MIN;
    let version = output("node", &["--version"]);
    ensure!(
        version.as_deref().is_some_and(is_recent_node) && which("npm").is_some(),
        "Node.js {major}.{minor} or later is needed, with npm. Install it from https://nodejs.org, \
         or with a version manager: `nvm install --lts`."
    );
    Ok(())
}

/// Returns true if the output of `node --version` names a version that is recent enough.
fn is_recent_node(version: &str) -> bool {
    let mut numbers = version.trim_start_matches('v').split('.').map_while(|it| it.parse().ok());
    numbers.next().zip(numbers.next()).is_some_and(|version| version >= NODE_MIN)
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
    fn node_versions_are_compared_as_numbers() {
        let versions = ["v20.19.0\n", "v22.1.0\n", "v20.9.9\n", "v18.20.4\n", ""];
        assert_eq!(versions.map(is_recent_node), [true, true, false, false, false]);
    }
}
