//! Takes screenshots of the named pages, or of all pages, in several screen sizes and themes.
//! It also writes a sheet of each diagram's guide. With `--guide` as its first argument, it writes
//! only those sheets, and with `--motion`, it records the diagrams' playback instead.
//! `cargo xtask shots` runs this program.

mod guide;
mod motion;

use std::env;
use std::fs;
use std::io;
use std::path::Path;
use std::process::ExitCode;
use std::thread::sleep;
use std::time::Duration;
use suite::browser::{Browser, Screen, Theme};
use suite::site;

const SCREENS: [(&str, Screen); 2] = [("1280x800", Screen::DESKTOP), ("390x844", Screen::PHONE)];

fn main() -> ExitCode {
    let dir = xtask::root().join("target/shots");
    let args = env::args().skip(1).collect::<Vec<_>>();
    let result = match args.split_first() {
        Some((flag, pages)) if flag == "--motion" => {
            motion::record(pages, &SCREENS, &dir.join("motion"))
        }
        Some((flag, pages)) if flag == "--guide" => guide::record(pages, &dir.join("guide")),
        _ => take_screenshots(&args, &dir).and_then(|()| record_guides_among(&args, &dir)),
    };
    let Err(error) = result else { return ExitCode::SUCCESS };
    eprintln!("error: {error}");
    ExitCode::FAILURE
}

/// Writes the sheets of the guides of those pages that are diagrams.
fn record_guides_among(pages: &[String], dir: &Path) -> io::Result<()> {
    let is_diagram = |page: &&String| catalogue::ENTRIES.iter().any(|entry| entry.id == *page);
    let diagrams: Vec<_> = pages.iter().filter(is_diagram).cloned().collect();
    if diagrams.is_empty() && !pages.is_empty() {
        return Ok(());
    }
    guide::record(&diagrams, &dir.join("guide"))
}

fn take_screenshots(wanted: &[String], dir: &Path) -> io::Result<()> {
    fs::create_dir_all(dir)?;
    for (size, screen) in SCREENS {
        for theme in Theme::ALL {
            let browser = Browser::with_curves(screen, theme);
            for page in site::pages() {
                let name = if page.is_empty() { "gallery" } else { page.trim_end_matches('/') };
                if !wanted.is_empty() && !wanted.iter().any(|wanted| wanted == name) {
                    continue;
                }
                browser.open(&format!("{}{page}", site::url()));
                browser.wait_for("a canvas", "return document.querySelector('canvas')?.width > 0");
                // Long enough for a run to show something.
                sleep(Duration::from_secs(4));
                let stem = format!("{name}-{size}-{}", theme.name());
                fs::write(dir.join(format!("{stem}.png")), browser.screenshot(false))?;
                fs::write(dir.join(format!("{stem}-whole.png")), browser.screenshot(true))?;
                println!("{}", dir.join(format!("{stem}.png")).display());
            }
        }
    }
    Ok(())
}
