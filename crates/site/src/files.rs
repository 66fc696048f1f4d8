//! Atomic file writes.

use anyhow::{Context, Result};
use std::ffi::OsStr;
use std::fs;
use std::path::Path;

/// Writes a temporary file in the same folder and renames it to `path`.
///
/// # Errors
/// Fails if the file cannot be written. An existing file at `path` is then unchanged.
pub fn write(path: &Path, bytes: impl AsRef<[u8]>) -> Result<()> {
    let name = path.file_name().unwrap_or(OsStr::new("")).to_string_lossy();
    let temporary = path.with_file_name(format!(".{name}.{}", std::process::id()));
    let written = fs::write(&temporary, bytes).and_then(|()| fs::rename(&temporary, path));
    if written.is_err() {
        // The temporary file may not exist.
        _ = fs::remove_file(&temporary);
    }
    written.with_context(|| path.display().to_string())
}
