//! The page that compares two runs.

use super::{Page, Site};
use anyhow::Result;
use minijinja::context;

/// The page's address, title and description.
pub const PAGE: Page<'_> = Page {
    template: "compare.html",
    path: "compare/",
    title: "Compare two runs",
    description: "Play two runs of the same diagram side by side. See where they diverge and how \
                  their results differ.",
};

/// Renders the page.
pub fn render(site: &Site<'_>) -> Result<String> {
    site.render(&PAGE, context! {})
}
