//! The operating system, which decides how browsers and other system programs are installed.

use crate::engine::Engine;
use crate::tool_path::cache;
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

    /// Returns true if `apt-get` can install a usable browser from [`Engine::packages`].
    pub(crate) fn has_packages_of(self, engine: Engine) -> bool {
        matches!((self, engine), (Self::Debian, _) | (Self::Ubuntu, Engine::WebKit))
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

    /// Returns the instructions for installing a browser and its driver.
    pub(crate) fn browser_advice(self, engine: Engine) -> String {
        let install_chrome = match (self, engine) {
            _ if self.has_packages_of(engine) => return self.package_advice(engine.packages()),
            (Self::Ubuntu, Engine::Chromium) => {
                "Ubuntu's Chromium is a snap, whose private /tmp hides its profile from the tests. \
                 On x86-64, install Google Chrome:\n  \
                 curl -fo /tmp/chrome.deb \
                 https://dl.google.com/linux/direct/google-chrome-stable_current_amd64.deb\n  \
                 sudo apt-get install /tmp/chrome.deb fonts-dejavu-core fonts-liberation"
            }
            (Self::MacOs, Engine::Chromium) => {
                "Install Google Chrome, or update it:\n  brew install --cask google-chrome"
            }
            _ => {
                return format!("Put these programs on the PATH: {}", engine.programs().join(", "));
            }
        };
        format!(
            "{install_chrome}\nThen install its driver, and repeat this after each major update of Chrome:\n  \
             tools=\"{}\"; mkdir -p \"$tools/bin\"\n  \
             ln -sf \"$(npx --yes @puppeteer/browsers@2 install chromedriver@stable --path \"$tools\" \
             --format '{{{{path}}}}')\" \"$tools/bin/\"",
            cache().display()
        )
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

    #[test]
    fn each_platform_gets_only_commands_that_it_has() {
        for (platform, right, wrong) in [
            (Platform::Debian, "apt-get install chromium chromium-driver", "brew"),
            (Platform::Ubuntu, "apt-get install /tmp/chrome.deb", "chromium-"),
            (Platform::MacOs, "brew install --cask google-chrome", "apt-get"),
            (Platform::Other, "chromedriver, chromium", "apt-get"),
        ] {
            let advice = platform.browser_advice(Engine::Chromium);
            assert!(advice.contains(right) && advice.contains("driver"), "{advice}");
            assert!(!advice.contains(wrong), "{advice}");
        }
        assert!(!Platform::Ubuntu.browser_advice(Engine::Firefox).contains("firefox-esr"));
    }
}
