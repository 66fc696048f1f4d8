//! The service worker's lists of files to store for offline use, each with its digest.

use crate::assets::{self, Assets};
use crate::files::gzip;
use crate::pages::{fallback, manual};
use crate::{catalogue, images, modules};
use anyhow::{Context, Result};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use content::languages::LANGUAGES;
use flate2::Compression;
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

/// The file name of the service worker.
const WORKER: &str = "sw.js";

/// The start of the generated first line of the service worker.
const HEADER_PREFIX: &str = "const VERSION=";

/// The number of characters of the lists' digest that serve as the worker's version.
const VERSION_LEN: usize = 12;

/// The scripts of the pages with a code editor, which is large.
const EDITORS: [&str; 2] = ["try-page.js", "write-page.js"];

/// The digest of each file, by its path within the site.
type Files = BTreeMap<String, String>;

/// The time at which the worker stores a file. `web/types/sw.d.ts` describes the lists.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stored {
    /// On the first visit, so this list must stay small.
    AtInstallation,
    /// With the rest of the site, or on first use.
    WithTheRest,
    OnDemand,
    /// With the rest, if the reader has opened a page in the language with this tag.
    WithLanguage(&'static str),
}

/// Writes the lists into the first line of the service worker in `dir`. Does nothing if the site
/// has no service worker.
pub fn write_lists(dir: &Path, assets: &Assets) -> Result<()> {
    let path = dir.join(WORKER);
    let Ok(script) = fs::read_to_string(&path) else { return Ok(()) };
    let [mut files, mut extras, mut on_demand]: [Files; 3] = Default::default();
    let mut translations: BTreeMap<&str, Files> = BTreeMap::new();
    let mut sizes = BTreeMap::new();
    let editors: Vec<_> = editor_scripts(&assets.imports()?).map(|it| assets.path(it)).collect();
    for file in files_below(dir, "")? {
        if let Some(stored) = when_stored(&file, &assets.path("")) {
            let bytes = fs::read(dir.join(&file)).with_context(|| file.clone())?;
            // Browsers request a page by its folder.
            let address = file.strip_suffix("index.html").unwrap_or(&file).to_owned();
            let stored = if editors.contains(&file) { Stored::OnDemand } else { stored };
            if matches!(stored, Stored::WithTheRest | Stored::WithLanguage(_)) {
                // A host usually compresses at the default level.
                sizes.insert(address.clone(), gzip(&bytes, Compression::default())?.len());
            }
            let list = match stored {
                Stored::AtInstallation => &mut files,
                Stored::WithTheRest => &mut extras,
                Stored::OnDemand => &mut on_demand,
                Stored::WithLanguage(tag) => translations.entry(tag).or_default(),
            };
            list.insert(address, digest(&bytes));
        }
    }
    let [files, extras, on_demand] = [files, extras, on_demand].map(|list| serde_json::json!(list));
    let build = &assets.build;
    let translations = serde_json::json!(translations);
    let sizes = serde_json::json!(sizes);
    let lists = format!(
        "BUILD=\"{build}\",FILES={files},EXTRAS={extras},ON_DEMAND={on_demand},\
         TRANSLATIONS={translations},SIZES={sizes}"
    );
    let version = &digest(lists.as_bytes())[..VERSION_LEN];
    let header = format!("{HEADER_PREFIX}\"{version}\",{lists};\n");
    let body = match script.split_once('\n') {
        Some((old_header, body)) if old_header.starts_with(HEADER_PREFIX) => body,
        _ => &script,
    };
    let script = [&header, body].concat();
    fs::write(&path, script).with_context(|| path.display().to_string())
}

/// Returns the time at which a file is stored, or `None` if the site's own pages do not load it.
/// `build_folder` is the path of this build's assets.
///
/// One missing file fails the worker's installation or its download, so only known files are
/// listed. A book that bundles the site may leave out others, such as the README.
fn when_stored(file: &str, build_folder: &str) -> Option<Stored> {
    let asset = file.strip_prefix(build_folder);
    let translated = asset.unwrap_or(file).split_once('/').and_then(|(folder, path)| {
        Some((LANGUAGES.iter().find(|language| language.tag == folder)?.tag, path))
    });
    let Some((tag, path)) = translated else { return when_stored_in_english(file, build_folder) };
    let is_on_demand = match asset {
        // The messages of a module are stored like the module.
        Some(_) => path.starts_with(modules::CHALLENGE),
        None => when_stored_in_english(path, build_folder)? == Stored::OnDemand,
    };
    Some(if is_on_demand { Stored::OnDemand } else { Stored::WithLanguage(tag) })
}

/// Returns the scripts that only the pages with a code editor load, given each script's imports.
fn editor_scripts(imports: &BTreeMap<String, Vec<String>>) -> impl Iterator<Item = &str> {
    let is_exclusive = move |chunk: &&String| {
        imports
            .iter()
            .all(|(script, all)| EDITORS.contains(&script.as_str()) || !all.contains(chunk))
    };
    let chunks = EDITORS.into_iter().filter_map(|it| imports.get(it)).flatten();
    chunks.filter(is_exclusive).map(String::as_str).chain(EDITORS)
}

/// Returns the time at which a file that belongs to no translation is stored.
fn when_stored_in_english(file: &str, build_folder: &str) -> Option<Stored> {
    if let Some(asset) = file.strip_prefix(build_folder) {
        return match asset.strip_prefix(modules::FOLDER) {
            // Only `try/` loads this module. A diagram's page may load any other.
            Some(name) if name.starts_with(modules::CHALLENGE) => Some(Stored::OnDemand),
            Some(_) => Some(Stored::WithTheRest),
            None if asset.starts_with("standalone/") => Some(Stored::WithTheRest),
            // A visited page needs these for its menus and dialogs, which load on demand.
            None if matches!(asset.rsplit_once('.'), Some((_, "js" | "css"))) => {
                Some(Stored::AtInstallation)
            }
            None => (asset != assets::IMPORTS_FILE).then_some(Stored::WithTheRest),
        };
    }
    let parts: Vec<&str> = file.split('/').collect();
    let is_diagram = |folder: &str| ::catalogue::ENTRIES.iter().any(|entry| entry.id == folder);
    match parts[..] {
        [manual::FOLDER, .., "index.html"] => Some(Stored::OnDemand),
        // Any asset that gets here belongs to another build.
        [assets::FOLDER | manual::FOLDER, ..] => None,
        ["boot.js" | "icon.svg" | fallback::FILE] => Some(Stored::AtInstallation),
        ["histories", _]
        | [.., "index.html" | "poster.svg" | images::NARROW_POSTER | images::THUMBNAIL] => {
            Some(Stored::WithTheRest)
        }
        // The images of the chapter, the tours and the incidents.
        [folder, .., images::FOLDER, _] if !is_diagram(folder) => Some(Stored::WithTheRest),
        // A diagram's own images.
        [_, images::FOLDER, _] | [_, "cover.svg" | "default.svg"] => Some(Stored::OnDemand),
        _ => None,
    }
}

/// Returns the paths of the files below `dir`, without the copies of releases, which have their own
/// workers, and without hidden files, which a host may not serve.
fn files_below(dir: &Path, prefix: &str) -> Result<Vec<String>> {
    let mut files = Vec::new();
    for entry in fs::read_dir(dir).with_context(|| dir.display().to_string())? {
        let entry = entry?;
        let name = entry.file_name().to_string_lossy().into_owned();
        let path = format!("{prefix}{name}");
        if name.starts_with(['.', '_']) || path == catalogue::RELEASES_FOLDER {
            continue;
        }
        if entry.path().is_dir() {
            files.extend(files_below(&entry.path(), &format!("{path}/"))?);
        } else {
            files.push(path);
        }
    }
    Ok(files)
}

/// Returns the SHA-256 digest in Base64, as subresource integrity requires.
fn digest(bytes: &[u8]) -> String {
    STANDARD.encode(Sha256::digest(bytes))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_script_that_only_the_editors_import_is_stored_on_demand() {
        let imports = r#"{"write-page.js": ["editor.js", "dom.js"], "page.js": ["dom.js"]}"#;
        let imports = serde_json::from_str(imports).expect("JSON");
        let scripts: Vec<_> = editor_scripts(&imports).collect();
        assert_eq!(scripts, ["editor.js", "try-page.js", "write-page.js"]);
    }

    #[test]
    fn only_the_files_that_pages_load_are_stored() {
        let cases = [
            ("incidents/kafka-2013/index.html", Some(Stored::WithTheRest)),
            ("assets/new/databases.json", Some(Stored::WithTheRest)),
            ("cap/poster-narrow.svg", Some(Stored::WithTheRest)),
            ("cap/thumbnail.svg", Some(Stored::WithTheRest)),
            ("offline.html", Some(Stored::AtInstallation)),
            ("zh-Hans/offline.html", Some(Stored::WithLanguage("zh-Hans"))),
            ("assets/new/page.js", Some(Stored::AtInstallation)),
            ("assets/new/modules/all_bg.wasm", Some(Stored::WithTheRest)),
            ("read/stills/1.svg", Some(Stored::WithTheRest)),
            ("assets/new/modules/lab_bg.wasm", Some(Stored::WithTheRest)),
            ("assets/new/modules/cap-scenario_bg.wasm", Some(Stored::WithTheRest)),
            ("cap/stills/inversion.svg", Some(Stored::OnDemand)),
            ("assets/new/modules/challenge_bg.wasm", Some(Stored::OnDemand)),
            ("zh-Hans/cap/index.html", Some(Stored::WithLanguage("zh-Hans"))),
            ("zh-Hans/read/stills/1.svg", Some(Stored::WithLanguage("zh-Hans"))),
            ("zh-Hans/incidents/a/stills/fix-1.svg", Some(Stored::WithLanguage("zh-Hans"))),
            ("assets/new/zh-Hans/cap.json", Some(Stored::WithLanguage("zh-Hans"))),
            ("assets/new/zh-Hans/lab.json", Some(Stored::WithLanguage("zh-Hans"))),
            ("assets/new/zh-Hans/challenge.json", Some(Stored::OnDemand)),
            ("zh-Hans/cap/stills/inversion.svg", Some(Stored::OnDemand)),
            ("assets/old/zh-Hans/cap.json", None),
            ("assets/old/page.js", None),
            ("cap_bg.wasm", None),
            ("README.md", None),
            ("docs/links/index.html", Some(Stored::OnDemand)),
            ("build.json", None),
        ];
        for (file, expected) in cases {
            assert_eq!(when_stored(file, "assets/new/"), expected, "{file}");
        }
    }
}
