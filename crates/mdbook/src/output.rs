//! The kind of book that is being written, and the site that its figures refer to.

use crate::error::BlockError;
use crate::numbering::FigureCount;
use content::story::locale::is_translating;
use std::cell::RefCell;
use std::path::Path;

/// The output target of a book: its format, and the site that its figures refer to.
#[derive(Clone, Copy, Default)]
pub struct OutputTarget<'a> {
    /// True for HTML, which gets live figures. Every other format gets static images.
    pub html: bool,
    /// The Bivalent site, if book.toml names it.
    pub site: Option<Site<'a>>,
    /// False if the site is a partial copy, which has no pages to link to.
    pub site_has_pages: bool,
    /// The folder of the chapter's source file, if the chapter has one.
    pub folder: Option<&'a Path>,
    /// A number that no other chapter of the book has. It makes the ids of figures unique.
    pub chapter_number: usize,
    /// True if the book's Markdown has definition lists.
    pub definition_lists: bool,
    /// True if a relative link that leaves the book's source folder leads to the site.
    pub site_links: bool,
    /// The [switches](crate::BOOK_SWITCHES) that are on in every block that does not set them.
    /// The list may also have [`KEEP_TIMES`](crate::KEEP_TIMES).
    pub switches: &'a [&'static str],
    /// The number of figures in the book so far, or `None` if figures are not numbered.
    pub figure_count: Option<&'a FigureCount>,
    /// The page that receives the HTML. Without one, the HTML brings its own script and images.
    pub page: Option<&'a dyn HostPage>,
    /// Collects the outdated wordings and likely mistakes that still allow a figure. They fail a strict
    /// book. Without a collector, they are errors.
    pub warnings: Option<&'a RefCell<Vec<BlockError>>>,
    /// Collects the highlights that are not drawn. Without a collector, they are errors.
    pub highlight_warnings: Option<&'a RefCell<Vec<BlockError>>>,
    /// Collects the problems that fail no book. Without a collector, they are ignored.
    pub hints: Option<&'a RefCell<Vec<BlockError>>>,
}

impl OutputTarget<'_> {
    /// Returns the site's URL for links in the chapter, unless there are no pages to link to.
    pub(crate) fn pages_url(self) -> Option<String> {
        self.site.filter(|_| self.site_has_pages).map(Site::url)
    }

    /// Adds problems to the warnings. Without a collector, returns the first as an error.
    pub(crate) fn warn(
        self,
        problems: impl IntoIterator<Item = BlockError>,
    ) -> Result<(), BlockError> {
        let Some(warnings) = self.warnings else {
            return problems.into_iter().next().map_or(Ok(()), Err);
        };
        warnings.borrow_mut().extend(problems);
        Ok(())
    }

    /// Returns false for the translation of a host page, whose original has checked the claims.
    pub(crate) fn checks_claims(self) -> bool {
        self.page.is_none() || !is_translating()
    }
}

/// A page that loads the element's script itself, and serves the static images as files.
pub trait HostPage {
    /// Returns true if the figures of this diagram are checked and drawn. Skipping them is faster.
    fn wants_images(&self, diagram: &str) -> bool;

    /// Stores an SVG image, and returns its address as seen from the page.
    fn add_image(&self, svg: String) -> String;
}

/// The address of the Bivalent site, as seen from one chapter.
#[derive(Clone, Copy)]
pub struct Site<'a> {
    /// The site's URL, with a trailing slash. A relative URL starts at the root of the built book.
    pub from_root: &'a str,
    /// The number of folders between the book's root and the chapter.
    pub depth: usize,
}

impl Site<'_> {
    /// Returns true if the site's URL is relative to the page that uses it.
    pub fn is_relative(self) -> bool {
        !["/", "http:", "https:"].iter().any(|start| self.from_root.starts_with(start))
    }

    /// Returns the site's URL for links in the chapter.
    pub fn url(self) -> String {
        "../".repeat(if self.is_relative() { self.depth } else { 0 }) + self.from_root
    }
}
