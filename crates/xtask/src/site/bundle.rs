//! Bundles the scripts and style sheets with esbuild, and lays out the site's folder.
//!
//! The top level has only the public entry points. All other files are in `assets/BUILD/`, whose
//! name changes with each build, so that a cache never combines the files of two releases.
//!
//! The *element* is `<bivalent-figure>`, which other sites embed. An *offline file* is one HTML
//! file with a live figure, which `bivalent story html` makes from the parts in `standalone/`.

use super::{assets_path, modules, sources};
use crate::stamp::digest_without_tests;
use crate::{tool_path, tools};
use anyhow::{Context, Result};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// The scripts among the assets that are loaded by name: those that a page's HTML names, and those
/// that the element, a worker or a test loads. esbuild finds all others through their imports.
const ENTRY_POINTS: &[&str] = &[
    "check/check-page",
    "databases/databases-page",
    "element/bivalent",
    "element/narration",
    "element/pair",
    "figure/shell",
    "language/language",
    "pages/chapter",
    "pages/compare",
    "pages/docs",
    "pages/incidents",
    "pages/offline",
    "pages/page",
    "pages/read",
    "pages/search",
    "pages/tours",
    "panels/explore",
    "story/story-link",
    "try/try-page",
    "workers/job",
    "workers/worker",
    "write/write-page",
];

/// The browsers in which a script must run far enough to report that the browser is too old.
const OLD_BROWSERS: &str = "--target=chrome80,firefox78,safari14.1";

/// The address of the assets in an offline file, which never requests it. It is absolute, because
/// a frame's own address may be one such as `about:srcdoc`.
const STANDALONE_ASSETS: &str = "file:///assets/standalone/";

/// The attribution of the data in the modules. static/README.md has the details.
const DATA_NOTICE: &str = "\
The round-trip times between regions are adapted from Microsoft's azure-docs, under CC BY 4.0
(https://creativecommons.org/licenses/by/4.0/). The maps are from Natural Earth (public domain).";

/// The files at the top level, as pairs of source files and esbuild options. Each output is
/// self-contained, so it still runs when a cache has kept it longer than the host kept its assets.
const PUBLIC_FILES: [(&[&str], &[&str]); 5] = [
    (&["web/js/element/bivalent.js"], &["--format=esm", OLD_BROWSERS]),
    (&["web/js/site/boot.js", "web/js/workers/sw.js"], &["--format=iife", OLD_BROWSERS]),
    (&["web/js/element/widget.js", "web/css/style.css"], &["--format=esm"]),
    (
        &["static/myst.mjs"],
        &["--format=esm", "--platform=node", "--minify=false", "--out-extension:.js=.mjs"],
    ),
    (
        &["static/icon.svg", "static/context-capsule.schema.json"],
        &["--loader:.svg=copy", "--loader:.json=copy"],
    ),
];

/// Writes the scripts and styles into `site`, and moves the compiled modules among the assets.
///
/// # Errors
/// Fails if esbuild fails, which it does if two files would get the same name, or if a file cannot
/// be read or written.
pub fn assemble(site: &Path) -> Result<()> {
    // The folder's final name is a hash that covers its contents, so this name is temporary.
    let assets = site.join("assets/unnamed");
    bundle_assets(&assets)?;
    bundle_standalone(site, &assets.join("standalone"))?;
    fs::rename(site.join(modules::FOLDER), assets.join(modules::FOLDER)).context("the modules")?;
    // The texts and data that `bivalent site` adds later depend only on the sources, so hashing the
    // sources covers them too.
    let build = digest_without_tests(&[sources(), vec![assets.clone()]].concat())?;
    fs::rename(&assets, assets.with_file_name(&build)).context("the assets")?;
    fs::write(site.join("build.json"), json!({ "build": build }).to_string())?;
    write_public_files(site)
}

/// Writes the scripts and styles at the top level of a site whose assets are bundled.
pub(super) fn write_public_files(site: &Path) -> Result<()> {
    let assets = assets_path(site)?;
    PUBLIC_FILES.iter().try_for_each(|(files, options)| {
        tools::run(esbuild(site, &assets).args(*files).args(*options))
    })
}

fn bundle_assets(assets: &Path) -> Result<()> {
    let scripts = ENTRY_POINTS.iter().map(|name| format!("web/js/{name}.js"));
    let report = assets.join("imports.json");
    let mut command = esbuild(assets, "./");
    command.args(scripts).args(["web/css/*.css", "--format=esm", "--splitting"]);
    tools::run(command.arg(format!("--metafile={}", report.display())))?;
    // Replace esbuild's full report with the part that the pages need.
    let imports = static_imports(&serde_json::from_slice(&fs::read(&report)?)?);
    fs::write(&report, json!(imports).to_string()).with_context(|| report.display().to_string())
}

/// Writes the parts of a story's offline file into `out`: its script, its template and its licence
/// notices. The template is not named `.html`, because development servers add scripts to such
/// files.
fn bundle_standalone(site: &Path, out: &Path) -> Result<()> {
    let mut command = esbuild(out, STANDALONE_ASSETS);
    command.args(["web/js/standalone/standalone.js", "--inject:web/js/standalone/globals.js"]);
    // An offline file never loads these scripts. No other script may import one of them statically.
    // A pattern keeps the import as it is written, whereas a path would depend on the output folder.
    let unused = ["story/editor", "export/exports"];
    command.args(unused.map(|name| format!("--external:*/{name}.js")));
    tools::run(command.arg("--format=esm"))?;
    let read = |file: PathBuf| fs::read_to_string(&file).context(file.display().to_string());
    fs::write(out.join("template.txt"), read(crate::root().join("web/standalone.html"))?)?;
    let own_licence = read(crate::root().join("LICENSE-MIT"))?;
    let libraries = read(site.join("licences.txt"))?;
    let notices =
        format!("Bivalent (MIT OR Apache-2.0)\n\n{own_licence}\n{DATA_NOTICE}\n\n{libraries}");
    Ok(fs::write(out.join("licences.txt"), notices)?)
}

/// Returns an esbuild command that writes into `out`. `assets` is the path from there to the
/// assets.
fn esbuild(out: &Path, assets: &str) -> Command {
    // npm's own command starts Node.js first, which takes longer than most bundles.
    let platforms = fs::read_dir(tools::npm_file("@esbuild", "")).into_iter().flatten().flatten();
    let native = platforms.map(|it| it.path().join("bin/esbuild")).find(|it| it.is_file());
    let mut command = tools::command(&native.unwrap_or_else(|| "esbuild".into()).to_string_lossy());
    command.args(["--bundle", "--minify", "--entry-names=[name]", "--log-level=warning"]);
    command.arg(format!("--outdir={}", out.display()));
    command.env("NODE_PATH", tool_path::cache().join("npm/node_modules"));
    command.arg(format!("--define:ASSETS_PATH={}", json!(assets)));
    command
}

/// Returns the file names of the scripts that each script needs before it can run, from esbuild's
/// report. The pages preload them.
fn static_imports(report: &Value) -> BTreeMap<String, Vec<String>> {
    let name = |path: &str| Some(PathBuf::from(path).file_name()?.to_str()?.to_owned());
    let outputs = report["outputs"].as_object().into_iter().flatten();
    let imports_of = |output: &Value| {
        let imports = output["imports"].as_array().into_iter().flatten();
        let imports = imports.filter(|import| import["kind"] == "import-statement");
        imports.filter_map(|import| name(import["path"].as_str()?)).collect()
    };
    outputs.filter_map(|(path, output)| Some((name(path)?, imports_of(output)))).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_script_that_loads_on_demand_is_not_preloaded() {
        let imports = json!([
            { "path": "out/chunk.js", "kind": "import-statement" },
            { "path": "out/share.js", "kind": "dynamic-import" },
        ]);
        let report = json!({ "outputs": { "out/page.js": { "imports": imports } } });
        assert_eq!(static_imports(&report)["page.js"], ["chunk.js"]);
    }
}
