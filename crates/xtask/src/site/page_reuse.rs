//! Gives a new build of the scripts and modules the pages of another build.

use super::{assets_path, build_id, modules};
use anyhow::{Context, Result};
use std::fs;
use std::path::Path;

/// Whether the precomputed results of the other build are those that the new modules would compute.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Results {
    Current,
    /// They are left out, and the figures compute their own.
    Outdated,
}

/// Adds the files of the site `from` that `site` lacks, and makes the pages load the assets of `site`.
///
/// The service worker is left empty, because the digests in the other build's lists no longer apply.
pub(super) fn add_pages(from: &Path, site: &Path, results: Results) -> Result<()> {
    let (old_assets, new_assets) = (from.join(assets_path(from)?), site.join(assets_path(site)?));
    let skipped = [from.join("assets"), old_assets.join(modules::FOLDER)];
    let is_wanted = |path: &Path| {
        let is_result = path.ends_with("curves.json") || has_extension(path, "bin");
        (results == Results::Current || !is_result) && skipped.iter().all(|it| it != path)
    };
    let reuse = Reuse { old_id: build_id(from)?, new_id: build_id(site)?, is_wanted: &is_wanted };
    reuse.add(from, site)?;
    reuse.add(&old_assets, &new_assets)?;
    fs::write(site.join("sw.js"), "").context("the service worker")
}

fn has_extension(path: &Path, extension: &str) -> bool {
    path.extension().is_some_and(|it| it == extension)
}

struct Reuse<'a> {
    old_id: String,
    new_id: String,
    is_wanted: &'a dyn Fn(&Path) -> bool,
}

impl Reuse<'_> {
    /// Adds a file, or the files of a folder.
    fn add(&self, from: &Path, to: &Path) -> Result<()> {
        let context = || from.display().to_string();
        if !(self.is_wanted)(from) || to.is_file() {
            Ok(())
        } else if from.is_dir() {
            fs::create_dir_all(to).with_context(context)?;
            fs::read_dir(from).with_context(context)?.try_for_each(|entry| {
                let name = entry?.file_name();
                self.add(&from.join(&name), &to.join(&name))
            })
        } else if has_extension(from, "html") {
            let page = fs::read_to_string(from).with_context(context)?;
            fs::write(to, page.replace(&self.old_id, &self.new_id)).with_context(context)
        } else {
            fs::copy(from, to).map(drop).with_context(context)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Writes a site in which each file contains the build's id.
    fn write_site(site: &Path, id: &str, files: &[&str]) {
        for file in files.iter().map(|it| site.join(it.replace("ID", id))) {
            fs::create_dir_all(file.with_file_name("")).expect("a folder");
            fs::write(file, id).expect("a file");
        }
        fs::write(site.join("build.json"), format!("{{\"build\":\"{id}\"}}")).expect("a file");
    }

    #[test]
    fn reused_pages_load_the_new_code_and_no_outdated_result() {
        let folder = std::env::temp_dir().join(format!("bivalent-reuse-{}", std::process::id()));
        let [old, new] = ["old", "new"].map(|name| folder.join(name));
        for (results, result) in [(Results::Current, Some("old")), (Results::Outdated, None)] {
            let expected = [
                ("boot.js", Some("new")),
                ("assets/ID/page.js", Some("new")),
                ("cap/index.html", Some("new")),
                ("cap/poster.svg", Some("old")),
                ("assets/ID/cap/texts.json", Some("old")),
                ("assets/ID/cap/curves.json", result),
                ("assets/ID/cap/results-1.bin", result),
                ("assets/ID/modules/cap_bg.wasm", None),
                ("assets/older/page.js", None),
                ("sw.js", Some("")),
            ];
            write_site(&old, "old", &expected.map(|(file, _)| file));
            write_site(&new, "new", &["boot.js", "assets/ID/page.js"]);
            add_pages(&old, &new, results).expect("the pages");
            for (file, contents) in expected {
                let found = fs::read_to_string(new.join(file.replace("ID", "new"))).ok();
                assert_eq!(found.as_deref(), contents, "{file}");
            }
            fs::remove_dir_all(&folder).expect("the folder");
        }
    }
}
