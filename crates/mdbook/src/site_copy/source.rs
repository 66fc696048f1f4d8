//! Selects the files of a built site that figures can request.
//!
//! A site keeps its *assets*, which are the files that scripts load, in `assets/BUILD/`. A partial
//! copy keeps them in `assets/BUILD-partial/`. The scripts recognise that name
//! (`web/js/site/addresses.js`), and then offer no link to a page and no tool that the copy lacks.

use super::demand::{Demand, LAB, Language};
use super::is_plain_path;
use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};
use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

/// The end of the build's id in a partial copy.
const PARTIAL: &str = "-partial";

/// The script that defines the element. It has the address of the assets.
const ELEMENT: &str = "bivalent.js";

/// The file that names the build.
pub const BUILD_FILE: &str = "build.json";

/// The file that keeps Git from converting the line endings of the copy.
pub const GIT_ATTRIBUTES: &str = ".gitattributes";

/// The asset with the site's release, and with the *weights*: the download size of each module.
const CATALOGUE: &str = "catalogue.json";

/// The module with every diagram.
const ALL: &str = "all";

/// The assets that any figure may load by name. Scripts bring the scripts that they import. The
/// sites and the copies of earlier releases are read with this list too.
const COMMON_ASSETS: [&str; 12] = [
    CATALOGUE,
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

/// The folder that `cargo xtask` has built, an unpacked release, or a partial copy of either.
pub struct BuiltSite {
    pub folder: PathBuf,
    /// The version, such as `0.8.0`.
    pub release: String,
    /// The id of the build.
    build: String,
    catalogue: Value,
}

impl BuiltSite {
    /// Opens the whole site in `folder`.
    pub fn open(folder: &Path) -> Result<Self> {
        Self::with_suffix(folder, "").with_context(|| {
            format!(
                "{} is not a whole built site, such as an unpacked release or the folder dist \
                 that cargo xtask serve or cargo xtask build writes",
                folder.display()
            )
        })
    }

    /// Opens the partial copy in `folder`.
    pub fn open_copy(folder: &Path) -> Result<Self> {
        let copy = Self::with_suffix(folder, PARTIAL).filter(|it| it.has(ELEMENT));
        copy.with_context(|| {
            format!(
                "{} lacks the {ELEMENT}, {BUILD_FILE} or {CATALOGUE} of a copy",
                folder.display()
            )
        })
    }

    /// Opens a site if the id of its build ends with `suffix`.
    fn with_suffix(folder: &Path, suffix: &str) -> Option<Self> {
        let json = |path: &str| -> Option<Value> {
            serde_json::from_slice(&fs::read(folder.join(path)).ok()?).ok()
        };
        let build = json(BUILD_FILE)?["build"].as_str()?.to_owned();
        let is_id = |id: &&str| !id.is_empty() && id.chars().all(|it| it.is_ascii_alphanumeric());
        build.strip_suffix(suffix).filter(is_id)?;
        let catalogue = json(&format!("assets/{build}/{CATALOGUE}"))?;
        let release = catalogue["version"].as_str()?.to_owned();
        Some(Self { folder: folder.to_owned(), release, build, catalogue })
    }

    /// Returns true for a draft, in which each diagram's script forwards to the module `lab`.
    pub fn is_draft(&self) -> bool {
        self.weight(LAB).is_none()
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
        let mut catalogue = self.catalogue.clone();
        // The element chooses only among the modules that have a weight.
        if !self.needs_all(demand)
            && let Some(Value::Object(weights)) = catalogue.get_mut("weights")
        {
            weights.remove(ALL);
        }
        let renamed = |(path, bytes): (String, _)| (path.replacen(&whole, &partial, 1), bytes);
        let mut files: Files = self.figure_files(demand)?.into_iter().map(renamed).collect();
        files.extend([
            (ELEMENT.to_owned(), element.replace(&whole, &partial).into()),
            (BUILD_FILE.to_owned(), json!({ "build": build }).to_string().into()),
            (GIT_ATTRIBUTES.to_owned(), "* -text\n".into()),
            (format!("{partial}{CATALOGUE}"), catalogue.to_string().into()),
            // Unlike the site's own list, these notices also cover Bivalent and its data.
            ("licences.txt".to_owned(), self.read(&self.asset("standalone/licences.txt"))?),
        ]);
        Ok(files)
    }

    /// Returns the files that the element can request, by their paths in this site.
    pub fn figure_files(&self, demand: &Demand) -> Result<Files> {
        let mut files = Files::new();
        for (id, language) in &demand.diagrams {
            // An element without a static image of its own shows this one.
            let cover = format!("{}{id}/cover.svg", folder_of(*language));
            files.insert(cover.clone(), self.read(&cover)?);
        }
        let mut pending = self.named_assets(demand)?;
        while let Some(name) = pending.pop() {
            if let Entry::Vacant(entry) = files.entry(self.asset(&name)) {
                let bytes = self.read(entry.key())?;
                pending.extend(self.loaded_by(&name, &bytes, demand));
                entry.insert(bytes);
            }
        }
        Ok(files)
    }

    fn weight(&self, module: &str) -> Option<u64> {
        self.catalogue["weights"][module].as_u64()
    }

    /// Returns true if a page of the book can choose the module [`ALL`]. After its first module, a
    /// page does so if its other modules are larger together. mdBook's print page has every figure.
    fn needs_all(&self, demand: &Demand) -> bool {
        let names: BTreeSet<_> = demand.figure_modules().map(|(name, _)| name).collect();
        let weights = names.iter().filter_map(|name| self.weight(name));
        let others = weights.clone().sum::<u64>() - weights.min().unwrap_or_default();
        // The copies of release 0.8.0 list the module, but never have it.
        self.weight(ALL).is_some_and(|all| others > all) && self.has(&self.asset("modules/all.js"))
    }

    /// Returns the assets whose names the scripts compute.
    fn named_assets(&self, demand: &Demand) -> Result<Vec<String>> {
        let mut names = Vec::from(COMMON_ASSETS.map(str::to_owned));
        let mut modules = demand.modules.clone();
        if self.needs_all(demand) {
            modules
                .extend(demand.figure_modules().map(|(_, language)| (ALL.to_owned(), *language)));
        }
        for (module, language) in &modules {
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
    language.map_or_default(|tag| format!("{tag}/"))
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
