//! The operating system, which decides how browsers and other system programs are installed.

use std::fs;

/// A family of operating systems.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Platform {
    /// Debian, and its derivatives other than Ubuntu.
    Debian,
    /// Ubuntu and its derivatives. Ubuntu offers Chromium and Firefox only as snaps.
    Ubuntu,
    /// macOS.
    MacOs,
    /// Any other system.
    Other,
}

impl Platform {
    /// Returns the platform of this machine.
    #[must_use]
    pub fn current() -> Self {
        if cfg!(target_os = "macos") {
            return Self::MacOs;
        }
        Self::from_os_release(&fs::read_to_string("/etc/os-release").unwrap_or_default())
    }

    fn from_os_release(text: &str) -> Self {
        let values =
            text.lines().filter_map(|it| it.strip_prefix("ID=").or(it.strip_prefix("ID_LIKE=")));
        let ids: Vec<_> = values.flat_map(|value| value.split([' ', '"', '\''])).collect();
        if ids.contains(&"ubuntu") {
            Self::Ubuntu
        } else if ids.contains(&"debian") {
            Self::Debian
        } else {
            Self::Other
        }
    }

    /// Returns the instructions for installing packages.
    pub(crate) fn package_advice(self, packages: &[&str]) -> String {
        let packages = packages.join(" ");
        match self {
            Self::Debian | Self::Ubuntu => format!("Run:\n  sudo apt-get install {packages}"),
            Self::MacOs => format!("Run:\n  brew install {packages}"),
            Self::Other => format!("Install these packages: {packages}"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_derivative_counts_as_its_nearest_parent() {
        for (text, platform) in [
            ("VERSION_ID=\"12\"\nID=debian\n", Platform::Debian),
            ("ID=raspbian\nID_LIKE=debian\n", Platform::Debian),
            ("ID=ubuntu\nID_LIKE=debian\n", Platform::Ubuntu),
            ("ID=pop\nID_LIKE=\"ubuntu debian\"\n", Platform::Ubuntu),
            ("ID=fedora\n", Platform::Other),
            ("", Platform::Other),
        ] {
            assert_eq!(Platform::from_os_release(text), platform, "{text}");
        }
    }
}
