//! Packs the npm package: the site, the element's types, and the entry points in `web/npm/`.

use super::{VERSION, copy};
use anyhow::{Context, Result};
use serde_json::json;
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use xtask::tools::{command, run};

/// The package's name.
const PACKAGE: &str = "bivalent-figure";

/// The top-level `index.js` and `index.d.ts`. Programs find the site's folder by resolving the
/// package's name, so its entry point must be in that folder.
const ENTRY: &str = "export * from \"./npm/index.js\";\n";

/// The extensions that Node.js or a bundler adds to a path, in order of preference.
const IMPLIED_EXTENSIONS: [&str; 4] = [".js", ".mjs", ".json", ".css"];

/// Packs a copy of `site` into the folder `out`, and returns the package's file name. The package
/// holds the whole site, because the element loads the site's modules and links to its pages.
pub(super) fn pack(site: &Path, out: &Path) -> Result<String> {
    let folder = out.join(PACKAGE);
    copy(site, &folder)?;
    copy(&xtask::root().join("web/npm"), &folder.join("npm"))?;
    run(command("cp").args(["web/types/element.d.ts", "web/types/wire.d.ts"]).arg(&folder))?;
    for entry in ["index.js", "index.d.ts"] {
        fs::write(folder.join(entry), ENTRY)?;
    }
    fs::write(folder.join("package.json"), manifest(&files(&folder, "./")?))?;
    run(command("npm").current_dir(&folder).args([
        "pack",
        "--silent",
        "--pack-destination",
        "..",
    ]))?;
    fs::remove_dir_all(&folder)?;
    Ok(format!("{PACKAGE}-{VERSION}.tgz"))
}

/// Returns the paths of all files below a folder. Each path starts with `prefix`.
pub(super) fn files(folder: &Path, prefix: &str) -> Result<Vec<String>> {
    let mut paths = Vec::new();
    for entry in fs::read_dir(folder).with_context(|| folder.display().to_string())? {
        let entry = entry?;
        let path = format!("{prefix}{}", entry.file_name().to_string_lossy());
        if entry.file_type()?.is_dir() {
            paths.extend(files(&entry.path(), &format!("{path}/"))?);
        } else {
            paths.push(path);
        }
    }
    Ok(paths)
}

/// Returns `package.json`. TypeScript finds the declarations of each export next to its script.
fn manifest(files: &[String]) -> String {
    let mut exports = BTreeMap::from([
        (".", "./index.js"),
        ("./vite", "./npm/vite.js"),
        ("./package", "./package.json"),
        // These two have only declarations.
        ("./element", "./element.js"),
        ("./wire", "./wire.js"),
        ("./*", "./*"),
    ]);
    // The pattern `./*` adds no extension, so each file that can be imported without one is listed.
    for extension in IMPLIED_EXTENSIONS {
        for file in files {
            if let Some(name) = file.strip_suffix(extension) {
                exports.entry(name).or_insert(file);
            }
        }
    }
    let manifest = json!({
        "name": PACKAGE,
        "version": VERSION,
        "description": "<bivalent-figure>: live figures of what distributed systems cannot do",
        "license": env!("CARGO_PKG_LICENSE"),
        "type": "module",
        // Content delivery networks serve `main` for the package's address.
        "main": "bivalent.js",
        "types": "index.d.ts",
        "exports": exports,
        "bin": { PACKAGE: "npm/cli.js" },
    });
    format!("{manifest:#}\n")
}
