//! `404.html`, which lists all diagrams.

use super::{Page, Site, gallery};
use anyhow::Result;
use minijinja::context;

const PAGE: Page<'_> = Page {
    template: "not_found.html",
    path: "",
    title: "Page not found",
    description: "There is no page at this address. You may be looking for one of these diagrams.",
};

/// Renders the page. A host can serve it at any address, so its links start with `base`.
pub fn render(site: &Site<'_>, base: &str) -> Result<String> {
    site.render_with_root(&PAGE, &format!("{base}/"), context! { subjects => gallery::subjects() })
}
