//! The page that compares two runs.

use super::{Page, Site};
use anyhow::Result;
use minijinja::context;

/// The page's address, title and description.
pub const PAGE: Page<'_> = Page {
    template: "compare.html",
    path: "compare/",
    title: "Compare two runs",
    description: "Play two runs of the same diagram side by side, on one clock, and see \
                  how their results differ.",
};

/// The moment of the example, shortly after its read. At the moment of one of its steps, a figure
/// would show that step of the guide.
const MOMENT: &str = "t=1.5";

/// Renders the page. Its example is that of the page `cap/`, in both modes.
pub fn render(site: &Site<'_>) -> Result<String> {
    let [a, b] = ["cp", "ap"].map(|mode| format!("cap?mode={mode}&{MOMENT}"));
    site.render(&PAGE, context! { a, b })
}
