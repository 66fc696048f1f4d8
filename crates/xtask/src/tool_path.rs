//! The tool cache, and the search path on which tools are found.

use std::env;
use std::ffi::OsString;
use std::fs::File;
use std::io::Read;
use std::path::{Path, PathBuf};

/// Returns the tool cache. Cargo installs into its `bin`, and npm into its `npm/node_modules`.
#[must_use]
pub fn cache() -> PathBuf {
    let home = || PathBuf::from(env::var_os("HOME").unwrap_or_default()).join(".cache");
    let base = env::var_os("XDG_CACHE_HOME").filter(|dir| !dir.is_empty());
    base.map_or_else(home, PathBuf::from).join("bivalent").join("tools")
}

/// Returns the first program with this name in the tool cache or on the `PATH`.
#[must_use]
pub fn which(name: &str) -> Option<PathBuf> {
    env::split_paths(&path()).map(|dir| dir.join(name)).find(|file| file.is_file())
}

/// Returns the first program with one of these names that is not a snap, or else the first snap.
/// A snap has a private `/tmp`, so it cannot share a browser's profile with the tests.
pub(crate) fn which_avoiding_snaps(names: &[&str]) -> Option<PathBuf> {
    find_avoiding_snaps(names, &env::split_paths(&path()).collect::<Vec<_>>())
}

fn find_avoiding_snaps(names: &[&str], folders: &[PathBuf]) -> Option<PathBuf> {
    let files = names.iter().flat_map(|name| folders.iter().map(move |folder| folder.join(name)));
    files.filter(|file| file.is_file()).min_by_key(|file| is_snap(file))
}

/// Returns true for a link to the launcher `snap`, and for a script that starts a snap, such as
/// Ubuntu's `/usr/bin/chromium-browser`.
fn is_snap(program: &Path) -> bool {
    let mut start = Vec::new();
    _ = File::open(program).and_then(|file| file.take(8_192).read_to_end(&mut start));
    program.canonicalize().is_ok_and(|file| file.ends_with("snap") || file.starts_with("/snap"))
        || (start.starts_with(b"#!") && String::from_utf8_lossy(&start).contains("/snap/bin/"))
}

/// Returns the `PATH` with the tool cache in front.
pub(crate) fn path() -> OsString {
    let cached = [cache().join("bin"), cache().join("npm/node_modules/.bin")];
    let system = env::var_os("PATH").unwrap_or_default();
    let folders = cached.into_iter().chain(env::split_paths(&system));
    env::join_paths(folders).unwrap_or(system)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::fs;

    #[test]
    fn a_snap_is_chosen_only_if_there_is_no_other_program() {
        let root = env::temp_dir().join(format!("bivalent-snaps-{}", std::process::id()));
        let folders = [root.join("first"), root.join("second")];
        for folder in &folders {
            crate::files::recreate(folder).expect("a folder");
        }
        let write = |path: &str, text: &str| fs::write(root.join(path), text).expect("a file");
        let found = || find_avoiding_snaps(&["chromium", "chromium-browser", "chrome"], &folders);
        assert_eq!(found(), None);
        write("snap", "");
        std::os::unix::fs::symlink("../snap", root.join("first/chromium")).expect("a link");
        write("first/chromium-browser", "#!/bin/sh\nexec /snap/bin/chromium \"$@\"\n");
        assert_eq!(found(), Some(root.join("first/chromium")));
        for path in ["first/chrome", "second/chromium"] {
            write(path, "#!/bin/sh\n");
            assert_eq!(found(), Some(root.join(path)));
        }
        fs::remove_dir_all(&root).expect("the folder");
    }
}
