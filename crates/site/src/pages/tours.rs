//! The page of the guided tours.

use super::{Page, Site, variables};
use crate::templates::list;
use anyhow::Result;
use chapter::reference::tours::TOURS;
use minijinja::context;

/// The page's address, title and description.
pub const PAGE: Page<'_> = Page {
    template: "tours.html",
    path: "tours/",
    title: "Three tours",
    description: "At each stop you predict what will happen. Then a real protocol runs, and shows \
                  you.",
};

/// Renders the page.
pub fn render(site: &Site<'_>) -> Result<String> {
    site.render(&PAGE, context! { tours => list(TOURS, variables::tour) })
}
