//! The tool cache, and the search path on which tools are found.

use std::env;
use std::ffi::OsString;
use std::path::PathBuf;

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

/// Returns the `PATH` with the tool cache in front.
pub(crate) fn path() -> OsString {
    let cached = [cache().join("bin"), cache().join("npm/node_modules/.bin")];
    let system = env::var_os("PATH").unwrap_or_default();
    let folders = cached.into_iter().chain(env::split_paths(&system));
    env::join_paths(folders).unwrap_or(system)
}
