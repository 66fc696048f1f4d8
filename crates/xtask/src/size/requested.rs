//! Finds the files that a page and its workers request in Chromium.

use anyhow::{Result, ensure};
use serde_json::json;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::thread;
use std::time::{Duration, Instant};
use xtask::chromium::Session;
use xtask::server::Server;

/// The longest wait for a page.
const TIMEOUT: Duration = Duration::from_mins(2);

/// The time between two checks of the page and of the server.
const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// The number of checks in a row that must find no new request. A script cannot observe whether the
/// browser still has an import, a prefetch or a lazy image in its queue.
const QUIET_POLLS: usize = 10;

/// The size of a browser's window, in CSS pixels.
#[derive(Clone, Copy)]
pub(super) struct Window {
    pub(super) width: u32,
    height: u32,
}

pub(super) const DESKTOP: Window = Window { width: 1280, height: 800 };
pub(super) const PHONE: Window = Window { width: 390, height: 844 };

/// The end of a measurement.
#[derive(Clone, Copy)]
pub(super) enum Until {
    FirstAnswer,
    AllFiguresLive,
}

impl Until {
    /// Returns the script that recognises this end, and defines the function `pendingWork`.
    fn script(self) -> &'static str {
        match self {
            Self::FirstAnswer => include_str!("first-answer.js"),
            Self::AllFiguresLive => include_str!("whole-chapter.js"),
        }
    }
}

/// A browser with the light theme.
pub(super) struct Browser(Session);

impl Browser {
    pub(super) fn start(Window { width, height }: Window, until: Until) -> Result<Self> {
        let session = Session::start()?;
        let screen =
            json!({ "width": width, "height": height, "deviceScaleFactor": 1, "mobile": false });
        session.devtools("Emulation.setDeviceMetricsOverride", &screen)?;
        let theme = json!({ "features": [{ "name": "prefers-color-scheme", "value": "light" }] });
        session.devtools("Emulation.setEmulatedMedia", &theme)?;
        let script = json!({ "source": until.script() });
        session.devtools("Page.addScriptToEvaluateOnNewDocument", &script)?;
        Ok(Self(session))
    }

    /// Opens a page without the service worker, and returns the files that the server has sent.
    pub(super) fn files_of(&self, site: &Path, page: &str) -> Result<BTreeSet<PathBuf>> {
        // Each page gets a new port, and thus an origin with an empty cache and empty storage.
        let server = Server::start_with(site, 0, &[("/sw.js", None)])?;
        self.0.command("url", &json!({ "url": server.url() + page }))?;
        let script = json!({ "script": "return pendingWork()", "args": [] });
        let start = Instant::now();
        let (mut files, mut quiet_polls) = (BTreeSet::new(), 0);
        while quiet_polls < QUIET_POLLS {
            thread::sleep(POLL_INTERVAL);
            let pending = self.0.command("execute/sync", &script)?;
            let served = server.served();
            quiet_polls = if pending.is_null() && served == files { quiet_polls + 1 } else { 0 };
            files = served;
            let pending = pending.as_str().unwrap_or("the last request");
            ensure!(start.elapsed() < TIMEOUT, "timed out while waiting for {pending}");
        }
        // Playback would otherwise take a core from the caller.
        self.0.command("url", &json!({ "url": "about:blank" }))?;
        // A full browser requests the icon, but the headless shell does not.
        files.insert(site.join("icon.svg"));
        Ok(files)
    }
}
