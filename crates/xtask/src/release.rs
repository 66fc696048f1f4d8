//! Packs a release: archives of the site and the source code, an npm package, and their checksums.

use anyhow::{Context, Result, ensure};
use serde_json::json;
use sha2::{Digest, Sha256};
use std::fs;
use std::path::{Path, PathBuf};
use std::slice;
use xtask::stamp::{BuildStamp, digest};
use xtask::tools::{command, run};

const VERSION: &str = env!("CARGO_PKG_VERSION");

/// The npm package's name.
const PACKAGE: &str = "bivalent-figure";

/// The README of the site's archive and of the npm package.
const README: &str = "crates/xtask/release-readme.md";

/// The files and folders of the source archive. They are listed here so that packing needs no Git
/// checkout, and leaves out other files at the top level.
const SOURCES: &[&str] = &[
    ".cargo",
    ".ci",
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

/// The folder of the packed release.
fn out() -> PathBuf {
    xtask::root().join("target/dist")
}

/// The name of the site's folder in the archive.
fn name() -> String {
    format!("bivalent-{VERSION}")
}

/// Packs the release and, if a hosted folder is given, adds the release to it.
pub(crate) fn dist(hosted: Option<&Path>) -> Result<()> {
    pack()?;
    hosted.map_or(Ok(()), |hosted| add_to(hosted, &out().join(name())))
}

/// Packs the built site and the source code into target/dist, unless neither has changed.
pub(crate) fn pack() -> Result<()> {
    let root = xtask::root();
    let sources = SOURCES.iter().chain(&["dist"]).map(|path| root.join(path)).collect();
    let file = root.join("target/dist.stamp");
    BuildStamp { file, sources, output: &out(), ways: &[VERSION] }.build(|| pack_into(&out()))
}

/// Copies a site into a hosted folder. The top level is replaced, and earlier releases in `v/` stay.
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

/// The site is in the archive twice: at the top, and under `v/VERSION/`, where it never changes.
fn pack_into(out: &Path) -> Result<()> {
    if out.exists() {
        fs::remove_dir_all(out).with_context(|| out.display().to_string())?;
    }
    fs::create_dir_all(out)?;
    let copy = |from: &Path, to: &Path| run(command("cp").arg("-R").args([from, to]));
    let (site, archive) = (out.join(name()), format!("{}.tar.gz", name()));
    copy(&xtask::site::dist(), &site)?;
    run(command("cp").args(["CHANGELOG.md", "LICENSE-APACHE", "LICENSE-MIT"]).arg(&site))?;
    run(command("cp").arg(README).arg(site.join("README.md")))?;
    fs::write(site.join("VERSION"), format!("{VERSION}\n"))?;
    let (npm, pinned) = (out.join(PACKAGE), out.join(VERSION));
    copy(&site, &npm)?;
    package(&npm)?;
    fs::remove_dir_all(&npm)?;
    copy(&site, &pinned)?;
    fs::create_dir(site.join("v"))?;
    fs::rename(&pinned, site.join("v").join(VERSION))?;
    // Share offers the copy in `v/` once the top-level catalogue names it.
    let lists = ["run", "--quiet", "--bin", "bivalent", "--", "site", "--lists-only"];
    run(command("cargo").args(lists).arg(&site))?;
    run(command("tar").current_dir(out).args(["-czf", &archive, &name()]))?;
    let sum =
        |file: String| Ok(format!("{:x}  {file}\n", Sha256::digest(fs::read(out.join(&file))?)));
    let files = [archive, pack_source(out)?, format!("{PACKAGE}-{VERSION}.tgz")];
    let sums = files.into_iter().map(sum).collect::<Result<String>>()?;
    print!("in {}:\n{sums}", out.display());
    Ok(fs::write(out.join("SHA256SUMS"), sums)?)
}

/// Packs the source code into the folder `out`, and returns the archive's file name.
fn pack_source(out: &Path) -> Result<String> {
    let folder = format!("{}-source", name());
    let (copy, archive) = (out.join(&folder), format!("{folder}.tar.gz"));
    fs::create_dir(&copy).with_context(|| copy.display().to_string())?;
    run(command("cp").arg("-R").args(SOURCES).arg(&copy))?;
    run(command("tar").current_dir(out).args([
        "--exclude=node_modules",
        "-czf",
        &archive,
        &folder,
    ]))?;
    fs::remove_dir_all(&copy)?;
    Ok(archive)
}

/// Packs a copy of the site as an npm package, into the folder above the copy. The package holds
/// the whole site, because the element loads the site's modules and links to its pages.
fn package(site: &Path) -> Result<()> {
    let manifest = json!({
        "name": PACKAGE,
        "version": VERSION,
        "description": "<bivalent-figure>: live figures of what distributed systems cannot do",
        "license": env!("CARGO_PKG_LICENSE"),
        "type": "module",
        "main": "bivalent.js",
        "types": "element.d.ts",
    });
    fs::write(site.join("package.json"), format!("{manifest:#}\n"))?;
    run(command("cp").args(["web/types/element.d.ts", "web/types/wire.d.ts"]).arg(site))?;
    run(command("npm").current_dir(site).args(["pack", "--silent", "--pack-destination", ".."]))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn stdout(command: &mut std::process::Command) -> String {
        let output = command.output().map(|output| output.stdout).unwrap_or_default();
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
        let packed: Vec<_> = listing.lines().filter_map(|it| it.strip_prefix(&folder)).collect();
        assert!(packed.contains(&"Cargo.lock") && packed.contains(&"crates/cli/Cargo.toml"));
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
        let refusal = add_to(&hosted, &site).expect_err("another build").to_string();
        assert!(refusal.contains("must never change"), "{refusal}");
        assert_eq!(read(&pinned), "new");
        fs::remove_dir_all(&root).expect("the folder");
    }
}
