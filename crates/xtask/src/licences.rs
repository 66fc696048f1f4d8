//! Collects the licences of the packages that are compiled into the site or the commands.

use crate::tools;
use anyhow::{Context, Result, ensure};
use serde::Deserialize;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

/// The name of the file that lists the licences.
pub const FILE: &str = "licences.txt";

/// The package from which the site's WebAssembly modules are built.
const WEB_PACKAGE: &str = "bivalent_web";

/// The output of `cargo metadata`.
#[derive(Deserialize)]
struct Metadata {
    packages: Vec<Package>,
    resolve: Resolve,
}

#[derive(Deserialize)]
struct Package {
    id: String,
    name: String,
    version: String,
    license: Option<String>,
    manifest_path: PathBuf,
    /// The package's origin, or `None` for a workspace member.
    source: Option<String>,
}

/// The dependency graph, with one node per package.
#[derive(Deserialize)]
struct Resolve {
    nodes: Vec<Node>,
}

#[derive(Deserialize)]
struct Node {
    id: String,
    deps: Vec<Dependency>,
}

#[derive(Deserialize)]
struct Dependency {
    pkg: String,
    dep_kinds: Vec<DependencyKind>,
}

#[derive(Deserialize)]
struct DependencyKind {
    /// `build` or `dev`, or `None` for a normal dependency, which is linked.
    kind: Option<String>,
}

/// Writes the licences of the packages in the site's modules and scripts to a file in `out`.
///
/// # Errors
/// Fails if `cargo metadata` fails, or if a file cannot be read or written.
pub fn write(out: &Path) -> Result<()> {
    let texts = [of_programs(&[WEB_PACKAGE], "wasm32-unknown-unknown")?, of_scripts()?];
    fs::write(out.join(FILE), texts.join(&separator())).context(FILE)
}

/// The npm packages that are bundled into the scripts, each with the heading of its licence. The
/// code editor's packages all have the same author and text.
const BUNDLED: [(&str, &str); 4] = [
    ("@codemirror/view", "CodeMirror, with Lezer, style-mod, w3c-keyname and crelt (MIT)"),
    ("marked", "marked (MIT)"),
    ("modern-gif", "modern-gif (MIT)"),
    ("modern-palette", "modern-palette (MIT)"),
];

/// Returns the licences of the packages that are bundled into the scripts.
fn of_scripts() -> Result<String> {
    tools::install(&[tools::Requirement::Npm])?;
    let licence = |(package, heading): &(&str, &str)| {
        let file = tools::npm_file(package, "LICENSE");
        let text = fs::read_to_string(&file).with_context(|| file.display().to_string())?;
        Ok(format!("{heading}\n\n{}\n", text.trim()))
    };
    Ok(BUNDLED.iter().map(licence).collect::<Result<Vec<_>>>()?.join(&separator()))
}

/// Returns the licences of all packages that are linked into `programs` for the Rust target.
///
/// # Errors
/// Fails if `cargo metadata` fails, or if a file cannot be read.
pub fn of_programs(programs: &[&str], target: &str) -> Result<String> {
    let mut cargo = tools::command("cargo");
    cargo.args(["metadata", "--format-version", "1", "--filter-platform"]);
    let output = cargo.arg(target).output().context("cannot start cargo")?;
    ensure!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let metadata: Metadata = serde_json::from_slice(&output.stdout)?;
    let linked = linked(&metadata, programs);
    // Packages with the same licence text share one copy of it.
    let mut headings_by_text: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for package in metadata.packages.iter().filter(|package| linked.contains(&*package.id)) {
        let Package { name, version, license, .. } = package;
        let heading = format!("{name} {version} ({})", license.as_deref().unwrap_or("see below"));
        // The Mozilla Public License requires a pointer to the source.
        let heading = match license.as_deref() {
            Some(id) if id.starts_with("MPL") => {
                format!("{heading}, source at https://crates.io/crates/{name}/{version}")
            }
            _ => heading,
        };
        headings_by_text.entry(licence_text(package)?).or_default().push(heading);
    }
    let parts = headings_by_text
        .iter()
        .map(|(text, headings)| format!("{}\n\n{text}\n", headings.join("\n")));
    Ok(parts.collect::<Vec<_>>().join(&separator()))
}

/// Returns the line that separates two licences.
pub fn separator() -> String {
    format!("\n{}\n\n", "-".repeat(72))
}

/// Returns the ids of the third-party packages that are linked into `programs`.
fn linked<'a>(metadata: &'a Metadata, programs: &[&str]) -> BTreeSet<&'a str> {
    let roots = metadata.packages.iter().filter(|package| programs.contains(&&*package.name));
    let mut pending: Vec<&str> = roots.map(|package| &*package.id).collect();
    let mut found = BTreeSet::new();
    while let Some(id) = pending.pop() {
        if !found.insert(id) {
            continue;
        }
        let nodes = metadata.resolve.nodes.iter().filter(|node| node.id == id);
        let is_linked =
            |dependency: &&Dependency| dependency.dep_kinds.iter().any(|kind| kind.kind.is_none());
        pending.extend(
            nodes.flat_map(|node| &node.deps).filter(is_linked).map(|dependency| &*dependency.pkg),
        );
    }
    let members = metadata.packages.iter().filter(|package| package.source.is_none());
    for package in members {
        found.remove(&*package.id);
    }
    found
}

/// Returns the text of a package's licence. Prefers MIT if the package offers several.
fn licence_text(package: &Package) -> Result<String> {
    let folder = package.manifest_path.parent().context("the manifest has no parent folder")?;
    let files = fs::read_dir(folder).with_context(|| folder.display().to_string())?;
    let mut files: Vec<PathBuf> = files.flatten().map(|entry| entry.path()).collect();
    files.retain(|file| {
        let name = file.file_name().unwrap_or_default().to_string_lossy().to_uppercase();
        // "LICEN" matches both LICENSE and LICENCE.
        file.is_file() && ["LICEN", "COPYING"].iter().any(|start| name.starts_with(start))
    });
    files.sort();
    let is_mit = |file: &&PathBuf| file.to_string_lossy().to_uppercase().ends_with("MIT");
    let Some(file) = files.iter().find(is_mit).or(files.first()) else { return Ok(String::new()) };
    let text = fs::read_to_string(file).with_context(|| file.display().to_string())?;
    Ok(text.trim().replace("\r\n", "\n"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_linked_third_party_packages_are_listed_with_their_licences() {
        let out = std::env::temp_dir().join(format!("bivalent-licences-{}", std::process::id()));
        fs::create_dir_all(&out).expect("a folder");
        write(&out).expect("licences");
        let text = fs::read_to_string(out.join(FILE)).expect("the file");
        fs::remove_dir_all(&out).expect("the folder is removed");
        assert!(text.contains("\nwasm-bindgen 0.2."), "{text}");
        assert!(text.contains("Permission is hereby granted"));
        assert!(!text.contains("bivalent_web") && !text.contains("proptest"));
    }
}
