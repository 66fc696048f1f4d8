//! Sphinx with myst-parser and the theme Furo.

use crate::project::{Project, assert_in_order, snippet};
use crate::reader::Reader;

fn build(format: &str) -> Project {
    let project = Project::new("sphinx", &format!("sphinx-{format}"));
    project.run(&snippet("Sphinx", "sh"));
    project.append("index.md", &snippet("Sphinx", "markdown"));
    project.run(&format!("sphinx-build --fail-on-warning -d _trees --builder {format} . _build"));
    project
}

#[test]
#[ignore = "needs the hosts: cargo xtask test --hosts"]
fn a_story_is_live() {
    let served = build("html").serve("_build");
    let reader = Reader::open(&served.url);
    reader.step_through_story();
    reader.assert_figure_captures_keys("location.pathname");
    reader.switch_to_dark_theme(&[".theme-toggle-content button"]);
    let link = "document.querySelector('a[href=\"#fig-raft\"]')";
    reader.wait_for("a link to the label", &format!("!!document.querySelector({link}.hash)"));
    assert_eq!(reader.eval("document.querySelectorAll('article img').length"), 0);
}

#[test]
#[ignore = "needs the hosts: cargo xtask test --hosts"]
fn latex_has_a_figure_for_each_step() {
    let project = build("latex");
    let latex = project.read("_build/replication.tex");
    let label = "\\label{\\detokenize{index:fig-raft}}";
    let first = ["\\begin{figure}", "{raft-1}.png", "\\caption{Paris leads.}", label];
    let others = ["{raft-2}.png", "Will the write commit?", "{raft-3}.png", "\\caption{Rome leads"];
    assert_in_order(&latex, &[first, others].concat());
    assert!(!latex.contains("bivalent-figure") && project.dir.join("_build/raft-3.png").is_file());
}

#[test]
#[ignore = "needs the hosts: cargo xtask test --hosts"]
fn an_epub_has_pictures_with_alt_text() {
    let page = build("epub").read("_build/index.xhtml");
    assert_in_order(&page, &["id=\"fig-raft\"", "alt=\"Three connected servers", "Paris leads."]);
    assert!(!page.contains("bivalent-figure"), "{page}");
}
