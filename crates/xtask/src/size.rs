//! Checks each page's download size, as `gzip -9` makes it, against the budget.

use anyhow::{Context, Result, ensure};
use flate2::{Compression, write::GzEncoder};
use std::collections::BTreeMap;
use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};
use xtask::site;

/// The maximum number of bytes that a page may load before its figure is interactive. Images are
/// not counted.
const BUDGET: usize = 300_000;

/// The pages that have a larger budget. `latency` compares four families of protocols, and its
/// module contains them all.
const LARGER_BUDGETS: [(&str, usize); 1] = [("latency/", 315_000)];

fn budget_of(page: &str) -> usize {
    LARGER_BUDGETS.iter().find(|(name, _)| *name == page).map_or(BUDGET, |(_, bytes)| *bytes)
}

/// Prints the size of each page, and fails if one exceeds the budget.
pub(crate) fn check() -> Result<()> {
    let sizes = page_sizes(&site::dist())?;
    for (page, bytes) in &sizes {
        println!("{:>5} KB  {page}", bytes.div_ceil(1000));
    }
    let over: Vec<_> = sizes.iter().filter(|(page, bytes)| **bytes > budget_of(page)).collect();
    ensure!(over.is_empty(), "these pages exceed their budgets: {over:?}");
    Ok(())
}

/// The size of each page with all that it loads, by the page's address.
fn page_sizes(dist: &Path) -> Result<BTreeMap<String, usize>> {
    let entries = fs::read_dir(dist).with_context(|| format!("cannot read {}", dist.display()))?;
    let folders = entries.flatten().map(|entry| format!("{}/", entry.file_name().display()));
    let mut sizes = BTreeMap::new();
    for folder in folders.chain(["./".to_owned()]) {
        let page = dist.join(&folder).join("index.html");
        if page.is_file() {
            let files = loaded_by(&page)?;
            let bytes = files.iter().map(|file| gzipped(&fs::read(file)?));
            sizes.insert(folder, bytes.sum::<Result<usize>>()?);
        }
    }
    ensure!(!sizes.is_empty(), "no site in {}; run `cargo xtask build`", dist.display());
    Ok(sizes)
}

/// The page and every file that it, or a file it loads, names in quotation marks.
fn loaded_by(page: &Path) -> Result<Vec<PathBuf>> {
    let mut files = vec![page.to_path_buf()];
    let mut read = 0;
    while let Some(file) = files.get(read).cloned() {
        read += 1;
        if !matches!(extension(&file), "html" | "css" | "js") {
            continue;
        }
        let text = fs::read_to_string(&file)?;
        // What a page names for other programs, no browser loads.
        let lines = text.lines().filter(|line| !line.contains("rel=\"alternate\""));
        let text = lines.collect::<Vec<_>>().join("\n");
        let folder = file.parent().unwrap_or(page);
        for name in text.split(['"', '\'', '`', '(', ')']).filter(|name| name.len() < 200) {
            let named = folder.join(name);
            let loaded = matches!(extension(&named), "css" | "js" | "json" | "wasm");
            // The service worker lists the whole site, and keeps it when the figure is live.
            let loaded = loaded && named.is_file() && name != "sw.js";
            if let Some(new) = loaded.then(|| named.canonicalize()).transpose()?
                && !files.contains(&new)
            {
                files.push(new);
            }
        }
    }
    Ok(files)
}

fn gzipped(bytes: &[u8]) -> Result<usize> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::best());
    encoder.write_all(bytes)?;
    Ok(encoder.finish()?.len())
}

fn extension(file: &Path) -> &str {
    file.extension().and_then(|extension| extension.to_str()).unwrap_or_default()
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
            ("cap/index.html", "<script type=module src=\"../a.js\"></script>"),
            ("a.js", "import './p.js'; new URL('p_bg.wasm', import.meta.url)"),
            ("p.js", "import \"./a.js\""),
            ("p_bg.wasm", "wasm"),
            ("unused.js", ""),
        ];
        let size = |text: &str| gzipped(text.as_bytes()).expect("a size");
        for (name, text) in files {
            fs::write(dir.join(name), text).expect("a file");
        }
        let cap = files[1..5].iter().map(|(_, text)| size(text)).sum();
        let expected = BTreeMap::from([("./".to_owned(), size("")), ("cap/".to_owned(), cap)]);
        assert_eq!(page_sizes(&dir).expect("sizes"), expected);
        fs::remove_dir_all(&dir).expect("the folder");
    }
}
