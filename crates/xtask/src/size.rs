//! Checks each page's download size, as `gzip -9` makes it. A page has two sizes:
//!
//! - The *named size* counts the page and the scripts, styles and modules that its HTML names.
//! - The *requested size* counts every file that the page and its workers request in a browser
//!   before the page's first answer.
//!
//! Each page has a hard limit for one of them. Its requested size is also compared with a record.

mod named;
mod record;
mod requested;

use anyhow::{Context, Result, ensure};
use flate2::{Compression, write::GzEncoder};
use record::{Record, Size};
use std::collections::BTreeSet;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::{env, fs};
use xtask::site;

/// The maximum named size of a page, in bytes, except for the [`COMPILER_PAGES`].
const BUDGET: usize = 650_000;

/// The pages that compile scenarios. Their HTML does not name everything that they wait for.
const COMPILER_PAGES: [&str; 2] = ["databases/", "write/"];

/// The maximum requested size of each of the [`COMPILER_PAGES`], in bytes.
const COMPILER_PAGE_LIMIT: usize = 1_600_000;

/// The measurements of one page. Sizes are in bytes.
struct Download {
    page: String,
    named: usize,
    requested: usize,
    /// The requested size in the form that the record holds.
    portable: Size,
}

/// Prints the sizes of each page of a production site. Fails if a page exceeds its hard limit, or
/// has outgrown the record. `UPDATE=1` rewrites the record.
pub(crate) fn check(site: &Path) -> Result<()> {
    let pages = pages(site)?;
    // A draft does not compile the module `all`.
    let is_production = site::has_module(&site.join(site::assets_path(site)?), "all");
    ensure!(is_production, "{} holds a draft; run `cargo xtask build`", site.display());
    let file = xtask::root().join(record::FILE);
    let downloads = measure(site, pages)?;
    let measured: Record = downloads.iter().map(|it| (it.page.clone(), it.portable)).collect();
    if env::var_os("UPDATE").is_some() {
        fs::write(&file, record::format(&measured)).with_context(|| file.display().to_string())?;
    }
    let recorded = record::parse(&fs::read_to_string(&file).unwrap_or_default());
    let mut failures: Vec<_> = downloads.iter().filter_map(broken_limit).collect();
    failures.extend(record::compare(&recorded, &measured).err().map(|error| error.to_string()));
    ensure!(failures.is_empty(), "{}", failures.join("\n"));
    Ok(())
}

/// Returns the addresses of the front page and of the pages directly below it.
fn pages(site: &Path) -> Result<BTreeSet<String>> {
    let entries = fs::read_dir(site).with_context(|| format!("cannot read {}", site.display()))?;
    let folders = entries.flatten().map(|entry| format!("{}/", entry.file_name().display()));
    let is_page = |folder: &String| site.join(folder).join("index.html").is_file();
    let pages: BTreeSet<_> = folders.chain(["./".to_owned()]).filter(is_page).collect();
    ensure!(!pages.is_empty(), "no site in {}; run `cargo xtask build`", site.display());
    Ok(pages)
}

/// Measures the pages, and prints a row for each.
fn measure(site: &Path, pages: BTreeSet<String>) -> Result<Vec<Download>> {
    let browser = requested::Browser::start()?;
    println!("{:>9} {:>10}  page, and its largest file", "named", "requested");
    let measure_page = |page: String| {
        let named = total_size(&named::files_of(&site.join(&page).join("index.html"))?)?;
        let files =
            browser.files_of(site, &page).with_context(|| format!("cannot measure {page}"))?;
        let requested = total_size(&files)?;
        let largest = files.iter().max_by_key(|file| file.metadata().map_or(0, |it| it.len()));
        let largest = largest.and_then(|file| file.file_name()).unwrap_or_default().display();
        let [named_kb, requested_kb] = [named, requested].map(|bytes| bytes.div_ceil(1000));
        println!("{named_kb:>6} KB {requested_kb:>7} KB  {page:<15} {largest}");
        let lab = files.iter().find(|file| file.ends_with("lab_bg.wasm"));
        let lab_bytes = lab.map_or(Ok(0), |file| gzipped_size(&fs::read(file)?))?;
        let portable = Size { bytes: requested - lab_bytes, has_lab: lab.is_some() };
        Ok(Download { page, named, requested, portable })
    };
    pages.into_iter().map(measure_page).collect()
}

/// Describes the page's hard limit if the page exceeds it. The record has no effect on this limit.
fn broken_limit(download: &Download) -> Option<String> {
    let Download { page, named, requested, .. } = download;
    let (verb, bytes, limit) = if COMPILER_PAGES.contains(&page.as_str()) {
        ("requests", *requested, COMPILER_PAGE_LIMIT)
    } else {
        ("names", *named, BUDGET)
    };
    (bytes > limit).then(|| format!("{page} {verb} {bytes} bytes, over its hard limit of {limit}"))
}

fn total_size(files: &BTreeSet<PathBuf>) -> Result<usize> {
    files.iter().map(|file| gzipped_size(&fs::read(file)?)).sum()
}

fn gzipped_size(bytes: &[u8]) -> Result<usize> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::best());
    encoder.write_all(bytes)?;
    Ok(encoder.finish()?.len())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn failure(page: &str, named: usize, requested: usize) -> String {
        let portable = Size { bytes: 0, has_lab: false };
        let download = Download { page: page.to_owned(), named, requested, portable };
        broken_limit(&download).unwrap_or_default()
    }

    #[test]
    fn the_budget_limits_the_named_size() {
        assert_eq!(failure("cap/", 650_000, 2_000_000), "");
        assert!(failure("cap/", 650_001, 0).starts_with("cap/ names 650001 bytes"));
    }

    #[test]
    fn a_compiler_page_has_a_limit_on_its_requested_size() {
        for page in ["databases/", "write/"] {
            assert_eq!(failure(page, 900_000, 1_600_000), "");
            assert!(failure(page, 0, 1_600_001).contains("requests 1600001 bytes"));
        }
    }
}
