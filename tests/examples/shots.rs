//! Takes screenshots of the named pages, or of all pages, in several screen sizes and themes.
//! `cargo xtask shots` runs this program.

use std::env;
use std::fs;
use std::io;
use std::thread::sleep;
use std::time::Duration;
use suite::browser::{Browser, Screen, Theme};
use suite::site;

fn main() -> io::Result<()> {
    let dir = xtask::root().join("target/shots");
    fs::create_dir_all(&dir)?;
    let wanted = env::args().skip(1).collect::<Vec<_>>();
    for (size, screen) in [("1280x800", Screen::DESKTOP), ("390x844", Screen::PHONE)] {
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
