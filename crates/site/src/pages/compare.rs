//! The page that compares two runs.

use super::{Page, Site};
use anyhow::Result;
use minijinja::context;

/// The page's address, title and description.
pub const PAGE: Page<'_> = Page {
    template: "compare.html",
    path: "compare/",
    title: "Two runs beside each other",
    description: "Two runs of one figure, on one clock: where they part, and what differs.",
};

/// Renders the page.
pub fn render(site: &Site<'_>) -> Result<String> {
    site.render(&PAGE, context! {})
}
