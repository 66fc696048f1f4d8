//! The setting `copy-from`, which copies a part of a built site into a book's source folder.
//!
//! This *partial copy* has only the files that the book's figures can request, and no pages. It
//! travels with the book, so it can replace a site that is missing or belongs to another release.
//!
//! The command checks the book's claims and draws its static images. The figures of another release
//! could contradict both, so a strict book accepts only figures of the command's own release.

mod demand;
mod destination;
mod source;

pub use demand::Demand;

use anyhow::{Context, Result, anyhow, bail, ensure};
use destination::Destination;
use source::BuiltSite;
use std::path::{Path, PathBuf};

/// The release of this program.
const RELEASE: &str = env!("CARGO_PKG_VERSION");

/// The first release whose scripts run in a partial copy.
const FIRST_RELEASE: &str = "0.8.0";

const DRAFT_ADVICE: &str =
    "; this site is a draft, so run cargo xtask build before you publish the book";

/// The two folders of a partial copy.
pub struct SiteCopy {
    /// The site, or the reason why it cannot be opened.
    site: Result<BuiltSite>,
    destination: Destination,
}

impl SiteCopy {
    /// Checks the settings, and writes nothing. `from` is the site's folder, `source_dir` is the
    /// book's source folder, and `base` is the setting of that name.
    ///
    /// # Errors
    /// Fails if `base` names no folder inside `source_dir`, or if one of the two folders contains
    /// the other.
    pub fn new(from: &Path, source_dir: &Path, base: &str) -> Result<Self> {
        let source_dir = resolved(source_dir)?;
        let destination = Destination::new(&source_dir, base)?;
        let from = resolved(from);
        if let Ok(from) = &from {
            ensure!(
                !from.starts_with(&source_dir) && !source_dir.starts_with(from),
                "the site in {} overlaps the book's source folder {}; keep the site outside that folder",
                from.display(),
                source_dir.display()
            );
        }
        Ok(Self { site: from.and_then(|it| BuiltSite::open(&it)), destination })
    }

    /// Gives the book the files of its figures, and returns the lines to report. It prefers a site
    /// of this release, then the existing copy, and then a site of an earlier release. If `is_strict`,
    /// the files must be of this release.
    ///
    /// # Errors
    /// Fails if none of these has every file, if the copy would replace an author's file, or if a
    /// file cannot be written.
    pub fn update(&self, demand: &Demand, is_strict: bool) -> Result<Vec<String>> {
        self.destination.delete_temporary_files()?;
        let problem = match &self.site {
            Ok(site) if site.release == RELEASE => return self.copy(site, demand),
            Ok(site) => format!(
                "the site in {} is release {}, but this command is release {RELEASE}",
                site.folder.display(),
                site.release
            ),
            Err(error) => format!("{error:#}"),
        };
        if !demand.has_figures {
            return Ok(Vec::new());
        }
        let folder = self.destination.folder();
        let kept =
            BuiltSite::open_copy(folder).and_then(|copy| copy.figure_files(demand).map(|_| copy));
        let warning = |outcome: &str, site: &BuiltSite| {
            let risk = "; its figures may differ from their static images until you copy a site \
                        of this command's release";
            let risk = if site.release == RELEASE { "" } else { risk };
            format!("warning: copy-from: {problem}; {outcome} of release {}{risk}", site.release)
        };
        let refusal = |source: &str, site: &BuiltSite| {
            anyhow!(
                "{problem}; the book needs a site of release {RELEASE}, because the figures of \
                 {source} (release {}) may contradict its claims and its static images; to publish \
                 them anyway, set strict = false under [preprocessor.bivalent]",
                site.release
            )
        };
        match (kept, &self.site) {
            (Ok(copy), _) if is_strict && copy.release != RELEASE => {
                Err(refusal("its copy", &copy))
            }
            (Ok(copy), _) => {
                let advice = if copy.is_draft() { DRAFT_ADVICE } else { "" };
                Ok(vec![warning("the book keeps its copy", &copy) + advice])
            }
            (_, Ok(site)) if can_copy(&site.release) => {
                ensure!(!is_strict, refusal("that site", site));
                Ok([vec![warning("the book gets a copy", site)], self.copy(site, demand)?].concat())
            }
            (Err(lack), _) if folder.exists() => bail!(
                "{problem}; the book needs a site of release {RELEASE}, because its copy is not \
                 sufficient: {lack:#}"
            ),
            _ => bail!(
                "{problem}; the book needs a site of release {RELEASE}, because it has no copy in {}",
                folder.display()
            ),
        }
    }

    /// Brings the copy up to date. Returns a report if a file has changed, or if the site is a draft.
    fn copy(&self, site: &BuiltSite, demand: &Demand) -> Result<Vec<String>> {
        let files = site.files(demand)?;
        let is_draft = demand.has_figures && site.is_draft();
        if !self.destination.update(&files)? && !is_draft {
            return Ok(Vec::new());
        }
        let tenths = files.values().map(Vec::len).sum::<usize>().div_ceil(100_000);
        let (folder, count) = (self.destination.folder().display(), files.len());
        let report =
            format!("{folder} has {count} files of the site, {}.{} MB", tenths / 10, tenths % 10);
        Ok(vec![report + if is_draft { DRAFT_ADVICE } else { "" }])
    }
}

/// Returns true if this program knows which files the figures of a release load.
fn can_copy(release: &str) -> bool {
    let numbers =
        |text: &str| -> Vec<u32> { text.split('.').map_while(|it| it.parse().ok()).collect() };
    (numbers(FIRST_RELEASE)..=numbers(RELEASE)).contains(&numbers(release))
}

fn resolved(folder: &Path) -> Result<PathBuf> {
    folder.canonicalize().with_context(|| format!("cannot open the folder {}", folder.display()))
}

/// Returns true for a path that means the same in a URL and on a disk, and cannot leave its folder.
fn is_plain_path(path: &str) -> bool {
    let is_special = |char: char| char.is_control() || "\\:?#%".contains(char);
    !path.contains(is_special) && path.split('/').all(|name| !["", ".", ".."].contains(&name))
}
