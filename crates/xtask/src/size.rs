//! Checks each page's download size, as `gzip -9` makes it.
//!
//! The size counts every file that the page and its workers request in a browser before the page's
//! first answer. It is compared with a hard limit, and with a record.

mod record;
mod requested;

use crate::outdated::Outdated;
use anyhow::{Context, Result, ensure};
use flate2::{Compression, write::GzEncoder};
use record::Record;
use requested::{Until, Window};
use sha2::{Digest, Sha512};
use std::collections::BTreeSet;
use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};
use xtask::{files, site, tools};

/// The maximum size of a page, in bytes, unless it has [its own](OWN_LIMITS).
const LIMIT: usize = 935_000;

/// The chapter. Its first figure is below the first screen, so its size depends on the window.
const CHAPTER: &str = "read/";

/// The English chapter with every fold open and every figure live. The fragment only names it.
const WHOLE_CHAPTER: &str = "read/#whole";

/// The pages with another limit.
const OWN_LIMITS: [(&str, usize); 6] = [
    ("databases/", 1_320_000),
    ("write/", 1_452_000),
    ("try/", 1_320_000),
    ("compare/", 1_320_000),
    (CHAPTER, 990_000),
    (WHOLE_CHAPTER, 4_235_000),
];

/// The share by which a translated page may exceed the English page's limit, in per cent.
const TRANSLATION_ALLOWANCE: usize = 10;

/// The address of the English front page.
const FRONT_PAGE: &str = "./";

/// The longest names of an owner and of a repository on GitHub, in characters.
const NAME_LENGTHS_MAX: [usize; 2] = [39, 100];

/// A page of the site.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Page {
    /// The page's address, such as `zh-Hans/cap/`.
    address: String,
    /// The address of the same page in English, such as `cap/`.
    english: String,
}

impl Page {
    /// Returns the most bytes that the page may request.
    fn limit(&self) -> usize {
        let own = OWN_LIMITS.iter().find(|it| it.0 == self.english);
        let limit = own.map_or(LIMIT, |it| it.1);
        let allowance = if self.address == self.english { 0 } else { TRANSLATION_ALLOWANCE };
        limit * (100 + allowance) / 100
    }
}

/// The measurements of one page. Sizes are in bytes.
struct Download {
    page: Page,
    requested: usize,
}

/// Checks a copy of `dist/` as a deployment would publish it. A deployment writes its public address
/// into each page, so the copy gets the longest address that GitHub Pages can have.
pub(crate) fn check_as_deployed(outdated: Outdated) -> Result<()> {
    let copy = xtask::root().join("target/measured-site");
    files::recreate(&copy)?;
    files::copy_into(&site::dist(), &copy)?;
    tools::run(site::site_command(&copy).args(["--base", &longest_address()]))?;
    check(&copy, outdated)
}

/// Returns an address whose names do not repeat themselves, because gzip would shorten a repetition.
fn longest_address() -> String {
    let [owner, repository] = NAME_LENGTHS_MAX.map(|length| {
        let digits = hex::encode(Sha512::digest(length.to_string()));
        digits[..length].to_owned()
    });
    format!("https://{owner}.github.io/{repository}")
}

/// Prints the sizes of each page of a production site. Fails if a page exceeds its hard limit, or
/// has outgrown the record.
pub(crate) fn check(site: &Path, outdated: Outdated) -> Result<()> {
    let pages = pages(site)?;
    // A draft does not compile the module `all`.
    let is_production = site::has_module(&site.join(site::assets_path(site)?), "all");
    ensure!(is_production, "{} holds a draft; run `cargo xtask build`", site.display());
    let file = xtask::root().join(record::FILE);
    let chapters = pages.iter().filter(|page| page.english == CHAPTER).cloned().collect();
    let mut downloads = measure(site, pages, requested::DESKTOP, Until::FirstAnswer)?;
    let whole = Page { address: WHOLE_CHAPTER.to_owned(), english: WHOLE_CHAPTER.to_owned() };
    downloads.extend(measure(site, [whole].into(), requested::DESKTOP, Until::AllFiguresLive)?);
    // The record has only the desktop's sizes.
    let on_phone = measure(site, chapters, requested::PHONE, Until::FirstAnswer)?;
    let measured: Record =
        downloads.iter().map(|it| (it.page.address.clone(), it.requested)).collect();
    if outdated == Outdated::Rewrite {
        fs::write(&file, record::format(&measured)).with_context(|| file.display().to_string())?;
    }
    let recorded = record::parse(&fs::read_to_string(&file).unwrap_or_default());
    let mut failures: Vec<_> = downloads.iter().chain(&on_phone).filter_map(broken_limit).collect();
    failures.extend(record::compare(&recorded, &measured).err().map(|error| error.to_string()));
    ensure!(failures.is_empty(), "{}", failures.join("\n"));
    Ok(())
}

/// Returns the front page and the pages directly below it, in every language.
fn pages(site: &Path) -> Result<BTreeSet<Page>> {
    let mut pages = BTreeSet::new();
    for address in addresses_in(site)? {
        if !is_language(site, &address)? {
            pages.insert(Page { english: address.clone(), address });
            continue;
        }
        for english in addresses_in(&site.join(&address))? {
            let address = format!("{address}{}", english.trim_start_matches(FRONT_PAGE));
            pages.insert(Page { address, english });
        }
    }
    ensure!(!pages.is_empty(), "no site in {}; run `cargo xtask build`", site.display());
    Ok(pages)
}

/// Returns the relative addresses of a folder's own page and of the pages directly below it.
fn addresses_in(folder: &Path) -> Result<Vec<String>> {
    let entries =
        fs::read_dir(folder).with_context(|| format!("cannot read {}", folder.display()))?;
    let addresses = entries.flatten().map(|entry| format!("{}/", entry.file_name().display()));
    let is_page = |address: &String| folder.join(address).join("index.html").is_file();
    Ok(addresses.chain([FRONT_PAGE.to_owned()]).filter(is_page).collect())
}

/// Returns true if the page is a translated front page, whose folder is named after its language.
fn is_language(site: &Path, address: &str) -> Result<bool> {
    let html = fs::read_to_string(site.join(address).join("index.html"))?;
    Ok(html.contains(&format!("<html lang=\"{}\"", address.trim_end_matches('/'))))
}

/// Measures the pages, and prints a row for each.
fn measure(
    site: &Path,
    pages: BTreeSet<Page>,
    window: Window,
    until: Until,
) -> Result<Vec<Download>> {
    let browser = requested::Browser::start(window, until)?;
    println!("{:>9}  page at {} px, and its largest file", "requested", window.width);
    let measure_page = |page: Page| {
        let address = &page.address;
        let files =
            browser.files_of(site, address).with_context(|| format!("cannot measure {address}"))?;
        let requested = total_size(&files)?;
        let largest = files.iter().max_by_key(|file| file.metadata().map_or(0, |it| it.len()));
        let largest = largest.and_then(|file| file.file_name()).unwrap_or_default().display();
        println!("{:>6} KB  {address:<23} {largest}", requested.div_ceil(1000));
        Ok(Download { page, requested })
    };
    pages.into_iter().map(measure_page).collect()
}

/// Describes the page's hard limit if the page exceeds it. The record has no effect on this limit.
fn broken_limit(download: &Download) -> Option<String> {
    let Download { page, requested } = download;
    let (address, limit) = (&page.address, page.limit());
    (*requested > limit)
        .then(|| format!("{address} requests {requested} bytes, over its hard limit of {limit}"))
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

    /// Returns the pages of a small site in two languages.
    fn sample_pages() -> BTreeSet<Page> {
        let site = std::env::temp_dir().join(format!("bivalent-size-{}", std::process::id()));
        let english = ["", "cap", "compare", "databases", "docs", "docs/limits", "try"];
        let chinese = ["zh-Hans", "zh-Hans/cap", "zh-Hans/read", "zh-Hans/try"];
        for (language, folders) in [("en", &english[..]), ("zh-Hans", &chinese[..])] {
            for folder in folders.iter().map(|it| site.join(it)) {
                fs::create_dir_all(&folder).unwrap();
                fs::write(folder.join("index.html"), format!("<html lang=\"{language}\">"))
                    .unwrap();
            }
        }
        let pages = pages(&site).unwrap();
        fs::remove_dir_all(site).unwrap();
        pages
    }

    #[test]
    fn every_language_is_measured_and_a_translated_page_may_be_a_tenth_larger() {
        let pages = sample_pages();
        let limits: Vec<_> = pages.iter().map(|it| (it.address.as_str(), it.limit())).collect();
        let expected = [
            ("./", 935_000),
            ("cap/", 935_000),
            ("compare/", 1_320_000),
            ("databases/", 1_320_000),
            ("docs/", 935_000),
            ("try/", 1_320_000),
            ("zh-Hans/", 1_028_500),
            ("zh-Hans/cap/", 1_028_500),
            ("zh-Hans/read/", 1_089_000),
            ("zh-Hans/try/", 1_452_000),
        ];
        assert_eq!(limits, expected);
    }

    #[test]
    fn a_page_may_request_no_more_than_its_limit() {
        let failure = |address: &str, requested| {
            let page = Page { address: address.to_owned(), english: address.to_owned() };
            broken_limit(&Download { page, requested })
        };
        for (page, limit) in [
            ("cap/", 935_000),
            ("databases/", 1_320_000),
            ("compare/", 1_320_000),
            ("write/", 1_452_000),
            (WHOLE_CHAPTER, 4_235_000),
        ] {
            assert_eq!(failure(page, limit), None);
            assert!(failure(page, limit + 1).is_some_and(|it| it.starts_with(page)));
        }
        assert!(failure("read/", 990_001).is_some());
    }
}
