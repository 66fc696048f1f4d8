//! Takes screenshots of the named pages, or of all pages, in several screen sizes and themes.
//! With `--motion` as its first argument, it records their playback instead.
//! `cargo xtask shots` runs this program.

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
        _ => take_screenshots(&args, &dir),
    };
    let Err(error) = result else { return ExitCode::SUCCESS };
    eprintln!("error: {error}");
    ExitCode::FAILURE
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
