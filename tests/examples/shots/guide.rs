//! Follows the guide of diagrams' pages, and writes one sheet with a screenshot of the opening and
//! of each step. `guide.js` does the work in the page.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::json;
use std::path::Path;
use std::{fs, io};
use suite::browser::{Browser, Screen, Theme};
use suite::site;

/// The screens. The phone has the height that a browser's own bars leave to a page.
const SCREENS: [Screen; 2] = [Screen::DESKTOP, Screen { height: 664, ..Screen::PHONE }];

/// Writes the sheets of the named diagrams, or of all diagrams, in both themes and at both sizes.
pub fn record(wanted: &[String], folder: &Path) -> io::Result<()> {
    let all = || catalogue::ENTRIES.iter().map(|entry| entry.id);
    if let Some(id) = wanted.iter().find(|id| all().all(|known| known != *id)) {
        return Err(io::Error::other(format!("no diagram is called {id:?}")));
    }
    fs::create_dir_all(folder)?;
    for screen in SCREENS {
        for theme in Theme::ALL {
            let browser = Browser::start(screen, theme);
            browser.before_each_page(include_str!("guide.js"));
            for id in all().filter(|id| wanted.is_empty() || wanted.iter().any(|it| it == id)) {
                let name = format!("{id}-{}x{}-{}.png", screen.width, screen.height, theme.name());
                let file = folder.join(name);
                fs::write(&file, sheet(&browser, id)?)?;
                println!("{}", file.display());
            }
        }
    }
    Ok(())
}

/// Returns the sheet of one guide as a PNG.
fn sheet(browser: &Browser, id: &str) -> io::Result<Vec<u8>> {
    browser.open(&format!("{}{id}/", site::url()));
    let mut screenshots = Vec::new();
    loop {
        browser.wait_for("the end of the step", "return guideIsAtRest()");
        screenshots.push(STANDARD.encode(browser.screenshot(false)));
        if browser.run("return continueGuide()", &[]) != true {
            break;
        }
    }
    let sheet = browser.run_async("return drawGuideSheet(arguments[0])", &[json!(screenshots)]);
    STANDARD.decode(sheet.as_str().unwrap_or_default()).map_err(io::Error::other)
}
