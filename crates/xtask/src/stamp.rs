//! Skips builds that are up to date. A stamp file stores digests of the sources and the output.

use anyhow::{Context, Result};
use sha2::{Digest, Sha256};
use std::fs;
use std::path::{Path, PathBuf};

/// The record of a build's mode, sources and output. It is stored as a file of one line.
pub struct BuildStamp<'a> {
    /// The path of the stamp file.
    pub file: PathBuf,
    /// The [`digest`] of the sources. It precedes the build, so an edit during a build causes another.
    pub sources: String,
    /// The output folder.
    pub output: &'a Path,
    /// The requested build mode, followed by the other modes whose output is also acceptable.
    pub modes: &'a [&'a str],
}

impl BuildStamp<'_> {
    /// Calls `build` unless the sources and the output are unchanged since the last successful
    /// build.
    ///
    /// # Errors
    /// Fails if the build fails, or if a file cannot be read or written.
    pub fn build(&self, build: impl FnOnce() -> Result<()>) -> Result<()> {
        if !self.build_silently(build)? {
            println!("{} is up to date", self.output.display());
        }
        Ok(())
    }

    /// Like [`Self::build`], but prints nothing. Returns false if the output was up to date.
    ///
    /// # Errors
    /// Fails if the build fails, or if a file cannot be read or written.
    pub fn build_silently(&self, build: impl FnOnce() -> Result<()>) -> Result<bool> {
        let sources = &self.sources;
        let line = |mode: &str| {
            Ok::<_, anyhow::Error>(format!("{mode} {sources} {}", self.output_digest()?))
        };
        let stored = fs::read_to_string(&self.file).unwrap_or_default();
        if self.modes.iter().any(|mode| line(mode).is_ok_and(|line| line == stored)) {
            return Ok(false);
        }
        // A failed build must leave no stamp.
        if self.file.exists() {
            fs::remove_file(&self.file)?;
        }
        build()?;
        let folder = self.file.parent().context("the stamp file has no parent folder")?;
        fs::create_dir_all(folder).with_context(|| folder.display().to_string())?;
        let requested_mode = self.modes[0];
        fs::write(&self.file, line(requested_mode)?)
            .with_context(|| self.file.display().to_string())?;
        Ok(true)
    }

    fn output_digest(&self) -> Result<String> {
        digest(&[self.output.to_path_buf()])
    }
}

/// Returns a hash of the names and contents of all files at or below these paths.
///
/// # Errors
/// Fails if a file cannot be read.
pub fn digest(paths: &[PathBuf]) -> Result<String> {
    hash_all(paths, Tests::Included)
}

/// Like [`digest`], but leaves out the files of tests, and the unit tests at the end of a Rust file.
///
/// # Errors
/// Fails if a file cannot be read.
pub fn digest_without_tests(paths: &[PathBuf]) -> Result<String> {
    hash_all(paths, Tests::LeftOut)
}

/// Returns true if a file or a folder holds only tests.
#[must_use]
pub fn holds_tests(path: &Path) -> bool {
    path.ends_with("tests") || path.ends_with("tests.rs")
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Tests {
    Included,
    LeftOut,
}

/// Returns a Rust file up to its unit tests. Clippy forbids items after them.
#[must_use]
pub fn before_unit_tests(code: &str) -> &str {
    code.split_once("\n#[cfg(test)]\nmod tests {").map_or(code, |(product, _)| product)
}

fn hash_all(paths: &[PathBuf], tests: Tests) -> Result<String> {
    // The standard library's hasher would be compiled unoptimised, and an unoptimised module is large.
    let mut hasher = Sha256::new();
    for path in paths {
        hash_tree(path, tests, &mut hasher).with_context(|| path.display().to_string())?;
    }
    Ok(hex::encode(&hasher.finalize()[..8]))
}

/// Adds bytes with their length, so that the boundary between two parts counts.
fn hash_part(bytes: &[u8], hasher: &mut Sha256) {
    hasher.update((bytes.len() as u64).to_le_bytes());
    hasher.update(bytes);
}

fn hash_tree(path: &Path, tests: Tests, hasher: &mut Sha256) -> Result<()> {
    hash_part(path.file_name().unwrap_or_default().as_encoded_bytes(), hasher);
    if path.is_dir() {
        let mut children =
            fs::read_dir(path)?.map(|entry| Ok(entry?.path())).collect::<Result<Vec<_>>>()?;
        children.retain(|path| tests == Tests::Included || !holds_tests(path));
        children.sort();
        children.iter().try_for_each(|path| hash_tree(path, tests, hasher))
    } else if tests == Tests::LeftOut && path.extension().is_some_and(|it| it == "rs") {
        hash_part(before_unit_tests(&fs::read_to_string(path)?).as_bytes(), hasher);
        Ok(())
    } else {
        hash_part(&fs::read(path)?, hasher);
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::cell::Cell;

    #[test]
    fn a_build_repeats_only_if_its_sources_output_or_mode_change() {
        let root = std::env::temp_dir().join(format!("bivalent-fresh-{}", std::process::id()));
        let (source, output) = (root.join("web"), root.join("dist"));
        for folder in [&source, &output] {
            fs::create_dir_all(folder).expect("a folder");
        }
        fs::write(source.join("a.js"), "1").expect("a source");
        let builds = Cell::new(0);
        let count_after_build = |modes: &[&str]| {
            let stamp = BuildStamp {
                file: root.join("target/stamp"),
                sources: digest(std::slice::from_ref(&source)).expect("the sources"),
                output: &output,
                modes,
            };
            let build = || {
                builds.set(builds.get() + 1);
                Ok(fs::write(output.join("a.js"), "built")?)
            };
            stamp.build(build).expect("a build");
            builds.get()
        };
        let production = || count_after_build(&["whole"]);
        assert_eq!([production(), production()], [1, 1]);
        fs::write(source.join("a.js"), "2").expect("a source");
        assert_eq!([production(), production()], [2, 2], "a source has changed");
        fs::write(output.join("a.js"), "modified").expect("an output file");
        assert_eq!([production(), production()], [3, 3], "the output has changed");
        fs::rename(source.join("a.js"), source.join("b.js")).expect("another name");
        assert_eq!([production(), production()], [4, 4], "a source has another name");
        assert_eq!(
            count_after_build(&["draft", "whole"]),
            4,
            "a production build serves as a draft"
        );
        fs::write(source.join("b.js"), "3").expect("a source");
        assert_eq!(
            [count_after_build(&["draft", "whole"]), production()],
            [5, 6],
            "a draft does not serve as a production build"
        );
        fs::remove_dir_all(&root).expect("the folder");
    }

    #[test]
    fn an_edited_test_is_no_change_of_the_product() {
        let root = std::env::temp_dir().join(format!("bivalent-digest-{}", std::process::id()));
        let digest_after = |file: &str, text: &str| {
            fs::create_dir_all(root.join(file).with_file_name("")).expect("a folder");
            fs::write(root.join(file), text).expect("a file");
            digest_without_tests(std::slice::from_ref(&root)).expect("a digest")
        };
        let before = digest_after("src/lib.rs", "fn a() {}\n");
        assert_eq!(digest_after("tests/all/main.rs", "fn b() {}\n"), before);
        assert_eq!(digest_after("src/tests.rs", "fn c() {}\n"), before);
        assert_eq!(digest_after("src/lib.rs", "fn a() {}\n\n#[cfg(test)]\nmod tests {}\n"), before);
        assert_ne!(digest_after("src/lib.rs", "fn d() {}\n"), before);
        fs::remove_dir_all(&root).expect("the folder");
    }
}
