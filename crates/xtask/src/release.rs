//! Packs a release: archives of the site, the commands and the source code, an npm package, and
//! their checksums.
//!
//! The *commands* are the executables `bivalent` and `mdbook-bivalent`. A *hosted folder* is the
//! folder that a web server publishes: the latest site at the top, and every release in
//! `v/VERSION/`.

mod commands;
mod npm;
pub(crate) mod pages;
mod previous_build;

use anyhow::{Context, Result, ensure};
use commands::{Commands, Profile};
use sha2::{Digest, Sha256};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::slice;
use xtask::stamp::{BuildStamp, digest};
use xtask::tools::{command, run};

const VERSION: &str = env!("CARGO_PKG_VERSION");

/// The README of every archive except that of the source code.
const README: &str = "crates/xtask/release-readme.md";

/// The files and folders of the source archive. They are listed here so that packing needs no Git
/// checkout, and leaves out other files at the top level.
const SOURCES: &[&str] = &[
    ".cargo",
    ".ci",
    ".gitattributes",
    ".github",
    ".gitignore",
    "ARCHITECTURE.md",
    "CHANGELOG.md",
    "Cargo.lock",
    "Cargo.toml",
    "LICENSE-APACHE",
    "LICENSE-MIT",
    "README.md",
    "Trunk.toml",
    "clippy.toml",
    "content",
    "crates",
    "deny.toml",
    "docs",
    "rust-toolchain.toml",
    "rustfmt.toml",
    "static",
    "tests",
    "web",
];

/// The folder of the release that is packed for publication.
fn output_folder() -> PathBuf {
    xtask::root().join("target/dist")
}

/// The name of the site's folder in its archive. The other `.tar.gz` names also start with it.
fn release_name() -> String {
    format!("bivalent-{VERSION}")
}

/// Packs the release for publication. `other_platforms` holds their commands, in one folder per
/// Rust target. If a hosted folder is given, the release is added to it.
pub(crate) fn dist(hosted: Option<&Path>, other_platforms: Option<&Path>) -> Result<()> {
    let other_platforms = other_platforms.map_or(Ok(Vec::new()), Commands::find_all)?;
    pack(&output_folder(), Profile::Release, &other_platforms)?;
    hosted.map_or(Ok(()), |hosted| add_to(hosted, &output_folder().join(release_name())))
}

/// Packs the release for the tests, with the development build of the commands.
pub(crate) fn pack_for_tests() -> Result<()> {
    pack(&xtask::tested_release(), Profile::Development, &[])
}

/// Packs only the npm package, for the tests of a draft.
pub(crate) fn pack_npm_for_tests() -> Result<()> {
    let site = xtask::root().join("target/npm-site");
    xtask::files::recreate(&site)?;
    xtask::files::copy_into(&xtask::site::tested_draft(), &site)?;
    add_documents(&site)?;
    // The other archives would belong to another build.
    xtask::files::recreate(&xtask::tested_release())?;
    npm::pack(&site, &xtask::tested_release())?;
    fs::remove_dir_all(&site).with_context(|| site.display().to_string())
}

/// Packs the release into the folder `out`, unless none of its inputs has changed.
fn pack(out: &Path, profile: Profile, other_platforms: &[Commands]) -> Result<()> {
    let root = xtask::root();
    let sources = SOURCES.iter().chain(&["dist"]).map(|path| root.join(path));
    let commands = other_platforms.iter().map(|commands| commands.folder.clone());
    let sources = digest(&sources.chain(commands).collect::<Vec<_>>())?;
    BuildStamp { file: out.with_extension("stamp"), sources, output: out, modes: &["packed"] }
        .build(|| pack_into(out, &Commands::build(profile)?, other_platforms))
}

/// Copies a site into a hosted folder. The top level is replaced, and earlier releases in `v/`
/// stay.
fn add_to(hosted: &Path, site: &Path) -> Result<()> {
    let [old, new] = [hosted, site].map(|folder| folder.join("v").join(VERSION));
    ensure!(
        !old.exists() || digest(slice::from_ref(&old))? == digest(&[new])?,
        "{} holds another build of version {VERSION}. A published version must never change: \
         raise the version in Cargo.toml",
        old.display()
    );
    fs::create_dir_all(hosted).with_context(|| hosted.display().to_string())?;
    run(command("cp").arg("-R").arg(site.join(".")).arg(std::path::absolute(hosted)?))
}

/// Writes all archives and their checksums. `native` are the commands that run on this machine.
fn pack_into(out: &Path, native: &Commands, other_platforms: &[Commands]) -> Result<()> {
    ensure!(
        other_platforms.iter().all(|other| other.target != native.target),
        "the commands for {} are built here: remove their folder from --commands",
        native.target
    );
    if out.exists() {
        fs::remove_dir_all(out).with_context(|| out.display().to_string())?;
    }
    fs::create_dir_all(out)?;
    let site = out.join(release_name());
    copy(&xtask::site::dist(), &site)?;
    add_documents(&site)?;
    let package = npm::pack(&site, out)?;
    let mut files = vec![pack_site(out, native)?, pack_source(out)?, package];
    for commands in [native].into_iter().chain(other_platforms) {
        files.push(commands.pack(out)?);
    }
    let checksum_line = |file: String| {
        let sum = hex::encode(Sha256::digest(fs::read(out.join(&file))?));
        Ok(format!("{sum}  {file}\n"))
    };
    let sums = files.into_iter().map(checksum_line).collect::<Result<String>>()?;
    print!("in {}:\n{sums}", out.display());
    Ok(fs::write(out.join("SHA256SUMS"), sums)?)
}

fn copy(from: &Path, to: &Path) -> Result<()> {
    run(command("cp").arg("-R").args([from, to]))
}

/// Adds the README, the changelog, the licences and the version to a folder.
fn add_documents(folder: &Path) -> Result<()> {
    let files = ["CHANGELOG.md", "LICENSE-APACHE", "LICENSE-MIT"];
    run(command("cp").args(files).arg(folder))?;
    // The changelog links to this page.
    let docs = folder.join("docs");
    fs::create_dir_all(&docs)?;
    run(command("cp").arg("docs/compatibility.md").arg(docs))?;
    run(command("cp").arg(README).arg(folder.join("README.md")))?;
    Ok(fs::write(folder.join("VERSION"), format!("{VERSION}\n"))?)
}

/// Packs the site's folder in `out`, and returns the archive's file name. The site is in the
/// archive twice: at the top, and under `v/VERSION/`, where it never changes.
fn pack_site(out: &Path, commands: &Commands) -> Result<String> {
    let site = out.join(release_name());
    // A folder cannot be copied into itself, so the copy is made next to it and then moved.
    let pinned = out.join(VERSION);
    copy(&site, &pinned)?;
    fs::create_dir(site.join("v"))?;
    fs::rename(&pinned, site.join("v").join(VERSION))?;
    // The Share dialog offers the copy in `v/` once the top-level catalogue lists it.
    run(Command::new(commands.folder.join("bivalent")).args(["site", "--lists-only"]).arg(&site))?;
    let archive = format!("{}.tar.gz", release_name());
    run(command("tar").current_dir(out).args(["-czf", &archive, &release_name()]))?;
    Ok(archive)
}

/// Packs the source code into the folder `out`, and returns the archive's file name.
fn pack_source(out: &Path) -> Result<String> {
    let folder = format!("{}-source", release_name());
    let staging = out.join(&folder);
    let archive = format!("{folder}.tar.gz");
    fs::create_dir(&staging).with_context(|| staging.display().to_string())?;
    run(command("cp").arg("-R").args(SOURCES).arg(&staging))?;
    run(command("tar").current_dir(out).args([
        "--exclude=node_modules",
        "-czf",
        &archive,
        &folder,
    ]))?;
    fs::remove_dir_all(&staging)?;
    Ok(archive)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn stdout(command: &mut Command) -> String {
        let output = command.output().map_or_default(|output| output.stdout);
        String::from_utf8_lossy(&output).into_owned()
    }

    #[test]
    fn the_source_archive_has_every_tracked_file() {
        let out = std::env::temp_dir().join(format!("bivalent-source-{}", std::process::id()));
        fs::create_dir_all(&out).expect("a folder");
        let archive = out.join(pack_source(&out).expect("an archive"));
        let listing = stdout(command("tar").arg("-tzf").arg(archive));
        fs::remove_dir_all(&out).expect("the folder");

        let folder = format!("bivalent-{VERSION}-source/");
        let packed: Vec<_> =
            listing.lines().filter_map(|line| line.strip_prefix(&folder)).collect();
        assert!(packed.contains(&"Cargo.lock") && packed.contains(&"crates/cli/Cargo.toml"));
        assert!(packed.contains(&".github/workflows/release.yml"));
        // Outside a Git checkout, this list is empty.
        let tracked = stdout(command("git").arg("ls-files"));
        for file in tracked.lines().filter(|file| xtask::root().join(file).exists()) {
            assert!(packed.contains(&file), "{file} is not packed: add it to SOURCES");
        }
    }

    #[test]
    fn a_hosted_folder_keeps_earlier_releases_and_refuses_to_change_one() {
        let root = std::env::temp_dir().join(format!("bivalent-release-{}", std::process::id()));
        let (hosted, site) = (root.join("hosted"), root.join("site"));
        let write = |file: PathBuf, text: &str| {
            fs::create_dir_all(file.with_file_name("")).expect("a folder");
            fs::write(file, text).expect("a file");
        };
        let read = |file: &str| fs::read_to_string(hosted.join(file)).expect("a file");
        let pinned = format!("v/{VERSION}/bivalent.js");
        for file in ["bivalent.js", "v/0.0.1/bivalent.js"] {
            write(hosted.join(file), "old");
        }
        for file in ["bivalent.js", &pinned] {
            write(site.join(file), "new");
        }
        add_to(&hosted, &site).expect("a new release");
        add_to(&hosted, &site).expect("the same release again");
        assert_eq!(
            ["bivalent.js", &pinned, "v/0.0.1/bivalent.js"].map(read),
            ["new", "new", "old"]
        );

        write(site.join(&pinned), "changed");
        let error = add_to(&hosted, &site).expect_err("another build").to_string();
        assert!(error.contains("must never change"), "{error}");
        assert_eq!(read(&pinned), "new");
        fs::remove_dir_all(&root).expect("the folder");
    }
}
