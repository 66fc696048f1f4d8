//! Records the playback of diagrams' pages as sheets of twelve frames, and measures how long each
//! picture is still. `motion.js` does the work in the page.
//!
//! The picture is sampled every 250 ms of a stepped clock, which waits while the figure computes. A
//! sample is *still* if no pixel has changed. A recording ends after 90 s.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};
use std::path::Path;
use std::{fs, io};
use suite::browser::{Browser, Screen, Theme};
use suite::site;

/// Records each page in both themes and at each size. A page such as `cap?mode=cp&loss=25%` is
/// recorded after a reader has moved those controls.
pub fn record(pages: &[String], screens: &[(&str, Screen)], folder: &Path) -> io::Result<()> {
    let all: Vec<_> = catalogue::ENTRIES.iter().map(|entry| entry.id.to_owned()).collect();
    let pages = if pages.is_empty() { &all } else { pages };
    let pages = pages.iter().map(|page| Page::parse(page)).collect::<io::Result<Vec<_>>>()?;
    fs::create_dir_all(folder)?;
    println!("{:>8}  {:>5}  sheet in {}", "playback", "still", folder.display());
    for page in pages {
        for &(size, screen) in screens {
            for theme in Theme::ALL {
                let recording = page.record(screen, theme)?;
                let file = format!("{}-{size}-{}.png", page.name(), theme.name());
                let sheet = STANDARD.decode(recording["sheet"].as_str().unwrap_or_default());
                fs::write(folder.join(&file), sheet.map_err(io::Error::other)?)?;
                println!("{}  {file}", measurements(&recording));
            }
        }
    }
    Ok(())
}

/// A diagram's page, and the id and the new value of each control to move.
struct Page<'a> {
    id: &'a str,
    changes: Vec<(&'a str, &'a str)>,
}

impl<'a> Page<'a> {
    fn parse(text: &'a str) -> io::Result<Self> {
        let (id, query) = text.split_once('?').unwrap_or((text, ""));
        if catalogue::ENTRIES.iter().all(|entry| entry.id != id) {
            return Err(io::Error::other(format!("no diagram is called {id:?}")));
        }
        let change = |pair: &'a str| {
            let error = || io::Error::other(format!("write a change as KEY=VALUE, not {pair:?}"));
            pair.split_once('=').ok_or_else(error)
        };
        let changes = query.split_terminator('&').map(change).collect::<io::Result<_>>()?;
        Ok(Self { id, changes })
    }

    /// Returns the start of the sheets' file names, such as `cap-mode-cp`.
    fn name(&self) -> String {
        let changes: String =
            self.changes.iter().map(|(id, value)| format!("-{id}-{value}")).collect();
        let is_unsafe = |c: char| !c.is_ascii_alphanumeric() && !"-._".contains(c);
        format!("{}{}", self.id, changes.replace(is_unsafe, ""))
    }

    /// Returns the result of the script's `recordMotion`. Each recording is a first visit.
    fn record(&self, screen: Screen, theme: Theme) -> io::Result<Value> {
        let browser = Browser::start(screen, theme);
        browser.before_each_page(include_str!("motion.js"));
        browser.open(&format!("{}{}/", site::url(), self.id));
        let script = "return recordMotion(arguments[0]).catch((it) => ({ error: it.message }))";
        let recording = browser.run_async(script, &[json!(self.changes)]);
        match recording["error"].as_str() {
            Some(error) => Err(io::Error::other(format!("{}: {error}", self.id))),
            None => Ok(recording),
        }
    }
}

/// Returns the columns with the playing time and with the share of it in which the picture is still.
fn measurements(recording: &Value) -> String {
    let [duration, still] =
        ["duration_ms", "still_ms"].map(|key| recording[key].as_f64().unwrap_or_default());
    if duration <= 0.0 {
        return format!("{:>8}  {:>5}", "none", "");
    }
    let bound = if recording["is_complete"] == true { "" } else { ">" };
    let seconds = format!("{bound}{:.1} s", duration / 1000.0);
    format!("{seconds:>8}  {:>3.0} %", 100.0 * still / duration)
}
