//! A profile with which Firefox has already started once.
//!
//! Each test starts its own Firefox. In an empty profile, Firefox first compiles its own scripts and
//! creates its databases, which doubles the time of a start.

use super::driver::Driver;
use super::{BrowserConfig, Screen, Session, Theme};
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;
use xtask::engine::Engine;

/// The relative path and the contents of each file of the profile. It has opened no page.
static FILES: LazyLock<Vec<(PathBuf, Vec<u8>)>> = LazyLock::new(|| {
    let config = BrowserConfig::new(Screen::DESKTOP, Theme::Light);
    let session =
        Session::with_driver(Driver::start(Engine::Firefox, &config), Engine::Firefox, &config);
    // Firefox writes its caches when it quits.
    session.runtime.block_on(session.client.clone().close()).expect("Firefox quits");
    let (mut files, mut folders) = (Vec::new(), vec![PathBuf::new()]);
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(session.driver.profile().join(&folder)).expect("a folder") {
            let entry = entry.expect("an entry");
            let (relative, kind) =
                (folder.join(entry.file_name()), entry.file_type().expect("a type"));
            if kind.is_dir() {
                folders.push(relative);
            } else if kind.is_file() {
                files.push((relative, fs::read(entry.path()).expect("a file")));
            }
        }
    }
    files
});

/// Writes a copy of the profile into an empty folder.
pub(super) fn write(folder: &Path) {
    for (relative, contents) in &*FILES {
        let file = folder.join(relative);
        fs::create_dir_all(file.parent().expect("a folder")).expect("a folder");
        fs::write(file, contents).expect("a file");
    }
}
