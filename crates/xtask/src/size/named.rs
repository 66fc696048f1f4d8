//! Finds the scripts, styles and modules that a page's HTML names.

use anyhow::Result;
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

/// Returns the page, the scripts and styles that it names, and the compiled part of each module. A
/// page preloads the imports of its scripts, so it names everything that it waits for.
pub(super) fn files_of(page: &Path) -> Result<BTreeSet<PathBuf>> {
    let html = fs::read_to_string(page)?;
    let addresses = html.split('"').filter_map(|value| value.split('?').next());
    let named = addresses.filter(|path| path.ends_with(".js") || path.ends_with(".css"));
    // wasm-bindgen's `NAME.js` loads `NAME_bg.wasm`. `canonicalize` drops paths that do not exist.
    let files = named.flat_map(|path| [path.to_owned(), path.replace(".js", "_bg.wasm")]);
    let files = files.filter_map(|path| page.with_file_name(path).canonicalize().ok());
    Ok(files.chain([page.to_path_buf()]).collect())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::size::{gzipped_size, pages, total_size};
    use std::collections::BTreeMap;

    #[test]
    fn each_file_that_a_page_loads_counts_once() {
        let dir = std::env::temp_dir().join(format!("bivalent-size-{}", std::process::id()));
        fs::create_dir_all(dir.join("cap")).expect("a folder");
        let files = [
            ("index.html", ""),
            (
                "cap/index.html",
                r#"<script src="../a.js?build=1"><link href="../p.js"><link href="../p.js">"#,
            ),
            ("a.js", "import('./unused.js')"),
            ("p.js", "new URL('p_bg.wasm', import.meta.url)"),
            ("p_bg.wasm", "wasm"),
            ("unused.js", ""),
        ];
        let size = |text: &str| gzipped_size(text.as_bytes()).expect("a size");
        for (name, text) in files {
            fs::write(dir.join(name), text).expect("a file");
        }
        let cap = files[1..5].iter().map(|(_, text)| size(text)).sum();
        let expected = BTreeMap::from([("./".to_owned(), size("")), ("cap/".to_owned(), cap)]);
        let measure = |page: String| {
            let files = files_of(&dir.join(&page).join("index.html")).expect("the page");
            (page, total_size(&files).expect("a size"))
        };
        let sizes: BTreeMap<_, _> = pages(&dir).expect("pages").into_iter().map(measure).collect();
        assert_eq!(sizes, expected);
        fs::remove_dir_all(&dir).expect("the folder");
    }
}
