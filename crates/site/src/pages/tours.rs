//! The page of the guided tours.

use super::{Page, Site, variables};
use crate::templates::list;
use anyhow::Result;
use minijinja::context;

/// The page's address, title and description.
pub const PAGE: Page<'_> = Page {
    template: "tours.html",
    path: "tours/",
    title: "Guided tours",
    description: "At each step, you predict what will happen. A real protocol then runs and shows \
                  you the answer.",
};

/// Renders the page.
pub fn render(site: &Site<'_>) -> Result<String> {
    site.render(&PAGE, context! { tours => list(content::tours::all(), variables::tour) })
}
