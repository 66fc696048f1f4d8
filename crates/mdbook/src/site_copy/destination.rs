//! The folder that receives a partial copy. It may also hold the author's files.
//!
//! Its *manifest* lists the path and the digest of each file that the copy has written. A file is
//! replaced or deleted only while it has a listed digest. The manifest may come from another
//! person's repository, so no path may leave the folder or pass through a symbolic link.

use super::is_plain_path;
use super::source::{BUILD_FILE, Files, GIT_ATTRIBUTES};
use anyhow::{Context, Result, ensure};
use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::{ErrorKind, Write};
use std::path::{Path, PathBuf};

/// The manifest's file name.
const MANIFEST: &str = "copied-files.json";

/// The start of a temporary file's name. The id of the process follows.
const TEMPORARY: &str = ".copying-";

/// Pairs of a path and a digest. During an update, a path has both its old and its new digest.
type Manifest = BTreeSet<(String, String)>;

/// The folder `base` in a book's source folder.
pub struct Destination {
    source_dir: PathBuf,
    folder: PathBuf,
}

impl Destination {
    /// Checks that `base` names a folder inside `source_dir`. That folder need not exist.
    pub fn new(source_dir: &Path, base: &str) -> Result<Self> {
        let path = base.trim_start_matches("./").trim_end_matches('/');
        ensure!(
            is_plain_path(path),
            "base is {base:?}, but must name a folder inside the book's source folder, such as \
             \"bivalent\""
        );
        Ok(Self { source_dir: source_dir.to_owned(), folder: source_dir.join(path) })
    }

    /// Returns the folder's path.
    pub fn folder(&self) -> &Path {
        &self.folder
    }

    /// Writes the files that differ, and deletes the earlier copy's other files. Returns true if
    /// a file has changed. A conflict with an author's file is found before anything is written.
    pub fn update(&self, files: &Files) -> Result<bool> {
        let earlier = self.read_manifest()?;
        let (mut manifest, mut changed) = (Manifest::new(), Vec::new());
        // Only a copy has this build file. If the manifest omits it, the manifest has been lost.
        let is_unlisted_copy = self.read(BUILD_FILE)?.is_some_and(|it| {
            files.get(BUILD_FILE) == Some(&it) && !is_listed(&earlier, BUILD_FILE, &it)
        });
        for (path, bytes) in files {
            let present = self.read(path)?;
            let is_current = present.as_ref() == Some(bytes);
            let is_copied = present.is_none_or(|it| {
                let has_same_lines = || with_line_feeds(&it) == with_line_feeds(bytes);
                // An author's file that equals the site's stays the author's.
                is_listed(&earlier, path, &it)
                    || ((is_unlisted_copy || !is_current) && has_same_lines())
            });
            if !is_copied && path == GIT_ATTRIBUTES {
                continue;
            }
            ensure!(
                is_copied || is_current,
                "{} would be overwritten, but it is not an unchanged file of an earlier build; \
                 choose another base, or delete the file, or the folder if you copied the site there",
                self.folder.join(path).display()
            );
            manifest.extend(is_copied.then(|| entry(path, bytes)));
            changed.extend((!is_current).then_some((path, bytes)));
        }
        if changed.is_empty() && manifest == earlier {
            return Ok(false);
        }
        // If the update is interrupted, the next one still recognises every file.
        self.write_manifest(&(&earlier | &manifest))?;
        changed.into_iter().try_for_each(|(path, bytes)| self.write(path, bytes))?;
        for (path, _) in earlier.iter().filter(|(path, _)| !files.contains_key(path)) {
            if self.read(path).ok().flatten().is_some_and(|it| is_listed(&earlier, path, &it)) {
                self.delete(path)?;
            }
        }
        if manifest.is_empty() { self.delete(MANIFEST) } else { self.write_manifest(&manifest) }?;
        Ok(true)
    }

    /// Deletes the files that an interrupted update has left, which mdBook would publish.
    pub fn delete_temporary_files(&self) -> Result<()> {
        self.refuse_links(&self.folder)?;
        for file in fs::read_dir(&self.folder).into_iter().flatten().flatten() {
            let name = file.file_name().display().to_string();
            if name.strip_prefix(TEMPORARY).is_some_and(|id| id.parse::<u32>().is_ok()) {
                self.delete(&name)?;
            }
        }
        Ok(())
    }

    fn read_manifest(&self) -> Result<Manifest> {
        let Some(bytes) = self.read(MANIFEST)? else { return Ok(Manifest::new()) };
        let manifest = serde_json::from_slice::<Manifest>(&bytes).ok();
        manifest.filter(|it| it.iter().all(|(path, _)| is_plain_path(path))).with_context(|| {
            let file = self.folder.join(MANIFEST);
            format!("{} is not a valid list of copied files; delete the copy", file.display())
        })
    }

    fn write_manifest(&self, manifest: &Manifest) -> Result<()> {
        self.write(MANIFEST, &serde_json::to_vec_pretty(manifest)?)
    }

    /// Returns a file's contents, or `None` if it does not exist. Fails at a symbolic link.
    fn read(&self, path: &str) -> Result<Option<Vec<u8>>> {
        let file = self.folder.join(path);
        self.refuse_links(&file)?;
        match fs::read(&file) {
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
            result => result.map(Some).with_context(|| format!("cannot read {}", file.display())),
        }
    }

    fn refuse_links(&self, path: &Path) -> Result<()> {
        for part in path.ancestors().take_while(|it| *it != self.source_dir) {
            let name = part.display();
            ensure!(
                !part.is_symlink(),
                "{name} is a symbolic link; remove it, or choose another base"
            );
        }
        Ok(())
    }

    /// Writes a temporary file and renames it, so that an interruption leaves no partial file.
    fn write(&self, path: &str, bytes: &[u8]) -> Result<()> {
        let file = self.folder.join(path);
        let temporary = self.folder.join(format!("{TEMPORARY}{}", std::process::id()));
        let write = || {
            file.parent().map_or(Ok(()), fs::create_dir_all)?;
            let written = File::create_new(&temporary)?.write_all(bytes);
            let renamed = written.and_then(|()| fs::rename(&temporary, &file));
            renamed.inspect_err(|_| _ = fs::remove_file(&temporary))
        };
        write().with_context(|| format!("cannot write {}", file.display()))
    }

    /// Deletes a file, and the folders of the copy that it leaves empty.
    fn delete(&self, path: &str) -> Result<()> {
        let file = self.folder.join(path);
        fs::remove_file(&file).with_context(|| format!("cannot delete {}", file.display()))?;
        let mut folders = file.ancestors().skip(1).take_while(|it| it.starts_with(&self.folder));
        // This stops at the first folder that has other files.
        _ = folders.try_for_each(fs::remove_dir);
        Ok(())
    }
}

/// Returns true if the manifest lists a file, whose line endings Git may have converted since.
fn is_listed(manifest: &Manifest, path: &str, bytes: &[u8]) -> bool {
    manifest.contains(&entry(path, bytes))
        || manifest.contains(&entry(path, &with_line_feeds(bytes)))
}

/// Replaces each CRLF with LF.
fn with_line_feeds(bytes: &[u8]) -> Vec<u8> {
    let kept = (0..bytes.len()).filter(|at| !bytes[*at..].starts_with(b"\r\n"));
    kept.map(|at| bytes[at]).collect()
}

/// Returns a file's entry in the manifest. The digest is FNV-1a with 64 bits.
fn entry(path: &str, bytes: &[u8]) -> (String, String) {
    let mix = |hash: u64, byte: &u8| (hash ^ u64::from(*byte)).wrapping_mul(0x0100_0000_01b3);
    (path.to_owned(), format!("{:016x}", bytes.iter().fold(0xcbf2_9ce4_8422_2325, mix)))
}
