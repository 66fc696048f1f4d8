//! `404.html`, which lists all diagrams.

use super::{Page, Site, variables};
use crate::templates::list;
use anyhow::Result;
use catalogue::ENTRIES;
use minijinja::context;

const PAGE: Page<'_> = Page {
    template: "not_found.html",
    path: "",
    title: "Page not found",
    description: "There is no page at this address",
};

/// Renders the page. A host can serve it at any address, so its links start with `base`.
pub fn render(site: &Site<'_>, base: &str) -> Result<String> {
    let diagrams = list(ENTRIES.iter().copied(), variables::diagram);
    site.render_with_root(&PAGE, &format!("{base}/"), context! { diagrams })
}
