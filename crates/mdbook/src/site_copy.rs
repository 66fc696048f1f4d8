//! The setting `copy-from`, which copies a part of a built site into a book's source folder.
//!
//! This *partial copy* has only the files that the book's figures can request, and no pages.

mod demand;
mod destination;
mod source;

pub use demand::Demand;

use anyhow::{Context, Result, ensure};
use destination::Destination;
use source::BuiltSite;
use std::path::{Path, PathBuf};

/// The two folders of a partial copy.
pub struct SiteCopy {
    site: BuiltSite,
    destination: Destination,
}

impl SiteCopy {
    /// Checks the settings, and writes nothing. `from` is the site's folder, `source_dir` is the
    /// book's source folder, and `base` is the setting of that name.
    ///
    /// # Errors
    /// Fails if `base` names no folder inside `source_dir`, if `from` is not a built site of this
    /// release, or if one of the two folders contains the other.
    pub fn new(from: &Path, source_dir: &Path, base: &str) -> Result<Self> {
        let source_dir = resolved(source_dir)?;
        let destination = Destination::new(&source_dir, base)?;
        let from = resolved(from)?;
        ensure!(
            !from.starts_with(&source_dir) && !source_dir.starts_with(&from),
            "the site in {} overlaps the book's source folder {}; keep the site outside that folder",
            from.display(),
            source_dir.display()
        );
        Ok(Self { site: BuiltSite::open(from)?, destination })
    }

    /// Brings the copy up to date. Returns a report if a file has changed, or if the site is a draft.
    ///
    /// # Errors
    /// Fails if the site lacks a file, if the copy would replace an author's file, or if a file
    /// cannot be written.
    pub fn update(&self, demand: &Demand) -> Result<Option<String>> {
        let files = self.site.files(demand)?;
        let is_draft = demand.has_figures && self.site.is_draft();
        if !self.destination.update(&files)? && !is_draft {
            return Ok(None);
        }
        let tenths = files.values().map(Vec::len).sum::<usize>().div_ceil(100_000);
        let (folder, count) = (self.destination.folder().display(), files.len());
        let report =
            format!("{folder} has {count} files of the site, {}.{} MB", tenths / 10, tenths % 10);
        let advice = "; this site is a draft, so run cargo xtask build before you publish the book";
        Ok(Some(report + if is_draft { advice } else { "" }))
    }
}

fn resolved(folder: &Path) -> Result<PathBuf> {
    folder.canonicalize().with_context(|| format!("cannot open the folder {}", folder.display()))
}

/// Returns true for a path that means the same in a URL and on a disk, and cannot leave its folder.
fn is_plain_path(path: &str) -> bool {
    let is_special = |char: char| char.is_control() || "\\:?#%".contains(char);
    !path.contains(is_special) && path.split('/').all(|name| !["", ".", ".."].contains(&name))
}
