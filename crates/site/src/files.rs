//! Files that are written whole or not at all.

use anyhow::{Context, Result};
use std::ffi::OsStr;
use std::fs;
use std::path::Path;

/// Writes a file beside its place, and moves it there.
///
/// # Errors
/// It cannot be written; what stood there before still does.
pub fn write(path: &Path, bytes: impl AsRef<[u8]>) -> Result<()> {
    let name = path.file_name().unwrap_or(OsStr::new("")).to_string_lossy();
    let beside = path.with_file_name(format!(".{name}.{}", std::process::id()));
    let written = fs::write(&beside, bytes).and_then(|()| fs::rename(&beside, path));
    if written.is_err() {
        // It may not be there at all.
        _ = fs::remove_file(&beside);
    }
    written.with_context(|| path.display().to_string())
}
