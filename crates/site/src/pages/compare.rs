//! The page that compares two runs.

use super::{Page, Site, products};
use anyhow::Result;
use minijinja::context;
use serde_json::json;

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
    // These data let the page read the links of `write/` and `databases/`.
    let examples = content::scenarios::all().map(|it| {
        let run = scenario::compile(it.text, catalogue::ENTRIES).ok().map(|it| it.link);
        json!({ "id": it.id, "script": "", "run": run })
    });
    let content = json!({
        "examples": Vec::from_iter(examples),
        "diagram": catalogue::pacelc::ENTRY.id,
        "opening": products::OPENING,
        "questions": Vec::from_iter(products::questions().map(database_answers::Question::id)),
    });
    site.render(&PAGE, context! { a, b, content => content.to_string() })
}
