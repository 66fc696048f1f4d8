//! The place into which a build writes the site's files.

use crate::files;
use anyhow::{Context, Result};
use std::fs;
use std::path::Path;

/// The files of a site, by their paths within it.
pub trait Folder: Sync {
    /// Creates or replaces a file.
    ///
    /// # Errors
    /// Fails if the file cannot be written.
    fn write(&self, path: &str, bytes: &[u8]) -> Result<()>;

    /// Returns the contents of a file.
    ///
    /// # Errors
    /// Fails if the file cannot be read.
    fn read(&self, path: &str) -> Result<Vec<u8>>;

    /// Returns true if the site has a folder at this path.
    fn has_folder(&self, path: &str) -> bool;
}

impl Folder for &Path {
    fn write(&self, path: &str, bytes: &[u8]) -> Result<()> {
        let file = self.join(path);
        let folder = file.with_file_name("");
        fs::create_dir_all(&folder).with_context(|| folder.display().to_string())?;
        files::write(&file, bytes)
    }

    fn read(&self, path: &str) -> Result<Vec<u8>> {
        files::read(&self.join(path))
    }

    fn has_folder(&self, path: &str) -> bool {
        self.join(path).is_dir()
    }
}
