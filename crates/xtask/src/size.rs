//! Checks each page's download size, as `gzip -9` makes it.
//!
//! The size counts every file that the page and its workers request in a browser before the page's
//! first answer. It is compared with a hard limit, and with a record.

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

/// The maximum size of a page, in bytes, unless it has [its own](OWN_LIMITS).
const LIMIT: usize = 750_000;

/// The pages with another limit. A browser test limits the chapter, and `compare/` has only its record.
const OWN_LIMITS: [(&str, Option<usize>); 5] = [
    ("databases/", Some(1_200_000)),
    ("write/", Some(1_200_000)),
    ("try/", Some(1_200_000)),
    ("compare/", None),
    ("read/", None),
];

/// The measurements of one page. Sizes are in bytes.
struct Download {
    page: String,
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
    println!("{:>9}  page, and its largest file", "requested");
    let measure_page = |page: String| {
        let files =
            browser.files_of(site, &page).with_context(|| format!("cannot measure {page}"))?;
        let requested = total_size(&files)?;
        let largest = files.iter().max_by_key(|file| file.metadata().map_or(0, |it| it.len()));
        let largest = largest.and_then(|file| file.file_name()).unwrap_or_default().display();
        println!("{:>6} KB  {page:<15} {largest}", requested.div_ceil(1000));
        let lab = files.iter().find(|file| file.ends_with("lab_bg.wasm"));
        let lab_bytes = lab.map_or(Ok(0), |file| gzipped_size(&fs::read(file)?))?;
        let portable = Size { bytes: requested - lab_bytes, has_lab: lab.is_some() };
        Ok(Download { page, requested, portable })
    };
    pages.into_iter().map(measure_page).collect()
}

/// Describes the page's hard limit if the page exceeds it. The record has no effect on this limit.
fn broken_limit(download: &Download) -> Option<String> {
    let Download { page, requested, .. } = download;
    let limit = OWN_LIMITS.iter().find(|it| it.0 == page).map_or(Some(LIMIT), |it| it.1)?;
    (*requested > limit)
        .then(|| format!("{page} requests {requested} bytes, over its hard limit of {limit}"))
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

    fn failure(page: &str, requested: usize) -> Option<String> {
        let portable = Size { bytes: 0, has_lab: false };
        broken_limit(&Download { page: page.to_owned(), requested, portable })
    }

    #[test]
    fn a_page_may_request_no_more_than_its_limit() {
        for (page, limit) in [("cap/", 750_000), ("databases/", 1_200_000), ("try/", 1_200_000)] {
            assert_eq!(failure(page, limit), None);
            assert!(failure(page, limit + 1).is_some_and(|it| it.starts_with(page)));
        }
        assert_eq!(failure("compare/", 4_000_000), None);
    }
}
