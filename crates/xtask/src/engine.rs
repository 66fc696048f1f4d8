//! The browser engines in which the site is tested, and their detection.

use crate::tool_path::which;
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
            Self::WebKit => &["webkit2gtk-driver", "xvfb", "dbus-x11"],
        }
    }

    /// Returns the programs that the engine needs: the driver, the browser, and then any helpers.
    #[must_use]
    pub fn programs(self) -> &'static [&'static str] {
        match self {
            Self::Chromium => &["chromedriver", "chromium"],
            Self::Firefox => &["geckodriver", "firefox"],
            Self::WebKit => &["WebKitWebDriver", "MiniBrowser", "Xvfb", "dbus-daemon"],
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

    /// Returns the path of the browser's executable, if it is installed.
    #[must_use]
    pub fn browser(self) -> Option<PathBuf> {
        match self {
            Self::Chromium => ["chromium", "chromium-browser", "google-chrome", "chrome"]
                .into_iter()
                .find_map(which)
                .or_else(|| Some(PathBuf::from(MACOS_CHROME)).filter(|file| file.is_file())),
            Self::Firefox => ["firefox-esr", "firefox"].into_iter().find_map(which),
            Self::WebKit => which("MiniBrowser").or_else(mini_browser),
        }
    }
}

/// The path of Chrome on macOS, where it is not on the `PATH`.
const MACOS_CHROME: &str = "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome";

/// Returns the path of Chromium's headless shell, if it is installed. It has the same engine as the
/// browser but no user interface, so its windows cost less time to open.
#[must_use]
pub fn headless_shell() -> Option<PathBuf> {
    which("chromium-headless-shell")
}

/// Finds WebKitGTK's browser, which distributions install in the library folder of the
/// architecture, such as `/usr/lib/x86_64-linux-gnu`.
fn mini_browser() -> Option<PathBuf> {
    let folders = fs::read_dir("/usr/lib").ok()?.flatten().map(|entry| entry.path());
    let folders = folders.chain([PathBuf::from("/usr/libexec")]);
    folders.map(|dir| dir.join("webkit2gtk-4.1/MiniBrowser")).find(|file| file.is_file())
}
