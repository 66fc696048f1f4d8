//! Packs the npm package: the site, the element's types, and the entry points in `web/npm/`.

use super::{VERSION, copy};
use anyhow::{Context, Result};
use serde_json::json;
use std::fs;
use std::path::Path;
use xtask::tools::{command, run};

/// The package's name.
const PACKAGE: &str = "bivalent-figure";

/// Packs a copy of `site` into the folder `out`, and returns the package's file name. The package
/// holds the whole site, because the element loads the site's modules and links to its pages.
pub(super) fn pack(site: &Path, out: &Path) -> Result<String> {
    let (folder, web) = (out.join(PACKAGE), xtask::root().join("web"));
    copy(site, &folder)?;
    copy(&web.join("npm"), &folder.join("npm"))?;
    copy(&web.join("js/element/define.js"), &folder.join("npm/define.js"))?;
    let entry = folder.join("npm/index.js");
    let script = fs::read_to_string(&entry).with_context(|| entry.display().to_string())?;
    fs::write(&entry, script.replace("\"../js/element/", "\"./"))?;
    run(command("cp").args(["web/types/element.d.ts", "web/types/wire.d.ts"]).arg(&folder))?;
    fs::write(folder.join("package.json"), manifest())?;
    run(command("npm").current_dir(&folder).args([
        "pack",
        "--silent",
        "--pack-destination",
        "..",
    ]))?;
    fs::remove_dir_all(&folder)?;
    Ok(format!("{PACKAGE}-{VERSION}.tgz"))
}

/// Returns `package.json`. TypeScript finds the declarations of each export next to its script.
fn manifest() -> String {
    let manifest = json!({
        "name": PACKAGE,
        "version": VERSION,
        "description": "<bivalent-figure>: live figures of what distributed systems cannot do",
        "license": env!("CARGO_PKG_LICENSE"),
        "type": "module",
        // Content delivery networks serve `main` for the package's address.
        "main": "bivalent.js",
        "types": "npm/index.d.ts",
        "exports": {
            ".": "./npm/index.js",
            "./vite": "./npm/vite.js",
            // A pattern adds no extension, so each name that is imported without one is listed.
            "./bivalent": "./bivalent.js",
            "./element": "./element.js",
            "./wire": "./wire.js",
            "./*": "./*",
        },
        "bin": { PACKAGE: "npm/cli.js" },
    });
    format!("{manifest:#}\n")
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::Value;

    #[test]
    fn the_script_and_its_types_can_be_imported_without_an_extension() {
        let manifest: Value = serde_json::from_str(&manifest()).expect("JSON");
        for name in ["bivalent", "element", "wire"] {
            assert_eq!(manifest["exports"][format!("./{name}")], format!("./{name}.js"));
        }
    }
}
