//! The service worker's lists of files to cache for offline use, each with its digest.

use crate::pages::manual;
use crate::{catalogue, images, modules};
use anyhow::{Context, Result};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

/// The file name of the service worker.
const WORKER: &str = "sw.js";

/// Files and folders that are not cached: the worker itself, files that only other programs and
/// sites request, rarely read pages such as the manual, and the copies of releases, which have
/// their own workers.
const NOT_CACHED: [&str; 13] = [
    WORKER,
    "card.png",
    "default.svg",
    "oembed.json",
    "oembed-link.json",
    "sitemap.xml",
    "404.html",
    "licences.txt",
    "docs.css",
    "docs.js",
    manual::FOLDER,
    images::FOLDER,
    catalogue::RELEASES_FOLDER,
];

/// The digest of each cached file, by its path within the site.
type Files = BTreeMap<String, String>;

/// Writes the lists into the first line of the service worker in `dir`. Does nothing if the site
/// has no service worker.
pub fn write_lists(dir: &Path) -> Result<()> {
    let path = dir.join(WORKER);
    let Ok(script) = fs::read_to_string(&path) else { return Ok(()) };
    let mut files = Files::new();
    collect(dir, "", &mut files)?;
    let names = modules::names(dir)?;
    let of_module = |file: &String| names.iter().any(|name| modules::files(name).contains(file));
    let (modules, files): (Files, Files) = files.into_iter().partition(|(file, _)| of_module(file));
    let (files, modules) = (serde_json::to_string(&files)?, serde_json::to_string(&modules)?);
    let lists = format!("FILES={files},MODULES={modules}");
    let version = &digest(lists.as_bytes())[..12];
    let head = format!("{HEAD}\"{version}\",{lists};\n");
    let worker = script.strip_prefix(HEAD).and_then(|rest| Some(rest.split_once('\n')?.1));
    let script = [&head, worker.unwrap_or(&script)].concat();
    fs::write(&path, script).with_context(|| path.display().to_string())
}

/// The start of the generated first line of the service worker.
const HEAD: &str = "const VERSION=";

/// Returns a short digest of the site's top-level files. Each page names it as its build version.
pub fn version(dir: &Path) -> Result<String> {
    let mut files = Files::new();
    collect(dir, "", &mut files)?;
    // Pages contain this digest, and the images are derived from the other files.
    files.retain(|file, _| !file.is_empty() && !file.contains('/'));
    let all: String = files.iter().map(|(file, digest)| format!("{file} {digest}\n")).collect();
    let bytes = Sha256::digest(all.as_bytes());
    Ok(bytes.iter().take(4).map(|byte| format!("{byte:02x}")).collect())
}

fn collect(dir: &Path, prefix: &str, files: &mut Files) -> Result<()> {
    for entry in fs::read_dir(dir).with_context(|| dir.display().to_string())? {
        let path = entry?.path();
        let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
        // A host may not serve its own configuration files, such as `_headers` or `CNAME`.
        let is_for_host = name.starts_with(['.', '_']) || !(path.is_dir() || name.contains('.'));
        if is_for_host || NOT_CACHED.contains(&name.as_str()) {
            continue;
        }
        if path.is_dir() {
            collect(&path, &format!("{prefix}{name}/"), files)?;
            continue;
        }
        let bytes = fs::read(&path).with_context(|| path.display().to_string())?;
        // Browsers request a page by its folder.
        let file = if name == "index.html" { prefix.to_owned() } else { format!("{prefix}{name}") };
        files.insert(file, digest(&bytes));
    }
    Ok(())
}

/// Returns the SHA-256 digest in Base64, as subresource integrity requires.
fn digest(bytes: &[u8]) -> String {
    STANDARD.encode(Sha256::digest(bytes))
}
