//! The folder `assets/BUILD/`, which holds every file that a script loads.
//!
//! Its name changes with each build, so a cache never combines the files of two releases.

use anyhow::{Context, Result};
use serde_json::Value;
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

/// The folder that holds the folder of each build.
pub const FOLDER: &str = "assets";

/// The file at the site's top level that names the current build.
pub const BUILD_FILE: &str = "build.json";

/// The bundler's list of the scripts that each entry point imports.
pub const IMPORTS_FILE: &str = "imports.json";

/// The id that stands for the build in pages that are written before it.
const PLACEHOLDER: &str = "BuildIdPlaceholder";

/// The assets of a built site.
pub struct Assets {
    /// The id of the build.
    pub build: String,
    /// The folder on the disk.
    pub dir: PathBuf,
}

impl Assets {
    /// Finds the assets of the site in `dir`.
    ///
    /// # Errors
    /// Fails if `dir` is not a built site. Its `index.html` must then not be overwritten.
    pub fn find(dir: &Path) -> Result<Self> {
        let found = || {
            let file: Value = serde_json::from_slice(&fs::read(dir.join(BUILD_FILE)).ok()?).ok()?;
            let build = file["build"].as_str()?.to_owned();
            let is_id = !build.is_empty() && build.bytes().all(|byte| byte.is_ascii_alphanumeric());
            let dir = dir.join(FOLDER).join(&build);
            (is_id && dir.is_dir()).then_some(Self { build, dir })
        };
        found().with_context(|| {
            format!(
                "{} is not a built site of this version: it has no {BUILD_FILE} that names a \
                 folder in {FOLDER}/. Use an unpacked release, or the folder dist that `cargo \
                 xtask build` writes.",
                dir.display()
            )
        })
    }

    /// Returns the assets of a draft whose scripts and modules do not exist yet.
    pub fn placeholder() -> Self {
        Self { build: PLACEHOLDER.to_owned(), dir: PLACEHOLDER.into() }
    }

    /// Returns true for the result of [`Self::placeholder`].
    pub fn is_placeholder(&self) -> bool {
        self.build == PLACEHOLDER
    }

    /// Returns the path of one of the assets within the site.
    pub fn path(&self, name: &str) -> String {
        format!("{FOLDER}/{}/{name}", self.build)
    }

    /// Returns the query that makes the address of a file outside the folder unique to this build.
    pub fn query(&self) -> String {
        format!("?build={}", self.build)
    }

    /// Returns the file names of the scripts that each entry point imports, by its file name.
    pub fn imports(&self) -> Result<BTreeMap<String, Vec<String>>> {
        let file = self.dir.join(IMPORTS_FILE);
        let Ok(bytes) = fs::read(&file) else { return Ok(BTreeMap::new()) };
        serde_json::from_slice(&bytes).with_context(|| file.display().to_string())
    }
}
