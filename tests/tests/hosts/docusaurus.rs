//! Docusaurus, served at a sub-path, with the site among its static files.

use crate::project::{AWKWARD_STORY, Project, snippets};
use crate::reader::Reader;
use serde_json::json;

const EMBED_AWKWARD_STORY: &str = "\
    bivalent story render awkward.toml --no-animation -o static/img
    bivalent story embed awkward.toml --for docusaurus --images /img > docs/_awkward.mdx
    sed -e 's/<\\(https[^>]*\\)>/[a link](\\1)/' awkward.toml > pasted.toml
    bivalent story embed pasted.toml --no-script > docs/pasted.mdx
    bivalent story embed raft.toml --base /book/bivalent --images /book/img >> docs/pasted.mdx";

fn build() -> Project {
    let project = Project::new("docusaurus", "docusaurus");
    project.link_packages();
    project.copy(&suite::site::folder(), "static/bivalent");
    project.append("awkward.toml", AWKWARD_STORY);
    project.run(&(snippets("Docusaurus", "sh").concat() + EMBED_AWKWARD_STORY));
    project.append("docs/raft.mdx", &snippets("Docusaurus", "mdx").join("\n"));
    project.append("docs/raft.mdx", "\nimport Awkward from \"./_awkward.mdx\";\n\n<Awkward />\n");
    let output = project.run("docusaurus build --no-minify --out-dir served/book");
    assert!(!output.contains("[WARNING]"), "{output}");
    project
}

fn assert_hydrated(reader: &Reader) {
    reader.wait_for("hydration", "document.documentElement.dataset.hasHydrated === 'true'");
    assert_eq!(reader.eval("errors"), json!([]));
}

#[test]
#[ignore = "needs the hosts: cargo xtask test --hosts"]
fn a_story_is_live_and_printed() {
    let served = build().serve("served");
    let reader = Reader::open(&format!("{}book/raft/", served.url));
    assert_hydrated(&reader);
    reader.step_through_story();
    reader.assert_figure_captures_keys("location.pathname");
    let next = "document.getElementById('fig-raft').nextElementSibling";
    let gap = format!("{next}.getBoundingClientRect().top - figure.getBoundingClientRect().bottom");
    reader.wait_for("space below the figure", &format!("{gap} >= 16"));
    reader.assert_plain_figure();
    reader.assert_awkward_texts();

    // The default output of `story embed` is valid MDX too.
    reader.browser.open(&format!("{}book/pasted/", served.url));
    assert_hydrated(&reader);
    reader
        .wait_for("the title as text", "figure.textContent.includes('= {Two} *stars* & $1 or $2')");

    // A link inside the site loads no new page, so React creates the element itself.
    reader.browser.open(&format!("{}book/", served.url));
    assert_hydrated(&reader);
    reader.browser.click("article p a");
    reader.wait_for_story();
    reader.switch_to_dark_theme(&["[class*=colorModeToggle] button"]);
    reader.assert_story_prints();
}
