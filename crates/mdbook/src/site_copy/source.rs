//! Selects the files of a built site that figures can request.
//!
//! A site keeps its *assets*, which are the files that scripts load, in `assets/BUILD/`. A partial
//! copy keeps them in `assets/BUILD-partial/`. The scripts recognise that name
//! (`web/js/site/addresses.js`), and then offer no link to a page and no tool that the copy lacks.

use super::demand::{Demand, Language};
use super::is_plain_path;
use anyhow::{Context, Result, bail, ensure};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::PathBuf;

/// The end of the build's id in a partial copy.
const PARTIAL: &str = "-partial";

/// The script that defines the element. It has the address of the assets.
const ELEMENT: &str = "bivalent.js";

/// The file that names the build.
const BUILD_FILE: &str = "build.json";

/// The assets that any figure may load by name. Scripts bring the scripts that they import.
const COMMON_ASSETS: [&str; 12] = [
    "catalogue.json",
    "languages.json",
    "language.js",
    "narration.js",
    "pair.js",
    "shell.js",
    "worker.js",
    "below.css",
    "compare.css",
    "embed.css",
    "style.css",
    "tokens.css",
];

/// The scripts that `web/js/figure/modules.js` loads on demand, but never for a figure in a partial
/// copy. A script that is missing from this list is copied.
const UNUSED_SCRIPTS: [&str; 17] = [
    "about",
    "bivalent",
    "editor",
    "embed",
    "explore",
    "exports",
    "front",
    "glossary",
    "help",
    "judge",
    "linked-story",
    "present",
    "preview",
    "samples",
    "share",
    "shrink",
    "sweep",
];

/// The contents of each file, by its path within the copy.
pub type Files = BTreeMap<String, Vec<u8>>;

/// The folder that `cargo xtask` has built, or an unpacked release.
pub struct BuiltSite {
    folder: PathBuf,
    /// The id of the build.
    build: String,
}

impl BuiltSite {
    /// Opens the site in `folder`. The selection of files fits only the release of this program.
    pub fn open(folder: PathBuf) -> Result<Self> {
        let name = folder.display().to_string();
        let mut site = Self { folder, build: String::new() };
        let named = site.json(BUILD_FILE).ok().and_then(|it| Some(it["build"].as_str()?.into()));
        site.build = named.unwrap_or_default();
        let is_id =
            !site.build.is_empty() && site.build.chars().all(|it| it.is_ascii_alphanumeric());
        let catalogue = is_id.then(|| site.json(&site.asset("catalogue.json")).ok()).flatten();
        let Some(release) = catalogue.as_ref().and_then(|it| it["version"].as_str()) else {
            bail!(
                "{name} is not a whole built site; name an unpacked release, or the folder dist \
                 that cargo xtask serve or cargo xtask build writes"
            );
        };
        let own = env!("CARGO_PKG_VERSION");
        ensure!(
            release == own,
            "the site in {name} is release {release}, but this command is release {own}; use the \
             site and the command of one release"
        );
        Ok(site)
    }

    /// Returns true for a draft, in which each diagram's script forwards to the module `lab`.
    pub fn is_draft(&self) -> bool {
        !self.has(&self.asset("modules/all_bg.wasm"))
    }

    /// Returns the files of the partial copy.
    pub fn files(&self, demand: &Demand) -> Result<Files> {
        if !demand.has_figures {
            return Ok(Files::new());
        }
        let build = format!("{}{PARTIAL}", self.build);
        let (whole, partial) = (self.asset(""), format!("assets/{build}/"));
        let element = String::from_utf8(self.read(ELEMENT)?).context(ELEMENT)?;
        ensure!(element.contains(&whole), "the site's {ELEMENT} belongs to another build");
        let mut files = Files::from([
            (ELEMENT.to_owned(), element.replace(&whole, &partial).into()),
            (BUILD_FILE.to_owned(), json!({ "build": build }).to_string().into()),
            // Unlike the site's own list, these notices also cover Bivalent and its data.
            ("licences.txt".to_owned(), self.read(&self.asset("standalone/licences.txt"))?),
        ]);
        for (id, language) in &demand.diagrams {
            // An element without a static image of its own shows this one.
            let cover = format!("{}{id}/cover.svg", folder_of(*language));
            files.insert(cover.clone(), self.read(&cover)?);
        }
        let mut pending = self.named_assets(demand)?;
        let mut seen = BTreeSet::new();
        while let Some(name) = pending.pop() {
            if seen.insert(name.clone()) {
                let bytes = self.read(&self.asset(&name))?;
                pending.extend(self.loaded_by(&name, &bytes, demand));
                files.insert(format!("{partial}{name}"), bytes);
            }
        }
        Ok(files)
    }

    /// Returns the assets whose names the scripts compute.
    fn named_assets(&self, demand: &Demand) -> Result<Vec<String>> {
        let mut names = Vec::from(COMMON_ASSETS.map(str::to_owned));
        for (module, language) in &demand.modules {
            match language {
                Some(tag) => {
                    names.extend([module, "interface"].map(|it| format!("{tag}/{it}.json")));
                }
                None => names.push(format!("modules/{module}.js")),
            }
        }
        for (id, language) in &demand.diagrams {
            let guide = format!("{}{id}/guide.json", folder_of(*language));
            let texts = self.json(&self.asset(&guide))?;
            let results = texts["precomputed"].as_object().into_iter().flat_map(|it| it.values());
            names.extend(results.filter_map(Value::as_str).map(|file| format!("{id}/{file}")));
            names.push(guide);
            // Only a diagram whose sliders have curves has this file.
            names.extend(Some(format!("{id}/curves.json")).filter(|it| self.has(&self.asset(it))));
        }
        Ok(names)
    }

    /// Returns the assets that a script loads: its imports, and the WebAssembly code of a module.
    fn loaded_by(&self, name: &str, bytes: &[u8], demand: &Demand) -> Vec<String> {
        let Some(stem) = name.strip_suffix(".js") else { return Vec::new() };
        let folder = &name[..name.rfind('/').map_or(0, |slash| slash + 1)];
        let code = String::from_utf8_lossy(bytes);
        let used = imports(&code).filter(|it| !it.is_on_demand || is_used(it.file, demand));
        let mut names: Vec<_> = used.map(|it| format!("{folder}{}", it.file)).collect();
        // A module's script either forwards to another module, or has code of its own.
        let wasm = format!("{stem}_bg.wasm");
        if code.contains(&wasm[folder.len()..]) || self.has(&self.asset(&wasm)) {
            names.push(wasm);
        }
        names
    }

    fn asset(&self, name: &str) -> String {
        format!("assets/{}/{name}", self.build)
    }

    fn has(&self, path: &str) -> bool {
        self.folder.join(path).is_file()
    }

    fn read(&self, path: &str) -> Result<Vec<u8>> {
        ensure!(is_plain_path(path), "the site names the invalid path {path:?}");
        let file = self.folder.join(path);
        fs::read(&file).with_context(|| format!("cannot read the site's file {}", file.display()))
    }

    fn json(&self, path: &str) -> Result<Value> {
        serde_json::from_slice(&self.read(path)?)
            .with_context(|| format!("the site's file {path} is damaged"))
    }
}

fn folder_of(language: Language) -> String {
    language.map(|tag| format!("{tag}/")).unwrap_or_default()
}

/// Returns true if a figure can load this script on demand. Its file is `NAME.js` or `NAME-HASH.js`.
fn is_used(file: &str, demand: &Demand) -> bool {
    let stem = file.trim_end_matches(".js");
    let is_hash = |text: &str| !text.contains(|char: char| char.is_ascii_lowercase());
    let name = stem.rsplit_once('-').filter(|it| is_hash(it.1)).map_or(stem, |it| it.0);
    if name == "why" { demand.shows_causes } else { !UNUSED_SCRIPTS.contains(&name) }
}

/// A script's import of another script.
struct Import<'a> {
    /// The path from the importing script's folder.
    file: &'a str,
    /// True for a call of `import()`.
    is_on_demand: bool,
}

/// Finds the imports `from "./FILE"`, `import "./FILE"` and `import("./FILE")`.
fn imports(code: &str) -> impl Iterator<Item = Import<'_>> {
    const QUOTES: [char; 2] = ['"', '\''];
    code.match_indices("./").filter_map(|(at, start)| {
        let before = code[..at].strip_suffix(QUOTES)?.trim_end();
        let (file, _) = code[at + start.len()..].split_once(QUOTES)?;
        let is_on_demand = before.ends_with("import(");
        let is_import = is_on_demand || before.ends_with("import") || before.ends_with("from");
        is_import.then_some(Import { file, is_on_demand })
    })
}
