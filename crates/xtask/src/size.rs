//! Checks each page's download size, as `gzip -9` makes it, against the budget.

use anyhow::{Context, Result, ensure};
use flate2::{Compression, write::GzEncoder};
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};

/// The maximum number of bytes that a page may load before its figure is interactive. Images are
/// not counted.
const BUDGET: usize = 650_000;

/// Prints the size of each page, and fails if one exceeds the budget.
pub(crate) fn check(site: &Path) -> Result<()> {
    let sizes = page_sizes(site)?;
    for (page, bytes) in &sizes {
        println!("{:>5} KB  {page}", bytes.div_ceil(1000));
    }
    let over: Vec<_> = sizes.iter().filter(|(_, bytes)| **bytes > BUDGET).collect();
    ensure!(over.is_empty(), "these pages exceed their download budget: {over:?}");
    Ok(())
}

/// Returns the compressed size of each page, including the files that it loads, by its address.
fn page_sizes(dist: &Path) -> Result<BTreeMap<String, usize>> {
    let entries = fs::read_dir(dist).with_context(|| format!("cannot read {}", dist.display()))?;
    let folders = entries.flatten().map(|entry| format!("{}/", entry.file_name().display()));
    let mut sizes = BTreeMap::new();
    for folder in folders.chain(["./".to_owned()]) {
        let page = dist.join(&folder).join("index.html");
        if page.is_file() {
            let files = loaded_by(&page)?;
            let bytes = files.iter().map(|file| gzipped_size(&fs::read(file)?));
            sizes.insert(folder, bytes.sum::<Result<usize>>()?);
        }
    }
    ensure!(!sizes.is_empty(), "no site in {}; run `cargo xtask build`", dist.display());
    Ok(sizes)
}

/// Returns the page, the scripts and styles that it names, and the compiled part of each module. A
/// page preloads the imports of its scripts, so it names everything that it waits for.
fn loaded_by(page: &Path) -> Result<BTreeSet<PathBuf>> {
    let html = fs::read_to_string(page)?;
    let addresses = html.split('"').filter_map(|value| value.split('?').next());
    let named = addresses.filter(|path| path.ends_with(".js") || path.ends_with(".css"));
    // wasm-bindgen's `NAME.js` loads `NAME_bg.wasm`. `canonicalize` drops paths that do not exist.
    let files = named.flat_map(|path| [path.to_owned(), path.replace(".js", "_bg.wasm")]);
    let files = files.filter_map(|path| page.with_file_name(path).canonicalize().ok());
    Ok(files.chain([page.to_path_buf()]).collect())
}

fn gzipped_size(bytes: &[u8]) -> Result<usize> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::best());
    encoder.write_all(bytes)?;
    Ok(encoder.finish()?.len())
}

#[cfg(test)]
mod tests {
    use super::*;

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
        assert_eq!(page_sizes(&dir).expect("sizes"), expected);
        fs::remove_dir_all(&dir).expect("the folder");
    }
}
