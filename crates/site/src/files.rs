//! Reads, writes and compresses files.

use anyhow::{Context, Result};
use flate2::{Compression, write::GzEncoder};
use std::ffi::OsStr;
use std::fs;
use std::io::Write;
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

/// Reads a file. An error names it.
pub(crate) fn read(path: &Path) -> Result<Vec<u8>> {
    fs::read(path).with_context(|| path.display().to_string())
}

/// Compresses bytes with gzip.
pub(crate) fn gzip(bytes: &[u8], level: Compression) -> Result<Vec<u8>> {
    let mut encoder = GzEncoder::new(Vec::new(), level);
    encoder.write_all(bytes)?;
    Ok(encoder.finish()?)
}
