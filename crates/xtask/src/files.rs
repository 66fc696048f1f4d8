//! Operations on whole folders.

use anyhow::{Context, Result};
use std::fs;
use std::path::Path;

/// Replaces a folder with an empty one, or creates it.
///
/// # Errors
/// Fails if the folder cannot be removed or created.
pub fn recreate(folder: &Path) -> Result<()> {
    let context = || folder.display().to_string();
    if folder.exists() {
        fs::remove_dir_all(folder).with_context(context)?;
    }
    fs::create_dir_all(folder).with_context(context)
}

/// Copies the contents of `from` into the folder `to`, and keeps the other files there. Each file is
/// replaced atomically, so a server never reads half of it.
///
/// # Errors
/// Fails if a file cannot be read or written.
pub fn copy_into(from: &Path, to: &Path) -> Result<()> {
    fs::create_dir_all(to).with_context(|| to.display().to_string())?;
    for entry in fs::read_dir(from).with_context(|| from.display().to_string())? {
        let entry = entry?;
        let (source, copy) = (entry.path(), to.join(entry.file_name()));
        if source.is_dir() {
            copy_into(&source, &copy)?;
        } else {
            let temporary = copy.with_added_extension("new");
            fs::copy(&source, &temporary)
                .and_then(|_| fs::rename(&temporary, &copy))
                .with_context(|| copy.display().to_string())?;
        }
    }
    Ok(())
}
