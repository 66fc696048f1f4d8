//! The browser engines in which the site is tested, and their detection.

use crate::platform::Platform;
use crate::tool_path::{cache, which, which_avoiding_snaps};
use std::env;
use std::fs;
use std::path::PathBuf;

/// The environment variable that selects the engine of the browser tests by its [`Engine::name`].
pub const VARIABLE: &str = "BIVALENT_BROWSER";

/// A browser engine.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Engine {
    /// Chromium, driven by chromedriver.
    Chromium,
    /// Firefox, driven by geckodriver.
    Firefox,
    /// WebKitGTK's MiniBrowser, driven by WebKitWebDriver on a virtual display.
    WebKit,
}

impl Engine {
    /// All engines, in the order in which they are tested.
    pub const ALL: [Self; 3] = [Self::Chromium, Self::Firefox, Self::WebKit];

    /// Returns the engine that [`VARIABLE`] names, or Chromium if the variable is not set.
    ///
    /// # Panics
    /// Panics if the variable names an unknown engine.
    #[must_use]
    pub fn selected() -> Self {
        let name = env::var(VARIABLE).unwrap_or_default();
        let named = Self::ALL.into_iter().find(|engine| engine.name() == name);
        assert!(named.is_some() || name.is_empty(), "{VARIABLE}: no engine is called {name}");
        named.unwrap_or(Self::Chromium)
    }

    /// Returns the engine's name as a value of [`VARIABLE`].
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Chromium => "chromium",
            Self::Firefox => "firefox",
            Self::WebKit => "webkit",
        }
    }

    /// Returns the engine's display name.
    #[must_use]
    pub fn title(self) -> &'static str {
        match self {
            Self::Chromium => "Chromium",
            Self::Firefox => "Firefox",
            Self::WebKit => "WebKit",
        }
    }

    /// Returns the Debian packages that provide the engine.
    #[must_use]
    pub fn packages(self) -> &'static [&'static str] {
        match self {
            Self::Chromium => &[
                "chromium",
                "chromium-driver",
                "chromium-headless-shell",
                "fonts-dejavu-core",
                "fonts-liberation",
            ],
            Self::Firefox => &["firefox-esr"],
            Self::WebKit => &["webkit2gtk-driver", "xvfb", "dbus-x11", "evilwm"],
        }
    }

    /// Returns true if `apt-get` can install a usable browser from [`Self::packages`].
    pub(crate) fn has_packages_on(self, platform: Platform) -> bool {
        matches!((platform, self), (Platform::Debian, _) | (Platform::Ubuntu, Self::WebKit))
    }

    /// Returns the instructions for installing a browser and its driver.
    pub(crate) fn installation_advice(self, platform: Platform) -> String {
        let install_chrome = match (platform, self) {
            _ if self.has_packages_on(platform) => return platform.package_advice(self.packages()),
            (Platform::Ubuntu, Self::Chromium) => {
                "Ubuntu's Chromium is a snap, whose private /tmp hides its profile from the tests. \
                 On x86-64, install Google Chrome:\n  \
                 curl -fo /tmp/chrome.deb \
                 https://dl.google.com/linux/direct/google-chrome-stable_current_amd64.deb\n  \
                 sudo apt-get install /tmp/chrome.deb fonts-dejavu-core fonts-liberation"
            }
            (Platform::MacOs, Self::Chromium) => {
                "Install Google Chrome, or update it:\n  brew install --cask google-chrome"
            }
            _ => {
                return format!("Put these programs on the PATH: {}", self.programs().join(", "));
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

    /// Returns the programs that the engine needs: the driver, the browser, and then any helpers.
    #[must_use]
    pub fn programs(self) -> &'static [&'static str] {
        match self {
            Self::Chromium => &["chromedriver", "chromium"],
            Self::Firefox => &["geckodriver", "firefox"],
            Self::WebKit => &["WebKitWebDriver", "MiniBrowser", "Xvfb", "dbus-daemon", "evilwm"],
        }
    }

    /// Returns true if the browser, its driver and their helper programs are installed.
    #[must_use]
    pub fn is_present(self) -> bool {
        let found = |name: &&str| which(name).is_some();
        // The browser has several possible names and locations, which `browser` tries.
        let [driver, _browser, helpers @ ..] = self.programs() else { return false };
        found(driver) && self.browser().is_some() && helpers.iter().all(found)
    }

    /// Returns the path of the driver, if it is installed.
    #[must_use]
    pub fn driver(self) -> Option<PathBuf> {
        which_avoiding_snaps(&self.programs()[..1])
    }

    /// Returns the path of the browser's executable, if it is installed.
    #[must_use]
    pub fn browser(self) -> Option<PathBuf> {
        match self {
            Self::Chromium => {
                // The browser that the platform's advice installs comes first, because it matches
                // the driver. Ubuntu also denies a downloaded Chromium its sandbox.
                let advised = match Platform::current() {
                    Platform::Ubuntu => "google-chrome",
                    Platform::MacOs => MACOS_CHROME,
                    Platform::Debian | Platform::Other => "chromium",
                };
                which_avoiding_snaps(&[
                    advised,
                    "chromium",
                    "chromium-browser",
                    "google-chrome",
                    "chrome",
                ])
            }
            Self::Firefox => which_avoiding_snaps(&["firefox-esr", "firefox"]),
            Self::WebKit => which("MiniBrowser").or_else(mini_browser),
        }
    }
}

/// The path of Chrome on macOS, where it is not on the `PATH`.
const MACOS_CHROME: &str = "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome";

/// Finds WebKitGTK's browser, which distributions install in the library folder of the
/// architecture, such as `/usr/lib/x86_64-linux-gnu`.
fn mini_browser() -> Option<PathBuf> {
    let folders = fs::read_dir("/usr/lib").ok()?.flatten().map(|entry| entry.path());
    let folders = folders.chain([PathBuf::from("/usr/libexec")]);
    folders.map(|dir| dir.join("webkit2gtk-4.1/MiniBrowser")).find(|file| file.is_file())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_platform_gets_only_commands_that_it_has() {
        for (platform, right, wrong) in [
            (Platform::Debian, "apt-get install chromium chromium-driver", "brew"),
            (Platform::Ubuntu, "apt-get install /tmp/chrome.deb", "chromium-"),
            (Platform::MacOs, "brew install --cask google-chrome", "apt-get"),
            (Platform::Other, "chromedriver, chromium", "apt-get"),
        ] {
            let advice = Engine::Chromium.installation_advice(platform);
            assert!(advice.contains(right) && advice.contains("driver"), "{advice}");
            assert!(!advice.contains(wrong), "{advice}");
        }
        assert!(!Engine::Firefox.installation_advice(Platform::Ubuntu).contains("firefox-esr"));
    }
}
